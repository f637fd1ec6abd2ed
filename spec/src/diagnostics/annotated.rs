//! Diagnostics with annotated source lines, in the style of rustc.

use super::excerpt::Lines;
use crate::diagnostics::{Diagnostic, Spans};
use crate::source::{LexError, byte_range};
use annotate_snippets::{Annotation, AnnotationKind, Group, Level, Renderer, Snippet};
use std::ops::Range;

/// Renders diagnostics, separated by empty lines. Without diagnostics the result is empty.
///
/// `text` is the source text, `path` its name, and `width` the number of columns of the terminal.
#[must_use]
pub fn render(spans: &Spans, diagnostics: &[Diagnostic], text: &str, path: &str, colour: bool, width: usize) -> String {
    let (renderer, lines) = (renderer(colour, width), Lines::new(text));
    let draw = |problem: &Diagnostic| {
        let mark = Mark::new(&lines, &byte_range(spans, problem.at), None);
        let second_location = problem.related.as_ref();
        let related = second_location.map(|(at, label)| Mark::new(&lines, &byte_range(spans, *at), Some(label)));
        let title = Level::ERROR.primary_title(problem.message.as_str()).id(problem.code.name());
        let mut group = title.element(snippet(text, path, &mark, related.as_ref()));
        if let Some(help) = &problem.help {
            group = group.element(Level::HELP.message(help.as_str()));
        }
        drawn(&renderer, group)
    };
    diagnostics.iter().map(draw).collect::<Vec<_>>().join("\n")
}

/// Renders the error of a text that does not consist of tokens.
#[must_use]
pub fn render_lex_error(error: &LexError, text: &str, path: &str, colour: bool, width: usize) -> String {
    let mark = Mark::new(&Lines::new(text), &error.range(text), None);
    let title = Level::ERROR.primary_title(error.message.as_str()).id("syntax");
    drawn(&renderer(colour, width), title.element(snippet(text, path, &mark, None)))
}

fn renderer(colour: bool, width: usize) -> Renderer {
    let renderer = if colour { Renderer::styled() } else { Renderer::plain() };
    renderer.term_width(width)
}

fn drawn(renderer: &Renderer, group: Group<'_>) -> String {
    let mut drawn = renderer.render(&[group]);
    drawn.push('\n');
    drawn
}

/// An annotated range of the source text.
struct Mark<'a> {
    line: usize,
    /// The bytes of the lines that the range touches.
    lines: Range<usize>,
    range: Range<usize>,
    label: Option<&'a str>,
}

impl<'a> Mark<'a> {
    fn new(lines: &Lines<'_>, range: &Range<usize>, label: Option<&'a String>) -> Self {
        let excerpt = lines.excerpt(range);
        let lines = excerpt.start..excerpt.start + excerpt.source.len();
        let range = excerpt.start + excerpt.mark.start..excerpt.start + excerpt.mark.end;
        Self { line: excerpt.line, lines, range, label: label.map(String::as_str) }
    }
}

/// The source lines from the first annotation to the last. The renderer scans everything it gets, so it gets these
/// lines only.
fn snippet<'a>(
    text: &'a str,
    path: &'a str,
    mark: &Mark<'a>,
    related: Option<&Mark<'a>>,
) -> Snippet<'a, Annotation<'a>> {
    let first = related.map_or(mark, |related| if related.line < mark.line { related } else { mark });
    let end = related.map_or(mark.lines.end, |related| related.lines.end.max(mark.lines.end));
    let start = first.lines.start;
    let annotation = |kind: AnnotationKind, mark: &Mark<'a>| {
        kind.span(mark.range.start - start..mark.range.end - start).label(mark.label)
    };
    Snippet::source(&text[start..end])
        .line_start(first.line)
        .path(path)
        .annotation(annotation(AnnotationKind::Primary, mark))
        .annotations(related.map(|related| annotation(AnnotationKind::Context, related)))
}
