//! The fixed parts of a check without a bound: the system, its first worlds, and the options.
//!
//! The system comes in three forms, which differ in how they hold messages:
//!
//! | field | messages are | for |
//! |---|---|---|
//! | `declared_system`, `declaration` | as the user has declared them | runs, and the system under check |
//! | `system_with_logs`, `places` | entries of logs, which are added entities | proofs |
//! | `Ledger::declaration` | hidden rows | searches within a bound, and the report |

use crate::declaration::{CommandError, Declaration};
use crate::ledger::declared_rule;
use crate::options::Options;
use crate::rules::row_liveness::RowLiveness;
use crate::rules::{RuleId, RuleRef};
use crate::simulation::{MessageLogs, Run, Simulation, is_isolated};
use crate::subject::{Interpreted, Opaque};
use crate::support::Instant;
use selvedge_report::declaration::with_system;
use selvedge_spec::interpret::Scope;
use selvedge_spec::interpret::{self, Input, World};
use selvedge_spec::ir::{
    Bound, CommandId, EntityId, Expr, LoweredSystem, Rule, System, Type, TypeKind, rule_conditions,
};
use selvedge_spec::places::{MAX_PLACES, ValuePlaces};
use selvedge_spec::proof_scope::has_list_operations;
use std::sync::Arc;

/// A function that creates the system under check for some commands. All its subjects must support
/// [`Subject::restore`](crate::subject::Subject::restore).
pub(crate) type MakeSubject<'a> = &'a dyn Fn(&Arc<LoweredSystem>, &[(CommandId, Input)]) -> Result<Opaque, String>;

/// The `MakeSubject` for a check without generated code.
///
/// # Errors
/// Never, but other such functions can fail.
pub fn interpreter(system: &Arc<LoweredSystem>, commands: &[(CommandId, Input)]) -> Result<Opaque, String> {
    Ok(Opaque::new(Interpreted::new(Arc::clone(system), commands.into())))
}

/// The inputs of all methods. None of them changes it.
pub(crate) struct Setting<'a> {
    /// The declaration as written.
    pub(crate) declaration: &'a Declaration,
    /// Its system.
    pub(crate) declared_system: &'a System,
    /// The system about which proofs reason. Its further entities, after the declared ones, log the messages.
    pub(crate) system_with_logs: &'a LoweredSystem,
    pub(crate) options: &'a Options,
    pub(crate) make: MakeSubject<'a>,
    /// The bound whose first rows, delays and skews the check assumes.
    pub(crate) bound: Option<&'a Bound>,
    /// The keys, fields and inputs of `system_with_logs`.
    pub(crate) places: &'a ValuePlaces<'a>,
    pub(crate) logs: &'a MessageLogs,
    /// The worlds in which runs start.
    pub(crate) first: &'a [World],
    pub(crate) started: Instant,
    /// True if the declaration has sets or operations on lists. Random runs then take the place of most searches.
    pub(crate) uses_elements: bool,
    pub(crate) uses_time: bool,
}

/// Derives the setting of a check, and hands it to `work`.
pub(super) fn with_setting<T>(
    with_message_rows: &Declaration,
    options: &Options,
    make: MakeSubject<'_>,
    work: impl for<'a> FnOnce(&'a Setting<'a>) -> T,
) -> Result<T, CommandError> {
    let has_messages = with_message_rows.system.commands.iter().any(|command| command.from.is_some());
    let declaration = &if has_messages {
        with_system(with_message_rows, LoweredSystem::without_messages(System::clone(&with_message_rows.system)))
    } else {
        with_message_rows.clone()
    };
    let system = &declaration.lowered;
    let (with_logs, logs) = &MessageLogs::add_to(system);

    let bound = assumed_bound(declaration, options.bound.as_deref())?;
    let Some(places) = &ValuePlaces::new(with_logs) else {
        let message = format!("`{}` has more than {MAX_PLACES} fields and inputs", declaration.path);
        return Err(CommandError::usage(format!("{message}, counting those of records: check it within a bound")));
    };
    let first = bound.map_or_else(|| vec![World::empty(system)], |bound| interpret::first_worlds(system, bound));
    // Merging gives each world an empty table for each log.
    let first: &Vec<_> = &first.iter().map(|world| World::merge(with_logs, [world])).collect();

    Ok(work(&Setting {
        declaration,
        declared_system: system,
        system_with_logs: with_logs,
        options,
        make,
        bound,
        places,
        logs,
        first,
        started: Instant::now(),
        uses_elements: uses_elements(system),
        uses_time: system.uses_time(),
    }))
}

/// Returns the bound with this name, or without a name the first one; `None` if none is declared or named.
fn assumed_bound<'d>(declaration: &'d Declaration, name: Option<&str>) -> Result<Option<&'d Bound>, CommandError> {
    if !declaration.lowered.bounds.is_empty() {
        let (_index, bound) = declaration.bound(name)?;
        return Ok(Some(bound));
    }

    let Some(name) = name else { return Ok(None) };
    let help = "to check without one, omit `--bound`, or call `assert_holds(\"unbounded\")`";
    Err(CommandError::usage(format!("`{}` declares no bound `{name}`\n  help: {help}", declaration.path)))
}

impl<'a> Setting<'a> {
    pub(crate) fn declared_rule(&self, id: RuleId) -> Option<&'a Rule> {
        declared_rule(self.declared_system, id)
    }

    /// Creates the system under check without any command, to ask it about itself.
    pub(crate) fn subject(&self) -> Result<Opaque, CommandError> {
        (self.make)(&self.declaration.lowered, &[]).map_err(CommandError::usage)
    }

    /// Returns the shortest prefix of a run in which the conditions of `stages` hold one after another, each in a
    /// later world than the one before. There must be a stage. A condition that cannot be evaluated does not hold.
    pub(crate) fn up_to(&self, run: &Run, stages: &[Expr]) -> Option<Run> {
        let mut simulation = self.simulation(run.first);
        let mut open = stages;
        for length in 0..=run.steps.len() {
            let scope = Scope::world(self.declared_system, &simulation.world).at(simulation.now);
            if scope.holds(&open[0]).unwrap_or(false) {
                open = &open[1..];
            }
            if open.is_empty() {
                return Some(Run { first: run.first, steps: run.steps[..length].to_vec() });
            }
            simulation.take(run.steps.get(length)?);
        }
        None
    }

    /// Returns a rule if it is about the liveness of one row.
    pub(crate) fn row_liveness(&self, id: RuleId) -> Option<RowLiveness<'a>> {
        match id.rule() {
            // The indices after those of the declared rules belong to the rules about timers.
            RuleRef::Declared(index) if index < self.declared_system.rules.len() => {
                RowLiveness::of(self.declared_system, index)
            }
            RuleRef::Declared(_) | RuleRef::Builtin(_) => None,
        }
    }

    /// Returns the maximum number of steps that the limits allow a path.
    pub(crate) fn max_depth(&self) -> usize {
        self.options.limits.depth.map_or(usize::MAX, |depth| depth as usize)
    }

    /// Returns true if each command and each rule concerns one row, and all rows begin alike.
    pub(crate) fn needs_one_row(&self) -> bool {
        let system = self.declared_system;
        let mut conditions = system.rules.iter().flat_map(rule_conditions);
        system.tenant().is_none()
            && self.first.iter().all(|world| world.all_rows().next().is_none())
            && system.commands.iter().all(|command| is_isolated(system, command))
            && conditions.all(|condition| match condition {
                Expr::Quantified { body, .. } => !body.relates_rows(),
                _ => !condition.relates_rows(),
            })
    }

    /// Starts a simulation in the first world with this index.
    pub(crate) fn simulation(&self, first: usize) -> Simulation<'a> {
        let delays = self.bound.map_or(&[][..], |bound| &bound.delay);
        Simulation::new(self.declared_system, self.logs, delays, self.first[first].clone())
    }

    pub(crate) fn end_of(&self, run: &Run) -> Simulation<'a> {
        let mut simulation = self.simulation(run.first);
        for step in &run.steps {
            simulation.take(step);
        }
        simulation
    }

    /// Returns, for each entity, the maximum number of rows in a first world.
    pub(crate) fn first_row_counts(&self) -> Vec<usize> {
        let mut counts = vec![0; self.places.entities.len()];
        for world in self.first {
            for (entity, count) in counts.iter_mut().enumerate() {
                *count = world.rows(EntityId(entity)).len().max(*count);
            }
        }
        counts
    }
}

/// Returns true if a declaration has a set, or reads or edits the elements of a list.
fn uses_elements(system: &System) -> bool {
    let mut fields = Vec::new();
    for def in &system.types {
        match &def.kind {
            TypeKind::Record(own) => fields.extend(own),
            TypeKind::Newtype(base, _) if has_set(base) => return true,
            TypeKind::Newtype(..) | TypeKind::Enum(_) | TypeKind::External(_) => {}
        }
    }
    system.entities.iter().for_each(|entity| fields.extend(entity.fields.iter().chain([&entity.key])));
    system.commands.iter().for_each(|command| fields.extend(&command.inputs));
    system.events.iter().for_each(|event| fields.extend(&event.fields));
    fields.iter().any(|field| has_set(&field.ty)) || has_list_operations(system)
}

fn has_set(ty: &Type) -> bool {
    if let Type::List(item) = ty { has_set(item) } else { matches!(ty, Type::Set(_)) }
}
