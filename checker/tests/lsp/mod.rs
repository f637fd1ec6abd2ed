//! The language server: diagnostics for incomplete texts, hover, definition, rename, completion.

mod broken;
mod editor;
mod extension;
mod overview;

use editor::{Editor, cursor};
use serde_json::{Value, json};

const URI: &str = "file:///d/door.life";

fn door() -> String {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/engine/door.life");
    std::fs::read_to_string(path).expect("the door")
}

/// The door declaration with one part changed. The part must occur exactly once.
fn changed(from: &str, to: &str) -> String {
    let door = door();
    assert_eq!(door.matches(from).count(), 1, "`{from}`");
    door.replace(from, to)
}

/// Opens a text with a cursor, and sends a request for that position.
fn asked(uri: &str, text: &str, method: &str, more: &Value) -> (String, Result<Value, String>) {
    let (text, position) = cursor(text);
    let (mut editor, _) = Editor::start();
    editor.show(uri, &text, false);
    let mut params = json!({ "textDocument": { "uri": uri }, "position": position });
    params.as_object_mut().expect("an object").extend(more.as_object().expect("an object").clone());
    (text, editor.ask(method, &params))
}

fn hover(text: &str) -> String {
    let answer = asked(URI, text, "textDocument/hover", &json!({})).1.expect("an answer");
    answer["contents"]["value"].as_str().unwrap_or_default().to_owned()
}

fn labels(text: &str) -> Vec<String> {
    let answer = asked(URI, text, "textDocument/completion", &json!({})).1.expect("an answer");
    let items = answer.as_array().expect("a list").iter();
    items.map(|item| item["label"].as_str().expect("a label").to_owned()).collect()
}

/// The text after a rename.
fn renamed(text: &str, to: &str) -> Result<String, String> {
    let (text, answer) = asked(URI, text, "textDocument/rename", &json!({ "newName": to }));
    let edits = answer?["changes"][URI].as_array().expect("edits").clone();
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let place = |edit: &Value, end: &str, key: &str| {
        usize::try_from(edit["range"][end][key].as_u64().expect("a number")).expect("it fits")
    };
    let mut edits: Vec<(usize, usize, usize)> = edits
        .iter()
        .map(|edit| (place(edit, "start", "line"), place(edit, "start", "character"), place(edit, "end", "character")))
        .collect();
    edits.sort_unstable();
    for (line, start, end) in edits.into_iter().rev() {
        lines[line].replace_range(start..end, to);
    }
    Ok(lines.join("\n") + "\n")
}

#[test]
fn it_reports_its_capabilities_and_shuts_down() {
    let (editor, can) = Editor::start();
    for what in ["hoverProvider", "definitionProvider", "renameProvider"] {
        assert_eq!(can[what], true, "{what}");
    }
    assert_eq!((&can["textDocumentSync"], &can["completionProvider"]["triggerCharacters"]), (&json!(1), &json!(["."])));
    assert_eq!(editor.end(), Some(0));
}

#[test]
fn diagnostics_follow_the_text() {
    let (mut editor, _) = Editor::start();
    assert_eq!(editor.show(URI, &door(), false), Vec::<Value>::new());
    let broken = changed("reject DoorIsBricked;", "reject DoorIsBriked;");
    let mistakes = editor.show(URI, &broken, true);
    assert_eq!(
        (mistakes.len(), &mistakes[0]["code"], &mistakes[0]["source"]),
        (1, &json!("unknown_name"), &json!("selvedge"))
    );
    let message = mistakes[0]["message"].as_str().expect("words");
    assert!(message.contains("did you mean `DoorIsBricked`?"), "{message}");
    let line = broken.lines().position(|line| line.contains("DoorIsBriked;")).expect("the line");
    let column = broken.lines().nth(line).and_then(|line| line.find("DoorIsBriked")).expect("the column");
    let start = json!({ "line": line, "character": column });
    let end = json!({ "line": line, "character": column + "DoorIsBriked".len() });
    assert_eq!(mistakes[0]["range"], json!({ "start": start, "end": end }));
    // A text that is no valid token sequence, because a bracket is never closed.
    let mistakes = editor.show(URI, "context a {\n  /* \u{1F6AA} */ entity B {", true);
    assert_eq!(mistakes.len(), 1);
    assert!(mistakes[0]["message"].as_str().is_some_and(|words| words.contains("never closed")), "{mistakes:?}");
    let bracket = |character| json!({ "line": 1, "character": character });
    assert_eq!(mistakes[0]["range"], json!({ "start": bracket(20), "end": bracket(21) }));
    assert_eq!(editor.show(URI, "context", true).len(), 1);
    assert_eq!(editor.show(URI, "", true).len(), 1);
    assert_eq!(editor.show(URI, &door(), true), Vec::<Value>::new());
    editor.show(URI, &broken, true);
    editor.tell("textDocument/didClose", &json!({ "textDocument": { "uri": URI } }));
    assert_eq!(editor.mistakes(URI), Vec::<Value>::new(), "a closed text has no mistakes");
}

/// The server answers for every prefix of a text, so no typing can end it.
#[test]
fn every_prefix_of_a_text_is_accepted() {
    let (mut editor, _) = Editor::start();
    let door = door();
    editor.show(URI, &door, false);
    for end in (0..door.len()).step_by(37) {
        editor.show(URI, &door[..door.floor_char_boundary(end)], true);
        let line = door[..door.floor_char_boundary(end)].matches('\n').count();
        let place = json!({ "textDocument": { "uri": URI }, "position": { "line": line, "character": 9 } });
        for method in ["textDocument/hover", "textDocument/completion", "textDocument/definition"] {
            editor.ask(method, &place).expect("an answer");
        }
    }
    assert_eq!(editor.end(), Some(0));
}

#[test]
fn hover_shows_the_declaration_of_a_name() {
    let state = hover(&changed("opened  when in Shut ", "opened  when in Sh|ut "));
    assert!(state.contains("state Shut of Door") && state.contains("// facts: opened_by absent"), "{state}");
    let field =
        hover(&changed("door in Open implies door.opened_by is some", "door in Open implies door.op|ened_by is some"));
    assert!(field.contains("opened_by: String?   // of Door"), "{field}");
    let row =
        hover(&changed("door in Open implies door.opened_by is some", "door in Open implies do|or.opened_by is some"));
    assert!(row.contains("door in Door"), "{row}");
    let event = hover(&changed("emit DoorHung;", "emit DoorHung|;"));
    assert!(event.contains("event DoorHung { number: Int, width: Int }"), "{event}");
    let both = hover(&changed("create, set { width }", "create, set { |width }"));
    assert!(both.contains("// of Door") && both.contains("// an input of Hang"), "{both}");
    assert_eq!(hover(&changed("context example.door {", "con|text example.door {")), "");
}

#[test]
fn a_name_leads_to_where_it_is_declared() {
    let places = |text: &str| asked(URI, text, "textDocument/definition", &json!({})).1.expect("an answer");
    let door = door();
    let line_of = |words: &str| door.lines().position(|line| line.contains(words)).expect("a line");
    let found = places(&changed("=> move wall,", "=> move wa|ll,"));
    assert_eq!((&found[0]["uri"], &found[0]["range"]["start"]["line"]), (&json!(URI), &json!(line_of("move wall:"))));
    let found = places(&changed("create, set { width }", "create, set { wi|dth }"));
    assert_eq!(found.as_array().map(Vec::len), Some(2), "the field and the input");
    // If two rows have the same name, it means the inner one.
    let nested = "never r: some x in Door: x in Open && (some x in Door: |x in Shut);";
    let found = places(&changed("// More rules come here.", nested));
    let column = door.lines().find_map(|line| line.find("// More rules")).expect("it is there")
        + nested.find("(some x").expect("so")
        + 6;
    assert_eq!((found.as_array().map(Vec::len), &found[0]["range"]["start"]["character"]), (Some(1), &json!(column)));
    assert_eq!(places(&changed("rows all;", "rows a|ll;")), Value::Null);
}

#[test]
fn completion_offers_valid_names() {
    let states = labels(&changed("opened  when in Shut ", "opened  when in | "));
    assert_eq!(states, ["Bricked", "Open", "Shut"]);
    let fields = labels(&changed("door.opened_by is some;", "door.op| is some;"));
    assert_eq!(fields, ["number", "width", "opened_by"]);
    let inputs = labels(&changed("opened_by = input.who }", "opened_by = input.|who }"));
    assert_eq!(inputs, ["number", "who"]);
    assert_eq!(
        labels(&changed("opened_by = input.who }", "opened_by = input.w|ho }")),
        inputs,
        "in the middle of a word"
    );
    let moves = labels(&changed("=> move wall,", "=> move |,"));
    assert_eq!(moves, ["open", "shut", "wall"]);
    assert!(labels(&changed("emit DoorHung;", "emit D|;")).contains(&"DoorBricked".to_owned()));
    assert_eq!(labels(&changed("rows all;", "rows al|l;")), Vec::<String>::new());
}

#[test]
fn a_rename_changes_every_reference() {
    let text = renamed(&changed("move wall: {Shut, Open}", "move wall: {Sh|ut, Open}"), "Closed").expect("edits");
    // Comments, and longer names that start with the same letters, stay unchanged.
    let word = |text: &str, word: &str| {
        let is_part = |letter: char| letter.is_alphanumeric() || letter == '_';
        text.lines()
            .map(|line| line.split("//").next().unwrap_or_default())
            .flat_map(|line| line.split(|letter| !is_part(letter)))
            .filter(|found| *found == word)
            .count()
    };
    assert_eq!((word(&text, "Shut"), word(&text, "Closed")), (0, word(&door(), "Shut")));
    assert!(word(&text, "Closed") > 4 && text.contains("DoorShut"));
    assert_eq!(renamed(&text.replacen("Closed", "Clo|sed", 1), "Shut"), Ok(door()), "and back");
    let hidden = renamed(&changed("move wall: {Shut,", "move wall: {Sh|ut,"), "_Shut2").expect("edits");
    assert!(hidden.contains("states initial _Shut2, Open"), "{hidden}");
    for no_name in ["_", "2", "", "Shut!", "a b"] {
        let error = renamed(&changed("move wall: {Shut,", "move wall: {Sh|ut,"), no_name).expect_err("it is no name");
        assert!(error.contains("is not a valid name"), "{error}");
    }
    let two = "never r: some one in Door: some oth|er in Door: one in Bricked && other in Open;";
    let row = renamed(&changed("// More rules come here.", two), "third").expect("edits");
    assert!(row.contains("never r: some one in Door: some third in Door: one in Bricked && third in Open;"), "{row}");
    let moved = renamed(&changed("=> move wall,", "=> move |wall,"), "brick_up").expect("edits");
    assert!(moved.contains("move brick_up: {Shut, Open} -> Bricked;") && moved.contains("=> move brick_up,"));
}

#[test]
fn groups_and_elements_are_names_like_others() {
    // `|` marks the cursor.
    let review = include_str!("../../../examples/lifecycles/review.life").replace(" || self.author == input.who", "");
    let at = |marked: &str| review.replacen(&marked.replace('|', ""), marked, 1);
    let group = at("when in Edit|able");
    assert!(hover(&group).contains("Draft, InReview"), "{}", hover(&group));
    assert_eq!(renamed(&group, "Open"), Ok(review.replace("Editable", "Open")));
    assert_eq!(labels(&at("when in |Draft")), ["Draft", "InReview", "Published", "Editable"]);
    let element = at("w|ho != d.author");
    assert!(hover(&element).contains("who in d.approvals"), "{}", hover(&element));
    assert_eq!(renamed(&element, "one"), Ok(review.replace("who in d.approvals: who", "one in d.approvals: one")));
    assert!(hover(&at("insert(self.app|rovals")).contains("approvals: Set<String>"));
    assert!(hover(&at("emit Author|Notified")).contains("event AuthorNotified"));
}

#[test]
fn constants_and_timers_are_shown_with_their_durations() {
    let grace = include_str!("../../../examples/time/grace.life").replace("const", "/// Two weeks.\nconst");
    let at = |marked: &str| grace.replacen(&marked.replace('|', ""), marked, 1);
    let constant = at("now + GR|ACE");
    assert_eq!(hover(&constant), "```selvedge\nconst GRACE = 14d;\n```\n\nTwo weeks.");
    assert_eq!(renamed(&constant, "TERM"), Ok(grace.replace("GRACE", "TERM")));
    assert!(hover(&at("command La|pse")).contains("] due self."));
}

#[test]
fn a_rename_that_changes_the_meaning_is_rejected() {
    let refused = [
        (changed("move wall: {Shut,", "move wall: {Sh|ut,"), "Open", "a second state `Open`"),
        (changed("move wall: {Shut,", "move wall: {Sh|ut,"), "not a name", "`not a name` is not a valid name"),
        (changed("create, set { width }", "create, set { wi|dth }"), "span", "write `field = input.name` first"),
        (changed("        width: Int;", "        wi|dth: Int;"), "span", "write `field = input.name` there first"),
        (
            changed("event DoorHung { number: Int, width: Int }", "event DoorHung { number: Int, wi|dth: Int }"),
            "span",
            "nothing here is called `span`",
        ),
        (changed("rows all;", "rows a|ll;"), "some", "there is no declared name here"),
        (
            changed("event DoorHung { number: Int, width: Int }", "event DoorHung { number: Int, wi|dth: Int }")
                .replace("command Hang(number: Int, width: Int)", "command Hang(number: Int, width: Int, height: Int)")
                .replace("bound two { Door: 2; width: {1, 2};", "bound two { Door: 2; width: {1, 2}; height: {3};")
                .replace("bound one { Door: 1; width: {1, 2};", "bound one { Door: 1; width: {1, 2}; height: {3};"),
            "height",
            "renaming to `height` would change what a name refers to",
        ),
        // The renamed condition would refer to the inner row.
        (
            changed(
                "// More rules come here.",
                "never r: some one in Door: some oth|er in Door: one in Bricked && other in Open;",
            ),
            "one",
            "renaming to `one` would change what a name refers to",
        ),
        // The values of the bound would belong to another input.
        (
            changed("command TakeOut(number: Int)", "command TakeOut(number: Int, sp|an: Narrow)")
                .replace("entity Door {", "newtype Narrow(Int in 1..=3);\n    entity Door {")
                .replace("width: {1, 2};", "width: {1, 2}; Narrow: {1};"),
            "width",
            "renaming to `width` would change what a name refers to",
        ),
    ];
    for (text, to, words) in refused {
        let error = renamed(&text, to).expect_err(words);
        assert!(error.contains(words), "`{words}` is missing in: {error}");
    }
}

/// In a Rust file, the server reads only the `lifecycle!`, and columns count UTF-16 units as the protocol requires.
#[test]
fn the_declaration_in_a_rust_file_is_found() {
    let uri = "file:///d/door.rs";
    let rust = |declaration: &str| {
        format!("//! A door \u{1F6AA}.\nfn main() {{}}\nselvedge::lifecycle! {{\n{declaration}}}\n")
    };
    let (mut editor, _) = Editor::start();
    assert_eq!(editor.show(uri, &rust(&door()), false), Vec::<Value>::new());
    assert_eq!(editor.show(uri, "fn main( {", true), Vec::<Value>::new(), "errors of the compiler are not repeated");
    let wide = rust(&changed("reject DoorIsBricked;", "/* \u{1F6AA} */ reject DoorIsBriked;"));
    let mistakes = editor.show(uri, &wide, true);
    let line = wide.lines().find(|line| line.contains("DoorIsBriked")).expect("the line");
    let before = &line[..line.find("DoorIsBriked").expect("the name")];
    assert_eq!(mistakes[0]["range"]["start"]["character"], before.encode_utf16().count());
}

#[test]
fn unsupported_requests_are_rejected() {
    let (mut editor, _) = Editor::start();
    assert!(editor.ask("textDocument/inlayHint", &json!({})).is_err_and(|words| words.contains("not supported")));
    let place = json!({ "textDocument": { "uri": URI }, "position": { "line": 0, "character": 0 } });
    assert!(editor.ask("textDocument/hover", &place).is_err_and(|words| words.contains("is not open")));
    assert!(editor.ask("textDocument/hover", &json!({})).is_err_and(|words| words.contains("missing field")));
}

/// Some editors send the characters of a path as they are. The answers name the document as the editor does.
#[test]
fn addresses_that_are_no_uris_are_served() {
    for uri in
        ["file:///p/[id]/a.life", "file:///a b.life", "file:///n\u{e4}h.life", "file:///a|b.life", "file:///50%.life"]
    {
        let (mut editor, _) = Editor::start();
        let (text, position) = cursor(&door().replacen("-> Open;", "-> |Open;", 1));
        assert_eq!(editor.show(uri, &text, false), Vec::<Value>::new(), "{uri}");
        assert_eq!(editor.show(uri, &text.replacen("-> Open;", "-> Opn;", 1), true).len(), 1, "{uri}");
        editor.show(uri, &text, true);
        let place = json!({ "textDocument": { "uri": uri }, "position": position, "newName": "Ajar" });
        let definition = editor.ask("textDocument/definition", &place).expect("an answer");
        assert_eq!(definition[0]["uri"], uri);
        let edits = editor.ask("textDocument/rename", &place).expect("an answer");
        assert!(edits["changes"][uri].as_array().is_some_and(|edits| edits.len() > 1), "{edits}");
        assert_eq!(editor.end(), Some(0), "{uri}");
    }
}

#[test]
fn a_notification_that_cannot_be_read_is_skipped() {
    let (mut editor, _) = Editor::start();
    editor.tell("textDocument/didOpen", &json!({ "textDocument": { "uri": URI } }));
    editor.tell("textDocument/didChange", &json!([1, 2]));
    assert_eq!(editor.show(URI, &door(), false), Vec::<Value>::new());
    assert_eq!(editor.end(), Some(0));
}

/// A buffer without a file has no ending, but the editor knows its language.
#[test]
fn an_unsaved_rust_buffer_is_read_as_rust() {
    let (mut editor, _) = Editor::start();
    let document = json!({ "uri": "untitled:Untitled-1", "languageId": "rust", "version": 1, "text": "fn main() {}" });
    editor.tell("textDocument/didOpen", &json!({ "textDocument": document }));
    assert_eq!(editor.mistakes("untitled:Untitled-1"), Vec::<Value>::new());
    assert_eq!(editor.show("untitled:Untitled-1", "fn main() {} // changed", true), Vec::<Value>::new());
}

#[test]
fn the_session_ends_as_the_protocol_says() {
    let (mut editor, _) = Editor::start();
    editor.ask("shutdown", &Value::Null).expect("an answer");
    editor.tell("$/cancelRequest", &json!({ "id": 1 }));
    let refused = editor.ask("textDocument/hover", &json!({})).expect_err("the session has ended");
    assert_eq!(refused, "the session has ended");
    assert_eq!(editor.exit(), Some(0));
    let (editor, _) = Editor::start();
    assert_eq!(editor.exit(), Some(1), "the end was not announced");
}
