//! The lints for hidden fields in replies, and for commands that every caller may send.

use selvedge_spec::diagnostics::Diagnostic;
use selvedge_spec::{Code, declare, source};

const CLINIC: &str = r#"context town.clinic @ "1" {
    actor nurse;
    actor doctor;
    newtype Dose(Int in 0..=9);
    entity Patient { key id: Int; finding: String; dose: Dose; ward: Bool; states initial final Known; }
    entity Visit { key id: Int; at: Timestamp; states initial final Made; }
    event Admitted { id: Int, finding: String }
    event Told { TOLD }
    command Admit(id: Int, finding: String) on Patient[id] by nurse, doctor {
        admitted when absent => create, set { finding, dose = 1, ward = true }, emit Admitted;
        known otherwise => keep;
    }
    command Tell(id: Int) on Patient[id] SENDER {
        unknown when absent => keep;
        told otherwise => EFFECT;
    }
    command Call(id: Int) on Visit[id] by nurse {
        made when absent && Patient[input.id] is some => create, set { at = now };
        known when absent || present => keep;
    }
    view Wards of Patient { fresh read_your_writes; show { id, ward }; }
    view Files of Patient by doctor { fresh read_your_writes; show all; }
}"#;

type Edits<'a> = &'a [(&'a str, &'a str)];

fn diagnosed(text: &str) -> Vec<Diagnostic> {
    declare(source::tokens(text).unwrap()).diagnostics
}

/// The problems of the clinic after some replacements. Without any, a nurse is told a finding.
fn problems(edits: Edits<'_>) -> Vec<Diagnostic> {
    let usual = [("SENDER", "by nurse"), ("TOLD", "finding: String"), ("EFFECT", "keep, emit Told")];
    diagnosed(&edits.iter().chain(&usual).fold(CLINIC.to_owned(), |text, (old, new)| text.replace(old, new)))
}

#[track_caller]
fn assert_one(edits: Edits<'_>, code: Code, words: &str) {
    let found = problems(edits);
    assert!(matches!(&found[..], [it] if it.code == code && it.message.contains(words)), "{edits:?}: {found:#?}");
}

#[track_caller]
fn assert_valid(edits: Edits<'_>) {
    let found = problems(edits);
    assert!(found.is_empty(), "{edits:?}: {found:#?}");
}

const AS_ERROR: [(&str, &str); 2] = [("event Told", "error Told"), ("EFFECT", "reject Told")];
const VISITS: &str = "view Visits of Visit { fresh eventual; show { id }; } view Wards";
const OPEN: &str = r#"#[allow(command_without_actor, reason = "public")]"#;

#[test]
fn the_lint_names_the_hidden_field_the_caller_and_each_remedy() {
    let [event] = &problems(&[])[..] else { panic!("one problem") };
    assert_eq!(event.message, "`Told` gives `nurse` a value from `Patient.finding`, which none of its views shows");
    let help = "remove `finding`, declare `event Told internal`, show `Patient.finding` in such a view, or write \
                `#[allow(hidden_field_in_reply, reason = \"...\")]` before it if it is meant";
    assert_eq!(event.help.as_deref(), Some(help));

    let [error] = &problems(&AS_ERROR)[..] else { panic!("one problem") };
    assert_eq!(error.message, event.message);
    assert_eq!(error.help, Some(help.replace(" declare `event Told internal`,", "")));
}

#[test]
fn every_way_of_a_hidden_field_into_a_reply_is_refused() {
    let each = "keep, also each v in Visit: v.id == input.id { delete, emit Told { at = v.at } }";
    let of_other_row = "at = now }, emit Told { finding = Patient[input.id].finding };";
    let open_tell = format!("{OPEN} command Tell");
    let cases: [(Edits<'_>, &str); 10] = [
        (&[("SENDER", "by doctor, nurse")], "`nurse`"),
        (&[("SENDER", ""), ("command Tell", &open_tell)], "every caller a value from `Patient.finding`, which no view"),
        (&[("TOLD", "at: Timestamp"), ("EFFECT", each), ("view Wards", VISITS)], "`Visit.at`"),
        (&[("TOLD", "all: List<String>"), ("EFFECT", "keep, emit Told { all = [self.finding] }")], "`Patient.finding`"),
        (&[("TOLD", "dose: Int"), ("EFFECT", "keep, emit Told { dose = Int(self.dose) }")], "`Patient.dose`"),
        (&[("TOLD", "left: Int"), ("EFFECT", "keep, emit Told { left = 9 - Int(self.dose) }")], "`Patient.dose`"),
        (&[("TOLD", "high: Bool"), ("EFFECT", "keep, emit Told { high = self.dose > 5 }")], "`Patient.dose`"),
        (&[("SENDER", "by doctor"), ("at = now };", of_other_row)], "`nurse`"),
        (&[("at = now };", of_other_row)], "`Patient.finding`"),
        (&[("view Wards", "// "), ("view Files", "// ")], "`Patient.finding`"),
    ];
    for (edits, words) in cases {
        assert_one(edits, Code::HiddenFieldInReply, words);
    }
}

#[test]
fn a_reply_names_no_row_that_its_caller_cannot_know() {
    let lint = |shown: &str, fields: &str, effect: &str| {
        let found = diagnosed(&format!(
            "context desk {{
                entity Person {{ key mail: String; nick: String; states initial Fine, final Banned; move ban: Fine -> Banned; }}
                entity Report {{ key id: Int; author: ref Person; states initial final Filed; }}
                event Told {{ {fields} }}
                command Join(mail: String, nick: String) on Person[mail] {{
                    joined when absent => create, set {{ nick }}; banned when in Fine => move ban; kept otherwise => keep;
                }}
                command File(id: Int, author: ref Person) on Report[id] {{
                    filed when absent => create, set {{ author }};
                    told when Person[self.author] is some => keep, {effect};
                    kept otherwise => keep;
                }}
                view Nicks of Person {{ fresh eventual; show {{ nick }}; }}
                view Reports of Report {{ fresh eventual; show {{ {shown} }}; }}
            }}"
        ));
        let leaks = found.into_iter().filter(|problem| problem.code == Code::HiddenFieldInReply);
        leaks.map(|problem| problem.message).collect::<Vec<_>>()
    };

    // Each case has the hidden field, and the one that remains when callers may know the author.
    let author = "`Report.author`";
    for (fields, effect, [hidden, remaining]) in [
        ("", r#"also Person[self.author] { set { nick = "x" }, emit Told }"#, [author, ""]),
        ("who: String", "emit Told { who = Person[self.author].mail }", [author, ""]),
        ("who: String", "emit Told { who = Person[self.author].nick }", [author, ""]),
        ("is_out: Bool", "emit Told { is_out = Person[self.author] in Banned }", ["`Person.state`"; 2]),
        ("", r#"also each p in Person: p in Fine { set { nick = "x" }, emit Told }"#, ["`Person.mail`"; 2]),
    ] {
        for (shown, words) in [("id", hidden), ("id, author", remaining)] {
            let found = lint(shown, fields, effect);
            assert_eq!(found.len(), usize::from(!words.is_empty()), "{effect}: {found:?}");
            assert!(found.iter().all(|message| message.contains(words)), "{effect}: {found:?}");
        }
    }
}

#[test]
fn a_field_that_its_caller_can_read_or_never_receives_is_accepted() {
    assert_valid(&[("SENDER", "by doctor")]);
    assert_valid(&[("SENDER", "from Admitted")]);
    assert_valid(&[("event Told", "event Told internal")]);
    assert_valid(&[("{ id, ward }", "{ id, finding }")]);
    assert_valid(&[("TOLD", "id: Int, ward: Bool")]);
    assert_valid(&[
        ("TOLD", "others: Int"),
        ("EFFECT", "keep, emit Told { others = count(p in Patient: p.dose > 5) }"),
    ]);

    let without_callers =
        [("view ", "// "), ("actor ", "// "), (" by nurse, doctor", ""), (" by nurse", ""), ("SENDER", "")];
    assert_valid(&without_callers);
}

#[test]
fn the_field_its_event_or_the_context_can_allow_a_hidden_field() {
    let allow = r#"#[allow(hidden_field_in_reply, reason = "meant")]"#;
    for item in ["TOLD", "event Told", "context"] {
        assert_valid(&[(item, &format!("{allow} {item}"))]);
        assert_one(&[(item, &format!("{allow} {item}")), ("SENDER", "by doctor")], Code::UnknownLint, "does not occur");
    }
    let second = [("TOLD", &*format!("{allow} finding: String, dose: Dose"))];
    assert_one(&second, Code::HiddenFieldInReply, "`Patient.dose`");
}

#[test]
fn a_machine_with_a_view_has_hidden_fields_too() {
    let machine = "machine Safe {
        pin: Int; event Opened { pin: Int } states initial Shut, final Open; open: Shut -> Open => emit Opened { pin: self.pin };
        view Safes of Safe { fresh eventual; show { instance }; }
    }";
    assert_eq!(diagnosed(machine).iter().map(|it| it.code).collect::<Vec<_>>(), [Code::HiddenFieldInReply]);
    let allowed = diagnosed(&format!(r#"#[allow(hidden_field_in_reply, reason = "meant")] {machine}"#));
    assert!(allowed.is_empty(), "{allowed:#?}");
}

#[test]
fn a_command_that_callers_can_send_needs_its_actors() {
    let open = [("TOLD", "id: Int"), ("SENDER", "")];
    let [problem] = &problems(&open)[..] else { panic!("one problem") };
    assert_eq!(problem.message, "`Tell` has no `by`, so every caller may send it, even one without a role");
    let help = "name its actors before the outcomes, as in `by nurse, doctor`, or write \
                `#[allow(command_without_actor, reason = \"...\")]` before it if it is meant";
    assert_eq!(problem.help.as_deref(), Some(help));

    for item in ["command Tell", "context"] {
        assert_valid(&[open[0], open[1], (item, &format!("{OPEN} {item}"))]);
    }
}

#[test]
fn timers_messages_and_outside_systems_neither_need_an_actor_nor_make_one_a_role() {
    let with = |items: &str| {
        diagnosed(&format!(
            "context shop {{
                entity Cart {{ key id: Int; ends: Timestamp; states initial final Open; }}
                event Made {{ id: Int }}
                {items}
            }}"
        ))
    };
    let make = |by| {
        format!(
            "command Make(id: Int) on Cart[id] {by} {{ made when absent => create, set {{ ends = now }}, emit Made; known otherwise => keep; }}"
        )
    };
    let others = |by| {
        format!(
            "command Sweep(id: Int) on Cart[id] {by} due self.ends {{ swept otherwise => delete; }}
            command Note(id: Int) on Cart[id] {by} from Made {{ noted when absent || present => keep; }}
            outside bank {{
                entity Loan {{ key id: Int; states initial final Lent; }}
                command Lend(id: Int) on Loan[id] {by} {{ lent when absent => create; known otherwise => keep; }}
            }}"
        )
    };
    for (by_caller, by_others) in [("by clerk", ""), ("", "by clerk")] {
        let found = with(&format!("actor clerk; {} {}", make(by_caller), others(by_others)));
        assert!(found.is_empty(), "{found:#?}");
    }
}
