//! Finds the parts that give a condition its value.
//!
//! One false part decides `a && b`, and one row decides a false `all`. A true `a && b` needs both parts. The search
//! ends at an *atom*: a part that no smaller one explains, such as a comparison, or an `all` that is true.
//!
//! The logic has three values, because an atom may read something that is unknown, such as the input of a command that
//! nobody has sent. `self.open && input.n > 0` is false for every input if `self.open` is false.

use selvedge_spec::interpret::{Row, Scope, World};
use selvedge_spec::ir::{EntityId, Expr, Root, Step};

/// The part of a scope that cannot be read.
#[derive(Clone, Copy)]
pub(super) enum Unknown {
    Nothing,
    /// The inputs of the command, except the one with this index.
    InputsExcept(Option<usize>),
    Basis,
}

impl Unknown {
    pub(super) fn is_read_by(self, expr: &Expr) -> bool {
        match self {
            Self::Nothing => false,
            Self::Basis => expr.reads_basis(),
            Self::InputsExcept(known) => {
                let mut is_read = false;
                expr.visit_paths(&mut |path| {
                    is_read |= path.root == Root::Input && path.steps.first().copied() != known.map(Step::Input);
                });
                is_read
            }
        }
    }
}

/// A row that a quantifier has bound.
pub(super) type BoundRow<'a> = (EntityId, &'a Row);

/// A part of a condition that is not divided further.
#[derive(Clone)]
pub(super) struct Atom<'a> {
    pub(super) condition: &'a Expr,
    /// `None` if it is unknown.
    pub(super) value: Option<bool>,
    /// The rows of the quantifiers around it, outermost first.
    pub(super) bound: Vec<BoundRow<'a>>,
}

/// The value of a condition, with the atoms from which it follows. If it is unknown, they are the unknown ones.
pub(super) struct Decision<'a> {
    pub(super) value: Option<bool>,
    pub(super) atoms: Vec<Atom<'a>>,
}

impl<'a> Decision<'a> {
    fn of_atom(condition: &'a Expr, value: Option<bool>, bound: &[BoundRow<'a>]) -> Self {
        Self { value, atoms: vec![Atom { condition, value, bound: bound.to_vec() }] }
    }

    fn negated(self) -> Self {
        Self { value: self.value.map(|value| !value), ..self }
    }

    /// Joins the parts of a chain that one part with the value `decisive` decides: false for `&&`, and true for `||`.
    fn of_chain(parts: impl Iterator<Item = Self>, decisive: bool) -> Self {
        let mut neutral = Self { value: Some(!decisive), atoms: Vec::new() };
        let mut unknown = None;
        for part in parts {
            match part.value {
                Some(value) if value == decisive => return part,
                Some(_) => neutral.atoms.extend(part.atoms),
                None => unknown.get_or_insert(Self { value: None, atoms: Vec::new() }).atoms.extend(part.atoms),
            }
        }
        unknown.unwrap_or(neutral)
    }
}

/// Everything that a condition can read.
pub(super) struct Situation<'a> {
    pub(super) world: &'a World,
    /// A scope in that world, without bound rows.
    pub(super) scope: Scope<'a>,
    pub(super) unknown: Unknown,
}

impl<'a> Situation<'a> {
    pub(super) fn scope_with(&self, bound: &[BoundRow<'a>]) -> Scope<'a> {
        bound.iter().fold(self.scope.clone(), |scope, (entity, row)| scope.with_bound_row(*entity, row))
    }

    /// Evaluates a condition within the quantifiers that have bound these rows.
    pub(super) fn decide(&self, condition: &'a Expr, bound: &[BoundRow<'a>]) -> Decision<'a> {
        let decide = |part| self.decide(part, bound);
        match condition {
            _ if condition.as_record_comparison().is_some() => self.atom(condition, bound),
            // A constant explains nothing.
            Expr::Literal(_) => Decision { atoms: Vec::new(), ..self.atom(condition, bound) },
            Expr::Not(inner) => decide(inner).negated(),
            Expr::All(parts) => Decision::of_chain(parts.iter().map(decide), false),
            Expr::Any(parts) => Decision::of_chain(parts.iter().map(decide), true),
            Expr::Implies(premise, conclusion) => {
                Decision::of_chain([decide(premise).negated(), decide(conclusion)].into_iter(), true)
            }
            Expr::Quantified { all, entity, body } => {
                let rows = self.world.rows(*entity).map(|row| self.decide(body, &[bound, &[(*entity, row)]].concat()));
                let over_rows = Decision::of_chain(rows, !*all);
                if over_rows.value == Some(!*all) {
                    return over_rows;
                }
                Decision::of_atom(condition, over_rows.value, bound)
            }
            _ => self.atom(condition, bound),
        }
    }

    fn atom(&self, condition: &'a Expr, bound: &[BoundRow<'a>]) -> Decision<'a> {
        let value =
            if self.unknown.is_read_by(condition) { None } else { self.scope_with(bound).holds(condition).ok() };
        Decision::of_atom(condition, value, bound)
    }
}
