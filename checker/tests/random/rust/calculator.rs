//! A machine whose transitions each store one random expression, with inputs for them and the results of the interpreter.

use super::expressions::{ExpressionWriter, Integer};
use fastrand::Rng;
use selvedge_spec::interpret::{self, Input, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, System};
use serde_json::json;

/// The number of expressions that are drawn for one machine.
pub(super) const EXPRESSIONS: usize = 20;

/// The number of inputs for each.
const CASES: usize = 16;

/// The names of the inputs.
pub(super) const INPUTS: [&str; 8] = ["a", "b", "c", "p", "o", "ring", "list", "kind"];

pub(super) struct Calculator {
    pub(super) main: Integer,
    other: Integer,
    /// The expressions that the analysis accepts. The transition `e0` stores the first.
    pub(super) accepted: Vec<Expression>,
    /// The messages for the others.
    pub(super) refusals: Vec<String>,
    pub(super) cases: Vec<Case>,
}

pub(super) struct Expression {
    pub(super) text: String,
    /// The index of the field that receives it.
    field: usize,
}

/// A value for each input.
pub(super) struct Case {
    /// In the syntax of Rust.
    pub(super) written: [String; 8],
    wire: serde_json::Value,
}

impl Calculator {
    /// Draws one with two of these types.
    pub(super) fn draw(seed: u64, types: &[Integer]) -> Self {
        let mut random = Rng::with_seed(seed);
        let [main, other] = [(); 2].map(|()| types[random.usize(..types.len())]);
        let cases = (0..CASES).map(|_| Case::draw(main, other, &mut random)).collect();
        let mut calculator = Self { main, other, accepted: Vec::new(), refusals: Vec::new(), cases };
        let mut writer = ExpressionWriter::new(random.u64(..), main, other);
        for index in 0..EXPRESSIONS {
            let field = [0, 0, 1, 2][index % 4];
            let expression = Expression { text: writer.expression([Some(main), Some(other), None][field]), field };
            match analysed(&calculator.declaration_of(std::slice::from_ref(&expression), "")) {
                Ok(_) => calculator.accepted.push(expression),
                Err(message) => {
                    calculator.refusals.push(format!("{message}\t{}, {}: {}", main.name, other.name, expression.text));
                }
            }
        }
        calculator
    }

    /// The items that the declaration and plain Rust both have.
    pub(super) fn functions(&self) -> String {
        let main = self.main.name;
        format!("const TABLE: [{main}; 4] = [3, 0, 100, 3];
            fn small(n: {main}) -> Option<{main}> {{ match n {{ 0..=9 => Some(n + 1), _ => None }} }}
            fn mix(m: {main}, n: {main}) -> {main} {{ let low = m & 15; if n < 0x40 {{ low ^ n }} else {{ low + 1 }} }}")
    }

    pub(super) fn parameters(&self) -> String {
        let [main, other] = [self.main.name, self.other.name];
        format!(
            "a: {main}, b: {main}, c: {other}, p: bool, o: Option<{main}>, ring: [{main}; 3], list: Vec<{main}>, kind: Kind"
        )
    }

    /// The type of a tuple of all inputs.
    pub(super) fn tuple_type(&self) -> String {
        let parameters = self.parameters();
        format!(
            "({})",
            parameters.split(", ").filter_map(|it| Some(it.split_once(": ")?.1)).collect::<Vec<_>>().join(", ")
        )
    }

    /// The name and the type of the field that receives an expression.
    pub(super) fn field(&self, expression: &Expression) -> (&'static str, &'static str) {
        [("main", self.main.name), ("other", self.other.name), ("truth", "bool")][expression.field]
    }

    /// The declaration of the accepted expressions, with some rules.
    pub(super) fn declaration(&self, rules: &str) -> String {
        self.declaration_of(&self.accepted, rules)
    }

    fn declaration_of(&self, expressions: &[Expression], rules: &str) -> String {
        let transition = |(index, it): (usize, &Expression)| {
            format!("pub e{index}({}): Ready => set {{ {} = {} }};\n", self.parameters(), self.field(it).0, it.text)
        };
        let transitions: String = expressions.iter().enumerate().map(transition).collect();
        let [main, other] = [self.main.name, self.other.name];
        format!(
            "#[sealed] machine Calculator {{
            pub enum Kind {{ Empty, One({main}), Two {{ size: {main}, is_on: bool }} }}
            {}
            pub main: {main} = 0; pub other: {other} = 0; pub truth: bool = false;
            states initial final Ready;
            pub new;
            pub keep(): Ready when TABLE[0] == mix(3, 0) && small(self.main).is_some() => set {{ truth = false }};
            {transitions}{rules}}}",
            self.functions()
        )
    }

    /// Returns the result of each accepted expression in each case, as Rust writes it.
    pub(super) fn interpreted(&self) -> Vec<Vec<String>> {
        let text = self.declaration("");
        let system = analysed(&text).unwrap_or_else(|message| panic!("{message}\n{text}"));
        let step = |world: &World, command, input: &Input| {
            let mut after = world.clone();
            interpret::apply(
                &mut after,
                &interpret::step(&system, world, command, input)
                    .unwrap_or_else(|error| panic!("{error:?} for {input:?}\n{text}")),
            );
            after
        };
        let first = step(&World::empty(&system), CommandId(0), &Input(vec![Some(Value::Int(0))]));
        let result = |index: usize, expression: &Expression, case: &Case| {
            let (command, input) = interpret::wire::decode_command(&system, json!({ format!("E{index}"): case.wire }))
                .expect("the case has the types of the inputs");
            match step(&first, command, &input)
                .rows(EntityId(0))
                .next()
                .and_then(|row| row.fields[expression.field].clone())
            {
                Some(Value::Int(number)) => number.to_string(),
                Some(Value::Bool(truth)) => truth.to_string(),
                other => panic!("{other:?} is no result"),
            }
        };
        self.accepted
            .iter()
            .enumerate()
            .map(|(index, it)| self.cases.iter().map(|case| result(index, it, case)).collect())
            .collect()
    }
}

fn analysed(text: &str) -> Result<System, String> {
    let analysis = selvedge_spec::declare(selvedge_spec::source::tokens(text).expect("it is Rust"));
    analysis.into_valid().map(|(system, _)| system).map_err(|invalid| invalid.diagnostics[0].message.clone())
}

impl Case {
    fn draw(main: Integer, other: Integer, random: &mut Rng) -> Self {
        let [a, b, inner, first, second] = [(); 5].map(|()| main.value(random));
        let b = if random.u8(..5) == 0 { a } else { b };
        let of_other = other.value(random);
        let flag = random.bool();
        let optional = [None, Some(a), Some(inner)][random.usize(..3)];
        let ring = [a, second, [a, first][random.usize(..2)]];
        let list = &[first, b, a][..random.usize(..=3)];
        let (kind, kind_on_wire) = match random.u8(..3) {
            0 => ("Kind::Empty".to_owned(), json!("Empty")),
            1 => (format!("Kind::One({a})"), json!({ "One": a })),
            _ => (
                format!("Kind::Two {{ size: {inner}, is_on: {flag} }}"),
                json!({ "Two": { "size": inner, "is_on": flag } }),
            ),
        };
        let mut wire = json!({ "instance": 0, "a": a, "b": b, "c": of_other, "p": flag, "ring": ring, "list": list, "kind": kind_on_wire });
        if let Some(optional) = optional {
            wire["o"] = json!(optional);
        }
        Self {
            written: [
                a.to_string(),
                b.to_string(),
                of_other.to_string(),
                flag.to_string(),
                format!("{optional:?}"),
                format!("{ring:?}"),
                format!("vec!{list:?}"),
                kind,
            ],
            wire,
        }
    }
}
