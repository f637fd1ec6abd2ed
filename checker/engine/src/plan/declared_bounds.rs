//! Searches the bounds that the user has declared.
//!
//! Only the user's limits end the search of the main bound. The other bounds each get a budget, so that a huge one does
//! not keep the check from ending. But a rule that names a bound with `within` cannot pass without its search, which
//! therefore goes on beyond the budget.

use super::budget::{FOR_COVERAGE, FOR_VIOLATIONS, SHORT};
use super::mode::Mode;
use super::run::Check;
use crate::bounded::search_selected;
use crate::declaration::CommandError;
use crate::derived_bounds::withdraw_stuck_runs;
use crate::ledger::{Asks, BoundSearch, Entry};
use crate::limits::Stop;
use crate::options::{EngineChoice, Options};
use crate::rules::Kind;
use crate::verdict::{Exit, Verdict};
use selvedge_spec::ir::CommandId;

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

pub(super) struct DeclaredBounds<'c, 'a> {
    check: &'c mut Check<'a>,
}

impl<'c, 'a> DeclaredBounds<'c, 'a> {
    pub(super) fn new(check: &'c mut Check<'a>) -> Self {
        Self { check }
    }

    /// Searches the main bound, if there is one. Returns the command for whose messages it has too few slots, if a proof
    /// may take the place of the search. A design that sends ever new messages exceeds any capacity, and a proof needs none.
    pub(super) fn search_main(&mut self) -> Result<Option<CommandId>, CommandError> {
        let Some(main) = self.check.demand.main else { return Ok(None) };
        let Check { declaration, options, mode, .. } = *self.check;
        self.check.announce_bound(declaration.lowered.bounds[main].name.as_str());
        self.search(options)?;

        let search = self.check.ledger.search(main).expect("it was just added");
        let Some(command) = search.command_with_full_inbox(&declaration.lowered) else { return Ok(None) };

        // A caller who asks about one bound has to allow the proof.
        let is_allowed = mode != Mode::OneBound || options.unbounded.after_full_room;
        // With a limit, the search may be unfinished for another reason than the slots.
        let is_limited =
            options.limits.depth.is_some() || options.limits.worlds.is_some() || search.stop == Some(Stop::Memory);
        let is_hopeless = |entry: &Entry| {
            (entry.is_selected && entry.rule.kind == Kind::Eventually && entry.searched.contains_key(&main))
                || entry.paths().any(|path| path.is_counterexample)
        };
        let may_be_replaced = is_allowed
            && !is_limited
            && !search.is_finished()
            && options.engine == EngineChoice::Exact
            && !self.check.ledger.entries().iter().any(is_hopeless);
        Ok(may_be_replaced.then_some(command))
    }

    /// Searches the other bounds that are worth this effort, unless an earlier search is finished.
    pub(super) fn search_others(&mut self, effort: Effort) -> Result<(), CommandError> {
        let system = &self.check.declaration.lowered;
        for (index, bound) in system.bounds.iter().enumerate() {
            let is_finished = self.check.ledger.search(index).is_some_and(BoundSearch::is_finished);
            if self.check.demand.main == Some(index) || is_finished || !self.is_worth(index, effort) {
                continue;
            }
            if self.check.stop().is_some() {
                break;
            }
            self.check.announce_bound(bound.name.as_str());

            let mut options = self.check.remaining_options(Some(bound.name.as_str()));
            let budget = if self.needs_coverage() { FOR_COVERAGE } else { FOR_VIOLATIONS };
            let long_limit = options.limits.worlds.unwrap_or(budget.worlds_in(system, bound));
            match effort {
                Effort::Short => options.limits.worlds = Some(SHORT.worlds_in(system, bound).min(long_limit).max(1)),
                Effort::Long => options.limits.worlds = Some(long_limit),
                Effort::Unlimited => {}
            }

            match self.search(&options) {
                Err(error) if error.exit != Exit::Internal => {
                    self.check.ledger.add_refusal(index, error.message.trim_start_matches("error: ").to_owned());
                }
                result => result?,
            }
        }
        Ok(())
    }

    /// Adds the search of the bound that the options name. A row that is stuck there refutes a claim about all worlds
    /// only if nothing outside the bound can free it.
    fn search(&mut self, options: &Options) -> Result<(), CommandError> {
        let check = &mut *self.check;
        let mut result = search_selected(check.declaration, &check.ledger, options, check.make)?;
        if check.mode != Mode::OneBound {
            let entries = check.ledger.entries();
            withdraw_stuck_runs(&mut result, |name| {
                entries.iter().any(|it| it.rule.name == name && it.claims_all_worlds)
            });
        }
        check.ledger.add_search(result);
        Ok(())
    }

    /// Returns true if the bound with this index gets a search with some effort.
    fn is_worth(&self, bound: usize, effort: Effort) -> bool {
        if self.check.mode == Mode::OneBound {
            return self.needs_coverage();
        }

        let judge = self.check.judge();
        let waits = |entry: &&Entry| {
            entry.is_selected
                && entry.within.contains(&bound)
                && judge.within(entry, bound).verdict == Verdict::Incomplete
        };
        let waiting: Vec<_> = self.check.ledger.entries().iter().filter(waits).collect();
        if !self.check.demand.bounds.contains(&bound) || (self.check.mode == Mode::ProofsFirst && waiting.is_empty()) {
            return false;
        }

        // An example may turn up within the budget. Any other rule needs the end of the search.
        let needs_end = waiting.iter().any(|entry| matches!(entry.asks, Asks::NoCounterexample { .. }));
        match effort {
            Effort::Short => true,
            Effort::Long => !needs_end || judge.has_final_violation(),
            Effort::Unlimited => !waiting.is_empty() && !judge.has_final_violation(),
        }
    }

    /// Returns true if the check is vacuous so far, and a further bound could change that.
    fn needs_coverage(&self) -> bool {
        let Check { ledger, demand, .. } = &*self.check;
        let main = demand.main.and_then(|main| ledger.search(main));
        let judge = self.check.judge();

        main.is_some_and(|search| search.is_finished() && search.steps > 0)
            && judge.verdicts().any(|(_, judgement)| judgement.verdict == Verdict::Vacuous)
            && !judge.has_final_violation()
            && !ledger.has_counterexample_within(usize::MAX)
    }
}
