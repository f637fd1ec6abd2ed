//! Cache keys. The key of a command or a rule is a term, and the interpreter gives the same result in all worlds in
//! which that term has the same value.
//!
//! An *identity* is an entity with a key, such as `Seat[1]`. Its *content* in a world is its row, if there is one, and
//! the commands in flight to it. A *term* is an expression over contents.
//!
//! For example, take a command that changes only its booking, and whose first of two outcomes has the guard `count(s in
//! Seat: s in Free) > 0`. Its key is this term, so worlds share an answer whichever seats are free:
//!
//! ```text
//! (Content(booking), If(count > 0, (outcome 0, the values that it reads), (outcome 1, ...)))
//! ```
//!
//! A part too many only costs executions; a missing part makes the search unsound. A cached step is replayed by
//! flipping bits, so a command's key must also have the whole content of each identity that the step changes.

use crate::rules::compiled::CompiledRules;
use crate::search::related_rows::ground::{Grounder, RowWrite};
use crate::search::related_rows::identities::Identity;
use crate::search::related_rows::terms::{GroundOp, GroundTerm, narrow};
use crate::task::Task;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Change, CommandId, Effect, Expr, OutcomeId, RelatedChange, RuleBody, RunBody, Slot, Target};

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
        self.bound.extend(row);
        let exists = row.map_or(GroundTerm::TRUE, |row| self.terms.apply(GroundOp::Exists(row), &[]));
        let values = self.conditions_key(rule.conditions());
        self.branch(exists, values, GroundTerm::ABSENT)
    }

    /// Returns the key of a row in a view: the row, and the operands of the view's filter.
    pub(super) fn view_key(&mut self, filter: &Expr, row: Identity) -> GroundTerm {
        self.row = Some(row);
        let mut parts = vec![self.content(row)];
        self.operands(filter, &mut parts);
        self.tuple(&parts)
    }

    /// Returns the key of a command of the bound: the addressed row, the outcome that answers, and that outcome's key.
    /// The grounder stays in the scope of this command, which `command_probes` needs.
    pub(super) fn command_key(&mut self, task: &'a Task, rules: &CompiledRules, index: usize) -> GroundTerm {
        let (id, input) = &task.commands[index];
        self.input = Some(input);
        self.row = self.identities.addressed(self.system, &task.commands[index]);
        // If the bound gives no value to the input that names the row, the command fails alike in all worlds.
        let Some(row) = self.row else { return GroundTerm::ERROR };

        // The first outcome whose guard holds answers, so the chain of branches is built from the last.
        let mut of_answering_outcome = GroundTerm::ERROR;
        for (position, outcome) in self.system.command(*id).outcomes.iter().enumerate().rev() {
            let guard = outcome.guard.as_ref().map_or(GroundTerm::TRUE, |guard| self.expr(guard));
            let mut parts = vec![self.terms.number(narrow(position))];
            let writes = self.effects(*id, OutcomeId(position), row, &mut parts);
            self.step_rules(task, rules, *id, OutcomeId(position), writes, &mut parts);
            let of_outcome = self.tuple(&parts);
            of_answering_outcome = self.branch(guard, of_outcome, of_answering_outcome);
        }
        let parts = [self.content(row), of_answering_outcome];
        self.tuple(&parts)
    }

    /// Adds to a key the values that an outcome reads and the rows that it changes. Returns the changes, that of the
    /// addressed row first.
    fn effects(
        &mut self,
        id: CommandId,
        outcome: OutcomeId,
        addressed: Identity,
        key: &mut Vec<GroundTerm>,
    ) -> Vec<RowWrite> {
        let command = self.system.command(id);
        let outcome = command.outcome(outcome);
        key.extend(outcome.own_sources().map(|source| self.value(source)));
        let own_change = outcome.changes(command.entity).take(1);
        let mut writes: Vec<RowWrite> =
            own_change.map(|change| self.write(change, addressed, GroundTerm::TRUE)).collect();

        for also in &outcome.also {
            match &also.target {
                Target::One(lookup) => {
                    let (row_key, candidates) = self.candidates(lookup);
                    key.push(row_key);
                    writes.extend(candidates.iter().map(|row| self.related_write(also, row.identity, row.when)));
                    // The values decide whether the creation of a row fails, also if its identity is not known yet.
                    key.extend(also.sources().map(|source| self.value(source)));
                }
                Target::Each { entity, condition } => writes.extend(self.each_row(*entity, |this, row, exists| {
                    let condition = this.expr(condition);
                    let when = this.branch(exists, condition, GroundTerm::FALSE);
                    this.related_write(also, row, when)
                })),
            }
        }

        // The first write is that of the addressed row, whose content `command_key` adds.
        for write in &writes[1..] {
            let values = write.values.iter().map(|(_, value)| *value).chain(write.sent.iter().copied());
            let parts: Vec<GroundTerm> = values.chain([self.content(write.identity)]).collect();
            let changed = self.tuple(&parts);
            key.push(self.branch(write.when, changed, GroundTerm::ABSENT));
        }
        writes
    }

    fn related_write(&mut self, also: &RelatedChange, identity: Identity, when: GroundTerm) -> RowWrite {
        let sent = also.emits.iter().flat_map(|emission| &emission.payload).map(|value| self.value(value)).collect();
        RowWrite { sent, ..self.write(also.change(), identity, when) }
    }

    /// Grounds the columns that a change gives to a row. The change applies only if `when` holds.
    fn write(&mut self, change: Change<'_>, identity: Identity, when: GroundTerm) -> RowWrite {
        let entity = self.system.entity(change.entity);
        let column = |slot| GroundOp::Column(identity, slot);
        let mut values = match change.effect {
            Effect::Create | Effect::CreateIn(_) => vec![
                (GroundOp::Exists(identity), GroundTerm::TRUE),
                (column(Slot::Key), self.terms.value(Some(self.identities.key_value(identity).clone()))),
                (column(Slot::State), self.terms.value(Some(Value::Variant(entity.created_in(change.effect).0)))),
            ],
            Effect::Move(id) => {
                vec![(column(Slot::State), self.terms.value(Some(Value::Variant(entity.move_(*id).to.0))))]
            }
            // Terms read the other columns only if the row exists.
            Effect::Delete => {
                vec![(GroundOp::Exists(identity), GroundTerm::FALSE), (column(Slot::State), GroundTerm::ABSENT)]
            }
            Effect::Update | Effect::Keep | Effect::Reject { .. } => Vec::new(),
        };
        values.extend(change.clears.iter().map(|field| (column(Slot::Field(*field)), GroundTerm::ABSENT)));
        values.extend(change.sets.iter().map(|set| (column(Slot::Field(set.field)), self.value(&set.value))));
        RowWrite { identity, when, values, sent: Vec::new() }
    }

    /// Adds to a key the values of the rules over steps that read other rows, in the world after `writes`. The first
    /// write is that of the addressed row. A rule that reads only its own row needs nothing, because the key has each
    /// changed row.
    fn step_rules(
        &mut self,
        task: &Task,
        rules: &CompiledRules,
        command: CommandId,
        outcome: OutcomeId,
        writes: Vec<RowWrite>,
        key: &mut Vec<GroundTerm>,
    ) {
        self.writes = writes;
        let addressed = self.row;
        for (rule, premise) in self.system.rules.iter().zip(&rules.premises) {
            let RuleBody::Step(body) = &rule.body else { continue };
            let applies = body.command.is_none_or(|id| id == command) && body.outcome.is_none_or(|id| id == outcome);
            if !applies || !body.condition.relates_rows() {
                continue;
            }

            let is_about_addressed_row = body.command.is_some() || body.reads_basis();
            let judged_writes = if is_about_addressed_row { 0..1 } else { 0..self.writes.len() };
            for index in judged_writes {
                let RowWrite { identity, when, .. } = self.writes[index];
                if self.identities.entity(identity) != body.entity {
                    continue;
                }
                if body.reads_basis() && task.late[body.entity.0] > 0 {
                    // Terms cannot read the basis of a command in flight, so the whole world is the key.
                    key.extend(self.identities.all().map(|identity| self.content(identity)));
                } else {
                    self.row = Some(identity);
                    let values = self.conditions_key([&body.condition, premise]);
                    key.push(self.branch(when, values, GroundTerm::ABSENT));
                }
            }
        }
        self.row = addressed;
        self.writes.clear();
    }
}
