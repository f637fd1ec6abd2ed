//! The request for one page: what it selects, in memory and as ranges of an index.
//!
//! A page is the union of one range for each sorted column. For `order by a, b desc` after the row `(x, y)`, they are
//! `a = x AND b < y`, then `a > x`. A comparison of tuples could not mix directions.

use super::layout::{Comparison, QueryLayout, Selector, SortValue};
use super::{MOST_ROWS, Page, RequestError, cursor};
use crate::Store;
use crate::wire::{self, Decode};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::cmp::Ordering;
use serde_json::{Value, json};

/// The comparison of a value of a row with a constant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Condition {
    /// The index of the left operand in [`QueryLayout::values`].
    pub value: usize,
    /// The operator.
    pub comparison: Comparison,
    /// The right operand.
    pub operand: SortValue,
}

impl Condition {
    /// The condition of a selector; `None` if its parameter is absent.
    fn of(selector: &Selector, layout: &QueryLayout, parameters: &Value) -> Option<Self> {
        let operand = part(parameters, selector.parameter)?;
        // Leaving the condition out instead would show more rows.
        let operand = layout.values[selector.value].kind.read(operand).expect("a parameter has the type of its column");
        Some(Self { value: selector.value, comparison: selector.comparison, operand })
    }

    fn holds(&self, value: &SortValue) -> bool {
        let order = value.cmp(&self.operand);
        match self.comparison {
            Comparison::Eq => order.is_eq(),
            Comparison::Lt => order.is_lt(),
            Comparison::Le => order.is_le(),
            Comparison::Gt => order.is_gt(),
            Comparison::Ge => order.is_ge(),
        }
    }
}

/// A checked request for one page of a view.
#[derive(Clone, Debug)]
pub struct PageRequest {
    index: usize,
    layout: &'static QueryLayout,
    parameters: Value,
    conditions: Vec<Condition>,
    /// The order, without the values that a condition fixes.
    order: Vec<(usize, bool)>,
    /// The position before the first row. It satisfies the conditions.
    after: Option<Vec<SortValue>>,
    limit: usize,
    /// Everything on which the meaning of a cursor depends. The version is not among it, so cursors survive a rollout.
    context: String,
}

impl PageRequest {
    /// Checks a request for the query with this index in [`Store::QUERIES`]. `parameters` include the supplied ones.
    ///
    /// # Errors
    /// If the parameters, the limit or the cursor do not fit the view.
    pub fn new<S: Store>(
        index: usize,
        parameters: &Value,
        limit: usize,
        cursor: Option<&str>,
    ) -> Result<Self, RequestError> {
        let layout = S::QUERIES.get(index).ok_or_else(|| RequestError::Unknown(index.to_string()))?;
        Self::of(S::SYSTEM, index, layout, parameters, limit)?.after(cursor).ok_or(RequestError::Cursor)
    }

    fn of(
        system: &str,
        index: usize,
        layout: &'static QueryLayout,
        parameters: &Value,
        limit: usize,
    ) -> Result<Self, RequestError> {
        let mut parameters = (layout.normalize)(parameters)?;
        parameters.sort_all_objects();
        if !(1..=MOST_ROWS).contains(&limit) {
            return Err(RequestError::Limit);
        }
        let mut conditions: Vec<Condition> = Vec::new();
        for condition in layout.selectors.iter().filter_map(|selector| Condition::of(selector, layout, &parameters)) {
            if !conditions.contains(&condition) {
                conditions.push(condition);
            }
        }
        let is_fixed = |value| conditions.iter().any(|it| it.value == value && it.comparison == Comparison::Eq);
        let order: Vec<_> = layout.order.iter().copied().filter(|(value, _)| !is_fixed(*value)).collect();
        let sorted: Vec<_> = order.iter().map(|(value, descends)| (layout.values[*value].path, descends)).collect();
        let context = json!([system, layout.name, sorted, parameters]).to_string();
        Ok(Self { index, layout, parameters, conditions, order, after: None, limit, context })
    }

    fn after(mut self, cursor: Option<&str>) -> Option<Self> {
        let Some(cursor) = cursor else { return Some(self) };
        let position = cursor::read(&self.context, cursor).filter(|it| it.len() == self.order.len())?;
        let read = self.order.iter().zip(&position).map(|((index, _), json)| {
            let value = self.layout.values[*index].kind.read(json)?;
            self.conditions.iter().all(|it| it.value != *index || it.holds(&value)).then_some(value)
        });
        self.after = Some(read.collect::<Option<_>>()?);
        Some(self)
    }

    /// The index of the view in [`Store::QUERIES`].
    #[must_use]
    pub fn index(&self) -> usize {
        self.index
    }

    /// The view.
    #[doc(hidden)]
    #[must_use]
    pub fn layout(&self) -> &'static QueryLayout {
        self.layout
    }

    /// The parameter at these wire names, if it is present.
    #[doc(hidden)]
    #[must_use]
    pub fn parameter(&self, path: &[&str]) -> Option<&Value> {
        part(&self.parameters, path)
    }

    /// The condition of a selector; `None` if its parameter is absent.
    #[doc(hidden)]
    #[doc(hidden)]
    #[must_use]
    pub fn condition(&self, selector: &Selector) -> Option<Condition> {
        Condition::of(selector, self.layout, &self.parameters)
    }

    /// The parameters as the struct of the view.
    #[doc(hidden)]
    #[must_use]
    pub fn decoded<Q: Decode>(&self) -> Q {
        wire::from_value(&self.parameters).expect("this type has checked the parameters")
    }

    /// The indices of the values that sort the selected rows, each with true if it descends.
    #[must_use]
    pub fn order(&self) -> &[(usize, bool)] {
        &self.order
    }

    /// The number of rows that [`finish`](Self::finish) needs: one more than the limit shows whether a page follows.
    #[must_use]
    pub fn rows_needed(&self) -> usize {
        self.limit + 1
    }

    /// The selected rows as disjoint ranges of an index, each given by conditions that all hold.
    ///
    /// A row is after a position if it equals that in some first values, and is beyond it in the next one. A database
    /// can seek to the start of each such range, whichever values descend.
    #[doc(hidden)]
    #[must_use]
    pub fn ranges(&self) -> Vec<Vec<Condition>> {
        let Some(after) = &self.after else { return Vec::from([self.conditions.clone()]) };
        let range = |last: usize| {
            let mut conditions = self.conditions.clone();
            for (level, ((value, descends), operand)) in self.order.iter().zip(after).enumerate().take(last + 1) {
                let beyond =
                    if *descends { [Comparison::Lt, Comparison::Le] } else { [Comparison::Gt, Comparison::Ge] };
                // The position satisfies the conditions, so the new one implies these. A database that had the choice
                // might seek to the start of the first page.
                conditions.retain(|it| it.value != *value || (level == last && !beyond.contains(&it.comparison)));
                let comparison = if level == last { beyond[0] } else { Comparison::Eq };
                conditions.push(Condition { value: *value, comparison, operand: operand.clone() });
            }
            conditions
        };
        (0..self.order.len()).map(range).collect()
    }

    /// Makes the page from all rows of the entity that pass the parts of the condition that are no selectors,
    /// in any order.
    #[must_use]
    pub fn select(&self, rows: Vec<Value>) -> Page<Value> {
        let value = |row: &Value, index: usize| {
            let value = &self.layout.values[index];
            value.kind.read(part(row, value.path)?)
        };
        let selected = rows.into_iter().filter_map(|row| {
            self.conditions.iter().try_for_each(|it| it.holds(&value(&row, it.value)?).then_some(()))?;
            let position: Vec<_> = self.order.iter().map(|(index, _)| value(&row, *index)).collect::<Option<_>>()?;
            self.after.as_ref().is_none_or(|after| self.compare(&position, after).is_gt()).then_some((position, row))
        });
        let mut selected: Vec<_> = selected.collect();
        selected.sort_unstable_by(|(a, _), (b, _)| self.compare(a, b));
        self.finish(selected.into_iter().take(self.rows_needed()).map(|(_, row)| row).collect())
    }

    fn compare(&self, a: &[SortValue], b: &[SortValue]) -> Ordering {
        let mut each = self
            .order
            .iter()
            .zip(a.iter().zip(b))
            .map(|((_, descends), (a, b))| if *descends { b.cmp(a) } else { a.cmp(b) });
        each.find(|order| order.is_ne()).unwrap_or(Ordering::Equal)
    }

    /// Makes the page from the first [`rows_needed`](Self::rows_needed) selected rows of the entity, in order.
    #[must_use]
    pub fn finish(&self, mut rows: Vec<Value>) -> Page<Value> {
        let next = (rows.len() > self.limit).then(|| {
            let last = &rows[self.limit - 1];
            let position: Vec<_> =
                self.order.iter().map(|(index, _)| part(last, self.layout.values[*index].path)).collect();
            cursor::write(&self.context, &json!(position).to_string())
        });
        rows.truncate(self.limit);
        rows.iter_mut().for_each(|row| self.show(row));
        Page { rows, next }
    }

    /// Turns a stored row into one of the view. Without renamed columns, that allocates nothing.
    fn show(&self, row: &mut Value) {
        let shown = self.layout.shown;
        match row {
            Value::Object(fields) if shown.iter().all(|(name, stored)| name == stored) => {
                fields.retain(|field, _| shown.iter().any(|(name, _)| name == field));
            }
            _ => *row = shown.iter().filter_map(|(name, stored)| Some((*name, row.get_mut(stored)?.take()))).collect(),
        }
    }
}

fn part<'a>(whole: &'a Value, path: &[&str]) -> Option<&'a Value> {
    path.iter().try_fold(whole, |value, name| value.get(name))
}
