//! Draws random declarations: lifecycles of one or two entities, with guards, effects and rules of every kind. Some are
//! invalid; callers skip those.

use std::fmt::Write;

/// A random generator of declarations.
pub(crate) struct Draw(fastrand::Rng);

/// The fields of entities: a required integer, an optional one, a Boolean and an enum.
const FIELDS: [(&str, &str); 4] = [("level", "Int"), ("spare", "Int?"), ("lit", "Bool"), ("hue", "Hue?")];

/// The number of values that integers take.
const LEVELS: u8 = 2;

/// A lifecycle under construction.
struct Life {
    entity: &'static str,
    /// The number of states; the first is the initial one.
    states: usize,
    /// For each move, the states in which it starts and the one in which it ends.
    moves: Vec<(Vec<usize>, usize)>,
    /// The indices of its [`FIELDS`].
    fields: Vec<usize>,
}

impl Life {
    fn has(&self, field: usize) -> bool {
        self.fields.contains(&field)
    }
}

impl Draw {
    /// Creates the generator for this seed. The same seed gives the same declaration.
    pub(crate) fn of(number: u64) -> Self {
        Self(fastrand::Rng::with_seed(number))
    }

    /// Draws one entity, or two unrelated ones.
    pub(crate) fn independent(&mut self) -> String {
        let second = self.chance(1, 3);
        self.declaration(second, false, false)
    }

    /// Draws two entities whose commands read and change rows that they do not address.
    pub(crate) fn related(&mut self) -> String {
        self.declaration(true, true, false)
    }

    fn chance(&mut self, of: u8, among: u8) -> bool {
        self.0.u8(..among) < of
    }

    fn below(&mut self, end: usize) -> usize {
        self.0.usize(..end)
    }

    pub(crate) fn one<'t>(&mut self, of: &[&'t str]) -> &'t str {
        of[self.below(of.len())]
    }

    /// Some of the numbers below `end`, at least one.
    fn some(&mut self, end: usize) -> Vec<usize> {
        let sure = self.below(end);
        (0..end).filter(|number| *number == sure || self.chance(1, 2)).collect()
    }

    fn declaration(&mut self, second: bool, related: bool, starts: bool) -> String {
        let names = if second { &["Lamp", "Room"][..] } else { &["Lamp"] };
        let lives: Vec<Life> = names.iter().map(|entity| self.life(entity)).collect();
        let mut text =
            String::from("context random.drawn {\n    enum Hue { Red, Green }\n    error Refused { id: Int }\n");
        for life in &lives {
            self.entity(&mut text, life);
        }
        for (index, life) in lives.iter().enumerate() {
            let other = lives.get(1 - index).filter(|_| related);
            if !starts || self.chance(1, 2) {
                self.creation(&mut text, life, other);
            }
            self.commands(&mut text, life, other);
        }
        self.bound(&mut text, &lives, related, starts);
        for life in &lives {
            self.rules(&mut text, life, lives.iter().find(|other| other.entity != life.entity));
        }
        text.push_str("    reach every outcome, every move, every state;\n}\n");
        text
    }

    fn life(&mut self, entity: &'static str) -> Life {
        let states = 1 + self.below(3);
        let mut moves: Vec<(Vec<usize>, usize)> = (1..states).map(|to| (vec![self.below(to)], to)).collect();
        for _ in 0..self.below(3) {
            let (from, to) = (self.some(states), self.below(states));
            moves.push((from, to));
        }
        let fields = (0..FIELDS.len()).filter(|_| self.chance(1, 2)).collect();
        Life { entity, states, moves, fields }
    }

    fn entity(&mut self, text: &mut String, life: &Life) {
        let left = |state: usize| life.moves.iter().any(|(from, to)| *to != state && from.contains(&state));
        let states: Vec<String> = (0..life.states)
            .map(|state| {
                let first = if state == 0 { "initial " } else { "" };
                let last = if left(state) { "" } else { "final " };
                format!("{first}{last}S{state}")
            })
            .collect();
        let _ = writeln!(text, "    entity {} {{\n        key id: Int;", life.entity);
        for field in &life.fields {
            let (name, ty) = FIELDS[*field];
            let _ = writeln!(text, "        {name}: {ty};");
        }
        let _ = writeln!(text, "        states {};", states.join(", "));
        for (number, (from, to)) in life.moves.iter().enumerate() {
            let _ = writeln!(text, "        move m{number}: {} -> S{to};", set(from));
        }
        text.push_str("    }\n");
    }

    /// A command that creates rows.
    fn creation(&mut self, text: &mut String, life: &Life, other: Option<&Life>) {
        let (entity, with) = (life.entity, inputs(other));
        let sets = self.sets(life, true);
        let guard = self.related_guard(other).map_or(String::new(), |guard| format!(" && ({guard})"));
        let _ = writeln!(text, "    command Make{entity}({with}) on {entity}[id] {{");
        let _ = writeln!(text, "        made when absent{guard} => create{sets};");
        let rest = if guard.is_empty() {
            "kept otherwise => keep;"
        } else {
            "kept when present => keep; barred otherwise => reject Refused;"
        };
        let _ = writeln!(text, "        {rest}\n    }}");
    }

    /// A command for some moves each, which perhaps deletes.
    fn commands(&mut self, text: &mut String, life: &Life, other: Option<&Life>) {
        let (entity, with) = (life.entity, inputs(other));
        for (number, (from, _)) in life.moves.iter().enumerate() {
            let guard = self.guard(life, other);
            let sets = self.sets(life, false);
            let also = self.also(other);
            let _ = writeln!(text, "    command Go{entity}{number}({with}) on {entity}[id] {{");
            let missing = if self.chance(1, 4) { "keep" } else { "reject Refused" };
            let _ = writeln!(text, "        missing when absent => {missing};");
            let _ = writeln!(text, "        gone when in {} && ({guard}) => move m{number}{sets}{also};", set(from));
            let changes = self.changes(life);
            if !changes.is_empty() && self.chance(1, 2) {
                let (guard, also) = (self.guard(life, other), self.also(other));
                let _ = writeln!(text, "        marked when {guard} => {changes}{also};");
            }
            if self.chance(1, 4) {
                let guard = self.guard(life, other);
                let _ = writeln!(text, "        swept when {guard} => delete;");
            }
            let last = if self.chance(1, 2) { "keep" } else { "reject Refused" };
            let _ = writeln!(text, "        other otherwise => {last};\n    }}");
        }
    }

    /// Draws the fields that an outcome writes. An outcome that creates a row writes all required ones.
    fn sets(&mut self, life: &Life, creates: bool) -> String {
        let mut written = Vec::new();
        for field in &life.fields {
            let (name, _) = FIELDS[*field];
            // A field that is never written cannot be read.
            if creates || self.chance(1, 3) {
                written.push(match *field {
                    0 | 1 => format!("{name} = {}", self.number(life, creates)),
                    2 => format!("{name} = input.on"),
                    _ => format!("{name} = input.hue"),
                });
            }
        }
        if written.is_empty() { String::new() } else { format!(", set {{ {} }}", written.join(", ")) }
    }

    /// A number that an outcome writes: an input, or computed from the row and the input.
    fn number(&mut self, life: &Life, creates: bool) -> String {
        let own = if !creates && life.has(0) { "self.level" } else { "input.id" };
        match self.below(8) {
            0 => format!("({own} + input.n) % 2"),
            1 => format!("max({own} - 1, 0)"),
            2 => format!("min({own} * 2, 3) / 2"),
            _ => "input.n".to_owned(),
        }
    }

    /// Draws the changes of an outcome without a move. Empty if there is nothing to write.
    fn changes(&mut self, life: &Life) -> String {
        let sets = self.sets(life, false);
        if life.has(1) && !sets.contains("spare") && self.chance(1, 2) {
            return format!("clear {{ spare }}{sets}");
        }
        sets.trim_start_matches(", ").to_owned()
    }

    /// Draws a change of another row in the same step.
    fn also(&mut self, other: Option<&Life>) -> String {
        let Some(other) = other.filter(|_| self.chance(1, 4)) else { return String::new() };
        let changes = self.changes(other);
        if !changes.is_empty() && self.chance(1, 2) {
            let inner = self.local("x", other);
            return format!(", also each x in {}: {inner} {{ {changes} }}", other.entity);
        }
        if other.moves.is_empty() {
            return String::new();
        }
        let number = self.below(other.moves.len());
        let from = set(&other.moves[number].0);
        format!(", also each x in {}: x in {from} {{ move m{number} }}", other.entity)
    }

    /// Draws a guard over the addressed row, and perhaps over others.
    fn guard(&mut self, life: &Life, other: Option<&Life>) -> String {
        let mut parts = self.fields("self", life);
        if parts.is_empty() || self.chance(1, 2) {
            parts.push(
                self.one(&["input.on", "!input.on", "input.n == 0", "input.n != 1", "input.hue is none"]).to_owned(),
            );
        }
        if life.has(0) && self.chance(1, 4) {
            let operator = self.one(&["==", "<", ">=", "!="]);
            let number = self.one(&[
                "self.level + input.n",
                "input.n - self.level",
                "self.level % 2 * 3 / 2",
                "max(self.level, input.n)",
            ]);
            parts.push(format!("{number} {operator} {}", self.0.u8(..LEVELS)));
        }
        parts.extend(self.related_guard(other));
        let joint = if self.chance(2, 3) { " && " } else { " || " };
        parts.iter().map(|part| format!("({part})")).collect::<Vec<_>>().join(joint)
    }

    fn related_guard(&mut self, other: Option<&Life>) -> Option<String> {
        let other = other.filter(|_| self.chance(2, 3))?;
        let entity = other.entity;
        let inner = self.local("x", other);
        let bound = self.below(3);
        Some(match self.below(8) {
            0 => format!("{entity}[input.other] is some"),
            1 => format!("{entity}[input.other] in {}", set(&self.some(other.states))),
            2 => format!("all x in {entity}: {inner}"),
            3 => format!("some x in {entity}: x.id != input.n && ({inner})"),
            4 => format!("count(x in {entity}: {inner}) <= {bound}"),
            5 => format!("{entity}[1] in {}", set(&self.some(other.states))),
            6 => format!("{entity}[input.other % 2 + 1] is some && count(x in {entity}) + input.n > {bound}"),
            _ if other.has(0) => format!("sum(x.level for x in {entity}: {inner}) < {}", bound + 1),
            _ => format!("unique(x.id for x in {entity}: {inner})"),
        })
    }

    /// Draws a condition over one row.
    fn local(&mut self, row: &str, life: &Life) -> String {
        let mut parts = vec![format!("{row} in {}", set(&self.some(life.states)))];
        parts.extend(self.fields(row, life));
        let joint = if self.chance(1, 2) { " && " } else { " || " };
        format!("({})", parts.join(joint))
    }

    /// Conditions over the fields of one row.
    fn fields(&mut self, row: &str, life: &Life) -> Vec<String> {
        let mut parts = Vec::new();
        if life.has(0) && self.chance(1, 2) {
            parts.push(format!("{row}.level {} {}", self.one(&["==", "<", ">=", "!="]), self.0.u8(..LEVELS)));
        }
        if life.has(1) && self.chance(1, 2) {
            parts.push(format!("({row}.spare is none || {row}.spare == {})", self.0.u8(..LEVELS)));
        }
        if life.has(2) && self.chance(1, 2) {
            parts.push(format!("{row}.lit"));
        }
        if life.has(3) && self.chance(1, 2) {
            parts.push(format!("({row}.hue is some && {row}.hue == {})", self.one(&["Red", "Green"])));
        }
        parts
    }

    fn bound(&mut self, text: &mut String, lives: &[Life], related: bool, starts: bool) {
        text.push_str("    bound drawn {\n");
        for life in lives {
            let rows = if related || lives.len() > 1 { 1 + self.below(2) } else { 1 + self.below(3) };
            let _ = writeln!(text, "        {}: {rows};", life.entity);
            if rows == 1 && self.chance(1, 4) {
                let _ = writeln!(text, "        {}.late: 1;", life.entity);
            }
        }
        let hues = self.one(&["{none}", "{Red}", "{none, Green}"]);
        let _ = writeln!(text, "        n: {{0, 1}};\n        hue: {hues};");
        if related {
            text.push_str("        other: {1, 2};\n");
        }
        for _ in 0..if starts { 1 + self.below(2) } else { 0 } {
            text.push_str("        start {\n");
            for life in lives {
                if self.chance(3, 4) {
                    self.first_row(text, life);
                }
            }
            text.push_str("        }\n");
        }
        text.push_str("    }\n");
    }

    /// Draws rows that exist in the first worlds: all of an entity, or one.
    fn first_row(&mut self, text: &mut String, life: &Life) {
        let values = life.fields.iter().map(|field| {
            let values = match field {
                0 => self.one(&["0", "1", "0..=1"]),
                1 => self.one(&["0", "none", "{none, 1}"]),
                2 => self.one(&["true", "false", "{true, false}"]),
                _ => self.one(&["none", "Red", "{none, Green}"]),
            };
            format!("{} = {values}", FIELDS[*field].0)
        });
        let values = values.collect::<Vec<_>>().join(", ");
        let row = if self.chance(1, 2) { format!("each {}", life.entity) } else { format!("{}[1]", life.entity) };
        let states = if self.chance(1, 2) { "S0".to_owned() } else { set(&self.some(life.states)) };
        let _ = writeln!(text, "            {row} in {states} {{ {values} }};");
    }

    /// Draws rules of every kind about an entity, some of which relate its rows to others.
    fn rules(&mut self, text: &mut String, life: &Life, other: Option<&Life>) {
        let entity = life.entity;
        for number in 0..=self.below(3) {
            let kind = self.one(&["always", "never", "reach", "hazard"]);
            let (first, second) = (self.local("x", life), self.local("y", other.unwrap_or(life)));
            let apart = other.map_or(entity, |other| other.entity);
            let quantifier = self.one(&["all", "some"]);
            let body = match self.below(5) {
                0 => format!("{quantifier} x in {entity}: {first}"),
                1 => format!("{quantifier} x in {entity}: {first} implies (some y in {apart}: {second})"),
                2 => format!("({quantifier} x in {entity}: {first}) && (all y in {apart}: {second})"),
                3 => format!("all x in {entity}: all y in {apart}: x.id == y.id || {second}"),
                _ => {
                    let (before, after) = (self.local("before", life), self.local("after", life));
                    format!("step of {entity}: {before} implies {after}")
                }
            };
            let docs = if kind == "hazard" { "/// A danger.\n    " } else { "" };
            let _ = writeln!(text, "    {docs}{kind} r{entity}{number}: {body};");
        }
        if self.chance(1, 3) && !life.moves.is_empty() {
            let fair = self.one(&["fair", "strongly fair"]);
            let command = self.below(life.moves.len());
            let (from, to) = (set(&self.some(life.states)), set(&self.some(life.states)));
            let _ = writeln!(
                text,
                "    eventually e{entity} under {fair} Go{entity}{command}: all x in {entity}: x in {from} leads to x in {to};"
            );
        }
    }
}

/// The inputs of every command.
fn inputs(other: Option<&Life>) -> String {
    let inputs = "id: Int, n: Int, on: Bool, hue: Hue?";
    if other.is_some() { format!("{inputs}, other: Int") } else { inputs.to_owned() }
}

/// A set of states as the language writes it.
fn set(states: &[usize]) -> String {
    let names: Vec<String> = states.iter().map(|state| format!("S{state}")).collect();
    format!("{{{}}}", names.join(", "))
}
