//! Passes a request to a server, and streams its response back.

use super::headers::{NAMES, remove_hop_by_hop};
use crate::server::{Lease, SendError};
use crate::{Code, Refusal};
use axum::body::{Body, Bytes, HttpBody};
use axum::http::header::{CONTENT_LENGTH, TRANSFER_ENCODING};
use axum::http::request::Parts;
use axum::http::{HeaderMap, Version};
use axum::response::{IntoResponse, Response};
use hyper::body::{Frame, Incoming, SizeHint};
use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};
use std::time::Instant;
use tracing::warn;

/// Sends a request whose target and headers are prepared. If the client leaves, the connection to the server closes.
pub(super) async fn pass(lease: Lease, mut parts: Parts, body: Body, begun: Instant) -> Response {
    let upstream = Arc::clone(&lease.upstream);
    let waiting = Arc::clone(&upstream.metrics).waiting(begun);
    let mut exchange = Exchange { lease, result: None };
    parts.version = Version::HTTP_11;
    parts.extensions.clear();
    keep_one_length(&mut parts.headers);

    let mut response = match exchange.lease.send(parts, body).await {
        Ok(response) if response.status().is_informational() => exchange.fail("it switched protocols").into_response(),
        Ok(response) => relay(response, exchange),
        Err(SendError::Server(failure)) => exchange.fail(&failure).into_response(),
        Err(SendError::Client) => Refusal::new(Code::InvalidRequest, "the body is incomplete").into_response(),
    };

    waiting.answered(response.status());
    for (name, value) in NAMES.into_iter().zip(&upstream.names) {
        if let Some(value) = value {
            response.headers_mut().insert(name, value.clone());
        }
    }
    response
}

fn relay(mut response: Response<Incoming>, mut exchange: Exchange) -> Response {
    // The client keeps its connection even if the server speaks HTTP/1.0.
    *response.version_mut() = Version::HTTP_11;
    let headers = response.headers_mut();
    remove_hop_by_hop(headers);
    keep_one_length(headers);
    if headers.get(TRANSFER_ENCODING).is_some_and(|coding| coding == "chunked") {
        headers.remove(TRANSFER_ENCODING);
    }

    if response.status().is_server_error() {
        exchange.result = Some("failed");
    }
    if response.body().is_end_stream() {
        exchange.complete();
    }
    response.map(|body| Body::new(Relayed { body, exchange }))
}

/// Makes sure that the next hop finds the same end of the message as this one (RFC 9112, 6.3).
fn keep_one_length(headers: &mut HeaderMap) {
    if headers.contains_key(TRANSFER_ENCODING) {
        headers.remove(CONTENT_LENGTH);
    }
}

/// A request until the end of its response. It is counted when it is dropped.
struct Exchange {
    lease: Lease,
    result: Option<&'static str>,
}

impl Exchange {
    fn complete(&mut self) {
        self.result.get_or_insert("succeeded");
        self.lease.release();
    }

    fn fail(&mut self, failure: &str) -> Refusal {
        let version = &self.lease.upstream.version;
        warn!(%version, failure, "a Version failed");
        self.result = self.lease.upstream.closed().or(Some("failed"));
        Refusal::new(Code::VersionFailed, format!("the Version `{version}` failed: {failure}"))
    }
}

impl Drop for Exchange {
    fn drop(&mut self) {
        self.lease.upstream.metrics.worked(self.result.unwrap_or("abandoned"));
    }
}

/// The body of a response. An error closes the client's connection early, so that the client notices it.
struct Relayed {
    body: Incoming,
    exchange: Exchange,
}

impl HttpBody for Relayed {
    type Data = Bytes;
    type Error = io::Error;

    fn poll_frame(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<io::Result<Frame<Bytes>>>> {
        let Self { body, exchange } = self.get_mut();
        let failure = match ready!(Pin::new(&mut *body).poll_frame(context)).transpose() {
            Err(error) => error.to_string(),
            Ok(None) if !body.is_end_stream() && exchange.lease.upstream.closed().is_some() => {
                "its server has stopped".to_owned()
            }
            Ok(frame) => {
                if body.is_end_stream() || frame.as_ref().is_none_or(Frame::is_trailers) {
                    exchange.complete();
                }
                return Poll::Ready(frame.map(Ok));
            }
        };
        Poll::Ready(Some(Err(io::Error::other(exchange.fail(&failure)))))
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}
