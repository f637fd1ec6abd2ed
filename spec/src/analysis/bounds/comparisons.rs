//! Finds what the value of each input is compared with, at once or after it was stored or sent.
//!
//! This only guides the choice of values for a bound, and the report lists them. So no verdict depends on its precision.

use crate::flow::{Flow, FlowScope, FlowVisitor, FlowWalk, Holder, Partition, Place};
use crate::ir::{
    CommandId, Comparison, Expr, Field, Literal, Slot, SpanId, Step, System, Time, Type, TypeKind, ValueExpr,
};

/// Inputs and fields are *linked* if values pass between them, or are compared. Each is known by the place of its name.
#[derive(Default)]
pub(super) struct Comparisons {
    links: Partition<SpanId>,
    /// The comparisons of each field, with the other side if that is a constant. A text is compared with an integer
    /// by its length.
    found: Vec<(SpanId, Comparison, Option<Literal>)>,
}

impl Comparisons {
    /// Collects the comparisons of a system without errors.
    pub(super) fn of(system: &System) -> Self {
        let mut collector = Collector { system, comparisons: Self::default() };
        let mut walk = FlowWalk(&mut collector);

        (0..system.commands.len()).for_each(|index| walk.command(system, CommandId(index)));
        system.rules.iter().for_each(|rule| walk.rule(rule));
        for view in &system.views {
            view.filter.iter().for_each(|filter| walk.condition(filter, &FlowScope::new(Some(view.entity), None)));
        }
        collector.comparisons
    }

    /// Returns the first of the fields that are linked with this one.
    pub(super) fn class(&self, field: SpanId) -> SpanId {
        self.links.leader(field)
    }

    /// Iterates over the comparisons of a field and of those linked with it.
    pub(super) fn about(&self, field: &Field) -> impl Iterator<Item = (Comparison, Option<&Literal>)> {
        let class = self.class(field.name.at);
        self.found.iter().filter(move |it| self.class(it.0) == class).map(|it| (it.1, it.2.as_ref()))
    }

    fn link(&mut self, one: &Field, others: &[&Field]) {
        others.iter().for_each(|other| self.links.join(one.name.at, other.name.at));
    }
}

struct Collector<'a> {
    system: &'a System,
    comparisons: Comparisons,
}

impl FlowVisitor for Collector<'_> {
    fn visit(&mut self, flow: Flow<'_>, scope: &FlowScope<'_>) {
        match flow {
            Flow::Address { key: source, input } | Flow::Send { source, input } => {
                if let (Some(source), Some(input)) = (self.field(source), self.field(input)) {
                    self.comparisons.link(source, &[input]);
                }
            }
            Flow::Copy { target, value, cause: _ } => {
                if let Some(target) = self.field(target) {
                    self.comparisons.link(target, &self.operands(value, scope));
                }
            }
            Flow::Compare { comparison, sides: [left, right], expr: _ } => {
                self.compare(left, comparison, right, scope);
                self.compare(right, comparison.mirrored(), left, scope);
            }
            _ => {}
        }
    }

    /// No command gets the payload of an error.
    fn follows(&self, target: &Place, _: &ValueExpr) -> bool {
        !matches!(target.holder, Holder::Error(..))
    }
}

impl<'a> Collector<'a> {
    fn compare(&mut self, side: &Expr, comparison: Comparison, other: &Expr, scope: &FlowScope<'_>) {
        if let Expr::Elements(elements) = side
            && let Some(text) = self.field(&scope.place(&elements.list))
            && *self.system.underlying_type(&text.ty) == Type::String
        {
            self.comparisons.found.push((text.name.at, comparison, constant(other).cloned()));
        }

        let others = self.operands(other, scope);
        for field in self.operands(side, scope) {
            self.comparisons.link(field, &others);
            self.comparisons.found.push((field.name.at, comparison, constant(other).cloned()));
        }
    }

    /// Lists the fields from which a value is computed.
    fn operands(&self, value: &Expr, scope: &FlowScope<'_>) -> Vec<&'a Field> {
        let mut fields = Vec::new();
        match value {
            Expr::Path(path) => fields.extend(self.field(&scope.place(path))),
            Expr::Sum(summand, rows) => fields.extend(self.field(&scope.bind(rows.entity).place(summand))),
            Expr::Elements(elements) if let Some(summand) = elements.summand() => {
                fields.extend(self.field(&scope.bind_elements(value, &elements.list).place(summand)));
            }
            Expr::Arithmetic(..) | Expr::Convert(..) | Expr::Time(_) => {
                value.for_each_child(|child, _| fields.extend(self.operands(child, scope)));
            }
            _ => {}
        }
        fields
    }

    /// Returns the declaration of the field at a place. A list stands for its elements.
    fn field(&self, place: &Place) -> Option<&'a Field> {
        let system = self.system;
        let mut field = match (place.holder, place.steps[0]) {
            (Holder::Row(entity), Step::Slot(Slot::Key)) => &system.entity(entity).key,
            (Holder::Row(entity), Step::Slot(Slot::Field(id))) => system.entity(entity).field(id),
            (Holder::Inputs(command), Step::Input(index)) => &system.command(command).inputs[index],
            (Holder::Event(event, _), Step::Field(index)) => &system.events[event.0].fields[index],
            _ => return None,
        };

        for step in &place.steps[1..] {
            if let Step::Field(index) = step {
                field = self.fields_of(&field.ty).get(*index)?;
            }
        }
        Some(field)
    }

    /// Returns the fields of a record, or of the records in a list.
    fn fields_of(&self, ty: &Type) -> &'a [Field] {
        match self.system.underlying_type(ty) {
            Type::List(element) | Type::Set(element) => self.fields_of(element),
            Type::Named(id) if let TypeKind::Record(fields) = &self.system.type_def(*id).kind => fields,
            _ => &[],
        }
    }
}

fn constant(expr: &Expr) -> Option<&Literal> {
    match expr {
        Expr::Literal(literal) => Some(literal),
        Expr::Convert(_, inner) | Expr::Time(Time::Millis(inner)) => constant(inner),
        _ => None,
    }
}
