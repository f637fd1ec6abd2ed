//! The error for an unknown name, with the name that was probably meant.

use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::foreign_words;
use crate::ir::Name;
use crate::spelling::nearest;
use std::cell::Cell;

/// The maximum number of comparisons for spelling suggestions. It bounds the time for long texts with many errors.
const MAX_COMPARISONS: usize = 1_000_000;

/// Makes the suggestions for one text.
pub(super) struct Suggester {
    comparisons_left: Cell<usize>,
}

impl Suggester {
    pub(super) fn new() -> Self {
        Self { comparisons_left: Cell::new(MAX_COMPARISONS) }
    }

    /// Takes as many of the names as may still be compared.
    pub(super) fn candidates<'a>(&self, names: &mut dyn Iterator<Item = &'a str>) -> Vec<&'a str> {
        let candidates: Vec<&str> = names.take(self.comparisons_left.get()).collect();
        self.comparisons_left.update(|left| left - candidates.len());
        candidates
    }

    pub(super) fn unknown_name(&self, kind: &str, name: &Name, candidates: &[&str]) -> Diagnostic {
        let foreign = if kind == "type" { foreign_words::base_type } else { foreign_words::operator };
        let advice = foreign(&name.text);
        let near = nearest(&name.text, candidates.iter().copied());
        let help = match near {
            _ if let Some(advice) = advice => Some(advice.help.to_owned()),
            // An accent is part of its letter, or a character of its own after it. Both look alike.
            Some(near) if has_separate_accent(near) != has_separate_accent(&name.text) => Some(format!(
                "did you mean `{near}`? Their accents are encoded differently: `{}` is declared, and this is `{}`",
                near.escape_default(),
                name.text.escape_default()
            )),
            Some(near) => Some(format!("did you mean `{near}`?")),
            None if kind == "type" && name.text.ends_with("Id") => {
                Some(format!("declare it, as in `newtype {name}(Int);`"))
            }
            None if self.comparisons_left.get() == 0 => None,
            None if candidates.is_empty() => Some(format!("no {kind} is declared here")),
            None if candidates.len() <= 8 => {
                let list: Vec<String> = candidates.iter().map(|candidate| format!("`{candidate}`")).collect();
                Some(format!("known here: {}", list.join(", ")))
            }
            None => None,
        };
        let message = format!("no {kind} is called `{name}`");
        let replacement = advice.map_or(near, |advice| advice.replacement);
        Diagnostic::new(Code::UnknownName, name.at, message).maybe_help(help).replacing(replacement)
    }
}

/// Returns true if a name has a combining accent.
fn has_separate_accent(name: &str) -> bool {
    name.contains(|character| ('\u{300}'..='\u{36f}').contains(&character))
}
