//! Random declarations with related rows: symmetry reduction finds what the walk finds. Every other declaration has
//! something that tells keys apart.

use crate::random::draw::Draw;
use crate::random::linked::Grammar;
use crate::random::{count, found};
use crate::time::paths::replay_all;
use crate::unbounded::support::{checked, shown};
use selvedge_engine::check::{EngineChoice, Options};
use selvedge_engine::declaration::Declaration;
use selvedge_engine::limits::Limits;

/// Larger declarations are left out.
const MOST_WORLDS: usize = 400;

/// `@name@` is one of the [`BREAKERS`], or nothing.
const DECLARATION: &str = "context random.classes {
    error Refused { id: Int }
    event Changed { id: Int, by: Int }
    entity A { key id: Int; next: ref A?; states initial S0, S1; move on: S0 -> S1; move off: S1 -> S0; }
    command Make(id: Int) on A[id] {
        made when absent && count(x in A) < 9@make@ => create, emit Changed { by = <by> };
        barred when absent => keep;
        <drop>
        kept otherwise => keep;
    }
    command Go(id: Int, other: ref A) on A[id] {
        missing when absent => reject Refused;
        lit when in S0 && (<guard>)@guard@ <on>;
        quenched when in S1 && (<guard>) => move off, clear { next }<change>@change@;
        kept otherwise => keep;
    }
    <view>
    <rest>@bound@ }
    <kind> a: (<world>)@rule@;
    <kind> b: <world> <joint> <world>;
    <kind> c: step of A<step>;
}";

const BREAKERS: [[&str; 2]; 14] = [
    ["make", " && input.id != 2"],
    ["make", " && A[input.id + 1] is none"],
    ["make", " && sum(x.id for x in A) != 1"],
    ["guard", " && input.other <order> input.id"],
    ["guard", " && A[1] is <presence>"],
    // A constant in `next` tells keys apart only if `next` also meets a key.
    ["guard", " && (all x in A: x.next is none || x.next != 2 || x.next == x.id)"],
    [
        "change",
        ", also each z in A: z.id != input.id && z in S1 { clear { next }, emit Changed { id = z.id, by = input.id } }",
    ],
    ["change", ", also each z in A: z.id != input.id && z in S1 && z.next != z.id { set { next = 1 } }"],
    ["bound", " other: {1};"],
    ["bound", " start { A[2] in S0 }"],
    ["bound", " start { each A in S0; A[1] in S1 { next = 1 } }"],
    ["rule", " <joint> (some x in A: x.id == 2 && x in S<bit>)"],
    ["rule", " <joint> (some x in A: some y in A: x.id <order> y.id && x in S1 && y in S0)"],
    ["rule", " <joint> (some x in A: A[x.id - 1] in S<bit>)"],
];

const GRAMMAR: Grammar = &[
    ("bit", &["0", "1"]),
    ("op", &["==", "!=", "<", "<=", ">="]),
    ("order", &["<", ">="]),
    ("equal", &["==", "!="]),
    ("presence", &["some", "none"]),
    ("joint", &["&&", "||"]),
    ("quantifier", &["all", "some"]),
    ("kind", &["always", "never", "reach", "/// A danger.\n hazard"]),
    ("by", &["input.id", "0"]),
    ("drop", &["", "dropped when present && <world> => delete;"]),
    ("x", &["x in S<bit>", "x.next is none", "(x.next is some && A[x.next] in S<bit>)", "(x.next is some && x.next <equal> x.id)"]),
    ("xy", &["(x.next is some && x.next == y.id)", "(x.id != y.id <joint> y in S<bit>)", "x.next <equal> y.next"]),
    (
        "world",
        &[
            "(<quantifier> x in A: <x>)",
            "(<quantifier> x in A: <x> <joint> <x>)",
            "(<quantifier> x in A: <quantifier> y in A: <xy>)",
            "count(x in A: <x>) <op> 2",
            "unique(x.next for x in A: x.next is some)",
        ],
    ),
    ("test", &["<world>", "A[input.other] is <presence>", "input.other <equal> self.id", "self.next <equal> input.other"]),
    ("guard", &["<test>", "<test> || <test>", "A[input.other] is some", "<test> && <test>"]),
    (
        "on",
        &[
            "=> move on, set { next = input.other }",
            "=> move on, set { next = input.other }, emit Changed { by = input.other }",
            "&& input.other != input.id && A[input.other] in S0 => move on, also A[input.other] { move on, set { next = input.id } }",
            "&& A[input.other] is some => move on, set { next = A[input.other].next }",
        ],
    ),
    ("change", &["", "", ", also each x in A: x.id != input.id && x in S0 { delete }"]),
    ("view", &["", "view V of A { rows when in S<bit> || <world>; order none; fresh read_your_writes; show all; }"]),
    (
        "rest",
        &[
            "bound drawn { A: 3;",
            "bound drawn { A: 3; start { each A in S0 }",
            "bound drawn { A: 4; start { each A in S0 }",
            "bound drawn { A: 2; A.late: 1; start { each A in S0 }",
            "entity B { key b: Int; owner: ref A; states initial final T; }
    command Own(b: Int, owner: ref A) on B[b] {
        owned when absent && A[input.owner] in S<bit> => create, set { owner };
        barred when absent => keep;
        freed when present && self.owner == input.owner && <world> => delete;
        kept otherwise => keep;
    }
    <kind> d: unique(w.owner for w in B);
    bound drawn { A: 2; <owners>",
            "entity B { key b: Int; mark: String; states initial final T; }
    command Own(b: Int, mark: String) on B[b] {
        owned when absent && A[input.b] in S1 && (all w in B: w.mark <equal> input.mark) => create, set { mark };
        barred when absent => keep;
        kept otherwise => keep;
    }
    bound drawn { A: 2; B: 2; mark: <marks>;",
            "entity B { key b: Int; all_of: <collection>
        taken when present && input.one in self.all_of => set { all_of = remove(self.all_of, input.one) };
        kept otherwise => keep;
    }
    <kind> d: some w in B: <quantifier> k in w.all_of: A[k] in S<bit>;
    bound drawn { A: 2; B: 1;",
            "record Pair { one: Int, two: Int }
    entity B { key pair: Pair; states initial final T; }
    command Link(pair: Pair) on B[pair] {
        linked when absent && A[input.pair.one] in S1 && A[input.pair.two] is some && count(w in B) < 2 => create;
        barred when absent => keep;
        kept otherwise => keep;
    }
    <kind> d: some w in B: w.pair.one <equal> w.pair.two;
    bound drawn { A: 2; B: {Pair { one = 1, two = 1 }, Pair { one = 1, two = 2 }, Pair { one = 2, two = 1 }, Pair { one = 2, two = 2 }};",
            "record Pair { one: ref A, two: ref A? }
    entity B { key b: Int; pairs: List<Pair>; states initial final T; }
    command Link(b: Int, one: ref A) on B[b] {
        made when absent => create, set { pairs = [] };
        linked when len(self.pairs) < 2 && A[input.one] in S1 => set { pairs = append(self.pairs, { one = input.one, two = A[input.one].next }) };
        kept otherwise => keep;
    }
    bound drawn { A: 2; B: 1;",
            "event Sent { to: Int }
    entity B { key to: Int; states initial final T; }
    command Send(id: Int) on A[id] {
        missing when absent => keep; sent when in S1 => delete, emit Sent { to = input.id }; kept otherwise => keep;
    }
    command Get(to: Int) on B[to] from Sent { got when absent && A[input.to] in S<bit> => create; barred when absent => keep; kept otherwise => keep; }
    bound drawn { A: 2; B: 2; Get.messages: 1;",
        ],
    ),
    ("owners", &["B: 2;", "B: 1; B.late: 1;"]),
    ("marks", &["{\"p\", \"q\"}", "{\"p\", \"q\", \"r\"}"]),
    (
        "collection",
        &[
            "Set<ref A>; states initial final T; }
    command Put(b: Int, one: ref A) on B[b] {
        made when absent => create, set { all_of = [input.one] };
        put when A[input.one] in S1 && !(input.one in self.all_of) => set { all_of = insert(self.all_of, input.one) };",
            "List<ref A>; states initial final T; }
    command Put(b: Int, one: ref A) on B[b] {
        made when absent => create, set { all_of = [] };
        put when len(self.all_of) < 2 && !(first k in self.all_of: A[k] in S0) => set { all_of = append(self.all_of, input.one) };",
        ],
    ),
    (
        "step",
        &[
            ": after in S<bit> implies <world>",
            " by Go.lit: after.next <equal> input.other <joint> <world>",
            ": after.next is some && A[after.next] in S<bit>",
            " by Go: basis.next == before.next <joint> <world>",
        ],
    ),
];

/// Draws a declaration, with one of the [`BREAKERS`] if it is given.
fn drawn(seed: u64, breaker: Option<[&str; 2]>) -> String {
    let parts = DECLARATION.split('@').enumerate().map(|(index, part)| match breaker {
        _ if index % 2 == 0 => part,
        Some([name, text]) if name == part => text,
        _ => "",
    });
    Draw::of(seed).expand(GRAMMAR, &parts.collect::<String>())
}

#[test]
fn symmetry_reduction_agrees_with_the_walk() {
    let options = Options { threads: Some(1), ..Options::default() };
    let limits = Limits { worlds: Some(MOST_WORLDS), ..Limits::default() };
    let (mut reduced, mut paths, mut texts) = (0, 0, String::new());
    let mut seeds = 0..count() as u64 * 20;
    for index in 0..count() {
        let breaker = (index % 2 == 1).then(|| BREAKERS[index / 2 % BREAKERS.len()]);
        // The cached search tells quickly whether a declaration is too large.
        let small = seeds.find_map(|seed| {
            let declaration = Declaration::parse("classes.life", &drawn(seed, breaker), false).ok()?;
            let worlds = checked(&declaration, &Options { limits, ..options.clone() }).worlds;
            (4..MOST_WORLDS).contains(&worlds).then_some((seed, declaration))
        });
        let (seed, declaration) = small.expect("most declarations are valid and small");
        let walk = checked(&declaration, &Options { engine: EngineChoice::Walk, ..options.clone() });
        let report = checked(&declaration, &Options { symmetry: true, ..options.clone() });
        let both = || format!("seed {seed}:\n{}\n{}{}", declaration.text, shown(&report), shown(&walk));
        assert_eq!(found(&report), found(&walk), "{}", both());
        // A second `start` may lack nothing that the first has.
        let is_named = report.method.contains("tells keys of `A`");
        assert!(is_named == breaker.is_some() || breaker.is_some_and(|[name, _]| name == "bound"), "{}", both());
        if report.orbits.is_some_and(|classes| classes < report.worlds as u64) {
            reduced += 1;
            paths += replay_all(&report);
            texts += &declaration.text;
        }
    }
    println!("{reduced} were reduced, {paths} paths replayed");
    assert!(reduced * 2 >= count() && paths > reduced);
    let constructs = [".late", "Set<ref A>", "List<ref A>", "key pair", "List<Pair>", "mark:", "from Sent", "owner"];
    let missing: Vec<_> = constructs.iter().filter(|construct| !texts.contains(**construct)).collect();
    assert!(missing.len() <= if count() < 500 { 2 } else { 0 }, "{missing:?}");
}
