//! Lints: for unused declarations, and for likely mistakes. `#[allow(code, reason = "...")]` suppresses them.

use super::scope::GlobalScope;
use crate::ast::{Attributes, Context, EffectDecl, EntityDecl, OutcomeDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::TypeOrigin;
use crate::ir::{
    CommandId, EntityId, Expr, Field, Name, Outcome, Path, Root, Slot, StateId, Step, System, Time, Type, TypeId,
    TypeKind, ValueExpr, View,
};
use crate::name_map::{NameMap, NameSet};
use std::collections::BTreeSet;

/// Runs all lints. Requires a declaration without errors.
pub(super) fn check(context: &Context, system: &System, by_entity: &[Vec<CommandId>], scope: &GlobalScope<'_>) {
    let mut views: Vec<Vec<&View>> = vec![Vec::new(); system.entities.len()];
    for view in &system.views {
        views[view.entity.0].push(view);
    }
    let mut written: Vec<Vec<bool>> = system.entities.iter().map(|entity| vec![false; entity.fields.len()]).collect();
    for change in system.changes() {
        change.sets.iter().for_each(|assignment| written[change.entity.0][assignment.field.0] = true);
    }
    for row in system.bounds.iter().flat_map(|bound| &bound.start).flat_map(|start| &start.rows) {
        let fields = written[row.entity.0].iter_mut().zip(&row.fields);
        fields.for_each(|(written, values)| *written |= values.iter().any(Option::is_some));
    }
    for (index, decl) in context.entities.iter().enumerate() {
        let entity = EntityId(index);
        let outcomes: Vec<&Outcome> =
            by_entity[index].iter().flat_map(|command| &system.command(*command).outcomes).collect();
        dead_ends(system, entity, decl, scope);
        unreachable_states(system, entity, decl, scope);
        never_written(&written[index], decl, scope);
        hidden_fields(&outcomes, &views[index], decl, scope);
    }
    drifting_months(context, system, scope);
    unused_actors(context, scope);
    unused_payloads(context, scope);
    unused_types(context, system, scope);
}

fn lint(scope: &GlobalScope<'_>, attributes: &Attributes, code: Code, name: &Name, message: String) {
    scope.lint(attributes, Diagnostic::new(code, name.at, message));
}

/// Reports moves that no outcome uses. If an entity has an incomplete command, its moves are not reported, because
/// that command may use them.
pub(super) fn missing_causation(context: &Context, scope: &GlobalScope<'_>) {
    let mut taken: NameMap<NameSet> = NameMap::default();
    let mut after_create = NameSet::default();
    for command in &context.commands {
        // Record the entity even if the command uses no move: the name may be unknown.
        taken.or_insert(command.entity.as_str(), NameSet::default());
        for outcome in &command.outcomes {
            let others = outcome.effects.iter().filter_map(|effect| match effect {
                EffectDecl::Also(_, also) => Some((&also.entity, &also.effects)),
                _ => None,
            });
            for (entity, effects) in others.chain([(&command.entity, &outcome.effects)]) {
                let moves = taken.or_insert(entity.as_str(), NameSet::default());
                let moves = if EffectDecl::any_creates(effects) { &mut after_create } else { moves };
                effects.iter().filter_map(moved).for_each(|name| _ = moves.insert(name));
            }
        }
    }
    // A command on an unknown entity may belong to any entity.
    let is_astray = taken.names().any(|entity| !scope.entities.contains(entity));
    for decl in context.entities.iter().filter(|decl| !is_astray && !scope.is_incomplete(&decl.name.text)) {
        let taken = taken.get(decl.name.as_str());
        let is_taken = |name: &str| taken.is_some_and(|moves| moves.contains(name)) || scope.is_poisoned(name);
        for mv in decl.moves.iter().filter(|mv| !is_taken(mv.name.as_str())) {
            let message = format!("no outcome takes the move `{}`", mv.name);
            let problem = Diagnostic::new(Code::MissingCausation, mv.name.at, message);
            scope.report(problem.help(if after_create.contains(mv.name.as_str()) {
                format!("a new row takes no move: remove it, declare `initial {0}`, and write `create in {0}`", mv.to)
            } else {
                format!("let an outcome do `move {}`, or remove it", mv.name)
            }));
        }
    }
}

/// The move of an effect.
fn moved(effect: &EffectDecl) -> Option<&str> {
    match effect {
        EffectDecl::Move(_, name) => Some(name.as_str()),
        _ => None,
    }
}

fn dead_ends(system: &System, entity: EntityId, decl: &EntityDecl, scope: &GlobalScope<'_>) {
    let mut leave: BTreeSet<StateId> = BTreeSet::new();
    for mv in &system.entity(entity).moves {
        // Stop early: with many moves from `any`, the first ones cover all states.
        if leave.len() == decl.states.len() {
            return;
        }
        leave.extend(mv.from.iter().filter(|from| **from != mv.to));
    }
    for (index, state) in decl.states.iter().enumerate() {
        if !state.is_final && !leave.contains(&StateId(index)) {
            let message = format!("no {} leaves the state `{}`", scope.noun("move"), state.name);
            let problem = Diagnostic::new(Code::DeadEndState, state.name.at, message);
            scope.lint(&state.attributes, problem.help(format!("write `final {}`", state.name)));
        }
    }
}

fn unreachable_states(system: &System, entity: EntityId, decl: &EntityDecl, scope: &GlobalScope<'_>) {
    for (state, facts) in decl.states.iter().zip(&system.entity(entity).facts) {
        if facts.is_none() {
            let subject = if scope.is_machine() { "the machine is never" } else { "no row can be" };
            let message = format!("{subject} in the state `{}`", state.name);
            lint(scope, &state.attributes, Code::UnreachableState, &state.name, message);
        }
    }
}

fn never_written(written: &[bool], decl: &EntityDecl, scope: &GlobalScope<'_>) {
    for (field, is_written) in decl.fields.iter().zip(written) {
        if field.optional && !is_written {
            let message = format!("no {} writes the field `{}`", scope.noun("outcome"), field.name);
            lint(scope, &field.attributes, Code::FieldNeverWritten, &field.name, message);
        }
    }
}

/// Reports fields that guards read and no view shows: clients cannot predict the outcome.
fn hidden_fields(outcomes: &[&Outcome], views: &[&View], decl: &EntityDecl, scope: &GlobalScope<'_>) {
    let mut shown = vec![false; decl.fields.len()];
    for field in views.iter().flat_map(|view| &view.fields) {
        if let Slot::Field(id) = field.slot {
            shown[id.0] = true;
        }
    }
    let mut read = vec![false; decl.fields.len()];
    for guard in outcomes.iter().filter_map(|outcome| outcome.guard.as_ref()) {
        guard.visit_paths(&mut |path| {
            if let (Root::Row, Some(Step::Slot(Slot::Field(id)))) = (&path.root, path.steps.first()) {
                read[id.0] = true;
            }
        });
    }
    let hidden = decl.fields.iter().zip(read.iter().zip(&shown)).filter(|(_, (read, shown))| **read && !**shown);
    for (field, _) in hidden.filter(|_| !views.is_empty()) {
        let message = format!("a guard reads `{}`, and no view of `{}` shows it", field.name, decl.name);
        lint(scope, &field.attributes, Code::HiddenGuardField, &field.name, message);
    }
}

/// Reports `x = months(self.x, n)`: a day that one month lacks is lost for all later ones.
fn drifting_months(context: &Context, system: &System, scope: &GlobalScope<'_>) {
    for (decl, command) in context.commands.iter().zip(&system.commands) {
        let declared = command.outcomes.iter().skip(usize::from(command.due.is_some()));
        for (decl, outcome) in decl.outcomes.iter().zip(declared) {
            for set in &outcome.sets {
                let own = Path { root: Root::Row, steps: vec![Step::Slot(Slot::Field(set.field))] };
                let own = Expr::Time(Time::Millis(Box::new(Expr::Path(own))));
                let drifts = |part: &Expr| matches!(part, Expr::Time(Time::Months(anchor, _)) if **anchor == own);
                if set
                    .value
                    .alternatives()
                    .into_iter()
                    .any(|value| matches!(value, ValueExpr::Number(value) if value.contains(drifts)))
                {
                    let field = &system.entity(command.entity).field(set.field).name;
                    let message = format!("`{field}` drifts: after February, the 31st stays the 28th");
                    let problem = Diagnostic::new(Code::MonthDrift, set.at, message);
                    scope.lint(
                        &decl.attributes,
                        problem.help("let the outcome count months from a field that does not change"),
                    );
                }
            }
        }
    }
}

/// Reports actors that issue no command and read no view.
fn unused_actors(context: &Context, scope: &GlobalScope<'_>) {
    let actors = context.commands.iter().map(|it| &it.actors).chain(context.views.iter().map(|it| &it.actors));
    let issuing: NameSet = actors.flatten().map(Name::as_str).collect();
    for actor in context.actors.iter().filter(|actor| !issuing.contains(actor.name.as_str())) {
        let message = format!("no command is issued by the actor `{}`", actor.name);
        lint(scope, &actor.attributes, Code::UnusedActor, &actor.name, message);
    }
}

fn unused_payloads(context: &Context, scope: &GlobalScope<'_>) {
    let (mut emitted, mut reported) = (NameSet::default(), NameSet::default());
    let outcomes = context.commands.iter().flat_map(|command| &command.outcomes);
    let own = outcomes.flat_map(|outcome: &OutcomeDecl| &outcome.effects);
    let related =
        own.clone().flat_map(|effect| if let EffectDecl::Also(_, also) = effect { &also.effects[..] } else { &[] });
    for effect in own.chain(related) {
        match effect {
            EffectDecl::Emit(_, name, _) => emitted.insert(name.as_str()),
            EffectDecl::Reject(_, name, _) => reported.insert(name.as_str()),
            _ => false,
        };
    }
    for (_, error) in context.machine.iter().flat_map(|machine| &machine.failures) {
        reported.insert(error.as_str());
    }
    for event in context.events.iter().filter(|event| !emitted.contains(event.name.as_str())) {
        let message = format!("no {} emits the event `{}`", scope.noun("outcome"), event.name);
        lint(scope, &event.attributes, Code::EventNeverEmitted, &event.name, message);
    }
    for error in context.errors.iter().filter(|error| !reported.contains(error.name.as_str())) {
        let message = format!("no {} reports the error `{}`", scope.noun("outcome"), error.name);
        lint(scope, &error.attributes, Code::ErrorNeverReported, &error.name, message);
    }
}

/// Reports types that nothing refers to.
fn unused_types(context: &Context, system: &System, scope: &GlobalScope<'_>) {
    let mut named = vec![false; system.types.len()];
    let mut name_all =
        |fields: &mut dyn Iterator<Item = &Field>| fields.for_each(|field| name_type(&field.ty, &mut named));
    for (index, def) in system.types.iter().enumerate() {
        if let TypeKind::Record(fields) = &def.kind {
            // A record that refers to itself is still unused.
            let this = Type::Named(TypeId(index));
            name_all(&mut fields.iter().filter(|field| field.ty != this));
        }
    }
    for entity in &system.entities {
        name_all(&mut std::iter::once(&entity.key).chain(&entity.fields));
    }
    for command in &system.commands {
        name_all(&mut command.inputs.iter());
    }
    name_all(&mut system.supplied.iter().map(|it| &it.field));
    for payload in system.events.iter().chain(&system.errors) {
        name_all(&mut payload.fields.iter());
    }
    let is_in_signature = |name: &Name| {
        context
            .functions
            .iter()
            .flat_map(|it| it.parameters.iter().map(|it| &it.ty).chain([&it.result.ty]))
            .any(|ty| ty.innermost().text == name.text)
    };
    let is_in_owned_type = |name: &Name| {
        let owned = context.types.iter().filter(|decl| matches!(decl.origin, TypeOrigin::Owned));
        let mut words =
            owned.flat_map(|decl| &decl.rust).flat_map(|it| it.path.split(|c: char| !c.is_alphanumeric() && c != '_'));
        words.any(|word| word == name.text)
    };
    let added = context.service_types()..=context.service_types() + scope.state_types.len();
    let declared = named.iter().enumerate().filter(|(index, _)| !added.contains(index));
    for (decl, _) in context.types.iter().zip(declared).filter(|(_, (_, named))| !**named) {
        if decl.is_rust_integer
            || matches!(decl.origin, TypeOrigin::Array | TypeOrigin::Borrowed(_) | TypeOrigin::Part(_))
            || is_in_signature(&decl.name)
            || (matches!(decl.origin, TypeOrigin::Parameter) && is_in_owned_type(&decl.name))
        {
            continue;
        }
        let message = format!("nothing in the system names the type `{}`", decl.name);
        lint(scope, &decl.attributes, Code::UnusedType, &decl.name, message);
    }
}

fn name_type(ty: &Type, named: &mut [bool]) {
    match ty {
        Type::Named(id) => named[id.0] = true,
        Type::List(element) | Type::Set(element) => name_type(element, named),
        _ => {}
    }
}
