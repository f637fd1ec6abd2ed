//! The *slice* of a command: a text that describes what the command does to a *cone*, which is a set of columns.
//!
//! Take a cone with `balance`, and a command `Withdraw(id, amount, note)`:
//!
//! ```text
//! outcome of the command                        what the slice has of it
//! missing when absent              => reject    its name and guard
//! paid when amount <= self.limit   => update    its name and guard, and the value for `balance`, but not for `note`
//!     sets balance and note
//! refused otherwise                => reject    nothing, because neither it nor a later outcome changes the cone
//! ```
//!
//! The slice ends with the values of `id` and `amount`, and the assumptions about the command's time. Writing it adds
//! all that it mentions to the cone, here `limit` and the two inputs. A larger cone can give a longer slice, so
//! `closure` writes all slices again until the cone stops growing, and uses only those of that last round.
//!
//! Slices are only compared between the old and the new version. Equal texts must have equal meanings, so they use the
//! names of the union of both versions, which are distinct. A needless difference only makes a command count as
//! changed.
//!
//! So a slice has all that decides what a step does to the cone: when the command can come (`timing`), with which
//! inputs (`describe_inputs`), which outcome answers (the guards), and what that writes and emits (`describe_change`).

use super::relevance::{ChangeOfRows, affects, changes_of_rows};
use super::{CommandInput, Cone};
use crate::migrate::inputs::values;
use crate::migrate::legal::all_rows;
use crate::migrate::union::Union;
use selvedge_spec::ir::{
    Command, CommandId, Effect, Emission, Expr, ListEdit, Name, Outcome, PathRoots, Read, Root, Slot, Target, ValueExpr,
};
use selvedge_spec::print::Printer;
use std::collections::BTreeSet;

/// Says whether the slice of a timer has the instant at which it is due.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Deadlines {
    Described,
    LeftOut,
}

/// Adds to the cone what the slice of the command at an index of the union mentions, and returns that slice. `None` if
/// the command does not affect the cone.
pub(super) fn add_slice(cone: &mut Cone<'_>, index: usize, deadlines: Deadlines) -> Option<String> {
    let union = cone.union;
    let command = &union.system.commands[index];
    // The guards of the earlier outcomes decide whether a relevant one answers, so they count too.
    let last = command.outcomes.iter().rposition(|outcome| affects(cone, index, outcome))?;

    cone.add_rows(command.entity);
    cone.has_messages |= command.from.is_some();
    cone.has_time |= union.has_delay(index);
    let writer = SliceWriter { cone, union, index, command, inputs_read: InputsRead::default() };
    Some(writer.write(&command.outcomes[..=last], deadlines))
}

/// The positions of the inputs that a slice has read so far, in order and with repeats.
///
/// A slice names an input by its first place in this list, so that renaming the input changes no slice. `Withdraw`
/// reads its key first and then `amount`, so the slice calls them `0` and `1`.
#[derive(Default)]
struct InputsRead(Vec<usize>);

impl InputsRead {
    fn record(&mut self, position: usize) {
        self.0.push(position);
    }

    /// The first place of the input at a position, or `None` if it has not been read yet.
    fn rank(&self, position: usize) -> Option<usize> {
        self.0.iter().position(|read| *read == position)
    }
}

/// The writer of one slice. Each `describe_*` method returns a text, and also adds what that text reads to `cone` and
/// to `inputs_read`. So the order of the calls decides the names of the inputs.
struct SliceWriter<'c, 'a> {
    cone: &'c mut Cone<'a>,
    union: &'a Union<'a>,
    /// The index of `command` in the union.
    index: usize,
    command: &'a Command,
    inputs_read: InputsRead,
}

impl SliceWriter<'_, '_> {
    fn write(mut self, mut outcomes: &[Outcome], deadlines: Deadlines) -> String {
        let command = self.command;
        let scope = PathRoots::new(Some(command.entity), Some(CommandId(self.index)));
        self.read_input(command.key_input);
        let mut parts =
            vec![format!("{} on {:?} {}", command.name, command.entity, self.input_name(command.key_input))];

        if deadlines == Deadlines::LeftOut
            && let Some(timer) = self.union.timers.iter().find(|timer| timer.command == self.index)
        {
            // The first outcome, `not_due`, tests the timer's condition and its instant. Only the condition counts.
            parts.push(self.describe_expr(&timer.due.condition, &scope));
            outcomes = &outcomes[1..];
        }
        for outcome in outcomes {
            parts.extend(self.describe_outcome(outcome, &scope));
        }

        // This comes last, because the outcomes have added the inputs that they read to the cone.
        let inputs = self.describe_inputs();
        format!("{parts:?} {inputs:?} {}", self.union.timing(self.index))
    }

    /// Describes the guard of an outcome, and its changes that concern the cone.
    fn describe_outcome(&mut self, outcome: &Outcome, scope: &PathRoots) -> Vec<String> {
        let command = self.command;
        let mut parts = vec![outcome.name.text.clone()];
        parts.extend(outcome.guard.iter().map(|guard| self.describe_expr(guard, scope)));
        // A rejected message comes again.
        if command.from.is_some() && outcome.is_rejection() {
            parts.push("rejects".to_owned());
        }

        for rows in changes_of_rows(self.cone, self.index, outcome) {
            if rows.concerns(self.cone) {
                parts.push(self.describe_change(&rows, scope));
            }
        }
        parts
    }

    fn describe_change(&mut self, rows: &ChangeOfRows<'_>, outer: &PathRoots) -> String {
        let change = rows.change;
        self.cone.add_rows(change.entity);
        let scope = match rows.target {
            None | Some(Target::One(_)) => outer.clone(),
            Some(Target::Each { entity, .. }) => outer.bind(*entity),
        };

        // The addressed row has no target. A lookup is no expression, so the test that its row exists stands for it.
        let selected = match rows.target {
            None => String::new(),
            Some(Target::One(lookup)) => {
                self.describe_expr(&Expr::Exists(Root::Other(lookup.clone().into()), true), &scope)
            }
            Some(Target::Each { condition, .. }) => self.describe_expr(condition, &scope),
        };

        let effect = match change.effect {
            Effect::Move(id) => format!("{:?}", self.union.system.entity(change.entity).move_(*id).to),
            Effect::Create(state) => format!("Create {state:?}"),
            // These leave the row in its state. What an update writes is listed below.
            Effect::Update | Effect::Keep | Effect::Reject { .. } => "Keep".to_owned(),
            Effect::Delete => "Delete".to_owned(),
        };

        let cleared = change.clears.iter().map(|field| (*field, &ValueExpr::Absent));
        let mut written = BTreeSet::new();
        for (field, value) in change.sets.iter().map(|set| (set.field, &set.value)).chain(cleared) {
            if self.cone.has(change.entity, Slot::Field(field)) {
                written.insert((field, self.describe_value(value, &scope)));
            }
        }

        let emitted: Vec<_> = rows.messages.iter().map(|emission| self.describe_emission(emission, &scope)).collect();
        format!("{selected} {effect} {written:?} {emitted:?}")
    }

    /// Describes an event with the fields that some command takes from it.
    fn describe_emission(&mut self, emission: &Emission, scope: &PathRoots) -> String {
        let version = self.union.declaring_system(self.index);
        let event = &version.events[emission.event.0];

        let taken = received_fields(self.union, &event.name);
        let fields = event.fields.iter().zip(&emission.payload).filter(|(field, _)| taken.contains(&field.wire));
        let fields = fields.map(|(field, value)| (&field.wire, self.describe_value(value, scope)));
        format!("emit {} {:?}", event.name, fields.collect::<BTreeSet<_>>())
    }

    fn describe_value(&mut self, value: &ValueExpr, scope: &PathRoots) -> String {
        match value {
            ValueExpr::Literal(literal) => self.describe_expr(&Expr::Literal(literal.clone()), scope),
            ValueExpr::Path(path) => self.describe_expr(&Expr::Path(path.clone()), scope),
            ValueExpr::Number(number) => self.describe_expr(number, scope),
            ValueExpr::List(_, edits) => {
                let edits: Vec<_> = edits.iter().map(|(edit, _)| *edit).collect();
                self.describe_parts(value, &edits, scope)
            }
            ValueExpr::Record(..) | ValueExpr::Absent => self.describe_parts(value, &[], scope),
            ValueExpr::Retained(_) => format!("retain {}", self.describe_parts(value, &[], scope)),
            ValueExpr::If(_) => format!("if {}", self.describe_parts(value, &[], scope)),
        }
    }

    /// Describes a value by the values of which it is built, and a list also by the kinds of its edits.
    fn describe_parts(&mut self, value: &ValueExpr, edits: &[ListEdit], scope: &PathRoots) -> String {
        let parts: Vec<_> = value.parts().into_iter().map(|part| self.describe_value(part, scope)).collect();
        format!("{edits:?} {parts:?}")
    }

    /// Describes an expression, and adds what it reads to the cone.
    fn describe_expr(&mut self, expr: &Expr, scope: &PathRoots) -> String {
        self.cone.add_expr(expr, scope);
        for read in expr.reads() {
            if let Read::Input(position, _) = read {
                self.inputs_read.record(position);
            }
        }

        // The printer can name the row of an `also each` only inside a quantifier, so each such row gets one.
        let quantified = scope.bound.iter().rev().fold(expr.clone(), |body, entity| all_rows(*entity, body));
        // It takes the names of the inputs from a command, so a copy gets those of the slice. Its guard is not used.
        let mut command = self.command.with_only_guard(Expr::ALWAYS);
        for (position, input) in command.inputs.iter_mut().enumerate() {
            input.name.text = self.input_name(position);
        }
        Printer::new(&self.union.system).in_command(&command).expr(&quantified)
    }

    /// Describes the values and the origin of each input of the command that is in the cone.
    fn describe_inputs(&mut self) -> BTreeSet<String> {
        // A sender that has read a value which the bound lacks sends nothing, so each input from `reads` counts.
        let command = self.command;
        for (position, field) in &command.reads {
            self.read_input(*position);
            self.cone.columns.insert((command.entity, Slot::Field(*field)));
        }

        let (version, declared) = self.union.declared(self.index);
        let mut texts = BTreeSet::new();
        for (position, input) in declared.inputs.iter().enumerate() {
            if self.cone.inputs.contains(&CommandInput { command: self.index, position }) {
                let name = self.input_name(position);
                texts.insert(format!(
                    "{name}: {} {:?}",
                    values(version, input),
                    self.union.origin(self.index, position)
                ));
            }
        }
        texts
    }

    fn read_input(&mut self, position: usize) {
        self.cone.add_input(CommandInput { command: self.index, position });
        self.inputs_read.record(position);
    }

    /// Names an input by its rank, once its read is recorded. It keeps its declared name if the cone is that of a rule
    /// over steps, which can refer to that name.
    fn input_name(&self, position: usize) -> String {
        let has_rule_over_steps = !self.cone.entities_with_step_rule.is_empty();
        match self.inputs_read.rank(position) {
            Some(rank) if !has_rule_over_steps => rank.to_string(),
            _ => self.command.inputs[position].name.text.clone(),
        }
    }
}

/// The wire names of the fields that some command takes from an event. Both versions count, because a message that
/// waits during the migration meets the commands of the other version.
fn received_fields<'a>(union: &Union<'a>, event: &Name) -> BTreeSet<&'a String> {
    let mut received = BTreeSet::new();
    for version in [union.old, union.new] {
        let triggers = version.commands.iter().flat_map(|command| &command.from);
        for trigger in triggers.filter(|trigger| trigger.name.text == event.text) {
            let Some(id) = trigger.event else { continue };
            received.extend(trigger.fields.iter().map(|field| &version.events[id.0].fields[*field].wire));
        }
    }
    received
}
