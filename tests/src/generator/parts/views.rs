//! Views of lamps, and queries with parameters and an order.

use crate::generator::Construct;
use crate::generator::draft::Draft;
use crate::generator::grammar::Place;
use crate::generator::outline::Field;

/// The fields by which a query can select and sort.
const SIMPLE_FIELDS: [&str; 6] = ["spare", "lit", "hue", "label", "next", "home"];

pub(super) fn add(draft: &mut Draft) {
    if !draft.has(Construct::Views) {
        return;
    }

    let fields = &draft.outline.entity("Lamp").fields;
    let mut place = Place { fields: fields.iter().map(|field| field.name.clone()).collect(), ..Place::default() };
    let is_query = draft.has(Construct::Queries);
    if is_query || draft.has(Construct::Tenants) {
        // An index cannot answer these.
        place = place.banning(&["now", "<related>", "<others>", ".items", ".tags", ".pairs", "self.until"]);
    }
    draft.grammar.add("filter", &["in <states>", "<row:self>", "!(in S1 || <row:self>)", "(in S0 <joint> <others>)"]);
    draft.grammar.add("fresh", &["read_your_writes", "read_your_writes", "eventual"]);

    let view = if is_query {
        query(draft)
    } else {
        let rows = draft.one_of(&["all", "when <filter>", "when <filter>"]);
        format!("view Lamps of Lamp {{ rows {rows}; order none; fresh <fresh>; show all; }}")
    };
    let view = draft.expand_at(&view, &Place { inputs: vec!["level".to_owned()], ..place });
    draft.outline.views.push(view);
}

fn query(draft: &mut Draft) -> String {
    let lamp = draft.outline.entity("Lamp").clone();
    let simple = lamp.fields.iter().filter(|field| SIMPLE_FIELDS.contains(&field.name.as_str()));
    let mut columns: Vec<Field> = simple.cloned().chain([Field::new("id", &lamp.key_type)]).collect();
    draft.random.shuffle(&mut columns);

    draft.grammar.add(
        "compared",
        &["self.level <order> input.level", "input.level <order> self.level", "self.level == input.level"],
    );
    let (level, condition) = draft.one_of(&[
        ("level: <level_type>", "<compared>"),
        ("level: <level_type>?", "(input.level is none || <compared>)"),
        ("level: <level_type>?", "(input.level is some implies <compared> && <compared>)"),
    ]);
    let mut parameters = level.to_owned();
    let mut conditions = condition.to_owned();

    let Field { name, ty } = &columns[0];
    let ty = ty.trim_end_matches('?');
    match draft.random.u8(..3) {
        0 => {
            parameters += &format!(", {name}: {ty}");
            conditions += &format!(" && self.{name} == input.{name}");
        }
        1 => {
            parameters += &format!(", {name}: {ty}?");
            conditions += &format!(" && (input.{name} is none || input.{name} == self.{name})");
        }
        _ => {}
    }
    if draft.one_in(2) {
        conditions += " && <filter>";
    }

    columns.push(Field::new("state", ""));
    columns.retain(|column| !column.ty.ends_with('?'));
    draft.random.shuffle(&mut columns);
    columns.truncate(draft.random.usize(..3));
    let order: String = columns.iter().map(|column| format!(", {}<way>", column.name)).collect();

    draft.grammar.add("way", &["", " desc"]);
    format!(
        "view Lamps({parameters}) of Lamp {{ rows when {conditions}; order by level<way>{order}; fresh <fresh>; show all; }}"
    )
}
