//! Finds what the value of each input is compared with, at once or after it was stored or sent.
//!
//! This only guides the choice of values for a bound, and the report lists them. So no verdict depends on its precision.

use crate::ir::{
    Assignment, Command, Comparison, Emission, EntityId, Expr, Field, Literal, Path, Root, RuleBody, Slot, SpanId,
    Step, System, Target, Time, Type, TypeKind, ValueExpr, declared_paths,
};
use std::collections::BTreeMap;

/// Inputs and fields are *linked* if values pass between them, or are compared. Each is known by the place of its name.
#[derive(Default)]
pub(super) struct Comparisons {
    /// For each field, an earlier one with which it is linked.
    links: BTreeMap<SpanId, SpanId>,
    /// The comparisons of each field, with the other side if that is a constant. A text is compared with an integer
    /// by its length.
    found: Vec<(SpanId, Comparison, Option<Literal>)>,
}

impl Comparisons {
    /// Collects the comparisons of a system without errors.
    pub(super) fn of(system: &System) -> Self {
        let mut walk = Walk {
            system,
            comparisons: Self::default(),
            inputs: &[],
            entity: None,
            rows: Vec::new(),
            lists: Vec::new(),
        };

        system.commands.iter().for_each(|command| walk.command(command));
        system.rules.iter().for_each(|rule| walk.rule(&rule.body));
        for view in &system.views {
            walk.entity = Some(view.entity);
            view.filter.iter().for_each(|filter| walk.expr(filter));
        }
        walk.comparisons
    }

    /// Returns the first of the fields that are linked with this one.
    pub(super) fn class(&self, mut field: SpanId) -> SpanId {
        while let Some(earlier) = self.links.get(&field) {
            field = *earlier;
        }
        field
    }

    /// Iterates over the comparisons of a field and of those linked with it.
    pub(super) fn about(&self, field: &Field) -> impl Iterator<Item = (Comparison, Option<&Literal>)> {
        let class = self.class(field.name.at);
        self.found.iter().filter(move |it| self.class(it.0) == class).map(|it| (it.1, it.2.as_ref()))
    }

    fn link(&mut self, one: &Field, others: &[&Field]) {
        for other in others {
            let [one, other] = [one, other].map(|field| self.class(field.name.at));
            if one != other {
                self.links.insert(one.max(other), one.min(other));
            }
        }
    }
}

/// A walk through a system, with the scope of the current expression.
struct Walk<'a> {
    system: &'a System,
    comparisons: Comparisons,
    inputs: &'a [Field],
    entity: Option<EntityId>,
    /// The entities of the bound rows, outermost first.
    rows: Vec<EntityId>,
    /// The lists of the bound elements. A list stands for its elements.
    lists: Vec<Option<&'a Field>>,
}

impl<'a> Walk<'a> {
    fn command(&mut self, command: &'a Command) {
        let system = self.system;
        let entity = system.entity(command.entity);
        self.inputs = &command.inputs;
        self.entity = Some(command.entity);

        self.comparisons.link(&entity.key, &[&command.inputs[command.key_input]]);
        for (input, field) in &command.reads {
            self.comparisons.link(entity.field(*field), &[&command.inputs[*input]]);
        }
        if let Some(from) = &command.from
            && let Some(event) = from.event
        {
            for (path, field) in declared_paths(command).iter().zip(&from.fields) {
                let Some(input) = self.field(path) else { continue };
                self.comparisons.link(input, &[&system.events[event.0].fields[*field]]);
            }
        }

        for outcome in &command.outcomes {
            outcome.guard.iter().for_each(|guard| self.expr(guard));
            self.assignments(command.entity, &outcome.sets);
            outcome.emits.iter().for_each(|emission| self.emission(emission));

            for also in &outcome.also {
                match &also.target {
                    Target::One(lookup) => self.lookup(&Root::Other(Box::new(lookup.clone()))),
                    Target::Each { entity, condition } => {
                        self.rows.push(*entity);
                        self.expr(condition);
                    }
                }
                self.assignments(also.entity(), &also.sets);
                also.emits.iter().for_each(|emission| self.emission(emission));
                self.rows.clear();
            }
        }
    }

    fn rule(&mut self, body: &RuleBody) {
        match body {
            RuleBody::World(condition) => self.expr(condition),
            RuleBody::Step(step) => {
                self.entity = Some(step.entity);
                self.inputs = step.command.map_or(&[], |id| &self.system.command(id).inputs);
                self.expr(&step.condition);
            }
            RuleBody::Run(run) => {
                self.rows.extend(run.entity);
                run.conditions().for_each(|condition| self.expr(condition));
                self.rows.clear();
            }
            RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
        }
    }

    fn assignments(&mut self, entity: EntityId, sets: &[Assignment]) {
        sets.iter().for_each(|set| self.store(self.system.entity(entity).field(set.field), &set.value));
    }

    fn emission(&mut self, emission: &Emission) {
        let fields = &self.system.events[emission.event.0].fields;
        fields.iter().zip(&emission.payload).for_each(|(field, value)| self.store(field, value));
    }

    fn store(&mut self, target: &Field, value: &ValueExpr) {
        match value {
            ValueExpr::Path(path) => self.copy(target, &Expr::Path(path.clone())),
            ValueExpr::Number(number) => self.copy(target, number),
            ValueExpr::Record(_, parts) => {
                self.fields_of(&target.ty).iter().zip(parts).for_each(|(field, part)| self.store(field, part));
            }
            ValueExpr::List(..) => value.parts().into_iter().for_each(|part| self.store(target, part)),
            ValueExpr::Literal(_) | ValueExpr::Absent => {}
        }
    }

    fn copy(&mut self, target: &Field, value: &Expr) {
        match value {
            Expr::Path(Path { root: Root::Key(_, key), .. }) => self.copy(target, key),
            Expr::Record(_, parts) => {
                for (field, part) in self.fields_of(&target.ty).iter().zip(parts) {
                    part.iter().for_each(|part| self.copy(field, part));
                }
            }
            _ => {
                let sources = self.operands(value);
                self.comparisons.link(target, &sources);
                self.expr(value);
            }
        }
    }

    fn lookup(&mut self, root: &Root) {
        if let Root::Other(lookup) = root {
            self.copy(&self.system.entity(lookup.entity).key, &Expr::Path(lookup.key.clone()));
        }
    }

    fn expr(&mut self, expr: &Expr) {
        let lists = self.lists.len();
        match expr {
            Expr::Path(Path { root, .. })
            | Expr::Is(Path { root, .. }, _)
            | Expr::In(root, _)
            | Expr::Exists(root, _) => {
                return self.lookup(root);
            }
            Expr::Compare(comparison, left, right) => {
                self.compare(left, *comparison, right);
                self.compare(right, comparison.mirrored(), left);
            }
            Expr::Unique(..) => self.compare(expr, Comparison::Eq, expr),
            Expr::Elements(elements) => self.lists.push(self.field(&elements.list)),
            _ => {}
        }

        let rows = self.rows.len();
        expr.for_each_child(|child, role| {
            self.rows.extend(role.bound);
            self.expr(child);
            self.rows.truncate(rows);
        });
        self.lists.truncate(lists);
    }

    fn compare(&mut self, side: &Expr, comparison: Comparison, other: &Expr) {
        if let Expr::Elements(elements) = side
            && let Some(text) = self.field(&elements.list)
            && *self.system.underlying_type(&text.ty) == Type::String
        {
            self.comparisons.found.push((text.name.at, comparison, constant(other).cloned()));
        }

        let others = self.operands(other);
        for field in self.operands(side) {
            self.comparisons.link(field, &others);
            self.comparisons.found.push((field.name.at, comparison, constant(other).cloned()));
        }
    }

    /// Lists the fields from which a value is computed.
    fn operands(&mut self, value: &Expr) -> Vec<&'a Field> {
        let mut fields = Vec::new();
        match value {
            Expr::Path(path) => fields.extend(self.field(path)),
            Expr::Sum(path, rows) | Expr::Unique(path, rows) => {
                self.rows.push(rows.entity);
                fields.extend(self.field(path));
                self.rows.pop();
            }
            Expr::Elements(elements) => {
                self.lists.push(self.field(&elements.list));
                fields.extend(elements.summand().and_then(|path| self.field(path)));
                self.lists.pop();
            }
            Expr::Arithmetic(..) | Expr::Convert(..) | Expr::Time(_) => {
                value.for_each_child(|child, _| fields.extend(self.operands(child)));
            }
            _ => {}
        }
        fields
    }

    /// Returns the field at the end of a path.
    fn field(&self, path: &Path) -> Option<&'a Field> {
        let mut field = None;
        let mut entity = self.entity;
        match &path.root {
            Root::Bound(depth) => entity = self.rows.get(*depth).copied(),
            Root::Other(lookup) => entity = Some(lookup.entity),
            Root::Key(id, _) => entity = Some(*id),
            Root::Element(depth) => field = *self.lists.get(*depth)?,
            Root::Input | Root::Row | Root::Before | Root::After | Root::Basis => {}
        }

        for step in &path.steps {
            field = match step {
                Step::Slot(Slot::Key) => Some(&self.system.entity(entity?).key),
                Step::Slot(Slot::Field(id)) => self.system.entity(entity?).fields.get(id.0),
                Step::Slot(Slot::State) => None,
                Step::Input(index) => self.inputs.get(*index),
                Step::Field(index) => self.fields_of(&field?.ty).get(*index),
                Step::Element => field,
            };
        }
        field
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
