//! Diagnostics as users see them, compared character by character.

mod plain;
mod render;

use selvedge_spec::source::LexError;
use selvedge_spec::{Analysis, declare, source};

/// An error with a help text, in the middle of a line.
const TYPO: &str = "context a {\n    enum Colour { Red }\n    record R1 { colour: Color }\n    event E { r: R1 }\n}\n";

/// An error with a second position that explains it, two lines above.
const TWICE: &str = "context a {\n    enum Colour { Red }\n    // not again\n    enum Colour { Green }\n}\n";

fn declared(text: &str) -> Analysis {
    declare(source::tokens(text).expect("the text is made of tokens"))
}

fn unread(text: &str) -> LexError {
    source::tokens(text).expect_err("the text is not made of tokens")
}
