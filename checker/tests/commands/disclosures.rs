//! `check` and `export openapi` name the events that show a caller more than its views do.

use crate::commands::support::{Scratch, run_in, run_in_root};

const CLINIC: &str = r#"#[allow(events_rebuild_rows, reason = "they only notify")]
context town.clinic @ "1" {
    actor nurse;
    actor doctor;
    newtype Dose(Int in 0..=9);
    entity Patient { key id: Int; finding: String; dose: Dose; ward: Bool; states initial final Known; }
    entity Visit { key id: Int; states initial final Made; }
    event Admitted { id: Int, finding: String }
    event Told { TOLD }
    command Admit(id: Int, finding: String) on Patient[id] by nurse {
        admitted when absent => create, set { finding, dose = 1, ward = true }, emit Admitted;
        known otherwise => keep;
    }
    command Tell(id: Int) on Patient[id] SENDER {
        unknown when absent => keep;
        told otherwise => keep, EFFECT;
    }
    command Call(id: Int) on Visit[id] by nurse {
        made when absent && Patient[input.id] is some => create;
        known when absent || present => keep;
    }
    view Wards of Patient { fresh read_your_writes; show { id, ward }; }
    view Files of Patient by doctor { fresh read_your_writes; show all; }
    bound one { Patient: 1; Visit: 1; finding: {"x"}; }
}"#;

/// The notes of a command on the clinic after some replacements.
fn notes(arguments: &[&str], edits: &[(&str, &str)]) -> Vec<String> {
    let usual =
        [("SENDER", "by nurse"), ("TOLD", "finding: String"), ("EFFECT", "emit Told { finding = self.finding }")];
    let text = edits.iter().chain(&usual).fold(CLINIC.to_owned(), |text, (old, new)| text.replace(old, new));
    let scratch = Scratch::new("disclosures");
    scratch.file("clinic.life", text);

    let ran = run_in(scratch.directory(), &[arguments, &["clinic.life"]].concat());
    assert_eq!(ran.exit, 0, "{}{}", ran.out, ran.err);
    let printed = if arguments == ["check"] { ran.out } else { ran.err };
    printed.lines().filter(|line| line.starts_with("note: a reply")).map(str::to_owned).collect()
}

#[test]
fn an_event_is_noted_if_it_copies_a_field_that_no_view_shows_to_the_sender() {
    let note = "note: a reply with the event `Told` shows `nurse` `Patient.finding`, which none of its views shows; to \
                leave the event out, declare it `internal`";
    assert_eq!(notes(&["check"], &[]), [note]);
    assert_eq!(notes(&["export", "openapi", "--actor", "nurse"], &[]), [note]);
    assert_eq!(notes(&["export", "openapi", "--actor", "doctor"], &[]), [""; 0]);

    let each = "also each v in Visit: v.id == input.id { delete, emit Told { finding = self.finding } }";
    let cases: [(&[_], _); 11] = [
        (&[("SENDER", "")], Some("every caller `Patient.finding`, which no view without `by` shows")),
        (&[("EFFECT", "emit Told")], Some("`Patient.finding`")),
        (&[("EFFECT", each)], Some("`Patient.finding`")),
        (&[("TOLD", "all: List<String>"), ("EFFECT", "emit Told { all = [self.finding] }")], Some("`Patient.finding`")),
        (&[("TOLD", "dose: Int"), ("EFFECT", "emit Told { dose = Int(self.dose) }")], Some("`Patient.dose`")),
        (
            &[
                ("some => create;", "some => create, emit Told { finding = Patient[input.id].finding };"),
                ("SENDER", "by doctor"),
            ],
            Some("`nurse`"),
        ),
        (&[("SENDER", "by doctor")], None),
        (&[("SENDER", "from Admitted")], None),
        (&[("event Told", "event Told internal")], None),
        (&[("{ id, ward }", "{ id, finding }")], None),
        (&[("TOLD", "id: Int, ward: Bool"), ("EFFECT", "emit Told")], None),
    ];
    for (edits, words) in cases {
        let found = notes(&["export", "openapi"], edits);
        assert_eq!(found.len(), usize::from(words.is_some()), "{edits:?}: {found:?}");
        assert!(words.is_none_or(|words| found[0].contains(words)), "{edits:?}: {found:?}");
    }
}

#[test]
fn the_template_has_no_such_event() {
    assert_eq!(run_in_root(&["export", "openapi", "examples/tickets/src/lifecycle.life"]).err, "");
}
