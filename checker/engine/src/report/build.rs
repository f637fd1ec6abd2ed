//! Builds a report: collects the verdicts of the rules, and describes the search and its size.

use crate::declaration::Declaration;
use crate::explored::{Explored, Method};
use crate::limits::Stop;
use crate::memory::peak_bytes;
use crate::options::EngineChoice;
use crate::report::incomplete::incomplete_reason;
use crate::report::internal::{PermanentRows, coverage_within, judged};
use crate::report::messages::{overflow_reason, without_lost_messages};
use crate::report::verdicts::RuleVerdicts;
use crate::report::{CellReport, FoundHazard, Report};
use crate::rules::{Kind, rules_of};
use crate::support::numbers::grouped;
use crate::verdict::Verdict;
use selvedge_spec::internal::inserted;
use selvedge_spec::interpret::{self, Input};
use selvedge_spec::ir::{Bound, CommandId, System};
use std::collections::BTreeSet;
use std::time::Duration;

/// The inputs of a check, for its report.
pub(crate) struct CheckRun<'a> {
    pub(crate) declaration: &'a Declaration,
    pub(crate) bound: &'a Bound,
    pub(crate) commands: &'a [(CommandId, Input)],
    pub(crate) engine: EngineChoice,
    pub(crate) subject: &'static str,
    /// True if symmetry reduction was asked for.
    pub(crate) symmetry: bool,
    pub(crate) took: Duration,
}

impl CheckRun<'_> {
    /// The report on an exploration.
    pub(crate) fn report(&self, explored: &Explored) -> Report {
        let system = &self.declaration.system;
        let overflow = overflow_reason(system, self.bound, explored);
        let with_real_paths_only =
            if overflow.is_some() { Some(without_lost_messages(system, explored)) } else { None };
        let explored = with_real_paths_only.as_ref().unwrap_or(explored);

        let verdicts = RuleVerdicts {
            run: self,
            has_overflow: overflow.is_some(),
            explored,
            coverage: coverage_within(
                system,
                &PermanentRows::new(system, self.bound),
                &explored.cells,
                &explored.moves,
                &explored.states,
            ),
        };

        let mut rules = Vec::new();
        let mut findings = Vec::new();
        let mut not_applicable = Vec::new();
        for (index, info) in rules_of(system).iter().enumerate() {
            let rule = verdicts.rule(index, info);
            if verdicts.is_not_applicable(index, &rule) {
                not_applicable.push(rule.name);
                continue;
            }
            if info.kind == Kind::Hazard && rule.verdict == Verdict::Holds {
                findings.push(FoundHazard::of(&rule));
            }
            rules.push(rule);
        }

        let incomplete = self.why_incomplete(&verdicts, overflow);

        let report = Report {
            declaration: self.declaration.clone(),
            system: system.name.text.clone(),
            path: self.declaration.path.clone(),
            bound: self.bound.name.text.clone(),
            bound_says: self.bound.docs.clone(),
            policy: None,
            engine: self.engine.word(),
            subject: self.subject,
            // `judged` replaces this verdict.
            verdict: Verdict::Incomplete,
            incomplete,
            method: method_text(&explored.method) + &self.remark_on_symmetry(explored),
            sliced: None,
            orbits: match *explored.method.of_counts() {
                Method::Symmetry { orbits, .. } | Method::Classes { classes: orbits, .. } => Some(orbits),
                _ => None,
            },
            factors: command_counts(system, self.bound),
            commands: self.commands.len(),
            worlds: usize::try_from(explored.worlds).unwrap_or(usize::MAX),
            steps: explored.steps,
            depth: explored.depth,
            coverage: verdicts.coverage,
            cells: CellReport::all(system, |cell| explored.cells.contains(cell)),
            rules,
            not_applicable,
            findings,
            seconds: self.took.as_secs_f64(),
            peak_bytes: peak_bytes(),
            unbounded: None,
        };
        judged(report)
    }

    /// Joins the reasons why the check is incomplete: a limit, lost messages, and messages that were not followed exactly.
    fn why_incomplete(&self, verdicts: &RuleVerdicts<'_>, overflow: Option<String>) -> Option<String> {
        let explored = verdicts.explored;
        let stopped = explored.stop.map(|stop| match verdicts.zones() {
            Some(zones) if stop == Stop::Undecided => zones.reasons().join("; "),
            _ => incomplete_reason(&self.declaration.system, self.bound, stop, &explored.contents),
        });

        // Merged messages can be both the reason of a rule and a part of `overflow`. They are named once.
        let is_in_overflow = |reason: &str| overflow.as_ref().is_some_and(|text| text.contains(reason));
        let inexact = (0..explored.rulings.len()).filter_map(|index| verdicts.inexact_messages(index));
        let inexact: BTreeSet<_> = inserted(inexact.filter(|reason| !is_in_overflow(reason)));

        stopped.into_iter().chain(overflow).chain(inexact).reduce(|joined, next| format!("{joined}; {next}"))
    }

    /// The words that follow the method, if symmetry reduction was asked for or tried: why it had no effect or less
    /// than it might. For zones that have used it, they name its assumption, which [`method_text`] does not.
    fn remark_on_symmetry(&self, explored: &Explored) -> String {
        let obstacles = explored.symmetry_obstacles.join("; ");
        // `of_counts` is the method itself, or for zones the search without clocks if the report has its counts.
        // `Classes` and `Symmetry` are the methods with symmetry reduction, and the obstacles say what has limited it.
        let reason = match explored.method.of_counts() {
            Method::Classes { .. } if !obstacles.is_empty() => {
                return format!("; not all keys were swapped: {obstacles}");
            }
            Method::Classes { .. } | Method::Symmetry { .. } | Method::Groups { .. } => return String::new(),
            _ if !obstacles.is_empty() => &obstacles,
            _ if !self.symmetry => return String::new(),
            Method::Zones(zones) if zones.has_symmetry => {
                return "; this assumes that worlds which differ only by swapped keys or values behave alike (symmetry reduction)".to_owned();
            }
            Method::Zones(_) => "zones use it only for related rows, in the engine `exact`",
            Method::OneByOne => "this system is searched as by the engine `walk`",
            _ => "a rule or the bound distinguishes the identities, or a limit is set",
        };
        format!("; symmetry reduction had no effect: {reason}")
    }
}

/// The method of the exploration and its assumption, in a sentence.
fn method_text(method: &Method) -> String {
    let product = |sizes: &[usize]| sizes.iter().map(ToString::to_string).collect::<Vec<_>>().join(" × ");
    let assumption = "this assumes that a command reads and writes only the row that it addresses";

    match method {
        Method::OneByOne => "executed every command in every world".to_owned(),
        Method::Zones(zones) if let Some(inner) = &zones.method_without_clocks => format!(
            "let timers fire at any moment and comparisons of instants go either way, which only adds runs, and executed \
             each path at real instants; {}",
            method_text(inner)
        ),
        Method::Zones(zones) if let Some(worlds) = zones.worlds_without_clocks => format!(
            "visited all {} worlds without clocks, and for what that left open explored every command at every instant up \
             to the year 4000: each world is a zone",
            grouped(worlds)
        ),
        Method::Zones(zones) if zones.separate_rows > 1 => {
            format!(
                "explored each identity alone, for every instant up to the year 4000: each world is a zone; {assumption}"
            )
        }
        Method::Zones(_) => {
            "explored every command at every instant up to the year 4000: each world is a zone".to_owned()
        }
        Method::Joined(executed) => format!(
            "visited the worlds one by one, and reused the results of {executed} executed steps; this assumes that a command \
             depends only on the rows that its declaration names"
        ),
        Method::Classes { executed, classes } => format!(
            "visited one world of each of {} classes of worlds that differ only by swapped keys or values (symmetry \
             reduction), and reused the results of {executed} executed steps; this assumes that a command depends only on \
             the rows that its declaration names",
            grouped(*classes)
        ),
        Method::Exhaustion(sizes) if sizes.len() < 2 => "executed every command in every world".to_owned(),
        Method::Exhaustion(sizes) => {
            format!(
                "explored each identity alone, then all {} combinations of their worlds; {assumption}",
                product(sizes)
            )
        }
        Method::Symmetry { sizes, orbits } => format!(
            "explored each identity alone, then {} of the {} combinations of their worlds, one of those that differ only \
             by swapped identities; {assumption}",
            grouped(*orbits),
            product(sizes)
        ),
        Method::Groups { searches, .. } => {
            let each = searches
                .iter()
                .map(|(worlds, of_group)| format!("for {} worlds, {}", grouped(*worlds), method_text(of_group)));
            let each = each.collect::<Vec<_>>().join("; ");
            format!(
                "searched {} groups of entities separately, because no command or rule relates them: {each}",
                searches.len()
            )
        }
        Method::Decomposition(sizes) => {
            format!(
                "explored each identity alone and multiplied their numbers of worlds, {}; {assumption}",
                product(sizes)
            )
        }
    }
}

/// The name of each command, with its number of different inputs within the bound.
fn command_counts(system: &System, bound: &Bound) -> Vec<(String, u128)> {
    let all = interpret::factors(system, bound);
    all.iter().map(|factors| (system.command(factors.command).name.text.clone(), factors.count())).collect()
}
