//! Compares declared rules: their conditions, their fairness assumptions, and the bounds in which they are checked.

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
    conditions(comparison, rule.item(), after, notes);
    within(versions, rule.item(), after, notes);
    if let (RuleBody::Run(first), RuleBody::Run(second)) = (body, &after.body) {
        fairness(versions, name.as_str(), first, second, notes);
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
fn conditions(comparison: &mut VersionComparison<'_>, before: &Rule, after: &Rule, notes: &mut Notes) {
    let versions @ Versions { old, new } = comparison.versions;

    let mut doubt = String::new();
    if let (Ok(first), Ok(second)) = (NormalRule::new(versions, old, before), NormalRule::new(versions, new, after)) {
        if first == second {
            return;
        }
        // The prover handles only conditions about one world. Any other change of the normal form counts as breaking.
        if let ([was], [is]) = (&first.conditions[..], &second.conditions[..])
            && first.frame == second.frame
            && matches!(before.body, RuleBody::World(_))
            && !old.entities.is_empty()
        {
            // A question needs an addressed row. Any will do: it may be absent, so no world is left out.
            let question = ScopedCondition::about_row(old, EntityId(0), differ(was.clone(), is.clone()));
            match comparison.prover.answer(&question) {
                ProofResult::Never(method) => {
                    notes.grounds = Grounds::Proof(method);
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
    /// Everything but the conditions, as a text that is only compared.
    frame: String,
    conditions: Vec<Expr>,
}

impl NormalRule {
    fn new(versions: Versions<'_>, system: &System, rule: &Rule) -> Result<Self, Gap> {
        let mut translator = Translator::new(versions, system);
        let mut conditions = Vec::new();

        let frame = match &rule.body {
            RuleBody::World(condition) => {
                conditions.push(condition);
                "world".to_owned()
            }
            RuleBody::Step(body @ StepBody { entity, command, outcome, condition }) => {
                translator = translator.on(*entity);
                if let Some(command) = command {
                    translator = translator.in_command(system.command(*command))?;
                }
                conditions.push(condition);
                let by = command.map(|command| step_name(system, (command, *outcome)));
                format!("step of {} by {by:?} {}", system.entity(*entity).name, body.covers_absent_rows())
            }
            RuleBody::Run(body @ RunBody { entity, premise, nested, forever, goal: _, fair: _ }) => {
                translator = entity.iter().fold(translator, |outer, entity| outer.bind(*entity));
                conditions.extend(body.conditions());
                let triggers = nested.iter().map(|NestedPremise { trigger, condition: _ }| trigger.is_some());
                let entity = entity.map(|entity| system.entity(entity).name.as_str());
                format!("run of {entity:?} {} {:?} {forever}", premise.is_some(), triggers.collect::<Vec<_>>())
            }
            RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {
                Printer::new(system).rule(&rule.body)
            }
        };

        let conditions = conditions.into_iter().map(|condition| translator.condition(condition));
        let conditions = conditions.collect::<Result<Vec<_>, _>>()?;
        // `never P` is the same promise as `always !P`.
        Ok(if rule.kind == RuleKind::Never {
            Self { frame: format!("always {frame}"), conditions: conditions.into_iter().map(not).collect() }
        } else {
            Self { frame: format!("{} {frame}", rule.kind.keyword()), conditions }
        })
    }
}

/// `Command`, or `Command.outcome` with the outcome's name on the wire.
fn step_name(system: &System, (command, outcome): (CommandId, Option<OutcomeId>)) -> String {
    let command = system.command(command);
    outcome.map_or(command.name.text.clone(), |id| format!("{}.{}", command.name, command.outcome(id).wire))
}

/// Compares the bounds to which a rule is restricted. A rule without `within` claims to hold in any.
fn within(versions: Versions<'_>, before: &Rule, after: &Rule, notes: &mut Notes) {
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
fn fairness(Versions { old, new }: Versions<'_>, name: &str, before: &RunBody, after: &RunBody, notes: &mut Notes) {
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
