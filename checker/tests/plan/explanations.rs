//! A counterexample ends with its cause.

use super::{planned, with_items, without_solver};
use crate::unbounded::support::{rule, shown};
use selvedge_report::verdict::Verdict;

/// A payment may leave less than is held.
const BANK: &str = "context bank {
    newtype Cents(Int in 0..=200);
    entity Account { key id: Int; balance: Cents; held: Cents; note: String?; states initial Open, final Shut; move shut: Open -> Shut; }
    command Make(id: Int) on Account[id] { made when absent => create, set { balance = 100, held = 0 }; known otherwise => keep; }
    command Hold(id: Int) on Account[id] { held when in Open && self.balance >= 60 => set { held = 60 }; no otherwise => keep; }
    command Pay(id: Int) on Account[id] { paid when in Open && self.balance >= 50 => set { balance = self.balance - 50 }; no otherwise => keep; }
    command Note(id: Int, note: String) on Account[id] { noted when in Open => set { note }; no otherwise => keep; }
    command Close(id: Int) on Account[id] { owed when present && self.held > 0 => keep; closed when in Open => move shut; no otherwise => keep; }
    ITEMS
}";

const TWO_ACCOUNTS: &str = r#"bound two { Account: 2; note: {"a"}; }"#;

/// A pod that is deleted before it is seen stays expected.
const PODS: &str = "machine Pods {
    expected: u8 = 0;
    unseen: u8 = 0;
    is_lit: Bool = false;
    states initial Short, final Full;
    create: Short when self.expected == 0 && self.unseen == 0 => set { expected = 1, unseen = 1 };
    see: Short -> Full when self.unseen > 0;
    lose: Short when self.unseen > 0 => set { unseen = 0 };
    blink: Short => set { is_lit = !self.is_lit };
    darken: Short => set { is_lit = false };
    adopt(count: u8): Short -> Full when count < self.unseen;
    ITEMS
}";

/// Returns the last sentences of the counterexample to the rule `r`.
#[track_caller]
fn closing(text: &str, items: &[&str]) -> Vec<String> {
    let report = planned(&with_items(text, items), &without_solver());
    assert_eq!(rule(&report, "r").verdict, Verdict::Violated, "{}", shown(&report));
    rule(&report, "r").closing_sentences()
}

#[test]
fn a_violation_names_the_row_the_part_and_the_values() {
    let overdrawn = "For `Account[1]`, `held <= balance` is false: `held` is 60 and `balance` is 50.";
    for (declared, expected) in [
        ("always r: all a in Account: a.balance >= 0 && a.held <= a.balance && a.balance <= 100;", overdrawn),
        ("never r: some a in Account: !(a.held <= a.balance);", overdrawn),
        (
            "always r: all a in Account: a in Shut implies a.note is some;",
            "For `Account[1]`, `state in Shut` is true and `note is some` is false.",
        ),
        (
            "always r: all a in Account: all b in Account: a.balance <= b.balance + 50;",
            "`Account[2].balance <= Account[1].balance + 50` is false: `Account[2].balance` is 100 and \
             `Account[1].balance` is 0.",
        ),
        (
            "always r: sum(a.held for a in Account) <= 100;",
            "`sum(a.held for a in Account) <= 100` is false: `sum(a.held for a in Account)` is 120.",
        ),
        (
            "always r: unique(a.balance for a in Account);",
            "`unique(a.balance for a in Account)` is false: `Account[1].balance` is 100 and `Account[2].balance` is 100.",
        ),
        (
            "always r: step of Account: after.balance >= before.balance;",
            "For `Account[1]`, `after.balance >= before.balance` is false: `after.balance` is 50 and `before.balance` \
             is 100.",
        ),
    ] {
        assert_eq!(closing(BANK, &[declared, TWO_ACCOUNTS]), [expected], "{declared}");
    }
}

#[test]
fn a_machine_is_explained_in_its_own_words_with_or_without_a_bound() {
    for bound in ["", "bound one { Pods: 1; }"] {
        assert_eq!(
            closing(PODS, &["always r: self in Short | Full && self.expected <= self.unseen;", bound]),
            ["`self.expected <= self.unseen` is false: `self.expected` is 1 and `self.unseen` is 0."]
        );
    }
}

#[test]
fn a_hang_names_the_guard_that_refuses_each_fair_command() {
    for bound in ["", "bound one { Pods: 1; }"] {
        let declared = "eventually r under fair create, fair see, fair darken: self in Short leads to self in Full;";
        assert_eq!(
            closing(PODS, &[declared, bound]),
            [
                "The goal is not met, because `self in Full` is false: `self.state` is Short.",
                "`create` is disabled, because `self.expected == 0` is false: `self.expected` is 1.",
                "`see` is disabled, because `self.unseen > 0` is false: `self.unseen` is 0.",
                "`darken` applies, but changes nothing.",
            ]
        );
    }
}

#[test]
fn a_fair_command_may_also_repeat_or_depend_on_its_input() {
    let declared = "eventually r within one under fair blink, fair adopt: self in Short leads to self in Full;";
    assert_eq!(
        closing(PODS, &[declared, "bound one { Pods: 1; count: {0}; }"])[1..],
        [
            "`blink` is among the steps that repeat.",
            "For `adopt`, `count < self.unseen` depends on the input: `self.unseen` is 0.",
        ]
    );
}

#[test]
fn a_hang_names_the_row_that_waits_and_an_outcome_that_answers_first() {
    let declared = "eventually r under fair Close: all a in Account: a in Open && a.id == 2 leads to a in Shut;";
    let sentences = closing(BANK, &[declared, TWO_ACCOUNTS]);
    assert_eq!(
        sentences,
        [
            "`Account[2]` still waits, because `state in Shut` is false: `state` is Open.",
            "`Close` is disabled, because `present` is true and `self.held > 0` is true: `self.held` is 60.",
        ]
    );
}

#[test]
fn a_hang_follows_a_fair_command_to_the_rows_of_another_entity() {
    let text = "context gate {
        entity Gate { key id: Int; is_locked: Bool; states initial Shut, final Up; move lift: Shut -> Up; }
        entity Car { key id: Int; gate: ref Gate; states initial final Queued; }
        command Build(id: Int, is_locked: Bool) on Gate[id] { built when absent => create, set { is_locked }; no otherwise => keep; }
        command Lift(id: Int) on Gate[id] { lifted when in Shut && !self.is_locked => move lift; no otherwise => keep; }
        command Come(id: Int, gate: ref Gate) on Car[id] {
            came when absent && Gate[input.gate] is some => create, set { gate }; no otherwise => keep; }
        eventually r under fair Lift: all c in Car: c in Queued leads to Gate[c.gate] in Up;
        bound one { Gate: 1; Car: 1; }
    }";
    assert_eq!(
        closing(text, &[]),
        [
            "`Car[1]` still waits, because `Gate[gate] in Up` is false: `Gate[gate].state` is Shut.",
            "`Lift` on `Gate[1]` is disabled, because `self.is_locked` is true.",
        ]
    );
}
