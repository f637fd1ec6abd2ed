//! The Selvedge language: parser, analysis, interpreter, documents, exports and formatter.
//!
//! ```text
//! text -> tokens -> ast -> ir (checked) -> expansion (selvedge-macros), interpreter, documents, exports
//! ```
//!
//! [`declare`] reads a declaration and reports everything that is wrong with it:
//!
//! ```
//! let text = r#"
//!     context example.doors {
//!         entity Door { key number: Int; states initial Shut, final Open; move open: Shut -> Open; }
//!         command Push(number: Int) on Door[number] {
//!             hung   when absent  => create;
//!             opened when in Shut => move open;
//!             stays  otherwise    => keep;
//!         }
//!     }
//! "#;
//! let tokens = selvedge_spec::source::tokens(text).expect("the text consists of Rust tokens");
//! let (system, _) = selvedge_spec::declare(tokens).into_valid().expect("the declaration is valid");
//! assert_eq!(system.commands[0].outcomes.len(), 3);
//! ```

mod analysis;
mod ast;
pub mod code;
pub mod diagnostics;
#[cfg(feature = "tools")]
pub mod docgen;
mod examine;
#[cfg(feature = "tools")]
pub mod export;
pub mod flow;
mod foreign_words;
#[cfg(feature = "tools")]
pub mod format;
pub mod interface;
mod name_map;
mod parse;
pub mod print;
mod references;
#[cfg(feature = "checks")]
mod search_condition;
pub mod source;
mod spans;
pub mod spelling;
pub mod storage;
mod unexportable;
#[cfg(feature = "checks")]
mod without_clocks;

/// The error of exports. The exports themselves need the feature `tools`.
#[cfg(not(feature = "tools"))]
pub mod export {
    pub use crate::unexportable::Unexportable;
}

#[cfg(feature = "tools")]
pub use analysis::guard_may_hold;
#[cfg(feature = "checks")]
pub use analysis::{BoundSketch, SketchedKeys};
pub use analysis::{Range, obstacles_to_standing_alone};
pub use code::Code;
pub use diagnostics::{Diagnostic, Sink, Spans, render_plain, render_plain_lex_error};
#[cfg(feature = "render")]
pub use diagnostics::{render, render_lex_error};
pub use examine::{examine, examine_without_lints};
pub use name_map::NameSet;
pub use references::References;
#[cfg(feature = "checks")]
pub use search_condition::{parse_lemma, parse_row_condition, parse_search_condition};
#[cfg(feature = "checks")]
#[doc(inline)]
pub use selvedge_core::{interpret, places, proof_scope, values};
#[doc(inline)]
pub use selvedge_core::{ir, linear, sort};
#[cfg(feature = "checks")]
pub use without_clocks::{NeedsClocks, WithoutClocks};

use proc_macro2::TokenStream;

/// The result of reading a declaration: the system as far as it could be resolved, and all problems.
#[derive(Debug)]
pub struct Analysis {
    /// The checked declaration. If there are diagnostics, it is incomplete and only good for naming its types; it is
    /// `None` if not even the context could be parsed.
    pub system: Option<ir::System>,
    /// The source locations to which the system and the diagnostics refer.
    pub spans: Spans,
    /// The declaration to which each name refers, as far as names could be resolved.
    pub uses: References,
    /// All problems, in the order of the text. If there are none, the system is valid.
    pub diagnostics: Vec<Diagnostic>,
    /// The same where a `usize` has 32 bits, if the declaration is valid and has one.
    pub narrow: Option<Box<Analysis>>,
}

impl Analysis {
    /// The system, if the declaration has no problem.
    ///
    /// # Errors
    /// Returns the analysis itself, with its diagnostics, if there is a problem.
    pub fn into_valid(self) -> Result<(ir::System, Spans), Box<Self>> {
        match self {
            Self { system: Some(system), spans, diagnostics, .. } if diagnostics.is_empty() => Ok((system, spans)),
            invalid => Err(Box::new(invalid)),
        }
    }
}

/// Parses and checks a declaration.
#[must_use]
pub fn declare(tokens: TokenStream) -> Analysis {
    examine(tokens, true)
}

/// Parses and checks a declaration of which no Rust is made. Its names may collide in Rust.
#[must_use]
pub fn declare_model(tokens: TokenStream) -> Analysis {
    examine(tokens, false)
}
