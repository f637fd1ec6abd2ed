//! Compares declared rules: their conditions, their fairness assumptions, and the bounds in which they are checked.
//!
//! Conditions are compared in normal form, so `never count > 4` is the same promise as `always count < 5`. If two
//! conditions are not shown to be equivalent, the change counts as breaking, even if the new one is stronger.

use super::bounds::BoundExtent;
use super::logic::{differ, not};
use super::notes::{Grounds, Notes};
use super::proof::{ProofResult, ScopedCondition};
use super::translate::{Gap, Translator};
use super::{Paired, VersionComparison, Versions};
use selvedge_spec::internal::RuleOrigin;
use selvedge_spec::ir::{
    CommandId, EntityId, Expr, Fairness, NestedPremise, OutcomeId, Rule, RuleBody, RuleKind, RunBody, StepBody, System,
};
use selvedge_spec::print::Printer;
use std::collections::BTreeSet;

pub(super) fn compare<'a>(comparison: &mut VersionComparison<'a>, rule: &Paired<'a, Rule>, notes: &mut Notes) {
    let versions @ Versions { old, new } = comparison.versions;
    let Rule { name, kind, body, within: _, docs: _ } = rule.item();
    match RuleOrigin::of(rule.item()) {
        RuleOrigin::Declared => {}
        // The end of a bound is no promise, and an impossible outcome is compared with its command.
        RuleOrigin::Until(_) | RuleOrigin::Impossible => return,
    }

    let noun = if *kind == RuleKind::Hazard { "hazard" } else { "rule" };
    let after = match *rule {
        Paired::Both(_, after) => after,
        Paired::Added(_) => {
            return notes.fits(format!("the {noun} `{name}` is new"), Some(Printer::new(new).rule(body)));
        }
        Paired::Removed(before) => match successor(versions, before) {
            Some(after) => {
                notes.fits(format!("the {noun} `{name}` is now called `{}`", after.name), None);
                after
            }
            None if *kind == RuleKind::Hazard => return notes.fits(format!("the hazard `{name}` is removed"), None),
            None => return notes.breaks(format!("the rule `{name}` is removed"), Some(Printer::new(old).rule(body))),
        },
    };
    compare_conditions(comparison, rule.item(), after, notes);
    compare_bounds(versions, rule.item(), after, notes);
    if let (RuleBody::Run(old_body), RuleBody::Run(new_body)) = (body, &after.body) {
        compare_fairness(versions, name.as_str(), old_body, new_body, notes);
    }
}

/// Finds the added rule that says the same as a removed one.
fn successor<'a>(versions: Versions<'a>, before: &Rule) -> Option<&'a Rule> {
    let meaning = NormalRule::new(versions, versions.old, before).ok()?;
    let mut added =
        versions.new.rules.iter().filter(|rule| versions.old.rules.iter().all(|old| old.name.text != rule.name.text));
    added.find(|rule| NormalRule::new(versions, versions.new, rule).is_ok_and(|other| other == meaning))
}

/// A rule is a promise by its wording, so a change breaks it unless the two conditions are shown to be equivalent.
fn compare_conditions(comparison: &mut VersionComparison<'_>, before: &Rule, after: &Rule, notes: &mut Notes) {
    let versions @ Versions { old, new } = comparison.versions;

    let mut doubt = String::new();
    if let (Ok(old_rule), Ok(new_rule)) =
        (NormalRule::new(versions, old, before), NormalRule::new(versions, new, after))
    {
        if old_rule == new_rule {
            return;
        }
        // The prover handles only conditions about one world. Any other change of the normal form counts as breaking.
        if let ([old_condition], [new_condition]) = (&old_rule.conditions[..], &new_rule.conditions[..])
            && old_rule.kind == new_rule.kind
            && old_rule.frame == new_rule.frame
            && matches!(before.body, RuleBody::World(_))
            && !old.entities.is_empty()
        {
            // A question needs an addressed row. Any will do: it may be absent, so no world is left out.
            let question =
                ScopedCondition::about_row(old, EntityId(0), differ(old_condition.clone(), new_condition.clone()));
            match comparison.prover.answer(&question) {
                ProofResult::Never(means) => {
                    notes.grounds = Grounds::Proof(means);
                    return;
                }
                ProofResult::Unknown(cause) if comparison.deadline.stop().is_some() => {
                    notes.undecided(cause);
                    return;
                }
                ProofResult::Unknown(cause) => doubt = format!(" (not shown to be equivalent: {cause})"),
                ProofResult::Possible(_) => {}
            }
        }
    }

    let text = |system, rule: &Rule| {
        let keyword = if before.kind == after.kind { String::new() } else { format!("{}: ", rule.kind.keyword()) };
        keyword + &Printer::new(system).rule(&rule.body)
    };
    let witness = format!("{} -> {}{doubt}", text(old, before), text(new, after));
    notes.breaks(format!("the rule `{}` has changed", before.name), Some(witness));
}

/// The normal form of a rule, without its bounds and its fairness assumptions.
#[derive(PartialEq)]
struct NormalRule {
    /// Its kind, where `never` has become `always`.
    kind: RuleKind,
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
        covers_absent_rows: bool,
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
    fn new(versions: Versions<'_>, system: &System, rule: &Rule) -> Result<Self, Gap> {
        let mut translator = Translator::new(versions, system);
        let mut conditions = Vec::new();

        let frame = match &rule.body {
            RuleBody::World(condition) => {
                conditions.push(condition);
                RuleFrame::World
            }
            RuleBody::Step(body @ StepBody { entity, command, outcome, condition }) => {
                translator = translator.on(*entity);
                if let Some(command) = command {
                    translator = translator.in_command(system.command(*command))?;
                }
                conditions.push(condition);
                RuleFrame::Step {
                    entity: system.entity(*entity).name.text.clone(),
                    by: command.map(|command| step_name(system, (command, *outcome))),
                    covers_absent_rows: body.covers_absent_rows(),
                }
            }
            RuleBody::Run(body @ RunBody { entity, premise, nested, forever, goal: _, fair: _ }) => {
                translator = entity.iter().fold(translator, |outer, entity| outer.bind(*entity));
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
fn step_name(system: &System, (command, outcome): (CommandId, Option<OutcomeId>)) -> String {
    let command = system.command(command);
    outcome.map_or(command.name.text.clone(), |id| format!("{}.{}", command.name, command.outcome(id).wire))
}

/// Compares the bounds to which a rule is restricted. A rule without `within` claims to hold in any.
fn compare_bounds(versions: Versions<'_>, before: &Rule, after: &Rule, notes: &mut Notes) {
    let old = extents(versions, versions.old, before);
    let new = extents(versions, versions.new, after);
    let witness = Some(format!("{} -> {}", within_text(versions.old, before), within_text(versions.new, after)));
    if !covers(&new, &old) {
        // A world that a small bound reaches is reached by the system, so `reach` and `hazard` lose nothing.
        let is_weaker = !matches!(before.kind, RuleKind::Reach | RuleKind::Hazard);
        notes.add(is_weaker, format!("the rule `{}` is checked within fewer or smaller bounds", before.name), witness);
    } else if !covers(&old, &new) {
        notes.fits(format!("the rule `{}` is checked within more or larger bounds", before.name), witness);
    }
}

fn extents(versions: Versions<'_>, system: &System, rule: &Rule) -> Vec<BoundExtent> {
    rule.within.iter().map(|index| BoundExtent::new(versions, system, &system.bounds[*index])).collect()
}

/// Returns true if each narrow bound lies within a wide one. An empty list stands for every bound.
fn covers(wide: &[BoundExtent], narrow: &[BoundExtent]) -> bool {
    wide.is_empty() || !narrow.is_empty() && narrow.iter().all(|bound| wide.iter().any(|other| other.covers(bound)))
}

fn within_text(system: &System, rule: &Rule) -> String {
    let names: Vec<&str> = rule.within.iter().map(|index| system.bounds[*index].name.as_str()).collect();
    if names.is_empty() { "every bound".to_owned() } else { format!("within {}", names.join(", ")) }
}

/// Compares fairness assumptions. Each assumption excludes runs, so one more weakens the rule.
fn compare_fairness(
    Versions { old, new }: Versions<'_>,
    name: &str,
    before: &RunBody,
    after: &RunBody,
    notes: &mut Notes,
) {
    let old_assumptions: Vec<_> = before.fair.iter().map(|fair| NormalFairness::new(old, fair)).collect();
    let new_assumptions: Vec<_> = after.fair.iter().map(|fair| NormalFairness::new(new, fair)).collect();
    let witness = Some(format!("{} -> {}", fairness_text(old, before), fairness_text(new, after)));
    if !implies_all(&old_assumptions, &new_assumptions) {
        notes.breaks(format!("the rule `{name}` has a new fairness assumption"), witness);
    } else if !implies_all(&new_assumptions, &old_assumptions) {
        notes.fits(format!("the rule `{name}` assumes less fairness"), witness);
    }
}

/// A fairness assumption with names instead of ids.
struct NormalFairness {
    is_strong: bool,
    steps: BTreeSet<String>,
    any_row: bool,
}

impl NormalFairness {
    fn new(system: &System, fair: &Fairness) -> Self {
        let Fairness { strong, any_row, command: _, outcome: _, alternatives: _ } = fair;
        let steps = fair.commands().map(|step| step_name(system, step)).collect();
        Self { is_strong: *strong, steps, any_row: *any_row }
    }

    /// Strong fairness implies weak fairness of the same steps.
    fn implies(&self, other: &Self) -> bool {
        (self.is_strong || !other.is_strong) && self.steps == other.steps && self.any_row == other.any_row
    }
}

fn implies_all(given: &[NormalFairness], wanted: &[NormalFairness]) -> bool {
    wanted.iter().all(|wanted| given.iter().any(|given| given.implies(wanted)))
}

fn fairness_text(system: &System, body: &RunBody) -> String {
    if body.fair.is_empty() { "no fairness".to_owned() } else { Printer::new(system).fairness(body) }
}
