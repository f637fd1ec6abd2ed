//! Ground terms: expressions over the contents of identities, without inputs and quantifiers.
//!
//! An *identity* is an entity with a key, such as `Seat[1]`. Its *content* in a world is its row, if there is one, and
//! the commands in flight to it.
//!
//! Terms are hash-consed, so equal terms have equal numbers. A term is evaluated one identity at a time: substituting
//! a content gives the *residual* term, which reads only the other identities.
//!
//! For example, take `a.stock + b.stock > 3`. A content of `a` with the stock 1 leaves the residual `1 + b.stock > 3`,
//! whatever its other fields are. A content of `b` with the stock 5 then leaves [`GroundTerm::TRUE`].

use crate::search::related_rows::identities::{Identities, Identity};
use crate::search::related_rows::projections::{Columns, Projections};
use crate::support::fast_map::{Map, hash};
use hashbrown::HashTable;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Arithmetic, Comparison, ListEdit, Slot};
use std::borrow::Cow;

/// The number of a term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct GroundTerm(u32);

impl GroundTerm {
    pub(super) const FALSE: Self = Self(0);
    pub(super) const TRUE: Self = Self(1);
    /// An optional value that is absent, or a column of a row that does not exist.
    pub(super) const ABSENT: Self = Self(2);
    /// The result of an evaluation that fails in the interpreter.
    pub(super) const ERROR: Self = Self(3);

    pub(super) fn truth(holds: bool) -> Self {
        if holds { Self::TRUE } else { Self::FALSE }
    }
}

/// The value of a term without operands.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Constant {
    /// Any value but an integer.
    Value(Value),
    Number(i128),
    Absent,
    Error,
}

/// The operator of a term. Unless its description says otherwise, it fails if one of its operands fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum GroundOp {
    /// The constant with this index.
    Constant(u32),
    /// The number of an identity's content.
    Content(Identity),
    /// True if the identity has a row.
    Exists(Identity),
    /// A column of the identity's row.
    Column(Identity, Slot),
    /// `&&`, with short-circuit evaluation.
    All,
    /// `||`, with short-circuit evaluation.
    Any,
    /// The second operand if the first is true, else the third. It does not evaluate the other one.
    If,
    Not,
    /// The operand. It fails if that is absent.
    Present,
    /// True unless the operand is absent.
    IsSome,
    Compare(Comparison),
    Arithmetic(Arithmetic),
    /// The sum of all present operands, or the nearest 64-bit integer.
    Sum,
    /// True if no two present operands are equal.
    Unique,
    /// A record with these fields.
    Record,
    /// The field of a record with this index.
    Field(usize),
    /// The results of all operands, whether they fail or not.
    Tuple,
    /// The results of the operands that are not absent, without their order. It does not fail.
    Multiset,
    /// A [`GroundOp::Multiset`] without duplicates.
    Set,
    /// The element that the enclosing [`GroundOp::Each`] of this depth binds.
    Element(u32),
    /// The combined results of the second operand for the elements of the first. The number is the depth.
    Each(Combiner, u32),
    /// The first operand, a list, after an edit by the second.
    Edit(ListEdit),
}

/// The way in which [`GroundOp::Each`] combines its results: as the operator of that name does, or by taking the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Combiner {
    All,
    Any,
    Sum,
    Tuple,
    First,
}

#[derive(Clone, Copy, Debug)]
struct TermData {
    operator: GroundOp,
    /// The range of the operands in [`Terms::operands`].
    start: u32,
    end: u32,
    /// The [`read_bit`] of each identity that the term reads.
    reads: u128,
    /// The columns that the term reads.
    columns: Columns,
    /// The identity that an evaluation from left to right reads first.
    first: Option<Identity>,
    may_fail: bool,
}

/// Returns the bit that stands for an identity. If there are more than 128, several share a bit.
fn read_bit(identity: Identity) -> u128 {
    1 << (identity % 128)
}

/// Expands the half of a hash that an entry stores. The table uses both the lowest and the highest bits, so it gets
/// that half twice.
#[inline]
fn table_hash(half: u32) -> u64 {
    u64::from(half) << 32 | u64::from(half)
}

/// The identity that a bound element pretends to read, so that it does not count as a constant. Its list comes first in
/// the term, so no search asks for this identity.
const ELEMENT_IDENTITY: Identity = Identity::MAX;

/// The number of residuals and projections that [`Terms`] remembers. It forgets them all when there are more.
const MAX_REMEMBERED: usize = 1 << 18;

/// All terms of a search.
#[derive(Debug, Default)]
pub(super) struct Terms {
    data: Vec<TermData>,
    operands: Vec<GroundTerm>,
    /// Each term with its hash.
    table: HashTable<(u32, GroundTerm)>,
    constants: Vec<Constant>,
    by_constant: Map<Constant, GroundTerm>,
    residuals: Map<(GroundTerm, Identity, u32), GroundTerm>,
    projections: Projections,
}

/// Converts an index. The memory limit ends a search long before it has 2^32 of anything.
#[inline]
pub(super) fn narrow(index: usize) -> u32 {
    u32::try_from(index).expect("fewer than 2^32 items")
}

impl Terms {
    pub(super) fn new() -> Self {
        let mut terms = Self::default();
        let truth = |holds| Constant::Value(Value::Bool(holds));
        let first = [truth(false), truth(true), Constant::Absent, Constant::Error].map(|value| terms.constant(value));
        assert_eq!(first, [GroundTerm::FALSE, GroundTerm::TRUE, GroundTerm::ABSENT, GroundTerm::ERROR]);
        terms.data[GroundTerm::ERROR.0 as usize].may_fail = true;
        terms
    }

    fn data(&self, term: GroundTerm) -> &TermData {
        &self.data[term.0 as usize]
    }

    pub(super) fn operator(&self, term: GroundTerm) -> GroundOp {
        self.data(term).operator
    }

    pub(super) fn operands(&self, term: GroundTerm) -> &[GroundTerm] {
        let data = self.data(term);
        &self.operands[data.start as usize..data.end as usize]
    }

    /// Returns the identity that a term reads first; `None` if the term is completely evaluated.
    pub(super) fn first_read(&self, term: GroundTerm) -> Option<Identity> {
        self.data(term).first
    }

    /// Returns false if a term evaluates to [`GroundTerm::ERROR`] in no world.
    pub(super) fn may_fail(&self, term: GroundTerm) -> bool {
        self.data(term).may_fail
    }

    pub(super) fn as_constant(&self, term: GroundTerm) -> Option<&Constant> {
        let GroundOp::Constant(index) = self.operator(term) else { return None };
        Some(&self.constants[index as usize])
    }

    fn constant(&mut self, constant: Constant) -> GroundTerm {
        if let Some(term) = self.by_constant.get(&constant) {
            return *term;
        }
        let term = self.intern(GroundOp::Constant(narrow(self.constants.len())), &[]);
        self.constants.push(constant.clone());
        self.by_constant.insert(constant, term);
        term
    }

    pub(super) fn number(&mut self, number: impl Into<i128>) -> GroundTerm {
        self.constant(Constant::Number(number.into()))
    }

    pub(super) fn value(&mut self, value: Option<Value>) -> GroundTerm {
        match value {
            None => GroundTerm::ABSENT,
            Some(Value::Int(number)) => self.number(number),
            Some(value) => self.constant(Constant::Value(value)),
        }
    }

    /// Returns the term with exactly this operator and these operands. [`Terms::apply`] simplifies it first.
    pub(super) fn intern(&mut self, operator: GroundOp, operands: &[GroundTerm]) -> GroundTerm {
        let hash = (hash((operator, operands)) >> 32) as u32;
        let is_same = |(own, term): &(u32, GroundTerm)| {
            *own == hash && self.operator(*term) == operator && self.operands(*term) == operands
        };
        if let Some((_, term)) = self.table.find(table_hash(hash), is_same) {
            return *term;
        }

        let direct_read = match operator {
            GroundOp::Content(identity) | GroundOp::Exists(identity) | GroundOp::Column(identity, _) => Some(identity),
            _ => None,
        };
        let columns = match operator {
            GroundOp::Content(identity) => Columns::content(identity),
            GroundOp::Column(identity, slot) => Columns::column(identity, slot),
            _ => Columns::default(),
        };
        let mut data = TermData {
            operator,
            start: narrow(self.operands.len()),
            end: narrow(self.operands.len() + operands.len()),
            reads: direct_read.map_or(0, read_bit),
            columns,
            first: if matches!(operator, GroundOp::Element(_)) { Some(ELEMENT_IDENTITY) } else { direct_read },
            may_fail: matches!(operator, GroundOp::Edit(_) | GroundOp::Present | GroundOp::Record | GroundOp::Field(_)),
        };
        for operand in operands.iter().map(|operand| self.data(*operand)) {
            data.reads |= operand.reads;
            data.columns.add(operand.columns);
            data.first = data.first.or(operand.first);
            data.may_fail |= operand.may_fail;
        }

        let term = GroundTerm(narrow(self.data.len()));
        self.data.push(data);
        self.operands.extend_from_slice(operands);
        self.table.insert_unique(table_hash(hash), (hash, term), |(hash, _)| table_hash(*hash));
        term
    }

    /// Returns the residual of a term in the worlds in which an identity has this content.
    #[inline]
    pub(super) fn residual(
        &mut self,
        term: GroundTerm,
        identities: &Identities,
        identity: Identity,
        content: u32,
    ) -> GroundTerm {
        if self.data(term).reads & read_bit(identity) == 0 {
            term
        } else {
            self.substitute(term, identities, identity, content)
        }
    }

    /// Does the work of [`Terms::residual`] for a term that may read the identity.
    fn substitute(
        &mut self,
        term: GroundTerm,
        identities: &Identities,
        identity: Identity,
        content: u32,
    ) -> GroundTerm {
        let TermData { operator, columns, .. } = *self.data(term);
        let row = identities.row(identity, content);
        match operator {
            // Another identity can have the same `read_bit`.
            GroundOp::Content(read) | GroundOp::Exists(read) | GroundOp::Column(read, _) if read != identity => term,
            GroundOp::Content(_) => self.number(content),
            GroundOp::Exists(_) => GroundTerm::truth(row.is_some()),
            GroundOp::Column(_, slot) => self.value(row.and_then(|row| row.slot(slot)).map(Cow::into_owned)),
            _ => {
                // Contents that agree in all columns that the term reads leave the same residual.
                let content = self.projections.representative(identities, identity, content, columns);
                if let Some(known) = self.residuals.get(&(term, identity, content)) {
                    return *known;
                }
                let residual = self.substitute_in_operands(term, identities, identity, content);
                if self.residuals.len() + self.projections.len() >= MAX_REMEMBERED {
                    self.residuals.clear();
                    self.projections.clear();
                }
                self.residuals.insert((term, identity, content), residual);
                residual
            }
        }
    }

    /// Replaces each operand of a term by its residual, and simplifies the result.
    fn substitute_in_operands(
        &mut self,
        term: GroundTerm,
        identities: &Identities,
        identity: Identity,
        content: u32,
    ) -> GroundTerm {
        let operator = self.operator(term);
        let mut operands = self.operands(term).to_vec();
        for index in 0..operands.len() {
            // The simplification drops the operands that a constant before them makes irrelevant.
            match (operator, &operands[..index]) {
                (GroundOp::All, [.., GroundTerm::FALSE]) | (GroundOp::Any, [.., GroundTerm::TRUE]) => break,
                // This operand is the branch that is not taken.
                (GroundOp::If, [GroundTerm::FALSE] | [GroundTerm::TRUE, _]) => {}
                _ => operands[index] = self.residual(operands[index], identities, identity, content),
            }
        }
        self.apply(operator, &operands)
    }

    /// Estimates the memory of all terms, in bytes.
    pub(super) fn bytes(&self) -> usize {
        size_of_val(&*self.data) + size_of_val(&*self.operands) + self.table.allocation_size()
    }
}
