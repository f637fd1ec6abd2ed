//! A declaration with the text it was read from.

use crate::verdict::Exit;
use selvedge_spec::export::Unexportable;
use selvedge_spec::ir::{At, Bound, System};
use selvedge_spec::names::nearest;
use selvedge_spec::{Declared, render, render_lex_error, source};
use std::sync::Arc;

/// A valid declaration and its text.
#[derive(Clone, Debug)]
pub struct Declaration {
    /// The checked declaration, [with its messages](System::with_messages).
    pub system: Arc<System>,
    /// The file name of the text, as messages and reports print it.
    pub path: String,
    /// The text.
    pub text: Arc<str>,
    /// The line and column of each source position to which the system refers. An [`At`] is an index of this list.
    positions: Arc<[(usize, usize)]>,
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
        let bytes =
            std::fs::read(path).map_err(|error| CommandError::usage(format!("cannot read `{path}`: {error}")))?;
        let text = String::from_utf8(bytes).map_err(|error| {
            let at = error.utf8_error().valid_up_to();
            CommandError::usage(format!("`{path}` is not UTF-8 text: byte {at} is invalid"))
        })?;
        Self::parse(path, &text, colour)
    }

    /// Reads the declaration in a text. `path` names the text in messages; its extension `.rs` selects the `lifecycle!`
    /// of a Rust file.
    ///
    /// # Errors
    /// As [`Declaration::read`].
    pub fn parse(path: &str, text: &str, colour: bool) -> Result<Self, CommandError> {
        let is_rust = std::path::Path::new(path).extension().is_some_and(|ending| ending.eq_ignore_ascii_case("rs"));
        let invalid = |message: String| CommandError { message, exit: Exit::Invalid };
        let lexed = if is_rust { source::lifecycles(text) } else { source::tokens(text).map(|tokens| vec![tokens]) };
        let mut found = lexed
            .map_err(|error| invalid(render_lex_error(&error, text, path, colour, WIDTH).trim_end().to_owned()))?;
        if found.len() > 1 {
            return Err(CommandError::usage(format!(
                "`{path}` contains {} declarations: put each in a file of its own",
                found.len()
            )));
        }
        let Some(tokens) = found.pop() else {
            return Err(CommandError::usage(format!("`{path}` contains no `lifecycle! {{ ... }}`")));
        };
        // A `.life` file need not become Rust. If it does, the macro reports names that collide.
        let declared = if is_rust { selvedge_spec::declare(tokens) } else { selvedge_spec::declare_model(tokens) };
        match declared.sound() {
            Ok((system, spans)) => Ok(Self {
                system: Arc::new(system.with_messages()),
                path: path.to_owned(),
                text: text.into(),
                positions: spans.positions().into(),
            }),
            Err(declared) => Err(invalid(render_diagnostics(path, text, &declared, colour))),
        }
    }

    /// The bound of this name, or the first declared one, with its index.
    ///
    /// # Errors
    /// If the declaration has no such bound, or none at all.
    pub fn bound(&self, name: Option<&str>) -> Result<(usize, &Bound), CommandError> {
        let (bounds, path) = (&self.system.bounds, &self.path);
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

    /// Refuses a declaration with `outside`, `from` or `reads` for a tool that sends every command with every input.
    ///
    /// # Errors
    /// If a command has one of these.
    pub fn refuse_senders(&self, tool: &str) -> Result<(), CommandError> {
        let Some(command) = self.system.command_with_sender() else { return Ok(()) };
        let (name, line) = (&command.name, self.line(command.name.at).0);
        let what = match &command.from {
            Some(from) => format!("comes from the event `{}`", from.name),
            None if command.reads.is_empty() => "is outside the service".to_owned(),
            None => "reads inputs from its row".to_owned(),
        };
        Err(CommandError::usage(format!("{}:{line}: `{name}` {what}, which {tool} cannot follow", self.path)))
    }

    /// The service alone, without outside items.
    #[must_use]
    pub fn service(&self) -> Self {
        Self { system: Arc::new(self.system.service().into_owned()), ..self.clone() }
    }

    /// The line at a span: its number, from 1, and its text.
    #[must_use]
    pub fn line(&self, at: At) -> (usize, &str) {
        let line = self.positions.get(at.0 as usize).map_or(1, |(line, _)| *line);
        let text = self.text.lines().nth(line.saturating_sub(1)).unwrap_or_default();
        (line, text.trim())
    }

    /// Returns the text from a span to the end of its statement, on one line and without comments.
    pub(crate) fn statement(&self, at: At) -> String {
        let (line, column) = self.positions.get(at.0 as usize).copied().unwrap_or((1, 0));
        let start: usize = self.text.split_inclusive('\n').take(line.saturating_sub(1)).map(str::len).sum();
        let rest = &self.text[start..];
        let mut rest = &rest[rest.char_indices().nth(column).map_or(rest.len(), |(index, _)| index)..];
        let mut statement = String::new();
        let mut depth = 0_usize;
        while !rest.is_empty() {
            let (token, after) = rest.split_at(token_length(rest));
            match token {
                "{" => depth += 1,
                "}" if depth == 0 => break,
                "}" => depth -= 1,
                _ => {}
            }
            let is_comment = token.starts_with("//") || token.starts_with("/*");
            statement.push_str(if is_comment { " " } else { token });
            if token == ";" && depth == 0 {
                break;
            }
            rest = after;
        }
        statement.split_whitespace().collect::<Vec<_>>().join(" ")
    }
}

/// Returns the length of the comment or the string with which a text begins, or else of its first character.
fn token_length(text: &str) -> usize {
    let through = |from: usize, end: &str| text[from..].find(end).map_or(text.len(), |at| from + at + end.len());
    if text.starts_with("//") {
        return through(2, "\n");
    }
    if text.starts_with("/*") {
        return through(2, "*/");
    }
    if let Some(raw) = text.strip_prefix('r') {
        let hashes = &raw[..raw.len() - raw.trim_start_matches('#').len()];
        if raw[hashes.len()..].starts_with('"') {
            return through(hashes.len() + 2, &format!("\"{hashes}"));
        }
    }
    let Some(string) = text.strip_prefix('"') else { return text.chars().next().map_or(0, char::len_utf8) };
    let mut is_escaped = false;
    let end = string.find(|letter| {
        let ends = letter == '"' && !is_escaped;
        is_escaped = letter == '\\' && !is_escaped;
        ends
    });
    end.map_or(text.len(), |at| at + 2)
}

/// Renders all diagnostics, each with its source line, and their number at the end.
pub fn render_diagnostics(path: &str, text: &str, declared: &Declared, colour: bool) -> String {
    let problems = render(&declared.spans, &declared.diagnostics, text, path, colour, WIDTH);
    let count = declared.diagnostics.len();
    let noun = if count == 1 { "error" } else { "errors" };
    format!("{}\n\n{count} {noun} in `{path}`", problems.trim_end())
}
