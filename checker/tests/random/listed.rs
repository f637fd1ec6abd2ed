//! Draws declarations with lists, sets, several events, groups of states, comparisons of optional values, and nested
//! liveness rules. In some the rows are independent, in the others related.

use crate::random::draw::Draw;
use crate::random::linked::Grammar;

const DECLARATION: &str = "context random.drawn {
    actor client;
    newtype Level(Int in 0..=1);
    event Changed { id: Int, items: List<Level> }
    event Noted { id: Int, size: Int }
    error Refused { id: Int }
    entity Lamp {
        key id: Int; items: List<Level>; tags: Set<ref Lamp>; owner: Level?;
        states initial S0, S1 as \"s-1\", S2; group Lit: {S1, S2};
        move on: S0 -> S1; move dim: S1 -> S2; move off: Lit -> S0;
    }
    command Make(id: Int, n: Level, other: ref Lamp, owner: Level?, items: List<Level>) on Lamp[id] {
        made when absent => create, set { owner, tags = <new_tags>, items = <new_items> }, emit Changed;
        barred when <guard> => reject Refused;
        <last>
        kept otherwise => keep;
    }
    command Go(id: Int, n: Level, other: ref Lamp, owner: Level?) on Lamp[id] by client {
        missing when absent => reject Refused;
        lit when in S0 && len(self.items) < 2 && (<guard>) => move on, set { <edit> }<emit>, emit Noted { size = <number> };
        dimmed when in S1 && len(self.items) <= 1 && (<guard>) <dim>;
        quenched when in Lit => move off, set { <shrink> }<emit>;
        kept otherwise => keep;
    }
    bound drawn { <sizes> owner: <owners>; items: <lists>; }
    <kind> a: <quantifier> x in Lamp: <x> <joint> <x>;
    <kind> b: step of Lamp: <step>;
    eventually e under <fair>: <run>;
}";

const GRAMMAR: Grammar = &[
    ("op", &["==", "!=", "<", "<=", ">", ">="]),
    ("equality", &["==", "!="]),
    ("bit", &["0", "1"]),
    ("joint", &["&&", "||", "||", "implies"]),
    ("quantifier", &["all", "some"]),
    ("each", &["all", "some", "first"]),
    ("new_tags", &["[]", "[input.other]", "[2, input.other]"]),
    ("new_items", &["[]", "[input.n]", "input.items", "remove(input.items, input.n)"]),
    (
        "number",
        &[
            "len(self.tags)",
            "count(e in self.items: e <op> input.n)",
            "sum(e for e in self.items)",
            "sum(t for t in self.tags: t != self.id)",
        ],
    ),
    (
        "test",
        &[
            "input.n in self.items",
            "!(input.other in self.tags)",
            "input.owner in self.items",
            "self.owner <equality> input.owner",
            "self.owner <equality> input.n",
            "<number> <op> 1",
            "<number> + 1 in self.tags",
            "(<each> e in self.items: e <op> input.n)",
            "(<each> t in self.tags: t <op> input.other <joint> in S1)",
            "(<each> e in self.items: <each> f in self.items: e <op> f)",
            "<related>",
        ],
    ),
    (
        "related",
        &[
            "(<each> t in self.tags: Lamp[t] in Lit)",
            "(<quantifier> x in Lamp: <x>)",
            "(<each> t in self.tags: Lamp[t] is some && (<each> u in Lamp[t].tags: u <op> t))",
        ],
    ),
    ("guard", &["<test>", "<test> <joint> <test>"]),
    (
        "edit",
        &[
            "items = append(self.items, input.n)",
            "items = append(remove(self.items, <bit>), input.n)",
            "tags = insert(self.tags, input.other)",
            "tags = insert(remove(self.tags, input.other), self.id), items = append(self.items, Level(len(self.items)))",
        ],
    ),
    ("shrink", &["items = remove(self.items, input.n)", "tags = remove(self.tags, input.other), items = []"]),
    ("emit", &["", ", emit Changed", ", emit Changed { items = append(self.items, input.n) }, emit Changed"]),
    ("last", &["", "swept when in S2 => delete<emit>;"]),
    (
        "dim",
        &[
            "=> move dim<emit>",
            "=> move dim, set { <edit> }",
            "=> move dim<emit>, also each x in Lamp: x.id != input.id && <x> { <other>, emit Changed, emit Noted { size = len(x.tags) } }",
            "&& input.other != input.id && Lamp[input.other] is some => move dim, also Lamp[input.other] { <other>, emit Changed }",
            "&& Lamp[input.other] is none => move dim<emit>, also Lamp[input.other] { create, set { items = [], tags = self.tags }, emit Changed }",
        ],
    ),
    ("other", &["delete", "set { tags = insert(self.tags, 1) }", "set { items = [Level(len(self.items))] }"]),
    (
        "sizes",
        &[
            "Lamp: 1; n: {0, 1}; other: {1};",
            "Lamp: 2; n: {<bit>}; other: {2};",
            "Lamp: 2; n: {<bit>};",
            "Lamp: 2; n: {0, 1}; other: {1};",
        ],
    ),
    ("owners", &["{none}", "{<bit>}", "{none, 1}"]),
    ("lists", &["{[1]}", "{[], [1, 0]}", "up to 1 of {<bit>}"]),
    ("kind", &["always", "never", "reach"]),
    (
        "x",
        &[
            "x in Lit",
            "x in S<bit>",
            "<bit> in x.items",
            "x.id in x.tags",
            "len(x.items) <op> 1",
            "(<each> e in x.items: e <equality> x.owner)",
        ],
    ),
    (
        "step",
        &[
            "len(after.items) <op> len(before.items)",
            "<each> t in before.tags: t in after.tags",
            "<each> t in after.tags: <quantifier> x in Lamp: x.id == t <joint> <x>",
        ],
    ),
    ("strength", &["fair", "strongly fair"]),
    ("fair", &["<strength> Go", "<strength> Go.lit || Go.quenched", "<strength> Make || Go on any row"]),
    (
        "run",
        &[
            "(<quantifier> x in Lamp: <x>) forever",
            "all x in Lamp: <x> leads to <x> forever",
            "all x in Lamp: <x> leads to (x in Lit leads to <x>)",
            "all x in Lamp: (x in Lit leads to <x>) leads to <x>",
        ],
    ),
];

impl Draw {
    /// Draws a declaration from the grammar.
    pub(crate) fn listed(&mut self) -> String {
        self.expand(GRAMMAR, DECLARATION)
    }
}
