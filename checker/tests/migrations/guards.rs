//! An online migration is refused for a step of old code only if a guard allows that step.

use super::cases::without_solver;
use super::{expect_of, versions};
use selvedge_engine::declaration::Declaration;
use selvedge_report::verdict::Exit;
use selvedge_sql_schema::{Dialect, MigrationOptions, migration};

/// A new rule relates a new field to `amount`, which `EDIT` changes. Only a paid claim that is locked is repaid.
const CLAIMS: &str = "
    newtype Cents(Int in 0..=3);
    entity Claim { key id: Int; amount: Cents; locked: Bool; ‹¬repaid: Cents?;› states initial Draft, final Paid; move pay: Draft -> Paid; }
    entity Desk { key id: Int; states initial final Open; }
    command Open(id: Int) on Desk[id] { opened when absent => create; stays otherwise => keep; }
    command File(id: Int, amount: Cents, locked: Bool) on Claim[id] { filed when absent => create, set { amount, locked }; stays otherwise => keep; }
    command Pay(id: Int) on Claim[id] { paid when in Draft => move pay; stays otherwise => keep; }
    EDIT
    ‹¬command Repay(id: Int, repaid: Cents) on Claim[id] {
        noted when in Paid && self.locked && input.repaid <= self.amount => set { repaid };
        stays otherwise => keep;
    }
    always within_amount: all c in Claim: c.repaid is some implies c.locked && c.repaid <= c.amount;›";

/// Commands that set the amount if `GUARD` holds, each with the words by which that reads the claim.
const EDITS: [(&str, &str); 4] = [
    ("on Claim[id] { edited when present && (GUARD) => set { amount }; stays otherwise => keep; }", "self"),
    ("on Claim[id] { stays when absent || !(GUARD) => keep; edited otherwise => set { amount }; }", "self"),
    (
        "on Desk[id] { edited when present && Claim[input.id] is some && (GUARD) => keep, also Claim[input.id] { set { amount } }; stays otherwise => keep; }",
        "Claim[input.id]",
    ),
    (
        "on Desk[id] { stays when absent => keep; edited otherwise => keep, also each c in Claim: GUARD { set { amount } }; }",
        "c",
    ),
];

/// A claim, and the inputs of a command that edits it.
#[derive(Clone, Copy)]
struct Case {
    is_paid: bool,
    is_locked: bool,
    amount: u8,
    new_amount: u8,
    is_forced: bool,
}

/// A test in a guard, and its meaning.
type Test = (&'static str, fn(Case) -> bool);

const TESTS: [Test; 6] = [
    ("ROW in Draft", |it| !it.is_paid),
    ("!ROW.locked", |it| !it.is_locked),
    ("ROW.amount == 0", |it| it.amount == 0),
    ("input.amount >= ROW.amount", |it| it.new_amount >= it.amount),
    ("input.amount + 1 < ROW.amount", |it| it.new_amount + 1 < it.amount),
    ("input.forced", |it| it.is_forced),
];

/// A connective of two tests `A` and `B`, and its meaning.
type Connective = (&'static str, fn(bool, bool) -> bool);

const CONNECTIVES: [Connective; 4] = [
    ("(A) && (B)", |a, b| a && b),
    ("(A) || (B)", |a, b| a || b),
    ("(A) implies (B)", |a, b| !a || b),
    ("!(A) && (B)", |a, b| !a && b),
];

fn claims(edit: usize, guard: &str) -> String {
    let (command, row) = EDITS[edit];
    let command = command.replace("GUARD", &guard.replace("ROW", row));
    CLAIMS.replace("EDIT", &format!("command Edit(id: Int, amount: Cents, forced: Bool) {command}"))
}

/// Returns true if a guard lets the amount fall below what may have been repaid.
fn can_break_rule(guard: impl Fn(Case) -> bool) -> bool {
    let lowered = (0..=3).flat_map(|amount| (0..amount).map(move |new_amount| (amount, new_amount)));
    let mut cases = lowered.flat_map(|(amount, new_amount)| {
        [false, true].map(|is_forced| Case { is_paid: true, is_locked: true, amount, new_amount, is_forced })
    });
    cases.any(guard)
}

#[test]
fn a_step_is_refused_exactly_if_its_guard_can_break_a_new_rule() {
    let mut counts = [0; 2];
    let pairs = TESTS.iter().flat_map(|a| TESTS.iter().filter(|b| a.0 != b.0).map(move |b| (a, b)));
    for (index, (a, b)) in pairs.enumerate() {
        for (position, (form, connect)) in CONNECTIVES.iter().enumerate() {
            let both =
                claims((index + position) % EDITS.len(), &form.replace('A', a.0).replace("(B)", &format!("({})", b.0)));
            // The analysis refuses a guard that is never true, or always.
            let [Ok(old), Ok(new)] = versions(&both).map(|text| Declaration::parse("test.life", &text, false)) else {
                continue;
            };

            let steps = migration(&old.system, &new.system, &MigrationOptions::default(), Dialect::Postgres).unwrap();
            let is_refused = steps.problems.iter().any(|problem| problem.message.contains("after old code takes it"));
            assert_eq!(is_refused, can_break_rule(|it| connect(a.1(it), b.1(it))), "{both}\n{:?}", steps.problems);
            counts[usize::from(is_refused)] += 1;
        }
    }
    assert!(counts.iter().all(|count| *count >= 40), "{counts:?}");
}

#[test]
fn a_field_that_only_a_draft_can_change_needs_no_downtime() {
    let options = without_solver(&["skip within_amount"]);
    for edit in 0..EDITS.len() {
        expect_of(&claims(edit, "ROW in Draft"), &options, Exit::Holds, &[]);
        expect_of(&claims(edit, "ROW in Paid"), &options, Exit::Violated, &["takes it from `Paid` to `Paid`"]);
    }
}

#[test]
fn a_computed_value_is_judged_as_what_it_is() {
    let options = without_solver(&["skip within_amount"]);
    for (guard, value, exit) in [("< 3", "+ 1", Exit::Holds), ("> 0", "- 1", Exit::Violated)] {
        let both = claims(0, &format!("ROW.amount {guard}"));
        expect_of(
            &both.replace("set { amount }", &format!("set {{ amount = self.amount {value} }}")),
            &options,
            exit,
            &[],
        );
    }
}
