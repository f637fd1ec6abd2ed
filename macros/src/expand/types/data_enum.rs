//! Declared enums with data. They are ordinary enums, and the paths of the declaration read them through private methods.

use super::struct_field::{StructField, encoding};
use super::wire_form::{eq_only, expand_record_form};
use crate::expand::expressions::place::reader_ident;
use crate::expand::scope::{Feature, Scope, docs_or};
use proc_macro2::{Ident, Literal, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::{Field, Type, TypeDef, TypeId, Variant};

/// `Crc(value)`, for patterns and for values.
pub(crate) fn expand_variant(
    variant: &Variant,
    parts: impl IntoIterator<Item = TokenStream>,
    scope: &Scope<'_>,
) -> TokenStream {
    let ident = scope.ident(&variant.name);
    let parts = parts.into_iter();
    let names = variant.fields.iter().map(|field| member(field, scope));
    match variant.fields[..] {
        [] => quote!(#ident),
        _ if variant.is_tuple() => quote!(#ident(#(#parts),*)),
        _ => quote!(#ident { #(#names: #parts),* }),
    }
}

/// The name of a field in the struct that has the data of its variant.
fn member(field: &Field, scope: &Scope<'_>) -> Ident {
    if field.name.text.starts_with(char::is_numeric) {
        format_ident!("part{}", field.name.text)
    } else {
        scope.ident(&field.name)
    }
}

fn part_idents(variant: &Variant) -> Vec<TokenStream> {
    (0..variant.fields.len()).map(|index| format_ident!("part{index}_")).map(|ident| quote!(#ident)).collect()
}

pub(super) fn expand_data_enum(id: TypeId, def: &TypeDef, scope: &Scope<'_>) -> TokenStream {
    let ty = Type::Named(id);
    // Only a declaration with errors has an enum whose fields are not all resolved.
    let variants = scope.system.variants(&ty).unwrap_or_default();
    let ident = scope.ident(&def.name);
    let docs = docs_or(&def.docs, &format!("The declared enum `{}`.", def.name));
    let derives = scope.derives();
    let copy = if scope.is_copy(&ty) { quote!(::core::marker::Copy) } else { quote!() };
    let declared = scope.declared_derives(&def.derives, scope.is_copy(&ty), false);
    let definitions = variants.iter().map(|variant| expand_definition(variant, scope));
    let readers = expand_readers(&variants, scope);
    let form = if scope.has(Feature::Serde) { expand_wire_form(&ident, &variants, scope) } else { quote!() };
    let eq = eq_only(&ident);
    quote! {
        #docs
        #[derive(#derives, #copy)]
        #declared
        pub enum #ident { #(#definitions,)* }

        #[allow(dead_code, unreachable_patterns)]
        impl #ident { #readers }

        #eq
        #form
    }
}

fn expand_definition(variant: &Variant, scope: &Scope<'_>) -> TokenStream {
    let ident = scope.ident(&variant.name);
    let docs = docs_or(&variant.docs, &format!("`{}`", variant.name));
    let types = variant.fields.iter().map(|field| scope.field_type(field));
    let names = variant.fields.iter().map(|field| member(field, scope));
    let field_docs = variant.fields.iter().map(|field| docs_or(&field.docs, &format!("`{}`", field.name)));
    match variant.fields[..] {
        [] => quote!(#docs #ident),
        _ if variant.is_tuple() => quote!(#docs #ident(#(#types),*)),
        _ => quote!(#docs #ident { #(#field_docs #names: #types),* }),
    }
}

fn expand_readers(variants: &[Variant], scope: &Scope<'_>) -> TokenStream {
    let tag = reader_ident(0);
    let idents = variants.iter().map(|variant| scope.ident(&variant.name));
    let indices = 0..variants.len();
    let mut readers = quote! {
        #[inline]
        const fn #tag(&self) -> &'static ::core::primitive::usize { match *self { #(Self::#idents { .. } => &#indices,)* } }
    };
    for variant in variants {
        for (index, field) in variant.indices.clone().zip(&variant.fields) {
            let reader = reader_ident(index);
            let ty = scope.ty(&field.ty);
            let parts = variant.indices.clone().map(|other| if other == index { quote!(value_) } else { quote!(_) });
            let pattern = expand_variant(variant, parts, scope);
            let value =
                if field.optional { quote!(value_.as_ref()) } else { quote!(::core::option::Option::Some(value_)) };
            readers.extend(quote! {
                #[inline]
                const fn #reader(&self) -> ::core::option::Option<&#ty> {
                    match self { Self::#pattern => #value, _ => ::core::option::Option::None }
                }
            });
        }
    }
    readers
}

/// The parts of the wire form that belong to one variant.
struct VariantForm {
    /// The struct of its data, if that is a map.
    record: TokenStream,
    /// The type of its data.
    data: TokenStream,
    /// The call that encodes the bound fields.
    encode: TokenStream,
    /// The value of the variant, made of `data_`.
    decoded: TokenStream,
}

impl VariantForm {
    fn new(enum_name: &Ident, index: usize, variant: &Variant, scope: &Scope<'_>) -> Self {
        let private = scope.private();
        let name = variant.name.as_str();
        let number = Literal::usize_unsuffixed(index);
        let header = quote!(serializer, ::core::stringify!(#enum_name), #number, #name);
        let parts = part_idents(variant);
        let value = |parts: Vec<TokenStream>| {
            let value = expand_variant(variant, parts, scope);
            quote!(Self::#value)
        };
        if variant.fields.is_empty() {
            let encode = quote!(#private::Serializer::serialize_unit_variant(#header));
            return Self { record: quote!(), data: quote!(#private::NoData), encode, decoded: quote!(match data_ {}) };
        }
        if let Some(field) = variant.only_field() {
            let encoding = encoding(&field.ty, scope).unwrap_or_else(|| quote!(#private::AsItself));
            let encode = quote!(#private::encode_variant(#header, &#private::encoded::<#encoding, _>(#(#parts)*)));
            return Self { record: quote!(), data: scope.ty(&field.ty), encode, decoded: value(vec![quote!(data_)]) };
        }

        let data = format_ident!("__Data{index}");
        let names: Vec<_> = variant.fields.iter().map(|field| member(field, scope)).collect();
        let types = variant.fields.iter().map(|field| scope.field_type(field));
        let fields: Vec<_> =
            variant.fields.iter().map(|field| StructField::named(member(field, scope), field, scope)).collect();
        let form = expand_record_form(&data, &fields, scope);
        Self {
            record: quote!(#[derive(::core::cmp::PartialEq)] struct #data { #(#names: #types,)* } #form),
            encode: quote!(#private::encode_variant(#header, &#data { #(#names: ::core::clone::Clone::clone(#parts),)* })),
            decoded: value(names.iter().map(|name| quote!(data_.#name)).collect()),
            data: quote!(#data),
        }
    }
}

/// A variant without data is its name on the wire, and another is a map from its name to its data.
fn expand_wire_form(ident: &Ident, variants: &[Variant], scope: &Scope<'_>) -> TokenStream {
    let krate = scope.krate();
    let private = scope.private();
    let forms: Vec<_> =
        variants.iter().enumerate().map(|(index, it)| VariantForm::new(ident, index, it, scope)).collect();
    let records = forms.iter().map(|form| &form.record);
    let encode = forms.iter().map(|form| &form.encode);
    let decoded = forms.iter().map(|form| &form.decoded);
    let data: Vec<_> = forms.iter().map(|form| &form.data).collect();
    let patterns = variants.iter().map(|variant| expand_variant(variant, part_idents(variant), scope));
    let names = variants.iter().map(|variant| variant.name.as_str());
    let indices = 0..variants.len();
    let without_data =
        variants.iter().enumerate().filter(|(_, variant)| variant.fields.is_empty()).map(|(index, variant)| {
            let ident = scope.ident(&variant.name);
            quote!(#index => ::core::option::Option::Some(Self::#ident),)
        });
    quote! {
        const _: () = {
            #(#records)*

            #[automatically_derived]
            impl #private::Serialize for #ident {
                fn serialize<Encoder: #private::Serializer>(&self, serializer: Encoder) -> ::core::result::Result<Encoder::Ok, Encoder::Error> {
                    match self { #(Self::#patterns => #encode,)* }
                }
            }

            #[automatically_derived]
            impl #private::TaggedEnum for #ident {
                const NAMES: &'static [&'static ::core::primitive::str] = &[#(#names),*];

                fn from_variant<Data: #private::VariantData>(index: ::core::primitive::usize, data: Data) -> ::core::result::Result<Self, Data::Error> {
                    match index { #(#indices => data.decode().map(|data_: #data| #decoded),)* _ => #private::no_variant(index) }
                }
            }

            #[automatically_derived]
            impl #krate::wire::Decode for #ident {
                fn decode(doc: #private::Doc) -> ::core::result::Result<Self, #krate::wire::WireError> {
                    #private::decode_declared_enum(doc, |index| match index { #(#without_data)* _ => ::core::option::Option::None })
                }

                fn shape() -> #private::Shape {
                    #private::Shape::Variant(<Self as #private::TaggedEnum>::NAMES, &[#(<#data as #krate::wire::Decode>::shape),*])
                }
            }

            #krate::__selvedge_deserialize! { #ident }
        };
    }
}
