//! Guesses conditions on one row: on its values, on the rows that it names, and on the rows that name it.
//!
//! A row *names* another if it has the key of that row, as a booking does with `Room[a.room]`. A *log* is the hidden
//! entity whose rows are the emitted messages. A *restated* condition is a guard or a rule, rewritten to read only one
//! row.
//!
//! A *guess* is a condition that may be an invariant. The engine proves each guess before relying on it, so a wrong or
//! missing guess can only lose a proof.

use super::candidates::Breadth;
use super::flow::ValueFlow;
use super::links::links_of;
use super::lists::sums_of_lists;
use super::restated::{Restated, of_namesakes, restate};
use super::terms::{
    BoundRow, COMPARISONS, EQUALITIES, ROW, RowValue, column, compare, fields_of, flags_of, int, is_aggregate, lookup,
    millis, not, terms_of,
};
use selvedge_spec::internal::places::{ValueSort, number};
use selvedge_spec::internal::{compute, has_list_operations, sort_by_key};
use selvedge_spec::ir::{
    Arithmetic, Comparison, EntityId, Expr, Literal, Lookup, Root, Slot, StateId, System, Time, Type,
};
use std::collections::BTreeSet;

/// The maximum number of guesses about the rows of one entity.
pub const MAX_GUESSES: usize = 5_000;

/// The largest constant factor of a guess. With it, no guess needs more than 128 bits.
pub(crate) const MAX_FACTOR: i64 = 1_000_000;

/// The maximum number of pairs of numbers of one entity that are treated as versions.
const MAX_VERSIONS: usize = 4;

/// The values, rows and conditions from which the guesses about one entity are built.
pub struct Vocabulary<'s> {
    pub row: BoundRow<'s>,
    pub(crate) terms: Vec<RowValue>,
    /// The rows that a row names.
    pub links: Vec<Lookup>,
    pub(crate) restated: Restated,
    pub(super) has_lists: bool,
    /// The sum of each list of numbers, and the count of each variant in a list.
    pub(crate) list_sums: Vec<RowValue>,
    /// The constants that limit some number, each with its type.
    pub(super) limits: Vec<(Type, i64)>,
}

/// Different conditions, in the order in which a proof should prefer them.
#[derive(Default)]
pub struct Guesses {
    pub list: Vec<Expr>,
    known: BTreeSet<Expr>,
}

impl Guesses {
    pub fn is_full(&self) -> bool {
        self.list.len() >= MAX_GUESSES
    }

    /// Takes conditions while there is room. The iterators that make them can be very long.
    pub fn add(&mut self, conditions: impl IntoIterator<Item = Expr>) {
        for condition in conditions {
            if self.is_full() {
                return;
            }
            if self.known.insert(condition.clone()) {
                self.list.push(condition);
            }
        }
    }

    fn add_comparisons(&mut self, system: &System, one: &RowValue, others: &[RowValue]) {
        for other in others {
            self.add(one.comparisons(other, system).iter().map(|order| compare(*order, &one.expr, &other.expr)));
        }
    }
}

impl<'s> Vocabulary<'s> {
    /// Returns the vocabulary of each entity.
    pub fn all(flow: &ValueFlow<'s>) -> Vec<Self> {
        let system = flow.places.system;
        let has_lists = has_list_operations(system);
        let vocabulary = |(index, restated)| {
            let entity = EntityId(index);
            let terms = terms_of(system, entity, &ROW, has_lists);
            let links = links_of(flow, entity, &restated);
            let list_sums = if has_lists { sums_of_lists(system, entity) } else { Vec::new() };
            let row = BoundRow { system, entity, depth: 0 };
            Self { row, terms, links, restated, has_lists, list_sums, limits: flow.limits.clone() }
        };
        restate(system).into_iter().enumerate().map(vocabulary).collect()
    }

    /// Returns true if the rows are emitted messages.
    pub(crate) fn is_log(&self) -> bool {
        self.row.system.is_hidden(self.row.entity)
    }

    fn has_logs(&self) -> bool {
        let system = self.row.system;
        system.entities.len() > system.as_declared().entities.len()
    }

    /// Pairs numbers of the row with numbers of the same type in a row that it names, if the system has messages. Often
    /// the first is then a version that was sent, and the second the last version that has arrived.
    fn versions(&self) -> Vec<(Expr, Expr)> {
        if !self.has_logs() {
            return Vec::new();
        }
        let system = self.row.system;
        let mut pairs = Vec::new();
        for link in &self.links {
            let linked = terms_of(system, link.entity, &lookup(link.entity, &link.key), false);
            for own in self.numbers() {
                let alike = linked.iter().filter(|other| other.is_number() && other.ty == own.ty);
                pairs.extend(alike.map(|other| (own.expr.clone(), other.expr.clone())));
            }
        }
        pairs.truncate(MAX_VERSIONS);
        pairs
    }

    pub(crate) fn numbers(&self) -> impl Iterator<Item = &RowValue> + Clone {
        self.terms.iter().filter(|term| term.is_number())
    }

    /// Lists the sets of states that are worth a guess about several rows, the largest first.
    pub(crate) fn state_sets(&self) -> Vec<BTreeSet<StateId>> {
        let entity = self.row.system.entity(self.row.entity);
        let mut sets = self.restated.state_sets.clone();
        sets.insert(entity.state_ids().collect());
        sets.insert(entity.state_ids().filter(|state| !entity.state(*state).is_final).collect());
        sets.extend(entity.groups.iter().map(|group| group.states.clone()));
        sets.extend(entity.state_ids().map(|state| [state].into()));
        let mut sets: Vec<_> = sets.into_iter().filter(|set| !set.is_empty()).collect();
        sort_by_key(&mut sets, |set| std::cmp::Reverse(set.len()));
        sets
    }

    /// Adds the guesses about one row. The order matters, since `guesses` has limited room. `all` has the vocabulary of
    /// each entity.
    pub fn guess(&self, all: &[Self], breadth: Breadth, guesses: &mut Guesses) {
        let system = self.row.system;
        self.guess_flags(guesses);
        self.links.iter().for_each(|link| self.guess_link(link, guesses));
        self.numbers().for_each(|term| guess_constant(term, 0, guesses));
        self.guess_for_messages(guesses);
        // A stored instant lies in the past.
        for term in self.terms.iter().filter(|term| term.sort == ValueSort::Instant && system.reads_clock()) {
            guesses.add([compare(Comparison::Le, &millis(term.expr.clone()), &Expr::Time(Time::Now))]);
        }
        self.restated.conditions.iter().for_each(|condition| self.guess_restated(condition, guesses));
        if self.is_log() {
            self.guess_as_received(all, guesses);
        }
        self.restated.of_rules.iter().for_each(|condition| self.guess_stronger(condition, guesses));
        for (index, term) in self.terms.iter().enumerate() {
            if !guesses.is_full() {
                guesses.add_comparisons(system, term, &self.terms[index + 1..]);
            }
        }
        if self.has_lists {
            self.guess_lists(guesses);
        }
        self.guess_aggregates(all, breadth, guesses);
        self.guess_across_widths(guesses);
        self.numbers().for_each(|term| guesses.add(self.limits_of(term)));
        self.guess_aligned_pairs(guesses);
        self.restated.of_rules.iter().for_each(|condition| self.guess_closer_witness(condition, guesses));
        if breadth == Breadth::Wide {
            for (index, one) in self.numbers().enumerate() {
                self.numbers().skip(index + 1).for_each(|other| self.guess_total(one, other, guesses));
            }
        }
    }

    /// Guesses that the row which a rule asks for shares a further reference with this one: a lot has not just any inspection,
    /// but one by its own standard.
    fn guess_closer_witness(&self, condition: &Expr, guesses: &mut Guesses) {
        let Expr::Quantified { all: false, entity, body } = condition else { return };
        for (path, field) in fields_of(self.row.system, *entity, &Root::Bound(1)) {
            if !matches!(field.ty, Type::Ref(_)) || field.optional || path.steps.len() > 1 {
                continue;
            }
            for own in self.terms.iter().filter(|term| term.ty.as_ref() == Some(&field.ty)) {
                let shares = compare(Comparison::Eq, &Expr::Path(path.clone()), &own.expr);
                let body = Expr::All(vec![(**body).clone(), shares]).into();
                guesses.add([Expr::Quantified { all: false, entity: *entity, body }]);
            }
        }
    }

    /// Guesses the values of Booleans and enums, and the presence of optional fields.
    fn guess_flags(&self, guesses: &mut Guesses) {
        let BoundRow { system, entity, .. } = self.row;
        for flag in flags_of(system, entity, &ROW) {
            // With two values, excluding one is the same as having the other.
            let excluded = flag.iter().filter_map(|value| match value {
                Expr::Compare(_, field, variant) if flag.len() > 2 => Some(compare(Comparison::Ne, field, variant)),
                _ => None,
            });
            guesses.add(flag.iter().cloned().chain(excluded));
        }
    }

    /// Guesses, in a system with messages, that a version is at most one ahead of the other side, and whether a key is 0.
    fn guess_for_messages(&self, guesses: &mut Guesses) {
        for (own, other) in self.versions() {
            guesses.add([compare(Comparison::Le, &own, &compute(Arithmetic::Add, other, int(1)))]);
        }
        if self.has_logs() {
            // A message can fix the key of the row that it creates, as an idempotency key does.
            let keys = self.terms.iter().filter(|term| term.sort == ValueSort::Int && term.is_identity);
            keys.filter(|key| key.range.0 >= 0).for_each(|key| guess_constant(key, 0, guesses));
        }
    }

    /// Guesses the existence, the state and the values of a row that this one names.
    fn guess_link(&self, link: &Lookup, guesses: &mut Guesses) {
        let system = self.row.system;
        let target = lookup(link.entity, &link.key);
        guesses.add([true, false].map(|exists| Expr::Exists(target.clone(), exists)));
        let states = system.entity(link.entity).state_ids();
        guesses.add(states.map(|state| not(Expr::In(target.clone(), [state].into()))));
        guesses.add(flags_of(system, link.entity, &target).concat());
        for term in &terms_of(system, link.entity, &target, self.has_lists) {
            if term.expr != Expr::Path(column(target.clone(), Slot::Key)) && !guesses.is_full() {
                guesses.add_comparisons(system, term, &self.terms);
            }
        }
        if self.has_lists {
            self.guess_members(link.entity, &target, guesses);
        }
    }

    /// Guesses that a message already satisfies what a rule says of the row that it will create.
    fn guess_as_received(&self, all: &[Self], guesses: &mut Guesses) {
        for link in &self.links {
            let conditions = all[link.entity.0].restated.of_rules.iter();
            guesses.add(
                conditions
                    .filter_map(|condition| of_namesakes(self.row.system, condition, link.entity, self.row.entity)),
            );
        }
    }

    /// Guesses a condition of the declaration and its negation. Of a comparison, it also varies the operator.
    fn guess_restated(&self, condition: &Expr, guesses: &mut Guesses) {
        let Expr::Compare(order, left, right) = condition else {
            return guesses.add([condition.clone(), not(condition.clone())]);
        };
        let is_computed = |side: &Expr| {
            is_aggregate(side)
                || matches!(side, Expr::Arithmetic(..) | Expr::Convert(..) | Expr::Time(Time::Instant(_)))
        };
        match (self.term_for(left), self.term_for(right), &**right) {
            // The comparisons of two values are guessed anyway.
            (Some(_), Some(_), _)
            | (_, _, Expr::Literal(Literal::List(_) | Literal::Json(_) | Literal::Record(..))) => {}
            // `guess_against_constants` covers this.
            (Some(term), _, Expr::Literal(_)) if term.is_number() => {}
            _ if is_computed(left) || is_computed(right) || !EQUALITIES.contains(order) => {
                // `a < b + 1` is only a clumsy form of another guess.
                let adds_one = condition
                    .contains(|part| matches!(part, Expr::Arithmetic(_, _, one) if small_factor(one) == Some(1)));
                let orders = COMPARISONS
                    .into_iter()
                    .filter(|order| !(adds_one && matches!(order, Comparison::Lt | Comparison::Gt)));
                guesses.add(orders.map(|order| compare(order, left, right)));
            }
            _ => guesses.add([condition.clone(), compare(order.negated(), left, right)]),
        }
        self.guess_against_constants(condition, guesses);
    }

    /// Returns the value of the row that an expression is, if it is one.
    fn term_for(&self, expr: &Expr) -> Option<&RowValue> {
        self.terms.iter().find(|term| term.expr == *expr)
    }

    /// Compares each number of the row in a condition with each constant in it.
    fn guess_against_constants(&self, condition: &Expr, guesses: &mut Guesses) {
        let mut constants = Vec::new();
        let mut numbers = Vec::new();
        condition.visit(&mut |part| match part {
            Expr::Literal(literal) => constants.extend(number(&literal.into()).and_then(|it| i64::try_from(it).ok())),
            _ => numbers.extend(self.term_for(part).filter(|term| term.is_number())),
        });
        for term in numbers {
            constants.iter().for_each(|constant| guess_constant(term, *constant, guesses));
        }
    }

    /// Guesses that a computed comparison of a rule leaves room for another number: a client has been served at most its
    /// rate, *including* the tokens that it still has. So `served <= 10 * seconds` suggests
    /// `served + tokens <= 10 * seconds`, and the same with `10 * tokens`.
    fn guess_stronger(&self, condition: &Expr, guesses: &mut Guesses) {
        let Expr::Compare(_, left, right) = condition else { return };
        let mut factors = vec![1];
        let mut products = 0;
        condition.visit(&mut |part| {
            if let Expr::Arithmetic(Arithmetic::Mul, one, other) = part {
                products += 1;
                factors.extend([one, other].into_iter().find_map(|side| small_factor(side)));
            }
        });
        let computes = condition.contains(|part| is_aggregate(part) || matches!(part, Expr::Arithmetic(..)));
        // `factors` has 1, and an entry for each product with a small constant.
        let has_other_product = factors.len() <= products;
        if !computes || condition.uses_time() || products > 2 || has_other_product {
            return;
        }
        for (low, high) in [(left, right), (right, left)] {
            for (term, factor) in self.numbers().flat_map(|term| factors.iter().map(move |factor| (term, *factor))) {
                let sum = compute(Arithmetic::Add, self.as_int(low), times(factor, self.as_int(&term.expr)));
                guesses.add([compare(Comparison::Le, &sum, &self.as_int(high))]);
            }
        }
    }

    /// Converts a number to `Int`, so that it can be added to any other.
    pub(crate) fn as_int(&self, number: &Expr) -> Expr {
        let is_list_sum_of_other_type =
            |sum: &RowValue| sum.expr == *number && sum.ty.as_ref().is_some_and(|ty| *ty != Type::Int);
        match number {
            Expr::Literal(Literal::Newtype(_, base)) => Expr::Literal((**base).clone()),
            _ if self.list_sums.iter().any(is_list_sum_of_other_type) => Expr::Convert(None, number.clone().into()),
            Expr::Literal(_) | Expr::Count(_) | Expr::Elements(_) | Expr::Convert(None, _) => number.clone(),
            Expr::Arithmetic(..) => number.map_children(|part, _| self.as_int(part)),
            Expr::Convert(_, inner) => self.as_int(inner),
            _ if self.terms.iter().any(|term| term.expr == *number && term.ty == Some(Type::Int)) => number.clone(),
            _ => Expr::Convert(None, number.clone().into()),
        }
    }

    /// Guesses that no two rows in some states have the same value.
    pub fn guess_unique(&self, guesses: &mut Guesses) {
        if self.is_log() {
            return;
        }
        for term in self.terms.iter().filter(|term| !matches!(term.sort, ValueSort::Bool | ValueSort::Enum)) {
            let Some(path) = term.path().filter(|path| **path != column(ROW, Slot::Key)) else { continue };
            let sets = self.state_sets();
            guesses.add(
                sets.iter().map(|states| Expr::Unique(path.clone(), self.row.rows(states, &[], Some(&term.expr)))),
            );
        }
    }
}

/// Guesses each order of a number and a constant that the range of the number does not decide.
fn guess_constant(term: &RowValue, constant: i64, guesses: &mut Guesses) {
    let (low, high) = term.range;
    let orders: &[Comparison] = match i128::from(constant) {
        constant if constant == low => &[Comparison::Eq, Comparison::Gt],
        constant if constant == high => &[Comparison::Eq, Comparison::Lt],
        constant if low < constant && constant < high => &COMPARISONS,
        _ => &[],
    };
    guesses.add(orders.iter().map(|order| compare(*order, &term.expr, &int(constant))));
}

/// Returns the value of a constant from 1 to [`MAX_FACTOR`].
fn small_factor(side: &Expr) -> Option<i64> {
    let Expr::Literal(literal) = side else { return None };
    i64::try_from(number(&literal.into())?).ok().filter(|factor| (1..=MAX_FACTOR).contains(factor))
}

pub fn times(factor: i64, number: Expr) -> Expr {
    if factor == 1 { number } else { compute(Arithmetic::Mul, int(factor), number) }
}
