//! Checks a line with a command: with the interpreter if all rows that it reads are known, else symbolically.
//!
//! This file chooses between `interpreted` and `executions`, and applies the command of an unexplained line. An
//! *execution* is a possible content of the addressed row, with an outcome that may give the logged reply on it.
//!
//! A command of unknown effect was sent, and may or may not have been executed. Either the tracker *branches* into two,
//! of which one has executed it, or one tracker keeps both cases. For example, after such a `Pay` one tracker has the
//! order `Open` and the other `Paid`, or a single tracker knows only that it is `Open` or `Paid`.

mod also;
mod executions;
mod interpreted;

use super::{Acceptance, Branching, LineResult, SearchPurpose, Tracker};
use crate::follow::knowledge::anything;
use crate::line::{CommandResult, Exchange};
use executions::{Execution, WantedAnswer};
use selvedge_spec::ir::OutcomeId;

/// The certainty that a command was executed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Certainty {
    Executed,
    /// The command is of unknown effect. The rows keep their old contents among their possibilities.
    MaybeExecuted,
    /// The line claims an effect that the declaration does not explain. The rows keep their old contents among their
    /// possibilities too, and no rule is evaluated, because the declared outcomes prove nothing about that effect.
    Unexplained,
}

impl<'a> Tracker<'a> {
    /// Checks a command and its reply, and applies it if it is explained.
    pub(super) fn check_command(&mut self, exchange: &Exchange, branching: Branching) -> LineResult<'a> {
        // A sighting is a line of a row whose content was not known. It waits for the end of its step, and a command
        // begins a new one.
        if self.pending.has_sightings() {
            self.store_pending_lines();
            self.record_world_rules();
        }
        // Time has passed since the last line, which alone can break a rule.
        self.judge_idle_before_command(exchange);

        let system = self.setup.system;
        let branches = exchange.is_uncertain() && branching == Branching::Allowed && self.needs_branches();
        let without_effect = if branches { Some(Box::new(self.clone())) } else { None };
        let certainty =
            if exchange.is_uncertain() && !branches { Certainty::MaybeExecuted } else { Certainty::Executed };

        // The commands that one event sends share a transaction, and nobody sees the rows within it. So whether a
        // broken rule counts depends on the transactions that are open after this line. `check_reply` evaluates the
        // rules, so the line is added first, and taken back if it is unexplained.
        let old_transactions = self.transactions.clone();
        self.transactions.add(system, exchange);
        if !self.check_reply(exchange, certainty) {
            self.transactions = old_transactions;
            return LineResult::Unexplained;
        }
        without_effect.map_or(LineResult::Explained, LineResult::Ambiguous)
    }

    /// Applies a command, by the interpreter or symbolically. Returns false if it cannot give the logged reply.
    fn check_reply(&mut self, exchange: &Exchange, certainty: Certainty) -> bool {
        let setup = self.setup;
        let system = setup.system;
        let traits = setup.explainer.traits(exchange.command);
        let knows_now = self.window.exact().is_some() || !traits.reads_clock;
        let can_interpret = self.knows_all_for(exchange) && knows_now && certainty == Certainty::Executed;
        // The symbolic way has indexes, which answer a guard such as a `count` without reading all rows. If a command
        // uses them, the interpreter is only the fallback for a result that depends on something unknown.
        if can_interpret && !traits.is_indexed {
            return self.interpret(exchange);
        }

        let before = self.knowledge.possibilities(system, exchange.entity, exchange.key(system));
        let executions = self.executions(exchange, WantedAnswer::Logged, &before);
        if can_interpret && !executions.all.iter().all(Execution::is_certain) {
            return self.interpret(exchange);
        }

        self.note_refusals(exchange, executions.all.iter().map(|execution| execution.id));
        self.apply_executions(exchange, &executions, certainty)
    }

    /// Returns true if a command of unknown effect needs a tracker for each case. The possibilities of single rows
    /// cannot say that several rows depend on one command, which matters if a command or a rule relates them.
    fn needs_branches(&self) -> bool {
        let setup = self.setup;
        if setup.explainer.relates_rows() {
            return true;
        }

        // The declaration permits a hazard, so only the other rules count.
        let judges_rules_over_several_rows = setup.purpose != SearchPurpose::EachRow;
        judges_rules_over_several_rows && setup.judge.relating().any(|rule| !rule.is_hazard)
    }

    /// Notes the refusals among the possible outcomes of a command as assumptions, if its line has no reply or result.
    fn note_refusals(&mut self, exchange: &Exchange, mut outcomes: impl Iterator<Item = OutcomeId> + Clone) {
        let command = self.setup.system.command(exchange.command);
        let is_silent = exchange.reply.is_none() && exchange.result.is_none();
        if is_silent && outcomes.clone().any(|id| CommandResult::Refusal.admits(command, id)) {
            self.assumptions.maybe_refused.add(self.line);
            if outcomes.all(|id| command.outcome(id).is_rejection()) {
                self.assumptions.rejected.add(self.line);
            }
        }
    }

    /// Returns true if all rows that a command can read or change are known.
    pub(super) fn knows_all_for(&self, exchange: &Exchange) -> bool {
        if self.setup.explainer.traits(exchange.command).relates_rows {
            return !self.setup.are_other_rows_unknown && self.knowledge.knows_all();
        }
        self.knowledge.knows_row(exchange.entity, exchange.key(self.setup.system))
    }

    /// Applies the command of an unexplained line.
    pub(super) fn accept_exchange(&mut self, exchange: &Exchange) -> Acceptance {
        self.transactions.add(self.setup.system, exchange);
        self.assume_exchange(exchange)
    }

    /// Applies a command that does not fit its row, as if the row could have had any content. With `--gaps`, missing
    /// lines explain it if some content gives the logged reply: a `Gap`. Otherwise it stays unexplained: `Forced`.
    fn assume_exchange(&mut self, exchange: &Exchange) -> Acceptance {
        let system = self.setup.system;
        let key = exchange.key(system);
        let any_content = anything(system, exchange.entity, key);
        if self.setup.options.gaps {
            let with_logged_reply = self.executions(exchange, WantedAnswer::Logged, &any_content);
            if self.apply_executions(exchange, &with_logged_reply, Certainty::Executed) {
                return Acceptance::Gap;
            }
        }

        // Nothing says what the command has done. Any outcome may have changed other rows, or none.
        let certainty = if exchange.is_uncertain() { Certainty::MaybeExecuted } else { Certainty::Unexplained };
        let with_any_reply = self.executions(exchange, WantedAnswer::Any, &any_content);
        self.apply_executions(exchange, &with_any_reply, certainty);
        self.knowledge.forget(system, exchange.entity, key);
        Acceptance::Forced
    }
}
