//! A generated store as a model of [`stateright`], for properties written in Rust and for its Explorer, and a machine as
//! one of its actors.

mod actor;
mod arrivals;
mod properties;
mod state;
mod steps;

pub use actor::{Endpoint, MachineActor, Packet};
pub use state::{ModelAction, ModelState};

use crate::declaration::{CommandError, Declaration};
use crate::rules::RuleId;
use crate::state_graph::Delivery;
use crate::subject::{Generated, Opaque};
use properties::{Condition, MAX_PROPERTIES, ModelProperty};
use selvedge::Store;
use stateright::{Model, Property};
use std::fmt::{self, Debug};
use std::sync::Arc;
use steps::ModelSteps;

/// A [`Model`] that executes the commands of a bound on the store `S`, in lock-step with the interpreter.
///
/// Its properties are the safety rules, under their names: the built-in ones, and each `always` and `never` of the
/// bound. [`left_out`](Self::left_out) names all other rules. Unlike a check, stateright does not report a rule whose
/// premise never holds, and its counterexamples need not be the shortest.
pub struct StoreModel<S: Store> {
    steps: ModelSteps,
    commands: Vec<S::Command>,
    properties: Vec<ModelProperty<S>>,
    left_out: Vec<String>,
}

impl<S: Store + 'static> StoreModel<S> {
    /// Creates the model of the bound with this name, for the store that was generated from the declaration.
    ///
    /// # Errors
    /// If the declaration has time, messages or outside items, or more than 256 safety rules; if the bound is unknown
    /// or too large; or if the store refuses the bound's commands or first rows.
    pub fn new(declaration: &Declaration, bound: &str) -> Result<Self, CommandError> {
        let system = &declaration.lowered;
        let (bound, _) = declaration.bound(Some(bound))?;
        let inputs = steps::commands_of(declaration, bound)?;
        let subject = Generated::<S>::new(Arc::clone(system), &inputs).map_err(CommandError::usage)?;
        let commands = subject.commands().to_vec();
        let steps = ModelSteps::new(system, bound, inputs, Opaque::new(subject)).map_err(CommandError::usage)?;

        let mut properties = Vec::new();
        let mut left_out = Vec::new();
        for (index, name) in steps.rule_names.iter().cloned().enumerate() {
            if steps.decides(RuleId(index)) {
                // stateright takes only static names.
                properties.push(ModelProperty { name: name.leak(), condition: Condition::Rule });
            } else {
                left_out.push(name);
            }
        }

        if properties.len() > MAX_PROPERTIES {
            let count = properties.len();
            let message = format!("there are {count} safety rules, and a model takes at most {MAX_PROPERTIES}");
            return Err(CommandError::usage(message));
        }
        Ok(Self { steps, commands, properties, left_out })
    }

    /// Adds a property that every reachable store must have.
    ///
    /// # Panics
    /// If a rule or a property has this name, or the model has 256 properties.
    #[must_use]
    #[track_caller]
    pub fn always(self, name: &'static str, condition: impl Fn(&S) -> bool + Send + Sync + 'static) -> Self {
        self.with_property(name, Condition::Always(Box::new(condition)))
    }

    /// Adds a property that some reachable store must have.
    ///
    /// # Panics
    /// As [`StoreModel::always`].
    #[must_use]
    #[track_caller]
    pub fn sometimes(self, name: &'static str, condition: impl Fn(&S) -> bool + Send + Sync + 'static) -> Self {
        self.with_property(name, Condition::Sometimes(Box::new(condition)))
    }

    /// Returns the names of the rules that are no properties: `eventually`, `reach`, `hazard`, the built-in rules about
    /// whole runs, and the rules of other bounds. [`assert_holds`](crate::GeneratedSystem::assert_holds) checks them.
    #[must_use]
    pub fn left_out(&self) -> &[String] {
        &self.left_out
    }

    #[track_caller]
    fn with_property(mut self, name: &'static str, condition: Condition<S>) -> Self {
        // stateright keeps one result for each name.
        let is_taken = self.properties.iter().any(|it| it.name == name) || self.left_out.iter().any(|it| it == name);
        assert!(!is_taken, "a rule or a property is already called `{name}`");
        assert!(self.properties.len() < MAX_PROPERTIES, "a model takes at most {MAX_PROPERTIES} properties");

        self.properties.push(ModelProperty { name, condition });
        self
    }
}

impl<S: Store + 'static> Model for StoreModel<S> {
    type State = ModelState<S>;
    type Action = ModelAction<S>;

    fn init_states(&self) -> Vec<Self::State> {
        self.steps.first().into_iter().map(ModelState::new).collect()
    }

    fn actions(&self, state: &Self::State, actions: &mut Vec<Self::Action>) {
        for action in self.steps.actions(&state.judged.world) {
            // A `Projected` step executes no command: it updates a view that lags behind the rows.
            let is_command = action.way != Delivery::Projected;
            let command = if is_command { Some(self.commands[action.command as usize].clone()) } else { None };
            actions.push(ModelAction { action, command });
        }
    }

    fn next_state(&self, state: &Self::State, action: Self::Action) -> Option<Self::State> {
        let after = self.steps.after(&state.judged.world, action.action);
        // The Explorer greys out the steps without a state, which are then those that change nothing.
        if after == state.judged { None } else { Some(ModelState::new(after)) }
    }

    fn properties(&self) -> Vec<Property<Self>> {
        self.properties.iter().enumerate().map(|(index, property)| property.at(index)).collect()
    }
}

impl<S: Store> Debug for StoreModel<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<&str> = self.properties.iter().map(|property| property.name).collect();
        f.debug_struct("StoreModel")
            .field("properties", &names)
            .field("left_out", &self.left_out)
            .finish_non_exhaustive()
    }
}
