//! The two forms of a declaration: `context` and `machine`.

use super::{CommandId, ErrorId, EventId, Expr, Field, Name, Outcome, ValueExpr};
use super::{FieldId, Slot, SpanId, StateId, System};
use std::collections::{BTreeMap, BTreeSet};

/// The form in which a declaration is written.
#[derive(Clone, Debug)]
pub enum Form {
    /// `context`.
    Context,
    /// `machine`. It has one entity. Its first command creates the row, and the others are its transitions.
    Machine(Box<Machine>),
}

/// The facts that only a machine has.
#[derive(Clone, Debug)]
pub struct Machine {
    /// False if the parser has added the key.
    pub declares_key: bool,
    /// The fields that are declared in states, and are never absent there.
    pub state_fields: BTreeSet<FieldId>,
    /// The states that have a field, for each field that is declared in states.
    pub owners: BTreeMap<FieldId, BTreeSet<StateId>>,
    /// Present after `#[standalone]`.
    pub standalone: Option<Standalone>,
    /// Its constants that have an integer type of Rust.
    pub constants: Vec<IntegerConstant>,
    /// Its parts as their author wrote them.
    pub wording: Wording,
    /// Present after `#[sealed]`.
    pub seal: Option<Seal>,
    /// The calls of the author's Rust functions, in the order of their evaluation.
    pub calls: Vec<RustCall>,
    /// The errors with which transitions change the machine. To a store, such a step succeeds and emits the event.
    pub failures: Vec<(EventId, ErrorId)>,
}

/// `const LIMIT: u16 = 512;`. Each use has been replaced by the value.
#[derive(Clone, Debug)]
pub struct IntegerConstant {
    /// Its name.
    pub name: Name,
    /// Its documentation.
    pub docs: String,
    /// Its type in Rust.
    pub ty: Name,
    /// Its value.
    pub value: i128,
}

/// The methods of a machine whose Rust needs no runtime.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standalone {
    /// `#[standalone]`: those of typed states, and those that change it in place.
    Typed,
    /// `#[standalone(untyped)]`: only the latter.
    Untyped,
}

/// The parts of a machine that generated code quotes, each on one line.
#[derive(Clone, Debug, Default)]
pub struct Wording {
    /// The transitions, by the location of the name of their outcome.
    pub transitions: BTreeMap<SpanId, String>,
    /// The `let`s.
    pub definitions: Vec<String>,
    /// The rules.
    pub rules: Vec<String>,
    /// The numbers that are written as a byte, such as `b'a'`.
    pub bytes: BTreeSet<u8>,
}

/// A place at which a transition calls a Rust function. Its result is an input of the command, so a check tries every value. A step
/// makes the call for one input at most once.
#[derive(Clone, Debug)]
pub struct RustCall {
    /// The command.
    pub command: CommandId,
    /// The index of the input.
    pub input: usize,
    /// The path of the function.
    pub function: Name,
    /// The condition under which the evaluation gets there.
    pub is_reached: Expr,
    /// The arguments.
    pub arguments: Vec<Argument>,
}

/// An argument of a [`RustCall`].
#[derive(Clone, Debug)]
pub struct Argument {
    /// The parameter.
    pub parameter: Field,
    /// True if the parameter is a reference.
    pub is_borrowed: bool,
    /// The value.
    pub value: ValueExpr,
}

impl Machine {
    /// Returns true if a field is declared in a state.
    #[must_use]
    pub fn is_field_of(&self, state: StateId, field: FieldId) -> bool {
        self.owners.get(&field).is_some_and(|states| states.contains(&state))
    }

    /// Returns true if an input of a command is the result of a Rust function.
    #[must_use]
    pub fn is_result(&self, command: CommandId, input: usize) -> bool {
        self.calls.iter().any(|call| call.command == command && call.input == input)
    }

    /// Returns the error with which an outcome changes the machine.
    #[must_use]
    pub fn failure(&self, outcome: &Outcome) -> Option<ErrorId> {
        let event = outcome.emits.first()?.event;
        self.failures.iter().find(|(other, _)| *other == event).map(|(_, error)| *error)
    }
}

/// `#[sealed]`: other crates may use only the parts of a machine that are marked `pub`.
#[derive(Clone, Debug)]
pub struct Seal {
    /// True after `#[sealed(serde)]`.
    pub has_wire_form: bool,
    /// The key and the fields that are marked `pub`. Types, events, errors and commands have `is_public`.
    pub public_fields: BTreeSet<Slot>,
}

/// The states from which a transition of a machine starts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sources {
    /// `any`.
    Any,
    /// The named states, with the members of the named groups.
    Named(BTreeSet<StateId>),
}

impl System {
    /// The machine, if the declaration has that form.
    #[must_use]
    pub fn machine(&self) -> Option<&Machine> {
        match &self.form {
            Form::Context => None,
            Form::Machine(machine) => Some(machine),
        }
    }

    /// Returns true if the declaration is a machine.
    #[must_use]
    pub fn is_machine(&self) -> bool {
        self.machine().is_some()
    }

    /// Returns true for a machine that declares no key. Only the wording of reports and the reading of logs may depend on
    /// that.
    #[must_use]
    pub fn has_added_key(&self) -> bool {
        self.machine().is_some_and(|machine| !machine.declares_key)
    }
}
