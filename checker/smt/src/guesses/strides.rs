//! The amounts by which outcomes change the counters of a row, and the combinations of counters that they leave alone.
//!
//! `set { strokes = self.strokes - 1, left = max(self.left - 50, 0) }` has the strides -1 and -50. So it conserves
//! `left - 50 * strokes`, and a limit which that number has before a loop holds throughout.

use super::equations::greatest_common_divisor;
use super::linear::Linear;
use super::templates::{MAX_FACTOR, Vocabulary};
use super::terms::{ROW, add_new, column};
use selvedge_spec::internal::places::{number, sort_of};
use selvedge_spec::ir::{
    Arithmetic, Assignment, Command, Comparison, Elements, Expr, FieldId, ListEdit, Path, Root, Slot, Step, ValueExpr,
};

/// The most conserved numbers of an entity.
const MAX_CONSERVED: usize = 24;

/// The change of one counter by one outcome, as long as it neither saturates nor wraps around.
struct Stride {
    counter: Expr,
    amount: Linear,
}

impl<'s> Vocabulary<'s> {
    /// Lists the combinations of counters that some outcomes conserve. A copy of a counter can take its place.
    pub(super) fn conserved_numbers(&self) -> Vec<Linear> {
        let mut conserved = Vec::new();
        for (command, sets) in self.updates() {
            let strides: Vec<_> = sets.iter().filter_map(|set| self.stride(set)).collect();
            for (index, one) in strides.iter().enumerate() {
                for other in &strides[index + 1..] {
                    let ratios = self.ratios(command, &one.amount, &other.amount).into_iter();
                    for number in ratios.filter_map(|ratio| conserved_by([one, other], ratio)) {
                        add_new(&mut conserved, number);
                    }
                }
            }
        }
        conserved.truncate(MAX_CONSERVED);

        let pairs = conserved.clone();
        let copies = self.copies();
        for number in conserved.clone() {
            for (original, copy) in copies.iter().filter(|(_, copy)| !number.factors.contains_key(copy)) {
                let mut of_copy = number.clone();
                if let Some(factor) = of_copy.factors.remove(original) {
                    of_copy.factors.insert(copy.clone(), factor);
                    add_new(&mut conserved, of_copy);
                }
            }
        }
        for number in joined_pairs(&pairs).into_iter().chain(self.with_carries(&pairs)) {
            add_new(&mut conserved, number);
        }
        conserved.truncate(MAX_CONSERVED);
        conserved
    }

    /// Extends each conserved pair by whatever counts the resets of one of its parts. If `since_grind` falls from at most 500
    /// to 0 whenever `grinds` rises, then `strokes - since_grind` becomes `strokes - since_grind - 500 * grinds`.
    fn with_carries(&self, pairs: &[Linear]) -> Vec<Linear> {
        let mut extended = Vec::new();
        for (_, sets) in self.updates() {
            let mut strides: Vec<_> = sets.iter().filter_map(|set| self.stride(set)).collect();
            let resets: Vec<_> = sets.iter().filter_map(|set| self.longest_reset(set)).collect();
            let is_reset = |pair: &Linear| resets.iter().any(|reset| pair.factors.contains_key(&reset.counter));
            let (broken, mut carries): (Vec<_>, Vec<_>) = pairs.iter().cloned().partition(is_reset);

            // A counter that also runs with the pair counts more than its resets.
            let counters = strides.iter().map(|stride| stride.counter.clone());
            let idle = counters.filter(|it| !broken.iter().any(|pair| pair.factors.contains_key(it)));
            carries.extend(idle.map(Linear::of));

            strides.extend(resets);
            for pair in &broken {
                extended.extend(carries.iter().filter_map(|carry| with_carry(pair, carry, &strides)));
            }
        }
        extended
    }

    /// Returns the change of a counter that is set to a constant: down from its limit, or else up from 0.
    fn longest_reset(&self, set: &Assignment) -> Option<Stride> {
        let ValueExpr::Literal(literal) = &set.value else { return None };
        let counter = self.counter(set.field)?;
        let to = i64::try_from(number(&literal.into())?).ok()?;
        let from = self.greatest_limit(&counter).filter(|limit| *limit > to).unwrap_or(0);
        Some(Stride { counter, amount: Linear::of_constant(to.checked_sub(from)?) })
    }

    /// Returns the greatest constant with which a guard or a rule compares a counter.
    fn greatest_limit(&self, counter: &Expr) -> Option<i64> {
        let limits = self.restated.conditions.iter().filter_map(|condition| match condition {
            Expr::Compare(_, left, right) if self.as_int(left) == *counter => unlimited(right)?.as_constant(),
            _ => None,
        });
        limits.max()
    }

    /// Restates a sum in the counters after each outcome with constant strides. `pc + 8` before `pc = self.pc + 4` is `pc + 4`
    /// after it.
    pub(super) fn after_each_update(&self, sum: &Linear) -> Vec<Linear> {
        let mut sums = Vec::new();
        for (_, sets) in self.updates() {
            let mut strides = sets.iter().filter_map(|set| self.stride(set));
            sums.extend(strides.try_fold(sum.clone(), |later, stride| match sum.factors.get(&stride.counter) {
                Some(factor) => later.plus(-factor, &Linear::of_constant(stride.amount.as_constant()?)),
                None => Some(later),
            }));
        }
        sums
    }

    /// Lists the assignments that each outcome makes to a row of the entity.
    pub(super) fn updates(&self) -> Vec<(&'s Command, &'s [Assignment])> {
        let mut updates = Vec::new();
        for command in &self.row.system.commands {
            let changes = command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity));
            updates.extend(changes.filter(|it| it.entity == self.row.entity).map(|change| (command, change.sets)));
        }
        updates
    }

    /// Returns the number in a field as an `Int`, or the length of its list.
    pub(super) fn counter(&self, field: FieldId) -> Option<Expr> {
        let path = column(ROW, Slot::Field(field));
        let forms = [Expr::Path(path.clone()), Elements::length(path).into()];
        self.numbers().find(|term| forms.contains(&term.expr)).map(|term| self.as_int(&term.expr))
    }

    /// Returns the field of this entity that a value in a command reads.
    fn field_in(&self, value: &Expr) -> Option<FieldId> {
        let Expr::Path(Path { root, steps }) = value else { return None };
        let [Step::Slot(Slot::Field(field))] = steps[..] else { return None };
        let is_foreign = matches!(root, Root::Other(row) if row.entity != self.row.entity);
        if is_foreign { None } else { Some(field) }
    }

    /// Lists the pairs of counters of which the first is stored in the second.
    pub(super) fn copies(&self) -> Vec<(Expr, Expr)> {
        let mut copies = Vec::new();
        for set in self.updates().into_iter().flat_map(|(_, sets)| sets) {
            if let ValueExpr::Path(path) = &set.value
                && let Some(original) = self.field_in(&Expr::Path(path.clone()))
                && let Some(pair) = self.counter(original).zip(self.counter(set.field))
            {
                add_new(&mut copies, pair);
            }
        }
        copies
    }

    /// Returns the constant at which a counter saturates, if some outcome limits it by `min`.
    pub(super) fn ceiling(&self, counter: &Expr) -> Option<i64> {
        for set in self.updates().into_iter().flat_map(|(_, sets)| sets) {
            if let ValueExpr::Number(value) = &set.value
                && let Expr::Arithmetic(Arithmetic::Min, one, other) = &**value
                && self.counter(set.field).as_ref() == Some(counter)
                && let Some(ceiling) = [one, other].into_iter().find_map(|side| unlimited(side)?.as_constant())
            {
                return Some(ceiling);
            }
        }
        None
    }

    fn stride(&self, set: &Assignment) -> Option<Stride> {
        let amount = match &set.value {
            ValueExpr::List(_, edits) => {
                Linear::of_constant(edits.iter().map(|(edit, _)| if *edit == ListEdit::Remove { -1 } else { 1 }).sum())
            }
            ValueExpr::Number(value) => {
                let mut value = unlimited(value)?;
                let old = value.factors.keys().find(|term| self.field_in(term) == Some(set.field))?.clone();
                if value.factors.remove(&old) != Some(1) {
                    return None;
                }
                value
            }
            _ => return None,
        };
        Some(Stride { counter: self.counter(set.field)?, amount })
    }

    /// Lists the ratios of two strides. If one varies, these are the extreme ones: a dart scores at most 60 points.
    fn ratios(&self, command: &Command, one: &Linear, other: &Linear) -> Vec<[i64; 2]> {
        match (one.as_constant(), other.as_constant()) {
            (Some(one), Some(other)) => vec![[one, other]],
            (Some(one), None) => self.extremes(command, other).into_iter().map(|other| [one, other]).collect(),
            (None, Some(other)) => self.extremes(command, one).into_iter().map(|one| [one, other]).collect(),
            (None, None) => {
                one.factors.iter().filter_map(|(term, factor)| Some([*factor, *other.factors.get(term)?])).collect()
            }
        }
    }

    /// Lists the values that a stride with one variable has at the limits of that variable.
    fn extremes(&self, command: &Command, amount: &Linear) -> Vec<i64> {
        let [(variable, factor)] = Vec::from_iter(&amount.factors)[..] else { return Vec::new() };
        let mut limits = vec![1];
        for guard in command.outcomes.iter().filter_map(|outcome| outcome.guard.as_ref()) {
            guard.visit(&mut |part| limits.extend(limit_in(part, variable)));
        }
        if let Expr::Path(path) = variable
            && let [Step::Input(index)] = path.steps[..]
        {
            let (_, (_, highest)) = sort_of(self.row.system, &command.inputs[index].ty);
            limits.extend(i64::try_from(highest));
        }
        limits.into_iter().filter_map(|limit| limit.checked_mul(*factor)?.checked_add(amount.constant)).collect()
    }
}

/// Returns the combination of two counters that strides in a ratio conserve, with the smallest factors.
fn conserved_by([one, other]: [&Stride; 2], ratio: [i64; 2]) -> Option<Linear> {
    if ratio.iter().any(|part| !(1..=MAX_FACTOR).contains(&part.saturating_abs())) {
        return None;
    }
    let [of_one, of_other] = ratio;
    let divisor = i64::try_from(greatest_common_divisor(of_one.abs().into(), of_other.abs().into())).ok()?;
    let factors = [(one.counter.clone(), of_other / divisor), (other.counter.clone(), -of_one / divisor)];
    let number = Linear { factors: factors.into(), constant: 0 };
    Linear::default().plus(number.factors.values().next()?.signum(), &number)
}

/// Joins the pairs that share a counter. If one outcome conserves `tries - hits` and another `tries - misses`, both conserve
/// `tries - hits - misses`.
fn joined_pairs(pairs: &[Linear]) -> Vec<Linear> {
    let mut joined = Vec::new();
    for (index, one) in pairs.iter().enumerate() {
        for other in &pairs[index + 1..] {
            let shared: Vec<_> = one.factors.keys().filter(|it| other.factors.contains_key(it)).collect();
            let [shared] = shared[..] else { continue };
            let Some(all) = one.substituted(shared, other) else { continue };

            // The other two must not change together.
            let is_other = |counter: &Expr| counter != shared && all.factors.contains_key(counter);
            if has_small_factors(&all) && !pairs.iter().any(|pair| pair.factors.keys().all(is_other)) {
                joined.push(all);
            }
        }
    }
    joined
}

/// Adds the multiple of a carry that makes up for the change of a number by some strides.
fn with_carry(number: &Linear, carry: &Linear, strides: &[Stride]) -> Option<Linear> {
    let factor = change_of(number, strides)?.checked_div(change_of(carry, strides)?)?;
    number.clone().plus(factor.checked_neg()?, carry).filter(has_small_factors)
}

/// Returns `None` unless some strides change a number by a constant.
fn change_of(number: &Linear, strides: &[Stride]) -> Option<i64> {
    let mut change = Linear::default();
    for stride in strides {
        change = change.plus(number.factors.get(&stride.counter).copied().unwrap_or(0), &stride.amount)?;
    }
    change.as_constant()
}

fn has_small_factors(number: &Linear) -> bool {
    number.factors.values().all(|factor| factor.saturating_abs() <= MAX_FACTOR)
}

/// Returns the last value of a variable that a comparison with a constant admits.
fn limit_in(condition: &Expr, variable: &Expr) -> Option<i64> {
    let Expr::Compare(order, left, right) = condition else { return None };
    let limit = unlimited(right)?.as_constant()?;
    let is_strict = *order == Comparison::Lt;
    if **left == *variable { limit.checked_sub(is_strict.into()) } else { None }
}

/// Returns a value as a linear combination, without the constants at which it saturates or wraps around.
pub(super) fn unlimited(value: &Expr) -> Option<Linear> {
    match value {
        Expr::Literal(literal) => number(&literal.into())?.try_into().ok().map(Linear::of_constant),
        Expr::Convert(_, inner) => unlimited(inner),
        Expr::Arithmetic(operation, left, right) => {
            let [left, right] = [unlimited(left)?, unlimited(right)?];
            match (operation, left.as_constant(), right.as_constant()) {
                (Arithmetic::Add, ..) => left.plus(1, &right),
                (Arithmetic::Sub, ..) => left.plus(-1, &right),
                (Arithmetic::Mul, Some(factor), _) => Linear::default().plus(factor, &right),
                (Arithmetic::Mul, _, Some(factor)) => Linear::default().plus(factor, &left),
                (Arithmetic::Min | Arithmetic::Max, Some(_), None) => Some(right),
                (Arithmetic::Min | Arithmetic::Max | Arithmetic::Rem, None, _) => Some(left),
                _ => Some(Linear::of(value.clone())),
            }
        }
        _ => Some(Linear::of(value.clone())),
    }
}
