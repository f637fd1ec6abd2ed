//! Five events of a pump. A single machine changes in place, emits nothing, and gets its events in a random order. With keys,
//! each event looks its pump up and returns an event, and the rounds visit all pumps in turn.

use super::Work;
use super::peers::{rust_fsm, smlang, statig};
use selvedge_benches::pump::{Build, Command, Degrade, Finish, Id, Pumps, Recover, Reply, Reset, Start};
use selvedge_benches::single_pump::{by_event, by_method};
use std::hint::black_box;
use std::sync::LazyLock;

pub(crate) use by_event::Happens;

/// The events of one round.
pub(crate) fn round(generation: i64) -> [Happens; 5] {
    [Happens::Start(generation), Happens::Degrade(3), Happens::Recover(9), Happens::Finish, Happens::Reset]
}

pub(crate) fn works() -> Vec<Work> {
    vec![
        Work {
            group: "state machine",
            name: "selvedge",
            prepare: |units| walk(units, || by_event::Pump::new().into_any(), |pump, happens| _ = pump.take(happens)),
        },
        Work {
            group: "state machine",
            name: "statig",
            prepare: |units| walk(units, statig::new, |pump, happens| pump.handle(&happens)),
        },
        Work { group: "state machine", name: "smlang", prepare: |units| walk(units, smlang::new, smlang::take) },
        Work {
            group: "state machine",
            name: "rust-fsm",
            prepare: |units| walk(units, rust_fsm::Pump::default, rust_fsm::Pump::take),
        },
        Work {
            group: "state machine",
            name: "hand-written",
            prepare: |units| walk(units, ByHand::default, |pump, happens| _ = pump.take(happens)),
        },
        Work {
            group: "state machine",
            name: "selvedge, a method for each event",
            prepare: |units| walk(units, || by_method::Pump::new().into_any(), call_method),
        },
        Work { group: "keyed, 1 row", name: "selvedge", prepare: |units| generated(units, 1) },
        Work { group: "keyed, 1 row", name: BY_HAND, prepare: |units| by_hand(units, 1) },
        Work { group: "keyed, 8 rows", name: "selvedge", prepare: |units| generated(units, 8) },
        Work { group: "keyed, 8 rows", name: BY_HAND, prepare: |units| by_hand(units, 8) },
        Work { group: "keyed, 1,000 rows", name: "selvedge", prepare: |units| generated(units, 1_000) },
        Work { group: "keyed, 1,000 rows", name: BY_HAND, prepare: |units| by_hand(units, 1_000) },
    ]
}

const BY_HAND: &str = "hand-written, same hash function";

fn generated(units: usize, rows: usize) -> Box<dyn FnOnce()> {
    let add = |pumps: &mut Pumps, id| drop::<Reply>(pumps.execute(Command::Build(Build { id: Id::new(id) })));
    keyed_rounds(units, rows, add, |pumps, id, happens| drop::<Reply>(black_box(pumps.execute(command(id, happens)))))
}

fn by_hand(units: usize, rows: usize) -> Box<dyn FnOnce()> {
    #[allow(clippy::disallowed_types, reason = "what one takes without another thought")]
    type Map = std::collections::HashMap<i64, ByHand, foldhash::fast::RandomState>;

    let add = |pumps: &mut Map, id| _ = pumps.insert(id, ByHand::default());
    keyed_rounds(units, rows, add, |pumps, id, happens| {
        black_box(pumps.get_mut(&id).and_then(|pump| pump.take(happens)));
    })
}

/// Divides the rounds among several stores with random keys, so that no single collision of hashes shows.
fn keyed_rounds<P: Default + 'static>(
    units: usize,
    rows: usize,
    add: impl Fn(&mut P, i64),
    take: impl Fn(&mut P, i64, Happens) + 'static,
) -> Box<dyn FnOnce()> {
    let mut random = fastrand::Rng::with_seed(1);
    let generations: Vec<i64> = (1..).take(units).collect();
    let mut stores = Vec::new();
    for generations in generations.chunks(rows.max(units / 25)) {
        let mut pumps = P::default();
        let ids: Vec<_> = (0..rows).map(|_| random.i64(..)).collect();
        ids.iter().for_each(|id| add(&mut pumps, *id));

        let rounds = generations.iter().zip(ids.iter().cycle());
        let events: Vec<_> =
            rounds.flat_map(|(generation, id)| round(*generation).map(|happens| (*id, happens))).collect();
        stores.push((pumps, events));
    }

    Box::new(move || {
        for (mut pumps, events) in stores {
            for (id, happens) in events {
                take(&mut pumps, black_box(id), black_box(happens));
            }
            // Freeing the pumps is no part of a round.
            std::mem::forget(pumps);
        }
    })
}

/// The length of the random walk. A branch predictor would learn a much shorter one.
const WALK_LENGTH: usize = 1 << 18;

/// The events that each machine gets. One in eight is drawn without regard to the state, and the others are legal.
static WALK: LazyLock<Vec<Happens>> = LazyLock::new(|| {
    let mut random = fastrand::Rng::with_seed(1);
    let mut pump = ByHand::default();
    let mut events = Vec::new();
    while events.len() < WALK_LENGTH {
        let may_be_illegal = random.u8(..8) == 0;
        loop {
            let happens = round(pump.generation + random.i64(0..4))[random.usize(..5)];
            if pump.take(happens).is_some() || may_be_illegal {
                break events.push(happens);
            }
        }
    }
    events
});

/// Gives a machine five events of the walk for each unit. At its end, a new machine begins it again.
fn walk<M>(units: usize, new: impl Fn() -> M + 'static, take: impl Fn(&mut M, Happens) + 'static) -> Box<dyn FnOnce()> {
    let walk = LazyLock::force(&WALK);
    let length = 5 * units;
    Box::new(move || {
        for taken in (0..length).step_by(WALK_LENGTH) {
            let mut pump = new();
            for happens in walk.iter().take(length - taken) {
                take(black_box(&mut pump), *happens);
            }
        }
    })
}

fn call_method(pump: &mut by_method::AnyPump, happens: Happens) {
    let _ = match happens {
        Happens::Start(generation) => pump.start(generation),
        Happens::Degrade(level) => pump.degrade(level),
        Happens::Recover(level) => pump.recover(level),
        Happens::Finish => pump.finish(),
        Happens::Reset => pump.reset(),
    };
}

fn command(id: i64, happens: Happens) -> Command {
    let id = Id::new(id);
    match happens {
        Happens::Start(generation) => Command::Start(Start { id, generation }),
        Happens::Degrade(level) => Command::Degrade(Degrade { id, level }),
        Happens::Recover(level) => Command::Recover(Recover { id, level }),
        Happens::Finish => Command::Finish(Finish { id }),
        Happens::Reset => Command::Reset(Reset { id }),
    }
}

#[derive(Debug, Default)]
enum State {
    #[default]
    Idle,
    Running,
    Degraded,
    Done,
}

#[derive(Debug, Default)]
struct ByHand {
    state: State,
    generation: i64,
    level: Option<i64>,
}

impl ByHand {
    /// Handles an event. Returns it if it was legal.
    fn take(&mut self, happens: Happens) -> Option<Happens> {
        match (&self.state, happens) {
            (State::Idle, Happens::Start(generation)) if generation > self.generation => {
                (self.state, self.generation) = (State::Running, generation);
            }
            (State::Running, Happens::Degrade(level)) => (self.state, self.level) = (State::Degraded, Some(level)),
            (State::Degraded, Happens::Recover(level)) => (self.state, self.level) = (State::Running, Some(level)),
            (State::Running, Happens::Finish) => self.state = State::Done,
            (State::Done, Happens::Reset) => (self.state, self.level) = (State::Idle, None),
            _ => return None,
        }
        Some(happens)
    }
}
