//! Standalone machines with the types and the functions of a program. `checker/tests/standalone` compares their logic with the
//! interpreter.

use std::cell::Cell;
use std::rc::Rc;
use std::time::Duration;

selvedge::lifecycle!(file = "generated/tunnel.life");

/// It has no trait at all.
pub(crate) struct Key(u8);

fn is_weak(key: &Key) -> bool {
    key.0 == 0
}

fn line_end(bytes: &[u8]) -> Option<usize> {
    bytes.iter().position(|byte| *byte == b'\n')
}

/// Counts how often it is dropped.
struct Socket(Rc<Cell<u8>>);

impl Drop for Socket {
    fn drop(&mut self) {
        self.0.set(self.0.get() + 1);
    }
}

fn secured<S>(socket: S) -> AnyTunnel<S> {
    Tunnel::new().dial(socket, Duration::ZERO).secure(Key(7)).unwrap().into_any()
}

#[test]
fn an_event_has_a_part_of_the_input_itself() {
    let input = b"skip\nhello";
    let mut tunnel = secured(());
    let allocations = allocation_counter::measure(|| {
        let Ok(Some(TunnelEvent::Data { bytes: rest })) = tunnel.receive(input) else { panic!("a line ends") };
        assert!(std::ptr::eq(rest, &raw const input[5..]));

        tunnel.announce(3).unwrap();
        let Ok(Some(TunnelEvent::Data { bytes })) = tunnel.receive(rest) else { panic!("a frame is open") };
        assert!(std::ptr::eq(bytes, &raw const input[5..8]));
    });
    assert_eq!((tunnel.frames(), allocations.count_total), (1, 0));
    assert!(matches!(tunnel.note("hi"), Ok(Some(TunnelEvent::Note { text: "hi" }))));
}

#[test]
fn an_owned_value_moves_through_the_states_and_is_dropped_once() {
    let drops = Rc::new(Cell::new(0));
    let mut tunnel = secured(Socket(drops.clone()));
    tunnel.announce(1).unwrap();
    assert!(tunnel.announce(1).is_err());
    assert!(matches!(tunnel.state(), TunnelState::Frame(Frame { key: Key(7), left: 1, .. })));
    assert_eq!(format!("{:?}", tunnel.state()), "Frame { left: 1, .. }");

    let Ok(Some(TunnelEvent::Released { socket, key })) = tunnel.close() else { panic!("it is open") };
    assert_eq!((key.0, drops.get(), tunnel.state().name()), (7, 0, "Idle"));
    drop(socket);
    assert_eq!(drops.get(), 1);
}

#[test]
fn a_rejected_typed_machine_keeps_its_value() {
    let rejected = Tunnel::new().dial("socket", Duration::ZERO).secure(Key(0)).unwrap_err();
    assert_eq!((rejected.error, rejected.subject.state().socket), (TunnelError::WeakKey, "socket"));

    let TypedTunnel::Header(header) = secured("socket").into_typed() else { panic!("it is secured") };
    assert_eq!(header.announce(0).unwrap_err().error.to_string(), "`announce` is refused in state `Header`");
}

/// The instant of a program.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Ticks(u32);

impl From<Ticks> for Timestamp {
    fn from(ticks: Ticks) -> Self {
        Self::from_millis(i64::from(ticks.0) * 10)
    }
}

#[test]
fn a_timer_runs_on_the_clock_of_the_caller() {
    let drops = Rc::new(Cell::new(0));
    let mut tunnel = Tunnel::new().dial(Socket(drops.clone()), Ticks(100)).into_any();
    assert_eq!(tunnel.next_deadline().map(Duration::from), Some(Duration::from_secs(6)));

    assert!(tunnel.handle_timeout(Duration::from_micros(5_999_999)).is_none());
    assert_eq!(tunnel.state().name(), "Dialing");
    assert!(tunnel.handle_timeout(Ticks(600)).is_none());
    assert_eq!((tunnel.state().name(), tunnel.next_deadline(), drops.get()), ("Idle", None, 1));
}

#[test]
fn no_instant_overflows_a_timer() {
    let ends = [Timestamp::from_millis(i64::MIN), Timestamp::from_millis(i64::MAX), Duration::MAX.into()];
    for since in ends {
        for now in ends {
            let mut tunnel = Tunnel::new().dial((), since).into_any();
            assert!(tunnel.next_deadline() >= Some(since));
            assert!(tunnel.handle_timeout(now).is_none());
            assert_eq!(tunnel.state().name(), if now > since { "Idle" } else { "Dialing" });
        }
    }
}

mod crowded {
    selvedge::lifecycle! {
        #[standalone]
        #[sealed]
        machine Lexer {
            const S: u8 = 3 * 4;
            const Some: i8 = -1;
            const MOST: usize = usize::MAX;
            enum Fields { Few, Many }
            error Refused;
            event Token { state: Fields, output: String }
            commit: u8 = 0;
            carried: bool = false;
            states initial None, Vec { count: u8 = 0 }, Rejected, final Ok, final T;

            r#type(state: Fields, output: String): None -> Vec => emit Token { state, output };
            prepare(machine: u8): Vec -> Rejected => set { commit = machine };
            commit: Rejected -> Ok when self.commit > 0;
            commit: Rejected -> T when self.carried;
            commit: Rejected => reject Refused;
            name(carried): Vec;
        }
    }
}

#[test]
fn generated_names_give_way_and_declared_ones_hide_no_prelude() {
    use crowded::{Fields, Lexer, LexerError, LexerEvent, LexerState, LexerVec};

    let (lexer, token): (Lexer<LexerVec>, _) = Lexer::new().r#type(Fields::Few, "a".to_owned());
    assert_eq!(token, LexerEvent::Token { state: Fields::Few, output: "a".to_owned() });
    let mut lexer = lexer.prepare(0).into_any();
    assert_eq!(lexer.commit(), Err(LexerError::Refused));
    assert!(matches!(lexer.prepare(1), Err(LexerError::Refused_ { .. })));
    assert_eq!((lexer.state(), lexer.get_commit()), (&LexerState::Rejected, 0));
}

#[test]
fn constants_with_a_type_are_those_of_the_module() {
    assert_eq!((crowded::S, crowded::Some_, crowded::MOST), (12_u8, -1_i8, usize::MAX));
}

#[test]
fn a_machine_without_inputs_has_a_default() {
    let tunnel: AnyTunnel<()> = Tunnel::default().into_any();
    assert_eq!(tunnel.state().name(), "Idle");
}

mod log {
    use std::cell::Cell;

    pub(crate) struct Entry;

    thread_local!(pub(super) static COUNTER: Cell<u8> = const { Cell::new(0) });

    /// Returns another number for each call.
    fn nonce(base: u8) -> u8 {
        base + COUNTER.replace(COUNTER.get() + 1)
    }

    pub(super) mod raft {
        use super::nonce;

        selvedge::lifecycle! {
            #[standalone]
            machine Raft {
                fn nonce(base: u8) -> u8;
                event Sent { number: u8 }
                commit: u8 = 0;
                states initial final Leader;

                let fresh = match base { Some(base) => nonce(base), None => 0 };
                by_pattern(base: Option<u8>): Leader when let Some(it) = base
                    => set { commit = nonce(it) }, emit Sent { number: nonce(it) };
                by_let(base: Option<u8>): Leader => set { commit = fresh }, emit Sent { number: fresh };
                by_two(first: Option<u8>, second: Option<u8>): Leader
                    => set { commit = if let Some(it) = first { nonce(it) } else { 0 } },
                    emit Sent { number: if let Some(it) = second { nonce(it) } else { 0 } };
            }
        }
    }

    selvedge::lifecycle! {
        #[standalone(untyped)]
        machine Holder<Item> {
            type Name = String;
            type Entries = Vec<(Entry, [Item; 2], &'static str)>;
            type Source = Box<dyn Iterator<Item = Option<std::rc::Rc<Entry>>> + 'static>;
            states initial final Empty, Full { name: Name, entries: Entries, source: Source };
            fill(name, entries, source): Empty -> Full;
            clear: Full -> Empty;
        }
    }
}

#[test]
fn calls_are_equal_if_their_names_come_from_the_same_patterns() {
    use log::raft::{Raft, RaftEvent};

    let mut raft = Raft::new().into_any();
    assert_eq!((raft.by_pattern(Some(10)), raft.commit()), (Ok(Some(RaftEvent::Sent { number: 10 })), 10));
    assert_eq!((raft.by_let(Some(20)), raft.commit()), (Ok(Some(RaftEvent::Sent { number: 21 })), 21));
    assert_eq!((raft.by_two(Some(30), Some(40)), raft.commit()), (Ok(Some(RaftEvent::Sent { number: 43 })), 32));
    assert_eq!(log::COUNTER.take(), 4);
}

#[test]
fn a_step_commits_although_a_field_has_that_name() {
    let mut raft = log::raft::Raft::new().into_any();
    let mut step = raft.prepare();
    step.by_let(Some(7)).unwrap();
    step.commit();
    assert_eq!((raft.commit(), log::COUNTER.take()), (7, 1));
}

#[test]
fn the_names_in_an_owned_type_are_those_around_the_machine() {
    let mut holder = log::AnyHolder::<u8>::new();
    holder.fill("a".to_owned(), vec![(log::Entry, [1, 2], "b")], Box::new(std::iter::empty())).unwrap();
    assert!(matches!(holder.state(), log::HolderState::Full(full) if full.name == "a" && full.entries[0].1 == [1, 2]));
}
