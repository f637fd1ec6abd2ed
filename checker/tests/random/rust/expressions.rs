//! Writes random expressions that are valid Rust, over the inputs that [`super::calculator`] declares.

use fastrand::Rng;

/// The integer types of Rust that a declaration has.
pub(super) const INTEGERS: [Integer; 9] = [
    Integer::new("u8", 8, false),
    Integer::new("i8", 8, true),
    Integer::new("u16", 16, false),
    Integer::new("i16", 16, true),
    Integer::new("u32", 32, false),
    Integer::new("i32", 32, true),
    Integer::new("u64", 64, false),
    Integer::new("i64", 64, true),
    Integer::new("usize", 64, false),
];

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Integer {
    pub(super) name: &'static str,
    bits: u32,
    is_signed: bool,
}

impl Integer {
    const fn new(name: &'static str, bits: u32, is_signed: bool) -> Self {
        Self { name, bits, is_signed }
    }

    fn low(self) -> i128 {
        if self.is_signed { -(1 << (self.bits - 1)) } else { 0 }
    }

    fn high(self) -> i128 {
        (1 << (self.bits - u32::from(self.is_signed))) - 1
    }

    /// Draws a value, mostly near an end, near 0 or near the middle.
    pub(super) fn value(self, random: &mut Rng) -> i128 {
        let anchors = [self.low(), self.high(), 0, 0, self.high() / 2, random.i128(self.low()..=self.high())];
        (anchors[random.usize(..anchors.len())] + random.i128(-2..=2)).clamp(self.low(), self.high())
    }

    /// Draws a value that can be written on every target.
    fn constant(self, random: &mut Rng) -> i128 {
        if self.name == "usize" { INTEGERS[4].value(random) } else { self.value(random) }
    }
}

/// The precedence of an expression. An operand that binds less tightly than its place demands gets parentheses.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Level {
    Block,
    Or,
    And,
    Comparison,
    BitOr,
    BitXor,
    BitAnd,
    Shift,
    Sum,
    Product,
    Cast,
    Unary,
    Atom,
}

struct Written(Level, String);

impl Written {
    fn at(self, level: Level) -> String {
        if self.0 < level { format!("({})", self.1) } else { self.1 }
    }

    /// Returns it as the operand before `<` or `<<`, which would begin the arguments of the type in a cast.
    fn before_angle(self, level: Level) -> String {
        if self.1.contains(" as ") { format!("({})", self.1) } else { self.at(level) }
    }
}

fn atom(text: String) -> Written {
    Written(Level::Atom, text)
}

/// Writes expressions in which `a`, `b` and the parts of `o`, `ring`, `list` and `kind` have the type `main`, and `c` has the type `other`.
pub(super) struct ExpressionWriter {
    random: Rng,
    main: Integer,
    other: Integer,
    /// The number of enclosing bindings. They are called `x0`, `x1` and so on, and have the type `main`.
    bound: usize,
}

impl ExpressionWriter {
    pub(super) fn new(seed: u64, main: Integer, other: Integer) -> Self {
        Self { random: Rng::with_seed(seed), main, other, bound: 0 }
    }

    /// Writes a number of a type, or else a condition.
    pub(super) fn expression(&mut self, ty: Option<Integer>) -> String {
        let depth = self.random.u8(1..=3);
        match ty {
            Some(ty) => self.number(ty, depth).1,
            None => self.condition(depth).1,
        }
    }

    fn one_of<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.random.usize(..all.len())]
    }

    fn literal(&mut self, ty: Integer) -> Written {
        match (ty.constant(&mut self.random), self.random.u8(..6)) {
            (_, 0) => atom(format!("{}::{}", ty.name, self.one_of(&["MIN", "MAX"]))),
            (value @ ..0, _) => Written(Level::Unary, format!("{value}{}", ty.name)),
            (value, 1) => atom(format!("{value:#x}_{}", ty.name)),
            (value, _) => atom(format!("{value}{}", ty.name)),
        }
    }

    fn leaf(&mut self, ty: Integer) -> Written {
        match self.random.u8(..8) {
            0 => self.literal(ty),
            // A length has no type in a declaration.
            7 if ty.name == "usize" => atom("list.len()".to_owned()),
            7 if self.random.bool() => Written(Level::Cast, format!("list.len() as {}", ty.name)),
            1..=4 if ty == self.main && self.bound > 0 => atom(format!("x{}", self.random.usize(..self.bound))),
            _ if ty == self.main => atom(self.one_of(&["a", "a", "b", "b", "ring[1]", "TABLE[2]"]).to_owned()),
            _ if ty == self.other => atom("c".to_owned()),
            _ => Written(Level::Cast, format!("{} as {}", self.one_of(&["a", "c"]), ty.name)),
        }
    }

    /// Writes a right operand, whose type Rust can take from the left one.
    fn second(&mut self, ty: Integer, depth: u8) -> Written {
        match (self.random.u8(..3), ty.constant(&mut self.random)) {
            (0, value @ ..0) => Written(Level::Unary, value.to_string()),
            (0, value) => atom(value.to_string()),
            _ => self.number(ty, depth),
        }
    }

    /// Writes something in the scope of one more binding, and returns the name of that too.
    fn binding(&mut self, write: impl FnOnce(&mut Self) -> Written) -> (String, String) {
        self.bound += 1;
        let body = write(self).1;
        self.bound -= 1;
        (format!("x{}", self.bound), body)
    }

    fn number(&mut self, ty: Integer, depth: u8) -> Written {
        let Some(depth) = depth.checked_sub(1) else { return self.leaf(ty) };
        match self.random.u8(..12) {
            0 | 1 => self.arithmetic(ty, depth),
            2 | 3 => self.bits(ty, depth),
            4 | 5 => self.method(ty, depth),
            6 | 7 => self.conversion(ty, depth),
            8 | 9 => self.choice(ty, depth),
            _ if ty == self.main => self.part(depth),
            _ => self.conversion(ty, depth),
        }
    }

    fn arithmetic(&mut self, ty: Integer, depth: u8) -> Written {
        let left = self.number(ty, depth);
        let divisor = self.one_of(&[1, 2, 3, 7, 16, 100]);
        match self.random.u8(..6) {
            0 => Written(Level::Product, format!("{} {} {divisor}", left.at(Level::Product), self.one_of(&["/", "%"]))),
            1 => Written(
                Level::Sum,
                format!("{}.rem_euclid(8) * 3 {} 5", left.at(Level::Atom), self.one_of(&["+", "-"])),
            ),
            2 if ty.is_signed => Written(Level::Unary, format!("-{}.max(-5)", left.at(Level::Atom))),
            3 => Written(
                Level::Product,
                format!(
                    "{} {} {}.max(1)",
                    left.at(Level::Product),
                    self.one_of(&["*", "/", "%"]),
                    self.number(ty, depth).at(Level::Atom)
                ),
            ),
            4 => Written(
                Level::Block,
                format!("if a {} b {{ (a - b) as {} }} else {{ {} }}", self.one_of(&[">", ">="]), ty.name, left.1),
            ),
            _ => Written(
                Level::Sum,
                format!(
                    "{} {} {}",
                    left.at(Level::Sum),
                    self.one_of(&["+", "-"]),
                    self.second(ty, depth).at(Level::Product)
                ),
            ),
        }
    }

    fn bits(&mut self, ty: Integer, depth: u8) -> Written {
        let left = self.number(ty, depth);
        let width = if ty.name == "usize" { 32 } else { ty.bits };
        let amount = if self.random.u8(..4) == 0 {
            format!("(c & {})", self.one_of(&[1, 7]))
        } else {
            self.random.u32(..width).to_string()
        };
        let (level, symbol) = self.one_of(&[(Level::BitAnd, "&"), (Level::BitOr, "|"), (Level::BitXor, "^")]);
        match self.random.u8(..6) {
            0 => Written(Level::Unary, format!("!{}", left.at(Level::Unary))),
            1 => Written(Level::Shift, format!("{} << {amount}", left.before_angle(Level::Shift))),
            2 => Written(Level::Shift, format!("{} >> {amount}", left.at(Level::Shift))),
            _ => Written(level, format!("{} {symbol} {}", left.at(level), self.second(ty, depth).at(level))),
        }
    }

    fn method(&mut self, ty: Integer, depth: u8) -> Written {
        let receiver = self.number(ty, depth).at(Level::Atom);
        let verb = self.one_of(&["add", "sub", "mul"]);
        let argument = self.second(ty, depth).1;
        let divisor = self.one_of(&[1, 2, 5, 16]);
        atom(match self.random.u8(..9) {
            0 | 1 => format!("{receiver}.wrapping_{verb}({argument})"),
            2 => format!("{receiver}.saturating_{verb}({argument})"),
            3 => format!("{receiver}.checked_{verb}({argument}).unwrap_or({})", self.second(ty, 0).1),
            4 => format!("{receiver}.{}({argument})", self.one_of(&["min", "max"])),
            5 => format!("{receiver}.clamp(1, 100)"),
            6 => format!(
                "{receiver}.{}({divisor})",
                self.one_of(&["div_euclid", "rem_euclid", "wrapping_div", "wrapping_rem"])
            ),
            7 if ty.is_signed => format!("{receiver}.max(-100).abs()"),
            7 if ty.name == "u8" => format!("{receiver}.to_ascii_{}case()", self.one_of(&["lower", "upper"])),
            7 => format!("{receiver}.div_ceil({divisor})"),
            _ => format!(
                "({receiver}.abs_diff({argument}){} as {})",
                self.one_of(&["", ".wrapping_add(100)", ".saturating_mul(2)", ".saturating_sub(3)"]),
                ty.name
            ),
        })
    }

    fn conversion(&mut self, ty: Integer, depth: u8) -> Written {
        let any = self.one_of(&INTEGERS);
        let from = self.one_of(&[self.main, self.other, any]);
        let is_lossless =
            ty.low() <= from.low() && from.high() <= ty.high() && ![ty.name, from.name].contains(&"usize");
        match self.random.u8(..6) {
            0 => Written(Level::Cast, format!("{} as {}", self.condition(depth).at(Level::Unary), ty.name)),
            1 => atom(format!(
                "{}::try_from({}).unwrap_or({})",
                ty.name,
                self.number(from, depth).1,
                self.second(ty, 0).1
            )),
            2 | 3 if is_lossless => atom(format!("{}::from({})", ty.name, self.number(from, depth).1)),
            _ => Written(Level::Cast, format!("{} as {}", self.number(from, depth).at(Level::Cast), ty.name)),
        }
    }

    fn choice(&mut self, ty: Integer, depth: u8) -> Written {
        let first = self.number(ty, depth).1;
        let second = self.second(ty, depth).1;
        let (name, body) = self.binding(|this| this.number(ty, depth));
        let subject = self.number(self.main, depth).at(Level::Or);
        Written(
            Level::Block,
            match self.random.u8(..6) {
                0 | 1 => format!("if {} {{ {first} }} else {{ {second} }}", self.condition(depth).at(Level::Or)),
                2 => format!("if let Some({name}) = {} {{ {body} }} else {{ {first} }}", self.option(depth)),
                3 => format!("match {subject} {{ 0 | 2 => {first}, {name} @ 1..=100 if p => {body}, _ => {second} }}"),
                4 => format!(
                    "match kind {{ Kind::One({name}) | Kind::Two {{ size: {name}, is_on: true }} => {body}, Kind::Two {{ .. }} => {first}, Kind::Empty => {second} }}"
                ),
                _ => format!(
                    "match (p, o) {{ (true, Some({name})) => {body}, (_, None) => {first}, (false, _) => {second} }}"
                ),
            },
        )
    }

    /// Writes a call, or a part of an option, an array or a list.
    fn part(&mut self, depth: u8) -> Written {
        let main = self.main;
        let value = self.number(main, depth);
        atom(match self.random.u8(..7) {
            0 => format!("mix({}, {})", value.1, self.second(main, depth).1),
            1 => format!("{}.unwrap_or({})", self.option(depth), self.second(main, depth).1),
            2 => format!("ring[{} as usize % 3]", value.at(Level::Cast)),
            3 => format!("TABLE[({} & 3) as usize]", value.at(Level::BitAnd)),
            4 => format!("list.{}().copied().unwrap_or({})", self.one_of(&["first", "last"]), value.1),
            5 => format!("list.get(c as usize % 4).copied().unwrap_or({})", value.1),
            _ => {
                let (name, test) = self.binding(|this| this.condition(depth));
                format!(
                    "({}.iter().filter(|&&{name}| {test}).count().min(9) as {})",
                    self.one_of(&["ring", "list"]),
                    main.name
                )
            }
        })
    }

    fn option(&mut self, depth: u8) -> String {
        let main = self.main;
        match self.random.u8(..7) {
            0 => format!("small({})", self.number(main, depth).1),
            1 => format!("{}.checked_{}(b)", self.number(main, depth).at(Level::Atom), self.one_of(&["add", "sub"])),
            2 => {
                let (name, body) = self.binding(|this| this.number(main, depth));
                format!("o.map(|{name}| {body})")
            }
            3 => {
                let (name, test) = self.binding(|this| this.condition(depth));
                format!("o.filter(|&{name}| {test})")
            }
            4 => format!("{}.then_some(a)", self.condition(depth).at(Level::Atom)),
            _ => "o".to_owned(),
        }
    }

    fn condition(&mut self, depth: u8) -> Written {
        let ty = self.one_of(&[self.main, self.main, self.other]);
        let Some(inner) = depth.checked_sub(1) else {
            return if self.random.u8(..4) == 0 { atom("p".to_owned()) } else { self.comparison(ty, 0) };
        };
        match self.random.u8(..12) {
            0 => Written(Level::Unary, format!("!{}", self.condition(inner).at(Level::Unary))),
            1 => self.junction(Level::And, "&&", inner),
            2 => self.junction(Level::Or, "||", inner),
            3 => {
                let (level, symbol) = self.one_of(&[(Level::BitXor, "^"), (Level::BitAnd, "&"), (Level::BitOr, "|")]);
                self.junction(level, symbol, inner)
            }
            4 => atom(format!(
                "matches!({}, {})",
                self.number(ty, inner).1,
                self.one_of(&["0 | 5..", "0..=1", "1..3 | 100..=127"])
            )),
            5 => {
                let option = self.option(inner);
                let (name, test) = self.binding(|this| this.condition(inner));
                atom(format!("{option}.{}(|{name}| {test})", self.one_of(&["is_some_and", "is_none_or"])))
            }
            6 => {
                let (name, test) = self.binding(|this| this.condition(inner));
                atom(format!(
                    "{}.iter().{}(|&{name}| {test})",
                    self.one_of(&["ring", "list"]),
                    self.one_of(&["all", "any"])
                ))
            }
            7 => Written(
                Level::Comparison,
                self.one_of(&[
                    "o == Some(a)",
                    "o != small(b)",
                    "kind == Kind::One(a)",
                    "kind != Kind::Empty",
                    "ring == [a, b, a]",
                    "list.last() == Some(&a)",
                    "list.contains(&b) == p",
                ])
                .to_owned(),
            ),
            8 if !ty.is_signed => {
                atom(format!("{}.is_multiple_of({})", self.number(ty, inner).at(Level::Atom), self.one_of(&[1, 3, 8])))
            }
            9 => atom(format!(
                "({} as u8).is_ascii_{}()",
                self.number(ty, inner).at(Level::Cast),
                self.one_of(&["digit", "hexdigit", "whitespace", "punctuation", "control"])
            )),
            _ => self.comparison(ty, inner),
        }
    }

    fn junction(&mut self, level: Level, symbol: &str, depth: u8) -> Written {
        let [left, right] = [(); 2].map(|()| self.condition(depth).at(level));
        Written(level, format!("{left} {symbol} {right}"))
    }

    fn comparison(&mut self, ty: Integer, depth: u8) -> Written {
        let left = self.number(ty, depth).before_angle(Level::BitOr);
        Written(
            Level::Comparison,
            format!(
                "{left} {} {}",
                self.one_of(&["==", "!=", "<", "<=", ">", ">="]),
                self.second(ty, depth).at(Level::BitOr)
            ),
        )
    }
}
