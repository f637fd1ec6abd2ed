//! Tests guesses in the worlds of the random runs. That costs far less than a question to the solver.

use super::focus::Focus;
use crate::unbounded::UnboundedCheck;
use selvedge_smt::guesses::candidates::{Breadth, Candidate, CandidateRows, implication};
use selvedge_smt::guesses::equations;
use selvedge_smt::guesses::restated::restate;
use selvedge_smt::guesses::templates::{Guesses, Vocabulary};
use selvedge_smt::guesses::terms::{BoundRow, not};
use selvedge_spec::internal::has_list_operations;
use selvedge_spec::internal::{PathRoots, sort_by_key};
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::{EntityId, Expr, Path, Root, RuleBody, RuleKind, StateId, System};

/// The most candidates that the solver gets.
pub(super) const MAX_CANDIDATES: usize = 1_500;

/// The most rows in one state, and the most worlds, in which a guess is tested.
const MAX_OBSERVATIONS: usize = 200;

/// The most messages of one event among which a rare premise is sought.
const MAX_MESSAGES: usize = 10_000;

/// The fewest rows that satisfy a premise. With fewer, nearly every guess would hold under it.
const MIN_SUPPORT: usize = 4;

pub(super) struct Candidates {
    pub(super) list: Vec<Candidate>,
    /// True if a budget left out some guesses.
    pub(super) is_cut: bool,
}

impl UnboundedCheck<'_> {
    pub(super) fn candidates(&self, breadth: Breadth) -> Candidates {
        let system = self.places.system;
        let has_lists = has_list_operations(system);
        let restated = restate(system).into_iter().enumerate();
        let all: Vec<_> = restated.map(|(index, it)| Vocabulary::new(system, EntityId(index), it, has_lists)).collect();
        let focus = (breadth == Breadth::Narrow).then(|| self.focus());

        let mut list = Vec::new();
        let mut is_cut = false;
        for vocabulary in all.iter().take_while(|_| self.stop().is_none()) {
            let mut states = self.observed_rows(vocabulary.row.entity, MAX_OBSERVATIONS);
            let mut guesses = Guesses::default();
            equations::guess_for_rows(vocabulary, &all, &states, &mut guesses);
            vocabulary.guess(&all, breadth, &mut guesses);
            is_cut |= guesses.is_full();

            let mut premises = vocabulary.premises(breadth);
            for conditions in [&mut guesses.list, &mut premises] {
                conditions.retain(|it| focus.as_ref().is_none_or(|focus| focus.covers(it, &[vocabulary.row.entity])));
            }
            if system.is_hidden(vocabulary.row.entity) {
                self.add_rare_messages(vocabulary.row, &premises, &mut states);
            }
            list.extend(test_on_rows(vocabulary.row, &guesses.list, &premises, &states, breadth));
        }
        let worlds = [spread(
            self.runs.worlds.iter().map(|(world, now)| Scope::world(system, world).at(*now)).collect(),
            MAX_OBSERVATIONS,
        )];
        let mut guesses = Guesses::default();
        all.iter().for_each(|vocabulary| vocabulary.guess_unique(&mut guesses));
        if breadth == Breadth::Wide {
            guess_wider_rules(system, &mut guesses);
            equations::guess_for_worlds(&all, &worlds, &mut guesses);
        }
        is_cut |= guesses.is_full();
        guesses.list.retain(|guess| focus.as_ref().is_none_or(|focus: &Focus<'_>| focus.covers(guess, &[])));
        let holds = |guess: &Expr| self.stop().is_none() && worlds[0].iter().all(|it| it.holds(guess).unwrap_or(false));
        list.extend(guesses.list.into_iter().filter(holds).map(|condition| Candidate { rows: None, condition }));
        // The budget takes those with a premise first.
        sort_by_key(&mut list, |candidate| candidate.rows.as_ref().is_some_and(|rows| rows.premise.is_some()));
        is_cut |= list.len() > MAX_CANDIDATES;
        list.truncate(MAX_CANDIDATES);
        Candidates { list, is_cut }
    }

    /// Adds observations for the premises that have too few. An emitted message stays for ever, so only a small share of
    /// the observed ones still wait for their receiver, and those are the ones that an invariant has to describe.
    fn add_rare_messages<'s>(&'s self, row: BoundRow<'_>, premises: &[Expr], states: &mut [Vec<Scope<'s>>]) {
        let any_state = row.system.entity(row.entity).state_ids().collect();
        for (observed, more) in states.iter_mut().zip(self.observed_rows(row.entity, MAX_MESSAGES)) {
            if more.len() == observed.len() {
                continue;
            }

            for premise in premises {
                let test = Expr::All(row.selection(&any_state, &[premise], None));
                let satisfies = |scope: &&Scope<'_>| scope.holds(&test).unwrap_or(false);
                if observed.iter().filter(satisfies).count() < MIN_SUPPORT {
                    observed.extend(spread(more.iter().filter(satisfies).cloned().collect(), MAX_OBSERVATIONS));
                }
            }
        }
    }

    /// Returns, for each state, some rows in it, each as the scope in which it is bound.
    fn observed_rows(&self, entity: EntityId, most: usize) -> Vec<Vec<Scope<'_>>> {
        let system = self.places.system;
        let mut states = vec![Vec::new(); system.entity(entity).states.len()];
        let first = self.first.iter().map(|world| (world, system.clock_start));
        for (world, now) in first.chain(self.runs.worlds.iter().map(|(world, now)| (&**world, *now))) {
            world.rows(entity).for_each(|row| states[row.state.0].push((world, now, row)));
        }
        let bind = |(world, now, row)| Scope::world(system, world).at(now).with_bound_row(entity, row);
        states.into_iter().map(|rows| spread(rows, most).into_iter().map(bind).collect()).collect()
    }
}

/// Takes observations at even distances.
fn spread<T>(all: Vec<T>, most: usize) -> Vec<T> {
    let distance = all.len().div_ceil(most).max(1);
    all.into_iter().step_by(distance).collect()
}

/// Returns a candidate for each guess and each state in which it holds: for all rows, or else under some premises.
fn test_on_rows(
    row: BoundRow<'_>,
    guesses: &[Expr],
    premises: &[Expr],
    states: &[Vec<Scope<'_>>],
    breadth: Breadth,
) -> Vec<Candidate> {
    let entity = row.system.entity(row.entity);
    let any_state = entity.state_ids().collect();
    // A set of premises is a set of bits. Bit 0 stands for no premise.
    let premises = &premises[..premises.len().min(u128::BITS as usize - 1)];
    let tests: Vec<_> = premises.iter().map(|it| Expr::All(row.selection(&any_state, &[it], None))).collect();
    let bits = |is_set: &dyn Fn(usize) -> bool| {
        (0..premises.len()).fold(1, |bits, it| bits | u128::from(is_set(it)) << (it + 1))
    };
    let satisfied = |scope: &Scope<'_>| bits(&|premise| scope.holds(&tests[premise]).unwrap_or(false));
    let masks: Vec<Vec<u128>> = states.iter().map(|rows| rows.iter().map(satisfied).collect()).collect();
    let support = |masks: &[u128], premise: usize| masks.iter().filter(|mask| *mask >> (premise + 1) & 1 == 1).count();
    let supported: Vec<_> = masks.iter().map(|masks| bits(&|premise| support(masks, premise) >= MIN_SUPPORT)).collect();
    let mut candidates = Vec::new();
    for guess in guesses {
        let readable = implication(row.selection(&any_state, &[], Some(guess)), guess);
        let useful = bits(&|premise| subject(&premises[premise]) != subject(guess));
        let first = candidates.len();
        for state in entity.state_ids().filter(|state| entity.facts[state.0].is_some()) {
            let mut unrefuted = supported[state.0] & useful;
            for (scope, mask) in states[state.0].iter().zip(&masks[state.0]) {
                if unrefuted & mask != 0 && !scope.holds(&readable).unwrap_or(false) {
                    unrefuted &= !mask;
                }
            }
            let cases = [None].into_iter().chain(premises.iter().map(Some)).enumerate();
            let cases = cases.filter(|(bit, _)| unrefuted >> bit & 1 == 1).take(if unrefuted & 1 == 1 {
                1
            } else {
                usize::MAX
            });
            for (_, premise) in cases {
                let rows = CandidateRows { entity: row.entity, premise: premise.cloned(), states: [state].into() };
                candidates.push(Candidate { rows: Some(rows), condition: guess.clone() });
            }
        }
        // Every guess holds in a state that no run has reached. Those that hold in no other are the least likely.
        let is_observed =
            |it: &Candidate| it.rows.iter().flat_map(|rows| &rows.states).any(|it| !states[it.0].is_empty());
        if breadth != Breadth::Wide && !candidates[first..].iter().any(is_observed) {
            candidates.truncate(first);
        }
    }
    candidates
}

/// The part of a row about which a condition speaks. A premise implies nothing new about its own subject.
#[derive(PartialEq)]
enum RowPart<'e> {
    Row(&'e Root),
    Values(&'e Expr, Option<&'e Expr>),
    Presence(&'e Path),
}

fn subject(condition: &Expr) -> RowPart<'_> {
    match condition {
        Expr::Not(inner) => subject(inner),
        Expr::In(root, _) | Expr::Exists(root, _) => RowPart::Row(root),
        Expr::Is(path, _) => RowPart::Presence(path),
        Expr::Compare(_, left, right) if matches!(**right, Expr::Literal(_)) => RowPart::Values(left, None),
        Expr::Compare(_, left, right) => RowPart::Values(left.min(right), Some(left.max(right))),
        other => RowPart::Values(other, None),
    }
}

/// Guesses that a rule about several rows also holds for rows in one more state. Rows that exclude each other often do
/// so in the state before, too.
fn guess_wider_rules(system: &System, guesses: &mut Guesses) {
    fn widened(expr: &Expr, roots: &PathRoots, added: (EntityId, StateId)) -> Expr {
        match expr {
            Expr::In(Root::Bound(depth), states) if roots.bound[*depth] == added.0 => {
                Expr::In(Root::Bound(*depth), states.iter().copied().chain([added.1]).collect())
            }
            _ => expr.map_children(|child, role| widened(child, &roots.bind(role.bound), added)),
        }
    }

    let roots = PathRoots::new(None, None);
    for rule in system.rules.iter().filter(|rule| matches!(rule.kind, RuleKind::Always | RuleKind::Never)) {
        let RuleBody::World(body) = &rule.body else { continue };
        for (index, entity) in system.entities.iter().enumerate() {
            let wider =
                entity.state_ids().map(|state| widened(body, &roots, (EntityId(index), state))).filter(|it| it != body);
            guesses.add(wider.map(|it| if rule.kind == RuleKind::Always { it } else { not(it) }));
        }
    }
}
