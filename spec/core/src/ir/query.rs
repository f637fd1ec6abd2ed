//! Queries: views that are read in pages.

use super::{Comparison, Entity, Expr, Field, Path, Root, Slot, Step, System, Type, TypeKind, View};

/// The most single values in one record that selects or sorts. Nesting can double them at each level.
const MAX_LEAVES: usize = 64;

/// The parameters and the order of a view that is read in pages.
#[derive(Clone, Debug)]
pub struct Query {
    /// The parameters, which conditions read as `input`. The tenant is among them if the rows belong to tenants.
    pub parameters: Vec<Field>,
    /// The whole condition after `rows when`. The analysis splits it into [`View::filter`](super::View::filter) and
    /// the selectors. The interpreter reads only this, so a wrong split shows as a difference.
    pub condition: Option<Expr>,
    /// The index of the parameter that is the tenant of the rows, if they belong to tenants.
    pub tenant: Option<usize>,
    /// The comparisons with parameters, including that with the tenant. One whose parameter is absent always holds.
    pub selectors: Vec<Selector>,
    /// The order. It includes all parts of the key, so no two rows are equal in it.
    pub order: Vec<SortKey>,
    /// The parts of the condition that no index serves, such as those on other rows. They are in neither the filter
    /// nor the selectors, and are tested after both.
    pub related: Option<Expr>,
}

/// The comparison of a single value of a row with one of the parameters. It is false if the row lacks the value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Selector {
    /// The left operand, which starts at [`Root::Row`](super::Root::Row).
    pub column: Path,
    /// The operator. Never `!=`.
    pub comparison: Comparison,
    /// The right operand, which starts at [`Root::Input`](super::Root::Input).
    pub parameter: Path,
}

/// A single value by which rows are sorted. Every row of the view has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SortKey {
    /// The value, which starts at [`Root::Row`](super::Root::Row). It can be the state.
    pub column: Path,
    /// True if greater values come first.
    pub is_descending: bool,
}

impl View {
    /// The part of the condition of a query that no index serves.
    #[must_use]
    pub fn related(&self) -> Option<&Expr> {
        self.query.as_ref()?.related.as_ref()
    }
}

impl Query {
    /// Returns true if the parameter of a selector can be absent.
    #[must_use]
    pub fn is_optional(&self, selector: &Selector) -> bool {
        matches!(selector.parameter.steps[0], Step::Input(index) if self.parameters[index].optional)
    }
}

impl Path {
    /// The path with more steps at its end.
    #[must_use]
    pub fn extended(&self, steps: &[Step]) -> Self {
        Self { root: self.root.clone(), steps: [&self.steps, steps].concat() }
    }
}

impl System {
    /// The fields along a path from a row of this entity, from one that is looked up, or from these inputs. None
    /// lead to the state.
    #[must_use]
    pub fn fields_along<'a>(&'a self, entity: &'a Entity, inputs: &'a [Field], path: &Path) -> Vec<&'a Field> {
        let entity = if let Root::Other(lookup) = &path.root { self.entity(lookup.entity) } else { entity };
        let mut fields: Vec<&Field> = Vec::new();
        for step in &path.steps {
            fields.extend(match (*step, fields.last().and_then(|field| self.underlying_kind(&field.ty))) {
                (Step::Slot(Slot::Key), _) => Some(&entity.key),
                (Step::Slot(Slot::Field(id)), _) => Some(entity.field(id)),
                (Step::Input(index), _) => inputs.get(index),
                (Step::Field(index), Some(TypeKind::Record(inner))) => inner.get(index),
                (Step::Slot(Slot::State) | Step::Field(_) | Step::Element, _) => None,
            });
        }
        fields
    }

    /// The steps to the single values of a type, in declared order. `None` if it has too many, or contains an optional
    /// field, a list, an array, an enum with data or JSON.
    #[doc(hidden)]
    #[must_use]
    pub fn leaves(&self, ty: &Type) -> Option<Vec<Vec<Step>>> {
        let (mut leaves, mut open) = (Vec::new(), vec![(Vec::new(), ty)]);
        for _ in 0..2 * MAX_LEAVES {
            let Some((steps, ty)) = open.pop() else { return (leaves.len() <= MAX_LEAVES).then_some(leaves) };
            match (self.underlying_type(ty), self.underlying_kind(ty)) {
                _ if self.is_composite(ty) => return None,
                (_, Some(TypeKind::Record(fields))) if fields.iter().all(|field| !field.optional) => {
                    let inner = fields.iter().enumerate().rev();
                    open.extend(inner.map(|(index, it)| ([&steps[..], &[Step::Field(index)]].concat(), &it.ty)));
                }
                (Type::Bool | Type::Int | Type::String | Type::Timestamp, _) | (_, Some(TypeKind::Enum(_))) => {
                    leaves.push(steps);
                }
                _ => return None,
            }
        }
        None
    }
}
