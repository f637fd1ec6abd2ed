//! The names of the methods of machines, of Rust types and of derives.

use super::Scope;
use proc_macro2::{Ident, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::{Command, Entity, Field, Name, SpanId, TypeId};
use selvedge_spec::spelling::snake;

/// The traits that every generated data type has without being asked.
const IMPLEMENTED: [&str; 7] = ["Clone", "Debug", "PartialEq", "Eq", "Hash", "Serialize", "Deserialize"];

impl Scope<'_> {
    /// True if the declaration has the short form.
    pub(crate) fn is_machine(&self) -> bool {
        self.system.is_machine()
    }

    /// The word for a command in messages and documentation.
    pub(crate) fn command_noun(&self) -> &'static str {
        if self.is_machine() { "transition" } else { "command" }
    }

    /// True for the command that creates a machine.
    pub(crate) fn is_constructor(&self, command: &Command) -> bool {
        self.is_machine() && command.outcomes[0].effect.creates()
    }

    /// The typed method that takes the input of a command. That of a machine is private.
    pub(crate) fn typed_method(&self, command: &Command) -> Ident {
        let prefix = if self.is_machine() { "__" } else { "" };
        self.derived(&format!("{prefix}{}", snake(&command.name.text)), &command.name)
    }

    /// The trait of the states in which a command is legal: `AcceptsShip`.
    pub(crate) fn accepts_trait(&self, command: &Command) -> Ident {
        self.derived(&format!("Accepts{}", command.name), &command.name)
    }

    /// A method of rows whose name is not reserved. It gets a `_` if a field or a command has that name.
    pub(crate) fn unreserved_method(&self, entity: &Entity, name: &str) -> Ident {
        let is_taken = |name: &str| {
            let is_own = |command: &Command| self.system.entity(command.entity).name.text == entity.name.text;
            let is_command = self.system.commands.iter().any(|it| is_own(it) && snake(&it.name.text) == name);
            is_command || entity.key.name.text == name || entity.fields.iter().any(|field| field.name.text == name)
        };

        let mut name = name.to_owned();
        while is_taken(&name) {
            name.push('_');
        }
        format_ident!("{name}")
    }

    /// The getter of a typed row. That of a machine is `get_timeout` if `timeout` is another method.
    pub(crate) fn getter(&self, entity: &Entity, field: &Field) -> Ident {
        let name = &field.name.text;
        let is_own_method = ["new", "of", "row", "into_row", "into_any"].contains(&name.as_str());
        let is_transition = self.system.commands.iter().any(|command| command.written.text == *name);
        if self.is_machine() && (is_own_method || is_transition) {
            self.unreserved_method(entity, &format!("get_{name}"))
        } else {
            self.ident(&field.name)
        }
    }

    /// True for a type that stands for a Rust integer, such as `u8`.
    pub(crate) fn is_rust_integer(&self, id: TypeId) -> bool {
        self.system.type_def(id).is_rust_integer
    }

    /// The import that a module needs to read Rust integers.
    pub(crate) fn expand_integer_import(&self) -> TokenStream {
        let private = self.private();
        if self.system.types.iter().any(|def| def.is_rust_integer) {
            quote!(use #private::Integer as _;)
        } else {
            quote!()
        }
    }

    /// The tokens of a Rust path in the declaration, at its location.
    pub(crate) fn rust_path(&self, text: &str, at: SpanId) -> TokenStream {
        let mut tokens = TokenStream::new();
        for mut token in text.parse::<TokenStream>().unwrap_or_default() {
            token.set_span(self.span(at));
            tokens.extend([token]);
        }
        tokens
    }

    /// Imports the derive macros that are named without a path. A glob would also bring the caller's other traits, whose
    /// methods could then take the place of those that a guard calls.
    pub(crate) fn expand_derive_imports(&self) -> TokenStream {
        let mut known = [IMPLEMENTED.as_slice(), &["Copy", "Default", "PartialOrd", "Ord"]].concat();
        let mut tokens = TokenStream::new();
        for path in self.all_derives() {
            if !path.text.contains("::") && !known.contains(&path.as_str()) {
                known.push(path.as_str());
                let name = self.rust_path(&path.text, path.at);
                tokens.extend(quote!(use super::#name;));
            }
        }
        tokens
    }

    fn all_derives(&self) -> impl Iterator<Item = &Name> {
        let system = self.system;
        let of_types = system.types.iter().map(|def| &def.derives);
        let of_entities = system.entities.iter().map(|entity| &entity.derives);
        let of_payloads = system.errors.iter().chain(&system.events).map(|payload| &payload.derives);
        let of_commands = system.commands.iter().map(|command| &command.derives);
        of_types.chain(of_entities).chain(of_payloads).chain(of_commands).flatten()
    }

    /// The declared derives of a generated type, without the traits that it has anyway.
    pub(crate) fn declared_derives(&self, derives: &[Name], is_copy: bool, is_ordered: bool) -> TokenStream {
        let mut tokens = TokenStream::new();
        for path in derives {
            let is_implemented = match path.text.rsplit(':').next().unwrap_or_default() {
                "Copy" => is_copy,
                "PartialOrd" | "Ord" => is_ordered,
                last => IMPLEMENTED.contains(&last),
            };
            if !is_implemented {
                let path = self.rust_path(&path.text, path.at);
                tokens.extend(quote!(#[derive(#path)]));
            }
        }
        tokens
    }
}
