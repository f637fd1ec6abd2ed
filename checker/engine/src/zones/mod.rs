//! Checks a declaration with time, for every instant at which a step can happen.
//!
//! A world is a *shape*, its rows without the values that depend on the clock, and a *zone*, which limits the
//! differences between these values and `now`. Zones have every real run, and sometimes more. So what no zone shows is
//! impossible, and what one shows counts only after a run with real instants has shown it too. If there is no such
//! run, the search is repeated more precisely, and in the end the rule is *incomplete*.
//!
//! Take a hold that stores `expires = now + 10s` when it is placed. All worlds after that step have one shape and one
//! zone. A command with the guard `now <= expires` divides the zone between its two *branches*:
//!
//! ```text
//! shape        a hold whose field `expires` is the variable x
//! zone         x - now <= 10s
//! guard holds  0 <= x - now <= 10s
//! guard fails  x - now <= -1ms
//! ```
//!
//! | modules | job |
//! |---|---|
//! | `zone`, `linear`, `placeholder`, `shape`, `shapes`, `location` | the data of a world |
//! | `input` | the commands, timers and rules of a model |
//! | `guard`, `cases`, `symbolic`, `step`, `branch`, `model` | split each step and each rule by its comparisons |
//! | `step_cache` | reuse a step in all shapes that agree in what it reads |
//! | `search`, `widening`, `standstill` | find everything that a finite run may show |
//! | `control` | stop a search at its limits, or start it again |
//! | `drift` | find the commands that may reach an end of the range of `Timestamp` |
//! | `probe` | execute each branch at concrete instants, for the built-in rules |
//! | `route`, `schedule`, `chooser`, `real_run`, `replay` | choose real instants for a finding, and execute them |
//! | `check` | keep the results of a check, and run its two parts |
//! | `finite_runs` | repeat the search until its findings are confirmed |
//! | `run_graph`, `cuts`, `fair_runs`, `duties`, `periodic`, `liveness` | the same for endless runs |
//! | `separate_rows` | search one row at a time if the rows are independent |
//! | `symmetry` | visit few of the shapes that differ only by swapped keys |
//! | `without_clocks` | decide as much as possible of a large system without zones |
//! | `summary` | turn real runs and remaining doubts into a result |
//! | `turning_points` | list the instants at which given rows start to behave differently |
//!
//! `docs/internals/soundness.md` lists the assumptions.

mod branch;
mod cases;
mod check;
mod chooser;
mod control;
mod cuts;
mod drift;
mod duties;
mod fair_runs;
mod finite_runs;
mod guard;
mod input;
mod linear;
mod liveness;
mod location;
mod model;
mod periodic;
mod placeholder;
mod probe;
mod real_run;
mod replay;
mod route;
mod run_graph;
mod schedule;
mod search;
mod separate_rows;
mod shape;
mod shapes;
mod standstill;
mod step;
mod step_cache;
mod summary;
mod symbolic;
mod symmetry;
mod turning_points;
mod widening;
mod without_clocks;
mod zone;

pub(crate) use turning_points::turning_points;

use crate::explored::Explored;
use crate::rules::compiled::CompiledRules;
use crate::task::Task;
use check::{ZoneCheck, ZoneProgress};
use control::WorkLimit;
use input::ModelInput;
use selvedge_spec::WithoutClocks;
use separate_rows::independent_rows;
use std::sync::Arc;

/// Returns the maximum number of nodes of a more precise search, given the number of nodes of the first search.
fn refinement_budget(nodes: usize) -> usize {
    nodes.saturating_mul(10).max(20_000)
}

/// The means by which a check may save work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shortcuts {
    /// Only zones of the whole system.
    None,
    /// Independent rows are searched one at a time, with no other shortcut. Otherwise the check uses symmetry if it is
    /// asked for, and, if zones are many, the cache of steps and a search without clocks.
    Usual,
    /// The cache of steps and the search without clocks, however small the system is. Rows are not separated.
    ClocksLast,
}

/// Explores a system with time.
///
/// # Errors
/// If the search contradicts itself or the interpreter.
pub(crate) fn explore(task: &Task, shortcuts: Shortcuts) -> Result<Explored, String> {
    let rules = Arc::new(CompiledRules::compile(&task.system, task.bound));
    let mut check = ZoneCheck::new(task, rules.count, shortcuts);
    let all_commands: Vec<usize> = (0..task.commands.len()).collect();
    let whole = ModelInput::new(task, &rules, &all_commands);
    // If zones cannot start from the first worlds, `check` has noted the reason for its result.
    let Some(first) = check.read_first_rows(&whole) else { return Ok(check.finish()) };

    if shortcuts == Shortcuts::Usual
        && let Some(commands_by_row) = independent_rows(task, &rules)
    {
        check.search_each_row(&whole, &first, &commands_by_row)?;
        return Ok(check.finish());
    }

    if shortcuts != Shortcuts::None
        && let Ok(untimed) = WithoutClocks::new(&task.system)
    {
        // Zones get this much work before the search without clocks has its first turn.
        let head_start = if shortcuts == Shortcuts::Usual { without_clocks::SMALL_CHECK } else { 0 };
        return without_clocks::explore(check, &whole, &first, &untimed, head_start);
    }

    check.search(&whole, &first, WorkLimit::none())?;
    Ok(check.finish())
}
