//! Answers the messages of an editor.

use super::complete::complete;
use super::document::Document;
use super::edits::{formatting, quick_fixes};
use super::frames;
use super::outline::outline;
use super::protocol::{Diagnostic, Location, Position};
use super::rename::rename;
use lsp_server::{Connection, ErrorCode, Message, Notification, Request, Response};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::error::Error;
use std::io;
use std::path::Path;

type TransportError = Box<dyn Error + Send + Sync>;

/// Runs the language server until the editor ends the session.
///
/// # Errors
/// If an answer cannot be written.
pub fn serve(connection: &Connection) -> Result<(), TransportError> {
    session(connection.receiver.iter().map(Ok), &|message| Ok(connection.sender.send(message)?)).map(|_| ())
}

/// The part of the session in which a message arrives.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// Before `initialize`.
    Starting,
    Open,
    /// After `shutdown`.
    Ended,
}

/// Like [`serve`], over stdin and stdout. Returns false if the editor ended the session (`exit`) without announcing it
/// (`shutdown`).
pub(crate) fn run() -> Result<bool, TransportError> {
    let messages = std::iter::from_fn(|| frames::next(&mut io::stdin().lock(), &mut io::stdout()).transpose());
    session(messages, &|message| Ok(message.write(&mut io::stdout())?))
}

/// Answers messages until `exit` or the end of the input. Returns false only for an `exit` without `shutdown`.
fn session(
    messages: impl Iterator<Item = io::Result<Message>>,
    send: &dyn Fn(Message) -> Result<(), TransportError>,
) -> Result<bool, TransportError> {
    let mut phase = Phase::Starting;
    let mut server = LanguageServer { send, client: Value::Null, documents: BTreeMap::new() };
    for message in messages {
        match message? {
            Message::Notification(notification) if notification.method == "exit" => {
                return Ok(phase == Phase::Ended);
            }
            Message::Notification(notification) if phase == Phase::Open => server.handle(&notification)?,
            Message::Request(request) => {
                let response = match (phase, request.method.as_str()) {
                    (Phase::Starting, "initialize") => {
                        phase = Phase::Open;
                        server.client = request.params["capabilities"]["textDocument"].clone();
                        Response::new_ok(request.id, json!({ "capabilities": capabilities() }))
                    }
                    (Phase::Starting, _) => {
                        refusal(request, ErrorCode::ServerNotInitialized, "`initialize` comes first")
                    }
                    (Phase::Open, "shutdown") => {
                        phase = Phase::Ended;
                        Response::new_ok(request.id, Value::Null)
                    }
                    (Phase::Open, _) => server.answer(request),
                    (Phase::Ended, _) => refusal(request, ErrorCode::InvalidRequest, "the session has ended"),
                };
                send(response.into())?;
            }
            // The server sends no requests, so it expects no responses.
            Message::Notification(_) | Message::Response(_) => {}
        }
    }
    Ok(true)
}

fn refusal(request: Request, code: ErrorCode, message: &str) -> Response {
    Response::new_err(request.id, code as i32, message.to_owned())
}

fn capabilities() -> Value {
    /// Each change contains the whole text.
    const FULL_SYNCHRONISATION: u8 = 1;

    json!({
        "textDocumentSync": FULL_SYNCHRONISATION,
        "hoverProvider": true,
        "definitionProvider": true,
        "referencesProvider": true,
        "documentSymbolProvider": true,
        "documentFormattingProvider": true,
        "codeActionProvider": true,
        "renameProvider": true,
        "completionProvider": { "triggerCharacters": ["."] },
    })
}

struct LanguageServer<'c> {
    send: &'c dyn Fn(Message) -> Result<(), TransportError>,
    /// The editor's capabilities for text documents.
    client: Value,
    /// The open documents by URI.
    documents: BTreeMap<String, Document>,
}

/// The error of a request, with its message.
type RequestError = (ErrorCode, String);

impl LanguageServer<'_> {
    /// Handles a notification. The protocol has no answer to one that cannot be read, so it is skipped.
    fn handle(&mut self, notification: &Notification) -> Result<(), TransportError> {
        let Notification { method, params } = notification;
        let changed = match method.as_str() {
            "textDocument/didOpen" => self.open(params),
            "textDocument/didChange" => self.change(params),
            "textDocument/didClose" => self.close(params),
            _ => return Ok(()),
        };
        match changed {
            Ok(uri) => self.publish(&uri),
            Err((_, message)) => {
                eprintln!("selvedge: skipped a `{method}` that cannot be read: {message}");
                Ok(())
            }
        }
    }

    /// Analyses a new document, and returns its address.
    fn open(&mut self, params: &Value) -> Result<String, RequestError> {
        let uri = address(params)?;
        let is_rust = params["textDocument"]["languageId"] == "rust" || is_rust(&uri);
        self.documents.insert(uri.clone(), Document::new(read(params, "/textDocument/text")?, is_rust));
        Ok(uri)
    }

    /// Analyses the last text of a changed document, and returns its address.
    fn change(&mut self, params: &Value) -> Result<String, RequestError> {
        let uri = address(params)?;
        let is_rust = self.documents.get(&uri).map_or_else(|| is_rust(&uri), |known| known.is_rust);
        if let Some(last) = read::<Vec<Value>>(params, "/contentChanges")?.last() {
            self.documents.insert(uri.clone(), Document::new(read(last, "/text")?, is_rust));
        }
        Ok(uri)
    }

    /// Forgets a document, and returns its address.
    fn close(&mut self, params: &Value) -> Result<String, RequestError> {
        let uri = address(params)?;
        self.documents.remove(&uri);
        Ok(uri)
    }

    /// Sends the diagnostics of a document; a closed one has none.
    fn publish(&self, uri: &str) -> Result<(), TransportError> {
        let mut diagnostics: Vec<Diagnostic<'_>> =
            self.documents.get(uri).map(|it| it.diagnostics(uri)).unwrap_or_default();
        if self.client["publishDiagnostics"]["relatedInformation"] != true {
            diagnostics.iter_mut().for_each(|diagnostic| diagnostic.related_information.clear());
        }
        let params = json!({ "uri": uri, "diagnostics": diagnostics });
        (self.send)(Notification::new("textDocument/publishDiagnostics".to_owned(), params).into())
    }

    fn answer(&self, request: Request) -> Response {
        let Request { id, method, params } = request;
        let answer = match method.as_str() {
            "textDocument/hover" => self.hover(&params),
            "textDocument/definition" => self.definition(&params),
            "textDocument/references" => self.references(&params),
            "textDocument/documentSymbol" => self.outline(&params),
            "textDocument/formatting" => self.formatting(&params),
            "textDocument/codeAction" => self.quick_fixes(&params),
            "textDocument/rename" => self.rename(&params),
            "textDocument/completion" => self.completion(&params),
            method => Err((ErrorCode::MethodNotFound, format!("`{method}` is not supported"))),
        };
        match answer {
            Ok(result) => Response::new_ok(id, result),
            Err((code, message)) => Response::new_err(id, code as i32, message),
        }
    }

    /// Returns the open document that a request names, with its address.
    fn document(&self, params: &Value) -> Result<(&str, &Document), RequestError> {
        let uri = address(params)?;
        let closed = || (ErrorCode::InvalidParams, format!("`{uri}` is not open"));
        let (uri, document) = self.documents.get_key_value(&uri).ok_or_else(closed)?;
        Ok((uri, document))
    }

    fn hover(&self, params: &Value) -> Result<Value, RequestError> {
        let (_, document) = self.document(params)?;
        let Some(name) = document.name_at(position(params)?) else { return Ok(Value::Null) };
        let pages: Vec<String> = name.targets.iter().map(|target| target.definition.page()).collect();
        let mut formats = self.client["hover"]["contentFormat"].as_array().into_iter().flatten();
        let kind = if formats.any(|format| format == "markdown") { "markdown" } else { "plaintext" };
        Ok(json!({ "contents": { "kind": kind, "value": pages.join("\n\n---\n\n") }, "range": name.range }))
    }

    fn definition(&self, params: &Value) -> Result<Value, RequestError> {
        let (uri, document) = self.document(params)?;
        let Some(name) = document.name_at(position(params)?) else { return Ok(Value::Null) };
        Ok(name.targets.iter().map(|target| json!(Location { uri, range: target.range })).collect())
    }

    fn references(&self, params: &Value) -> Result<Value, RequestError> {
        let (uri, document) = self.document(params)?;
        let places = document.references(position(params)?, read(params, "/context/includeDeclaration")?);
        Ok(places.into_iter().map(|range| json!(Location { uri, range })).collect())
    }

    fn outline(&self, params: &Value) -> Result<Value, RequestError> {
        let (uri, document) = self.document(params)?;
        let items = outline(document);
        if self.client["documentSymbol"]["hierarchicalDocumentSymbolSupport"] == true {
            return Ok(json!(items));
        }

        // Other editors take a flat list.
        let flat = items.iter().map(
            |item| json!({ "name": item.name, "kind": item.kind, "location": Location { uri, range: item.range } }),
        );
        Ok(flat.collect())
    }

    fn formatting(&self, params: &Value) -> Result<Value, RequestError> {
        let (_, document) = self.document(params)?;
        Ok(json!(Vec::from_iter(formatting(document))))
    }

    fn quick_fixes(&self, params: &Value) -> Result<Value, RequestError> {
        let (uri, document) = self.document(params)?;
        Ok(quick_fixes(document, uri, read(params, "/range")?).into())
    }

    fn rename(&self, params: &Value) -> Result<Value, RequestError> {
        let (uri, document) = self.document(params)?;
        let new_name: String = read(params, "/newName")?;
        let edits =
            rename(document, position(params)?, &new_name).map_err(|words| (ErrorCode::RequestFailed, words))?;
        Ok(json!({ "changes": { uri: edits } }))
    }

    fn completion(&self, params: &Value) -> Result<Value, RequestError> {
        let (_, document) = self.document(params)?;
        Ok(complete(document, position(params)?).iter().map(|name| json!({ "label": name })).collect())
    }
}

/// Returns true if the path of an address has the ending of Rust files.
fn is_rust(uri: &str) -> bool {
    let path = uri.split(['?', '#']).next().unwrap_or_default();
    Path::new(path).extension().is_some_and(|ending| ending.eq_ignore_ascii_case("rs"))
}

fn address(params: &Value) -> Result<String, RequestError> {
    read(params, "/textDocument/uri")
}

fn position(params: &Value) -> Result<Position, RequestError> {
    read(params, "/position")
}

/// Reads the parameter at a JSON pointer.
fn read<T: DeserializeOwned>(params: &Value, pointer: &str) -> Result<T, RequestError> {
    let invalid = |words| (ErrorCode::InvalidParams, words);
    let value = params.pointer(pointer).ok_or_else(|| invalid(format!("missing field `{pointer}`")))?;
    T::deserialize(value).map_err(|error| invalid(format!("`{pointer}`: {error}")))
}
