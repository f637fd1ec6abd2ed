//! Lists every public way to make or change a row, from the compiler's own expansion of two declarations.
//!
//! A new method fails this test until it has a kind here. The manual must say what each kind of loading verifies.

use quote::ToTokens;
use std::collections::BTreeSet;
use syn::{FnArg, ImplItem, Item, Signature, TraitItem, Visibility};

/// The types that contain a row.
const HOLDERS: &str = "Door AnyDoor DoorRow DoorStore HangOutcome Lamp AnyLamp LampRow LampStore NewOutcome";

/// They run the code of the dispatcher, which a check explores.
const COMMANDS: &str = "execute hang do_hang push do_push pull do_pull wall do_wall scrap do_scrap new new_with light";
/// They test the rules about the row, or take a row that exists already.
const LOADING: &str = "deserialize decode read load insert insert_typed remove clone prepare";
/// They can give a row that breaks a rule about that row.
const UNCHECKED: &str = "decode_unchecked from_fields_unchecked load_unchecked dispatch_with_unchecked_totals";
/// They return the same row in another form, a carried value, or an empty store.
const ACCESS: &str = "from try_from into_any row get get_mut slot at at_mut iter carry carried_mut into_parts default";

#[derive(Default)]
struct Ways {
    names: BTreeSet<String>,
}

fn has_word(tokens: &impl ToTokens, words: &str) -> bool {
    let text = tokens.to_token_stream().to_string();
    text.split(|letter: char| !letter.is_alphanumeric()).any(|found| words.split(' ').any(|word| word == found))
}

impl Ways {
    fn add_item(&mut self, item: &Item) {
        let is_open = |visibility: &Visibility| !matches!(visibility, Visibility::Inherited);
        match item {
            Item::Mod(module) => module.content.iter().flat_map(|it| &it.1).for_each(|item| self.add_item(item)),
            Item::Struct(it) if has_word(&it.ident, HOLDERS) => {
                assert!(it.fields.iter().all(|field| !is_open(&field.vis)), "a field of `{}` is public", it.ident);
            }
            Item::Fn(it) if is_open(&it.vis) => self.add(&it.sig, false),
            Item::Trait(it) => {
                for item in &it.items {
                    if let TraitItem::Fn(method) = item {
                        self.add(&method.sig, true);
                    }
                }
            }
            Item::Impl(it) => {
                for item in &it.items {
                    if let ImplItem::Fn(method) = item
                        && (it.trait_.is_some() || is_open(&method.vis))
                    {
                        self.add(&method.sig, has_word(&it.self_ty, HOLDERS));
                    }
                }
            }
            _ => {}
        }
    }

    fn add(&mut self, signature: &Signature, is_of_holder: bool) {
        let is_row =
            |tokens: &dyn ToTokens| has_word(&tokens, HOLDERS) || (is_of_holder && has_word(&tokens, "Self self"));
        let changes = signature.inputs.iter().any(|input: &FnArg| has_word(input, "mut") && is_row(input));
        let makes = is_row(&signature.output) && !has_word(&signature.output, "Key");
        if changes || makes {
            self.names.insert(signature.ident.to_string());
        }
    }
}

#[test]
#[ignore = "slow: compiles other crates"]
fn every_way_to_a_row_is_a_command_or_is_documented() {
    let mut ways = Ways::default();
    for item in &syn::parse_file(&crate::downstream::expansion("ways")).unwrap().items {
        ways.add_item(item);
    }

    let names =
        |lists: &[&str]| lists.iter().flat_map(|list| list.split(' ')).map(str::to_owned).collect::<BTreeSet<_>>();
    assert_eq!(ways.names, names(&[COMMANDS, LOADING, UNCHECKED, ACCESS]));

    let page = include_str!("../../docs/reference/generated-api.md");
    for (kind, list) in [("| loading", LOADING), ("| unchecked", UNCHECKED)] {
        for name in list.split(' ') {
            assert!(page.lines().any(|line| line.starts_with(kind) && line.contains(&format!("`{name}`"))), "{name}");
            assert_eq!(name.contains("unchecked"), list == UNCHECKED, "{name}");
        }
    }
}
