//! Translates expressions about one row in a known state to [terms](super::terms).
//!
//! Each function returns `None` for what has no term, such as `months(..)` or the key of the row. The swarm then does without
//! that transition or goal.

use super::terms::{
    ElementSum, ElementTest, MAX_NESTING, RowComparison, RowCondition, RowNumber, StepParameter, ValueSource,
    as_number, computed,
};
use selvedge_spec::ir::{Comparison, Elements, Expr, ListQuery, Path, Root, Slot, StateId, Step, Time};

#[derive(Clone, Copy)]
pub(super) struct RowLowering {
    /// The state of `before` in a rule over steps; `None` if there is no such row.
    old_state: Option<StateId>,
    /// The state of the row under any other name.
    state: Option<StateId>,
    /// The number of enclosing conditions on elements.
    depth: usize,
}

impl RowLowering {
    pub(super) fn new(old_state: Option<StateId>, state: Option<StateId>) -> Self {
        Self { old_state, state, depth: 0 }
    }

    /// Returns a term that holds if `condition` is `wanted`. Negations move inwards: `a && b` with `false` gives
    /// `!a || !b`.
    pub(super) fn condition(self, condition: &Expr, wanted: bool) -> Option<RowCondition> {
        Some(match condition {
            Expr::Not(inner) => self.condition(inner, !wanted)?,
            Expr::All(parts) => Junction::And.for_value(wanted).join(self.conditions(parts, wanted)?),
            Expr::Any(parts) => Junction::Or.for_value(wanted).join(self.conditions(parts, wanted)?),
            // `a implies b` is `!a || b`.
            Expr::Implies(premise, conclusion) => {
                let parts = vec![self.condition(premise, !wanted)?, self.condition(conclusion, wanted)?];
                Junction::Or.for_value(wanted).join(parts)
            }
            Expr::In(root, states) => {
                let holds = self.state_of(root).is_some_and(|state| states.contains(&state));
                RowCondition::constant(holds == wanted)
            }
            Expr::Exists(root, must_exist) => {
                let holds = self.state_of(root).is_some() == *must_exist;
                RowCondition::constant(holds == wanted)
            }
            Expr::Compare(order, left, right) => {
                compared(if wanted { *order } else { order.negated() }, self.number(left)?, self.number(right)?)
            }
            Expr::Is(path, is_some) => flag_is(RowNumber::Presence(source(path)?), *is_some == wanted),
            Expr::Elements(elements) => {
                let test = self.test(elements, wanted)?.into();
                // `first x in list` is `some` over a list that `test` cuts off after its first element.
                let as_written = if elements.query == ListQuery::All { Junction::And } else { Junction::Or };
                match as_written.for_value(wanted) {
                    Junction::And => RowCondition::AllElements(test),
                    Junction::Or => RowCondition::SomeElement(test),
                }
            }
            flag => flag_is(self.number(flag)?, wanted),
        })
    }

    fn conditions(self, parts: &[Expr], wanted: bool) -> Option<Vec<RowCondition>> {
        parts.iter().map(|part| self.condition(part, wanted)).collect()
    }

    pub(super) fn number(self, number: &Expr) -> Option<RowNumber> {
        Some(match number {
            Expr::Literal(literal) => RowNumber::Constant(as_number(&literal.into())),
            Expr::Path(path) if path.steps == [Step::Slot(Slot::State)] => {
                RowNumber::Constant(self.state_of(&path.root)?.0 as i128)
            }
            Expr::Path(path) => RowNumber::Value(source(path)?),
            Expr::Arithmetic(operation, left, right) => match [self.number(left)?, self.number(right)?] {
                [RowNumber::Constant(left), RowNumber::Constant(right)] => {
                    RowNumber::Constant(computed(*operation, left, right))
                }
                operands => RowNumber::Computed(*operation, operands.into()),
            },
            Expr::Convert(_, inner) | Expr::Time(Time::Millis(inner)) => self.number(inner)?,
            Expr::Time(Time::Now) => RowNumber::Now,
            Expr::Elements(elements) => self.aggregate(elements)?,
            _ => return None,
        })
    }

    fn aggregate(self, elements: &Elements) -> Option<RowNumber> {
        let term = match &elements.query {
            // A count without a condition is the length.
            ListQuery::Count if elements.condition == Expr::ALWAYS => {
                return source(&elements.list).map(RowNumber::Length);
            }
            ListQuery::Count => RowNumber::Constant(1),
            ListQuery::Sum(summand) => RowNumber::Value(source(summand)?),
            ListQuery::All | ListQuery::Some | ListQuery::First => return None,
        };
        Some(RowNumber::Sum(Box::new(ElementSum { test: self.test(elements, true)?, term })))
    }

    fn test(self, elements: &Elements, wanted: bool) -> Option<ElementTest> {
        if self.depth == MAX_NESTING {
            return None;
        }
        Some(ElementTest {
            list: source(&elements.list)?,
            is_about_first: elements.query == ListQuery::First,
            depth: self.depth,
            condition: Self { depth: self.depth + 1, ..self }.condition(&elements.condition, wanted)?,
        })
    }

    fn state_of(self, root: &Root) -> Option<StateId> {
        if *root == Root::Before { self.old_state } else { self.state }
    }
}

/// Finds the place from which a path reads. The swarm has one row, so `self`, `after` and the variable of a rule's
/// outermost quantifier (`Root::Bound(0)`) all name it.
fn source(path: &Path) -> Option<ValueSource> {
    let (first, rest) = path.steps.split_first()?;
    let mut source = match (&path.root, first) {
        (Root::Row | Root::After | Root::Bound(0), Step::Slot(Slot::Field(field))) => ValueSource::Field(field.0),
        (Root::Before, Step::Slot(Slot::Field(field))) => ValueSource::OldField(field.0),
        (Root::Input, Step::Input(input)) => ValueSource::Input(*input),
        (Root::Element(depth), Step::Element) => ValueSource::Element(*depth),
        _ => return None,
    };
    for step in rest {
        let Step::Field(field) = step else { return None };
        source = ValueSource::Part(source.into(), *field);
    }
    Some(source)
}

#[derive(Clone, Copy)]
pub(super) enum Junction {
    And,
    Or,
}

impl Junction {
    /// Returns the junction of the parts that have the `wanted` value, if the whole is to have it (De Morgan's laws).
    fn for_value(self, wanted: bool) -> Self {
        match (self, wanted) {
            (_, true) => self,
            (Self::And, false) => Self::Or,
            (Self::Or, false) => Self::And,
        }
    }

    /// Returns the constant that decides a junction by itself.
    fn deciding_part(self) -> RowCondition {
        match self {
            Self::And => RowCondition::constant(false),
            Self::Or => RowCondition::constant(true),
        }
    }

    /// Joins conditions. Those without a *parameter*, an input or `now`, come first: if one of them decides, no input
    /// has to be sought.
    pub(super) fn join(self, parts: Vec<RowCondition>) -> RowCondition {
        let mut flat = Vec::new();
        for part in parts {
            match (self, part) {
                (Self::And, RowCondition::All(inner)) | (Self::Or, RowCondition::Any(inner)) => flat.extend(inner),
                (_, part) if part == self.deciding_part() => return part,
                (_, part) => flat.push(part),
            }
        }

        let (with_parameter, mut parts): (Vec<_>, Vec<_>) = flat.into_iter().partition(RowCondition::has_parameter);
        parts.extend(with_parameter);
        if parts.len() == 1 {
            return parts.remove(0);
        }
        match self {
            Self::And => RowCondition::All(parts),
            Self::Or => RowCondition::Any(parts),
        }
    }
}

/// Tests a flag, which is a number that is 0 for false.
fn flag_is(flag: RowNumber, wanted: bool) -> RowCondition {
    compared(if wanted { Comparison::Gt } else { Comparison::Eq }, flag, RowNumber::Constant(0))
}

fn compared(order: Comparison, left: RowNumber, right: RowNumber) -> RowCondition {
    if let (RowNumber::Constant(left), RowNumber::Constant(right)) = (&left, &right) {
        return RowCondition::constant(order.holds(left.cmp(right)));
    }

    let mut parameters = Vec::new();
    for part in left.parts().into_iter().chain(right.parts()) {
        match part {
            RowNumber::Value(ValueSource::Input(input)) => parameters.push(StepParameter::Input(*input)),
            RowNumber::Now => parameters.push(StepParameter::Now),
            _ => {}
        }
    }
    parameters.dedup();
    RowCondition::Compare(RowComparison { order, left, right, parameters })
}
