//! The obstacles to a standalone machine: a need for the runtime, or a value that would have to be copied or kept
//! although it is only owned or borrowed.

use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{
    Command, Expr, Field, FieldId, Machine, Name, Outcome, Slice, Slot, SpanId, Standalone, StateId, Step, System,
    Time, Type, TypeDef, TypeKind, TypeOrigin, ValueExpr, entered_state,
};
use crate::name_map::NameSet;

/// The methods that a machine has without an import.
const METHODS_OF_PRELUDE: [&str; 8] = ["clone", "clone_from", "clone_into", "eq", "into", "ne", "to_owned", "try_into"];

/// Lists the reasons why a valid declaration cannot become Rust that needs no runtime.
#[must_use]
pub fn obstacles_to_standing_alone(system: &System) -> Vec<Diagnostic> {
    let Some(machine) = system.machine() else {
        let problem = Diagnostic::new(Code::Syntax, system.name.at, "a `context` needs the store of the runtime");
        return vec![problem.help("declare a `machine`, or include this with `selvedge::lifecycle!`")];
    };
    let mut obstacles = Obstacles { system, machine, found: Vec::new() };
    obstacles.check_items();
    obstacles.check_names();
    obstacles.check_methods();
    obstacles.check_fields();
    for command in &system.commands {
        for outcome in &command.outcomes {
            obstacles.check_calendar(outcome);
            obstacles.check_moves(command, outcome);
        }
    }
    obstacles.found.dedup_by_key(|problem| problem.at);
    obstacles.found
}

/// Words the error for a number that is out of range, if its field is one of those that stand for a part of a borrowed input.
pub(super) fn part_outside_input(system: &System, command: &Command, field: &Field, at: SpanId) -> Option<Diagnostic> {
    let has_field =
        |def: &TypeDef| matches!(&def.kind, TypeKind::Record(own) if own.iter().any(|it| std::ptr::eq(it, field)));
    system.types.iter().find(|def| matches!(def.origin, TypeOrigin::Part(_)) && has_field(def))?;
    let borrowed = command.inputs.iter().filter(|input| system.slice(&input.ty) == Some(Slice::Bytes));
    let inputs: Vec<_> = borrowed.map(|input| format!("`{}`", input.name)).collect();
    let problem = Diagnostic::new(Code::OutOfRange, at, format!("a part may lie outside {}", inputs.join(" or ")));
    Some(problem.help("for `[start..end]`, show `start <= end` and `end <= len()` with the guard, or with `min`"))
}

struct Obstacles<'a> {
    system: &'a System,
    machine: &'a Machine,
    found: Vec<Diagnostic>,
}

/// The kinds of foreign values that a field may have.
#[derive(Clone, Copy, PartialEq)]
enum Admits {
    Neither,
    Owned,
    OwnedAndBorrowed,
}

impl Obstacles<'_> {
    fn report(&mut self, name: &Name, message: String, help: &str) {
        self.found.push(Diagnostic::new(Code::TypeMismatch, name.at, message).help(help));
    }

    fn needs_runtime(&mut self, name: &Name, reason: &str, help: &str) {
        self.report(name, format!("`{name}` needs the runtime, because it {reason}"), help);
    }

    fn check_items(&mut self) {
        let system = self.system;
        let entity = &system.entities[0];
        if self.machine.seal.as_ref().is_some_and(|seal| seal.has_wire_form) {
            self.needs_runtime(&entity.name, "has a wire format", "write `#[sealed]`, without `(serde)`");
        }
        for view in &system.views {
            self.needs_runtime(&view.name, "is a view of a store", "remove it");
        }

        for def in system.types.iter().filter(|def| matches!(def.origin, TypeOrigin::Declared)) {
            if matches!(def.kind, TypeKind::External(_)) || def.rust.is_some() {
                let help =
                    "put `#[standalone]` before the machine: a state can then own a value of `type Name = path::Name;`";
                self.needs_runtime(&def.name, "is compared by its JSON", help);
            }
        }
    }

    /// The machine, its states and the declared types become the types of one module.
    fn check_names(&mut self) {
        let entity = &self.system.entities[0];
        let is_defined = |def: &&TypeDef| {
            let has_name = matches!(def.origin, TypeOrigin::Declared | TypeOrigin::Enum(_) | TypeOrigin::Parameter);
            has_name && !def.is_rust_integer && !def.is_built_in()
        };
        let types = self.system.types.iter().filter(is_defined).map(|def| &def.name);
        let mut seen = NameSet::default();
        for name in [&entity.name].into_iter().chain(types).chain(entity.states.iter().map(|state| &state.name)) {
            if !name.text.starts_with(char::is_uppercase) {
                let message = format!("Rust could take the type `{name}` for a variable");
                self.report(name, message, "begin it with a capital letter");
            } else if !seen.insert(name.as_str()) {
                let problem =
                    Diagnostic::new(Code::NameCollision, name.at, format!("two types would be `{name}` in Rust"));
                self.found.push(problem.help("rename one of them: the machine and each state are types too"));
            }
        }
    }

    /// In a state without such a transition, a call would compile as that of the trait.
    fn check_methods(&mut self) {
        let names = self.system.commands.iter().map(|command| &command.written);
        let is_typed = self.machine.standalone != Some(Standalone::Untyped);
        for name in names.filter(|name| is_typed && METHODS_OF_PRELUDE.contains(&name.as_str())) {
            let message = format!("a machine has `{name}` in each state, from a trait of Rust's prelude");
            let problem = Diagnostic::new(Code::ReservedName, name.at, message);
            self.found.push(problem.help("choose another name for the transition"));
        }
    }

    fn check_fields(&mut self) {
        let system = self.system;
        let entity = &system.entities[0];
        for def in
            system.types.iter().filter(|def| !matches!(def.origin, TypeOrigin::Borrowed(_) | TypeOrigin::Part(_)))
        {
            match &def.kind {
                TypeKind::Record(fields) => fields.iter().for_each(|field| self.check_field(field, Admits::Neither)),
                TypeKind::Newtype(base, _) => self.check_type(&def.name, base, Admits::Neither),
                TypeKind::Enum(_) | TypeKind::External(_) => {}
            }
        }
        self.check_field(&entity.key, Admits::Neither);
        for (index, field) in entity.fields.iter().enumerate() {
            let is_of_state = self.machine.state_fields.contains(&FieldId(index));
            self.check_type(&field.name, &field.ty, if is_of_state { Admits::Owned } else { Admits::Neither });
        }
        let inputs = system.commands.iter().flat_map(|command| &command.inputs);
        for field in inputs.chain(system.events.iter().flat_map(|event| &event.fields)) {
            self.check_field(field, Admits::OwnedAndBorrowed);
        }
        for field in system.errors.iter().flat_map(|error| &error.fields) {
            self.check_field(field, Admits::Neither);
        }
        for argument in self.machine.calls.iter().flat_map(|call| &call.arguments) {
            let parameter = &argument.parameter;
            if system.is_owned(&parameter.ty) && !argument.is_borrowed {
                let message = format!("`{}` would take its value from the machine", parameter.name);
                self.report(&parameter.name, message, "declare the parameter as a reference");
            }
        }
    }

    fn check_field(&mut self, field: &Field, admits: Admits) {
        self.check_type(&field.name, &field.ty, if field.optional { Admits::Neither } else { admits });
    }

    fn check_type(&mut self, name: &Name, ty: &Type, admits: Admits) {
        match ty {
            Type::List(element) | Type::Set(element) => self.check_type(name, element, Admits::Neither),
            Type::Json => self.needs_runtime(name, "holds JSON", "declare a `record`, or let a state own a Rust type"),
            Type::Ref(_) => self.needs_runtime(name, "refers to a row of a store", "give it the type of the key"),
            _ if self.system.is_owned(ty) && admits == Admits::Neither => {
                let help = "it can be a whole input, or a field of a state or an event, without `Option`; \
                    a value that every state has is carried, by `new_with`";
                self.report(name, format!("`{name}` cannot own a Rust value"), help);
            }
            _ if self.system.slice(ty).is_some() && admits != Admits::OwnedAndBorrowed => {
                let help =
                    "it can be a whole input or a field of an event, without `Option`; keep its length, or a `Vec<u8>`";
                self.report(name, format!("`{name}` cannot have a borrowed value"), help);
            }
            _ => {}
        }
    }

    fn check_calendar(&mut self, outcome: &Outcome) {
        let has_calendar =
            |it: &Expr| it.contains(|part| matches!(part, Expr::Time(Time::Months(..) | Time::Next(..))));
        if outcome.guard.iter().any(has_calendar) || outcome.sources().any(|value| value.has_number(has_calendar)) {
            let message = "this needs the runtime, because it calls `months` or `next`".to_owned();
            self.report(&outcome.name, message, "add a `Duration`, or pass the instant as an input");
        }
    }

    /// Reports an owned value that goes to two places.
    fn check_moves(&mut self, command: &Command, outcome: &Outcome) {
        let entity = &self.system.entities[0];
        let uses = |step: Step| {
            let is_it = |value: &&ValueExpr| matches!(value, ValueExpr::Path(path) if path.steps == [step]);
            outcome.sources().filter(|value| value.alternatives().iter().any(is_it)).count()
        };
        let mut copied = Vec::new();
        for (index, input) in command.inputs.iter().enumerate() {
            if self.system.is_owned(&input.ty) && uses(Step::Input(index)) > 1 {
                copied.push(&input.name);
            }
        }

        let is_source = |state: &StateId| {
            command.answers.at(Some(*state)).iter().any(|id| std::ptr::eq(command.outcome(*id), outcome))
        };
        let mut moves_out = false;
        for field in self.owned_fields() {
            for source in entity.state_ids().filter(|state| self.machine.is_field_of(*state, field) && is_source(state))
            {
                let target = entered_state(entity, &outcome.effect).unwrap_or(source);
                let is_kept =
                    self.machine.is_field_of(target, field) && outcome.sets.iter().all(|it| it.field != field);
                let uses = uses(Step::Slot(Slot::Field(field)));
                moves_out |= uses > 0 || (is_kept && target != source);
                if uses + usize::from(is_kept) > 1 {
                    copied.push(&entity.field(field).name);
                }
            }
        }

        if let Some(name) = copied.first() {
            let help = "move it to one field or one event; a state that has the field keeps it, unless `set` gives it another value";
            self.report(&outcome.name, format!("this needs `{name}` twice, which cannot be copied"), help);
        }
        let owns = |state| self.owned_fields().iter().any(|field| self.machine.is_field_of(state, *field));
        if moves_out && entity.state_ids().all(owns) {
            let message = "safe Rust can move a value out of a state only if another state owns none".to_owned();
            self.report(
                &outcome.name,
                message,
                "add such a state, as `final Closed`, or carry the value by `new_with`",
            );
        }
    }

    fn owned_fields(&self) -> Vec<FieldId> {
        let fields = self.machine.state_fields.iter().copied();
        fields.filter(|id| self.system.is_owned(&self.system.entities[0].field(*id).ty)).collect()
    }
}
