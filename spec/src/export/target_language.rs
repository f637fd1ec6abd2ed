//! Renders terms and tests in languages with infix operators.

use super::machine::{Machine, Param, RowTable};
use super::symbolic::{RowRef, RowSelector, Sum, Term, Test, When};
use crate::ir::{Arithmetic, Comparison};

/// The syntax of a target language. The parameter `bound` contains the names of the bound rows, outermost first.
pub(super) trait TargetLanguage {
    /// The rendered machine.
    fn machine(&self) -> &Machine;

    /// The inputs of the current command.
    fn params(&self) -> &[Param];

    /// `==`
    fn symbol(&self, comparison: Comparison) -> &'static str;

    /// The operator of a conjunction (`all`) or a disjunction.
    fn connective(&self, all: bool) -> &'static str;

    /// The operator of a negation. Parentheses follow.
    fn negation(&self) -> &'static str;

    /// The operator that divides integers.
    fn division(&self) -> &'static str {
        "/"
    }

    /// The constants true and false.
    fn boolean(&self, holds: bool) -> &'static str;

    /// A conditional expression.
    fn conditional(&self, test: &str, yes: &str, no: &str) -> String;

    /// A quantifier over the rows of a table.
    fn each(&self, all: bool, table: usize, body: &Test, bound: &[String]) -> String;

    /// A column of a row.
    fn cell(&self, table: usize, column: usize, when: When, row: &str) -> String;

    /// Returns a term that has been written out for each row, or a variable with its value.
    fn share(&self, term: String) -> String {
        term
    }

    /// Renders a term.
    fn term(&self, term: &Term, bound: &[String]) -> String {
        match term {
            Term::Absent => "0".to_owned(),
            Term::There => "1".to_owned(),
            Term::Constant(name, _) => name.clone(),
            Term::Param(index) => self.params()[*index].column.name.clone(),
            Term::Cell(RowRef { table, which: RowSelector::Named(key) }, column, when) => {
                let cell = |row: usize| self.cell(*table, *column, *when, &row.to_string());
                self.by_key(*table, key, bound, "0", &cell)
            }
            Term::Cell(holder, column, when) => self.cell(holder.table, *column, *when, &self.row(holder, bound)),
            Term::Key(RowRef { which: RowSelector::Named(key), .. }) => self.term(key, bound),
            Term::Key(holder) => self.key(&self.machine().tables[holder.table], &self.row(holder, bound)),
            Term::Amount(amount) => amount.to_string(),
            Term::Integer(of) => self.integer(of, bound),
            Term::If(test, yes, no) => {
                self.conditional(&self.test(test, bound), &self.term(yes, bound), &self.term(no, bound))
            }
            Term::Sum(sum) => self.sum(sum, bound),
            Term::Arithmetic(operator, left, right) => {
                self.arithmetic(*operator, &self.term(left, bound), &self.term(right, bound))
            }
        }
    }

    /// Renders an operation on two integers. Quotients are rounded down; this formula does so where the language
    /// rounds towards zero.
    fn arithmetic(&self, operator: Arithmetic, left: &str, right: &str) -> String {
        match operator {
            Arithmetic::Add | Arithmetic::Sub | Arithmetic::Mul => format!("({left} {} {right})", operator.symbol()),
            Arithmetic::Bits(..) => unreachable!("an export declines operations on bits"),
            Arithmetic::Rem => format!("((({left} % {right}) + {right}) % {right})"),
            Arithmetic::Div => {
                format!("(({left} - {}) {} {right})", self.arithmetic(Arithmetic::Rem, left, right), self.division())
            }
            Arithmetic::Min => {
                self.conditional(&format!("{left} {} {right}", self.symbol(Comparison::Lt)), left, right)
            }
            Arithmetic::Max => {
                self.conditional(&format!("{left} {} {right}", self.symbol(Comparison::Lt)), right, left)
            }
        }
    }

    /// Renders a test.
    fn test(&self, test: &Test, bound: &[String]) -> String {
        match test {
            Test::Decided(holds) => self.boolean(*holds).to_owned(),
            Test::Compare(comparison, left, right) => {
                format!("{} {} {}", self.term(left, bound), self.symbol(*comparison), self.term(right, bound))
            }
            Test::Not(inner) => format!("{}({})", self.negation(), self.test(inner, bound)),
            Test::All(parts) => self.joined(parts, true, bound),
            Test::Any(parts) => self.joined(parts, false, bound),
            Test::Each { all, table, body } => self.each(*all, *table, body, bound),
        }
    }

    /// Renders a conjunction or a disjunction.
    fn joined(&self, parts: &[Test], all: bool, bound: &[String]) -> String {
        let part = |part: &Test| match part {
            Test::All(_) | Test::Any(_) | Test::Each { .. } => format!("({})", self.test(part, bound)),
            _ => self.test(part, bound),
        };
        parts.iter().map(part).collect::<Vec<_>>().join(self.connective(all))
    }

    /// The index of a row. A row that is selected by its key must exist.
    fn row(&self, holder: &RowRef, bound: &[String]) -> String {
        match &holder.which {
            RowSelector::Addressed => self.machine().reserved.row.clone(),
            RowSelector::Bound(depth) => bound[*depth].clone(),
            RowSelector::Named(key) => {
                let last = self.machine().tables[holder.table].keys.len().saturating_sub(1);
                self.by_key(holder.table, key, bound, &last.to_string(), &|row| row.to_string())
            }
        }
    }

    /// Selects a value by the key of a row. `otherwise` is the value for a key that no row has.
    fn by_key(
        &self,
        table: usize,
        key: &Term,
        bound: &[String],
        otherwise: &str,
        of: &dyn Fn(usize) -> String,
    ) -> String {
        let keys = &self.machine().tables[table].keys;
        if let Some(code) = key.code() {
            return keys.iter().position(|it| i128::try_from(it.code) == Ok(code)).map_or(otherwise.to_owned(), of);
        }
        if let Term::If(test, yes, no) = key {
            let [yes, no] = [yes, no].map(|key| self.by_key(table, key, bound, otherwise, of));
            return if yes == no { yes } else { self.conditional(&self.test(test, bound), &yes, &no) };
        }

        let key = self.term(key, bound);
        keys.iter().enumerate().rev().fold(otherwise.to_owned(), |rest, (row, identity)| {
            let found = of(row);
            if found == rest {
                return rest;
            }
            self.conditional(&format!("{key} {} {}", self.symbol(Comparison::Eq), identity.name), &found, &rest)
        })
    }

    /// The integer that an ordinal stands for.
    fn integer(&self, of: &Term, bound: &[String]) -> String {
        let of = self.term(of, bound);
        let integers = self.machine().constants.iter().filter_map(|constant| Some((&constant.name, constant.integer?)));
        integers.rev().fold("0".to_owned(), |rest, (name, value)| {
            self.conditional(&format!("{of} {} {name}", self.symbol(Comparison::Eq)), &value.to_string(), &rest)
        })
    }

    /// Renders a sum, written out for each row, because no target language has sums over rows.
    fn sum(&self, sum: &Sum, bound: &[String]) -> String {
        let of = |row: usize| {
            let bound = [bound, &[row.to_string()]].concat();
            let of = self.term(&sum.of, &bound);
            self.conditional(&self.test(&sum.condition, &bound), &of, "0")
        };
        let rows: Vec<String> = (0..self.machine().tables[sum.table].keys.len()).map(of).collect();
        if rows.is_empty() { "0".to_owned() } else { self.share(format!("({})", rows.join(" + "))) }
    }

    /// The key of a row.
    fn key(&self, table: &RowTable, row: &str) -> String {
        if let Some(key) = row.parse().ok().and_then(|row: usize| table.keys.get(row)) {
            return key.name.clone();
        }
        let Some((last, others)) = table.keys.split_last() else { return "0".to_owned() };
        others.iter().enumerate().rev().fold(last.name.clone(), |rest, (index, key)| {
            let test = format!("{row} {} {index}", self.symbol(Comparison::Eq));
            self.conditional(&test, &key.name, &rest)
        })
    }
}

/// The name for the row of the next quantifier.
pub(super) fn next_bound(machine: &Machine, bound: &[String]) -> String {
    format!("{}{}", machine.reserved.bound, bound.len())
}

const WITHOUT_CLOCKS: &str = "\
The declaration has time, and this is its system without clocks. A timer may fire at any moment, a guard that reads
time may go either way (the input `the clocks` says which), and a value that is computed from time is a constant.
It has every real run, and usually more: a rule that holds here also holds with clocks, but a violation may be
unreal. `selvedge check` decides that.";

/// The comment at the top of every export: its origin, its encoding, and the numbers that correspond to worlds and
/// steps.
pub(super) fn header(machine: &Machine, count: &str) -> Vec<String> {
    let mut lines = vec![
        format!("{} within the bound {}: {} commands.", machine.title, machine.bound, machine.commands()),
        String::new(),
        "Written by `selvedge export`; change the declaration instead.".to_owned(),
        String::new(),
        "A row is flat: every single value of a record is a column, 0 is what is absent, and a row whose state"
            .to_owned(),
        "is 0 is not there; all its other columns are 0 then. Values of one type count from 1 in their order."
            .to_owned(),
        "Events and errors are not part of a world, so they are omitted.".to_owned(),
        String::new(),
    ];
    if machine.had_clocks {
        lines.extend(WITHOUT_CLOCKS.lines().chain([""]).map(str::to_owned));
    }
    let first = if machine.first.is_empty() { "first and empty one" } else { "first ones" };
    lines.extend(count.replace("first and empty one", first).lines().map(str::to_owned));
    if !machine.unclaimed.is_empty() {
        lines.extend([String::new(), "Rules that are not exported:".to_owned()]);
        lines.extend(machine.unclaimed.iter().map(|(rule, reason)| format!("  {rule}: {reason}")));
    }
    lines
}
