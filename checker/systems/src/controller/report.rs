//! Builds the report of a loop's check.
//!
//! A *loop* is a controller with its environment. The search leaves a *tally* for each rule: the number of worlds to
//! which it applied (`exercised`), and the first world with its bad case (`decided`). `stop` is the limit that cut the
//! search short, if any. A bad case that was found counts all the same, but its absence then shows nothing.
//!
//! A *plan* is the list of steps that the controller decides on in one round. A large loop is explored in *parts*, and
//! `together` then adds the rule that the controller treats these parts together as it treats each alone.

use super::explore::Explorer;
use super::rules::{Common, RuleDefinition};
use super::{Controller, Loop};
use selvedge_engine::__private::memory::peak_bytes;
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::Options;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_report::report::{
    CellReport, FoundHazard, Reached, Report, ReportBound, ReportEngine, RuleReport, SubjectKind, coverage,
};
use selvedge_report::verdict::{Exit, Verdict};
use selvedge_spec::ir::Effect;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Instant;

impl<C: Controller> Loop<C> {
    /// Explores the loop and evaluates its rules. It uses only the limits of `options`.
    ///
    /// # Errors
    /// If the loop does not fit the declaration: a command is undeclared or belongs to another actor.
    pub fn check(&self, declaration: &Declaration, options: &Options) -> Result<Report, CommandError> {
        let started = Instant::now();
        let report = || {
            let mut explorer = Explorer::new(self, &declaration.lowered)?;
            explorer.explore(options)?;
            explorer.report(declaration)
        };
        let report = report().map_err(|fault| CommandError {
            message: format!("error: the loop of `{}` cannot be checked: {fault}", self.agent),
            exit: Exit::Usage,
        })?;
        Ok(Report { seconds: started.elapsed().as_secs_f64(), ..report })
    }
}

impl<C: Controller> Explorer<'_, C> {
    fn report(&mut self, declaration: &Declaration) -> Result<Report, String> {
        let mut rules = Vec::new();
        let mut not_applicable = Vec::new();
        for index in 0..self.rules.len() {
            if self.stop.is_none() && self.is_not_applicable(index) {
                not_applicable.push(self.rules[index].name.to_owned());
            } else {
                rules.push(self.rule(declaration, index)?);
            }
        }

        let mut method = self.method();
        if let Some((rule, tried)) = self.together(declaration)? {
            method = format!("{method}; {tried}");
            rules.push(rule);
        }

        let system = Arc::clone(&self.system);
        let cells: BTreeSet<_> = self.rows.cells().collect();
        let moves = cells.iter().filter_map(|(command, _, outcome)| {
            let command = system.command(*command);
            let Effect::Move(id) = command.outcome(*outcome).effect else { return None };
            Some((command.entity.0, id))
        });
        let states = self.rows.states().map(|(entity, state)| (entity.0, state)).collect();
        let coverage = coverage(&system, Reached { moves: moves.collect(), cells, states });

        let worst = rules.iter().map(|rule| rule.verdict).max().unwrap_or(Verdict::Vacuous);
        let unfinished = if self.stop.is_some() { Verdict::Incomplete } else { Verdict::Holds };
        Ok(Report {
            declaration: declaration.clone(),
            system: format!("{}, {} in its loop", system.name, self.config.agent),
            path: declaration.path.clone(),
            bound: ReportBound::Named {
                name: self.config.bound.name.to_owned(),
                docs: self.config.bound.says.to_owned(),
            },
            engine: ReportEngine::Loop,
            subject: SubjectKind::Controller(None),
            verdict: worst.max(unfinished),
            incomplete: self.stop.map(|stop| stop.reason().to_owned()),
            method,
            looks_beyond_bound: false,
            unselected_rules: Vec::new(),
            missing_solver: None,
            stop: self.stop,
            next_step: None,
            unbounded: None,
            orbits: None,
            factors: self.factors(),
            commands: self.rows.commands(),
            worlds: self.entries.len(),
            steps: u128::from(self.steps),
            depth: self.depth(),
            cells: CellReport::all(&system, &coverage),
            coverage,
            findings: rules.iter().filter(|rule| is_finding(rule)).map(FoundHazard::of).collect(),
            rules,
            not_applicable,
            seconds: 0.0,
            peak_bytes: peak_bytes(),
        })
    }

    /// Returns true for a rule that compares two steps of one plan, if every plan within this bound has at most one.
    fn is_not_applicable(&self, index: usize) -> bool {
        let compares = matches!(
            self.rules[index].definition,
            RuleDefinition::Common(Common::OneActionPerRow | Common::EndsBeforeStarts)
        );
        compares && self.plans.all.iter().all(|plan| plan.steps.len() < 2)
    }

    fn rule(&mut self, declaration: &Declaration, index: usize) -> Result<RuleReport, String> {
        let tally = self.tallies[index].clone();
        let path = match &tally.decided {
            None => None,
            Some((world, acts)) => Some(self.describe(declaration, *world, acts)?),
        };

        let rule = &self.rules[index];
        let has_bad_case = path.is_some();
        // A permitted hazard claims that a bad case exists. For every other rule, that is a counterexample.
        let is_hazard = rule.kind == Kind::Hazard;
        let verdict = if has_bad_case {
            if is_hazard { Verdict::Holds } else { Verdict::Violated }
        } else if self.stop.is_some() {
            Verdict::Incomplete
        } else if is_hazard {
            Verdict::Violated
        } else if tally.exercised == 0 {
            Verdict::Vacuous
        } else {
            Verdict::Holds
        };

        let detail = match rule.definition {
            RuleDefinition::Common(Common::WithinRounds) => format!("rounds needed: {}", self.most_rounds),
            _ => String::new(),
        };

        Ok(RuleReport {
            name: rule.name.to_owned(),
            kind: rule.kind,
            says: rule.says.clone(),
            verdict,
            worlds_exercised: tally.exercised,
            detail,
            path: path.map(Into::into),
            is_path_shortest: true,
            explanation: None,
            start: Vec::new(),
            loop_from: None,
        })
    }

    /// For each declared command that the loop uses, its name and the number of its different inputs.
    fn factors(&self) -> Vec<(String, u128)> {
        let mut counts: BTreeMap<usize, u128> = BTreeMap::new();
        for number in 0..self.rows.commands() {
            // The number always fits, because a loop with more commands is refused.
            let number = u16::try_from(number).unwrap_or(u16::MAX);
            *counts.entry(self.rows.command(number).id.0).or_default() += 1;
        }
        counts.into_iter().map(|(id, count)| (self.system.commands[id].name.text.clone(), count)).collect()
    }

    fn method(&self) -> String {
        let faults = match self.config.bound.faults {
            None => "any number of faults".to_owned(),
            Some(1) => "at most one fault".to_owned(),
            Some(most) => format!("at most {most} faults"),
        };
        // With `stale`, a round may work on the rows that the controller has listed in the round before.
        let stale = if self.config.bound.stale { ", listings fresh or of the round before" } else { "" };
        let parts = self.config.parts.as_ref().filter(|parts| parts.count > 1);
        let parts = parts.map_or(String::new(), |parts| format!(" in each of {} parts, by decomposition", parts.count));
        format!("by exhaustion of every interleaving with {faults}{parts}{stale}")
    }
}

/// Returns true for a hazard to which a path was found.
fn is_finding(rule: &RuleReport) -> bool {
    rule.kind == Kind::Hazard && rule.verdict == Verdict::Holds
}
