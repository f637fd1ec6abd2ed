//! Bare moves, and the trait `MayBecome` for generic code.
//!
//! The model check does not cover a move without a command, so its method tests the facts of the target state. The
//! prefix `take_` avoids a clash with the getter of a field of the same name.

use crate::expand::scope::{Scope, docs};
use proc_macro2::{Ident, TokenStream};
use quote::{quote, quote_spanned};
use selvedge_spec::ir::{Entity, MoveId, StateId};
use std::collections::BTreeSet;

/// Expands each move to a method `take_<move>` of the states from which it starts.
///
/// A bare move runs without a command: it reads no input, writes no field and emits no event. The method therefore
/// checks at run time that the row satisfies the facts of the target state.
pub(crate) fn expand_moves(entity: &Entity, scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    let state_enum = scope.state_enum(entity);
    let row = scope.row_type(entity);
    let typed_row = scope.ident(&entity.name);
    let expand_state = |state: StateId| {
        let state_type = scope.state_type(entity, state);
        let moves = (0..entity.moves.len()).map(MoveId).filter(|id| entity.move_(*id).from.contains(&state));
        let methods: TokenStream = moves.map(|id| expand_move(entity, id, scope)).collect();
        quote! {
            #private::moves! {
                #typed_row<#state_type, #row, #state_enum> { #methods }
            }
        }
    };
    entity.state_ids().map(expand_state).collect()
}

fn expand_move(entity: &Entity, id: MoveId, scope: &Scope<'_>) -> TokenStream {
    let mv = entity.move_(id);
    let method = move_method(entity, id, scope);
    let target = scope.ident(&entity.state(mv.to).name);
    let target_type = scope.state_type(entity, mv.to);
    let description = format!(
        "Moves to `{0}` (`{1}`) without a command: writes no field and emits no event.\n\n\
         # Errors\nIf the row lacks what every row in `{0}` has. The error returns the unchanged row.",
        entity.state(mv.to).name,
        mv.name,
    );
    let docs = docs(&mv.docs, &description);
    quote!(#docs #method #target #target_type;)
}

/// The method of a bare move. The prefix keeps it apart from the getter of a field with the same name.
pub(crate) fn move_method(entity: &Entity, id: MoveId, scope: &Scope<'_>) -> Ident {
    let name = &entity.move_(id).name;
    scope.derived(&format!("take_{name}"), name)
}

/// `pub trait MayBecome<T>`, implemented for each pair of states that a declared move connects.
pub(crate) fn expand_may_become(entity: &Entity, scope: &Scope<'_>) -> TokenStream {
    let targets =
        |from: StateId| -> BTreeSet<StateId> { entity.state_ids().filter(|to| entity.may_become(from, *to)).collect() };
    let impls = entity.state_ids().flat_map(|from| {
        let from_ident = scope.ident(&entity.state(from).name);
        targets(from).into_iter().map(move |to| {
            let to = scope.ident(&entity.state(to).name);
            quote_spanned!(to.span()=> impl MayBecome<#to> for #from_ident {})
        })
    });
    let docs = docs("", &format!("A state from which a declared move of `{}` leads to `T`. Sealed.", entity.name));
    quote! {
        #docs
        #[diagnostic::on_unimplemented(
            message = "`{Self}` may not become `{T}`",
            label = "no declared move leads there"
        )]
        pub trait MayBecome<T: State>: State {}

        #(#impls)*
    }
}
