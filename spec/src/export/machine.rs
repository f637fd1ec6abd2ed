//! The bounded system as a state machine over integers: the common input of all target languages.

use super::columns::Column;
use super::constants::Constant;
use super::first_worlds::FirstWorld;
use super::symbolic::{RowRef, Term, Test, When};
use std::collections::BTreeSet;

/// A bounded system over integers.
#[derive(Debug)]
pub struct Machine {
    /// The name of the context, with its version.
    pub title: String,
    /// The name of the bound.
    pub bound: String,
    /// All named values.
    pub constants: Vec<Constant>,
    /// The rows of each entity.
    pub tables: Vec<RowTable>,
    /// The worlds in which the system starts. Without any, it starts without rows.
    pub first: Vec<FirstWorld>,
    /// The commands.
    pub procedures: Vec<Procedure>,
    /// The rules over worlds, each with an identifier.
    pub invariants: Vec<(String, Claim)>,
    /// The rules that are not exported, with the reason.
    pub unclaimed: Vec<(String, &'static str)>,
    /// The type of computed numbers, if there are any.
    pub computed: Option<String>,
    /// Identifiers of the export itself.
    pub reserved: ReservedIdents,
    /// True if the declaration has time, so that the machine has more runs.
    pub(super) had_clocks: bool,
}

/// Identifiers that differ from all declared names.
#[derive(Debug)]
pub struct ReservedIdents {
    /// The index of the addressed row.
    pub row: String,
    /// The module, if the language has modules.
    pub module: String,
    /// The prefix for bound rows; a number follows.
    pub bound: String,
    /// The macro with all invariants.
    pub rules: String,
}

/// The rows of an entity: one for each key of the bound.
#[derive(Debug)]
pub struct RowTable {
    /// The identifier.
    pub name: String,
    /// The type of a row.
    pub row_type: String,
    /// The type of a row's index.
    pub key_type: String,
    /// The value of a row that does not exist.
    pub none: String,
    /// The type of the whole table.
    pub all_type: String,
    /// The copy of the table from before a step.
    pub saved: String,
    /// The name of each row: its key, or its position if the key has several parts.
    pub keys: Vec<Constant>,
    /// The states. 0 is a row that does not exist.
    pub states: Vec<Constant>,
    /// The columns. The first one is the state.
    pub columns: Vec<Column>,
}

/// A command.
#[derive(Debug)]
pub struct Procedure {
    /// The identifier.
    pub name: String,
    /// The command's declared name.
    pub command: String,
    /// The actor, if one is declared.
    pub actor: Option<String>,
    /// The index of the addressed row's table.
    pub table: usize,
    /// The indices of the rows that the command can address.
    pub rows: Vec<usize>,
    /// The inputs, except the one that addresses the row.
    pub params: Vec<Param>,
    /// The outcomes. The first one whose guard holds answers.
    pub branches: Vec<Branch>,
}

/// An input.
#[derive(Debug)]
pub struct Param {
    /// The identifier and the range.
    pub column: Column,
    /// The values within the bound.
    pub values: Vec<Term>,
}

/// An outcome.
#[derive(Debug)]
pub struct Branch {
    /// The name on the wire.
    pub name: String,
    /// The guard. `otherwise` is the constant true.
    pub guard: Test,
    /// A description of the effect, for a comment.
    pub effect: String,
    /// The changes of rows, first that of the addressed row. All values are read before the step, and no row is
    /// changed twice.
    pub changes: Vec<RowUpdate>,
    /// The rules over steps that are asserted.
    pub claims: Vec<Claim>,
}

/// The change of one row, or of each row that satisfies a condition.
#[derive(Debug)]
pub struct RowUpdate {
    /// The row. If `each` is set, this is [`RowSelector::Bound`](super::symbolic::RowSelector::Bound) of depth 0.
    pub row: RowRef,
    /// The condition, if the change applies to several rows.
    pub each: Option<Test>,
    /// The written columns with their values.
    pub writes: Vec<(usize, Term)>,
}

/// A declared rule.
#[derive(Clone, Debug)]
pub struct Claim {
    /// The declared name.
    pub name: String,
    /// The asserted condition.
    pub test: Test,
}

/// A set of columns, each given by its table and its index.
pub(super) type ColumnSet = BTreeSet<(usize, usize)>;

impl Branch {
    /// Returns the claims that read rows after the step (`after`), or the others, which are asserted before it.
    pub(super) fn claims(&self, after: bool) -> impl Iterator<Item = &Claim> {
        self.claims.iter().filter(move |claim| {
            let mut reads_after = false;
            claim.test.visit(&mut |_, _, when| reads_after |= when == When::After);
            reads_after == after
        })
    }

    /// The columns that a language with sequential assignments must copy before the step, because their old value is
    /// read after they are written.
    pub(super) fn columns_to_copy(&self) -> ColumnSet {
        let mut written = ColumnSet::new();
        let mut copied = ColumnSet::new();
        for RowUpdate { row, each, writes } in &self.changes {
            let mut read = ColumnSet::new();
            row.visit(&mut before(&mut read));
            if let Some(condition) = each {
                condition.visit(&mut before(&mut read));
                // In a loop over rows, the condition of a row is evaluated after other rows have been written.
                written.extend(writes.iter().map(|(column, _)| (row.table, *column)));
            }
            for (column, term) in writes {
                term.visit(&mut before(&mut read));
                copied.extend(read.intersection(&written));
                written.insert((row.table, *column));
            }
        }
        let mut read = ColumnSet::new();
        self.claims(true).for_each(|claim| claim.test.visit(&mut before(&mut read)));
        copied.extend(read.intersection(&written));
        copied
    }
}

/// Returns a visitor that collects the columns whose old value is read.
fn before(read: &mut ColumnSet) -> impl FnMut(usize, usize, When) {
    |table, column, when| {
        if when == When::Before {
            read.insert((table, column));
        }
    }
}

impl Machine {
    /// The number of commands within the bound, counting each input separately.
    #[must_use]
    pub fn commands(&self) -> usize {
        let inputs = |procedure: &Procedure| procedure.params.iter().map(|param| param.values.len()).product::<usize>();
        self.procedures.iter().map(|procedure| procedure.rows.len() * inputs(procedure)).sum()
    }
}
