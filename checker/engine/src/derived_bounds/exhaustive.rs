//! A derived bound in which one row can do all that any row can. A complete search of it is a proof.
//!
//! Take a machine whose transitions have only `Bool`s and enums as inputs. It may store a list or a deadline, which no
//! search of arrangements covers. But if it reaches only 34 worlds, visiting them decides its rules.
//!
//! That is sound because a row is changed only by the commands that address it, and these read no other row and no key.
//! So its part of any run is a run of the one row of the bound, which has every value of every other input.

use crate::rules::premise;
use crate::search::is_decided_by_single_rows;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{
    Bound, Command, Expr, Field, Literal, Path, Root, Rule, RuleBody, RuleKind, Slot, Step, System, ValueExpr,
};
use selvedge_spec::places::{ValueSort, sort_of};
use selvedge_spec::proof_scope::searched_condition;
use std::collections::BTreeSet;

/// Returns true if the rows of a bound have every run that a row can have.
///
/// Take the commands to one row in a real run, and address them to a key of the bound. That has to be a run of the
/// bound, with the same outcomes and values. A step depends on the rows before it, on its input and on its time, and
/// the bound has to be able to send it. So these are the ways to fail:
///
/// | the two runs could differ, because | excluded by |
/// |---|---|
/// | the row exists from the start | `bound.start`; no bound is derived for a check with first rows |
/// | a step reads or changes another row | `relates_rows` |
/// | a step depends on the key | `reads_key` |
/// | the bound lacks a value of another input | `has_all_inputs` |
/// | a command has `from` or `reads`, or is outside, and so does not get every input | `has_senders` |
/// | a timer is later than the bound allows, or a clock is skewed | `assumes_no_timing` |
pub(super) fn has_every_run(system: &System, bound: &Bound) -> bool {
    // A proof has to hold for any delay, and for the skews of all bounds, not only for those of this one.
    let assumes_no_timing =
        bound.delay.iter().all(Option::is_none) && system.bounds.iter().flat_map(|it| &it.skew).all(|skew| *skew == 0);
    let has_senders = system.command_with_sender().is_some();

    assumes_no_timing
        && !has_senders
        && !system.relates_rows()
        && bound.start.is_empty()
        && system.commands.iter().zip(&bound.inputs).all(|(command, domains)| has_all_inputs(system, command, domains))
        && !system.commands.iter().any(reads_key)
}

/// Returns true for a rule that can be broken only by one row, whatever its key is.
pub(super) fn is_about_any_row(system: &System, rule: &Rule) -> bool {
    match &rule.body {
        RuleBody::World(condition) => {
            let premise = premise(condition, rule.kind == RuleKind::Always);
            is_decided_by_single_rows(rule.kind, condition, &premise) && is_blind_to_key(rule, None)
        }
        RuleBody::Step(body) => {
            // Only a rule about the steps of one command can also read the key as an input.
            let key_input = body.command.map(|id| system.command(id).key_input);
            !body.condition.relates_rows() && !body.reads_basis() && is_blind_to_key(rule, key_input)
        }
        RuleBody::Run(body) => {
            // With fairness `on any row`, other rows can starve this one. Zones let even the last deadline pass.
            let is_fair_to_each_row = body.fair.iter().all(|assumption| !assumption.any_row);
            let reads_only_row = |condition: &Expr| !condition.relates_rows() && !mentions_key(condition, None);
            body.entity.is_some() && is_fair_to_each_row && !system.uses_time() && body.conditions().all(reads_only_row)
        }
        RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => false,
    }
}

fn is_blind_to_key(rule: &Rule, key_input: Option<usize>) -> bool {
    searched_condition(rule).is_some_and(|condition| !mentions_key(condition, key_input))
}

/// Returns true if a bound has some key for a command, and every value of each other input.
fn has_all_inputs(system: &System, command: &Command, domains: &[Vec<Option<Literal>>]) -> bool {
    command.inputs.iter().zip(domains).enumerate().all(|(index, (input, domain))| {
        if index == command.key_input { !domain.is_empty() } else { has_every_value(system, input, domain) }
    })
}

pub(super) fn has_every_value(system: &System, input: &Field, domain: &[Option<Literal>]) -> bool {
    let values: BTreeSet<_> = domain.iter().map(|value| value.as_ref().map(Value::from)).collect();
    number_of_values(system, input) == Some(values.len())
}

fn number_of_values(system: &System, input: &Field) -> Option<usize> {
    let (ValueSort::Bool | ValueSort::Enum | ValueSort::Int, (low, high)) = sort_of(system, &input.ty) else {
        return None;
    };
    usize::try_from(high - low + 1 + i128::from(input.optional)).ok()
}

/// Returns true if the outcome of a command, the row after it or its timer can depend on the key.
fn reads_key(command: &Command) -> bool {
    let key_input = Some(command.key_input);
    let mut conditions = command.outcomes.iter().filter_map(|outcome| outcome.guard.as_ref());
    let mut written = command.outcomes.iter().flat_map(|outcome| &outcome.sets);
    conditions.any(|guard| mentions_key(guard, key_input))
        || written.any(|set| stores_key(&set.value, key_input))
        || command.due.iter().any(|due| mentions_key(&due.condition, None) || mentions_key(&due.instant, None))
}

fn stores_key(value: &ValueExpr, key_input: Option<usize>) -> bool {
    match value {
        ValueExpr::Path(path) => is_key(path, key_input),
        ValueExpr::Number(number) => mentions_key(number, key_input),
        other => other.parts().into_iter().any(|part| stores_key(part, key_input)),
    }
}

fn mentions_key(condition: &Expr, key_input: Option<usize>) -> bool {
    let mut is_named = false;
    condition.visit_paths(&mut |path| is_named |= is_key(path, key_input));
    is_named
}

/// Returns true for the key of a row, and for the input with the index `key_input`, which addresses a row.
fn is_key(path: &Path, key_input: Option<usize>) -> bool {
    match (&path.root, path.steps.first()) {
        (Root::Input, Some(Step::Input(index))) => key_input == Some(*index),
        (_, step) => step == Some(&Step::Slot(Slot::Key)),
    }
}
