//! Cache keys. The key of a command or a rule is a term, and the interpreter gives the same result in all worlds in
//! which that term has the same value.
//!
//! For example, take a command that changes only its booking, and whose first of two outcomes has the guard `count(s in
//! Seat: s in Free) > 0`. Its key is this term, so worlds share an answer whichever seats are free:
//!
//! ```text
//! (Content(booking), If(count > 0, (outcome 0, the values that it reads), (outcome 1, ...)))
//! ```
//!
//! A part too many only costs executions; a missing part makes the search unsound. A world is packed into bits, and a
//! cached step is replayed by flipping those in which the old and the new contents differ. So a command's key must also
//! have the whole content of each identity that the step changes. The key is complete if it decides each thing that the
//! cache keeps of a step:
//!
//! | what is kept | the part of the key that decides it | added by |
//! |---|---|---|
//! | the outcome, and its coverage | the first guard that holds, and the state of the addressed row | `key_in_scope` |
//! | the reply, and the new values of that row | the values that the outcome reads | `outcome_key` |
//! | the flipped bits of that row | its old content, unless the step cannot change it | `key_in_scope` |
//! | the changes and events of other rows | which rows change, their old contents and new values | `write_key` |
//! | the results of the rules over steps | their values, unless the parts above decide them | `step_rules` |
//!
//! A declared rule over worlds is not evaluated with a step. It has a key of its own.
//!
//! The [`Grounder`] translates expressions to terms by `expr` and `value`. Their result depends on its scope:
//! `with_command` sets the inputs and `self`, `with_row` sets `self`, `with_bound` and `each_row` bind the row of a
//! quantifier, and `with_writes` makes them read the world after a step.

use crate::rules::compiled::CompiledRules;
use crate::search::related_rows::ground::{Grounder, RowWrite};
use crate::search::related_rows::identities::Identity;
use crate::search::related_rows::terms::{GroundOp, GroundTerm, narrow};
use crate::search::related_rows::writes::RelatedWrites;
use crate::task::Task;
use selvedge_spec::ir::{Change, CommandId, Expr, Outcome, OutcomeId, RuleBody, RunBody, Slot, StepBody};

/// The part of the addressed row that is in the key of a *stuttering* step: one that changes no row and emits no event.
/// Most steps are such, because most commands are rejected in most worlds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StutteringKey {
    /// The whole content, as for every other step. So the code under check is executed on each content of the row.
    WholeRow,
    /// Only the state, and the values that the outcome and the rules over steps read. If the outcome 1 above is a
    /// rejection, all bookings in one state share its answer. That suffices for the interpreter, which reads no more.
    UsedValues,
}

/// The inputs of [`Grounder::command_key`] that are the same for all commands.
#[derive(Clone, Copy)]
pub(super) struct KeySettings<'a> {
    pub(super) task: &'a Task,
    pub(super) rules: &'a CompiledRules,
    pub(super) stuttering: StutteringKey,
}

/// The place in a command's key that has the whole content of the addressed row, when a certain outcome answers.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RowInKey {
    /// The first part of the key, which all outcomes share.
    ForAllOutcomes,
    /// The part of this outcome, because it changes a row or emits an event.
    ForThisOutcome,
    /// None: the outcome stutters, and the key has only the state of the row and the values that are read.
    OnlyState,
}

impl RowInKey {
    /// Returns the least that an outcome needs.
    fn needed_by(outcome: &Outcome) -> Self {
        let is_stuttering = !outcome.changes_rows() && outcome.emissions().next().is_none();
        if is_stuttering { Self::OnlyState } else { Self::ForThisOutcome }
    }
}

/// An outcome of a command that addresses a certain row.
#[derive(Clone, Copy)]
struct AddressedOutcome {
    command: CommandId,
    outcome: OutcomeId,
    row: Identity,
    row_in_key: RowInKey,
}

/// A row on which a rule over steps is evaluated.
#[derive(Clone, Copy)]
struct JudgedRow {
    identity: Identity,
    /// The condition under which the step addresses or changes it.
    when: GroundTerm,
}

impl<'a> Grounder<'a> {
    pub(super) fn tuple(&mut self, parts: &[GroundTerm]) -> GroundTerm {
        self.terms.apply(GroundOp::Tuple, parts)
    }

    fn content(&mut self, identity: Identity) -> GroundTerm {
        self.terms.apply(GroundOp::Content(identity), &[])
    }

    /// Returns the key of some conditions: their values.
    pub(super) fn conditions_key<'e>(&mut self, conditions: impl IntoIterator<Item = &'e Expr>) -> GroundTerm {
        let values: Vec<GroundTerm> = conditions.into_iter().map(|condition| self.expr(condition)).collect();
        self.tuple(&values)
    }

    /// Returns the key of the obligation of a liveness rule, for one row if the rule quantifies over rows.
    pub(super) fn obligation_key(&mut self, rule: &RunBody, row: Option<Identity>) -> GroundTerm {
        let Some(row) = row else { return self.conditions_key(rule.conditions()) };
        let exists = self.terms.apply(GroundOp::Exists(row), &[]);
        let values = self.with_bound(row, |this| this.conditions_key(rule.conditions()));
        self.branch(exists, values, GroundTerm::ABSENT)
    }

    /// Returns the key of a row in a view: the row, and the operands of the view's filter.
    pub(super) fn view_key(&mut self, filter: &Expr, row: Identity) -> GroundTerm {
        let mut parts = vec![self.content(row)];
        self.with_row(row, |this| this.operands(filter, &mut parts));
        self.tuple(&parts)
    }

    /// Returns the key of the pages of a view: the contents of two rows. The parameters take their values from these.
    pub(super) fn pages_key(&mut self, rows: [Identity; 2]) -> GroundTerm {
        let contents = rows.map(|row| self.content(row));
        self.tuple(&contents)
    }

    /// Returns the key of the bound's command with this index: the addressed row, the outcome that answers, and that
    /// outcome's key.
    pub(super) fn command_key(&mut self, settings: KeySettings<'a>, index: usize) -> GroundTerm {
        let sent = &settings.task.commands[index];
        // If the bound gives no value to the input that names the row, the command fails alike in all worlds.
        let Some(row) = self.identities.addressed(self.system, sent) else { return GroundTerm::ERROR };
        self.with_command(sent, |this| this.key_in_scope(settings, sent.0, row))
    }

    /// Does the work of [`Grounder::command_key`], once the inputs and the addressed row are in scope.
    fn key_in_scope(&mut self, settings: KeySettings<'_>, id: CommandId, row: Identity) -> GroundTerm {
        let command = self.system.command(id);
        // Whatever its outcome, issuing a command changes the content of its row, which has the commands in flight.
        // `late` is the number of commands that may be in flight to one row of an entity.
        let can_be_in_flight = settings.task.late[command.entity.0] > 0;
        let always_has_row = settings.stuttering == StutteringKey::WholeRow || can_be_in_flight;

        // The first outcome whose guard holds answers, so the chain of branches is built from the last.
        let mut of_answering_outcome = GroundTerm::ERROR;
        for (position, outcome) in command.outcomes.iter().enumerate().rev() {
            let guard = outcome.guard.as_ref().map_or(GroundTerm::TRUE, |guard| self.expr(guard));
            let row_in_key = if always_has_row { RowInKey::ForAllOutcomes } else { RowInKey::needed_by(outcome) };
            let addressed = AddressedOutcome { command: id, outcome: OutcomeId(position), row, row_in_key };

            let mut parts = self.outcome_key(settings, addressed);
            if row_in_key == RowInKey::ForThisOutcome {
                parts.push(self.content(row));
            }
            let of_outcome = self.tuple(&parts);
            of_answering_outcome = self.branch(guard, of_outcome, of_answering_outcome);
        }

        // Each key has at least the state, because coverage counts the outcomes in each. It is absent if the row is.
        let of_row = if always_has_row { GroundOp::Content(row) } else { GroundOp::Column(row, Slot::State) };
        let parts = [self.terms.apply(of_row, &[]), of_answering_outcome];
        self.tuple(&parts)
    }

    /// Lists the parts of an outcome's key: its position, the values that it reads, the other rows that it changes,
    /// and the values of the rules over steps.
    fn outcome_key(&mut self, settings: KeySettings<'_>, addressed: AddressedOutcome) -> Vec<GroundTerm> {
        let command = self.system.command(addressed.command);
        let outcome = command.outcome(addressed.outcome);
        let mut key = vec![self.terms.number(narrow(addressed.outcome.0))];
        key.extend(outcome.own_sources().map(|source| self.value(source)));

        // The change of the addressed row needs no `write_key`: its new values are among `own_sources`, and
        // `key_in_scope` adds its old content.
        let own_change =
            Change { entity: command.entity, effect: &outcome.effect, sets: &outcome.sets, clears: &outcome.clears };
        let own_write = self.write(own_change, addressed.row, GroundTerm::TRUE);
        let mut related_writes = Vec::new();
        for also in &outcome.also {
            let RelatedWrites { writes, other_reads } = self.related_writes(also);
            related_writes.extend(writes);
            key.extend(other_reads);
        }
        key.extend(related_writes.iter().map(|write| self.write_key(write)));

        // A rule over steps reads the world after the step.
        let related_rows: Vec<_> =
            related_writes.iter().map(|write| JudgedRow { identity: write.identity, when: write.when }).collect();
        let writes = std::iter::once(own_write).chain(related_writes).collect();
        key.extend(self.with_writes(writes, |this| this.step_rules(settings, addressed, &related_rows)));
        key
    }

    /// Returns the key of a change: the new values and the old content of its row. It is absent unless the change
    /// applies.
    fn write_key(&mut self, write: &RowWrite) -> GroundTerm {
        let values = write.values.iter().map(|(_, value)| *value).chain(write.sent.iter().copied());
        let parts: Vec<GroundTerm> = values.chain([self.content(write.identity)]).collect();
        let changed = self.tuple(&parts);
        self.branch(write.when, changed, GroundTerm::ABSENT)
    }

    /// Lists the values of the rules over steps, for each row that they judge. `related_rows` has the other rows that
    /// the outcome may change.
    fn step_rules(
        &mut self,
        settings: KeySettings<'_>,
        addressed: AddressedOutcome,
        related_rows: &[JudgedRow],
    ) -> Vec<GroundTerm> {
        let mut values = Vec::new();
        for (rule, premise) in self.system.rules.iter().zip(&settings.rules.premises) {
            let RuleBody::Step(body) = &rule.body else { continue };
            // A key that has each changed row also decides each rule that reads only its own row.
            let is_decided = addressed.row_in_key != RowInKey::OnlyState && !body.condition.relates_rows();
            if is_decided || !applies_to(body, addressed) {
                continue;
            }

            // No command was issued on a related row, so a rule about a command or about its basis skips such rows.
            // The *basis* is the addressed row as it was when the command was issued.
            let judges_related_rows = body.command.is_none() && !body.reads_basis();
            let related = if judges_related_rows { related_rows } else { &[] };
            let own_row = JudgedRow { identity: addressed.row, when: GroundTerm::TRUE };
            let judged = std::iter::once(&own_row).chain(related);
            let identities = self.identities;
            let reads_basis_in_flight = body.reads_basis() && settings.task.late[body.entity.0] > 0;

            for row in judged.filter(|row| identities.entity(row.identity) == body.entity) {
                if reads_basis_in_flight {
                    // Terms cannot read the basis of a command in flight, so the whole world is the key.
                    values.extend(identities.all().map(|identity| self.content(identity)));
                } else {
                    let of_rule = self.with_row(row.identity, |this| this.conditions_key([&body.condition, premise]));
                    values.push(self.branch(row.when, of_rule, GroundTerm::ABSENT));
                }
            }
        }
        values
    }
}

/// Returns false if a rule over steps is about another command or another outcome.
fn applies_to(rule: &StepBody, addressed: AddressedOutcome) -> bool {
    rule.command.is_none_or(|id| id == addressed.command) && rule.outcome.is_none_or(|id| id == addressed.outcome)
}
