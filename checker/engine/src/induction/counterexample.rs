//! Shows a small world from which one step breaks a rule: a counterexample to induction.
//!
//! The world may be unreachable, so it explains a failed induction and refutes nothing. A *wish* is a formula that makes
//! the world more plausible or easier to read, and is given up if it excludes the step.

use super::Prover;
use super::assumptions::{assume, assume_if};
use super::claims::{InductiveClaim, StepId};
use super::model::SolverModel;
use super::proof::FailedClaim;
use super::session::SmtSession;
use super::solver::SolverAnswer;
use crate::report::{FirstRowReport, describe_path_from, first_rows_text, instant_text, skew_text};
use crate::simulation::tenants::{has_several_tenants, mixes_tenants};
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery, PathStep};
use selvedge_smt::encoding::clock::NOW;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::script::{RowFunction, SmtScript};
use selvedge_smt::encoding::{between, has_value};
use selvedge_spec::internal::places::ValueSort;
use selvedge_spec::interpret::{self, Input, Row, World, wire};
use selvedge_spec::ir::{CLOCK_START, EntityId, Type};
use std::sync::Arc;

/// The maximum number of rows of each entity that a step and a claim name in a small world.
const MAX_NAMED: usize = 3;

/// The maximum number of further rows of each entity.
pub(super) const MAX_SPARE: usize = 2;

/// The work for one question.
const QUESTION_WORK: u64 = 500_000;

/// The work for all questions about one claim.
const CLAIM_WORK: u64 = 3_000_000;

/// The maximum number of elements of a list that are printed.
const MAX_SHOWN: usize = 16;

const NANOS_PER_MILLI: i128 = 1_000_000;

/// A step that breaks a rule, from a world that may be unreachable.
pub(super) struct ShownStep {
    pub(super) text: String,
    /// The integers of the world and of the input.
    pub(super) numbers: Vec<i128>,
    /// True if the input or a row has several tenants.
    pub(super) mixes_tenants: bool,
}

/// The instants of a step, in milliseconds.
#[derive(Clone, Copy)]
struct Clocks {
    /// The true time.
    now: i64,
    /// The time that the command reads, which may be skewed.
    read: i64,
}

impl Clocks {
    /// The instants for a script that encodes no time.
    const AT_START: Self = Self { now: CLOCK_START, read: CLOCK_START };
}

/// Chooses the number of rows of each entity for a small world in which to seek the step of a script.
///
/// The world has a row for each key that the script names, at least one row of each entity that is read or referred to,
/// and `spare` further rows of each entity that is not a log of messages.
pub(super) fn rows_for_step(script: &SmtScript<'_>, claim: &InductiveClaim<'_>, spare: usize) -> Vec<usize> {
    let places = script.places;
    let system = places.system;
    let entities = || (0..system.entities.len()).map(EntityId);

    let mut read = claim.entities().unwrap_or_default();
    read.extend(entities().filter(|entity| script.is_read[entity.0]));
    let refers = |from: &EntityId, to: EntityId| {
        let is_key = |ty: &Type| *ty == Type::Ref(to) || matches!(ty, Type::Named(_)) && ty == system.identity(to);
        places.entities[from.0].iter().any(|place| is_key(&places.all[place].ty))
    };
    while let Some(next) = entities().find(|to| !read.contains(to) && read.iter().any(|from| refers(from, *to))) {
        read.insert(next);
    }

    let rows = |entity: EntityId| {
        let named = script.named[entity.0].len().min(MAX_NAMED) + usize::from(script.sums_over(entity));
        let least = usize::from(read.contains(&entity));
        let spare = if system.is_hidden(entity) { 0 } else { spare };
        named.max(least) + spare
    };
    entities().map(rows).collect()
}

impl<'a> Prover<'_, 'a> {
    /// Describes a simple world from which a step breaks the failed claim, or says why none was found. The world
    /// satisfies all proved `claims`, and as many of the unproved ones as it can.
    pub(super) fn counterexample(
        &self,
        session: &mut SmtSession<'_>,
        failure: &FailedClaim<'a>,
        claims: &[InductiveClaim<'a>],
    ) -> Result<ShownStep, String> {
        let without_world = |text| ShownStep { text, numbers: Vec::new(), mixes_tenants: false };
        let Some(failed_step) = failure.step else { return Ok(without_world(failure.reason.clone())) };
        let claim = &failure.claim;
        let (proved, likely): (Vec<_>, Vec<_>) = claims.iter().chain(&failure.guesses).partition(|it| it.is_proved);
        session.renew(CLAIM_WORK);

        // The failed step is sought in ever larger worlds. Invariants that were proved after the failure may exclude
        // it, so the other steps follow, each with one spare row.
        let places = self.setting.places;
        let other_steps = claim.steps(places.system).into_iter().filter(|step| *step != failed_step);
        let tries = (0..=MAX_SPARE).map(|spare| (failed_step, spare)).chain(other_steps.map(|step| (step, 1)));
        let mut gave_up = false;
        for (step, spare) in tries {
            // The script for any number of rows is not sent. It tells which rows the small world needs.
            let Some(unbounded) = claim.broken_by(SmtScript::untyped(places, None), step) else { continue };
            let small = claim.broken_by(SmtScript::for_example(places, &rows_for_step(&unbounded, claim, spare)), step);
            let Some(mut script) = small.filter(|script| script.unsupported.is_none()) else { continue };
            assume(&mut script, proved.iter().copied().chain([claim]));

            let text = std::mem::take(&mut script.text);
            let shown = session.with(&text, |session| {
                let answer = session.check(&[], QUESTION_WORK)?;
                gave_up |= answer == SolverAnswer::Unknown;
                if answer != SolverAnswer::Sat {
                    return Ok(None);
                }
                simplify(session, &mut script, step, &likely)?;
                let model = SolverModel::new(&mut session.solver, &mut script);
                Ok(self.describe_model(model, claim, step, unbounded.approximated))
            })?;
            if let Some(shown) = shown {
                return Ok(shown);
            }
        }

        Ok(without_world(self.describe_missing_world(session, claim, failed_step, gave_up)))
    }

    /// Says that a step has neither a proof nor a small counterexample. `gave_up` is true if a search for one was cut short.
    fn describe_missing_world(
        &self,
        session: &mut SmtSession<'_>,
        claim: &InductiveClaim<'_>,
        step: StepId,
        gave_up: bool,
    ) -> String {
        let unbounded = claim.broken_by(SmtScript::untyped(self.setting.places, None), step);
        let has_sums =
            unbounded.is_some_and(|script| (0..script.named.len()).any(|entity| script.sums_over(EntityId(entity))));
        let outcome = match (gave_up, has_sums) {
            (true, _) => "and on finding a small world in which it breaks",
            (false, true) => {
                "and found no world with up to 3 rows of each entity in which it breaks: that needs more rows, or a law of counts and sums that the induction lacks"
            }
            (false, false) => "and found no world with up to 3 rows of each entity in which it breaks",
        };
        format!(
            "{} gave up on proving that `{}` keeps the rule, {outcome}",
            session.solver.name(),
            self.step_name(step)
        )
    }

    /// Describes the step of a model. `approximates` names a construct for which the script is not exact. If there is
    /// one, and the interpreter does not confirm the step, the text blames that construct and shows no world.
    fn describe_model(
        &self,
        mut model: SolverModel<'_, '_, '_>,
        claim: &InductiveClaim<'_>,
        step: StepId,
        approximates: Option<&str>,
    ) -> Option<ShownStep> {
        let system = self.setting.places.system;
        let (command, outcome) = step;
        let world = model.world(Moment::Before)?;
        let input = model.input(command, 0)?;
        let clocks = model.instant(NOW).zip(model.clock()).map(|(now, read)| Clocks { now, read });
        let Clocks { now, read } = clocks.unwrap_or(Clocks::AT_START);

        let is_real = interpret::step_at(self.setting.system, &world, command, &input, read).is_ok_and(|result| {
            let mut after = world.clone();
            interpret::apply(&mut after, &result);
            let is_broken = claim.holds_at(system, &world, now) && !claim.holds_at(system, &after, now);
            result.outcome == outcome && (is_broken || !claim.is_approximated(self.setting.places, step))
        });
        let mixes_tenants = has_several_tenants(self.setting.system, command, &input)
            || world.all_rows().any(|(entity, row)| mixes_tenants(system, entity, row));
        let advice = if mixes_tenants {
            "That mixes tenants, which a server never does, but a direct call can"
        } else {
            "If no run reaches that world, add a rule or a lemma that excludes it"
        };
        let text = match approximates {
            Some(construct) if !is_real => format!(
                "Z3 could not prove that `{}` keeps the rule: induction does not cover {construct}",
                self.step_name(step)
            ),
            _ => format!("{}\n{advice}", self.describe_step(world, step, input, clocks)),
        };
        Some(ShownStep { text, numbers: model.numbers, mixes_tenants })
    }

    /// Describes a step. `clocks` is `None` if the script encodes no time.
    fn describe_step(&self, world: World, step: StepId, input: Input, clocks: Option<Clocks>) -> String {
        let (command, _) = step;
        let rows: String =
            world.all_rows().map(|(entity, row)| format!("\n  {}", self.describe_row(entity, row))).collect();
        let rows = if rows.is_empty() { " no rows.".to_owned() } else { rows };
        let at = clocks.map_or_else(String::new, |clocks| format!(" at {}", instant_text(clocks.now)));

        let Clocks { now, read } = clocks.unwrap_or(Clocks::AT_START);
        let act = Action::send(CommandIndex::new(0), Delivery::with_skew(read - now));
        let path_step = PathStep { before: Arc::new(world), act, after: None };
        let taken = &describe_path_from(self.setting.declaration, &[(command, input)], &[path_step], now)[0];
        format!(
            "induction fails: {}{} answers `{}`{at} and breaks the rule, in a world with{rows}",
            skew_text(taken),
            taken.command,
            taken.outcome
        )
    }

    fn describe_row(&self, id: EntityId, row: &Row) -> String {
        let system = self.setting.places.system;
        let entity = system.entity(id);
        let mut row = wire::encode_row(system, id, row);
        if system.is_hidden(id)
            && let Some(columns) = row.as_object_mut()
        {
            columns.retain(|name, _| entity.fields.iter().any(|field| field.wire == *name));
        }
        for value in row.as_object_mut().into_iter().flat_map(|columns| columns.values_mut()) {
            if let Some(length) = value.as_array().map(Vec::len).filter(|length| *length > MAX_SHOWN) {
                *value = format!("a list of {length}").into();
            }
        }
        first_rows_text(&[FirstRowReport { entity: entity.name.text.clone(), row }])
    }
}

/// Leaves the solver with a model that fulfils as many wishes as it can: the likely claims, and then simple values.
fn simplify(
    session: &mut SmtSession<'_>,
    script: &mut SmtScript<'_>,
    step: StepId,
    likely: &[&InductiveClaim<'_>],
) -> Result<(), String> {
    assume_if(script, likely.iter().enumerate().map(|(number, claim)| (Some(number), *claim)).collect());
    let mut wishes: Vec<usize> = (0..likely.len()).collect();
    for formula in simple_values(script, step) {
        let number = wishes.len();
        script.text += &format!("(declare-const a{number} Bool)\n(assert (=> a{number} {formula}))\n");
        wishes.push(number);
    }
    session.add(script)?;

    // An unsat core need not be minimal. So a wish is given up only if the wishes before it can be fulfilled.
    // Say the core is {1, 4}. The next round asks only for the wishes before 4, so `end` is 4. If these can be
    // fulfilled, wish 4 is given up, and the round after that asks for all the others.
    let mut end = wishes.len();
    loop {
        match session.check_numbered(&wishes[..end], QUESTION_WORK)? {
            SolverAnswer::Unsat => {
                let core = session.core()?;
                let Some(last) = wishes.iter().rposition(|wish| core.contains(wish)) else { break };
                end = last;
            }
            SolverAnswer::Sat if end < wishes.len() => {
                wishes.remove(end);
                end = wishes.len();
            }
            SolverAnswer::Sat => return Ok(()),
            SolverAnswer::Unknown => break,
        }
    }

    // The caller needs some model, so ask again without wishes.
    session.renew(QUESTION_WORK);
    session.check(&[], QUESTION_WORK).map(drop)
}

/// Lists wishes, the most important first: no mixed tenants, a single tenant, few rows, small numbers, short lists, and
/// recent instants.
fn simple_values(script: &mut SmtScript<'_>, step: StepId) -> Vec<String> {
    let places = script.places;
    let (command, _) = step;
    let mut rows = Vec::new();
    let mut lists = Vec::new();
    let mut values = script.input_values(command);
    let mut unmixed = Vec::from_iter(script.same_tenants(&values));
    for (entity, keys) in script.named.clone().iter().enumerate() {
        for key in keys {
            rows.push(has_value(script.read(EntityId(entity), RowFunction::Exists, key, Moment::Before), false));
            let start_of_row = values.len();
            for place in places.entities[entity].iter() {
                values.push((place, script.read(EntityId(entity), RowFunction::At(place), key, Moment::Before)));
                if script.is_list(place) {
                    let length = script.read(EntityId(entity), RowFunction::Length(place), key, Moment::Before);
                    lists.push(between(&length, (0, 0)));
                }
            }
            unmixed.extend(script.same_tenants(&values[start_of_row..]));
        }
    }

    let start = i128::from(places.system.clock_start);
    let tenant = script.constant();
    let mut tenants = Vec::new();
    let mut small = Vec::new();
    let mut smaller = Vec::new();
    if script.clock.is_some() {
        small.push(between(NOW, (start, start)));
    }
    for (place, term) in &values {
        let place = &places.all[*place];
        let least = 0.clamp(place.range.0, place.range.1);
        match place.sort {
            ValueSort::Record => {}
            _ if places.system.is_tenant(&place.ty) => tenants.push(format!("(= {term} {tenant})")),
            ValueSort::Int => {
                small.push(between(term, (least - 100, least + 100)));
                smaller.push(between(term, (least, least + 3)));
            }
            ValueSort::Instant => smaller.push(between(term, (start * NANOS_PER_MILLI, start * NANOS_PER_MILLI))),
            ValueSort::Bool | ValueSort::Enum | ValueSort::Unordered => {}
        }
    }
    [unmixed, tenants, rows, small, smaller, lists].concat()
}
