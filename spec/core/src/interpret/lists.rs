//! Operations on lists and sets. A set is a list in ascending order.

use super::{EvalError, Scope, Value};
use crate::ir::{Elements, IntRange, ListEdit, ListQuery};
use std::sync::Arc;

impl Value {
    /// The elements of a list or a set, or the code points of a text.
    #[must_use]
    pub fn elements(&self) -> Option<Arc<[Self]>> {
        match self {
            Self::List(items) => Some(Arc::clone(items)),
            Self::Text(text) => Some(text.chars().map(|letter| Self::Int(u32::from(letter).into())).collect()),
            _ => None,
        }
    }

    /// Returns a list or a set after some edits; `None` for any other value.
    #[must_use]
    pub fn edited(&self, edits: impl IntoIterator<Item = (ListEdit, Self)>) -> Option<Self> {
        let Self::List(items) = self else { return None };
        let mut items = items.to_vec();
        for (edit, element) in edits {
            match edit {
                ListEdit::Append => items.push(element),
                ListEdit::Insert => {
                    if let Err(index) = items.binary_search(&element) {
                        items.insert(index, element);
                    }
                }
                ListEdit::Remove => {
                    if let Some(index) = items.iter().position(|item| *item == element) {
                        items.remove(index);
                    }
                }
            }
        }
        Some(Self::List(items.into()))
    }
}

impl Scope<'_> {
    /// Returns the list of the elements that satisfy a condition.
    pub(super) fn retained(&self, kept: &Elements) -> Result<Value, EvalError> {
        let items = self
            .present(&kept.list)?
            .elements()
            .ok_or_else(|| EvalError::new("a value that is no list has no elements"))?;
        let mut retained = Vec::new();
        for (index, item) in items.iter().enumerate() {
            if self.clone().with_element(index, item).holds(&kept.condition)? {
                retained.push(item.clone());
            }
        }
        Ok(Value::List(retained.into()))
    }

    /// Evaluates a condition or a number over the elements of a list.
    pub(super) fn over_elements(&self, elements: &Elements) -> Result<Value, EvalError> {
        let list = self.present(&elements.list)?;
        let Some(items) = list.elements() else {
            return Err(EvalError::new("a value that is no list has no elements"));
        };
        let mut sum: i128 = 0;
        let mut inner = self.clone().with_element(0, &list);
        for (index, item) in items.iter().enumerate() {
            inner.replace_element(index, item);
            match (&elements.query, inner.holds(&elements.condition)?) {
                (ListQuery::All, holds @ false) | (ListQuery::Some, holds @ true) | (ListQuery::First, holds) => {
                    return Ok(Value::Bool(holds));
                }
                (ListQuery::Count, true) => sum += 1,
                (ListQuery::Sum(summand), true) => match *inner.present(summand)? {
                    Value::Int(number) => sum += number,
                    _ => return Err(EvalError::new("a summand is no number")),
                },
                _ => {}
            }
        }
        Ok(if elements.is_number() {
            Value::Int(if elements.is_item() { sum } else { IntRange::INT.nearest(sum) })
        } else {
            Value::Bool(elements.query == ListQuery::All)
        })
    }
}
