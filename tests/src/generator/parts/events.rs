//! Events from which no command comes. `Changed` has all fields of a lamp, and `Noted` a number.

use crate::generator::Construct;
use crate::generator::draft::Draft;
use crate::generator::outline::{Event, Field, Outline};
use fastrand::Rng;

pub(super) fn add(draft: &mut Draft) {
    let has_several = draft.has(Construct::SeveralEvents);
    if !draft.has(Construct::Events) || draft.has(Construct::Messages) && !has_several {
        return;
    }

    let lamp = draft.outline.entity("Lamp").clone();
    let id = Field::new("id", &lamp.key_type);
    let fields = [id.clone()].into_iter().chain(lamp.fields).collect();
    draft.outline.events.push(Event { name: "Changed".to_owned(), is_outside: false, marks: Vec::new(), fields });

    if has_several {
        let fields = vec![id, Field::new("size", "Int")];
        draft.outline.events.push(Event { name: "Noted".to_owned(), is_outside: false, marks: Vec::new(), fields });

        let grammar = &mut draft.grammar;
        grammar.add("size", &["0", "Int(self.level)", "len(self.items)", "len(self.tags)"]);
        grammar.add("emit", &["emit Noted { size = <size> }"]);
        grammar.add("also_emit", &[", emit Changed", ", emit Changed, emit Noted { size = <size> }"]);
        // The events of these rows come in the order of their keys, which tells keys apart.
        grammar.add("each_emit", &[", emit Changed<distinct>", ", emit Noted { size = Int(z.level) }<distinct>"]);
        if draft.has(Construct::DistinctKeys) {
            draft.grammar.add("distinct", &[""]);
        }
        draft.outcome_mut("Go", "quenched").effects.push("emit Noted { size = <size> }".to_owned());
    }
}

/// Writes `internal` or `unordered` after the names of some events of the service, at least one.
pub(in crate::generator) fn mark_events(outline: &mut Outline, mark: Construct, random: &mut Rng) {
    let word = if mark == Construct::InternalEvents { "internal" } else { "unordered" };
    let mut events: Vec<_> = outline.events.iter_mut().filter(|event| !event.is_outside).collect();
    random.shuffle(&mut events);

    for (index, event) in events.into_iter().enumerate() {
        if index == 0 || random.bool() {
            event.marks.push(word);
        }
    }
}

/// Lets the `Changed` of an `also` say that it carries the old value of the field that this `also` writes.
pub(in crate::generator) fn with_old_value(effect: String) -> String {
    let Some((target, change)) = effect.split_once(" { set { ").or_else(|| effect.split_once(" { clear { ")) else {
        return effect;
    };
    let row = if target.starts_with("also each z") { "z" } else { target.trim_start_matches("also ") };
    let field = change.split(' ').next().expect("a split has a first part");
    effect.replace("emit Changed", &format!("emit Changed {{ {field} = {row}.{field} }}"))
}
