//! Mistakes in the short form and with Rust types.

use super::{diagnosed, edited};
use selvedge_spec::{declare, format, source};

const ORDER: &str = include_str!("../../../examples/machines/order.life");
const STREAM: &str = include_str!("../../../examples/machines/stream.life");
const TCP: &str = include_str!("../../../examples/library/src/tcp.life");
const SENSOR: &str = include_str!("../../../examples/library/src/sensor.life");
const PARSER: &str = include_str!("../../../examples/library/src/parser.life");

/// A part of the order, its replacement, and words of the one error or its help.
const EDITS: &[(&str, &str, &str)] = &[
    ("input.payer == self.buyer", "self.total == self.total", "can only be copied"),
    ("input.payer == self.buyer", "input.payer < self.buyer", "has no order"),
    ("input.payer == self.buyer", "input.payer == \"a\"", "has no constants"),
    ("input.payer == self.buyer", "len(input.payer) > 1", "has no length"),
    ("input.payer == self.buyer", "count(o in Order) > 1", "cannot read other machines"),
    ("key id: Id", "key id: Money", "cannot be in a key"),
    ("= f64", "= std::net::TcpStream", "can own a value without JSON"),
    ("= f64", "= &'static str", "name an owned type"),
    ("= f64", "= f64 like null", "cannot be `null`"),
    ("::Decimal", "::Decimal like \"#####\"", "can only be copied"),
    ("weight: Weight", "weight: Weight; other: uuid::Uuid", "declare `type Uuid = uuid::Uuid;`"),
    ("label: List<u8>", "label: bytes::Bytes", "declare `type Bytes"),
    ("label: List<u8>", "label: Bytes", "no type is called"),
    ("buyer: Id;", "buyer: Id; #[derive(Default)] newtype N(Int in 1..=2);", "by hand"),
    ("buyer: Id;", "buyer: Id; actor clerk;", "has no `actor`"),
    ("final Shipped;", "final Shipped, final Money; fail: any -> Money;", "rename one of them"),
    ("states initial", "states", "is `initial`"),
    ("Placed, Paid,", "Placed, initial Paid,", "one initial state"),
    ("ship(label)", "ship(label: List<u8>)", "remove its type to store it"),
    ("buyer: Id;", "buyer: Id; ping: Paid;", "write `ping(): Paid`"),
    ("buyer: Id;", "buyer: Id; bus: &mut Bus;", "can be `&[u8]` or `&str`"),
    ("= uuid::Uuid", "= Uuid", "write `uuid::Uuid`"),
    ("ship(label)", "move ship(label)", "has no keyword"),
    ("ship(label)", "new(label)", "no transition can be called"),
    ("ship(label)", "ship(lable)", "no field is called"),
    ("ship(label)", "pay(label)", "different inputs"),
    ("Paid -> Shipped", "Payed -> Shipped", "`Paid`"),
    ("Paid -> Shipped", "Paid -> Shiped", "`Shipped`"),
    ("Paid -> Shipped", "Paid => Shipped", "follows `->`"),
];

/// The same for a machine with events, timers and fields of states.
const TCP_EDITS: &[(&str, &str, &str)] = &[
    ("emit Syn { seq };", "emit Syn;", "lacks its field `seq`"),
    ("expire:", "skip: _ => reject WrongAck { expected: 1 }, emit Syn { seq: 1 }; expire:", "only its error"),
    ("-> Closed due self.since + 4min", "due self.since => reject WrongAck { expected: 1 }", "no caller"),
    ("SynSent due self.sent + 1s", "SynSent due self.sent + 2s", "write `due self.sent + 1s`"),
    ("expire:", "expire(n: u8):", "a timer sends `expire`"),
    ("Listen,", "Listen { backlog: u8 },", "`Listen` needs a value for `backlog`"),
    ("Listen,", "Listen(u8),", "have names"),
    ("since: Timestamp = now", "since: Timestamp = now, tries: u16 = 0", "write `tries: u8`"),
    ("LastAck -> Closed", "LastAck -> Closed { tries: 0 }", "`Closed` has no field `tries`"),
    ("LastAck -> Closed", "LastAck -> Closed when self.tries > 0", "exists only in `Syn"),
    ("Closing -> TimeWait", "Closing | TimeWait -> TimeWait", "keep `since` or reset it"),
    ("Closing -> TimeWait", "Closing -> TimeWait { since: None }", "never absent"),
    ("expire:", "reset: SynSent => clear { tries }; expire:", "never absent"),
    ("expire:", "close: Listen -> Closed; expire:", "this transition `close` is never taken"),
    ("expire:", "pub expire:", "put `#[sealed]`"),
    ("expire:", "skip(n: u8): _ when n.wraping_add(1) == 0; expire:", "did you mean `wrapping_add`"),
    ("expire:", "skip: _ => set { snd_nxt += 1 }; expire:", "add `self.snd_nxt + 1 <= 4294967295` to the guard"),
    ("expire:", "skip(n: i8): _ when -5.max(n) > 0; expire:", "write `(-5)`"),
    ("expire:", "skip(ack: u32, more: Vec<u32>): _ when all ack in more: is_acked; expire:", "rename the variable"),
    ("expire:", "skip(n: i8): _ when n.abs().abs().abs().abs().abs().abs().abs() > 0; expire:", "this long"),
    ("expire:", "states final Z { z: u8 }; skip: Listen -> Z { z: ? }; expire:", "expected a value"),
    ("expire:", "always r: 1 / self.snd_nxt < 2; expire:", "require `self.snd_nxt > 0` before it"),
    ("expire:", "it: u8; always r: 1 / self.it < 2; expire:", "require `self.it > 0` before it"),
    ("expire:", "skip(ns: Vec<u32>): _ when sum(n as u8 for n in ns) > 0; expire:", "not every `u32` is a `u8`"),
    ("expire:", "newtype Port(u8 in 1..=256); expire:", "wider than `u8`"),
    ("expire:", "skip(a: i64, b: u8): _ when a.saturating_mul(b) > 0; expire:", "different types"),
    ("expire:", "const ON: bool = 4; expire:", "`4` is no `bool`"),
    ("expire:", "const TOP: u8 = 256; expire:", "`256` is no `u8`"),
    ("expire:", "always r: snd_nxt > 1; expire:", "write `self.snd_nxt`"),
    ("expire:", "let unused = 1; expire:", "uses `unused`"),
];

#[test]
fn one_mistake_gives_one_message_with_its_remedy() {
    assert_one_message(ORDER, EDITS);
    assert_one_message(TCP, TCP_EDITS);
}

pub(super) fn assert_one_message(machine: &str, edits: &[(&str, &str, &str)]) {
    let text = format!("selvedge::lifecycle! {{ {machine} }}");
    assert!(diagnosed(&text).is_empty());

    let mut wrong = Vec::new();
    for (find, replace, words) in edits {
        let found: Vec<_> =
            diagnosed(&edited(&text, find, replace)).iter().map(|it| format!("{} {:?}", it.message, it.help)).collect();
        if found.len() != 1 || !found[0].contains(words) {
            wrong.push(format!("{replace}: {found:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn any_edit_of_a_machine_is_refused_or_can_be_formatted() {
    let mut random = fastrand::Rng::with_seed(1);
    let mut valid = 0;
    for text in [ORDER, STREAM].repeat(500).into_iter().chain([TCP, SENSOR, PARSER].repeat(200)) {
        let mut words: Vec<_> = text.split_inclusive([' ', ';', ':', '(', ',']).collect();
        let index = random.usize(..words.len());
        words[index] = if random.bool() { "" } else { words[random.usize(..words.len())] };

        let text = words.concat();
        if source::tokens(&text).is_ok_and(|tokens| declare(tokens).into_valid().is_ok()) {
            let formatted = format::life(&text).unwrap();
            assert_eq!(format::life(&formatted).unwrap(), formatted);
            valid += 1;
        }
    }
    assert!((100..900).contains(&valid), "{valid}");
}

#[test]
fn a_machine_whose_states_are_missing_or_swallowed_has_one_error() {
    let swallowed = "machine Door { const N = 3 states initial A, final B; go: A -> B; always r: self in A; }";
    for text in ["machine Door {}", swallowed] {
        let problems = selvedge_spec::examine(source::tokens(text).expect("it has tokens"), false).diagnostics;
        assert_eq!(problems.len(), 1, "{text}");
    }
}
