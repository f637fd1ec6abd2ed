//! The statements that an induction proves, and their formulas.
//!
//! A claim has two formulas: its *assumption* before a step, and its *violation* by that step. An assumption may be too
//! weak or missing, which only costs proofs. A violation must admit every real way to break the claim, and `steps` must
//! list every step that can.

use super::Prover;
use crate::entity_reads::EntityReads;
use crate::evidence::Setting;
use crate::rules::facts::{contradiction, outside_type};
use crate::rules::{RuleId, TimerRule};
use selvedge_smt::encoding::formula::{Moment, TermScope};
use selvedge_smt::encoding::row_step::RowStep;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::guesses::instants::whole_millisecond;
use selvedge_spec::internal::places::ValuePlaces;
use selvedge_spec::internal::{Aggregate, not};
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::{
    CommandId, EntityId, Expr, FieldId, Lookup, OutcomeId, Path, Root, Rule, RuleBody, RuleKind, Slot, Step, StepBody,
    System, Type,
};
use std::collections::BTreeSet;

/// An outcome of a command.
pub(super) type StepId = (CommandId, OutcomeId);

/// A statement that the induction tries to prove.
#[derive(Clone)]
pub(super) struct InductiveClaim<'a> {
    pub(super) name: String,
    /// The index of the declared rule, unless the claim only helps to prove others.
    pub(super) rule: Option<usize>,
    /// True if a search or an earlier induction has proved the claim.
    pub(super) is_proved: bool,
    body: ClaimBody<'a>,
}

#[derive(Clone)]
enum ClaimBody<'a> {
    /// The condition has this value in every world.
    World(Expr, bool),
    /// The keys and values of an entity are within their types.
    Types(EntityId),
    /// The facts of the static analysis hold for an entity.
    Facts(EntityId),
    Step(&'a Rule),
    /// The step of a timer ends its `due`, or moves it to a later instant.
    TimersAdvance,
}

impl<'a> InductiveClaim<'a> {
    fn auxiliary(name: String, body: ClaimBody<'a>) -> Self {
        Self { name, rule: None, is_proved: false, body }
    }

    /// Claims that a condition holds in every world.
    pub(super) fn invariant(name: String, condition: Expr) -> Self {
        Self::auxiliary(name, ClaimBody::World(condition, true))
    }

    /// Claims a guessed invariant. It has no name until the inference selects it for a proof.
    pub(super) fn guess(condition: Expr) -> Self {
        Self::invariant(String::new(), condition)
    }

    /// Returns true for a guessed invariant that has no name yet.
    pub(super) fn is_guess(&self) -> bool {
        self.name.is_empty()
    }

    pub(super) fn timers_advance() -> Self {
        Self::auxiliary(TimerRule::TimersAdvance.name().to_owned(), ClaimBody::TimersAdvance)
    }

    /// The condition that the claim states of every world, unless it is about types, facts or steps.
    pub(super) fn condition(&self) -> Option<Expr> {
        match &self.body {
            ClaimBody::World(condition, true) => Some(condition.clone()),
            ClaimBody::World(condition, false) => Some(not(condition.clone())),
            ClaimBody::Types(_) | ClaimBody::Facts(_) | ClaimBody::Step(_) | ClaimBody::TimersAdvance => None,
        }
    }

    /// States that the claim holds before the step; `None` for a claim about steps.
    pub(super) fn assumption(&self, script: &mut SmtScript<'_>) -> Option<String> {
        self.assumption_at(script, Moment::Before)
    }

    pub(super) fn assumption_at(&self, script: &mut SmtScript<'_>, moment: Moment) -> Option<String> {
        match &self.body {
            // The script has no term for the time at which the command was issued.
            ClaimBody::World(condition, _) if moment == Moment::Issued && condition.reads_clock() => None,
            ClaimBody::World(condition, value) => Some(script.condition(condition, *value, &TermScope::world(moment))),
            ClaimBody::Types(entity) => Some(script.types(*entity, moment)),
            ClaimBody::Facts(entity) => Some(script.facts(*entity, true, moment)),
            ClaimBody::Step(_) | ClaimBody::TimersAdvance => None,
        }
    }

    /// States what the claim says of one row by itself, before a step; `None` if that is nothing.
    pub(super) fn assumption_for_row(&self, script: &mut SmtScript<'_>, row: &RowStep) -> Option<String> {
        if self.subject() != Some(row.entity) {
            return None;
        }
        match &self.body {
            ClaimBody::World(Expr::Quantified { body, .. }, value) if !body.relates_rows() && !body.reads_clock() => {
                Some(script.condition(body, *value, &row.scope(Moment::Before)))
            }
            ClaimBody::Types(entity) => Some(script.types_of_row(*entity, &row.key, Moment::Before)),
            ClaimBody::Facts(entity) => Some(script.facts_of_row(*entity, &row.key, Moment::Before)),
            ClaimBody::World(..) | ClaimBody::Step(_) | ClaimBody::TimersAdvance => None,
        }
    }

    /// Returns a rule about steps, with the value that its condition must have.
    pub(super) fn about_steps(&self) -> Option<(&'a StepBody, bool)> {
        let ClaimBody::Step(Rule { body: RuleBody::Step(step), kind, .. }) = self.body else { return None };
        Some((step, *kind == RuleKind::Always))
    }

    pub(super) fn reads_basis(&self) -> bool {
        matches!(self.body, ClaimBody::Step(Rule { body: RuleBody::Step(step), .. }) if step.reads_basis())
    }

    /// Returns the entities whose rows the claim reads; `None` if these depend on the step.
    pub(super) fn entities(&self) -> Option<BTreeSet<EntityId>> {
        let mut reads = EntityReads::default();
        match &self.body {
            ClaimBody::World(condition, _) => reads.expr(condition),
            ClaimBody::Types(entity) | ClaimBody::Facts(entity) => _ = reads.0.insert(*entity),
            ClaimBody::Step(_) | ClaimBody::TimersAdvance => return None,
        }
        Some(reads.0)
    }

    /// Lists the steps that may break the claim: those that change an entity which it reads.
    pub(super) fn steps(&self, system: &System) -> Vec<StepId> {
        let read = self.entities();
        let may_break = |(command, outcome): &StepId| {
            let command = system.command(*command);
            let outcome = command.outcome(*outcome);
            read.as_ref().is_none_or(|read| {
                outcome.changes_rows() && outcome.changes(command.entity).any(|it| read.contains(&it.entity))
            })
        };
        steps_of(system).filter(may_break).collect()
    }

    /// Returns the entity if the claim says something of all its rows, such as that none satisfies a condition.
    pub(super) fn subject(&self) -> Option<EntityId> {
        match &self.body {
            ClaimBody::World(Expr::Quantified { all, entity, .. }, value) if all == value => Some(*entity),
            ClaimBody::World(Expr::Unique(_, rows), true) => Some(rows.entity),
            ClaimBody::Types(entity) | ClaimBody::Facts(entity) => Some(*entity),
            ClaimBody::World(..) | ClaimBody::Step(_) | ClaimBody::TimersAdvance => None,
        }
    }

    /// Returns true if two named claims are the same. The rules of a migration can share a name.
    pub(super) fn is_same(&self, other: &Self) -> bool {
        self.name == other.name && self.rule == other.rule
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
        matches!(&self.body, ClaimBody::World(condition, value) if brings_rows(condition, *value))
    }

    /// Returns true if the claim asks for a row that no key names.
    pub(super) fn needs_witness(&self) -> bool {
        matches!(&self.body, ClaimBody::World(condition, value) if asks_for_row(condition, *value))
    }

    /// Tests the base case of the induction.
    pub(super) fn holds_at_first(&self, setting: &Setting<'_>) -> bool {
        let system = setting.places.system;
        setting.first.iter().all(|world| self.holds_at(system, world, system.clock_start))
    }

    pub(super) fn holds_at(&self, system: &System, world: &World, now: i64) -> bool {
        match &self.body {
            ClaimBody::World(condition, value) => {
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

    /// States that the step of a script breaks the claim; `None` if the step does not concern it.
    pub(super) fn violation(
        &self,
        script: &mut SmtScript<'_>,
        outcome: OutcomeId,
        scope: &TermScope,
    ) -> Option<String> {
        // The script sets this flag again if the formula below reads something that the step writes.
        script.reads_changes = false;
        let broken = match &self.body {
            // A claim about each row by itself, such as `all a in Account: a.balance >= 0`, can break only in a row
            // that the step changes. Z3 often gives up on arithmetic if it has to find that out by itself.
            ClaimBody::World(Expr::Quantified { all, entity, body }, value)
                if all == value
                    && !body.relates_rows()
                    && let Some(broken) = script.in_changed_row(*entity, body, !value) =>
            {
                broken
            }
            ClaimBody::World(condition, value) => script.condition(condition, !value, &TermScope::world(Moment::After)),
            ClaimBody::Types(entity) => script.breaks_types(*entity),
            ClaimBody::Facts(entity) => script.facts(*entity, false, Moment::After),
            ClaimBody::Step(rule) => return script.breaks(rule, outcome, scope),
            ClaimBody::TimersAdvance => return script.stays_due(outcome, scope),
        };
        // A claim about worlds holds before the step, and so after it if it reads nothing that the step writes.
        (script.reads_changes || script.unsupported.is_some()).then_some(broken)
    }

    /// Asks for a step that breaks the claim, from any world; `None` if the step does not concern the claim.
    pub(super) fn broken_by<'s>(&self, mut script: SmtScript<'s>, step: StepId) -> Option<SmtScript<'s>> {
        let (_, outcome) = step;
        let scope = script.step(step);

        // A value without an encoding matters only to the claims that read what the step writes.
        let of_step = script.unsupported.take();
        let broken = self.violation(&mut script, outcome, &scope)?;
        script.unsupported = script.unsupported.or(of_step);

        script.assert(&broken);
        script.assert_answers(outcome, &scope);
        Some(script)
    }

    /// Returns true if the encoding only approximates the claim, or what a step writes.
    pub(super) fn is_approximated(&self, places: &ValuePlaces<'_>, step: StepId) -> bool {
        let (_, outcome) = step;
        let mut script = SmtScript::untyped(places, None);
        let scope = script.step(step);
        self.violation(&mut script, outcome, &scope);
        script.approximated.is_some()
    }

    /// Asks for a time after which the claim breaks without a command; `None` if the claim does not read the clock.
    pub(super) fn broken_by_waiting<'s>(&self, world: &SmtScript<'s>) -> Option<SmtScript<'s>> {
        let ClaimBody::World(condition, value) = &self.body else { return None };
        if !condition.reads_clock() {
            return None;
        }

        let mut script = world.clone();
        let later = script.wait();
        let broken = script.condition(condition, !value, &later);
        script.assert(&broken);
        Some(script)
    }
}

/// Returns true if a condition can have a value only through a count, a sum, or the existence of some row.
pub(super) fn brings_rows(condition: &Expr, value: bool) -> bool {
    asks_for_row(condition, value) || condition.contains(Aggregate::is_number)
}

/// Returns true if a condition can have a value only through the existence of some row.
pub(super) fn asks_for_row(condition: &Expr, value: bool) -> bool {
    match condition {
        Expr::Not(inner) => asks_for_row(inner, !value),
        Expr::All(parts) | Expr::Any(parts) => parts.iter().any(|part| asks_for_row(part, value)),
        Expr::Implies(premise, conclusion) => asks_for_row(premise, !value) || asks_for_row(conclusion, value),
        Expr::Quantified { all, body, .. } => *all != value || asks_for_row(body, value),
        _ => false,
    }
}

/// Asserts that the world after the step satisfies the auxiliary invariants among some claims. Only the proof of a rule
/// may call this. The proofs of the auxiliary invariants do not, so the argument has no cycle.
pub(super) fn assume_invariants_after(script: &mut SmtScript<'_>, claims: &[InductiveClaim<'_>]) {
    for claim in claims.iter().filter(|claim| claim.rule.is_none() && !claim.is_costly()) {
        if claim.condition().is_some_and(|condition| !condition.reads_clock())
            && let Some(formula) = script.attempt(|script| claim.assumption_at(script, Moment::After)).flatten()
        {
            script.assert(&formula);
        }
    }
}

/// Lists all outcomes of all commands.
pub(super) fn steps_of(system: &System) -> impl Iterator<Item = StepId> {
    let commands = system.commands.iter().enumerate();
    commands.flat_map(|(index, command)| command.outcome_ids().map(move |outcome| (CommandId(index), outcome)))
}

/// States that in each row of an entity, a reference is absent or is the key of a row of `target`.
fn leads_to_row(entity: EntityId, reference: FieldId, target: EntityId) -> Expr {
    let key = Path { root: Root::Bound(0), steps: vec![Step::Slot(Slot::Field(reference))] };
    let is_none = Expr::Is(key.clone(), false);
    let exists = Expr::Exists(Root::Other(Box::new(Lookup { entity: target, key })), true);
    Expr::Quantified { all: true, entity, body: Box::new(Expr::Any(vec![is_none, exists])) }
}

impl<'a> Prover<'_, 'a> {
    /// Lists the claims of the declaration: the types, the precision of instants and the references, the rules,
    /// `timers_advance`, and the facts.
    pub(super) fn claims(&self) -> Vec<InductiveClaim<'a>> {
        let system = self.setting.places.system;
        let mut claims = Vec::new();
        for (index, entity) in system.entities.iter().enumerate() {
            let name = format!("the types of {}", entity.name);
            claims.push(InductiveClaim::auxiliary(name, ClaimBody::Types(EntityId(index))));
        }

        for (index, entity) in system.entities.iter().enumerate() {
            for (field, declared) in entity.fields.iter().enumerate() {
                // A check without a report, such as that of a migration, omits this claim. A migration would have to
                // test it on the stored rows.
                if self.evidence.has_report
                    && let Some(is_whole) = whole_millisecond(system, EntityId(index), FieldId(field))
                {
                    claims.push(InductiveClaim::invariant(
                        format!("the precision of {}.{}", entity.name, declared.name),
                        is_whole,
                    ));
                }

                if let Type::Ref(target) = declared.ty {
                    let name = format!("the reference {}.{}", entity.name, declared.name);
                    claims.push(InductiveClaim::invariant(name, leads_to_row(EntityId(index), FieldId(field), target)));
                }
            }
        }

        for (index, rule) in system.rules.iter().enumerate().filter(|(index, _)| self.evidence.is_unbroken(*index)) {
            let body = match &rule.body {
                RuleBody::World(condition) => ClaimBody::World(condition.clone(), rule.kind == RuleKind::Always),
                _ => ClaimBody::Step(rule),
            };
            // A skipped rule is a lemma: it is proved with the others, or dropped.
            let evidence = &self.evidence.rules[RuleId::declared(index).0];
            let goal = if evidence.is_skipped { None } else { Some(index) };
            let name = rule.name.text.clone();
            claims.push(InductiveClaim { name, rule: goal, is_proved: evidence.is_proof(), body });
        }

        if let Some(index) = self.evidence.timer_rule().filter(|index| self.evidence.is_open(*index)) {
            claims.push(InductiveClaim { rule: Some(index), ..InductiveClaim::timers_advance() });
        }

        for (index, entity) in system.entities.iter().enumerate() {
            let name = format!("the facts of {}", entity.name);
            claims.push(InductiveClaim::auxiliary(name, ClaimBody::Facts(EntityId(index))));
        }

        claims
    }
}
