//! The pages of the explorer. Each is a complete HTML document that works without scripts.

mod bound;
mod checks;
mod commands;
mod find;
mod overview;
mod path;
mod plain;
mod rows;
mod rules;

pub(super) use checks::{error_status, status};
pub(super) use plain::{
    SearchTarget, counterexample, error, found, no_path, nowhere, reported, search_help, stale, wrong_condition,
};

use super::html::Html;
use super::position::{PathPosition, choices};
use super::session::WebSession;
use selvedge_engine::__private::state_graph::Action;
use selvedge_engine::__private::support::numbers::plural;

/// The page of a world. After a search, it has the condition and a notice.
pub(super) fn world(session: &WebSession, position: &PathPosition, sought: &str, notice: &Html) -> Html {
    let steps = position.path.len() - choices(&position.path);
    let title = if steps == 0 { "Initial world".to_owned() } else { format!("After {}", plural(steps, "step")) };
    let mut main = Html::default();
    main.raw("<main class=\"world\">");
    main.add(&overview::section(session, position, &title, notice));
    main.add(&path::sequence(position));
    main.add(&rows::section(session, position));
    main.add(&commands::section(session, position));
    main.add(&path::section(session, position));
    main.add(&rules::section(session, position));
    main.add(&find::section(session)).raw("</main>");
    document(session, &title, &position.path, sought, &main)
}

/// A page around its main part. The search form contains the current world and the last condition.
fn document(session: &WebSession, title: &str, path: &[Action], sought: &str, main: &Html) -> Html {
    let mut page = head(&format!("{title} · {}", session.system().name), &session.declaration.text);
    page.raw("<header><a class=\"skip\" href=\"#commands\">To the commands</a>");
    page.raw("<div><p class=\"brand\">Selvedge explorer</p>");
    page.raw("<p><span class=\"name\">").text(&session.system().name.text).raw("</span> ");
    let bound = if session.is_bound_derived { "derived bound".to_owned() } else { format!("bound {}", session.bound) };
    page.raw("<span class=\"faint\">").text(&bound).raw("</span></p></div>");
    page.add(&search_form(session, path, sought)).raw("</header>");
    page.add(main);
    page.raw("<footer><p>Explored: ").text(session.exploration.describe()).raw(". Declared in <code>");
    page.text(&session.declaration.path).raw("</code>.</p>").add(&keys()).raw("</footer></body></html>\n");
    page
}

/// A page up to the start of its body. It loads again when the `source` from which it was made has changed.
fn head(title: &str, source: &str) -> Html {
    let mut page = Html::default();
    page.raw("<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\"><title>").text(title);
    page.raw(" · Selvedge</title><meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">");
    page.raw("<link rel=\"icon\" href=\"/icon.svg\"><link rel=\"stylesheet\" href=\"/theme.css\">");
    page.raw("<link rel=\"stylesheet\" href=\"/style.css\">");
    page.raw("<script src=\"/keys.js\" defer></script><script src=\"/follow.js\" defer></script></head>");
    page.raw("<body data-revision=\"").text(&checks::revision(source)).raw("\">");
    page
}

fn search_form(session: &WebSession, path: &[Action], sought: &str) -> Html {
    let mut form = Html::default();
    form.raw("<form action=\"/search\" role=\"search\"><input type=\"hidden\" name=\"at\" value=\"");
    form.text(session.link(path).trim_start_matches("/w/"));
    form.raw(
        "\"><input type=\"search\" id=\"q\" name=\"q\" maxlength=\"2000\" spellcheck=\"false\" autocomplete=\"off\" ",
    );
    form.raw("aria-label=\"Condition of the world to find\" placeholder=\"").text(&example(session)).raw("\" value=\"");
    form.text(sought).raw("\"><button>Find</button></form>");
    form
}

/// An example condition for this system.
fn example(session: &WebSession) -> String {
    session.system().entities.first().map_or_else(String::new, |entity| {
        let state = entity.states.last().map_or("", |state| state.name.as_str());
        format!("some a in {}: a in {state}", entity.name)
    })
}

fn keys() -> Html {
    let mut keys = Html::default();
    keys.raw("<details id=\"keys\"><summary>Keys</summary><dl>");
    keys.raw("<dt><kbd>j</kbd> <kbd>k</kbd></dt><dd>next and previous command or step</dd>");
    keys.raw("<dt><kbd>m</kbd></dt><dd>next move in the drawing</dd>");
    keys.raw("<dt><kbd>Enter</kbd></dt><dd>open a group, take a step</dd>");
    keys.raw("<dt><kbd>b</kbd> <kbd>g</kbd></dt><dd>back one step, to the initial world</dd>");
    keys.raw("<dt><kbd>/</kbd></dt><dd>search by a condition</dd>");
    keys.raw("<dt><kbd>?</kbd></dt><dd>this list</dd></dl></details>");
    keys
}
