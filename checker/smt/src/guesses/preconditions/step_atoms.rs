//! The guards and the changes of one outcome, from which the precondition of a claim is built without inputs.
//!
//! An invariant cannot read `self` or an input, so each row that an input names becomes a shared row. In a command on
//! `Lot[input.id]`, the atom `Inspection[input.by].size <= self.size` becomes `s2.size <= s1.size`. A [`ClauseSpace`]
//! then offers such atoms as the premises and conclusions of invariants.

use super::row_change::{RowChange, movable_value};
use super::shared_rows::{Polarity, SharedRows, rows_of};
use crate::guesses::clauses::ClauseSpace;
use crate::guesses::substitution::{Substitution, renamed, roots_in, with_roots};
use crate::guesses::terms::{column, lookup};
use selvedge_spec::ir::{Command, Expr, OutcomeId, Path, RelatedChange, Root, Slot, Step, Target, ValueExpr};

/// The guards and the changes of an outcome.
pub(super) struct StepAtoms {
    /// The atoms of the guards, and of the condition of each `also each`.
    guards: Vec<Expr>,
    changes: Vec<RowChange>,
    /// The row `self`, as a lookup of its key: `Lot[input.id]`.
    addressed: Root,
    /// Each input that names a row, with the key of its shared row: `input.id` with `s1.id`.
    keys: Substitution,
}

impl StepAtoms {
    /// Takes an outcome apart, and adds the rows that it reads or changes to the shared rows.
    pub(super) fn new(rows: &mut SharedRows, command: &Command, id: OutcomeId) -> Self {
        let outcome = command.outcome(id);
        let key = Path { root: Root::Input, steps: vec![Step::Input(command.key_input)] };
        let addressed = lookup(command.entity, &key);
        let mut guards = atoms_of_guards(rows, command, id);

        let own = outcome.changes(command.entity).next().expect("the first change is that of the addressed row");
        let mut changes = vec![RowChange::of_one_row(&own, key)];
        for also in &outcome.also {
            let (change, selection) = change_of_also(rows, also);
            changes.push(change);
            guards.extend(selection);
        }

        let keys = share_named_rows(rows, &addressed, &guards, &changes);
        Self { guards, changes, addressed, keys }
    }

    pub(super) fn changes(&self) -> &[RowChange] {
        &self.changes
    }

    /// Lists up to two spaces for the atoms of a claim before the step: one over the rows that the claim reads, and one
    /// that also has the rows of the guards. Each has all atoms, of the claim or of a guard, that read only its rows.
    ///
    /// Take the claim `s1.size <= s1.limit`, and the guards `s1.size > 0` and `s2.size <= s1.size`. The space over `s1`
    /// has the first two atoms, and the space over `s1` and `s2` has all three.
    pub(super) fn spaces(&self, rows: &SharedRows, claim: &[Expr]) -> Vec<ClauseSpace> {
        let shared_claim = self.with_shared_rows(rows, claim);
        let shared_guards = self.with_shared_rows(rows, &self.guards);

        let inputs = compared_inputs(&shared_guards);
        let claim_atoms = without_inputs(&shared_claim, &inputs);
        let guard_atoms = without_inputs(&shared_guards, &inputs);
        let all_atoms = [&claim_atoms[..], &guard_atoms].concat();

        let over_rows_of_claim = rows.space(&all_atoms, &rows_of(&claim_atoms));
        let over_all_rows = rows.space(&all_atoms, &rows_of(&all_atoms));
        over_rows_of_claim.into_iter().chain(over_all_rows).collect()
    }

    /// Rewrites atoms so that they read shared rows instead of `self` and of the rows that inputs name:
    /// `self.size` becomes `Lot[input.id].size`, then `Lot[s1.id].size`, and at last `s1.size`.
    fn with_shared_rows(&self, rows: &SharedRows, atoms: &[Expr]) -> Vec<Expr> {
        // `keys` replaces paths by paths, which cannot fail, so no atom is dropped here.
        let keyed = atoms.iter().filter_map(|atom| self.keys.apply(&renamed(atom, &Root::Row, &self.addressed)));
        keyed.map(|atom| with_roots(&atom, &mut |root| rows.simplify(root))).collect()
    }
}

/// Lists the atoms of the guards that decide whether an outcome answers.
///
/// The precondition is `!earlier_guards && own_guard implies claim`. So the outcome's own guard is negative in it, and
/// the earlier ones are positive. The polarity tells which quantifiers are universal: `all` in a positive guard, and
/// `some` in a negative one. The variable of each of these is added to `rows` as a new shared row.
fn atoms_of_guards(rows: &mut SharedRows, command: &Command, id: OutcomeId) -> Vec<Expr> {
    let mut atoms = Vec::new();
    for guard in command.outcomes[..id.0].iter().filter_map(|earlier| earlier.guard.as_ref()) {
        atoms.extend(rows.atoms(guard, Polarity::Positive));
    }
    if let Some(guard) = &command.outcome(id).guard {
        atoms.extend(rows.atoms(guard, Polarity::Negative));
    }
    atoms
}

/// Returns the change that an `also` makes, and the atoms of the condition that selects its rows. One new shared row
/// stands for all rows of an `also each`, and its condition is a premise like a guard.
fn change_of_also(rows: &mut SharedRows, also: &RelatedChange) -> (RowChange, Vec<Expr>) {
    match &also.target {
        Target::One(row) => (RowChange::of_one_row(&also.change(), row.key.clone()), Vec::new()),
        Target::Each { entity, condition } => {
            let each = [rows.add(*entity)];
            let selection = rows.atoms_within(condition, Polarity::Negative, &each);
            (RowChange::new(&also.change(), column(each[0].clone(), Slot::Key), &each), selection)
        }
    }
}

/// Adds a shared row for the addressed row, and for each row that a guard looks up by an input. Returns the replacement
/// of these inputs by the keys of the shared rows. A row that the step creates does not exist before it, and is left out.
fn share_named_rows(rows: &mut SharedRows, addressed: &Root, guards: &[Expr], changes: &[RowChange]) -> Substitution {
    let mut keys = Substitution::default();
    for root in [addressed.clone()].into_iter().chain(guards.iter().flat_map(roots_in)) {
        if let Root::Other(row) = &root
            && row.key.root == Root::Input
            && !keys.replaces(&row.key)
            && !changes.iter().any(|change| change.creates && change.row == root)
        {
            let shared_key = column(rows.add(row.entity), Slot::Key);
            keys.insert(row.key.clone(), Expr::Path(shared_key));
        }
    }
    keys
}

/// Takes each input to be the stored value with which a guard compares it: a claim is hardest to keep at that limit.
/// The guard `input.amount <= s1.limit` replaces `input.amount` by `s1.limit`.
fn compared_inputs(guards: &[Expr]) -> Substitution {
    let mut inputs = Substitution::default();
    for guard in guards {
        let Expr::Compare(_, left, right) = guard else { continue };
        for (input, value) in [(left, right), (right, left)] {
            if let Expr::Path(input @ Path { root: Root::Input, .. }) = &**input
                && is_stored_value(value)
            {
                // Some values, such as a count, would change their meaning inside another quantifier. The input is then
                // unknown, and the atoms that read it are dropped.
                match movable_value(&ValueExpr::Number(value.clone())) {
                    Some(value) => inputs.insert(input.clone(), value),
                    None => inputs.insert_unknown(input.clone()),
                }
            }
        }
    }
    inputs
}

/// Returns true if a value reads some row, and no input. A constant reads no row.
fn is_stored_value(value: &Expr) -> bool {
    !value.reads_input() && !roots_in(value).is_empty()
}

/// Replaces inputs. Drops the atoms in which some input cannot be replaced, and those that then compare a value with itself.
fn without_inputs(atoms: &[Expr], inputs: &Substitution) -> Vec<Expr> {
    let mut atoms: Vec<_> = atoms.iter().filter_map(|atom| inputs.apply(atom)).collect();
    atoms.retain(|atom| !atom.reads_input() && !matches!(atom, Expr::Compare(_, left, right) if left == right));
    atoms
}
