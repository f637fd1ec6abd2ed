//! Mistakes with `outside`, `from` and `reads`.

use super::{diagnosed, edited};
use selvedge_spec::Code;
use selvedge_tests::systems::deliveries::SOURCE;

/// A part of the declaration, its replacement, and the code of the one error.
pub(super) const EDITS: &[(&str, &str, Code)] = &[
    ("Track(id: Int, note: String?)", "Track(id: Int, note: String?, more: Bool)", Code::BadTrigger),
    ("event Lost { id: Int }", "event Lost { id: Int? }", Code::BadTrigger),
    ("keep, emit Sent;", "keep, emit Sent, emit Sent;", Code::BadTrigger),
    ("from Lost", "from Lost reads id", Code::BadTrigger),
    ("from Lost", "from Lots", Code::UnknownName),
    ("unknown when", "seen when absent && Van[1] is some => keep; unknown when", Code::CrossesBoundary),
    ("create, emit Lost", r#"create, emit Lost, emit Sent { note = "a" }"#, Code::CrossesBoundary),
    ("event Lost { id: Int }", "event Lost { id: Int } reach any: true;", Code::CrossesBoundary),
    ("Track.messages: 1", "Track.messages: 0", Code::BadBound),
    ("eventually tracked:", "eventually tracked under fair Track:", Code::IdleFairness),
    ("known  otherwise   => keep", r#"known otherwise => keep, emit Sent { note = "a" }"#, Code::EndlessEvents),
];

#[test]
fn one_mistake_with_messages_gives_one_message() {
    let text = format!("selvedge::lifecycle! {{ {SOURCE} }}");
    let mut wrong = Vec::new();
    for &(find, replace, code) in EDITS {
        let found = diagnosed(&edited(&text, find, replace));
        if found.iter().map(|it| it.code).ne([code]) {
            wrong.push(format!("{replace}: {:?}", found.iter().map(|it| (it.code, &it.message)).collect::<Vec<_>>()));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_words_of_messages_remain_names() {
    let text = "selvedge::lifecycle! { context outside {
        actor reads;
        entity Job { key from: Int; outside: Int; states initial final Open; }
        command Start(from: Int, outside: Int, messages: Bool) on Job[from] by reads {
            reads when absent => create, set { outside };
            outside otherwise => keep;
        }
        bound outside { Job: 1; outside: {1}; Start.messages: {true}; }
    } }";
    assert_eq!(diagnosed(text).iter().map(|it| &it.message).collect::<Vec<_>>(), [""; 0]);
}
