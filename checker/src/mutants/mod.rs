//! Mutation testing of rules: seeds faults in a system and checks that a rule finds each of them.
//!
//! A mutant changes the system under check and not the declaration that it is checked against. So a mutant that
//! survives reveals a gap in the rules or in the bound, unless it is equivalent to the system. Equivalence is proved by
//! exploring both systems side by side.
//!
//! ```text
//! declaration -> mutants (a file for each family) -> compare (equivalent?) -> runner (which rule finds it?) -> render
//! ```
//!
//! Without a bound, `random_runs` seeks the rule, and nothing is explored side by side.
//!
//! A mutant is named `operator:place`. The operator is the kind of fault, and the place says where it is: in
//! `set-dropped:Pay.paid/total`, the outcome `paid` of the command `Pay` does not write the field `total`.
//!
//! Most faults are changes of the declaration that the interpreter then executes (`FaultKind::Declaration`). Faults
//! that a declaration cannot express, such as a stale view, are changes of the interpreter (`FaultKind::Interpreter`).

mod also;
mod answers;
mod bounds;
mod compare;
mod derived_bounds;
mod effects;
mod fault;
mod guards;
mod moves;
mod numbers;
mod outcomes;
mod own_rules;
mod planted;
mod random_runs;
mod render;
mod rewrite;
mod run;
mod runner;
mod sources;
mod subject;
mod survey;
mod threads;
mod views;

pub(crate) use own_rules::OwnRules;
pub use render::{json, text};
pub(crate) use render::{json_with, text_with};
pub use run::run;
pub(crate) use run::{SurveyWatch, run_unbounded, run_watched};
pub(crate) use survey::Proof;
pub use survey::{Case, MutantResult, Survey};

use fault::InterpreterFault;
use selvedge_spec::ir::{Command, CommandId, Outcome, OutcomeId, System};
use std::collections::BTreeMap;

/// A change of a declaration.
type DeclarationEdit = Box<dyn Fn(&mut System) + Send + Sync>;

/// The location of the fault.
pub(crate) enum FaultKind {
    /// In the declaration that the system under check executes.
    Declaration(DeclarationEdit),
    /// In the execution of the declaration.
    Interpreter(InterpreterFault),
}

/// A seeded fault.
pub struct Mutant {
    /// Its operator, one of `OPERATORS`.
    pub operator: &'static str,
    /// Its name, `operator:place`. It is unique in its system and stable between runs.
    pub id: String,
    pub(crate) seed: FaultKind,
}

impl Mutant {
    /// A mutant whose fault is a change of the declaration.
    fn declared(operator: &'static str, place: &str, change: impl Fn(&mut System) + Send + Sync + 'static) -> Self {
        Self { operator, id: format!("{operator}:{place}"), seed: FaultKind::Declaration(Box::new(change)) }
    }

    /// A mutant whose fault is planted in the interpreter.
    fn planted(operator: &'static str, place: &str, fault: InterpreterFault) -> Self {
        Self { operator, id: format!("{operator}:{place}"), seed: FaultKind::Interpreter(fault) }
    }

    /// Returns true if the fault affects rows of other identities, so that a bound with one identity does not show it.
    #[must_use]
    pub fn crosses_rows(&self) -> bool {
        matches!(&self.seed, FaultKind::Interpreter(fault) if fault.crosses_rows())
    }
}

/// Every mutation operator with its description, in the order of the report.
pub(crate) const OPERATORS: &[(&str, &str)] = &[
    ("initial-changed", "a created row starts in another state"),
    ("move-retargeted", "a move ends in another state"),
    ("move-reversed", "a move goes from its end to its start"),
    ("move-source-dropped", "a move no longer starts in one of its states"),
    ("move-exchanged", "an outcome makes another move that starts in the same states"),
    ("state-kept", "an outcome writes its fields and does not change the state"),
    ("effect-dropped", "an outcome does not change the row"),
    ("keep-deletes", "an outcome that keeps the row deletes it"),
    ("rejection-deletes", "a rejection deletes the row"),
    ("guard-negated", "an outcome answers exactly where it should not"),
    ("guard-always", "an outcome answers whenever it is evaluated"),
    ("guard-never", "an outcome never answers"),
    ("guard-part-dropped", "a part of a guard is left out"),
    ("connective-exchanged", "`&&` for `||` in a guard, or vice versa"),
    ("quantifier-exchanged", "`some` for `all` in a guard, or vice versa"),
    ("comparison-changed", "another comparison in a guard, such as `>=` for `>`"),
    ("constant-changed", "a constant in a guard is off by one, or another variant"),
    ("state-set-changed", "a guard accepts one state more, or one fewer"),
    ("test-reversed", "a test in a guard for presence or existence is negated"),
    ("outcomes-swapped", "two outcomes have exchanged guards"),
    ("order-swapped", "an outcome is evaluated before the one above it"),
    ("set-dropped", "a field is not written"),
    ("set-source", "a field is written from a wrong source"),
    ("clear-dropped", "a field is not cleared"),
    ("also-dropped", "another row is not changed"),
    ("also-misplaced", "the change of another row is made to a wrong one"),
    ("event-dropped", "no event is emitted"),
    ("event-exchanged", "another event is emitted"),
    ("event-added", "an outcome that emits nothing emits an event"),
    ("event-repeated", "an event is emitted again, with the next reply that should carry none"),
    ("event-source", "a field of an event comes from a wrong source"),
    ("error-source", "a field of an error comes from a wrong source"),
    ("error-exchanged", "another error is reported"),
    ("error-to-success", "a rejection reports success"),
    ("success-to-error", "an accepting outcome reports an error and changes nothing"),
    ("view-late", "a view is late by one command"),
    ("view-keeps-deleted", "a view still shows a deleted row"),
    ("view-hides-state", "a view omits the rows in one state"),
    ("view-filter", "the filter of a view is changed"),
    ("view-column", "a column of a view shows another field"),
    ("deletion-remembered", "a row created after a deletion still has the deleted row's fields"),
    ("identity-skipped", "a command changes the first row instead of the addressed one"),
    ("answer-for-another", "a command returns the reply for another row"),
    ("others-written", "the change of one row is made to every other"),
];

/// Every mutant of a system, ordered by operator and then by the declaration. Outside items have none: they are
/// not the code that the rules guard.
#[must_use]
pub fn mutants_of(system: &System) -> Vec<Mutant> {
    let system = &*system.service();
    let families = [
        moves::mutants(system),
        guards::mutants(system),
        outcomes::mutants(system),
        effects::mutants(system),
        also::mutants(system),
        answers::mutants(system),
        views::mutants(system),
        planted::mutants(system),
    ];
    let mut mutants: Vec<Mutant> = families.into_iter().flatten().collect();
    mutants.sort_by_key(|mutant| OPERATORS.iter().position(|(name, _)| *name == mutant.operator));
    number_duplicates(&mut mutants);
    mutants
}

/// Numbers mutants with equal names, as a guard with two equal comparisons has them.
fn number_duplicates(mutants: &mut [Mutant]) {
    let mut seen: BTreeMap<String, usize> = BTreeMap::new();
    for mutant in mutants {
        let count = seen.entry(mutant.id.clone()).or_default();
        *count += 1;
        if *count > 1 {
            mutant.id = format!("{}#{count}", mutant.id);
        }
    }
}

/// A wrong version of a part of a declaration.
struct Variation<T> {
    /// The end of the name of its mutant.
    words: String,
    value: T,
}

impl<T> Variation<T> {
    fn new(words: impl Into<String>, value: T) -> Self {
        Self { words: words.into(), value }
    }

    fn map<U>(self, change: impl FnOnce(T) -> U) -> Variation<U> {
        Variation { words: self.words, value: change(self.value) }
    }
}

/// An outcome with its command.
struct OutcomeRef<'a> {
    id: (CommandId, OutcomeId),
    command: &'a Command,
    outcome: &'a Outcome,
}

impl OutcomeRef<'_> {
    /// `Command.outcome`
    fn name(&self) -> String {
        format!("{}.{}", self.command.name, self.outcome.name)
    }

    /// A mutant that changes this outcome.
    fn mutant(
        &self,
        operator: &'static str,
        place: &str,
        change: impl Fn(&mut Outcome) + Send + Sync + 'static,
    ) -> Mutant {
        let (command, outcome) = self.id;
        Mutant::declared(operator, place, move |system| change(&mut system.commands[command.0].outcomes[outcome.0]))
    }

    /// Returns true if it answers only where there is no row.
    fn is_absent_only(&self) -> bool {
        self.command.answers.states.iter().all(|answers| !answers.contains(&self.id.1))
    }
}

/// Every outcome of a system.
fn outcomes_of(system: &System) -> impl Iterator<Item = OutcomeRef<'_>> {
    system.commands.iter().enumerate().flat_map(|(index, command)| {
        command.outcome_ids().map(move |id| OutcomeRef {
            id: (CommandId(index), id),
            command,
            outcome: command.outcome(id),
        })
    })
}
