//! Small bounds in which the liveness rules can be checked.
//!
//! A bound with arbitrary values would rarely reach the premise of a rule. So these have the keys and the values of
//! a short run to the premise and on to the goal, and one value for every other input.
//!
//! Take `r in Paid leads to r in Shipped`, and the run `Place, Pay, Ship`. The smallest bound for that rule has only these
//! commands, besides timers and messages. The next adds `Cancel`, which changes the same entity, and the next all others.

use super::counters::counter_beyond;
use super::domains::Domains;
use super::example_runs::{last_step, run_through, run_to_effect};
use super::{DerivedBound, PlannedBound};
use crate::entity_reads::EntityReads;
use crate::rules::compiled::sent_for_certain;
use crate::runs::RandomRuns;
use crate::simulation::{Run, RunStep};
use crate::support::random::Rng;
use selvedge_spec::BoundSketch;
use selvedge_spec::interpret::World;
use selvedge_spec::ir::{CommandId, Fairness, Rule, RuleBody, RunBody, System, Type, TypeKind};
use std::collections::BTreeSet;

/// The number of runs that seek the keys which messages and `also` need.
const RUNS_FOR_KEYS: usize = 100;

/// The random steps of each of these runs.
const STEPS_FOR_KEYS: usize = 100;

/// Short runs through the premises and the goals of some rules, with their keys and values.
struct Samples<'a> {
    rules: Vec<&'a RunBody>,
    /// The empty run, one for each rule whose premise was reached, and one for each further fair command that takes a
    /// record. A made-up record would hardly equal a stored one, so the bound needs the inputs that have built it.
    examples: Vec<Run>,
    /// The worlds of the examples.
    worlds: Vec<World>,
    domains: Domains<'a>,
}

impl<'a> Samples<'a> {
    fn new(runs: &mut RandomRuns<'_, 'a>, rules: Vec<&'a RunBody>) -> Self {
        let mut examples = vec![Run { first: 0, steps: Vec::new() }];
        examples.extend(rules.iter().filter_map(|rule| run_through(runs, rule)));
        for id in fair_commands(&rules) {
            if takes_record(runs.setting.declared_system, id) && !commands_in(&examples).contains(&id) {
                examples.extend(run_to_effect(runs, id));
            }
        }

        let mut domains = Domains::new(runs.setting.declared_system, &rules);
        let mut worlds = Vec::new();
        for run in &examples {
            worlds.extend(add_values(runs, run, &mut domains));
        }
        add_fair_inputs(runs, &rules, &mut domains);
        domains.fill_gaps();
        add_reached_keys(runs, &examples, &mut domains);
        Self { rules, examples, worlds, domains }
    }

    fn add_second_rows(&mut self, runs: &RandomRuns<'_, '_>) {
        self.domains.add_second_keys(&self.rules);
        add_reached_keys(runs, &self.examples, &mut self.domains);
    }

    /// Describes the bound that has all commands, and in which clients never stop.
    fn with_all_commands(&self) -> PlannedBound {
        PlannedBound { sketch: self.domains.sketch(), last_world: None }
    }

    /// Describes the bound that has only some commands, and in which clients do not count far beyond the runs.
    fn with_commands(&self, system: &System, commands: &BTreeSet<CommandId>) -> PlannedBound {
        let without = all_commands(system).filter(|id| !commands.contains(id)).collect();
        let sketch = BoundSketch { without, ..self.domains.sketch() };

        let of_clients = commands - &sent_for_certain(system, is_unlimited);
        let clients_stop_at = counter_beyond(system, &of_clients, &self.worlds);
        PlannedBound { sketch, last_world: clients_stop_at }
    }
}

/// Derives a bound for all liveness rules, and one with second rows; none if the analysis refuses them.
pub(crate) fn joint_bounds(runs: &mut RandomRuns<'_, '_>) -> Vec<DerivedBound> {
    let bodies = runs.setting.declared_system.rules.iter().filter(|rule| is_unlimited(rule)).map(|rule| &rule.body);
    let rules = bodies.filter_map(|body| if let RuleBody::Run(body) = body { Some(body) } else { None });

    let mut samples = Samples::new(runs, rules.collect());
    let mut sketches = vec![samples.with_all_commands()];
    samples.add_second_rows(runs);
    sketches.push(samples.with_all_commands());
    sketches.dedup();
    sketches.iter().map_while(|sketch| sketch.bound(runs.setting)).collect()
}

/// Derives bounds of growing size for one rule. Each has every run of its predecessor.
pub(crate) fn bounds_of_rule<'a>(runs: &mut RandomRuns<'_, 'a>, rule: &'a RunBody) -> Vec<PlannedBound> {
    let system = runs.setting.declared_system;
    let samples = Samples::new(runs, vec![rule]);

    // Timers, messages and fair commands are sent for certain, so no bound may leave them out.
    let needed = &sent_for_certain(system, is_unlimited) | &commands_in(&samples.examples);
    let on_same_entities = &needed | &commands_on_rows_of(system, rule);
    let all = all_commands(system).collect();

    let mut growing =
        Vec::from([&needed, &on_same_entities, &all].map(|commands| samples.with_commands(system, commands)));
    growing.dedup();
    growing
}

/// Returns true for a rule without `within`, which applies to a derived bound too.
fn is_unlimited(rule: &Rule) -> bool {
    rule.within.is_empty()
}

fn all_commands(system: &System) -> impl Iterator<Item = CommandId> + use<> {
    (0..system.commands.len()).map(CommandId)
}

fn commands_in(runs: &[Run]) -> BTreeSet<CommandId> {
    let steps = runs.iter().flat_map(|run| &run.steps);
    steps.filter_map(|step| if let RunStep::Command(id, _) = step { Some(*id) } else { None }).collect()
}

fn fair_commands(rules: &[&RunBody]) -> BTreeSet<CommandId> {
    rules.iter().flat_map(|rule| &rule.fair).flat_map(Fairness::commands).map(|(id, _)| id).collect()
}

/// Returns true if an input of a command is a record that names no row.
fn takes_record(system: &System, id: CommandId) -> bool {
    let command = system.command(id);
    command.inputs.iter().enumerate().any(|(index, input)| {
        let names_row = index == command.key_input || matches!(input.ty, Type::Ref(_));
        !names_row && matches!(system.underlying_kind(&input.ty), Some(TypeKind::Record(_)))
    })
}

/// Lists the commands that address the entities which a rule reads.
fn commands_on_rows_of(system: &System, rule: &RunBody) -> BTreeSet<CommandId> {
    let mut reads = EntityReads::default();
    reads.0.extend(rule.entity);
    rule.conditions().for_each(|condition| reads.expr(condition));
    all_commands(system).filter(|id| reads.0.contains(&system.command(*id).entity)).collect()
}

/// Adds the keys and the inputs of a run, and returns its worlds.
fn add_values(runs: &RandomRuns<'_, '_>, run: &Run, domains: &mut Domains<'_>) -> Vec<World> {
    let mut simulation = runs.setting.simulation(run.first);
    let mut worlds = Vec::new();
    for step in &run.steps {
        let commands = simulation.take(step).map(|taken| taken.commands).unwrap_or_default();
        commands.iter().for_each(|(id, input)| domains.add_command(*id, input));
        domains.add_rows(&simulation.world);
        worlds.push(simulation.world.clone());
    }
    worlds
}

/// Adds numbers with which a fair command has an effect, since it could not make progress without them. Each outcome
/// gives its own numbers, so that the bound also has those with which a row may get stuck.
fn add_fair_inputs(runs: &RandomRuns<'_, '_>, rules: &[&RunBody], domains: &mut Domains<'_>) {
    let fair = fair_commands(rules);
    let mut seen_outcomes = BTreeSet::new();
    // A *cell* is a command, a state of its row, and an outcome. Each cell that was reached ends one of these runs.
    for run in runs.runs_to_cells() {
        let Some(RunStep::Command(id, input)) = run.steps.last() else { continue };
        if !fair.contains(id) {
            continue;
        }

        let Some(taken) = last_step(runs, run) else { continue };
        // Any further cells are those of the messages that the command has sent.
        let Some(&(_, _, own_outcome)) = taken.cells.first() else { continue };
        if taken.has_effect && seen_outcomes.insert((*id, own_outcome)) {
            domains.add_numbers(*id, input);
        }
    }
}

/// Adds the keys of the rows that the commands of the bound create or send messages to. It finds them by random steps
/// from some point of each example. A step is a command of the bound, a delivery, or the wait for a timer.
fn add_reached_keys(runs: &RandomRuns<'_, '_>, examples: &[Run], domains: &mut Domains<'_>) {
    let system = runs.setting.declared_system;
    let mut random = Rng::with_seed(0);
    for run in examples.iter().cycle().take(RUNS_FOR_KEYS) {
        let steps = run.steps[..random.usize(..=run.steps.len())].to_vec();
        let mut simulation = runs.setting.end_of(&Run { first: run.first, steps });
        for _ in 0..STEPS_FOR_KEYS {
            let mut candidates: Vec<_> = domains.draw(&mut random).into_iter().collect();
            for delivery in simulation.deliveries() {
                let command = system.command(delivery.command);
                domains.add_key(command.entity, delivery.input.0[command.key_input].as_ref());
                candidates.push(delivery.into_step());
            }
            if let Some((_, due)) = simulation.timers().next() {
                candidates.push(RunStep::Wait(due - simulation.now));
            }

            if let Some(step) = random.choice(&candidates) {
                simulation.take(step);
                domains.add_rows(&simulation.world);
            }
        }
    }
}
