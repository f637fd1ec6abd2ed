//! Searches the bounds that the user has declared.
//!
//! The *chosen* bound is the one that the options name, or else the first. Only the user's limits end its search. The
//! *other* bounds each get a budget, so that a huge one does not keep the check from ending. But a rule that names a
//! bound with `within` cannot pass without its search, which therefore goes on beyond the budget.

use super::budget::{FOR_COVERAGE, FOR_VIOLATIONS, SHORT};
use super::claims::{bounds_named_by, needs_proof};
use super::coverage::lacks_coverage;
use super::mode::Mode;
use super::run::PlanRun;
use super::sources::find;
use crate::declaration::CommandError;
use crate::derived_bounds::may_be_due_to_bound;
use crate::limits::Stop;
use crate::options::{EngineChoice, Options};
use crate::report::{Report, RuleReport, has_final_violation, judged};
use crate::rules::{Kind, RuleInfo, rules_of};
use crate::verdict::{Exit, Verdict};
use selvedge_spec::ir::{CommandId, EntityId, Inbox};

/// The work that is spent on each of the other bounds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Effort {
    /// A small part of the budget, before the proofs. It is enough for most bounds.
    Short,
    /// The whole budget.
    Long,
    /// No budget, for the bounds that an incomplete rule names.
    Unlimited,
}

impl PlanRun<'_> {
    pub(super) fn search_chosen_bound(&mut self) -> Result<(), CommandError> {
        let (_, bound) = self.declaration.bound(self.options.bound.as_deref())?;
        self.announce(&format!("bound {}", bound.name));

        let report = self.search_declared(self.options)?;
        self.reports.overflowing_command = self.overflowing_command(&report);
        self.reports.chosen = Some(report);
        Ok(())
    }

    /// Searches the other bounds that are worth this effort, unless an earlier search has reached their end.
    pub(super) fn search_other_bounds(&mut self, effort: Effort) -> Result<(), CommandError> {
        let system = &self.declaration.lowered;
        for (index, bound) in system.bounds.iter().enumerate() {
            let name = bound.name.as_str();
            let is_chosen = self.reports.chosen.as_ref().is_some_and(|chosen| chosen.bound.is(name));
            if is_chosen || self.reports.has_reached_end_of(name) || !self.is_worth(index, effort) {
                continue;
            }
            if self.stop().is_some() {
                break;
            }
            self.announce(&format!("bound {name}"));

            let mut options = self.remaining_options(Some(name));
            let budget = if self.needs_coverage() { FOR_COVERAGE } else { FOR_VIOLATIONS };
            let long_limit = options.limits.worlds.unwrap_or(budget.worlds_in(system, bound));
            match effort {
                Effort::Short => options.limits.worlds = Some(SHORT.worlds_in(system, bound).min(long_limit).max(1)),
                Effort::Long => options.limits.worlds = Some(long_limit),
                Effort::Unlimited => {}
            }
            let report = match self.search_declared(&options) {
                Err(error) if error.exit == Exit::Internal => return Err(error),
                searched => searched.map_err(|error| error.message.trim_start_matches("error: ").to_owned()),
            };
            self.reports.set_other(name, report);
        }
        Ok(())
    }

    /// Searches the bound of the options. A row that is stuck there refutes a claim about all worlds only if nothing
    /// outside the bound can free it.
    fn search_declared(&self, options: &Options) -> Result<Report, CommandError> {
        let mut report = self.search(self.declaration, options)?;
        if self.mode == Mode::OneBound {
            return Ok(report);
        }

        let system = &self.declaration.lowered;
        let (_, bound) = self.declaration.bound(options.bound.as_deref())?;
        let claims: Vec<_> = rules_of(system).into_iter().filter(|info| needs_proof(system, info)).collect();
        for rule in &mut report.rules {
            if claims.iter().any(|claim| claim.name == rule.name) && may_be_due_to_bound(system, bound, rule) {
                let detail = format!(
                    "it fails in the bound `{0}`, which may lack an input or a key: `--bound {0}` shows the path",
                    bound.name
                );
                *rule = RuleReport {
                    verdict: Verdict::Incomplete,
                    detail,
                    path: None,
                    loop_from: None,
                    explanation: None,
                    ..rule.clone()
                };
            }
        }
        Ok(judged(report))
    }

    /// Returns true if the bound with this index gets a search with some effort.
    fn is_worth(&self, bound: usize, effort: Effort) -> bool {
        if self.mode == Mode::OneBound {
            return self.needs_coverage();
        }

        let waiting = self.rules_that_wait_for(bound);
        if !self.bounds.contains(&bound) || (self.mode == Mode::ProofsFirst && waiting.is_empty()) {
            return false;
        }
        // An example may turn up within the budget. Any other rule needs the end of the search.
        let needs_end = waiting.iter().any(|rule| !rule.kind.is_search());
        match effort {
            Effort::Short => true,
            Effort::Long => !needs_end || self.is_violated(),
            Effort::Unlimited => !waiting.is_empty() && !self.is_violated(),
        }
    }

    /// Lists the selected rules that name the bound with this index, and that no search of it has decided.
    fn rules_that_wait_for(&self, bound: usize) -> Vec<RuleInfo> {
        let system = &self.declaration.lowered;
        let searched = self.reports.of_bound(system.bounds[bound].name.as_str()).ok();
        let is_decided = |rule: &RuleInfo| {
            let result = searched.and_then(|report| find(report, &rule.name));
            result.is_some_and(|result| result.verdict != Verdict::Incomplete)
        };

        let mut rules = rules_of(system);
        rules.retain(|rule| self.plan.selects(&rule.name) && bounds_named_by(system, &rule.name).contains(&bound));
        rules.retain(|rule| !is_decided(rule));
        rules
    }

    /// Returns true if the check is vacuous so far, and a further bound could change that. It is vacuous if the
    /// chosen bound has left something unreached, and so has the joint report of all methods.
    fn needs_coverage(&self) -> bool {
        self.reports.chosen.as_ref().is_some_and(lacks_coverage)
            && !self.reports.other_reports().any(has_final_violation)
            && self.findings().as_ref().is_some_and(lacks_coverage)
    }

    /// Names the command for whose messages the search of the chosen bound had too few slots, if a proof may take the
    /// place of that search. A design that sends ever new messages exceeds any capacity, and a proof needs none.
    fn overflowing_command(&self, report: &Report) -> Option<String> {
        let reason = report.incomplete.as_ref()?;
        let options = self.options;

        // A caller who asks about one bound has to allow the proof, which the option `after_full_room` does.
        let is_allowed = self.mode != Mode::OneBound || options.unbounded.after_full_room;
        let uses_default_engine = options.engine == EngineChoice::Exact;
        if report.verdict != Verdict::Incomplete || !is_allowed || !uses_default_engine {
            return None;
        }

        // With a limit, the search may be incomplete for another reason than the slots.
        let is_limited =
            options.limits.depth.is_some() || options.limits.worlds.is_some() || reason.contains(Stop::Memory.reason());
        let has_liveness = report.rules.iter().any(|rule| rule.kind == Kind::Eventually);
        if is_limited || has_liveness {
            return None;
        }

        let command = command_with_full_inbox(report)?;
        Some(report.declaration.lowered.command(command).name.text.clone())
    }
}

/// Returns the first command for which a message has found no free slot in the search of a bound.
pub(super) fn command_with_full_inbox(report: &Report) -> Option<CommandId> {
    // An inbox has a hidden entity, `keys`. A row of it enters the state `FULL` when a message is lost for lack of a slot,
    // or `MERGED` when an equal message that waits already has to stand for it.
    let reached_states = &report.coverage.reached.states;
    let is_full = |inbox: &Inbox| {
        let EntityId(entity) = inbox.keys;
        reached_states.contains(&(entity, Inbox::FULL)) || reached_states.contains(&(entity, Inbox::MERGED))
    };
    let mut commands = report.declaration.lowered.commands.iter();
    commands.position(|command| command.inbox.as_ref().is_some_and(is_full)).map(CommandId)
}
