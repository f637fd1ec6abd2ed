//! Liveness rules: the effect of fairness assumptions, and the reported counterexamples.

use super::support::{ENGINES, End, checked, end, rule, tickets, within};
use End::{Holds, Run, Vacuous};

/// Assumptions and conditions, with the results for one ticket and for two.
const CLAIMS: &[(&str, &str, End, End)] = &[
    // Without fairness, a run can stutter while the ticket waits.
    ("", "all t in Ticket: t in Waiting leads to t in Served", Run(1, 0), Run(1, 0)),
    // A parked ticket disables `Serve`.
    ("under fair Serve", "all t in Ticket: t in Waiting leads to t in Served", Run(2, 0), Run(2, 0)),
    ("under strongly fair Serve", "all t in Ticket: t in Waiting leads to t in Served", Run(2, 0), Run(2, 0)),
    // `Serve` is enabled again and again, but not continuously: the ticket is parked and unparked forever.
    ("under fair Serve, fair Turn", "all t in Ticket: t in Waiting leads to t in Served", Run(1, 2), Run(1, 2)),
    ("under strongly fair Serve, fair Turn", "all t in Ticket: t in Waiting leads to t in Served", Holds, Holds),
    (
        "under strongly fair Serve, fair Turn.unparked",
        "all t in Ticket: t in Waiting leads to t in Served",
        Holds,
        Holds,
    ),
    // Fairness of another outcome has no effect.
    (
        "under strongly fair Serve, fair Turn.requeued",
        "all t in Ticket: t in Waiting leads to t in Served",
        Run(2, 0),
        Run(2, 0),
    ),
    // One branch leads to the goal, the other does not.
    ("under fair Turn", "all t in Ticket: t in Waiting leads to t in Served", Run(1, 2), Run(1, 2)),
    ("under fair Serve.served, fair Turn", "all t in Ticket: t in Parked leads to t in Waiting", Holds, Holds),
    // The other ticket also needs a fair run: it is drawn and served, or runs in a cycle.
    ("under fair Draw, fair Serve", "all t in Ticket: t in Waiting leads to t in Served", Run(2, 0), Run(4, 0)),
    ("under fair Draw", "all t in Ticket: t in Served leads to t in Waiting", Run(2, 0), Run(3, 0)),
    (
        "under fair Draw, fair Serve, fair Turn",
        "all t in Ticket: t in Waiting leads to t in Served",
        Run(1, 2),
        Run(1, 5),
    ),
    // An obligation ends when its ticket is deleted.
    ("under fair Throw", "all t in Ticket: t in Served leads to t in Waiting", Holds, Holds),
    (
        "under strongly fair Serve, strongly fair Turn.requeued",
        "all t in Ticket: t in Served leads to t in Parked",
        Run(2, 2),
        Run(2, 2),
    ),
    // The goal has to be reached once.
    ("", "some t in Ticket: t in Served", Run(0, 0), Run(0, 0)),
    ("under fair Draw", "some t in Ticket: t in Waiting", Holds, Holds),
    ("under fair Draw, fair Serve", "some t in Ticket: t in Served", Run(2, 0), Run(4, 0)),
    ("under fair Draw, strongly fair Serve, fair Turn", "some t in Ticket: t in Served", Holds, Holds),
    // The goal has to be reached again and again.
    (
        "under fair Draw, fair Serve, fair Turn.requeued",
        "true leads to some t in Ticket: t in Served",
        Run(2, 0),
        Run(4, 0),
    ),
    ("under fair Draw, strongly fair Serve, fair Turn", "true leads to some t in Ticket: t in Served", Holds, Holds),
    // With two tickets, never both of them wait.
    (
        "under fair Draw, fair Turn",
        "(some t in Ticket: t in Parked) leads to all t in Ticket: t in Waiting",
        Holds,
        Run(2, 5),
    ),
    // Stability: reaching the goal again and again is not enough.
    ("under fair Turn", "all t in Ticket: t in Parked leads to t in Waiting forever", Run(2, 2), Run(2, 2)),
    ("under fair Draw", "count(t in Ticket) > 0 forever", Run(0, 3), Run(0, 6)),
    (
        "under strongly fair Serve, strongly fair Throw, fair Turn",
        "all t in Ticket: t in Parked leads to t in Served forever",
        Holds,
        Holds,
    ),
    ("", "count(t in Ticket) < 3 forever", Vacuous, Vacuous),
    // A ticket that stays parked satisfies the inner `leads to`.
    (
        "under strongly fair Serve",
        "all t in Ticket: t in Parked leads to (t in Waiting leads to t in Served)",
        Holds,
        Holds,
    ),
    (
        "under fair Serve",
        "all t in Ticket: t in Parked leads to (t in Waiting leads to t in Served)",
        Run(2, 2),
        Run(2, 2),
    ),
    ("", "all t in Ticket: t in Parked leads to (t.number > 2 leads to t in Served)", Vacuous, Vacuous),
    ("", "all t in Ticket: (t in Waiting leads to t in Served) leads to t in {Served, Parked}", Holds, Holds),
    ("", "all t in Ticket: (t in Waiting leads to t in Served) leads to t in Served", Run(2, 0), Run(2, 0)),
    // One of several commands satisfies their common assumption, and so does another row.
    (
        "under strongly fair Serve || Turn.unparked",
        "all t in Ticket: t in Waiting leads to t in Served",
        Run(1, 2),
        Run(1, 2),
    ),
    ("under fair Serve || Turn.unparked", "all t in Ticket: t in Parked leads to t in Waiting", Holds, Holds),
    ("under fair Turn on any row", "all t in Ticket: t in Parked leads to t in Waiting", Holds, Run(3, 2)),
    // Vacuous rules: no world satisfies the premise, or the goal already holds in the initial world.
    ("", "all t in Ticket: t in Served && t.number > 2 leads to t in Waiting", Vacuous, Vacuous),
    ("", "all t in Ticket: t in Served leads to t in {Served, Waiting}", Vacuous, Vacuous),
    ("", "all t in Ticket: t in Served", Vacuous, Vacuous),
    ("", "false leads to some t in Ticket: t in Served", Vacuous, Vacuous),
];

#[test]
fn each_claim_ends_as_it_should_under_every_engine() {
    let mut wrong = Vec::new();
    for (under, claim, one, two) in CLAIMS {
        let tickets = tickets(&format!("eventually r {under}: {claim};"));
        for (bound, expected) in [("one", one), ("two", two)] {
            for engine in ENGINES {
                let report = checked(&tickets, &within(bound, engine));
                let rule = rule(&report, "r");
                let found = end(rule);
                if found != *expected {
                    let steps = rule.path.as_deref().unwrap_or_default().iter().map(|step| step.command.clone());
                    wrong.push(format!(
                        "{under}: {claim}; {bound}, {}: {found:?} {:?}",
                        engine.word(),
                        steps.collect::<Vec<_>>()
                    ));
                }
                assert_eq!(report.verdict, rule.verdict, "{under}: {claim}");
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
