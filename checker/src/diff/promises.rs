//! Compares actors, lifecycles, the columns and the freshness of views, and exemptions from built-in rules.
//!
//! Each difference between the old and the new declaration goes into `notes`: `breaks` records a breaking change,
//! `fits` a compatible one, and `add` a change that is breaking if its first argument is true.

use super::bounds::LimitedClaim;
use super::notes::Notes;
use super::timers::runs_unasked;
use super::{Versions, covers_bound};
use crate::pairing::{Named, Paired, kept, paired};
use selvedge_spec::ir::{
    ALLOWABLE_RULES, ActorId, Command, CommandId, Entity, Freshness, Move, Rule, RuleBody, RuleKind, State, System,
    View, ViewField, initial_names,
};
use selvedge_spec::print::Printer;
use std::collections::BTreeSet;

/// A change of the names after `by`.
pub(super) struct ActorChange {
    pub(super) before: String,
    pub(super) after: String,
    /// True if a caller loses its access.
    pub(super) excludes: bool,
}

impl ActorChange {
    pub(super) fn of(versions: Versions<'_>, before: &[ActorId], after: &[ActorId]) -> Option<Self> {
        let before = versions.old.actor_names(before);
        let after = versions.new.actor_names(after);
        let keeps_all = before.iter().all(|name| after.contains(name));
        if keeps_all && before.len() == after.len() {
            return None;
        }

        // Without `by` the list is empty, and any actor has access.
        let excludes = !after.is_empty() && (before.is_empty() || !keeps_all);
        Some(Self { before: actors_text(&before), after: actors_text(&after), excludes })
    }
}

fn actors_text(names: &[&str]) -> String {
    if names.is_empty() { "any actor".to_owned() } else { format!("`{}`", names.join("` or `")) }
}

/// Compares who sends a command.
pub(super) fn actor(versions: Versions<'_>, before: &Command, after: &Command, notes: &mut Notes) {
    if let Some(change) = ActorChange::of(versions, &before.by, &after.by) {
        let what = format!("`{}` was issued by {} and is now issued by {}", before.name, change.before, change.after);
        // More actors are harmless, unless a timer or a message sends the command. Each actor has its own clock, and
        // that of a new one may be further from the true time.
        notes.add(change.excludes || (!after.by.is_empty() && runs_unasked(after)), what, None);
    }

    let old_sender = sender(before);
    let new_sender = sender(after);
    if old_sender != new_sender {
        notes.breaks(format!("`{}` was sent {old_sender} and is now sent {new_sender}", before.name), None);
    }
}

/// Compares a rule about items of other systems (`outside`) by its text and its bounds.
pub(super) fn outside_rule(Versions { old, new }: Versions<'_>, before: &Rule, notes: &mut Notes) {
    let [old, new] = [old, new].map(System::as_declared);
    match before.namesake_in(&new.rules) {
        None => notes.breaks(format!("the rule `{}` is removed", before.name), None),
        Some(after) if RuleWording::new(old, before) == RuleWording::new(new, after) => {
            for (old_index, new_index) in before.within.iter().zip(&after.within) {
                let bound = &new.bounds[*new_index];
                if !covers_bound((new, bound), (old, &old.bounds[*old_index])) {
                    notes.breaks(format!("the bound `{}` of the rule `{}` allows less", bound.name, before.name), None);
                }
            }
        }
        Some(_) => {
            notes.undecided("it has changed, and rules about outside items are compared only by their text".to_owned());
        }
    }
}

/// A rule as it is written, without its name.
#[derive(PartialEq)]
struct RuleWording {
    kind: RuleKind,
    bounds: Vec<String>,
    fairness: String,
    body: String,
}

impl RuleWording {
    fn new(system: &System, rule: &Rule) -> Self {
        let printer = Printer::new(system);
        let bounds = rule.within.iter().map(|bound| system.bounds[*bound].name.text.clone()).collect();
        let fairness = if let RuleBody::Run(run) = &rule.body { printer.fairness(run) } else { String::new() };
        Self { kind: rule.kind, bounds, fairness, body: printer.rule(&rule.body) }
    }
}

/// Describes the `from` or the `reads` of a command.
fn sender(command: &Command) -> String {
    let mut inputs: Vec<_> = command.reads.iter().map(|(input, _)| command.inputs[*input].wire.as_str()).collect();
    inputs.sort_unstable();
    match &command.from {
        Some(from) => format!("by the event `{}`", from.name),
        None if inputs.is_empty() => "with any input".to_owned(),
        None => format!("with `{}` of its row", inputs.join("`, `")),
    }
}

pub(super) fn lifecycle(versions: Versions<'_>, before: &Entity, after: &Entity, notes: &mut Notes) {
    // The module `wire` compares key and fields, and the module `facts` the facts. Groups are only names.
    // No client sees the table.
    let Entity {
        name,
        states,
        initial: _,
        derives: _,
        resettable,
        moves: _,
        key: _,
        fields: _,
        groups: _,
        facts: _,
        table: _,
        docs: _,
        is_hidden: _,
        pending_for: _,
    } = before;

    if initial_wire_names(before) != initial_wire_names(after) {
        let [old_names, new_names] = [before, after].map(initial_names);
        notes.breaks(format!("the initial state of `{name}` was {old_names} and is now {new_names}"), None);
    }
    match (resettable, &after.resettable) {
        (Some(_), None) => notes.breaks(format!("`{name}` is no longer resettable"), None),
        (None, Some(_)) => notes.fits(format!("`{name}` is now resettable"), None),
        (Some(old), Some(new)) => {
            let subject = format!("`resettable` of `{name}`");
            LimitedClaim { subject, within: [&old.within, &new.within], asks_for_path: false }.compare(versions, notes);
        }
        (None, None) => {}
    }
    for (old, new) in kept(states, &after.states) {
        let State { name: state, is_final, wire: _, docs: _ } = old;
        match (is_final, new.is_final) {
            (true, false) => notes.breaks(format!("the state `{state}` of `{name}` is no longer final"), None),
            (false, true) => notes.fits(format!("the state `{state}` of `{name}` is now final"), None),
            _ => {}
        }
    }
    // A client makes a transition only by a command, and those are compared on their own.
    let old_pairs = transitions(before);
    let new_pairs = transitions(after);
    for (from, to) in old_pairs.difference(&new_pairs) {
        notes.fits(format!("`{name}` no longer has a move from `{from}` to `{to}`"), None);
    }
    for (from, to) in new_pairs.difference(&old_pairs) {
        if from != to && is_end(before, from) {
            notes.breaks(format!("`{name}` can now leave the final state `{from}`, for `{to}`"), None);
        } else {
            notes.fits(format!("`{name}` has a new move from `{from}` to `{to}`"), None);
        }
    }
}

fn initial_wire_names(entity: &Entity) -> BTreeSet<&str> {
    entity.initial.iter().map(|id| entity.state(*id).wire.as_str()).collect()
}

/// Returns true if clients may rely on a row staying in the state with this wire name. `final` is not enough for
/// that: the state may also be one in which rows begin, or a move such as `any -> Cancelled` may leave it.
fn is_end(entity: &Entity, state: &str) -> bool {
    let is_left = |id| entity.moves.iter().any(|it| it.from.contains(&id) && it.to != id);
    let mut named = entity.state_ids().filter(|id| entity.state(*id).wire == state);
    named.any(|id| entity.state(id).is_final && !entity.is_initial(id) && !is_left(id))
}

/// The pairs of states that moves connect. No reply or row contains the name of a move.
fn transitions(entity: &Entity) -> BTreeSet<(&str, &str)> {
    let name = |state| entity.state(state).wire.as_str();
    let mut pairs = BTreeSet::new();
    for Move { from, to, name: _, wire: _, docs: _ } in &entity.moves {
        pairs.extend(from.iter().map(|from| (name(*from), name(*to))));
    }
    pairs
}

pub(super) fn view(view: &Paired<'_, View>, notes: &mut Notes) {
    // Other modules compare the rest: `behaviour` the rows and each column's source, `requests` the actor and query.
    let View { name, fields, freshness, entity: _, filter: _, docs: _, by: _, query: _ } = view.item();
    let after = match view {
        Paired::Removed(_) => return notes.breaks(format!("the view `{name}` is removed"), None),
        Paired::Added(_) => return notes.fits(format!("the view `{name}` is new"), None),
        Paired::Both(_, after) => after,
    };
    match (freshness, after.freshness) {
        (Freshness::Eventual, Freshness::ReadYourWrites) => {
            notes.fits(format!("the view `{name}` is now current as soon as a command returns"), None);
        }
        (Freshness::ReadYourWrites, Freshness::Eventual) => {
            let what = "eventually consistent, no longer current as soon as a command returns";
            notes.breaks(format!("the view `{name}` is {what}"), None);
        }
        (Freshness::Eventual, Freshness::Eventual) | (Freshness::ReadYourWrites, Freshness::ReadYourWrites) => {}
    }
    for column in paired(fields, &after.fields) {
        let ViewField { wire, slot: _ } = column.item();
        match column {
            Paired::Both(..) => {}
            Paired::Removed(_) => notes.breaks(format!("the view `{name}` no longer shows `{wire}`"), None),
            Paired::Added(_) => {
                notes.breaks(format!("the view `{name}` shows `{wire}`, which its readers do not know"), None);
            }
        }
    }
}

/// Compares the outcomes to which the built-in rules apply.
pub(super) fn exemptions(Versions { old, new }: Versions<'_>, notes: &mut Notes) {
    for rule in ALLOWABLE_RULES {
        // No client relies on an outcome being reached within a bound.
        let is_promise = rule != "every_outcome_reached";
        let before = RuleCoverage::new(old, rule);
        let after = RuleCoverage::new(new, rule);
        for (command, outcome) in before.covered.intersection(&after.exempt) {
            notes.add(is_promise, format!("the rule `{rule}` no longer applies to `{command}.{outcome}`"), None);
        }
        for (command, outcome) in before.exempt.intersection(&after.covered) {
            notes.fits(format!("the rule `{rule}` now applies to `{command}.{outcome}`"), None);
        }
    }
}

/// The outcomes to which a built-in rule applies, and the exempt ones, as pairs of names: `(command, outcome)`.
#[derive(Default)]
struct RuleCoverage<'a> {
    covered: BTreeSet<(&'a str, &'a str)>,
    exempt: BTreeSet<(&'a str, &'a str)>,
}

impl<'a> RuleCoverage<'a> {
    fn new(system: &'a System, rule: &str) -> Self {
        let mut coverage = Self::default();
        for (index, command) in system.commands.iter().enumerate() {
            for id in command.outcome_ids() {
                let is_exempt = system.is_exempt(rule, CommandId(index), id);
                let outcomes = if is_exempt { &mut coverage.exempt } else { &mut coverage.covered };
                outcomes.insert((command.name.as_str(), command.outcome(id).wire.as_str()));
            }
        }
        coverage
    }
}
