//! The meaning of single words.
//!
//! In `send(size: u8): Open when size > 0`, the parser reads `size` as `input.size`. A word that can mean something else
//! there, such as a variant, keeps that meaning.

use super::parts::after_attributes;
use crate::ast::{EntityDecl, FieldDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Name, Slice};
use crate::name_map::{NameMap, NameSet};
use crate::parse::bindings::is_reserved;
use crate::parse::borrowed::slice_of;
use crate::parse::cursor::{Cursor, without_raw};
use crate::parse::recovery::is_punct;
use crate::parse::token::words_in;
use crate::parse::{Parsed, Parser};
use crate::spelling::pascal;
use proc_macro2::TokenTree;
use std::collections::BTreeSet;

#[derive(Default)]
pub(in crate::parse) struct Vocabulary {
    /// Each variant, as `Red` and as `Colour::Red`.
    pub(in crate::parse) variants: NameSet,
    /// The same for the variants that have fields.
    pub(in crate::parse) variants_with_data: NameSet,
    entities: NameSet,
    pub(in crate::parse) is_machine: bool,
    /// The states and their groups.
    states: NameSet,
    pub(super) transitions: NameSet,
    /// The words of the transition or rule that is being parsed, and of each `let` that it uses.
    pub(in crate::parse) words: BTreeSet<String>,
    /// The words of all transitions so far, by their name.
    earlier_words: NameMap<BTreeSet<String>>,
    /// The inputs of that transition which need no `input.`.
    pub(in crate::parse) bare_inputs: NameSet,
    /// Its inputs that are borrowed.
    pub(in crate::parse) borrowed_inputs: Vec<(String, Slice)>,
    /// The row that stands for `self` in that rule.
    pub(in crate::parse) name_of_self: Option<String>,
}

impl Vocabulary {
    /// Adds the variants of an enum, or the name and the states of an entity, before any item is parsed.
    pub(in crate::parse) fn add_words_of(&mut self, item: &Cursor<'_>) {
        let Some(TokenTree::Group(body)) = item.rest().last() else { return };
        let body = Vec::from_iter(body.stream());
        if let Some(entity) = item.name_after_keyword("entity") {
            self.entities.insert(entity);
            for member in body.split(|token| is_punct(token, ';')).map(after_attributes) {
                if matches!(member, [TokenTree::Ident(word), TokenTree::Ident(_), ..] if word == "states" || word == "group")
                {
                    words_in(&member[1..]).into_iter().for_each(|word| _ = self.states.insert(word));
                }
            }
        }
        let Some(ty) = item.name_after_keyword("enum") else { return };
        for variant in body.split(|token| is_punct(token, ',')).map(after_attributes) {
            let [TokenTree::Ident(name), rest @ ..] = variant else { continue };
            let name = without_raw(&name.to_string()).to_owned();
            for spelling in [format!("{ty}::{name}"), name] {
                if matches!(rest, [TokenTree::Group(_)]) {
                    self.variants_with_data.insert(spelling.as_str());
                }
                self.variants.insert(spelling);
            }
        }
    }

    /// Adds the words of the transitions above with this name. The current one then tests the same fields of its
    /// states, so the analysis can tell that it was their written guards which failed.
    pub(in crate::parse) fn inherit_words(&mut self, transition: &Name) {
        let all = self.earlier_words.or_insert(transition.as_str(), BTreeSet::new());
        all.append(&mut self.words);
        self.words.clone_from(all);
    }

    pub(super) fn add_states(&mut self, machine: &EntityDecl) {
        let groups = machine.groups.iter().map(|group| group.name.as_str());
        self.states = machine.states.iter().map(|state| state.name.as_str()).chain(groups).collect();
    }
}

impl Parser<'_> {
    pub(in crate::parse) fn is_variant_with_data(&self, word: &str) -> bool {
        self.vocabulary.borrow().variants_with_data.contains(word) && !self.type_names.borrow().contains(word)
    }

    /// Prepares for the command, view, transition, rule or bound with these tokens and inputs.
    pub(in crate::parse) fn begin_part(&self, tokens: &[TokenTree], inputs: &[FieldDecl]) {
        let written = tokens.len();
        let tokens = self.bindings.with_definitions(tokens);
        let mut variables = NameSet::default();
        collect_variables(&tokens, &mut variables);

        let in_definitions = words_in(&tokens[written..]);
        for FieldDecl { name, .. } in inputs {
            if variables.contains(&name.text) && in_definitions.contains(&name.text) {
                let message = format!("in a `let`, `{name}` could be this input or a variable of that name");
                self.sink.add(Diagnostic::new(Code::DuplicateName, name.at, message).help("rename the variable"));
            }
        }

        let vocabulary = &mut *self.vocabulary.borrow_mut();
        let others = [&variables, &vocabulary.variants, &vocabulary.states, &vocabulary.entities];
        // A machine always exists, so nobody means the tests `present` and `absent`.
        let is_machine = vocabulary.is_machine;
        let is_keyword =
            |name: &str| is_reserved(name) && name != "first" && !(is_machine && matches!(name, "present" | "absent"));
        let is_free = |name: &&str| !is_keyword(name) && !others.iter().any(|words| words.contains(name));
        vocabulary.bare_inputs = inputs.iter().map(|input| input.name.as_str()).filter(is_free).collect();
        vocabulary.borrowed_inputs =
            inputs.iter().filter_map(|input| Some((input.name.text.clone(), slice_of(&input.ty)?))).collect();
        vocabulary.words = words_in(&tokens).into_iter().collect();
        vocabulary.name_of_self = None;
    }
}

/// Adds the `x` of `all x in list`, `count(x in list)` and the like.
fn collect_variables(tokens: &[TokenTree], variables: &mut NameSet) {
    for pair in tokens.windows(2) {
        let variable = match pair {
            [TokenTree::Ident(word), name] if ["all", "some", "first", "for"].iter().any(|it| word == it) => {
                Some(name.clone())
            }
            [TokenTree::Ident(word), TokenTree::Group(rows)] if word == "count" => rows.stream().into_iter().next(),
            _ => None,
        };
        if let Some(TokenTree::Ident(name)) = variable {
            variables.insert(without_raw(&name.to_string()));
        }
    }
    for token in tokens {
        if let TokenTree::Group(group) = token {
            collect_variables(&Vec::from_iter(group.stream()), variables);
        }
    }
}

impl Cursor<'_> {
    /// Returns true if the name of an entity is next.
    pub(in crate::parse) fn peek_entity(&self) -> bool {
        self.peek_any_word().is_some_and(|word| self.parser().vocabulary.borrow().entities.contains(without_raw(&word)))
    }

    /// Returns true if the name of an input is next, and needs no `input.`.
    pub(in crate::parse) fn peek_bare_input(&self) -> bool {
        self.peek_any_word()
            .is_some_and(|word| self.parser().vocabulary.borrow().bare_inputs.contains(without_raw(&word)))
    }

    /// Consumes the name of a command. That of a transition stands for its command.
    pub(in crate::parse) fn command_name(&mut self) -> Parsed<Name> {
        let mut name = self.name("a command")?;
        if self.parser().vocabulary.borrow().transitions.contains(&name.text) {
            name.text = pascal(&name.text);
        }
        Ok(name)
    }
}
