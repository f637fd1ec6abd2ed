//! The rows that no command creates, such as plans or rooms. Somebody enters them by hand, also after the migration.
//!
//! An induction gets commands that enter any row, so it does not take such a table to stay as it is. If a room starts
//! in `Open`, and a bound also has first rooms in `Closed`, these commands are:
//!
//! ```text
//! enter Room(key, each field)             when absent    => create, and set each field to its input
//! enter Room in Closed(key, each field)   when in Open   => move to Closed
//! ```
//!
//! A search needs no such commands: it gives a new table the first rows of the bound.

use super::phases::add_move;
use super::union::Union;
use selvedge_spec::ir::build::all;
use selvedge_spec::ir::{
    Assignment, Command, Effect, EntityId, Expr, FieldId, Outcome, Path, Root, SpanId, StateId, Step, System, ValueExpr,
};
use std::collections::BTreeSet;

impl Union<'_> {
    /// The entities of the new version whose rows no command of either version creates.
    pub(super) fn entered_by_hand(&self) -> impl Iterator<Item = EntityId> {
        // `self.system` has the commands of both versions.
        (0..self.new.entities.len()).map(EntityId).filter(|entity| !self.system.creates_rows(*entity))
    }
}

/// Returns the commands that enter such rows while `may_enter` holds, and adds the moves that they take to `phased`.
///
/// `union` has the old and the new version. `phased` is the whole migration as one system: the items of both, and a row
/// that says how far the migration has come. The ids of the new version are valid there.
///
/// `template` is any command whose first input is its key, and whose last outcome changes nothing.
pub(super) fn commands(union: &Union<'_>, phased: &mut System, template: &Command, may_enter: &Expr) -> Vec<Command> {
    let mut commands = Vec::new();
    for id in union.entered_by_hand() {
        let entity = union.new.entity(id);
        let inputs: Vec<_> = std::iter::once(&entity.key).chain(&entity.fields).cloned().collect();
        let blank = Command { entity: id, inputs, ..template.clone() };

        let initial = entity.initial[0];
        let is_absent = Expr::Exists(Root::Row, false);
        let may_create = all([may_enter.clone(), is_absent]);
        let sets = (0..entity.fields.len()).map(copy_from_input).collect();
        commands.push(entering(&blank, format!("enter {}", entity.name), may_create, Effect::Create(initial), sets));

        // A row is created in the initial state, so one that is entered in another takes a second step.
        for state in first_states(union.new, id).into_iter().filter(|state| *state != initial) {
            let to_state = add_move(union, phased, id, [initial, state]);
            let name = format!("enter {} in {}", entity.name, entity.state(state).name);
            let is_initial = Expr::In(Root::Row, [initial].into());
            let may_move = all([may_enter.clone(), is_initial]);
            commands.push(entering(&blank, name, may_move, Effect::Move(to_state), Vec::new()));
        }
    }
    commands
}

/// A copy of `blank` that has an effect if the guard holds, and otherwise changes nothing.
fn entering(blank: &Command, name: String, guard: Expr, effect: Effect, sets: Vec<Assignment>) -> Command {
    let otherwise = blank.outcomes.last().expect("the template has outcomes");
    let done = Outcome { guard: Some(guard), effect, sets, wire: "done".to_owned(), ..otherwise.clone() };
    let mut command = Command { outcomes: vec![done, otherwise.clone()], ..blank.clone() };
    command.name.text = name;
    command
}

/// Sets a field to its input. The inputs are the key, and then the fields.
fn copy_from_input(field: usize) -> Assignment {
    let input = Path { root: Root::Input, steps: vec![Step::Input(field + 1)] };
    Assignment { field: FieldId(field), value: ValueExpr::Path(input), at: SpanId::default() }
}

/// The initial states of an entity, and those of its first rows in all bounds.
fn first_states(system: &System, entity: EntityId) -> BTreeSet<StateId> {
    let rows = system.bounds.iter().flat_map(|bound| &bound.start).flat_map(|start| &start.rows);
    rows.filter(|row| row.entity == entity)
        .flat_map(|row| row.states.iter().copied())
        .chain(system.entity(entity).initial.iter().copied())
        .collect()
}
