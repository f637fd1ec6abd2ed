//! Draws declarations whose keys are records: they are compared, referred to, taken apart and put together.

use crate::random::draw::Draw;
use crate::random::linked::Grammar;

const TYPES: &str = "record Place { floor: Level, lit: Bool } record Key { tenant: String, place: Place }";

/// The second differs from the first only in its last part, and the third only in its first.
const KEYS: [&str; 3] = [
    "Key { tenant = \"a\", place = Place { floor = 0, lit = true } }",
    "Key { tenant = \"a\", place = Place { floor = 0, lit = false } }",
    "Key { tenant = \"b\", place = Place { floor = 0, lit = true } }",
];

const DECLARATION: &str = "context random.drawn {
    newtype Level(Int in 0..=1);
    TYPES
    error Refused {}
    entity Lamp {
        key id: Key; level: Level; room: ref Room; next: ref Lamp?;
        states initial S0, S1; move on: S0 -> S1; move off: S1 -> S0;
    }
    entity Room { key id: Key; states initial final S0; }
    command Make(id: Key, n: Level, room: ref Room, other: ref Lamp) on Lamp[id] {
        made when absent && (<input> || input.n == 0) => create, set { level = input.n, room<next> };
        barred when absent => reject Refused;
        linked when self.next is none && (<guard>) => set { next = input.other };
        kept otherwise => keep;
    }
    command Go(id: Key, room: ref Room, other: ref Lamp) on Lamp[id] {
        missing when absent => reject Refused;
        lit when in S0 && (<guard>) <on>;
        quenched when in S1 && (<guard>) => move off<change>;
        kept otherwise => keep;
    }
    command Build(id: Key) on Room[id] {
        built when absent => create;
        <raze>
        barred otherwise => reject Refused;
    }
    <kind> a: <rule>;
    <kind> b: <rule>;
    <kind> c: step of Lamp: <step>;
    bound drawn { <identities> n: {<bit>}; }
}";

const GRAMMAR: Grammar = &[
    ("is", &["==", "==", "!="]),
    ("bit", &["0", "1"]),
    ("joint", &["&&", "||"]),
    ("quantifier", &["all", "some"]),
    ("next", &["", "", ", next = input.other"]),
    (
        "x",
        &[
            "x.room <is> input.room",
            "x.room <is> input.room <joint> x in S<bit>",
            "!(input.room <is> x.room)",
            "x.id <is> input.other",
            "x.next <is> input.id",
            "x.room.tenant <is> input.id.tenant",
        ],
    ),
    (
        "input",
        &[
            "count(x in Lamp: <x>) >= 1",
            "(<quantifier> x in Lamp: <x>)",
            "Room[input.room] is some",
            "input.other <is> input.id",
            "input.room <is> input.id",
            "input.room.place <is> input.other.place",
            "input.room.place.lit",
        ],
    ),
    (
        "test",
        &[
            "<input>",
            "<input>",
            "self.room <is> input.room",
            "self.next <is> input.other",
            "(some x in Lamp: x.room == self.room && x.id != self.id)",
        ],
    ),
    ("guard", &["<test>", "<test> <joint> <test>"]),
    (
        "on",
        &[
            "=> move on<change>",
            "&& input.other != input.id && Lamp[input.other] is some => move on, also Lamp[input.other] { <other> }",
        ],
    ),
    ("other", &["delete", "set { room = input.room }", "clear { next }"]),
    (
        "change",
        &[
            "",
            ", set { room }",
            ", set { room = { tenant = self.id.tenant, place = input.room.place } }",
            ", also each x in Lamp: x.id != input.id && (<x>) { <other> }",
        ],
    ),
    ("raze", &["", "razed when count(x in Lamp: x.room == self.id) == 0 => delete;"]),
    ("kind", &["always", "never", "reach"]),
    (
        "rule",
        &[
            "<quantifier> x in Lamp: <quantifier> y in Lamp: x.id <is> y.id <joint> x.room <is> y.room",
            "<quantifier> x in Lamp: <quantifier> y in Lamp: x.next <is> y.next <joint> x in S<bit>",
            "<quantifier> r in Room: count(x in Lamp: x.room <is> r.id) <= 1",
            "<quantifier> x in Lamp: x.next <is> x.id <joint> Room[x.room] is some",
            "<quantifier> x in Lamp: x.room.tenant <is> x.id.tenant",
            "unique(x.room for x in Lamp)",
        ],
    ),
    ("step", &["before.room <is> after.room", "before.next <is> after.next <joint> after in S<bit>"]),
    (
        "identities",
        &[
            "Lamp: {KEY0, KEY1}; Room: {KEY0};",
            "Lamp: {KEY0, KEY2}; Room: {KEY2};",
            "Lamp: {KEY0}; Room: {KEY0, KEY1};",
            "Lamp: {KEY1}; Room: {KEY0, KEY2};",
            "Lamp: {KEY0, KEY1}; Room: {KEY0, KEY2}; other: {KEY1};",
        ],
    ),
];

impl Draw {
    pub(crate) fn keyed(&mut self) -> String {
        let text = self.expand(GRAMMAR, DECLARATION).replace("TYPES", TYPES);
        KEYS.iter().enumerate().fold(text, |text, (index, key)| text.replace(&format!("KEY{index}"), key))
    }
}
