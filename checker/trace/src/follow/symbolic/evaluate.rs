//! Evaluates the conditions and effects of a declaration to terms.
//!
//! On known rows and inputs, the result must be that of the interpreter. Anything that cannot be read or expressed is
//! [`Term::Unknown`], never a guess. Each read of another row is recorded in the meter, because an index computes a
//! place again only if one of its recorded sources changes.
//!
//! For example, a guard says that the input `amount` is at most the field `balance`, which is 10. If the log shows the
//! amount 3, the guard is `Bool(true)`. If the amount is the variable `x`, it is the term `x <= 10`. If the row is
//! unknown, it is `Unknown`.

mod aggregates;
mod lists;

use super::row::{Possibility, RowRef, SymbolicRow};
use super::term::Term;
use super::time::TimeOperator;
use crate::follow::index::{IndexSource, Meter};
use crate::follow::knowledge::Knowledge;
use crate::line::Window;
use selvedge_spec::interpret::{Row, Value};
use selvedge_spec::ir::{
    Change, Command, Effect, Expr, FieldId, Lookup, OutcomeId, Path, RelatedChange, Root, Slot, StateId, Step, System,
    Target, Time, ValueExpr,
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
    /// The bound elements of lists, outermost first.
    elements: &'a [&'a Value],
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

    /// The condition under which `also` changes this row, and the evaluator for the values that it writes.
    pub(crate) fn selects(&'a self, also: &'a RelatedChange, key: &Term, row: RowRef<'a>) -> (Term, Self) {
        match &also.target {
            Target::One(lookup) => (self.path(&lookup.key).equals(key), self.with_target(also, row)),
            Target::Each { condition, .. } => {
                let inner = self.with_bound(row);
                (Term::Bool(row.state().is_some()).and(|| inner.holds(condition)), inner)
            }
        }
    }

    /// Lets conditions read the row that `also` finds by its key.
    pub(crate) fn with_target(&self, also: &'a RelatedChange, row: RowRef<'a>) -> Self {
        match &also.target {
            Target::One(lookup) => Self { target: Some((lookup, row)), ..*self },
            Target::Each { .. } => *self,
        }
    }

    /// Returns true if a change leads from one state, or absence, to the other.
    #[inline]
    pub(crate) fn leads(system: &System, change: Change, from: Option<StateId>, to: Option<StateId>) -> bool {
        let entity = system.entity(change.entity);
        match (change.effect, from) {
            (Effect::Keep | Effect::Reject { .. }, _) | (Effect::Update, Some(_)) => from == to,
            (Effect::Create | Effect::CreateIn(_), None) => to == Some(entity.created_in(change.effect)),
            (Effect::Delete, Some(_)) => to.is_none(),
            (Effect::Move(id), Some(from)) => {
                to == Some(entity.move_(*id).to) && entity.move_(*id).from.contains(&from)
            }
            _ => false,
        }
    }

    /// The row after a change. `None` if the change is impossible.
    pub(crate) fn apply(&self, change: Change, key: &Term, before: RowRef, condition: Term) -> Option<Possibility> {
        let entity = self.system.entity(change.entity);
        if condition.is(false) {
            return None;
        }

        let mut states_or_absent = entity.state_ids().map(Some).chain([None]);
        let state = states_or_absent.find(|to| Self::leads(self.system, change, before.state(), *to))?;
        let fields = (0..entity.fields.len()).map(|index| self.written(change, before, FieldId(index)));
        let row = state.map(|state| SymbolicRow { key: key.clone(), state, fields: fields.collect() });
        Some(Possibility { row, condition })
    }

    /// The condition under which a change leaves the observed row.
    pub(crate) fn leaves(&self, change: Change, before: RowRef, after: Option<&Row>) -> Term {
        if !Self::leads(self.system, change, before.state(), after.map(|row| row.state)) {
            return Term::Bool(false);
        }

        let fields = after.map_or(&[][..], |row| &row.fields).iter().enumerate();
        let equal = fields.map(|(index, value)| match change.sets.iter().find(|set| set.field.0 == index) {
            Some(set) => self.gives(&set.value, value.as_ref()),
            None => self.written(change, before, FieldId(index)).equals(&value.into()),
        });
        Term::all(equal)
    }

    /// The condition under which the fields that a change sets get the values of the observed row.
    pub(crate) fn sets(&self, change: Change, after: Option<&Row>) -> Term {
        let Some(after) = after else { return Term::Bool(true) };
        Term::all(change.sets.iter().map(|set| self.gives(&set.value, after.fields[set.field.0].as_ref())))
    }

    /// The condition under which a source has the observed value.
    fn gives(&self, source: &ValueExpr, value: Option<&Value>) -> Term {
        match (source, value) {
            (ValueExpr::Record(_, sources), Some(Value::Record(fields))) => {
                Term::all(sources.iter().zip(fields.iter()).map(|(source, field)| self.gives(source, field.as_ref())))
            }
            (ValueExpr::List(list, edits), Some(result)) if edits.len() == 1 => {
                let (edit, element) = &edits[0];
                self.edit_gives(list, *edit, element, result)
            }
            _ => self.source(source).equals(&value.map_or(Term::Absent, Term::from)),
        }
    }

    /// The value of a field after a change.
    fn written(&self, change: Change, before: RowRef, field: FieldId) -> Term {
        match change.sets.iter().find(|set| set.field == field) {
            Some(set) => self.source(&set.value),
            None if change.clears.contains(&field) => Term::Absent,
            None => before.slot(Slot::Field(field)),
        }
    }

    pub(crate) fn source(&self, source: &ValueExpr) -> Term {
        match source {
            ValueExpr::Literal(literal) => (&Value::from(literal)).into(),
            ValueExpr::Path(path) => self.path(path),
            ValueExpr::Record(_, fields) => Term::record(fields.iter().map(|field| self.source(field)).collect()),
            ValueExpr::Number(condition) if condition.is_condition() => {
                self.holds(condition).choose(Term::Bool(true), Term::Bool(false))
            }
            ValueExpr::Number(number) => self.term(number),
            ValueExpr::List(list, edits) => self.edited(list, edits),
            ValueExpr::Absent => Term::Absent,
        }
    }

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
            Expr::Is(path, some) if let Some(value) = self.known_value(path) => Term::Bool(value.is_some() == *some),
            Expr::Is(path, true) => self.path(path).equals(&Term::Absent).negated(),
            Expr::Is(path, false) => self.path(path).equals(&Term::Absent),
            Expr::In(root, states) => {
                self.read(root, |row| Term::Bool(row.state().is_some_and(|state| states.contains(&state))))
            }
            Expr::Exists(root, exists) => self.read(root, |row| Term::Bool(row.state().is_some() == *exists)),
            Expr::Elements(elements) => self.over_elements(elements),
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

    fn instant(&self, time: &Time) -> Term {
        let operator = match time {
            Time::Now => return self.now(),
            Time::Millis(_) => TimeOperator::Millis,
            Time::Instant(_) => TimeOperator::Instant,
            Time::Months(..) => TimeOperator::Months,
            Time::Next(..) => TimeOperator::Next,
        };
        let operands = time.operands().map(|operand| self.term(operand));
        let last_operand = if operator == TimeOperator::Next { Some(self.now()) } else { None };
        Term::time(operator, operands.chain(last_operand).collect())
    }

    fn now(&self) -> Term {
        self.clock.map_or(Term::Unknown, |StepClock { window, step }| window.now(step))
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

    pub(crate) fn path(&self, path: &Path) -> Term {
        if let Some(value) = self.known_value(path) {
            return value.into();
        }
        let first = match (&path.root, path.steps.first()) {
            (Root::Input, Some(Step::Input(index))) => self.input[*index].clone(),
            (Root::Element(depth), _) => self.elements[*depth].into(),
            (Root::Key(_, key), _) => self.term(key),
            (root, Some(Step::Slot(slot))) => self.read(root, |row| row.slot(*slot)),
            _ => Term::Unknown,
        };
        path.steps.iter().skip(1).fold(first, |value, step| match step {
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
