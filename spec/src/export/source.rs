//! Prepares a system for other model checkers, which have neither messages nor clocks.

use super::Unexportable;
use crate::ir::{Expr, Inbox, Name, Root, Rule, RuleBody, RuleKind, RuleOrigin, System};
use crate::without_clocks::{NeedsClocks, WithoutClocks};
use std::collections::BTreeSet;

/// The system from which a machine is built.
pub(super) struct Source {
    pub(super) system: System,
    /// True if the declaration has time.
    pub(super) had_clocks: bool,
    /// The indices of the rules that read time.
    pub(super) timed_rules: BTreeSet<usize>,
}

impl Source {
    pub(super) fn new(declared: &System) -> Result<Self, Unexportable> {
        let system = with_messages(declared)?;
        if !system.uses_time() {
            return Ok(Self { system, had_clocks: false, timed_rules: BTreeSet::new() });
        }

        let untimed = WithoutClocks::new(&system).map_err(|NeedsClocks { place, reason }| {
            Unexportable::new(place, format!("{reason}, and an export has no clocks: use `selvedge check`"))
        })?;
        Ok(Self { system: untimed.system, had_clocks: true, timed_rules: untimed.timed_rules })
    }
}

/// Returns the system with its messages as rows, and with a rule for each command that all of them fit into the bound.
fn with_messages(system: &System) -> Result<System, Unexportable> {
    if let Some(command) = system.commands.iter().find(|command| !command.reads.is_empty()) {
        return Err(Unexportable::new(format!("command {}", command.name), "`reads` has no counterpart in an export"));
    }
    let mut system = System::clone(&system.clone().with_messages());
    for command in &system.commands {
        let Some(inbox) = &command.inbox else { continue };
        let has_lost = Box::new(Expr::In(Root::Bound(0), Inbox::LOST.into_iter().chain([Inbox::MERGED]).collect()));
        system.rules.push(Rule {
            name: Name { text: format!("a message for {} is beyond the bound", command.name), at: command.name.at },
            docs: String::new(),
            origin: RuleOrigin::Declared,
            kind: RuleKind::Never,
            within: Vec::new(),
            body: RuleBody::World(Expr::Quantified { all: false, entity: inbox.keys, body: has_lost }),
        });
    }
    Ok(system)
}
