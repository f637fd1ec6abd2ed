//! The course of a session with an editor: `initialize`, requests and notifications, `shutdown`, `exit`.

use super::server::{LanguageServer, SendMessage, TransportError, capabilities};
use lsp_server::{ErrorCode, Message, Request, Response};
use serde_json::{Value, json};
use std::io::{self, ErrorKind, Write};

/// Runs the language server over stdin and stdout, until the editor ends the session.
///
/// # Errors
/// If an answer cannot be written.
pub(crate) fn run() -> Result<SessionEnd, TransportError> {
    let messages = std::iter::from_fn(|| next_message().transpose());
    session(messages, &|message| Ok(message.write(&mut io::stdout())?))
}

/// Reads from stdin. Returns `None` at its end, also in the middle of a message.
fn next_message() -> io::Result<Option<Message>> {
    loop {
        match Message::read(&mut io::stdin().lock()) {
            // An editor can send half a surrogate pair of its buffer, which must not end the session.
            Err(error) if error.kind() == ErrorKind::InvalidData => {
                _ = writeln!(io::stderr(), "note: a message is skipped: {error}");
            }
            Err(error) if error.kind() == ErrorKind::UnexpectedEof => return Ok(None),
            read => return read,
        }
    }
}

pub(crate) enum SessionEnd {
    /// `exit` has followed `shutdown`, or the input has ended.
    Regular,
    ExitWithoutShutdown,
}

/// The part of the session in which a message arrives.
enum Phase<'c> {
    /// Before `initialize`.
    Starting,
    Open(LanguageServer<'c>),
    /// After `shutdown`.
    Ended,
}

/// Answers messages until `exit` or the end of the input.
fn session(
    messages: impl Iterator<Item = io::Result<Message>>,
    send: SendMessage<'_>,
) -> Result<SessionEnd, TransportError> {
    let mut phase = Phase::Starting;
    for message in messages {
        match message? {
            Message::Notification(notification) if notification.method == "exit" => {
                return Ok(match phase {
                    Phase::Ended => SessionEnd::Regular,
                    Phase::Starting | Phase::Open(_) => SessionEnd::ExitWithoutShutdown,
                });
            }
            Message::Notification(notification) => {
                if let Phase::Open(server) = &mut phase {
                    server.handle(&notification)?;
                }
            }
            Message::Request(request) => {
                let (next_phase, response) = respond(phase, request, send);
                phase = next_phase;
                send(response.into())?;
            }
            // The server sends no requests, so it expects no responses.
            Message::Response(_) => {}
        }
    }
    Ok(SessionEnd::Regular)
}

/// Returns the phase after a request, and the response.
fn respond<'c>(phase: Phase<'c>, request: Request, send: SendMessage<'c>) -> (Phase<'c>, Response) {
    match &phase {
        Phase::Starting if request.method == "initialize" => {
            let server = LanguageServer::new(send, &request.params["capabilities"]);
            (Phase::Open(server), Response::new_ok(request.id, json!({ "capabilities": capabilities() })))
        }
        Phase::Starting => (phase, refusal(request, ErrorCode::ServerNotInitialized, "`initialize` comes first")),
        Phase::Open(_) if request.method == "shutdown" => (Phase::Ended, Response::new_ok(request.id, Value::Null)),
        Phase::Open(server) => {
            let response = server.answer(request);
            (phase, response)
        }
        Phase::Ended => (phase, refusal(request, ErrorCode::InvalidRequest, "the session has ended")),
    }
}

fn refusal(request: Request, code: ErrorCode, message: &str) -> Response {
    Response::new_err(request.id, code as i32, message.to_owned())
}
