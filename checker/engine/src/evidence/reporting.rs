//! Writes the report of a check without a bound.
//!
//! The result of each rule passes through three functions, each of which returns a new one. Its *scope* says how far
//! its verdict reaches: to every world, to a bound, to an example, or only to what was tried.
//!
//! 1. `provisional_report` judges each rule as if the methods had visited every world.
//! 2. `judge` (in `verdicts.rs`) withdraws a verdict that the evidence does not support, and adds the scope.
//! 3. `with_first_rows` restricts a proof that depends on the first rows of the bound.

use super::summary::summary_of_liveness;
use super::{DerivedResult, Evidence, RuleEvidence};
use crate::entity_reads::fixed_entity;
use crate::report::{CheckRun, Extent, FoundHazard, Report, RuleReport, VerdictScope, judged};
use crate::rules::{Builtin, Kind, RuleId, RuleInfo, rules_of};
use crate::support::numbers::plural;
use crate::verdict::Verdict;
use selvedge_report::report::{Gap, ReportBound};
use selvedge_spec::ir::{Bound, Name, RuleBody};

const METHOD: &str = "explored one world for each arrangement (order type) of the values; this assumes that the code, \
                      like its declaration, uses no other constants, operations and rows";

const METHOD_WITH_LISTS: &str = "executed random runs, because lists, sets or the lengths of texts matter; the grounds name \
                                 each proof";

const METHOD_WITH_RUNS: &str = "executed random runs, with real instants and the outbox's order of delivery; the grounds \
                                name each proof";

impl Evidence<'_> {
    /// Reports on the evidence so far.
    pub(crate) fn report(&mut self) -> Report {
        self.complete_evidence();
        let mut report = self.provisional_report();
        // The part that only a check without a bound has: notes, inferred invariants, and the scope of each rule.
        let mut unbounded = self.report.clone();
        let provisional = std::mem::take(&mut report.rules);

        for (index, info) in rules_of(self.setting.declared_system).iter().enumerate() {
            let id = RuleId(index);
            let Some((mut rule, scope)) = self.final_result(id, info, &provisional) else {
                report.not_applicable.push(info.name.clone());
                continue;
            };
            if rule.kind == Kind::Hazard && rule.verdict == Verdict::Holds {
                report.findings.push(FoundHazard::of(&rule));
            }
            if let Some(DerivedResult::Holds(entries)) = &self.rules[index].in_derived_bound {
                rule.held_in_derived_bound = Some(entries.clone());
            }
            rule.gaps = gaps_in(&self.rules[index]);
            unbounded.scopes.push((rule.name.clone(), scope));
            report.rules.push(rule);
        }

        report.missing_solver.clone_from(&self.missing_solver);
        unbounded.notes.extend(self.notes_on_proofs());
        report.unbounded = Some(unbounded);
        report.incomplete = self.limit_reached(&report);
        report.bound = ReportBound::Unbounded { summary: self.summary(&report) + &summary_of_liveness(&report) };
        report.seconds = self.setting.started.elapsed().as_secs_f64();
        judged(report)
    }

    /// Returns the result of a rule with its scope; `None` if the report lists the rule as not applicable.
    fn final_result(
        &self,
        id: RuleId,
        info: &RuleInfo,
        provisional: &[RuleReport],
    ) -> Option<(RuleReport, VerdictScope)> {
        if self.setting.names_bounds(id) || (self.rules[id.0].is_skipped && !self.has_path(id)) {
            return None;
        }

        let (rule, scope) = self.judge(id, &info.name, provisional)?;
        Some((rule, self.with_first_rows(id, scope)))
    }

    /// Completes the evidence before it is read. The built-in rules get the random runs as their evidence if no search
    /// has tested them, and the declared rules about coverage get the evidence of `every_outcome_reached`. It only
    /// copies, so it can be called again.
    fn complete_evidence(&mut self) {
        let system = self.setting.declared_system;
        let runs_replace_searches = self.reason_for_runs.is_some();
        if runs_replace_searches && (self.run_count > 0 || self.runs_stop.is_some()) {
            for evidence in self.rules[..Builtin::ALL.len()].iter_mut().filter(|evidence| !evidence.is_exhausted) {
                evidence.grounds = vec![format!("tried {}", plural(self.run_count, "random run"))];
                evidence.stop = self.runs_stop.map(|stop| stop.reason().to_owned());
            }
        }

        // A built-in rule that nothing has exercised is listed as not applicable. These two apply whatever was reached.
        self.found.rule_results[Builtin::RowsComeBack.index()].exercised = system.is_resettable_without_bound().into();
        if let Some(index) = self.timer_rule() {
            let exercised = &mut self.found.rule_results[RuleId::declared(index).0].exercised;
            *exercised = (*exercised).max(1);
        }

        for (index, rule) in system.rules.iter().enumerate() {
            if matches!(rule.body, RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState) {
                let coverage = self.rules[Builtin::EveryOutcomeReached.index()].clone();
                let own = &mut self.rules[RuleId::declared(index).0];
                *own = RuleEvidence { is_skipped: own.is_skipped, ..coverage };
            }
        }
    }

    /// Reports on each rule as if the methods had visited every world.
    fn provisional_report(&self) -> Report {
        let system = self.setting.declared_system;
        // A report is built for a bound, so an empty one stands in.
        let bound = &Bound {
            name: Name { text: String::new(), at: system.name.at },
            docs: String::new(),
            keys: Vec::new(),
            inputs: system.commands.iter().map(|command| vec![Vec::new(); command.inputs.len()]).collect(),
            late: Vec::new(),
            messages: Vec::new(),
            delay: Vec::new(),
            skew: Vec::new(),
            start: Vec::new(),
            derived: Vec::new(),
        };

        let declaration = self.setting.declaration;
        let subject = self.subject;
        let engine = self.setting.options.engine;
        let took = self.setting.started.elapsed();
        // An *arrangement* is an order of the values, such as `price < limit`. `cutoff` searches one world for each,
        // but not with time or messages. With lists or sets (`uses_elements`), runs replace most of its searches.
        let method = match (self.searches_arrangements, self.setting.uses_elements) {
            (false, _) => METHOD_WITH_RUNS,
            (_, true) => METHOD_WITH_LISTS,
            _ => METHOD,
        };
        let run = CheckRun { declaration, bound, commands: &self.commands, engine, subject, symmetry: false, took };

        Report {
            // This is the form of the declaration that a check within a bound has too: messages are rows in it.
            declaration: self.setting.with_message_rows.clone(),
            bound: ReportBound::Unbounded { summary: String::new() },
            method: method.to_owned(),
            factors: Vec::new(),
            commands: 0,
            findings: Vec::new(),
            not_applicable: Vec::new(),
            ..run.report(&self.found)
        }
    }

    /// Restricts the scope of a proof to the first rows from which it starts.
    fn with_first_rows(&self, id: RuleId, mut scope: VerdictScope) -> VerdictScope {
        let Some(bound) = self.setting.bound else { return scope };
        if scope.extent != Extent::Unbounded {
            return scope;
        }

        // Proofs reason about the declared system with further entities that log its messages.
        let system = self.setting.system_with_logs;
        if let Some(entity) = fixed_entity(system, self.setting.declared_rule(id)) {
            let entity = &system.entity(entity).name;
            scope.extent = Extent::Bound;
            scope.bound = Some(bound.name.text.clone());
            scope.reason = format!(
                "proved for every input, but no command creates a `{entity}`, so only for the first rows of the bound"
            );
        } else if !bound.start.is_empty() {
            scope.reason += &format!("; from the first rows of the bound `{}`", bound.name);
        }
        scope
    }
}

fn gaps_in(evidence: &RuleEvidence) -> Vec<Gap> {
    let mut gaps = Vec::new();
    if evidence.overlong_run.is_some() {
        gaps.push(Gap::OverlongRun);
    }
    if evidence.lacks_examples {
        gaps.push(Gap::TooFewValues);
    }
    if evidence.fails_with_mixed_tenants {
        gaps.push(Gap::MixedTenants);
    }
    gaps
}
