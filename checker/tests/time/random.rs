//! Random timed declarations get the verdicts of a brute force. `SELVEDGE_DECLARATIONS` sets their number.

use super::brute_force::BruteForce;
use super::paths::replay_all;
use crate::random::programs::Programs;
use crate::unbounded::support::{checked, declared, has_z3, rule, shown, with_rules};
use fastrand::Rng;
use selvedge_engine::check::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_engine::report::CellStatus;
use selvedge_engine::state_graph::Cell;
use selvedge_engine::unbounded::{Induction, prove_by_induction};
use selvedge_engine::verdict::Verdict;
use selvedge_spec::ir::{Due, RuleKind};
use selvedge_tests::asked_or;
use std::collections::{BTreeMap, BTreeSet};

/// A declaration in the making. It has one row with two instants, or two rows with one.
struct TimedDraw {
    random: Rng,
    fields: &'static [&'static str],
}

impl TimedDraw {
    fn one<'a>(&mut self, all: &[&'a str]) -> &'a str {
        all[self.random.usize(..all.len())]
    }

    fn instant(&mut self, row: &str) -> String {
        format!("{row}.{}", self.one(self.fields))
    }

    fn comparison(&mut self, row: &str) -> String {
        let left = self.instant(row);
        let operator = self.one(&["<", "<=", ">", ">=", "<", ">", "==", "!="]);
        let time = self.random.u8(..4);
        match self.random.u8(..8) {
            0 if self.fields.len() > 1 => format!("{row}.a {operator} {row}.b + {time}ms"),
            1 if self.fields.len() == 1 => {
                format!("(some o in Row: o.id != {row}.id && o.a {operator} {left} + {time}ms)")
            }
            2 => format!("now + {time}ms {operator} {left}"),
            _ => format!("now - {left} {operator} {time}ms"),
        }
    }

    fn condition(&mut self, row: &str) -> String {
        let first = self.comparison(row);
        if self.random.u8(..4) > 0 {
            first
        } else {
            format!("({first} {} {})", self.one(&["&&", "||"]), self.comparison(row))
        }
    }

    fn set(&mut self) -> String {
        let old = self.instant("self");
        let time = self.random.u8(..4);
        let value = match self.random.u8(..8) {
            0 => "now - 1ms".to_owned(),
            1 => format!("max({old}, now)"),
            2 => format!("min(max({old}, now - 1ms) + {time}ms, now + 3ms)"),
            3 if self.fields.len() > 1 => old,
            _ => format!("now + {time}ms"),
        };
        format!("set {{ {} = {value} }}", self.one(self.fields))
    }

    fn text(&mut self) -> String {
        let fields: String = self.fields.iter().map(|field| format!("{field}: Timestamp; ")).collect();
        let first: Vec<_> =
            self.fields.iter().map(|field| format!("{field} = now + {}ms", self.random.u8(..4))).collect();
        let [go, end, touch, back] = [(); 4].map(|()| self.condition("self"));
        let [set_go, set_touch, set_back, set_late] = [(); 4].map(|()| self.set());
        let [always, never, reach] = [(); 3].map(|()| self.condition("r"));
        let [by_act, by_fire] = [(); 2].map(|()| self.one(&["", "", "by worker"]));
        let skew = self.one(&["", "worker.skew: 1ms;"]);
        let (actor, skew) = if by_act.is_empty() && by_fire.is_empty() { ("", "") } else { ("actor worker;", skew) };
        let delay = self.one(&["", "Fire.delay: 0ms;", "Fire.delay: 1ms;", "Fire.delay: 2ms;"]);
        let late = if self.random.bool() { set_late } else { "move end".to_owned() };
        let due = format!("{} + {}ms", self.instant("self"), self.random.u8(..3));
        let step = format!("{}: {}", self.one(&["Act", "Fire"]), self.condition("after"));
        let fair = self.one(&["", "under fair Act", "under fair Act, fair Make"]);
        let goal = if self.random.bool() {
            "r in Done".to_owned()
        } else {
            format!("(!(r in Busy) || {})", self.comparison("r"))
        };
        let [state, other] = [(); 2].map(|()| self.one(&["Idle", "Busy", "Done"]));
        format!(
            "context drawn.time {{ {actor}
    entity Row {{ key id: Int; {fields}states initial Idle, Busy, final Done;
        move go: Idle -> Busy; move back: Busy -> Idle; move end: Busy -> Done; }}
    command Make(id: Int) on Row[id] {{ made when absent => create, set {{ {} }}; again otherwise => keep; }}
    command Act(id: Int) on Row[id] {by_act} {{
        went when in Idle && {go} => move go, {set_go};
        ended when in Busy && {end} => move end;
        touched when in Busy && {touch} => {set_touch};
        rested when absent || present => keep;
    }}
    command Fire(id: Int) on Row[id] {by_fire} due {due} when in Busy {{
        returned when {back} => move back, {set_back};
        overran otherwise => {late};
    }}
    bound small {{ Row: {}; {delay} {skew} }}
    always r0: all r in Row: r in {state} implies {always};
    never r1: some r in Row: r in {other} && {never};
    reach r2: some r in Row: r in Busy && {reach};
    always r3: step of Row by {step};
    eventually r4 {fair}: all r in Row: r in Busy leads to {goal};
}}",
            first.join(", "),
            3 - self.fields.len(),
        )
    }
}

fn declarations() -> impl Iterator<Item = (u64, Declaration)> {
    (0..).filter_map(|seed| {
        let fields: &[&str] = if seed % 4 == 3 { &["a"] } else { &["a", "b"] };
        let text = TimedDraw { random: Rng::with_seed(seed), fields }.text();
        match Declaration::parse("drawn.life", &text, false) {
            Ok(declaration) => Some((seed, declaration)),
            // Lints refuse an outcome that cannot answer. Anything else is a fault of this generator.
            Err(error) if error.message.contains("error[syntax]") || error.message.contains("error[type") => {
                panic!("{}", error.message)
            }
            Err(_) => None,
        }
    })
}

#[test]
fn zones_agree_with_ticks_of_one_millisecond() {
    let count = asked_or("SELVEDGE_DECLARATIONS", 60);
    let mut tally: BTreeMap<&str, usize> = BTreeMap::new();
    for (seed, declaration) in declarations().take(count) {
        let report = checked(&declaration, &Options::default());
        let ticks = BruteForce::explore(&declaration.system);
        let context = || format!("seed {seed}\n{}\n{}", declaration.text, shown(&report));
        for (index, declared) in declaration.system.rules.iter().enumerate() {
            let verdict = rule(&report, declared.name.as_str()).verdict;
            *tally.entry(verdict.word()).or_default() += 1;
            // A cycle of zones need not be one with equal rounds.
            let is_excused = verdict == Verdict::Incomplete && declared.name.as_str() == "r4";
            assert!(
                verdict == ticks.verdict(index) || is_excused,
                "{} is {:?}: {}",
                declared.name,
                ticks.verdict(index),
                context()
            );
        }
        let reached = report.cells.iter().filter(|cell| cell.seen == CellStatus::Reached);
        let cells: BTreeSet<_> = reached.map(|cell| (cell.command, cell.place, cell.outcome)).collect();
        // No rule requires that a timer is sent early, so zones may end before they find a real run in which it is.
        let is_early =
            |(id, _, outcome): &Cell| declaration.system.command(*id).due.is_some() && *outcome == Due::NOT_DUE;
        assert!(
            cells.is_subset(&ticks.cells) && ticks.cells.difference(&cells).all(is_early),
            "{cells:?}\n{}",
            context()
        );
        let is_stuck = report.rules.iter().any(|it| it.name == "timers_advance" && it.verdict == Verdict::Violated);
        assert_eq!(ticks.has_stuck_timer, is_stuck, "{}", context());
        *tally.entry("paths").or_default() += replay_all(&report);
    }
    println!("timed: {tally:?}");
    assert!(tally["holds"] > count && tally["violated"] > count, "{tally:?}");
    assert!(tally.get("incomplete").is_none_or(|open| *open <= count / 20), "{tally:?}");
}

/// Most drawn rules are false by far. These limit one difference ever more strictly, so that one of them is often just
/// true, and the next just false.
fn limits(seed: u64, fields: usize) -> Vec<String> {
    let mut draw = TimedDraw { random: Rng::with_seed(seed), fields: &["a", "b"][..fields] };
    let (state, instant) = (draw.one(&["Idle", "Busy", "Done"]), draw.instant("r"));
    let other = if instant == "r.a" && fields > 1 { "r.b" } else { "now" };
    let [left, right] =
        [[instant.as_str(), "now"], [&instant, "now"], [&instant, other], [other, &instant]][draw.random.usize(..4)];
    let limit = |ms| format!("always limit{ms}: all r in Row: r in {state} implies {left} < {right} + {ms}ms;");
    (0..=4).map(limit).collect()
}

/// A check runs zones first, and so never asks the induction about a rule that they break. This test does.
#[test]
#[ignore = "slow: needs Z3"]
fn induction_proves_no_rule_that_ticks_break() {
    if !has_z3() {
        return;
    }
    let count = asked_or("SELVEDGE_TIMED_PROOFS", 6);
    let (mut proved, mut broken, mut open) = (0, 0, 0);
    for (seed, drawn) in declarations().take(count) {
        let declaration = declared(&with_rules(&drawn.text, &limits(seed, drawn.system.entities[0].fields.len())));
        let proofs = prove_by_induction(&declaration, &Options::default()).expect("Z3 answers");
        // A proof assumes no delay, so it must also hold in the runs in which timers are late.
        let text =
            (0..3).fold(declaration.text.to_string(), |text, ms| text.replace(&format!("Fire.delay: {ms}ms;"), ""));
        let late = declared(&text);
        let ticks = BruteForce::explore(&late.system);
        for (index, rule) in late.system.rules.iter().enumerate() {
            if matches!(rule.kind, RuleKind::Always | RuleKind::Never) {
                let (is_proved, is_broken) =
                    (proofs[index] == Induction::Proved, ticks.verdict(index) == Verdict::Violated);
                assert!(!(is_proved && is_broken), "seed {seed}: {} is false\n{}", rule.name, declaration.text);
                proved += usize::from(is_proved);
                broken += usize::from(is_broken);
                open += usize::from(!is_proved && !is_broken);
            }
        }
    }
    println!("timed proofs: {proved} rules proved, {broken} broken, {open} neither");
    assert!(proved > 0 && broken > 0);
}

pub(crate) const COMPARE: &str = r#"
fn compare<S: selvedge::Store + 'static>(text: &'static str) -> usize {
    use selvedge_engine::{GeneratedSystem, check};
    let system = GeneratedSystem::new::<S>("drawn", "drawn.life", text, "");
    let declaration = system.declaration(false).unwrap();
    let generated = system.check(&declaration, &check::Options::default()).unwrap();
    let interpreted = check::check_interpreted(&declaration, &check::Options::default()).unwrap();
    assert_eq!(format!("{:?}", generated.rules), format!("{:?}", interpreted.rules), "{text}");
    generated.rules.iter().filter(|rule| rule.path.is_some()).count()
}
"#;

#[test]
#[ignore = "slow: compiles other crates"]
fn timed_paths_replay_on_generated_code() {
    let (count, paths) = Programs { name: "timed", dependencies: "", source }.run(declarations(), 8);
    println!("replayed: {paths} paths");
    assert!(paths >= count);
}

/// Returns a program that checks the generated code of some declarations, and prints the number of their paths.
fn source(batch: &[(u64, Declaration)]) -> String {
    let texts = || batch.iter().map(|(seed, declaration)| (seed, &declaration.text));
    let modules: String =
        texts().map(|(seed, text)| format!("pub mod drawn{seed} {{ selvedge::lifecycle!({text}); }}\n")).collect();
    let calls: String = texts().map(|(seed, text)| format!("compare::<drawn{seed}::RowStore>({text:?}),\n")).collect();
    format!("{modules}{COMPARE}fn main() {{ print!(\"{{}}\", [{calls}].iter().sum::<usize>()); }}\n")
}
