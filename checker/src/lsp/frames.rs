//! Reads the messages of an editor from a stream. Unlike the reader of `lsp_server`, it continues after a broken one.

use lsp_server::{ErrorCode, Message};
use serde_json::{Value, json};
use std::io::{self, BufRead, Read, Write};

/// The greatest length of a message in bytes. A header with a greater one counts as broken.
const LONGEST: u64 = 256 << 20;

/// The next valid message; `None` at the end of the input. Invalid messages get the error that JSON-RPC prescribes.
pub(super) fn next(input: &mut impl BufRead, output: &mut impl Write) -> io::Result<Option<Message>> {
    while let Some(body) = body(input)? {
        let (id, code, message) = match serde_json::from_slice::<Value>(&body) {
            Err(error) => (Value::Null, ErrorCode::ParseError, format!("the message is not JSON: {error}")),
            Ok(json) => {
                let id = json.get("id").filter(|id| id.is_number() || id.is_string()).cloned();
                match (json.is_object(), serde_json::from_value(json)) {
                    // A request with an id that cannot be read would pass for a notification.
                    (true, Ok(message)) if id.is_none() || !matches!(message, Message::Notification(_)) => {
                        return Ok(Some(message));
                    }
                    _ => (
                        id.unwrap_or_default(),
                        ErrorCode::InvalidRequest,
                        "the message is not a valid request".to_owned(),
                    ),
                }
            }
        };
        let error =
            json!({ "jsonrpc": "2.0", "id": id, "error": { "code": code as i32, "message": message } }).to_string();
        write!(output, "Content-Length: {}\r\n\r\n{error}", error.len())?;
        output.flush()?;
    }
    Ok(None)
}

/// Reads the next body. A header may begin in the middle of a line, behind the rest of a broken message.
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
            bytes.clear();
            return Ok((input.take(length).read_to_end(&mut bytes)? as u64 == length).then_some(bytes));
        }
    }
}
