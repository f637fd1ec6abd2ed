//! What conditions and outcomes read besides the addressed row.

use selvedge_spec::ir::{Outcome, RuleBody};
use selvedge_spec::{declare, source};

#[test]
fn what_a_command_was_issued_on_is_read_wherever_it_stands() {
    for (condition, reads) in [
        ("basis is gone", true),
        ("after in {Open} implies !(basis in {Shut})", true),
        ("before.width < 3 || basis.width == after.width", true),
        ("some d in Door: d.width == basis.width", true),
        ("Door[basis.number] is some", true),
        ("Door[count(d in Door: basis is gone)] is some", true),
        ("before in {Shut} && after.width == 3", false),
        ("Door[before.number] is some", false),
    ] {
        let text = format!(
            "context doors {{
                entity Door {{ key number: Int; width: Int; states initial Shut, Open; move open: Shut -> Open; }}
                always one: step of Door: {condition};
            }}"
        );
        let declared = declare(source::tokens(&text).expect("tokens"));
        let RuleBody::Step(body) = &declared.system.expect("it can be read").rules[0].body else {
            panic!("a rule over steps")
        };
        assert_eq!(body.reads_basis(), reads, "{condition}");
    }
}

/// If nothing relates rows, the checker explores each of them alone.
#[test]
fn rows_are_related_by_what_asks_for_others() {
    let relates = |from: &str, to: &str| {
        let text = "context doors {
            entity Door { key number: Int; next: Int?; states initial Shut, Open; move open: Shut -> Open; }
            error Stuck { number: Int, next: Int? }
            command Push(number: Int) on Door[number] {
                hung  when absent              => create;
                stuck when self.number == 7    => reject Stuck;
                open  when in Shut             => move open, set { next = 3 };
                stays otherwise                => keep;
            }
            view Doors of Door { rows when in Shut; order none; fresh read_your_writes; show all; }
            always one: step of Door: after in Open;
            always two: all d in Door: some e in Door: d.number == e.number;
        }";
        assert!(text.contains(from), "{from}");
        let declared = declare(source::tokens(&text.replace(from, to)).expect("tokens"));
        declared.system.expect("it can be read").relates_rows()
    };
    assert!(!relates("", ""));
    for guard in [
        "some d in Door: d in Open",
        "count(d in Door) > 1",
        "sum(d.number for d in Door) > 1",
        "unique(d.next for d in Door: d.next is some)",
        "Door[self.next] in Open",
        "Door[self.next] is some",
    ] {
        assert!(relates("self.number == 7", &format!("self.next is some && ({guard})")), "{guard}");
    }
    assert!(relates("rows when in Shut", "rows when in Shut && (some d in Door: d in Open)"));
    assert!(relates("step of Door: after in Open", "step of Door: all d in Door: d in Open"));
    assert!(relates("set { next = 3 }", "set { next = 3 }, also each d in Door: d in Open { delete }"));
}

/// After an outcome has established that another row exists, later outcomes can read it without a test.
#[test]
fn an_outcome_relates_rows_by_what_it_compares_writes_and_reports() {
    let text = "context doors {
        entity Door { key number: Int; next: Int; states initial Shut, Open; move open: Shut -> Open; }
        error Stuck { next: Int }
        command Push(number: Int, force: Int) on Door[number] {
            hung  when absent                      => create, set { next = 3 };
            last  when Door[self.next] is none     => keep;
            like  when Door[self.next].next == 7   => keep;
            stuck when input.force == 7            => reject Stuck { next = Door[self.next].next };
            open  when in Shut && input.force == 8 => move open, set { next = Door[self.next].next };
            stays otherwise                        => keep;
        }
    }";
    let system = declare(source::tokens(text).expect("tokens")).system.expect("it can be read");
    let relates: Vec<bool> = system.commands[0].outcomes.iter().map(Outcome::relates_rows).collect();
    assert_eq!(relates, [false, true, true, true, true, false]);
}

#[test]
fn a_value_depends_on_the_input_that_finds_its_row() {
    for (value, reads) in [
        ("Door[input.other].next", true),
        ("Door[Door[input.other].next].next", true),
        ("min(Door[input.other].next, 3)", true),
        ("Door[self.next].next", false),
    ] {
        let text = format!(
            "context doors {{
                entity Door {{ key number: Int; next: Int; states initial final Shut; }}
                command Link(number: Int, other: Int) on Door[number] {{
                    hung   when absent                               => create, set {{ next = 3 }};
                    last   when Door[self.next] is none              => keep;
                    lost   when Door[input.other] is none            => keep;
                    cut    when Door[Door[input.other].next] is none => keep;
                    linked otherwise                                 => set {{ next = {value} }};
                }}
            }}"
        );
        let system = declare(source::tokens(&text).expect("tokens")).system.expect("it can be read");
        assert_eq!(system.commands[0].outcomes[4].sets[0].value.reads_input(), reads, "{value}");
    }
}
