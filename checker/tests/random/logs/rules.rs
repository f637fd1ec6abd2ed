//! Logs of declarations with many rules, under every combination of options, against the interpreter and brute force.

use super::brute_force::{BruteForce, is_about_one_row, names_command};
use super::line::{Kept, Line, plant_fault};
use super::run::Run;
use super::{traced, wanted};
use fastrand::Rng;
use selvedge_engine::declaration::Declaration;
use selvedge_report::checklist::Finding;
use selvedge_report::verdict::Verdict;
use selvedge_spec::ir::{EventId, Rule, System};
use selvedge_tests::generator::{Construct, Generator};
use selvedge_trace::logs::{TraceOptions, Traced, trace};
use std::collections::BTreeMap;

/// A declaration with a rule for each form of index, and for each way in which one index reads another.
const BOOKED: &str = r#"context indexed.booked {
    newtype Level(Int in 0..=2);
    error Refused { id: Int }
    entity Show { key id: Int; level: Level; states initial S0, S1; move on: S0 -> S1; move off: S1 -> S0; }
    entity Seat {
        key id: Int; level: Level; show: ref Show; spare: Level?; until: Timestamp;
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
        made when absent && count(x in Seat: x.show == input.other && x.level > 0) < 3
            => create, set { level = input.n, show = input.other, until = now + 3ms };
        barred when absent => reject Refused;
        gone when input.n == self.level => delete;
        moved otherwise => set { show = input.other, spare = input.n };
    }
    command Go(id: Int, n: Level) on Seat[id] {
        missing when absent => reject Refused;
        lit when in S0 => move on, set { level = input.n };
        quenched otherwise => move off, clear { spare };
    }
    bound drawn { Show: 2; Seat: 5; n: {0, 1, 2}; }

    never linked: some x in Seat: x in S1 && x.level == 2 && Show[x.show] in S1;
    always distinct: unique(x.level for x in Seat: x in S1 && Show[x.show] is some);
    always apart: unique(x.show for x in Seat: x.spare is some);
    never counted: count(x in Seat: x in S1 || Show[x.show] in S1) > 3;
    never summed: sum(x.level for x in Seat: Show[x.show] in S0) > 4;
    never full: some s in Show: count(x in Seat: x.show == s.id && x in S0) > 2;
    never heavy: some s in Show: sum(x.level for x in Seat: s.id == x.show && x in S1) > s.level + 1;
    never lower: some s in Show: count(x in Seat: x.show == s.id && x.level < s.level) > 1;
    never joined: some s in Show: s in S1 && !unique(x.level for x in Seat: x.show == s.id);
    never unjoined: some s in Show: s in S1 && !unique(x.level for x in Seat: x in S1);
    never empty: some s in Show: s in S1 && (all x in Seat: x.show != s.id || x.level == 2);
    never twins: some x in Seat: some y in Seat: x.id != y.id && x.spare == y.spare && x in S1 && y in S1;
    always pairs: all x in Seat: all y in Seat: x.id != y.id && x.show == y.show && y.level == x.level implies Show[y.show] in S0 || y in S0;
    never ordered: some x in Seat: some y in Seat: x.id < y.id && x.level > y.level && Show[y.show] in S1;
    never alone: some x in Seat: x.spare is some && x in S1 && !(some s in Show: s in S0);
    never nested: some s in Show: some x in Seat: x.show == s.id && (some y in Seat: y.id != x.id && x.level == y.level && y.level > s.level && y in S1);
    never named: Show[1] in S1 && Seat[2] in S1;
    never fresh: some s in Show: count(x in Seat: x.show == s.id && now < x.until) > 1;
    never ending: some x in Seat: x.until == now && x in S1 && Show[x.show] is some;
    always each: all x in Seat: x in S0 || x.level < 2 || Show[x.show] is some;
    #[allow(skipped_deletion, reason = "a new row begins anew")]
    never rises: step of Seat: before in S0 && after.level > before.level + 1;
    #[allow(skipped_deletion, reason = "a new row begins anew")]
    never falls: step of Show: before.level > after.level && count(x in Seat: x in S1) > 1;
    always room: step of Seat: count(x in Seat: x.show == after.show && x.level > 0) <= 2;
    never lit: step of Seat by Go.lit: input.n == 2 && Show[after.show] in S1;
}"#;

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
    let declaration = Declaration::parse("booked.life", BOOKED, false).unwrap_or_else(|no| panic!("{}", no.message));
    let system = &*declaration.system;

    for seed in (0..).take(wanted() / 40) {
        let random = &mut Rng::with_seed(seed);
        let run = Run::draw(system, random, 40);
        let (lines, options) = run.log(system, random, false, Kept::Whole);
        let (found, log) = traced(system, &lines, options);

        let broken: BTreeMap<_, _> = found.broken.iter().map(|broken| (broken.rule.clone(), broken.line)).collect();
        assert_eq!(broken, run.broken, "seed {seed}\n{log}");
        assert!(rules_with(system, &found, |it| matches!(it, Finding::NotExamined { .. })).is_empty(), "{found:?}");
        lines_found.extend(broken);
    }

    let is_found_late = |rule: &Rule| lines_found.iter().any(|(name, line)| *name == rule.name.text && *line > 10);
    let missed: Vec<_> = system.rules.iter().filter(|rule| !is_found_late(rule)).map(|it| it.name.as_str()).collect();
    assert!(missed.is_empty(), "no run breaks these late: {missed:?}");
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
    // Every second declaration is one for which brute force can judge all options.
    let hard =
        [Construct::Time, Construct::RelatedRows, Construct::WideNumbers, Construct::Lists, Construct::Documents];
    let plain = hard.into_iter().fold(Generator::all(), |plain, it| plain.without(it, "too many runs to try"));
    let [any, plain] = [Generator::all(), plain].map(|it| it.declarations());

    for drawn in any.zip(plain).flat_map(<[_; 2]>::from) {
        let system = &*drawn.system.service();
        let random = &mut Rng::with_seed(drawn.seed);
        let mut brute_force = BruteForce::new(system);
        let run = Run::draw(&drawn.system, random, 12);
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
            let context = format!("{options:?}\n{drawn}");
            let mut case = Case { system, brute_force: &mut brute_force, options, context, counts: &mut counts };
            let found = case.compare(&lines);
            case.assert_no_accusation(&run, &found);
            case.assert_no_accusation(&run, &with_unreadable_line(system, random, &lines, options));
            // An option that the log does not need hides nothing that the log shows.
            let needless = case.compare(&whole);
            case.assert_no_accusation(&run, &needless);
            // Without certain neighbours, the lines of a step that changes several rows are not joined to one step.
            let hides_also = of_rows
                && drawn.has(Construct::Also)
                && drawn.text.contains("step of")
                && options != TraceOptions::default();
            // If steps may be missing, the other rows are unknown, and so is a field that a command computes from them.
            let may_lack_steps = options.gaps || options.coalesced.is_some_and(|most| most > 1);
            let hides_values = !of_rows && may_lack_steps && stores_values_of_other_rows(system);
            // Those options leave out the delays.
            let has_delays = system.bounds[0].delay.iter().any(Option::is_some);
            if options.reordered == 0 && !options.midway && !hides_also && !hides_values && !has_delays {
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
    assert!(counts.compared_with_brute_force * 10 > counts.logs && counts.whole_and_undecided * 500 <= counts.logs);
}

fn stores_values_of_other_rows(system: &System) -> bool {
    let outcomes = system.commands.iter().flat_map(|command| &command.outcomes);
    outcomes.flat_map(|outcome| &outcome.sets).any(|set| set.value.relates_rows())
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
        let receivers = |event| self.system.commands.iter().filter(|command| command.comes_from(event)).count();
        let has_transactions = (0..self.system.events.len()).any(|event| receivers(EventId(event)) > 1);
        let mut explains = |kept: &[&Rule]| {
            // Brute force reads a rule at the instant of a line, although the step of a `row` line may be earlier.
            // It also sees the rows within a transaction.
            let is_comparable = |rule: &&Rule| !rule.uses_time() && (is_about_one_row(rule) || !has_transactions);
            let kept: Vec<_> = kept.iter().copied().filter(is_comparable).collect();
            self.brute_force.explains_keeping(lines, self.options, &kept)
        };
        let answer = if found.unexplained.is_some() {
            explains(&[]).inspect(|exists| assert!(!exists, "wrongly unexplained: {}", context()))
        } else if found.verdict() == Verdict::Holds {
            let mut kept = rules_with(self.system, &found, |finding| matches!(finding, Finding::Established { .. }));
            // A whole log of rows leaves out a rule about one command only for the steps that do not change its row.
            let outcomes = self.system.commands.iter().flat_map(|command| &command.outcomes);
            if self.options == TraceOptions::default() && outcomes.flat_map(|outcome| &outcome.also).next().is_none() {
                let left_out = rules_with(self.system, &found, |finding| matches!(finding, Finding::LeftOut { .. }));
                kept.extend(left_out.into_iter().filter(|rule| names_command(rule)));
            }
            explains(&kept).inspect(|exists| assert!(exists, "wrongly passed: {}", context()))
        } else {
            let refuted = rules_with(self.system, &found, |finding| matches!(finding, Finding::Refuted { .. }));
            // With these options brute force takes each row alone, and reads fewer steps than there are.
            let is_exact = !self.options.midway && !self.options.gaps && self.options.coalesced.is_none();
            let keeps = refuted
                .iter()
                .filter(|rule| is_exact && !rule.uses_time() && (is_about_one_row(rule) || !has_transactions))
                .filter_map(|rule| explains(&[rule]))
                .max();
            keeps.inspect(|exists| assert!(!exists, "wrongly broken: {}", context()))
        };
        self.counts.logs += 1;
        *self.counts.verdicts.entry(found.verdict()).or_default() += 1;
        self.counts.compared_with_brute_force += usize::from(answer.is_some());
        (found, log)
    }

    /// The log of a run is explained, and breaks only rules that the run breaks.
    fn assert_no_accusation(&self, run: &Run, (found, log): &(Traced, String)) {
        let is_true = found.broken.iter().all(|broken| run.breaks(&broken.rule));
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
        *text = text.replacen(r#""at":"2"#, r#""at":"noon"#, 1);
    }
    let log = texts.join("\n") + "\n";
    let found = trace(system, log.as_bytes(), options).expect("the log can be read");
    assert_ne!(found.verdict(), Verdict::Holds, "{log}");
    (found, log)
}
