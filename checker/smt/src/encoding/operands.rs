//! Encodes the operands of conditions as integer terms: literals, arithmetic, and paths such as `self.total`.
//!
//! The places of the fields of a record follow its own. A [`TermScope`] has the keys of the rows at which a path can
//! start. A *built key* is a record that a condition writes out in order to look up a row.

#![deny(clippy::wildcard_enum_match_arm)]

use super::formula::{Moment, PlaceTerms, TermScope};
use super::instants::instant;
use super::list_conditions::ListCondition;
use super::lists::ListTerm;
use super::products::{declare_products, product};
use super::record_elements::field_of;
use super::records::{Component, components, if_absent};
use super::signature::RowFunction;
use super::sums::Summation;
use super::translator::Translator;
use super::tuples::key_from;
use super::wrapping::{declare_wrapping, wrapped, wraps_at_most_once};
use super::{FALSE, TRUE, and, has_value, integer};
use selvedge_spec::ir::BitOperation;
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
struct RootRow {
    entity: EntityId,
    key: String,
    /// The world in which it is read.
    moment: Moment,
}

impl Translator<'_, '_> {
    /// Returns the term for a number. A condition without quantifiers counts as 0 or 1.
    pub(super) fn number(&mut self, number: &Expr, scope: &TermScope) -> String {
        #[expect(clippy::wildcard_enum_match_arm, reason = "`operand` matches all others in full")]
        match number {
            Expr::Is(..) | Expr::Compare(..) | Expr::All(_) => {
                format!("(ite {} 1 0)", self.condition(number, true, scope))
            }
            _ => self.operand(number, scope),
        }
    }

    pub(super) fn operand(&mut self, operand: &Expr, scope: &TermScope) -> String {
        match operand {
            Expr::Literal(literal) => self.text.literal(&literal.into()),
            Expr::Path(path) => self.scalar(path, scope),
            Expr::Convert(_, inner) => self.operand(inner, scope),
            Expr::Time(time) if self.worlds.signature.has_clock => instant(self, time, scope),
            Expr::Time(_) => self.gaps.unsupported_term("time"),
            // For two `u32`, `(a + b) % 4294967296` is `a + b` or 4294967296 less. Z3 finds that easier than `mod`.
            Expr::Arithmetic(Arithmetic::Rem, dividend, modulus)
                if wraps_at_most_once(self.places, dividend, modulus, scope) =>
            {
                declare_wrapping(self.text);
                wrapped(&self.operand(dividend, scope), &self.operand(modulus, scope))
            }
            Expr::Arithmetic(Arithmetic::Mul, left, right) if !is_literal(left) && !is_literal(right) => {
                declare_products(self.text, &self.worlds.domain);
                product(&self.operand(left, scope), &self.operand(right, scope))
            }
            Expr::Arithmetic(operator, left, right) => {
                let left = self.operand(left, scope);
                let right = self.operand(right, scope);
                computed(*operator, &left, &right)
            }
            Expr::Position(depth) => {
                scope.positions[*depth].clone().unwrap_or_else(|| self.gaps.unsupported_term("indices into lists"))
            }
            Expr::Count(rows) => Summation { rows, summand: None }.total(self, scope),
            Expr::Sum(path, rows) => Summation { rows, summand: Some(path) }.total(self, scope),
            Expr::Elements(elements) if elements.is_number() => ListCondition { elements, scope }.count_or_sum(self),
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
            | Expr::Record(..) => self.gaps.unsupported_term("conditions as operands"),
        }
    }

    /// Returns the term for the value at the end of a path. A record is unsupported: it is no single integer.
    pub(super) fn scalar(&mut self, path: &Path, scope: &TermScope) -> String {
        if self.record_at(path, scope).is_some() {
            return self.gaps.unsupported_term("records as operands");
        }
        self.value_at(path, scope)
    }

    /// Returns the term for the value at the end of a path. It is arbitrary if the value is absent.
    pub(super) fn value_at(&mut self, path: &Path, scope: &TermScope) -> String {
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
                let (is_present, value) = self.worlds.input(place);
                PlaceTerms { is_present, value }
            }
            (root, Some(place)) => {
                let RootRow { entity, key, moment } = self.name_row(root, scope);
                PlaceTerms {
                    is_present: self.worlds.read(entity, RowFunction::Has(place), &key, moment),
                    value: self.worlds.read(entity, RowFunction::At(place), &key, moment),
                }
            }
        }
    }

    /// Applies a function to the row at which a path starts.
    pub(super) fn at_root(&mut self, root: &Root, function: RowFunction, scope: &TermScope) -> String {
        let RootRow { entity, key, moment } = self.name_row(root, scope);
        self.worlds.read(entity, function, &key, moment)
    }

    /// Returns the row at a root, and names its key.
    fn name_row(&mut self, root: &Root, scope: &TermScope) -> RootRow {
        let entity = scope.roots.entity_of(root);
        let key = match root {
            Root::Basis if self.worlds.has_basis => {
                return RootRow { entity, key: scope.key.clone(), moment: Moment::Issued };
            }
            Root::Basis => self.gaps.unsupported_term("`basis`"),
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

    /// Returns the list at the end of a path.
    pub(super) fn list_at(&mut self, path: &Path, scope: &TermScope) -> ListTerm {
        self.list_within(path, FieldOffset::WHOLE, scope)
    }

    /// Returns the list in a field of the record at the end of a path. If the script does not encode the contents of
    /// lists, the result is a placeholder, and the script is marked as meaningless.
    pub(super) fn list_within(&mut self, path: &Path, field: FieldOffset, scope: &TermScope) -> ListTerm {
        let place = field.within(self.places.of_path(path, &scope.roots).expect("a list is no state"));
        if !self.worlds.signature.has_lists {
            // A command or a rule that looks into a list sets `has_lists`. So only a lemma, an invariant that the user
            // states to help proofs, can get here.
            self.gaps.mark_unsupported("a list that no command and no rule looks into");
        }
        if path.root == Root::Input {
            return self.worlds.input_list(place);
        }
        let RootRow { entity, key, moment } = self.name_row(&path.root, scope);
        self.worlds.stored_list(entity, place, &key, moment)
    }

    /// Returns the key of an entity at the end of a path.
    pub(super) fn key_at(&mut self, entity: EntityId, path: &Path, scope: &TermScope) -> String {
        // The element of a list is one number, whatever its type, so it cannot be a key with several components.
        if self.places.is_record(self.places.key(entity)) && self.record_at(path, scope).is_none() {
            return self.gaps.unsupported_term("lists of keys that are records");
        }

        let components = self.components_at(path, scope);
        key_from(self.places, entity, &components)
    }

    /// Returns the terms for the place `wanted` of a built key. `part` is the piece of that key which stands at
    /// `part_place`, and contains `wanted`.
    ///
    /// To find `day` in `{ room: 7, slot: { day: input.day } }`, `part` is first the whole key, then
    /// `{ day: input.day }`, and then `input.day`. In `{ room: 7, slot: input.slot }`, the search ends at `input.slot`,
    /// and reads `day` within that record.
    fn in_built_key(&mut self, part_place: PlaceId, part: &Expr, wanted: PlaceId, scope: &TermScope) -> PlaceTerms {
        let places = self.places;
        #[expect(clippy::wildcard_enum_match_arm, reason = "`operand` matches all others in full")]
        match part {
            Expr::Record(_, fields) => {
                let field_places = (0..fields.len()).map(|index| places.record_field(part_place, index));
                let enclosing = field_places.zip(fields).find(|(place, _)| places.with_fields(*place).contains(wanted));
                match enclosing {
                    Some((field_place, Some(field))) => self.in_built_key(field_place, field, wanted, scope),
                    // The key leaves that optional field out.
                    Some((_, None)) => {
                        PlaceTerms { is_present: FALSE.to_owned(), value: if_absent(places, Component::Value(wanted)) }
                    }
                    // The record itself is wanted. Its value is never compared, only those of its fields.
                    None => PlaceTerms::present(integer(0)),
                }
            }
            Expr::Path(path) => {
                if places.is_record(part_place) && self.record_at(path, scope).is_none() {
                    // The record is an element of a list, so its fields have no places.
                    PlaceTerms::present(self.gaps.unsupported_term("lists of keys that are records"))
                } else if wanted == part_place {
                    // The static analysis has proved that the path leads to a value.
                    PlaceTerms::present(self.value_at(path, scope))
                } else {
                    self.terms_within(path, FieldOffset::of(wanted, part_place), scope)
                }
            }
            value => PlaceTerms::present(self.operand(value, scope)),
        }
    }

    /// States that the values at the ends of two paths are equal, or that they differ if `expected` is false. They can
    /// be records.
    pub(super) fn are_equal(&mut self, paths: [(&Path, &TermScope); 2], expected: bool) -> String {
        let [left, right] = paths.map(|(path, scope)| self.components_at(path, scope));
        let equations: Vec<_> = left.iter().zip(&right).map(|(left, right)| format!("(= {left} {right})")).collect();
        has_value(and(&equations), expected)
    }

    /// Returns the place at which a path ends, if it has a record.
    pub(super) fn record_at(&self, path: &Path, scope: &TermScope) -> Option<PlaceId> {
        if matches!(path.root, Root::Element(_)) {
            return None;
        }
        self.places.of_path(path, &scope.roots).filter(|place| self.places.is_record(*place))
    }

    /// Lists the terms for the components of the value at the end of a path.
    fn components_at(&mut self, path: &Path, scope: &TermScope) -> Vec<String> {
        let Some(whole) = self.record_at(path, scope) else {
            return vec![self.value_at(path, scope)];
        };

        let mut terms = Vec::new();
        for component in components(self.places, whole) {
            let (Component::Presence(place) | Component::Value(place)) = component;
            let is_present = self.is_present_in_record(path, whole, place, scope);
            let if_present = match component {
                Component::Presence(_) => integer(1),
                Component::Value(_) => self.terms_within(path, FieldOffset::of(place, whole), scope).value,
            };
            if is_present == TRUE {
                terms.push(if_present);
            } else {
                terms.push(format!("(ite {is_present} {if_present} {})", if_absent(self.places, component)));
            }
        }
        terms
    }

    /// States that a field of the record at the end of a path is present, and so is each record between the two.
    fn is_present_in_record(&mut self, path: &Path, record: PlaceId, field: PlaceId, scope: &TermScope) -> String {
        let places = self.places;
        let outwards = std::iter::successors(Some(field), |inner| places.all[*inner].parent);
        let mut tests = Vec::new();
        for place in outwards.take_while(|place| *place != record) {
            tests.push(self.terms_within(path, FieldOffset::of(place, record), scope).is_present);
        }
        and(&tests)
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
        Arithmetic::Bits(operation, width) => {
            let common = (0..width)
                .map(|bit| 1_u64 << bit)
                .map(|unit| format!(" (ite (= 1 (mod (div a {unit}) 2) (mod (div b {unit}) 2)) {unit} 0)"));
            let result = match operation {
                BitOperation::And => "c",
                BitOperation::Or => "(- (+ a b) c)",
                BitOperation::Xor => "(- (+ a b) c c)",
            };
            let [left, right] = [left, right].map(|operand| format!("(mod {operand} {})", 1_u128 << width));
            // The limits change no value. Without them, the solver would have to try the bits to find them.
            let common = format!("(let ((c (+ 0{}))) (ite (< a c) a (ite (< b c) b c)))", common.collect::<String>());
            format!("(let ((a {left}) (b {right})) (let ((c {common})) {result}))")
        }
    }
}
