//! Refines facts by a guard that is true or false.

use super::{absent, unknown};
use crate::ir::range;
use crate::ir::{
    Command, Comparison, EntityId, Expr, Fact, Field, IntSet, Known, Literal, Path, Presence, Root, Slot, StateId,
    Step, System, Type, TypeKind,
};
use std::collections::BTreeSet;

/// The facts about the addressed row and the input at one point of a command.
#[derive(Clone)]
pub(super) struct AbstractState<'s> {
    pub(super) system: &'s System,
    pub(super) command: &'s Command,
    /// The state of the row. `None` if it does not exist.
    pub(super) place: Option<StateId>,
    /// The facts about each field of the entity.
    pub(super) row: Vec<Fact>,
    /// The facts about each input of the command.
    pub(super) inputs: Vec<Fact>,
}

impl<'s> AbstractState<'s> {
    pub(super) fn new(system: &'s System, command: &'s Command, place: Option<StateId>) -> Self {
        let entity = system.entity(command.entity);
        let facts = place.and_then(|state| entity.facts[state.0].as_ref());
        let row = match (place, facts) {
            (_, Some(facts)) => facts.fields.clone(),
            (Some(_), None) => entity.fields.iter().map(unknown).collect(),
            (None, None) => entity.fields.iter().map(|_| absent()).collect(),
        };
        Self { system, command, place, row, inputs: command.inputs.iter().map(unknown).collect() }
    }

    /// Returns the facts if `expr` evaluates to `truth`. `None` if that is impossible.
    pub(super) fn refine(self, expr: &Expr, truth: bool) -> Option<Self> {
        match expr {
            Expr::Literal(Literal::Bool(value)) => (*value == truth).then_some(self),
            Expr::Path(path) => self.narrow(path, &Known::Bool(truth)),
            Expr::Compare(op, left, right) => {
                let op = if truth { *op } else { op.negated() };
                self.compare(op, left, right)
            }
            Expr::Is(path, some) => self.presence(path, *some == truth),
            Expr::In(Root::Row, states) => {
                let holds = self.place.is_some_and(|state| states.contains(&state));
                (holds == truth).then_some(self)
            }
            Expr::Exists(Root::Row, exists) => ((self.place.is_some() == *exists) == truth).then_some(self),
            Expr::Not(inner) => self.refine(inner, !truth),
            Expr::All(parts) => self.sequence(parts, true, truth),
            Expr::Any(parts) => self.sequence(parts, false, !truth),
            Expr::Implies(premise, conclusion) => {
                let negated = Expr::Not(premise.clone());
                self.sequence(&[negated, (**conclusion).clone()], false, !truth)
            }
            // Conditions on other rows refine nothing here. Keeping the facts is always sound.
            _ => Some(self),
        }
    }

    /// Refines by a chain of parts. If `together` is set, every part evaluates to `unit`. Otherwise some part does
    /// not, and the result joins the possibilities for the first such part.
    fn sequence(self, parts: &[Expr], unit: bool, together: bool) -> Option<Self> {
        let mut all = Some(self);
        let mut either: Option<Self> = None;
        for part in parts {
            let Some(env) = all else { break };
            if !together {
                either = join(either, env.clone().refine(part, !unit));
            }
            all = env.refine(part, unit);
        }
        if together { all } else { either }
    }

    fn is_wide(&self, path: &Path) -> bool {
        let is_own = matches!(path.root, Root::Row | Root::Input);
        is_own && range(self.system, &super::path_field(self.system, self.command, None, path).ty).high > IntSet::HIGH
    }

    fn compare(self, op: Comparison, left: &Expr, right: &Expr) -> Option<Self> {
        match (left, right) {
            // A set of integers has only values of `Int`.
            (Expr::Path(path), _) | (_, Expr::Path(path)) if self.is_wide(path) => Some(self),
            (Expr::Path(path), Expr::Literal(literal)) => {
                let known = self.comparing(op, literal);
                self.narrow(path, &known)
            }
            (Expr::Literal(literal), Expr::Path(path)) => {
                let known = self.comparing(op.mirrored(), literal);
                self.narrow(path, &known)
            }
            (Expr::Path(left), Expr::Path(right)) if op == Comparison::Eq => {
                let (a, b) = (self.fact(left).value, self.fact(right).value);
                self.narrow(left, &b)?.narrow(right, &a)
            }
            _ => Some(self),
        }
    }

    /// The values for which a comparison with a constant is true.
    fn comparing(&self, op: Comparison, literal: &Literal) -> Known {
        match (literal, op) {
            (Literal::Int(value), _) => Known::Int(IntSet::comparing(op, *value)),
            (Literal::Bool(value), Comparison::Eq) => Known::Bool(*value),
            (Literal::Bool(value), Comparison::Ne) => Known::Bool(!value),
            (Literal::Variant(_, index), Comparison::Eq) => Known::Enum(BTreeSet::from([*index])),
            (Literal::Variant(ty, index), Comparison::Ne) => match &self.system.type_def(*ty).kind {
                TypeKind::Enum(variants) => Known::Enum((0..variants.len()).filter(|other| other != index).collect()),
                _ => Known::Any,
            },
            _ => Known::Any,
        }
    }

    /// The facts about the value at the end of a path.
    pub(super) fn fact(&self, path: &Path) -> Fact {
        let (start, rest) = match (&path.root, path.steps.as_slice()) {
            (Root::Input, [Step::Input(index), rest @ ..]) => (self.inputs[*index].clone(), rest),
            (Root::Row, [Step::Slot(Slot::Field(id)), rest @ ..]) => (self.row[id.0].clone(), rest),
            // Only the presence of a key is known. About other rows, only their declaration is known.
            _ => return unknown(path_field(self.system, self.command, None, path)),
        };
        let mut fact = start;
        let first = path.steps.len() - rest.len();
        for (position, step) in path.steps.iter().enumerate().skip(first) {
            let outer = fact.presence;
            fact = if let (Known::Record(fields), Step::Field(index)) = (&fact.value, step) {
                fields[*index].clone()
            } else {
                let inner = Path { root: path.root.clone(), steps: path.steps[..=position].to_vec() };
                unknown(path_field(self.system, self.command, None, &inner))
            };
            if outer != Presence::Present {
                fact.presence = if outer == Presence::Absent { outer } else { weaken(fact.presence) };
            }
        }
        fact
    }

    /// Assumes that the value is present and in `known`.
    fn narrow(mut self, path: &Path, known: &Known) -> Option<Self> {
        let (system, command) = (self.system, self.command);
        match self.reach(path, system, command) {
            Reached::Fact(fact) if fact.presence == Presence::Absent => return None,
            Reached::Fact(fact) => fact.value = meet(&fact.value, known)?,
            Reached::Untracked => {}
            Reached::Absent => return None,
        }
        Some(self)
    }

    /// Assumes that the value is present, or absent.
    fn presence(mut self, path: &Path, some: bool) -> Option<Self> {
        let (system, command) = (self.system, self.command);
        let impossible = if some { Presence::Absent } else { Presence::Present };
        match self.reach(path, system, command) {
            Reached::Fact(fact) if fact.presence == impossible => return None,
            Reached::Fact(fact) if some => fact.presence = Presence::Present,
            Reached::Fact(fact) => *fact = absent(),
            Reached::Untracked => {}
            Reached::Absent => return None,
        }
        Some(self)
    }

    /// Finds the fact at the end of a path. Records on the way are expanded field by field.
    fn reach(&mut self, path: &Path, system: &'s System, command: &'s Command) -> Reached<'_> {
        let (mut fact, rest) = match (&path.root, path.steps.as_slice()) {
            (Root::Input, [Step::Input(index), rest @ ..]) => (&mut self.inputs[*index], rest),
            (Root::Row, [Step::Slot(Slot::Field(id)), rest @ ..]) => (&mut self.row[id.0], rest),
            _ => return Reached::Untracked,
        };
        let start = path.steps.len() - rest.len();
        for (offset, step) in rest.iter().enumerate() {
            if fact.presence == Presence::Absent {
                return Reached::Absent;
            }
            let Step::Field(index) = step else { return Reached::Untracked };
            if !matches!(fact.value, Known::Record(_)) {
                let outer = Path { root: path.root.clone(), steps: path.steps[..start + offset].to_vec() };
                fact.value = record_of_unknowns(system, &path_field(system, command, None, &outer).ty);
            }
            let Known::Record(fields) = &mut fact.value else { return Reached::Untracked };
            fact = &mut fields[*index];
        }
        Reached::Fact(fact)
    }
}

/// The result of following a path.
enum Reached<'e> {
    Fact(&'e mut Fact),
    /// The analysis keeps no facts about this value.
    Untracked,
    /// A value on the path is absent, so the path cannot be read.
    Absent,
}

fn weaken(presence: Presence) -> Presence {
    if presence == Presence::Absent { presence } else { Presence::Either }
}

/// A record without any facts, expanded field by field.
fn record_of_unknowns(system: &System, ty: &Type) -> Known {
    let Type::Named(id) = system.underlying_type(ty) else { return Known::Any };
    match &system.type_def(*id).kind {
        TypeKind::Record(fields) => Known::Record(fields.iter().map(unknown).collect()),
        _ => Known::Any,
    }
}

/// The declared field at the end of a path. `bound` is the entity of a bound row.
pub(in crate::analysis) fn path_field<'s>(
    system: &'s System,
    command: &'s Command,
    bound: Option<EntityId>,
    path: &Path,
) -> &'s Field {
    let entity = match &path.root {
        Root::Other(lookup) => system.entity(lookup.entity),
        Root::Key(entity, _) => system.entity(*entity),
        Root::Bound(_) => system.entity(bound.unwrap_or(command.entity)),
        _ => system.entity(command.entity),
    };
    let (first, rest) = path.steps.split_first().expect("a path is never empty");
    let mut field = match first {
        Step::Input(index) => &command.inputs[*index],
        Step::Slot(Slot::Field(id)) => entity.field(*id),
        _ => &entity.key,
    };
    for step in rest {
        let (Step::Field(index), Type::Named(id)) = (step, system.underlying_type(&field.ty)) else { break };
        let TypeKind::Record(fields) = &system.type_def(*id).kind else { break };
        field = &fields[*index];
    }
    field
}

/// The intersection of two facts. `None` if it is empty.
fn meet(a: &Known, b: &Known) -> Option<Known> {
    Some(match (a, b) {
        (Known::Any, other) | (other, Known::Any) => other.clone(),
        (Known::Bool(a), Known::Bool(b)) if a != b => return None,
        (Known::Enum(a), Known::Enum(b)) => {
            let both = a & b;
            if both.is_empty() {
                return None;
            }
            Known::Enum(both)
        }
        (Known::Int(a), Known::Int(b)) => {
            let both = a.intersection(b);
            if both.is_empty() {
                return None;
            }
            Known::Int(both)
        }
        (same, _) => same.clone(),
    })
}

/// The facts that hold in both of two cases.
fn join<'s>(a: Option<AbstractState<'s>>, b: Option<AbstractState<'s>>) -> Option<AbstractState<'s>> {
    match (a, b) {
        (None, other) | (other, None) => other,
        (Some(mut a), Some(b)) => {
            super::transfer::join_all(&mut a.row, &b.row);
            super::transfer::join_all(&mut a.inputs, &b.inputs);
            Some(a)
        }
    }
}
