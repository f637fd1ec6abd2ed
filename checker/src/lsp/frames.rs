//! Reads the messages of an editor from a stream. Unlike the reader of `lsp_server`, it continues after a broken one.

use lsp_server::{ErrorCode, Message};
use serde_json::{Value, json};
use std::io::{self, BufRead, Read, Write};

/// The greatest length of a message in bytes. A header with a greater one counts as broken.
const LONGEST: u64 = 256 << 20;

/// The reason why a message is refused, as JSON-RPC reports it.
struct InvalidMessage {
    /// The id of the request; null if it has none that can be read.
    id: Value,
    code: ErrorCode,
    reason: String,
}

/// The next valid message; `None` at the end of the input. Invalid messages get the error that JSON-RPC prescribes.
pub(super) fn next(input: &mut impl BufRead, output: &mut impl Write) -> io::Result<Option<Message>> {
    while let Some(body) = body(input)? {
        let InvalidMessage { id, code, reason } = match parse(&body) {
            Ok(message) => return Ok(Some(message)),
            Err(invalid) => invalid,
        };
        let error =
            json!({ "jsonrpc": "2.0", "id": id, "error": { "code": code as i32, "message": reason } }).to_string();
        write!(output, "Content-Length: {}\r\n\r\n{error}", error.len())?;
        output.flush()?;
    }
    Ok(None)
}

fn parse(body: &[u8]) -> Result<Message, InvalidMessage> {
    let json: Value = serde_json::from_slice(body).map_err(|error| InvalidMessage {
        id: Value::Null,
        code: ErrorCode::ParseError,
        reason: format!("the message is not JSON: {error}"),
    })?;
    let id = json.get("id").filter(|id| id.is_number() || id.is_string()).cloned();

    // Serde would also read a message from an array.
    if json.is_object()
        && let Ok(message) = serde_json::from_value::<Message>(json)
    {
        // A request with an id that `lsp_server` cannot read, such as 1.5, passes for a notification.
        let is_misread = id.is_some() && matches!(message, Message::Notification(_));
        if !is_misread {
            return Ok(message);
        }
    }
    Err(InvalidMessage {
        id: id.unwrap_or_default(),
        code: ErrorCode::InvalidRequest,
        reason: "the message is not a valid request".to_owned(),
    })
}

/// Reads the next body: the bytes after `Content-Length: N` and an empty line. `None` if the input ends before the body
/// does. A header may begin in the middle of a line, behind the rest of a broken message.
fn body(input: &mut impl BufRead) -> io::Result<Option<Vec<u8>>> {
    let mut length = None;
    loop {
        let mut bytes = Vec::new();
        if input.take(LONGEST).read_until(b'\n', &mut bytes)? == 0 {
            return Ok(None);
        }
        let line = String::from_utf8_lossy(&bytes).to_ascii_lowercase();
        if let Some((_, number)) = line.rsplit_once("content-length:") {
            length = number.trim().parse().ok().filter(|length| *length <= LONGEST);
        } else if let Some(length) = length
            && line.trim().is_empty()
        {
            let mut body = Vec::new();
            let count = input.take(length).read_to_end(&mut body)?;
            return Ok(if count as u64 == length { Some(body) } else { None });
        }
    }
}
