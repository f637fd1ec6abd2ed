//! The server outlives random and broken messages.

use crate::commands::support::{TESTS, selvedge};
use crate::lsp::{URI, door};
use fastrand::Rng;
use selvedge_tests::Ran;
use serde_json::{Value, json};

const MESSAGES: usize = 10_000;

fn framed(body: &[u8]) -> Vec<u8> {
    [format!("Content-Length: {}\r\n\r\n", body.len()).as_bytes(), body].concat()
}

/// A well-formed message about a damaged declaration.
fn message(random: &mut Rng, id: usize, door: &str) -> Value {
    let uri = [URI, URI, URI, "file:///[a] é.rs", "%", ""][random.usize(..6)];
    if random.u8(..5) == 0 {
        let mut text: Vec<char> = door.chars().collect();
        let at = random.usize(..text.len() - 9);
        text.splice(at..at + random.usize(..9), random.choice("{}(;.\"'\r\u{feff}😀é/#\0".chars().collect::<Vec<_>>()));
        let text: String = text.into_iter().collect();
        let method = ["didOpen", "didOpen", "didChange", "didClose"][random.usize(..4)];
        let document = json!({ "uri": uri, "languageId": "selvedge", "version": 1, "text": text });
        let params = json!({ "textDocument": document, "contentChanges": [{ "text": text }] });
        return json!({ "method": format!("textDocument/{method}"), "params": params });
    }
    let method = ["hover", "definition", "rename", "completion", "unheardOf"][random.usize(..5)];
    let position = json!({ "line": random.u32(..65), "character": random.u32(..50) });
    let name = ["Ajar", "", "1", "a b", "é", "r#"][random.usize(..6)];
    let params = json!({ "textDocument": { "uri": uri }, "position": position, "newName": name });
    json!({ "id": id, "method": format!("textDocument/{method}"), "params": params })
}

/// Replaces some part of a value.
fn damage(random: &mut Rng, value: &mut Value) {
    let inner = value.as_object_mut().filter(|_| random.u8(..5) > 0).and_then(|own| random.choice(own.values_mut()));
    match inner {
        Some(inner) => damage(random, inner),
        None => *value = json!([null, -1, u32::MAX, 1.5, "", [], {}, true])[random.usize(..8)].clone(),
    }
}

#[test]
fn every_request_among_broken_messages_is_answered() {
    let (mut random, door) = (Rng::with_seed(1), door());
    let whole = |message: &Value| framed(message.to_string().as_bytes());
    let (mut input, mut expected) = (whole(&json!({ "id": 0, "method": "initialize", "params": {} })), Vec::new());
    for id in 1..=MESSAGES {
        let mut message = message(&mut random, id, &door);
        let text = message.to_string().into_bytes();
        let (head, rest) = text.split_at(random.usize(..text.len()));
        input.extend(match random.u8(..7) {
            0 => framed(head),
            1 => framed(&[head, b"\xff", rest].concat()),
            kind => {
                if kind < 5 {
                    damage(&mut random, &mut message["params"]);
                }
                expected.extend(message.get("id").and_then(Value::as_u64));
                whole(&message)
            }
        });
    }
    input.extend([json!({ "id": "end", "method": "shutdown" }), json!({ "method": "exit" })].iter().flat_map(whole));
    let Ran { exit, out: text, err } = Ran::with_stdin(&mut selvedge(TESTS.as_ref(), &["lsp"]), input);
    assert_eq!(exit, 0, "{:?}", err.lines().rev().take(4).collect::<Vec<_>>());
    let bodies = text.split("Content-Length: ").filter_map(|frame| frame.split_once("\r\n\r\n"));
    let answers: Vec<Value> = bodies.map(|(_, body)| serde_json::from_str(body).expect("JSON")).collect();
    let answered: Vec<u64> = answers[1..].iter().filter_map(|answer| answer["id"].as_u64()).collect();
    assert!(answered == expected && expected.len() > MESSAGES / 4, "{} of {}", answered.len(), expected.len());
    assert!(err.matches("a message is skipped").count() > MESSAGES / 4);
    // This client has not announced Markdown or related information.
    assert!(text.contains("\"plaintext\"") && !text.contains("\"markdown\"") && !text.contains("relatedInformation"));
}
