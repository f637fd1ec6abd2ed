//! Random declarations with messages. `SELVEDGE_DECLARATIONS` and `SELVEDGE_COMPILED` set their numbers.

use super::queues;
use crate::random::programs::Programs;
use crate::random::{count, found};
use crate::time::random::COMPARE;
use crate::unbounded::support::checked;
use fastrand::Rng;
use selvedge_engine::check::{EngineChoice, Options};
use selvedge_engine::declaration::Declaration;
use selvedge_engine::limits::Limits;
use selvedge_engine::report::Report;
use selvedge_spec::interpret::{World, apply, can_be_sent, commands, first_worlds, step};
use selvedge_spec::ir::System;
use std::collections::BTreeSet;

/// Declarations with more worlds take long and find no other faults than small ones.
const MOST_WORLDS: usize = 150;

fn text(random: &mut Rng) -> String {
    let mut one = |all: &[&'static str]| all[random.usize(..all.len())];
    let level = ["0", "1", "self.n", "1 - self.n"];
    let [made, went, served] = [one(&["0", "1"]), one(&level), one(&["input.n", "input.n", "1 - input.n"])];
    let reads = one(&["", "reads n"]);
    let rest = one(&["keep", "keep", "keep", "keep, emit Asked { n = 1 }"]);
    let guard = one(&["input.n == 1", "input.n == self.n", "input.n != self.n", "count(j in Job: j.n == input.n) > 0"]);
    let last = one(&["keep", "keep", "reject Early", "set { n }"]);
    let again = one(&["keep", "set { n }", "keep, emit Served", "set { n = 1 - self.n }"]);
    let also = one(&[
        "",
        "other when (some j in Job: j.id != input.id && j in Idle) => keep, also each j in Job: j.id != input.id { set { n } };",
    ]);
    let [open, close] = if one(&["in", "out"]) == "out" { ["outside world {", "}"] } else { ["", ""] };
    let target = one(&["", "", ", id = 1"]);
    let rows = one(&[
        "Job: 1; Remote: 1;",
        "Job: 1; Remote: 1;",
        "Job: 2; Remote: 2; Go.id: {1};",
        "Job: 1; Remote: 1; Job.late: 1;",
    ]);
    let [state, fair] = [one(&["Idle", "Busy", "Done"]), one(&["", "under fair Go"])];
    format!(
        "context drawn.messages {{
    newtype Level(Int in 0..=1);
    entity Job {{ key id: Int; n: Level; states initial Idle, Busy, final Done; move go: Idle -> Busy; move end: Busy -> Done; }}
    event Asked {{ id: Int, n: Level }}
    error Early {{ id: Int }}
    command Make(id: Int) on Job[id] {{
        made when absent => create, set {{ n = 0 }}, emit Asked {{ n = {made}{target} }};
        again otherwise => reject Early;
    }}
    command Go(id: Int, n: Level) on Job[id] {reads} {{
        unknown when absent => reject Early;
        went when in Idle && input.n == 0 => move go, set {{ n = 1 }}, emit Asked {{ n = {went} }};
        {also}
        rested otherwise => {rest};
    }}
    command End(id: Int, n: Level) on Job[id] from Served {{
        unknown when absent => reject Early;
        ended when in Busy && {guard} => move end;
        other otherwise => {last};
    }}
    {open}
    entity Remote {{ key id: Int; n: Level; states initial final There; }}
    event Served {{ n: Level, id: Int }}
    command Serve(n: Level, id: Int) on Remote[id] from Asked {{
        first when absent => create, set {{ n }}, emit Served {{ n = {served} }};
        again otherwise => {again};
    }}
    {close}
    bound small {{ {rows} n: 0..=1; }}
    always r0: all j in Job: j in {state} implies Remote[j.id] is some;
    always r1: step of Remote by Serve: input.n >= before.n;
    eventually r2 {fair}: all j in Job: j in Busy leads to j in Done;
}}"
    )
}

fn check(declaration: &Declaration, engine: EngineChoice) -> Report {
    let limits = Limits { worlds: Some(MOST_WORLDS), ..Limits::default() };
    checked(declaration, &Options { engine, limits, threads: Some(1), ..Options::default() })
}

/// The small declarations, with their seeds and reports.
fn declarations() -> impl Iterator<Item = (u64, Report)> {
    (0..).filter_map(|seed| {
        let text = text(&mut Rng::with_seed(seed));
        let declaration = Declaration::parse("drawn.life", &text, false).unwrap_or_else(|no| panic!("{}", no.message));
        Some((seed, check(&declaration, EngineChoice::Exact))).filter(|(_, report)| report.incomplete.is_none())
    })
}

/// The reachable worlds of the lowered system, without commands in flight.
fn lowered_worlds(system: &System) -> BTreeSet<World> {
    let all: Vec<_> = commands(system, &system.bounds[0]).collect();
    let mut open = first_worlds(system, &system.bounds[0]);
    let mut seen = BTreeSet::from_iter(open.clone());
    while let Some(world) = open.pop() {
        for (id, input) in all.iter().filter(|(id, input)| can_be_sent(system.command(*id), &world, input)) {
            let mut after = world.clone();
            apply(&mut after, &step(system, &world, *id, input).expect("the declaration answers"));
            open.extend(seen.insert(after.clone()).then_some(after));
        }
    }
    seen
}

#[test]
fn engines_agree_with_each_other_and_with_explicit_queues() {
    let (mut compared, mut equal) = (0, 0);
    for (seed, exact) in declarations().take(count() / 8) {
        let (declaration, system) = (&exact.declaration, &exact.declaration.system);
        let context = format!("seed {seed}\n{}", declaration.text);
        for engine in [EngineChoice::Walk, EngineChoice::Stateright] {
            assert_eq!(found(&check(declaration, engine)), found(&exact), "{engine:?}, {context}");
        }
        if declaration.text.contains(".late") {
            continue;
        }
        let worlds = lowered_worlds(system);
        assert_eq!(worlds.len(), exact.worlds, "{context}");
        let lowered: BTreeSet<_> = worlds.iter().map(|world| queues::visible(system, world)).collect();
        let (real, may_differ) = queues::explore(system.as_declared());
        assert!(real.is_subset(&lowered) && (may_differ || real == lowered), "{context}");
        compared += 1;
        equal += usize::from(real == lowered);
    }
    println!("messages: {equal} of {compared} declarations reach exactly the rows of explicit queues");
    assert!(equal * 10 >= compared * 8);
}

#[test]
fn each_construct_occurs_in_one_declaration_of_twenty() {
    let texts: Vec<_> = (0..200).map(|seed| text(&mut Rng::with_seed(seed))).collect();
    for construct in ["outside", " from ", "reads n", "keep, emit", "keep, also"] {
        // The other six kinds of random declarations have none.
        assert!(texts.iter().filter(|text| text.contains(construct)).count() * 20 >= 7 * texts.len(), "{construct}");
    }
}

#[test]
#[ignore = "slow: compiles other crates"]
fn generated_services_agree_with_the_interpreter() {
    let (count, paths) = Programs { name: "messages", dependencies: "", source }.run(declarations(), 8);
    assert!(paths >= count / 2);
}

/// Returns a program that checks the generated code of some declarations, and prints the number of their paths.
fn source(batch: &[(u64, Report)]) -> String {
    let (mut modules, mut calls) = (Vec::new(), Vec::new());
    for (seed, report) in batch {
        let text = &report.declaration.text;
        let store = if text.contains("outside") { "JobStore" } else { "MessagesStore" };
        modules.push(format!("pub mod drawn{seed} {{ selvedge::lifecycle!({text}); }}"));
        calls.push(format!("compare::<drawn{seed}::{store}>({text:?})"));
    }
    format!(
        "{}{COMPARE}fn main() {{ print!(\"{{}}\", [{}].iter().sum::<usize>()); }}",
        modules.join("\n"),
        calls.join(", ")
    )
}
