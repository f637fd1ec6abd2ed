//! Takes the parts of clauses from the weakest precondition of a claim, where no template has them.
//!
//! A rule says `Standard[lot.standard].error * 16 <= lot.tolerance`, and `Release` sets `standard` to that of an inspection
//! `i`, if `i.lot == input.id`. So the rule needs `Standard[i.standard].error * 16 <= lot.tolerance` before the step. That
//! and `i.lot == lot.id` are the *atoms* of a [space](ClauseSpace) over a lot and an inspection. The observed worlds then tell
//! which of them imply which, and in which states.
//!
//! An atom that cannot be carried through the step is left out, since the result is only a guess.
//!
//! The lot and the inspection are *shared rows*: free variables that the atoms of the claim and of the step have in
//! common. They are written as `Root::Bound` with a depth from `FIRST_SHARED` on, until a space binds them.

use super::clauses::{ClauseSpace, NO_ROWS, negated};
use super::substitution::{Substitution, roots_in, with_roots};
use super::terms::{add_new, column, compare, lookup};
use selvedge_spec::internal::Aggregate;
use selvedge_spec::ir::{
    Change, Command, Comparison, EntityId, Expr, OutcomeId, Path, Root, Slot, Step, StepBody, Target, ValueExpr,
};
use std::collections::BTreeSet;

/// The maximum number of rows of a clause.
const MAX_ROWS: usize = 3;

/// The maximum number of premises of a clause.
const MAX_PREMISES: usize = 3;

/// The depth of the first row that atoms share. No quantifier within an atom is that deep, so none captures such a row.
const FIRST_SHARED: usize = 1 << 16;

/// Lists the spaces for a condition on worlds and a step: that of its own atoms, and those for each row that may change.
pub fn spaces_for_worlds(condition: &Expr, command: &Command, outcome: OutcomeId) -> Vec<ClauseSpace> {
    let mut rows = SharedRows::default();
    let claim = rows.atoms(condition, true, &[]);
    let mut spaces = Vec::from_iter(rows.space(&claim, &rows_of(&claim)));

    let step = StepAtoms::new(&mut rows, command, outcome);
    for read in claim.iter().flat_map(roots_in).collect::<BTreeSet<_>>() {
        for change in step.changes.iter().filter(|change| rows.entity_of(&read) == Some(change.entity)) {
            let mut before = change.before(&claim, &read);
            // A row that the claim looks up is the changed one only if their keys are equal.
            if let Root::Other(lookup) = &read {
                before.push(compare(Comparison::Eq, &Expr::Path(lookup.key.clone()), &Expr::Path(change.key.clone())));
            }
            spaces.extend(step.spaces(&rows, &before));
        }
    }
    spaces
}

/// Lists the spaces for a step and a rule about steps, whose condition must have a value.
pub fn spaces_for_steps(rule: &StepBody, value: bool, command: &Command, outcome: OutcomeId) -> Vec<ClauseSpace> {
    let mut rows = SharedRows::default();
    let claim = rows.atoms(&rule.condition, value, &[]);
    let step = StepAtoms::new(&mut rows, command, outcome);

    let mut spaces = Vec::new();
    for change in step.changes.iter().filter(|change| change.entity == rule.entity) {
        let atoms = change.before(&claim, &Root::After);
        let before: Vec<_> = atoms.iter().map(|atom| renamed(atom, &Root::Before, &change.row)).collect();
        spaces.extend(step.spaces(&rows, &before));
    }
    spaces
}

/// The entities of the rows that the atoms of a claim and of a step share.
#[derive(Default)]
struct SharedRows(Vec<EntityId>);

impl SharedRows {
    fn add(&mut self, entity: EntityId) -> Root {
        self.0.push(entity);
        Root::Bound(FIRST_SHARED + self.0.len() - 1)
    }

    /// Returns the entity of a shared row, or of one that such rows name.
    fn entity_of(&self, root: &Root) -> Option<EntityId> {
        match root {
            Root::Other(lookup) => self.entity_of(&lookup.key.root).and(Some(lookup.entity)),
            _ => shared_index(root).map(|index| self.0[index]),
        }
    }

    /// Lists the atoms of a condition that must have a value. The variable of each quantifier that is universal for
    /// this value becomes a shared row. `bound` has the shared rows of the enclosing quantifiers.
    fn atoms(&mut self, condition: &Expr, value: bool, bound: &[Root]) -> Vec<Expr> {
        match condition {
            _ if let Some((order, [left, right])) = condition.as_comparison() => {
                vec![out_of_quantifiers(&compare(order, &left, &right), bound)]
            }
            Expr::Not(inner) => self.atoms(inner, !value, bound),
            Expr::All(parts) | Expr::Any(parts) => parts.iter().flat_map(|it| self.atoms(it, value, bound)).collect(),
            Expr::Implies(premise, conclusion) => {
                [self.atoms(premise, !value, bound), self.atoms(conclusion, value, bound)].concat()
            }
            Expr::Quantified { all, entity, body } if *all == value => {
                let inner = [bound, &[self.add(*entity)]].concat();
                self.atoms(body, value, &inner)
            }
            _ => vec![out_of_quantifiers(condition, bound)],
        }
    }

    /// Returns the space over some of the rows, with the atoms that read only these.
    fn space(&self, atoms: &[Expr], rows: &BTreeSet<usize>) -> Option<ClauseSpace> {
        let mut premises = Vec::new();
        for atom in atoms {
            // A clause has the states of its rows anyway.
            let is_state = matches!(atom, Expr::In(Root::Bound(_), _) | Expr::Exists(Root::Bound(_), _));
            let read = rows_of(std::slice::from_ref(atom));
            if !is_state && !read.is_empty() && read.is_subset(rows) {
                let atom = into_quantifiers(atom, rows);
                add_new(&mut premises, negated(atom.clone()));
                add_new(&mut premises, atom);
            }
        }
        if premises.is_empty() || rows.len() > MAX_ROWS {
            return None;
        }

        let entities = rows.iter().map(|index| self.0[*index]).collect();
        let conclusions = [&premises[..], &[NO_ROWS]].concat();
        Some(ClauseSpace { entities, premises, conclusions, max_premises: MAX_PREMISES, is_cut: false })
    }

    /// Writes `a` for `Lot[a.id]`, if `a` is a lot.
    fn simplify(&self, root: &mut Root) {
        if let Root::Other(row) = root
            && row.key.steps == [Step::Slot(Slot::Key)]
            && self.entity_of(&row.key.root) == Some(row.entity)
        {
            *root = row.key.root.clone();
        }
    }
}

/// The guards and the changes of an outcome.
struct StepAtoms {
    guards: Vec<Expr>,
    changes: Vec<RowChange>,
    /// The addressed row, as a lookup of its key.
    addressed: Root,
    /// The inputs that are the key of a shared row.
    keys: Substitution,
}

impl StepAtoms {
    fn new(rows: &mut SharedRows, command: &Command, id: OutcomeId) -> Self {
        let outcome = command.outcome(id);
        let key = Path { root: Root::Input, steps: vec![Step::Input(command.key_input)] };
        let addressed = lookup(command.entity, &key);

        // The precondition is `guards implies claim`, so a guard that holds stands in a negative position.
        let mut guards = Vec::new();
        for (index, tried) in command.outcomes[..=id.0].iter().enumerate() {
            guards.extend(tried.guard.iter().flat_map(|guard| rows.atoms(guard, index != id.0, &[])));
        }

        let own = outcome.changes(command.entity).next().expect("the first change is that of the addressed row");
        let mut changes = vec![RowChange::new(&own, key, &[])];
        for also in &outcome.also {
            changes.push(match &also.target {
                Target::One(row) => RowChange::new(&also.change(), row.key.clone(), &[]),
                Target::Each { entity, condition } => {
                    let each = [rows.add(*entity)];
                    guards.extend(rows.atoms(condition, false, &each));
                    RowChange::new(&also.change(), column(each[0].clone(), Slot::Key), &each)
                }
            });
        }

        // Each row that the step looks up by an input becomes a shared row, unless the step creates it.
        let mut keys = Substitution::default();
        for root in [addressed.clone()].into_iter().chain(guards.iter().flat_map(roots_in)) {
            if let Root::Other(row) = &root
                && row.key.root == Root::Input
                && !keys.replaces(&row.key)
                && !changes.iter().any(|change| change.creates && change.row == root)
            {
                keys.0.push((row.key.clone(), Some(Expr::Path(column(rows.add(row.entity), Slot::Key)))));
            }
        }
        Self { guards, changes, addressed, keys }
    }

    /// Lists the spaces for the atoms of a claim before the step: over its own rows, and with those of the guards.
    fn spaces(&self, rows: &SharedRows, claim: &[Expr]) -> Vec<ClauseSpace> {
        let [claim, guards] = [claim, &self.guards].map(|atoms| self.with_shared_rows(rows, atoms));
        let inputs = compared_inputs(&guards);
        let [claim, guards] = [claim, guards].map(|atoms| without_inputs(&atoms, &inputs));

        let atoms = [&claim[..], &guards].concat();
        [rows_of(&claim), rows_of(&atoms)].iter().filter_map(|chosen| rows.space(&atoms, chosen)).collect()
    }

    /// Rewrites atoms so that they read shared rows instead of `self` and of the rows that inputs name.
    fn with_shared_rows(&self, rows: &SharedRows, atoms: &[Expr]) -> Vec<Expr> {
        let keyed = atoms.iter().filter_map(|atom| self.keys.apply(&renamed(atom, &Root::Row, &self.addressed)));
        keyed.map(|atom| with_roots(&atom, &mut |root| rows.simplify(root))).collect()
    }
}

/// The change of one row.
struct RowChange {
    entity: EntityId,
    key: Path,
    row: Root,
    creates: bool,
    /// The new value of each written column; `None` if it is absent or has no expression.
    values: Vec<(Slot, Option<Expr>)>,
}

impl RowChange {
    fn new(change: &Change<'_>, key: Path, bound: &[Root]) -> Self {
        let mut values = vec![(Slot::Key, Some(Expr::Path(key.clone())))];
        for set in change.sets {
            let value = movable_value(&set.value).map(|value| out_of_quantifiers(&value, bound));
            values.push((Slot::Field(set.field), value));
        }
        values.extend(change.clears.iter().map(|field| (Slot::Field(*field), None)));
        Self { entity: change.entity, row: lookup(change.entity, &key), key, creates: change.effect.creates(), values }
    }

    /// States before the step what some atoms say after it, if they read the changed row as `root`.
    fn before(&self, atoms: &[Expr], root: &Root) -> Vec<Expr> {
        let values = self.values.iter().map(|(slot, value)| (column(root.clone(), *slot), value.clone()));
        let assignments = Substitution(values.collect());
        // The value that an optional field gets need not be optional itself.
        let kept = atoms.iter().filter(|atom| !matches!(atom, Expr::Is(path, _) if assignments.replaces(path)));
        kept.filter_map(|atom| assignments.apply(atom)).map(|atom| renamed(&atom, root, &self.row)).collect()
    }
}

/// Returns a value as an expression that means the same inside any quantifier.
fn movable_value(value: &ValueExpr) -> Option<Expr> {
    let expr = match value {
        ValueExpr::Literal(literal) => Expr::Literal(literal.clone()),
        ValueExpr::Path(path) => Expr::Path(path.clone()),
        ValueExpr::Number(number) if !number.is_condition() => (**number).clone(),
        ValueExpr::Number(_) | ValueExpr::Record(..) | ValueExpr::Absent | ValueExpr::List(..) => return None,
    };
    let binds = expr.contains(Aggregate::is_number) || roots_in(&expr).iter().any(|it| matches!(it, Root::Element(_)));
    if binds { None } else { Some(expr) }
}

/// Takes each input to be the stored value with which a guard compares it: a claim is hardest to keep at that limit.
fn compared_inputs(guards: &[Expr]) -> Substitution {
    let mut inputs = Substitution::default();
    for guard in guards {
        let Expr::Compare(_, left, right) = guard else { continue };
        for (input, value) in [(left, right), (right, left)] {
            if let Expr::Path(input @ Path { root: Root::Input, .. }) = &**input
                && !value.reads_input()
                && !roots_in(value).is_empty()
            {
                inputs.0.push((input.clone(), movable_value(&ValueExpr::Number(value.clone()))));
            }
        }
    }
    inputs
}

/// Replaces inputs. Drops the atoms that still read one, and those that then compare a value with itself.
fn without_inputs(atoms: &[Expr], inputs: &Substitution) -> Vec<Expr> {
    let mut atoms: Vec<_> = atoms.iter().filter_map(|atom| inputs.apply(atom)).collect();
    atoms.retain(|atom| !atom.reads_input() && !matches!(atom, Expr::Compare(_, left, right) if left == right));
    atoms
}

fn renamed(expr: &Expr, old: &Root, new: &Root) -> Expr {
    with_roots(expr, &mut |root| {
        if root == old {
            *root = new.clone();
        }
    })
}

/// Moves an expression out of its outermost quantifiers. `bound` has the shared row that replaces the variable of each.
/// The variables of inner quantifiers are renumbered from 0.
fn out_of_quantifiers(expr: &Expr, bound: &[Root]) -> Expr {
    with_roots(expr, &mut |root| {
        if let Root::Bound(depth) = *root {
            *root = bound.get(depth).cloned().unwrap_or_else(|| Root::Bound(depth - bound.len()));
        }
    })
}

/// Moves an atom into quantifiers over some shared rows, which undoes [`out_of_quantifiers`]. With the shared rows 1
/// and 4, these become the variables 0 and 1, and the atom's own variables follow from 2 on.
fn into_quantifiers(atom: &Expr, rows: &BTreeSet<usize>) -> Expr {
    with_roots(atom, &mut |root| {
        if let Root::Bound(depth) = *root {
            *root = Root::Bound(shared_index(root).map_or(depth + rows.len(), |index| rows.range(..index).count()));
        }
    })
}

fn shared_index(root: &Root) -> Option<usize> {
    if let Root::Bound(depth) = root { depth.checked_sub(FIRST_SHARED) } else { None }
}

/// Collects the indices of the shared rows that some atoms read.
fn rows_of(atoms: &[Expr]) -> BTreeSet<usize> {
    atoms.iter().flat_map(roots_in).filter_map(|root| shared_index(&root)).collect()
}
