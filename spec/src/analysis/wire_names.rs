//! Spelling of names on the wire.

use super::scope::GlobalScope;
use crate::ast::WireSetting;
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Field, Name, SpanId};
use crate::name_map::NameMap;
use crate::spelling::{camel, kebab, nearest, pascal, snake};

/// A spelling style.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum WireStyle {
    #[default]
    AsWritten,
    Camel,
    Kebab,
    Pascal,
    Snake,
}

const STYLES: [(&str, WireStyle); 5] = [
    ("as_written", WireStyle::AsWritten),
    ("camelCase", WireStyle::Camel),
    ("kebab-case", WireStyle::Kebab),
    ("PascalCase", WireStyle::Pascal),
    ("snake_case", WireStyle::Snake),
];

impl WireStyle {
    pub(super) fn spell(self, name: &str) -> String {
        match self {
            Self::AsWritten => name.to_owned(),
            Self::Camel => camel(name),
            Self::Kebab => kebab(name),
            Self::Pascal => pascal(name),
            Self::Snake => snake(name),
        }
    }
}

/// The style of each kind of name. The default is the declared spelling.
#[derive(Debug, Default)]
pub(super) struct WireStyles {
    pub(super) record_fields: WireStyle,
    pub(super) entity_fields: WireStyle,
    pub(super) command_inputs: WireStyle,
    pub(super) event_fields: WireStyle,
    pub(super) error_fields: WireStyle,
    pub(super) view_fields: WireStyle,
    pub(super) outcomes: WireStyle,
    pub(super) moves: WireStyle,
    pub(super) states: WireStyle,
}

const SUBJECTS: [&str; 9] = [
    "record fields",
    "entity fields",
    "command inputs",
    "event fields",
    "error fields",
    "view fields",
    "outcomes",
    "moves",
    "states",
];

impl WireStyles {
    pub(super) fn read(settings: &[WireSetting], scope: &GlobalScope<'_>) -> Self {
        let subjects: Vec<Name> = settings.iter().map(subject).collect();
        scope.check_distinct("setting", &mut subjects.iter());
        let mut styles = Self::default();
        for (setting, subject) in settings.iter().zip(&subjects) {
            let style = STYLES.iter().find(|(name, _)| *name == setting.style.text).map(|(_, style)| *style);
            let Some(style) = style else {
                scope.report_unknown("spelling", &setting.style, &mut STYLES.iter().map(|(name, _)| *name));
                continue;
            };
            match styles.slot(&subject.text) {
                Some(slot) => *slot = style,
                None => unknown_subject(&setting.subject, subject, scope),
            }
        }
        styles
    }

    fn slot(&mut self, subject: &str) -> Option<&mut WireStyle> {
        Some(match subject {
            "record fields" => &mut self.record_fields,
            "entity fields" => &mut self.entity_fields,
            "command inputs" => &mut self.command_inputs,
            "event fields" => &mut self.event_fields,
            "error fields" => &mut self.error_fields,
            "view fields" => &mut self.view_fields,
            "outcomes" => &mut self.outcomes,
            "moves" => &mut self.moves,
            "states" => &mut self.states,
            _ => return None,
        })
    }
}

/// Joins the words of a setting's subject.
fn subject(setting: &WireSetting) -> Name {
    let text = setting.subject.iter().map(Name::as_str).collect::<Vec<_>>().join(" ");
    Name { text, at: setting.subject.first().map_or(SpanId::default(), |word| word.at) }
}

/// Reports an unknown subject at the first word that differs from the most similar valid one.
fn unknown_subject(words: &[Name], subject: &Name, scope: &GlobalScope<'_>) {
    let near = nearest(&subject.text, SUBJECTS);
    let meant = near.unwrap_or_default().split(' ').map(Some).chain(std::iter::repeat(None));
    let wrong = words.iter().zip(meant).find(|(word, meant)| *meant != Some(word.as_str()));
    let at = wrong.map_or(subject.at, |(word, _)| word.at);
    let help = match near {
        Some(near) => format!("did you mean `{near}`?"),
        None => format!("the settings are {}", SUBJECTS.map(|subject| format!("`{subject}`")).join(", ")),
    };
    let message = format!("the wire block has no setting `{subject}`");
    scope.report(Diagnostic::new(Code::UnknownName, at, message).help(help));
}

/// Reports fields of one object with equal wire names.
pub(super) fn check_distinct_fields<'f>(fields: impl Iterator<Item = &'f Field>, scope: &GlobalScope<'_>) {
    check_distinct_wire_names(fields.map(|field| (&field.name, field.wire.as_str())), "fields", scope);
}

/// Reports equal wire names.
pub(super) fn check_distinct_wire_names<'f>(
    names: impl Iterator<Item = (&'f Name, &'f str)>,
    what: &str,
    scope: &GlobalScope<'_>,
) {
    let mut seen: NameMap<&Name> = NameMap::default();
    for (name, wire) in names {
        match seen.get(wire) {
            Some(first) if first.text != name.text => {
                let message = format!("the {what} `{first}` and `{name}` are both `{wire}` on the wire");
                let problem = Diagnostic::new(Code::WireCollision, name.at, message);
                scope.report(problem.related(first.at, "the first one"));
            }
            Some(_) => {}
            None => {
                seen.insert(wire, name);
            }
        }
    }
}
