//! Builds terms in a simplified form. The more residuals become equal, the smaller the decision diagrams are.
//!
//! Each rewrite keeps the term's result in every world, also where that result is a failure.
//!
//! For example, `a && true && a` becomes `a`, and `Sum(1, a, 2)` becomes `Sum(a, 3)`. But `a && false` becomes `false`
//! only if `a` cannot fail, because the interpreter evaluates `a` first.
//!
//! A term is *known* if it reads neither a row nor an element of a list any more, and *open* otherwise.
//!
//! Two constants are special. `ERROR` is a failed evaluation, and `ABSENT` an optional value that is missing:
//!
//! | operator | an operand that is `ERROR` | one that is `ABSENT` |
//! |---|---|---|
//! | `Tuple` | is kept | is kept |
//! | `Set`, `Multiset` | is kept | is left out |
//! | `All`, `Any`, `If` | fails the term, if the evaluation reaches it | can only be a branch of `If` |
//! | `Sum`, `Unique` | fails the term | is left out: it stands for a row that is not selected |
//! | `IsSome`, `Record` | fails the term | is a value like any other |
//! | all others | fails the term | does not occur, or fails the term |

use crate::search::related_rows::terms::{Combiner, Constant, GroundOp, GroundTerm, Terms};
use crate::support::fast_map::Map;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Arithmetic, ListEdit};

impl Terms {
    /// Applies an operator to its operands.
    pub(super) fn apply(&mut self, operator: GroundOp, operands: &[GroundTerm]) -> GroundTerm {
        match operator {
            GroundOp::Set | GroundOp::Multiset => self.collection(operator, operands),
            GroundOp::All | GroundOp::Any => self.chain(operator, operands),
            GroundOp::If => self.conditional(operands),
            GroundOp::Each(combiner, depth) => match *operands {
                [list, body] if self.is_known(list) => self.each(combiner, depth, list, body),
                _ => self.intern(operator, operands),
            },
            // A tuple does not fail if an operand does, and the others have no operands.
            GroundOp::Tuple
            | GroundOp::Content(_)
            | GroundOp::Exists(_)
            | GroundOp::Column(..)
            | GroundOp::Element(_)
            | GroundOp::Position(_) => self.intern(operator, operands),
            GroundOp::Constant(_)
            | GroundOp::Not
            | GroundOp::Present
            | GroundOp::IsSome
            | GroundOp::Compare(_)
            | GroundOp::Arithmetic(_)
            | GroundOp::Sum
            | GroundOp::Unique
            | GroundOp::Record
            | GroundOp::Field(_)
            | GroundOp::Edit(_) => self.strict(operator, operands),
        }
    }

    /// Applies an operator that evaluates every operand, and fails with it.
    #[inline]
    fn strict(&mut self, operator: GroundOp, operands: &[GroundTerm]) -> GroundTerm {
        if operands.contains(&GroundTerm::ERROR) {
            GroundTerm::ERROR
        } else if operator == GroundOp::Sum {
            self.sum(operands)
        } else if operator == GroundOp::Unique {
            self.unique(operands)
        } else if self.are_known(operands) {
            self.evaluate(operator, operands).unwrap_or(GroundTerm::ERROR)
        } else {
            self.intern(operator, operands)
        }
    }

    /// Builds [`GroundOp::If`].
    #[inline]
    fn conditional(&mut self, operands: &[GroundTerm]) -> GroundTerm {
        match *operands {
            [GroundTerm::TRUE, result, _] | [GroundTerm::FALSE, _, result] => result,
            // A condition that reads nothing, and is neither true nor false, has failed.
            [condition, ..] if self.is_known(condition) => GroundTerm::ERROR,
            // Equal branches do not make a condition needless if it can fail.
            [condition, then, otherwise] if then == otherwise && !self.may_fail(condition) => then,
            _ => self.intern(GroundOp::If, operands),
        }
    }

    /// Builds a set or a multiset, with the known operands last and sorted.
    fn collection(&mut self, operator: GroundOp, operands: &[GroundTerm]) -> GroundTerm {
        let (mut open, mut known) = self.open_and_known(operands);
        if operator == GroundOp::Set {
            known.dedup();
        }
        open.append(&mut known);
        self.intern(operator, &open)
    }

    fn is_known(&self, term: GroundTerm) -> bool {
        self.first_read(term).is_none()
    }

    fn are_known(&self, terms: &[GroundTerm]) -> bool {
        terms.iter().all(|term| self.is_known(*term))
    }

    fn any_may_fail(&self, terms: &[GroundTerm]) -> bool {
        terms.iter().any(|term| self.may_fail(*term))
    }

    fn as_number(&self, term: GroundTerm) -> Option<i128> {
        if let Constant::Number(number) = self.as_constant(term)? { Some(*number) } else { None }
    }

    fn as_value(&self, term: GroundTerm) -> Option<Value> {
        match self.as_constant(term)? {
            Constant::Value(value) => Some(value.clone()),
            Constant::Number(number) => Value::integer(*number),
            Constant::Absent | Constant::Error => None,
        }
    }

    /// Builds `&&` or `||`: flat, without repeated and neutral operands, and up to the first one that decides it.
    fn chain(&mut self, operator: GroundOp, operands: &[GroundTerm]) -> GroundTerm {
        let neutral = GroundTerm::truth(operator == GroundOp::All);
        let mut kept = Vec::new();
        let flat = operands.iter().flat_map(|operand| {
            if self.operator(*operand) == operator { self.operands(*operand) } else { std::slice::from_ref(operand) }
        });
        for operand in flat.filter(|operand| **operand != neutral) {
            if self.is_known(*operand) {
                // This operand ends the evaluation. It is the result unless an earlier one fails first.
                if *operand != GroundTerm::ERROR && !self.any_may_fail(&kept) {
                    return *operand;
                }
                kept.push(*operand);
                break;
            }
            if !kept.contains(operand) {
                kept.push(*operand);
            }
        }
        match *kept {
            [] => neutral,
            [only] => only,
            _ => self.intern(operator, &kept),
        }
    }

    /// Unrolls [`GroundOp::Each`] for a constant list.
    fn each(&mut self, combiner: Combiner, depth: u32, list: GroundTerm, body: GroundTerm) -> GroundTerm {
        let Some(items) = self.as_value(list).and_then(|list| list.elements()) else { return GroundTerm::ERROR };
        let count = if combiner == Combiner::First { 1 } else { items.len() };
        let element = self.intern(GroundOp::Element(depth), &[]);
        let position = self.intern(GroundOp::Position(depth), &[]);
        let mut values = Vec::new();
        let mut results = Vec::new();
        for (index, item) in (0..).zip(items.iter().take(count)) {
            let value = self.value(Some(item.clone()));
            let mut bindings = Map::from_iter([(element, value), (position, self.number(index))]);
            values.push(value);
            results.push(self.replace(body, depth, &mut bindings));
        }
        match combiner {
            Combiner::All => self.apply(GroundOp::All, &results),
            // For `First`, the result is that of the first element, and false for an empty list.
            Combiner::Any | Combiner::First => self.apply(GroundOp::Any, &results),
            Combiner::Sum => self.apply(GroundOp::Sum, &results),
            Combiner::Item => {
                let zero = self.number(0);
                results
                    .into_iter()
                    .fold(zero, |sum, result| self.apply(GroundOp::Arithmetic(Arithmetic::Add), &[sum, result]))
            }
            Combiner::Tuple => self.apply(GroundOp::Tuple, &results),
            Combiner::Filter => self.filtered(&values, &results),
        }
    }

    /// Builds the list of the values whose condition holds.
    fn filtered(&mut self, values: &[GroundTerm], conditions: &[GroundTerm]) -> GroundTerm {
        let empty = self.value(Some(Value::List([].into())));
        values.iter().zip(conditions).fold(empty, |list, (value, is_kept)| {
            let longer = self.apply(GroundOp::Edit(ListEdit::Append), &[list, *value]);
            self.apply(GroundOp::If, &[*is_kept, longer, list])
        })
    }

    /// Substitutes a value for [`GroundOp::Element`] of this depth in a term. `done` has the terms whose replacement is
    /// known; the caller puts the element and its value there.
    fn replace(&mut self, term: GroundTerm, depth: u32, done: &mut Map<GroundTerm, GroundTerm>) -> GroundTerm {
        if let Some(result) = done.get(&term) {
            return *result;
        }
        let operator = self.operator(term);
        // In `all e in after.list: e < after.total`, the step may have computed `total` as a sum over a list. That is an
        // `Each` of the same depth, inside this one. It shadows the element, and reads none from outside.
        if self.is_known(term) || matches!(operator, GroundOp::Each(_, inner) if inner == depth) {
            return term;
        }
        let mut operands = self.operands(term).to_vec();
        operands.iter_mut().for_each(|operand| *operand = self.replace(*operand, depth, done));
        let result = self.apply(operator, &operands);
        done.insert(term, result);
        result
    }

    /// Builds a sum with one constant, which comes last. Each known operand is a number or `ABSENT`.
    fn sum(&mut self, operands: &[GroundTerm]) -> GroundTerm {
        let known = operands.iter().filter_map(|term| self.as_number(*term)).fold(0, i128::saturating_add);
        let mut open: Vec<GroundTerm> = operands.iter().copied().filter(|term| !self.is_known(*term)).collect();
        if open.is_empty() {
            return self.number(known.clamp(i64::MIN.into(), i64::MAX.into()));
        }
        open.push(self.number(known));
        self.intern(GroundOp::Sum, &open)
    }

    /// Splits the operands that are not absent into the open ones and the known ones, and sorts the latter.
    fn open_and_known(&self, operands: &[GroundTerm]) -> (Vec<GroundTerm>, Vec<GroundTerm>) {
        let present = operands.iter().filter(|term| **term != GroundTerm::ABSENT);
        let (open, mut known): (Vec<GroundTerm>, Vec<GroundTerm>) = present.partition(|term| !self.is_known(**term));
        known.sort_unstable();
        (open, known)
    }

    /// Builds the condition that no two present operands are equal.
    fn unique(&mut self, operands: &[GroundTerm]) -> GroundTerm {
        let (open, known) = self.open_and_known(operands);
        let has_duplicate = known.windows(2).any(|pair| pair[0] == pair[1]);
        if open.is_empty() || (has_duplicate && !self.any_may_fail(&open)) {
            return GroundTerm::truth(!has_duplicate);
        }
        self.intern(GroundOp::Unique, &[open, known].concat())
    }

    /// Builds a record of constants; `None` if a field is neither a value nor absent.
    fn record(&mut self, fields: &[GroundTerm]) -> Option<GroundTerm> {
        let mut values = Vec::with_capacity(fields.len());
        for field in fields {
            let value = if *field == GroundTerm::ABSENT { None } else { Some(self.as_value(*field)?) };
            values.push(value);
        }
        Some(self.value(Some(Value::Record(values.into()))))
    }

    /// Applies an operator to constants; `None` if it fails.
    fn evaluate(&mut self, operator: GroundOp, operands: &[GroundTerm]) -> Option<GroundTerm> {
        Some(match (operator, operands) {
            (GroundOp::Not, [operand]) => GroundTerm::truth(*operand == GroundTerm::FALSE),
            (GroundOp::IsSome, [operand]) => GroundTerm::truth(*operand != GroundTerm::ABSENT),
            // `Present` unwraps an optional value, and fails if that is absent.
            (GroundOp::Present, [operand]) if *operand != GroundTerm::ABSENT => *operand,
            (GroundOp::Compare(comparison), [left, right]) => {
                GroundTerm::truth(comparison.holds(self.as_constant(*left)?.cmp(self.as_constant(*right)?)))
            }
            (GroundOp::Arithmetic(operation), [left, right]) => {
                self.number(operation.apply(self.as_number(*left)?, self.as_number(*right)?)?)
            }
            (GroundOp::Field(index), [record]) => {
                let Constant::Value(Value::Record(fields)) = self.as_constant(*record)? else { return None };
                self.value(fields[index].clone())
            }
            (GroundOp::Edit(edit), [list, element]) => {
                self.value(self.as_value(*list)?.edited([(edit, self.as_value(*element)?)]))
            }
            (GroundOp::Record, fields) => self.record(fields)?,
            _ => return None,
        })
    }
}
