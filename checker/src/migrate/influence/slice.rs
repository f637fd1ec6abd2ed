//! The texts of the parts of a [slice](super): changes of rows, events, values and expressions.
//!
//! The texts are only compared between the old and the new version. Equal texts must have equal meanings; a needless
//! difference only makes a command count as changed. Describing a part also adds what it reads to the cone.

use super::Cone;
use crate::migrate::legal::all_rows;
use selvedge_spec::internal::PathRoots;
use selvedge_spec::ir::{Change, Effect, Emission, Expr, Root, Slot, Target, ValueExpr};
use selvedge_spec::print::Printer;
use std::collections::BTreeSet;

impl Cone<'_> {
    /// Describes the change of the rows of a target, or without one, of the addressed row.
    pub(super) fn describe_change(
        &mut self,
        change: Change<'_>,
        target: Option<&Target>,
        emissions: &[&Emission],
        outer: &PathRoots,
    ) -> String {
        self.add_rows(change.entity);
        let (scope, rows) = match target {
            None => (outer.clone(), String::new()),
            Some(Target::One(lookup)) => {
                (outer.clone(), self.describe_expr(&Expr::Exists(Root::Other(lookup.clone().into()), true), outer))
            }
            Some(Target::Each { entity, condition }) => {
                (outer.bind(*entity), self.describe_expr(condition, &outer.bind(*entity)))
            }
        };

        let effect = match change.effect {
            Effect::Move(id) => format!("{:?}", self.union.system.entity(change.entity).move_(*id).to),
            Effect::Create | Effect::CreateIn(_) => {
                format!("Create {:?}", self.union.system.entity(change.entity).created_in(change.effect))
            }
            Effect::Update | Effect::Reject { .. } => "Keep".to_owned(),
            other @ (Effect::Keep | Effect::Delete) => format!("{other:?}"),
        };

        let cleared = change.clears.iter().map(|field| (*field, &ValueExpr::Absent));
        let mut written = BTreeSet::new();
        for (field, value) in change.sets.iter().map(|set| (set.field, &set.value)).chain(cleared) {
            if self.columns.contains(&(change.entity, Slot::Field(field))) {
                written.insert((field, self.describe_value(value, &scope)));
            }
        }

        let emitted: Vec<_> = emissions.iter().map(|emission| self.describe_emission(emission, &scope)).collect();
        format!("{rows} {effect} {written:?} {emitted:?}")
    }

    /// Describes an event with the fields that some command takes from it.
    fn describe_emission(&mut self, emission: &Emission, scope: &PathRoots) -> String {
        let version = self.union.declaring_system(scope.command.0);
        let event = &version.events[emission.event.0];

        // A message that waits during the step meets the commands of the other version.
        let mut taken = BTreeSet::new();
        for receiving in [self.union.old, self.union.new] {
            let triggers = receiving.commands.iter().flat_map(|command| &command.from);
            for trigger in triggers.filter(|trigger| trigger.name.text == event.name.text) {
                let Some(id) = trigger.event else { continue };
                taken.extend(trigger.fields.iter().map(|field| &receiving.events[id.0].fields[*field].wire));
            }
        }

        let fields = event.fields.iter().zip(&emission.payload).filter(|(field, _)| taken.contains(&field.wire));
        let fields = fields.map(|(field, value)| (&field.wire, self.describe_value(value, scope)));
        format!("emit {} {:?}", event.name, fields.collect::<BTreeSet<_>>())
    }

    fn describe_value(&mut self, value: &ValueExpr, scope: &PathRoots) -> String {
        let edits: Vec<_> = match value {
            ValueExpr::Literal(literal) => return self.describe_expr(&Expr::Literal(literal.clone()), scope),
            ValueExpr::Path(path) => return self.describe_expr(&Expr::Path(path.clone()), scope),
            ValueExpr::Number(number) => return self.describe_expr(number, scope),
            ValueExpr::List(_, edits) => edits.iter().map(|(edit, _)| *edit).collect(),
            ValueExpr::Record(..) | ValueExpr::Absent => Vec::new(),
        };
        format!(
            "{edits:?} {:?}",
            value.parts().into_iter().map(|part| self.describe_value(part, scope)).collect::<Vec<_>>()
        )
    }

    /// Describes an expression, and adds what it reads. It is printed inside a quantifier for each row that the scope binds.
    pub(super) fn describe_expr(&mut self, expr: &Expr, scope: &PathRoots) -> String {
        self.read(expr, scope);
        let system = &self.union.system;
        let closed = scope.bound.iter().rev().fold(expr.clone(), |body, entity| all_rows(*entity, body));
        // The printer takes the names of the inputs from a command, so it gets a copy with the names of the slice.
        let mut command = system.commands[scope.command.0].with_only_guard(Expr::All(Vec::new()));
        for (index, input) in command.inputs.iter_mut().enumerate() {
            input.name.text = self.input_name(scope.command.0, index);
        }
        Printer::new(system).in_command(&command).expr(&closed)
    }

    /// Names an input by the order of reading, so that renaming it changes no slice. It keeps its declared name if a rule
    /// over steps can refer to it.
    pub(super) fn input_name(&self, command: usize, input: usize) -> String {
        match self.reading_order.iter().position(|read| *read == input) {
            Some(rank) if self.watched.is_empty() => rank.to_string(),
            _ => self.union.system.commands[command].inputs[input].name.text.clone(),
        }
    }
}
