//! The Rust that is generated for enums with data, arrays, whole integers, a guard of `new`, errors that change the state, and
//! calls of the author's functions.

use crate::formats::assert_round_trips;
use selvedge::wire;
use serde_json::json;
use std::cell::RefCell;

mod packets {
    selvedge::lifecycle! {
        machine Packet {
            enum Check { Plain, Crc(u32), Pair(u8, Option<u8>), Range { low: u64, marks: Vec<[u8; 2]> }, Key([u8; 40]) }
            check: Check;
            ring: [u8; 3] = [0; 3];
            limit: usize = usize::MAX;
            states initial final Open;
            choose(check): Open;
            put(slot: usize, byte: u8): Open when slot < 3 => set { ring[slot] |= byte };
            limit_to(limit): Open;
        }
    }
}

mod windows {
    selvedge::lifecycle! {
        machine Window {
            error Empty;
            error Overrun { by: u16 }
            size: u16;
            half: u16;
            used: u16 = 0;
            states initial Open, final Broken;
            new(size) when size == 0 => reject Empty;
            new(size) when size <= 1000 => set { half = size / 2 };
            take(count: u16): Open when self.used <= self.size && count <= self.size - self.used => set { used += count };
            take(count: u16): Open -> Broken => set { used = 0 }, reject Overrun { by: count };
        }
    }
}

thread_local! {
    static CALLS: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

fn lookup(byte: u8) -> Option<u8> {
    CALLS.with_borrow_mut(|calls| calls.push(format!("lookup {byte}")));
    byte.checked_mul(2)
}

fn total(bytes: &[u8], start: u8) -> u8 {
    CALLS.with_borrow_mut(|calls| calls.push(format!("total {bytes:?} {start}")));
    bytes.iter().fold(start, |sum, byte| sum.wrapping_add(*byte))
}

mod receivers {
    use crate::rust_forms::lookup;

    selvedge::lifecycle! {
        machine Receiver {
            fn lookup(byte: u8) -> Option<u8>;
            fn total(bytes: &[u8], start: u8) -> u8 = crate::rust_forms::total;
            error Unknown;
            bytes: Vec<u8> = [];
            sum: u8 = 0;
            states initial Reading, final Done;
            feed(byte: u8): Reading when byte > 0 && lookup(byte - 1).is_none() => reject Unknown;
            feed(byte: u8): Reading when byte > 0 && let Some(value) = lookup(byte - 1) => set { bytes = self.bytes.push(value) };
            end: Reading -> Done => set { sum = total(&self.bytes, 1) };
            mix(byte: u8): Reading => set { sum = u8::wrapping_add(self.sum, byte) };
        }
    }
}

#[test]
fn a_variant_is_its_name_or_a_map_from_its_name_to_its_data() {
    use packets::Check;
    for (check, written) in [
        (Check::Plain, json!("Plain")),
        (Check::Crc(5), json!({ "Crc": 5 })),
        (Check::Pair(1, None), json!({ "Pair": { "0": 1 } })),
        (
            Check::Range { low: u64::MAX, marks: vec![[1, 2]] },
            json!({ "Range": { "low": u64::MAX, "marks": [[1, 2]] } }),
        ),
        (Check::Key([7; 40]), json!({ "Key": vec![7; 40] })),
    ] {
        assert_eq!(wire::to_value(&check).expect("it has a form"), written);
        assert_eq!(wire::from_str::<Check>(&written.to_string()).expect("it is read"), check);
        assert_round_trips(&packets::Packet::new(check).into_any());
    }
    for (wrong, words) in [
        (json!("Crc"), "lacks its data"),
        (json!({ "Plain": {} }), "write its name alone"),
        (json!({ "Key": [1] }), "expected 40 elements, found 1"),
        (json!("Crx"), "did you mean `Crc`"),
    ] {
        let error = wire::from_value::<Check>(&wrong).expect_err("it is no value").to_string();
        assert!(error.contains(words), "{error}");
    }
}

#[test]
fn an_array_and_a_usize_are_those_of_rust() {
    let packet = packets::Packet::new(packets::Check::Plain);
    assert_eq!(packet.limit(), usize::MAX);
    let packet =
        packet.put(1, 4).and_then(|packet| packet.put(1, 1)).expect("the slot exists").limit_to(usize::MAX - 1);
    assert_eq!((packet.ring(), packet.limit()), ([0, 5, 0], usize::MAX - 1));
    assert!(packet.put(3, 1).is_err());
}

#[test]
fn the_guard_of_new_decides_between_a_machine_and_an_error() {
    use windows::{Window, WindowError};
    assert_eq!(Window::new(9).expect("the guard holds").half(), 4);
    assert!(matches!(Window::new(0), Err(WindowError::Empty(_))));
    assert!(matches!(Window::new(1001), Err(WindowError::Refused(_))));
}

#[test]
fn an_error_comes_with_the_changed_machine() {
    use windows::{AnyWindow, Overrun, Window, WindowError};
    let window = Window::new(9).expect("the guard holds").take(5).expect("it fits");
    let mut any = window.clone().into_any();
    let rejected = window.take(5).expect_err("it does not fit");
    assert_eq!(rejected.error, WindowError::Overrun(Overrun { by: 5 }));
    assert!(matches!(&rejected.subject, AnyWindow::Broken(broken) if broken.used() == 0));

    assert_eq!(any.take(5), Err(rejected.error));
    assert_eq!(any, rejected.subject);
}

#[test]
fn a_function_is_called_once_and_only_where_rust_would_call_it() {
    let mut receiver = receivers::Receiver::new().into_any();
    let results = [0, 4, 200].map(|byte| receiver.feed(byte).is_ok());
    assert_eq!(results, [false, true, false]);
    receiver.mix(3).and_then(|()| receiver.end()).expect("it is reading");
    assert!(receiver.feed(9).is_err() && receiver.end().is_err());
    assert_eq!(receiver.row().sum(), 7);
    assert_eq!(CALLS.take(), ["lookup 3", "lookup 199", "total [6] 1"]);
}
