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
        if let Some((subject, demand)) = demand_on_one_row(rule)
            && scope.system.entity(subject).name.text == entity.name.text
        {
            let holds = expand_condition(&demand, &roots, scope);
            let name = rule.name.as_str();
            checks.extend(quote!(#private::internal::ensure_rule(#holds, #name)?;));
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

/// Returns what a rule demands of each row of an entity, if that depends on no other row, no step, no bound and no clock.
fn demand_on_one_row(rule: &Rule) -> Option<(EntityId, Expr)> {
    let RuleBody::World(Expr::Quantified { all, entity, body: condition }) = &rule.body else { return None };
    if condition.relates_rows() || condition.reads_clock() || !rule.within.is_empty() {
        return None;
    }

    match (rule.kind, all) {
        (RuleKind::Always, true) => Some((*entity, (**condition).clone())),
        (RuleKind::Never, false) => Some((*entity, Expr::Not(condition.clone()))),
        _ => None,
    }
}
