//! The range of a number under the conditions so far, as far as an index, a shift or a cast needs it.

use super::LocalScope;
use super::numbers::{Number, Unit};
use crate::analysis::Range;
use crate::analysis::overflow::Relations;
use crate::ir::Expr;
use crate::ir::{Field, Path, Root, Slot, Step, Type};
use crate::storage::record_fields;

impl LocalScope<'_> {
    /// The values that a number can have here. Where the conditions contradict each other, that is the one nearest to 0.
    pub(super) fn range_here(&self, number: &Number) -> Range {
        if number.range.low == number.range.high {
            return number.range;
        }
        let found = self.range_of(&number.expr).map(|range| range.within(number.range));
        found.filter(|it| it.low <= it.high).unwrap_or(Range::only(0.clamp(number.range.low, number.range.high)))
    }

    /// The values that an expression can have here; `None` where the conditions contradict each other.
    pub(super) fn range_of(&self, number: &Expr) -> Option<Range> {
        self.relations(&|path| self.type_at(path)).map(|known| known.range(number))
    }

    /// Returns true if the conditions so far contradict each other.
    pub(super) fn is_excluded(&self) -> bool {
        self.relations(&|path| self.type_at(path)).is_none()
    }

    /// The values of the type of a number; its own if it has none.
    pub(super) fn range_of_unit(&self, number: &Number) -> Range {
        if let Unit::Of(ty) = &number.unit { Range::of_type(self.system, ty) } else { number.range }
    }

    fn relations<'r>(&'r self, type_at: &'r dyn Fn(&Path) -> Option<&'r Type>) -> Option<Relations<'r>> {
        let learned = self.known.relations().get_or_init(|| {
            // What one condition establishes decides parts of the others, so all are read twice.
            let mut premises = self.known.premises().chain(self.known.conclusions()).chain(self.known.premises());
            let nothing = Relations::anywhere(self.system, type_at, Vec::new());
            premises
                .try_fold(nothing, |known, (condition, holds)| known.learn(condition, holds))
                .map(Relations::into_linear)
        });
        Some(Relations::anywhere(self.system, type_at, learned.clone()?))
    }

    /// The type at a path; `None` if it starts at something that is bound further inside.
    fn type_at(&self, path: &Path) -> Option<&Type> {
        let entity = || match &path.root {
            Root::Bound(depth) => self.bound.get(*depth).map(|(_, entity)| *entity),
            Root::Other(lookup) => Some(lookup.entity),
            Root::Key(entity, _) => Some(*entity),
            Root::Row => self.row,
            Root::Before | Root::After | Root::Basis => self.step,
            Root::Input | Root::Element(_) => None,
        };
        let first: &Field = match (&path.root, path.steps[0]) {
            (Root::Element(depth), _) => self.elements.get(*depth)?,
            (_, Step::Input(index)) => &self.inputs?.fields[index],
            (_, Step::Slot(Slot::Field(id))) => self.system.entity(entity()?).field(id),
            (_, Step::Slot(Slot::Key)) => &self.system.entity(entity()?).key,
            _ => return None,
        };
        path.steps[1..].iter().try_fold(&first.ty, |ty, step| match step {
            Step::Field(index) => Some(&record_fields(self.system, ty).get(*index)?.ty),
            _ => None,
        })
    }
}
