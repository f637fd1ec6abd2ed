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
use selvedge_spec::ir::build::{all, any};
use selvedge_spec::ir::{Command, Effect, Expr, Outcome, OutcomeId, Rule, RuleBody, Target};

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

/// The gates that precede the declared outcomes of a command.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Gates {
    Plain,
    EndingThenPlain,
}

impl Gates {
    fn with_ending_if(needs_ending_gate: bool) -> Self {
        if needs_ending_gate { Self::EndingThenPlain } else { Self::Plain }
    }

    pub(super) fn count(self) -> usize {
        match self {
            Self::Plain => 1,
            Self::EndingThenPlain => 2,
        }
    }

    /// The id that a declared outcome has after these gates.
    pub(super) fn shift(self, declared: OutcomeId) -> OutcomeId {
        OutcomeId(self.count() + declared.0)
    }
}

impl Phases<'_> {
    /// The gates of each new command. `Written` is the only phase in which steps are judged while new code does not
    /// run.
    ///
    /// Unlike those of old code, these gates cannot depend on the rules: a rule names an outcome of a new command by
    /// its [shifted](Gates::shift) id, so the number of gates must be known before the rules are made.
    pub(super) fn gates_of_new_code(&self) -> Gates {
        Gates::with_ending_if(self.union.has_backfill())
    }

    /// The gates of each old command. Old code can be closed where steps are judged: in `New` offline, in `Both` with
    /// `--hold-back`, and in `Written` with a backfill.
    pub(super) fn gates_of_old_code(&self, judged: JudgedSteps) -> Gates {
        let closes_old_code = self.union.offline || self.union.options.hold_back || self.union.has_backfill();
        Gates::with_ending_if(judged == JudgedSteps::OfAllCommands && closes_old_code)
    }

    /// Puts the gates before the outcomes of a command. `pattern` is an outcome that changes nothing.
    pub(super) fn add_gates(&self, command: &mut Command, executor: Executor, judged: JudgedSteps, pattern: &Outcome) {
        let gates = match executor {
            Executor::OldCode => self.gates_of_old_code(judged),
            Executor::NewCode => self.gates_of_new_code(),
            Executor::Backfill => Gates::with_ending_if(judged == JudgedSteps::OfAllCommands),
        };

        command.outcomes.insert(0, guarded(pattern, self.is_closed(executor)));
        if gates == Gates::EndingThenPlain {
            command.outcomes.insert(0, self.ending_gate(executor, judged, pattern));
        }
    }

    fn is_closed(&self, executor: Executor) -> Expr {
        Expr::Not(self.runs(executor).into())
    }

    /// The condition under which an executor runs.
    ///
    /// An induction starts from any world, so `with_assumptions` adds its second argument there: the constraints that
    /// the stored rows satisfy. A search visits only reachable worlds, and ignores that argument.
    fn runs(&self, executor: Executor) -> Expr {
        let before_conversion = || self.with_assumptions(self.is_in([OLD]), &[&self.old_legal]);
        match executor {
            Executor::OldCode => {
                let mut periods = vec![before_conversion()];
                if !self.union.offline {
                    periods.push(self.old_code_overlaps());
                }
                any(periods)
            }
            Executor::NewCode => self.new_code_runs(),
            Executor::Backfill => before_conversion(),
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
        self.with_assumptions(all(overlaps), &[&self.old_legal, &self.new_legal])
    }

    fn ending_gate(&self, executor: Executor, judged: JudgedSteps, pattern: &Outcome) -> Outcome {
        let ends_when = match executor {
            Executor::OldCode | Executor::Backfill => self.is_closed(executor),
            // Without a rule over steps, the gate never answers. It only keeps the ids of the outcomes the same.
            Executor::NewCode if judged == JudgedSteps::None => FALSE,
            Executor::NewCode => self.is_in([WRITTEN]),
        };
        let is_judged =
            if self.union.has_backfill() { self.is_in([BOTH, NEW, WRITTEN]) } else { self.is_in([BOTH, NEW]) };

        let mut gate = guarded(pattern, all([is_judged, ends_when]));
        gate.also = vec![change(Target::One(self.phase_row()), Effect::Delete)];
        gate
    }
}
