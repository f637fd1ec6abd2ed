//! Differential random testing: generated code and the interpreter execute the same random commands, with values
//! outside every bound.
//!
//! A check is exhaustive within a bound. Random testing complements it with strings, integers and instants that no
//! bound lists, and with long command sequences. Time passes between the commands. It needs the generated store, so it is a function for tests:
//!
//! ```text
//! let declaration = Declaration::parse("orders.life", include_str!("orders.life"), false)?;
//! let driven = drive::<Orders>(&declaration.system, &Drive::default())?;
//! assert_eq!(driven.outcomes.len(), driven.declared);
//! ```

mod draw;
pub(crate) mod driven_store;
pub(crate) mod driver;

use driven_store::ExecutedStore;
use driver::drive_store;
use selvedge::Store;
use selvedge_spec::ir::System;
use std::collections::BTreeMap;
use std::error::Error;
use std::fmt;

/// The length and the seed of a random test.
#[derive(Clone, Debug)]
pub struct Drive {
    /// The number of commands.
    pub commands: usize,
    /// The number of commands after which the test starts again with the first rows of the bound, so that it visits
    /// early states often. With 0, it never starts again.
    pub life: usize,
    /// The seed of the random generator.
    pub seed: u64,
    /// The bound from which most commands are drawn; without one, all commands are random.
    pub bound: Option<String>,
}

impl Default for Drive {
    /// Ten thousand commands, a new store after every four hundred, seed 1.
    fn default() -> Self {
        Self { commands: 10_000, life: 400, seed: 1, bound: None }
    }
}

/// The result of a random test without a difference.
#[derive(Clone, Debug)]
pub struct Driven {
    /// The number of times each outcome answered, by command and outcome.
    pub outcomes: BTreeMap<(String, String), u64>,
    /// The number of declared outcomes.
    pub declared: usize,
}

/// A difference between the generated code and the interpreter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The rows with which the store began, as JSON.
    pub start: Vec<String>,
    /// The commands since then, as JSON, with their instants if the system reads the clock; the last one shows the difference.
    pub commands: Vec<String>,
    /// The result of the code and the result that the declaration requires.
    pub what: String,
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}", self.what)?;
        if !self.start.is_empty() {
            writeln!(f, "in a store that began with these rows:")?;
            self.start.iter().try_for_each(|row| writeln!(f, "  {row}"))?;
        }
        writeln!(f, "after these commands, the last of which shows the difference:")?;
        self.commands.iter().try_for_each(|command| writeln!(f, "  {command}"))
    }
}

impl Error for Difference {}

/// Executes random commands with the generated dispatcher and compares the results with the interpreter's.
///
/// # Errors
/// The first difference: a command that cannot be decoded, or a different reply, row, view or timer.
///
/// # Panics
/// If there is no such bound, or if the generated code panics.
pub fn drive<S: Store>(system: &System, how: &Drive) -> Result<Driven, Difference> {
    drive_by::<S>(system, how, S::execute)
}

/// The same as [`drive`], with `execute` in place of the dispatcher: typed calls, for example, or a server in front of
/// the store.
///
/// # Errors
/// As [`drive`].
///
/// # Panics
/// As [`drive`].
pub fn drive_by<S: Store>(
    system: &System,
    how: &Drive,
    execute: impl Fn(&mut S, S::Command) -> S::Reply,
) -> Result<Driven, Difference> {
    let execute = |store: &mut S, command, _| execute(store, command);
    drive_store(system, how, &mut ExecutedStore { store: S::default(), execute })
}
