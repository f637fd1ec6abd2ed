//! Draws declarations whose behaviour depends on the order of values and on the number of rows. Some are invalid.

use crate::unbounded::support::expanded;

/// The fields with their types, and the input that has the same type.
const FIELDS: [(&str, &str, &str); 6] =
    [("a", "N", "p"), ("b", "N", "q"), ("o", "N?", "p"), ("s", "String", "t"), ("m", "Bool", "u"), ("f", "ref F", "g")];

const ORDERS: [&str; 6] = ["<", "<=", "==", "!=", ">=", ">"];

struct Draw {
    random: fastrand::Rng,
    fields: Vec<(&'static str, &'static str, &'static str)>,
    constants: [&'static str; 2],
    is_related: bool,
    computes: bool,
    has_events: bool,
    /// Rules that restate guards. Unlike other random rules, they are often true or nearly true.
    plausible: Vec<String>,
}

/// Returns the declaration of a seed: without a bound, and with several.
pub(crate) fn declaration(seed: u64) -> (String, String) {
    let mut random = fastrand::Rng::with_seed(seed);
    let (is_related, computes, has_events) = (random.u8(..3) == 0, random.u8(..8) == 0, random.u8(..4) == 0);
    let constants = [["0", "0"], ["2", "2"], ["0", "1"], ["0", "3"], ["0", "8"]][random.usize(..5)];
    let fields = vec![FIELDS[0], FIELDS[random.usize(1..5 + usize::from(is_related))]];
    let mut draw = Draw { random, fields, constants, is_related, computes, has_events, plausible: Vec::new() };
    let short = draw.system();
    (expanded(&short), expanded(&format!("{short}\n{}", draw.bounds(&short))))
}

impl Draw {
    fn one<'t>(&mut self, of: &[&'t str]) -> &'t str {
        of[self.random.usize(..of.len())]
    }

    fn second(&self) -> &'static str {
        self.fields[1].0
    }

    fn system(&mut self) -> String {
        let fields: String = self.fields.iter().map(|(name, ty, _)| format!("{name}: {ty}; ")).collect();
        let range = self.one(&["", "", " in -2..=9", " in -1000..=1000"]);
        let mut lines = vec![format!("newtype N(Int{range});"), format!("fields {fields}")];
        lines.push("view Rows of E { rows all; order none; fresh read_your_writes; show all; }".to_owned());
        if self.second() == "f" {
            lines.push("entity F { key id: Int; a: N; states initial final T; }".to_owned());
            let again = self.one(&["keep", "delete", "set { a = input.p }"]);
            let added = "added when absent => create, set { a = input.p }";
            lines.push(format!("command Add(id: Int, p: N) on F[id] {{ {added}; again otherwise => {again}; }}"));
        }
        if self.has_events {
            lines.push(format!("event Set {{ id: Int, {} }}", fields.replace(';', ",")));
        }
        lines.extend((0..self.random.u8(2..4)).map(|index| self.command(index == 0)));
        for index in 0..3 {
            lines.push(format!("{} r{index}: {};", self.one(&["always", "always", "never", "reach"]), self.rule()));
        }
        lines.extend(self.plausible.iter().enumerate().map(|(index, rule)| format!("always p{index}: {rule};")));
        lines.join("\n")
    }

    fn command(&mut self, creates: bool) -> String {
        let numbers: &[&str] = if creates { &["input.p"] } else { &["input.p", "self.a"] };
        let mut guards = Vec::new();
        if self.random.u8(..4) > 0 {
            guards.push(self.comparison(numbers));
        }
        if !creates && self.random.bool() {
            guards.push(self.local("self", &["input.p"]));
        }
        if self.is_related && self.random.bool() {
            guards.push(self.related(if creates { "input.g" } else { "self.f" }, numbers));
        }
        for guard in guards.iter().filter(|_| self.random.u8(..3) > 0) {
            self.plausible.push(if creates {
                format!(
                    "all x in E: {}",
                    guard.replace("input.p", "x.a").replace("input.g", "x.f").replace(") < ", ") <= ")
                )
            } else {
                format!(
                    "step of E: before.a == after.a || {}",
                    guard.replace("input.p", "after.a").replace("self.", "before.")
                )
            });
        }
        let guard = if guards.is_empty() { String::new() } else { format!(" when {}", guards.join(" && ")) };
        let rest = format!("{guard} => {}", self.effects(creates, numbers));
        let inputs = ["p: N", "q: N", "t: String", "u: Bool", "g: ref F"];
        let inputs: Vec<_> =
            inputs.into_iter().filter(|input| rest.contains(&format!("input.{}", &input[..1]))).collect();
        format!("{}({}){rest}", if creates { "make" } else { "step" }, inputs.join(", "))
    }

    fn effects(&mut self, creates: bool, numbers: &[&str]) -> String {
        if !creates && self.random.u8(..6) == 0 {
            return "delete".to_owned();
        }
        let (mut sets, mut payload) = (Vec::new(), Vec::new());
        let sure = self.random.usize(..2);
        for (index, (name, _, input)) in self.fields.clone().into_iter().enumerate() {
            let value = match (name, self.random.u8(..8)) {
                _ if !creates && index != sure && self.random.bool() => {
                    payload.push(format!("{name} = self.{name}"));
                    continue;
                }
                ("a" | "b" | "o", 0 | 1) => self.constants[0].to_owned(),
                ("b" | "o", 2..=4) => self.one(numbers).to_owned(),
                ("o", 5) => "none".to_owned(),
                ("a", 2) => format!("max({}, {})", self.one(numbers), self.constants[1]),
                ("a", 3..=5) if self.computes => format!("({} + 1) % 4", self.one(numbers)),
                ("s", 0..=3) => "\"a\"".to_owned(),
                ("m", 0..=5) => (!creates).to_string(),
                _ => format!("input.{input}"),
            };
            sets.push(format!("{name} = {value}"));
        }
        let mut effects = format!("set {{ {} }}", sets.join(", "));
        if self.has_events && (creates || self.random.u8(..5) > 0) {
            effects += &format!(", emit Set {{ {} }}", [sets, payload].concat().join(", "));
        }
        if self.is_related && self.random.u8(..8) == 0 {
            let (rows, change) = (self.local("z", numbers), self.one(&["delete", "set { a = input.p }"]));
            effects += &format!(", also each z in E: z.id != input.id && {rows} {{ {change} }}");
        }
        effects
    }

    /// Compares the first of some numbers with another or with a constant.
    fn comparison(&mut self, numbers: &[&str]) -> String {
        let other = self.one(&[&numbers[1..], &numbers[1..], &self.constants].concat());
        let plus = if self.computes { self.one(&["", " + 1", " * 2"]) } else { "" };
        format!("{}{plus} {} {other}", numbers[0], self.one(&ORDERS))
    }

    /// Draws a condition on a row and on some other numbers.
    fn local(&mut self, row: &str, others: &[&str]) -> String {
        let (first, second) = (format!("{row}.a"), format!("{row}.{}", self.second()));
        let numbers = [&[second.as_str(), &first], others].concat();
        match (self.second(), self.random.bool()) {
            ("b", true) => self.comparison(&numbers),
            ("o", true) => {
                format!("({second} {} {})", self.one(&["is some &&", "is none ||"]), self.comparison(&numbers))
            }
            ("s", true) => format!("{second} {} \"a\"", self.one(&["==", "!="])),
            ("m", true) => format!("{}{second}", self.one(&["", "!"])),
            _ => self.comparison(&numbers[1..]),
        }
    }

    /// Draws a condition on other rows.
    fn related(&mut self, reference: &str, numbers: &[&str]) -> String {
        let (rows, order, limit) = (self.local("y", numbers), self.one(&ORDERS), self.random.u8(1..3));
        let not = self.one(&["", "", "!"]);
        let condition = match self.random.u8(..8) {
            _ if self.second() == "f" && !reference.is_empty() => {
                format!("F[{reference}] is some && F[{reference}].a {order} {}", numbers[0])
            }
            0 | 1 => format!("all y in E: {rows}"),
            2 => format!("some y in E: {rows}"),
            3 | 4 => format!("count(y in E: {rows}) {order} {limit}"),
            5 => format!("sum(y.a for y in E: {rows}) {order} {limit}"),
            6 => format!("unique(y.a for y in E: {rows})"),
            _ => "E[2] is none".to_owned(),
        };
        format!("{not}({condition})")
    }

    fn rule(&mut self) -> String {
        let joint = self.one(&["&&", "||", "||", "implies"]);
        let (quantifier, own) = (self.one(&["all", "all", "some"]), self.local("x", &[]));
        match self.random.u8(..12) {
            0..=3 => format!("{quantifier} x in E: {own} {joint} {}", self.local("x", &[])),
            4 => format!("{quantifier} x in E: {own} {joint} {}", self.related("x.f", &["x.a"])),
            5 => self.related("", &[]),
            6 if self.is_related => format!("step of E: {}", self.related("after.f", &["before.a"])),
            7 => format!("step of E: basis is gone {joint} {}", self.local("basis", &["after.a"])),
            _ => format!("step of E: {} {joint} {}", self.local("before", &[]), self.local("after", &["before.a"])),
        }
    }

    /// Draws a bound with many values and one with many rows. Rules that read `basis` get a third, with a command in
    /// flight.
    fn bounds(&mut self, system: &str) -> String {
        // Each gap between the constants has several values, as far as it has room for them.
        let mut values = ["-2", "-1", "0", "1", "2", "3", "4", "5", "6", "7", "8", "9"];
        let system = system.replace("q: N", "p: N");
        let bound = |name: &str, rows: &str, referenced: usize, values: &[&str]| {
            let entries = [
                ("p: N", format!("N: {{{}}};", values.join(", "))),
                ("t: String", "t: {\"a\", \"x\"};".to_owned()),
                ("entity F", format!("F: {referenced};")),
            ];
            let entries: String = entries.into_iter().filter(|it| system.contains(it.0)).map(|it| it.1).collect();
            format!("bound {name} {{ E: {rows}; {entries} }}\n")
        };
        let mut bounds = bound("many_values", "1", 1, &values);
        self.random.shuffle(&mut values);
        bounds += &bound("many_rows", if self.second() == "f" { "3" } else { "4" }, 2, &values[..2]);
        if system.contains("basis") {
            bounds += &bound("in_flight", "1; E.late: 1", 1, &values[..3]);
        }
        bounds
    }
}
