//! A machine as an actor of stateright, which has the models of networks.

use super::arrivals;
use selvedge::Timestamp;
use stateright::actor::{Actor, Id, Out, model_timeout};
use std::borrow::Cow;
use std::cmp::Ordering;
use std::fmt::{self, Debug};
use std::hash::Hash;
use std::sync::Arc;

type Receive<M, E> = dyn Fn(&mut M, E, Timestamp) -> Vec<E> + Send + Sync;
type Wake<M, E> = dyn Fn(&mut M, Timestamp) -> Vec<E> + Send + Sync;

/// The key of the choice among the instants at which a message can arrive.
const ARRIVAL: &str = "arrival";

/// The most timers that are fired ahead to compare two such instants.
const LOOK_AHEAD: usize = 32;

/// A machine `M` in any state that exchanges its events `E` with one peer.
///
/// Each actor has a clock of its own. That starts at the Unix epoch, and moves to the deadline of a timer that fires.
/// A timer can fire before or after any message, however long its delay. If the instant at which a message arrives
/// decides the order of the timers after it, the search tries instants with each order.
#[derive(Clone)]
pub struct MachineActor<M, E> {
    machine: M,
    peer: Id,
    start: Arc<Wake<M, E>>,
    receive: Arc<Receive<M, E>>,
    next_deadline: fn(&M) -> Option<Timestamp>,
    handle_timeout: Arc<Wake<M, E>>,
}

/// The state of a [`MachineActor`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct Endpoint<M, E> {
    /// The machine.
    pub machine: M,
    /// The reading of its clock.
    pub now: Timestamp,
    /// A message that has left the network, while the search chooses the instant of its arrival.
    pub arriving: Option<E>,
}

/// An event in the network. Stateright sorts its messages and events have no order, so this compares their `Debug` texts.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct Packet<E> {
    /// The event.
    pub event: E,
}

impl<E: Debug + Eq> Ord for Packet<E> {
    fn cmp(&self, other: &Self) -> Ordering {
        if self == other { Ordering::Equal } else { format!("{:?}", self.event).cmp(&format!("{:?}", other.event)) }
    }
}

impl<E: Debug + Eq> PartialOrd for Packet<E> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<M: 'static, E: 'static> MachineActor<M, E> {
    /// Creates an actor. `receive` passes a message to the machine, and returns the events that go to the peer. If it
    /// returns an error, the message is dropped.
    pub fn new<O: IntoIterator<Item = E>, X>(
        machine: M,
        peer: impl Into<Id>,
        receive: impl Fn(&mut M, E, Timestamp) -> Result<O, X> + Send + Sync + 'static,
    ) -> Self {
        Self {
            machine,
            peer: peer.into(),
            start: Arc::new(|_, _| Vec::new()),
            receive: Arc::new(move |machine, message, now| {
                receive(machine, message, now).into_iter().flatten().collect()
            }),
            next_deadline: |_| None,
            handle_timeout: Arc::new(|_, _| Vec::new()),
        }
    }

    /// Adds the transition that the machine takes first.
    ///
    /// # Panics
    /// The check panics if that is refused, because it would then find nothing.
    #[must_use]
    pub fn starting_with<O: IntoIterator<Item = E>, X: Debug>(
        self,
        start: impl Fn(&mut M, Timestamp) -> Result<O, X> + Send + Sync + 'static,
    ) -> Self {
        let start =
            move |machine: &mut M, now| Vec::from_iter(start(machine, now).expect("the first transition is taken"));
        Self { start: Arc::new(start), ..self }
    }

    /// Lets the timers of the machine fire. The arguments are its methods of these names.
    #[must_use]
    pub fn with_timers<O: IntoIterator<Item = E>>(
        self,
        next_deadline: fn(&M) -> Option<Timestamp>,
        handle_timeout: impl Fn(&mut M, Timestamp) -> O + Send + Sync + 'static,
    ) -> Self {
        let handle_timeout = Arc::new(move |machine: &mut M, now| Vec::from_iter(handle_timeout(machine, now)));
        Self { next_deadline, handle_timeout, ..self }
    }
}

impl<M: Debug, E> Debug for MachineActor<M, E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("MachineActor").field("machine", &self.machine).field("peer", &self.peer).finish_non_exhaustive()
    }
}

impl<M: Clone + Debug + PartialEq + Hash, E: Clone + Debug + Eq + Hash> MachineActor<M, E> {
    /// Sends the events of a step, and lets the one timer of the actor run just while the machine has a deadline.
    fn finish_step(&self, machine: &M, events: Vec<E>, out: &mut Out<Self>) {
        events.into_iter().for_each(|event| out.send(self.peer, Packet { event }));
        match (self.next_deadline)(machine) {
            Some(_) => out.set_timer((), model_timeout()),
            None => out.cancel_timer(()),
        }
    }

    /// Passes the arriving message to the machine, if there is one.
    fn deliver(&self, end: &mut Endpoint<M, E>, out: &mut Out<Self>) {
        let Some(event) = end.arriving.take() else { return };
        out.remove_random(ARRIVAL);
        let events = (self.receive)(&mut end.machine, event, end.now);
        self.finish_step(&end.machine, events, out);
    }

    /// The deadlines of the timers that fire after a message at this instant, if no other message comes.
    fn deadlines_after(&self, machine: &M, event: &E, mut now: Timestamp) -> Vec<Timestamp> {
        let mut machine = machine.clone();
        (self.receive)(&mut machine, event.clone(), now);

        let fire = || {
            let deadline = (self.next_deadline)(&machine)?;
            now = now.max(deadline);
            (self.handle_timeout)(&mut machine, now);
            Some(deadline)
        };
        std::iter::from_fn(fire).take(LOOK_AHEAD).collect()
    }
}

impl<M: Clone + Debug + PartialEq + Hash, E: Clone + Debug + Eq + Hash> Actor for MachineActor<M, E> {
    type Msg = Packet<E>;
    type State = Endpoint<M, E>;
    type Timer = ();
    type Storage = ();
    type Random = Timestamp;

    fn on_start(&self, _: Id, _: &Option<()>, out: &mut Out<Self>) -> Endpoint<M, E> {
        let mut end = Endpoint { machine: self.machine.clone(), now: Timestamp::from_millis(0), arriving: None };
        let events = (self.start)(&mut end.machine, end.now);
        self.finish_step(&end.machine, events, out);
        end
    }

    fn on_msg(&self, _: Id, end: &mut Cow<'_, Endpoint<M, E>>, _: Id, packet: Packet<E>, out: &mut Out<Self>) {
        // Stateright would leave a message in the network if it changed nothing. A refused one must be gone.
        let end = end.to_mut();
        // No message overtakes another here. The later instants of the first one are tried on other paths.
        self.deliver(end, out);

        let deadlines_after = |arrival| self.deadlines_after(&end.machine, &packet.event, arrival);
        let instants = arrivals::distinct(end.now, (self.next_deadline)(&end.machine), &deadlines_after);
        end.arriving = Some(packet.event);
        if instants.len() == 1 {
            self.deliver(end, out);
        } else {
            out.cancel_timer(());
            out.choose_random(ARRIVAL, instants);
        }
    }

    fn on_random(&self, _: Id, end: &mut Cow<'_, Endpoint<M, E>>, arrival: &Timestamp, out: &mut Out<Self>) {
        let end = end.to_mut();
        end.now = *arrival;
        self.deliver(end, out);
    }

    fn on_timeout(&self, _: Id, end: &mut Cow<'_, Endpoint<M, E>>, (): &(), out: &mut Out<Self>) {
        let end = end.to_mut();
        end.now = (self.next_deadline)(&end.machine).map_or(end.now, |deadline| deadline.max(end.now));
        let events = (self.handle_timeout)(&mut end.machine, end.now);
        self.finish_step(&end.machine, events, out);
    }
}
