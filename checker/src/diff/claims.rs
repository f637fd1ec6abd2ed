//! Divides the comparison of two versions into *claims*, and passes each to the function that examines it.
//!
//! A claim says that one part breaks no client, such as "the behaviour of `Pay`". `Paired` is an item that one version
//! or both have under a name. Where a variant has two items, they are the old one and the new one.

use super::notes::{Grounds, Notes};
use super::{
    Concern, VersionComparison, Versions, behaviour, bindings, facts, first_worlds, promises, requests, rules, timers,
    wire,
};
use crate::pairing::{Paired, kept, paired};
use selvedge_spec::ir::{Command, Entity, Payload, Rule, System, View};

/// A part of the declarations of which it has to be shown that it breaks no client.
pub(super) enum DiffClaim<'a> {
    /// The parts that all commands share: the name of the declaration, the keys of a reply, and the supplied values.
    Context,
    /// The input of a command, and the names of its outcomes.
    Messages(Paired<'a, Command>),
    /// An event or an error, with the word for it.
    Payload(&'static str, Paired<'a, Payload>),
    /// The wire format of an entity's rows.
    Rows(Paired<'a, Entity>),
    Behaviour(&'a Command, &'a Command),
    Actor(&'a Command, &'a Command),
    /// A command that a timer or a message sends.
    Unasked(Paired<'a, Command>),
    /// The amount by which the clock of each actor may be wrong.
    Skews,
    Lifecycle(&'a Entity, &'a Entity),
    View(Paired<'a, View>),
    ViewRows(&'a View, &'a View),
    Rule(Paired<'a, Rule>),
    /// An old rule about outside systems.
    OutsideRule(&'a Rule),
    /// The outcomes to which the built-in rules apply.
    Exemptions,
    /// The rows with which the bounds start.
    FirstRows,
}

/// Lists the claims. The pattern names every field of `System`, so that a new one cannot be forgotten.
pub(super) fn list(Versions { old, new }: Versions<'_>) -> Vec<DiffClaim<'_>> {
    let System {
        entities,
        errors,
        events,
        commands,
        views,
        rules,
        // `DiffClaim::Context`, `DiffClaim::FirstRows` and `DiffClaim::Exemptions` compare these, and `timers` the
        // assumptions about time. Other parts of a bound matter only to a rule with `within`.
        name: _,
        bounds: _,
        exemptions: _,
        // Clients meet a type only in a field, and an actor only at a command. They are compared there.
        types: _,
        actors: _,
        // `DiffClaim::Context` compares these.
        supplied: _,
        // Both versions are services alone. `DiffClaim::OutsideRule` compares what the rest promises.
        boundary: _,
        whole: _,
        // It follows from the constants, which are compared where they stand.
        clock_start: _,
        // These are in no message.
        form: _,
        version: _,
        docs: _,
    } = old;

    let mut claims = vec![DiffClaim::Context];
    claims.extend(paired(commands, &new.commands).map(DiffClaim::Messages));
    for (noun, old, new) in [("event", events, &new.events), ("error", errors, &new.errors)] {
        claims.extend(paired(old, new).map(|payload| DiffClaim::Payload(noun, payload)));
    }
    claims.extend(paired(entities, &new.entities).map(DiffClaim::Rows));
    claims.extend(kept(commands, &new.commands).map(|(old, new)| DiffClaim::Behaviour(old, new)));
    claims.extend(kept(commands, &new.commands).map(|(old, new)| DiffClaim::Actor(old, new)));
    claims.extend(paired(commands, &new.commands).filter(runs_unasked_in_some_version).map(DiffClaim::Unasked));
    if old.reads_clock() || new.reads_clock() {
        claims.push(DiffClaim::Skews);
    }
    claims.extend(kept(entities, &new.entities).map(|(old, new)| DiffClaim::Lifecycle(old, new)));
    claims.extend(paired(views, &new.views).map(DiffClaim::View));
    claims.extend(kept(views, &new.views).map(|(old, new)| DiffClaim::ViewRows(old, new)));
    claims.extend(paired(rules, &new.rules).map(DiffClaim::Rule));
    claims.extend(old.outside_rules().map(DiffClaim::OutsideRule));
    claims.extend([DiffClaim::Exemptions, DiffClaim::FirstRows]);
    claims
}

fn runs_unasked_in_some_version(command: &Paired<'_, Command>) -> bool {
    timers::runs_unasked(command.item()) || matches!(command, Paired::Both(_, after) if timers::runs_unasked(after))
}

impl<'a> DiffClaim<'a> {
    pub(super) fn subject(&self) -> String {
        match self {
            Self::Context => "the context".to_owned(),
            Self::Messages(command) => format!("the input and the outcomes of `{}`", command.item().name),
            Self::Payload(noun, payload) => format!("the {noun} `{}`", payload.item().name),
            Self::Rows(entity) => format!("the rows of `{}`", entity.item().name),
            Self::Behaviour(command, _) => format!("the behaviour of `{}`", command.name),
            Self::Actor(command, _) => format!("the actor of `{}`", command.name),
            Self::Unasked(command) if command.item().from.is_some() => {
                format!("the delivery of `{}`", command.item().name)
            }
            Self::Unasked(command) => format!("the timer of `{}`", command.item().name),
            Self::Skews => "the clocks of the actors".to_owned(),
            Self::Lifecycle(entity, _) => format!("the lifecycle of `{}`", entity.name),
            Self::View(view) => format!("the view `{}`", view.item().name),
            Self::ViewRows(view, _) => format!("the rows of the view `{}`", view.name),
            Self::Rule(rule) => format!("the rule `{}`", rule.item().name),
            Self::OutsideRule(rule) => format!("the rule `{}`", rule.name),
            Self::Exemptions => "the built-in rules".to_owned(),
            Self::FirstRows => "the first rows".to_owned(),
        }
    }

    pub(super) fn concern(&self) -> Concern {
        match self {
            Self::Context | Self::Messages(_) | Self::Payload(..) | Self::Rows(_) => Concern::Wire,
            Self::Behaviour(..) => Concern::Behaviour,
            Self::Actor(..)
            | Self::Unasked(_)
            | Self::Skews
            | Self::Lifecycle(..)
            | Self::View(_)
            | Self::ViewRows(..)
            | Self::Rule(_)
            | Self::OutsideRule(_)
            | Self::Exemptions
            | Self::FirstRows => Concern::Promise,
        }
    }

    /// Returns true if the two declarations show each change of this part. Any other part needs a proof.
    fn is_evident_from_declarations(&self) -> bool {
        match self {
            Self::Behaviour(..) | Self::ViewRows(..) => false,
            Self::Context
            | Self::Messages(_)
            | Self::Payload(..)
            | Self::Rows(_)
            | Self::Actor(..)
            | Self::Unasked(_)
            | Self::Skews
            | Self::Lifecycle(..)
            | Self::View(_)
            | Self::Rule(_)
            | Self::OutsideRule(_)
            | Self::Exemptions
            | Self::FirstRows => true,
        }
    }

    pub(super) fn examine(&self, comparison: &mut VersionComparison<'a>) -> Notes {
        let versions = comparison.versions;
        let grounds = if self.is_evident_from_declarations() { Grounds::Declarations } else { Grounds::Missing };
        let mut notes = Notes::new(self.concern(), grounds);

        match self {
            Self::Context => {
                wire::context(versions, &mut notes);
                requests::supplied(versions, &mut notes);
            }
            Self::Messages(command) => wire::messages(versions, command, &mut notes),
            Self::Payload(noun, payload) => wire::payload(versions, noun, payload, &mut notes),
            Self::Rows(entity) => wire::rows(versions, entity, &mut notes),
            Self::Behaviour(old, new) => behaviour::command(comparison, old, new, &mut notes),
            Self::Actor(old, new) => {
                promises::actor(versions, old, new, &mut notes);
                bindings::sources(versions, old, &mut notes);
            }
            Self::Unasked(command) => timers::unasked(versions, command, &mut notes),
            Self::Skews => timers::skews(versions, &mut notes),
            Self::Lifecycle(old, new) => {
                promises::lifecycle(versions, old, new, &mut notes);
                facts::compare(versions, old, new, &mut notes);
                bindings::owners(versions, old, new, &mut notes);
            }
            Self::View(view) => {
                promises::view(view, &mut notes);
                if let Paired::Both(old, new) = view {
                    requests::query(versions, old, new, &mut notes);
                    bindings::routes(versions, old, &mut notes);
                }
            }
            Self::ViewRows(old, new) => behaviour::view_rows(comparison, old, new, &mut notes),
            Self::Rule(rule) => rules::compare(comparison, rule, &mut notes),
            Self::OutsideRule(rule) => promises::outside_rule(versions, rule, &mut notes),
            Self::Exemptions => promises::exemptions(versions, &mut notes),
            Self::FirstRows => first_worlds::first_rows(versions, &mut notes),
        }

        notes
    }
}
