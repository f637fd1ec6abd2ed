//! Quick fixes, formatting, the outline and references.

use super::{URI, asked, renamed};
use serde_json::{Value, json};

const TEXT: &str = "context doors {
    record Place { floor: Int }
    const TOP = Place { floor = 9 };
    entity Door { key id: Int; place: Place; states initial Shut, final Open; move open: Shut -> Open; }
    command Push(id: Int) on Door[id] {
        hung when absent => create, set { place = TOP };
        opened when in Shut && self.place == TOP => move open;
        stays otherwise => keep;
    }
    never ground: some d in Door: d.place.floor == 0;
}
";

/// The byte offset of a position. The editor counts UTF-16 units.
fn offset(text: &str, position: &Value) -> usize {
    let number = |key: &str| usize::try_from(position[key].as_u64().expect("a number")).expect("it fits");
    let start: usize = text.split_inclusive('\n').take(number("line")).map(str::len).sum();
    let units: Vec<u16> = text[start..].encode_utf16().take(number("character")).collect();
    start + String::from_utf16(&units).expect("whole characters").len()
}

fn applied(text: &str, edits: &Value) -> String {
    let mut edited = text.to_owned();
    for edit in edits.as_array().expect("edits").iter().rev() {
        let bytes = offset(text, &edit["range"]["start"])..offset(text, &edit["range"]["end"]);
        edited.replace_range(bytes, edit["newText"].as_str().expect("a text"));
    }
    edited
}

#[test]
fn a_quick_fix_applies_the_help_of_the_error_at_the_cursor() {
    let with = |test: &str| TEXT.replace("d.place.floor == 0", &format!("/* 🚪 */ {test} and d in Open"));
    let (_, position) = super::cursor(&with("d n|ot in Shut"));
    let more = json!({ "range": { "start": position, "end": position }, "context": { "diagnostics": [] } });

    let (text, answer) = asked(URI, &with("d n|ot in Shut"), "textDocument/codeAction", &more);
    let actions = answer.expect("an answer");
    assert_eq!((actions.as_array().map(Vec::len), &actions[0]["kind"]), (Some(1), &json!("quickfix")));
    assert_eq!(applied(&text, &actions[0]["edit"]["changes"][URI]), with("!(d in Shut)"));
}

#[test]
fn formatting_gives_the_text_of_the_formatter() {
    let options = json!({ "options": { "tabSize": 2, "insertSpaces": true } });
    let edits = |text: &str| asked(URI, &format!("|{text}"), "textDocument/formatting", &options).1.expect("an answer");

    let formatted = selvedge_spec::format::life(TEXT).expect("it is valid");
    assert_ne!(formatted, TEXT);
    assert_eq!(applied(TEXT, &edits(TEXT)), formatted);
    assert_eq!(edits(&formatted), json!([]));
    assert_eq!(edits(&TEXT.replace("=> keep", "keep")), json!([]));
}

#[test]
fn the_outline_has_the_items_and_their_members() {
    let items = asked(URI, &format!("|{TEXT}"), "textDocument/documentSymbol", &json!({})).1.expect("an answer");
    let names = |items: &Value| {
        let items = items.as_array().expect("a list").iter();
        items.map(|item| item["name"].as_str().expect("a name")).collect::<Vec<_>>().join(" ")
    };
    assert_eq!(names(&items), "Place TOP Door Push ground");
    assert_eq!(names(&items[2]["children"]), "id place Shut Open open");
    assert_eq!(names(&items[3]["children"]), "hung opened stays");
}

#[test]
fn references_and_rename_find_each_place_once() {
    let text = TEXT.replace("d.place.floor", "d.place.fl|oor");
    for (with_declaration, lines) in [(true, &[1, 2, 9][..]), (false, &[2, 9])] {
        let more = json!({ "context": { "includeDeclaration": with_declaration } });
        let places = asked(URI, &text, "textDocument/references", &more).1.expect("an answer");
        let found: Vec<_> = places.as_array().expect("a list").iter().map(|it| &it["range"]["start"]["line"]).collect();
        assert_eq!(json!(found), json!(lines));
    }
    assert_eq!(renamed(&text, "storey"), Ok(TEXT.replace("floor", "storey")));
}

#[test]
fn no_rename_hands_a_supplied_value_to_the_client_or_takes_an_input_from_it() {
    let text = "context a.b {
        #[allow(no_isolation, reason = \"there is one tenant\")]
        supplied user: String;
        entity Note { key id: Int; owner: String; states initial final Kept; }
        command Write(id: Int, user: String, hint: String) on Note[id] { ok when absent => create, set { owner = input.user }; no otherwise => keep; }
        command Touch(id: Int, cause: String) on Note[id] { unknown when absent => keep; ok otherwise => keep; }
        view Mine(user: String) of Note { rows when self.owner == input.user; order by id; fresh read_your_writes; show all; }
    }";
    for (place, to) in [("supplied us|er", "me"), ("Int, us|er", "me"), ("Mine(us|er", "me"), ("cau|se", "user")] {
        let error = renamed(&text.replace(&place.replace('|', ""), place), to).expect_err(place);
        assert!(error.contains("which inputs the server supplies"), "{place}: {error}");
    }
    assert!(renamed(&text.replace("hint", "hi|nt"), "remark").is_ok());
}
