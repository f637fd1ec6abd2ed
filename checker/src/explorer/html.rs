//! Builds HTML: markup is written in the source, and everything else is escaped.

use selvedge_render::sequence_diagram;
use selvedge_report::report::{StepReport, code_spans};
use selvedge_spec::docgen::{Diagram, DiagramMarks, escape};

/// A piece of HTML.
#[derive(Clone, Debug, Default)]
pub(super) struct Html(String);

impl Html {
    /// Adds markup. It is static, so no text that was read at run time can become markup.
    pub(super) fn raw(&mut self, markup: &'static str) -> &mut Self {
        self.0.push_str(markup);
        self
    }

    /// Adds text, between tags or between the double quotes of an attribute.
    pub(super) fn text(&mut self, text: &str) -> &mut Self {
        let mut visible = String::new();
        for character in text.chars() {
            if character.is_control() && !matches!(character, '\n' | '\t') {
                visible.extend(character.escape_unicode());
            } else {
                visible.push(character);
            }
        }
        self.0.push_str(&escape::xml(&visible));
        self
    }

    /// Adds text in which backticks mark code.
    pub(super) fn prose(&mut self, text: &str) -> &mut Self {
        code_spans(text).into_iter().fold(self, |html, (is_code, part)| {
            if is_code { html.raw("<code>").text(part).raw("</code>") } else { html.text(part) }
        })
    }

    /// Adds a command, whose lines break between its arguments.
    pub(super) fn call(&mut self, text: &str) -> &mut Self {
        text.split_inclusive(", ").fold(self, |html, part| {
            let gap = if part.ends_with(' ') { " " } else { "" };
            html.raw("<span class=\"argument\">").text(part.trim_end()).raw("</span>").raw(gap)
        })
    }

    /// Adds a drawing, which escapes its own texts.
    pub(super) fn figure(&mut self, diagram: &Diagram, id: &str, marks: &DiagramMarks) -> &mut Self {
        self.0.push_str(&diagram.figure(id, marks));
        self
    }

    /// Adds the sequence diagram of a path, which escapes its own texts.
    pub(super) fn sequence(&mut self, path: &[StepReport], title: &str) -> &mut Self {
        self.0.push_str(&sequence_diagram(path, title));
        self
    }

    /// Adds a piece.
    pub(super) fn add(&mut self, piece: &Self) -> &mut Self {
        self.0.push_str(&piece.0);
        self
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn into_bytes(self) -> Vec<u8> {
        self.0.into_bytes()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escaped_text_cannot_become_markup() {
        let mut html = Html::default();
        html.raw("<p title=\"").text("\" onclick='x'><script>&\u{1b}").raw("\">");
        let text = String::from_utf8(html.into_bytes()).unwrap();
        assert_eq!(text, "<p title=\"&quot; onclick=&#39;x&#39;&gt;&lt;script&gt;&amp;\\u{1b}\">");
    }
}
