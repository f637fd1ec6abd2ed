//! Encodes conditions.
//!
//! Every real world that satisfies a condition satisfies its formula, for some values of the new constants. So `unsat`
//! is a proof. The converse fails only for counts and sums over any number of rows.

use super::script::{RowFunction, SmtScript, is_among};
use super::{and, apply, between, has_value, integer, or};
use crate::unbounded::places::PathRoots;
use selvedge_spec::ir::{Arithmetic, Comparison, EntityId, Expr, Fact, Known, Path, Presence, Root, Rows};

/// The terms for the rows that a condition can read.
#[derive(Clone)]
pub(super) struct TermScope {
    pub(super) roots: PathRoots,
    /// The key of `self`, `before` and `after`.
    pub(super) key: String,
    /// The keys of the bound rows.
    pub(super) keys: Vec<String>,
    /// True if the condition reads the world after the step.
    pub(super) after: bool,
}

impl TermScope {
    pub(super) fn world(after: bool) -> Self {
        Self { roots: PathRoots::new(None, None), key: String::new(), keys: Vec::new(), after }
    }

    pub(super) fn bind(&self, entity: EntityId, key: &str) -> Self {
        let mut inner = Self { roots: self.roots.bind(entity), ..self.clone() };
        inner.keys.push(key.to_owned());
        inner
    }
}

impl SmtScript<'_> {
    /// States that a condition has a value. Outside the scope of a variable, the result must not be negated.
    pub(super) fn condition(&mut self, condition: &Expr, value: bool, scope: &TermScope) -> String {
        let combine = |both, parts: &[String]| if both { and(parts) } else { or(parts) };
        match condition {
            Expr::Not(inner) => self.condition(inner, !value, scope),
            Expr::All(parts) | Expr::Any(parts) => {
                let parts: Vec<_> = parts.iter().map(|part| self.condition(part, value, scope)).collect();
                combine(matches!(condition, Expr::All(_)) == value, &parts)
            }
            Expr::Implies(premise, conclusion) => {
                combine(!value, &[self.condition(premise, !value, scope), self.condition(conclusion, value, scope)])
            }
            Expr::Quantified { all, entity, body } => {
                let mut has_sum = false;
                body.visit(&mut |part| has_sum |= matches!(part, Expr::Count(_) | Expr::Sum(..)));
                self.quantify(*entity, *all == value, scope.after, has_sum, &|script, key| {
                    script.condition(body, value, &scope.bind(*entity, key))
                })
            }
            Expr::Unique(path, rows) => self.quantify(rows.entity, value, scope.after, false, &|script, one| {
                script.quantify(rows.entity, value, scope.after, false, &|script, other| {
                    let (first, second) = (scope.bind(rows.entity, one), scope.bind(rows.entity, other));
                    let equal = format!("(= {} {})", script.scalar(path, &first), script.scalar(path, &second));
                    let parts = [
                        has_value(format!("(= {one} {other})"), value),
                        script.condition(&rows.condition, !value, &first),
                        script.condition(&rows.condition, !value, &second),
                        has_value(equal, !value),
                    ];
                    combine(!value, &parts)
                })
            }),
            atom => has_value(self.atom(atom, scope), value),
        }
    }

    fn atom(&mut self, atom: &Expr, scope: &TermScope) -> String {
        match atom {
            Expr::Compare(comparison, left, right) => {
                let operator = match comparison {
                    Comparison::Eq => "=",
                    Comparison::Ne => "distinct",
                    order => order.symbol(),
                };
                format!("({operator} {} {})", self.operand(left, scope), self.operand(right, scope))
            }
            Expr::Is(path, some) => has_value(self.path(path, 0, scope).0, *some),
            Expr::Exists(root, exists) => has_value(self.at_root(root, RowFunction::Exists, scope), *exists),
            Expr::In(root, states) => {
                let states: Vec<_> = states.iter().map(|state| state.0.to_string()).collect();
                let state = self.at_root(root, RowFunction::State, scope);
                and(&[self.at_root(root, RowFunction::Exists, scope), is_among(&state, &states)])
            }
            Expr::Gone => self.refuse("`basis`"),
            operand => format!("(= 1 {})", self.operand(operand, scope)),
        }
    }

    fn refuse(&mut self, construct: &'static str) -> String {
        self.unsupported = Some(construct);
        String::new()
    }

    /// States that `all` rows, or some row, satisfy a formula. A sum cannot depend on a variable, so a formula that
    /// `has_sum` is stated only for the named keys, which is weaker.
    pub(super) fn quantify(
        &mut self,
        entity: EntityId,
        all: bool,
        after: bool,
        has_sum: bool,
        body: &dyn Fn(&mut Self, &str) -> String,
    ) -> String {
        let instance = |script: &mut Self, key: &str| {
            let exists = script.read(entity, RowFunction::Exists, key, after);
            format!("({} {exists} {})", if all { "=>" } else { "and" }, body(script, key))
        };
        if self.is_finite || all && has_sum && self.depth == 0 {
            self.reads_changes |= after;
            let parts: Vec<_> = self.named[entity.0].clone().iter().map(|key| instance(self, key)).collect();
            return if all { and(&parts) } else { or(&parts) };
        }
        if !all && self.depth == 0 {
            let key = self.constant();
            self.name_key(entity, &key);
            return instance(self, &key);
        }
        let key = format!("k{}", self.depth);
        self.depth += 1;
        let formula = instance(self, &key);
        self.depth -= 1;
        format!("({} (({key} Int)) {formula})", if all { "forall" } else { "exists" })
    }

    pub(super) fn operand(&mut self, operand: &Expr, scope: &TermScope) -> String {
        let select = |order, left, right| format!("(let ((a {left}) (b {right})) (ite ({order} a b) a b))");
        match operand {
            Expr::Literal(literal) => self.literal(&literal.into()),
            Expr::Path(path) => self.scalar(path, scope),
            Expr::Convert(_, inner) => self.operand(inner, scope),
            Expr::Arithmetic(operator, left, right) => {
                let (left, right) = (self.operand(left, scope), self.operand(right, scope));
                match operator {
                    Arithmetic::Min => select("<", left, right),
                    Arithmetic::Max => select(">", left, right),
                    Arithmetic::Div => format!("(div {left} {right})"),
                    Arithmetic::Rem => format!("(mod {left} {right})"),
                    Arithmetic::Add | Arithmetic::Sub | Arithmetic::Mul => {
                        format!("({} {left} {right})", operator.symbol())
                    }
                }
            }
            Expr::Count(rows) => self.sum(None, rows, scope),
            Expr::Sum(path, rows) => {
                let sum = self.sum(Some(path), rows, scope);
                select("<", select(">", sum, integer(i64::MIN.into())), integer(i64::MAX.into()))
            }
            _ => self.refuse("conditions as operands"),
        }
    }

    fn scalar(&mut self, path: &Path, scope: &TermScope) -> String {
        if self.places.of_path(path, &scope.roots).is_some_and(|place| self.places.with_fields(place).len() > 1) {
            return self.refuse("comparisons of records");
        }
        self.path(path, 0, scope).1
    }

    /// Returns the presence and the value at the place that is `offset` places after the end of a path.
    pub(super) fn path(&mut self, path: &Path, offset: usize, scope: &TermScope) -> (String, String) {
        match (&path.root, self.places.of_path(path, &scope.roots).map(|place| place + offset)) {
            (Root::Key(_, key), _) => (and(&[]), self.operand(key, scope)),
            (root, None) => (and(&[]), self.at_root(root, RowFunction::State, scope)),
            (Root::Input, Some(place)) => self.input(place),
            (root, Some(place)) => {
                let (entity, key, after) = self.row(root, scope);
                (
                    self.read(entity, RowFunction::Has(place), &key, after),
                    self.read(entity, RowFunction::At(place), &key, after),
                )
            }
        }
    }

    fn at_root(&mut self, root: &Root, function: RowFunction, scope: &TermScope) -> String {
        let (entity, key, after) = self.row(root, scope);
        self.read(entity, function, &key, after)
    }

    /// Returns the entity and the key of a row, and true if it is read after the step.
    fn row(&mut self, root: &Root, scope: &TermScope) -> (EntityId, String, bool) {
        let entity = scope.roots.entity_of(root);
        let key = match root {
            Root::Basis => self.refuse("`basis`"),
            Root::Bound(depth) => scope.keys[*depth].clone(),
            Root::Other(lookup) => self.path(&lookup.key, 0, scope).1,
            Root::Row | Root::Before | Root::After | Root::Input | Root::Key(..) | Root::Element(_) => {
                scope.key.clone()
            }
        };
        self.name_key(entity, &key);
        (entity, key, scope.after && *root != Root::Before)
    }

    /// Encodes a sum, or a count if there is no path. Over any number of rows it is a constant, which
    /// [`SmtScript::relate_sums`] restricts.
    fn sum(&mut self, path: Option<&Path>, rows: &Rows, scope: &TermScope) -> String {
        let term = |script: &mut Self, key: &str| {
            let inner = scope.bind(rows.entity, key);
            script.depth += 1;
            let exists = script.read(rows.entity, RowFunction::Exists, key, scope.after);
            let counts = and(&[exists, script.condition(&rows.condition, true, &inner)]);
            let value = path.map_or_else(|| integer(1), |path| script.scalar(path, &inner));
            script.depth -= 1;
            format!("(ite {counts} {value} 0)")
        };
        if self.is_finite {
            let terms: Vec<_> = self.named[rows.entity.0].clone().iter().map(|key| term(self, key)).collect();
            return apply("+", "0", &terms);
        }
        if self.depth > 0 {
            return self.refuse("a count or a sum inside another, inside `unique` or inside `also each`");
        }
        let sum = (rows.entity, term(self, "k0"));
        let index = self.sums.iter().position(|known| *known == sum).unwrap_or(self.sums.len());
        if index == self.sums.len() {
            self.text += &format!("(define-fun term{index} ((k0 Int)) Int {})\n", sum.1);
            self.text += &format!("(declare-const sum{index} Int)\n(declare-const rest{index} Int)\n");
            self.sums.push(sum);
        }
        format!("sum{index}")
    }

    /// Asserts laws of finite sums. Each sum is the terms of the named keys plus a rest. One rest exceeds another, or
    /// differs from zero, only if the term of some other key does. Without negative terms, no term exceeds its rest.
    pub(super) fn relate_sums(&mut self) {
        let entities: Vec<EntityId> = self.sums.iter().map(|sum| sum.0).collect();
        for (one, entity) in entities.iter().enumerate() {
            let named = self.named[entity.0].clone();
            let mut terms = vec![format!("rest{one}")];
            for (index, key) in named.iter().enumerate() {
                terms.push(format!("(ite {} 0 (term{one} {key}))", is_among(key, &named[..index])));
            }
            self.assert(&format!("(= sum{one} {})", apply("+", "0", &terms)));
            let mut unless = |law: String, exception: &dyn Fn(&str) -> String| {
                let key = self.constant();
                self.assert(&format!("(or {law} (and (not {}) {}))", is_among(&key, &named), exception(&key)));
            };
            let each = format!("(forall ((k0 Int)) (or {} (<= (term{one} k0) rest{one})))", is_among("k0", &named));
            unless(format!("(and (>= rest{one} 0) {each})"), &|key| format!("(< (term{one} {key}) 0)"));
            unless(format!("(<= rest{one} 0)"), &|key| format!("(> (term{one} {key}) 0)"));
            for other in (0..entities.len()).filter(|other| *other != one && entities[*other] == *entity) {
                unless(format!("(<= rest{one} rest{other})"), &|key| {
                    format!("(> (term{one} {key}) (term{other} {key}))")
                });
            }
        }
    }

    /// States that all rows of an entity satisfy the facts of their states, or that one does not.
    pub(super) fn facts(&mut self, entity: EntityId, value: bool, after: bool) -> String {
        let first = self.places.sibling(self.places.key(entity), 1);
        self.quantify(entity, value, after, false, &|script, key| {
            let (state, mut cases) = (script.read(entity, RowFunction::State, key, after), Vec::new());
            for (index, facts) in script.places.system.entity(entity).facts.iter().enumerate() {
                if let Some(facts) = facts {
                    cases.push(and(&[
                        format!("(= {state} {index})"),
                        script.fields((entity, key, after), first, &facts.fields),
                    ]));
                }
            }
            has_value(or(&cases), value)
        })
    }

    fn fields(&mut self, row @ (entity, key, after): (EntityId, &str, bool), first: usize, facts: &[Fact]) -> String {
        let mut parts = Vec::new();
        for (index, fact) in facts.iter().enumerate() {
            let place = self.places.sibling(first, index);
            let has = self.read(entity, RowFunction::Has(place), key, after);
            let value = self.read(entity, RowFunction::At(place), key, after);
            let known = match &fact.value {
                Known::Any => and(&[]),
                Known::Bool(known) => format!("(= {value} {})", u8::from(*known)),
                Known::Int(set) => or(&set
                    .ranges
                    .iter()
                    .map(|&(low, high)| between(&value, (low.into(), high.into())))
                    .collect::<Vec<_>>()),
                Known::Enum(variants) => is_among(&value, &variants.iter().map(usize::to_string).collect::<Vec<_>>()),
                Known::Record(fields) => self.fields(row, place + 1, fields),
            };
            parts.push(match fact.presence {
                Presence::Absent => has_value(has, false),
                Presence::Present => and(&[has, known]),
                Presence::Either => format!("(=> {has} {known})"),
            });
        }
        and(&parts)
    }
}
