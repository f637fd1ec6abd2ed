//! Lists the claims of a declaration: the statements with which every induction begins.
//!
//! Besides the rules, these are statements that hold in most systems, such as "each reference leads to a row". The
//! induction takes none of them on trust. It proves each like a rule, or drops it.
//!
//! The claims are about `setting.system_with_logs`: the declared system with the logs of its messages.

use super::{ClaimBody, ClaimRole, InductiveClaim};
use crate::induction::Prover;
use crate::rules::RuleId;
use selvedge_smt::guesses::instants::whole_millisecond;
use selvedge_spec::ir::build::any;
use selvedge_spec::ir::{EntityId, Expr, FieldId, Lookup, Path, Root, RuleBody, RuleKind, Slot, Step, Type};

impl<'a> Prover<'_, 'a> {
    /// Lists the claims of the declaration: the types, the claims about single fields, the rules that no path has
    /// broken, `timers_advance`, and the facts of the static analysis.
    pub(in crate::induction) fn claims(&self) -> Vec<InductiveClaim<'a>> {
        let system = self.setting.system_with_logs;
        let entities = || (0..system.entities.len()).map(EntityId);

        let mut claims = Vec::new();
        for entity in entities() {
            let name = format!("the types of {}", system.entity(entity).name);
            claims.push(InductiveClaim::auxiliary(name, ClaimBody::Types(entity)));
        }
        claims.extend(entities().flat_map(|entity| self.claims_about_fields(entity)));

        // A rule that is proved already, or that the user has not selected, can still help to prove another one.
        let unbroken_rules = (0..system.rules.len()).filter(|index| self.evidence.is_unbroken(*index));
        claims.extend(unbroken_rules.map(|index| self.claim_of_rule(index)));
        claims.extend(self.claim_of_timers());

        for entity in entities() {
            let name = format!("the facts of {}", system.entity(entity).name);
            claims.push(InductiveClaim::auxiliary(name, ClaimBody::Facts(entity)));
        }
        claims
    }

    /// Claims the built-in rule `timers_advance`, if the check still needs a verdict on it.
    fn claim_of_timers(&self) -> Option<InductiveClaim<'a>> {
        // This rule is numbered as if it were declared after all others.
        let index = self.evidence.timer_rule().filter(|index| self.evidence.is_open(*index))?;
        Some(InductiveClaim { role: ClaimRole::Rule(index), ..InductiveClaim::timers_advance() })
    }

    /// Claims that the instants of an entity are whole milliseconds, and that its references lead to rows.
    fn claims_about_fields(&self, id: EntityId) -> Vec<InductiveClaim<'a>> {
        let system = self.setting.system_with_logs;
        let entity = system.entity(id);

        let mut claims = Vec::new();
        for (index, field) in entity.fields.iter().enumerate() {
            // A migration would have to test the precision of the stored rows, so only a check makes this claim.
            if self.evidence.is_part_of_check
                && let Some(is_whole) = whole_millisecond(system, id, FieldId(index))
            {
                let name = format!("the precision of {}.{}", entity.name, field.name);
                claims.push(InductiveClaim::invariant(name, is_whole));
            }

            if let Type::Ref(target) = field.ty {
                let name = format!("the reference {}.{}", entity.name, field.name);
                claims.push(InductiveClaim::invariant(name, leads_to_row(id, FieldId(index), target)));
            }
        }
        claims
    }

    /// Returns the claim of the declared safety rule with an index.
    fn claim_of_rule(&self, index: usize) -> InductiveClaim<'a> {
        let rule = &self.setting.system_with_logs.rules[index];
        let body = match &rule.body {
            RuleBody::World(condition) => {
                // The condition of an `always` must be true in every world, and that of a `never` false.
                ClaimBody::World { condition: condition.clone(), value: rule.kind == RuleKind::Always }
            }
            _ => ClaimBody::Step(rule),
        };

        // A rule that the check skips needs no verdict, but may still help to prove the others.
        let evidence = &self.evidence.rules[RuleId::declared(index).0];
        let role = if evidence.is_skipped { ClaimRole::Auxiliary } else { ClaimRole::Rule(index) };
        InductiveClaim { name: rule.name.text.clone(), role, is_proved: evidence.is_proof(), body }
    }
}

/// States that in each row of an entity, a reference is absent or is the key of a row of `target`.
fn leads_to_row(entity: EntityId, reference: FieldId, target: EntityId) -> Expr {
    let quantified_row = Root::Bound(0);
    let key = Path { root: quantified_row, steps: vec![Step::Slot(Slot::Field(reference))] };
    let is_none = Expr::Is(key.clone(), false);
    let exists = Expr::Exists(Root::Other(Box::new(Lookup { entity: target, key })), true);
    Expr::Quantified { all: true, entity, body: Box::new(any([is_none, exists])) }
}
