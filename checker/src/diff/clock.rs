//! The clock of a random walk. It jumps to the instants at which a guard can change its value.

use super::Versions;
use super::draw::half_the_time;
use super::observe::Worlds;
use fastrand::Rng;
use selvedge_instant::millis::clamped;
use selvedge_spec::interpret::{self, Row, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, System};

impl Versions<'_> {
    pub(super) fn read_clock(self) -> bool {
        self.old.reads_clock() || self.new.reads_clock()
    }
}

/// Draws the instant of the next step: a stored instant, that of a timer or the present one, perhaps moved by one of
/// the numbers that the declarations mention or the row stores.
pub(super) fn next_instant(versions: Versions<'_>, worlds: &Worlds, numbers: &[Value], random: &mut Rng) -> i64 {
    let (system, world) = if random.bool() { (versions.old, &worlds.old) } else { (versions.new, &worlds.new) };
    let mut instants = vec![worlds.now];
    // `millis` gives the milliseconds of an instant, and takes any integer for a number of milliseconds.
    let mut offsets: Vec<i64> = numbers.iter().filter_map(Value::millis).collect();
    if let Some((entity, row)) = draw_row(world, random) {
        let commands = (0..system.commands.len()).map(CommandId).filter(|id| system.command(*id).entity == entity);
        instants.extend(commands.filter_map(|id| due(system, id, row)));
        for value in row.fields.iter().flatten() {
            match value {
                Value::Timestamp(_) => instants.extend(value.millis()),
                _ => offsets.extend(value.millis()),
            }
        }
    }

    let base = random.choice(instants).unwrap_or(worlds.now);
    // Half of the offsets are such numbers. The others give the base itself, or the millisecond before or after it.
    let known_offset = half_the_time(random.choice(offsets), random);
    let small_offset = random.i64(-1..=1);
    let offset = known_offset.unwrap_or(small_offset);
    let is_subtracted = random.u8(..4) == 0;
    let sign = if is_subtracted { -1 } else { 1 };

    // The clock never goes back.
    clamped(i128::from(base) + sign * i128::from(offset)).max(worlds.now)
}

/// Draws a row; `None` if the world has none.
fn draw_row<'w>(world: &'w World, random: &mut Rng) -> Option<(EntityId, &'w Row)> {
    // Drawing from an empty range would panic.
    let index = random.usize(..world.all_rows().count().max(1));
    world.all_rows().nth(index)
}

/// The instant from which a timer is due for a row; `None` if the row has no such timer, or it reads an absent value.
fn due(system: &System, command: CommandId, row: &Row) -> Option<i64> {
    interpret::due_at(system, command, row).ok()?
}

/// An instant as JSON.
pub(super) fn instant_json(millis: i64) -> serde_json::Value {
    selvedge_instant::Instant::from_millis(millis.into()).to_string().into()
}
