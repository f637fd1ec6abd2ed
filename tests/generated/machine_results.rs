//! Machines that compute as Rust does, take the largest numbers, and check what they decode.

use crate::formats::assert_round_trips;
use selvedge::{Timestamp, wire};

selvedge::lifecycle! {
    machine Calculator {
        event Signed { results: Vec<i8> }
        event Unsigned { results: Vec<u8> }
        states initial final On;

        signed(a: i8, b: i8): On => emit Signed { results: [
            a.wrapping_add(b), a.wrapping_sub(b), a.wrapping_mul(b),
            a.saturating_add(b), a.saturating_sub(b), a.saturating_mul(b), (a as u8) as i8, -a.max(-127).abs(),
        ] };
        unsigned(a: u8, b: u8): On => emit Unsigned { results: [
            a.wrapping_add(b), a.wrapping_sub(b), a.wrapping_mul(b),
            a.saturating_add(b), a.saturating_sub(b), a.saturating_mul(b), (a as i8).max(-5) as u8, a.abs_diff(b).clamp(3, 9),
        ] };
    }
}

#[test]
fn wrapping_and_saturating_agree_with_rust_for_every_byte() {
    macro_rules! in_rust {
        ($a:ident, $b:ident, $($more:expr),*) => {{
            let wrapped = [$a.wrapping_add($b), $a.wrapping_sub($b), $a.wrapping_mul($b)];
            [&wrapped[..], &[$a.saturating_add($b), $a.saturating_sub($b), $a.saturating_mul($b), $($more),*]].concat()
        }};
    }
    for [a, b] in (0..=u16::MAX).map(u16::to_le_bytes) {
        assert_eq!(
            Calculator::new().unsigned(a, b).1.results,
            in_rust!(a, b, a.cast_signed().max(-5).cast_unsigned(), a.abs_diff(b).clamp(3, 9))
        );
        let [a, b] = [a, b].map(u8::cast_signed);
        assert_eq!(Calculator::new().signed(a, b).1.results, in_rust!(a, b, a, -a.max(-127).abs()));
    }
}

#[test]
fn a_number_with_a_length_in_it_has_the_limits_of_its_own_type() {
    macro_rules! compare {
        (|$list:ident, $n:ident| $($name:ident: $ty:ident = ($($value:tt)*)),* $(,)?) => {
            mod lengths {
                selvedge::lifecycle! {
                    machine Meter {
                        event Results { $($name: $ty),* }
                        states initial final On;
                        read($list: Vec<u8>, $n: i64): On => emit Results { $($name: $($value)*),* };
                    }
                }
            }
            for $list in [0, 1, 3, 9].map(|length| vec![0; length]) {
                for $n in [i64::MIN, -2, 0, 5, i64::MAX] {
                    let expected = lengths::Results { $($name: $($value)*),* };
                    assert_eq!(lengths::Meter::new().read($list.clone(), $n).1, expected, "{:?}, {}", $list, $n);
                }
            }
        };
    }
    compare! { |list, n|
        distance: u8 = (i8::try_from(list.len()).unwrap_or(0).abs_diff(-128).saturating_mul(2)),
        negative: i64 = (i64::try_from(list.len()).unwrap_or(0).saturating_mul(-2)),
        masked: bool = ((list.len() & !1).saturating_sub(5) == 0),
        shifted: bool = ((list.len() + (1 << 2)).saturating_sub(6) == 0),
        largest: bool = (list.len().saturating_add(usize::MAX) == usize::MAX),
        last: usize = (list.len().checked_sub(1).unwrap_or(7)),
        wrapped: usize = (list.len().wrapping_sub(1)),
        product: i64 = (n.checked_mul(2).unwrap_or(1)),
        is_large: bool = (n.saturating_mul(2) > 9),
    }
}

#[test]
fn the_classes_of_ascii_are_those_of_rust() {
    macro_rules! compare {
        ($($class:ident)*) => {
            mod ascii {
                selvedge::lifecycle! {
                    machine Reader {
                        event Classes { $($class: bool),* }
                        states initial final On;
                        read(byte: u8): On => emit Classes { $($class: byte.$class()),* };
                    }
                }
            }
            for byte in 0..=u8::MAX {
                assert_eq!(ascii::Reader::new().read(byte).1, ascii::Classes { $($class: byte.$class()),* });
            }
        };
    }
    compare! {
        is_ascii is_ascii_alphabetic is_ascii_alphanumeric is_ascii_control is_ascii_digit is_ascii_graphic
        is_ascii_hexdigit is_ascii_lowercase is_ascii_punctuation is_ascii_uppercase is_ascii_whitespace
    }
}

mod log {
    selvedge::lifecycle! {
        #[sealed(serde)]
        #[derive(Clone)]
        machine Log {
            record Entry { term: Option<u64>, parts: Vec<Entry> }
            event Flushed;
            event Expired;
            offset: u64;
            flush_at: Timestamp?;
            states initial Open { size: usize = 0 }, final Full;

            write(n: usize): Open when self.size + n <= 10
                => set { size += n, offset = self.offset.saturating_add(n as u64), flush_at = now + 1s };
            write(n: usize): Open -> Full;
            note(entry: Entry): _;
            expire: _ due self.flush_at + 1s => clear { flush_at }, emit Expired;
            flush: Open due self.flush_at => clear { flush_at }, emit Flushed;

            always small: self in Open implies self.size <= 10;
            never behind: self in Open && self.offset < self.size as u64;
        }
    }
}

use log::{AnyLog, Entry, Log, LogStore, commands};

#[test]
fn the_largest_u64_and_usize_are_taken_on_every_way() {
    let now = Timestamp::from_millis(0);
    let nested = |term| Entry { term: None, parts: vec![Entry { term: Some(term), parts: Vec::new() }] };
    let mut any = const { Log::new(u64::MAX - 1) }.note(nested(u64::MAX)).into_any();
    any.write(5, now).unwrap();
    assert_eq!((any.offset(), any.size()), (u64::MAX, Some(5)));
    assert_round_trips(&any);
    any.write(usize::MAX, now).unwrap();
    assert!(matches!(any, AnyLog::Full(_)));

    let mut store = LogStore::new();
    assert!(store.execute(commands::New { instance: 0, offset: u64::MAX }.into(), now).error.is_none());
    assert!(store.execute(commands::Write { instance: 0, n: usize::MAX }.into(), now).error.is_none());

    let decode = |offset: &str| wire::from_str::<commands::New>(&format!(r#"{{"instance":0,"offset":{offset}}}"#));
    assert_eq!(decode("18446744073709551615").unwrap().offset, u64::MAX);
    assert!(decode("18446744073709551616").is_err() && decode("-1").is_err());
}

#[test]
fn a_sealed_machine_is_decoded_only_if_it_keeps_its_rules() {
    let decode = |fields: &str| wire::from_str::<AnyLog>(&format!(r#"{{"instance":0,{fields}}}"#));
    assert!(decode(r#""offset":20,"size":10,"state":"Open""#).is_ok());
    for (fields, words) in [
        (r#""offset":20,"size":11,"state":"Open""#, "the rule `small`"),
        (r#""offset":1,"size":2,"state":"Open""#, "the rule `behind`"),
        (r#""offset":1,"state":"Open""#, "must be present"),
        (r#""offset":1,"size":0,"state":"Full""#, "must be absent"),
    ] {
        let error = decode(fields).unwrap_err().to_string();
        assert!(error.contains(words), "{error}");
    }

    let forged = serde_json::json!({ "instance": 0, "offset": 20, "size": 11, "state": "Open" });
    assert!(wire::from_value_unchecked::<AnyLog>(&forged).is_err());
}

#[test]
fn the_earliest_timer_fires_and_none_before_its_deadline() {
    let [start, early, late] = [0, 999, 5_000].map(Timestamp::from_millis);
    assert_eq!(Log::new(0).next_deadline(), None);

    let log::OpenOrFull::Open(open) = Log::new(0).write(1, start) else { panic!("one byte fits") };
    assert_eq!(open.clone().flush(early).unwrap_err().subject, open);
    assert_eq!(open.clone().into_any().handle_timeout(late), Some(log::Flushed {}.into()));
    assert_eq!(open.write(10, start).into_any().handle_timeout(late), Some(log::Expired {}.into()));
}
