//! Proof that every computed number that is stored or sent fits its field. That includes the keys of new rows.
//!
//! The types of the parts give a first range of a number. The guards narrow it: those of the outcomes above are false,
//! and the outcome's own is true. Each comparison in them becomes a *relation*, a linear expression that is at least 0.
//! After `input.n > self.stock` was false, `self.stock - input.n` is one, so that subtracting `n` from the stock never
//! leaves a negative number. State facts are not used: a row that was loaded by hand may break them.

mod extremes;
#[cfg(feature = "tools")]
mod field_ranges;
mod linear;
#[cfg(feature = "tools")]
mod list_length;
mod lower_limit;
mod relations;

#[cfg(feature = "tools")]
pub(crate) use field_ranges::stored_numbers;
pub(super) use linear::integer;
#[cfg(feature = "tools")]
pub(crate) use list_length::longest_list;

use super::ranges::Range;
use super::scope::GlobalScope;
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{
    Command, CommandId, Effect, Expr, Field, OutcomeId, RelatedChange, Root, SpanId, StateId, System, Target, Type,
    TypeKind, ValueExpr,
};
use crate::print::{Printer, duration};
use crate::storage::record_fields;
use std::borrow::Cow;

use relations::ReadRanges;
pub(super) use relations::Relations;

/// The most parts of an `&&` or an `||` that are examined one by one. For each, all guards are read again.
const MAX_CASES: usize = 8;

/// Reports each computed number of a command that may be outside the range of its field.
pub(super) fn check(system: &System, id: CommandId, scope: &GlobalScope<'_>) {
    let mut reported = Vec::new();
    each_number(system, system.command(id), None, &mut |number, known| {
        if !reported.contains(&number.at) && number.report_outside(system.command(id), known, scope) {
            reported.push(number.at);
        }
    });
}

/// Returns the values that the types of its parts permit for a number in a guard.
pub(super) fn range_in_guard(system: &System, command: &Command, number: &Expr) -> Range {
    Relations::new(system, command, None, None).range_of_types(number)
}

/// Calls `visit` for each computed number of a command, in each state in which its outcome can answer. `read` limits
/// the values of all paths; keys, and numbers in events and errors, are left out then.
fn each_number(
    system: &System,
    command: &Command,
    read: Option<ReadRanges<'_>>,
    visit: &mut impl FnMut(&WrittenNumber<'_>, &Relations<'_>),
) {
    let mut written = Vec::new();
    for outcome in command.outcome_ids() {
        collect_stored_numbers(system, command, outcome, &mut written);
        if read.is_none() {
            collect_sent_numbers(system, command, outcome, &mut written);
            collect_new_keys(system, command, outcome, &mut written);
        }
    }
    if written.is_empty() {
        return;
    }
    let entity = system.entity(command.entity);
    for place in std::iter::once(None).chain(entity.state_ids().map(Some)) {
        for outcome in command.answers.at(place) {
            let mut numbers = written.iter().filter(|number| number.outcome == *outcome).peekable();
            if numbers.peek().is_some()
                && let Some(known) = Relations::new(system, command, place, read).answering(*outcome)
            {
                numbers.for_each(|number| visit(number, &known));
            }
        }
    }
}

/// The condition of a conditional value, and whether it holds.
type Decision<'s> = (&'s Expr, bool);

/// A computed number and the field that receives it.
struct WrittenNumber<'s> {
    outcome: OutcomeId,
    /// The change of another row to which the number belongs.
    also: Option<&'s RelatedChange>,
    field: &'s Field,
    /// The type of the field, or of its elements.
    ty: &'s Type,
    value: &'s Expr,
    /// The conditions that choose it, with their values.
    branch: Vec<Decision<'s>>,
    at: SpanId,
}

fn collect_stored_numbers<'s>(
    system: &'s System,
    command: &'s Command,
    id: OutcomeId,
    written: &mut Vec<WrittenNumber<'s>>,
) {
    let outcome = command.outcome(id);
    let also = outcome.also.iter().flat_map(|also| also.sets.iter().map(move |set| (Some(also), also.entity(), set)));
    for (also, entity, set) in outcome.sets.iter().map(|set| (None, command.entity, set)).chain(also) {
        let field = system.entity(entity).field(set.field);
        collect_parts(system, (field, &field.ty), &set.value, &[], &mut |field, ty, value, branch| {
            written.push(WrittenNumber { outcome: id, also, field, ty, value, branch, at: set.at });
        });
    }
}

/// Collects the computed keys of the rows that an outcome creates. Any other row exists, so its key is in range.
fn collect_new_keys<'s>(system: &'s System, command: &'s Command, id: OutcomeId, written: &mut Vec<WrittenNumber<'s>>) {
    for also in &command.outcome(id).also {
        if let (Effect::Create(_), Target::One(lookup)) = (&also.effect, &also.target)
            && let Root::Key(_, value) = &lookup.key.root
        {
            collect_key_parts(system, &system.entity(lookup.entity).key, value, &mut |field, value| {
                written.push(WrittenNumber {
                    outcome: id,
                    also: Some(also),
                    field,
                    ty: &field.ty,
                    value,
                    branch: Vec::new(),
                    at: also.at,
                });
            });
        }
    }
}

/// Calls `found` for each constant or computed part of a key, with the field that receives it.
fn collect_key_parts<'s>(
    system: &'s System,
    field: &'s Field,
    key: &'s Expr,
    found: &mut impl FnMut(&'s Field, &'s Expr),
) {
    match key {
        Expr::Path(_) => {}
        Expr::Record(_, values) => {
            for (field, value) in record_fields(system, &field.ty).iter().zip(values) {
                value.iter().for_each(|value| collect_key_parts(system, field, value, found));
            }
        }
        value => found(field, value),
    }
}

fn collect_sent_numbers<'s>(
    system: &'s System,
    command: &'s Command,
    id: OutcomeId,
    written: &mut Vec<WrittenNumber<'s>>,
) {
    let outcome = command.outcome(id);
    let mut collect = |also, fields: &'s [Field], values: &'s [ValueExpr]| {
        for (field, value) in fields.iter().zip(values) {
            collect_parts(system, (field, &field.ty), value, &[], &mut |field, ty, value, branch| {
                written.push(WrittenNumber { outcome: id, also, field, ty, value, branch, at: outcome.name.at });
            });
        }
    };
    if let Effect::Reject { error, payload } = &outcome.effect {
        collect(None, &system.errors[error.0].fields, payload);
    }
    let related = outcome.also.iter().flat_map(|also| also.emits.iter().map(move |emission| (Some(also), emission)));
    for (also, emission) in outcome.emits.iter().map(|emission| (None, emission)).chain(related) {
        collect(also, &system.events[emission.event.0].fields, &emission.payload);
    }
}

/// Calls `found` for each computed number in a value, with the field or the part of a record that receives it.
fn collect_parts<'s>(
    system: &'s System,
    (field, ty): (&'s Field, &'s Type),
    value: &'s ValueExpr,
    branch: &[Decision<'s>],
    found: &mut impl FnMut(&'s Field, &'s Type, &'s Expr, Vec<Decision<'s>>),
) {
    match value {
        ValueExpr::Number(condition) if condition.is_condition() => {}
        ValueExpr::Number(number) => found(field, ty, number, branch.to_vec()),
        ValueExpr::If(choice) => {
            for holds in [true, false] {
                let branch = [branch, &[(choice.condition(), holds)]].concat();
                collect_parts(system, (field, ty), choice.branch(holds), &branch, found);
            }
        }
        ValueExpr::List(_, edits) => {
            let (Type::List(ty) | Type::Set(ty)) = ty else { return };
            edits.iter().for_each(|(_, element)| collect_parts(system, (field, ty), element, branch, found));
        }
        ValueExpr::Record(id, values) => {
            let TypeKind::Record(fields) = &system.type_def(*id).kind else { return };
            fields
                .iter()
                .zip(values)
                .for_each(|(field, value)| collect_parts(system, (field, &field.ty), value, branch, found));
        }
        ValueExpr::Literal(_) | ValueExpr::Path(_) | ValueExpr::Retained(_) | ValueExpr::Absent => {}
    }
}

impl WrittenNumber<'_> {
    /// The range of the number. `None` if no row receives it.
    fn range(&self, known: &Relations<'_>) -> Option<Range> {
        Some(self.for_receiving_row(known)?.range(self.value))
    }

    /// Adds what is known of the row that receives the number, and of its branch. `None` if no step computes it.
    fn for_receiving_row<'k, 's>(&self, known: &'k Relations<'s>) -> Option<Cow<'k, Relations<'s>>> {
        let of_row = match self.also.map(|also| &also.target) {
            Some(Target::Each { entity, condition }) => known.clone().bind(*entity, condition)?,
            _ if self.branch.is_empty() => return Some(Cow::Borrowed(known)),
            _ => known.clone(),
        };
        // The conditions can decide parts of the guards and of each other, so all are read once more.
        let of_branch =
            |known| self.branch.iter().try_fold(known, |known, (it, holds)| Relations::learn(known, it, *holds));
        Some(Cow::Owned(of_branch(of_branch(of_row)?.answering(self.outcome)?)?))
    }

    /// Returns true if a guard requires `a || b`, and the number fits both where `a` holds and where `b` does. The
    /// relations only keep what these cases have in common, which may not decide the guards above.
    fn fits_in_each_case(&self, guard: &Expr, known: &Relations<'_>) -> bool {
        let allowed = Range::of_type(known.system, self.ty);
        let range_in = |case: &Expr| self.range(&known.clone().learn(case, true)?.answering(self.outcome)?);
        match guard {
            Expr::All(parts) => parts.iter().take(MAX_CASES).any(|part| self.fits_in_each_case(part, known)),
            Expr::Any(cases) if cases.len() <= MAX_CASES => {
                cases.iter().filter_map(range_in).all(|found| allowed.low <= found.low && found.high <= allowed.high)
            }
            _ => false,
        }
    }

    /// Reports the number if it may be outside the range of its field. Returns true if it was reported.
    fn report_outside(&self, command: &Command, known: &Relations<'_>, scope: &GlobalScope<'_>) -> bool {
        let system = known.system;
        let Some(found) = self.range(known) else { return false };
        let allowed = Range::of_type(system, self.ty);
        let (reached, end, word, symbol) = if found.high > allowed.high {
            (found.high, allowed.high, "largest", ">")
        } else if found.low < allowed.low {
            (found.low, allowed.low, "smallest", "<")
        } else {
            return false;
        };
        let guard = command.outcome(self.outcome).guard.as_ref();
        if guard.is_some_and(|guard| self.fits_in_each_case(guard, known))
            || self.for_receiving_row(known).is_some_and(|known| extremes::is_within(self.value, allowed, &known))
        {
            return false;
        }

        if let Some(problem) = super::standalone::part_outside_input(system, command, self.field, self.at) {
            scope.report(problem);
            return true;
        }

        let mut printer = Printer::new(system).in_command(command);
        if let Some(Target::Each { entity, .. }) = self.also.map(|also| &also.target) {
            printer = printer.bind(*entity).1;
        }
        let value = printer.expr(self.value);
        let (ty, field) = (printer.ty(self.ty), &self.field.name);
        let text = |number: i128| if system.is_duration(self.ty) { duration(number) } else { number.to_string() };
        // A guard at the end of 64 bits says nothing about the domain.
        let has_no_range = [i64::MIN, i64::MAX].map(i128::from).contains(&end);
        let [reached, end] = [reached, end].map(text);
        let message =
            format!("`{value}` may be {reached} here, and {end} is the {word} `{ty}` that `{field}` can have");
        // A number would suit only one width.
        let end = if ty == "usize" && found.high > allowed.high { "usize::MAX".to_owned() } else { end };
        let help = if scope.is_machine() && ty == "Duration" {
            "a `Duration` can be negative or huge: give the field a type such as `newtype Pause(Duration in 0s..=1h);`"
                .to_owned()
        } else if scope.is_machine() {
            let (test, limit) = if found.high > allowed.high { ("<=", "min") } else { (">=", "max") };
            let limited = format!("write `{limit}({value}, {end})`");
            match command.outcome(self.outcome).effect {
                // A narrower guard would let the worst inputs through.
                Effect::Reject { .. } => limited,
                _ => format!("add `{value} {test} {end}` to the guard, or {limited}"),
            }
        } else if has_no_range {
            "give the numbers a type with a range, such as `newtype Count(Int in 0..=1000);`, and let an outcome above \
             answer where the result leaves it"
                .to_owned()
        } else {
            let mut reads_row = false;
            self.value.visit_paths(&mut |path| reads_row |= path.root == Root::Row);
            let may_be_absent = command.answers.at(None).iter().any(|other| *other >= self.outcome);
            let test = if reads_row && may_be_absent { "present && " } else { "" };
            format!("let an outcome above answer `when {test}{value} {symbol} {end}`")
        };
        scope.report(Diagnostic::new(Code::OutOfRange, self.at, message).help(help));
        true
    }
}

/// The state of the addressed row for which a command is examined. `None` if the row does not exist.
type StateOrAbsent = Option<StateId>;
