//! Relations between numbers that guards establish.

use super::StateOrAbsent;
use super::linear::{integer, linear_form};
use super::lower_limit::{Proof, inherent};
use crate::analysis::facts::path_field;
use crate::analysis::ranges::Range;
use crate::ir::{
    Arithmetic, Command, Comparison, Elements, EntityId, Expr, Field, Literal, OutcomeId, Path, Root, Step, System,
    Time, Type,
};
use crate::linear::Linear;
use crate::storage::record_fields;
use selvedge_core::ir::Binder;
use std::rc::Rc;

/// The number of relations that a proof combines at most.
const MAX_STEPS: usize = 2;

/// The most distinctions of cases within each other. Each reads its parts twice.
const MAX_SPLITS: usize = 4;

/// Gives the range of the values that are read from a field, besides its type.
pub(super) type ReadRanges<'s> = &'s dyn Fn(&Field) -> Range;

/// The place where the conditions are evaluated.
#[derive(Clone, Copy)]
enum Surroundings<'s> {
    /// A command, for one state of the addressed row.
    Step { command: &'s Command, place: StateOrAbsent, read: Option<ReadRanges<'s>> },
    /// Any condition. The function gives the type at a path.
    Anywhere(&'s dyn Fn(&Path) -> Option<&'s Type>),
}

/// Linear expressions that are at least 0 where an outcome answers.
#[derive(Clone)]
pub(in crate::analysis) struct Relations<'s> {
    pub(super) system: &'s System,
    surroundings: Surroundings<'s>,
    /// The entity of the row that `also each` binds.
    bound: Option<EntityId>,
    known: Vec<Linear<Expr>>,
    /// The other conditions whose truth value is known.
    truths: Vec<(Rc<Expr>, bool)>,
    /// The number of distinctions of cases that are under way.
    splits: usize,
}

impl<'s> Relations<'s> {
    pub(super) fn new(
        system: &'s System,
        command: &'s Command,
        place: StateOrAbsent,
        read: Option<ReadRanges<'s>>,
    ) -> Self {
        Self::without_relations(system, Surroundings::Step { command, place, read })
    }

    pub(in crate::analysis) fn anywhere(
        system: &'s System,
        type_at: &'s dyn Fn(&Path) -> Option<&'s Type>,
        known: Vec<Linear<Expr>>,
    ) -> Self {
        Self { known, ..Self::without_relations(system, Surroundings::Anywhere(type_at)) }
    }

    /// Returns the relations between numbers, which are all that a range depends on.
    pub(in crate::analysis) fn into_linear(self) -> Vec<Linear<Expr>> {
        self.known
    }

    fn without_relations(system: &'s System, surroundings: Surroundings<'s>) -> Self {
        Self { system, surroundings, bound: None, known: Vec::new(), truths: Vec::new(), splits: 0 }
    }

    /// The type at a path, where the outermost bound row is one of `bound`.
    fn type_at(&self, bound: Option<EntityId>, path: &Path) -> Option<&'s Type> {
        match self.surroundings {
            Surroundings::Step { command, .. } => Some(&path_field(self.system, command, bound, path).ty),
            Surroundings::Anywhere(type_at) => type_at(path),
        }
    }

    /// The relations that hold where this outcome answers: its own guard, and none of those above.
    pub(super) fn answering(self, id: OutcomeId) -> Option<Self> {
        let Surroundings::Step { command, .. } = self.surroundings else { return Some(self) };
        let own = command.outcome(id).guard.as_ref();
        let above = command.outcomes[..id.0].iter().filter_map(|outcome| outcome.guard.as_ref());
        // With messages all guards of a command begin with one long condition, of which `learn` keeps too little.
        let shared = if self.system.has_hidden_entities() { own } else { None };
        let above = above.map(|guard| (without_shared_start(guard, shared), false));
        let guards = own.map(|guard| (guard, true)).into_iter().chain(above);
        // What one guard establishes decides parts of the others, so all are read twice.
        guards.clone().chain(guards).try_fold(self, |known, (guard, truth)| match known.bound {
            Some(_) => known.learn(&Binder::Row(0).expr(guard), truth),
            None => known.learn(guard, truth),
        })
    }

    /// The relations that hold for a row that `also each` binds.
    pub(super) fn bind(mut self, entity: EntityId, condition: &Expr) -> Option<Self> {
        let binder = Binder::Row(0);
        for relation in &mut self.known {
            let terms = relation.terms().iter().map(|(part, factor)| (binder.expr(part), *factor));
            *relation = Linear::new(terms, relation.constant);
        }
        self.truths.iter_mut().for_each(|(known, _)| *known = binder.expr(known).into());
        Self { bound: Some(entity), ..self }.learn(condition, true)
    }

    /// Adds what follows if a condition has this truth value. Returns `None` if it cannot have it in this state.
    pub(in crate::analysis) fn learn(mut self, condition: &Expr, truth: bool) -> Option<Self> {
        match condition {
            Expr::Literal(Literal::Bool(value)) => (*value == truth).then_some(self),
            Expr::In(Root::Row, states) if let Surroundings::Step { place, .. } = self.surroundings => {
                (place.is_some_and(|state| states.contains(&state)) == truth).then_some(self)
            }
            Expr::Exists(Root::Row, exists) if let Surroundings::Step { place, .. } = self.surroundings => {
                ((place.is_some() == *exists) == truth).then_some(self)
            }
            Expr::Not(inner) => self.learn(inner, !truth),
            // The relations lose a disjunction such as `x < 1 || x > 9`, so its value is kept as well.
            Expr::All(parts) => self.remember(condition, truth)?.chain(parts.iter().map(|part| (part, true)), truth),
            Expr::Any(parts) => self.remember(condition, truth)?.chain(parts.iter().map(|part| (part, false)), !truth),
            Expr::Implies(premise, conclusion) => {
                self.chain([(&**premise, true), (&**conclusion, false)].into_iter(), !truth)
            }
            Expr::Compare(comparison, a, b) => match (linear_form(a), linear_form(b)) {
                (Some(left), Some(right)) => {
                    let comparison = if truth { *comparison } else { comparison.negated() };
                    (self.compare(comparison, &left, &right) && self.compare_instants(comparison, a, b)).then_some(self)
                }
                _ if *comparison == Comparison::Ne => {
                    self.remember(&Expr::Compare(Comparison::Eq, a.clone(), b.clone()), !truth)
                }
                _ => self.remember(condition, truth),
            },
            _ => self.remember(condition, truth),
        }
    }

    /// Adds the truth value of a condition that is not about numbers.
    fn remember(mut self, condition: &Expr, truth: bool) -> Option<Self> {
        if let Some((_, known)) = self.truths.iter().find(|(known, _)| **known == *condition) {
            return (*known == truth).then_some(self);
        }
        self.truths.push((condition.clone().into(), truth));
        Some(self)
    }

    /// Learns from a chain of conditions, each with the truth value that continues the chain. If `whole` is set, all
    /// have it. Otherwise some condition is the first without it, and what holds in all of these cases remains.
    fn chain<'e>(self, parts: impl Iterator<Item = (&'e Expr, bool)>, whole: bool) -> Option<Self> {
        let mut parts = parts.peekable();
        if whole {
            return parts.try_fold(self, |known, (part, truth)| known.learn(part, truth));
        }
        let splits = self.splits;
        if splits == MAX_SPLITS {
            return Some(self);
        }
        let mut rest = Some(Self { splits: splits + 1, ..self });
        let mut cases: Vec<Self> = Vec::new();
        while let (Some(before), Some((part, truth))) = (rest.take(), parts.next()) {
            if parts.peek().is_some() {
                rest = before.clone().learn(part, truth);
            }
            cases.extend(before.learn(part, !truth));
        }
        common(cases).map(|joined| Self { splits, ..joined })
    }

    /// Adds the relations of a comparison that is true. Returns false if the known ones exclude it.
    fn compare(&mut self, comparison: Comparison, left: &Linear<Expr>, right: &Linear<Expr>) -> bool {
        match comparison {
            Comparison::Lt => self.relate(right, left, 1),
            Comparison::Le => self.relate(right, left, 0),
            Comparison::Gt => self.relate(left, right, 1),
            Comparison::Ge => self.relate(left, right, 0),
            Comparison::Eq => self.relate(left, right, 0) && self.relate(right, left, 0),
            // A number that differs from the end of its range is beyond it: `n != 0` is `n > 0` if `n >= 0`.
            Comparison::Ne => [(left, right), (right, left)].into_iter().all(|(a, b)| {
                let difference = a.clone().minus(b);
                let is_end = difference.is_some_and(|difference| self.least(&difference) == Some(0));
                !is_end || self.relate(a, b, 1)
            }),
        }
    }

    /// Does the same for the milliseconds of two timestamps. Rounding keeps their order, but can make them equal.
    fn compare_instants(&mut self, comparison: Comparison, left: &Expr, right: &Expr) -> bool {
        let (Expr::Path(path), Expr::Path(_)) = (left, right) else { return true };
        let is_field = !matches!(path.root, Root::Key(..) | Root::Element(_));
        if !is_field
            || self.type_at(self.bound, path).is_none_or(|ty| *self.system.underlying_type(ty) != Type::Timestamp)
        {
            return true;
        }

        let rounded = match comparison {
            Comparison::Lt | Comparison::Le => Comparison::Le,
            Comparison::Gt | Comparison::Ge => Comparison::Ge,
            Comparison::Eq => Comparison::Eq,
            Comparison::Ne => return true,
        };
        let [left, right] = [left, right].map(|it| Linear::variable(Expr::Time(Time::Millis(Box::new(it.clone())))));
        self.compare(rounded, &left, &right)
    }

    /// Adds `a - b >= distance`. Returns false if the known relations exclude it.
    fn relate(&mut self, a: &Linear<Expr>, b: &Linear<Expr>, distance: i128) -> bool {
        let relation = a.clone().minus(b).and_then(|difference| difference.minus(&Linear::constant(distance)));
        let Some(relation) = relation else { return true };
        let opposite = relation.times(-1);
        if opposite.and_then(|opposite| self.least(&opposite)) >= Some(1) {
            return false;
        }
        if !self.known.contains(&relation) {
            self.known.push(relation);
        }
        true
    }

    /// Lists the minima and maxima that the known relations mention.
    pub(super) fn extremes(&self) -> impl Iterator<Item = &Expr> {
        let parts = self.known.iter().flat_map(Linear::variables);
        parts.filter(|part| matches!(part, Expr::Arithmetic(Arithmetic::Min | Arithmetic::Max, ..)))
    }

    /// The range of a number.
    pub(in crate::analysis) fn range(&self, number: &Expr) -> Range {
        let types = self.range_of_types(number);
        let Some(linear) = linear_form(number) else { return types };
        // Both limits share one proof. With one each, the work would double for each level of nested operands.
        let proof = self.proof_about(&linear);
        let low = proof.least(&linear, MAX_STEPS);
        let high = linear.times(-1).and_then(|negated| proof.least(&negated, MAX_STEPS)?.checked_neg());
        Range {
            low: low.map_or(types.low, |low| low.max(types.low)),
            high: high.map_or(types.high, |high| high.min(types.high)),
        }
    }

    /// A lower limit of a linear expression.
    pub(super) fn least(&self, linear: &Linear<Expr>) -> Option<i128> {
        self.proof_about(linear).least(linear, MAX_STEPS)
    }

    /// Collects what is known about the parts of a linear expression.
    fn proof_about<'r>(&'r self, linear: &'r Linear<Expr>) -> Proof<'r, 's> {
        let mut relations = self.known.clone();
        let parts = relations.iter().flat_map(Linear::variables).chain(linear.variables());
        let inherent: Vec<Linear<Expr>> = parts.flat_map(inherent).collect();
        relations.extend(inherent);
        // What is known of the operands narrows a product, a minimum and the like.
        let compound = linear.variables().filter_map(|part| {
            let Expr::Arithmetic(operator, left, right) = part else { return None };
            let range = self.range(left).combine(*operator, self.range(right))?;
            Some((part, self.share(part).map_or(range, |share| range.within(share))))
        });
        Proof { all: self, relations, compound: compound.collect() }
    }

    /// The range of `amount * part / whole`, if `whole` is no constant and `0 <= part <= whole`: the result lies between
    /// 0 and `amount`, also when it is rounded down.
    fn share(&self, number: &Expr) -> Option<Range> {
        let Expr::Arithmetic(Arithmetic::Div, product, whole) = number else { return None };
        let Expr::Arithmetic(Arithmetic::Mul, one, other) = &**product else { return None };
        // The analysis has wrapped the divisor in `max(whole, 1)`, which is not smaller.
        let Expr::Arithmetic(Arithmetic::Max, whole, _) = &**whole else { return None };

        let is_part = |part: &Expr| {
            let rest = linear_form(whole).zip(linear_form(part)).and_then(|(whole, part)| whole.minus(&part));
            self.range(part).low >= 0 && rest.and_then(|rest| self.least(&rest)) >= Some(0)
        };
        let (_, amount) = [(one, other), (other, one)].into_iter().find(|(part, _)| is_part(part))?;
        let amount = self.range(amount);
        Some(Range { low: amount.low.min(0), high: amount.high.max(0) })
    }

    /// The values that the types of a number's parts permit.
    pub(super) fn range_of_types(&self, number: &Expr) -> Range {
        match number {
            Expr::Literal(literal) => integer(literal).map_or(Range::INT, Range::only),
            Expr::Path(path) => {
                let range = self.range_of_type(self.bound, path);
                let Surroundings::Step { command, read: Some(read), .. } = self.surroundings else { return range };
                let Range { low, high } = read(path_field(self.system, command, self.bound, path));
                Range { low: low.clamp(range.low, range.high), high: high.clamp(range.low, range.high) }
            }
            Expr::Position(_) => Range { low: 0, ..Range::INT },
            // The limits around an item give it the range of its type.
            Expr::Elements(elements) if elements.is_item() => Range { high: u64::MAX.into(), ..Range::INT },
            Expr::Elements(elements) if let Some(range) = self.range_of_elements(elements) => range,
            Expr::Sum(summand, rows) => {
                let is_own_row = summand.root == Root::Bound(usize::from(self.bound.is_some()));
                let row = if is_own_row { Some(rows.entity) } else { self.bound };
                let each = self.range_of_type(row, summand);
                if each.low >= 0 { Range { low: 0, ..Range::INT } } else { Range::INT }
            }
            _ if number.is_count() => Range { low: 0, high: Range::INT.high },
            Expr::Convert(_, inner) => self.range_of_types(inner),
            Expr::Arithmetic(operator, left, right) => {
                let result = self.range_of_types(left).combine(*operator, self.range_of_types(right));
                result.expect("numbers beyond 128 bits are refused where they are resolved")
            }
            Expr::Time(_) => Range::INSTANT,
            _ => Range::INT,
        }
    }

    fn range_of_type(&self, bound: Option<EntityId>, path: &Path) -> Range {
        self.type_at(bound, path).map_or(Range::INT, |ty| Range::of_type(self.system, ty))
    }

    /// The length of a text is within its limit, and a sum of elements that are never negative is not negative.
    fn range_of_elements(&self, elements: &Elements) -> Option<Range> {
        let ty = self.type_at(self.bound, &elements.list)?;
        let (Type::List(item) | Type::Set(item)) = ty else {
            return self.system.text_length(ty).map(|length| Range { low: length.low, high: length.high });
        };

        let summand = elements.summand().filter(|path| matches!(path.root, Root::Element(_)))?;
        let ty = summand.steps[1..].iter().try_fold(&**item, |ty, step| match step {
            Step::Field(index) => Some(&record_fields(self.system, ty).get(*index)?.ty),
            _ => None,
        })?;
        (Range::of_type(self.system, ty).low >= 0).then_some(Range { low: 0, high: Range::INT.high })
    }
}

/// Returns a part of a guard that is false if the guard is false and `true_guard` holds: `b` for `a && b` and `a && c`.
fn without_shared_start<'e>(guard: &'e Expr, true_guard: Option<&Expr>) -> &'e Expr {
    match (guard, true_guard) {
        (Expr::All(parts), Some(Expr::All(known))) if parts.len() == 2 && parts.first() == known.first() => {
            without_shared_start(&parts[1], known.get(1))
        }
        _ => guard,
    }
}

/// The relations that hold in every case. `None` if there are no cases.
fn common(mut cases: Vec<Relations<'_>>) -> Option<Relations<'_>> {
    let mut joined = cases.pop()?;
    for case in cases {
        let holds = |one: &Relations<'_>, relation: &Linear<Expr>| {
            one.known.contains(relation) || one.least(relation) >= Some(0)
        };
        let theirs = case.known.iter().filter(|relation| !joined.known.contains(relation) && holds(&joined, relation));
        let theirs: Vec<Linear<Expr>> = theirs.cloned().collect();
        joined.known.retain(|relation| holds(&case, relation));
        joined.known.extend(theirs);
        joined.truths.retain(|truth| case.truths.contains(truth));
    }
    Some(joined)
}
