//! A `MachineActor` has each order of timers that the instant of a message can cause.

use selvedge::Timestamp;
use selvedge_engine::model::MachineActor;
use selvedge_engine::stateright::Model;
use selvedge_engine::stateright::actor::{ActorModel, Network};
use std::collections::BTreeSet;
use std::convert::Infallible;

/// A limit that counts from the start, and retries that count from a message. All times are milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Call {
    limit: Option<i64>,
    pause: i64,
    retries_left: u8,
    retry: Option<i64>,
    /// True if the limit has no timer before the message.
    is_limit_hidden: bool,
    /// True if the first timer ends the call.
    ends_early: bool,
    is_retry_first_in_tie: bool,
    /// `m` for the message, `l` for the limit, and `r` for a retry.
    history: String,
}

impl Call {
    fn receive(&mut self, now: Timestamp) {
        self.history.push('m');
        self.is_limit_hidden = false;
        self.retry = Some(now.millis() + self.pause);
    }

    fn next_deadline(&self) -> Option<Timestamp> {
        let limit = if self.is_limit_hidden { None } else { self.limit };
        limit.into_iter().chain(self.retry).min().map(Timestamp::from_millis)
    }

    fn handle_timeout(&mut self, now: Timestamp) -> Option<()> {
        let is_tie = self.retry == self.limit;
        let is_retry = self.retry.map(Timestamp::from_millis) == self.next_deadline();
        if is_retry && (self.is_retry_first_in_tie || !is_tie) {
            self.history.push('r');
            self.retries_left -= 1;
            self.retry = if self.retries_left > 0 { Some(now.millis() + self.pause) } else { None };
        } else {
            self.history.push('l');
            self.limit = None;
        }

        if self.ends_early {
            (self.limit, self.retry) = (None, None);
        }
        None
    }

    fn fire_before(&mut self, end: i64, earliest: i64) {
        while let Some(deadline) = self.next_deadline().filter(|deadline| deadline.millis() < end) {
            self.handle_timeout(deadline.max(Timestamp::from_millis(earliest)));
        }
    }
}

/// The histories with a message in each millisecond.
fn real_histories(call: &Call) -> BTreeSet<String> {
    let history = |arrival| {
        let mut call = call.clone();
        call.fire_before(arrival, 0);
        call.receive(Timestamp::from_millis(arrival));
        call.fire_before(i64::MAX, arrival);
        call.history
    };
    (0..30).map(history).collect()
}

/// The histories of all complete runs of an actor that sends the message to itself.
fn explored_histories(call: &Call) -> BTreeSet<String> {
    let receive = |call: &mut Call, (), now| {
        call.receive(now);
        Ok::<_, Infallible>(None)
    };
    let actor = MachineActor::new(call.clone(), 0, receive)
        .starting_with(|_, _| Ok::<_, Infallible>([()]))
        .with_timers(Call::next_deadline, Call::handle_timeout);
    let model = ActorModel::new((), ()).actor(actor).init_network(Network::new_unordered_nonduplicating([]));

    let mut histories = BTreeSet::new();
    let mut open = model.init_states();
    while let Some(world) = open.pop() {
        let next = model.next_states(&world);
        if next.is_empty() {
            histories.insert(world.actor_states[0].machine.history.clone());
        }
        open.extend(next);
    }
    histories
}

#[test]
fn every_order_of_a_message_and_two_timers_is_explored() {
    let mut all = BTreeSet::new();
    for pause in 1..=12 {
        for variant in 0..32_u8 {
            let call = Call {
                limit: Some(10),
                pause,
                retries_left: 1 + variant / 8,
                retry: None,
                is_limit_hidden: variant & 1 != 0,
                ends_early: variant & 2 != 0,
                is_retry_first_in_tie: variant & 4 != 0,
                history: String::new(),
            };
            let explored = explored_histories(&call);
            assert_eq!(explored, real_histories(&call), "{call:?}");
            all.extend(explored);
        }
    }
    assert!(["mrl", "mlr", "lmr", "mrlr"].iter().all(|order| all.contains(*order)), "{all:?}");
}
