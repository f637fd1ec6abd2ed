//! A brute force with explicit queues, which knows nothing of the lowering of messages.

use selvedge_spec::interpret::{Input, Row, Value, World, apply, commands, step};
use selvedge_spec::ir::{CommandId, EntityId, System};
use std::collections::BTreeSet;

/// The most copies of one message that wait at a time. Leaving out runs with more keeps the search finite.
const MOST_COPIES: usize = 2;

/// The same for all messages together.
const MOST_WAITING: usize = 4;

/// The rows of a world that the declaration names.
pub(super) type VisibleRows = Vec<(EntityId, Row)>;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct QueuedMessage {
    command: CommandId,
    /// The row that has emitted the event, if it is the service's.
    origin: Option<(EntityId, Value)>,
    input: Input,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct QueueWorld {
    rows: World,
    waiting: Vec<QueuedMessage>,
    accepted: BTreeSet<QueuedMessage>,
}

pub(super) fn visible(system: &System, world: &World) -> VisibleRows {
    world.all_rows().filter(|(entity, _)| !system.is_hidden(*entity)).map(|(id, row)| (id, row.clone())).collect()
}

/// Returns the reachable rows of a declared system, and true if the result may differ from a check's: a message is
/// emitted twice, or the queues were full.
pub(super) fn explore(system: &System) -> (BTreeSet<VisibleRows>, bool) {
    let sent: Vec<_> =
        commands(system, &system.bounds[0]).filter(|(id, _)| system.command(*id).from.is_none()).collect();
    let mut open = vec![QueueWorld { rows: World::empty(system), waiting: Vec::new(), accepted: BTreeSet::new() }];
    let mut seen = BTreeSet::from_iter(open.clone());
    let mut has_copies = false;
    while let Some(world) = open.pop() {
        let is_read = |(id, input): &&(CommandId, Input)| {
            let command = system.command(*id);
            let row = world.rows.rows(command.entity).find(|row| Some(&row.key) == input.0[command.key_input].as_ref());
            command.reads.iter().all(|(index, field)| row.map(|row| &row.fields[field.0]) == Some(&input.0[*index]))
        };
        let mut steps: Vec<_> = sent.iter().filter(is_read).map(|(id, input)| (*id, input, None)).collect();
        steps.extend(world.accepted.iter().map(|message| (message.command, &message.input, None)));
        for (index, message) in world.waiting.iter().enumerate() {
            let holds_back =
                |earlier: &QueuedMessage| (earlier.command, &earlier.origin) == (message.command, &message.origin);
            if message.origin.is_none() || !world.waiting[..index].iter().any(holds_back) {
                steps.push((message.command, &message.input, Some(index)));
            }
        }
        for (id, input, position) in steps {
            let after = successor(system, &world, (id, input), position);
            let copies = |message: &QueuedMessage| after.waiting.iter().filter(|other| *other == message).count();
            has_copies |= after.waiting.iter().any(|message| copies(message) > 1 || after.accepted.contains(message));
            if after.waiting.iter().all(|message| copies(message) <= MOST_COPIES)
                && after.waiting.len() <= MOST_WAITING
                && seen.insert(after.clone())
            {
                open.push(after);
            }
        }
    }
    let is_cut_off = seen.iter().any(|world| world.waiting.len() == MOST_WAITING);
    (seen.iter().map(|world| visible(system, &world.rows)).collect(), has_copies || is_cut_off)
}

/// Executes a command, which delivers the waiting message at `position` if that is given.
fn successor(
    system: &System,
    world: &QueueWorld,
    (id, input): (CommandId, &Input),
    position: Option<usize>,
) -> QueueWorld {
    let result = step(system, &world.rows, id, input).expect("the declaration answers");
    let mut after = world.clone();
    apply(&mut after.rows, &result);
    if let Some(position) = position.filter(|_| result.error.is_none()) {
        after.accepted.insert(after.waiting.remove(position));
    }
    let more_events = result.more_events.iter().map(|more| (more.row.clone(), &more.event));
    for (row, (event, values)) in result.event.iter().map(|event| (None, event)).chain(more_events) {
        let origin = row.unwrap_or_else(|| (result.entity, result.key.clone()));
        let fields = &system.events[event.0].fields;
        for (index, receiver) in system.commands.iter().enumerate().filter(|(_, it)| it.comes_from(*event)) {
            let value = |name: &str| values[fields.iter().position(|field| field.name.text == name)?].clone();
            after.waiting.push(QueuedMessage {
                command: CommandId(index),
                origin: (!system.is_outside(origin.0)).then(|| origin.clone()),
                input: Input(receiver.inputs.iter().map(|input| value(input.name.as_str())).collect()),
            });
        }
    }
    after.waiting.sort_by(|one, other| (one.command, &one.origin).cmp(&(other.command, &other.origin)));
    after
}
