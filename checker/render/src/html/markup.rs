//! Helpers that escape text and build tables.

pub(super) use selvedge_spec::docgen::escape::xml as text;

use selvedge_report::report::code_spans;
use selvedge_report::verdict::Verdict;
use std::fmt::Write as _;

/// A text as `<code>`.
pub(super) fn code(content: &str) -> String {
    format!("<code>{}</code>", text(content))
}

/// A text in which backticks mark code.
pub(super) fn prose(content: &str) -> String {
    code_spans(content).into_iter().map(|(is_code, part)| if is_code { code(part) } else { text(part) }).collect()
}

/// Texts as `<code>`, separated by commas.
pub(super) fn codes<S: AsRef<str>>(contents: impl IntoIterator<Item = S>) -> String {
    contents.into_iter().map(|content| code(content.as_ref())).collect::<Vec<_>>().join(", ")
}

/// A verdict as a symbol and a word, such as `✓ holds`. Screen readers read only the word.
pub(super) fn verdict(verdict: Verdict) -> String {
    let word = verdict.word();
    format!("<span class=\"v v-{word}\"><span aria-hidden=\"true\">{}</span> {word}</span>", sign(verdict))
}

/// The symbol of a verdict.
pub(super) fn sign(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Holds => "✓",
        Verdict::Vacuous => "○",
        Verdict::Incomplete => "…",
        Verdict::Violated => "✕",
    }
}

/// A table whose first column names its rows. The content of its cells is markup.
pub(super) struct HtmlTable {
    caption: String,
    class: &'static str,
    head: Vec<String>,
    /// The markup of the rows so far.
    body: String,
}

/// The CSS class of tables that become lists on narrow screens: each cell appears on a line of its own, after its
/// column's name.
const STACKED: &str = "stacked";

impl HtmlTable {
    pub(super) fn new<S: Into<String>>(class: &'static str, caption: &str, head: impl IntoIterator<Item = S>) -> Self {
        Self { caption: text(caption), class, head: head.into_iter().map(Into::into).collect(), body: String::new() }
    }

    /// A heading across the table for the rows below it.
    pub(super) fn group(&mut self, name: &str) {
        let between = if self.body.is_empty() { "" } else { "</tbody>\n<tbody>\n" };
        let columns = self.head.len();
        let _ = writeln!(
            self.body,
            "{between}<tr class=\"group\"><th scope=\"rowgroup\" colspan=\"{columns}\"><span>{name}</span></th></tr>"
        );
    }

    /// A row: its name, and its cells, each with a class.
    pub(super) fn row<S: AsRef<str>>(&mut self, name: &str, cells: impl IntoIterator<Item = (&'static str, S)>) {
        let _ = write!(self.body, "<tr><th scope=\"row\">{name}</th>");
        for (index, (class, cell)) in cells.into_iter().enumerate() {
            let class = if class.is_empty() { String::new() } else { format!(" class=\"{class}\"") };
            let label = if self.class.contains(STACKED) { self.head.get(index + 1) } else { None };
            let label = label.map_or_else(String::new, |label| format!(" data-label=\"{label}\""));
            let _ = write!(self.body, "<td{class}{label}>{}</td>", cell.as_ref());
        }
        self.body.push_str("</tr>\n");
    }

    /// Closes the table and wraps it in a region that scrolls horizontally on narrow screens.
    pub(super) fn finish(self) -> String {
        let Self { caption, class, head, body } = self;
        let head: String = head.iter().map(|cell| head_cell(cell)).collect();
        format!(
            "<div class=\"wide\" role=\"group\" tabindex=\"0\" aria-label=\"{caption}\">\
             <table class=\"{class}\"><caption><span>{caption}</span></caption>\n\
             <thead><tr>{head}</tr></thead>\n<tbody>\n{body}</tbody>\n</table></div>\n"
        )
    }
}

fn head_cell(cell: &str) -> String {
    // The cell above the row names stays empty, because the caption describes the rows.
    if cell.is_empty() { "<td></td>".to_owned() } else { format!("<th scope=\"col\">{cell}</th>") }
}

/// A cell without a class.
pub(super) fn plain(content: impl Into<String>) -> (&'static str, String) {
    ("", content.into())
}

/// A cell with a number.
pub(super) fn number(content: impl Into<String>) -> (&'static str, String) {
    ("number", content.into())
}
