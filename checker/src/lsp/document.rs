//! An open document: its declarations, diagnostics and names, with the positions that editors use.
//!
//! A `.life` file has one declaration, and a Rust file one for each `lifecycle!`. Each is analysed by itself, so a
//! `SpanId` has a meaning only together with its `Analysis`. The `Range` that is made of both holds for the document.

use super::definitions::{Definition, definitions};
use super::protocol::{Diagnostic, ERROR, Location, Position, Range, RelatedInformation};
use super::text::IndexedText;
use selvedge_spec::ir::{Outcome, SpanId, ValueExpr};
use selvedge_spec::source::{self, LexError};
use selvedge_spec::{Analysis, examine};
use std::collections::{BTreeMap, BTreeSet};

/// An open document after analysis.
pub(super) struct Document {
    pub(super) text: IndexedText,
    pub(super) is_rust: bool,
    /// An error in the tokens of the text, such as an unclosed quote. There are no declarations then.
    lex_error: Option<LexError>,
    declarations: Vec<AnalysedDeclaration>,
}

/// One declaration of a document.
struct AnalysedDeclaration {
    analysis: Analysis,
    definitions: BTreeMap<SpanId, Definition>,
}

impl AnalysedDeclaration {
    fn new(analysis: Analysis) -> Self {
        let definitions = match &analysis.system {
            Some(system) => definitions(system, &analysis.uses),
            None => BTreeMap::new(),
        };
        Self { analysis, definitions }
    }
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

        let declarations = found.into_iter().map(|tokens| AnalysedDeclaration::new(examine(tokens, is_rust))).collect();
        Self { text: IndexedText::new(text), is_rust, lex_error, declarations }
    }

    /// The analysis of each declaration.
    pub(super) fn analyses(&self) -> impl Iterator<Item = &Analysis> {
        self.declarations.iter().map(|declaration| &declaration.analysis)
    }

    /// The problems of all declarations, each with its analysis.
    pub(super) fn problems(&self) -> impl Iterator<Item = (&Analysis, &selvedge_spec::Diagnostic)> {
        self.declarations.iter().flat_map(|declaration| {
            declaration.analysis.diagnostics.iter().map(|problem| (&declaration.analysis, problem))
        })
    }

    /// The value expressions in the outcomes of all commands.
    pub(super) fn sources(&self) -> impl Iterator<Item = &ValueExpr> {
        let systems = self.declarations.iter().filter_map(|declaration| declaration.analysis.system.as_ref());
        systems.flat_map(|system| &system.commands).flat_map(|command| &command.outcomes).flat_map(Outcome::sources)
    }

    /// The diagnostics of all declarations.
    pub(super) fn diagnostics<'a>(&self, uri: &'a str) -> Vec<Diagnostic<'a>> {
        let mut all = Vec::new();
        if let Some(error) = &self.lex_error {
            let start = self.text.position_of(error.offset);
            let end = Position { character: start.character + 1, ..start };
            all.push(diagnostic(ERROR, Range { start, end }, error.message.clone()));
        }

        all.extend(self.problems().map(|(analysis, problem)| self.published(analysis, problem, uri)));
        all
    }

    /// A problem of a declaration, as an editor gets it.
    pub(super) fn published<'a>(
        &self,
        analysis: &Analysis,
        problem: &selvedge_spec::Diagnostic,
        uri: &'a str,
    ) -> Diagnostic<'a> {
        let help = problem.help.as_ref().map_or(String::new(), |help| format!("\nhelp: {help}"));
        let related = problem.related.as_ref().map(|(at, label)| RelatedInformation {
            location: Location { uri, range: self.range(analysis, *at) },
            message: label.clone(),
        });
        Diagnostic {
            code: Some(problem.code.name()),
            related_information: Vec::from_iter(related),
            ..diagnostic(ERROR, self.range(analysis, problem.at), format!("{}{help}", problem.message))
        }
    }

    /// The message of the first error. The diagnostics of an analysis are its problems, in the form that programs get.
    pub(super) fn first_error(&self) -> Option<&str> {
        let lexed = self.lex_error.as_ref().map(|error| error.message.as_str());
        let mut found = self.declarations.iter().flat_map(|declaration| &declaration.analysis.diagnostics);
        lexed.or_else(|| found.next().map(|problem| problem.message.as_str()))
    }

    /// Every name that is declared or refers to something declared.
    pub(super) fn names(&self) -> Vec<NameOccurrence<'_>> {
        self.declarations.iter().flat_map(|declaration| self.names_of(declaration)).collect()
    }

    /// The names of a declaration: first those that declare an item, and so refer to themselves, then the uses.
    fn names_of<'d>(&self, declaration: &'d AnalysedDeclaration) -> Vec<NameOccurrence<'d>> {
        let AnalysedDeclaration { analysis, definitions, .. } = declaration;
        let target_at =
            |at: SpanId| Some(NameTarget { range: self.range(analysis, at), definition: definitions.get(&at)? });
        let occurrence = |at: SpanId, targets: BTreeSet<SpanId>| NameOccurrence {
            range: self.range(analysis, at),
            targets: targets.into_iter().filter_map(target_at).collect(),
        };

        let mut targets_of_uses: BTreeMap<SpanId, BTreeSet<SpanId>> = BTreeMap::new();
        for (used_at, declared_at) in &analysis.uses.declared {
            targets_of_uses.entry(*used_at).or_default().insert(*declared_at);
        }

        let declaring = definitions.keys().map(|at| occurrence(*at, BTreeSet::from([*at])));
        let using = targets_of_uses.into_iter().map(|(at, targets)| occurrence(at, targets));
        declaring.chain(using).collect()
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
        for analysis in self.analyses() {
            for (unknown_name, valid_names) in &analysis.uses.candidates {
                if self.range(analysis, *unknown_name).start == start {
                    return valid_names.clone();
                }
            }
        }
        Vec::new()
    }

    pub(super) fn range(&self, analysis: &Analysis, at: SpanId) -> Range {
        let (start, end) = analysis.spans.range(at);
        Range { start: self.text.editor_position(start), end: self.text.editor_position(end) }
    }
}

fn diagnostic(severity: u8, range: Range, message: String) -> Diagnostic<'static> {
    Diagnostic { range, severity, code: None, source: "selvedge", message, related_information: Vec::new() }
}
