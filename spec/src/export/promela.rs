//! Promela, for SPIN.

use super::first_worlds::FirstWorld;
use super::identifiers::Naming;
use super::machine::{Branch, Claim, ColumnSet, Machine, Param, Procedure, RowTable, RowUpdate};
use super::symbolic::{Test, When};
use super::target_language::{TargetLanguage, header};
use crate::ir::Comparison;
use std::cell::RefCell;
use std::fmt::Write as _;

/// SPIN passes a model through the preprocessor of C, and turns it into C. So any plain word may be taken, such as
/// `unix` or `errno`. With the suffix, each name has a `_`, as only these words of Promela do.
pub(super) const NAMING: Naming = Naming {
    reserved: &[
        "c_code",
        "c_decl",
        "c_expr",
        "c_state",
        "c_track",
        "d_proctype",
        "d_step",
        "get_priority",
        "np_",
        "o_ltl",
        "pc_value",
        "set_priority",
    ],
    suffix: "_",
};

const COUNT: &str = "\
The process is at the head of its loop between steps, and each step is one `d_step`, so that there is one
state for each world: \"states, stored\" of `pan` is the number of worlds, the first and empty one among them.
The rules over worlds are asserted in a step of their own, which leads from each world to itself.

  spin -a FILE && cc -O2 -DSAFETY -DNOREDUCE -o pan pan.c && ./pan -m1000000";

const FIRST: &str = "\
Rows exist in the first worlds, and a step of its own leads to each of them: there is one state more than worlds.";

/// Renders the machine.
pub(super) fn render(machine: &Machine) -> String {
    let mut text = String::from("/*\n");
    let first = if machine.first.is_empty() { String::new() } else { format!("\n\n{FIRST}") };
    for line in header(machine, &format!("{COUNT}{first}")) {
        let _ = writeln!(text, "{}", format!(" * {line}").trim_end());
    }
    text.push_str(" */\n\n");
    let states = machine.tables.iter().flat_map(|table| &table.states);
    for constant in machine.constants.iter().chain(states) {
        let meaning = constant.meaning.replace("*/", "* /");
        let _ = writeln!(text, "#define {} {} /* {meaning} */", constant.name, constant.code);
    }
    let branches = machine.procedures.iter().flat_map(|procedure| &procedure.branches);
    let copied: ColumnSet = branches.flat_map(Branch::columns_to_copy).collect();
    for (index, table) in machine.tables.iter().enumerate() {
        text.push_str(&rows(table));
        if copied.iter().any(|(table, _)| *table == index) {
            let _ = writeln!(text, "hidden {} {}[{}];", table.row_type, table.saved, table.keys.len().max(1));
        }
    }
    let commands: String = machine.procedures.iter().map(|procedure| inline(machine, procedure)).collect();
    if commands.contains("shared[0] = ") {
        let _ = writeln!(text, "\nhidden int shared[{MAX_SHARED}]; /* long terms, computed once in a step */");
    }
    text.push_str(&commands);
    text.push_str(&rules(machine));
    text.push_str(&process(machine));
    text
}

fn rows(table: &RowTable) -> String {
    let mut text = format!("\ntypedef {} {{\n", table.row_type);
    for column in &table.columns {
        let holder = match column.most {
            0..=255 => "byte",
            256..=32_767 => "short",
            _ => "int",
        };
        let _ = writeln!(text, "    {holder} {}; /* {}, to {} */", column.name, column.meaning, column.most);
    }
    // Promela has no empty arrays.
    let _ = writeln!(text, "}};\n{} {}[{}];", table.row_type, table.name, table.keys.len().max(1));
    text
}

/// The number of terms that a step computes in advance at most. SPIN limits the statements of a `d_step`.
const MAX_SHARED: usize = 128;

/// The length below which a term is easier to read in its place.
const SHORTEST_SHARED: usize = 300;

/// SPIN refuses an `inline` of more than 65,536 characters.
const LONGEST_INLINE: usize = 60_000;

/// Renders a command as an inline macro; or, if it is too long for that, as a macro of the preprocessor.
fn inline(machine: &Machine, procedure: &Procedure) -> String {
    let inputs = procedure.params.iter().map(|param| param.column.name.as_str());
    let params: Vec<&str> = std::iter::once(machine.reserved.row.as_str()).chain(inputs).collect();
    let head = format!("{}({})", procedure.name, params.join(", "));
    let mut text = String::new();
    let promela = Promela { machine, procedure: Some(procedure), copied: ColumnSet::new(), shared: None };
    let mut open = 0;
    for branch in &procedure.branches {
        let answering = Promela { copied: branch.columns_to_copy(), ..promela };
        let body = format!("{} /* {}: {} */", answering.body(branch), branch.name, branch.effect);
        if branch.guard == Test::Decided(true) {
            let _ = writeln!(text, "    {body}");
            break;
        }
        let _ = writeln!(text, "    if\n    :: ({}) -> {body}", promela.test(&branch.guard, &[]));
        open += 1;
        // Without `otherwise`, the last guard must hold. SPIN reports a blocked step if it does not.
        if !std::ptr::eq(branch, &raw const procedure.branches[procedure.branches.len() - 1]) {
            text.push_str("    :: else ->\n");
        }
    }
    let _ = writeln!(text, "    {}", vec!["fi"; open].join(" "));

    let comment = actor_comment(procedure);
    if text.len() > LONGEST_INLINE {
        format!("\n{comment}#define {head} \\\n{}\n", text.trim_end().replace('\n', " \\\n"))
    } else {
        format!("\n{comment}inline {head} {{\n{text}}}\n")
    }
}

fn rules(machine: &Machine) -> String {
    if machine.invariants.is_empty() {
        return String::new();
    }
    let promela = Promela { machine, procedure: None, copied: ColumnSet::new(), shared: None };
    let claims = machine.invariants.iter().map(|(_, claim)| format!("    {};\n", promela.claim(claim)));
    format!("\ninline {}() {{\n{}}}\n", machine.reserved.rules, claims.collect::<String>())
}

/// Renders the process that executes every command with every input.
fn process(machine: &Machine) -> String {
    let mut text = String::from("\nactive proctype world() {\n");
    if !machine.first.is_empty() {
        text.push_str("    if\n");
        for world in &machine.first {
            let _ = writeln!(text, "    :: d_step {{ {} }}", first_world(machine, world));
        }
        text.push_str("    fi;\n");
    }
    text.push_str("    do\n");
    if !machine.invariants.is_empty() {
        let _ = writeln!(text, "    :: d_step {{ {}() }}", machine.reserved.rules);
    }
    for procedure in &machine.procedures {
        let rows: Vec<String> = procedure.rows.iter().map(ToString::to_string).collect();
        let promela = Promela { machine, procedure: Some(procedure), copied: ColumnSet::new(), shared: None };
        let values =
            procedure.params.iter().map(|param| param.values.iter().map(|value| promela.term(value, &[])).collect());
        for arguments in combinations(&std::iter::once(rows).chain(values).collect::<Vec<_>>()) {
            let _ = writeln!(text, "    :: d_step {{ {}({}) }}", procedure.name, arguments.join(", "));
        }
    }
    text.push_str("    od\n}\n");
    text
}

/// The statements that create the rows of a first world.
fn first_world(machine: &Machine, world: &FirstWorld) -> String {
    let promela = Promela { machine, procedure: None, copied: ColumnSet::new(), shared: None };
    let mut writes = Vec::new();
    for row in &world.rows {
        let cell = |column| promela.cell(row.table, column, When::After, &row.row.to_string());
        writes
            .extend(row.values.iter().map(|(column, term)| format!("{} = {}", cell(*column), promela.term(term, &[]))));
    }
    if writes.is_empty() { "skip".to_owned() } else { writes.join("; ") }
}

/// All combinations of the values, the last domain changing fastest.
fn combinations(domains: &[Vec<String>]) -> Vec<Vec<String>> {
    domains.iter().fold(vec![Vec::new()], |begun, domain| {
        let with = |begun: &Vec<String>| {
            let begun = begun.clone();
            domain.iter().map(move |value| [begun.clone(), vec![value.clone()]].concat())
        };
        begun.iter().flat_map(with).collect()
    })
}

/// A comment with the actor, if one is declared.
fn actor_comment(procedure: &Procedure) -> String {
    procedure.actor.as_ref().map_or_else(String::new, |actor| format!("/* by {actor} */\n"))
}

struct Promela<'m> {
    machine: &'m Machine,
    procedure: Option<&'m Procedure>,
    /// The columns that are copied before they are written.
    copied: ColumnSet,
    /// The terms that are computed before the first write, while the writes are rendered.
    shared: Option<&'m RefCell<Vec<String>>>,
}

impl Promela<'_> {
    fn claim(&self, claim: &Claim) -> String {
        format!("assert({}) /* {} */", self.test(&claim.test, &[]), claim.name)
    }

    fn body(&self, branch: &Branch) -> String {
        let still = Promela { copied: ColumnSet::new(), ..*self };
        let mut statements: Vec<String> = branch.claims(false).map(|claim| still.claim(claim)).collect();
        statements.extend(self.copied.iter().flat_map(|kept| self.copies(*kept)));

        let shared = RefCell::default();
        let sharing = Promela { copied: self.copied.clone(), shared: Some(&shared), ..*self };
        let writes: Vec<String> = branch.changes.iter().flat_map(|change| sharing.change(change)).collect();
        statements.extend(shared.take().iter().enumerate().map(|(index, term)| format!("shared[{index}] = ({term})")));
        statements.extend(writes);

        statements.extend(branch.claims(true).map(|claim| self.claim(claim)));
        if statements.is_empty() { "skip".to_owned() } else { statements.join("; ") }
    }

    fn copies(&self, (table, column): (usize, usize)) -> impl Iterator<Item = String> {
        let RowTable { name, saved, keys, columns, .. } = &self.machine.tables[table];
        (0..keys.len()).map(move |row| format!("{saved}[{row}].{0} = {name}[{row}].{0}", columns[column].name))
    }

    /// Renders the change of one or several rows: a statement for each column, or for each row.
    fn change(&self, change: &RowUpdate) -> Vec<String> {
        let Some(condition) = &change.each else { return self.writes(change, &[]) };
        let of = |row: usize| {
            let bound = [row.to_string()];
            let writes = self.writes(change, &bound).join("; ");
            format!("if :: ({}) -> {writes} :: else -> skip fi", self.test(condition, &bound))
        };
        (0..self.machine.tables[change.row.table].keys.len()).map(of).collect()
    }

    fn writes(&self, change: &RowUpdate, bound: &[String]) -> Vec<String> {
        let row = self.row(&change.row, bound);
        let cell = |column| self.cell(change.row.table, column, When::After, &row);
        change.writes.iter().map(|(column, term)| format!("{} = {}", cell(*column), self.term(term, bound))).collect()
    }
}

impl TargetLanguage for Promela<'_> {
    fn machine(&self) -> &Machine {
        self.machine
    }

    fn params(&self) -> &[Param] {
        self.procedure.map_or(&[], |procedure| &procedure.params)
    }

    fn symbol(&self, comparison: Comparison) -> &'static str {
        comparison.symbol()
    }

    fn connective(&self, all: bool) -> &'static str {
        if all { " && " } else { " || " }
    }

    fn negation(&self) -> &'static str {
        "!"
    }

    fn boolean(&self, holds: bool) -> &'static str {
        if holds { "true" } else { "false" }
    }

    fn conditional(&self, test: &str, yes: &str, no: &str) -> String {
        format!("({test} -> {yes} : {no})")
    }

    /// The old value of a written column is read from the copy.
    fn cell(&self, table: usize, column: usize, when: When, row: &str) -> String {
        let RowTable { name, saved, columns, .. } = &self.machine.tables[table];
        let copied = when == When::Before && self.copied.contains(&(table, column));
        format!("{}[{row}].{}", if copied { saved } else { name }, columns[column].name)
    }

    /// Promela has no quantifiers, so the condition is repeated for each row.
    fn each(&self, all: bool, table: usize, body: &Test, bound: &[String]) -> String {
        let of = |row: usize| {
            let bound = [bound, &[row.to_string()]].concat();
            format!("({})", self.test(body, &bound))
        };
        let rows: Vec<String> = (0..self.machine.tables[table].keys.len()).map(of).collect();
        if rows.is_empty() { self.boolean(all).to_owned() } else { self.share(rows.join(self.connective(all))) }
    }

    /// Nested quantifiers repeat their inner parts for each outer row, which gives megabytes for messages. Writes read
    /// only the world before the step, and no term can fail, so each part can be computed once, in advance.
    fn share(&self, term: String) -> String {
        let Some(mut shared) = self.shared.map(RefCell::borrow_mut) else { return term };
        let index = shared.iter().position(|known| *known == term).unwrap_or(shared.len());
        if term.len() < SHORTEST_SHARED || index == MAX_SHARED {
            return term;
        }

        if index == shared.len() {
            shared.push(term);
        }
        format!("shared[{index}]")
    }
}
