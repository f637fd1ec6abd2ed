//! Restates the guards, effects and rules of the declaration as conditions on one row.
//!
//! A guard that lets a row be stored often holds for that row ever after, in some form: `input.amount <= self.limit`
//! with `set { amount }` suggests `a.amount <= a.limit`.
//!
//! Here `a` is the row of the guess, `ROW`. A *guess* is a condition that may be an invariant. The engine proves each
//! guess before relying on it, so a wrong or missing guess can only lose a proof.

use super::terms::{ROW, add_new, column, compare, fields_of, lookup, millis};
use selvedge_spec::internal::{add_fields, compute, searched_condition};
use selvedge_spec::ir::{
    Arithmetic, Assignment, Command, Comparison, Elements, EntityId, Expr, Field, ListQuery, Outcome, Path, Root,
    RuleBody, Slot, StateId, Step, System, Target, Time, Type, ValueExpr,
};
use std::collections::BTreeSet;

/// The number of quantifiers around a guess. `Root::Bound` numbers them from the outside, and `ROW` is `Bound(0)`.
const GUESS_DEPTH: usize = 1;

/// The statements of the declaration about the rows of one entity.
#[derive(Clone, Default)]
pub struct Restated {
    /// Conditions without `&&`, `||` and `!` at the top, which read the row as `ROW`.
    pub conditions: BTreeSet<Expr>,
    /// Those of them that come from rules.
    pub(crate) of_rules: BTreeSet<Expr>,
    /// The sets of states that the declaration tests.
    pub(crate) state_sets: BTreeSet<BTreeSet<StateId>>,
}

/// The row that becomes `ROW` when an expression is restated. The expression reads it as `root`.
#[derive(Clone)]
struct Viewpoint {
    entity: EntityId,
    root: Root,
    /// Each value that the row has or gets, with the field that holds it: `(input.amount, a.amount)`.
    known: Vec<(Path, Path)>,
}

/// Restates the declaration for each entity.
pub fn restate(system: &System) -> Vec<Restated> {
    let mut found = Restatement { entities: vec![Restated::default(); system.entities.len()] };
    for command in &system.commands {
        for (index, outcome) in command.outcomes.iter().enumerate() {
            // The guards above an outcome decide when it answers, as much as its own.
            // An outcome without writes gives no new viewpoint. The last outcome is taken anyway, to cover every guard.
            let is_last = index + 1 == command.outcomes.len();
            if is_last || !outcome.sets.is_empty() || !outcome.also.is_empty() {
                found.add_outcome(command, outcome, &command.outcomes[..=index]);
            }
        }
    }

    let mut of_rules = Restatement { entities: vec![Restated::default(); system.entities.len()] };
    for rule in &system.rules {
        let viewpoints = if let RuleBody::Step(body) = &rule.body {
            [Root::Before, Root::After].map(|root| Viewpoint { entity: body.entity, root, known: Vec::new() }).into()
        } else {
            Vec::new()
        };
        searched_condition(rule).into_iter().for_each(|condition| of_rules.add_condition(condition, &viewpoints, 0));
    }
    for (restated, from_rules) in found.entities.iter_mut().zip(of_rules.entities) {
        restated.conditions.extend(from_rules.conditions.iter().cloned());
        restated.state_sets.extend(from_rules.state_sets);
        restated.of_rules = from_rules.conditions;
    }

    system.commands.iter().for_each(|command| found.add_deadline_guesses(system, command));
    found.entities
}

/// Restates a condition on a row for a row of another entity, whose fields have the same names and types.
pub(super) fn of_namesakes(system: &System, condition: &Expr, from: EntityId, to: EntityId) -> Option<Expr> {
    let targets = fields_of(system, to, &ROW);
    let mut known = Vec::new();
    for (path, field) in fields_of(system, from, &ROW) {
        let is_alike = |other: &Field| {
            other.name.text == field.name.text
                && other.optional == field.optional
                && system.are_interchangeable(&other.ty, &field.ty)
        };
        known.extend(targets.iter().find(|(_, other)| is_alike(other)).map(|(target, _)| (path, target.clone())));
    }
    // No root of the condition is `self`, so only the known values are translated.
    Viewpoint { entity: to, root: Root::Row, known }.rewrite(condition, GUESS_DEPTH)
}

/// Collects the conditions that viewpoints have rewritten, for each entity.
struct Restatement {
    entities: Vec<Restated>,
}

impl Restatement {
    /// Restates the assignments of an outcome, and the guards down to its own, for each row that it addresses.
    fn add_outcome(&mut self, command: &Command, outcome: &Outcome, up_to_outcome: &[Outcome]) {
        let key = Path { root: Root::Input, steps: vec![Step::Input(command.key_input)] };
        let mut viewpoints = vec![Viewpoint::new(command.entity, Root::Row, key, &outcome.sets)];
        self.add_assignments(&viewpoints[0], &outcome.sets);
        for also in &outcome.also {
            match &also.target {
                Target::One(row) => {
                    let viewpoint =
                        Viewpoint::new(row.entity, lookup(row.entity, &row.key), row.key.clone(), &also.sets);
                    self.add_assignments(&viewpoint, &also.sets);
                    viewpoints.push(viewpoint);
                }
                Target::Each { entity, condition } => {
                    let each = Viewpoint { entity: *entity, root: Root::Bound(0), known: Vec::new() };
                    self.add_condition(condition, &[viewpoints[0].clone(), each], 1);
                }
            }
        }
        viewpoints.extend(Viewpoint::after_copies(command.entity, &outcome.sets));
        for guard in up_to_outcome.iter().filter_map(|outcome| outcome.guard.as_ref()) {
            self.add_condition(guard, &viewpoints, 0);
        }
    }

    /// Guesses that what a rule says of `now` is true of the deadline of a timer. If a lease is seized at `lien_at`, then
    /// `now >= a.paid_until + 60d` suggests `a.lien_at >= a.paid_until + 60d`.
    fn add_deadline_guesses(&mut self, system: &System, command: &Command) {
        let Some(due) = &command.due else { return };
        let mut fields = BTreeSet::new();
        add_fields(&due.instant, &Root::Row, &mut fields);
        fields.retain(|field| system.entity(command.entity).fields[field.0].ty == Type::Timestamp);

        let Restated { conditions, of_rules, .. } = &mut self.entities[command.entity.0];
        for field in fields {
            let deadline = Expr::Path(column(ROW, Slot::Field(field)));
            let timed = of_rules.iter().filter(|it| it.reads_clock() && !it.contains(|part| *part == deadline));
            conditions.extend(timed.map(|condition| with_now(condition, &millis(deadline.clone()))));
        }
    }

    /// Guesses that a field keeps the value that it gets.
    fn add_assignments(&mut self, viewpoint: &Viewpoint, sets: &[Assignment]) {
        for set in sets {
            let field = Expr::Path(column(ROW, Slot::Field(set.field)));
            let value = match &set.value {
                ValueExpr::Number(condition) if condition.is_condition() => {
                    if let Some(condition) = viewpoint.rewrite(condition, 0) {
                        let implies = |a: &Expr, b: &Expr| Expr::Implies(a.clone().into(), b.clone().into());
                        let conditions = &mut self.entities[viewpoint.entity.0].conditions;
                        conditions.extend([implies(&field, &condition), implies(&condition, &field)]);
                    }
                    continue;
                }
                ValueExpr::Literal(literal) => Some(Expr::Literal(literal.clone())),
                ValueExpr::Number(number) => viewpoint.rewrite(number, 0),
                _ => None,
            };
            let conditions = &mut self.entities[viewpoint.entity.0].conditions;
            conditions.extend(value.as_ref().map(|value| compare(Comparison::Eq, &field, value)));
            // `set { issued = now, ends = now + 8h }` suggests `a.ends == a.issued + 8h`.
            let Some(Expr::Time(Time::Instant(instant))) = value.filter(Expr::reads_clock) else { continue };
            for other in sets.iter().filter(|other| other.field != set.field && is_now(&other.value)) {
                let stored = millis(Expr::Path(column(ROW, Slot::Field(other.field))));
                conditions.insert(compare(Comparison::Eq, &millis(field.clone()), &with_now(&instant, &stored)));
            }
        }
    }

    /// Restates each part of a condition that stands inside `depth` quantifiers, for each row that it reads.
    fn add_condition(&mut self, condition: &Expr, viewpoints: &[Viewpoint], depth: usize) {
        if !matches!(condition, Expr::Not(_) | Expr::All(_) | Expr::Any(_) | Expr::Implies(..)) {
            self.add_atom(condition, viewpoints, depth);
        }
        self.add_nested_conditions(condition, viewpoints, depth);
    }

    fn add_nested_conditions(&mut self, parent: &Expr, viewpoints: &[Viewpoint], depth: usize) {
        // The conditions inside read an element of the list, which is not in scope in a guess about the row.
        if matches!(parent, Expr::Elements(_)) {
            return;
        }
        parent.for_each_child(|child, role| {
            let mut inner = viewpoints.to_vec();
            inner.extend(role.bound.map(|entity| Viewpoint { entity, root: Root::Bound(depth), known: Vec::new() }));
            let depth = depth + usize::from(role.bound.is_some());
            if role.is_condition {
                self.add_condition(child, &inner, depth);
            } else {
                self.add_nested_conditions(child, &inner, depth);
            }
        });
    }

    /// Restates a condition without `&&`, `||` or `!` at the top: for each viewpoint, and for each row that it looks up.
    fn add_atom(&mut self, atom: &Expr, viewpoints: &[Viewpoint], depth: usize) {
        let mut roots = Vec::new();
        atom.visit_paths(&mut |path| add_new(&mut roots, path.root.clone()));
        if let Expr::In(root, _) = atom {
            add_new(&mut roots, root.clone());
        }
        let looked_up = roots.into_iter().filter_map(|root| {
            let Root::Other(row) = &root else { return None };
            Some(Viewpoint::new(row.entity, root.clone(), row.key.clone(), &[]))
        });
        for viewpoint in viewpoints.iter().cloned().chain(looked_up) {
            let restated = &mut self.entities[viewpoint.entity.0];
            match viewpoint.rewrite(atom, depth) {
                Some(Expr::In(ROW, states)) => _ = restated.state_sets.insert(states),
                Some(Expr::Exists(ROW, _)) | None => {}
                Some(condition) => _ = restated.conditions.insert(condition),
            }
        }
    }
}

/// Collects the values that are copied into a field, or into the fields of a record that is built there.
fn add_copies(value: &ValueExpr, field: Path, known: &mut Vec<(Path, Path)>) {
    match value {
        ValueExpr::Path(value) => known.push((value.clone(), field)),
        ValueExpr::Record(_, parts) => {
            for (index, part) in parts.iter().enumerate() {
                let steps = [field.steps.as_slice(), &[Step::Field(index)]].concat();
                add_copies(part, Path { root: ROW, steps }, known);
            }
        }
        _ => {}
    }
}

fn is_now(value: &ValueExpr) -> bool {
    matches!(value, ValueExpr::Number(number) if **number == Expr::Time(Time::Instant(Expr::Time(Time::Now).into())))
}

/// Replaces `now` by another instant.
fn with_now(expr: &Expr, instant: &Expr) -> Expr {
    if *expr == Expr::Time(Time::Now) {
        instant.clone()
    } else {
        expr.map_children(|child, _| with_now(child, instant))
    }
}

impl Viewpoint {
    fn new(entity: EntityId, root: Root, key: Path, sets: &[Assignment]) -> Self {
        let mut known = vec![(key, column(ROW, Slot::Key))];
        for set in sets {
            add_copies(&set.value, column(ROW, Slot::Field(set.field)), &mut known);
        }
        known.retain(|(value, _)| value.root != root);
        Self { entity, root, known }
    }

    /// Returns a viewpoint that reads the copy of a field instead of the field; `None` if the outcome copies none.
    /// `self.used + self.asked <= 100` with `set { granted = self.asked }` suggests `a.used + a.granted <= 100`.
    fn after_copies(entity: EntityId, sets: &[Assignment]) -> Option<Self> {
        let mut known = Vec::new();
        for set in sets {
            add_copies(&set.value, column(ROW, Slot::Field(set.field)), &mut known);
        }
        let copies_field = known.iter().any(|(value, _)| value.root == Root::Row);
        copies_field.then_some(Self { entity, root: Root::Row, known })
    }

    /// Rewrites an expression that stands inside `depth` quantifiers. Returns `None` if it reads something that
    /// cannot be reached from this row. Such a summand is left out instead: `self.used + input.more <= self.limit`
    /// suggests `a.used <= a.limit`.
    fn rewrite(&self, expr: &Expr, depth: usize) -> Option<Expr> {
        if let Expr::Arithmetic(operator @ (Arithmetic::Add | Arithmetic::Sub), left, right) = expr {
            return match (self.rewrite(left, depth), self.rewrite(right, depth)) {
                (Some(left), Some(right)) => Some(compute(*operator, left, right)),
                (None, right) if *operator == Arithmetic::Add => right,
                (None, _) => None,
                (left, None) => left,
            };
        }

        let mut is_complete = true;
        let mut result = expr.map_children(|child, _| {
            self.rewrite(child, depth).unwrap_or_else(|| {
                is_complete = false;
                child.clone()
            })
        });

        match &mut result {
            Expr::Path(path) | Expr::Is(path, _) | Expr::Sum(path, _) | Expr::Unique(path, _) => {
                *path = self.rewrite_path(path, depth)?;
            }
            Expr::In(root, _) | Expr::Exists(root, _) => *root = self.rewrite_root(root, depth)?,
            Expr::Elements(elements) => {
                let Elements { query, list, .. } = &mut **elements;
                is_complete &= !matches!(query, ListQuery::Sum(_));
                *list = self.rewrite_path(list, depth)?;
            }
            Expr::Gone => return None,
            _ => {}
        }

        is_complete.then_some(result)
    }

    fn rewrite_path(&self, path: &Path, depth: usize) -> Option<Path> {
        for (value, field) in &self.known {
            if let Some(rest) = path.steps.strip_prefix(value.steps.as_slice())
                && path.root == value.root
            {
                return Some(Path { root: ROW, steps: [&field.steps, rest].concat() });
            }
        }
        Some(Path { root: self.rewrite_root(&path.root, depth)?, steps: path.steps.clone() })
    }

    fn rewrite_root(&self, root: &Root, depth: usize) -> Option<Root> {
        match root {
            _ if *root == self.root => Some(ROW),
            // The `depth` outer quantifiers are gone, so their rows cannot be read. Inner ones are renumbered after `ROW`.
            Root::Bound(inner) => Some(Root::Bound(inner.checked_sub(depth)? + GUESS_DEPTH)),
            Root::Other(row) => Some(lookup(row.entity, &self.rewrite_path(&row.key, depth)?)),
            // A computed key is a child of the expression, and has been rewritten as one.
            Root::Key(..) | Root::Element(_) => Some(root.clone()),
            _ => None,
        }
    }
}
