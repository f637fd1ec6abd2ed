//! Derives enabling conditions from guards, by removing the inputs and the clock.
//!
//! | what is removed | how | example | becomes |
//! |---|---|---|---|
//! | an integer | by [test points](super::test_points) | `input.n < self.left`, for a `u8` | `0 < self.left` |
//! | the key of another row | it names some row, or none | `Worker[input.worker] in Idle` | `some w in Worker: w in Idle` |
//! | the key of the addressed row | the same, as two conditions | `absent \|\| in Open` | `x in Open` on a row, and true without one |
//! | anything else | its atoms are unknown | `in Open && now >= self.until` | `x in Open` |

use super::cone::WaitCone;
use super::test_points::{NumberInput, input_path, reads_input};
use super::weakening::{AtomValue, or, weakened};
use selvedge_spec::interpret::{Row, Scope, World};
use selvedge_spec::ir::{
    Binder, Command, CommandId, EntityId, Expr, ListQuery, Lookup, OutcomeId, Path, Root, Slot, Step, System,
};
use selvedge_spec::places::{ValueSort, sort_of};

/// The maximum number of copies of a guard in an enabling condition. Further inputs are just unknown.
const MAX_COPIES: usize = 32;

/// The enabling conditions of some outcomes of one command.
pub(super) struct Enabling {
    pub(super) command: CommandId,
    /// The entity that the command addresses.
    pub(super) entity: EntityId,
    /// The condition for a key with a row, which it reads as the outermost bound row.
    pub(super) on_row: Expr,
    /// The condition for all keys without a row.
    pub(super) without_row: Expr,
}

impl Enabling {
    pub(super) fn new(system: &System, cone: &WaitCone<'_>, id: CommandId, outcomes: &[OutcomeId]) -> Self {
        let command = system.command(id);
        let condition = without_other_inputs(system, command, cone.is_changed_by(id, outcomes));
        let addressed = NamedRow { root: Root::Row, input: command.key_input };

        let without_rest = |condition: &Expr| {
            let is_unknown = |atom: &Expr| atom.reads_input() || atom.reads_clock() || atom.reads_root(&Root::Row);
            weakened(condition, true, &|atom| AtomValue::unknown_if(is_unknown(atom)))
        };
        Self {
            command: id,
            entity: command.entity,
            on_row: without_rest(&addressed.if_present(&condition)),
            without_row: without_rest(&addressed.if_absent(&condition)),
        }
    }

    /// Lists the rows on which the command may be enabled. A condition that cannot be evaluated excludes none.
    pub(super) fn rows_in<'w>(&'w self, system: &'w System, world: &'w World) -> impl Iterator<Item = &'w Row> {
        world.rows(self.entity).filter(move |row| {
            !matches!(Scope::world(system, world).with_bound_row(self.entity, row).holds(&self.on_row), Ok(false))
        })
    }
}

/// Removes the integers and the keys of other rows. The integers come first, while the condition has few quantifiers.
fn without_other_inputs(system: &System, command: &Command, mut condition: Expr) -> Expr {
    let lookups = condition.lookups();
    let lookup_by = |index: usize| lookups.iter().find(|lookup| lookup.key == input_path(index));
    let mut inputs: Vec<_> = (0..command.inputs.len()).filter(|index| *index != command.key_input).collect();
    inputs.retain(|index| reads_input(&condition, *index));

    let (keys, others): (Vec<_>, Vec<_>) = inputs.into_iter().partition(|index| lookup_by(*index).is_some());
    let mut copies = 1;
    for index in others.into_iter().chain(keys) {
        let cases = if let Some(lookup) = lookup_by(index) {
            cases_of_key(&condition, index, lookup)
        } else if let Some(number) = number_input(system, command, index) {
            number.cases(&condition)
        } else {
            continue;
        };

        if copies * cases.len() <= MAX_COPIES {
            copies *= cases.len();
            condition = or(cases);
        }
    }
    condition
}

fn number_input(system: &System, command: &Command, index: usize) -> Option<NumberInput> {
    let (ValueSort::Int, (low, high)) = sort_of(system, &command.inputs[index].ty) else { return None };
    Some(NumberInput { index, low, high })
}

/// Returns the conditions for an input that names no row, and for one that names some row.
fn cases_of_key(condition: &Expr, input: usize, lookup: &Lookup) -> Vec<Expr> {
    let named = NamedRow { root: Root::Other(lookup.clone().into()), input };
    vec![named.if_absent(condition), some_row(lookup.entity, named.if_present(condition))]
}

pub(super) fn some_row(entity: EntityId, body: Expr) -> Expr {
    if body == Expr::NEVER { body } else { Expr::Quantified { all: false, entity, body: body.into() } }
}

/// A row whose key is an input.
struct NamedRow {
    root: Root,
    input: usize,
}

impl NamedRow {
    /// Weakens a condition for the case that the row does not exist.
    fn if_absent(&self, condition: &Expr) -> Expr {
        weakened(condition, true, &|atom| {
            if let Expr::Exists(root, exists) = atom
                && *root == self.root
            {
                AtomValue::Is(!exists)
            } else if matches!(atom, Expr::In(root, _) if *root == self.root) {
                AtomValue::Is(false)
            } else {
                AtomValue::unknown_if(atom.reads_root(&self.root) || reads_input(atom, self.input))
            }
        })
    }

    /// Restates a condition for the case that the row exists, and is bound by a new outermost quantifier.
    fn if_present(&self, condition: &Expr) -> Expr {
        let given_row = weakened(condition, true, &|atom| {
            if let Expr::Exists(root, exists) = atom
                && *root == self.root
            {
                AtomValue::Is(*exists)
            } else {
                AtomValue::Kept
            }
        });
        // The rows that the condition binds itself move up by one, to make room for the new quantifier.
        self.bound_in(&Binder::Row(0).expr(&given_row))
    }

    /// Replaces the row and its key by those of the outermost bound row.
    fn bound_in(&self, expr: &Expr) -> Expr {
        let mut expr = expr.map_children(|child, _| self.bound_in(child));
        match &mut expr {
            Expr::Path(path) | Expr::Is(path, _) | Expr::Sum(path, _) | Expr::Unique(path, _) => self.bind_path(path),
            Expr::In(root, _) | Expr::Exists(root, _) => self.bind_root(root),
            Expr::Elements(elements) => {
                self.bind_path(&mut elements.list);
                if let ListQuery::Sum(path) = &mut elements.query {
                    self.bind_path(path);
                }
            }
            // These have no paths of their own.
            Expr::Position(_)
            | Expr::Literal(_)
            | Expr::Compare(..)
            | Expr::Gone
            | Expr::Not(_)
            | Expr::All(_)
            | Expr::Any(_)
            | Expr::Implies(..)
            | Expr::Quantified { .. }
            | Expr::Count(_)
            | Expr::Arithmetic(..)
            | Expr::Convert(..)
            | Expr::Time(_)
            | Expr::Record(..) => {}
        }
        expr
    }

    fn bind_path(&self, path: &mut Path) {
        if path.root == Root::Input && path.steps[0] == Step::Input(self.input) {
            path.root = Root::Bound(0);
            path.steps[0] = Step::Slot(Slot::Key);
        } else {
            self.bind_root(&mut path.root);
        }
    }

    fn bind_root(&self, root: &mut Root) {
        if *root == self.root {
            *root = Root::Bound(0);
        } else if let Root::Other(lookup) = root {
            self.bind_path(&mut lookup.key);
        }
    }
}
