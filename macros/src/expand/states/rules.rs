//! The declared rules about one row, as a run-time check of decoded rows.

use crate::expand::expressions::addressed_row::AddressedRow;
use crate::expand::expressions::condition::{contains_ident, expand_condition};
use crate::expand::expressions::place::Roots;
use crate::expand::scope::Scope;
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::{Entity, EntityId, Expr, Rule, RuleBody, RuleKind};

/// `fn ensure_rules(&self)` of the trait `Record`, if some rule is about each row of the entity alone.
pub(super) fn expand_ensure_rules<'a>(entity: &'a Entity, scope: &Scope<'a>) -> Option<TokenStream> {
    let krate = scope.krate();
    let private = scope.private();
    let (roots, variable) = Roots::new(entity, AddressedRow::Absent, quote!(), None).bind(entity);

    let mut checks = TokenStream::new();
    for rule in &scope.system.rules {
        let demands = demands_on_one_row(rule).into_iter();
        for (_, demand) in demands.filter(|(subject, _)| scope.system.entity(*subject).name.text == entity.name.text) {
            let holds = expand_condition(&demand, &roots, scope);
            let name = rule.name.as_str();
            checks.extend(quote!(#private::ensure_rule(#holds, #name)?;));
        }
    }
    if checks.is_empty() {
        return None;
    }

    let binding = if contains_ident(&checks, &variable) { quote!(let #variable = self;) } else { quote!() };
    Some(quote! {
        #[inline]
        #[allow(unused_parens)]
        fn ensure_rules(&self) -> ::core::result::Result<(), #krate::wire::WireError> {
            #binding
            #checks
            ::core::result::Result::Ok(())
        }
    })
}

/// Returns what a rule demands of each row of an entity, as far as that depends on no other row, step, bound or clock.
fn demands_on_one_row(rule: &Rule) -> Vec<(EntityId, Expr)> {
    match (&rule.body, rule.kind) {
        _ if !rule.within.is_empty() => Vec::new(),
        (RuleBody::World(claim), RuleKind::Always) => demands(claim, true),
        (RuleBody::World(claim), RuleKind::Never) => demands(claim, false),
        _ => Vec::new(),
    }
}

/// The same for a claim that must have this truth value.
fn demands(claim: &Expr, truth: bool) -> Vec<(EntityId, Expr)> {
    match (claim, truth) {
        (Expr::Not(inner), _) => demands(inner, !truth),
        (Expr::All(parts), true) | (Expr::Any(parts), false) => {
            parts.iter().flat_map(|part| demands(part, truth)).collect()
        }
        (Expr::Quantified { all, entity, body }, _) if *all == truth && !body.relates_rows() && !body.reads_clock() => {
            vec![(*entity, if truth { (**body).clone() } else { Expr::Not(body.clone()) })]
        }
        _ => Vec::new(),
    }
}
