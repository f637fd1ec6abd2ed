//! Encodes all that one step can do to one row, or to the whole world, for the proofs of liveness.
//!
//! The script has one world, and a choice among the outcomes that concern the row, or among all that change something.
//! It can also choose none, so a question about the world alone needs no second script.
//!
//! A function that "states" something returns a formula as SMT-LIB text.

use super::formula::{Moment, TermScope};
use super::script::{RowFunction, SmtScript, for_key};
use super::{TRUE, and, between, or};
use selvedge_spec::ir::{Command, CommandId, Effect, EntityId, Expr, OutcomeId, PathRoots, System, sends_message};

/// A time so late that no stored instant or duration can change the result of a comparison with it.
const END_OF_TIME: &str = "1000000000000000000000000000000000000000000000000000000000000";

/// One row of any world, and a step that may concern it.
pub struct RowStep {
    pub entity: EntityId,
    pub key: String,
    choice: OutcomeChoice,
    /// A formula that is true if the step changes the row, or may count as an execution of a fair command or a timer for it.
    ///
    /// A proof ignores the steps for which it is false, so it must be true for every such step. If it is true for other
    /// steps too, that can only lose a proof.
    pub has_effect: String,
    /// A formula that is true if the command of the step addresses the row. It may be true for other steps too.
    pub is_addressed: String,
}

/// Any step of the system.
pub struct WorldStep {
    choice: OutcomeChoice,
    /// For each entity, the key that its commands address. One term for all of them keeps counts and sums short.
    addressed: Vec<String>,
}

/// The solver's choice of one outcome, or of no step.
#[derive(Clone)]
struct OutcomeChoice {
    /// The unknown: an index into `outcomes`, or -1 for no step.
    index: String,
    outcomes: Vec<(CommandId, OutcomeId)>,
    /// The unknown for the time that each of their commands reads.
    clocks: Vec<String>,
}

impl OutcomeChoice {
    /// Adds an outcome, and states that it is the chosen one.
    fn offer(&mut self, command: CommandId, outcome: OutcomeId) -> String {
        self.outcomes.push((command, outcome));
        self.is(self.outcomes.len() - 1)
    }

    fn is(&self, index: usize) -> String {
        format!("(= {} {index})", self.index)
    }

    fn is_one_of(&self, is_meant: impl Fn(CommandId, OutcomeId) -> bool) -> String {
        let meant = self.outcomes.iter().enumerate().filter(|(_, (command, outcome))| is_meant(*command, *outcome));
        or(&meant.map(|(index, _)| self.is(index)).collect::<Vec<_>>())
    }

    fn is_no_step(&self) -> String {
        format!("(< {} 0)", self.index)
    }

    /// States `-1 <= index < outcomes.len()`.
    fn is_in_range(&self) -> String {
        format!("(< (- 2) {} {})", self.index, self.outcomes.len())
    }
}

impl RowStep {
    /// States that one of some outcomes answers.
    pub fn is_answered_by(&self, is_meant: impl Fn(CommandId, OutcomeId) -> bool) -> String {
        self.choice.is_one_of(is_meant)
    }

    /// States that the time which the step reads lies between two instants.
    pub fn reads_clock_within(&self, first: i64, last: i64) -> String {
        and(&self.choice.clocks.iter().map(|clock| between(clock, (first.into(), last.into()))).collect::<Vec<_>>())
    }

    /// Lists formulas of which one is always true: that there is no step, and that each outcome answers.
    pub fn cases(&self) -> Vec<String> {
        let outcomes = (0..self.choice.outcomes.len()).map(|index| self.choice.is(index));
        outcomes.chain([self.choice.is_no_step()]).collect()
    }

    /// Returns the scope in which a condition reads the row as `self`, or as its first variable.
    ///
    /// Its `now` is later than every deadline. So a guard such as `self.expires <= now` has the value that it takes
    /// once enough time has passed.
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
        let key = self.new_key(entity);
        // Quantifiers and sums then treat this row on its own.
        self.name_key(entity, &key);
        self.assert_lengths_are_not_negative(entity, &key);

        let choice = self.choose_outcome(&[entity], |script, id, outcome, scope| {
            // Without an `also`, a step on another row is no step for this one.
            let command = script.places.system.command(id);
            if command.entity == entity && command.outcome(outcome).also.is_empty() {
                script.assert_if_taken(&format!("(= {} {key})", scope.key));
            }
            scope.clone()
        });

        let has_effect = self.has_effect(entity, &key, &choice);
        RowStep { entity, key, choice, has_effect, is_addressed: TRUE.to_owned() }
    }

    /// Defines the world after any step.
    pub fn step_on_world(&mut self) -> WorldStep {
        let entities: Vec<_> = (0..self.places.entities.len()).map(EntityId).collect();
        let addressed: Vec<_> = entities.iter().map(|entity| self.new_key(*entity)).collect();

        let choice = self.choose_outcome(&entities, |script, id, _, scope| {
            let key = addressed[script.places.system.command(id).entity.0].clone();
            script.assert_if_taken(&format!("(= {} {key})", scope.key));
            TermScope { key, ..scope.clone() }
        });
        WorldStep { choice, addressed }
    }

    /// Declares any row of an entity in a step.
    pub fn any_row_in(&mut self, step: &WorldStep, entity: EntityId) -> RowStep {
        let key = self.new_key(entity);
        self.row_in(step, entity, key)
    }

    /// Returns the row that a step addresses. It is any row of the entity if the step addresses none of them.
    pub fn addressed_row_in(&mut self, step: &WorldStep, entity: EntityId) -> RowStep {
        self.row_in(step, entity, step.addressed[entity.0].clone())
    }

    fn row_in(&mut self, step: &WorldStep, entity: EntityId, key: String) -> RowStep {
        self.assert_lengths_are_not_negative(entity, &key);
        let has_effect = self.has_effect(entity, &key, &step.choice);
        let is_addressed = format!("(= {} {key})", step.addressed[entity.0]);
        RowStep { entity, key, choice: step.choice.clone(), has_effect, is_addressed }
    }

    /// Asserts `0 <= length` for each list of a row. The axioms of lists imply that, but the solver instantiates them only
    /// where a formula asks for an element.
    fn assert_lengths_are_not_negative(&mut self, entity: EntityId, key: &str) {
        for function in self.functions(entity).into_iter().filter(|it| matches!(it, RowFunction::Length(_))) {
            let length = self.read(entity, function, key, Moment::Before);
            self.assert(&format!("(<= 0 {length})"));
        }
    }

    /// Lets the solver choose among the outcomes that concern some entities, and defines the world after its choice.
    /// `address` gets each outcome with the scope of its command, and returns the scope in which to encode it.
    fn choose_outcome(
        &mut self,
        entities: &[EntityId],
        address: impl Fn(&mut Self, CommandId, OutcomeId, &TermScope) -> TermScope,
    ) -> OutcomeChoice {
        let system = self.places.system;
        let mut choice = OutcomeChoice { index: self.constant(), outcomes: Vec::new(), clocks: Vec::new() };
        for (index, command) in system.commands.iter().enumerate() {
            let is_wanted = |id: &OutcomeId| entities.iter().any(|entity| concerns(system, command, *id, *entity));
            let outcomes: Vec<_> = command.outcome_ids().filter(is_wanted).collect();
            if outcomes.is_empty() {
                continue;
            }

            // The command may read any time. That covers each skew, and runs that never end.
            let scope = self.declare_inputs(CommandId(index));
            let scope = TermScope { clock: self.constant(), ..scope };
            choice.clocks.push(scope.clock.clone());
            for outcome in outcomes {
                let is_chosen = choice.offer(CommandId(index), outcome);
                self.under_condition(&is_chosen, |script| {
                    let scope = address(script, CommandId(index), outcome, &scope);
                    script.add_changes(outcome, &scope);
                    script.assert_answers(outcome, &scope);
                });
            }
        }

        self.assert(&choice.is_in_range());
        self.define_world_after();
        choice
    }

    /// States [`RowStep::has_effect`]: a change of the step selects the row, and either `counts_without_change` is true
    /// of the outcome or some value of the row differs afterwards.
    ///
    /// That misses no change of the row. The world after the step differs only at the keys that a change selects, and
    /// `functions` lists all that a row has besides its key.
    fn has_effect(&mut self, entity: EntityId, key: &str, choice: &OutcomeChoice) -> String {
        let system = self.places.system;
        let mut effects =
            vec![choice.is_one_of(|id, outcome| counts_without_change(system, system.command(id), outcome))];
        for function in self.functions(entity) {
            effects.extend(self.differs_after_step(entity, key, function));
        }

        // Each `selects` is a formula over a variable for the key, which `for_key` binds to the key of this row.
        let selections: Vec<_> = self.changes_of(entity).map(|change| change.selects.clone()).collect();
        let is_selected = for_key(key, &or(&selections));
        self.named_formula(&and(&[is_selected, or(&effects)]))
    }

    /// States that one of the functions that describe the row shows a change; `None` if the others show all its changes.
    ///
    /// A list has three functions: an integer that identifies it (`At`), its length, and the occurrences of each value.
    /// An edit may give the list a new identifier even if it changes nothing.
    ///
    /// | before | after | the change shows in |
    /// |---|---|---|
    /// | `[1]` | any other list | the identifier |
    /// | `[]` | `[1]` | the length |
    /// | `[]` | `[]` | nothing, since the identifier of an empty list is ignored |
    fn differs_after_step(&mut self, entity: EntityId, key: &str, function: RowFunction) -> Option<String> {
        let [before, after] = [Moment::Before, Moment::After].map(|moment| self.read(entity, function, key, moment));
        match function {
            RowFunction::Occurrences(_) => None,
            RowFunction::At(place) if self.is_list(place) => {
                let length_before = self.read(entity, RowFunction::Length(place), key, Moment::Before);
                Some(format!("(and (distinct {before} {after}) (> {length_before} 0))"))
            }
            RowFunction::Exists
            | RowFunction::State
            | RowFunction::Has(_)
            | RowFunction::At(_)
            | RowFunction::Length(_) => Some(format!("(distinct {before} {after})")),
        }
    }

    /// Returns the term for a number. A condition without quantifiers counts as 0 or 1.
    pub fn number(&mut self, number: &Expr, scope: &TermScope) -> String {
        match number {
            Expr::Is(..) | Expr::Compare(..) | Expr::All(_) => {
                format!("(ite {} 1 0)", self.condition(number, true, scope))
            }
            _ => self.operand(number, scope),
        }
    }
}

/// Returns true if an outcome can change a row of an entity, or count as an execution for one.
fn concerns(system: &System, command: &Command, id: OutcomeId, entity: EntityId) -> bool {
    let mut changes = command.outcome(id).changes(command.entity).filter(|change| change.entity == entity);
    changes.any(|change| !matches!(change.effect, Effect::Keep | Effect::Reject { .. }))
        || command.entity == entity && counts_without_change(system, command, id)
}

/// Returns true if an outcome may count as an execution although it leaves its own row as it is: it has an `also`, sends
/// a message, or fires a timer.
fn counts_without_change(system: &System, command: &Command, id: OutcomeId) -> bool {
    let outcome = command.outcome(id);
    !outcome.also.is_empty() || sends_message(system, outcome) || command.due.is_some() && command.fires(id)
}
