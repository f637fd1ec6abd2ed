//! Ground terms: expressions over the contents of identities, without inputs and quantifiers.
//!
//! Terms are hash-consed, so equal terms have equal numbers. The module `simplify` builds them, and `residual`
//! evaluates them, one identity at a time.

use crate::search::related_rows::identities::Identity;
use crate::search::related_rows::projections::Columns;
use crate::search::related_rows::residual::ResidualCache;
use crate::support::fast_map::{Map, hash};
use hashbrown::HashTable;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Arithmetic, Comparison, ListEdit, Slot};
use std::ops::Range;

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
    /// The index of that element.
    Position(u32),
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
    /// The sum without a limit, of results that are 0 for all elements but one.
    Item,
    /// The list of the elements whose result is true.
    Filter,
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
    /// True if the term is [`GroundTerm::ERROR`], or has an operator that can fail although its operands do not. For
    /// example, `Present` fails for an absent value, and `Field` for an absent record. Arithmetic, which has 128 bits,
    /// does not count as such an operator.
    may_fail: bool,
}

impl TermData {
    /// Describes an operator whose operands are at these indices, without anything that they contribute.
    #[inline]
    fn of_operator(operator: GroundOp, operands: Range<usize>) -> Self {
        let (read, columns) = match operator {
            GroundOp::Content(identity) => (Some(identity), Columns::content(identity)),
            GroundOp::Exists(identity) => (Some(identity), Columns::default()),
            GroundOp::Column(identity, slot) => (Some(identity), Columns::column(identity, slot)),
            _ => (None, Columns::default()),
        };
        Self {
            operator,
            start: narrow(operands.start),
            end: narrow(operands.end),
            reads: read.map_or(0, read_bit),
            columns,
            first: if matches!(operator, GroundOp::Element(_) | GroundOp::Position(_)) {
                Some(ELEMENT_IDENTITY)
            } else {
                read
            },
            may_fail: matches!(operator, GroundOp::Edit(_) | GroundOp::Present | GroundOp::Record | GroundOp::Field(_)),
        }
    }

    /// Adds what the next operand reads, and whether it may fail.
    #[inline]
    fn add_operand(&mut self, operand: &Self) {
        self.reads |= operand.reads;
        self.columns.add(operand.columns);
        self.first = self.first.or(operand.first);
        self.may_fail |= operand.may_fail;
    }
}

/// Returns the bit that stands for an identity. If there are more than 128, several share a bit.
fn read_bit(identity: Identity) -> u128 {
    1 << (identity % 128)
}

/// A term in the hash table.
#[derive(Debug)]
struct TableEntry {
    hash: HalfHash,
    term: GroundTerm,
}

/// The upper half of the hash of an operator with its operands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct HalfHash(u32);

impl HalfHash {
    #[inline]
    fn of(operator: GroundOp, operands: &[GroundTerm]) -> Self {
        Self((hash((operator, operands)) >> 32) as u32)
    }

    /// Returns the half twice, because the table uses both the lowest and the highest bits.
    #[inline]
    fn widened(self) -> u64 {
        u64::from(self.0) << 32 | u64::from(self.0)
    }
}

/// The identity that a bound element pretends to read, so that it does not count as a constant. Its list comes first in
/// the term, so no search asks for this identity.
const ELEMENT_IDENTITY: Identity = Identity::MAX;

/// All terms of a search.
#[derive(Debug, Default)]
pub(super) struct Terms {
    data: Vec<TermData>,
    operands: Vec<GroundTerm>,
    table: HashTable<TableEntry>,
    constants: Vec<Constant>,
    by_constant: Map<Constant, GroundTerm>,
    pub(super) residuals: ResidualCache,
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

    /// Returns false if a term is sure not to read an identity.
    #[inline]
    pub(super) fn may_read(&self, term: GroundTerm, identity: Identity) -> bool {
        self.data(term).reads & read_bit(identity) != 0
    }

    /// Returns the columns that a term reads, and perhaps some more.
    pub(super) fn columns(&self, term: GroundTerm) -> Columns {
        self.data(term).columns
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
        let hash = HalfHash::of(operator, operands);
        let is_same = |entry: &TableEntry| {
            entry.hash == hash && self.operator(entry.term) == operator && self.operands(entry.term) == operands
        };
        if let Some(entry) = self.table.find(hash.widened(), is_same) {
            return entry.term;
        }

        let start = self.operands.len();
        let mut data = TermData::of_operator(operator, start..start + operands.len());
        for operand in operands {
            data.add_operand(self.data(*operand));
        }

        let term = GroundTerm(narrow(self.data.len()));
        self.data.push(data);
        self.operands.extend_from_slice(operands);
        self.table.insert_unique(hash.widened(), TableEntry { hash, term }, |entry| entry.hash.widened());
        term
    }

    /// Estimates the memory of all terms, in bytes.
    pub(super) fn bytes(&self) -> usize {
        size_of_val(&*self.data) + size_of_val(&*self.operands) + self.table.allocation_size()
    }
}
