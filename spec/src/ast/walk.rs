//! Walks over the operands within an operand, also through conditions and values.

use super::{CompoundForm, ConditionDecl, Operand, PathDecl, QueryResult, Selector, ValueDecl, Variable};

/// The operands directly inside another.
#[derive(Default)]
pub(crate) struct Children<'a> {
    /// Those that are evaluated before it, in their order.
    pub(crate) eager: Vec<&'a mut Operand>,
    /// Those that are evaluated only under a condition or a binding, or only if they are selected.
    pub(crate) lazy: Vec<&'a mut Operand>,
}

impl<'a> Children<'a> {
    fn add_path(&mut self, path: &'a mut PathDecl) {
        self.lazy.extend(path.key.as_deref_mut());
    }

    fn add_condition(&mut self, condition: &'a mut ConditionDecl) {
        match condition {
            ConditionDecl::Operand(operand) => self.lazy.push(operand),
            ConditionDecl::Compare(_, _, left, right) => self.lazy.extend([left, right]),
            ConditionDecl::Is(path, _) | ConditionDecl::In(Some(path), ..) => self.add_path(path),
            ConditionDecl::Not(inner) | ConditionDecl::NotBeforeComparison(_, inner) => self.add_condition(inner),
            ConditionDecl::All(parts) | ConditionDecl::Any(parts) => {
                parts.iter_mut().for_each(|part| self.add_condition(part));
            }
            ConditionDecl::Implies(premise, conclusion) => {
                self.add_condition(premise);
                self.add_condition(conclusion);
            }
            ConditionDecl::Quantified(quantifier, body) => {
                self.add_path(&mut quantifier.collection);
                self.add_condition(body);
            }
            ConditionDecl::Member(value, _, list) => {
                self.lazy.push(value);
                self.add_path(list);
            }
            ConditionDecl::In(None, ..)
            | ConditionDecl::Exists(..)
            | ConditionDecl::Gone(_)
            | ConditionDecl::Elsewhere(_)
            | ConditionDecl::Skipped => {}
        }
    }

    fn add_value(&mut self, value: &'a mut ValueDecl) {
        match value {
            ValueDecl::Operand(operand) => self.lazy.push(operand),
            ValueDecl::Record(_, _, fields) => {
                fields.iter_mut().filter_map(|field| field.value.as_mut()).for_each(|value| self.add_value(value));
            }
            ValueDecl::List(_, items) => items.iter_mut().for_each(|item| self.add_value(item)),
            ValueDecl::Edit(_, _, list, element) => {
                self.add_value(list);
                self.add_value(element);
            }
            ValueDecl::Condition(_, condition) => self.add_condition(condition),
            ValueDecl::None(_) => {}
        }
    }

    fn add_compound(&mut self, form: &'a mut CompoundForm) {
        match form {
            CompoundForm::If { condition, then, otherwise } => {
                self.add_condition(condition);
                self.lazy.extend(std::iter::once(then).chain(otherwise));
            }
            CompoundForm::Let { value, body, .. } | CompoundForm::Covered { subject: value, body, .. } => {
                self.eager.push(value);
                self.lazy.push(body);
            }
            CompoundForm::Call(_, arguments) => self.eager.extend(arguments),
            CompoundForm::RustCall(call) => self.eager.extend(&mut call.arguments),
            CompoundForm::Built(_, fields) => self.eager.extend(fields.iter_mut().map(|(_, field)| field)),
            CompoundForm::Part(left, Selector::Index(right))
            | CompoundForm::Item { list: left, index: right, .. }
            | CompoundForm::Bits(_, left, right)
            | CompoundForm::Removed(left, right) => self.eager.extend([left, right]),
            CompoundForm::Typed(_, value)
            | CompoundForm::Has(value, _)
            | CompoundForm::Part(value, _)
            | CompoundForm::Not(value)
            | CompoundForm::Distance(value)
            | CompoundForm::IfItFits(value) => self.eager.push(value),
            CompoundForm::Replaced { array, index, element } => {
                self.eager.extend([array, index]);
                self.lazy.push(element);
            }
            CompoundForm::Query(query) => {
                self.eager.push(&mut query.list);
                self.add_condition(&mut query.condition);
                if let QueryResult::Sum(summand) = &mut query.result {
                    self.lazy.push(summand);
                }
            }
            CompoundForm::Value(value) => self.add_value(value),
            CompoundForm::Variable(_)
            | CompoundForm::Position(_)
            | CompoundForm::Panic(_)
            | CompoundForm::Unmatched => {}
        }
    }
}

/// The extent of an operand.
#[derive(Clone, Copy)]
pub(crate) struct Extent {
    pub(crate) operands: usize,
    pub(crate) depth: usize,
}

impl Extent {
    /// The greatest extent to which names and calls may expand one expression.
    pub(crate) const LIMIT: Self = Self { operands: 20_000, depth: 400 };

    pub(crate) fn is_beyond_limit(self) -> bool {
        self.operands > Self::LIMIT.operands || self.depth > Self::LIMIT.depth
    }
}

impl Operand {
    pub(crate) fn children(&mut self) -> Children<'_> {
        let mut children = Children::default();
        match self {
            Self::Literal(..) => {}
            Self::Path(path) => children.eager.extend(path.key.as_deref_mut()),
            Self::Arithmetic(operation) => children.eager.extend([&mut operation.left, &mut operation.right]),
            Self::Limited(limited) => children.eager.push(&mut limited.number),
            Self::Conversion(_, value) => children.eager.push(value),
            Self::Calendar(call) => children.eager.extend([&mut call.anchor, &mut call.step]),
            Self::Record(record) => children.eager.extend(record.fields.iter_mut().flat_map(|(_, value)| value)),
            Self::Aggregate(rows) => {
                children.add_path(&mut rows.collection);
                rows.value.iter_mut().for_each(|path| children.add_path(path));
                rows.condition.iter_mut().for_each(|condition| children.add_condition(condition));
            }
            Self::Compound(compound) => children.add_compound(&mut compound.form),
        }
        children
    }

    /// Calls `visit` for the operand and all within it, inner ones first.
    pub(crate) fn visit(&mut self, visit: &mut dyn FnMut(&mut Self)) {
        let Children { eager, lazy } = self.children();
        eager.into_iter().chain(lazy).for_each(|child| child.visit(visit));
        visit(self);
    }

    pub(crate) fn extent(&mut self) -> Extent {
        let Children { eager, lazy } = self.children();
        eager.into_iter().chain(lazy).map(Self::extent).fold(Extent { operands: 1, depth: 1 }, |all, child| Extent {
            operands: all.operands + child.operands,
            depth: all.depth.max(child.depth + 1),
        })
    }

    /// Replaces each use of a variable.
    pub(crate) fn substitute(&mut self, variable: &Variable, value: &Self) {
        // The body of a function can stand within itself, as in `f(f(x))`. The inner one then binds the same variables.
        let hides = |bound: &Variable| bound.at == variable.at;
        let is_hidden = match self.form() {
            Some(CompoundForm::Variable(used)) if used.at == variable.at => return self.clone_from(value),
            Some(CompoundForm::Let { variable, .. }) => hides(variable),
            Some(CompoundForm::Query(query)) => hides(&query.element) || hides(&query.position),
            _ => false,
        };
        let Children { eager, lazy } = self.children();
        let visible = if is_hidden { Vec::new() } else { lazy };
        eager.into_iter().chain(visible).for_each(|child| child.substitute(variable, value));
    }

    /// Returns true if it has a part that the analysis reduces.
    pub(crate) fn has_compound(&mut self) -> bool {
        self.form().is_some() || self.children().eager.into_iter().any(Self::has_compound)
    }

    /// Counts the uses of a variable.
    pub(crate) fn uses(&mut self, variable: &Variable) -> usize {
        let mut uses = 0;
        self.visit(&mut |part| {
            uses += usize::from(matches!(part.form(), Some(CompoundForm::Variable(used)) if used.at == variable.at));
        });
        uses
    }
}
