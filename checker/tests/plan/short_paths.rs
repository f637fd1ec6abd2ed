//! A path loses the steps that other inputs make needless, and is called shortest only if it is.

use super::{planned, without_solver};
use crate::unbounded::support::{rule, shown};
use selvedge_report::report::Report;

/// A write that is cancelled while it drains leaves the FIFO full for the next one.
const TRANSMITTER: &str = "machine Transmitter {
    const FIFO = 128;
    fifo: u16 = 0;
    states initial Idle, Filling { left: usize, room: u16 }, Draining { left: usize }, final Panicked;
    write(len: usize): Idle -> Filling { left: len, room: FIFO } when len > 0;
    push: Filling -> Draining when self.left == 0 || self.room == 0;
    push: Filling -> Panicked when self.fifo >= FIFO;
    push: Filling => set { left -= 1, room -= 1, fifo += 1 };
    shift_out: Idle | Filling | Draining when self.fifo > 0 => set { fifo -= 1 };
    wake: Draining -> Idle when self.fifo == 0 && self.left == 0;
    wake: Draining -> Filling { room: FIFO } when self.fifo == 0;
    cancel: Draining -> Idle;
    never r: self in Panicked;
}";

/// A read that begins after the FIFO has passed its threshold gets no interrupt.
const RECEIVER: &str = "machine Receiver {
    const FIFO = 128;
    const THRESHOLD = 120;
    fifo: u16 = 0;
    incoming: u32 = 0;
    raised: Bool = false;
    states initial Idle, Waiting;
    peer_sends(incoming): Idle when self.incoming == 0;
    byte_arrives: any when self.incoming > 0 && self.fifo < FIFO
        => set { incoming -= 1, fifo += 1, raised = self.raised || self.fifo + 1 == THRESHOLD };
    read: Idle -> Waiting => set { raised = false };
    wake: Waiting -> Idle when self.raised => set { fifo = 0, raised = false };
    cancel: Waiting -> Idle;
    eventually r under fair byte_arrives, fair wake:
        self in Waiting && self.fifo as u32 + self.incoming >= THRESHOLD leads to self in Idle;
}";

fn tank(items: &str) -> Report {
    let text = format!(
        "machine Tank {{
            level: u32 = 0;
            states initial final Open;
            fill(litres: u32): Open when litres <= 50 && self.level < 1000 => set {{ level += litres }};
            {items}
        }}"
    );
    planned(&text, &without_solver())
}

#[track_caller]
fn steps(report: &Report) -> usize {
    rule(report, "r").path.as_ref().unwrap_or_else(|| panic!("{}", shown(report))).len()
}

#[test]
fn one_large_input_replaces_many_small_ones() {
    assert_eq!(steps(&planned(TRANSMITTER, &without_solver())), 134);
}

#[test]
fn the_stem_of_a_hang_loses_its_detours() {
    assert_eq!(steps(&planned(RECEIVER, &without_solver())), 123);
}

#[test]
fn inputs_rise_to_the_limit_of_their_guard_for_worlds_and_for_steps() {
    for declared in ["always r: self.level < 200;", "always r: step of Tank: after.level < 200;"] {
        assert_eq!(steps(&tank(declared)), 5, "{declared}");
    }
}

#[test]
fn a_path_is_called_shortest_only_after_a_search_of_all_inputs() {
    let sampled = tank("always r: self.level < 200;");
    assert_eq!(sampled.path_title("r"), "Path", "{}", shown(&sampled));

    let bounded = tank("always r within b: self.level < 200; bound b { Tank: 1; litres: {20}; }");
    assert_eq!((bounded.path_title("r"), steps(&bounded)), ("Shortest path", 11));

    let door = "machine Door { states initial Shut, final Open; open: Shut -> Open; never r: self in Open; }";
    assert_eq!(planned(door, &without_solver()).path_title("r"), "Shortest path");
}
