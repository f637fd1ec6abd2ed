//! Exhaustiveness check of outcomes, by enumerating the cases that the guards of a command distinguish.
//!
//! A *case* assigns a value to every variable that the guards read. Guards only compare values. It is therefore enough
//! to sample, for each variable, the constants with which it is compared, the ends of its known ranges, and in each
//! gap between them as many values as there are variables in its comparison group. These samples realise every
//! possible order of the real values, so the result is exact: an outcome that answers no case never answers, and a
//! case without an outcome is a real input.
//!
//! Conditions on other rows and computed numbers are treated as independent variables. That adds cases that cannot
//! occur. An outcome that answers none of them still never answers, but a case without an outcome may be impossible.
//!
//! Few cases are listed one by one. For more, [`split`] searches groups of them at once.

mod guard;
#[cfg(feature = "tools")]
mod question;
mod reads;
mod split;
mod values;
mod witness;

use guard::CaseGuard;
#[cfg(feature = "tools")]
pub use question::guard_may_hold;
pub(super) use reads::GuardReads;
use reads::{ComparisonGroup, Read, Variables};
use selvedge_core::sort::sort_by;
use values::Boundaries;
pub(super) use witness::Witness;

use super::facts::path_field;
use super::overflow::range_in_guard;
use crate::ir::{
    Command, Fact, IntSet, Known, Literal, OutcomeId, Path, Presence, Root, Slot, StateId, Step, System, Type,
};

/// The maximum number of cases that are listed.
const MAX_CASES: u128 = 200_000;

/// Up to this number, listing the cases is faster than splitting them.
const FEW_CASES: u128 = 256;

/// The maximum number of listed cases times outcomes.
const MAX_EVALUATIONS: u128 = 20_000_000;

/// The value of a variable in a case: a value, presence without a relevant value, absence, or the state of another
/// row.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Datum {
    Value(Literal),
    /// A computed number beyond 64 bits.
    Wide(i128),
    Some,
    Absent,
    Row(Option<StateId>),
}

/// A variable with its samples and the index of the current one.
struct GuardVariable<'r> {
    read: Read<'r>,
    data: Vec<Datum>,
    current: usize,
}

impl GuardVariable<'_> {
    fn datum(&self) -> &Datum {
        &self.data[self.current]
    }

    /// Moves on to the next sample. After the last one, it returns to the first and returns false.
    fn advance(&mut self) -> bool {
        self.current = (self.current + 1) % self.data.len();
        self.current > 0
    }
}

/// The cases of a command for one state of the addressed row.
pub(super) struct CaseAnalysis<'s, 'r> {
    system: &'s System,
    command: &'s Command,
    reads: &'r GuardReads<'r>,
    place: Option<StateId>,
    /// The outcomes that may answer in this state.
    candidates: Vec<OutcomeId>,
    /// The variables and comparisons of the candidates. Those of other states would only multiply the cases.
    read_here: Variables<'r>,
    /// The variables, with outer paths before inner ones.
    variables: Vec<GuardVariable<'r>>,
}

/// The guards distinguish more cases than can be examined.
pub(super) struct TooManyCases {
    pub(super) count: u128,
    /// The variables whose numbers of samples multiply to that, with the largest first.
    pub(super) factors: Vec<(String, usize)>,
}

/// The result of evaluating all cases.
pub(super) struct Answering<'s, 'r> {
    /// The outcomes that answer a case, in declared order.
    pub(super) outcomes: Vec<OutcomeId>,
    /// A case that no outcome answers.
    pub(super) unanswered: Option<Witness<'s, 'r>>,
}

impl<'s, 'r> CaseAnalysis<'s, 'r> {
    /// Collects the variables and their samples. `reads` describes the guards of the command.
    pub(super) fn new(
        system: &'s System,
        command: &'s Command,
        reads: &'r GuardReads<'r>,
        place: Option<StateId>,
    ) -> Self {
        let candidates = reads.candidates(place);
        let read_here = reads.of_all(&candidates);
        let mut cases = Self { system, command, reads, place, candidates, read_here, variables: Vec::new() };
        for &read in &cases.read_here.all {
            if place.is_none() && matches!(read, Read::Path(path) if path.root == Root::Row) {
                continue;
            }
            let data = cases.data(read);
            cases.variables.push(GuardVariable { read, data, current: 0 });
        }
        cases
    }

    /// The samples of a variable.
    fn data(&self, read: Read<'r>) -> Vec<Datum> {
        match read {
            Read::Key => self.values_of(read, &self.command.inputs[self.command.key_input].ty),
            Read::Path(path) => self.path_data(read, path),
            Read::Row(lookup) => {
                let states = self.system.entity(lookup.entity).state_ids().map(Some);
                std::iter::once(None).chain(states).map(Datum::Row).collect()
            }
            Read::Truth(_) => [false, true].map(|value| Datum::Value(Literal::Bool(value))).to_vec(),
            Read::Number(number) => {
                let range = range_in_guard(self.system, self.command, number);
                let wide = self.boundaries(read).map_or_else(Vec::new, |boundaries| values::wide_integers(&boundaries));
                let wide = wide.into_iter().filter(|value| (range.low..=range.high).contains(value));
                self.values_of(read, &Type::Int).into_iter().chain(wide.map(Datum::Wide)).collect()
            }
        }
    }

    fn path_data(&self, read: Read<'r>, path: &Path) -> Vec<Datum> {
        let field = path_field(self.system, self.command, None, path);
        let fact = self.certain(path);
        let mut data = Vec::new();
        if fact.presence != Presence::Absent {
            data.extend(self.values_of(read, &field.ty));
        }
        if fact.presence != Presence::Present {
            data.push(Datum::Absent);
        }
        data
    }

    /// The samples of a value that is present. If its value is irrelevant, one sample represents all.
    fn values_of(&self, read: Read<'r>, ty: &Type) -> Vec<Datum> {
        let tried = self
            .boundaries(read)
            .and_then(|boundaries| values::samples(self.system, ty, &boundaries, &self.known(read)));
        tried.map_or(vec![Datum::Some], |values| values.into_iter().map(Datum::Value).collect())
    }

    /// The boundaries between relevant values. `None` if only the presence is tested.
    fn boundaries(&self, read: Read<'r>) -> Option<Boundaries<'r>> {
        let ComparisonGroup { constants, members, is_ordered } = self.read_here.comparison_group(read)?;
        let mut ends: Vec<i128> = Vec::new();
        members.iter().for_each(|member| ends.extend(values::ends(&self.known(*member))));
        Some(Boundaries { constants, ends, size: members.len(), is_ordered })
    }

    /// The known range of a value in this state.
    fn known(&self, read: Read<'r>) -> Known {
        match read {
            Read::Key => values::possible(self.system, &self.command.inputs[self.command.key_input].ty, Known::Any),
            Read::Path(path) => {
                let field = path_field(self.system, self.command, None, path);
                values::possible(self.system, &field.ty, self.certain(path).value)
            }
            Read::Number(number) if number.is_count() => Known::Int(IntSet { ranges: vec![(0, i64::MAX.into())] }),
            Read::Number(_) | Read::Row(_) | Read::Truth(_) => Known::Any,
        }
    }

    /// The facts about a path in this state, as far as the analysis has derived them.
    fn certain(&self, path: &Path) -> Fact {
        let field = path_field(self.system, self.command, None, path);
        let open = super::facts::unknown(field);
        let (Root::Row, Some(state)) = (&path.root, self.place) else { return open };
        let facts = self.system.entity(self.command.entity).facts[state.0].as_ref();
        let (Some(facts), Some(Step::Slot(Slot::Field(id)))) = (facts, path.steps.first()) else { return open };
        let mut fact = &facts.fields[id.0];
        for step in &path.steps[1..] {
            match (&fact.value, step) {
                (Known::Record(fields), Step::Field(index)) => fact = &fields[*index],
                _ => return open,
            }
        }
        fact.clone()
    }

    /// Evaluates the guards in every case.
    pub(super) fn evaluate(mut self) -> Result<Answering<'s, 'r>, TooManyCases> {
        let count =
            self.variables.iter().fold(1u128, |count, variable| count.saturating_mul(variable.data.len() as u128));
        let trials = count.saturating_mul(self.candidates.len() as u128);
        let command = self.command;
        let guards = self.candidates.iter().map(|outcome| command.outcome(*outcome).guard.as_ref());
        let guards: Vec<_> =
            guards.map(|guard| guard.map_or(CaseGuard::Constant(true), |own| self.guard(own))).collect();
        if count > MAX_CASES || trials > MAX_EVALUATIONS {
            return self.split(&guards).ok_or_else(|| self.too_many(count));
        }
        // With an `otherwise` there is no witness, which is all that could differ between the two ways.
        if count > FEW_CASES && matches!(guards.last(), Some(CaseGuard::Constant(true))) {
            if let Some(answering) = self.split(&guards) {
                return Ok(answering);
            }
            self.variables.iter_mut().for_each(|variable| variable.current = 0);
        }

        let mut answers = vec![false; guards.len()];
        let mut unanswered = None;
        for _ in 0..count {
            match guards.iter().position(|guard| self.holds(guard)) {
                Some(candidate) => answers[candidate] = true,
                None if unanswered.is_none() => unanswered = Some(self.witness()),
                None => {}
            }
            // The next case: as in counting, a variable that starts again carries over to the one before it.
            self.variables.iter_mut().rev().any(GuardVariable::advance);
        }
        Ok(self.answering(answers, unanswered))
    }

    /// The result, from a flag for each candidate that answers.
    fn answering(&self, answers: Vec<bool>, unanswered: Option<Witness<'s, 'r>>) -> Answering<'s, 'r> {
        let answering = self.candidates.iter().zip(answers).filter(|(_, answers)| *answers);
        Answering { outcomes: answering.map(|(outcome, _)| *outcome).collect(), unanswered }
    }

    fn too_many(&self, count: u128) -> TooManyCases {
        let several = self.variables.iter().filter(|variable| variable.data.len() > 1);
        let name = |read| witness::variable_name(self.system, self.command, read);
        let mut factors: Vec<_> = several.map(|variable| (name(variable.read), variable.data.len())).collect();
        sort_by(&mut factors, |(_, left), (_, right)| right.cmp(left));
        TooManyCases { count, factors }
    }

    fn witness(&self) -> Witness<'s, 'r> {
        let case = self.variables.iter().map(|variable| (variable.read, variable.datum().clone())).collect();
        Witness { system: self.system, command: self.command, place: self.place, case }
    }
}
