//! The checked declaration: the input of the macro, the interpreter and the documents.
//!
//! All types are plain data and implement `Send`. Source locations are indices ([`SpanId`]) into a
//! `Spans` table, because spans of the compiler cannot be sent to another thread. In a valid
//! [`System`] every id is in range and every name is resolved.

mod actor;
pub(crate) mod aggregate;
pub(crate) mod binders;
pub(crate) mod bound_size;
pub mod build;
mod chain;
pub(crate) mod clock_start;
pub(crate) mod command;
pub(crate) mod composite;
mod conditional;
mod constants;
mod edit_paths;
mod expr;
mod form;
pub(crate) mod influence;
mod int_set;
pub(crate) mod known_type;
pub(crate) mod lifecycle;
mod list;
mod literal;
mod lowered;
mod messages;
mod outside;
mod query;
mod reads;
pub(crate) mod records;
mod role;
mod rule;
pub(crate) mod rust_type;
mod start;
mod supplied;
mod table;
pub(crate) mod text;
pub(crate) mod time;
pub(crate) mod types;
mod view;
mod walk;

pub use actor::Actor;
pub use aggregate::Aggregate;
pub use binders::{Binder, PathRoots};
pub use bound_size::{Oversize, single_values, values_in};
pub use chain::{Chain, ChainOrigin};
pub use clock_start::names_time_beyond_clock;
pub use command::{
    Answers, Assignment, Change, Command, Effect, Emission, Outcome, RelatedChange, Target, ValueExpr, declared_paths,
    key_sources, sends_message, with_built_key,
};
pub use composite::{Slice, TypeOrigin, Variant, VariantData};
pub use conditional::Conditional;
pub use constants::{constants_in, outcome_conditions, rule_conditions};
pub use expr::{Comparison, Expr, Literal, Lookup, Path, Root, Rows, Step};
pub use form::{Argument, Form, IntegerConstant, Machine, RustCall, Seal, Sources, Standalone, Wording};
pub use influence::{add_fields, influencing_fields, operands};
pub use known_type::{KnownType, PointerWidth, rust_integer_range};
pub use lifecycle::{
    Entity, Fact, Facts, IntSet, Known, Move, Presence, Resettable, Slot, State, StateGroup, entered_state,
    initial_names,
};
pub use list::{Elements, ListEdit, ListQuery, Retained};
pub use lowered::LoweredSystem;
pub use messages::Inbox;
#[cfg(feature = "interpreter")]
pub(crate) use messages::{OPEN, WAITING};
pub use outside::{Boundary, Trigger};
pub use query::{Query, Selector, SortKey};
pub use reads::Read;
pub use records::RecordComparison;
pub use role::Role;
pub use rule::{
    ALLOWABLE_RULES, BUILTIN_RULES, Bound, ExemptPart, Exemption, Fairness, NestedPremise, Rule, RuleBody, RuleKind,
    RuleOrigin, RunBody, Sides, StepBody, TIMER_RULES,
};
pub use rust_type::{Entering, Legality, RustType};
pub use selvedge_arithmetic::{Arithmetic, BitOperation};
pub use start::{FirstRow, Start};
pub use supplied::{Supplied, SuppliedPart};
pub use table::{ColumnMapping, MOST_NAME_BYTES, SqlType, TableMapping};
pub use text::{Lengths, made_up};
pub use time::{CLOCK_END, CLOCK_START, Due, Time, timestamps_of_max};
pub use types::{Field, IntRange, Limit, Payload, Type, TypeDef, TypeKind, range, stored_range};
pub use view::{Freshness, View, ViewField};
pub use walk::ChildRole;

use crate::sort::inserted;
use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;

/// A source location: an index into the `Spans` of its text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct SpanId(pub u32);

/// A declared name with its location.
#[derive(Clone, Debug)]
pub struct Name {
    /// The name, without `r#`.
    pub text: String,
    /// The location.
    pub at: SpanId,
}

impl Name {
    /// The name, without `r#`.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.text
    }
}

impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident;)*) => {$(
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
        pub struct $name(pub usize);
    )*};
}

ids! {
    /// Index into [`System::actors`].
    ActorId;
    /// Index into [`System::types`].
    TypeId;
    /// Index into [`System::entities`].
    EntityId;
    /// Index into [`Entity::states`].
    StateId;
    /// Index into [`Entity::moves`].
    MoveId;
    /// Index into [`Entity::fields`].
    FieldId;
    /// Index into [`System::errors`].
    ErrorId;
    /// Index into [`System::events`].
    EventId;
    /// Index into [`System::commands`].
    CommandId;
    /// Index into [`Command::outcomes`].
    OutcomeId;
}

/// A declaration: a context with its items.
#[derive(Debug)]
pub struct System {
    /// The context's dotted name, such as `loom.resource`.
    pub name: Name,
    /// The version after `@`, if one is declared.
    pub version: Option<String>,
    /// The documentation comment above the context.
    pub docs: String,
    /// The form in which the declaration is written.
    pub form: Form,
    /// The actors, in declared order.
    pub actors: Vec<Actor>,
    /// The values that the server supplies, in declared order.
    pub supplied: Vec<Supplied>,
    /// Newtypes, enums, records and external types, in declared order.
    pub types: Vec<TypeDef>,
    /// Entities, in declared order.
    pub entities: Vec<Entity>,
    /// The errors of rejecting outcomes.
    pub errors: Vec<Payload>,
    /// The events of accepting outcomes.
    pub events: Vec<Payload>,
    /// The commands.
    pub commands: Vec<Command>,
    /// The views.
    pub views: Vec<View>,
    /// The bounds. The first one is the default.
    pub bounds: Vec<Bound>,
    /// The declared rules.
    pub rules: Vec<Rule>,
    /// The parts of the declaration to which a built-in rule does not apply.
    pub exemptions: Vec<Exemption>,
    /// The clock in the first worlds of a check, which `now` means in a bound: [`CLOCK_START`], or the start of an
    /// earlier leap year if the declaration names an instant that needs it.
    pub clock_start: i64,
    /// The end of the service's own items, if the declaration has an `outside` block.
    pub boundary: Option<Boundary>,
    /// The declaration with its outside systems, if this is only its [service](System::service).
    pub whole: Option<Arc<System>>,
}

// A derived `clone` is `#[inline]`, so each optimised crate would spend a second on a copy of its own.
impl Clone for System {
    fn clone(&self) -> Self {
        Self {
            name: self.name.clone(),
            version: self.version.clone(),
            docs: self.docs.clone(),
            form: self.form.clone(),
            actors: self.actors.clone(),
            supplied: self.supplied.clone(),
            types: self.types.clone(),
            entities: self.entities.clone(),
            errors: self.errors.clone(),
            events: self.events.clone(),
            commands: self.commands.clone(),
            views: self.views.clone(),
            bounds: self.bounds.clone(),
            rules: self.rules.clone(),
            exemptions: self.exemptions.clone(),
            clock_start: self.clock_start,
            boundary: self.boundary,
            whole: self.whole.clone(),
        }
    }
}

impl System {
    /// The last segment of the context's name.
    #[must_use]
    pub fn last_segment(&self) -> &str {
        self.name.text.rsplit('.').next().unwrap_or_default()
    }

    /// The entity with this id.
    #[must_use]
    pub fn entity(&self, id: EntityId) -> &Entity {
        &self.entities[id.0]
    }

    /// The type with this id.
    #[must_use]
    pub fn type_def(&self, id: TypeId) -> &TypeDef {
        &self.types[id.0]
    }

    /// The command with this id.
    #[must_use]
    pub fn command(&self, id: CommandId) -> &Command {
        &self.commands[id.0]
    }

    /// The type of an entity's key, and of references to its rows.
    #[must_use]
    pub fn identity(&self, entity: EntityId) -> &Type {
        &self.entity(entity).key.ty
    }

    /// Resolves newtypes and references to the type that they stand for.
    #[must_use]
    pub fn underlying_type<'t>(&'t self, ty: &'t Type) -> &'t Type {
        match ty {
            Type::Ref(entity) => self.underlying_type(self.identity(*entity)),
            Type::Named(id) => match &self.type_def(*id).kind {
                TypeKind::Newtype(base, _) => self.underlying_type(base),
                TypeKind::Enum(_) | TypeKind::Record(_) | TypeKind::External(_) => ty,
            },
            ty => ty,
        }
    }

    /// The enum, record or external type that a type stands for. `None` for base types and lists.
    #[must_use]
    pub fn underlying_kind<'t>(&'t self, ty: &'t Type) -> Option<&'t TypeKind> {
        match self.underlying_type(ty) {
            Type::Named(id) => Some(&self.type_def(*id).kind),
            _ => None,
        }
    }

    /// Returns true if values of the two types are interchangeable: the types are equal, or one is a reference and the
    /// other the key type of its entity.
    #[must_use]
    pub fn are_interchangeable(&self, left: &Type, right: &Type) -> bool {
        let refers = |reference: &Type, identity: &Type| matches!(reference, Type::Ref(entity) if self.identity(*entity) == identity);
        left == right || refers(left, right) || refers(right, left)
    }

    /// Returns true if a built-in rule does not apply to an outcome.
    #[must_use]
    pub fn is_exempt(&self, rule: &str, command: CommandId, outcome: OutcomeId) -> bool {
        let emits = |event| self.command(command).outcome(outcome).emissions().any(|it| it.event == event);
        self.exemptions.iter().filter(|exemption| exemption.rule == rule).any(|exemption| match exemption.part {
            ExemptPart::System => true,
            ExemptPart::Event(event) => emits(event),
            ExemptPart::Outcome(of, id) => (of, id) == (command, outcome),
        })
    }

    /// The commands that address `entity`, with their ids.
    pub fn commands_on(&self, entity: EntityId) -> impl Iterator<Item = (CommandId, &Command)> {
        self.commands
            .iter()
            .enumerate()
            .filter(move |(_, command)| command.entity == entity)
            .map(|(index, command)| (CommandId(index), command))
    }

    /// The changes of all outcomes, to addressed and to other rows.
    pub fn changes(&self) -> impl Iterator<Item = Change<'_>> {
        let outcomes =
            self.commands.iter().flat_map(|command| command.outcomes.iter().map(|outcome| (command.entity, outcome)));
        outcomes.flat_map(|(own, outcome)| outcome.changes(own))
    }

    /// Returns true if replies can have `more_events`: an outcome emits several events, or one for another row.
    #[must_use]
    pub fn has_more_events(&self) -> bool {
        self.commands.iter().flat_map(|command| &command.outcomes).any(Outcome::has_more_events)
    }

    /// Returns true if some command creates rows of an entity.
    #[must_use]
    pub fn creates_rows(&self, entity: EntityId) -> bool {
        self.changes().any(|change| change.entity == entity && change.effect.creates())
    }

    /// Returns true if `command` is legal in `state`: an outcome other than a rejection can answer there.
    #[must_use]
    pub fn is_legal(&self, command: CommandId, state: StateId) -> bool {
        let command = self.command(command);
        command.answers.states[state.0].iter().any(|id| !command.outcome(*id).is_rejection())
    }

    /// The states in which `command` is legal.
    #[must_use]
    pub fn legal_states(&self, command: CommandId) -> BTreeSet<StateId> {
        let count = self.entity(self.command(command).entity).states.len();
        inserted((0..count).map(StateId).filter(|state| self.is_legal(command, *state)))
    }
}
