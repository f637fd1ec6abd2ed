//! The lengths at which a condition on `len(text)` can change its answer. Random runs draw texts of these lengths,
//! because nothing else does: for Z3 a length is any function of the text.
//!
//! For `len(input.name) <= 20`, texts of the type of `name` get the lengths 19, 20 and 21, as far as that type allows.
//!
//! `len(text)` has no variant of its own in `Expr`. It is an `Expr::Elements` that counts the characters as a list.

#![deny(clippy::wildcard_enum_match_arm)]

use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{
    CommandId, Expr, IntRange, Lengths, Path, PathRoots, Root, RuleBody, Slot, Step, System, Target, Type, ValueExpr,
    constants_in,
};
use selvedge_spec::storage::record_fields;

/// The largest constant that counts if a length is compared with it. A path prints each of its texts.
const MAX_COMPARED: i128 = 100_000;

/// The largest constant that counts otherwise. Larger ones are mostly durations and amounts.
const MAX_GUESSED: i128 = 256;

/// The lengths that matter, each with the type of its texts.
pub(super) struct TextLengths<'a> {
    system: &'a System,
    /// The small constants of the whole declaration, and 1. They serve for a length that is compared with no constant.
    /// Such a length is stored or compared with a field, and so can meet any of them later.
    guessed: Vec<i128>,
    found: Vec<(&'a Type, i128)>,
}

impl<'a> TextLengths<'a> {
    pub(super) fn new(system: &'a System, constants: &[Value]) -> Self {
        let guessed = integers(constants.iter().cloned().chain([Value::Int(1)]), MAX_GUESSED);
        let mut lengths = Self { system, guessed, found: Vec::new() };
        (0..system.commands.len()).for_each(|index| lengths.add_command(CommandId(index)));

        for view in &system.views {
            view.filter.iter().for_each(|filter| lengths.add(filter, &PathRoots::new(Some(view.entity), None)));
        }
        for rule in &system.rules {
            match &rule.body {
                RuleBody::World(body) => lengths.add(body, &PathRoots::new(None, None)),
                RuleBody::Step(body) => lengths.add(&body.condition, &PathRoots::new(Some(body.entity), body.command)),
                RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
            }
        }
        lengths
    }

    /// Lists the lengths for a type, which admits them all; none if nothing measures its texts.
    pub(super) fn of(&self, ty: &Type) -> Vec<i128> {
        self.found.iter().filter(|(measured, _)| *measured == ty).map(|(_, length)| *length).collect()
    }

    fn add_command(&mut self, id: CommandId) {
        let command = self.system.command(id);
        let roots = PathRoots::new(Some(command.entity), Some(id));
        for outcome in &command.outcomes {
            outcome.guard.iter().for_each(|guard| self.add(guard, &roots));
            outcome.own_sources().for_each(|value| self.add_value(value, &roots));

            for also in &outcome.also {
                let mut inner = roots.clone();
                if let Target::Each { entity, condition } = &also.target {
                    inner = roots.bind(*entity);
                    self.add(condition, &inner);
                }
                also.sources().for_each(|value| self.add_value(value, &inner));
            }
        }
    }

    fn add_value(&mut self, value: &ValueExpr, roots: &PathRoots) {
        match value {
            ValueExpr::Number(number) => self.add(number, roots),
            ValueExpr::Retained(_)
            | ValueExpr::Literal(_)
            | ValueExpr::Path(_)
            | ValueExpr::Record(..)
            | ValueExpr::Absent
            | ValueExpr::If(_)
            | ValueExpr::List(..) => value.parts().into_iter().for_each(|part| self.add_value(part, roots)),
        }
    }

    /// Adds the lengths for a whole expression. `roots` has the entities and the command to which its paths refer.
    fn add(&mut self, expr: &Expr, roots: &PathRoots) {
        if expr.reads_elements() {
            self.add_part(expr, None, roots, &[]);
        }
    }

    /// Adds the lengths for each `len(text)` within a part of an expression. `comparison` is the innermost one around
    /// the part. `element_types` has the type of the element of each enclosing condition on a list.
    fn add_part(&mut self, part: &Expr, comparison: Option<&Expr>, roots: &PathRoots, element_types: &[&'a Type]) {
        let comparison = if matches!(part, Expr::Compare(..)) { Some(part) } else { comparison };
        let mut inner_types = element_types.to_vec();
        if let Expr::Elements(over) = part
            && let Some(ty) = self.type_at(&over.list, roots, element_types)
        {
            match self.system.underlying_type(ty) {
                Type::List(item) | Type::Set(item) => inner_types.push(item),
                Type::String => self.add_text(ty, comparison),
                Type::Bool | Type::Int | Type::Timestamp | Type::Json | Type::Named(_) | Type::Ref(_) => {}
            }
        }

        part.for_each_child(|child, role| {
            let types = if role.is_condition { &inner_types } else { element_types };
            self.add_part(child, comparison, &roots.bind(role.bound), types);
        });
    }

    /// Adds for a type the lengths at and next to each constant of a comparison, or else of `guessed`.
    fn add_text(&mut self, ty: &'a Type, comparison: Option<&Expr>) {
        // The values of a reference are drawn from the type of its entity's key, so that type needs the lengths.
        if let Type::Ref(entity) = ty {
            return self.add_text(self.system.identity(*entity), comparison);
        }

        let limit = self.system.text_length(ty).unwrap_or(IntRange::ANY_LENGTH);
        let compared = integers(constants_in(comparison.as_slice(), &[]).iter().map(Value::from), MAX_COMPARED);
        let constants = if compared.is_empty() { &self.guessed } else { &compared };
        for constant in constants {
            self.found.extend([-1, 0, 1].map(|offset| (ty, (constant + offset).clamp(limit.low, limit.high))));
        }
    }

    fn type_at(&self, path: &Path, roots: &PathRoots, element_types: &[&'a Type]) -> Option<&'a Type> {
        let system = self.system;
        let entity = roots.entity_of(&path.root);
        let mut ty = if let Root::Element(depth) = path.root { element_types.get(depth).copied() } else { None };
        for step in &path.steps {
            ty = Some(match *step {
                Step::Slot(Slot::State) => return None,
                Step::Slot(Slot::Key) => system.identity(entity),
                Step::Slot(Slot::Field(field)) => &system.entity(entity).field(field).ty,
                Step::Input(index) => &system.commands.get(roots.command.0)?.inputs.get(index)?.ty,
                Step::Field(index) => &record_fields(system, ty?).get(index)?.ty,
                Step::Element => ty?,
            });
        }
        ty
    }
}

/// Selects the integers from 0 to `most`.
fn integers(values: impl Iterator<Item = Value>, most: i128) -> Vec<i128> {
    let numbers = values.filter_map(|value| if let Value::Int(number) = value { Some(number) } else { None });
    numbers.filter(|number| (0..=most).contains(number)).collect()
}
