//! The endpoints for new work of a Worker. The selected Version gives the response.

use super::begin::{Begun, HTTP, KINDS, NewWork};
use super::headers::{self, NAMES, Peer};
use super::host_thread::Served;
use super::output::Written;
use super::routes::PathParts;
use super::version_metrics::Waiting;
use super::{cgi, proxy, read};
use crate::server::Target;
use crate::{Code, Principal, Refusal};
use axum::Extension;
use axum::body::Body;
use axum::extract::{RawQuery, Request, State};
use axum::http::header::AUTHORIZATION;
use axum::http::request::Parts;
use axum::http::{HeaderValue, Method, Uri};
use axum::response::{IntoResponse, Response};
use selvedge_model::worker_deployment::Uid;
use std::sync::Arc;
use std::time::Instant;
use tracing::{debug, warn};

/// Starts a context with an event.
pub(super) async fn event(
    State(served): State<Served>,
    Extension(principal): Extension<Arc<Principal>>,
    PathParts((worker, kind)): PathParts<(String, String)>,
    RawQuery(query): RawQuery,
    event: Body,
) -> Result<Response, Refusal> {
    let since = Instant::now();
    let Some(kind) = KINDS.into_iter().find(|known| known.name == kind) else {
        let kinds = KINDS.map(|kind| kind.name).join(", ");
        return Err(Refusal::new(Code::NotFound, format!("there is no such work: expected one of {kinds}")));
    };
    if !kind.has_class {
        read::none(query.as_deref())?;
    }

    let principal = Some(principal);
    let worker = Uid::new(worker);
    let work = NewWork {
        principal: principal.clone(),
        worker: worker.clone(),
        drawn: None,
        kind,
        class: query.as_deref().map(read::class).transpose()?,
        event: read::bytes(event).await?,
        since,
        environment: Vec::new(),
    };
    let begun = served.ask(move |thread| thread.begin(work)).await?;
    Call { served: &served, worker: &worker, principal, peer: None, since }.answer(begun, false).await
}

/// Answers an HTTP request below `/work/{worker}/http`. The Version does not get the client's token.
pub(super) async fn http(
    State(served): State<Served>,
    Extension(principal): Extension<Arc<Principal>>,
    request: Request,
) -> Result<Response, Refusal> {
    let (mut parts, body) = request.into_parts();
    parts.headers.remove(AUTHORIZATION);
    let peer = parts.extensions.remove::<Peer>();

    // UIDs contain no characters that need escaping in a path.
    let worker = Uid::new(parts.uri.path().split('/').nth(2).unwrap_or_default());
    let since = Instant::now();
    let call = Call { served: &served, worker: &worker, principal: Some(principal), peer: peer.as_ref(), since };
    call.http(parts, body).await
}

/// Answers a request to the listener of a Worker.
pub(super) async fn visit(served: &Served, worker: &Uid, peer: &Peer, request: Request) -> Response {
    let (mut parts, body) = request.into_parts();
    if let Err(refusal) = headers::forward(&mut parts, Some(peer)) {
        return refusal.into_response();
    }

    let call = Call { served, worker, principal: None, peer: Some(peer), since: Instant::now() };
    call.http(parts, body).await.unwrap_or_else(|refusal| call.refuse(refusal))
}

/// A request for a Worker.
struct Call<'a> {
    served: &'a Served,
    worker: &'a Uid,
    /// `None` for a visitor of the Worker's own listener.
    principal: Option<Arc<Principal>>,
    peer: Option<&'a Peer>,
    since: Instant,
}

impl Call<'_> {
    async fn http(&self, mut parts: Parts, mut body: Body) -> Result<Response, Refusal> {
        // The boxes keep the future of a request to a server small.
        let begun = match self.served.table.draw(self.worker, self.principal.as_deref())? {
            Target::Server(lease) => Begun::Server(lease),
            Target::Refused(version, refusal) => Begun::Refused(version, refusal),
            Target::Program(drawn) => Box::pin(self.begin(drawn, &parts, &mut body)).await?,
        };
        let Begun::Server(lease) = begun else {
            return Box::pin(self.answer(begun, parts.method == Method::HEAD)).await;
        };

        self.address_to_server(&mut parts)?;
        Ok(proxy::pass(lease, parts, body, self.since).await)
    }

    /// The part of the path that only selects the Worker.
    fn prefix(&self) -> String {
        if self.principal.is_some() { format!("/work/{}/http", self.worker) } else { String::new() }
    }

    fn address_to_server(&self, parts: &mut Parts) -> Result<(), Refusal> {
        let invalid = || Refusal::new(Code::InvalidRequest, "the path cannot be read");
        let prefix = self.prefix();
        if !prefix.is_empty() {
            headers::forward(parts, self.peer)?;
            parts.headers.insert("x-forwarded-prefix", HeaderValue::from_str(&prefix).map_err(|_| invalid())?);
        } else if parts.uri.authority().is_none() {
            return Ok(());
        }

        let rest = parts.uri.path_and_query().and_then(|it| it.as_str().strip_prefix(&prefix)).ok_or_else(invalid)?;
        parts.uri = Uri::try_from(format!("/{}", rest.strip_prefix('/').unwrap_or(rest))).map_err(|_| invalid())?;
        Ok(())
    }

    /// Starts a program with the request in its environment, as CGI defines. The body is kept, because a rollout may
    /// have moved the weight to a server while it was read.
    async fn begin(&self, drawn: Option<Uid>, parts: &Parts, body: &mut Body) -> Result<Begun, Refusal> {
        let event = read::bytes(std::mem::take(body)).await?;
        *body = event.clone().into();

        let work = NewWork {
            principal: self.principal.clone(),
            worker: self.worker.clone(),
            drawn,
            kind: HTTP,
            class: None,
            environment: cgi::environment(parts, &self.prefix(), self.peer, event.len())?,
            event,
            since: self.since,
        };
        self.served.ask(move |thread| thread.begin(work)).await
    }

    /// The response of a program starts with its first output and ends with the last. If it fails before its first
    /// output, the status is 502. If it fails later, or is asked to stop, the connection is closed early.
    async fn answer(&self, begun: Begun, is_head: bool) -> Result<Response, Refusal> {
        let (started, output, awaited, waiting) = match begun {
            Begun::Program(started, output, awaited, waiting) => (started, output, awaited, waiting),
            Begun::Refused(version, refusal) => {
                let waiting = self.served.metrics().of(&version).waiting(self.since);
                return Ok(counted(self.refuse(refusal), waiting, &version, None));
            }
            Begun::Server(_) => return Err(Refusal::new(Code::NotFound, "a server takes no events")),
        };
        let crate::Started { context, version } = &started;
        let worker = self.worker.as_str();
        debug!(worker, %context, %version, "started");

        let is_cgi = output.cgi;
        let lost = |error| Refusal::new(Code::Internal, format!("what `{context}` writes cannot be read: {error}"));
        let mut written = match Written::new(output, awaited, self.served.metrics(), &started) {
            Ok(written) => written,
            Err(error) => return Ok(counted(self.refuse(lost(error)), waiting, version, Some(context))),
        };
        let first = written.first().await;
        if is_head {
            written.ends_after(0);
        }

        let answer = match first {
            Err(failure) => Err(failure),
            Ok(()) if is_cgi => cgi::answer(written).await,
            Ok(()) => Ok(written.into_response()),
        };
        let response = answer.unwrap_or_else(|failure| {
            warn!(worker, %context, %version, %failure, "a Version failed");
            Refusal::new(Code::VersionFailed, format!("the Version `{version}` failed: {failure}")).into_response()
        });
        Ok(counted(response, waiting, version, Some(context)))
    }

    /// The reason for an outage can name files and ports, so a visitor does not get it.
    fn refuse(&self, mut refusal: Refusal) -> Response {
        if self.principal.is_none() && refusal.code.status() >= 500 {
            "the service cannot take the request: send it again later".clone_into(&mut refusal.detail);
        }
        refusal.into_response()
    }
}

/// Counts a response, and names its Version and context in its headers.
fn counted(mut response: Response, waiting: Waiting, version: &Uid, context: Option<&Uid>) -> Response {
    waiting.answered(response.status());
    for (name, uid) in NAMES.into_iter().zip([Some(version), context]) {
        if let Some(Ok(value)) = uid.map(|uid| HeaderValue::from_str(uid.as_str())) {
            response.headers_mut().insert(name, value);
        }
    }
    response
}
