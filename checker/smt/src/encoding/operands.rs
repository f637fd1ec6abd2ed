//! Encodes the operands of conditions as integer terms: literals, arithmetic, and paths such as `self.total`.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. The places of these fields
//! follow that of their record. A [`TermScope`] has the keys of the rows at which a path can start.

#![deny(clippy::wildcard_enum_match_arm)]

use super::formula::{Moment, PlaceTerms, TermScope};
use super::record_elements::field_of;
use super::script::{RowFunction, SmtScript};
use selvedge_spec::ir::{Arithmetic, EntityId, Expr, Path, Root, Step};
use selvedge_spec::places::PlaceId;

/// The position of a field within a record, at any depth. It is the same in all records of one type, so it leads from a
/// field of `self.address` to the same field of `input.address`.
#[derive(Clone, Copy)]
pub(super) struct FieldOffset(usize);

impl FieldOffset {
    /// The value itself, which need not be a record.
    pub(super) const WHOLE: Self = Self(0);

    pub(super) fn of(field: PlaceId, record: PlaceId) -> Self {
        Self(field.offset_from(record))
    }

    pub(super) fn within(self, record: PlaceId) -> PlaceId {
        record.plus(self.0)
    }
}

/// The row that the root of a path names.
pub(super) struct RootRow {
    pub(super) entity: EntityId,
    pub(super) key: String,
    /// The world in which it is read.
    pub(super) moment: Moment,
}

impl SmtScript<'_> {
    pub(crate) fn operand(&mut self, operand: &Expr, scope: &TermScope) -> String {
        match operand {
            Expr::Literal(literal) => self.literal(&literal.into()),
            Expr::Path(path) => self.scalar(path, scope),
            Expr::Convert(_, inner) => self.operand(inner, scope),
            Expr::Time(time) if self.has_clock => self.instant(time, scope),
            Expr::Time(_) => self.unsupported_term("time"),
            // For two `u32`, `(a + b) % 4294967296` is `a + b` or 4294967296 less. Z3 finds that easier than `mod`.
            Expr::Arithmetic(Arithmetic::Rem, dividend, modulus)
                if self.wraps_at_most_once(dividend, modulus, scope) =>
            {
                self.wrapped(dividend, modulus, scope)
            }
            Expr::Arithmetic(Arithmetic::Mul, left, right) if !is_literal(left) && !is_literal(right) => {
                self.product(left, right, scope)
            }
            Expr::Arithmetic(operator, left, right) => {
                let left = self.operand(left, scope);
                let right = self.operand(right, scope);
                computed(*operator, &left, &right)
            }
            Expr::Count(rows) => self.sum(None, rows, scope),
            Expr::Sum(path, rows) => self.sum(Some(path), rows, scope),
            Expr::Elements(elements) if elements.is_number() => self.count_or_sum_of_elements(elements, scope),
            Expr::Compare(..)
            | Expr::Is(..)
            | Expr::In(..)
            | Expr::Exists(..)
            | Expr::Gone
            | Expr::Not(_)
            | Expr::All(_)
            | Expr::Any(_)
            | Expr::Implies(..)
            | Expr::Quantified { .. }
            | Expr::Unique(..)
            | Expr::Elements(_)
            | Expr::Record(..) => self.unsupported_term("conditions as operands"),
        }
    }

    /// Returns the term for the value at the end of a path. A record is unsupported: it is no single integer.
    pub(crate) fn scalar(&mut self, path: &Path, scope: &TermScope) -> String {
        if self.record_at(path, scope).is_some() {
            return self.unsupported_term("records as operands");
        }
        self.value_at(path, scope)
    }

    /// Returns the term for the value at the end of a path. It is arbitrary if the value is absent.
    pub(crate) fn value_at(&mut self, path: &Path, scope: &TermScope) -> String {
        self.terms_at(path, scope).value
    }

    /// Returns the presence and the value at the end of a path.
    pub(super) fn terms_at(&mut self, path: &Path, scope: &TermScope) -> PlaceTerms {
        self.terms_within(path, FieldOffset::WHOLE, scope)
    }

    /// Returns the presence and the value of a field of the record at the end of a path.
    pub(super) fn terms_within(&mut self, path: &Path, field: FieldOffset, scope: &TermScope) -> PlaceTerms {
        if let Root::Element(depth) = path.root {
            return PlaceTerms::present(part_of_element(&scope.elements[depth], &path.steps));
        }

        let place = self.places.of_path(path, &scope.roots).map(|record| field.within(record));
        match (&path.root, place) {
            // The key in `Booking[{ room: 7, day: input.day }]`.
            (Root::Key(entity, key), Some(place)) if path.built_key().is_some() => {
                self.in_built_key(self.places.key(*entity), key, place, scope)
            }
            // The key in `Room[7]`.
            (Root::Key(_, key), _) => PlaceTerms::present(self.operand(key, scope)),
            // The state of a row has no place.
            (root, None) => PlaceTerms::present(self.at_root(root, RowFunction::State, scope)),
            (Root::Input, Some(place)) => {
                let (is_present, value) = self.input(place);
                PlaceTerms { is_present, value }
            }
            (root, Some(place)) => {
                let RootRow { entity, key, moment } = self.name_row(root, scope);
                PlaceTerms {
                    is_present: self.read(entity, RowFunction::Has(place), &key, moment),
                    value: self.read(entity, RowFunction::At(place), &key, moment),
                }
            }
        }
    }

    /// Applies a function to the row at which a path starts.
    pub(super) fn at_root(&mut self, root: &Root, function: RowFunction, scope: &TermScope) -> String {
        let RootRow { entity, key, moment } = self.name_row(root, scope);
        self.read(entity, function, &key, moment)
    }

    /// Returns the row at a root, and *names* its key: it adds the key to the list of those that the script speaks
    /// about. Quantifiers and sums have a separate case for each named key.
    pub(super) fn name_row(&mut self, root: &Root, scope: &TermScope) -> RootRow {
        let entity = scope.roots.entity_of(root);
        let key = match root {
            Root::Basis if self.has_basis => return RootRow { entity, key: scope.key.clone(), moment: Moment::Issued },
            Root::Basis => self.unsupported_term("`basis`"),
            Root::Bound(depth) => scope.keys[*depth].clone(),
            Root::Other(lookup) => self.key_at(entity, &lookup.key, scope),
            // An input and a written key are no rows, so `terms_within` reads their values without this function.
            Root::Row | Root::Before | Root::After | Root::Input | Root::Key(..) => scope.key.clone(),
            Root::Element(_) => unreachable!("an element is no row"),
        };
        self.name_key(entity, &key);

        let moment = if *root == Root::Before { Moment::Before } else { scope.moment_of(entity, &key) };
        RootRow { entity, key, moment }
    }
}

fn is_literal(operand: &Expr) -> bool {
    matches!(operand, Expr::Literal(_))
}

/// Returns the term for `e` or `e.size` in `all e in self.jobs: ...`. An element is one integer, and has no place.
fn part_of_element(element: &str, steps: &[Step]) -> String {
    if let [_element, Step::Field(index)] = steps { field_of(element, *index) } else { element.to_owned() }
}

/// Applies an operator to two terms.
pub(super) fn computed(operator: Arithmetic, left: &str, right: &str) -> String {
    match operator {
        Arithmetic::Min => format!("(let ((a {left}) (b {right})) (ite (< a b) a b))"),
        Arithmetic::Max => format!("(let ((a {left}) (b {right})) (ite (> a b) a b))"),
        // Divisors are positive, and for those SMT-LIB rounds down as the interpreter does.
        Arithmetic::Div => format!("(div {left} {right})"),
        Arithmetic::Rem => format!("(mod {left} {right})"),
        Arithmetic::Add | Arithmetic::Sub | Arithmetic::Mul => format!("({} {left} {right})", operator.symbol()),
    }
}
