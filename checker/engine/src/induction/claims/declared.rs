//! Lists the claims of a declaration: the statements with which every induction begins.
//!
//! Besides the rules, these are statements that hold in most systems, such as "each reference leads to a row". The
//! induction takes none of them on trust. It proves each like a rule, or drops it.

use super::{ClaimBody, ClaimRole, InductiveClaim};
use crate::evidence::Evidence;
use crate::rules::RuleId;
use selvedge_smt::guesses::instants::whole_millisecond;
use selvedge_spec::ir::build::any;
use selvedge_spec::ir::{EntityId, Expr, FieldId, Lookup, Path, Root, RuleBody, RuleKind, Slot, Step, Type};

/// Lists the claims of the declaration: the types, the claims about single fields, the rules that no path has
/// broken, `timers_advance`, and the facts of the static analysis.
pub(in crate::induction) fn claims_of<'a>(evidence: &Evidence<'a>) -> Vec<InductiveClaim<'a>> {
    let system = evidence.setting.system_with_logs;
    let entities = || (0..system.entities.len()).map(EntityId);

    let mut claims = Vec::new();
    for entity in entities() {
        let name = format!("the types of {}", system.entity(entity).name);
        claims.push(InductiveClaim::auxiliary(name, ClaimBody::Types(entity)));
    }
    claims.extend(entities().flat_map(|entity| claims_about_fields(evidence, entity)));

    // A rule that is proved already, or that the user has not selected, can still help to prove another one.
    let unbroken_rules = (0..system.rules.len()).filter(|index| evidence.open().is_unbroken(*index));
    claims.extend(unbroken_rules.map(|index| claim_of_rule(evidence, index)));
    claims.extend(claim_of_timers(evidence));

    for entity in entities() {
        let name = format!("the facts of {}", system.entity(entity).name);
        claims.push(InductiveClaim::auxiliary(name, ClaimBody::Facts(entity)));
    }
    claims
}

/// Claims the built-in rule `timers_advance`, if the check still needs a verdict on it.
fn claim_of_timers<'a>(evidence: &Evidence<'a>) -> Option<InductiveClaim<'a>> {
    // This rule is numbered as if it were declared after all others.
    let index = evidence.open().timer_rule().filter(|index| evidence.open().is_safety(*index))?;
    Some(InductiveClaim { role: ClaimRole::Rule(index), ..InductiveClaim::timers_advance() })
}

/// Claims that the instants of an entity are whole milliseconds, and that its references lead to rows.
fn claims_about_fields<'a>(evidence: &Evidence<'a>, id: EntityId) -> Vec<InductiveClaim<'a>> {
    let system = evidence.setting.system_with_logs;
    let entity = system.entity(id);

    let mut claims = Vec::new();
    for (index, field) in entity.fields.iter().enumerate() {
        // A migration would have to test the precision of the stored rows, so only a check makes this claim.
        if evidence.purpose.knows_history()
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
fn claim_of_rule<'a>(evidence: &Evidence<'a>, index: usize) -> InductiveClaim<'a> {
    let rule = &evidence.setting.system_with_logs.rules[index];
    let body = match &rule.body {
        RuleBody::World(condition) => {
            // The condition of an `always` must be true in every world, and that of a `never` false.
            ClaimBody::World { condition: condition.clone(), value: rule.kind == RuleKind::Always }
        }
        _ => ClaimBody::Step(rule),
    };

    // A rule that is not selected needs no verdict, but may still help to prove the others. A caller who starts from
    // stored rows wants to know of each lemma whether it is proved.
    let id = RuleId::declared(index);
    let wants_result = evidence.ledger[id].is_selected || !evidence.purpose.knows_history();
    let role = if wants_result { ClaimRole::Rule(index) } else { ClaimRole::Auxiliary };
    InductiveClaim { name: rule.name.text.clone(), role, is_proved: evidence.ledger.proof(id).is_some(), body }
}

/// States that in each row of an entity, a reference is absent or is the key of a row of `target`.
fn leads_to_row(entity: EntityId, reference: FieldId, target: EntityId) -> Expr {
    let quantified_row = Root::Bound(0);
    let key = Path { root: quantified_row, steps: vec![Step::Slot(Slot::Field(reference))] };
    let is_none = Expr::Is(key.clone(), false);
    let exists = Expr::Exists(Root::Other(Box::new(Lookup { entity: target, key })), true);
    Expr::Quantified { all: true, entity, body: Box::new(any([is_none, exists])) }
}
