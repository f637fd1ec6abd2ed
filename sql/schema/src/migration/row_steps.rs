//! The ways in which the commands of one version can change a stored row.
//!
//! A condition here is about the row after the step. It reads the earlier value of a written column `amount` as the
//! column `amount before`. So `edited when input.amount >= self.amount => set { amount }` gives
//! `amount >= amount before`. The parts of a guard that read anything else are left out, which only allows more steps.

use crate::condition::{ColumnPath, Condition, Operand};
use crate::table::Table;
use selvedge_spec::ir::Arithmetic;
use selvedge_spec::ir::{
    Assignment, Change, Command, Comparison, Effect, Expr, Literal, OutcomeId, Path, Root, StateId, Target, ValueExpr,
};
use selvedge_spec::storage::{StoredType, column_name};
use std::collections::BTreeMap;

/// A change of a row that exists before and after it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RowStep {
    pub(super) from: StateId,
    pub(super) to: StateId,
    /// The columns that it sets or clears.
    pub(super) written: Vec<String>,
}

/// Lists the steps of a table's rows, each with a condition that is true whenever a command takes it.
pub(super) fn row_steps(table: &Table<'_>) -> BTreeMap<RowStep, Condition> {
    let mut steps = BTreeMap::new();
    for command in &table.system.commands {
        for outcome in command.outcome_ids() {
            let targets = command.outcome(outcome).also.iter().map(|also| Some(&also.target));
            let changes = command.outcome(outcome).changes(command.entity).zip([None].into_iter().chain(targets));

            for (change, target) in changes.filter(|(change, _)| change.entity == table.id) {
                let row = ChangedRow::new(table, change, target);
                let condition = row.condition_of(command, outcome);
                let can_answer = |state| target.is_some() || command.answers.at(Some(state)).contains(&outcome);
                for step in table.entity.state_ids().filter(|it| can_answer(*it)).filter_map(|it| row.step_from(it)) {
                    let here = condition.in_state(table.entity.state(step.from).name.as_str());
                    let known = steps.remove(&step).unwrap_or(Condition::FALSE);
                    steps.insert(step, Condition::any([known, here]));
                }
            }
        }
    }
    steps
}

/// A place with the value that it has before a step which writes these columns.
pub(super) fn before(written: &[String], place: &ColumnPath) -> Operand {
    let mark = if written.contains(&place.column) { " before" } else { "" };
    Operand::ColumnPath(ColumnPath { column: format!("{}{mark}", place.column), ..place.clone() })
}

/// A row that an outcome changes.
struct ChangedRow<'a> {
    table: &'a Table<'a>,
    change: Change<'a>,
    /// `None` for the addressed row.
    target: Option<&'a Target>,
    /// The root by which the command's expressions read the row.
    root: Root,
    written: Vec<String>,
}

impl<'a> ChangedRow<'a> {
    fn new(table: &'a Table<'a>, change: Change<'a>, target: Option<&'a Target>) -> Self {
        let root = match target {
            None => Root::Row,
            Some(Target::One(lookup)) => Root::Other(lookup.clone().into()),
            Some(Target::Each { .. }) => Root::Bound(0),
        };
        let fields = change.sets.iter().map(|set| &set.field).chain(change.clears);
        let written = fields.map(|id| column_name(table.entity.field(*id))).collect();
        Self { table, change, target, root, written }
    }

    fn step_from(&self, from: StateId) -> Option<RowStep> {
        let to = match *self.change.effect {
            Effect::Move(id) if self.table.entity.move_(id).from.contains(&from) => self.table.entity.move_(id).to,
            Effect::Update => from,
            _ => return None,
        };
        Some(RowStep { from, to, written: self.written.clone() })
    }

    /// A condition that is true whenever an outcome answers and changes the row. Its state is that before the step.
    fn condition_of(&self, command: &Command, outcome: OutcomeId) -> Condition {
        let mut parts = Vec::new();
        for tried in command.outcome_ids().filter(|tried| *tried <= outcome) {
            parts.extend(command.outcome(tried).guard.iter().map(|guard| self.implied_by(guard, tried == outcome)));
        }
        if let Some(Target::Each { condition, .. }) = self.target {
            parts.push(self.implied_by(condition, true));
        }
        parts.extend(self.change.sets.iter().filter_map(|set| self.equation(set)));
        Condition::all(parts)
    }

    /// A condition that is true whenever an expression has this truth value.
    fn implied_by(&self, expr: &Expr, truth: bool) -> Condition {
        let chain = |parts: Vec<_>, needs_all| if needs_all { Condition::all(parts) } else { Condition::any(parts) };
        let each = |parts: &[Expr]| parts.iter().map(|part| self.implied_by(part, truth)).collect();
        match expr {
            Expr::Not(inner) => self.implied_by(inner, !truth),
            Expr::All(parts) => chain(each(parts), truth),
            Expr::Any(parts) => chain(each(parts), !truth),
            Expr::Implies(premise, claim) => {
                chain(vec![self.implied_by(premise, !truth), self.implied_by(claim, truth)], !truth)
            }
            atom => self.atom(atom).map_or(Condition::TRUE, |atom| if truth { atom } else { atom.negated() }),
        }
    }

    /// `None` if the row does not decide the test.
    fn atom(&self, expr: &Expr) -> Option<Condition> {
        match expr {
            Expr::Exists(root, exists) if *root == self.root => Some(Condition::constant(*exists)),
            Expr::In(root, states) if *root == self.root => {
                self.table.condition(&Expr::In(Root::Bound(0), states.clone()))
            }
            Expr::Is(path, is_some) => {
                let presence = self.table.condition(&Expr::Is(self.in_table(path)?, *is_some))?;
                Some(presence.substitute(&|place| Some(before(&self.written, place))))
            }
            Expr::Compare(comparison, a, b) => Some(Condition::Compare(*comparison, self.value(a)?, self.value(b)?)),
            Expr::Path(_) => {
                let truth = self.value(&Expr::Literal(Literal::Bool(true)))?;
                Some(Condition::Compare(Comparison::Eq, self.value(expr)?, truth))
            }
            _ => None,
        }
    }

    /// The value of an expression, if it consists of constants, fields of the row, and values that the row stores.
    fn value(&self, expr: &Expr) -> Option<Operand> {
        match expr {
            Expr::Literal(_) => self.table.operand(expr),
            Expr::Convert(_, inner) => self.value(inner),
            Expr::Arithmetic(Arithmetic::Bits(..), ..) => None,
            Expr::Arithmetic(operation, a, b) => {
                Some(Operand::Computed(*operation, self.value(a)?.into(), self.value(b)?.into()))
            }
            Expr::Path(path) if let Some(field) = self.in_table(path) => {
                let Operand::ColumnPath(place) = self.table.operand(&Expr::Path(field))? else { return None };
                if is_plain(&place) { Some(before(&self.written, &place)) } else { None }
            }
            Expr::Path(path) => {
                let stores_it = |set: &&Assignment| matches!(&set.value, ValueExpr::Path(source) if source == path);
                self.change.sets.iter().filter(stores_it).find_map(|set| self.column_of(set))
            }
            _ => None,
        }
    }

    fn equation(&self, set: &Assignment) -> Option<Condition> {
        let value = match &set.value {
            ValueExpr::Literal(literal) => self.value(&Expr::Literal(literal.clone())),
            ValueExpr::Path(path) if path.root == self.root => self.value(&Expr::Path(path.clone())),
            ValueExpr::Number(number) => self.value(number),
            _ => None,
        };
        Some(Condition::Compare(Comparison::Eq, self.column_of(set)?, value?))
    }

    /// The column that an assignment writes, if it always gets a plain value.
    fn column_of(&self, set: &Assignment) -> Option<Operand> {
        let field = self.table.entity.field(set.field);
        let place = self.table.place(field);
        if is_plain(&place) && !field.optional { Some(Operand::ColumnPath(place)) } else { None }
    }

    /// A path as the table's rules write it; `None` if it begins elsewhere than at the row.
    fn in_table(&self, path: &Path) -> Option<Path> {
        if path.root == self.root { Some(Path { root: Root::Bound(0), steps: path.steps.clone() }) } else { None }
    }
}

/// Returns true if a place holds a single value, which the database stores exactly.
fn is_plain(place: &ColumnPath) -> bool {
    matches!(place.ty, StoredType::Int | StoredType::Bool | StoredType::Text)
}
