//! The *gates* of a command: extra first outcomes, which answer in its place while its code does not run.
//!
//! Old code runs in the phase `Old`. The stored rows are then converted, and new code runs in `Both` and `New`. Online,
//! old code runs in `Both` too. With a backfill, each of its writes there leads to `Written`, where no code runs until
//! the triggers have converted the rows.
//!
//! Each command has a *plain gate*, which changes nothing. In a search of an online migration, `Pay` becomes:
//!
//! ```text
//! old Pay:  closed when the phase is not in {Old, Both} => keep;  then the old outcomes
//! new Pay:  closed when the phase is not in {Both, New} => keep;  then the new outcomes
//! ```
//!
//! Rules over steps apply in `Both`, `New` and `Written`. They would judge the answer of a plain gate there, although
//! it is no real step. Where that can happen, an *ending gate* comes first. It deletes the row of the phase, without
//! which no rule applies and no command executes. Offline, with a rule over all steps, the old `Pay` becomes:
//!
//! ```text
//! old Pay:  closed when the phase is in {Both, New} and is not Old => keep, and delete the row of the phase;
//!           closed when the phase is not Old                       => keep;  then the old outcomes
//! ```

use super::advance::{BOTH, NEW, OLD, WRITTEN};
use super::{FALSE, Phases, change, guarded};
use selvedge_spec::ir::{Command, CommandId, Effect, Expr, Outcome, OutcomeId, Rule, RuleBody, System, Target};

/// The code that executes a command.
#[derive(Clone, Copy)]
pub(super) enum Executor {
    OldCode,
    NewCode,
    /// The backfill, whose commands convert one row in the phase `Old`.
    Backfill,
}

/// The steps that the rules of a phased system judge.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum JudgedSteps {
    /// There is no rule over steps.
    None,
    /// Each rule over steps names a new command. It judges the gates of that command, but of no other.
    OfNamedCommands,
    /// Some rule over steps names no command, and so judges all gates.
    OfAllCommands,
}

impl JudgedSteps {
    pub(super) fn by(rules: &[Rule]) -> Self {
        if rules.iter().any(|rule| matches!(&rule.body, RuleBody::Step(step) if step.command.is_none())) {
            Self::OfAllCommands
        } else if rules.iter().any(|rule| matches!(rule.body, RuleBody::Step(_))) {
            Self::OfNamedCommands
        } else {
            Self::None
        }
    }
}

impl Phases<'_> {
    /// Puts the gates before the outcomes of a command. `pattern` is an outcome that changes nothing.
    pub(super) fn add_gates(&self, command: &mut Command, executor: Executor, judged: JudgedSteps, pattern: &Outcome) {
        let is_closed = Expr::Not(self.runs(executor).into());

        let mut gates = Vec::new();
        if let Some(ends_when) = self.ending_condition(executor, judged, &is_closed) {
            gates.push(self.ending_gate(pattern, ends_when));
        }
        gates.push(guarded(pattern, is_closed));
        command.outcomes.splice(..0, gates);
    }

    /// The condition under which an executor runs.
    ///
    /// An induction starts from any world, so `with_assumptions` adds its second argument there: the constraints that
    /// the stored rows satisfy. A search visits only reachable worlds, and ignores that argument.
    fn runs(&self, executor: Executor) -> Expr {
        let before_step = || self.with_assumptions(self.is_in([OLD]), &[&self.old_legal]);
        match executor {
            Executor::OldCode => {
                let mut periods = vec![before_step()];
                if !self.union.offline {
                    periods.push(self.old_code_overlaps());
                }
                Expr::Any(periods)
            }
            Executor::NewCode => self.new_code_runs(),
            Executor::Backfill => before_step(),
        }
    }

    /// The condition under which old and new code run concurrently.
    fn old_code_overlaps(&self) -> Expr {
        let mut overlaps = vec![self.is_in([BOTH])];
        if self.union.options.hold_back {
            // A row that old code cannot read exists only after that code has stopped. So old commands need legal
            // rows, and `Both` stands for the time after them too. A search needs this condition as well, so it is
            // not enough to assume it below.
            overlaps.push(self.old_legal.clone());
        }
        self.with_assumptions(Expr::All(overlaps), &[&self.old_legal, &self.new_legal])
    }

    /// The condition under which the ending gate of a command answers, or `None` if the command needs no such gate.
    /// `is_closed` is the guard of its plain gate.
    fn ending_condition(&self, executor: Executor, judged: JudgedSteps, is_closed: &Expr) -> Option<Expr> {
        let judges_all_gates = judged == JudgedSteps::OfAllCommands;
        // Old code can be closed where steps are judged: in `New` offline, in `Both` with `--hold-back`, and in
        // `Written` with a backfill.
        let closes_old_code = self.union.offline || self.union.options.hold_back || self.union.has_backfill();

        match executor {
            Executor::OldCode if judges_all_gates && closes_old_code => Some(is_closed.clone()),
            Executor::Backfill if judges_all_gates => Some(is_closed.clone()),
            Executor::NewCode if self.new_commands_have_ending_gate() => {
                // Without a rule over steps, the gate never answers. It only keeps the ids of the outcomes the same.
                Some(if judged == JudgedSteps::None { FALSE } else { self.is_in([WRITTEN]) })
            }
            Executor::OldCode | Executor::Backfill | Executor::NewCode => None,
        }
    }

    /// Returns true if there is a phase `Written`, the only one in which steps are judged while new code does not run.
    /// The answer does not depend on the rules, because these are made first, and name outcomes by their ids below the
    /// gates.
    fn new_commands_have_ending_gate(&self) -> bool {
        self.union.has_backfill()
    }

    fn ending_gate(&self, pattern: &Outcome, ends_when: Expr) -> Outcome {
        let is_judged =
            if self.union.has_backfill() { self.is_in([BOTH, NEW, WRITTEN]) } else { self.is_in([BOTH, NEW]) };
        let mut ends = guarded(pattern, Expr::All(vec![is_judged, ends_when]));
        ends.also = vec![change(Target::One(self.phase_row()), Effect::Delete)];
        ends
    }

    /// The id that a declared outcome of a new command has below its gates.
    pub(super) fn after_gates(&self, outcome: OutcomeId) -> OutcomeId {
        OutcomeId(outcome.0 + 1 + usize::from(self.new_commands_have_ending_gate()))
    }

    /// The number of gates that a command of the union has in a phased system.
    pub(super) fn gate_count(&self, phased: &System, command: CommandId) -> usize {
        phased.command(command).outcomes.len() - self.union.system.command(command).outcomes.len()
    }
}
