//! Iterators and indices. For an array they are written out. For a list they become quantifiers, in which an index is a
//! condition on the position of the element: `list[i] == 5` is `some x in list: position(x) == i && x == 5`.

use super::LocalScope;
use super::numbers::{Number, Unit};
use super::reduction::Rewritten;
use crate::analysis::Range;
use crate::ast::{
    Aggregate, AggregateDecl, ArithmeticDecl, CompoundForm, ConditionDecl, ElementQuery, LiteralDecl, Operand,
    PathDecl, Quantifier, QueryResult, ValueDecl,
};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Arithmetic, Comparison, Elements, Expr, ListEdit, ListQuery, Name, SpanId, Type};

impl LocalScope<'_> {
    /// Returns a name for an element that hides no other.
    fn unused_name(&self, at: SpanId) -> Name {
        let mut text = "x'".to_owned();
        while self.elements.iter().any(|element| element.name.text == text) {
            text.push('\'');
        }
        Name { text, at }
    }

    fn stored_list(&self, list: &Operand) -> Option<PathDecl> {
        let Operand::Path(path) = list else {
            let message = format!("{} is no input, field or array, so its elements cannot be read", list.description());
            return self.wrong_place(list.location(), &message, "read the stored list, and edit it afterwards");
        };
        self.list(path).map(|_| path.clone())
    }

    pub(super) fn query(&self, at: SpanId, query: &ElementQuery) -> Option<Rewritten> {
        let mut call = None;
        CompoundForm::Query(query.clone()).at(at).visit(&mut |part| {
            if let Some(CompoundForm::RustCall(found)) = part.form() {
                call = Some(found.input.at);
            }
        });
        if let Some(at) = call {
            self.report(crate::parse::misplaced_call(at));
            return None;
        }
        if matches!(query.result, QueryResult::Retained) {
            return Some(Rewritten::Unchanged);
        }
        if let Some(elements) = self.array_elements(&query.list) {
            return self.written_out(at, query, &elements).map(Rewritten::To);
        }
        self.over_list(at, query).map(Rewritten::To)
    }

    /// Translates a query on a list. For the list of some elements, that is their number.
    fn over_list(&self, at: SpanId, query: &ElementQuery) -> Option<Operand> {
        let collection = self.stored_list(&query.list)?;
        let name = self.unused_name(at);
        let element = Operand::Path(PathDecl::of(vec![name.clone()]));
        let position = CompoundForm::Position(name.clone()).at(at);
        let bound =
            |operand| self.substituted(at, operand, &[(&query.element, &element), (&query.position, &position)]);
        let condition = bound(query.condition.clone().into_operand(at))?.into_condition();

        let (function, value, widened_to) = match &query.result {
            QueryResult::All | QueryResult::Any => {
                let query = if matches!(query.result, QueryResult::All) { ListQuery::All } else { ListQuery::Some };
                return Some(
                    ConditionDecl::Quantified(Quantifier { query, name, collection }, Box::new(condition))
                        .into_operand(at),
                );
            }
            QueryResult::Count | QueryResult::Retained => (Aggregate::Count, None, None),
            QueryResult::Sum(summand) => {
                let (_, inner) = self.scope.resolve_again(|| self.bind_element(&name, &collection))?;
                let (value, widened_to) = inner.summand_path(&inner.only_case(&bound(summand.clone())?)?)?;
                (Aggregate::Sum, Some(value), widened_to)
            }
        };
        let condition = Some(condition);
        Some(Operand::Aggregate(Box::new(AggregateDecl {
            function,
            at,
            value,
            widened_to,
            row: name,
            collection,
            condition,
        })))
    }

    /// Returns the path of a summand, and the type to which it is converted.
    fn summand_path(&self, summand: &Operand) -> Option<(PathDecl, Option<Name>)> {
        match summand {
            Operand::Path(path) if !self.exceeds_int(summand) => Some((path.clone(), None)),
            Operand::Limited(cast) if matches!(cast.number, Operand::Conversion(..)) => self.summand_path(&cast.number),
            Operand::Conversion(ty, inner) if matches!(**inner, Operand::Path(_)) => {
                self.summand_path(inner).map(|(path, _)| (path, Some(ty.clone())))
            }
            _ => {
                let message = "only the elements of a list or their fields can be added up, within the range of `i64`";
                self.wrong_place(
                    summand.location(),
                    message,
                    "write `sum(x for x in list)`, which stops at `i64::MAX`, or keep the sum in a field",
                )
            }
        }
    }

    fn exceeds_int(&self, stored: &Operand) -> bool {
        self.stored_type(stored).is_some_and(|(ty, _)| !Range::INT.covers(Range::of_type(self.system, &ty)))
    }

    /// Resolves the elements that a list keeps, as the query for their number.
    pub(in crate::analysis) fn retained(&self, at: SpanId, query: &ElementQuery) -> Option<Elements> {
        let Expr::Elements(kept) = self.number(&self.over_list(at, query)?)?.expr else { return None };
        Some(*kept)
    }

    /// Translates a query on an array.
    fn written_out(&self, at: SpanId, query: &ElementQuery, elements: &[Operand]) -> Option<Operand> {
        let mut conditions = Vec::new();
        let mut total = Operand::integer(at, 0);
        for (index, element) in (0..).zip(elements) {
            let position = Operand::integer(at, index);
            let bound = |operand| {
                let body = CompoundForm::Let { variable: query.element.clone(), value: element.clone(), body: operand };
                self.substituted(at, body.at(at), &[(&query.position, &position)])
            };
            let condition = bound(query.condition.clone().into_operand(at))?.into_condition();
            let summand = match &query.result {
                QueryResult::Sum(summand) => bound(summand.clone())?,
                _ => Operand::integer(at, 1),
            };
            let right = Operand::choice(at, condition.clone(), summand, Operand::integer(at, 0));
            total = Operand::Arithmetic(Box::new(ArithmeticDecl {
                operator: Arithmetic::Add,
                at,
                left: total,
                right,
                is_euclidean: false,
            }));
            conditions.push(condition);
        }
        Some(match query.result {
            QueryResult::All => ConditionDecl::All(conditions).into_operand(at),
            QueryResult::Any => ConditionDecl::Any(conditions).into_operand(at),
            QueryResult::Count | QueryResult::Sum(_) | QueryResult::Retained => total,
        })
    }

    /// Translates `list.remove(what)`, which takes an element of a set, and an index of a list.
    pub(super) fn removed(&self, at: SpanId, list: &Operand, what: &Operand) -> Operand {
        if !matches!(self.stored_type(list), Some((Type::List(_), _))) {
            return ValueDecl::Edit(at, ListEdit::Remove, Box::new(list.clone().into()), Box::new(what.clone().into()))
                .into_operand(at);
        }
        let [element, position] = [list.location(), at].map(|at| Name { text: "i".to_owned(), at });
        let condition =
            ConditionDecl::Compare(Comparison::Ne, at, CompoundForm::Variable(position.clone()).at(at), what.clone());
        let query = ElementQuery {
            list: list.clone(),
            element: element.clone(),
            position,
            condition,
            result: QueryResult::Retained,
        };

        // The element is read only to check its index.
        let value = list.clone().part(at, crate::ast::Selector::Index(what.clone()));
        CompoundForm::Let { variable: element, value, body: CompoundForm::Query(query).at(at) }.at(at)
    }

    /// Reads `list[index]`, if the conditions so far keep the index in range.
    pub(super) fn item(&self, at: SpanId, list: &Operand, index: &Operand) -> Option<Operand> {
        let (path, _) = self.list(&self.stored_list(list)?)?;
        let number = self.number(index)?;
        let length = Elements::length(path).into();
        let range = Range { low: 0, ..Range::INT }.combine(Arithmetic::Sub, number.range)?;
        let rest = Number {
            expr: Expr::Arithmetic(Arithmetic::Sub, Box::new(length), number.expr.clone().into()),
            unit: Unit::Any,
            range,
        };

        let item = CompoundForm::Item { list: list.clone(), index: index.clone(), fields: Vec::new() }.at(at);
        let (message, test) = match self.range_here(&number).low {
            _ if self.known.is_in_doubt() => return Some(item),
            low @ ..0 => (format!("the index `{index}` may be {low} here"), format!("{index} >= 0")),
            _ if self.range_here(&rest).low < 1 => (
                format!("`{list}` may have no element at the index `{index}` here"),
                format!("{list}.len() > {}", index.as_term()),
            ),
            _ => return Some(item),
        };
        if self.is_excluded() {
            return Some(item);
        }
        self.report(
            Diagnostic::new(Code::OutOfRange, at, message).help(format!("require `{test}` before it, or write `get`")),
        );
        None
    }

    /// Returns the quantifier over the element of an item, the path to the item, and the test of its position.
    fn locate(&self, item: &Operand) -> Option<(Quantifier, PathDecl, ConditionDecl)> {
        let at = item.location();
        let Some(CompoundForm::Item { list, index, fields }) = item.form() else { return None };
        let name = self.unused_name(at);
        let path = PathDecl::of([std::slice::from_ref(&name), fields].concat());
        let is_there =
            ConditionDecl::Compare(Comparison::Eq, at, CompoundForm::Position(name.clone()).at(at), index.clone());
        let query =
            if matches!(index, Operand::Literal(_, LiteralDecl::Int(0))) { ListQuery::First } else { ListQuery::Some };
        Some((Quantifier { query, name, collection: self.stored_list(list)? }, path, is_there))
    }

    /// Returns a condition on an item, given that on its path.
    pub(super) fn about_item(
        &self,
        item: &Operand,
        condition: &dyn Fn(PathDecl) -> ConditionDecl,
    ) -> Option<ConditionDecl> {
        let (quantifier, path, is_there) = self.locate(item)?;
        let is_first = quantifier.query == ListQuery::First;
        let body = if is_first { condition(path) } else { ConditionDecl::All(vec![is_there, condition(path)]) };
        Some(ConditionDecl::Quantified(quantifier, Box::new(body)))
    }

    /// Returns the same condition with a quantifier in place of the first item among its operands, if there is one.
    #[allow(clippy::option_option, reason = "the outer `None` is a reported error")]
    pub(super) fn lift_item(
        &self,
        operands: &mut [Operand],
        condition: &dyn Fn(&[Operand]) -> ConditionDecl,
    ) -> Option<Option<ConditionDecl>> {
        let Some(item) = first_item(operands.iter_mut()) else { return Some(None) };
        let found = item.clone();
        *item = Operand::Path(self.locate(&found)?.1);
        self.about_item(&found, &|_| condition(operands)).map(Some)
    }

    /// Resolves an item as a number: the sum of the one element at its position.
    pub(super) fn item_number(&self, item: &Operand) -> Option<Number> {
        let at = item.location();
        let (Quantifier { name, collection, .. }, path, is_there) = self.locate(item)?;
        let value = Some(path);
        let condition = Some(is_there);
        let sum =
            AggregateDecl { function: Aggregate::Sum, at, value, widened_to: None, row: name, collection, condition };
        let sum = self.number(&Operand::Aggregate(Box::new(sum)))?;

        // The limits change no value. They tell the analysis and the proofs that it has its type.
        let (ty, _) = self.stored_type(item)?;
        let range = Range::of_type(self.system, &ty);
        let of_any_item = Range { high: u64::MAX.into(), ..Range::INT };
        Number { unit: self.unit(&ty), range: of_any_item, ..sum }.saturated(range)
    }

    /// Resolves the position of a bound element.
    pub(super) fn position(&self, name: &Name) -> Option<Number> {
        let depth = self.element_depth(&PathDecl::of(vec![name.clone()]))?;
        Some(Number { expr: Expr::Position(depth), unit: Unit::Any, range: Range { low: 0, ..Range::INT } })
    }
}

fn first_item<'o>(operands: impl IntoIterator<Item = &'o mut Operand>) -> Option<&'o mut Operand> {
    operands.into_iter().find_map(|operand| match operand.form() {
        Some(CompoundForm::Item { .. }) => Some(operand),
        _ => first_item(operand.children().eager),
    })
}
