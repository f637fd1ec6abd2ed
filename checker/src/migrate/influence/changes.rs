//! The commands in which two versions differ.

use super::{Cone, Union};
use selvedge_spec::ir::RuleBody;

/// Lists the commands of the union that do something to rows or messages which no command of the other version does.
pub(in crate::migrate) fn changed_commands(union: &Union<'_>) -> Vec<usize> {
    let mut cone = Cone { has_messages: true, ..Cone::new(union) };
    cone.add_everything();
    // A rule over steps also sees the outcomes that change nothing.
    for rule in &union.new.rules {
        if let RuleBody::Step(step) = &rule.body {
            cone.watched.insert(step.entity);
        }
    }

    let commands = &union.system.commands;
    let texts: Vec<_> = commands.iter().enumerate().map(|(index, command)| cone.slice(index, command)).collect();
    let (new, old) = texts.split_at(union.new.commands.len());
    let is_changed = |index: &usize| {
        let others = if union.is_old(*index) { new } else { old };
        texts[*index].is_some() && !others.contains(&texts[*index])
    };
    (0..commands.len()).filter(is_changed).collect()
}
