//! The public types and signatures in the macro's expansion.
//!
//! ```text
//! #[inline] pub fn weight(&self) -> ::core::primitive::i64 { self.weight }      becomes      pub fn weight(&self) -> i64 {}
//! ```

use crate::expand::{Feature, Runtime};
use crate::inline::expand_inline;
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::{Diagnostic, examine, source};
use syn::visit_mut::{self, VisitMut};
use syn::{Attribute, Expr, ExprLit, Fields, FieldsNamed, ImplItem, Item, ItemImpl, Lit, Meta, Path, Type, Visibility};

fn declaration_in(text: &str) -> Result<TokenStream, String> {
    let mut found = source::declarations(text, crate::is_rust(text)).map_err(|error| error.message)?;
    Ok(found.pop().unwrap_or_default())
}

/// Lists the errors that the macro reports, each with its line. Unlike the checker, it refuses names that collide in Rust.
pub(crate) fn macro_errors(text: &str) -> Vec<(usize, String)> {
    let Ok(declaration) = declaration_in(text) else { return Vec::new() };
    let analysis = examine(declaration, true);
    let located = analysis.diagnostics.into_iter().map(|Diagnostic { at, message, help, .. }| {
        let help = help.map_or(String::new(), |help| format!("\nhelp: {help}"));
        (analysis.spans.position(at).0, format!("the macro refuses this: {message}{help}"))
    });
    located.collect()
}

pub(crate) fn public_items(text: &str) -> Result<String, String> {
    if let Some((line, error)) = macro_errors(text).first() {
        return Err(format!("In line {line}, {error}"));
    }
    let declaration = declaration_in(text)?;
    let expansion =
        expand_inline(declaration, &Runtime { path: quote!(::selvedge), greatest_feature: Some(Feature::Store) });
    let mut file: syn::File = syn::parse2(expansion).map_err(|error| error.to_string())?;

    let mut items = shown_items(std::mem::take(&mut file.items));
    items.sort_by_key(|item| !is_about_typed_rows(item));
    let mut printed = Vec::new();
    for mut item in items {
        Simplify.visit_item_mut(&mut item);
        file.items = vec![item];
        printed.push(prettyplease::unparse(&file));
    }
    Ok(printed.join("\n"))
}

/// Keeps what a user can name. The items of a module whose name begins with `__` are exported from its parent.
fn shown_items(items: Vec<Item>) -> Vec<Item> {
    let mut shown = Vec::new();
    for mut item in items {
        let is_shown = match &mut item {
            Item::Mod(module) if !is_hidden(&module.attrs) => {
                let Some((_, content)) = &mut module.content else { continue };
                *content = shown_items(std::mem::take(content));
                if module.ident.to_string().starts_with("__") {
                    shown.append(content);
                }
                !content.is_empty()
            }
            Item::Impl(block) => keep_public_members(block),
            Item::Struct(it) => is_public(&it.vis, &it.attrs),
            Item::Enum(it) => is_public(&it.vis, &it.attrs),
            Item::Fn(it) => is_public(&it.vis, &it.attrs),
            Item::Trait(it) => is_public(&it.vis, &it.attrs),
            Item::Type(it) => is_public(&it.vis, &it.attrs),
            _ => false,
        };
        if is_shown {
            shown.push(item);
        }
    }
    shown
}

/// Returns true if the block has public members, or marks a state with a generated trait.
fn keep_public_members(block: &mut ItemImpl) -> bool {
    if let Some((path, _)) = &block.trait_ {
        return path.leading_colon.is_none() && block.items.is_empty();
    }
    block.items.retain(|member| match member {
        ImplItem::Fn(it) => is_public(&it.vis, &it.attrs),
        ImplItem::Const(it) => is_public(&it.vis, &it.attrs),
        _ => false,
    });
    !block.items.is_empty()
}

fn is_public(visibility: &Visibility, attributes: &[Attribute]) -> bool {
    matches!(visibility, Visibility::Public(_)) && !is_hidden(attributes)
}

fn is_hidden(attributes: &[Attribute]) -> bool {
    let hides = |meta: &Meta| matches!(meta, Meta::List(list) if list.tokens.to_string() == "hidden");
    attributes.iter().any(|attribute| attribute.path().is_ident("doc") && hides(&attribute.meta))
}

/// Returns true for `struct Order<S, R>` and `impl Order<Paid, R>`, which readers look for first. Only rows are generic.
fn is_about_typed_rows(item: &Item) -> bool {
    match item {
        Item::Struct(it) => !it.generics.params.is_empty(),
        Item::Impl(ItemImpl { trait_: None, self_ty, .. }) => {
            matches!(&**self_ty, Type::Path(ty) if ty.path.get_ident().is_none())
        }
        _ => false,
    }
}

fn is_blank(documentation: &Attribute) -> bool {
    let Meta::NameValue(line) = &documentation.meta else { return false };
    matches!(&line.value, Expr::Lit(ExprLit { lit: Lit::Str(text), .. }) if text.value().is_empty())
}

/// Removes bodies, private fields, attributes, and the parts of paths that an author would import. The first paragraph
/// of the documentation stays.
struct Simplify;

impl VisitMut for Simplify {
    fn visit_attributes_mut(&mut self, attributes: &mut Vec<Attribute>) {
        attributes.retain(|attribute| attribute.path().is_ident("doc"));
        attributes.truncate(attributes.iter().take_while(|line| !is_blank(line)).count());
    }

    fn visit_block_mut(&mut self, body: &mut syn::Block) {
        body.stmts.clear();
    }

    fn visit_item_struct_mut(&mut self, item: &mut syn::ItemStruct) {
        if let Fields::Named(FieldsNamed { named, .. }) = &mut item.fields {
            *named = std::mem::take(named).into_iter().filter(|field| is_public(&field.vis, &field.attrs)).collect();
        }
        visit_mut::visit_item_struct_mut(self, item);
    }

    fn visit_path_mut(&mut self, path: &mut Path) {
        let is_spelled_out = |segment: &syn::PathSegment| segment.ident == "super" || segment.ident == "__states";
        if path.leading_colon.take().is_some() || path.segments.iter().any(is_spelled_out) {
            path.segments = std::mem::take(&mut path.segments).into_iter().next_back().into_iter().collect();
        }
        visit_mut::visit_path_mut(self, path);
    }
}
