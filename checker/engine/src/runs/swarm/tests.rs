//! Compares rollouts with the interpreter. A difference would cause no wrong verdict, but would lose paths unnoticed.

use super::policy::Dice;
use super::policy_source::PolicySource;
use super::program::RowProgram;
use super::rollout::Rollout;
use super::timed_row::TimedRow;
use crate::runs::boundaries::constants_of;
use crate::runs::inputs::RandomInputs;
use crate::simulation::{MessageLogs, Simulation, is_isolated};
use selvedge_spec::interpret::World;
use selvedge_spec::ir::EntityId;
use selvedge_tests::generator::{Drawn, Generator};
use selvedge_tests::scaled;

/// Returns the number of compared steps.
fn compare_rollouts(drawn: &Drawn) -> usize {
    let system = &drawn.system;
    let logs = MessageLogs::default();
    let start = Simulation::new(system, &logs, &[], World::empty(system));
    let program = RowProgram::new(system, EntityId(0), &[]);
    let mut policies = PolicySource::new(&program, RandomInputs::new(system, constants_of(system), drawn.seed), &start);

    let mut compared = 0;
    for seed in 0..20 {
        let policy = policies.policy();
        let mut rollout = Rollout::new(&program, &TimedRow::uncreated(system, program.entity), 0, Dice::seeded(seed));
        let mut simulation = start.clone();
        while rollout.length < 30
            && let Some(taken) = rollout.advance(&policy)
        {
            let mut steps = Vec::new();
            taken.append_to(&mut steps);
            let cells: Vec<_> = steps.iter().filter_map(|step| simulation.take(step)).flat_map(|it| it.cells).collect();
            assert_eq!(cells, [program.transitions[taken.transition].cell], "{}", drawn.text);

            let TimedRow { row, exists, now } = taken.after;
            let stored = simulation.world.row(program.entity, &row.key);
            assert_eq!((stored, simulation.now), (exists.then_some(row), *now), "{}", drawn.text);
        }
        compared += rollout.length;
    }
    compared
}

#[test]
fn each_step_of_a_rollout_has_the_outcome_and_the_row_of_the_interpreter() {
    let has_isolated_rows = |drawn: &Drawn| {
        let system = &drawn.system;
        system.tenant().is_none() && system.commands_on(EntityId(0)).all(|(_, command)| is_isolated(system, command))
    };
    let declarations = Generator::all().declarations().flat_map(|drawn| [drawn.as_machine(), Some(drawn)]).flatten();
    let steps: usize = declarations.filter(has_isolated_rows).take(scaled(60)).map(|it| compare_rollouts(&it)).sum();
    assert!(steps >= scaled(3_000), "only {steps} steps were compared");
}
