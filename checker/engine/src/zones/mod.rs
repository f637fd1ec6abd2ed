//! Checks a declaration with time, for every instant at which a step can happen, as a checker of timed automata does.
//!
//! # An example
//!
//! Take a hold that stores `expires = now + 10s` when it is placed. The worlds after that step differ only in their
//! instants, so the search treats them as one. `Pay`, with the guard `now <= expires`, divides them in two:
//!
//! ```text
//! shape        a hold whose field `expires` is the variable x
//! zone         x - now <= 10s
//! guard holds  0 <= x - now <= 10s
//! guard fails  x - now <= -1ms
//! ```
//!
//! # Sets of worlds
//!
//! A *shape* is a world's rows with a *placeholder* for each value that depends on the clock. The position of such a
//! value is a *slot*, and has a variable. A *point* gives a value to `now` and to each slot. A *zone* is a set of
//! points, given by constraints of the form `x - y <= c`. A value that has no such form, like `months(x, 1)` or the
//! reading of a skewed clock, gets a further variable, an *unknown*.
//!
//! A *location* is a shape with what is true in all its zones: whether time passes in it, and the limits by which
//! assumed delays keep time from passing further. A *node* of a search is a location with one zone.
//!
//! # Steps
//!
//! A step or a rule is evaluated once for each *case*, which is one choice of results for its comparisons with time.
//! The result is a *branch*, such as "`Pay` succeeds where `now <= expires`". If it changes something, it has an
//! *arrival*: the next shape, with the values of its variables. The *model* has the branches of each shape. A command
//! is *in flight* between being sent and being executed.
//!
//! *Widening* keeps the zones few: it forgets the distances between instants that no comparison can read. It learns the
//! constants of these comparisons on the way. When they change, earlier zones may have forgotten too much, so the
//! search starts a new *pass*.
//!
//! # What counts
//!
//! An *observation* is something on which a verdict depends, such as a violated rule or a reached state. Zones have
//! every real run, and sometimes more. So what no zone shows is impossible, but what one shows is at first only a
//! *doubt*.
//!
//! It comes with a *route*: a list of *legs*, which are waits and branches without their instants, such as "place a
//! hold, wait, pay where `now > expires`". A *schedule* chooses the instants, and each *attempt* makes other choices.
//! The result is a *real run* once it has been executed, on the system under check and on the interpreter. Only that
//! counts. If there is no such run, the search is repeated more precisely, and in the end the rule is incomplete.
//!
//! `checker/SOUNDNESS.md` lists the assumptions.
//!
//! # Modules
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
