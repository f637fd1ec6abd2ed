//! The commands in which two versions differ.
//!
//! The *slice* of a command is a text that describes what it does to a set of columns, the *cone*. Here the cone has
//! all columns, so equal slices mean equal effects.

use super::slice::{Deadlines, add_slice};
use super::{Cone, Union};
use selvedge_spec::ir::RuleBody;

/// Lists the commands of the union that do something to rows or messages which no command of the other version does.
pub(in crate::migrate) fn changed_commands(union: &Union<'_>) -> Vec<usize> {
    let mut cone = Cone { has_messages: true, ..Cone::new(union) };
    cone.add_everything();
    // A rule over steps also sees the outcomes that change nothing.
    for rule in &union.new.rules {
        if let RuleBody::Step(step) = &rule.body {
            cone.entities_with_step_rule.insert(step.entity);
        }
    }

    let commands = 0..union.system.commands.len();
    let slices: Vec<_> = commands.map(|index| add_slice(&mut cone, index, Deadlines::Described)).collect();
    let (new, old) = slices.split_at(union.new.commands.len());

    let mut changed = Vec::new();
    for (index, slice) in slices.iter().enumerate() {
        let of_other_version = if union.is_old(index) { new } else { old };
        if slice.is_some() && !of_other_version.contains(slice) {
            changed.push(index);
        }
    }
    changed
}
