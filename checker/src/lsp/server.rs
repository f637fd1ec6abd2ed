//! Keeps the open documents of an editor, and answers its requests about them.

use super::complete::complete;
use super::document::Document;
use super::edits::{formatting, quick_fixes};
use super::outline::outline;
use super::protocol::{Diagnostic, Location, Position};
use super::rename::rename;
use lsp_server::{ErrorCode, Message, Notification, Request, Response};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::error::Error;
use std::path::Path;

pub(super) type TransportError = Box<dyn Error + Send + Sync>;
pub(super) type SendMessage<'c> = &'c dyn Fn(Message) -> Result<(), TransportError>;

/// The features of the server, as it announces them.
pub(super) fn capabilities() -> Value {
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

/// The optional parts of the protocol that an editor understands.
struct EditorFeatures {
    related_information: bool,
    markdown_in_hovers: bool,
    nested_symbols: bool,
}

impl EditorFeatures {
    fn of(capabilities: &Value) -> Self {
        let of_documents = &capabilities["textDocument"];
        let mut hover_formats = of_documents["hover"]["contentFormat"].as_array().into_iter().flatten();
        Self {
            related_information: of_documents["publishDiagnostics"]["relatedInformation"] == true,
            markdown_in_hovers: hover_formats.any(|format| format == "markdown"),
            nested_symbols: of_documents["documentSymbol"]["hierarchicalDocumentSymbolSupport"] == true,
        }
    }
}

pub(super) struct LanguageServer<'c> {
    send: SendMessage<'c>,
    editor: EditorFeatures,
    /// The open documents by URI.
    documents: BTreeMap<String, Document>,
}

/// The error of a request, with its message.
type RequestError = (ErrorCode, String);

impl<'c> LanguageServer<'c> {
    pub(super) fn new(send: SendMessage<'c>, capabilities_of_editor: &Value) -> Self {
        Self { send, editor: EditorFeatures::of(capabilities_of_editor), documents: BTreeMap::new() }
    }

    /// Handles a notification. The protocol has no answer to one that cannot be read, so it is skipped.
    pub(super) fn handle(&mut self, notification: &Notification) -> Result<(), TransportError> {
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
        if !self.editor.related_information {
            diagnostics.iter_mut().for_each(|diagnostic| diagnostic.related_information.clear());
        }
        let params = json!({ "uri": uri, "diagnostics": diagnostics });
        (self.send)(Notification::new("textDocument/publishDiagnostics".to_owned(), params).into())
    }

    pub(super) fn answer(&self, request: Request) -> Response {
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
        let kind = if self.editor.markdown_in_hovers { "markdown" } else { "plaintext" };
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
        if self.editor.nested_symbols {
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
