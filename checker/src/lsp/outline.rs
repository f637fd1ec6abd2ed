//! The outline of a document: its items, with the members of entities and the outcomes of commands.

use super::document::Document;
use super::protocol::{DocumentSymbol, Range, SymbolKind};
use selvedge_spec::Analysis;
use selvedge_spec::ir::{Command, Entity, Name, Rule, RuleOrigin, TypeDef, TypeKind};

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

        // `constants` also has the names of each `let`, which do not begin with a capital letter.
        let constants = self.analysis.uses.constants.iter().map(|(name, ..)| name);
        let constants = constants.filter(|name| name.text.starts_with(char::is_uppercase));
        items.extend(constants.map(|name| self.leaf(name, "const", SymbolKind::CONSTANT)));

        // The language adds the built-in types and the enum of an entity's states, so they are not in the text.
        let types = system.types.iter().filter(|def| !def.is_built_in() && def.states_of.is_none());
        items.extend(types.map(|def| self.type_def(def)));

        items.extend(system.entities.iter().map(|entity| self.entity(entity)));
        items.extend(system.commands.iter().map(|command| self.command(command)));
        items.extend(system.supplied.iter().map(|it| self.leaf(&it.field.name, "supplied", SymbolKind::VARIABLE)));
        items.extend(system.events.iter().map(|it| self.leaf(&it.name, "event", SymbolKind::EVENT)));
        items.extend(system.errors.iter().map(|it| self.leaf(&it.name, "error", SymbolKind::STRUCT)));
        items.extend(system.views.iter().map(|it| self.leaf(&it.name, "view", SymbolKind::INTERFACE)));
        items.extend(system.bounds.iter().map(|it| self.leaf(&it.name, "bound", SymbolKind::OBJECT)));
        items.extend(system.rules.iter().filter_map(|rule| self.rule(rule)));
        items
    }

    fn type_def(&self, def: &TypeDef) -> DocumentSymbol {
        match def.kind {
            TypeKind::Newtype(..) => self.leaf(&def.name, "newtype", SymbolKind::TYPE_PARAMETER),
            TypeKind::Enum(_) => self.leaf(&def.name, "enum", SymbolKind::ENUM),
            TypeKind::Record(_) => self.leaf(&def.name, "record", SymbolKind::STRUCT),
            TypeKind::External(_) => self.leaf(&def.name, "external", SymbolKind::TYPE_PARAMETER),
        }
    }

    fn entity(&self, entity: &Entity) -> DocumentSymbol {
        let mut members = vec![self.leaf(&entity.key.name, "key", SymbolKind::KEY)];
        members.extend(entity.fields.iter().map(|it| self.leaf(&it.name, "field", SymbolKind::FIELD)));
        members.extend(entity.states.iter().map(|it| self.leaf(&it.name, "state", SymbolKind::ENUM_MEMBER)));
        members.extend(entity.moves.iter().map(|it| self.leaf(&it.name, "move", SymbolKind::METHOD)));
        self.symbol(&entity.name, "entity", SymbolKind::CLASS, members)
    }

    fn command(&self, command: &Command) -> DocumentSymbol {
        // The first outcome of a timer is not in the text.
        let written = command.outcomes.iter().skip(usize::from(command.due.is_some()));
        let outcomes = written.map(|outcome| self.leaf(&outcome.name, "outcome", SymbolKind::ENUM_MEMBER));
        self.symbol(&command.name, "command", SymbolKind::FUNCTION, outcomes.collect())
    }

    fn rule(&self, rule: &Rule) -> Option<DocumentSymbol> {
        match rule.origin {
            RuleOrigin::Declared | RuleOrigin::Until => {
                Some(self.leaf(&rule.name, rule.kind.keyword(), SymbolKind::BOOLEAN))
            }
            // Its outcome is listed with the command.
            RuleOrigin::Impossible => None,
        }
    }

    fn leaf(&self, name: &Name, keyword: &str, kind: SymbolKind) -> DocumentSymbol {
        self.symbol(name, keyword, kind, Vec::new())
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
