//! Analysis: from the syntax tree to the checked declaration.
//!
//! The stages run in the order of [`check`]: types, entities, tables, commands, facts, views, bounds, rules, lints. Each stage
//! reports all errors that it finds and passes on everything that it could resolve. Names that an error leaves
//! unresolved are *poisoned*: later stages do not report them again.

mod allows;
mod beginnings;
mod boundary;
mod bounds;
mod callers;
mod collisions;
mod commands;
mod conditions;
mod constants;
mod every_step;
mod exemptions;
mod exhaustiveness;
mod facts;
mod fair_calls;
mod functions;
mod isolation;
#[cfg(feature = "checks")]
mod lemma;
mod lifecycle;
mod lints;
mod liveness;
mod machine;
mod members;
mod messages;
mod overflow;
mod queries;
mod ranges;
mod rules;
mod rust_types;
mod scope;
mod skipped_steps;
mod standalone;
mod state_names;
mod suggestions;
mod supplied;
mod tables;
mod traits;
mod two_readings;
mod types;
mod value_exprs;
mod views;
mod wire_names;

#[cfg(feature = "checks")]
pub use bounds::{BoundSketch, SketchedKeys};
#[cfg(feature = "tools")]
pub use exhaustiveness::guard_may_hold;
#[cfg(feature = "checks")]
pub(crate) use lemma::resolve_lemma;
#[cfg(feature = "tools")]
pub(crate) use overflow::{longest_list, stored_numbers};
pub use ranges::Range;
pub use standalone::obstacles_to_standing_alone;

use crate::ast::{ActorDecl, Context};
use crate::diagnostics::Sink;
use crate::ir::{Actor, CommandId, Form, System};
use crate::name_map::NameSet;
use crate::references::References;
use members::Members;
use scope::GlobalScope;

/// Analyses a declaration. The system is complete if nothing was reported; otherwise it is only good for naming its
/// types. `poisoned` contains the words of text that the parser skipped.
/// `is_expanded` tells that Rust is made of the declaration.
pub(crate) fn check(context: &Context, poisoned: NameSet, sink: &Sink, is_expanded: bool) -> (System, References) {
    let scope = GlobalScope::new(context, poisoned, sink);
    constants::check(context, &scope);
    let styles = wire_names::WireStyles::read(&context.wire, &scope);
    let mut system = System {
        name: context.name.clone(),
        version: context.version.clone(),
        docs: context.attributes.docs.clone(),
        form: Form::Context,
        actors: context.actors.iter().map(actor).collect(),
        supplied: Vec::new(),
        types: types::types(context, &scope, &styles),
        entities: Vec::new(),
        errors: types::payloads(&context.errors, &scope, styles.error_fields, |seal| &seal.public_errors),
        events: types::payloads(&context.events, &scope, styles.event_fields, |seal| &seal.public_events),
        commands: Vec::new(),
        views: Vec::new(),
        bounds: Vec::new(),
        rules: Vec::new(),
        exemptions: Vec::new(),
        clock_start: crate::ir::CLOCK_START,
        boundary: None,
        whole: None,
    };
    system.entities = lifecycle::entities(context, &scope, &styles);
    lifecycle::keys_without_references(&mut system, &scope);
    system.supplied = supplied::values(context, &system, &scope, &styles);
    tables::map(context, &mut system, &scope);
    let members = Members::new(&system);
    constants::check_records(context, &conditions::LocalScope::world(&system, &scope, &members));
    functions::check(context, &conditions::LocalScope::world(&system, &scope, &members), &styles);
    let (commands, sound): (Vec<_>, Vec<_>) =
        commands::commands(context, &scope, &styles, &system, &members).into_iter().unzip();
    system.commands = commands;
    types::check_sets(&system, &scope);
    rust_types::check(&system, &scope);
    if let Some(decl) = &context.machine {
        system.form = Form::Machine(Box::new(machine::resolve(decl, &context.constants, &system, &scope)));
        machine::check(&system, &scope);
    }
    let by_entity = commands_by_entity(&system);
    facts::assume_first_rows(context, &mut system);
    facts::analyse(context, &mut system, &sound, &by_entity, &scope);
    (0..system.commands.len()).filter(|id| sound[*id]).for_each(|id| overflow::check(&system, CommandId(id), &scope));
    system.views = views::views(context, &scope, &styles, &system, &members);
    let (bounds, earliest_in_bounds) = bounds::bounds(context, &scope, &system, &members);
    system.bounds = bounds;
    system.rules = rules::rules(context, &scope, &system, &members);
    rules::resettable(context, &scope, &mut system);
    if let Some(short) = &context.machine
        && sink.count() == 0
    {
        beginnings::start_at_creation(short, &mut system);
    }
    boundary::draw(context, &mut system, &scope);
    if sink.count() == 0 {
        bounds::complete(context, &scope, &mut system, &members, earliest_in_bounds);
    }
    messages::check_emissions(&system, &scope);
    lints::missing_causation(context, &scope);
    if sink.count() == 0 && !system.supplied.is_empty() {
        let service = system.service();
        supplied::check_requests(&service, &scope);
        isolation::check(context, &service, &scope);
    }
    if system.machine().is_some_and(|machine| machine.standalone.is_some()) {
        if sink.count() == 0 {
            obstacles_to_standing_alone(&system).into_iter().for_each(|problem| scope.report(problem));
        }
    } else if is_expanded && (system.boundary.is_none() || sink.count() == 0) {
        // With errors, the ids of the service may point outside it.
        let service = system.service();
        collisions::check(&service, &commands_by_entity(&service), &scope);
        traits::check(&service, &scope);
    }
    // Unused declarations can only be determined if there are no errors.
    let clean = sink.count() == 0;
    if clean {
        two_readings::check(context, &system, &scope);
        lints::check(context, &system, &by_entity, &scope);
        callers::check(context, &system, &scope);
        skipped_steps::check(context, &system, &scope);
        messages::check_cycles(context, &system, &scope);
        system.exemptions = exemptions::exemptions(context, &system);
    }
    allows::check(context, &scope, clean && !sink.ignores_lints());
    (system, scope.into_references())
}

fn actor(decl: &ActorDecl) -> Actor {
    Actor { name: decl.name.clone(), docs: decl.attributes.docs.clone() }
}

/// The commands of each entity, indexed by [`EntityId`](crate::ir::EntityId).
fn commands_by_entity(system: &System) -> Vec<Vec<CommandId>> {
    let mut by_entity = vec![Vec::new(); system.entities.len()];
    for (index, command) in system.commands.iter().enumerate() {
        by_entity[command.entity.0].push(CommandId(index));
    }
    by_entity
}
