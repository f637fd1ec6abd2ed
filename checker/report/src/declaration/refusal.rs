//! The reasons why a file gives no declaration, for people and for programs.

use super::{CommandError, Declaration, WIDTH, render_diagnostics};
use crate::verdict::Exit;
use selvedge_spec::Analysis;
use selvedge_spec::source::LexError;
use selvedge_spec::{Code, render_lex_error};
use serde::Serialize;

/// The code of an error that concerns a whole file.
const UNREADABLE: &str = "unreadable";

/// One error of a declaration. Lines and columns count from 1, columns in characters. The end is exclusive.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct DeclarationError {
    /// The file.
    pub path: String,
    /// The line on which the error starts.
    pub line: usize,
    /// The column at which it starts.
    pub column: usize,
    /// The line on which it ends.
    pub end_line: usize,
    /// The column at which it ends.
    pub end_column: usize,
    /// The code that `selvedge explain` describes, or `unreadable` if the file cannot be read as one declaration.
    pub code: &'static str,
    /// A description of the error.
    pub message: String,
    /// The remedy.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub help: Option<String>,
}

impl DeclarationError {
    /// Creates an error without help. `start` and `end` are positions as `Spans::range` gives them: a line from 1,
    /// and a column from 0.
    fn new(path: &str, code: &'static str, start: (usize, usize), end: (usize, usize), message: &str) -> Self {
        let (line, column) = start;
        let (end_line, end_column) = end;
        Self {
            path: path.to_owned(),
            line: line.max(1),
            column: column + 1,
            end_line: end_line.max(1),
            end_column: end_column + 1,
            code,
            message: message.to_owned(),
            help: None,
        }
    }

    /// The exit code of a command that meets the error.
    #[must_use]
    pub fn exit(&self) -> Exit {
        if self.code == UNREADABLE { Exit::Usage } else { Exit::Invalid }
    }
}

/// A file that gives no valid declaration.
#[derive(Debug)]
pub struct RefusedDeclaration {
    /// The errors as text for people, with the exit code.
    pub error: CommandError,
    /// The errors one by one: at least one.
    pub errors: Vec<DeclarationError>,
}

impl RefusedDeclaration {
    /// A refusal of the whole file at this path.
    #[must_use]
    pub fn unreadable(path: &str, error: CommandError) -> Self {
        let message = error.message.trim_start_matches("error: ");
        Self { errors: vec![DeclarationError::new(path, UNREADABLE, (1, 0), (1, 0), message)], error }
    }

    pub(super) fn of_tokens(path: &str, text: &str, error: &LexError, colour: bool) -> Self {
        let before = &text[..text.floor_char_boundary(error.offset)];
        let line = before.matches('\n').count() + 1;
        let column = before.rsplit('\n').next().unwrap_or_default().chars().count();
        let only = DeclarationError::new(path, Code::Syntax.name(), (line, column), (line, column + 1), &error.message);
        let message = render_lex_error(error, text, path, colour, WIDTH).trim_end().to_owned();
        Self { error: CommandError { message, exit: Exit::Invalid }, errors: vec![only] }
    }

    pub(super) fn of_analysis(path: &str, text: &str, analysis: &Analysis, colour: bool) -> Self {
        let errors = analysis.diagnostics.iter().map(|problem| {
            let (start, end) = analysis.spans.range(problem.at);
            let error = DeclarationError::new(path, problem.code.name(), start, end, &problem.message);
            DeclarationError { help: problem.help.clone(), ..error }
        });
        let message = render_diagnostics(path, text, analysis, colour);
        Self { error: CommandError { message, exit: Exit::Invalid }, errors: errors.collect() }
    }
}

impl From<RefusedDeclaration> for CommandError {
    fn from(refused: RefusedDeclaration) -> Self {
        refused.error
    }
}

/// Like [`Declaration::parse`] with colours, and with the errors as data too.
///
/// # Errors
/// If the text contains no declaration, or an invalid one.
pub fn examine_text(path: &str, text: &str) -> Result<Declaration, RefusedDeclaration> {
    Declaration::analyse(path, text, true, super::Lints::Refuse)
}
