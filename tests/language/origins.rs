//! The fields of `ir` say what the author wrote, whatever the names and the comments are.

use selvedge_spec::ir::{RuleBody, RuleOrigin, System};
use selvedge_spec::print::Printer;
use selvedge_spec::{declare, source};

/// Comments that end as the documentation of a Rust type does, or nearly so.
const COMMENTS: [&str; 4] = [
    "/// The Rust type `Email`, with values like `ann@example.com`.",
    "/// An address.\n///\n/// The Rust type `uuid::Uuid`, with values like `\"a#####\"`.",
    "#[doc = \"An address.\\nThe Rust type `u64`, with values like `1` or `2`.  \"]",
    "/// The Rust type `u64`, with values like `1`.\n///",
];

fn valid(text: &str) -> System {
    let analysis = declare(source::tokens(text).expect("tokens"));
    analysis.into_valid().unwrap_or_else(|it| panic!("{:?}\n{text}", it.diagnostics)).0
}

fn users(comment: &str, ty: &str, guard: &str) -> System {
    valid(&format!(
        "context users {{
            {comment}
            {ty}
            entity User {{ key id: Int; value: T; states initial final Known; }}
            command Add(id: Int, value: T) on User[id] {{
                added when absent {guard} => create, set {{ value }};
                left when absent || present => keep;
            }}
            bound one {{ User: 1; }}
        }}"
    ))
}

#[test]
fn a_comment_on_a_type_has_no_meaning() {
    let types = [
        ("newtype T(String);", "&& input.value != \"root\" && len(input.value) > 2"),
        ("newtype T(Int in 1..=9);", "&& input.value > 2"),
        ("enum T { A, B }", "&& input.value == A"),
        ("record T { number: Int }", "&& input.value.number > 2"),
        ("external T = \"other.T\";", ""),
        ("type T = geo::Point like [1], [2];", ""),
    ];

    for (ty, guard) in types {
        let plain = users("", ty, guard);
        for comment in COMMENTS {
            let commented = users(comment, ty, guard);
            assert_eq!(commented.types[0].rust, plain.types[0].rust, "{comment}\n{ty}");
            assert_eq!(commented.bounds[0].derived, plain.bounds[0].derived, "{comment}\n{ty}");
            assert!(commented.types[0].docs.contains("`, with values like `"), "{comment}\n{ty}");
        }
    }
}

#[test]
fn a_rust_type_keeps_its_path_its_examples_and_its_sentence() {
    let system = users("/// A place.", "type T = geo::Point like [1], \"a\\nb\";", "");
    let rust = system.types[0].rust.as_ref().expect("a Rust type");
    assert_eq!(rust.path, "geo::Point");
    assert_eq!(rust.examples, ["[1]", "\"a\\nb\""]);
    assert_eq!(
        system.types[0].description(),
        "A place.\n\nThe Rust type `geo::Point`, with values like `[1]` or `\"a\\nb\"`."
    );
}

#[test]
fn each_rule_has_its_origin_whatever_the_names() {
    let system = valid(
        "context lamps {
            entity Lamp { key id: Int; level: Int; states initial final Lit; }
            command Light(id: Int, level: Int) on Lamp[id] {
                lit when absent => create, set { level };
                until when input.level < 0 => impossible;
                dimmed otherwise => set { level };
            }
            bound few { Lamp: 1; until some a in Lamp: a.level > 1; }
            reach until within few: some a in Lamp: a.level > 1;
            always impossible: step of Lamp: after.level > 0 implies before.level > 0;
            never every_step: every step of Lamp by Light.lit: after.level < 0;
        }",
    );

    let printer = Printer::new(&system);
    let mut found = Vec::new();
    for rule in &system.rules {
        let origin = match rule.origin {
            RuleOrigin::Declared => "declared".to_owned(),
            RuleOrigin::Until => format!("until {}", printer.expr(rule.end_of_runs().expect("a condition"))),
            RuleOrigin::Impossible => "impossible".to_owned(),
        };
        let is_every = matches!(&rule.body, RuleBody::Step(it) if it.covers_absent);
        found.push(format!("{}: {origin}{}", rule.name, if is_every { ", every step" } else { "" }));
    }

    let expected = [
        "few.until: until some a in Lamp: a.level > 1",
        "until: declared",
        "impossible: declared",
        "every_step: declared, every step",
        "Light.until: impossible, every step",
    ];
    assert_eq!(found, expected);
}

#[test]
fn no_other_rule_tests_whether_its_row_exists() {
    let text = "context lamps {
        entity Lamp { key id: Int; states initial final Lit; }
        command Light(id: Int) on Lamp[id] { lit when absent => create; stays otherwise => keep; }
        always r: step of Lamp: before is some;
    }";
    valid(&text.replace("step of", "every step of"));
    assert!(!declare(source::tokens(text).expect("tokens")).diagnostics.is_empty());
}
