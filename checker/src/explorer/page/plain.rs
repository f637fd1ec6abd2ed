//! Pages that show no world: search results and errors.

use super::super::html::Html;
use super::super::position::{PathPosition, choices};
use super::super::session::WebSession;
use super::{document, example, find, head, path, rules, world};
use selvedge_engine::__private::interactive::SearchResult;
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::__private::state_graph::Action;
use selvedge_engine::__private::support::numbers::plural;
use selvedge_report::report::phrases::describe_start;
use selvedge_report::report::{Report, RuleReport, Wording};
use selvedge_spec::Diagnostic;
use selvedge_spec::ir::Rule;

/// The page of a search without a condition.
pub(in super::super) fn search_help(session: &WebSession, from: &[Action]) -> Html {
    let mut body = Html::default();
    body.raw("<p>A search takes a condition in the syntax of rules, and shows the nearest world in ");
    body.raw("which it holds. For example:</p><pre>").text(&example(session)).raw("</pre>").add(&back(session, from));
    titled(session, "Search", from, "", &body)
}

/// The subject of a search.
#[derive(Clone, Copy)]
pub(in super::super) enum SearchTarget<'a> {
    /// The text of the search field.
    Condition(&'a str),
    Hazard(&'a Rule),
}

/// The page of a search result: the world that was found, if there is one.
pub(in super::super) fn found(
    session: &WebSession,
    from: &[Action],
    target: SearchTarget<'_>,
    found: &SearchResult,
) -> Html {
    let mut body = Html::default();
    let condition = match target {
        SearchTarget::Hazard(rule) => {
            body.raw("<p>Hazard <code>").text(&rule.name.text).raw("</code>: ").prose(&rule.docs).raw("</p>");
            ""
        }
        SearchTarget::Condition(condition) => {
            body.raw("<p><code>").text(condition).raw("</code></p>");
            condition
        }
    };

    let looked_at = plural(found.looked_at, "world");
    let title = match &found.path {
        Some(path) => {
            body.raw("<p><strong>Found after ").text(&plural(path.len() - choices(path), "step"));
            body.raw(".</strong> Searched, nearest first: ").text(&looked_at).raw(".</p>");
            "Found"
        }
        None if found.is_complete => {
            body.raw("<p>None within the bound: it holds in none of its ").text(&looked_at).raw(".</p>");
            "None within the bound"
        }
        None => {
            body.raw("<p class=\"warn\">Not found, but the search stopped after ").text(&looked_at);
            body.raw(": there are more, and it may hold in one of them.</p>");
            "Not found so far"
        }
    };

    if let Some((count, why)) = &found.unevaluable {
        body.raw("<p class=\"warn\">In ").text(&plural(*count, "world"));
        body.raw(" it cannot be evaluated: ").text(why).raw(".</p>");
    }
    if found.unread > 0 {
        body.raw("<p class=\"warn\">In ").text(&plural(found.unread, "world")).raw(" the rows cannot be read.</p>");
    }

    if let Some(position) = found.path.clone().and_then(|path| session.position(path).ok()) {
        let mut notice = Html::default();
        notice.raw("<div class=\"banner\" id=\"found\">").add(&body).raw("</div>");
        return world(session, &position, condition, &notice);
    }

    body.add(&back(session, from));
    titled(session, title, from, condition, &body)
}

/// The page at the end of the path that the check has found for a rule or a hazard.
pub(in super::super) fn reported(session: &WebSession, rule: &RuleReport, position: &PathPosition) -> Html {
    let mut notice = Html::default();
    let steps = rule.path.as_deref().map_or(0, <[_]>::len);
    if let Some(start) = rule.loop_from {
        // No single world violates such a rule, so the page would not show it.
        notice.raw("<div class=\"banner violation\"><p><strong class=\"bad\">✗ This run violates <code>");
        notice.text(&rule.name).raw("</code></strong> if ");
        if start == steps {
            notice.raw("nothing changes any more");
        } else {
            notice.raw("it repeats the last ").text(&plural(steps - start, "step")).raw(" of its path forever");
        }
        notice.raw(". ").prose(&rule.says).add(&rules::claim(session, &rule.name)).raw("</p></div>");
    } else if rule.kind == Kind::Hazard {
        notice.raw("<div class=\"banner\" id=\"found\"><p>Hazard <code>").text(&rule.name).raw("</code>: ");
        notice.prose(&rule.says).raw("</p><p><strong>Found after ").text(&plural(steps, "step"));
        notice.raw(".</strong></p></div>");
    }
    world(session, position, "", &notice)
}

/// The page of a counterexample that the session cannot follow step by step.
pub(in super::super) fn counterexample(session: &WebSession, report: &Report, rule: &RuleReport) -> Html {
    let steps = rule.path.as_deref().unwrap_or_default();
    let wording = Wording::new(report, steps);
    let steps: Vec<_> = steps.iter().map(|step| wording.for_page(step)).collect();
    let title = format!("A path that violates {}", rule.name);

    let mut body = Html::default();
    body.raw("<div class=\"banner violation\"><p>").prose(&rule.says).add(&rules::claim(session, &rule.name));
    body.raw("</p></div><p>The explorer cannot take these steps within its bound, so they are only shown.</p>");
    if !rule.start.is_empty() {
        body.raw("<p>").prose(&describe_start(&rule.start)).raw("</p>");
    }
    body.raw("<div id=\"path\">").add(&path::fixed(&steps, &title)).raw("</div>");
    for sentence in rule.closing_sentences() {
        body.raw("<p>").prose(&sentence).raw("</p>");
    }
    body.add(&back(session, &[]));
    titled(session, &title, &[], "", &body)
}

/// The page in place of all others while the file cannot be explored.
pub(in super::super) fn error(message: &str) -> Html {
    let mut page = head("The file has an error", message);
    page.raw("<header><p class=\"brand\">Selvedge explorer</p></header><main><section><h1>The file has an error</h1>");
    page.raw("<pre class=\"diagnostic\">").text(message.trim_end()).raw("</pre>");
    page.raw("<p>The explorer goes on when the file is saved without it.</p></section></main></body></html>\n");
    page
}

/// The page of a search with an invalid condition.
pub(in super::super) fn wrong_condition(
    session: &WebSession,
    from: &[Action],
    condition: &str,
    problems: &[Diagnostic],
) -> Html {
    let mut body = Html::default();
    body.raw("<pre>").text(condition).raw("</pre>");
    for problem in problems {
        // The condition is parsed as a rule, to which the search has added the semicolon.
        let message = problem.message.replace("expected `;`", "expected the end").replace("found `;`", "found the end");
        body.raw("<p class=\"bad\">").prose(&message).raw("</p>");
        if let Some(help) = &problem.help {
            body.raw("<p>").prose(help).raw("</p>");
        }
    }
    body.raw("<p class=\"faint\">A condition looks like this:</p><pre>").text(&example(session)).raw("</pre>");
    body.add(&back(session, from));
    titled(session, "Invalid condition", from, condition, &body)
}

/// The page of a link to a path of another declaration or bound. `steps` has the steps of the link, joined by dots.
pub(in super::super) fn stale(session: &WebSession, steps: &str) -> Html {
    let count = steps.split('.').count();
    let mut body = Html::default();
    body.raw("<p>The file has changed, or the link was made for another declaration or bound. It names a path of ");
    body.text(&plural(count, "step")).raw(". Its command numbers may have another meaning now.</p>");
    body.raw("<p>Explored here: <code>").text(&session.declaration.path).raw("</code>, bound <code>");
    body.text(&session.bound).raw("</code>.</p>").add(&back(session, &[]));
    titled(session, "This link is out of date", &[], "", &body)
}

/// The page of an invalid link.
pub(in super::super) fn no_path(session: &WebSession, why: &str) -> Html {
    let mut body = Html::default();
    body.raw("<p>").text(why).raw("</p>").add(&back(session, &[]));
    titled(session, "Invalid link", &[], "", &body)
}

/// The page of an unknown address.
pub(in super::super) fn nowhere(session: &WebSession) -> Html {
    let mut body = Html::default();
    body.raw("<p>The explorer has no such page.</p>").add(&back(session, &[]));
    titled(session, "Page not found", &[], "", &body)
}

fn back(session: &WebSession, from: &[Action]) -> Html {
    let mut back = Html::default();
    back.raw("<nav class=\"ways\" aria-label=\"Navigation\"><a class=\"back\" href=\"")
        .text(&session.link(from))
        .raw("\">");
    back.raw(if from.is_empty() { "To the initial world" } else { "Back to the world" }).raw("</a></nav>");
    back
}

/// A page with a heading. Its search form holds the world at the end of `from`, and the condition `sought`.
fn titled(session: &WebSession, title: &str, from: &[Action], sought: &str, body: &Html) -> Html {
    let mut main = Html::default();
    main.raw("<main class=\"plain\"><section id=\"commands\"><h1>").text(title).raw("</h1>").add(body);
    main.raw("</section>").add(&find::section(session)).raw("</main>");
    document(session, title, from, sought, &main)
}

#[cfg(test)]
mod tests {
    use super::*;
    use selvedge_engine::__private::interactive::start_interpreted_session;
    use selvedge_engine::declaration::Declaration;

    #[test]
    fn a_search_that_stopped_or_could_not_read_is_no_proof() {
        let declaration = Declaration::parse("loom_agent.rs", selvedge_model::loom_agent::SOURCE, false)
            .unwrap_or_else(|_| panic!("sound"));
        let session = WebSession::new(declaration, None, |input| Ok(start_interpreted_session(input)));
        let session = session.unwrap_or_else(|refused| panic!("{}", refused.message));
        let page = |it: &SearchResult| {
            String::from_utf8(found(&session, &[], SearchTarget::Condition("true"), it).into_bytes()).unwrap()
        };

        let complete = SearchResult { path: None, looked_at: 7, is_complete: true, unevaluable: None, unread: 0 };
        let proof = page(&complete);
        assert!(proof.contains("it holds in none of its 7 worlds.") && !proof.contains("class=\"warn\""), "{proof}");

        let unevaluable = Some((1, "a sum overflows".to_owned()));
        let stopped = page(&SearchResult { is_complete: false, unread: 2, unevaluable, ..complete });
        for words in [
            "Not found, but the search stopped after 7 worlds",
            "In 1 world it cannot be evaluated: a sum overflows.",
            "In 2 worlds the rows cannot be read.",
        ] {
            assert!(stopped.contains(words), "{words:?} is not in {stopped}");
        }
        assert!(!stopped.contains("None within the bound"), "{stopped}");
    }
}
