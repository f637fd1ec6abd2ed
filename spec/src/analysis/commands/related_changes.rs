//! Changes of rows that the command does not address (`also`).
//!
//! The guards must guarantee that a row to be created does not exist, that a row to be changed exists, and that no row
//! is changed twice.

use super::effects::{SortedEffects, bad_effect, creation, emissions, find_move, sort_effects};
use super::writes;
use crate::analysis::conditions::LocalScope;
use crate::analysis::value_exprs::ValueResolver;
use crate::ast::{AlsoDecl, ConditionDecl, EffectDecl, Operand, OutcomeDecl, PathDecl, TargetDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::build;
use crate::ir::{
    Comparison, Effect, EntityId, Expr, MoveId, Name, Path, RelatedChange, Root, Slot, SpanId, Step, Target,
};

/// A row that the step changes.
struct Changed<'a> {
    /// A description of the row for messages.
    name: String,
    root: Root,
    entity: EntityId,
    /// The scope in which the row is read, with all facts that the guards establish.
    local: LocalScope<'a>,
    at: SpanId,
}

/// Resolves the changes of other rows. Returns `None` after reporting an error.
pub(super) fn related_changes(
    decl: &OutcomeDecl,
    effects_by_kind: &SortedEffects<'_>,
    sources: &ValueResolver<'_, '_>,
) -> Option<Vec<RelatedChange>> {
    let own = Changed {
        name: "the row that the command addresses".to_owned(),
        root: Root::Row,
        entity: sources.local.row?,
        local: sources.local.clone(),
        at: effects_by_kind.main.map_or(decl.name.at, EffectDecl::location),
    };
    let mut changed = vec![own];
    let mut all = Vec::new();
    for (at, also) in &effects_by_kind.also {
        let (this, target) = target(*at, also, sources.local)?;
        all.push(change(decl, also, &this, target, sources)?);
        if let Some(other) = changed.iter().find(|other| may_overlap(other, &this)) {
            report_overlap(other, &this);
            return None;
        }
        changed.push(this);
    }
    Some(all)
}

/// Resolves the rows that an `also` changes.
fn target<'a>(at: SpanId, decl: &AlsoDecl, local: &LocalScope<'a>) -> Option<(Changed<'a>, Target)> {
    match &decl.target {
        TargetDecl::One(key) => one_row(at, &decl.entity, key, local),
        TargetDecl::OneIf(key, condition) => one_row_if(at, &decl.entity, key, condition, local),
        TargetDecl::Each(row, condition) => {
            let (entity, mut inner) = local.bind(row, &decl.entity)?;
            let condition = match condition {
                Some(condition) => inner.condition(condition)?,
                None => Expr::ALWAYS,
            };
            inner.known.learn(Some(&condition), true);
            let name = format!("`{row}`");
            let changed = Changed { name, root: Root::Bound(0), entity, local: inner, at };
            Some((changed, Target::Each { entity, condition }))
        }
    }
}

fn one_row<'a>(at: SpanId, name: &Name, key: &Operand, local: &LocalScope<'a>) -> Option<(Changed<'a>, Target)> {
    let (root, entity) = local.lookup(name, key)?;
    let Root::Other(lookup) = &root else {
        let message = format!("`{name}[{key}]` is the row that the command addresses");
        bad_effect(local.scope, name.at, message, "write its change outside of `also`");
        return None;
    };
    let target = Target::One((**lookup).clone());
    Some((Changed { name: format!("`{name}[{key}]`"), root, entity, local: local.clone(), at }, target))
}

/// Translates `also E[key] when condition` to `also each x in E: condition && x.key == key`. The effects still read the
/// row as `E[key]`, so all that the guards establish about it applies.
fn one_row_if<'a>(
    at: SpanId,
    name: &Name,
    key: &Operand,
    condition: &ConditionDecl,
    local: &LocalScope<'a>,
) -> Option<(Changed<'a>, Target)> {
    let row = Name { text: "the row".to_owned(), at };
    local.scope.entity(name)?;
    let (entity, mut inner) = local.scope.resolve_again(|| local.bind(&row, name))?;

    // The condition comes first, because it can establish that the key is present.
    let condition = inner.condition(condition)?;
    inner.known.learn(Some(&condition), true);
    let (changed, _) = one_row(at, name, key, &inner)?;

    let mut key = key.clone();
    if let Operand::Record(record) = &mut key {
        record.selects_rows = true;
    }
    let own_key = PathDecl::of(vec![row, local.system.entity(entity).key.name.clone()]);
    let has_key = ConditionDecl::Compare(Comparison::Eq, at, Operand::Path(own_key), key);
    let has_key = local.scope.resolve_again(|| inner.condition(&has_key))?;
    Some((changed, Target::Each { entity, condition: build::all([condition, has_key]) }))
}

/// Resolves the change of these rows.
fn change(
    outcome: &OutcomeDecl,
    decl: &AlsoDecl,
    changed: &Changed<'_>,
    target: Target,
    outer: &ValueResolver<'_, '_>,
) -> Option<RelatedChange> {
    let local = &changed.local;
    let effects_by_kind = sort_effects(&decl.effects, local.scope)?;
    let effect = effect(&outcome.name, decl, changed, &effects_by_kind)?;
    let sources = ValueResolver {
        local,
        creates: outer.creates,
        whole: outer.whole,
        related: Some((&changed.root, changed.entity)),
    };
    let sets = writes::sets(changed.entity, &effects_by_kind, &sources);
    let clears = writes::clears(changed.entity, &effects_by_kind, local);
    if effect.creates() && sets.is_some() {
        writes::all_set(&outcome.name, changed.entity, &effects_by_kind, local);
    }
    let emits = emissions(&effects_by_kind, &sources)?;
    Some(RelatedChange { target, effect, sets: sets?, clears, emits, at: changed.at })
}

fn effect(
    outcome: &Name,
    decl: &AlsoDecl,
    changed: &Changed<'_>,
    effects_by_kind: &SortedEffects<'_>,
) -> Option<Effect> {
    let (local, scope) = (&changed.local, changed.local.scope);
    let is_each = matches!(decl.target, TargetDecl::Each(..));
    if let Some((at, _)) = effects_by_kind.also.first() {
        bad_effect(scope, *at, "an `also` inside another one".to_owned(), "write them side by side");
        return None;
    }

    match effects_by_kind.main {
        Some(EffectDecl::Create(at, _)) if is_each => {
            let message = "`each` selects existing rows, so it cannot create any".to_owned();
            bad_effect(scope, *at, message, "name the row: `also Entity[...] { create }`");
            None
        }
        Some(EffectDecl::Create(at, _)) if matches!(decl.target, TargetDecl::OneIf(..)) => {
            let message = "an `also` with a condition cannot create its row".to_owned();
            bad_effect(scope, *at, message, "write two outcomes, and put the condition into the guard of the first");
            None
        }
        Some(EffectDecl::Create(..)) => {
            creation(effects_by_kind, changed.entity, local).filter(|_| is_absent(outcome, changed))
        }
        Some(EffectDecl::Delete(_)) => is_present(outcome, changed).then_some(Effect::Delete),
        Some(EffectDecl::Move(_, name)) => {
            let taken = find_move(name, changed.entity, local)?;
            (is_present(outcome, changed) && starts_here(outcome, changed, taken)).then_some(Effect::Move(taken))
        }
        None if effects_by_kind.is_update() => is_present(outcome, changed).then_some(Effect::Update),
        other => {
            let at = other.map_or(changed.at, EffectDecl::location);
            let message = "an `also` creates, changes or deletes a row".to_owned();
            bad_effect(scope, at, message, "write `create`, `move ...`, `set { ... }` or `delete`");
            None
        }
    }
}

fn is_absent(outcome: &Name, changed: &Changed<'_>) -> bool {
    let certain = changed.local.known.is_absent(&changed.root);
    if !certain {
        let message = format!("`{outcome}` creates {}, and there may be one", changed.name);
        let help = "make sure in its guard that it `is none`, or let an outcome before it answer there";
        changed.local.scope.report(Diagnostic::new(Code::WrongPresence, changed.at, message).help(help));
    }
    certain
}

fn is_present(outcome: &Name, changed: &Changed<'_>) -> bool {
    let certain = changed.local.known.is_present(&changed.root);
    if !certain {
        let message = format!("`{outcome}` changes {}, and there may be none", changed.name);
        let row = changed.name.trim_matches('`');
        let help = format!(
            "let an outcome before it answer `when {row} is none`. If that cannot happen, give it the effect `impossible`, which the check proves"
        );
        changed.local.scope.report(Diagnostic::new(Code::WrongPresence, changed.at, message).help(help));
    }
    certain
}

fn starts_here(outcome: &Name, changed: &Changed<'_>, taken: MoveId) -> bool {
    let local = &changed.local;
    let entity = local.system.entity(changed.entity);
    let mv = entity.move_(taken);
    let resting = local.known.states(&changed.root, entity.states.len());
    let wrong: Vec<_> = resting.difference(&mv.from).map(|state| format!("`{}`", entity.state(*state).name)).collect();
    let certain = wrong.is_empty() || local.known.is_in_doubt();
    if !certain {
        let (row, states, name) = (&changed.name, wrong.join(", "), &mv.name);
        let message = format!("{row} may be in {states} where `{outcome}` answers, and `{name}` does not start there");
        let from: Vec<_> = mv.from.iter().map(|state| entity.state(*state).name.as_str()).collect();
        let help = format!("make sure that it is `in {{{}}}`", from.join(", "));
        let problem = Diagnostic::new(Code::MoveNotFromHere, changed.at, message);
        local.scope.report(problem.related(mv.name.at, "the move").help(help));
    }
    certain
}

/// Returns true if the guards do not rule out that two changes affect the same row.
fn may_overlap(one: &Changed<'_>, two: &Changed<'_>) -> bool {
    if one.entity != two.entity || two.local.known.is_in_doubt() {
        return false;
    }
    let (left, right) = (&one.local.known, &two.local.known);
    let is_apart = (left.is_present(&one.root) && right.is_absent(&two.root))
        || (left.is_absent(&one.root) && right.is_present(&two.root));
    let count = one.local.system.entity(one.entity).states.len();
    let rests_apart = left.is_present(&one.root)
        && right.is_present(&two.root)
        && left.states(&one.root, count).is_disjoint(&right.states(&two.root, count));
    // Two `each` bind their rows to the same root, so a comparison cannot distinguish them.
    let are_both_bound = one.root == two.root;
    let names = |changed: &Changed<'_>| identities(&changed.root, &changed.local);
    // Both conditions hold where both rows change. The first says nothing about a row that the second binds.
    let is_free = |key: &Path| matches!(key.root, Root::Input | Root::Row);
    let differ = |a: &Path, b: &Path| right.differ(a, b) || (is_free(a) && is_free(b) && left.differ(a, b));
    let is_named_apart = !are_both_bound && names(one).iter().any(|a| names(two).iter().any(|b| differ(a, b)));
    !(is_apart || rests_apart || is_named_apart)
}

/// The paths that are known to hold the key of a row.
fn identities(root: &Root, local: &LocalScope<'_>) -> Vec<Path> {
    let key = Path { root: root.clone(), steps: vec![Step::Slot(Slot::Key)] };
    match root {
        Root::Other(lookup) => vec![lookup.key.clone(), key],
        Root::Row => {
            let input = local.key_input.map(|index| Path { root: Root::Input, steps: vec![Step::Input(index)] });
            input.into_iter().chain([key]).collect()
        }
        _ => vec![key],
    }
}

fn report_overlap(other: &Changed<'_>, this: &Changed<'_>) {
    let message = format!("{} may be {}, and no row is changed twice in one step", this.name, other.name);
    let problem = Diagnostic::new(Code::BadEffect, this.at, message).related(other.at, "the other change");
    let help = "make sure that it is another one: compare their identities with `!=`, or their states with `in {...}`";
    this.local.scope.report(problem.help(help));
}
