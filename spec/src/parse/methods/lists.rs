//! The methods of lists, sets and arrays. One that edits its receiver in Rust gives the edited list.

use super::{MethodCall, name_and_arguments, unsupported_method};
use crate::ast::{
    CompoundForm, ConditionDecl, Constructor, ElementQuery, Operand, QueryResult, Selector, ValueDecl, Variable,
    nth_field,
};
use crate::ir::{Arithmetic, Comparison, ListEdit, SpanId};
use crate::parse::control::{closure, expression};
use crate::parse::cursor::Cursor;
use crate::parse::operand::{arithmetic, in_parentheses};
use crate::parse::{Parsed, Parser};

pub(super) const NAMES: [&str; 18] = [
    "len",
    "is_empty",
    "contains",
    "first",
    "front",
    "last",
    "back",
    "get",
    "push",
    "push_back",
    "insert",
    "remove",
    "pop",
    "pop_back",
    "pop_front",
    "retain",
    "truncate",
    "clear",
];

pub(super) fn call(MethodCall { receiver, name }: MethodCall, arguments: &mut Cursor<'_>) -> Parsed<Operand> {
    let at = name.at;
    let compare = |comparison, left, right| ConditionDecl::Compare(comparison, at, left, right);
    let length = receiver.clone().part(at, Selector::Length);
    let zero = Operand::integer(at, 0);
    let last = arithmetic(Arithmetic::Sub, at, length.clone(), Operand::integer(at, 1));
    let element_if = |condition, index| {
        let element = receiver.clone().part(at, Selector::Index(index));
        Operand::choice(at, condition, Operand::some(at, element), Operand::none(at))
    };
    let edited = |edit, element: Operand| {
        CompoundForm::Value(ValueDecl::Edit(at, edit, Box::new(receiver.clone().into()), Box::new(element.into())))
            .at(at)
    };
    let each = Iteration::new(arguments.parser(), receiver.clone(), at);
    let position = each.position();

    Ok(match name.as_str() {
        "len" => length,
        "is_empty" => compare(Comparison::Eq, length, zero).into_operand(at),
        "contains" => {
            let is_equal = compare(Comparison::Eq, each.item.clone(), expression(arguments)?);
            each.query(QueryResult::Any, is_equal)
        }
        "first" | "front" => element_if(compare(Comparison::Gt, length, zero.clone()), zero),
        "last" | "back" => element_if(compare(Comparison::Gt, length, zero), last),
        "get" => {
            let index = expression(arguments)?;
            element_if(compare(Comparison::Lt, index.clone(), length), index)
        }
        "push" | "push_back" => edited(ListEdit::Append, expression(arguments)?),
        "insert" => edited(ListEdit::Insert, expression(arguments)?),
        "remove" => CompoundForm::Removed(receiver, expression(arguments)?).at(at),
        "pop" | "pop_back" => each.query(QueryResult::Retained, compare(Comparison::Ne, position, last)),
        "pop_front" => each.query(QueryResult::Retained, compare(Comparison::Ne, position, zero)),
        "truncate" => each.query(QueryResult::Retained, compare(Comparison::Lt, position, expression(arguments)?)),
        "retain" => {
            let is_kept = closure(arguments, &each.item)?.into_condition();
            each.query(QueryResult::Retained, is_kept)
        }
        _ => CompoundForm::Value(ValueDecl::List(at, Vec::new())).at(at),
    })
}

/// An iterator, as far as it has been parsed.
struct Iteration {
    at: SpanId,
    list: Operand,
    element: Variable,
    position: Variable,
    /// The value that it yields for the element.
    item: Operand,
    filters: Vec<ConditionDecl>,
}

impl Iteration {
    fn new(parser: &Parser<'_>, list: Operand, at: SpanId) -> Self {
        let (element, item) = parser.variable("x", at);
        Self { at, list, element, position: parser.variable("i", at).0, item, filters: Vec::new() }
    }

    fn position(&self) -> Operand {
        CompoundForm::Variable(self.position.clone()).at(self.at)
    }

    fn query(self, result: QueryResult, condition: ConditionDecl) -> Operand {
        CompoundForm::Query(ElementQuery {
            list: self.list,
            element: self.element,
            position: self.position,
            condition,
            result,
        })
        .at(self.at)
    }

    /// Asks about the elements that pass the filters.
    fn filtered(mut self, result: QueryResult) -> Operand {
        let condition = ConditionDecl::all(std::mem::take(&mut self.filters));
        self.query(result, condition)
    }

    fn all(mut self, holds: ConditionDecl) -> Operand {
        if self.filters.is_empty() {
            return self.query(QueryResult::All, holds);
        }
        let passes = ConditionDecl::all(std::mem::take(&mut self.filters));
        self.query(QueryResult::All, ConditionDecl::Implies(Box::new(passes), Box::new(holds)))
    }
}

/// The adapters after `.iter()`, up to the method that consumes them
pub(super) fn iteration(cursor: &mut Cursor<'_>, list: Operand, at: SpanId) -> Parsed<Operand> {
    const HELP: &str =
        "after `iter()` come `enumerate`, `filter` and `map`, and then `all`, `any`, `count`, `sum` or `collect`";
    let mut each = Iteration::new(cursor.parser(), list, at);
    let mut is_mapped = false;
    loop {
        if !cursor.peek_method() {
            return Err(cursor.expected("a method of the iterator").help(HELP).into());
        }
        let (name, arguments) = name_and_arguments(cursor)?;
        let mut applied = || in_parentheses(cursor, &arguments, |inside| closure(inside, &each.item));
        match name.as_str() {
            "copied" | "cloned" => {}
            // After a filter, it would count only the elements that pass.
            "enumerate" if each.filters.is_empty() => {
                let parts = vec![(nth_field(0, at), each.position()), (nth_field(1, at), each.item)];
                (each.item, is_mapped) = (CompoundForm::Built(Constructor::Tuple, parts).at(at), true);
            }
            "map" => (each.item, is_mapped) = (applied()?, true),
            "filter" | "any" => {
                let test = applied()?.into_condition();
                each.filters.push(test);
                if name.text == "any" {
                    return Ok(each.filtered(QueryResult::Any));
                }
            }
            "all" => {
                let holds = applied()?.into_condition();
                return Ok(each.all(holds));
            }
            "count" => return Ok(each.filtered(QueryResult::Count)),
            "sum" => {
                let summand = each.item.clone();
                return Ok(each.filtered(QueryResult::Sum(summand)));
            }
            "collect" if !is_mapped => return Ok(each.filtered(QueryResult::Retained)),
            _ => return Err(unsupported_method(name.as_str(), name.at, HELP).into()),
        }
    }
}
