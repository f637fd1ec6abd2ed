//! Documentation comments and lists of names in English.

use proc_macro2::{Delimiter, Group, Punct, Spacing, TokenStream};
use quote::{ToTokens, TokenStreamExt, quote};
use selvedge_spec::spelling::enumeration;

/// The lines of a documentation comment.
///
/// It appends its tokens directly to the stream that it is put into: a `TokenStream` of its own would cost a call to
/// the compiler for every item.
#[derive(Debug)]
pub struct Docs(Vec<String>);

impl ToTokens for Docs {
    fn to_tokens(&self, tokens: &mut TokenStream) {
        for line in &self.0 {
            tokens.append(Punct::new('#', Spacing::Alone));
            tokens.append(Group::new(Delimiter::Bracket, quote!(doc = #line)));
        }
    }
}

/// Joins the documentation from the declaration with a description of the emitted item.
#[must_use]
pub fn docs(declared: &str, description: &str) -> Docs {
    let separator = if declared.is_empty() || description.is_empty() { None } else { Some("") };
    let lines = declared.lines().chain(separator).chain(description.lines());
    let indented =
        |line: &str| if line.is_empty() || line.starts_with(' ') { line.to_owned() } else { format!(" {line}") };
    Docs(lines.map(indented).collect())
}

/// The documentation from the declaration, or the description if there is none.
#[must_use]
pub fn docs_or(declared: &str, description: &str) -> Docs {
    docs(declared, if declared.is_empty() { description } else { "" })
}

/// Lists names in backquotes: "`A`", "`A` and `B`", "`A`, `B` and `C`".
#[must_use]
pub fn list_names<'n>(names: impl IntoIterator<Item = &'n str>) -> String {
    let names: Vec<_> = names.into_iter().map(|name| format!("`{name}`")).collect();
    if names.is_empty() { "none".to_owned() } else { enumeration(&names, "and") }
}

/// Formats any text as code in Markdown.
#[must_use]
pub fn code(text: &str) -> String {
    let mut fence = "`".to_owned();
    while text.contains(&fence) {
        fence.push('`');
    }
    if fence.len() == 1 { format!("`{text}`") } else { format!("{fence} {text} {fence}") }
}
