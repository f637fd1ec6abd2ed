//! Faults in values that no guard reads: the check detects a stale value, or one from another field, by a shortest
//! path.

use super::support::{assert_violated, declared, subject, within};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::__private::subject::{Fault, Interpreted, Observed, Subject};
use selvedge_report::report::Report;
use selvedge_report::report::SubjectKind;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Input, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, LoweredSystem, StateId};
use std::sync::Arc;

/// A sheet with a note that no guard reads, any number of overwrites, and the writer's name.
const SHEET: &str = r#"context example.sheet {
    record Note { text: String, by: String? }
    entity Sheet {
        key number: Int;
        note: Note?;
        last: String?;
        states initial Blank, Written;
        move write: any -> Written;
        move wipe: Written -> Blank;
    }
    error NoSheet { number: Int }
    error Unwritten { number: Int, by: String? }
    event Laid { number: Int }
    event Noted { number: Int, text: String, by: String? }
    event Wiped { number: Int, by: String? }
    command Lay(number: Int) on Sheet[number] {
        laid when absent => create, emit Laid;
        lies otherwise => keep;
    }
    command Write(number: Int, text: String, by: String?) on Sheet[number] {
        missing when absent => reject NoSheet;
        written otherwise => move write, set { note = { text, by } }, emit Noted;
    }
    command Wipe(number: Int, by: String?) on Sheet[number] {
        missing when absent => reject NoSheet;
        blank when in Blank => reject Unwritten;
        wiped otherwise => move wipe, set { last = input.by }, clear { note }, emit Wiped;
    }
    view Sheets of Sheet { rows all; order none; fresh read_your_writes; show all; }
    bound two { Sheet: 2; text: {"a", "b", "c", "d"}; by: {none, "x", "y", "z"}; }
    always noted: all sheet in Sheet: sheet in Written implies sheet.note is some;
}"#;

/// The interpreter with a fault in its rows or replies.
struct Bent {
    inner: Interpreted,
    bend: Bend,
}

type Bend = fn(&World, &mut World, &mut Reply);

impl Subject for Bent {
    type World = World;

    fn first(&self) -> World {
        self.inner.first()
    }

    fn step(&self, world: &World, command: usize) -> Result<(World, Reply), Fault> {
        let (mut after, mut reply) = self.inner.step(world, command)?;
        (self.bend)(world, &mut after, &mut reply);
        Ok((after, reply))
    }

    fn restore(&self, rows: &World) -> Option<World> {
        Some(rows.clone())
    }

    fn observe(&self, world: &World) -> Result<Observed, Fault> {
        self.inner.observe(world)
    }

    fn kind(&self) -> SubjectKind {
        SubjectKind::MutantInBound
    }
}

const SHEETS: EntityId = EntityId(0);
const BLANK: StateId = StateId(0);

/// The note of a sheet before and after a step that overwrote it.
fn written_over(before: &World, after: &World) -> Option<(Arc<[Option<Value>]>, selvedge_spec::interpret::Row)> {
    let row = after.rows(SHEETS).find(|row| before.row(SHEETS, &row.key).is_some_and(|old| old != *row))?;
    match before.row(SHEETS, &row.key).and_then(|old| old.fields[0].clone()) {
        Some(Value::Record(old)) if row.fields[0].is_some() => Some((old, row.clone())),
        _ => None,
    }
}

/// Keeps the old note.
fn kept(before: &World, after: &mut World, _: &mut Reply) {
    if let Some((old, mut row)) = written_over(before, after) {
        row.fields[0] = Some(Value::Record(old));
        after.put(SHEETS, row);
    }
}

/// Stores the previous writer with the new note.
fn half_kept(before: &World, after: &mut World, _: &mut Reply) {
    let Some((old, mut row)) = written_over(before, after) else { return };
    if let Some(Value::Record(new)) = &row.fields[0] {
        row.fields[0] = Some(Value::Record([new[0].clone(), old[1].clone()].into()));
        after.put(SHEETS, row);
    }
}

/// Emits the old note.
fn told_late(before: &World, after: &mut World, reply: &mut Reply) {
    if let (Some((_, payload)), Some((old, _))) = (&mut reply.event, written_over(before, after)) {
        payload[1].clone_from(&old[0]);
    }
}

/// Stores the last person who wiped the sheet as writer. They differ in few worlds.
fn taken_for_another(_: &World, after: &mut World, _: &mut Reply) {
    for mut row in after.rows(SHEETS).cloned().collect::<Vec<_>>() {
        if let (Some(Value::Record(note)), Some(_)) = (&row.fields[0], &row.fields[1]) {
            row.fields[0] = Some(Value::Record([note[0].clone(), row.fields[1].clone()].into()));
            after.put(SHEETS, row);
        }
    }
}

/// Always reports the same person in the error.
fn told_a_constant(_: &World, _: &mut World, reply: &mut Reply) {
    if let Some((_, payload)) = reply.error.as_mut().filter(|(_, payload)| payload.len() == 2) {
        payload[1] = None;
    }
}

/// Loses the last person who wiped the sheet in a step that changes nothing.
fn forgotten(before: &World, after: &mut World, _: &mut Reply) {
    for mut row in after.rows(SHEETS).cloned().collect::<Vec<_>>() {
        let is_kept = before.row(SHEETS, &row.key) == Some(&row) && row.state == BLANK;
        if is_kept && row.fields[1] == Some(Value::text("z")) {
            row.fields[1] = None;
            after.put(SHEETS, row);
        }
    }
}

fn checked(bend: Bend) -> Report {
    let make = |system: &Arc<LoweredSystem>, commands: &[(CommandId, Input)]| {
        Ok(Bent { inner: Interpreted::new(Arc::clone(system), commands.into()), bend })
    };
    subject(&declared(SHEET), &within("two", EngineChoice::Exact), make)
}

#[test]
fn a_value_that_is_stale_or_from_elsewhere_is_found_by_its_shortest_path() {
    let bends: [(Bend, &str, usize); 6] = [
        (kept, "effects_as_declared", 3),
        (half_kept, "effects_as_declared", 3),
        (told_late, "events_as_declared", 3),
        (taken_for_another, "effects_as_declared", 4),
        (told_a_constant, "errors_as_declared", 2),
        (forgotten, "keeps_change_nothing", 4),
    ];
    for (bend, rule, steps) in bends {
        assert_violated(&checked(bend), rule, steps, rule);
    }
}
