//! The names in a type or a path of the author, which the generated module has to find.

use proc_macro2::{Group, Ident, Spacing, TokenStream, TokenTree};
use quote::quote;

/// The keywords, the primitive types, and the types and traits of the prelude of `core`.
const KNOWN_EVERYWHERE: &str = "_ as const dyn extern fn for mut unsafe \
    bool char f32 f64 i8 i16 i32 i64 i128 isize u8 u16 u32 u64 u128 usize str \
    AsMut AsRef DoubleEndedIterator ExactSizeIterator Fn FnMut FnOnce Iterator Option Result Send Sync Unpin";

/// Makes each single name one of the module above, unless it is a type parameter or in the prelude.
pub(super) fn seen_from_module(tokens: TokenStream, parameters: &[Ident]) -> TokenStream {
    let tokens = Vec::from_iter(tokens);
    let has_punct = |index: Option<usize>, any_of: &str| matches!(index.and_then(|index| tokens.get(index)), Some(TokenTree::Punct(it)) if any_of.contains(it.as_char()));
    // The others are parts of a path, lifetimes, associated types as in `Item = u8`, and the names of parameters or of macros.
    let is_single = |index: usize| {
        let before = index.checked_sub(1);
        let is_after_path = has_punct(before, ":")
            && matches!(index.checked_sub(2).map(|it| &tokens[it]), Some(TokenTree::Punct(it)) if it.spacing() == Spacing::Joint);
        !is_after_path && !has_punct(before, "'") && !has_punct(Some(index + 1), ":=!")
    };
    let resolved = |(index, token): (usize, &TokenTree)| match token {
        TokenTree::Group(group) => {
            TokenTree::from(Group::new(group.delimiter(), seen_from_module(group.stream(), parameters))).into()
        }
        TokenTree::Ident(name) if is_single(index) && !parameters.contains(name) => single_name(name),
        other => other.clone().into(),
    };
    tokens.iter().enumerate().map(resolved).collect()
}

fn single_name(name: &Ident) -> TokenStream {
    match name.to_string().as_str() {
        "Box" => quote!(alloc::boxed::Box),
        "String" => quote!(alloc::string::String),
        "Vec" => quote!(alloc::vec::Vec),
        word if KNOWN_EVERYWHERE.split(' ').any(|known| known == word) => quote!(#name),
        _ => quote!(super::#name),
    }
}
