//! The names that the expansion adds. They give way to those of the author, who in turn cannot hide the prelude.

use proc_macro2::Ident;
use quote::format_ident;
use selvedge_spec::ir::{System, TypeOrigin};
use std::collections::{BTreeMap, BTreeSet};

/// The types, traits and variants that generated code names without a path.
const PRELUDE: &str = "BTreeSet Default Err From Into IntoIterator None Ok Option Result Sized Some String Vec";

/// The variables of generated methods, other than the numbered ones.
const VARIABLES: &str = "carried fields items lhs now output rhs state";

pub(crate) struct Names {
    /// `AnyTcp`
    pub(crate) any: Ident,
    /// `TypedTcp`
    pub(crate) typed: Ident,
    /// `TcpState`
    pub(crate) state: Ident,
    /// `TcpEvent`
    pub(crate) event: Ident,
    /// `TcpError`
    pub(crate) error: Ident,
    /// Its variant `Refused`.
    pub(crate) refused: Ident,
    pub(crate) fields: Ident,
    /// The function that makes a machine of its parts.
    pub(crate) assemble: Ident,
    /// The function that makes the error `Refused`.
    pub(crate) refuse: Ident,
    pub(crate) rejected: Ident,
    pub(crate) prepared: Ident,
    pub(crate) timestamp: Ident,
    pub(crate) duration: Ident,
    /// The type parameter `S`.
    pub(crate) state_parameter: Ident,
    /// The type parameter `T`.
    pub(crate) carried: Ident,
    /// The names of the constants, in their order.
    pub(crate) constants: Vec<Ident>,
    /// The declared types that have a name of the prelude, each with its name in Rust.
    renamed: BTreeMap<String, String>,
    types: BTreeSet<String>,
    /// The transitions and the getters.
    methods: BTreeSet<String>,
    inputs: BTreeSet<String>,
}

/// Appends `_` to a name until it is free.
fn free(mut name: String, is_taken: impl Fn(&str) -> bool) -> String {
    while is_taken(&name) {
        name.push('_');
    }
    name
}

impl Names {
    pub(super) fn new(system: &System) -> Self {
        let entity = &system.entities[0];
        let machine = entity.name.as_str();
        let declared = system.types.iter().filter(|def| !def.is_built_in() && !matches!(def.origin, TypeOrigin::Tag));
        let mut types: BTreeSet<_> = declared.map(|def| def.name.text.clone()).collect();
        types.extend(entity.states.iter().map(|state| state.name.text.clone()).chain([machine.to_owned()]));

        let mut renamed = BTreeMap::new();
        for name in PRELUDE.split(' ') {
            if types.contains(name) {
                let other = free(format!("{machine}{name}"), |it| types.contains(it));
                types.insert(other.clone());
                renamed.insert(name.to_owned(), other);
            }
        }

        let mut constants = Vec::new();
        for constant in system.machine().iter().flat_map(|machine| &machine.constants) {
            let is_taken = |name: &str| types.contains(name) || PRELUDE.split(' ').any(|word| word == name);
            let name = free(constant.name.text.clone(), |name| is_taken(name) || name == "Self");
            constants.push(format_ident!("{name}"));
            types.insert(name);
        }

        // `Rejected` becomes `TcpRejected` if a state has its name.
        let mut claim = |wanted: &str| {
            let may_be_prefixed = types.contains(wanted) && !wanted.contains(machine) && wanted.len() > 1;
            let name = if may_be_prefixed { format!("{machine}{wanted}") } else { wanted.to_owned() };
            let name = free(name, |it| types.contains(it));
            types.insert(name.clone());
            format_ident!("{name}")
        };
        let refused = free("Refused".to_owned(), |it| system.errors.iter().any(|error| error.name.text == it));
        let transitions = system.commands.iter().map(|command| &command.written);
        let fields = entity.fields.iter().chain([&entity.key]).map(|field| &field.name);
        Self {
            any: claim(&format!("Any{machine}")),
            typed: claim(&format!("Typed{machine}")),
            state: claim(&format!("{machine}State")),
            event: claim(&format!("{machine}Event")),
            error: claim(&format!("{machine}Error")),
            refused: format_ident!("{refused}"),
            fields: claim("Fields"),
            assemble: claim("machine"),
            refuse: claim("refused"),
            rejected: claim("Rejected"),
            prepared: claim("Prepared"),
            timestamp: claim("Timestamp"),
            duration: claim("Duration"),
            state_parameter: claim("S"),
            carried: claim("T"),
            constants,
            renamed,
            types,
            methods: transitions.chain(fields).map(|name| name.text.clone()).collect(),
            inputs: system.commands.iter().flat_map(|it| &it.inputs).map(|input| input.name.text.clone()).collect(),
        }
    }

    pub(super) fn of_type<'n>(&'n self, declared: &'n str) -> &'n str {
        self.renamed.get(declared).map_or(declared, String::as_str)
    }

    /// The name of the variable for an input.
    pub(super) fn of_input(&self, declared: &str) -> String {
        let is_numbered = ["item", "index", "next", "has"]
            .iter()
            .any(|stem| declared.strip_prefix(stem).is_some_and(|number| number.parse::<usize>().is_ok()));
        let is_reserved = VARIABLES.split(' ').chain(PRELUDE.split(' ')).any(|word| word == declared);
        if is_numbered || is_reserved || self.types.contains(declared) {
            return free(format!("{declared}_"), |it| self.inputs.contains(it) || self.types.contains(it));
        }
        declared.to_owned()
    }

    /// A method that every machine has. It gets a `_` if a transition or a field has its name.
    pub(crate) fn method(&self, wanted: &str) -> Ident {
        format_ident!("{}", free(wanted.to_owned(), |it| self.methods.contains(it)))
    }
}
