//! Evaluates the conditions and effects of a declaration to terms.
//!
//! On known rows and inputs, the result must be that of the interpreter. Anything that cannot be read or expressed is
//! [`Term::Unknown`], never a guess. Each read of another row must be recorded in the `meter`, if there is one: an
//! index keeps results of this evaluator, and computes one again only if something changes that was recorded for it.
//!
//! For example, a guard says that the input `amount` is at most the field `balance`, which is 10. If the log shows the
//! amount 3, the guard is `Bool(true)`. If the amount is the variable `x`, it is the term `x <= 10`. If the row is
//! unknown, it is `Unknown`.
//!
//! This file evaluates conditions and paths. `changes` evaluates effects, `aggregates` quantifiers and sums over rows,
//! and `lists` the elements of lists.

mod aggregates;
mod changes;
mod lists;

pub(crate) use changes::Selection;

use super::row::RowRef;
use super::term::Term;
use super::time::TimeOperator;
use crate::follow::index::{IndexSource, Meter};
use crate::follow::knowledge::Knowledge;
use crate::line::Window;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{
    Command, Expr, Lookup, OutcomeId, Path, RelatedChange, Root, Slot, Step, System, Target, Time,
};

/// The rows and the input that a condition can read.
#[derive(Clone, Copy)]
pub(crate) struct TermEvaluator<'a> {
    system: &'a System,
    /// The other rows; `None` if all of them are unknown.
    others: Option<&'a Knowledge<'a>>,
    input: &'a [Term],
    /// `self` in a command, `before` in a rule.
    row: RowRef<'a>,
    /// `after` in a rule.
    after: RowRef<'a>,
    /// The row of the innermost quantifier.
    bound: Option<QuantifiedRow<'a>>,
    /// The bound elements of lists with their indices, outermost first.
    elements: &'a [(i128, &'a Value)],
    /// The row that `also E[key]` changes.
    target: Option<(&'a Lookup, RowRef<'a>)>,
    /// Limits and records the reads of other rows. An aggregate that exceeds the limit is unknown.
    meter: Option<&'a Meter>,
    /// Without a clock, `now` is unknown.
    clock: Option<StepClock>,
}

/// The value of `now` in one step.
#[derive(Clone, Copy)]
struct StepClock {
    window: Window,
    /// The number of the step on the path to a line. Each step has its own variable for `now`.
    step: u32,
}

/// The row that a quantifier binds.
#[derive(Clone, Copy)]
struct QuantifiedRow<'a> {
    /// The number of enclosing quantifiers.
    depth: usize,
    row: RowRef<'a>,
    /// The evaluator outside the quantifier, which has the rows of the enclosing ones.
    outer: &'a TermEvaluator<'a>,
}

impl<'a> TermEvaluator<'a> {
    pub(crate) fn new(
        system: &'a System,
        others: Option<&'a Knowledge<'a>>,
        input: &'a [Term],
        row: RowRef<'a>,
    ) -> Self {
        Self {
            system,
            others,
            input,
            row,
            after: RowRef::Unknown,
            bound: None,
            elements: &[],
            target: None,
            meter: None,
            clock: None,
        }
    }

    /// Gives `now` a value in a window.
    pub(crate) fn during(self, window: Window) -> Self {
        self.as_step(0, window)
    }

    /// Gives `now` a value in a window, independent of its value in the steps with other numbers.
    pub(crate) fn as_step(self, number: u32, window: Window) -> Self {
        Self { clock: Some(StepClock { window, step: number }), ..self }
    }

    pub(crate) fn with_after(self, after: RowRef<'a>) -> Self {
        Self { after, ..self }
    }

    pub(crate) fn with_meter(self, meter: &'a Meter) -> Self {
        Self { meter: Some(meter), ..self }
    }

    /// Binds a row, as a quantifier does.
    pub(crate) fn with_bound(&'a self, row: RowRef<'a>) -> Self {
        Self { bound: Some(QuantifiedRow { depth: self.depth(), row, outer: self }), ..*self }
    }

    /// The number of bound rows.
    fn depth(&self) -> usize {
        self.bound.map_or(0, |bound| bound.depth + 1)
    }

    fn record(&self, source: impl FnOnce() -> IndexSource) {
        if let Some(meter) = self.meter {
            meter.record(source());
        }
    }

    /// The condition under which an outcome answers: its guard is the first that holds.
    pub(crate) fn answers(&self, command: &Command, outcome: OutcomeId) -> Term {
        let possible = command.answers.at(self.row.state());
        let earlier = possible.iter().take_while(|id| **id != outcome).map(|id| self.guard(command, *id).negated());
        Term::Bool(possible.contains(&outcome)).and(|| Term::all(earlier)).and(|| self.guard(command, outcome))
    }

    fn guard(&self, command: &Command, outcome: OutcomeId) -> Term {
        command.outcome(outcome).guard.as_ref().map_or(Term::Bool(true), |guard| self.holds(guard))
    }

    /// Lets conditions read the row that `also` finds by its key.
    pub(crate) fn with_target(&self, also: &'a RelatedChange, row: RowRef<'a>) -> Self {
        match &also.target {
            Target::One(lookup) => Self { target: Some((lookup, row)), ..*self },
            Target::Each { .. } => *self,
        }
    }

    /// The condition under which an expression is true. A Boolean field is no condition yet: it may be absent, or have
    /// several cases. Comparing it with `true` resolves both, and leaves a term that is a condition already as it is.
    pub(crate) fn holds(&self, condition: &Expr) -> Term {
        match self.term(condition) {
            known @ Term::Bool(_) => known,
            term => term.equals(&Term::Bool(true)),
        }
    }

    fn term(&self, expr: &Expr) -> Term {
        match expr {
            Expr::Literal(literal) => (&Value::from(literal)).into(),
            Expr::Path(path) => self.path(path),
            Expr::Compare(comparison, left, right) => self.term(left).compare(*comparison, &self.term(right)),
            Expr::Is(path, is_some) => self.has_presence(path, *is_some),
            Expr::In(root, states) => {
                self.read(root, |row| Term::Bool(row.state().is_some_and(|state| states.contains(&state))))
            }
            Expr::Exists(root, exists) => self.read(root, |row| Term::Bool(row.state().is_some() == *exists)),
            Expr::Position(depth) => Term::Int(self.elements[*depth].0),
            Expr::Elements(elements) => self.over_elements(elements),
            // `basis is gone` is about the time since the command was issued, which the evaluator does not know.
            Expr::Gone => Term::Unknown,
            Expr::Time(time) => self.instant(time),
            Expr::Not(inner) => self.holds(inner).negated(),
            Expr::All(parts) => Term::all(parts.iter().map(|part| self.holds(part))),
            Expr::Any(parts) => Term::any(parts.iter().map(|part| self.holds(part))),
            Expr::Implies(premise, conclusion) => {
                let is_violated = self.holds(premise).and(|| self.holds(conclusion).negated());
                is_violated.negated()
            }
            Expr::Quantified { .. } | Expr::Count(_) | Expr::Sum(..) | Expr::Unique(..) => self.aggregate(expr),
            Expr::Arithmetic(operator, left, right) => Term::compute(*operator, self.term(left), self.term(right)),
            Expr::Convert(_, inner) => self.term(inner),
            Expr::Record(_, fields) => {
                let term = |field: &Option<Expr>| field.as_ref().map_or(Term::Absent, |field| self.term(field));
                Term::record(fields.iter().map(term).collect())
            }
        }
    }

    /// Evaluates `path is some`, or `path is none` if `is_some` is false.
    fn has_presence(&self, path: &Path, is_some: bool) -> Term {
        if let Some(value) = self.known_value(path) {
            return Term::Bool(value.is_some() == is_some);
        }
        let is_absent = self.path(path).equals(&Term::Absent);
        if is_some { is_absent.negated() } else { is_absent }
    }

    fn instant(&self, time: &Time) -> Term {
        let operator = match time {
            Time::Now => return self.now(),
            Time::Millis(_) => TimeOperator::Millis,
            Time::Instant(_) => TimeOperator::Instant,
            Time::Months(..) => TimeOperator::Months,
            Time::Next(..) => TimeOperator::Next,
        };
        let operands = time.operands().map(|operand| self.term(operand));
        // `next(anchor, period)` is the first such instant after `now`, so its term has `now` as a further operand.
        let last_operand = if operator == TimeOperator::Next { Some(self.now()) } else { None };
        Term::time(operator, operands.chain(last_operand).collect())
    }

    fn now(&self) -> Term {
        self.clock.map_or(Term::Unknown, |StepClock { window, step }| window.now_millis(step))
    }

    /// The value at a path, if that leads into a field of a known row. This shortcut copies no record on the way.
    fn known_value(&self, path: &Path) -> Option<&'a Option<Value>> {
        let [Step::Slot(Slot::Field(id)), rest @ ..] = &path.steps[..] else { return None };
        let RowRef::Known(row) = self.row_in_scope(&path.root) else { return None };
        rest.iter().try_fold(&row.fields[id.0], |value, step| match (value, step) {
            (Some(Value::Record(fields)), Step::Field(index)) => Some(&fields[*index]),
            _ => None,
        })
    }

    fn row_in_scope(&self, root: &Root) -> RowRef<'a> {
        match (root, self.bound) {
            (Root::Row | Root::Before, _) => self.row,
            (Root::After, _) => self.after,
            (Root::Bound(wanted), Some(bound)) if bound.depth == *wanted => bound.row,
            (Root::Bound(_), Some(bound)) => bound.outer.row_in_scope(root),
            _ => RowRef::Unknown,
        }
    }

    /// The value at a path. The root and the first step together name a value, and each further step selects a field
    /// of a record. In `self.address.city`, they name the field `address` of the row, from which `city` is selected.
    pub(crate) fn path(&self, path: &Path) -> Term {
        if let Some(value) = self.known_value(path) {
            return value.into();
        }
        let start = match (&path.root, path.steps.first()) {
            (Root::Input, Some(Step::Input(index))) => self.input[*index].clone(),
            // These two roots are values themselves. Their first step, `Step::Element` or `Slot::Key`, selects nothing.
            (Root::Element(depth), _) => self.elements[*depth].1.into(),
            (Root::Key(_, key), _) => self.term(key),
            (root, Some(Step::Slot(slot))) => self.read(root, |row| row.slot(*slot)),
            _ => Term::Unknown,
        };
        path.steps.iter().skip(1).fold(start, |value, step| match step {
            Step::Field(index) => value.field(*index),
            _ => Term::Unknown,
        })
    }

    /// Applies `term_of` to the row at which a path starts. A key with variables gives one case for each row.
    fn read(&self, root: &Root, term_of: impl Fn(RowRef) -> Term) -> Term {
        let unless_unknown = |row: RowRef| if row.is_unknown() { Term::Unknown } else { term_of(row) };
        let Root::Other(lookup) = root else { return unless_unknown(self.row_in_scope(root)) };
        if let Some((target, row)) = self.target
            && **lookup == *target
        {
            return unless_unknown(row);
        }

        let Some(others) = self.others else { return Term::Unknown };
        let key = self.path(&lookup.key);
        if key.is_constant() {
            // No row has a key that is absent, or a number beyond 64 bits.
            let Some(value) = key.value() else { return term_of(RowRef::Absent) };
            self.record(|| IndexSource::Row(lookup.entity, value.clone()));
            return unless_unknown(others.row(lookup.entity, &value));
        }

        if key == Term::Unknown || !others.knows(lookup.entity) {
            return Term::Unknown;
        }
        self.record(|| IndexSource::AllRows(lookup.entity));
        read_by_cases(&key, others.rows(lookup.entity), term_of)
    }
}

/// Reads the row with a symbolic key: there is a case for each of `rows`, and one in which none has the key.
fn read_by_cases<'r>(key: &Term, rows: impl Iterator<Item = RowRef<'r>>, term_of: impl Fn(RowRef) -> Term) -> Term {
    let cases: Vec<_> = rows.map(|row| (key.equals(&row.slot(Slot::Key)), term_of(row))).collect();
    let is_absent = Term::all(cases.iter().map(|(has_key, _)| has_key.clone().negated()));
    Term::cases(cases.into_iter().chain([(is_absent, term_of(RowRef::Absent))]))
}
