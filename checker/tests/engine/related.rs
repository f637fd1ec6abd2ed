//! The search for related rows at its limits: memory, the width of a world, and the number of rules.

use super::support::{ENGINES, declared, interpreted, rule, within};
use crate::commands::support::run;
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::Options;
use selvedge_report::verdict::Verdict;
use selvedge_tests::Scratch;

/// A queue of tickets, which are drawn in the order of their numbers and carry one of some marks.
fn queue(tickets: usize, marks: usize, rules: &str) -> String {
    format!(
        "context example.queue {{
            entity Ticket {{ key number: Int; mark: Int; states initial final Drawn; }}
            command Draw(number: Int, mark: Int) on Ticket[number] {{
                known when present => keep;
                drawn when input.number == 1 || Ticket[input.number - 1] is some => create, set {{ mark }};
                early when absent => keep;
            }}
            bound all {{ Ticket: 1..={tickets}; mark: 1..={marks}; }}
            {rules}
        }}"
    )
}

#[test]
fn a_bound_too_large_for_memory_is_incomplete_and_names_its_factors() {
    let limits = Limits { bytes: Some(2 << 20), ..Limits::default() };
    let report = interpreted(&declared(&queue(30, 3, "")), &Options { limits, ..within("all", EngineChoice::Exact) });
    assert_eq!(report.verdict, Verdict::Incomplete);
    let reason = report.incomplete.expect("it has a reason");
    assert!(
        reason.ends_with(
            "memory allowed; these rows multiply them: 30 × Ticket with up to 4 contents; of the inputs for Ticket, \
             `Draw.mark` has the most values: 3"
        ),
        "{reason}"
    );
}

/// A search without a cache measures the memory of its process, so this test starts one.
#[test]
fn the_search_without_a_cache_has_the_same_limit() {
    let scratch = Scratch::new("large-queue");
    let file = scratch.file("queue.life", queue(6, 20, ""));
    let report = run(&["check", "--engine", "walk", "--memory", "1", "--format", "json", &file]).out;
    assert!(report.contains("× Ticket with up to 21 contents"), "{report}");
}

/// A packed world gets another word for every 64 bits. Beyond 128 identities, several share a bit in terms.
#[test]
fn worlds_of_any_width_are_counted() {
    for tickets in [64, 65, 128, 129, 200] {
        let rules =
            format!("reach last: Ticket[{tickets}] is some; always some_missing: count(t in Ticket) < {tickets};");
        let report = interpreted(&declared(&queue(tickets, 1, &rules)), &within("all", EngineChoice::Exact));
        assert_eq!((report.worlds, report.method.contains("reused")), (tickets + 1, true));
        for name in ["last", "some_missing"] {
            assert_eq!(rule(&report, name).path.as_deref().map(<[_]>::len), Some(tickets), "{name}");
        }
    }
}

#[test]
fn each_of_many_rules_has_its_own_result() {
    let rules: String = (0..150).map(|n| format!("reach r{n}: count(t in Ticket) == {};", n % 4)).collect();
    let report = interpreted(&declared(&queue(3, 2, &rules)), &within("all", EngineChoice::Exact));
    for n in 0..150 {
        assert_eq!(rule(&report, &format!("r{n}")).worlds_exercised, 1 << (n % 4), "r{n}");
    }
}

/// `Flip(1)` and `Flip(2)` lead from `Even` to the same world. A cycle through `Flip(2)` there is fair to the second
/// row, although from `Odd` the same command would end the run.
#[test]
fn fairness_distinguishes_equal_steps_that_address_different_rows() {
    let text = "context example.flip {
        entity Hand { key hand: Int; used: Bool; states initial final Here; }
        entity Coin { key coin: Int; states initial Even, Odd, final Lost; move turn: Even -> Odd; move back: Odd -> Even; move lose: Odd -> Lost; }
        command Flip(hand: Int) on Hand[hand] {
            missing when absent => keep;
            turned  when Coin[1] in Even => set { used = true }, also Coin[1] { move turn };
            back    when Coin[1] in Odd && input.hand == 1 => set { used = true }, also Coin[1] { move back };
            lost    when Coin[1] in Odd => set { used = true }, also Coin[1] { move lose };
            over    otherwise => keep;
        }
        bound all { Hand: 2; Coin: 1; start { each Hand in Here { used = true }; Coin[1] in Even } }
        eventually ends under strongly fair Flip: Coin[1] in Lost;
    }";
    for engine in ENGINES {
        let report = interpreted(&declared(text), &within("all", engine));
        assert_eq!(rule(&report, "ends").verdict, Verdict::Violated, "{engine:?}");
    }
}
