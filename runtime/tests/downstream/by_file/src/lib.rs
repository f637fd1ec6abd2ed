//! Declarations in separate files: a valid one, one with errors, and one that is no sequence of tokens.
#![deny(warnings, missing_docs, clippy::pedantic)]

/// Sound.
pub mod sound {
    selvedge::lifecycle!(file = "door.life");
}

/// The name of the file passes through other macros.
pub mod forwarded {
    macro_rules! as_expression {
        ($file:expr) => {
            selvedge::lifecycle!(file = $file);
        };
    }
    macro_rules! as_literal {
        ($file:literal) => {
            as_expression!($file);
        };
    }
    as_literal!("door.life");
}

/// Mistaken, but its types are there.
#[cfg(feature = "wrong")]
pub mod wrong {
    selvedge::lifecycle!(file = "wrong.life");

    /// Uses a type that the file declares.
    #[must_use]
    pub fn id() -> Id {
        Id::new("front")
    }
}

/// Not tokens.
#[cfg(feature = "brackets")]
pub mod brackets {
    selvedge::lifecycle!(file = "brackets.life");
}
