//! Reads the names of a crate's public items from its source, with all features. It does not expand macros.
//!
//! The members of a type stand under its bare name. That is unique in its crate, and the lint `unreachable_pub` ensures
//! that users can reach a type which is `pub`.

use std::collections::BTreeSet;
use std::path::Path;
use syn::{Fields, Ident, ImplItem, Item, ItemImpl, ItemMod, TraitItem, Type, UseTree, Visibility};

/// The paths that a crate exports, and the members of its public types.
pub(crate) fn public_items(root: &Path) -> BTreeSet<String> {
    let mut found = Found::default();
    found.module(&parsed(root), root.parent().expect("a folder"), &Reach::Public("crate".to_owned()));

    let Found { mut paths, members, internal } = found;
    let listed = members.into_iter().filter(|(owner, _)| !internal.contains(owner));
    paths.extend(listed.map(|(owner, member)| owner + &member));
    paths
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
            Item::Macro(it) if it.attrs.iter().any(|attribute| attribute.path().is_ident("macro_export")) => {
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
    let (visibility, name) = match item {
        Item::Use(it) if is_public(&it.vis) => return imported_names(&it.tree, ""),
        Item::Const(it) => (&it.vis, &it.ident),
        Item::Enum(it) => (&it.vis, &it.ident),
        Item::ExternCrate(it) => (&it.vis, &it.ident),
        Item::Fn(it) => (&it.vis, &it.sig.ident),
        Item::Mod(it) => (&it.vis, &it.ident),
        Item::Static(it) => (&it.vis, &it.ident),
        Item::Struct(it) => (&it.vis, &it.ident),
        Item::Trait(it) => (&it.vis, &it.ident),
        Item::Type(it) => (&it.vis, &it.ident),
        _ => return Vec::new(),
    };
    if is_public(visibility) { vec![name.to_string()] } else { Vec::new() }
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

fn is_public(visibility: &Visibility) -> bool {
    matches!(visibility, Visibility::Public(_))
}

fn parsed(file: &Path) -> Vec<Item> {
    let text = std::fs::read_to_string(file).expect("a source file");
    syn::parse_file(&text).unwrap_or_else(|error| panic!("{}: {error}", file.display())).items
}
