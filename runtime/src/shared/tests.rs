//! Linearizability of a shared store: the results of several threads must be possible for one thread, on many
//! schedules.

use super::Shared;
use crate::{Store, wire};
use alloc::boxed::Box;
use alloc::vec::Vec;
use selvedge_tests::schedules::{on_all, on_many};
use serde_json::{Value, json};
use shuttle::sync::RwLock;
use shuttle::thread;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

/// Seats that are taken, passed on and left. A command on an occupied seat returns its holder.
#[allow(unreachable_pub, dead_code)] // the generated items are public, and not all are used
mod seats {
    crate::lifecycle! {
        context schedules.seats {
            error Taken { number: Int, holder: String }
            error NoSeat { number: Int }
            event Sat { number: Int, holder: String }

            entity Seat {
                key number: Int;
                holder: String;
                states initial First, Second;
                move pass: First -> Second;
                move back: Second -> First;
            }

            command Take(number: Int, holder: String) on Seat[number] {
                taken   when absent => create, set { holder }, emit Sat;
                refused otherwise   => reject Taken { holder = self.holder };
            }
            command Pass(number: Int, holder: String) on Seat[number] {
                unknown when absent   => reject NoSeat;
                passed  when in First => move pass, set { holder }, emit Sat;
                back    otherwise     => move back, set { holder };
            }
            command Leave(number: Int) on Seat[number] {
                unknown when absent => reject NoSeat;
                left    otherwise   => delete;
            }

            view Seats of Seat { rows all; order none; fresh read_your_writes; show all; }
        }
    }
}

use seats::Seats;

type Command = <Seats as Store>::Command;

fn command(command: &Value) -> Command {
    wire::from_value(command).expect("a command")
}

fn take(holder: &str) -> Value {
    json!({"Take": {"number": 1, "holder": holder}})
}

fn pass(holder: &str) -> Value {
    json!({"Pass": {"number": 1, "holder": holder}})
}

fn leave() -> Value {
    json!({"Leave": {"number": 1}})
}

/// A shared store: the one under test, or one with a deliberate bug.
trait Sharing: Sync {
    fn execute(&self, command: Command) -> <Seats as Store>::Reply;
    fn rows(&self) -> Value;
}

impl Sharing for Shared<Seats> {
    fn execute(&self, command: Command) -> <Seats as Store>::Reply {
        Shared::execute(self, command)
    }

    fn rows(&self) -> Value {
        self.read(rows_of)
    }
}

/// Bug: executes on a copy and writes it back, which loses concurrent updates.
struct LostUpdates(RwLock<Seats>);

impl Sharing for LostUpdates {
    fn execute(&self, command: Command) -> <Seats as Store>::Reply {
        let mut seats = self.0.read().expect("no panic").clone();
        let reply = seats.execute(command);
        *self.0.write().expect("no panic") = seats;
        reply
    }

    fn rows(&self) -> Value {
        rows_of(&self.0.read().expect("no panic"))
    }
}

/// Bug: caches the result of reads, which can then miss commands that have returned.
struct StaleReads(Shared<Seats>, RwLock<Option<Value>>);

impl Sharing for StaleReads {
    fn execute(&self, command: Command) -> <Seats as Store>::Reply {
        let reply = self.0.execute(command);
        *self.1.write().expect("no panic") = None;
        reply
    }

    fn rows(&self) -> Value {
        let known = self.1.read().expect("no panic").clone();
        known.unwrap_or_else(|| {
            let rows = self.0.read(rows_of);
            *self.1.write().expect("no panic") = Some(rows.clone());
            rows
        })
    }
}

fn rows_of(seats: &Seats) -> Value {
    seats.rows().into_iter().map(|(_, row)| row).collect()
}

/// A call of one thread.
struct Call {
    /// The command, or `None` for a read.
    command: Option<Value>,
    /// The reply, or the rows.
    result: Value,
    /// The logical times of the call and of its return.
    time: (usize, usize),
}

/// Runs the commands of each thread, with a read after each command, and returns all calls.
fn run_threads(shared: &impl Sharing, threads: &[&[Value]]) -> Vec<Call> {
    let (clock, calls) = (AtomicUsize::new(0), Mutex::new(Vec::new()));
    let tick = || clock.fetch_add(1, Ordering::Relaxed);
    let call = |json: Option<&Value>| {
        let start = tick();
        let result = match json {
            Some(json) => wire::to_value(&shared.execute(command(json))).expect("a reply"),
            None => shared.rows(),
        };
        let call = Call { command: json.cloned(), result, time: (start, tick()) };
        calls.lock().expect("no panic").push(call);
    };
    thread::scope(|scope| {
        for commands in threads {
            scope.spawn(|| {
                commands.iter().for_each(|command| {
                    call(Some(command));
                    call(None);
                });
            });
        }
    });
    calls.into_inner().expect("no panic")
}

/// Returns true if the calls are linearizable: one thread gets the same results and rows in some order that keeps each
/// call after those that had returned before it started.
fn is_linearizable(seats: &Seats, calls: &[&Call], rows: &Value) -> bool {
    if calls.is_empty() {
        return rows_of(seats) == *rows;
    }
    let first_return = calls.iter().map(|call| call.time.1).min().unwrap_or_default();
    calls.iter().enumerate().filter(|(_, call)| call.time.0 < first_return).any(|(next, call)| {
        let mut seats = seats.clone();
        let result = match &call.command {
            Some(json) => wire::to_value(&seats.execute(command(json))).expect("a reply"),
            None => rows_of(&seats),
        };
        let rest: Vec<&Call> = [&calls[..next], &calls[next + 1..]].concat();
        result == call.result && is_linearizable(&seats, &rest, rows)
    })
}

fn assert_linearizable(shared: &impl Sharing, threads: &[&[Value]]) {
    let calls = run_threads(shared, threads);
    let rows = shared.rows();
    assert!(is_linearizable(&Seats::new(), &calls.iter().collect::<Vec<_>>(), &rows), "not linearizable");
}

#[test]
fn two_threads_are_linearizable_on_every_schedule() {
    on_all(|| assert_linearizable(&Shared::new(Seats::new()), &[&[take("a")], &[take("b")]]));
}

#[test]
fn three_threads_are_linearizable() {
    on_many(1_000, || {
        let threads: [&[Value]; 3] = [&[take("a"), leave()], &[take("b"), pass("c")], &[pass("d"), take("e")]];
        assert_linearizable(&Shared::new(Seats::new()), &threads);
    });
}

#[test]
#[should_panic(expected = "not linearizable")]
fn a_lost_update_is_found() {
    on_all(|| assert_linearizable(&LostUpdates(RwLock::new(Seats::new())), &[&[take("a")], &[take("b")]]));
}

#[test]
#[should_panic(expected = "not linearizable")]
fn a_stale_read_is_found() {
    on_many(1_000, || {
        let stale = StaleReads(Shared::new(Seats::new()), RwLock::new(None));
        assert_linearizable(&stale, &[&[take("a")], &[pass("b")]]);
    });
}

/// A store whose commands panic if the number is negative.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Tally(i64);

impl Store for Tally {
    type Command = i64;
    type Reply = i64;
    const SYSTEM: &'static str = "tally";

    fn execute(&mut self, command: i64) -> i64 {
        if command < 0 {
            // Unlike `panic!`, this does not call the panic hook, with which `shuttle` would end the test.
            resume_unwind(Box::new("a negative number"));
        }
        self.0 += command;
        self.0
    }

    fn rows(&self) -> Vec<(&'static str, Value)> {
        Vec::new()
    }

    fn views(&self) -> Vec<(&'static str, Vec<Value>)> {
        Vec::new()
    }

    fn load(&mut self, _: &str, _: &Value) -> Result<(), wire::WireError> {
        Ok(())
    }
}

/// Threads panic in a read and in a command. On every schedule, a third thread can still execute and read.
#[test]
fn a_panic_does_not_affect_other_threads() {
    on_all(|| {
        let shared = Shared::new(Tally(0));
        thread::scope(|scope| {
            scope.spawn(|| {
                let read = || shared.read(|_| resume_unwind(Box::new("read too much")));
                assert!(catch_unwind(AssertUnwindSafe(read)).is_err());
            });
            scope.spawn(|| assert!(catch_unwind(AssertUnwindSafe(|| shared.execute(-1))).is_err()));
            let own = shared.execute(1);
            assert_eq!((own, shared.read(|tally| tally.0)), (1, 1));
        });
        assert_eq!(shared.into_inner(), Tally(1));
    });
}

#[test]
#[should_panic(expected = "deadlock")]
fn a_command_inside_a_read_deadlocks() {
    on_all(|| {
        let shared = Shared::new(Tally(0));
        shared.read(|_| shared.execute(1));
    });
}
