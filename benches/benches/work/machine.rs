//! One round of a pump: five events, one of them guarded. A single machine changes in place and emits nothing. With
//! keys, each event looks its pump up and returns an event, and the rounds visit all pumps in turn.

use super::Work;
use super::peers::{rust_fsm, smlang, statig};
use selvedge_benches::pump::{Build, Command, Degrade, Finish, Id, Pumps, Recover, Reply, Reset, Start};
use selvedge_benches::single_pump::Pump;
use std::hint::black_box;

/// An event of the pump.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Happens {
    Start(i64),
    Degrade(i64),
    Recover(i64),
    Finish,
    Reset,
}

/// The events of one round.
pub(crate) fn round(generation: i64) -> [Happens; 5] {
    [Happens::Start(generation), Happens::Degrade(3), Happens::Recover(9), Happens::Finish, Happens::Reset]
}

pub(crate) fn works() -> Vec<Work> {
    vec![
        Work {
            group: "state machine",
            name: "selvedge",
            prepare: |units| {
                let mut pump = Pump::new_with(()).into_any();
                rounds(units, move |happens| {
                    let pump = black_box(&mut pump);
                    let _ = match happens {
                        Happens::Start(generation) => pump.start(generation),
                        Happens::Degrade(level) => pump.degrade(level),
                        Happens::Recover(level) => pump.recover(level),
                        Happens::Finish => pump.finish(),
                        Happens::Reset => pump.reset(),
                    };
                })
            },
        },
        Work {
            group: "state machine",
            name: "statig",
            prepare: |units| {
                let mut pump = statig::new();
                rounds(units, move |happens| black_box(&mut pump).handle(&happens))
            },
        },
        Work {
            group: "state machine",
            name: "smlang",
            prepare: |units| {
                let mut pump = smlang::new();
                rounds(units, move |happens| smlang::take(black_box(&mut pump), happens))
            },
        },
        Work {
            group: "state machine",
            name: "rust-fsm",
            prepare: |units| {
                let mut pump = rust_fsm::Pump::default();
                rounds(units, move |happens| black_box(&mut pump).take(happens))
            },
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

fn rounds(units: usize, mut take: impl FnMut(Happens) + 'static) -> Box<dyn FnOnce()> {
    let happens: Vec<_> = (1..).take(units).flat_map(round).collect();
    Box::new(move || happens.into_iter().for_each(|happens| take(black_box(happens))))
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
