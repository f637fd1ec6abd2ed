//! Random declarations about keys: computed keys, record keys, keys of two entities, and first rows.

use super::reduced;
use crate::random::count;
use crate::random::draw::Draw;
use crate::random::linked::Grammar;
use crate::unbounded::support::{checked, has_z3, shown, unbounded};
use selvedge_engine::check::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_engine::limits::Limits;
use selvedge_engine::report::Extent;
use selvedge_engine::verdict::Verdict;

/// Both bounds start with the same rows of `A`. If no command creates a `B`, the wide one starts with more of those.
const DECLARATION: &str = "context random.keys {
    newtype K(Int in 1..=3);
    entity A { key id: K; states initial S0, final S1; move on: S0 -> S1; }
    entity B { key id: K; states initial final S0; }
    command Go(id: K) on A[id] { made when absent => create; on when in S0 <on>; kept otherwise => keep; }
    <system>
    always a: <rule>;
    never b: <rule>;
}";

const GRAMMAR: Grammar = &[
    (
        "system",
        &[
            "<add> bound small { A: 2; B: 2; } bound wide { A: 3; B: 3; }",
            "<add> bound small { A: 2; B: 2; } bound wide { A: 3; B: 3; }",
            "<add> bound small { A: 2; B: 2; start { A[2] in S0 } } bound wide { A: 3; B: 3; start { A[2] in S0 } }",
            "bound small { A: 2; B: 2; start { each B in S0 } } bound wide { A: 3; B: 3; start { each B in S0 } }",
            "<add> record P { x: Int, y: Int? }
    entity R { key p: P; states initial final S0; }
    command Put(p: P) on R[p] { put when absent => create; kept otherwise => keep; }
    bound small { A: 1; B: 1; R: {P { x = 1, y = 1 }, P { x = 2 }, P { x = 2, y = 1 }}; }
    never c: count(r in R) == <few> && (<quantifier> r in R: <quantifier> s in R: <record>);",
        ],
    ),
    ("add", &["command Add(id: K) on B[id] { added when absent => create; kept otherwise => keep; }"]),
    (
        "on",
        &[
            "=> move on",
            "=> move on",
            "=> move on",
            "&& B[<key>] is <presence> => move on",
            "&& <limit>B[self.id + 1] is none => move on, also B[self.id + 1] { create }",
            "&& <limit>B[4 - self.id] is none => move on, also B[4 - self.id] { create }",
            "&& <limit>B[self.id * 2] is some => move on, also B[self.id * 2] { delete }",
        ],
    ),
    ("limit", &["", "self.id <op> 3 && "]),
    ("key", &["self.id", "self.id + 1", "K(2)", "K(count(y in A))"]),
    ("presence", &["some", "none"]),
    ("op", &["==", "!=", "<", "<="]),
    ("equal", &["==", "!="]),
    ("few", &["1", "2"]),
    ("quantifier", &["all", "some"]),
    ("entity", &["A", "B"]),
    ("record", &["r.p.x <equal> s.p.x", "r.p.y <equal> s.p.y", "r.p.y is <presence>"]),
    (
        "rule",
        &[
            "count(x in <entity>) <op> 3",
            "count(x in A) == <few> && count(x in B) == 1 && <keys>",
            "count(x in A: x in S1) == 1 implies <keys>",
            "<keys>",
        ],
    ),
    (
        "keys",
        &[
            "(<quantifier> x in A: <quantifier> y in <entity>: x.id <equal> y.id)",
            "(<quantifier> x in A: <quantifier> y in <entity>: x.id <equal> y.id)",
            "(<quantifier> x in A: x in S1 implies B[x.id + 1] is <presence>)",
            "(all y in B: y.id <op> 3)",
        ],
    ),
];

/// The valid declarations with their seeds.
fn declarations(count: usize) -> impl Iterator<Item = (u64, Declaration)> {
    let parse = |seed| Declaration::parse("keys.life", &Draw::of(seed).expand(GRAMMAR, DECLARATION), false);
    (0..).filter_map(move |seed| Some((seed, parse(seed).ok()?))).take(count)
}

#[test]
fn reductions_agree_with_the_walk_on_declarations_about_keys() {
    let mut symmetric = 0;
    let mut texts = String::new();
    for (seed, declaration) in declarations(count()) {
        let report = reduced(&declaration).unwrap_or_else(|both| panic!("seed {seed}:\n{}\n{both}", declaration.text));
        symmetric += usize::from(report.orbits.is_some());
        texts += &declaration.text;
    }
    println!("{symmetric} declarations were reduced by symmetry");
    assert!(symmetric > 0);
    for construct in ["{ create }", "key p: P", "y in B: x.id", "each B in", "A[2] in"] {
        assert!(texts.contains(construct), "{construct}");
    }
}

#[test]
fn no_bound_contradicts_a_proof_about_keys() {
    let has_z3 = has_z3();
    let mut proofs = 0;
    for (seed, declaration) in declarations(count() / 4) {
        let mut options = Options { limits: Limits { worlds: Some(60), ..Limits::default() }, ..unbounded() };
        options.unbounded.solver = (!has_z3).then(|| "./no-solver".into());
        options.unbounded.certificate = false;
        let report = checked(&declaration, &options);
        let bound = declaration.system.bounds.last().map(|bound| bound.name.text.clone());
        let bounded = checked(&declaration, &Options { bound, threads: Some(1), ..Options::default() });
        for rule in &declaration.system.rules {
            if report.scope(rule.name.as_str()).is_some_and(|scope| scope.extent == Extent::Unbounded) {
                let verdict = super::rule(&bounded, rule.name.as_str()).verdict;
                let both = shown(&report) + &shown(&bounded);
                assert_ne!(verdict, Verdict::Violated, "seed {seed}, {}:\n{}\n{both}", rule.name, declaration.text);
                proofs += 1;
            }
        }
    }
    println!("{proofs} proofs were compared");
    assert!(proofs > 0);
}
