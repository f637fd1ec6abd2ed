//! After an error from Z3, no verdict is wrong, and the report names the error.

use super::support::{declared, invariants, is_proved, rule, shown};
use selvedge_engine::__private::check::without_methods;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_tests::OptionalProgram::Z3;
use selvedge_tests::{Scratch, need};
use std::os::unix::fs::PermissionsExt;

/// The rule is true: a locked safe has a charge, and one guess opens it. A hang needs Z3 to say that none does.
const TRUE_LIVENESS: &str = "machine Safe {
    code: u32 = 0;
    charge: u8 = 0;
    states initial Open, Locked;
    lock(code): Open -> Locked => set { charge = 3 };
    unlock(guess: u32): Locked -> Open when self.charge > 0 && input.guess == self.code / 3 + 1017 => set { charge = 0 };
    eventually claim under fair unlock: self in Locked leads to self in Open;
}";

/// The rule is false, since `waited` stays even. Only Z3 can show that, by a trap.
const FALSE_LIVENESS: &str = "machine Flash {
    waited: u32 = 0;
    states initial Writing, final Idle;
    tick: Writing -> Idle when self.waited % 2 == 1;
    tick: Writing => set { waited = (self.waited + 2) % 4_294_967_296 };
    eventually claim under fair tick: self in Idle;
}";

/// The rule is true, and its induction needs the invariant `sent <= size`.
const INFERENCE: &str = "machine Upload {
    size: u32;
    sent: u32 = 0;
    states initial Sending, Checking, final Done;
    send: Sending when self.sent < self.size => set { sent += 1 };
    close: Sending -> Checking when self.sent >= self.size;
    finish: Checking -> Done;
    always claim: self in Done implies self.sent == self.size;
}";

/// Runs Z3, but replaces one request by a faulty command. A request is a question, or asks for details of its answer.
/// All processes of a check count them in one file.
const FAULTY_SOLVER: &str = r#"#!/bin/bash
while IFS= read -r line; do
    case $line in
    '(check-sat'* | '(get-'*) is_request=1 ;;
    '(eval '*) [[ $previous == '(eval '* ]] && is_request= || is_request=1 ;;
    *) is_request= ;;
    esac
    previous=$line
    if [[ $is_request ]]; then
        read -r count < "$0.count"
        echo $((++count)) > "$0.count"
        ((count == FAIL_AT)) && line='(assert planted_error)'
    fi
    printf '%s\n' "$line"
done | exec 'PROGRAM' "$@"
"#;

/// Checks a declaration while the request with a number fails; they begin at 1. Returns the number of requests too.
fn checked(text: &str, failing: usize) -> (Report, usize) {
    let scratch = Scratch::new("faulty-solver");
    let script =
        FAULTY_SOLVER.replace("FAIL_AT", &failing.to_string()).replace("PROGRAM", &Z3.path().to_string_lossy());
    let solver = scratch.file("solver", script);
    std::fs::set_permissions(&solver, std::fs::Permissions::from_mode(0o755)).expect("it can run");
    let count = scratch.file("solver.count", "0\n");

    let mut options = Options { threads: Some(1), ..Options::default() };
    options.unbounded.solver = Some(solver.into());
    // These methods ask no solver, and take long on a rule that stays open.
    let others = ["arrangements", "derived bounds", "runs:2", "runs:4", "runs:5", "runs:6"].map(String::from);
    let plan = without_methods(CheckPlan::new(), &others).expect("the methods exist");
    let report = plan.check_interpreted(&declared(text), &options).expect("it can be checked");
    (report, std::fs::read_to_string(count).expect("it is there").trim().parse().expect("a number"))
}

/// Lets one in every `stride` requests of each check fail in turn.
fn assert_no_wrong_verdict(stride: usize) {
    for (text, is_true) in [(TRUE_LIVENESS, true), (FALSE_LIVENESS, false), (INFERENCE, true)] {
        let (sound, requests) = checked(text, 0);
        let is_decided = if is_true { is_proved(&sound, "claim") } else { shown(&sound).contains("Z3 proved that") };
        assert!(is_decided && (text != INFERENCE || !invariants(&sound).is_empty()), "{}", shown(&sound));

        for failing in (1..=requests).step_by(stride) {
            let (report, _) = checked(text, failing);
            let shown = format!("request {failing} of {requests}:\n{}", shown(&report));
            let is_wrong =
                if is_true { rule(&report, "claim").verdict == Verdict::Violated } else { is_proved(&report, "claim") };
            assert!(!is_wrong, "{shown}");

            // The first request to each process tests whether the program is Z3.
            let words = shown.split_whitespace().collect::<Vec<_>>().join(" ");
            assert!(words.contains("planted_error") || words.contains("does not answer like Z3"), "{shown}");
        }
    }
}

#[test]
fn with_some_questions_made_to_fail_no_verdict_becomes_wrong() {
    need!(Z3);
    assert_no_wrong_verdict(41);
}

#[test]
#[ignore = "slow: repeats three checks for each of their questions"]
fn with_each_question_made_to_fail_in_turn_no_verdict_becomes_wrong() {
    need!(Z3);
    assert_no_wrong_verdict(1);
}
