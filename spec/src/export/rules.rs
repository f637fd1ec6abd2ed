//! Selects the declared rules that can be exported, and translates them.

use super::Unexportable;
use super::lower::LoweringScope;
use super::machine::{Claim, RowUpdate};
use super::source::Source;
use super::symbolic::{RowRef, STATE, Term, Test, When};
use crate::ir::{Effect, Outcome, Rule, RuleBody, RuleKind, Sides, StepBody, System};

/// The rules over worlds.
pub(super) fn invariants(system: &System, bound: usize, scope: &LoweringScope) -> Result<Vec<Claim>, Unexportable> {
    let mut claims = Vec::new();
    for rule in claimed(system, bound) {
        if let RuleBody::World(body) = &rule.body {
            let scope = LoweringScope { place: &rule.name.text, ..scope.clone() };
            claims.extend(open(rule, claim(rule, scope.test(body)?)));
        }
    }
    Ok(claims)
}

/// The effect of a step on one row, or on each row that satisfies a condition.
pub(super) struct RowStep<'s> {
    /// The row. If `each` is set, this is [`RowSelector::Bound`](super::symbolic::RowSelector::Bound) of depth 0.
    pub(super) row: RowRef,
    /// The condition, if the step changes several rows.
    pub(super) each: Option<Test>,
    /// The main effect.
    pub(super) effect: &'s Effect,
    /// The values of all columns after the step, read before it.
    pub(super) after: Vec<Term>,
}

impl RowStep<'_> {
    /// The written columns. `None` if the row is unchanged.
    pub(super) fn change(self) -> Option<RowUpdate> {
        let Self { row, each, effect: _, after } = self;
        let kept = |column| Term::Cell(row.clone(), column, When::Before);
        let writes: Vec<_> = after.into_iter().enumerate().filter(|(column, term)| *term != kept(*column)).collect();
        (!writes.is_empty()).then_some(RowUpdate { row, each, writes })
    }
}

/// The rules over steps that concern this outcome: for the addressed row, and for every other row that the step
/// changes.
pub(super) fn step_claims(
    system: &System,
    bound: usize,
    (command, outcome): (usize, &Outcome),
    scope: &LoweringScope,
    stepped: &[RowStep],
) -> Result<Vec<Claim>, Unexportable> {
    let mut claims = Vec::new();
    for rule in claimed(system, bound) {
        let RuleBody::Step(body) = &rule.body else { continue };
        for (index, stepped) in stepped.iter().enumerate() {
            let speaks = if index == 0 {
                body.command.is_none_or(|id| id.0 == command)
                    && body.outcome.is_none_or(|id| system.commands[command].outcome(id).name.text == outcome.name.text)
            } else {
                // A rule that names a command or reads `basis` concerns the addressed row only.
                body.command.is_none() && !body.reads_basis()
            };
            let may_exist =
                Sides { before: !stepped.effect.creates(), after: !matches!(stepped.effect, Effect::Delete) };
            if speaks && body.applies(may_exist) && body.entity.0 == stepped.row.table {
                claims.extend(row_claim(rule, body, stepped, scope)?);
            }
        }
    }
    Ok(claims)
}

/// Translates a rule over steps for one row, or for each of several rows.
fn row_claim(
    rule: &Rule,
    body: &StepBody,
    stepped: &RowStep,
    scope: &LoweringScope,
) -> Result<Option<Claim>, Unexportable> {
    let RowStep { row, each, after, .. } = stepped;
    let depth = usize::from(each.is_some());
    let (own, place) = (Some(row.clone()), rule.name.text.as_str());
    let scope = LoweringScope { own, after: Some(after), others: When::After, depth, place, ..scope.clone() };
    let holds = claim(rule, scope.test(&body.condition)?);
    Ok(open(
        rule,
        match each {
            None if body.needs == Sides::NEITHER || stepped.effect.creates() => holds,
            None => Test::any([Test::there(Term::Cell(row.clone(), STATE, When::Before), false), holds]),
            Some(condition) => {
                Test::each(true, (row.table, 0), When::Before, Test::any([Test::not(condition.clone()), holds]))
            }
        },
    ))
}

/// The rules that are not exported, with the reason.
pub(super) fn unclaimed(source: &Source, bound: usize, with_rules: bool) -> Vec<(String, &'static str)> {
    let reason = |index, rule: &Rule| match rule.kind {
        _ if !with_rules => Some("left out as asked"),
        _ if !rule.is_decided_within(bound) => Some("not decided within this bound"),
        _ if source.timed_rules.contains(&index) => Some("reads time, and the export has no clocks"),
        _ if needs_end(&source.system, rule, bound) => Some("holds up to `until`, and the exported runs go on"),
        RuleKind::Reach | RuleKind::Hazard => Some("requires a path, which other checkers cannot express"),
        RuleKind::Eventually => Some("concerns runs, and only worlds and steps are exported"),
        RuleKind::Always | RuleKind::Never => None,
    };
    let rules = source.system.rules.iter().enumerate();
    rules.filter_map(|(index, rule)| Some((rule.name.text.clone(), reason(index, rule)?))).collect()
}

fn claimed(system: &System, bound: usize) -> impl Iterator<Item = &Rule> {
    let is_claim = |rule: &Rule| matches!(rule.kind, RuleKind::Always | RuleKind::Never);
    system
        .rules
        .iter()
        .filter(move |rule| is_claim(rule) && rule.is_decided_within(bound) && !needs_end(system, rule, bound))
}

/// Returns true for a rule that claims nothing about the steps after the `until` of a bound.
fn needs_end(system: &System, rule: &Rule, bound: usize) -> bool {
    !rule.within.is_empty() && system.end_of_runs(bound).is_some()
}

fn claim(rule: &Rule, body: Test) -> Test {
    if rule.kind == RuleKind::Never { Test::not(body) } else { body }
}

/// Returns `None` for a claim that is always true.
fn open(rule: &Rule, test: Test) -> Option<Claim> {
    (test != Test::Decided(true)).then(|| Claim { name: rule.name.text.clone(), test })
}
