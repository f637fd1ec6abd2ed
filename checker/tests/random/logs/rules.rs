//! Logs of declarations with many rules, under every combination of options, against the interpreter and brute force.

use super::brute_force::BruteForce;
use super::run::{Kept, Line, Run, plant_fault};
use super::{traced, wanted};
use crate::random::draw::Draw;
use crate::random::linked::Grammar;
use crate::random::sound;
use fastrand::Rng;
use selvedge_checker::logs::{TraceOptions, Traced, trace};
use selvedge_checker::verdict::Verdict;
use selvedge_engine::checklist::Finding;
use selvedge_spec::ir::{Rule, System};
use std::collections::BTreeMap;

const DECLARATION: &str = "context random.booked {
    newtype Level(Int in 0..=2);
    error Refused { id: Int }
    entity Show { key id: Int; level: Level; states initial S0, S1; move on: S0 -> S1; move off: S1 -> S0; }
    entity Seat {
        key id: Int; level: Level; show: ref Show; spare: Level?;
        states initial S0, S1; move on: S0 -> S1; move off: S1 -> S0;
    }
    command Open(id: Int, n: Level) on Show[id] {
        made when absent => create, set { level = input.n };
        lit when in S0 && input.n == 0 => move on;
        quenched when in S1 && input.n == 0 => move off;
        gone when input.n == self.level => delete;
        marked otherwise => set { level = input.n };
    }
    command Book(id: Int, n: Level, other: ref Show) on Seat[id] {
        <book>
        barred when absent => reject Refused;
        gone when input.n == self.level => delete;
        moved otherwise => set { show = input.other, spare = input.n };
    }
    command Go(id: Int, n: Level) on Seat[id] {
        missing when absent => reject Refused;
        lit when in S0 => move on, set { level = input.n };
        quenched otherwise => move off, clear { spare };
    }
    bound drawn { Show: 2; Seat: ROWS; n: {0, 1, 2}; }
    RULES
}";

const GRAMMAR: Grammar = &[
    (
        "book",
        &[
            "made when absent && input.n != 1 => <create>;",
            "made when absent && input.id != 0 => <create>;",
            "made when absent && count(x in Seat: x.show == input.other && <x>) < <few> => <create>;",
            "made when absent && !(some x in Seat: x.level == input.n && x.id > input.id) => <create>;",
            "made when absent && Show[input.other] is some => <create>, also Show[input.other] { set { level = input.n } };",
            "made when absent && input.id != 0 => <create>, also each s in Show: s in S0 && s.level == input.n { move on };",
        ],
    ),
    ("create", &["create, set { level = input.n, show = input.other }"]),
    ("op", &["==", "!=", "<", "<=", ">", ">="]),
    ("bit", &["0", "1"]),
    ("few", &["1", "2", "3"]),
    ("joint", &["&&", "||"]),
    ("x", &["x in S<bit>", "x.level <op> 1", "x.spare is some", "(x in S1 && x.level == 2)"]),
    (
        "linked",
        &[
            "Show[x.show] in S<bit>",
            "Show[x.show] is some",
            "(Show[x.show] is some && Show[x.show].level <op> x.level)",
        ],
    ),
    ("either", &["<x>", "<linked>", "(<x> <joint> <linked>)"]),
    ("xy", &["x.level == y.level", "x.show == y.show", "x.spare == y.spare", "x.show == y.show && y.level == x.level"]),
    ("rest", &["y in S1", "x.level < y.level", "Show[y.show] in S1", "x in S1 && y in S1"]),
    (
        "rare",
        &[
            "(some x in Seat: <either> && <either> && <x>)",
            "!unique(x.level for x in Seat: <either>)",
            "!unique(x.show for x in Seat: <x>)",
            "count(x in Seat: <either>) > <few>",
            "sum(x.level for x in Seat: <either>) > <few> + 1",
            "(some s in Show: count(x in Seat: x.show == s.id && <either>) > <few>)",
            "(some s in Show: sum(x.level for x in Seat: s.id == x.show && <x>) > s.level + 1)",
            "(some s in Show: count(x in Seat: x.show == s.id && x.level < s.level) > <bit>)",
            "(some s in Show: s in S1 && !unique(x.level for x in Seat: x.show == s.id))",
            "(some s in Show: s in S1 && !unique(x.level for x in Seat: <x>))",
            "(some s in Show: s in S1 && (all x in Seat: x.show != s.id || <x>))",
            "(some x in Seat: some y in Seat: x.id != y.id && <xy> && <rest>)",
            "!(all x in Seat: all y in Seat: x.id != y.id && <xy> implies !(<rest>))",
            "(some x in Seat: some y in Seat: x.id < y.id && x.level > y.level && <rest>)",
            "(some x in Seat: <x> && x in S1 && !(some s in Show: s in S<bit>))",
            "(some s in Show: some x in Seat: x.show == s.id && (some y in Seat: y.id != x.id && <xy> && y.level > s.level))",
            "(Show[1] in S1 && Seat[2] in S<bit>)",
        ],
    ),
    (
        "rule",
        &[
            "never NAME: <rare>;",
            "never NAME: <rare> && <rare>;",
            "always NAME: !<negatable>;",
            "always NAME: all x in Seat: x in S0 || <either>;",
            "never NAME: step of Seat: before in S0 && after.level > before.level;",
            "never NAME: step of Show: before.level > after.level && <rare>;",
            "always NAME: step of Seat: count(x in Seat: x.show == after.show && <either>) <= <few>;",
            "never NAME: step of Seat by Go.lit: input.n == 2 && Show[after.show] in S<bit>;",
        ],
    ),
    ("negatable", &["(<rare>)"]),
];

/// Draws a declaration with this many rules, whose runs have at most `rows` seats.
fn draw(random: &mut Draw, rules: usize, rows: usize) -> String {
    let rules: Vec<_> =
        (0..rules).map(|own| random.expand(GRAMMAR, "<rule>").replace("NAME", &format!("r{own}"))).collect();
    random.expand(GRAMMAR, DECLARATION).replace("RULES", &rules.join("\n    ")).replace("ROWS", &rows.to_string())
}

/// The rules whose entry in the checklist has this kind of finding.
fn rules_with<'a>(system: &'a System, found: &Traced, is: fn(&Finding) -> bool) -> Vec<&'a Rule> {
    let has = |rule: &&Rule| {
        let subject = format!("rule `{}`", rule.name);
        found.checklist.entries().iter().any(|entry| entry.subject == subject && is(&entry.finding))
    };
    system.rules.iter().filter(has).collect()
}

/// The indexes give the value that the interpreter computes from all rows, after every one of many steps.
#[test]
fn each_rule_is_broken_at_the_line_at_which_the_interpreter_finds_it_broken() {
    let mut lines_found = Vec::new();
    let declarations = (0..).filter_map(|seed| Some((seed, sound(seed, |random| draw(random, 8, 5))?)));
    for (seed, (text, declaration)) in declarations.take(wanted() / 40) {
        let (system, random) = (&*declaration.system, &mut Rng::with_seed(seed));
        let run = Run::draw(system, random, 40);
        let (lines, options) = run.log(system, random, false, Kept::Whole);
        let (found, log) = traced(system, &lines, options);
        let broken: BTreeMap<_, _> = found.broken.iter().map(|broken| (broken.rule.clone(), broken.line)).collect();
        assert_eq!(broken, run.broken, "seed {seed}\n{log}{text}");
        let established = rules_with(system, &found, |finding| matches!(finding, Finding::Established { .. }));
        assert_eq!(established.len() + broken.len(), system.rules.len(), "seed {seed}\n{found:?}\n{log}{text}");
        lines_found.extend(broken.into_values());
    }
    assert!(lines_found.iter().filter(|line| **line > 15).count() * 40 > wanted() / 2, "{lines_found:?}");
}

#[derive(Debug, Default)]
struct Counts {
    logs: usize,
    /// The number of logs with each verdict.
    verdicts: BTreeMap<Verdict, usize>,
    compared_with_brute_force: usize,
    whole_and_undecided: usize,
}

#[test]
fn no_combination_of_options_passes_or_accuses_wrongly() {
    let mut counts = Counts::default();
    let declarations = (0..).filter_map(|seed| Some((seed, sound(seed, |random| draw(random, 2, 3))?)));
    for (seed, (text, declaration)) in declarations {
        let (system, random) = (&*declaration.system, &mut Rng::with_seed(seed));
        let mut brute_force = BruteForce::new(system);
        let run = Run::draw(system, random, 12);
        for (of_rows, ways) in [false, true].into_iter().flat_map(|of_rows| (0..16).map(move |ways| (of_rows, ways))) {
            let (whole, mut options) = run.log(system, random, of_rows, Kept::Whole);
            let mut lines = whole.clone();
            if !of_rows && random.u8(..4) == 0 {
                Kept::Uncertain.apply(system, random, &mut lines, &mut options);
            }
            let all = [Kept::Cut, Kept::Thinned, Kept::Coalesced, Kept::Reordered].into_iter().enumerate();
            for (_, kept) in all.filter(|(bit, _)| ways >> bit & 1 == 1) {
                kept.apply(system, random, &mut lines, &mut options);
            }
            if lines.is_empty() {
                continue;
            }
            let context = format!("seed {seed}, {options:?}\n{text}");
            let mut case = Case { system, brute_force: &mut brute_force, options, context, counts: &mut counts };
            let found = case.compare(&lines);
            case.assert_no_accusation(&run, &found);
            case.assert_no_accusation(&run, &with_unreadable_line(system, random, &lines, options));
            // An option that the log does not need hides nothing that the log shows.
            let needless = case.compare(&whole);
            case.assert_no_accusation(&run, &needless);
            // Without certain neighbours, the lines of a step that changes several rows are not joined to one step.
            let hides_also =
                of_rows && text.contains("also ") && text.contains("step of") && options != TraceOptions::default();
            if options.reordered == 0 && !options.midway && !hides_also {
                let plain = traced(system, &whole, TraceOptions::default()).0.verdict();
                assert!(
                    plain == Verdict::Holds || needless.0.verdict() != Verdict::Holds,
                    "{}\n{needless:?}",
                    case.context
                );
                case.counts.whole_and_undecided += usize::from(plain == Verdict::Incomplete);
            }
            plant_fault(system, random, &mut lines);
            case.compare(&lines);
        }
        if counts.logs >= wanted() {
            break;
        }
    }
    println!("rules: {counts:?}");
    assert!([Verdict::Holds, Verdict::Violated].iter().all(|verdict| counts.verdicts[verdict] * 10 > counts.logs));
    assert!(counts.compared_with_brute_force * 5 > counts.logs && counts.whole_and_undecided * 500 <= counts.logs);
}

/// A declaration with one combination of options.
struct Case<'c, 'a> {
    system: &'a System,
    brute_force: &'c mut BruteForce<'a>,
    options: TraceOptions,
    context: String,
    counts: &'c mut Counts,
}

impl Case<'_, '_> {
    /// Checks a log. If it passes, one explanation keeps all established rules; no explanation keeps a refuted one.
    fn compare(&mut self, lines: &[Line]) -> (Traced, String) {
        let (found, log) = traced(self.system, lines, self.options);
        let context = || format!("{}\n{found:?}\n{log}", self.context);
        let mut explains = |kept: &[_]| self.brute_force.explains_keeping(lines, self.options, kept);
        let answer = if found.unexplained.is_some() {
            explains(&[]).inspect(|exists| assert!(!exists, "wrongly unexplained: {}", context()))
        } else if found.verdict() == Verdict::Holds {
            let kept = rules_with(self.system, &found, |finding| matches!(finding, Finding::Established { .. }));
            explains(&kept).inspect(|exists| assert!(exists, "wrongly passed: {}", context()))
        } else {
            let refuted = rules_with(self.system, &found, |finding| matches!(finding, Finding::Refuted { .. }));
            // With these options brute force takes each row alone, and reads fewer steps than there are.
            let is_exact = !self.options.midway && !self.options.gaps && self.options.coalesced.is_none();
            let keeps = refuted.iter().filter(|_| is_exact).filter_map(|rule| explains(&[rule])).max();
            keeps.inspect(|exists| assert!(!exists, "wrongly broken: {}", context()))
        };
        self.counts.logs += 1;
        *self.counts.verdicts.entry(found.verdict()).or_default() += 1;
        self.counts.compared_with_brute_force += usize::from(answer.is_some());
        (found, log)
    }

    /// The log of a run is explained, and breaks only rules that the run breaks.
    fn assert_no_accusation(&self, run: &Run, (found, log): &(Traced, String)) {
        let is_true = found.broken.iter().all(|broken| run.broken.contains_key(&broken.rule));
        assert!(found.unexplained.is_none() && is_true, "{}\n{:?}\n{found:?}\n{log}", self.context, run.broken);
    }
}

/// Checks a log of which one line is cut, or has a value that cannot be read.
fn with_unreadable_line(system: &System, random: &mut Rng, lines: &[Line], options: TraceOptions) -> (Traced, String) {
    let mut texts: Vec<_> = lines.iter().map(|line| line.json(system).to_string()).collect();
    let text = &mut texts[random.usize(..lines.len())];
    if random.bool() {
        text.truncate(random.usize(1..text.len()));
    } else {
        text.insert_str(1, r#""at":"noon","#);
    }
    let log = texts.join("\n") + "\n";
    let found = trace(system, log.as_bytes(), options).expect("the log can be read");
    assert_ne!(found.verdict(), Verdict::Holds, "{log}");
    (found, log)
}
