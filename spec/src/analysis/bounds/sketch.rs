//! Bounds that a tool describes by values, and that are resolved like declared ones.

use super::comparisons::Comparisons;
use super::{Totals, bound, refuse_oversize};
use crate::analysis::members::Members;
use crate::analysis::scope::GlobalScope;
use crate::ast::{Attributes, BoundDecl, BoundEntry, DomainDecl};
use crate::diagnostics::Sink;
use crate::ir::{CommandId, EntityId, Literal, Name, System};
use crate::name_map::NameSet;
use crate::print::Printer;
use std::collections::BTreeMap;

/// The entries of a bound. The analysis derives what they leave open, so the default is `bound name {}`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct BoundSketch {
    /// The keys of some entities.
    pub keys: BTreeMap<EntityId, SketchedKeys>,
    /// The values of some inputs, by command and index. `None` is the absent value.
    pub inputs: BTreeMap<(CommandId, usize), Vec<Option<Literal>>>,
    /// The commands that nobody sends. They must not be fair.
    pub without: Vec<CommandId>,
}

/// The keys of an entity in a [`BoundSketch`].
#[derive(Clone, Debug, PartialEq)]
pub enum SketchedKeys {
    /// This many, as in `Seat: 2;`.
    Count(u8),
    /// These, as in `Seat: {7, 9};`.
    Listed(Vec<Literal>),
}

impl BoundSketch {
    /// Describes the bound with the same number of rows for each of some entities.
    pub fn with_rows(entities: impl IntoIterator<Item = EntityId>, rows: u8) -> Self {
        Self {
            keys: entities.into_iter().map(|entity| (entity, SketchedKeys::Count(rows))).collect(),
            ..Self::default()
        }
    }

    /// Returns a system with this bound as its last. Returns `None` if the analysis would refuse such a declared bound,
    /// for example because a type has fewer keys.
    #[must_use]
    pub fn added_to(&self, system: &System, name: &str) -> Option<System> {
        let mut system = system.clone();
        let earliest = self.literals().filter_map(Literal::earliest_instant).min();
        system.clock_start = system.clock_start.min(system.start_before_constants(earliest));

        let sink = Sink::without_lints();
        let scope = GlobalScope::without_names(NameSet::default(), &sink);
        let members = Members::new(&system);
        let comparisons = Comparisons::of(&system);
        let decl = self.declared(&system, name);
        let added = bound(&decl, &scope, &system, &members, &NameSet::default(), &Totals::default(), &comparisons);
        refuse_oversize(&added, &scope);

        system.bounds.push(added);
        if sink.into_diagnostics().is_empty() { Some(system) } else { None }
    }

    /// Writes the entries as a user would declare them.
    #[must_use]
    pub fn text(&self, system: &System) -> String {
        let printer = Printer::new(system);
        let mut entries = Vec::new();
        for (entity, keys) in &self.keys {
            let name = &system.entity(*entity).name;
            entries.push(match keys {
                SketchedKeys::Count(count) => format!("{name}: {count};"),
                SketchedKeys::Listed(keys) => format!("{name}: {{{}}};", printer.domain(keys.iter().map(Some))),
            });
        }

        let values_of = |id, index| Some(printer.domain(self.inputs.get(&(id, index))?.iter().map(Option::as_ref)));
        entries.extend(printer.input_entries(&values_of));
        if !self.without.is_empty() {
            let names: Vec<_> = self.without.iter().map(|id| system.command(*id).name.as_str()).collect();
            entries.push(format!("without {};", names.join(", ")));
        }
        entries.join(" ")
    }

    fn literals(&self) -> impl Iterator<Item = &Literal> {
        let keys = self.keys.values().flat_map(|keys| match keys {
            SketchedKeys::Count(_) => &[][..],
            SketchedKeys::Listed(keys) => keys,
        });
        keys.chain(self.inputs.values().flatten().flatten())
    }

    fn declared(&self, system: &System, name: &str) -> BoundDecl {
        let at = system.name.at;
        let of_entities = self.keys.iter().map(|(entity, keys)| BoundEntry {
            subject: vec![system.entity(*entity).name.clone()],
            domain: match keys {
                SketchedKeys::Count(count) => DomainDecl::Count(at, (*count).into()),
                SketchedKeys::Listed(keys) => DomainDecl::Resolved(at, keys.iter().cloned().map(Some).collect()),
            },
        });
        let of_inputs = self.inputs.iter().map(|((id, index), values)| BoundEntry {
            subject: vec![system.command(*id).name.clone(), system.command(*id).inputs[*index].name.clone()],
            domain: DomainDecl::Resolved(at, values.clone()),
        });

        BoundDecl {
            attributes: Attributes::default(),
            name: Name { text: name.to_owned(), at },
            entries: of_entities.chain(of_inputs).collect(),
            starts: Vec::new(),
            without: self.without.iter().map(|id| system.command(*id).name.clone()).collect(),
            whole: true,
        }
    }
}
