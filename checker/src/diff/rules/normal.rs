//! The normal form of a rule, in which the rules of two declarations can be compared.

use crate::diff::Versions;
use crate::diff::logic::not;
use crate::diff::translate::{Gap, Translator};
use selvedge_spec::ir::{
    CommandId, Expr, NestedPremise, OutcomeId, Rule, RuleBody, RuleKind, RunBody, Sides, StepBody, System,
};

/// The normal form of a rule, without its bounds and its fairness assumptions.
#[derive(PartialEq)]
pub(super) struct NormalRule {
    /// Its kind, where `never` has become `always`.
    pub(super) kind: RuleKind,
    frame: RuleFrame,
    conditions: Vec<Expr>,
}

/// A [`RuleBody`] without its conditions. It has names instead of ids, so that those of two versions can be compared.
#[derive(PartialEq)]
enum RuleFrame {
    World,
    Step {
        entity: String,
        by: Option<String>,
        needs: Sides,
    },
    /// `has_premise` and `has_triggers`, with an entry for each nested premise, tell the role of each condition.
    Run {
        entity: Option<String>,
        has_premise: bool,
        has_triggers: Vec<bool>,
        forever: bool,
    },
    EveryOutcome,
    EveryMove,
    EveryState,
}

impl NormalRule {
    /// The only condition, if the rule is about single worlds.
    pub(super) fn world_condition(&self) -> Option<&Expr> {
        if self.frame == RuleFrame::World { self.conditions.first() } else { None }
    }

    pub(super) fn new(versions: Versions<'_>, system: &System, rule: &Rule) -> Result<Self, Gap> {
        let mut translator = Translator::new(versions, system);
        let mut conditions = Vec::new();

        let frame = match &rule.body {
            RuleBody::World(condition) => {
                conditions.push(condition);
                RuleFrame::World
            }
            // `needs` and the condition show whether absent rows are covered.
            RuleBody::Step(StepBody { entity, command, outcome, needs, condition, covers_absent: _ }) => {
                translator = translator.on(*entity);
                if let Some(command) = command {
                    translator = translator.in_command(system.command(*command))?;
                }
                conditions.push(condition);
                RuleFrame::Step {
                    entity: system.entity(*entity).name.text.clone(),
                    by: command.map(|command| step_name(system, (command, *outcome))),
                    needs: *needs,
                }
            }
            RuleBody::Run(body @ RunBody { entity, premise, nested, forever, is_owed_once: _, goal: _, fair: _ }) => {
                if let Some(entity) = entity {
                    translator = translator.bind(*entity);
                }
                conditions.extend(body.conditions());
                RuleFrame::Run {
                    entity: entity.map(|entity| system.entity(entity).name.text.clone()),
                    has_premise: premise.is_some(),
                    has_triggers: nested
                        .iter()
                        .map(|NestedPremise { trigger, condition: _ }| trigger.is_some())
                        .collect(),
                    forever: *forever,
                }
            }
            RuleBody::EveryOutcome => RuleFrame::EveryOutcome,
            RuleBody::EveryMove => RuleFrame::EveryMove,
            RuleBody::EveryState => RuleFrame::EveryState,
        };

        let conditions = conditions.into_iter().map(|condition| translator.condition(condition));
        let conditions = conditions.collect::<Result<Vec<_>, _>>()?;
        // `never P` is the same promise as `always !P`.
        Ok(if rule.kind == RuleKind::Never {
            Self { kind: RuleKind::Always, frame, conditions: conditions.into_iter().map(not).collect() }
        } else {
            Self { kind: rule.kind, frame, conditions }
        })
    }
}

/// `Command`, or `Command.outcome` with the outcome's name on the wire.
pub(super) fn step_name(system: &System, (command, outcome): (CommandId, Option<OutcomeId>)) -> String {
    let command = system.command(command);
    outcome.map_or(command.name.text.clone(), |id| format!("{}.{}", command.name, command.outcome(id).wire))
}
