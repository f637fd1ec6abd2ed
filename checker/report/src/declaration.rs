//! A declaration with the text it was read from.

mod decoding;
pub(crate) mod derived;
mod narrow;
pub(crate) mod proof_file;
pub(crate) mod refusal;
mod statement;

pub use decoding::{NotText, decode_text};
pub use derived::{with_bound, with_rules, with_system, without_text};
use narrow::NarrowReading;
pub use narrow::on_32_bits;
pub use proof_file::{lemma_parser, proof_path, proof_text, with_proof_bytes, with_proof_file, with_proof_text};
pub use refusal::{DeclarationError, RefusedDeclaration, examine_text};
use selvedge_spec::Spans;

use crate::verdict::Exit;
use selvedge_spec::export::Unexportable;
use selvedge_spec::ir::LoweredSystem;
use selvedge_spec::ir::{Bound, SpanId, System};
use selvedge_spec::spelling::nearest;
use selvedge_spec::{Analysis, examine, examine_without_lints, render, source};
use std::path::Path;
use std::sync::Arc;

/// A valid declaration and its text.
#[derive(Clone, Debug)]
pub struct Declaration {
    /// The checked declaration, as written.
    pub system: Arc<System>,
    /// The form of it that a check explores.
    #[doc(hidden)]
    pub lowered: Arc<LoweredSystem>,
    /// The file name of the text, as messages and reports print it.
    pub path: String,
    /// The text.
    pub text: Arc<str>,
    /// The line and column of each source position to which the system refers. A [`SpanId`] is an index of this list.
    positions: Arc<[(usize, usize)]>,
    /// The text of the proof file, which is empty if there is no such file; or the reason why it cannot be read.
    proof_text: Result<Arc<str>, String>,
    /// Its reading where a `usize` has 32 bits, if that needs a check of its own.
    narrow: Option<Arc<NarrowReading>>,
}

/// The effect of lints on reading a declaration.
#[derive(Clone, Copy, Debug)]
pub enum Lints {
    /// They refuse it, as errors do.
    Refuse,
    /// Only errors refuse it. This is for an old version, which nobody can edit for the lints of a later release.
    Ignore,
}

/// The widest line in which a diagnostic shows source text.
pub const WIDTH: usize = 140;

/// The error of a command: a message for stderr and an exit code.
#[derive(Debug)]
pub struct CommandError {
    /// The message for stderr.
    pub message: String,
    /// The exit code.
    pub exit: Exit,
}

impl CommandError {
    /// An error in the command line, or in reading or writing a file.
    #[must_use]
    pub fn usage(message: impl Into<String>) -> Self {
        Self { message: format!("error: {}", message.into()), exit: Exit::Usage }
    }
}

impl From<Unexportable> for CommandError {
    fn from(error: Unexportable) -> Self {
        Self::usage(error.to_string())
    }
}

impl Declaration {
    /// Reads the declaration in a `.life` file or in the `lifecycle!` of a Rust file.
    ///
    /// # Errors
    /// If the file cannot be read, contains no declaration, or contains an invalid one.
    pub fn read(path: &str, colour: bool) -> Result<Self, CommandError> {
        Ok(Self::examine(path, colour, Lints::Refuse)?)
    }

    /// Like [`Declaration::read`], with the errors as data too. A Rust file whose only declaration is
    /// `lifecycle!(file = "...")` stands for that file.
    ///
    /// # Errors
    /// As [`Declaration::read`].
    pub fn examine(path: &str, colour: bool, lints: Lints) -> Result<Self, RefusedDeclaration> {
        let text = read_text(path)?;
        let declaration = match included_file(path, &text) {
            Some(included) => Self::analyse(&included, &read_text(&included)?, colour, lints)?,
            None => Self::analyse(path, &text, colour, lints)?,
        };

        let path = declaration.path.clone();
        Ok(proof_file::with_proof_file(declaration, Path::new(&path)))
    }

    /// Reads the declaration in a text. `path` names the text in messages; its extension `.rs` selects the `lifecycle!`
    /// of a Rust file.
    ///
    /// # Errors
    /// As [`Declaration::read`].
    pub fn parse(path: &str, text: &str, colour: bool) -> Result<Self, CommandError> {
        Ok(Self::analyse(path, text, colour, Lints::Refuse)?)
    }

    /// Like [`Declaration::parse`], with the errors as data too.
    ///
    /// # Errors
    /// As [`Declaration::read`].
    pub fn analyse(path: &str, text: &str, colour: bool, lints: Lints) -> Result<Self, RefusedDeclaration> {
        let is_rust = is_rust(path);
        let found = source::declarations(text, is_rust);
        let found = found.map_err(|error| RefusedDeclaration::of_tokens(path, text, &error, colour))?;
        let [tokens] = <[_; 1]>::try_from(found).map_err(|all| not_one_declaration(path, text, all.len()))?;

        // A `.life` file need not become Rust. If it does, the macro reports names that collide.
        let mut analysis = match lints {
            Lints::Refuse => examine(tokens, is_rust),
            Lints::Ignore => examine_without_lints(tokens, is_rust),
        };
        let narrow = analysis.narrow.take().and_then(|narrow| narrow.into_valid().ok());
        let of_system = |(system, spans): (System, Spans)| Self {
            lowered: Arc::new(system.clone().with_messages()),
            system: Arc::new(system),
            path: path.to_owned(),
            text: text.into(),
            positions: spans.positions().into(),
            proof_text: Ok("".into()),
            narrow: None,
        };
        let wide = analysis
            .into_valid()
            .map(of_system)
            .map_err(|invalid| RefusedDeclaration::of_analysis(path, text, &invalid, colour))?;
        Ok(Self {
            narrow: narrow.and_then(|narrow| NarrowReading::new(&wide, of_system(narrow))).map(Arc::new),
            ..wide
        })
    }

    /// The bound of this name, or the first declared one, with its index.
    ///
    /// # Errors
    /// If the declaration has no such bound, or none at all.
    pub fn bound(&self, name: Option<&str>) -> Result<(usize, &Bound), CommandError> {
        let bounds = &self.lowered.bounds;
        let path = &self.path;
        let Some(first) = bounds.first() else {
            let message = format!("`{path}` declares no bound, so there is nothing finite to check");
            return Err(CommandError::usage(format!("{message}: add `bound name {{ ... }}`")));
        };
        let Some(name) = name else { return Ok((0, first)) };
        bounds.iter().enumerate().find(|(_, bound)| bound.name.text == name).ok_or_else(|| {
            let names: Vec<&str> = bounds.iter().map(|bound| bound.name.as_str()).collect();
            let near =
                nearest(name, names.iter().copied()).map_or(String::new(), |near| format!(", did you mean `{near}`?"));
            CommandError::usage(format!("`{path}` has no bound `{name}`{near} (declared: {})", names.join(", ")))
        })
    }

    /// Refuses a declaration with time for a tool that has no clock.
    ///
    /// # Errors
    /// If a command, a view or a rule reads `now` or computes with instants.
    pub fn refuse_time(&self, tool: &str) -> Result<(), CommandError> {
        let Some(item) = self.system.item_with_time() else { return Ok(()) };
        let line = self.line(item.at).0;
        Err(CommandError::usage(format!("{}:{line}: `{item}` computes with time, which {tool} cannot do", self.path)))
    }

    /// The service alone, without outside items.
    #[must_use]
    pub fn service(&self) -> Self {
        let service = self.system.service().into_owned();
        let lowered = Arc::new(LoweredSystem::without_messages(service.clone()));
        Self { system: Arc::new(service), lowered, ..self.clone() }
    }

    /// The line at a span: its number, from 1, and its text.
    #[must_use]
    pub fn line(&self, at: SpanId) -> (usize, &str) {
        let line = self.positions.get(at.0 as usize).map_or(1, |(line, _)| *line);
        let text = self.text.lines().nth(line.saturating_sub(1)).unwrap_or_default();
        (line, text.trim())
    }
}

/// Refuses a file that has this number of declarations, which is not 1.
fn not_one_declaration(path: &str, text: &str, count: usize) -> RefusedDeclaration {
    let included = source::included_files(text).join("`, `");
    let problem = match count {
        0 if included.is_empty() => "contains no `lifecycle! { ... }`".to_owned(),
        0 => format!("includes its declarations from `{included}`: name one of these files"),
        _ => format!("contains {count} declarations: put each in a file of its own"),
    };
    RefusedDeclaration::unreadable(path, CommandError::usage(format!("`{path}` {problem}")))
}

fn is_rust(path: &str) -> bool {
    Path::new(path).extension().is_some_and(|ending| ending.eq_ignore_ascii_case("rs"))
}

fn read_text(path: &str) -> Result<String, RefusedDeclaration> {
    let bytes = std::fs::read(path).map_err(|error| format!("cannot read `{path}`: {error}"));
    let text = bytes.and_then(|bytes| decode_text(&bytes).map_err(|problem| format!("`{path}` {problem}")));
    text.map_err(|message| RefusedDeclaration::unreadable(path, CommandError::usage(message)))
}

/// Returns the path in `lifecycle!(file = "...")`, if that is the only declaration of a Rust file. The macro names the
/// file relative to its crate.
fn included_file(path: &str, text: &str) -> Option<String> {
    if !is_rust(path) {
        return None;
    }
    let [name] = &source::included_files(text)[..] else { return None };
    let has_no_inline_declaration = source::lifecycles(text).is_ok_and(|inline| inline.is_empty());
    if !has_no_inline_declaration {
        return None;
    }
    let folder = Path::new(path).parent()?;
    // The ancestors of a relative path end at the current folder, and the crate's root may lie above that.
    let absolute = std::path::absolute(path).ok()?;
    let mut folders = folder.ancestors().chain(absolute.ancestors());
    let root = folders.find(|folder| folder.join("Cargo.toml").is_file()).unwrap_or(folder);
    root.join(name).to_str().map(str::to_owned)
}

/// Renders all diagnostics, each with its source line, and their number at the end.
pub fn render_diagnostics(path: &str, text: &str, declared: &Analysis, colour: bool) -> String {
    let rendered = render(&declared.spans, &declared.diagnostics, text, path, colour, WIDTH);
    let count = declared.diagnostics.len();
    let noun = if count == 1 { "error" } else { "errors" };
    format!("{}\n\n{count} {noun} in `{path}`", rendered.trim_end())
}
