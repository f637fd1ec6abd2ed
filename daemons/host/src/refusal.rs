//! Errors of requests: a code of the Host API, a description, and the position of the error (HA-01, HA-13).

use super::request::Request;
use selvedge::wire::WireError;
use selvedge_model::worker_deployment::Error;
use std::fmt;

/// The code of an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Code {
    /// The envelope, the query or the JSON is invalid.
    InvalidRequest,
    /// The request has no valid token.
    Unauthorized,
    /// The principal may not use the Space (WD-11).
    Forbidden,
    /// The Resource or Operation does not exist.
    NotFound,
    /// The path does not support the method.
    MethodNotAllowed,
    /// The Resource was deleted.
    Gone,
    /// Another Resource of the Space has the name (HA-12).
    NameConflict,
    /// Another request about the Resource is unfinished (HA-07).
    ResourceBusy,
    /// The expected generation is not the current one (HA-07).
    GenerationConflict,
    /// The key belongs to another request (HA-08).
    IdempotencyConflict,
    /// Another Resource conflicts with the request.
    DependencyConflict,
    /// The cursor does not belong to this list (HA-14).
    CursorExpired,
    /// The request took too long to arrive.
    RequestTimeout,
    /// The body is too large.
    PayloadTooLarge,
    /// The content type is not JSON.
    UnsupportedMediaType,
    /// The host does not support the Form.
    UnsupportedForm,
    /// The spec does not match its Form.
    InvalidSpec,
    /// The expected generation is missing (HA-07).
    ExpectedGenerationRequired,
    /// Too many requests are being processed.
    TooManyRequests,
    /// The host failed. It is unknown whether the request was accepted.
    Internal,
    /// The selected Version failed during new work. The effect of that work is unknown.
    VersionFailed,
    /// The change could not be stored. This says nothing about other copies of the request.
    Unavailable,
}

impl Code {
    /// The name in JSON.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.status_and_code().1
    }

    /// The HTTP status.
    #[must_use]
    pub const fn status(self) -> u16 {
        self.status_and_code().0
    }

    const fn status_and_code(self) -> (u16, &'static str) {
        match self {
            Self::InvalidRequest => (400, "invalid_request"),
            Self::Unauthorized => (401, "unauthorized"),
            Self::Forbidden => (403, "forbidden"),
            Self::NotFound => (404, "not_found"),
            Self::MethodNotAllowed => (405, "method_not_allowed"),
            Self::NameConflict => (409, "name_conflict"),
            Self::ResourceBusy => (409, "resource_busy"),
            Self::GenerationConflict => (409, "generation_conflict"),
            Self::IdempotencyConflict => (409, "idempotency_conflict"),
            Self::DependencyConflict => (409, "dependency_conflict"),
            Self::CursorExpired => (409, "cursor_expired"),
            Self::RequestTimeout => (408, "request_timeout"),
            Self::Gone => (410, "gone"),
            Self::PayloadTooLarge => (413, "payload_too_large"),
            Self::UnsupportedMediaType => (415, "unsupported_media_type"),
            Self::UnsupportedForm => (422, "unsupported_form"),
            Self::InvalidSpec => (422, "invalid_spec"),
            Self::ExpectedGenerationRequired => (428, "expected_generation_required"),
            Self::TooManyRequests => (429, "too_many_requests"),
            Self::Internal => (500, "internal_error"),
            Self::VersionFailed => (502, "version_failed"),
            Self::Unavailable => (503, "unavailable"),
        }
    }
}

/// The error of a rejected request. Nothing has changed, and there is no Operation (HA-01).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// The code.
    pub code: Code,
    /// A description of the problem and its remedy.
    pub detail: String,
    /// The path to the wrong value in the body, such as `spec.versions[0].weight`; empty if there is none.
    pub path: String,
}

impl Refusal {
    /// An error without a position in the body.
    #[must_use]
    pub fn new(code: Code, detail: impl Into<String>) -> Self {
        Self { code, detail: detail.into(), path: String::new() }
    }

    /// The error for a request that the declaration rejected.
    pub(super) fn answered(request: &Request<'_>, error: Error) -> Self {
        if request.expected.is_none() && matches!(error, Error::GenerationConflict(_)) {
            let detail = "say which generation the request is about: Takoform-Expected-Generation";
            return Self::new(Code::ExpectedGenerationRequired, detail);
        }
        match error {
            Error::GenerationConflict(about) => Self::new(
                Code::GenerationConflict,
                format!("`{}` is not of generation {}: read it again", about.deployment, request.generation()),
            ),
            error => error.into(),
        }
    }

    /// An error in the text of the body.
    pub(super) fn of_text(code: Code, error: &WireError) -> Self {
        let detail = WireError { path: String::new(), ..error.clone() }.to_string();
        Self { code, detail, path: error.path.clone() }
    }
}

impl From<Error> for Refusal {
    fn from(error: Error) -> Self {
        let (code, detail) = match error {
            Error::NotFound(about) => (Code::NotFound, format!("there is no `{}`", about.uid)),
            Error::Gone(about) => (Code::Gone, format!("`{}` was deleted", about.deployment)),
            Error::IdempotencyConflict(about) => (
                Code::IdempotencyConflict,
                format!("the key stands for another request: see the Operation `{}`", about.operation),
            ),
            Error::ResourceBusy(about) => {
                (Code::ResourceBusy, format!("a request about `{}` is unfinished: wait for its Operation", about.uid))
            }
            Error::GenerationConflict(about) => (
                Code::GenerationConflict,
                format!("`{}` is not of generation {}: read it again", about.deployment, about.expected),
            ),
            Error::InvalidSpec(about) => (Code::InvalidSpec, format!("the spec does not fit `{}`", about.uid)),
            Error::DependencyConflict(about) => {
                (Code::DependencyConflict, format!("`{}` does not fit what is there, or is in use", about.uid))
            }
        };
        Self::new(code, detail)
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.path.as_str() {
            "" => write!(f, "{}: {}", self.code.name(), self.detail),
            path => write!(f, "{}: at `{path}`: {}", self.code.name(), self.detail),
        }
    }
}

impl std::error::Error for Refusal {}
