//! Reads a crate's public items from its source, with all features. It does not expand macros.
//!
//! The members of a type stand under its bare name. That is unique in its crate, and the lint `unreachable_pub` ensures
//! that users can reach a type which is `pub`.

use crate::signatures::{generated_enum, signatures};
use quote::quote;
use std::collections::BTreeSet;
use std::path::Path;
use syn::{Attribute, Fields, Ident, ImplItem, Item, ItemImpl, ItemMod, TraitItem, Type, UseTree, Visibility};

/// The public items of a crate.
pub(crate) struct Interface {
    /// The paths that it exports, and the members of its public types.
    pub(crate) names: BTreeSet<String>,
    /// The [`signatures`] of all of them, sorted.
    pub(crate) signatures: Vec<String>,
}

impl Interface {
    pub(crate) fn read(root: &Path) -> Self {
        let mut found = Found::default();
        found.module(&parsed(root), root.parent().expect("a folder"), &Reach::Public("crate".to_owned()));
        let Found { paths: mut names, members, internal, private, mut signatures, reachable } = found;

        let exported: BTreeSet<&str> = names.iter().filter_map(|path| path.rsplit("::").next()).collect();
        let is_hidden = |name: &str| (internal.contains(name) || private.contains(name)) && !exported.contains(name);
        for (subject, lines) in reachable {
            if !subject.split_whitespace().any(is_hidden) {
                signatures.extend(lines);
            }
        }
        signatures.sort();

        let listed = members.into_iter().filter(|(owner, _)| !internal.contains(owner));
        names.extend(listed.map(|(owner, member)| owner + &member));
        Self { names, signatures }
    }
}

/// Who can name the items of a module.
#[derive(Clone)]
enum Reach {
    /// Everybody, by this path.
    Public(String),
    Internal,
    Private,
}

#[derive(Default)]
struct Found {
    paths: BTreeSet<String>,
    /// Types and traits, each with a member such as `.field` or `::method`.
    members: Vec<(String, String)>,
    /// The names that a module `internal` exports.
    internal: BTreeSet<String>,
    /// The types and traits that are not `pub`.
    private: BTreeSet<String>,
    /// The signatures of the items in public modules.
    signatures: Vec<String>,
    /// Other signatures, each after the tokens that name their item. They are public unless one of those is hidden.
    reachable: Vec<(String, Vec<String>)>,
}

impl Found {
    fn module(&mut self, items: &[Item], folder: &Path, reach: &Reach) {
        let names: Vec<String> = items.iter().flat_map(exported_names).filter(|name| name != "internal").collect();
        match reach {
            Reach::Public(path) => self.paths.extend(names.iter().map(|name| format!("{path}::{name}"))),
            Reach::Internal => self.internal.extend(names.iter().cloned()),
            Reach::Private => {}
        }

        for item in items {
            let Item::Mod(module) = item else {
                self.item(item);
                self.describe(item, reach);
                continue;
            };
            let inner = reach_of(module, reach, &names);
            let folder = folder.join(module.ident.to_string());
            if let Some((_, items)) = &module.content {
                self.module(items, &folder, &inner);
            } else {
                let file = [folder.with_extension("rs"), folder.join("mod.rs")].into_iter().find(|file| file.exists());
                self.module(&parsed(&file.expect("the module has a file")), &folder, &inner);
            }
        }
    }

    fn describe(&mut self, item: &Item, reach: &Reach) {
        if let Item::Impl(block) = item {
            let implemented = block.trait_.as_ref().map(|(path, _)| path);
            let owner = &block.self_ty;
            self.reachable.push((quote!(#implemented #owner).to_string(), signatures(item)));
        }

        let Some((visibility, name)) = declared_name(item) else { return };
        if is_public(visibility) {
            match reach {
                Reach::Public(_) => self.signatures.extend(signatures(item)),
                Reach::Private => self.reachable.push((name.to_string(), signatures(item))),
                Reach::Internal => {}
            }
        } else if matches!(item, Item::Enum(_) | Item::Struct(_) | Item::Trait(_)) {
            self.private.insert(name.to_string());
        }
    }

    fn item(&mut self, item: &Item) {
        match item {
            Item::Struct(it) if is_public(&it.vis) => self.fields(&it.ident, None, &it.fields),
            Item::Enum(it) if is_public(&it.vis) => {
                for variant in &it.variants {
                    self.member(&it.ident, &variant.ident);
                    self.fields(&it.ident, Some(&variant.ident), &variant.fields);
                }
            }
            Item::Trait(it) if is_public(&it.vis) => {
                for member in &it.items {
                    match member {
                        TraitItem::Const(member) => self.member(&it.ident, &member.ident),
                        TraitItem::Fn(member) => self.member(&it.ident, &member.sig.ident),
                        TraitItem::Type(member) => self.member(&it.ident, &member.ident),
                        _ => {}
                    }
                }
            }
            Item::Impl(it) => self.implementation(it),
            Item::Macro(it) if it.ident.is_none() => self.signatures.extend(generated_enum(&it.mac)),
            Item::Macro(it) if has_attribute(&it.attrs, "macro_export") => {
                self.paths.extend(it.ident.iter().map(|name| format!("crate::{name}!")));
            }
            _ => {}
        }
    }

    fn implementation(&mut self, block: &ItemImpl) {
        let Type::Path(owner) = &*block.self_ty else { return };
        let owner = &owner.path.segments.last().expect("a name").ident;
        for member in &block.items {
            match member {
                ImplItem::Const(it) if is_public(&it.vis) => self.member(owner, &it.ident),
                ImplItem::Fn(it) if is_public(&it.vis) => self.member(owner, &it.sig.ident),
                _ => {}
            }
        }
    }

    fn member(&mut self, owner: &Ident, name: &Ident) {
        self.members.push((owner.to_string(), format!("::{name}")));
    }

    fn fields(&mut self, owner: &Ident, variant: Option<&Ident>, fields: &Fields) {
        let prefix = variant.map_or_else(String::new, |variant| format!("::{variant}"));
        for (index, field) in fields.iter().enumerate() {
            if variant.is_some() || is_public(&field.vis) {
                let name = field.ident.as_ref().map_or_else(|| index.to_string(), Ident::to_string);
                self.members.push((owner.to_string(), format!("{prefix}.{name}")));
            }
        }
    }
}

/// The reach of a module, given that of its parent and the names which the parent exports.
fn reach_of(module: &ItemMod, parent: &Reach, exported: &[String]) -> Reach {
    let name = &module.ident;
    match parent {
        _ if name == "internal" => Reach::Internal,
        Reach::Public(path) if is_public(&module.vis) => Reach::Public(format!("{path}::{name}")),
        _ if is_public(&module.vis) || exported.contains(&format!("{{{name}::*}}")) => parent.clone(),
        _ => Reach::Private,
    }
}

fn exported_names(item: &Item) -> Vec<String> {
    match (item, declared_name(item)) {
        (Item::Use(it), _) if is_public(&it.vis) => imported_names(&it.tree, ""),
        (_, Some((visibility, name))) if is_public(visibility) => vec![name.to_string()],
        _ => Vec::new(),
    }
}

fn declared_name(item: &Item) -> Option<(&Visibility, &Ident)> {
    Some(match item {
        Item::Const(it) => (&it.vis, &it.ident),
        Item::Enum(it) => (&it.vis, &it.ident),
        Item::ExternCrate(it) => (&it.vis, &it.ident),
        Item::Fn(it) => (&it.vis, &it.sig.ident),
        Item::Mod(it) => (&it.vis, &it.ident),
        Item::Static(it) => (&it.vis, &it.ident),
        Item::Struct(it) => (&it.vis, &it.ident),
        Item::Trait(it) => (&it.vis, &it.ident),
        Item::Type(it) => (&it.vis, &it.ident),
        _ => return None,
    })
}

fn imported_names(tree: &UseTree, parent: &str) -> Vec<String> {
    match tree {
        UseTree::Path(it) => imported_names(&it.tree, &it.ident.to_string()),
        UseTree::Name(it) if it.ident == "self" => vec![parent.to_owned()],
        UseTree::Name(it) => vec![it.ident.to_string()],
        UseTree::Rename(it) => vec![it.rename.to_string()],
        UseTree::Glob(_) => vec![format!("{{{parent}::*}}")],
        UseTree::Group(it) => it.items.iter().flat_map(|tree| imported_names(tree, parent)).collect(),
    }
}

pub(crate) fn has_attribute(attributes: &[Attribute], name: &str) -> bool {
    attributes.iter().any(|attribute| attribute.path().is_ident(name))
}

pub(crate) fn is_public(visibility: &Visibility) -> bool {
    matches!(visibility, Visibility::Public(_))
}

fn parsed(file: &Path) -> Vec<Item> {
    let text = std::fs::read_to_string(file).expect("a source file");
    syn::parse_file(&text).unwrap_or_else(|error| panic!("{}: {error}", file.display())).items
}
