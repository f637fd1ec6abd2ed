//! The global scope: all declared names, and the errors that have been reported about them.

use super::conditions::Expansion;
use super::suggestions::Suggester;
use crate::ast::FunctionDecl;
use crate::ast::{Allow, Attributes, Context, MachineDecl, PathDecl, TypeRef};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Sink};
use crate::ir::{ActorId, EntityId, ErrorId, EventId, Name, SpanId, Type, TypeDef, TypeId};
use crate::name_map::{NameMap, NameSet};
use crate::references::References;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// The declarations of one kind, with their locations.
pub(super) type DeclarationMap<T> = NameMap<(T, SpanId)>;

/// The names declared at the top of the context.
pub(super) struct GlobalScope<'a> {
    /// The calls of Rust functions so far.
    pub(super) rust_calls: RefCell<Vec<crate::ir::RustCall>>,
    sink: &'a Sink,
    pub(super) machine: Option<MachineDecl>,
    pub(super) actors: DeclarationMap<ActorId>,
    pub(super) types: DeclarationMap<TypeId>,
    pub(super) entities: DeclarationMap<EntityId>,
    pub(super) errors: DeclarationMap<ErrorId>,
    pub(super) events: DeclarationMap<EventId>,
    /// The entities whose states a view takes as a parameter. Their enums follow the types of the service.
    pub(super) state_types: Vec<EntityId>,
    /// The built-in type `Duration`, which follows these enums.
    pub(super) duration: TypeId,
    uses_duration: Cell<bool>,
    poisoned: RefCell<NameSet>,
    suggester: Suggester,
    /// Names that were reported as unknown, and fields and inputs whose type is unknown.
    unresolved: RefCell<NameSet>,
    /// Errors that are reported only once.
    reported: RefCell<NameSet>,
    /// Entities whose key could not be resolved. Everything that refers to them is skipped.
    keyless: RefCell<NameSet>,
    /// Entities with an incomplete command.
    incomplete: RefCell<NameSet>,
    references: RefCell<References>,
    /// The functions that have been checked.
    functions: RefCell<NameMap<Option<Rc<FunctionDecl>>>>,
    /// The work that the current expression has spent on its cases.
    pub(super) expansion: Cell<Expansion>,
    /// True while nothing is reported.
    is_quiet: Cell<bool>,
}

/// The base types by name.
pub(super) const BASES: [(&str, Type); 5] = [
    ("Bool", Type::Bool),
    ("Int", Type::Int),
    ("String", Type::String),
    ("Timestamp", Type::Timestamp),
    ("Json", Type::Json),
];

impl<'a> GlobalScope<'a> {
    /// Creates a scope in which nothing is declared.
    pub(super) fn without_names(poisoned: NameSet, sink: &'a Sink) -> Self {
        Self {
            sink,
            machine: None,
            actors: DeclarationMap::default(),
            types: DeclarationMap::default(),
            entities: DeclarationMap::default(),
            errors: DeclarationMap::default(),
            events: DeclarationMap::default(),
            state_types: Vec::new(),
            duration: TypeId(0),
            uses_duration: Cell::new(false),
            poisoned: RefCell::new(poisoned),
            suggester: Suggester::new(),
            unresolved: RefCell::default(),
            reported: RefCell::default(),
            keyless: RefCell::default(),
            incomplete: RefCell::default(),
            references: RefCell::default(),
            functions: RefCell::default(),
            rust_calls: RefCell::default(),
            expansion: Cell::default(),
            is_quiet: Cell::new(false),
        }
    }

    pub(super) fn new(context: &Context, poisoned: NameSet, sink: &'a Sink) -> Self {
        let mut scope = Self::without_names(poisoned, sink);
        scope.machine.clone_from(&context.machine);
        scope.duration = TypeId(context.service_types());
        scope.actors = scope.declarations("actor", &mut context.actors.iter().map(|decl| &decl.name), ActorId);
        scope.entities = scope.declarations("entity", &mut context.entities.iter().map(|decl| &decl.name), EntityId);
        scope.add_state_types(context);
        let added = scope.state_types.len() + 1;
        let type_id = |index| TypeId(if index < context.service_types() { index } else { index + added });
        scope.types = scope.declarations("type", &mut context.types.iter().map(|decl| &decl.name), type_id);
        scope.errors = scope.declarations("error", &mut context.errors.iter().map(|decl| &decl.name), ErrorId);
        scope.events = scope.declarations("event", &mut context.events.iter().map(|decl| &decl.name), EventId);

        for decl in &context.types {
            let is_word = ["List", "ref"].contains(&decl.name.as_str());
            if is_word || BASES.iter().any(|(base, _)| *base == decl.name.text) {
                let message = format!("`{}` is a type of the language", decl.name);
                scope.report(
                    Diagnostic::new(Code::ReservedName, decl.name.at, message).help("choose another name for yours"),
                );
            }
        }

        scope
    }

    /// A declared type with the name `ClaimState` takes precedence.
    fn add_state_types(&mut self, context: &Context) {
        for parameter in context.views.iter().flat_map(|view| &view.parameters) {
            if let TypeRef::Named(name) = &parameter.ty
                && let Some((entity, _)) = self.entity_of_states(name)
                && !self.state_types.contains(&entity)
                && context.types.iter().all(|decl| decl.name.text != name.text)
            {
                self.state_types.push(entity);
                self.duration.0 += 1;
            }
        }
    }

    /// Finds `Claim` for the name `ClaimState`.
    pub(super) fn entity_of_states(&self, name: &Name) -> Option<(EntityId, SpanId)> {
        self.entities.get(name.text.strip_suffix("State")?).copied()
    }

    /// Resolves the type of a view's parameter, if it is the enum of an entity's states.
    pub(super) fn state_type(&self, reference: &TypeRef) -> Option<TypeId> {
        let TypeRef::Named(name) = reference else { return None };
        let (entity, declared) = self.entity_of_states(name)?;
        let index = self.state_types.iter().position(|known| *known == entity)?;

        self.add_reference(name, declared);
        Some(TypeId(self.duration.0 - self.state_types.len() + index))
    }

    /// Returns the built-in type `Duration`, and records that the declaration uses it.
    pub(super) fn duration(&self) -> TypeId {
        // A declared type may have this name as long as the built-in one is not needed.
        if let (false, Some((_, at))) = (self.uses_duration.replace(true), self.types.get(TypeDef::DURATION)) {
            let message = "`Duration` is a type of the language where a declaration has durations";
            self.report(Diagnostic::new(Code::ReservedName, *at, message).help("choose another name for yours"));
        }
        self.duration
    }

    pub(super) fn uses_duration(&self) -> bool {
        self.uses_duration.get()
    }

    pub(super) fn report(&self, problem: Diagnostic) {
        if !self.is_quiet.get() {
            self.sink.add(problem);
        }
    }

    /// Resolves something only to learn its type. This reports and records nothing.
    pub(super) fn quietly<T>(&self, resolve: impl FnOnce() -> T) -> T {
        let was_quiet = self.is_quiet.replace(true);
        let resolved = self.resolve_again(resolve);
        self.is_quiet.set(was_quiet);
        resolved
    }

    pub(super) fn add_function(&self, function: &FunctionDecl) {
        self.functions.borrow_mut().insert(function.name.as_str(), Some(Rc::new(function.clone())));
    }

    /// Suppresses the calls of a function that has an error.
    pub(super) fn remove_function(&self, name: &Name) {
        self.functions.borrow_mut().insert(name.as_str(), None);
    }

    /// Finds a function. Returns `None` if it has an error, or after reporting that it is unknown.
    pub(super) fn function(&self, name: &Name) -> Option<Rc<FunctionDecl>> {
        let functions = self.functions.borrow();
        let Some(found) = functions.get(&name.text) else {
            self.report_unknown("function", name, &mut functions.names());
            return None;
        };
        found.clone().inspect(|function| self.add_reference(name, function.name.at))
    }

    /// The number of reported problems. Compare it before and after a stage to see whether the stage found any.
    pub(super) fn problems(&self) -> usize {
        self.sink.count()
    }

    /// Suppresses further errors about this name.
    pub(super) fn poison(&self, name: &Name) {
        self.poisoned.borrow_mut().insert(name.as_str());
    }

    /// Suppresses further errors about this name, and prevents that a payload field takes its value from another
    /// declaration of the name.
    pub(super) fn mark_unresolved(&self, name: &Name) {
        self.poison(name);
        self.unresolved.borrow_mut().insert(name.as_str());
    }

    pub(super) fn is_unresolved(&self, name: &str) -> bool {
        self.unresolved.borrow().contains(name)
    }

    pub(super) fn is_poisoned(&self, name: &str) -> bool {
        self.poisoned.borrow().contains(name)
    }

    /// Suppresses further errors about this entity.
    pub(super) fn poison_entity(&self, name: &Name) {
        self.keyless.borrow_mut().insert(name.as_str());
    }

    /// Records that a command of this entity is incomplete. Nothing is concluded from what its commands do not do.
    pub(super) fn mark_incomplete(&self, entity: &Name) {
        self.incomplete.borrow_mut().insert(entity.as_str());
    }

    pub(super) fn is_incomplete(&self, entity: &str) -> bool {
        self.incomplete.borrow().contains(entity)
    }

    /// Finds an entity. Returns `None` after reporting an error, or if the entity's key could not be resolved.
    pub(super) fn entity(&self, name: &Name) -> Option<EntityId> {
        self.find("entity", name, &self.entities).filter(|_| !self.keyless.borrow().contains(&name.text))
    }

    /// Creates a symbol table and reports duplicate names. The ids count every declaration, so that they are indices
    /// into the declared list.
    pub(super) fn declarations<T>(
        &self,
        kind: &str,
        names: &mut dyn Iterator<Item = &Name>,
        id: impl Fn(usize) -> T,
    ) -> DeclarationMap<T> {
        let mut table = DeclarationMap::default();
        for (index, name) in names.enumerate() {
            if let Some((_, first)) = table.get(&name.text) {
                self.report_duplicate(kind, name, *first);
            } else {
                table.insert(name.as_str(), (id(index), name.at));
            }
        }
        table
    }

    /// Reports duplicate names.
    pub(super) fn check_distinct(&self, kind: &str, names: &mut dyn Iterator<Item = &Name>) {
        self.declarations(kind, names, |index| index);
    }

    pub(super) fn report_duplicate(&self, kind: &str, name: &Name, first: SpanId) {
        let message = format!("a second {kind} `{name}`");
        self.report(Diagnostic::new(Code::DuplicateName, name.at, message).related(first, "the first one"));
    }

    /// Finds a name. Returns `None` after reporting that it is unknown.
    pub(super) fn find<T: Copy>(&self, kind: &str, name: &Name, table: &DeclarationMap<T>) -> Option<T> {
        let Some((id, declared)) = table.get(&name.text) else {
            self.report_unknown(kind, name, &mut table.names());
            return None;
        };
        self.add_reference(name, *declared);
        Some(*id)
    }

    /// Resolves the names after `by`.
    pub(super) fn actors(&self, names: &[Name]) -> Vec<ActorId> {
        self.check_distinct("actor", &mut names.iter());
        let mut ids = Vec::new();
        for name in names {
            if let Some((id, declared)) = self.actors.get(&name.text) {
                self.add_reference(name, *declared);
                ids.push(*id);
            } else {
                self.report_unknown("actor", name, &mut self.actors.names());
            }
        }
        ids
    }

    /// Records that a name refers to a declaration.
    pub(super) fn add_reference(&self, name: &Name, declared: SpanId) {
        self.references.borrow_mut().declared.push((name.at, declared));
    }

    /// Resolves something a second time, without recording its references again.
    pub(super) fn resolve_again<T>(&self, resolve: impl FnOnce() -> T) -> T {
        let known = self.references.take();
        let resolved = resolve();
        self.references.replace(known);
        resolved
    }

    /// Records the name that a condition binds to a row.
    pub(super) fn add_row_name(&self, name: &Name, entity: EntityId) {
        self.references.borrow_mut().rows.push((name.clone(), entity));
    }

    /// Records the name that a condition binds to the elements of a list.
    pub(super) fn add_element_name(&self, name: &Name, list: &PathDecl) {
        self.references.borrow_mut().elements.push((name.clone(), list.to_string()));
    }

    /// Records a named constant or a `let`.
    pub(super) fn add_constant(&self, name: &Name, value: String, attributes: &Attributes) {
        let constant = (name.clone(), value, attributes.docs.clone());
        self.references.borrow_mut().constants.push(constant);
    }

    /// Lists each use of a name so far, with its declaration.
    pub(super) fn uses(&self) -> Vec<(SpanId, SpanId)> {
        self.references.borrow().declared.clone()
    }

    pub(super) fn into_references(self) -> References {
        self.references.into_inner()
    }

    /// Returns true if this error has not been reported before.
    pub(super) fn is_first_report(&self, matter: String) -> bool {
        !self.is_quiet.get() && self.reported.borrow_mut().insert(matter)
    }

    /// Reports an unknown name and suggests a similar candidate. Each name is reported once, because the error is
    /// usually in its missing declaration.
    pub(super) fn report_unknown(&self, kind: &str, name: &Name, candidates: &mut dyn Iterator<Item = &str>) {
        if self.is_quiet.get() || self.is_poisoned(&name.text) {
            return;
        }
        self.mark_unresolved(name);
        let candidates = self.suggester.candidates(candidates);
        let could_stand = candidates.iter().map(ToString::to_string).collect();
        self.references.borrow_mut().candidates.push((name.at, could_stand));
        self.report(self.suggester.unknown_name(kind, name, &candidates));
    }

    /// Reports a text that has two readings. The analysis goes on with the one by which stored rows were written, so
    /// that `diff` and `migrate` can read an old version.
    pub(super) fn report_two_readings(&self, at: SpanId, message: String, help: String) {
        // The body of a function is analysed for each call and each case.
        if !self.sink.ignores_lints() && !self.sink.has(Code::TwoReadings, at) {
            self.report(Diagnostic::new(Code::TwoReadings, at, message).help(help));
        }
    }

    /// Returns true for a text of which no code is generated, such as a lemma or the old version of a migration.
    pub(super) fn is_only_checked(&self) -> bool {
        self.sink.ignores_lints()
    }

    /// Reports a lint unless an attribute of the item allows it.
    pub(super) fn lint(&self, attributes: &Attributes, problem: Diagnostic) {
        let code = problem.code;
        if let Some(allow) = attributes.allows.iter().find(|allow| allow.code.text == code.name()) {
            allow.used.set(true);
            return;
        }
        // An attribute with an unknown code was probably meant for this lint. It is reported itself.
        let is_lint = |allow: &Allow| Code::named(&allow.code.text).is_some_and(Code::is_allowable);
        if self.sink.ignores_lints() || !attributes.allows.iter().all(is_lint) {
            return;
        }
        let mend = problem.help.as_ref().map_or(String::new(), |help| format!("{help}, or "));
        let help = format!("{mend}write `#[allow({code}, reason = \"...\")]` before it if it is meant");
        self.report(problem.help(help));
    }
}
