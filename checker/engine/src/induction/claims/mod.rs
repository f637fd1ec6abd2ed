//! The statements that an induction proves, and the formulas that assume them.
//!
//! The induction assumes the claims before a step, and asks the solver whether the step can break one. An assumption may
//! be too weak or missing, which only costs proofs.
//!
//! | module | job |
//! |---|---|
//! | `declared` | lists the claims of a declaration |
//! | `violation` | states that a step breaks a claim |

mod declared;
mod violation;

pub(super) use declared::claims_of;

use crate::entity_reads::EntityReads;
use crate::evidence::Setting;
use crate::rules::TimerRule;
use crate::rules::facts::{contradiction, outside_type};
use selvedge_smt::encoding::formula::{Moment, TermScope};
use selvedge_smt::encoding::row_step::RowStep;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::build::not;
use selvedge_spec::ir::{Aggregate, CommandId, EntityId, Expr, OutcomeId, Rule, RuleBody, RuleKind, StepBody, System};
use std::collections::BTreeSet;

/// An outcome of a command.
pub(super) type StepId = (CommandId, OutcomeId);

/// A statement that the induction tries to prove.
#[derive(Clone)]
pub(super) struct InductiveClaim<'a> {
    /// The name in reports and certificates. It is empty for a guess.
    pub(super) name: String,
    role: ClaimRole,
    /// True if a search or an earlier induction has proved the claim.
    pub(super) is_proved: bool,
    body: ClaimBody<'a>,
}

/// The purpose of a claim.
#[derive(Clone, Copy, PartialEq)]
enum ClaimRole {
    /// A rule whose verdict depends on the claim. The declared rules have the first indices, and the built-in rules
    /// follow them.
    Rule(usize),
    /// A named claim that only helps to prove others, such as the types of an entity or a lemma.
    Auxiliary,
    /// A guessed invariant. The inference replaces it by a named, auxiliary claim when a proof needs it.
    Guess,
}

/// The content of a claim.
#[derive(Clone)]
enum ClaimBody<'a> {
    /// The condition has this value in every world: true for an `always`, and false for a `never`.
    World { condition: Expr, value: bool },
    /// The keys and values of an entity are within their types.
    Types(EntityId),
    /// The facts of the static analysis hold for an entity.
    Facts(EntityId),
    /// No step breaks this rule about steps.
    Step(&'a Rule),
    /// The step of a timer ends its `due`, or moves it to a later instant.
    TimersAdvance,
}

impl<'a> InductiveClaim<'a> {
    fn auxiliary(name: String, body: ClaimBody<'a>) -> Self {
        Self { name, role: ClaimRole::Auxiliary, is_proved: false, body }
    }

    /// Claims that a condition holds in every world.
    pub(super) fn invariant(name: String, condition: Expr) -> Self {
        Self::auxiliary(name, ClaimBody::World { condition, value: true })
    }

    /// Claims a guessed invariant.
    pub(super) fn guess(condition: Expr) -> Self {
        Self { role: ClaimRole::Guess, ..Self::invariant(String::new(), condition) }
    }

    /// Claims the built-in rule `timers_advance`, without a verdict that depends on it.
    pub(super) fn timers_advance() -> Self {
        Self::auxiliary(TimerRule::TimersAdvance.name().to_owned(), ClaimBody::TimersAdvance)
    }

    /// Returns the index of the rule whose verdict depends on the claim; `None` if the claim only helps to prove others.
    pub(super) fn rule(&self) -> Option<usize> {
        match self.role {
            ClaimRole::Rule(index) => Some(index),
            ClaimRole::Auxiliary | ClaimRole::Guess => None,
        }
    }

    pub(super) fn is_rule(&self) -> bool {
        self.rule().is_some()
    }

    pub(super) fn is_guess(&self) -> bool {
        self.role == ClaimRole::Guess
    }

    /// The condition that the claim states of every world, unless it is about types, facts or steps.
    pub(super) fn condition(&self) -> Option<Expr> {
        match &self.body {
            ClaimBody::World { condition, value: true } => Some(condition.clone()),
            ClaimBody::World { condition, value: false } => Some(not(condition.clone())),
            ClaimBody::Types(_) | ClaimBody::Facts(_) | ClaimBody::Step(_) | ClaimBody::TimersAdvance => None,
        }
    }

    /// States that the claim holds before the step; `None` for a claim about steps.
    pub(super) fn assumption(&self, script: &mut SmtScript<'_>) -> Option<String> {
        self.assumption_at(script, Moment::Before)
    }

    /// States that the claim holds at a moment; `None` if there is no formula for that.
    pub(super) fn assumption_at(&self, script: &mut SmtScript<'_>, moment: Moment) -> Option<String> {
        match &self.body {
            // The script has no term for the time at which the command was issued.
            ClaimBody::World { condition, .. } if moment == Moment::Issued && condition.reads_clock() => None,
            ClaimBody::World { condition, value } => {
                Some(script.condition(condition, *value, &TermScope::world(moment)))
            }
            ClaimBody::Types(entity) => Some(script.types(*entity, moment)),
            ClaimBody::Facts(entity) => {
                let are_satisfied = true;
                Some(script.facts(*entity, are_satisfied, moment))
            }
            ClaimBody::Step(_) | ClaimBody::TimersAdvance => None,
        }
    }

    /// States what the claim says of one row by itself, before a step; `None` if that is nothing.
    pub(super) fn assumption_for_row(&self, script: &mut SmtScript<'_>, row: &RowStep) -> Option<String> {
        let is_about_all_such_rows = self.subject() == Some(row.entity);
        if !is_about_all_such_rows {
            return None;
        }
        match &self.body {
            ClaimBody::World { condition: Expr::Quantified { body, .. }, value }
                if !body.relates_rows() && !body.reads_clock() =>
            {
                Some(script.condition(body, *value, &row.scope(Moment::Before)))
            }
            ClaimBody::Types(entity) => Some(script.types_of_row(*entity, &row.key, Moment::Before)),
            ClaimBody::Facts(entity) => Some(script.facts_of_row(*entity, &row.key, Moment::Before)),
            ClaimBody::World { .. } | ClaimBody::Step(_) | ClaimBody::TimersAdvance => None,
        }
    }

    /// Returns a rule about steps, with the value that its condition must have.
    pub(super) fn about_steps(&self) -> Option<(&'a StepBody, bool)> {
        let ClaimBody::Step(Rule { body: RuleBody::Step(step), kind, .. }) = self.body else { return None };
        Some((step, *kind == RuleKind::Always))
    }

    /// Returns true for a rule that reads `basis`: the row as it was when the command was issued.
    pub(super) fn reads_basis(&self) -> bool {
        matches!(self.body, ClaimBody::Step(Rule { body: RuleBody::Step(step), .. }) if step.reads_basis())
    }

    /// Returns the entities whose rows the claim reads; `None` if these depend on the step.
    pub(super) fn entities(&self) -> Option<BTreeSet<EntityId>> {
        let mut reads = EntityReads::default();
        match &self.body {
            ClaimBody::World { condition, .. } => reads.expr(condition),
            ClaimBody::Types(entity) | ClaimBody::Facts(entity) => _ = reads.0.insert(*entity),
            ClaimBody::Step(_) | ClaimBody::TimersAdvance => return None,
        }
        Some(reads.0)
    }

    /// Returns the entity if the claim says something of all its rows, such as that none satisfies a condition.
    pub(super) fn subject(&self) -> Option<EntityId> {
        match &self.body {
            // An `all` that is true, or a `some` that is false.
            ClaimBody::World { condition: Expr::Quantified { all, entity, .. }, value } if all == value => {
                Some(*entity)
            }
            ClaimBody::World { condition: Expr::Unique(_, rows), value: true } => Some(rows.entity),
            ClaimBody::Types(entity) | ClaimBody::Facts(entity) => Some(*entity),
            ClaimBody::World { .. } | ClaimBody::Step(_) | ClaimBody::TimersAdvance => None,
        }
    }

    /// Returns true if two named claims are the same. The rules of a migration can share a name.
    pub(super) fn is_same(&self, other: &Self) -> bool {
        self.name == other.name && self.role == other.role
    }

    pub(super) fn is_about_types(&self) -> bool {
        matches!(self.body, ClaimBody::Types(_))
    }

    pub(super) fn is_about_steps(&self) -> bool {
        matches!(self.body, ClaimBody::Step(_) | ClaimBody::TimersAdvance)
    }

    /// Returns true if the claim counts or adds rows, or asks for a row that no key names. Assuming it brings further
    /// rows into a question, and the solver instantiates all other assumptions with these rows too.
    pub(super) fn is_costly(&self) -> bool {
        matches!(&self.body, ClaimBody::World { condition, value } if brings_rows(condition, *value))
    }

    /// Returns true if the claim asks for a row that no key names.
    pub(super) fn needs_witness(&self) -> bool {
        matches!(&self.body, ClaimBody::World { condition, value } if asks_for_row(condition, *value))
    }

    /// Tests the base case of the induction.
    pub(super) fn holds_at_first(&self, setting: &Setting<'_>) -> bool {
        // Claims are about this system, which has further entities that log the messages.
        let system = setting.system_with_logs;
        setting.first.iter().all(|world| self.holds_at(system, world, system.clock_start))
    }

    /// Evaluates the claim in a world. No single world contradicts a claim about steps.
    pub(super) fn holds_at(&self, system: &System, world: &World, now: i64) -> bool {
        match &self.body {
            ClaimBody::World { condition, value } => {
                Scope::world(system, world).at(now).holds(condition).ok() == Some(*value)
            }
            ClaimBody::Facts(entity) => {
                world.rows(*entity).all(|row| contradiction(system.entity(*entity), row).is_none())
            }
            ClaimBody::Types(entity) => {
                world.rows(*entity).all(|row| outside_type(system, system.entity(*entity), row).is_none())
            }
            ClaimBody::Step(_) | ClaimBody::TimersAdvance => true,
        }
    }
}

/// Returns true if a condition can have a value only through a count, a sum, or the existence of some row.
pub(super) fn brings_rows(condition: &Expr, value: bool) -> bool {
    asks_for_row(condition, value) || condition.contains(Aggregate::is_number)
}

/// Returns true if a condition can have a value only through the existence of some row. For example,
/// `all a in Account: a.balance >= 0` can be true without a row, but is false only if there is an overdrawn one.
pub(super) fn asks_for_row(condition: &Expr, value: bool) -> bool {
    match condition {
        Expr::Not(inner) => asks_for_row(inner, !value),
        Expr::All(parts) | Expr::Any(parts) => parts.iter().any(|part| asks_for_row(part, value)),
        Expr::Implies(premise, conclusion) => asks_for_row(premise, !value) || asks_for_row(conclusion, value),
        Expr::Quantified { all, body, .. } => *all != value || asks_for_row(body, value),
        _ => false,
    }
}

/// Asserts that the world after the step satisfies the auxiliary invariants among some claims.
///
/// Only the proof of a rule may call this, and it assumes no rule after the step. The auxiliary invariants are proved
/// without this call, so the argument has no cycle.
pub(super) fn assume_invariants_after(script: &mut SmtScript<'_>, claims: &[InductiveClaim<'_>]) {
    for claim in claims.iter().filter(|claim| !claim.is_rule() && !claim.is_costly()) {
        if claim.condition().is_some_and(|condition| !condition.reads_clock())
            && let Some(formula) = script.attempt(|script| claim.assumption_at(script, Moment::After)).flatten()
        {
            script.assert(&formula);
        }
    }
}

/// Names a step as in `Ship.shipped`.
pub(super) fn step_name(system: &System, (command, outcome): StepId) -> String {
    let command = system.command(command);
    format!("{}.{}", command.name, command.outcome(outcome).name)
}

/// Lists all outcomes of all commands.
pub(super) fn steps_of(system: &System) -> impl Iterator<Item = StepId> {
    let commands = system.commands.iter().enumerate();
    commands.flat_map(|(index, command)| command.outcome_ids().map(move |outcome| (CommandId(index), outcome)))
}
