//! The headers that a proxy removes and adds.

use crate::{Code, Refusal};
use axum::http::header::{CONNECTION, HOST, VIA};
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, Version};
use std::net::{IpAddr, SocketAddr};

const FOR: HeaderName = HeaderName::from_static("x-forwarded-for");
const ORIGINAL_HOST: HeaderName = HeaderName::from_static("x-forwarded-host");
const PROTOCOL: HeaderName = HeaderName::from_static("x-forwarded-proto");

/// The headers of a response that name its Version and its context.
pub(super) const NAMES: [HeaderName; 2] =
    [HeaderName::from_static("takoform-version"), HeaderName::from_static("takoform-context")];

/// The two ends of a client's connection.
#[derive(Clone)]
pub(super) struct Peer {
    /// The IP address of the client.
    pub(super) address: HeaderValue,
    pub(super) local: SocketAddr,
    /// True for a proxy whose forwarding headers are believed.
    is_trusted: bool,
}

impl Peer {
    pub(super) fn new(remote: IpAddr, local: SocketAddr, trusted: &[IpAddr]) -> Self {
        let remote = remote.to_canonical();
        let address = HeaderValue::try_from(remote.to_string()).unwrap_or(HeaderValue::from_static("unknown"));
        Self { address, local, is_trusted: trusted.contains(&remote) }
    }
}

/// Removes the headers that concern only one connection (RFC 9110, 7.6.1), except `Transfer-Encoding`.
pub(super) fn remove_hop_by_hop(headers: &mut HeaderMap) {
    let is_listed = |name: &str| {
        let lists = headers.get_all(CONNECTION).into_iter();
        let mut options = lists.flat_map(|list| list.as_bytes().split(|byte| *byte == b','));
        options.any(|option| option.trim_ascii().eq_ignore_ascii_case(name.as_bytes()))
    };
    let is_local = |name: &&HeaderName| match name.as_str() {
        "connection"
        | "keep-alive"
        | "te"
        | "upgrade"
        | "proxy-connection"
        | "proxy-authorization"
        | "proxy-authenticate" => true,
        // Without these, the next hop would read another message.
        "host" | "content-length" | "transfer-encoding" => false,
        name => is_listed(name),
    };

    for name in headers.keys().filter(is_local).cloned().collect::<Vec<_>>() {
        headers.remove(name);
    }
}

/// Prepares the headers of a request for a Version, so that it can believe what they say about the client.
pub(super) fn forward(parts: &mut Parts, peer: Option<&Peer>) -> Result<(), Refusal> {
    if parts.method == Method::CONNECT {
        return Err(Refusal::new(Code::InvalidRequest, "this host opens no tunnels"));
    }
    let host = host(parts, peer)?;
    let headers = &mut parts.headers;
    remove_hop_by_hop(headers);

    let is_trusted = peer.is_some_and(|peer| peer.is_trusted);
    let is_dropped = |name: &&HeaderName| match name.as_str() {
        // The host answers `Expect` itself, and `Proxy` would become the setting `HTTP_PROXY`.
        "expect" | "proxy" => true,
        // Many frameworks read `_` as `-`, and a proxy in front may not know that.
        name if name.contains('_') => is_forwarding(&name.replace('_', "-")),
        name => !is_trusted && is_forwarding(name),
    };
    for name in headers.keys().filter(is_dropped).cloned().collect::<Vec<_>>() {
        headers.remove(name);
    }

    if let Some(Peer { address, .. }) = peer {
        let mut chain = address.clone();
        if is_trusted {
            let hops: Vec<_> = headers.get_all(FOR).iter().chain([address]).map(HeaderValue::as_bytes).collect();
            chain = HeaderValue::from_bytes(&hops.join(&b", "[..])).unwrap_or(chain);
        }
        headers.insert(FOR, chain);
    }
    headers.entry(PROTOCOL).or_insert(HeaderValue::from_static("http"));
    headers.entry(ORIGINAL_HOST).or_insert_with(|| host.clone());
    headers.insert(HOST, host);
    headers.append(VIA, via(parts.version));
    Ok(())
}

/// This hop, with the version of HTTP in which it has received the request (RFC 9110, 7.6.3).
fn via(received: Version) -> HeaderValue {
    if received == Version::HTTP_10 {
        const { HeaderValue::from_static("1.0 selvedge-host") }
    } else {
        const { HeaderValue::from_static("1.1 selvedge-host") }
    }
}

fn is_forwarding(name: &str) -> bool {
    name.starts_with("x-forwarded-") || name == "forwarded" || name == "x-real-ip"
}

/// The host that a request names (RFC 9112, 3.2).
fn host(parts: &Parts, peer: Option<&Peer>) -> Result<HeaderValue, Refusal> {
    let mut hosts = parts.headers.get_all(HOST).iter();
    let host = match (hosts.next(), hosts.next(), parts.uri.authority()) {
        (_, Some(_), _) => None,
        (None, ..) if parts.version != Version::HTTP_10 => None,
        (.., Some(authority)) => authority.as_str().rsplit('@').next().and_then(|host| host.try_into().ok()),
        (Some(host), ..) => Some(host.clone()),
        (None, ..) => peer.and_then(|peer| peer.local.to_string().try_into().ok()),
    };
    host.ok_or_else(|| Refusal::new(Code::InvalidRequest, "send the header Host once"))
}
