//! Draws declarations whose rows refer to each other, and whose rules of every kind read several rows. They also use
//! ordered newtypes, records, lists, JSON values and records as keys.
//!
//! The generator expands a grammar: each `<name>` in a text becomes one of the alternatives of that name.

use crate::random::draw::Draw;

const DECLARATION: &str = "context random.drawn {
    newtype Level(Int in 0..=1);
    record Spot { floor: Int, lit: Bool? }
    error Refused { id: Int }
    entity Lamp {
        key id: Int; level: Level; next: ref Lamp?;
        states initial S0, S1; move on: S0 -> S1; move off: S1 -> S0; <resettable>
    }
    entity Room { key id: Int; spot: Spot; states initial final S0; }
    command Make(id: Int, n: Level, other: ref Lamp) on Lamp[id] {
        made when absent && (<world> || input.n == 0) => create, set { level = input.n };
        barred when absent => reject Refused;
        linked when self.next is none && (<guard>) => set { next = input.other };
        kept otherwise => keep;
    }
    command Go(id: Int, n: Level, other: ref Lamp) on Lamp[id] {
        missing when absent => <missing>;
        lit when in S0 && (<guard>) <on>;
        quenched when in S1 && (<guard>) => move off<change>;
        <last>
        kept otherwise => keep;
    }
    command Build(id: Int, spot: Spot) on Room[id] {
        built when absent && (<world>) => create, set { spot };
        <raze>
        barred otherwise => reject Refused;
    }
    view Lamps of Lamp { rows <filter>; order none; fresh read_your_writes; show all; }
    <bound> Room: 1; n: <levels>; <identities> <spots> <start> }
    <kind> a: <rule>;
    <kind> b: <rule>;
    <kind> c: <step>;
    eventually e <fair>: <run>;
}";

/// Names, each with its alternatives.
pub(crate) type Grammar = &'static [(&'static str, &'static [&'static str])];

const GRAMMAR: Grammar = &[
    ("resettable", &["", "resettable;"]),
    ("missing", &["keep", "reject Refused"]),
    ("op", &["==", "!=", "<", "<=", ">", ">="]),
    ("bit", &["0", "1"]),
    ("joint", &["&&", "||"]),
    ("quantifier", &["all", "some"]),
    ("x", &["x in S<bit>", "x.level <op> <bit>", "x.next is none", "(x.next is some && Lamp[x.next] in S<bit>)"]),
    ("xy", &["x.level <op> y.level", "(x.next is some && x.next == y.id)", "(x.id != y.id <joint> y in S<bit>)"]),
    (
        "world",
        &[
            "(<quantifier> x in Lamp: <x>)",
            "(<quantifier> x in Lamp: <x> <joint> <x>)",
            "(<quantifier> x in Lamp: <quantifier> y in Lamp: <xy>)",
            "count(x in Lamp: <x>) <op> 1",
            "sum(x.level for x in Lamp: <x>) <op> 1",
            "unique(x.level for x in Lamp)",
            "(<quantifier> r in Room: r.spot.floor <op> count(x in Lamp) - 1)",
            "Lamp[1] in S<bit>",
            "Room[2] is none",
        ],
    ),
    (
        "test",
        &[
            "<world>",
            "self.level <op> input.n",
            "Int(self.level) + 1 <op> self.id",
            "Lamp[input.other] in S<bit>",
            "(self.next is some && Lamp[self.next] is some && Lamp[self.next].level <op> input.n)",
            "(some x in Lamp: x.id != self.id && x.level <op> self.level)",
        ],
    ),
    ("guard", &["<test>", "<test> <joint> <test>"]),
    (
        "on",
        &[
            "=> move on<change>",
            "&& input.other != input.id && Lamp[input.other] is some => move on, also Lamp[input.other] { <other> }",
            "&& Room[self.id] is none => move on, also Room[self.id] { create, set { spot = { floor = Int(self.level) } } }",
            "&& Lamp[input.other] is some => move on, set { level = Lamp[input.other].level }",
        ],
    ),
    ("other", &["delete", "set { level = self.level }", "clear { next }"]),
    (
        "change",
        &[
            "",
            ", set { level = Level(min(count(x in Lamp: <x>), 1)) }",
            ", also each x in Lamp: x.id != input.id && <x> { <other> }",
            ", also each r in Room: r.spot.floor <op> <bit> { delete }",
        ],
    ),
    ("last", &["", "swept when <guard> => delete;", "marked when <guard> => set { level = input.n };"]),
    ("raze", &["", "razed when present && <world> => delete;"]),
    ("filter", &["all", "when in S<bit>", "when in S<bit> <joint> <world>"]),
    (
        "bound",
        &[
            "bound drawn {",
            "bound drawn {",
            "record Mark { tenant: String, number: Int }
    entity Note { key mark: Mark; tags: List<Int>; note: Json; states initial final S0; }
    command Write(mark: Mark, tags: List<Int>, note: Json) on Note[mark] {
        written when absent => create, set { tags, note };
        erased when <world> => delete;
        kept otherwise => keep;
    }
    bound drawn { Note: {Mark { tenant = \"a\", number = 1 }}; tags: <tags>; note: {Json { key = <bit> }};",
        ],
    ),
    ("tags", &["up to 1 of {7}", "{[1, 2]}"]),
    ("levels", &["{0}", "{0, 1}", "{0, 1}"]),
    (
        "identities",
        &[
            "Lamp: 2; other: {1};",
            "Lamp: 2;",
            "Lamp: 3; other: {2};",
            "Lamp: 1; Lamp.late: 1;",
            "Lamp: 1; Room.late: 2;",
        ],
    ),
    ("spots", &["Spot: {Spot { floor = <bit> }};", "Spot.floor: {<bit>}; Spot.lit: {none, true};"]),
    ("start", &["", "", "start { each Lamp in S0 { level = 0 } }", "start { Lamp[1] in S0 { level = 0..=1 } }"]),
    ("kind", &["always", "never", "reach"]),
    ("rule", &["<world>", "<world> implies <world>", "<world> <joint> <world>"]),
    (
        "step",
        &[
            "step of Lamp: after in S<bit> implies <world>",
            "step of Lamp by Go.lit: <world> <joint> before.level <op> input.n",
            "step of Lamp: after.next is some && Lamp[after.next] in S<bit>",
            "step of Lamp: <quantifier> x in Lamp: x.level <op> before.level",
            "step of Lamp by Go: basis in S<bit> implies <world>",
        ],
    ),
    ("strength", &["fair", "strongly fair"]),
    ("fair", &["under <strength> Go.lit", "under fair Make, <strength> Go", "under fair Build, <strength> Go"]),
    ("run", &["<world>", "<world> leads to <world>", "all z in Lamp: z in S<bit> leads to z in S<bit> || <world>"]),
];

impl Draw {
    /// Draws a declaration from the grammar.
    pub(crate) fn linked(&mut self) -> String {
        self.expand(GRAMMAR, DECLARATION)
    }

    pub(crate) fn expand(&mut self, grammar: Grammar, text: &str) -> String {
        let mut parts = text.split('<');
        let mut expanded = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let (name, rest) = part.split_once('>').unwrap_or_default();
            if let Some((_, alternatives)) = grammar.iter().find(|(known, _)| *known == name) {
                let chosen = self.one(alternatives);
                expanded.extend([&self.expand(grammar, chosen), rest]);
            } else {
                expanded.extend(["<", part]);
            }
        }
        expanded
    }
}
