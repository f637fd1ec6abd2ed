//! Describes what a program can rely on in a public item, as lines of text.
//!
//! A compatible change, such as a new method or a field in an open struct, only adds lines. Any other change of the
//! item's text removes one. Types are compared as they are spelled.

use crate::items::{has_attribute, is_public};
use quote::{ToTokens, quote};
use syn::punctuated::Punctuated;
use syn::{
    Attribute, Fields, FnArg, Generics, Ident, ImplItem, Item, ItemEnum, ItemImpl, ItemStruct, ItemTrait, Signature,
    Token, TraitItem,
};

/// Begins the line that lists all members of a type which programs can write as a literal or match in full.
pub(crate) const CLOSED: &str = "closed ";

/// The lines of an item, which the caller knows to be public.
pub(crate) fn signatures(item: &Item) -> Vec<String> {
    match item {
        Item::Const(it) => vec![format!("const {}: {}", it.ident, text(&it.ty))],
        Item::Static(it) => vec![format!("static {}: {}", it.ident, text(&it.ty))],
        Item::Type(it) => vec![format!("type {} = {}", generic(&it.ident, &it.generics), text(&it.ty))],
        Item::Fn(it) => function("", &it.sig),
        Item::Struct(it) => structure(it),
        Item::Enum(it) => enumeration(it),
        Item::Trait(it) => trait_definition(it),
        Item::Impl(it) => implementation(it),
        _ => Vec::new(),
    }
}

/// The line of an enum that a macro of ours writes from entries of the form `Variant = ...;`.
pub(crate) fn generated_enum(call: &syn::Macro) -> Option<String> {
    let enums = [("builtin", "Builtin"), ("codes", "Code")];
    let (_, name) = enums.into_iter().find(|(called, _)| call.path.is_ident(called))?;
    let tokens: Vec<String> = call.tokens.clone().into_iter().map(|token| token.to_string()).collect();
    let variants = tokens.windows(2).filter(|pair| pair[1] == "=").map(|pair| pair[0].clone());
    Some(format!("{CLOSED}enum {name} {}", set(variants.collect())))
}

fn structure(item: &ItemStruct) -> Vec<String> {
    let name = &item.ident;
    let head = format!("struct {}", generic(name, &item.generics));
    let mut lines = derives(name, &item.attrs);

    if item.fields.iter().all(|field| is_public(&field.vis)) && !has_attribute(&item.attrs, "non_exhaustive") {
        lines.push(format!("{CLOSED}{head} {}", set(fields(&item.fields))));
    } else {
        lines.push(head);
        let public = item.fields.iter().zip(fields(&item.fields)).filter(|(field, _)| is_public(&field.vis));
        lines.extend(public.map(|(_, field)| format!("field {name}.{field}")));
    }
    lines
}

fn enumeration(item: &ItemEnum) -> Vec<String> {
    let name = &item.ident;
    let head = format!("enum {}", generic(name, &item.generics));
    let mut lines = derives(name, &item.attrs);

    let mut variants = Vec::new();
    for variant in &item.variants {
        let own = &variant.ident;
        let fields = fields(&variant.fields);
        if has_attribute(&variant.attrs, "non_exhaustive") {
            variants.push(format!("{own} {{..}}"));
            lines.extend(fields.iter().map(|field| format!("field {name}::{own}.{field}")));
        } else if matches!(variant.fields, Fields::Unit) {
            variants.push(own.to_string());
        } else {
            variants.push(format!("{own} {}", set(fields)));
        }
    }

    if has_attribute(&item.attrs, "non_exhaustive") {
        lines.push(head);
        lines.extend(variants.iter().map(|variant| format!("variant {name}::{variant}")));
    } else {
        lines.push(format!("{CLOSED}{head} {}", set(variants)));
    }
    lines
}

fn trait_definition(item: &ItemTrait) -> Vec<String> {
    let owner = format!("trait {}: ", item.ident);
    let mut lines = Vec::new();
    let mut required = Vec::new();
    for member in &item.items {
        let (name, has_default) = match member {
            TraitItem::Const(it) => {
                lines.push(format!("{owner}const {}: {}", it.ident, text(&it.ty)));
                (&it.ident, it.default.is_some())
            }
            TraitItem::Fn(it) => {
                lines.extend(function(&owner, &it.sig));
                (&it.sig.ident, it.default.is_some())
            }
            TraitItem::Type(it) => {
                lines.push(format!("{owner}type {}: {{{}}}", generic(&it.ident, &it.generics), text(&it.bounds)));
                (&it.ident, it.default.is_some())
            }
            _ => continue,
        };
        if !has_default {
            required.push(name.to_string());
        }
    }

    required.extend(item.supertraits.iter().map(text));
    lines.push(format!("trait {} requires {}", generic(&item.ident, &item.generics), set(required)));
    lines
}

fn implementation(block: &ItemImpl) -> Vec<String> {
    let parameters = text(&block.generics);
    let ty = &block.self_ty;
    let clause = &block.generics.where_clause;
    let ty = text(quote!(#ty #clause));

    let mut lines = Vec::new();
    let mut head = format!("impl{parameters} {ty}");
    if let Some((path, _)) = &block.trait_ {
        head = format!("impl{parameters} {} for {ty}", text(path.segments.last()));
        lines.push(head.clone());
    }

    for member in &block.items {
        match member {
            ImplItem::Const(it) if is_public(&it.vis) => {
                lines.push(format!("{head}: const {}: {}", it.ident, text(&it.ty)));
            }
            ImplItem::Fn(it) if is_public(&it.vis) => lines.extend(function(&format!("{head}: "), &it.sig)),
            ImplItem::Type(it) => lines.push(format!("{head}: type {} = {}", it.ident, text(&it.ty))),
            _ => {}
        }
    }
    lines
}

/// Leaves out the names of parameters, which no caller sees.
fn function(owner: &str, signature: &Signature) -> Vec<String> {
    let Signature { asyncness, ident, generics, output, .. } = signature;
    let clause = &generics.where_clause;
    let inputs = signature.inputs.iter().map(|input| match input {
        FnArg::Receiver(it) => it.to_token_stream().into_iter().skip(it.mutability.iter().count()).collect(),
        FnArg::Typed(it) => it.ty.to_token_stream(),
    });
    let signature_text = text(quote!(#asyncness fn #ident #generics (#(#inputs),*) #output #clause));

    let mut lines = vec![format!("{owner}{signature_text}")];
    if signature.constness.is_some() {
        lines.push(format!("{owner}const fn {ident}"));
    }
    lines
}

fn derives(name: &Ident, attributes: &[Attribute]) -> Vec<String> {
    let lists = attributes.iter().filter(|attribute| attribute.path().is_ident("derive"));
    let parser = Punctuated::<syn::Path, Token![,]>::parse_terminated;
    let traits = lists.flat_map(|list| list.parse_args_with(parser).expect("a list of traits"));
    traits.map(|path| format!("impl {} for {name}", text(path.segments.last()))).collect()
}

fn fields(fields: &Fields) -> Vec<String> {
    fields.members().zip(fields).map(|(name, field)| format!("{}: {}", text(name), text(&field.ty))).collect()
}

fn set(mut members: Vec<String>) -> String {
    members.sort();
    format!("{{{}}}", members.join(", "))
}

fn generic(name: &Ident, generics: &Generics) -> String {
    let clause = &generics.where_clause;
    text(quote!(#name #generics #clause))
}

/// Prints tokens with the usual spaces, and without the trailing commas that depend on the length of a line.
fn text(tokens: impl ToTokens) -> String {
    let mut text = tokens.to_token_stream().to_string();
    for spaced in [" :: ", " :", " ,", " ;", " <", "< ", " >", "& ", " ("] {
        text = text.replace(spaced, spaced.trim());
    }
    text.replace(",>", ">").trim_end_matches(',').to_owned()
}
