//! Writes the typed calls of a declaration, as a user would from the manual.
//!
//! For `Go` on a lamp in `S0`, which can light it or be refused:
//!
//! ```text
//! Some(AnyLamp::S0(row)) => match row.do_go(input.n) {
//!     Ok(outcome) => {
//!         let reply = Reply::from(outcome.clone());
//!         match outcome { s0::GoOutcome::Lit { lamp, .. } => put_lamp(store, lamp) }
//!         [Answer::of(&reply), Answer::of(expected)]
//!     }
//!     Err(rejected) => { put_lamp(store, rejected.subject); errors(&rejected.error, expected) }
//! }
//! ```

use super::transitions::{foreseen_function, is_unguarded, output_answer, taken};
use selvedge_spec::ir::{Command, Effect, Entity, Outcome, Presence, State, StateId, System};
use selvedge_spec::spelling::{pascal, snake};
use selvedge_tests::compiled::store_of;
use selvedge_tests::generator::Drawn;
use selvedge_tests::generator::outline::Outline;

/// Returns the function `call`, which is a `TypedCall` of the driver, and its helpers.
pub(super) fn source(drawn: &Drawn) -> String {
    let store = store_of(drawn);
    let system = &drawn.system;
    let is_machine = drawn.outline.is_machine;

    let foreseen = if is_machine { foreseen_function(system) } else { String::new() };
    let helpers: String = system.entities.iter().map(|entity| put_function(system, entity, store)).collect();
    let single_row = system.commands.iter().filter(|command| !command.outcomes.iter().any(Outcome::relates_rows));
    // The methods of these differ from their commands. `tests/generated` calls such methods.
    let has_plain_method = |command: &&Command| match command.name.as_str() {
        "Burst" | "Stir" => false,
        "New" => command.inputs.iter().all(|input| input.name.text != "amount"),
        _ => true,
    };
    let arms: String = single_row.filter(has_plain_method).map(|command| Calls::new(drawn, command).arm()).collect();
    format!(
        "use crate::driver::{{Answer, Way, assert_field}};
        {helpers}
        fn errors(error: &dyn std::fmt::Display, expected: &Reply) -> [Answer; 2] {{
            let declared = expected.error.as_ref().map_or(String::new(), ToString::to_string);
            [Answer::Error(error.to_string()), Answer::Error(declared)]
        }}
        {foreseen}
        pub(crate) fn call(
            store: &mut {store}, command: Command, now: selvedge::Timestamp, way: Way, expected: &Reply,
        ) -> Option<[Answer; 2]> {{
            Some(match command.clone() {{ {arms} _ => return None }})
        }}\n"
    )
}

/// The path of the module that has the states of an entity.
fn states_module(system: &System, entity: &Entity) -> String {
    if system.entities.len() > 1 { format!("{}::", snake(entity.name.as_str())) } else { String::new() }
}

/// The end of the names of the store's methods for an entity.
fn method_suffix(system: &System, entity: &Entity) -> String {
    if system.entities.len() > 1 { format!("_{}", snake(entity.name.as_str())) } else { String::new() }
}

/// Writes `put_lamp`, which inserts a typed row. It tests that the type has the state of the row, and all getters.
fn put_function(system: &System, entity: &Entity, store: &str) -> String {
    let name = &entity.name;
    let lower = snake(name.as_str());
    let states = states_module(system, entity);
    let suffix = method_suffix(system, entity);
    let arms: String = entity.state_ids().map(|state| getters_arm(entity, state)).collect();
    format!(
        "fn put_{lower}<S: {states}State>(store: &mut {store}, row: {name}<S, std::boxed::Box<{name}Row>>) {{
            assert_eq!(S::STATE, row.row().state());
            put_any_{lower}(store, row.into_any());
        }}
        fn put_any_{lower}(store: &mut {store}, any: Any{name}<std::boxed::Box<{name}Row>>) {{
            let json = selvedge::wire::to_value(&any).unwrap();
            match &any {{ {arms} }}
            assert!(store.insert{suffix}(any).is_none());
        }}\n"
    )
}

fn getters_arm(entity: &Entity, state: StateId) -> String {
    let facts = entity.facts[state.0].as_ref();
    let key = &entity.key;
    let mut tests = format!("assert_field(&row.{}(), &json, {:?});", key.name, key.wire);
    for (index, field) in entity.fields.iter().enumerate() {
        let is_absent = field.optional && facts.is_some_and(|facts| facts.fields[index].presence == Presence::Absent);
        let holder = if is_absent { "row.row()" } else { "row" };
        tests += &format!("assert_field(&{holder}.{}(), &json, {:?});", field.name, field.wire);
    }

    let State { name, wire, .. } = entity.state(state);
    format!("Any{}::{name}(row) => {{ assert_eq!(json[\"state\"], {wire:?}); {tests} }}\n", entity.name)
}

/// The calls of one command.
struct Calls<'a> {
    system: &'a System,
    command: &'a Command,
    entity: &'a Entity,
    is_machine: bool,
    is_sealed: bool,
    states: String,
    suffix: String,
    /// The name of the entity in snake case.
    lower: String,
}

impl<'a> Calls<'a> {
    fn new(drawn: &'a Drawn, command: &'a Command) -> Self {
        let system = &drawn.system;
        let Outline { is_machine, is_sealed, .. } = drawn.outline;
        let entity = system.entity(command.entity);
        let states = states_module(system, entity);
        let suffix = method_suffix(system, entity);
        Self { system, command, entity, is_machine, is_sealed, states, suffix, lower: snake(entity.name.as_str()) }
    }

    /// The arm of the `match` over all commands.
    fn arm(&self) -> String {
        let Self { command, suffix, .. } = self;
        let name = &command.name;
        let key = &command.inputs[command.key_input].name;
        let absent = self.without_row();
        let in_states: String = self.entity.state_ids().map(|state| self.in_state(state)).collect();
        let in_any_state = self.in_any_state();
        let in_place = self.in_place();
        format!(
            "Command::{name}(input) => match store.remove{suffix}(&input.{key}) {{
                None => {{ {absent} }}
                {in_states}
                {in_place}
                Some(mut any) => {{ {in_any_state} }}
            }},\n"
        )
    }

    fn is_constructor(&self) -> bool {
        self.is_machine && self.command.outcomes[0].effect.creates()
    }

    fn may_delete(&self) -> bool {
        self.command.outcomes.iter().any(|outcome| matches!(outcome.effect, Effect::Delete))
    }

    /// The accepting and the rejecting outcomes in a state, or without a row.
    fn outcomes(&self, state: Option<StateId>) -> (Vec<&'a Outcome>, Vec<&'a Outcome>) {
        let mut answers: Vec<_> = self.command.answers.at(state).iter().map(|id| self.command.outcome(*id)).collect();
        if let Some(last) =
            answers.iter().position(|it| it.guard.as_ref().is_some_and(|it| is_unguarded(self.entity, it)))
        {
            answers.truncate(last + 1);
        }
        let is_early = |outcome: &Outcome| self.is_machine && outcome.name.text == "not_due";
        answers.into_iter().partition(|outcome| !outcome.is_rejection() && !is_early(outcome))
    }

    /// The inputs without the key, and the clock.
    fn arguments(&self) -> String {
        let inputs = self.command.inputs.iter().enumerate().filter(|(index, _)| *index != self.command.key_input);
        inputs.map(|(_, input)| format!("input.{}, ", input.name)).collect::<String>() + self.now()
    }

    fn now(&self) -> &'static str {
        if self.command.reads_clock() { "now" } else { "" }
    }

    /// The method that takes these arguments.
    fn method(&self) -> String {
        let prefix = if self.is_machine { "" } else { "do_" };
        format!("{prefix}{}", snake(self.command.name.as_str()))
    }

    fn without_row(&self) -> String {
        let Self { command, states, lower, .. } = self;
        if self.is_sealed {
            // A store does not accept what its constructor returns.
            return "return None".to_owned();
        }
        if self.is_constructor() {
            let key = &command.inputs[command.key_input].name;
            let new = format!("{}::new(input.{key}, {})", self.entity.name, self.arguments());
            return format!("put_{lower}(store, {new}); [Answer::Events(Vec::new()), foreseen(expected)]");
        }

        let (accepting, rejecting) = self.outcomes(None);
        if accepting.is_empty() {
            return "return None".to_owned();
        }
        let call = format!("{states}absent::{}(input, {})", snake(command.name.as_str()), self.now());
        let accepted = self.accepted(None, &accepting);
        if rejecting.is_empty() {
            format!("let outcome = {call}; {accepted}")
        } else {
            format!("match {call} {{ Ok(outcome) => {{ {accepted} }} Err(error) => errors(&error, expected) }}")
        }
    }

    /// The arm for a typed row, if the command is legal in its state.
    fn in_state(&self, state: StateId) -> String {
        let (accepting, rejecting) = self.outcomes(Some(state));
        if accepting.is_empty() || self.is_constructor() {
            return String::new();
        }

        let lower = &self.lower;
        let call = format!("row.{}({})", self.method(), self.arguments());
        let accepted = if self.is_machine {
            taken(self.system, &accepting, self.is_sealed)
        } else {
            self.accepted(Some(state), &accepting)
        };
        let rejected = if self.is_machine {
            "[Answer::reason(&rejected.error), foreseen(expected)]"
        } else {
            "errors(&rejected.error, expected)"
        };
        let body = if rejecting.is_empty() {
            format!("let outcome = {call}; {accepted}")
        } else {
            format!(
                "match {call} {{
                    Ok(outcome) => {{ {accepted} }}
                    Err(rejected) => {{ put_{lower}(store, rejected.subject); {rejected} }}
                }}"
            )
        };
        let variant = format!("Any{}::{}", self.entity.name, self.entity.state(state).name);
        format!("Some({variant}(row)) if way == Way::Typed => {{ {body} }}\n")
    }

    /// Takes the typed `outcome` of a context apart.
    fn accepted(&self, state: Option<StateId>, accepting: &[&Outcome]) -> String {
        let Self { command, states, lower, .. } = self;
        let module = state.map_or("absent".to_owned(), |state| snake(self.entity.state(state).name.as_str()));

        let mut arms = String::new();
        for outcome in accepting {
            let variant = format!("{states}{module}::{}Outcome::{}", command.name, pascal(outcome.name.as_str()));
            let has_row = outcome.effect.creates() || (state.is_some() && !matches!(outcome.effect, Effect::Delete));
            arms += &if has_row {
                format!("{variant} {{ {lower}, .. }} => put_{lower}(store, {lower}),")
            } else {
                format!("{variant} {{ .. }} => (),")
            };
        }
        format!(
            "let reply = Reply::from(outcome.clone()); match outcome {{ {arms} }} [Answer::of(&reply), Answer::of(expected)]"
        )
    }

    fn in_any_state(&self) -> String {
        if self.is_constructor() {
            return "return None".to_owned();
        }

        let put = format!("put_any_{}(store, any)", self.lower);
        let call = format!("any.{}({})", self.method(), self.arguments());
        if self.is_machine {
            let events = output_answer(self.system);
            let answer = format!("match {call} {{ Ok(output) => {events}, Err(error) => Answer::reason(&error) }}");
            return format!("let answer = {answer}; {put}; [answer, foreseen(expected)]");
        }
        let put = if self.may_delete() { format!("if let Some(any) = any {{ {put} }}") } else { put };
        format!("let (any, reply) = {call}; {put}; [Answer::of(&reply), Answer::of(expected)]")
    }

    /// The arm that borrows the row from the store, unless the command may delete it.
    fn in_place(&self) -> String {
        if self.may_delete() {
            return String::new();
        }

        let Self { system, command, suffix, lower, .. } = self;
        let now = if system.reads_clock() { "now" } else { "" };
        let key = &command.inputs[command.key_input].name;
        format!(
            "Some(any) if way == Way::Borrowed => {{
                put_any_{lower}(store, any);
                let mut borrowed = store.get{suffix}_mut(&input.{key}).unwrap();
                let reply = borrowed.execute(command, {now}).unwrap();
                let state = borrowed.state();
                assert_eq!(store.get{suffix}(&input.{key}).unwrap().state(), state);
                [Answer::of(&reply), Answer::of(expected)]
            }}\n"
        )
    }
}
