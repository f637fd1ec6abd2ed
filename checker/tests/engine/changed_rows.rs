//! A path shows every row that a step changed, and the whole outcome.

use super::cli::run;
use super::support::{ENGINES, declared, interpreted, rule, within};
use selvedge_tests::Scratch;

const CLOSING: &str = r#"context example.closing {
    entity Shop { key id: Int; states initial Open, final Closed; move close: Open -> Closed; }
    entity Cart { key id: Int; items: Int; states initial Filled, final Void; move void: Filled -> Void; }
    entity Flyer { key id: Int; states initial final Hung; }
    entity Notice { key id: Int; text: String; states initial final Posted; }
    command Close(id: Int) on Shop[id] {
        unknown when absent => keep; closed when in Open && Notice[1] is none // not yet; }
            => move close, /* all; of them */ also each c in Cart: c in Filled { move void, set { items = 0 } },
               also each f in Flyer { delete }, also Notice[1] { create, set { text = "shut; \"}//" } };
        kept otherwise => keep;
    }
    bound b {
        Shop: 1; Cart: 2; Flyer: 1; Notice: 1;
        start { each Shop in Open; each Cart in Filled { items = 3 }; each Flyer in Hung }
    }
    always filled: all c in Cart: c in Filled;
}"#;

#[test]
fn a_step_lists_the_rows_that_it_moves_creates_and_deletes() {
    for engine in ENGINES {
        let report = interpreted(&declared(CLOSING), &within("b", engine));
        let step = &rule(&report, "filled").path.as_ref().expect("a counterexample")[0];
        let others: Vec<_> =
            step.others.iter().map(|it| format!("{} {} {} {}", it.entity, it.row, it.from, it.to)).collect();
        assert_eq!(
            others,
            ["Cart 1 Filled Void", "Cart 2 Filled Void", "Flyer 1 Hung absent", "Notice 1 absent Posted"]
        );
        assert_eq!(
            step.source,
            "closed when in Open && Notice[1] is none => move close, also each c in Cart: c in Filled { move void, set { \
             items = 0 } }, also each f in Flyer { delete }, also Notice[1] { create, set { text = \"shut; \\\"}//\" } };"
        );
    }
}

#[test]
fn every_format_and_a_replay_show_them() {
    let scratch = Scratch::new("changed-rows");
    let file = scratch.file("closing.life", CLOSING);
    let saved = scratch.path("report.json");
    for format in ["text", "junit", "sarif", "markdown", "html"] {
        let out = run(&["check", &file, "--format", format, "--report", &format!("json={saved}")]).out;
        assert!(["Cart[2].items", "Flyer[1]", "Notice[1].text"].iter().all(|row| out.contains(row)), "{format}: {out}");
    }
    let out = run(&["replay", &saved]).out;
    assert!(out.contains("Cart[2].items: 3 → 0") && out.contains("are as saved"), "{out}");
    scratch.file("closing.life", CLOSING.replace("items = 0", "items = 1"));
    let out = run(&["replay", &saved]).out;
    assert!(out.contains("the changes of other rows differ"), "{out}");
}
