//! The laws that proofs know agree with the interpreter.
//!
//! In `laws.txt`, `«false¦true»` marks the detail on which the rule `r` depends.

use crate::unbounded::support::{declared, expanded, pairs, rule, shown};
use selvedge_engine::__private::unbounded::{Induction, Inference, ProofTask, prove_with_invariants};
use selvedge_engine::{CheckPlan, Options};
use selvedge_spec::interpret::{Scope, Value, World};
use selvedge_spec::ir::{Expr, Literal, Time};
use selvedge_tests::need;

/// A whole check would hide a wrong proof behind the counterexample, so this asks the induction alone.
fn is_inductive(short: &str) -> bool {
    let task = ProofTask::new(Inference::Wide);
    let proofs = prove_with_invariants(&declared(&expanded(short)), &Options::default(), task);
    proofs.expect("Z3 answers").rules == [Induction::Proved]
}

#[test]
#[ignore = "slow: needs Z3"]
fn each_law_proves_a_rule_and_not_its_false_neighbour() {
    need!(Z3);
    let mut options = Options::default();
    options.limits.fail_fast = true;

    for (title, [wrong, right]) in pairs(include_str!("laws.txt")) {
        assert!(is_inductive(&right), "{title}: the true rule is open");
        assert!(!is_inductive(&wrong), "{title}: the false rule is proved");

        let report = CheckPlan::new().check_interpreted(&declared(&expanded(&wrong)), &options).expect(title);
        assert!(rule(&report, "r").path.is_some(), "{title}: {}", shown(&report));
    }
}

#[test]
fn each_month_adds_28_to_31_days_up_to_the_ends_of_the_calendar() {
    const DAY: i64 = 86_400_000;
    let system = declared(&expanded("make()")).lowered;
    let world = World::empty(&system);
    let int = |number| Box::new(Expr::Literal(Literal::Int(number)));
    let months = |anchor: i64, count| {
        Scope::world(&system, &world)
            .number(&Expr::Time(Time::Months(int(i128::from(anchor)), int(count))))
            .expect("an instant")
    };
    let [first, last] = [i128::MIN, i128::MAX].map(|end| Value::instant(end).millis().expect("an instant"));

    for anchor in (0..1_500).flat_map(|day| [first + day * DAY, day * DAY + 1, last - day * DAY]) {
        assert_eq!(months(anchor, 0), anchor);
        for count in -14..14 {
            let [earlier, later] = [count, count + 1].map(|count| months(anchor, count));
            let least = if earlier == first || later == last { 0 } else { 28 * DAY };
            assert!((least..=31 * DAY).contains(&(later - earlier)), "{anchor} and {count} months");
        }
    }
}

#[test]
fn a_limit_on_rows_is_stated_only_if_a_proof_needs_it() {
    need!(Z3);
    let rules = [
        ("sum(x.a for x in E) >= 0", false),
        ("sum(x.a for x in E: x.a < 2) + sum(x.a for x in E: x.a >= 2) == sum(x.a for x in E)", true),
    ];
    for (rule, needs_limit) in rules {
        let short =
            format!("newtype N(Int in 0..=1000000000);\nfields a: N;\nmake(a: N) => set {{ a }}\nalways r: {rule};");
        let report = CheckPlan::new().check_interpreted(&declared(&expanded(&short)), &Options::default()).expect(rule);
        assert_eq!(shown(&report).contains("at most 9,223,372,036 rows of `E`"), needs_limit, "{}", shown(&report));
    }
}
