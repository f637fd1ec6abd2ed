//! Variables of guards, and comparisons between them.

use crate::ir::{Command, Comparison, Expr, Literal, Lookup, OutcomeId, Path, Root, Slot, StateId, Step};
use selvedge_core::sort::sort;
use std::collections::BTreeSet;

/// A variable of the guards. Dependencies between variables, such as two lookups of the same row, are ignored; the
/// additional cases are harmless.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Read<'r> {
    /// The key. The input that addresses the row and the key of the row are the same variable.
    Key,
    /// The state of another row, or its absence.
    Row(&'r Lookup),
    /// A value. Inner values come after the values that contain them.
    Path(&'r Path),
    /// A count, a sum or a computed number.
    Number(&'r Expr),
    /// A condition over several rows or elements.
    Truth(&'r Expr),
}

/// The other operand of a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum ComparedWith<'r> {
    /// No comparison, or one with an operand that is not analysed.
    Nothing,
    Constant(&'r Literal),
    Read(Read<'r>),
}

/// The variables of a command's guards.
pub(in crate::analysis) struct GuardReads<'r> {
    /// The input that addresses the row.
    key_input: usize,
    /// The variables of each outcome's guard, unsorted and with duplicates.
    of_outcome: Vec<Variables<'r>>,
    /// The outcomes whose guard tests the state first, by state. They cannot answer in other states.
    bound: Vec<Vec<OutcomeId>>,
    /// The outcomes that may answer in every state.
    free: Vec<OutcomeId>,
}

/// The variables of some guards.
#[derive(Default)]
pub(super) struct Variables<'r> {
    pub(super) all: Vec<Read<'r>>,
    /// A comparison of two variables occurs for each of them.
    compared: Vec<(Read<'r>, ComparedWith<'r>)>,
    /// Those that are compared by `<`, `<=`, `>` or `>=`.
    ordered: Vec<Read<'r>>,
}

/// The variables that are compared with each other, directly or through others.
pub(super) struct ComparisonGroup<'r> {
    /// The constants with which a variable of the group is compared, sorted and without duplicates.
    pub(super) constants: Vec<&'r Literal>,
    /// The variables.
    pub(super) members: Vec<Read<'r>>,
    /// True if some comparison depends on the order of the values, and not only on their equality.
    pub(super) is_ordered: bool,
}

impl<'r> GuardReads<'r> {
    pub(in crate::analysis) fn new(command: &'r Command) -> Self {
        let mut reads = Self {
            key_input: command.key_input,
            of_outcome: Vec::new(),
            bound: vec![Vec::new(); command.answers.states.len()],
            free: Vec::new(),
        };
        for id in command.outcome_ids() {
            let guard = command.outcome(id).guard.as_ref();
            match guard.and_then(states) {
                Some(states) => states.iter().for_each(|state| reads.bound[state.0].push(id)),
                None => reads.free.push(id),
            }
            let mut read = Variables::default();
            if let Some(guard) = guard {
                reads.gather(guard, &mut read);
            }
            reads.of_outcome.push(read);
        }
        reads
    }

    /// The outcomes that may answer if the row is in this state, in declared order. `None` is an absent row.
    pub(in crate::analysis) fn candidates(&self, place: Option<StateId>) -> Vec<OutcomeId> {
        let bound = place.map(|state| &self.bound[state.0]);
        let mut all: Vec<OutcomeId> = self.free.iter().chain(bound.into_iter().flatten()).copied().collect();
        sort(&mut all);
        all
    }

    /// The variables of these outcomes, sorted and without duplicates.
    pub(super) fn of_all(&self, outcomes: &[OutcomeId]) -> Variables<'r> {
        let mut joined = Variables::default();
        for own in outcomes.iter().map(|outcome| &self.of_outcome[outcome.0]) {
            joined.all.extend(&own.all);
            joined.compared.extend(&own.compared);
            joined.ordered.extend(&own.ordered);
        }
        sort(&mut joined.all);
        joined.all.dedup();
        sort(&mut joined.compared);
        joined.compared.dedup();
        sort(&mut joined.ordered);
        joined
    }

    /// The variable that a part of a guard reads. `None` if the part combines others.
    pub(super) fn read<'e>(&self, expr: &'e Expr) -> Option<Read<'e>> {
        match expr {
            Expr::Path(path) | Expr::Is(path, _) => Some(self.path_read(path)),
            Expr::In(Root::Other(lookup), _) | Expr::Exists(Root::Other(lookup), _) => Some(Read::Row(lookup)),
            Expr::Count(_) | Expr::Sum(..) | Expr::Arithmetic(..) | Expr::Time(_) => Some(Read::Number(expr)),
            Expr::Convert(_, inner) => self.read(inner),
            Expr::Elements(elements) if elements.is_number() => Some(Read::Number(expr)),
            Expr::Quantified { .. } | Expr::Unique(..) | Expr::Elements(_) => Some(Read::Truth(expr)),
            Expr::Literal(_)
            | Expr::Compare(..)
            | Expr::In(..)
            | Expr::Exists(..)
            | Expr::Position(_)
            | Expr::Gone
            | Expr::Not(_)
            | Expr::All(_)
            | Expr::Any(_)
            | Expr::Implies(..)
            | Expr::Record(..) => None,
        }
    }

    fn path_read<'e>(&self, path: &'e Path) -> Read<'e> {
        match (&path.root, path.steps.as_slice()) {
            (Root::Input, [Step::Input(index)]) if *index == self.key_input => Read::Key,
            (Root::Row, [Step::Slot(Slot::Key)]) => Read::Key,
            _ => Read::Path(path),
        }
    }

    /// Adds the variables of a guard to `found`.
    fn gather(&self, expr: &'r Expr, found: &mut Variables<'r>) {
        match expr {
            Expr::Compare(op, left, right) => {
                if !matches!(op, Comparison::Eq | Comparison::Ne) {
                    let sides = [left, right].into_iter().filter_map(|side| self.read(side));
                    found.ordered.extend(sides);
                }
                self.compare(left, right, found);
            }
            Expr::Not(inner) => self.gather(inner, found),
            Expr::All(parts) | Expr::Any(parts) => parts.iter().for_each(|part| self.gather(part, found)),
            Expr::Implies(premise, conclusion) => {
                self.gather(premise, found);
                self.gather(conclusion, found);
            }
            _ => {
                let Some(read) = self.read(expr) else { return };
                if matches!(expr, Expr::Path(_)) {
                    found.compared.push((read, ComparedWith::Nothing));
                }
                found.all.push(read);
            }
        }
    }

    fn compare(&self, left: &'r Expr, right: &'r Expr, found: &mut Variables<'r>) {
        let sides = [left, right].map(|side| (self.read(side), side));
        for [(this, _), (other, side)] in [sides, [sides[1], sides[0]]] {
            let Some(this) = this else { continue };
            let with = match (other, side) {
                (Some(other), _) => ComparedWith::Read(other),
                (None, Expr::Literal(literal)) => ComparedWith::Constant(literal.base()),
                (None, _) => ComparedWith::Nothing,
            };
            found.all.push(this);
            found.compared.push((this, with));
        }
    }
}

impl<'r> Variables<'r> {
    /// The comparison group of a variable. `None` if only its presence is tested.
    pub(super) fn comparison_group(&self, read: Read<'r>) -> Option<ComparisonGroup<'r>> {
        let start = self.first(read)?;
        let (mut group, mut open, mut constants) = (BTreeSet::from([start]), vec![start], Vec::new());
        while let Some(first) = open.pop() {
            let read = self.compared[first].0;
            for (_, with) in self.compared[first..].iter().take_while(|(this, _)| *this == read) {
                match with {
                    ComparedWith::Nothing => {}
                    ComparedWith::Constant(constant) => constants.push(*constant),
                    ComparedWith::Read(partner) => {
                        open.extend(self.first(*partner).filter(|first| group.insert(*first)));
                    }
                }
            }
        }
        sort(&mut constants);
        constants.dedup();
        let members: Vec<_> = group.into_iter().map(|first| self.compared[first].0).collect();
        let is_ordered = members.iter().any(|member| self.ordered.binary_search(member).is_ok());
        Some(ComparisonGroup { constants, members, is_ordered })
    }

    /// The index of a variable's first comparison.
    fn first(&self, read: Read<'r>) -> Option<usize> {
        let first = self.compared.partition_point(|(this, _)| *this < read);
        (self.compared.get(first)?.0 == read).then_some(first)
    }
}

/// The states that a guard requires, if it tests them.
fn states(guard: &Expr) -> Option<&BTreeSet<StateId>> {
    match guard {
        Expr::In(Root::Row, states) => Some(states),
        Expr::All(parts) => parts.iter().find_map(states),
        _ => None,
    }
}
