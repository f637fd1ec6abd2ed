//! The text of a proof file: the user's lemmas, and the invariants and paths that a check has written.
//!
//! The format is made of lines, so that a damaged one costs only its own entry.
//!
//! ```text
//! always covered: CONDITION;     a lemma of the user's, which may span lines
//! proved: shipped_is_charged;    this entry and the following ones are written by a check
//! rank finishes: state, MEASURE;
//! inferred: CONDITION;
//! path: to Pay.paid
//!     wait 5
//!     Pay {"id":1}
//! ```

use crate::declaration::Declaration;
use crate::report::internal::{legible_proof_text, proof_text, with_proof_text};

const HEADER: [&str; 2] = [
    "// Each check proves the entries of this file again. Add your own lemmas as `always name: condition;`.",
    "// `selvedge check --keep-proofs` rewrites the entries `proved`, `rank`, `inferred` and `path`, and keeps all other lines.",
];

/// The beginning of the second line of the header, which earlier versions have written too.
const ANY_HEADER: &str = "// `selvedge check --keep-proofs` rewrites the entries";

/// The marks of a merge that a label can follow.
const MERGE_MARKS: [&str; 3] = ["<<<<<<<", "|||||||", ">>>>>>>"];

/// A piece of the file, with the number of its first line.
pub(super) type Numbered<T> = (usize, T);

#[derive(Default)]
pub(crate) struct ProofFile {
    /// The lemmas and the inferred invariants, each up to its `;`.
    pub(super) claims: Vec<Numbered<String>>,
    /// The names of the rules that had a proof when the file was written.
    proved: Vec<String>,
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
#[derive(PartialEq)]
enum OpenEntry {
    None,
    Lemma,
    Path,
}

impl ProofFile {
    /// Returns the file of a declaration, which is empty if there is none, or the reason why it cannot be read.
    pub(crate) fn of(declaration: &Declaration) -> Result<Self, String> {
        proof_text(declaration).map(Self::parse)
    }

    /// Lists the rules that the file of a declaration demands proofs of. A wrong encoding does not cancel that demand.
    pub(crate) fn proved_rules(declaration: &Declaration) -> Vec<String> {
        // PowerShell appends UTF-16 to a file. Its zeros are valid UTF-8.
        Self::parse(&legible_proof_text(declaration).replace('\0', "")).proved
    }

    fn parse(text: &str) -> Self {
        // If a carriage return alone did not end a line, the header would turn the whole file into a comment.
        let text = text.replace("\r\n", "\n").replace('\r', "\n");

        let mut file = Self::default();
        let mut open = OpenEntry::None;
        for (number, line) in (1..).zip(text.trim_start_matches('\u{feff}').lines()) {
            let code = without_comment(line).trim();
            let word = code.split([' ', '\t', ':']).next().unwrap_or_default();

            if line.trim_end() == "=======" || MERGE_MARKS.iter().any(|mark| line.starts_with(mark)) {
                file.problems.push((number, "this is a mark of an unfinished merge".to_owned()));
                file.keep_comment(line, code);
            } else if let Some(next) = file.add_to_written(number, code, word, &open) {
                open = next;
                file.keep_comment(line, code);
            } else if !HEADER.contains(&line.trim()) && !line.trim().starts_with(ANY_HEADER) {
                file.own.push(line.trim_end().to_owned());
                if !code.is_empty() {
                    open = file.add_to_lemmas(number, code, word, &open);
                }
            }
        }
        file
    }

    /// Adds a line that a check has written, and returns the entry that is open after it; `None` for any other line.
    fn add_to_written(&mut self, number: usize, code: &str, word: &str, open: &OpenEntry) -> Option<OpenEntry> {
        // `rank` can also be a name within a lemma, or the command of a step.
        let is_rank = word == "rank" && *open != OpenEntry::Lemma && code.contains(':') && !code.contains('{');

        let next = if code.starts_with("inferred:") {
            self.claims.push((number, code.to_owned()));
            OpenEntry::None
        } else if let Some(name) = code.strip_prefix("proved:") {
            self.proved.push(name.trim_end_matches(';').trim().to_owned());
            OpenEntry::None
        } else if is_rank {
            self.ranks.push((number, code[word.len()..].to_owned()));
            OpenEntry::None
        } else if code.starts_with("path:") {
            self.paths.push(Vec::new());
            OpenEntry::Path
        } else if *open == OpenEntry::Path
            && is_step(word, code)
            && let (Some(path), Some(entry)) = (self.paths.last_mut(), self.written.last_mut())
        {
            path.push((number, code.to_owned()));
            *entry += &format!("\n    {code}");
            return Some(OpenEntry::Path);
        } else {
            return None;
        };
        self.written.push(code.to_owned());
        Some(next)
    }

    /// Moves the comment after an entry to the user's lines, because the entry may be gone after the next check.
    fn keep_comment(&mut self, line: &str, code: &str) {
        let comment = &line[without_comment(line).len()..];
        if !code.is_empty() && !comment.is_empty() {
            self.own.push(format!("{} (on `{code}`)", comment.trim_end()));
        }
    }

    /// Begins or continues a lemma with a line of the user's, whose first word is `word`.
    fn add_to_lemmas(&mut self, number: usize, code: &str, word: &str, open: &OpenEntry) -> OpenEntry {
        match self.claims.last_mut() {
            _ if matches!(word, "always" | "never") => self.claims.push((number, code.to_owned())),
            Some((_, lemma)) if *open == OpenEntry::Lemma => *lemma += &format!(" {code}"),
            _ => {
                self.problems
                    .push((number, "expected `always`, `never`, `proved:`, `rank`, `inferred:` or `path:`".to_owned()));
                return if *open == OpenEntry::Path { OpenEntry::Path } else { OpenEntry::None };
            }
        }
        if code.ends_with(';') { OpenEntry::None } else { OpenEntry::Lemma }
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
            entries_of("proved:").join("\n"),
            entries_of("rank").join("\n"),
            entries_of("inferred:").join("\n"),
            entries_of("path:").join("\n\n"),
        ];
        let sections: Vec<_> =
            sections.iter().map(|section| section.trim_matches('\n')).filter(|section| !section.is_empty()).collect();
        sections.join("\n\n") + "\n"
    }
}

/// The same declaration with only the paths of its proof file, for a check that needs no invariants.
#[must_use]
pub fn with_kept_paths_only(declaration: Declaration) -> Declaration {
    let mut entries = ProofFile::of(&declaration).unwrap_or_default().written;
    entries.retain(|entry| entry.starts_with("path:"));
    with_proof_text(declaration, &entries.join("\n"))
}

/// Returns true for `wait 5`, `from 1` and `Pay {...}`.
fn is_step(word: &str, code: &str) -> bool {
    let rest = code[word.len()..].trim_start();
    matches!(word, "wait" | "from") && rest.parse::<i64>().is_ok() || rest.starts_with('{')
}

fn without_comment(line: &str) -> &str {
    let mut rest = line;
    while let Some(letter) = rest.chars().next()
        && !rest.starts_with("//")
    {
        rest = rest.get(selvedge_spec::source::opaque_length(rest).max(letter.len_utf8())..).unwrap_or_default();
    }
    &line[..line.len() - rest.len()]
}
