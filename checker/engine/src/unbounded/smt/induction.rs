//! Proves safety rules by induction: they hold in the first worlds, and no step from a world in which they all hold
//! breaks one.
//!
//! A claim that fails is dropped, and the others are proved again without it (the Houdini algorithm). Nothing is
//! assumed of a world but the claims: even that rows have their types is one of them. So a gap in the static analysis
//! can cost a proof, but cannot produce one.

use super::formula::{Moment, TermScope};
use super::question;
use super::script::SmtScript;
use super::solver::SmtSolver;
use crate::rules::RuleId;
use crate::rules::facts::{contradiction, outside_type};
use crate::unbounded::UnboundedCheck;
use crate::unbounded::evidence::RuleEvidence;
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::{
    CommandId, EntityId, Expr, FieldId, Lookup, OutcomeId, Path, Root, Rule, RuleBody, RuleKind, Slot, Step, System,
    Type,
};

/// A statement that the induction tries to prove.
pub(super) struct InductiveClaim<'a> {
    name: String,
    /// The index of the declared rule, unless the claim only helps to prove others.
    rule: Option<usize>,
    body: ClaimBody<'a>,
}

enum ClaimBody<'a> {
    /// The condition has this value in every world.
    World(Expr, bool),
    /// The keys and values of an entity are within their types.
    Types(EntityId),
    /// The facts of the static analysis hold for an entity.
    Facts(EntityId),
    Step(&'a Rule),
}

impl InductiveClaim<'_> {
    /// States that the claim holds before the step; `None` for a claim about steps.
    fn assumption(&self, script: &mut SmtScript<'_>) -> Option<String> {
        match &self.body {
            ClaimBody::World(condition, value) => {
                Some(script.condition(condition, *value, &TermScope::world(Moment::Before)))
            }
            ClaimBody::Types(entity) => Some(script.types(*entity)),
            ClaimBody::Facts(entity) => Some(script.facts(*entity, true, Moment::Before)),
            ClaimBody::Step(_) => None,
        }
    }

    fn holds_in(&self, system: &System, world: &World) -> bool {
        match &self.body {
            ClaimBody::World(condition, value) => Scope::world(system, world).holds(condition).ok() == Some(*value),
            ClaimBody::Facts(entity) => {
                world.rows(*entity).all(|row| contradiction(system.entity(*entity), row).is_none())
            }
            ClaimBody::Types(entity) => {
                world.rows(*entity).all(|row| outside_type(system, system.entity(*entity), row).is_none())
            }
            ClaimBody::Step(_) => true,
        }
    }

    /// Asks for a step that breaks the claim from a world that satisfies all claims; `None` if the step does not
    /// concern the claim.
    pub(super) fn broken_by<'s>(
        &self,
        mut script: SmtScript<'s>,
        step: (CommandId, OutcomeId),
        all: &[Self],
    ) -> Option<SmtScript<'s>> {
        let scope = script.step(step);
        let broken = match &self.body {
            ClaimBody::World(condition, value) => script.condition(condition, !value, &TermScope::world(Moment::After)),
            ClaimBody::Types(entity) => script.breaks_types(*entity),
            ClaimBody::Facts(entity) => script.facts(*entity, false, Moment::After),
            ClaimBody::Step(rule) => script.breaks(rule, step.1, &scope)?,
        };
        // A claim about worlds holds before the step, and so after it if it reads nothing that the step writes.
        if !matches!(self.body, ClaimBody::Step(_)) && !script.reads_changes && script.unsupported.is_none() {
            return None;
        }
        script.assert(&broken);
        script.assert_answers(step.1, &scope);
        // Assumptions come last, because they are instantiated with the keys named so far. Leaving out one
        // that cannot be expressed only admits more worlds.
        for claim in all {
            let mut assuming = script.clone();
            if let Some(formula) = claim.assumption(&mut assuming).filter(|_| assuming.unsupported.is_none()) {
                assuming.assert(&formula);
                script = assuming;
            }
        }
        script.relate_sums();
        Some(script)
    }
}

/// The reason why induction does not prove a claim.
pub(super) struct FailedInduction {
    pub(super) reason: String,
    /// The integers of the step that breaks the claim.
    pub(super) numbers: Vec<i128>,
}

impl<'a> UnboundedCheck<'a> {
    /// Tries to prove the rules that the searches left open. Adds each rule that fails to `hints`, with the integers of
    /// the step that breaks it.
    pub(super) fn prove_all(
        &mut self,
        solver: &mut SmtSolver<'_>,
        hints: &mut Vec<(usize, Vec<i128>)>,
    ) -> Result<(), String> {
        let mut claims = self.claims();
        let (mut next, mut proofs) = (0, Vec::new());
        while proofs.len() < claims.len() {
            if !claims.iter().any(|claim| claim.rule.is_some_and(|rule| self.is_open(rule))) {
                return Ok(());
            }
            next %= claims.len();
            match self.prove(solver, &claims[next], &claims)? {
                Ok(proof) => {
                    proofs.push(proof);
                    next += 1;
                }
                Err(FailedInduction { reason, numbers }) => {
                    let claim = claims.remove(next);
                    // The proofs so far assumed this claim, unless it is about steps.
                    if !matches!(claim.body, ClaimBody::Step(_)) {
                        proofs.clear();
                    }
                    let Some(rule) = claim.rule else { continue };
                    let evidence = &mut self.evidence[RuleId::declared(rule).0];
                    evidence.obstacles.push(reason);
                    if evidence.stop.is_none() && !numbers.is_empty() {
                        hints.push((rule, numbers));
                    }
                }
            }
        }
        for rule in claims.iter().filter_map(|claim| claim.rule) {
            if self.is_open(rule) {
                let grounds = vec!["Z3 proved it by induction over the steps of the declaration".to_owned()];
                self.evidence[RuleId::declared(rule).0] =
                    RuleEvidence { grounds, is_inductive: true, ..RuleEvidence::default() };
            }
        }
        if self.options.unbounded.certificate {
            self.report.certificate += &proofs.concat();
        }
        Ok(())
    }

    /// Lists the claims that hold in the first worlds: the types, that each reference leads to a row, the rules, and
    /// the facts.
    fn claims(&self) -> Vec<InductiveClaim<'a>> {
        let system = self.places.system;
        let mut claims = Vec::new();
        for (index, entity) in system.entities.iter().enumerate() {
            let name = format!("the types of {}", entity.name);
            claims.push(InductiveClaim { name, rule: None, body: ClaimBody::Types(EntityId(index)) });
        }
        for (index, entity) in system.entities.iter().enumerate() {
            for (field, declared) in entity.fields.iter().enumerate() {
                let Type::Ref(target) = declared.ty else { continue };
                let key = Path { root: Root::Bound(0), steps: vec![Step::Slot(Slot::Field(FieldId(field)))] };
                let is_none = Expr::Is(key.clone(), false);
                let exists = Expr::Exists(Root::Other(Box::new(Lookup { entity: target, key })), true);
                let body = Box::new(Expr::Any(vec![is_none, exists]));
                let body = ClaimBody::World(Expr::Quantified { all: true, entity: EntityId(index), body }, true);
                claims.push(InductiveClaim {
                    name: format!("the reference {}.{}", entity.name, declared.name),
                    rule: None,
                    body,
                });
            }
        }
        for (index, rule) in system.rules.iter().enumerate().filter(|(index, _)| self.is_unbroken(*index)) {
            let body = match &rule.body {
                RuleBody::World(condition) => ClaimBody::World(condition.clone(), rule.kind == RuleKind::Always),
                _ => ClaimBody::Step(rule),
            };
            claims.push(InductiveClaim { name: rule.name.text.clone(), rule: Some(index), body });
        }
        for (index, entity) in system.entities.iter().enumerate() {
            let name = format!("the facts of {}", entity.name);
            claims.push(InductiveClaim { name, rule: None, body: ClaimBody::Facts(EntityId(index)) });
        }
        // The base case of the induction.
        claims.retain(|claim| self.first.iter().all(|world| claim.holds_in(system, world)));
        claims
    }

    /// Returns the questions whose answers prove that every step keeps a claim. The outer error ends the induction.
    fn prove(
        &self,
        solver: &mut SmtSolver<'_>,
        claim: &InductiveClaim<'a>,
        all: &[InductiveClaim<'a>],
    ) -> Result<Result<String, FailedInduction>, String> {
        if claim.rule.is_some_and(|rule| !self.is_open(rule)) {
            return Ok(Ok(format!("; The induction assumes {}, which a search proved.\n", claim.name)));
        }
        let world = SmtScript::untyped(self.places, None);
        let mut proof = String::new();
        let fail = |reason| FailedInduction { reason, numbers: Vec::new() };
        for (index, command) in self.places.system.commands.iter().enumerate() {
            for outcome in command.outcome_ids() {
                let (step, name) =
                    ((CommandId(index), outcome), format!("{}.{}", command.name, command.outcome(outcome).name));
                let Some(script) = claim.broken_by(world.clone(), step, all) else { continue };
                if let Some(construct) = script.unsupported {
                    return Ok(Err(fail(format!("induction does not cover {construct}"))));
                }
                // Only `unsat` is a proof; `unknown` is none.
                if !solver.is_unsatisfiable(&script.text)? {
                    let shown =
                        if claim.rule.is_some() { self.counterexample(solver, claim, step, all)? } else { None };
                    return Ok(Err(
                        shown.unwrap_or_else(|| fail(format!("Z3 could not prove that `{name}` keeps the rule")))
                    ));
                }
                proof +=
                    &format!("(reset)\n{}{}", script.text, question("unsat", &format!("{name} breaks {}", claim.name)));
            }
        }
        Ok(Ok(proof))
    }
}
