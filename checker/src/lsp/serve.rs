//! Answers the messages of an editor.

use super::addresses::Addresses;
use super::complete::complete;
use super::document::Document;
use super::edits::{formatting, quick_fixes};
use super::frames;
use super::outline::outline;
use super::rename::rename;
use lsp_server::{Connection, ErrorCode, Message, Notification, Request, Response};
use lsp_types::notification::{
    DidChangeTextDocument, DidCloseTextDocument, DidOpenTextDocument, Exit, Notification as _, PublishDiagnostics,
};
use lsp_types::request::{
    CodeActionRequest, Completion, DocumentSymbolRequest, Formatting, GotoDefinition, HoverRequest, Initialize,
    References, Rename, Request as _, Shutdown,
};
use lsp_types::{
    CodeActionParams, CodeActionProviderCapability, CompletionOptions, CompletionParams, DidChangeTextDocumentParams,
    DidCloseTextDocumentParams, DidOpenTextDocumentParams, DocumentFormattingParams, DocumentSymbolParams,
    GotoDefinitionParams, Hover, HoverContents, HoverParams, HoverProviderCapability, Location, MarkupContent,
    MarkupKind, OneOf, Position, PublishDiagnosticsParams, ReferenceParams, RenameParams, ServerCapabilities,
    TextDocumentItem, TextDocumentPositionParams, TextDocumentSyncCapability, TextDocumentSyncKind, Uri, WorkspaceEdit,
};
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

fn session(
    messages: impl Iterator<Item = io::Result<Message>>,
    send: &dyn Fn(Message) -> Result<(), TransportError>,
) -> Result<bool, TransportError> {
    let mut phase = Phase::Starting;
    let mut server =
        LanguageServer { send, client: Value::Null, documents: BTreeMap::new(), addresses: Addresses::default() };
    for message in messages {
        match message? {
            Message::Notification(notification) if notification.method == Exit::METHOD => {
                return Ok(phase == Phase::Ended);
            }
            Message::Notification(notification) if phase == Phase::Open => server.handle(notification)?,
            Message::Request(request) => {
                let response = match (phase, request.method.as_str()) {
                    (Phase::Starting, Initialize::METHOD) => {
                        phase = Phase::Open;
                        server.client = request.params["capabilities"]["textDocument"].clone();
                        Response::new_ok(request.id, json!({ "capabilities": capabilities() }))
                    }
                    (Phase::Starting, _) => {
                        refusal(request, ErrorCode::ServerNotInitialized, "`initialize` comes first")
                    }
                    (Phase::Open, Shutdown::METHOD) => {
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

fn capabilities() -> ServerCapabilities {
    ServerCapabilities {
        text_document_sync: Some(TextDocumentSyncCapability::Kind(TextDocumentSyncKind::FULL)),
        hover_provider: Some(HoverProviderCapability::Simple(true)),
        definition_provider: Some(OneOf::Left(true)),
        references_provider: Some(OneOf::Left(true)),
        document_symbol_provider: Some(OneOf::Left(true)),
        document_formatting_provider: Some(OneOf::Left(true)),
        code_action_provider: Some(CodeActionProviderCapability::Simple(true)),
        rename_provider: Some(OneOf::Left(true)),
        completion_provider: Some(CompletionOptions {
            trigger_characters: Some(vec![".".to_owned()]),
            ..CompletionOptions::default()
        }),
        ..ServerCapabilities::default()
    }
}

struct LanguageServer<'c> {
    send: &'c dyn Fn(Message) -> Result<(), TransportError>,
    /// The editor's capabilities for text documents.
    client: Value,
    /// The open documents by URI.
    documents: BTreeMap<String, Document>,
    addresses: Addresses,
}

/// The error of a request, with its message.
type RequestError = (ErrorCode, String);

impl LanguageServer<'_> {
    /// Handles a notification. The protocol has no answer to one that cannot be read, so it is skipped.
    fn handle(&mut self, notification: Notification) -> Result<(), TransportError> {
        let Notification { method, mut params } = notification;
        self.addresses.encode(&mut params);
        let handled = match method.as_str() {
            DidOpenTextDocument::METHOD => read(params).map(|params: DidOpenTextDocumentParams| {
                let TextDocumentItem { uri, language_id, text, .. } = params.text_document;
                let is_rust = language_id == "rust" || is_rust(&uri);
                self.open(uri, is_rust, text)
            }),
            DidChangeTextDocument::METHOD => read(params).map(|params: DidChangeTextDocumentParams| {
                let uri = params.text_document.uri;
                let is_rust = self.documents.get(uri.as_str()).map_or_else(|| is_rust(&uri), |known| known.is_rust);
                // The server has asked for full synchronisation, so each change contains the whole text.
                params.content_changes.into_iter().last().map_or(Ok(()), |last| self.open(uri, is_rust, last.text))
            }),
            DidCloseTextDocument::METHOD => read(params).map(|params: DidCloseTextDocumentParams| {
                self.documents.remove(params.text_document.uri.as_str());
                self.publish(params.text_document.uri, Vec::new())
            }),
            _ => return Ok(()),
        };
        handled.unwrap_or_else(|(_, message)| {
            eprintln!("selvedge: skipped a `{method}` that cannot be read: {message}");
            Ok(())
        })
    }

    /// Analyses a document and publishes its diagnostics.
    fn open(&mut self, uri: Uri, is_rust: bool, text: String) -> Result<(), TransportError> {
        let document = Document::new(text, is_rust);
        let mut diagnostics = document.diagnostics(&uri);
        if self.client["publishDiagnostics"]["relatedInformation"] != true {
            diagnostics.iter_mut().for_each(|diagnostic| diagnostic.related_information = None);
        }
        self.documents.insert(uri.as_str().to_owned(), document);
        self.publish(uri, diagnostics)
    }

    fn publish(&self, uri: Uri, diagnostics: Vec<lsp_types::Diagnostic>) -> Result<(), TransportError> {
        let mut params = serde_json::to_value(PublishDiagnosticsParams { uri, diagnostics, version: None })?;
        self.addresses.restore(&mut params);
        let notification = Notification::new(PublishDiagnostics::METHOD.to_owned(), params);
        (self.send)(notification.into())
    }

    fn answer(&mut self, request: Request) -> Response {
        let Request { id, method, mut params } = request;
        self.addresses.encode(&mut params);
        let answer = match method.as_str() {
            HoverRequest::METHOD => self.hover(params),
            GotoDefinition::METHOD => self.definition(params),
            References::METHOD => self.references(params),
            DocumentSymbolRequest::METHOD => self.outline(params),
            Formatting::METHOD => self.formatting(params),
            CodeActionRequest::METHOD => self.quick_fixes(params),
            Rename::METHOD => self.rename(params),
            Completion::METHOD => self.completion(params),
            method => Err((ErrorCode::MethodNotFound, format!("`{method}` is not supported"))),
        };
        match answer {
            Ok(mut result) => {
                self.addresses.restore(&mut result);
                Response::new_ok(id, result)
            }
            Err((code, message)) => Response::new_err(id, code as i32, message),
        }
    }

    fn document(&self, uri: &Uri) -> Result<&Document, RequestError> {
        let closed = || (ErrorCode::InvalidParams, format!("`{}` is not open", uri.as_str()));
        self.documents.get(uri.as_str()).ok_or_else(closed)
    }

    fn locate(&self, place: &TextDocumentPositionParams) -> Result<(&Document, Position), RequestError> {
        Ok((self.document(&place.text_document.uri)?, place.position))
    }

    fn hover(&self, params: Value) -> Result<Value, RequestError> {
        let params: HoverParams = read(params)?;
        let (document, position) = self.locate(&params.text_document_position_params)?;
        let Some(name) = document.name_at(position) else { return Ok(Value::Null) };
        let pages: Vec<String> = name.declared.iter().map(|(_, definition)| definition.page()).collect();
        let value = pages.join("\n\n---\n\n");
        let mut formats = self.client["hover"]["contentFormat"].as_array().into_iter().flatten();
        let kind =
            if formats.any(|format| format == "markdown") { MarkupKind::Markdown } else { MarkupKind::PlainText };
        let contents = HoverContents::Markup(MarkupContent { kind, value });
        Ok(json!(Hover { contents, range: Some(name.range) }))
    }

    fn definition(&self, params: Value) -> Result<Value, RequestError> {
        let params: GotoDefinitionParams = read(params)?;
        let place = params.text_document_position_params;
        let (document, position) = self.locate(&place)?;
        let Some(name) = document.name_at(position) else { return Ok(Value::Null) };
        let uri = place.text_document.uri;
        let places = name.declared.iter().map(|(range, _)| Location { uri: uri.clone(), range: *range });
        Ok(json!(places.collect::<Vec<_>>()))
    }

    fn references(&self, params: Value) -> Result<Value, RequestError> {
        let params: ReferenceParams = read(params)?;
        let (document, position) = self.locate(&params.text_document_position)?;
        let uri = &params.text_document_position.text_document.uri;
        let places = document.references(position, params.context.include_declaration).into_iter();
        Ok(json!(places.map(|range| Location { uri: uri.clone(), range }).collect::<Vec<_>>()))
    }

    fn outline(&self, params: Value) -> Result<Value, RequestError> {
        let params: DocumentSymbolParams = read(params)?;
        let uri = &params.text_document.uri;
        let items = outline(self.document(uri)?);
        if self.client["documentSymbol"]["hierarchicalDocumentSymbolSupport"] == true {
            return Ok(json!(items));
        }

        // Other editors take a flat list.
        let flat = items.iter().map(
            |item| json!({ "name": item.name, "kind": item.kind, "location": { "uri": uri, "range": item.range } }),
        );
        Ok(flat.collect())
    }

    fn formatting(&self, params: Value) -> Result<Value, RequestError> {
        let params: DocumentFormattingParams = read(params)?;
        Ok(json!(Vec::from_iter(formatting(self.document(&params.text_document.uri)?))))
    }

    fn quick_fixes(&self, params: Value) -> Result<Value, RequestError> {
        let params: CodeActionParams = read(params)?;
        let uri = &params.text_document.uri;
        Ok(json!(quick_fixes(self.document(uri)?, uri, params.range)))
    }

    // The protocol's type for edits is a hash map. Its key is a URI, which does not change.
    #[allow(clippy::disallowed_types, clippy::mutable_key_type)]
    fn rename(&self, params: Value) -> Result<Value, RequestError> {
        let params: RenameParams = read(params)?;
        let (document, position) = self.locate(&params.text_document_position)?;
        let edits = rename(document, position, &params.new_name).map_err(|words| (ErrorCode::RequestFailed, words))?;
        let changes = [(params.text_document_position.text_document.uri, edits)].into_iter().collect();
        Ok(json!(WorkspaceEdit { changes: Some(changes), ..WorkspaceEdit::default() }))
    }

    fn completion(&self, params: Value) -> Result<Value, RequestError> {
        let params: CompletionParams = read(params)?;
        let (document, position) = self.locate(&params.text_document_position)?;
        Ok(json!(complete(document, position)))
    }
}

/// Returns true if the address has the ending of Rust files.
fn is_rust(uri: &Uri) -> bool {
    Path::new(uri.path().as_str()).extension().is_some_and(|ending| ending.eq_ignore_ascii_case("rs"))
}

fn read<P: serde::de::DeserializeOwned>(params: Value) -> Result<P, RequestError> {
    serde_json::from_value(params).map_err(|error| (ErrorCode::InvalidParams, error.to_string()))
}
