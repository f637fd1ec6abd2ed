//! An open document: its declarations, diagnostics and names, with the positions that editors use.
//!
//! A `.life` file has one declaration, and a Rust file one for each `lifecycle!`. Each is analysed by itself, so a
//! `SpanId` has a meaning only together with its `Analysis`. The `Range` that is made of both holds for the document.
//!
//! `analysis.uses` is the record of names: `declared` pairs each use of a name with the place that declares it, and
//! `candidates` has the valid names at the place of each unknown one.

use super::definitions::{Definition, definitions};
use super::protocol::{Diagnostic, ERROR, Location, Position, Range, RelatedInformation, WARNING};
use selvedge_spec::Analysis;
use selvedge_spec::internal::{Examined, Problem, Warning, examine};
use selvedge_spec::ir::{Outcome, SpanId, ValueExpr};
use selvedge_spec::source::{self, LexError};
use std::collections::{BTreeMap, BTreeSet};

/// An open document after analysis.
pub(super) struct Document {
    pub(super) text: String,
    pub(super) is_rust: bool,
    /// An error in the tokens of the text, such as an unclosed quote. There are no declarations then.
    lex_error: Option<LexError>,
    declarations: Vec<AnalysedDeclaration>,
    /// The byte offset of each line.
    line_starts: Vec<usize>,
    /// True if each character is one unit of UTF-16, so that editors count columns as the language does.
    has_single_units: bool,
}

/// One declaration of a document.
struct AnalysedDeclaration {
    analysis: Analysis,
    problems: Vec<Problem>,
    warnings: Vec<Warning>,
    definitions: BTreeMap<SpanId, Definition>,
}

/// An occurrence of a name, with the items that it refers to.
pub(super) struct NameOccurrence<'d> {
    pub(super) range: Range,
    /// The items that it refers to. There are several if a field is set from the input of the same name.
    pub(super) targets: Vec<NameTarget<'d>>,
}

/// A declared item to which a name refers.
pub(super) struct NameTarget<'d> {
    /// The range of its name where it is declared. This identifies the item.
    pub(super) range: Range,
    pub(super) definition: &'d Definition,
}

impl NameOccurrence<'_> {
    /// Returns true if the name refers to something, and is at the position or directly before it.
    pub(super) fn is_at(&self, position: Position) -> bool {
        self.range.start <= position && position <= self.range.end && !self.targets.is_empty()
    }

    /// Returns true if the name refers to the item that is declared at this range.
    pub(super) fn refers_to(&self, item: Range) -> bool {
        self.targets.iter().any(|target| target.range == item)
    }
}

impl Document {
    pub(super) fn new(text: String, is_rust: bool) -> Self {
        let (found, lex_error) = match source::declarations(&text, is_rust) {
            Ok(found) => (found, None),
            // In a Rust file without a declaration, syntax errors are the compiler's business.
            Err(_) if is_rust && !text.contains("lifecycle!") => (Vec::new(), None),
            Err(error) => (Vec::new(), Some(error)),
        };
        let declarations = found.into_iter().map(|tokens| {
            let Examined { analysis, problems, warnings, .. } = examine(tokens, is_rust);
            let definitions =
                analysis.system.as_ref().map(|system| definitions(system, &analysis.uses)).unwrap_or_default();
            AnalysedDeclaration { analysis, problems, warnings, definitions }
        });
        let line_starts = std::iter::once(0).chain(text.match_indices('\n').map(|(end, _)| end + 1)).collect();
        let has_single_units = text.is_ascii() || text.chars().all(|letter| letter.len_utf16() == 1);
        Self { declarations: declarations.collect(), is_rust, lex_error, text, line_starts, has_single_units }
    }

    /// The analysis of each declaration.
    pub(super) fn analyses(&self) -> impl Iterator<Item = &Analysis> {
        self.declarations.iter().map(|declaration| &declaration.analysis)
    }

    /// The problems of all declarations, each with its analysis.
    pub(super) fn problems(&self) -> impl Iterator<Item = (&Analysis, &Problem)> {
        self.declarations
            .iter()
            .flat_map(|declaration| declaration.problems.iter().map(|problem| (&declaration.analysis, problem)))
    }

    /// The value expressions in the outcomes of all commands.
    pub(super) fn sources(&self) -> impl Iterator<Item = &ValueExpr> {
        let systems = self.declarations.iter().filter_map(|declaration| declaration.analysis.system.as_ref());
        systems.flat_map(|system| &system.commands).flat_map(|command| &command.outcomes).flat_map(Outcome::sources)
    }

    /// The diagnostics of all declarations.
    pub(super) fn diagnostics<'a>(&self, uri: &'a str) -> Vec<Diagnostic<'a>> {
        let lexed = self.lex_error.iter().map(|error| {
            let start = self.position_of(error.offset);
            error_diagnostic(
                Range { start, end: Position { character: start.character + 1, ..start } },
                error.message.clone(),
            )
        });
        let found = self.problems().map(|(analysis, problem)| self.published(analysis, problem, uri));
        let mut all: Vec<_> = lexed.chain(found).collect();
        for AnalysedDeclaration { analysis, warnings, .. } in &self.declarations {
            all.extend(warnings.iter().map(|Warning { at, message, help, .. }| Diagnostic {
                severity: WARNING,
                ..error_diagnostic(self.range(analysis, *at), format!("{message}\nhelp: {help}"))
            }));
        }
        all
    }

    /// A problem of a declaration, as an editor gets it.
    pub(super) fn published<'a>(&self, analysis: &Analysis, problem: &Problem, uri: &'a str) -> Diagnostic<'a> {
        let help = problem.help.as_ref().map_or(String::new(), |help| format!("\nhelp: {help}"));
        let related = problem.related.as_ref().map(|(at, label)| RelatedInformation {
            location: Location { uri, range: self.range(analysis, *at) },
            message: label.clone(),
        });
        Diagnostic {
            code: Some(problem.code.name()),
            related_information: Vec::from_iter(related),
            ..error_diagnostic(self.range(analysis, problem.at), format!("{}{help}", problem.message))
        }
    }

    /// The message of the first error.
    pub(super) fn first_error(&self) -> Option<&str> {
        let lexed = self.lex_error.as_ref().map(|error| error.message.as_str());
        let mut found = self.declarations.iter().flat_map(|declaration| &declaration.analysis.diagnostics);
        lexed.or_else(|| found.next().map(|problem| problem.message.as_str()))
    }

    /// Every name that is declared or refers to something declared.
    pub(super) fn names(&self) -> Vec<NameOccurrence<'_>> {
        self.declarations.iter().flat_map(|declaration| self.names_of(declaration)).collect()
    }

    fn names_of<'d>(&'d self, declaration: &'d AnalysedDeclaration) -> impl Iterator<Item = NameOccurrence<'d>> {
        let AnalysedDeclaration { analysis, definitions, .. } = declaration;
        // The name of a definition refers to itself.
        let defining = definitions.keys().map(|at| (*at, BTreeSet::from([*at])));
        let mut using: BTreeMap<SpanId, BTreeSet<SpanId>> = BTreeMap::new();
        for (at, target) in &analysis.uses.declared {
            using.entry(*at).or_default().insert(*target);
        }

        defining.chain(using).map(move |(at, targets)| {
            let targets = targets.iter().filter_map(|target| {
                Some(NameTarget { range: self.range(analysis, *target), definition: definitions.get(target)? })
            });
            NameOccurrence { range: self.range(analysis, at), targets: targets.collect() }
        })
    }

    /// The name at the position, or directly before it.
    pub(super) fn name_at(&self, position: Position) -> Option<NameOccurrence<'_>> {
        self.names().into_iter().find(|name| name.is_at(position))
    }

    /// The places that name the same items as the position, in the order of the text.
    pub(super) fn references(&self, position: Position, with_declaration: bool) -> Vec<Range> {
        let Some(name) = self.name_at(position) else { return Vec::new() };
        let shares_target =
            |other: &NameOccurrence<'_>| name.targets.iter().any(|target| other.refers_to(target.range));
        let mut places: Vec<Range> = self.names().into_iter().filter(shares_target).map(|other| other.range).collect();
        if !with_declaration {
            places.retain(|range| !name.refers_to(*range));
        }
        places.sort_by_key(|range| range.start);
        places.dedup();
        places
    }

    /// The valid names in place of an unknown name that starts here.
    pub(super) fn candidates(&self, start: Position) -> Vec<String> {
        let found = self.declarations.iter().find_map(|AnalysedDeclaration { analysis, .. }| {
            let mut unknown = analysis.uses.candidates.iter();
            unknown.find(|(at, _)| self.range(analysis, *at).start == start).map(|(_, names)| names.clone())
        });
        found.unwrap_or_default()
    }

    pub(super) fn range(&self, analysis: &Analysis, at: SpanId) -> Range {
        let (start, end) = analysis.spans.range(at);
        Range { start: self.editor_position(start), end: self.editor_position(end) }
    }

    /// Converts a position. Editors count lines from 0 and columns in UTF-16 units; the language counts lines from 1
    /// and columns in characters.
    fn editor_position(&self, (line, column): (usize, usize)) -> Position {
        let row = line.saturating_sub(1);
        if self.has_single_units {
            return position_at(row, column);
        }

        let (_, text) = self.line(row);
        position_at(row, text.chars().take(column).map(char::len_utf16).sum())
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
        position_at(row, self.text[self.line_starts[row]..offset].encode_utf16().count())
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

fn error_diagnostic(range: Range, message: String) -> Diagnostic<'static> {
    Diagnostic { range, severity: ERROR, code: None, source: "selvedge", message, related_information: Vec::new() }
}

fn position_at(line: usize, character: usize) -> Position {
    let small = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
    Position { line: small(line), character: small(character) }
}
