//! A log with ties gets the best verdict of the logs that result from permuting each tie.

use super::line::{Kept, plant_fault};
use super::run::Run;
use fastrand::Rng;
use selvedge_engine::__private::progress::Watch;
use selvedge_engine::declaration::Declaration;
use selvedge_report::verdict::Verdict;
use selvedge_spec::ir::System;
use selvedge_tests::generator::Generator;
use selvedge_tests::{first_seed, scaled};
use selvedge_trace::logs::TraceOptions;
use selvedge_trace::{Mapping, Ties, TraceRequest, trace_stream};
use serde_json::{Value, json};
use std::io::Cursor;

/// Its cycles let different orders end in different states. `GUARD` and `RULE` stand for further parts.
const RING: &str = "context min.ring {
    entity Disc { key id: Int; states initial final A, B, C; move up: {A, C} -> B; move over: {A, B} -> C; move home: C -> A; }
    error No {}
    command Make(id: Int) on Disc[id] { ok when absent => create; no otherwise => reject No; }
    command Up(id: Int) on Disc[id] { ok when in {A, C} GUARD => move up; no otherwise => reject No; }
    command Over(id: Int) on Disc[id] { ok when in {A, B} => move over; no otherwise => reject No; }
    command Home(id: Int) on Disc[id] { ok when in C => move home; no otherwise => reject No; }
    RULE
}";

fn verdict(system: &System, lines: &[Value], ties: Ties) -> Verdict {
    let log: String = lines.iter().map(|line| format!("{line}\n")).collect();
    let mut mapping = Mapping::default();
    mapping.ties = Some(ties);
    mapping.has_only_successes = true;
    let request = TraceRequest { options: TraceOptions::default(), mapping: &mapping, keeps_findings: false };
    trace_stream(system, Box::new(Cursor::new(log)), request, &Watch::default(), None).expect("it is read").verdict()
}

/// The best verdict among all orders of the lines from `start` on.
fn best_verdict(system: &System, lines: &mut [Value], start: usize) -> Verdict {
    if start == lines.len() {
        return verdict(system, lines, Ties::Ordered);
    }

    let mut best = Verdict::Violated;
    for other in start..lines.len() {
        if lines[other]["at"] != lines[start]["at"] || best == Verdict::Holds {
            break;
        }
        lines.swap(start, other);
        let found = best_verdict(system, lines, start + 1);
        lines.swap(start, other);
        if found != Verdict::Violated {
            best = found;
        }
    }
    best
}

/// Gives each few lines the instant of their last one, and shuffles them.
fn make_ties(random: &mut Rng, lines: &mut [Value]) {
    for (index, tie) in lines.chunks_mut(random.usize(2..=4)).enumerate() {
        let at = tie[tie.len() - 1].get("at").cloned().unwrap_or_else(|| json!(1_780_000_000 + index));
        tie.iter_mut().for_each(|line| line["at"] = at.clone());
        random.shuffle(tie);
    }
}

fn ring_log(random: &mut Rng) -> Vec<Value> {
    let (column, names) =
        if random.bool() { ("state", ["A", "A", "B", "C"]) } else { ("command", ["Make", "Home", "Up", "Over"]) };
    let mut is_made = [false; 2];
    let mut lines = Vec::new();
    for _ in 0..random.usize(4..=6) {
        let id = random.usize(..2);
        let name = if is_made[id] { names[random.usize(1..4)] } else { names[0] };
        is_made[id] = true;
        lines.push(json!({ "id": id, column: name }));
    }
    make_ties(random, &mut lines);
    lines
}

#[test]
fn ties_get_the_verdict_of_their_best_order() {
    for (guard, rule) in [
        ("", ""),
        ("", "never skips: step of Disc: before in A && after in C;"),
        ("", "never both: count(d in Disc: d in C) > 1;"),
        ("&& count(d in Disc: d in B) < 1", ""),
    ] {
        let text = RING.replace("GUARD", guard).replace("RULE", rule);
        let system = Declaration::parse("ring.life", &text, false).expect("it is valid").system;
        let mut rescued = 0;
        let mut accused = 0;
        for seed in first_seed()..first_seed() + scaled(100) {
            let mut lines = ring_log(&mut Rng::with_seed(seed));
            let best = best_verdict(&system, &mut lines, 0);
            assert_eq!(verdict(&system, &lines, Ties::Unordered), best, "{lines:?}\n{text}");
            rescued += usize::from(verdict(&system, &lines, Ties::Ordered) != best);
            accused += usize::from(best == Verdict::Violated);

            // Among this many related rows, only a likely order is followed.
            if seed.is_multiple_of(5) && text.contains("count(") {
                let others = (10..111).map(|id| json!({ "id": id, "state": "A" }));
                let found = verdict(&system, &others.chain(lines.clone()).collect::<Vec<_>>(), Ties::Unordered);
                assert!(found == best || found == Verdict::Incomplete, "{found:?}: {lines:?}\n{text}");
            }
        }
        assert!(rescued >= 10 && accused >= 10, "{rescued}, {accused}: {text}");
    }
}

#[test]
fn so_do_ties_of_random_declarations() {
    let mut decided = 0;
    let wanted = scaled(60);
    for drawn in Generator::all().declarations().take(wanted) {
        let service = &*drawn.system.service();
        let random = &mut Rng::with_seed(drawn.seed);
        let (mut lines, _) = Run::draw(&drawn.system, random, 10).log(service, random, true, Kept::Whole);
        lines.truncate(5);
        if !lines.is_empty() && random.bool() {
            plant_fault(service, random, &mut lines);
        }
        let mut lines: Vec<_> = lines.iter().map(|line| line.json(service)).collect();
        make_ties(random, &mut lines);

        let best = best_verdict(service, &mut lines, 0);
        let found = verdict(service, &lines, Ties::Unordered);
        assert!(found == best || found == Verdict::Incomplete, "{found:?}, {best:?}: {lines:?}\n{drawn}");
        decided += usize::from(found == best);
    }
    assert!(decided * 10 >= wanted * 9, "{decided}");
}
