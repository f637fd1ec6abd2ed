//! The outline of a document: its items, with the members of entities and the outcomes of commands.

use super::document::Document;
use super::protocol::{DocumentSymbol, Range, SymbolKind};
use selvedge_spec::Analysis;
use selvedge_spec::internal::RuleOrigin;
use selvedge_spec::ir::{Name, TypeKind};

/// The items of all declarations, in the order of the text.
pub(super) fn outline(document: &Document) -> Vec<DocumentSymbol> {
    let mut items: Vec<_> =
        document.analyses().flat_map(|analysis| OutlineBuilder { document, analysis }.items()).collect();
    items.sort_by_key(|item| item.range.start);
    items
}

struct OutlineBuilder<'a> {
    document: &'a Document,
    analysis: &'a Analysis,
}

impl OutlineBuilder<'_> {
    fn items(&self) -> Vec<DocumentSymbol> {
        let Some(system) = &self.analysis.system else { return Vec::new() };
        let mut items = Vec::new();
        let mut add = |name, keyword, kind, members| items.push(self.symbol(name, keyword, kind, members));

        // `constants` also has the names of each `let`, which do not begin with a capital letter.
        for (name, ..) in self.analysis.uses.constants.iter().filter(|it| it.0.text.starts_with(char::is_uppercase)) {
            add(name, "const", SymbolKind::CONSTANT, Vec::new());
        }
        // The language adds the built-in types and the enum of an entity's states, so they are not in the text.
        for def in system.types.iter().filter(|def| !def.is_built_in() && def.states_of.is_none()) {
            let (keyword, kind) = match def.kind {
                TypeKind::Newtype(..) => ("newtype", SymbolKind::TYPE_PARAMETER),
                TypeKind::Enum(_) => ("enum", SymbolKind::ENUM),
                TypeKind::Record(_) => ("record", SymbolKind::STRUCT),
                TypeKind::External(_) => ("external", SymbolKind::TYPE_PARAMETER),
            };
            add(&def.name, keyword, kind, Vec::new());
        }
        for entity in &system.entities {
            let member = |name, keyword, kind| self.symbol(name, keyword, kind, Vec::new());
            let mut members = vec![member(&entity.key.name, "key", SymbolKind::KEY)];
            members.extend(entity.fields.iter().map(|it| member(&it.name, "field", SymbolKind::FIELD)));
            members.extend(entity.states.iter().map(|it| member(&it.name, "state", SymbolKind::ENUM_MEMBER)));
            members.extend(entity.moves.iter().map(|it| member(&it.name, "move", SymbolKind::METHOD)));
            add(&entity.name, "entity", SymbolKind::CLASS, members);
        }
        for command in &system.commands {
            // The first outcome of a timer is not in the text.
            let outcomes = command.outcomes.iter().skip(usize::from(command.due.is_some()));
            let outcomes = outcomes.map(|it| self.symbol(&it.name, "outcome", SymbolKind::ENUM_MEMBER, Vec::new()));
            add(&command.name, "command", SymbolKind::FUNCTION, outcomes.collect());
        }

        system.supplied.iter().for_each(|it| add(&it.field.name, "supplied", SymbolKind::VARIABLE, Vec::new()));
        system.events.iter().for_each(|it| add(&it.name, "event", SymbolKind::EVENT, Vec::new()));
        system.errors.iter().for_each(|it| add(&it.name, "error", SymbolKind::STRUCT, Vec::new()));
        system.views.iter().for_each(|it| add(&it.name, "view", SymbolKind::INTERFACE, Vec::new()));
        system.bounds.iter().for_each(|it| add(&it.name, "bound", SymbolKind::OBJECT, Vec::new()));
        for rule in &system.rules {
            match RuleOrigin::of(rule) {
                RuleOrigin::Declared | RuleOrigin::Until(_) => {
                    add(&rule.name, rule.kind.keyword(), SymbolKind::BOOLEAN, Vec::new());
                }
                // Its outcome is listed with the command.
                RuleOrigin::Impossible => {}
            }
        }
        items
    }

    /// A symbol that reaches from its name to that of its last member.
    fn symbol(&self, name: &Name, keyword: &str, kind: SymbolKind, mut members: Vec<DocumentSymbol>) -> DocumentSymbol {
        let name_range = self.document.range(self.analysis, name.at);
        members.sort_by_key(|member| member.range.start);
        let end = members.last().map_or(name_range.end, |last| last.range.end.max(name_range.end));

        DocumentSymbol {
            name: name.text.clone(),
            detail: keyword.to_owned(),
            kind,
            range: Range { start: name_range.start, end },
            selection_range: name_range,
            children: members,
        }
    }
}
