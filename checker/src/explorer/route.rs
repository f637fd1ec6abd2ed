//! Maps requests to pages.

use super::html::Html;
use super::links::LinkError;
use super::page::{self, SearchTarget};
use super::position::PathPosition;
use super::request::{PageRequest, Refusal, field};
use super::response::Response;
use super::session::WebSession;
use super::violations::violated;
use selvedge_engine::__private::state_graph::Action;
use selvedge_render::THEME;
use selvedge_report::report::Report;
use selvedge_spec::ir::RuleKind;
use selvedge_systems::replay::saved_from;
use std::sync::Arc;

/// The source of the pages.
pub(crate) enum Site {
    Session(Arc<WebSession>),
    /// The file cannot be explored at present, for this reason.
    Error(String),
}

/// Answers a request.
pub(super) fn route(site: &Site, request: &PageRequest) -> Response {
    match request.path.as_str() {
        "/theme.css" => return Response::asset("text/css; charset=utf-8", THEME),
        "/style.css" => return Response::asset("text/css; charset=utf-8", include_str!("assets/style.css")),
        "/keys.js" => return Response::asset("text/javascript; charset=utf-8", include_str!("assets/keys.js")),
        "/icon.svg" | "/favicon.ico" => return Response::asset("image/svg+xml", include_str!("assets/icon.svg")),
        "/follow.js" => return Response::asset("text/javascript; charset=utf-8", include_str!("assets/follow.js")),
        _ => {}
    }
    match site {
        Site::Session(session) => route_in_session(session, request),
        Site::Error(message) if request.path == "/status" => Response::page(200, page::error_status(message)),
        Site::Error(message) => Response::page(503, page::error(message)),
    }
}

fn route_in_session(session: &WebSession, request: &PageRequest) -> Response {
    match request.path.as_str() {
        "/" => return Response::redirect(session.link(&[])),
        "/status" => return Response::page(200, page::status(session)),
        "/search" => return search(session, &request.query),
        _ => {}
    }
    if let Some(link) = request.path.strip_prefix("/w/") {
        respond_at(session, link, |position| {
            let no_search_text = "";
            let no_notice = Html::default();
            Response::page(200, page::world(session, position, no_search_text, &no_notice))
        })
    } else if let Some(link) = request.path.strip_prefix("/saved/") {
        respond_at(session, link, |position| {
            let (start, steps) = position.start_and_steps(session.system());
            Response::file("path.json", saved_from(&session.declaration, &session.bound, &start, steps))
        })
    } else {
        Response::page(404, page::nowhere(session))
    }
}

/// Follows the steps that a link lists, and responds for the world at their end, or with the reason why there is none.
fn respond_at(session: &WebSession, link: &str, respond: impl FnOnce(&PathPosition) -> Response) -> Response {
    match session.parse_path(link).and_then(|path| session.position(path)) {
        Ok(position) => respond(&position),
        // Every declaration has an initial world.
        Err(LinkError::Stale(steps)) if steps.is_empty() => Response::redirect(session.link(&[])),
        Err(LinkError::Stale(steps)) => Response::page(410, page::stale(session, &steps)),
        Err(LinkError::NoPath(why)) => Response::page(404, page::no_path(session, &why)),
    }
}

/// Answers `/search`. The query names a violated `rule`, one that is violated `beyond` the bound, a `hazard`, or a condition `q`.
fn search(session: &WebSession, query: &str) -> Response {
    // The page of a search links back to the world in which it started. Without a valid `at`, that is the initial one.
    let from = field(query, "at").and_then(|link| session.parse_path(&link).ok()).unwrap_or_default();
    if let Some(name) = field(query, "rule") {
        // A session cannot take every path of its bound, such as one that is too long.
        return reported_page(session, &name).unwrap_or_else(|| path_page(session, session.report(), &name));
    }
    if let Some(name) = field(query, "beyond") {
        return path_page(session, session.plain_report(), &name);
    }
    if let Some(name) = field(query, "hazard") {
        return hazard_page(session, &from, &name)
            .unwrap_or_else(|| Response::page(404, page::no_path(session, "No hazard has this name.")));
    }
    let Some(condition) = field(query, "q").filter(|condition| !condition.trim().is_empty()) else {
        return Response::page(200, page::search_help(session, &from));
    };
    match session.search(&condition) {
        Ok(found) => Response::page(200, page::found(session, &from, SearchTarget::Condition(&condition), &found)),
        Err(problems) => Response::page(400, page::wrong_condition(session, &from, &condition, &problems)),
    }
}

/// The page at the end of the path that the check has found for a rule or a hazard, if it has one.
fn reported_page(session: &WebSession, name: &str) -> Option<Response> {
    let (rule, path) = session.reported_path(name)?;
    let position = session.position(path).ok()?;
    Some(Response::page(200, page::reported(session, rule, &position)))
}

/// The page that only shows the counterexample which a report has for a rule.
fn path_page(session: &WebSession, report: Option<&Report>, name: &str) -> Response {
    let page = |report| Some(page::counterexample(session, report, violated(report).find(|rule| rule.name == name)?));
    match report.and_then(page) {
        Some(page) => Response::page(200, page),
        None => Response::page(404, page::no_path(session, "The check has no path for this rule.")),
    }
}

/// The page with the result of a search for the hazard of this name, if there is such a hazard.
fn hazard_page(session: &WebSession, from: &[Action], name: &str) -> Option<Response> {
    let rules = &session.system().rules;
    let index = rules.iter().position(|rule| rule.kind == RuleKind::Hazard && rule.name.text == name)?;
    // The check is much faster than the session's own search, and has usually ended.
    if let Some(response) = reported_page(session, name) {
        return Some(response);
    }
    let found = session.exploration.nearest_example(index)?;
    Some(Response::page(200, page::found(session, from, SearchTarget::Hazard(&rules[index]), &found)))
}

/// The response to a request that is refused before routing.
pub(super) fn refusal_response(refusal: Refusal, port: u16) -> Response {
    let (status, text) = match refusal {
        Refusal::TooLong => (414, "The address is too long.".to_owned()),
        Refusal::Malformed => (400, "This is not a valid HTTP request.".to_owned()),
        Refusal::OtherHost => (421, format!("This server is 127.0.0.1:{port} or localhost:{port}, and no other host.")),
        Refusal::OtherOrigin => (403, "Requests from other origins are not allowed.".to_owned()),
        Refusal::OtherMethod => (405, "Only GET and HEAD are allowed.".to_owned()),
    };
    let response = Response::text(status, &text);
    if refusal == Refusal::OtherMethod { response.with("Allow", "GET, HEAD") } else { response }
}
