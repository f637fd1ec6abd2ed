//! The text of a proof file: the user's lemmas, and the invariants and paths that a check has written.
//!
//! The format is made of lines, so that a damaged one costs only its own entry.
//!
//! ```text
//! always covered: CONDITION;     a lemma of the user's, which may span lines
//! rank finishes: state, MEASURE; this entry and the following ones are written by a check
//! inferred: CONDITION;
//! path: to Pay.paid
//!     wait 5
//!     Pay {"id":1}
//! ```
//!
//! A stored file can also have lines such as `proved: NAME;`, which demand a proof. Every check does that anyway.

use crate::declaration::Declaration;
use selvedge_report::declaration::{proof_text, with_proof_text};

const HEADER: [&str; 2] = [
    "// Each check proves the entries of this file again. Add your own lemmas as `always name: condition;`.",
    "// `selvedge check --keep-proofs` rewrites the entries `rank`, `inferred` and `path`, and keeps all other lines.",
];

/// The beginning of the second line of the header, which earlier versions have written too.
const ANY_HEADER: &str = "// `selvedge check --keep-proofs` rewrites the entries";

/// The marks of a merge that a label can follow.
const MERGE_MARKS: [&str; 3] = ["<<<<<<<", "|||||||", ">>>>>>>"];

const EXPECTED_ENTRY: &str = "expected `always`, `never`, `rank`, `inferred:` or `path:`";

/// A piece of the file, with the number of its first line.
pub(super) type Numbered<T> = (usize, T);

#[derive(Default)]
pub(crate) struct ProofFile {
    /// The lemmas and the inferred invariants, each up to its `;`.
    pub(super) claims: Vec<Numbered<String>>,
    /// The text after `rank`.
    pub(super) ranks: Vec<Numbered<String>>,
    /// The steps of each path.
    pub(super) paths: Vec<Vec<Numbered<String>>>,
    pub(super) problems: Vec<Numbered<String>>,
    /// The entries that a check has written.
    pub(super) written: Vec<String>,
    /// All other lines, apart from the header and merge marks.
    own: Vec<String>,
}

/// The entry that the next line may continue.
#[derive(Clone, Copy, PartialEq)]
enum OpenEntry {
    None,
    Lemma,
    Path,
}

/// The role of a line in the file.
#[derive(Clone, Copy)]
enum Line<'t> {
    Header,
    MergeMark,
    /// It is empty, or has only a comment.
    Blank,
    LemmaStart,
    LemmaContinued,
    Inferred,
    Proved,
    /// It has the text after `rank`.
    Rank(&'t str),
    PathStart,
    PathStep,
    Unreadable,
}

impl<'t> Line<'t> {
    /// Classifies a line. `code` is its text without the comment.
    ///
    /// The order of the tests matters. The header is a comment, so it would pass as blank. A step can have a command
    /// that is called `never`. And a lemma that lacks its `;` must not swallow the entries that follow it.
    fn of(line: &str, code: &'t str, open: OpenEntry) -> Self {
        let word = code.split([' ', '\t', ':']).next().unwrap_or_default();
        let after_word = &code[word.len()..];
        // `rank` can also be a name within a lemma, or the command of a step.
        let is_rank = word == "rank" && open != OpenEntry::Lemma && code.contains(':') && !code.contains('{');

        if line.trim_end() == "=======" || MERGE_MARKS.iter().any(|mark| line.starts_with(mark)) {
            Self::MergeMark
        } else if HEADER.contains(&line.trim()) || line.trim().starts_with(ANY_HEADER) {
            Self::Header
        } else if code.is_empty() {
            Self::Blank
        } else if code.starts_with("inferred:") {
            Self::Inferred
        } else if code.starts_with("proved:") {
            Self::Proved
        } else if is_rank {
            Self::Rank(after_word)
        } else if code.starts_with("path:") {
            Self::PathStart
        } else if open == OpenEntry::Path && is_step(word, after_word.trim_start()) {
            Self::PathStep
        } else if matches!(word, "always" | "never") {
            Self::LemmaStart
        } else if open == OpenEntry::Lemma {
            Self::LemmaContinued
        } else {
            Self::Unreadable
        }
    }

    /// Returns the entry that is open after this line.
    fn leaves_open(self, code: &str, before: OpenEntry) -> OpenEntry {
        match self {
            Self::Header | Self::MergeMark | Self::Blank | Self::Unreadable => before,
            Self::LemmaStart | Self::LemmaContinued if code.ends_with(';') => OpenEntry::None,
            Self::LemmaStart | Self::LemmaContinued => OpenEntry::Lemma,
            Self::Inferred | Self::Proved | Self::Rank(_) => OpenEntry::None,
            Self::PathStart | Self::PathStep => OpenEntry::Path,
        }
    }
}

impl ProofFile {
    /// Returns the file of a declaration, which is empty if there is none, or the reason why it cannot be read.
    pub(crate) fn of(declaration: &Declaration) -> Result<Self, String> {
        proof_text(declaration).map(Self::parse)
    }

    fn parse(text: &str) -> Self {
        // If a carriage return alone did not end a line, the header would turn the whole file into a comment.
        let text = text.replace("\r\n", "\n").replace('\r', "\n");

        let mut file = Self::default();
        let mut open = OpenEntry::None;
        for (number, line) in (1..).zip(text.trim_start_matches('\u{feff}').lines()) {
            let code = without_comment(line).trim();
            let role = Line::of(line, code, open);
            file.read(role, number, code);
            file.remember(role, line, code);
            open = role.leaves_open(code, open);
        }
        file
    }

    /// Takes from a line what a check needs.
    fn read(&mut self, role: Line<'_>, number: usize, code: &str) {
        match role {
            Line::Header | Line::Blank | Line::Proved => {}
            Line::MergeMark => self.problems.push((number, "this is a mark of an unfinished merge".to_owned())),
            Line::Unreadable => self.problems.push((number, EXPECTED_ENTRY.to_owned())),
            Line::LemmaStart | Line::Inferred => self.claims.push((number, code.to_owned())),
            Line::LemmaContinued => self.claims.last_mut().expect("a lemma is open").1 += &format!(" {code}"),
            Line::Rank(text) => self.ranks.push((number, text.to_owned())),
            Line::PathStart => self.paths.push(Vec::new()),
            Line::PathStep => self.paths.last_mut().expect("a path is open").push((number, code.to_owned())),
        }
    }

    /// Takes from a line what [`Self::rewritten`] needs.
    fn remember(&mut self, role: Line<'_>, line: &str, code: &str) {
        match role {
            Line::Header => {}
            Line::Blank | Line::LemmaStart | Line::LemmaContinued | Line::Unreadable => {
                self.own.push(line.trim_end().to_owned());
            }
            Line::MergeMark | Line::Proved => self.keep_comment(line, code),
            Line::Inferred | Line::Rank(_) | Line::PathStart => {
                self.written.push(code.to_owned());
                self.keep_comment(line, code);
            }
            Line::PathStep => {
                *self.written.last_mut().expect("a path is open") += &format!("\n    {code}");
                self.keep_comment(line, code);
            }
        }
    }

    /// Moves the comment after an entry to the user's lines, because the entry may be gone after the next check.
    fn keep_comment(&mut self, line: &str, code: &str) {
        let comment = &line[without_comment(line).len()..];
        if !code.is_empty() && !comment.is_empty() {
            self.own.push(format!("{} (on `{code}`)", comment.trim_end()));
        }
    }

    /// Returns the text with the user's lines and new entries. The old entries stay if the new ones are only a part.
    pub(crate) fn rewritten(mut self, entries: &[String], is_partial: bool) -> String {
        if !is_partial {
            self.written.clear();
        }
        let mut distinct: Vec<&str> = Vec::new();
        for entry in self.written.iter().chain(entries) {
            if !distinct.contains(&entry.as_str()) {
                distinct.push(entry);
            }
        }

        self.own.dedup_by(|one, other| one.is_empty() && other.is_empty());
        let entries_of =
            |kind: &str| distinct.iter().copied().filter(|entry| entry.starts_with(kind)).collect::<Vec<_>>();
        let sections = [
            HEADER.join("\n"),
            self.own.join("\n"),
            entries_of("rank").join("\n"),
            entries_of("inferred:").join("\n"),
            entries_of("path:").join("\n\n"),
        ];
        let sections: Vec<_> =
            sections.iter().map(|section| section.trim_matches('\n')).filter(|section| !section.is_empty()).collect();
        sections.join("\n\n") + "\n"
    }
}

/// The same declaration with only the paths of its proof file, for a check that needs no invariants. A file that
/// cannot be read gives no paths.
#[must_use]
pub fn with_kept_paths_only(declaration: Declaration) -> Declaration {
    let mut entries = ProofFile::of(&declaration).unwrap_or_default().written;
    entries.retain(|entry| entry.starts_with("path:"));
    with_proof_text(declaration, &entries.join("\n"))
}

/// Returns true for `wait 5`, `Pay {...}` and `from 1`, which chooses the first world of the path.
fn is_step(word: &str, rest: &str) -> bool {
    (matches!(word, "wait" | "from") && rest.parse::<i64>().is_ok()) || rest.starts_with('{')
}

/// Cuts a line at the first `//` that is not within a literal.
fn without_comment(line: &str) -> &str {
    let mut rest = line;
    while let Some(letter) = rest.chars().next()
        && !rest.starts_with("//")
    {
        // Skip a whole string or block comment if one starts here, and else one letter.
        let skipped = selvedge_spec::source::opaque_length(rest).max(letter.len_utf8());
        rest = rest.get(skipped..).unwrap_or_default();
    }
    &line[..line.len() - rest.len()]
}
