//! An open document: its declarations, diagnostics and names, with the positions that editors use.

use super::definitions::{Definition, definitions};
use super::protocol::{Diagnostic, ERROR, Location, Position, Range, RelatedInformation, WARNING};
use selvedge_spec::internal::{Examined, Problem, Warning, examine};
use selvedge_spec::ir::{Outcome, SpanId, ValueExpr};
use selvedge_spec::{Analysis, source};
use std::collections::{BTreeMap, BTreeSet};

/// An open document after analysis.
pub(super) struct Document {
    pub(super) text: String,
    pub(super) is_rust: bool,
    lex_error: Option<(usize, String)>,
    contexts: Vec<Context>,
    /// The byte offset of each line.
    line_starts: Vec<usize>,
    /// True if each character is one unit of UTF-16, so that editors count columns as the language does.
    has_single_units: bool,
}

/// One declaration of a document.
struct Context {
    declared: Analysis,
    problems: Vec<Problem>,
    warnings: Vec<Warning>,
    definitions: BTreeMap<SpanId, Definition>,
}

/// An occurrence of a name, with the items that it refers to.
pub(super) struct NameOccurrence<'d> {
    pub(super) range: Range,
    /// The referenced items. There are several if a field is set from the input of the same name.
    pub(super) declared: Vec<(Range, &'d Definition)>,
}

impl NameOccurrence<'_> {
    /// Returns true if the name refers to something, and is at the position or directly before it.
    pub(super) fn is_at(&self, position: Position) -> bool {
        self.range.start <= position && position <= self.range.end && !self.declared.is_empty()
    }
}

impl Document {
    pub(super) fn new(text: String, is_rust: bool) -> Self {
        let (found, lex_error) = match source::declarations(&text, is_rust) {
            Ok(found) => (found, None),
            // In a Rust file without a declaration, syntax errors are the compiler's business.
            Err(_) if is_rust && !text.contains("lifecycle!") => (Vec::new(), None),
            Err(error) => (Vec::new(), Some((error.offset, error.message))),
        };
        let contexts = found.into_iter().map(|tokens| {
            let Examined { analysis: declared, problems, warnings, .. } = examine(tokens, is_rust);
            let definitions =
                declared.system.as_ref().map(|system| definitions(system, &declared.uses)).unwrap_or_default();
            Context { declared, problems, warnings, definitions }
        });
        let line_starts = std::iter::once(0).chain(text.match_indices('\n').map(|(end, _)| end + 1)).collect();
        let has_single_units = text.is_ascii() || text.chars().all(|letter| letter.len_utf16() == 1);
        Self { contexts: contexts.collect(), is_rust, lex_error, text, line_starts, has_single_units }
    }

    /// The analysis of each declaration.
    pub(super) fn analyses(&self) -> impl Iterator<Item = &Analysis> {
        self.contexts.iter().map(|context| &context.declared)
    }

    /// The problems of all declarations, each with its analysis.
    pub(super) fn problems(&self) -> impl Iterator<Item = (&Analysis, &Problem)> {
        self.contexts.iter().flat_map(|context| context.problems.iter().map(|problem| (&context.declared, problem)))
    }

    /// The value expressions in the outcomes of all commands.
    pub(super) fn sources(&self) -> impl Iterator<Item = &ValueExpr> {
        let systems = self.contexts.iter().filter_map(|context| context.declared.system.as_ref());
        systems.flat_map(|system| &system.commands).flat_map(|command| &command.outcomes).flat_map(Outcome::sources)
    }

    /// The diagnostics of all declarations.
    pub(super) fn diagnostics<'a>(&self, uri: &'a str) -> Vec<Diagnostic<'a>> {
        let lexed = self.lex_error.iter().map(|(offset, message)| {
            let start = self.position_of(*offset);
            diagnostic(Range { start, end: Position { character: start.character + 1, ..start } }, message.clone())
        });
        let found = self.problems().map(|(declared, problem)| self.published(declared, problem, uri));
        let mut all: Vec<_> = lexed.chain(found).collect();
        for Context { declared, warnings, .. } in &self.contexts {
            all.extend(warnings.iter().map(|Warning { at, message, help, .. }| Diagnostic {
                severity: WARNING,
                ..diagnostic(self.range(declared, *at), format!("{message}\nhelp: {help}"))
            }));
        }
        all
    }

    /// A problem of a declaration, as an editor gets it.
    pub(super) fn published<'a>(&self, declared: &Analysis, problem: &Problem, uri: &'a str) -> Diagnostic<'a> {
        let help = problem.help.as_ref().map_or(String::new(), |help| format!("\nhelp: {help}"));
        let related = problem.related.as_ref().map(|(at, label)| RelatedInformation {
            location: Location { uri, range: self.range(declared, *at) },
            message: label.clone(),
        });
        Diagnostic {
            code: Some(problem.code.name()),
            related_information: Vec::from_iter(related),
            ..diagnostic(self.range(declared, problem.at), format!("{}{help}", problem.message))
        }
    }

    /// The message of the first error.
    pub(super) fn first_error(&self) -> Option<&str> {
        let lexed = self.lex_error.as_ref().map(|(_, message)| message.as_str());
        let mut found = self.contexts.iter().flat_map(|context| &context.declared.diagnostics);
        lexed.or_else(|| found.next().map(|problem| problem.message.as_str()))
    }

    /// Every name that is declared or refers to something declared.
    pub(super) fn names(&self) -> Vec<NameOccurrence<'_>> {
        self.contexts.iter().flat_map(|context| self.names_of(context)).collect()
    }

    fn names_of<'d>(&'d self, context: &'d Context) -> impl Iterator<Item = NameOccurrence<'d>> {
        let Context { declared, definitions, .. } = context;
        let itself = definitions.keys().map(|at| (*at, BTreeSet::from([*at])));
        let mut uses: BTreeMap<SpanId, BTreeSet<SpanId>> = BTreeMap::new();
        for (at, to) in &declared.uses.declared {
            uses.entry(*at).or_default().insert(*to);
        }
        itself.chain(uses).map(move |(at, to)| NameOccurrence {
            range: self.range(declared, at),
            declared: to.iter().filter_map(|at| Some((self.range(declared, *at), definitions.get(at)?))).collect(),
        })
    }

    /// The name at the position, or directly before it.
    pub(super) fn name_at(&self, position: Position) -> Option<NameOccurrence<'_>> {
        self.names().into_iter().find(|name| name.is_at(position))
    }

    /// The places that name the same items as the position, in the order of the text.
    pub(super) fn references(&self, position: Position, with_declaration: bool) -> Vec<Range> {
        let Some(name) = self.name_at(position) else { return Vec::new() };
        let is_target = |range: &Range| name.declared.iter().any(|(target, _)| target == range);

        let names = self.names().into_iter().filter(|other| other.declared.iter().any(|(range, _)| is_target(range)));
        let mut places: Vec<Range> =
            names.map(|other| other.range).filter(|range| with_declaration || !is_target(range)).collect();
        places.sort_by_key(|range| range.start);
        places.dedup();
        places
    }

    /// The valid names in place of an unknown name that starts here.
    pub(super) fn candidates(&self, start: Position) -> Vec<String> {
        let found = self.contexts.iter().find_map(|Context { declared, .. }| {
            let mut unknown = declared.uses.candidates.iter();
            unknown.find(|(at, _)| self.range(declared, *at).start == start).map(|(_, names)| names.clone())
        });
        found.unwrap_or_default()
    }

    pub(super) fn range(&self, declared: &Analysis, at: SpanId) -> Range {
        let (start, end) = declared.spans.range(at);
        Range { start: self.position(start), end: self.position(end) }
    }

    /// Converts a position. Editors count lines from 0 and columns in UTF-16 units; the language counts lines from 1
    /// and columns in characters.
    fn position(&self, (line, column): (usize, usize)) -> Position {
        let row = line.saturating_sub(1);
        if self.has_single_units {
            return place(row, column);
        }

        let before = self.line(row).1.chars().take(column);
        place(row, before.map(char::len_utf16).sum())
    }

    /// The offset and the text of a line, without its end. Behind the last line, that is the end of the text.
    fn line(&self, row: usize) -> (usize, &str) {
        let start_of = |row: usize| self.line_starts.get(row).copied().unwrap_or(self.text.len());
        let start = start_of(row);
        (start, self.text[start..start_of(row.saturating_add(1))].trim_end_matches(['\n', '\r']))
    }

    /// The position of a byte offset.
    pub(super) fn position_of(&self, offset: usize) -> Position {
        let offset = self.text.floor_char_boundary(offset);
        let row = self.line_starts.partition_point(|start| *start <= offset) - 1;
        place(row, self.text[self.line_starts[row]..offset].encode_utf16().count())
    }

    /// The byte offset of a position, or of the end of its line if the position is behind that.
    pub(super) fn offset(&self, position: Position) -> usize {
        let (start, line) = self.line(position.line as usize);
        let mut units = 0;
        for (index, letter) in line.char_indices() {
            units += letter.len_utf16();
            if units > position.character as usize {
                return start + index;
            }
        }
        start + line.len()
    }
}

fn diagnostic(range: Range, message: String) -> Diagnostic<'static> {
    Diagnostic { range, severity: ERROR, code: None, source: "selvedge", message, related_information: Vec::new() }
}

fn place(line: usize, character: usize) -> Position {
    let small = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
    Position { line: small(line), character: small(character) }
}
