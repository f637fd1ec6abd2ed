//! Formats the effects of outcomes.

use super::Printer;
use crate::ir::Type;
use crate::ir::{
    Change, Effect, Field, Name, Outcome, Path, Payload, RelatedChange, Root, Slot, Step, System, Target, TypeKind,
    ValueExpr,
};

impl Printer<'_> {
    /// Formats the effects of an outcome in short form: `move run`, `set check, variant`, `emit LoomAgentRunning`.
    #[must_use]
    pub fn effects(&self, outcome: &Outcome) -> Vec<String> {
        self.phrases(outcome, false)
    }

    /// Formats the effects of an outcome as declared: `set { check = { exit_code, message }, variant }`.
    #[must_use]
    pub fn effects_in_full(&self, outcome: &Outcome) -> Vec<String> {
        self.phrases(outcome, true)
    }

    fn phrases(&self, outcome: &Outcome, full: bool) -> Vec<String> {
        let mut phrases = self.row_effects(outcome, full);
        if let Effect::Reject { error, payload } = &outcome.effect {
            phrases.push(format!("reject {}", self.filled(&self.system.errors[error.0], payload, outcome, full)));
        }
        for emission in &outcome.emits {
            let event = &self.system.events[emission.event.0];
            phrases.push(format!("emit {}", self.filled(event, &emission.payload, outcome, full)));
        }
        phrases
    }

    /// Formats the effects on rows. The result is empty for a rejection.
    #[must_use]
    pub fn row_effects(&self, outcome: &Outcome, full: bool) -> Vec<String> {
        let Some(entity) = self.entity else { return Vec::new() };
        let own = outcome.changes(entity).take(1).flat_map(|own| self.change(own, full));
        own.chain(outcome.also.iter().map(|also| self.also(also, full))).collect()
    }

    /// `also Version[self.version] { move retire }`
    fn also(&self, also: &RelatedChange, full: bool) -> String {
        let (target, inner) = match &also.target {
            Target::One(lookup) => (self.root(&Root::Other(Box::new(lookup.clone()))), self.clone()),
            Target::Each { entity, condition } => {
                let (row, inner) = self.bind(*entity);
                let name = &self.system.entity(*entity).name;
                (format!("each {row} in {name}: {}", inner.expr(condition)), inner)
            }
        };
        let mut change = inner.change(also.change(), full);
        for emission in &also.emits {
            // Values are found by other names here than in the addressed row's events, so all are written out.
            let event = &self.system.events[emission.event.0];
            let values = event.fields.iter().zip(&emission.payload).map(|(field, value)| inner.named(field, value));
            let word = format!("emit {}", event.name);
            change.push(if full { listed(&word, values, true) } else { word });
        }
        format!("also {target} {{ {} }}", change.join(", "))
    }

    /// Formats the change of one row.
    fn change(&self, change: Change<'_>, full: bool) -> Vec<String> {
        let Change { entity, effect, sets, clears } = change;
        let entity = self.system.entity(entity);
        let mut phrases = match effect {
            Effect::Create(state) if entity.is_only_initial(*state) => vec!["create".to_owned()],
            Effect::Create(state) => vec![format!("create in {}", entity.state(*state).name)],
            Effect::Move(id) => vec![format!("move {}", entity.move_(*id).name)],
            Effect::Keep => vec!["keep".to_owned()],
            Effect::Delete => vec!["delete".to_owned()],
            // The written fields follow.
            Effect::Update | Effect::Reject { .. } => Vec::new(),
        };
        if !sets.is_empty() {
            let sets = sets.iter().map(|assignment| {
                let field = entity.field(assignment.field);
                if full { self.named(field, &assignment.value) } else { field.name.text.clone() }
            });
            phrases.push(listed("set", sets, full));
        }
        if !clears.is_empty() {
            let names = clears.iter().map(|id| entity.field(*id).name.text.clone());
            phrases.push(listed("clear", names, full));
        }
        phrases
    }

    /// Formats an event or error. If `full` is set, the result includes the fields that do not take their value by
    /// name, and those in which the outcome stores another value.
    fn filled(&self, what: &Payload, payload: &[ValueExpr], outcome: &Outcome, full: bool) -> String {
        let own: Vec<_> = self.entity.into_iter().flat_map(|entity| outcome.changes(entity).take(1)).collect();
        let is_implied = |field: &Field, source: &ValueExpr| {
            self.fills_by_name(field, source)
                && stored_value(self.system, &own, &field.name).is_none_or(|it| it == *source)
        };
        let explicit = what.fields.iter().zip(payload).filter(|(field, source)| full && !is_implied(field, source));
        let written: Vec<_> =
            explicit.map(|(field, source)| format!("{} = {}", field.name, self.source(source))).collect();
        if written.is_empty() { what.name.text.clone() } else { format!("{} {{ {} }}", what.name, written.join(", ")) }
    }

    /// Formats a value expression: `input.generation`, `{ exit_code, message }`, `none`.
    #[must_use]
    pub fn source(&self, source: &ValueExpr) -> String {
        match source {
            ValueExpr::Literal(literal) => self.literal(literal),
            ValueExpr::Path(path) => self.path(path),
            ValueExpr::Number(number) => self.expr(number),
            ValueExpr::List(list, edits) => self.edited(list, edits),
            ValueExpr::If(choice) => {
                let [then, otherwise] = choice.branches().map(|branch| self.source(branch));
                let otherwise =
                    if matches!(choice.otherwise, ValueExpr::If(_)) { otherwise } else { format!("{{ {otherwise} }}") };
                format!("if {} {{ {then} }} else {otherwise}", self.expr(choice.condition()))
            }
            ValueExpr::Retained(retained) => self.retained(retained.kept()),
            ValueExpr::Absent => "none".into(),
            ValueExpr::Record(id, values) if self.system.is_composite(&Type::Named(*id)) => {
                let first = if let ValueExpr::Literal(first) = &values[0] { Some(first) } else { None };
                self.composite_value(*id, first, values.iter().map(|value| Some(self.source(value))))
            }
            ValueExpr::Record(id, values) => {
                let TypeKind::Record(fields) = &self.system.type_def(*id).kind else { return "{ }".into() };
                let present = fields.iter().zip(values).filter(|(_, value)| !matches!(value, ValueExpr::Absent));
                let values = present.map(|(field, value)| self.named(field, value));
                format!("{{ {} }}", values.collect::<Vec<_>>().join(", "))
            }
        }
    }

    /// `field` if the value is the input of the same name, otherwise `field = value`.
    fn named(&self, field: &Field, source: &ValueExpr) -> String {
        if self.is_input_named(field, source) {
            field.name.text.clone()
        } else {
            format!("{} = {}", field.name, self.source(source))
        }
    }

    /// Returns true if the value is the input with the field's name.
    fn is_input_named(&self, field: &Field, source: &ValueExpr) -> bool {
        let ValueExpr::Path(Path { root: Root::Input, steps }) = source else { return false };
        let [Step::Input(index)] = steps[..] else { return false };
        let input = self.command.and_then(|command| command.inputs.get(index));
        input.is_some_and(|input| input.name.text == field.name.text)
    }

    /// Returns true if a payload field has the value that it takes by name: the input, else the key, else the stored
    /// field before the change.
    fn fills_by_name(&self, field: &Field, source: &ValueExpr) -> bool {
        if self.is_input_named(field, source) {
            return true;
        }
        let (Some(command), Some(entity)) = (self.command, self.entity) else { return false };
        if command.inputs.iter().any(|input| input.name.text == field.name.text) {
            return false;
        }
        let ValueExpr::Path(Path { root: Root::Row, steps }) = source else { return false };
        let entity = self.system.entity(entity);
        match steps[..] {
            [Step::Slot(Slot::Key)] => entity.key.name.text == field.name.text,
            [Step::Slot(Slot::Field(id))] => {
                entity.field(id).name.text == field.name.text && entity.key.name.text != field.name.text
            }
            _ => false,
        }
    }
}

/// Returns the value that a field gets in the first of some changed rows that has a field of this name.
pub(crate) fn stored_value(system: &System, changes: &[Change<'_>], name: &Name) -> Option<ValueExpr> {
    let has_name = |change: &Change<'_>, id| system.entity(change.entity).field(id).name.text == name.text;
    let change = changes.iter().find(|change| {
        let entity = system.entity(change.entity);
        entity.fields.iter().chain([&entity.key]).any(|field| field.name.text == name.text)
    })?;
    if change.clears.iter().any(|id| has_name(change, *id)) {
        return Some(ValueExpr::Absent);
    }
    change.sets.iter().find(|set| has_name(change, set.field)).map(|set| set.value.clone())
}

/// `set check, variant`, or `set { check, variant }` as declared.
fn listed(word: &str, names: impl Iterator<Item = String>, full: bool) -> String {
    let names = names.collect::<Vec<_>>().join(", ");
    if full { format!("{word} {{ {names} }}") } else { format!("{word} {names}") }
}
