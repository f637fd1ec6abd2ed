//! Effects of an outcome: one main effect (create, move, keep, delete or reject) and those that can be combined with
//! it. Without a main effect, `set` and `clear` update the row in its state.

use crate::analysis::conditions::LocalScope;
use crate::analysis::scope::GlobalScope;
use crate::analysis::value_exprs::ValueResolver;
use crate::ast::{AlsoDecl, AssignDecl, EffectDecl, OutcomeDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Effect, Emission, EntityId, MoveId, Name, SpanId, initial_names};

/// The greatest number of events of one row. They become a tuple, and longer tuples lack the standard traits.
const MAX_EVENTS: usize = 12;

/// The effects on one row, by kind.
#[derive(Default)]
pub(super) struct SortedEffects<'d> {
    pub(super) main: Option<&'d EffectDecl>,
    /// The move after `create`.
    first_move: Option<&'d Name>,
    pub(super) sets: Vec<&'d AssignDecl>,
    pub(super) clears: Vec<&'d Name>,
    pub(super) also: Vec<(SpanId, &'d AlsoDecl)>,
    emits: Vec<(&'d Name, &'d [AssignDecl])>,
}

impl SortedEffects<'_> {
    /// Returns true if the effects write fields and name no main effect: the row stays in its state.
    pub(super) fn is_update(&self) -> bool {
        self.main.is_none() && !(self.sets.is_empty() && self.clears.is_empty())
    }
}

/// Groups the effects by kind. Returns `None` after reporting effects that cannot be combined.
pub(super) fn sort_effects<'d>(effects: &'d [EffectDecl], scope: &GlobalScope<'_>) -> Option<SortedEffects<'d>> {
    let mut effects_by_kind = SortedEffects::default();
    for effect in effects {
        match effect {
            EffectDecl::Set(_, assigns) => effects_by_kind.sets.extend(assigns),
            EffectDecl::Clear(_, fields) => effects_by_kind.clears.extend(fields),
            EffectDecl::Also(at, also) => effects_by_kind.also.push((*at, also)),

            EffectDecl::Emit(at, ..) if effects_by_kind.emits.len() == MAX_EVENTS => {
                bad_effect(scope, *at, format!("more than {MAX_EVENTS} events of one row"), "combine some of them");
                return None;
            }
            EffectDecl::Emit(_, name, written) => effects_by_kind.emits.push((name, written)),
            EffectDecl::Move(_, name)
                if matches!(effects_by_kind.main, Some(EffectDecl::Create(_, None)))
                    && effects_by_kind.first_move.is_none() =>
            {
                effects_by_kind.first_move = Some(name);
            }
            main if effects_by_kind.main.is_some() => {
                let help = "an outcome does one of create, move, keep, delete, reject";
                bad_effect(scope, main.location(), "a second main effect".to_owned(), help);
                return None;
            }
            main => effects_by_kind.main = Some(main),
        }
    }
    companions(effects_by_kind.main, effects, scope).then_some(effects_by_kind)
}

/// Returns true if all other effects can be combined with the main effect, and reports the first that cannot.
fn companions(main: Option<&EffectDecl>, effects: &[EffectDecl], scope: &GlobalScope<'_>) -> bool {
    let (word, may_emit) = match main {
        None | Some(EffectDecl::Create(..) | EffectDecl::Move(..)) => return true,
        Some(EffectDecl::Delete(_)) => ("delete", true),
        Some(EffectDecl::Keep(_)) => ("keep", true),
        Some(_) => ("reject", false),
    };
    let writes_help = match main {
        Some(EffectDecl::Keep(_)) => "leave out `keep`: `set` and `clear` alone leave the state as it is",
        _ => "only `create` and `move` go with `set` and `clear`",
    };
    let bad = effects.iter().find_map(|effect| match effect {
        EffectDecl::Set(..) | EffectDecl::Clear(..) => Some((effect.location(), "writes no field", writes_help)),
        EffectDecl::Emit(..) if !may_emit => {
            Some((effect.location(), "emits nothing", "`emit` goes with an outcome that succeeds"))
        }
        EffectDecl::Also(..) if !may_emit => {
            Some((effect.location(), "changes no other row", "`also` goes with an outcome that succeeds"))
        }
        _ => None,
    });
    if let Some((at, what, help)) = bad {
        bad_effect(scope, at, format!("an outcome that does `{word}` {what}"), help);
    }
    bad.is_none()
}

pub(super) fn bad_effect(scope: &GlobalScope<'_>, at: SpanId, message: String, help: &str) {
    scope.report(Diagnostic::new(Code::BadEffect, at, message).help(help));
}

/// Resolves the main effect.
pub(super) fn effect(
    decl: &OutcomeDecl,
    effects_by_kind: &SortedEffects<'_>,
    sources: &ValueResolver<'_, '_>,
) -> Option<Effect> {
    let local = sources.local;
    match effects_by_kind.main {
        Some(EffectDecl::Create(..)) => creation(effects_by_kind, local.row?, local),
        Some(EffectDecl::Move(_, name)) => find_move(name, local.row?, local).map(Effect::Move),
        Some(EffectDecl::Keep(_)) => Some(Effect::Keep),
        Some(EffectDecl::Delete(_)) => Some(Effect::Delete),
        Some(EffectDecl::Reject(_, name, written)) => {
            let error = local.scope.find("error", name, &local.scope.errors)?;
            let fields = &local.system.errors[error.0].fields;
            Some(Effect::Reject { error, payload: sources.payload(name, fields, written)? })
        }
        _ if effects_by_kind.is_update() => Some(Effect::Update),
        _ => {
            let message = format!("the outcome `{}` does not say what happens with the row", decl.name);
            let help = "add `create`, `move ...`, `set { ... }`, `keep`, `delete` or `reject ...`";
            bad_effect(local.scope, decl.name.at, message, help);
            None
        }
    }
}

/// Resolves `create`, `create in State`, or `create, move name`.
pub(super) fn creation(effects: &SortedEffects<'_>, id: EntityId, local: &LocalScope<'_>) -> Option<Effect> {
    let Some(EffectDecl::Create(at, named)) = effects.main else { return None };
    let entity = local.system.entity(id);

    let state = if let Some(name) = named {
        let state = local.members.entity(id).states.one(name, local.scope)?;
        if !entity.is_initial(state) {
            let message = format!("a row of `{}` starts in {}, not in `{name}`", entity.name, initial_names(entity,));
            bad_effect(local.scope, name.at, message, &format!("declare the state as `initial {name}`"));
            return None;
        }
        state
    } else if let Some(name) = effects.first_move {
        let taken = entity.move_(find_move(name, id, local)?);
        if !taken.from.iter().any(|state| entity.is_initial(*state)) {
            let message = format!("a new row is in {}, and `{name}` does not start there", initial_names(entity,));
            let help = format!("declare `initial {0}`, and write `create in {0}`", entity.state(taken.to).name);
            local.scope.report(Diagnostic::new(Code::MoveNotFromHere, name.at, message).help(help));
            return None;
        }
        taken.to
    } else if let [only] = entity.initial[..] {
        only
    } else {
        let message = format!("a row of `{}` can start in {}", entity.name, initial_names(entity,));
        bad_effect(
            local.scope,
            *at,
            message,
            &format!("say which, as in `create in {}`", entity.state(entity.initial[0]).name),
        );
        return None;
    };
    Some(Effect::Create(state))
}

/// Finds a move of an entity.
pub(super) fn find_move(name: &Name, entity: EntityId, local: &LocalScope<'_>) -> Option<MoveId> {
    let moves = &local.members.entity(entity).moves;
    let found = moves.get(&name.text).copied();
    if found.is_none() {
        local.scope.report_unknown("move", name, &mut moves.names());
    }
    found.inspect(|id| local.scope.add_reference(name, local.system.entity(entity).move_(*id).name.at))
}

/// Resolves the events of a row.
pub(super) fn emissions(effects_by_kind: &SortedEffects<'_>, sources: &ValueResolver<'_, '_>) -> Option<Vec<Emission>> {
    let local = sources.local;
    let emissions = effects_by_kind.emits.iter().map(|(name, written)| {
        let event = local.scope.find("event", name, &local.scope.events)?;
        Some(Emission { event, payload: sources.payload(name, &local.system.events[event.0].fields, written)? })
    });
    // Report the errors of all events before giving up.
    emissions.collect::<Vec<_>>().into_iter().collect()
}
