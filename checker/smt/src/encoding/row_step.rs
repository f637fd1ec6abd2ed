//! Encodes all that one step can do to one row, for the proofs of liveness.
//!
//! The script has one world, and a choice among the outcomes that concern the row. It can also choose none, so a question
//! about the world alone needs no second script.

use super::formula::{Moment, TermScope};
use super::script::{KEY, RowFunction, SmtScript};
use super::{TRUE, and, or};
use selvedge_spec::internal::{PathRoots, sends_message};
use selvedge_spec::ir::{Command, CommandId, Effect, EntityId, Expr, OutcomeId, System};

/// A time so late that no stored instant or duration can change the result of a comparison with it.
const END_OF_TIME: &str = "1000000000000000000000000000000000000000000000000000000000000";

/// One row of any world, and a step that may concern it.
pub struct RowStep {
    pub entity: EntityId,
    pub key: String,
    /// The solver's choice: an index into `answers`, or -1 for no step.
    choice: String,
    answers: Vec<(CommandId, OutcomeId)>,
    /// A formula that is true in two cases: the step changes the row, or it may count as an execution of a fair command
    /// or a timer for the row.
    pub has_effect: String,
}

impl RowStep {
    /// States that one of some outcomes answers.
    pub fn is_answered_by(&self, is_meant: impl Fn(CommandId, OutcomeId) -> bool) -> String {
        let meant = self.answers.iter().enumerate().filter(|(_, (command, outcome))| is_meant(*command, *outcome));
        or(&meant.map(|(index, _)| format!("(= {} {index})", self.choice)).collect::<Vec<_>>())
    }

    /// Lists formulas of which one is always true: that there is no step, and that each outcome answers.
    pub fn cases(&self) -> Vec<String> {
        let outcomes = (0..self.answers.len()).map(|index| format!("(= {} {index})", self.choice));
        outcomes.chain([format!("(< {} 0)", self.choice)]).collect()
    }

    /// Returns the scope in which a condition reads the row as `self`, or as its first variable. Its `now` is the end of time.
    pub fn scope(&self, moment: Moment) -> TermScope {
        let roots = PathRoots::new(Some(self.entity), None);
        let scope =
            TermScope { roots, key: self.key.clone(), clock: END_OF_TIME.to_owned(), ..TermScope::world(moment) };
        scope.bind(self.entity, &self.key)
    }
}

impl SmtScript<'_> {
    /// Declares a row, and defines the world after any step that concerns its entity.
    pub fn step_on_row(&mut self, entity: EntityId) -> RowStep {
        let system = self.places.system;
        let key = self.new_key(entity);
        self.name_key(entity, &key);
        let choice = self.constant();
        // The solver applies the laws of a list only where a formula asks for an element.
        for function in self.functions(entity).into_iter().filter(|it| matches!(it, RowFunction::Length(_))) {
            let length = self.read(entity, function, &key, Moment::Before);
            self.assert(&format!("(<= 0 {length})"));
        }

        let mut answers = Vec::new();
        for (index, command) in system.commands.iter().enumerate() {
            let outcomes: Vec<_> = command.outcome_ids().filter(|id| concerns(system, command, *id, entity)).collect();
            if outcomes.is_empty() {
                continue;
            }

            // The command may read any time. That covers each skew, and runs that never end.
            let scope = self.declare_inputs(CommandId(index));
            let scope = TermScope { clock: self.constant(), ..scope };
            for outcome in outcomes {
                self.taken = format!("(= {choice} {})", answers.len());
                // Without an `also`, a step on another row is no step for this one.
                if command.entity == entity && command.outcome(outcome).also.is_empty() {
                    self.assert_if_taken(&format!("(= {} {key})", scope.key));
                }
                self.add_changes(outcome, &scope);
                self.assert_answers(outcome, &scope);
                answers.push((CommandId(index), outcome));
            }
        }
        TRUE.clone_into(&mut self.taken);
        self.assert(&format!("(< (- 2) {choice} {})", answers.len()));
        self.define_world_after();

        let mut step = RowStep { entity, key, choice, answers, has_effect: String::new() };
        let has_effect = self.has_effect(&step);
        step.has_effect = self.named_formula(&has_effect);
        step
    }

    fn has_effect(&mut self, step: &RowStep) -> String {
        let system = self.places.system;
        let mut cases =
            vec![step.is_answered_by(|id, outcome| reaches_beyond_row(system, system.command(id), outcome))];
        for function in self.functions(step.entity) {
            let [before, after] =
                [Moment::Before, Moment::After].map(|moment| self.read(step.entity, function, &step.key, moment));
            match function {
                RowFunction::Occurrences(_) => {}
                // Two lists can be equal although their numbers differ, but not if only one is empty.
                RowFunction::At(place) if self.is_list(place) => {
                    let length = self.read(step.entity, RowFunction::Length(place), &step.key, Moment::Before);
                    cases.push(format!("(and (distinct {before} {after}) (> {length} 0))"));
                }
                _ => cases.push(format!("(distinct {before} {after})")),
            }
        }

        let changes = self.changes.iter().filter(|change| change.entity == step.entity);
        let selects: Vec<_> = changes.map(|change| change.selects.clone()).collect();
        and(&[format!("(let (({KEY} {})) {})", step.key, or(&selects)), or(&cases)])
    }

    /// Defines a short name for a formula.
    pub fn named_formula(&mut self, formula: &str) -> String {
        let name = self.new_name();
        self.text += &format!("(define-fun {name} () Bool {formula})\n");
        name
    }

    /// Defines a short name for a term.
    pub fn named_number(&mut self, term: &str) -> String {
        let name = self.new_name();
        self.text += &format!("(define-fun {name} () Int {term})\n");
        name
    }

    /// Returns the term for a number. A condition without quantifiers counts as 0 or 1.
    pub fn number(&mut self, number: &Expr, scope: &TermScope) -> String {
        match number {
            Expr::Is(..) | Expr::Compare(..) => format!("(ite {} 1 0)", self.condition(number, true, scope)),
            _ => self.operand(number, scope),
        }
    }
}

/// Returns true if an outcome can change a row of an entity, or count as an execution for one.
fn concerns(system: &System, command: &Command, id: OutcomeId, entity: EntityId) -> bool {
    let mut changes = command.outcome(id).changes(command.entity).filter(|change| change.entity == entity);
    changes.any(|change| !matches!(change.effect, Effect::Keep | Effect::Reject { .. }))
        || command.entity == entity && reaches_beyond_row(system, command, id)
}

/// Returns true if an outcome may count as an execution although it leaves its own row as it is.
fn reaches_beyond_row(system: &System, command: &Command, id: OutcomeId) -> bool {
    let outcome = command.outcome(id);
    !outcome.also.is_empty() || sends_message(system, outcome) || command.due.is_some() && command.fires(id)
}
