//! Messages in the exports for other model checkers.

use super::Unexportable;
use crate::ir::{Expr, Inbox, Name, Root, Rule, RuleBody, RuleKind, System};

/// Returns the system with its messages as rows, and with a rule for each command that all of them fit into the bound.
pub(super) fn lowered(system: &System) -> Result<System, Unexportable> {
    if let Some(command) = system.commands.iter().find(|command| !command.reads.is_empty()) {
        return Err(Unexportable::new(format!("command {}", command.name), "`reads` has no counterpart in an export"));
    }
    let mut system = system.clone().with_messages();
    for command in &system.commands {
        let Some(inbox) = &command.inbox else { continue };
        let has_lost = Box::new(Expr::In(Root::Bound(0), Inbox::LOST.into_iter().chain([Inbox::MERGED]).collect()));
        system.rules.push(Rule {
            name: Name { text: format!("a message for {} is beyond the bound", command.name), at: command.name.at },
            docs: String::new(),
            kind: RuleKind::Never,
            within: Vec::new(),
            body: RuleBody::World(Expr::Quantified { all: false, entity: inbox.keys, body: has_lost }),
        });
    }
    Ok(system)
}
