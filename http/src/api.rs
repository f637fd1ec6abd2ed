//! The routes of a declaration.

use crate::connections::{MAX_BODY_BYTES, read_body, watch_body};
use crate::metrics::{Note, Observation};
use crate::parameters::Parameters;
use crate::session::Session;
use crate::{AnyDatabase, Identity, Problem, request};
use axum::body::Body;
use axum::extract::{FromRequestParts, RawPathParams, Request};
use axum::http::header::{CACHE_CONTROL, CONTENT_TYPE};
use axum::http::request::Parts;
use axum::http::{HeaderValue, StatusCode};
use axum::middleware::from_fn;
use axum::response::{IntoResponse, Response};
use axum::routing::{MethodFilter, MethodRouter, any, on};
use axum::{Extension, Router};
use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use percent_encoding::{CONTROLS, utf8_percent_encode};
use selvedge::Json;
use selvedge::serve::{self, Action, Operation, Served};
use selvedge::wire::{self, Decode};
use serde_json::Value;
use std::fmt;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;
use tracing::{Instrument, Span, field, info_span};

/// Finds the sender of a request, and gives its calls to the database this timeout.
type Identify = dyn Fn(Parts, Duration) -> BoxFuture<'static, Result<Box<dyn Session>, Problem>> + Send + Sync;

/// The routes of `selvedge export openapi`.
#[derive(Clone)]
pub struct Api {
    identify: Arc<Identify>,
    operations: &'static [Operation],
    body_limit: usize,
    timeout: Duration,
}

/// The way in which a route finds its operation and its values.
#[derive(Clone, Copy)]
enum Target {
    /// As the description says.
    Described(&'static Operation),
    /// The body names the command.
    AnyCommand,
    /// The last parameter of the path is the key of a row.
    KeyInPath(&'static Operation),
}

impl fmt::Debug for Api {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { body_limit, timeout, .. } = self;
        f.debug_struct("Api").field("body_limit", body_limit).field("timeout", timeout).finish_non_exhaustive()
    }
}

impl Api {
    /// Serves a database to the senders that `identify` accepts. It gets the head of each request, with the extensions
    /// of your layers, before the body is read. Its [`Problem`] is the response.
    #[must_use]
    pub fn new<S, Identified>(
        database: impl Into<AnyDatabase<S>>,
        identify: impl Fn(Parts) -> Identified + Send + Sync + 'static,
    ) -> Self
    where
        S: Served<Reply: Decode> + 'static,
        Identified: Future<Output = Result<Identity<S>, Problem>> + Send + 'static,
    {
        let database = database.into();
        let identify: Arc<Identify> = Arc::new(move |head, timeout| {
            let database = database.clone().with_timeout(timeout);
            let identified = identify(head);
            Box::pin(async move { Ok(Box::new((database, identified.await?)) as Box<dyn Session>) })
        });
        Self { identify, operations: S::OPERATIONS, body_limit: MAX_BODY_BYTES, timeout: Duration::from_secs(5) }
    }

    /// Answers 413 to a body with more bytes. The default is 1 MiB.
    #[must_use]
    pub fn with_body_limit(self, bytes: usize) -> Self {
        Self { body_limit: bytes, ..self }
    }

    /// Answers 503 if the database takes longer, the wait for a connection included. The default is 5 seconds. For
    /// these routes it replaces the [timeout of the database](selvedge_sql::Database::with_timeout).
    #[must_use]
    pub fn with_timeout(self, timeout: Duration) -> Self {
        if timeout.is_zero() {
            tracing::error!("with a timeout of zero each request fails: give `Api::with_timeout` some seconds");
        }
        Self { timeout, ..self }
    }

    /// The routes below `/commands`, `/views` and `/rows`. You can nest or merge them, and add layers.
    pub fn router<State: Clone + Send + Sync + 'static>(&self) -> Router<State> {
        let mut router = Router::new();
        for operation in self.operations {
            // A router compares paths as they are sent, and a name can have letters beyond ASCII.
            let path = utf8_percent_encode(operation.path, CONTROLS).to_string();
            router = router.route(&path, self.route(Target::Described(operation)));
        }
        for (path, detail) in [
            ("/commands/{name}", "clients have no command of this name"),
            ("/views/{name}", "no view has this name"),
            ("/rows/{name}", "no view of this name gives single rows"),
        ] {
            router = router.route(path, any(Problem::new(StatusCode::NOT_FOUND, detail)).layer(from_fn(watch_body)));
        }
        router.with_state(())
    }

    /// A route for `POST` that takes any command of the [`router`](Self::router) in its wire format, such as
    /// `{"Book": {...}}`, with the same checks.
    pub fn command_route<State: Clone + Send + Sync + 'static>(&self) -> MethodRouter<State> {
        self.route(Target::AnyCommand).with_state(())
    }

    /// A route for `GET` like `/rows/VIEW`, for a path whose last parameter is the key, such as `/payments/{id}`.
    ///
    /// # Panics
    /// If there is no such route, or its key has not exactly one parameter.
    pub fn row_route<State: Clone + Send + Sync + 'static>(&self, view: &str) -> MethodRouter<State> {
        let operation = self.find(Action::Row, view).filter(|operation| operation.parameters.len() == 1);
        let operation = operation.unwrap_or_else(|| panic!("no route `/rows/{view}` has a key of one parameter"));
        self.route(Target::KeyInPath(operation)).with_state(())
    }

    fn find(&self, action: Action, name: &str) -> Option<&'static Operation> {
        self.operations.iter().find(|operation| operation.action == action && operation.name == name)
    }

    fn route(&self, target: Target) -> MethodRouter {
        let api = self.clone();
        let (method, remedy) = match target {
            Target::AnyCommand | Target::Described(Operation { action: Action::Command, .. }) => {
                (MethodFilter::POST, "use `POST`")
            }
            Target::Described(_) | Target::KeyInPath(_) => (MethodFilter::GET, "use `GET`"),
        };
        let handler = move |request: Request| async move { api.respond(target, request).await };
        // The router may be served without a `Service`.
        on(method, handler).fallback(Problem::new(StatusCode::METHOD_NOT_ALLOWED, remedy)).layer(from_fn(watch_body))
    }

    async fn respond(&self, target: Target, request: Request) -> Response {
        let mut observation = Observation::start();
        let (span, answer);
        match target {
            Target::Described(operation) | Target::KeyInPath(operation) if operation.action != Action::Command => {
                span = info_span!("view", view = operation.name, actor = field::Empty, status = field::Empty);
                observation.route = operation.path;
                let has_key_in_path = matches!(target, Target::KeyInPath(_));
                answer = self.read(operation, has_key_in_path, request, &span).instrument(span.clone()).await;
            }
            _ => {
                let empty = || field::Empty;
                span = info_span!("command", command = empty(), actor = empty(), outcome = empty(), status = empty());
                let operation = if let Target::Described(operation) = target { Some(operation) } else { None };
                answer = self.execute(operation, request, &span, &mut observation).instrument(span.clone()).await;
            }
        }
        let mut response = answer.unwrap_or_else(IntoResponse::into_response);
        // The response depends on the sender, and a cache cannot know by which headers.
        response.headers_mut().insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
        span.record("status", response.status().as_u16());
        span.in_scope(|| tracing::debug!("answered"));
        response.extensions_mut().insert(Note::Observed);
        observation.finish(response.status());
        response
    }

    /// Executes the command of an operation, or else the one that the body names.
    async fn execute(
        &self,
        operation: Option<&Operation>,
        request: Request,
        span: &Span,
        observation: &mut Observation,
    ) -> Result<Response, Problem> {
        observation.route = operation.map_or("", |operation| operation.path);
        span.record("command", operation.map(|operation| operation.name));
        let (head, body) = request.into_parts();
        let key = request::require_json(&head.headers).and_then(|()| request::idempotency_key(&head.headers));
        let session = self.session(head).await?;
        if let Some(operation) = operation {
            permit(&*session, operation, span)?;
        }
        let key = key?;
        let body = read_body(body, self.body_limit).await?;
        let text = str::from_utf8(&body).map_err(|_| Problem::bad_request("the body is not UTF-8"))?;
        let Json(body) = wire::from_str(text)?;
        let (operation, inputs) = if let Some(operation) = operation {
            (operation, body)
        } else {
            let (operation, inputs) = self.named_command(body)?;
            span.record("command", operation.name);
            observation.route = operation.path;
            permit(&*session, operation, span)?;
            (operation, inputs)
        };

        let reply = session.command(operation, inputs, key.as_deref()).await?;
        observation.outcome.push_str(reply["outcome"].as_str().unwrap_or_default());
        span.record("outcome", observation.outcome.as_str());
        Ok(with_status(&reply))
    }

    /// Calls the user's `identify`. A panic would close the connection without a response.
    async fn session(&self, head: Parts) -> Result<Box<dyn Session>, Problem> {
        let identified = AssertUnwindSafe(async { (self.identify)(head, self.timeout).await }).catch_unwind().await;
        identified.unwrap_or_else(|_| Err(Problem::internal(&"`identify` has panicked")))
    }

    fn named_command(&self, body: Value) -> Result<(&'static Operation, Value), Problem> {
        let entry = match body {
            Value::Object(entries) if entries.len() == 1 => entries.into_iter().next(),
            _ => None,
        };
        let command = entry.and_then(|(name, inputs)| Some((self.find(Action::Command, &name)?, inputs)));
        command.ok_or_else(|| Problem::unprocessable("expected a map whose only key is a command for clients"))
    }

    async fn read(
        &self,
        operation: &Operation,
        has_key_in_path: bool,
        request: Request,
        span: &Span,
    ) -> Result<Response, Problem> {
        let (mut head, _) = request.into_parts();
        let pairs = if has_key_in_path {
            let path = RawPathParams::from_request_parts(&mut head, &()).await;
            let key = path.ok().and_then(|path| path.iter().last().map(|(_, key)| key.to_owned()));
            let pair = key.map(|key| vec![(operation.parameters[0].path.join("."), key)]);
            pair.ok_or_else(|| Problem::bad_request("the path has no key in UTF-8"))
        } else {
            request::query_pairs(head.uri.query().unwrap_or_default())
        };

        let session = self.session(head).await?;
        permit(&*session, operation, span)?;
        // A mistake in the URL is reported only now, to a caller who may use the operation.
        let mut pairs = pairs?;
        pairs.retain(|(name, text)| !session.repeats_supplied(operation, name, text));
        let mut parameters = Parameters::read(operation, pairs)?;

        let answer = match operation.action {
            Action::Page => session.page(operation.name, parameters),
            Action::Row if parameters.values["key"].is_null() && !operation.parameters.is_empty() => {
                let name = operation.parameters[0].path.join(".");
                return Err(Problem::bad_request(format!("the parameter `{name}` is missing")));
            }
            Action::Row => session.row(operation, parameters.values["key"].take()),
            Action::Rows | Action::Command => session.rows(operation.name),
        };
        Ok(json(StatusCode::OK, &answer.await?))
    }
}

/// The response with a reply, for a route of your own. As those of [`Api`], it has the status 200, or 409 for a rejection,
/// and lacks the `internal` events.
#[must_use]
pub fn respond<S: Served>(reply: &S::Reply) -> Response {
    match serve::reply::<S>(reply) {
        Ok(reply) => {
            let outcome = Note::Outcome(reply["outcome"].as_str().unwrap_or_default().to_owned());
            (Extension(outcome), with_status(&reply)).into_response()
        }
        Err(error) => Problem::internal(&error).into_response(),
    }
}

fn with_status(reply: &Value) -> Response {
    json(if reply.get("error").is_some() { StatusCode::CONFLICT } else { StatusCode::OK }, reply)
}

/// Refuses an operation of another actor.
fn permit(session: &dyn Session, operation: &Operation, span: &Span) -> Result<(), Problem> {
    let own = session.actor(operation);
    span.record("actor", own);

    let permitted = session.permitted_actors(operation);
    if permitted.is_empty() || own.is_some_and(|own| permitted.contains(&own)) {
        return Ok(());
    }
    Err(Problem::forbidden(format!("only `{}` may use `{}`", permitted.join("` or `"), operation.name)))
}

fn json(status: StatusCode, value: &Value) -> Response {
    let body = serde_json::to_vec(value).expect("a value is JSON");
    (status, [(CONTENT_TYPE, HeaderValue::from_static("application/json"))], Body::from(body)).into_response()
}
