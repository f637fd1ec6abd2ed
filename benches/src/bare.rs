//! stateright alone on generated code: its breadth-first search and the generated dispatcher, without interpreter,
//! rules and report. It is the reference for the speed of other searches.

use selvedge::{Store, wire};
use selvedge_spec::interpret::{self, wire as oracle};
use selvedge_spec::ir::System;
use stateright::{Checker, Model, Property};

/// A generated store and the commands of a bound.
#[derive(Debug)]
pub struct Bare<S: Store>(Vec<S::Command>);

impl<S: Store> Bare<S> {
    /// Decodes every command of the bound with the generated decoder.
    ///
    /// # Errors
    /// If there is no such bound, or if the decoder rejects a command.
    pub fn new(system: &System, bound: &str) -> Result<Self, String> {
        let found = system.bounds.iter().find(|declared| declared.name.text == bound);
        let bound = found.ok_or_else(|| format!("no bound is called `{bound}`"))?;
        let command = |(command, input)| {
            let json = oracle::encode_command(system, command, &input);
            wire::from_value(&json).map_err(|error| format!("the decoder refuses {json}: {error}"))
        };
        interpret::commands(system, bound).map(command).collect::<Result<_, _>>().map(Self)
    }
}

impl<S: Store + 'static> Bare<S>
where
    S::Command: 'static,
{
    /// Returns the number of worlds and of steps that stateright finds.
    #[must_use]
    pub fn explore(self) -> (usize, usize) {
        let checker = self.checker().threads(1).spawn_bfs().join();
        // stateright counts generated worlds, including the initial one.
        (checker.unique_state_count(), checker.state_count() - 1)
    }
}

impl<S: Store + 'static> Model for Bare<S>
where
    S::Command: 'static,
{
    type State = S;
    type Action = usize;

    fn init_states(&self) -> Vec<S> {
        vec![S::default()]
    }

    fn actions(&self, _: &S, actions: &mut Vec<usize>) {
        actions.extend(0..self.0.len());
    }

    fn next_state(&self, world: &S, action: usize) -> Option<S> {
        let mut after = world.clone();
        after.execute(self.0[action].clone());
        Some(after)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        // Without an undecided property, stateright ends its search at once.
        vec![Property::always("the search goes on", |_, _| true)]
    }
}
