//! The parts of clauses. A *clause* says: all rows in some states that satisfy a few premises satisfy a conclusion.
//!
//! For example: each order in `Packed` with `is_express` has `fee > 0`. A *space* lists the possible premises and
//! conclusions, and the engine picks the combinations that hold in the observed rows. A row *names* another if it has
//! the key of that row, as a booking does with `Room[a.room]`. The declaration *suggests* a comparison of two values if
//! it copies, adds or compares them itself.
//!
//! A *guess* is a condition that may be an invariant. The engine proves each guess before relying on it, so a wrong or
//! missing guess can only lose a proof.

use super::candidates::{Breadth, implication};
use super::flow::{ValueFlow, roots_within};
use super::templates::{Guesses, Vocabulary};
use super::terms::{
    BoundRow, COMPARISONS, EQUALITIES, ROW, add_new, column, compare, fields_of, flags_of, is_aggregate, lookup, not,
};
use selvedge_spec::internal::places::{ValueSort, sort_of};
use selvedge_spec::ir::{Comparison, EntityId, Expr, Field, Path, Root, Slot, StateId, Step, System, Type};
use std::collections::BTreeSet;

/// The maximum number of entities of a declaration that gets clauses over three rows.
const MAX_ENTITIES_FOR_TRIPLES: usize = 4;

/// The conclusion which says that no rows satisfy the premises.
pub const NO_ROWS: Expr = Expr::Any(Vec::new());

/// The clauses over different rows of some entities.
#[derive(Clone, PartialEq)]
pub struct ClauseSpace {
    pub entities: Vec<EntityId>,
    pub premises: Vec<Expr>,
    pub conclusions: Vec<Expr>,
    /// The maximum number of premises of one clause.
    pub max_premises: usize,
    /// True if a budget left out some conclusions.
    pub is_cut: bool,
}

impl ClauseSpace {
    /// Lists the spaces of a breadth, those of fewer rows first. They lack the equations, which need observations.
    pub fn all(flow: &ValueFlow<'_>, vocabularies: &[Vocabulary<'_>], breadth: Breadth) -> Vec<Self> {
        let mut spaces: Vec<_> =
            vocabularies.iter().map(|own| Self::of_row(flow, own, vocabularies, breadth)).collect();

        let count = vocabularies.len();
        let pairs = || (0..count).flat_map(|one| (one..count).map(move |other| [one, other]));
        if matches!(breadth, Breadth::Pairs | Breadth::Long) {
            let max_premises = if breadth == Breadth::Long { 2 } else { 1 };
            // The clauses over one row cover those that it names.
            let names = |one: usize, other| vocabularies[one].links.iter().any(|link| link.entity == EntityId(other));
            let is_wanted = |&[one, other]: &[usize; 2]| {
                one == other || breadth == Breadth::Long || !names(one, other) && !names(other, one)
            };
            spaces.extend(
                pairs().filter(is_wanted).filter_map(|pair| Self::of_rows(flow, &pair.map(EntityId), max_premises)),
            );
        }
        if breadth == Breadth::Long && count <= MAX_ENTITIES_FOR_TRIPLES {
            let triples = pairs().flat_map(|[one, other]| (other..count).map(move |third| [one, other, third]));
            spaces.extend(triples.filter_map(|triple| Self::of_rows(flow, &triple.map(EntityId), 3)));
        }
        spaces
    }

    /// Returns the space over one row of the entity of `own`. `all` has the vocabulary of each entity.
    fn of_row(flow: &ValueFlow<'_>, own: &Vocabulary<'_>, all: &[Vocabulary<'_>], breadth: Breadth) -> Self {
        let entities = vec![own.row.entity];
        let roots = roots_within(&entities);
        let mut guesses = Guesses::default();
        guesses.add([NO_ROWS]);
        own.guess(all, breadth, &mut guesses);
        let is_cut = guesses.is_full();

        let mut conclusions = guesses.list;
        if !matches!(breadth, Breadth::Plain | Breadth::Wide) {
            conclusions.retain(|guess| flow.suggests(guess, &roots));
        }

        // A row lies before, at or after a counter of the row that it names: a conclusion `Log[a.log].next < a.id` gives
        // three premises. The plain breadth does that only for the key of the row.
        let mut premises = own.premises(breadth);
        for guess in conclusions.iter().filter(|guess| flow.suggests(guess, &roots)) {
            if let Expr::Compare(Comparison::Lt, counter, position) = guess
                && let (Expr::Path(Path { root: Root::Other(_), .. }), Expr::Path(path)) = (&**counter, &**position)
                && (path.steps[0] == Step::Slot(Slot::Key) || breadth != Breadth::Plain)
            {
                for order in [Comparison::Eq, Comparison::Lt, Comparison::Gt] {
                    add_new(&mut premises, compare(order, counter, position));
                }
            }
        }

        let max_premises = if breadth == Breadth::Long { 2 } else { 1 };
        Self { entities, premises, conclusions, max_premises, is_cut }
    }

    /// Returns the space over several rows; `None` if one of them has nothing to do with the others.
    fn of_rows(flow: &ValueFlow<'_>, entities: &[EntityId], max_premises: usize) -> Option<Self> {
        let mut conclusions = Guesses::default();
        let mut connected = BTreeSet::new();
        conclusions.add([NO_ROWS]);
        for (depth, entity) in entities.iter().enumerate() {
            for earlier in 0..depth {
                let comparisons = comparisons_between(flow, entities, [earlier, depth]);
                if !comparisons.is_empty() || entities[earlier] == *entity {
                    connected.extend([earlier, depth]);
                }
                conclusions.add(comparisons);
            }
            conclusions.add(flags_of(flow.places.system, *entity, &Root::Bound(depth)).concat());
        }

        if connected.len() < entities.len() {
            return None;
        }

        let is_cut = conclusions.is_full();
        let conclusions = conclusions.list;
        let is_premise = |it: &&Expr| !matches!(it, Expr::Compare(Comparison::Ne, ..));
        // The first conclusion is `NO_ROWS`, which is of no use as a premise.
        let premises = conclusions[1..].iter().filter(is_premise).cloned().collect();
        Some(Self { entities: entities.to_vec(), premises, conclusions, max_premises, is_cut })
    }

    /// Adds the tests under which a condition on the rows can be read.
    fn require(&self, system: &System, condition: &Expr, tests: &mut Vec<Expr>) {
        for (depth, entity) in self.entities.iter().enumerate() {
            BoundRow { system, entity: *entity, depth }.require(condition, tests);
        }
    }

    /// States that a condition on the rows can be read, and is true.
    pub fn test(&self, system: &System, condition: Expr) -> Expr {
        let mut parts = Vec::new();
        self.require(system, &condition, &mut parts);
        parts.push(condition);
        Expr::All(parts)
    }

    /// Returns the body of the rule that states a clause.
    pub fn invariant(
        &self,
        system: &System,
        states: &[BTreeSet<StateId>],
        premises: &[&Expr],
        conclusion: &Expr,
    ) -> Expr {
        let key = |depth| Expr::Path(column(Root::Bound(depth), Slot::Key));
        let mut parts = Vec::new();
        for (depth, entity) in self.entities.iter().enumerate() {
            let alike = (0..depth).filter(|earlier| self.entities[*earlier] == *entity);
            parts.extend(alike.map(|earlier| compare(Comparison::Ne, &key(earlier), &key(depth))));
            parts.extend(BoundRow { system, entity: *entity, depth }.selection(&states[depth], &[], None));
        }
        for premise in premises {
            self.require(system, premise, &mut parts);
            add_new(&mut parts, (*premise).clone());
        }
        self.require(system, conclusion, &mut parts);

        // `a && b implies false` is written as `a implies !b`.
        let last = parts.pop_if(|_| *conclusion == NO_ROWS).map(negated);
        let body = implication(parts, last.as_ref().unwrap_or(conclusion));
        self.entities.iter().rfold(body, |body, entity| Expr::Quantified {
            all: true,
            entity: *entity,
            body: body.into(),
        })
    }
}

pub(super) fn negated(condition: Expr) -> Expr {
    match condition {
        Expr::Compare(order, left, right) => Expr::Compare(order.negated(), left, right),
        Expr::Exists(root, exists) => Expr::Exists(root, !exists),
        Expr::Is(path, is_some) => Expr::Is(path, !is_some),
        other => not(other),
    }
}

/// Lists the comparisons that the declaration suggests between the values of two bound rows.
fn comparisons_between(flow: &ValueFlow<'_>, entities: &[EntityId], depths: [usize; 2]) -> Vec<Expr> {
    let system = flow.places.system;
    let roots = roots_within(entities);
    let [left, right] = depths.map(|depth| compared_values(system, entities[depth], depth));
    let is_one_entity = entities[depths[0]] == entities[depths[1]];

    let mut found = Vec::new();
    for (left_path, left_field) in &left {
        let alike = right.iter().filter(|(_, field)| system.are_interchangeable(&left_field.ty, &field.ty));
        for (right_path, right_field) in alike {
            let is_reference = [left_field, right_field].iter().any(|field| matches!(field.ty, Type::Ref(_)));
            let has_order =
                matches!(sort_of(system, &left_field.ty).0, ValueSort::Int | ValueSort::Instant) && !is_reference;
            let are_keys =
                is_one_entity && [left_path, right_path].iter().all(|path| path.steps == [Step::Slot(Slot::Key)]);
            let orders = match (are_keys, has_order) {
                _ if system.is_tenant(&left_field.ty) && !is_one_entity => &[][..],
                // The rows of a clause are different, so their keys are never equal.
                (true, true) => &[Comparison::Lt, Comparison::Gt],
                (true, false) => &[],
                (false, true) => &COMPARISONS,
                (false, false) => &EQUALITIES,
            };
            let [left_value, right_value] = [left_path, right_path].map(|path| Expr::Path(path.clone()));
            let comparisons = orders.iter().map(|order| compare(*order, &left_value, &right_value));
            found.extend(comparisons.filter(|comparison| flow.suggests(comparison, &roots)));
        }
    }
    found
}

/// Lists the scalars of a row and the keys that it has, without the parts of the keys of other rows.
fn compared_values(system: &System, entity: EntityId, depth: usize) -> Vec<(Path, &Field)> {
    let mut values: Vec<(Path, &Field)> = Vec::new();
    for (path, field) in fields_of(system, entity, &Root::Bound(depth)) {
        let is_comparable = match sort_of(system, &field.ty).0 {
            ValueSort::Record => system.entities.iter().any(|it| system.are_interchangeable(&it.key.ty, &field.ty)),
            ValueSort::Unordered => *system.underlying_type(&field.ty) == Type::String,
            ValueSort::Bool => false,
            ValueSort::Enum | ValueSort::Int | ValueSort::Instant => true,
        };
        let is_part = values
            .iter()
            .any(|(whole, _)| whole.steps != [Step::Slot(Slot::Key)] && path.steps.starts_with(&whole.steps));
        if is_comparable && !is_part {
            values.push((path, field));
        }
    }
    values
}

impl Vocabulary<'_> {
    /// Lists the values of the Booleans and enums of a row.
    pub fn flags(&self) -> Vec<Expr> {
        let mut flags = flags_of(self.row.system, self.row.entity, &ROW).concat();
        flags.retain(|flag| !matches!(flag, Expr::Is(..)));
        flags
    }

    /// Lists the conditions under which a guess may hold if it does not hold for all rows of a state.
    fn premises(&self, breadth: Breadth) -> Vec<Expr> {
        let mut premises = self.flags();
        // Some guesses hold only until a named row exists, such as those about a message that will create it.
        premises.extend(self.links.iter().map(|link| Expr::Exists(lookup(link.entity, &link.key), false)));
        if !matches!(breadth, Breadth::Wide | Breadth::Long) {
            return premises;
        }

        // Unlike `self.flags()`, these include the presence of optional fields.
        for flag in flags_of(self.row.system, self.row.entity, &ROW).concat() {
            add_new(&mut premises, flag);
        }
        for link in &self.links {
            let states = self.row.system.entity(link.entity).state_ids();
            premises.extend(states.map(|state| Expr::In(lookup(link.entity, &link.key), [state].into())));
        }
        let is_simple = |it: &&Expr| {
            !it.contains(|part| is_aggregate(part) || matches!(part, Expr::Quantified { .. } | Expr::Exists(..)))
        };
        for condition in self.restated.conditions.iter().filter(is_simple) {
            add_new(&mut premises, condition.clone());
            add_new(&mut premises, negated(condition.clone()));
        }
        if self.has_lists && breadth == Breadth::Wide {
            self.premises_about_lists().into_iter().for_each(|premise| add_new(&mut premises, premise));
        }
        premises
    }
}
