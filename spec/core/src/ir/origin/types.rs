//! Rust types. The encoding is a sentence that documents and exports print, so its wording is released.

use crate::internal::RustType;
use crate::ir::TypeDef;

const BEFORE_PATH: &str = "The Rust type `";
const BEFORE_EXAMPLES: &str = "`, with values like `";
const BETWEEN_EXAMPLES: &str = "` or `";
const END: &str = "`.";

/// The written form from which a type comes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TypeOrigin<'a> {
    /// The newtype, enum, record or external type that it is.
    Declared,
    /// `type Name = path;`
    Rust(RustType<'a>),
}

impl<'a> TypeOrigin<'a> {
    /// Returns the origin of a type.
    #[must_use]
    pub fn of(def: &'a TypeDef) -> Self {
        decoded(&def.docs).map_or(Self::Declared, Self::Rust)
    }

    /// Returns the documentation of a type with this origin and the author's comment.
    #[must_use]
    pub fn docs(&self, comment: &str) -> String {
        match self {
            // Markdown ignores the line break.
            Self::Declared if decoded(comment).is_some() => format!("{comment}\n"),
            Self::Declared => comment.to_owned(),
            Self::Rust(RustType { path, examples }) => {
                let examples = examples.join(BETWEEN_EXAMPLES);
                format!("{comment}\n\n{BEFORE_PATH}{path}{BEFORE_EXAMPLES}{examples}{END}").trim_start().to_owned()
            }
        }
    }
}

fn decoded(docs: &str) -> Option<RustType<'_>> {
    let sentence = docs.strip_suffix(END)?.rsplit('\n').next()?;
    let (path, examples) = sentence.strip_prefix(BEFORE_PATH)?.split_once(BEFORE_EXAMPLES)?;
    Some(RustType { path, examples: examples.split(BETWEEN_EXAMPLES).collect() })
}
