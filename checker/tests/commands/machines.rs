//! The short form and Rust types in the commands, and in checks of generated code.

use super::support::{ROOT, Scratch, run_in};
use crate::engine::support::check_generated_narrowly;
use selvedge_engine::Options;
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;

mod radio {
    selvedge::lifecycle!(file = "../examples/machines/radio.life");
}
mod order {
    selvedge::lifecycle!(file = "../examples/machines/order.life");
}

fn example(name: &str) -> String {
    std::fs::read_to_string(format!("{ROOT}/examples/machines/{name}.life")).unwrap()
}

fn assert_exit(scratch: &Scratch, line: &str, exit: i32) {
    let ran = run_in(scratch.directory(), &line.split(' ').collect::<Vec<_>>());
    assert_eq!(ran.exit, exit, "{line}\n{}{}", ran.out, ran.err);
}

#[test]
fn each_example_is_proved_and_a_fault_in_it_is_found() {
    need!(Z3);

    let faults = [
        ("radio", "Standby => clear { channel }", "Standby"),
        ("stream", "length <= self.window", "length <= 4_000_000_000"),
        ("order", " when input.payer == self.buyer", ""),
        ("uart", "Busy => set { rx_flag = false }", "Busy => set { rx_flag = false, tx_flag = false }"),
    ];
    for (name, right, wrong) in faults {
        let scratch = Scratch::new("machines");
        scratch.file("right.life", example(name).replacen(" {", " @ \"1\" {", 1));
        scratch.file("wrong.life", example(name).replace(right, wrong));

        assert_exit(&scratch, "check wrong.life", 1);
        for command in ["check", "fmt --check", "doc", "graph", "export openapi", "export sql --dialect postgres"] {
            assert_exit(&scratch, &format!("{command} right.life"), 0);
        }
    }
}

#[test]
fn each_machine_of_the_library_passes_and_a_fault_in_it_is_found() {
    need!(Z3);

    let faults = [
        ("tcp", "tries >= RETRIES", "tries > RETRIES"),
        ("sensor", "misses < 3", "misses < 2"),
        ("parser", "<= LONGEST", "<= 1"),
    ];
    for (name, right, wrong) in faults {
        let text = std::fs::read_to_string(format!("{ROOT}/examples/library/src/{name}.life")).unwrap();
        let scratch = Scratch::new("library");
        scratch.file("right.life", text.replacen(" {", " @ \"1\" {", 1));
        scratch.file("wrong.life", text.replace(right, wrong));

        assert_exit(&scratch, "check wrong.life", 1);
        for command in ["check", "fmt --check", "doc", "graph", "export openapi", "export sql --dialect postgres"] {
            assert_exit(&scratch, &format!("{command} right.life"), 0);
        }
    }
}

#[test]
fn a_report_names_the_transitions_as_they_are_written() {
    let scratch = Scratch::new("words");
    let text = "machine Link {
        a: bool = false; b: bool = false; states initial Idle, Sent, final Lost;
        send(bit: bool): Idle -> Sent => set { a = bit, b = bit };
        ack: Sent -> Idle when self.a == self.b;
        ack: Sent -> Lost;
        never high: self.a;
        bound small {}
    }";
    scratch.file("link.life", text);

    let report = run_in(scratch.directory(), &["check", "link.life", "--solver", "./no-solver"]).out;
    assert!(report.contains("send(bit: true)") && report.contains("never reached: ack (line 5)"), "{report}");
    assert!(!["New", "ack_2", "Ack.", "refused"].iter().any(|word| report.contains(word)), "{report}");

    scratch.file(
        "bell.life",
        "machine Bell { at: Timestamp = now; states initial final On; ring: On -> On due self.at + 1s; }",
    );
    let report = run_in(scratch.directory(), &["check", "bell.life", "--solver", "./no-solver"]).out;
    assert!(report.contains("after the last step, `ring` is due"), "{report}");
}

#[test]
fn leaving_a_final_state_breaks_clients() {
    let order = |sources: &str| {
        format!(
            "machine Order {{ states initial Open, final Sent, final Gone; send: Open -> Sent; cancel: {sources} -> Gone; }}"
        )
    };
    let scratch = Scratch::new("final");
    scratch.file("old.life", order("Open"));
    scratch.file("new.life", order("{Open, Sent}"));

    let ran = run_in(scratch.directory(), &["diff", "old.life", "new.life", "--solver", "./no-solver"]);
    assert!(ran.exit == 1 && ran.out.contains("can now leave the final state `Sent`"), "{}", ran.out);
}

#[test]
fn generated_machines_are_checked_in_lock_step() {
    let radio = selvedge_engine::system!("radio", radio::RadioStore, "../examples/machines/radio.life");
    let order = selvedge_engine::system!("order", order::OrderStore, "../examples/machines/order.life");
    for system in [radio, order] {
        let report =
            check_generated_narrowly(&system, &system.declaration(false).unwrap(), &Options::default()).unwrap();
        assert_eq!(report.verdict, Verdict::Holds, "{:?}", report.rules);
    }
}

#[test]
fn old_values_are_not_assumed_to_fit_a_rust_type() {
    let version = |text: &str, number: u8| text.replace("machine Order", &format!("machine Order @ \"{number}\""));
    let new = example("order");
    let changes = [
        ("type Id = uuid::Uuid;", "type Id = uuid::Uuid;", &[0][..]),
        ("type Id = uuid::Uuid;", "newtype Id(String);", &[1, 4]),
        ("type Weight = f64;", "newtype Weight(Json);", &[1, 4]),
        ("type Weight = f64;", "type Weight = String like \"a\";", &[1, 4]),
    ];

    for (now, before, exits) in changes {
        let scratch = Scratch::new("rust-types");
        scratch.file("old.life", version(&new.replace(now, before), 1));
        scratch.file("new.life", version(&new, 2));
        for line in ["diff old.life new.life", "migrate old.life new.life --offline"] {
            let ran = run_in(scratch.directory(), &line.split(' ').collect::<Vec<_>>());
            assert!(exits.contains(&ran.exit), "{line}\n{}{}", ran.out, ran.err);
        }
    }
}

#[test]
fn lint_warns_of_names_that_only_the_macro_refuses() {
    let scratch = Scratch::new("collision");
    for (members, warning) in [
        ("key row: Int;", "2:9: the key `row`"),
        ("newtype other(Int); place: other = 0;", "2:13: the type `other`"),
        ("key crate_: Int; Crate(): Free;", "2:22: the transition `Crate`"),
        ("key id: Json;", "2:9: the key of `Seat` contains `Json`"),
        ("key id: Place; record Place { tags: List<Json> }", "2:9: the key of `Seat` contains `Json`"),
    ] {
        scratch.file("seat.life", format!("machine Seat {{\n    {members}\n    states initial final Free;\n}}\n"));

        let ran = run_in(scratch.directory(), &["lint", "seat.life"]);
        assert_eq!(ran.exit, 0, "{}", ran.err);
        assert!(ran.err.starts_with(&format!("warning: seat.life:{warning}")), "{}", ran.err);
    }
}

#[test]
fn lint_warns_of_a_derived_default_for_an_enum() {
    let scratch = Scratch::new("default");
    let states = "states initial final Free;";
    let add = "command Add(id: Int) on Seat[id] { added when absent => create; known otherwise => keep; }";
    for text in [
        format!("#[derive(Default)] machine Seat {{ {states} }}"),
        format!("machine Seat {{ #[derive(Default)] enum Side {{ Left }} side: Side; {states} }}"),
        format!("context hall {{ #[derive(core::default::Default)] entity Seat {{ key id: Int; {states} }} {add} }}"),
    ] {
        scratch.file("seat.life", &text);

        let ran = run_in(scratch.directory(), &["lint", "seat.life"]);
        assert!(ran.exit == 0 && ran.err.contains("`Default` cannot be derived for an enum"), "{text}\n{}", ran.err);
    }
}
