//! Checks a line that shows a row or its absence.
//!
//! Usually each line is checked alone: the row is unchanged, or one step leads to it, or a path of several. `max_steps`
//! is the greatest length of that path: 1 by default, more with `--coalesced`, and 0 in a log that has a line for each
//! command. If a step can change several rows, `grouped` checks their lines together instead.
//!
//! For example, an order was `Open`, and its line says `Shipped`. No single step leads there, so the line is
//! unexplained. With `--coalesced 2`, the path through `Paid` explains it.

use super::rules::LineKind;
use super::{Acceptance, LineResult, Tracker};
use crate::follow::explain::Recreation;
use crate::follow::judge::JudgedStep;
use crate::follow::symbolic::{Possibility, Satisfiable, Solver, Term};
use crate::line::ObservedRow;
use selvedge_spec::interpret::Row;

/// The result of comparing the `uid` of a line with the last one of its row.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Incarnation {
    /// The row was not deleted in between.
    Same,
    /// It was deleted and created again.
    New,
    /// One of the two has no `uid`.
    Unknown,
}

/// The result of comparing a line with what is known of its row.
#[derive(Clone, Copy)]
pub(super) enum Difference<'k> {
    Unchanged,
    /// The row had this other content, or was absent.
    ChangedFrom(Option<&'k Row>),
    /// The old content is not fully known, or was that of another incarnation.
    NoKnownStart,
}

/// The step on which the rules over steps are evaluated.
pub(super) enum StepToJudge {
    /// The row is unchanged, or the line is the end of a path, or its entity has no such rules.
    Nothing,
    /// One step has changed the row from this content, or from its absence.
    From(Option<Row>),
}

impl<'a> Tracker<'a> {
    /// Checks an observation, and applies it if it is explained.
    pub(super) fn observe(&mut self, seen: &ObservedRow) -> LineResult<'a> {
        let max_steps = self.setup.max_steps(self.line);
        if self.groups_lines(max_steps) {
            return self.observe_grouped(seen);
        }

        let incarnation = self.incarnation(seen);
        let (answer, step) = match self.difference(seen, incarnation) {
            Difference::Unchanged => (Satisfiable::Yes, StepToJudge::Nothing),
            Difference::ChangedFrom(before) if max_steps > 0 => {
                self.explain_change(before, seen, max_steps, incarnation)
            }
            // `max_steps` is 0, or the start is unknown. The search tries each content that the row may have had.
            Difference::ChangedFrom(_) | Difference::NoKnownStart => {
                (self.search_paths(seen, max_steps, incarnation), StepToJudge::Nothing)
            }
        };
        if answer == Satisfiable::No {
            return LineResult::Unexplained;
        }

        self.note_if_undecided(answer);
        self.apply_row(seen, &step);
        LineResult::Explained
    }

    /// Stores an explained row, and records the rules that it breaks.
    pub(super) fn apply_row(&mut self, seen: &ObservedRow, step: &StepToJudge) {
        let candidates = match step {
            StepToJudge::From(before) => self.candidates(before.as_ref(), seen),
            StepToJudge::Nothing => Vec::new(),
        };
        self.record_row_rules(seen);
        self.store(seen.clone());

        let mut failures = self.world_failures();
        if let StepToJudge::From(before) = step {
            let after = seen.row.as_ref().into();
            let step = JudgedStep { entity: seen.entity, before: before.as_ref().into(), after, command: None };
            self.setup.judge.step(self.line, &self.knowledge, step, &mut failures);
            self.judge_candidates(step, &candidates);
        }
        self.record(failures, LineKind::Row);
    }

    pub(super) fn difference(&self, seen: &ObservedRow, incarnation: Incarnation) -> Difference<'_> {
        if incarnation == Incarnation::New || !self.knowledge.knows_row(seen.entity, &seen.key) {
            return Difference::NoKnownStart;
        }
        let before = self.knowledge.world.row(seen.entity, &seen.key);
        if before == seen.row.as_ref() { Difference::Unchanged } else { Difference::ChangedFrom(before) }
    }

    /// Explains the change of a known row: by one command that addresses it, which is cheap, or else by a path.
    fn explain_change(
        &self,
        before: Option<&Row>,
        seen: &ObservedRow,
        max_steps: u32,
        incarnation: Incarnation,
    ) -> (Satisfiable, StepToJudge) {
        let setup = self.setup;
        let rows_for_guards = self.others();
        // `window` has the instants that the step may have read as `now`.
        let answer = setup.explainer.one_step(rows_for_guards, before, seen, self.window);
        if answer != Satisfiable::Yes && self.may_need_path(max_steps) {
            return (self.search_paths(seen, max_steps, incarnation), StepToJudge::Nothing);
        }

        let has_rules = setup.judge.has_step_rules(seen.entity);
        (answer, if has_rules { StepToJudge::From(before.cloned()) } else { StepToJudge::Nothing })
    }

    /// Returns true if a change may be something else than one command that addresses its row. It may be:
    ///
    /// - several steps, with `--coalesced`;
    /// - the result of missing lines, with `--gaps`, so the rules over steps must not take it for one step;
    /// - the `also` of a command on another row. Such a line comes here, and not to `grouped`, if the other rows are
    ///   unknown.
    fn may_need_path(&self, max_steps: u32) -> bool {
        max_steps != 1 || self.setup.options.gaps || self.setup.explainer.has_also
    }

    pub(super) fn incarnation(&self, seen: &ObservedRow) -> Incarnation {
        match (&seen.uid, self.knowledge.uid(seen.entity, &seen.key)) {
            (Some(new), Some(old)) if new == old => Incarnation::Same,
            (Some(_), Some(_)) => Incarnation::New,
            _ => Incarnation::Unknown,
        }
    }

    /// Decides whether the row can have the observed content after at most `max_steps` steps.
    pub(super) fn search_paths(&self, seen: &ObservedRow, max_steps: u32, incarnation: Incarnation) -> Satisfiable {
        let system = self.setup.system;
        let explainer = self.setup.explainer;
        if seen.contradiction(system).is_some() {
            return Satisfiable::No;
        }

        // Only if no `uid` says otherwise may a path delete the row and create it again.
        let recreation = match incarnation {
            Incarnation::Unknown => Recreation::Allowed,
            Incarnation::Same | Incarnation::New => Recreation::Forbidden,
        };
        if incarnation == Incarnation::New {
            // One step deleted the row, and the others made a new one.
            let absent = [Possibility::certain(None)];
            return explainer.steps(&absent, seen, self.window, max_steps.saturating_sub(1), recreation);
        }

        // No step is needed if one of the contents that the row may have had is the observed one.
        let starts = self.knowledge.possibilities(system, seen.entity, &seen.key);
        let is_unchanged = Term::any(starts.iter().map(|start| start.is(seen.row.as_ref())));
        match Solver::default().solve(&is_unchanged) {
            Satisfiable::Yes => Satisfiable::Yes,
            without_steps => without_steps.or(explainer.steps(&starts, seen, self.window, max_steps, recreation)),
        }
    }

    /// Evaluates the rules about each row alone on the row of a line, and records their failures.
    pub(super) fn record_row_rules(&mut self, seen: &ObservedRow) {
        let mut failures = Vec::new();
        self.setup.judge.row(self.line, seen.entity, seen.row.as_ref().into(), &mut failures);
        self.record(failures, LineKind::Row);
    }

    /// Stores an unexplained row. With `--gaps`, missing lines excuse it, unless its content contradicts the
    /// declaration. Otherwise it is *forced*: the check goes on from it, but the line remains unexplained.
    pub(super) fn accept_row(&mut self, seen: &ObservedRow) -> Acceptance {
        self.store(seen.clone());
        let is_gap = self.setup.options.gaps && seen.contradiction(self.setup.system).is_none();
        // A rule about one row needs no explanation of the step.
        self.record_row_rules(seen);
        if is_gap {
            self.record_world_rules();
            return Acceptance::Gap;
        }
        Acceptance::Forced
    }
}
