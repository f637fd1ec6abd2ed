//! Declarations with a large number of items of one kind.

use selvedge_spec::Code;
use std::fmt::Write;

/// A declaration with a variable number of items of one kind.
pub(crate) struct Form {
    /// The kind of the items.
    pub(crate) name: &'static str,
    /// The expected error, if there is one.
    pub(crate) refused: Option<Code>,
    /// The largest number to try.
    pub(crate) most: usize,
    make: fn(&mut Parts, usize),
}

/// The places for items in the declaration of a door. Without additional items, the declaration is valid.
#[derive(Default)]
struct Parts {
    items: String,
    fields: String,
    states: String,
    moves: String,
    inputs: String,
    outcomes: String,
    sets: String,
    guard: String,
    bound: String,
}

impl Form {
    /// A kind of items without a limit.
    const fn of(name: &'static str, make: fn(&mut Parts, usize)) -> Self {
        Self { name, refused: None, most: usize::MAX, make }
    }

    const fn refused(self, code: Code) -> Self {
        Self { refused: Some(code), ..self }
    }

    const fn at_most(self, most: usize) -> Self {
        Self { most, ..self }
    }

    /// The declaration with this number of items.
    pub(crate) fn text(&self, count: usize) -> String {
        let mut parts = Parts { guard: "absent".to_owned(), ..Parts::default() };
        for number in 0..count {
            (self.make)(&mut parts, number);
        }
        let Parts { items, fields, states, moves, inputs, outcomes, sets, guard, bound } = parts;
        let set = if sets.is_empty() { String::new() } else { format!(", set {{ {sets} }}") };
        format!(
            "context example {{
            {items}
            entity Door {{ key number: Int; {fields} states initial final Shut{states}; {moves} }}
            command Hang(number: Int, {inputs}) on Door[number] {{
                hung when {guard} => create{set};
                {outcomes}
                stays otherwise => keep;
            }}
            bound small {{ Door: 1; {bound} }}
            }}"
        )
    }
}

/// Appends a text to a part.
macro_rules! put {
    ($part:expr, $($text:tt)*) => { write!($part, $($text)*).expect("texts can be written") };
}

/// All kinds of items.
pub(crate) const FORMS: &[Form] = &[
    Form::of("commands", |parts, n| {
        put!(
            parts.items,
            "command C{n}(number: Int) on Door[number] {{ a when absent => create; b otherwise => keep; }}\n"
        );
    }),
    Form::of("entities", |parts, n| {
        put!(
            parts.items,
            "entity E{n} {{ key number: Int; states initial final S; }} command C{n}(number: Int) on E{n}[number] {{ a when absent => create; b otherwise => keep; }}\n"
        );
        put!(parts.bound, "E{n}: 1;\n");
    }),
    Form::of("fields", |parts, n| {
        put!(parts.fields, "f{n}: Int;\n");
        put!(parts.inputs, "f{n}: Int,\n");
        put!(parts.sets, "f{n},\n");
        put!(parts.bound, "f{n}: {{1}};\n");
    }),
    Form::of("states, each with a move to it", |parts, n| {
        let before = n.checked_sub(1).map_or("Shut".to_owned(), |before| format!("S{before}"));
        put!(parts.states, ",\nfinal S{n}");
        put!(parts.moves, "move m{n}: {before} -> S{n};\n");
        put!(parts.outcomes, "o{n} when in {{{before}}} => move m{n};\n");
    }),
    // With too many cases, the analysis does not decide which outcome answers, and reports that.
    Form::of("outcomes", |parts, n| {
        put!(parts.outcomes, "o{n} when present && input.to == {n} => keep;\n");
        if n == 0 {
            put!(parts.inputs, "to: Int");
            put!(parts.bound, "to: {{0}};");
        }
    })
    .at_most(4_000),
    Form::of("variants", |parts, n| {
        let (before, behind) = if n == 0 { ("enum Many { ", "}") } else { ("", "}") };
        parts.items.truncate(parts.items.len().saturating_sub(1));
        put!(parts.items, "{before}V{n},\n{behind}");
    })
    .refused(Code::UnusedType),
    Form::of("records", |parts, n| put!(parts.items, "record R{n} {{ a: Int }}\n")).refused(Code::UnusedType),
    // The number exceeds the limit for nesting.
    Form::of("records, each with the one before in it", |parts, n| {
        let inner = n.checked_sub(1).map_or("Int".to_owned(), |before| format!("R{before}?"));
        put!(parts.items, "record R{n} {{ a: {inner} }}\n");
    })
    .refused(Code::NestingTooDeep),
    Form::of("newtypes", |parts, n| put!(parts.items, "newtype N{n}(Int);\n")).refused(Code::UnusedType),
    Form::of("events", |parts, n| put!(parts.items, "event E{n} {{ number: Int }}\n")).refused(Code::EventNeverEmitted),
    Form::of("errors", |parts, n| put!(parts.items, "error E{n} {{ number: Int }}\n"))
        .refused(Code::ErrorNeverReported),
    Form::of("views", |parts, n| {
        put!(parts.items, "view V{n} of Door {{ rows all; fresh read_your_writes; show all; }}\n");
    }),
    Form::of("rules", |parts, n| put!(parts.items, "always r{n}: all d in Door: d in {{Shut}};\n")),
    Form::of("bounds", |parts, n| put!(parts.items, "bound b{n} {{ Door: 1; }}\n")),
    Form::of("actors", |parts, n| put!(parts.items, "actor a{n};\n")).refused(Code::UnusedActor),
    Form::of("documentation", |parts, n| put!(parts.items, "/// line {n}\n")),
    Form::of("values of a bound", |parts, n| {
        if n == 0 {
            put!(parts.inputs, "f: Int?");
            put!(parts.fields, "f: Int?;");
            put!(parts.sets, "f");
            put!(parts.bound, "f: {{none}};");
        }
        parts.bound.truncate(parts.bound.len() - 2);
        put!(parts.bound, ", {n}}};");
    }),
    Form::of("names that are unknown", |parts, n| put!(parts.items, "always r{n}: all d in Dor: d in {{Shut}};\n"))
        .refused(Code::UnknownName),
    Form::of("names that are taken", |parts, _| put!(parts.items, "bound small {{ Door: 1; }}\n"))
        .refused(Code::DuplicateName),
];
