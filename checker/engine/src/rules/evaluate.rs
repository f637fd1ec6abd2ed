//! Evaluates the rules on each world and each step that a search finds.
//!
//! The evaluator compares the system under check with the interpreter, and records exercised and decided rules in the
//! state graph. It does not depend on the search.
//!
//! A world or a step *exercises* a rule if the premise of the rule holds there. It *decides* the rule if it violates
//! it, or is the example that the rule asks for, and is then its *witness*. The *basis* of a command is the addressed
//! row as it was when the command was issued.

use crate::rules::compiled::CompiledRules;
use crate::rules::facts::{contradiction, outside_type};
use crate::rules::observed_step::ObservedStep;
use crate::rules::{Builtin, RuleId};
use crate::state_graph::{InFlightCommand, StateGraph, Witness, WorldId};
use crate::subject::{Opaque, OpaqueWorld, ViewRows};
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{self, EvalError, Input, OtherChange, Scope, World};
use selvedge_spec::ir::{CommandId, Freshness, RuleBody, RuleKind, Sides, StepBody, System, View};

/// The result of a declared rule on one world or one step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Evaluation {
    /// The condition cannot be evaluated, for this reason. The rule then counts as violated.
    Unevaluable(String),
    /// The condition was evaluated.
    Evaluated {
        /// True if the premise holds, so that the rule was exercised.
        exercised: bool,
        /// True if the result decides the rule: an invariant is violated, or a sought example is found.
        decides: bool,
    },
}

/// Derives the result of a rule from the values of its body and its premise.
pub(crate) fn evaluate(
    kind: RuleKind,
    body: Result<bool, EvalError>,
    premise: impl FnOnce() -> Result<bool, EvalError>,
) -> Evaluation {
    let holds = match body {
        Ok(holds) => holds,
        Err(error) => return Evaluation::Unevaluable(error.to_string()),
    };
    let is_search = matches!(kind, RuleKind::Reach | RuleKind::Hazard);
    Evaluation::Evaluated {
        exercised: if is_search { holds } else { premise().unwrap_or(false) },
        decides: if kind == RuleKind::Always { !holds } else { holds },
    }
}

/// Evaluates worlds and steps, and records the results in the graph.
pub(crate) struct Evaluator<'a> {
    pub(crate) system: &'a System,
    pub(crate) commands: &'a [(CommandId, Input)],
    pub(crate) subject: &'a Opaque,
    pub(crate) rules: &'a CompiledRules,
    pub(crate) graph: &'a mut StateGraph,
    /// The true time.
    pub(crate) now: i64,
}

impl Evaluator<'_> {
    /// Records that a built-in rule was exercised, and that it is violated unless `holds`.
    pub(super) fn check(&mut self, rule: Builtin, witness: Witness, holds: bool, detail: impl FnOnce() -> String) {
        self.graph.exercise(rule, witness.world);
        if !holds {
            self.graph.decide(rule, witness, detail);
        }
    }

    /// Evaluates a new world: the types and facts of its rows, its views, and the declared rules over worlds.
    pub(crate) fn world(&mut self, id: WorldId, rows: World, views: &[Option<ViewRows>]) {
        let witness = Witness { world: id, action: None };
        let system = self.system;
        for (entity, row) in rows.all_rows() {
            self.graph.states.insert((entity.0, row.state));
            let entity = system.entity(entity);
            let contradiction = outside_type(system, entity, row).or_else(|| contradiction(entity, row));
            self.check(Builtin::FactsHold, witness, contradiction.is_none(), || contradiction.unwrap_or_default());
        }
        for (view, found) in system.views.iter().zip(views) {
            self.view(witness, view, &rows, found.as_ref());
        }
        for &index in &self.rules.over_worlds {
            if let RuleBody::World(body) = &system.rules[index].body {
                let scope = Scope::world(system, &rows).at(self.now);
                let premise = &self.rules.premises[index];
                self.declared(index, witness, scope.holds(body), || scope.holds(premise));
            }
        }
        self.graph.set_rows(id, rows);
    }

    /// Compares a view with the rows that it must show.
    fn view(&mut self, witness: Witness, view: &View, rows: &World, found: Option<&ViewRows>) {
        let rule = rule_of_views(view.freshness);
        let is_current = match interpret::view_rows_at(self.system, view, rows, self.now) {
            Ok(mut expected) => {
                expected.sort();
                found == Some(&expected)
            }
            Err(_) => false,
        };
        self.check(rule, witness, is_current, || match found {
            Some(_) => format!("the view `{}` differs from the rows", view.name),
            None => format!("the view `{}` never catches up with the rows", view.name),
        });
    }

    /// Records the result of a declared rule, given the values of its body and its premise.
    fn declared(
        &mut self,
        index: usize,
        witness: Witness,
        body: Result<bool, EvalError>,
        premise: impl FnOnce() -> Result<bool, EvalError>,
    ) {
        let rule = RuleId::declared(index);
        match evaluate(self.system.rules[index].kind, body, premise) {
            Evaluation::Unevaluable(error) => {
                self.graph.fail(rule, witness, || format!("the rule cannot be evaluated here: {error}"));
            }
            Evaluation::Evaluated { exercised, decides } => {
                if exercised {
                    self.graph.exercise(rule, witness.world);
                }
                if decides {
                    self.graph.decide(rule, witness, String::new);
                }
            }
        }
    }

    /// Evaluates a step: compares it with the interpreter's, and applies the declared rules over steps. `to` and
    /// `store` are the world after the step. It does nothing if the witness has no step, or if the rows of either
    /// world could not be read.
    pub(crate) fn step(
        &mut self,
        witness: Witness,
        reply: &Reply,
        to: WorldId,
        store: &OpaqueWorld,
        in_flight: Option<&InFlightCommand>,
    ) {
        let Some(action) = witness.action else { return };
        let system = self.system;
        let commands = self.commands;
        let (command, input) = &commands[action.command as usize];
        let (Some(before), Some(after)) = (self.graph.rows(witness.world), self.graph.rows(to)) else { return };

        // The clock that the command reads may be skewed.
        let clock_reading = action.reading(self.now);
        let expected = match interpret::step_at(system, &before, *command, input, clock_reading) {
            Ok(expected) => expected,
            Err(error) => {
                self.check(Builtin::OneOutcome, witness, false, || format!("the declaration gives no answer: {error}"));
                return;
            }
        };

        // Only the interpreter lists the other rows that a step changes. That list fits no other outcome than its own.
        let is_expected_outcome = reply.command == *command && reply.outcome == expected.outcome;
        let step = ObservedStep {
            store,
            witness,
            entity: expected.entity,
            key: &expected.key,
            outcome: system.command(reply.command).outcome(reply.outcome),
            input,
            reply,
            in_flight,
            related_changes: if is_expected_outcome { &expected.others } else { &[] },
            before: &before,
            after: &after,
        };

        self.builtin_step_rules(&step, *command, &expected);
        // The checker adds an outcome for a command that cannot happen now, such as a delivery without a message. No
        // real step corresponds to it, so the declared rules say nothing about it.
        if !system.command(*command).lacks_message(expected.outcome) {
            self.declared_step_rules(&step);
        }
    }

    /// Evaluates the declared rules over steps on each row that the step may change.
    fn declared_step_rules(&mut self, step: &ObservedStep<'_>) {
        let system = self.system;
        for (index, rule) in system.rules.iter().enumerate() {
            let RuleBody::Step(body) = &rule.body else { continue };
            // Any answer of a command exercises the rule against its `impossible` outcome. Otherwise a check would go
            // on searching for a step with that outcome.
            if body.command == Some(step.reply.command) && rule.forbids_outcome() {
                self.graph.exercise(RuleId::declared(index), step.witness.world);
            }

            if body.entity == step.entity {
                self.rule_on_addressed_row(index, body, step);
            }
            for related in step.related_changes.iter().filter(|related| related.entity == body.entity) {
                self.rule_on_related_row(index, body, step, related);
            }
        }
    }

    /// Evaluates a rule over steps on the addressed row.
    fn rule_on_addressed_row(&mut self, index: usize, body: &StepBody, step: &ObservedStep<'_>) {
        let system = self.system;
        let before = step.row_before();
        let after = step.row_after();
        if !body.applies(Sides { before: before.is_some(), after: after.is_some() }) {
            return;
        }

        let (basis, is_gone) = match step.in_flight {
            // The command was issued in this step, so its basis is the row before the step.
            None => (before, false),
            Some(command) => (command.basis.as_deref(), command.is_gone),
        };
        if !step.is_subject_of(body) || (basis.is_none() && body.reads_basis()) {
            return;
        }
        let scope = Scope::step(system, step.after, body.entity, before, after)
            .with_command(system.command(step.reply.command), step.input)
            .with_basis(basis, is_gone)
            .at(self.now);
        let premise = &self.rules.premises[index];
        self.declared(index, step.witness, scope.holds(&body.condition), || scope.holds(premise));
    }

    /// Evaluates a rule over steps on a row that the command changes but does not address. A rule about one command or
    /// about the basis does not apply to it, because no command was issued on it.
    fn rule_on_related_row(&mut self, index: usize, body: &StepBody, step: &ObservedStep<'_>, related: &OtherChange) {
        let before = step.before.row(related.entity, &related.key);
        let after = step.after.row(related.entity, &related.key);
        if !body.applies(Sides { before: before.is_some(), after: after.is_some() })
            || body.command.is_some()
            || body.reads_basis()
        {
            return;
        }
        let scope = Scope::step(self.system, step.after, body.entity, before, after).at(self.now);
        let premise = &self.rules.premises[index];
        self.declared(index, step.witness, scope.holds(&body.condition), || scope.holds(premise));
    }
}

/// The rule that compares views of this freshness with the rows.
pub(crate) fn rule_of_views(freshness: Freshness) -> Builtin {
    match freshness {
        Freshness::ReadYourWrites => Builtin::ReadYourWrites,
        Freshness::Eventual => Builtin::EventualViewsConverge,
    }
}
