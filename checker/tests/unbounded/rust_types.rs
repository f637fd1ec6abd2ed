//! The examples of a Rust type do not stand for all its values.

use crate::commands::support::{Scratch, run_in};
use crate::unbounded::support::{checked, declared, is_proved, rule, shown, unbounded};
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;

const TWO_EXAMPLES: &str = "type Tag = radio::Tag like [1], [2];";
const FOUR_EXAMPLES: &str = "type Tag = radio::Tag like [1], [2], [3], [4];";
const IN_RECORD: &str = "type Inner = radio::Tag like [1], [2]; record Tag { inner: Inner }";

const UNIQUE: &str = "unique(b.tag for b in Badge)";
const LIMITED: &str = "count(b in Badge: b in Active) < 2";

const FEW: &str = "always r: count(b in Badge: b in Active) <= 2;";
const MANY: &str = "reach r: count(b in Badge: b in Active) >= 3;";

/// Types of which the maker has as many values as three rows need.
const WITH_ENOUGH_VALUES: [&str; 8] = [
    "type Tag = u64;",
    "type Tag = usize like 3;",
    "type Tag = f32;",
    "type Tag = f64;",
    "type Tag = rust_decimal::Decimal;",
    "type Tag = uuid::Uuid;",
    "type Inner = u64; record Tag { inner: Inner }",
    FOUR_EXAMPLES,
];

fn badges(types: &str, guard: &str, rule: &str) -> String {
    format!(
        "context badges {{
            {types}
            entity Badge {{ key id: Int; tag: Tag; states initial Issued, final Active; move activate: Issued -> Active; }}
            command Issue(id: Int, tag: Tag) on Badge[id] {{
                issued when absent => create, set {{ tag }};
                known otherwise => keep;
            }}
            command Activate(id: Int) on Badge[id] {{
                activated when in Issued && {guard} => move activate;
                stays otherwise => keep;
            }}
            {rule}
        }}"
    )
}

fn without_solver(text: &str) -> Report {
    let mut options = unbounded();
    options.unbounded.solver = Some("absent".into());
    checked(&declared(text), &options)
}

#[test]
fn enough_values_refute_a_false_rule_and_reach_a_world() {
    for types in WITH_ENOUGH_VALUES {
        for (claim, verdict) in [(FEW, Verdict::Violated), (MANY, Verdict::Holds)] {
            let report = without_solver(&badges(types, UNIQUE, claim));
            assert_eq!(rule(&report, "r").verdict, verdict, "{types}\n{}", shown(&report));
        }
    }
}

#[test]
fn too_few_values_neither_prove_a_rule_nor_refute_a_reach() {
    for types in [TWO_EXAMPLES, IN_RECORD] {
        for claim in [FEW, MANY] {
            let report = without_solver(&badges(types, UNIQUE, claim));
            assert_eq!(rule(&report, "r").verdict, Verdict::Incomplete, "{types}\n{}", shown(&report));
            assert!(shown(&report).contains("too few different values for `Badge.tag"), "{}", shown(&report));
        }
    }
}

#[test]
fn the_plain_check_asks_for_another_example() {
    let scratch = Scratch::new("too-few-values");
    let plain = |items: &str| {
        scratch.file("badges.life", badges(TWO_EXAMPLES, UNIQUE, items));
        run_in(scratch.directory(), &["check", "badges.life", "--solver", "absent"])
    };

    for bound in ["", "bound two { Badge: 2; }"] {
        let ran = plain(&format!("{FEW} {bound}"));
        assert!(ran.exit == 4 && ran.out.contains("Next: add another example"), "{}{}", ran.out, ran.err);
        assert!(!ran.out.contains("for every value"), "{}", ran.out);
    }

    // Nor does another gap pass: a missing example, a premise that never held, or a rule without a cutoff.
    let others = [
        MANY,
        "always r: step of Badge: count(b in Badge: b in Active) > 2 implies after in Active;",
        "always r: count(b in Badge: b in Active) <= count(b in Badge);",
    ];
    for claim in others {
        let ran = plain(claim);
        assert_eq!(ran.exit, 4, "{}{}", ran.out, ran.err);
    }
}

#[test]
fn a_search_proves_a_true_rule_unless_it_compares_too_few_values() {
    let compares = format!("{LIMITED} && {UNIQUE}");
    let mut cases = vec![(TWO_EXAMPLES, compares.as_str(), false), (TWO_EXAMPLES, LIMITED, true)];
    cases.extend(WITH_ENOUGH_VALUES.map(|types| (types, compares.as_str(), true)));

    for (types, guard, expected) in cases {
        let report = without_solver(&badges(types, guard, FEW));
        assert_eq!(is_proved(&report, "r"), expected, "{types} {guard}\n{}", shown(&report));
    }
}

#[test]
fn a_rule_keeps_its_proof_if_only_another_compares() {
    let rules = format!("{FEW} always other: count(b in Badge) < 3 implies {UNIQUE};");
    let report = without_solver(&badges(TWO_EXAMPLES, LIMITED, &rules));
    assert!(is_proved(&report, "r"), "{}", shown(&report));
}

#[test]
fn induction_needs_no_examples() {
    need!(Z3);

    for (guard, expected) in [(UNIQUE.to_owned(), false), (format!("{LIMITED} && {UNIQUE}"), true)] {
        let report = checked(&declared(&badges(TWO_EXAMPLES, &guard, FEW)), &unbounded());
        assert_eq!(is_proved(&report, "r"), expected, "{}", shown(&report));
    }
}

#[test]
fn one_example_does_not_prove_that_a_silent_step_changes_nothing() {
    let text = "context pins {
        type Place = geo::Point like EXAMPLES;
        entity Pin { key id: Int; at: Place; states initial final Set; }
        event Placed { id: Int, at: Place }
        command Put(id: Int, at: Place) on Pin[id] {
            placed when absent => create, set { at }, emit Placed;
            moved otherwise => set { at };
        }
        view Pins of Pin { rows all; order none; fresh read_your_writes; show all; }
    }";

    let report = without_solver(&text.replace("EXAMPLES", "[1]"));
    assert!(!is_proved(&report, "events_rebuild_rows"), "{}", shown(&report));
    assert!(is_proved(&report, "one_outcome"), "{}", shown(&report));

    let report = without_solver(&text.replace("EXAMPLES", "[1], [2]"));
    assert_eq!(rule(&report, "events_rebuild_rows").verdict, Verdict::Violated, "{}", shown(&report));
}
