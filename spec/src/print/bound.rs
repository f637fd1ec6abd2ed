//! Formats the entries of a bound.

use super::Printer;
use crate::ir::{CommandId, Literal};
use std::collections::BTreeMap;

impl Printer<'_> {
    /// Formats the values of an entry, without its braces: `none, 1, 2`.
    pub(crate) fn domain<'v>(&self, values: impl Iterator<Item = Option<&'v Literal>>) -> String {
        let texts = values.map(|value| value.map_or_else(|| "none".to_owned(), |value| self.literal(value)));
        texts.collect::<Vec<_>>().join(", ")
    }

    /// Formats an entry for each input to which `domain` gives values. Inputs with the same name share one if they have
    /// the same values.
    pub(crate) fn input_entries(&self, domain: &dyn Fn(CommandId, usize) -> Option<String>) -> Vec<String> {
        let mut by_name: BTreeMap<&str, Vec<_>> = BTreeMap::new();
        for (id, command) in self.system.commands.iter().enumerate() {
            for (index, input) in command.inputs.iter().enumerate().filter(|(index, _)| *index != command.key_input) {
                by_name.entry(input.name.as_str()).or_default().push((&command.name, domain(CommandId(id), index)));
            }
        }

        let mut entries = Vec::new();
        for (name, uses) in by_name {
            match &uses[0].1 {
                Some(values) if uses.iter().all(|it| it.1 == uses[0].1) => {
                    entries.push(format!("{name}: {{{values}}};"));
                }
                _ => {
                    let own = uses.iter().filter_map(|(command, values)| Some((command, values.as_ref()?)));
                    entries.extend(own.map(|(command, values)| format!("{command}.{name}: {{{values}}};")));
                }
            }
        }
        entries
    }
}
