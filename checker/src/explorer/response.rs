//! The responses of the explorer, with security headers for browsers.

use super::html::Html;
use tiny_http::{Header, Request};

/// A response.
#[derive(Clone, Debug)]
pub(super) struct Response {
    status: u16,
    kind: &'static str,
    extra: Vec<(&'static str, String)>,
    body: Vec<u8>,
}

impl Response {
    /// An HTML page.
    pub(super) fn page(status: u16, page: Html) -> Self {
        Self { status, kind: "text/html; charset=utf-8", extra: Vec::new(), body: page.into_bytes() }
    }

    /// A static file.
    pub(super) fn asset(kind: &'static str, body: &'static str) -> Self {
        Self { status: 200, kind, extra: Vec::new(), body: body.as_bytes().to_vec() }
    }

    /// A download.
    pub(super) fn file(name: &str, body: String) -> Self {
        let extra = vec![("Content-Disposition", format!("attachment; filename=\"{name}\""))];
        Self { status: 200, kind: "application/json", extra, body: body.into_bytes() }
    }

    /// A plain text.
    pub(super) fn text(status: u16, words: &str) -> Self {
        Self { status, kind: "text/plain; charset=utf-8", extra: Vec::new(), body: format!("{words}\n").into_bytes() }
    }

    /// A redirect.
    pub(super) fn redirect(link: String) -> Self {
        let extra = vec![("Location", link)];
        Self { extra, ..Self::text(302, "The initial world is at another address.") }
    }

    /// The same response with a further header.
    pub(super) fn with(mut self, name: &'static str, value: &str) -> Self {
        self.extra.push((name, value.to_owned()));
        self
    }

    /// Answers a request. Errors are ignored: the client is gone.
    pub(super) fn send(self, request: Request) {
        let response = tiny_http::Response::from_data(self.body).with_status_code(self.status);
        // The length is known, so no body needs chunks.
        let mut response = response.with_chunked_threshold(usize::MAX);

        let extra = self.extra.iter().map(|(name, value)| (*name, value.as_str()));
        for (name, value) in [("Content-Type", self.kind)].into_iter().chain(SECURITY_HEADERS).chain(extra) {
            response.add_header(Header::from_bytes(name, value).expect("our headers and links are ASCII"));
        }
        _ = request.respond(response);
    }
}

/// Headers that forbid loading from elsewhere, embedding, MIME sniffing, referrers and caching.
const SECURITY_HEADERS: [(&str, &str); 6] = [
    (
        "Content-Security-Policy",
        "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; connect-src 'self'; \
         form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
    ),
    ("X-Content-Type-Options", "nosniff"),
    ("Referrer-Policy", "no-referrer"),
    ("Cross-Origin-Resource-Policy", "same-origin"),
    ("Cross-Origin-Opener-Policy", "same-origin"),
    ("Cache-Control", "no-store"),
];
