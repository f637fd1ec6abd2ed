//! Draws declarations with queries, and compares the parts into which the analysis splits them with their conditions.

use super::linked::Grammar;
use super::{count, sound};
use crate::random::draw::Draw;
use selvedge_spec::interpret::{Input, Scope, Value, World, apply, commands, query_rows, step};
use selvedge_spec::ir::{Selector, Step};

const DECLARATION: &str = "context random.drawn {
    newtype Site(Int);
    <supplied>
    record LampId { site: Site, number: Int }
    enum Hue { Red, Blue }
    entity Lamp {
        key id: LampId; level: Int; hue: Hue; lit: Bool; label: String?; next: ref Lamp?;
        states initial S0, final S1; move on: S0 -> S1;
    }
    entity Room { key site: Site; states initial final S0; }
    command Make(id: LampId, level: Int, hue: Hue, lit: Bool, label: String?, next: ref Lamp?) on Lamp[id] {
        made when absent => create, set { level, hue, lit, label, next };
        lit when in S0 && input.lit => move on;
        kept when in S0 => keep;
        gone otherwise => delete;
    }
    command Build(site: Site) on Room[site] { built when absent => create; kept otherwise => keep; }
    view Lamps(level: Int<optional>, <parameter> && <level> && <filter>; order by level<way><order>; fresh read_your_writes; }
    view Rooms of Room { order by site<way>; fresh eventual; }
    bound drawn {
        Lamp: {LampId { site = 1, number = 1 }, LampId { site = 1, number = 2 }, LampId { site = 2, number = 1 }};
        Room: {1, 2}; level: {-1, 0}; label: {none, \"a\", \"B\"};
    }
}";

const GRAMMAR: Grammar = &[
    ("supplied", &["", "supplied site: Site isolates;", "supplied site: Site isolates; supplied lit: Bool;"]),
    ("optional", &["", "?"]),
    ("op", &["==", "<", "<=", ">", ">="]),
    ("compared", &["self.level <op> input.level", "input.level <op> self.level"]),
    (
        "level",
        &[
            "<compared>",
            "(input.level is none || <compared>)",
            "(input.level is some implies <compared> && <compared>)",
        ],
    ),
    (
        "parameter",
        &[
            "lit: Bool) of Lamp { rows when self.lit == input.lit",
            "hue: Hue?) of Lamp { rows when (input.hue is none || input.hue == self.hue)",
            "label: String) of Lamp { rows when self.label == input.label",
            "label: String?) of Lamp { rows when (input.label is none || self.label == input.label)",
            "next: ref Lamp?) of Lamp { rows when (input.next is none || self.next == input.next)",
            "id: LampId) of Lamp { rows when self.id == input.id",
            "id: LampId) of Lamp { rows when self.id.number == input.id.number",
        ],
    ),
    (
        "filter",
        &["true", "in S0", "!(in S1 || self.lit)", "self.label is some", "(self.level < 0 || self.hue == Blue)"],
    ),
    ("way", &["", " desc"]),
    ("order", &["", ", <column><way>", ", <column><way>, <column><way>"]),
    ("column", &["state", "hue", "lit", "label", "id.number", "id", "level"]),
];

impl Draw {
    /// Draws a declaration from the grammar.
    pub(crate) fn queried(&mut self) -> String {
        self.expand(GRAMMAR, DECLARATION)
    }
}

#[test]
fn filter_and_selectors_select_what_the_condition_does() {
    let (mut selected, mut left_out) = (0, 0);
    for (text, declaration) in (0..20 * count() as u64).filter_map(|number| sound(number, Draw::queried)).take(count())
    {
        let system = &*declaration.system;
        let (view, mut world, mut random) = (&system.views[0], World::empty(system), fastrand::Rng::with_seed(1));
        let query = view.query.as_ref().expect("it has parameters");
        let all: Vec<_> = commands(system, &system.bounds[0]).filter(|(id, _)| id.0 == 0).collect();
        for _ in 0..60 {
            let (id, input) = &all[random.usize(..all.len())];
            let result = step(system, &world, *id, input).expect("an outcome answers");
            apply(&mut world, &result);
            // Each parameter has the name of an input, except the tenant.
            let (inputs, other) = (&system.command(*id).inputs, &all[random.usize(..all.len())].1);
            let parameters = query.parameters.iter().map(|it| {
                let index = inputs.iter().position(|input| input.name.text == it.name.text);
                let value =
                    index.map_or(Some(Value::Int(1)), |index| [input, other][random.usize(..2)].0[index].clone());
                if it.optional { value.filter(|_| random.bool()) } else { value.or(Some(Value::text("a"))) }
            });
            let parameters = Input(parameters.collect());
            let passes = world.rows(view.entity).filter(|row| {
                let scope = Scope::row(system, &world, view.entity, row);
                view.filter.as_ref().is_none_or(|filter| scope.holds(filter).expect("it reads no absent value"))
                    && query.selectors.iter().all(|selector| selects(selector, &scope, &parameters))
            });
            let keys: Vec<_> = passes.map(|row| Some(row.key.clone())).collect();
            let rows = query_rows(system, view, &world, &parameters).expect("it reads no absent value");
            let mut expected: Vec<_> = rows.into_iter().map(|mut row| row.swap_remove(0)).collect();
            expected.sort();
            assert_eq!(keys, expected, "{parameters:?} in\n{text}");
            selected += keys.len();
            left_out += world.rows(view.entity).len() - keys.len();
        }
    }
    assert!(selected > 5 * count() && left_out > 5 * count(), "{selected} {left_out}");
}

fn selects(selector: &Selector, scope: &Scope<'_>, parameters: &Input) -> bool {
    let parameter = selector.parameter.steps.iter().try_fold(&Value::Bool(false), |value, step| match (step, value) {
        (Step::Input(index), _) => parameters.0[*index].as_ref(),
        (Step::Field(index), Value::Record(fields)) => fields[*index].as_ref(),
        _ => panic!("{step:?} is no step of a parameter"),
    });
    let column = scope.find(&selector.column).ok().flatten();
    parameter.is_none_or(|parameter| column.is_some_and(|column| selector.comparison.holds((*column).cmp(parameter))))
}
