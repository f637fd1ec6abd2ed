//! Restates the guards, effects and rules of the declaration as conditions on one row.
//!
//! A guard that lets a row be stored often holds for that row ever after, in some form: `input.amount <= self.limit`
//! with `set { amount }` suggests `a.amount <= a.limit`.
//!
//! This file chooses the conditions and the rows. A *viewpoint* is one such row, together with the values that are known
//! to equal its fields, and the module `viewpoint` rewrites a condition for it. One row can have two viewpoints. With
//! `set { granted = self.asked }`, the guard `self.asked <= 100` gives `a.asked <= 100` from the first, and
//! `a.granted <= 100` from the second, which reads the copy. The module `assignments` has the guesses that come from a `set`.

mod assignments;
mod viewpoint;

use super::terms::{ROW, add_new, column, lookup, millis};
use assignments::{guesses_from_assignments, with_now};
use selvedge_spec::ir::{
    Assignment, Command, EntityId, Expr, Outcome, Path, Root, RuleBody, Slot, StateId, Step, System, Target, Type,
    add_fields,
};
use selvedge_spec::proof_scope::searched_condition;
use std::collections::BTreeSet;
use viewpoint::Viewpoint;
pub(super) use viewpoint::for_same_named_fields;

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

/// Restates the declaration for each entity.
pub fn restate(system: &System) -> Vec<Restated> {
    let mut found = Restatement::new(system);
    for command in &system.commands {
        for (index, outcome) in command.outcomes.iter().enumerate() {
            // An outcome without writes gives no new viewpoint. The last one is taken anyway: each outcome brings the
            // guards above it, so the last one covers them all.
            let is_last = index + 1 == command.outcomes.len();
            if is_last || !outcome.sets.is_empty() || !outcome.also.is_empty() {
                found.add_outcome(command, outcome, &command.outcomes[..=index]);
            }
        }
    }

    found.add_rules(system);
    // These guesses are variants of the conditions from rules, so they come last.
    system.commands.iter().for_each(|command| found.add_deadline_guesses(system, command));
    found.entities
}

/// The rows that a part of a condition can read.
#[derive(Clone)]
struct InScope {
    viewpoints: Vec<Viewpoint>,
    /// The number of quantifiers around that part.
    depth: usize,
}

impl InScope {
    fn outside_quantifiers(viewpoints: Vec<Viewpoint>) -> Self {
        Self { viewpoints, depth: 0 }
    }

    /// Enters a quantifier over an entity, whose variable is a further viewpoint.
    fn binding(mut self, entity: EntityId) -> Self {
        self.viewpoints.push(Viewpoint::of_root(entity, Root::Bound(self.depth)));
        self.depth += 1;
        self
    }
}

/// Collects the conditions that viewpoints have rewritten, for each entity.
struct Restatement {
    entities: Vec<Restated>,
}

impl Restatement {
    fn new(system: &System) -> Self {
        Self { entities: vec![Restated::default(); system.entities.len()] }
    }

    /// Restates the assignments of an outcome, and the guards down to its own, for each row that it addresses. The
    /// earlier guards count because they too decide when it answers.
    fn add_outcome(&mut self, command: &Command, outcome: &Outcome, up_to_outcome: &[Outcome]) {
        // This viewpoint reads `self` as `a`, the key in the input as the key of `a`, and an assigned input as its field.
        let key = Path { root: Root::Input, steps: vec![Step::Input(command.key_input)] };
        let addressed = Viewpoint::of_addressed(command.entity, Root::Row, key, &outcome.sets);
        self.add_assignments(&addressed, &outcome.sets);

        let mut also_changed = Vec::new();
        for also in &outcome.also {
            match &also.target {
                Target::One(row) => {
                    let viewpoint =
                        Viewpoint::of_addressed(row.entity, lookup(row.entity, &row.key), row.key.clone(), &also.sets);
                    self.add_assignments(&viewpoint, &also.sets);
                    also_changed.push(viewpoint);
                }
                Target::Each { entity, condition } => {
                    let scope = InScope::outside_quantifiers(vec![addressed.clone()]).binding(*entity);
                    self.add_condition(condition, &scope);
                }
            }
        }

        let reading_copies = Viewpoint::after_copies(command.entity, &outcome.sets);
        let viewpoints = [addressed].into_iter().chain(also_changed).chain(reading_copies).collect();
        let scope = InScope::outside_quantifiers(viewpoints);
        for guard in up_to_outcome.iter().filter_map(|outcome| outcome.guard.as_ref()) {
            self.add_condition(guard, &scope);
        }
    }

    /// Restates the rules. They are collected on their own first, since [`Restated::of_rules`] needs them apart.
    fn add_rules(&mut self, system: &System) {
        let mut only_rules = Self::new(system);
        for rule in &system.rules {
            let viewpoints = if let RuleBody::Step(body) = &rule.body {
                [Root::Before, Root::After].map(|root| Viewpoint::of_root(body.entity, root)).into()
            } else {
                Vec::new()
            };
            if let Some(condition) = searched_condition(rule) {
                only_rules.add_condition(condition, &InScope::outside_quantifiers(viewpoints));
            }
        }

        for (restated, from_rules) in self.entities.iter_mut().zip(only_rules.entities) {
            restated.conditions.extend(from_rules.conditions.iter().cloned());
            restated.state_sets.extend(from_rules.state_sets);
            restated.of_rules = from_rules.conditions;
        }
    }

    /// Guesses that what a rule says of `now` is true of the deadline of a timer. If a lease is seized at `lien_at`, then
    /// `now >= a.paid_until + 60d` suggests `a.lien_at >= a.paid_until + 60d`.
    fn add_deadline_guesses(&mut self, system: &System, command: &Command) {
        let Some(due) = &command.due else { return };
        let mut fields = BTreeSet::new();
        add_fields(&due.instant, &Root::Row, &mut fields);
        fields.retain(|field| system.entity(command.entity).fields[field.0].ty == Type::Timestamp);

        let Restated { conditions, of_rules, .. } = self.of(command.entity);
        for field in fields {
            let deadline = Expr::Path(column(ROW, Slot::Field(field)));
            for condition in &*of_rules {
                if condition.reads_clock() && !condition.contains(|part| *part == deadline) {
                    conditions.insert(with_now(condition, &millis(deadline.clone())));
                }
            }
        }
    }

    fn add_assignments(&mut self, viewpoint: &Viewpoint, sets: &[Assignment]) {
        self.of(viewpoint.entity()).conditions.extend(guesses_from_assignments(viewpoint, sets));
    }

    /// Restates each part of a condition, for each row that it reads.
    fn add_condition(&mut self, condition: &Expr, scope: &InScope) {
        if !matches!(condition, Expr::Not(_) | Expr::All(_) | Expr::Any(_) | Expr::Implies(..)) {
            self.add_atom(condition, scope);
        }
        self.add_nested_conditions(condition, scope);
    }

    fn add_nested_conditions(&mut self, parent: &Expr, scope: &InScope) {
        // The conditions inside read an element of the list, which is not in scope in a guess about the row.
        if matches!(parent, Expr::Elements(_)) {
            return;
        }
        parent.for_each_child(|child, role| {
            let inner = match role.bound {
                Some(entity) => scope.clone().binding(entity),
                None => scope.clone(),
            };
            if role.is_condition {
                self.add_condition(child, &inner);
            } else {
                self.add_nested_conditions(child, &inner);
            }
        });
    }

    /// Restates a condition without `&&`, `||` or `!` at the top: for each viewpoint, and for each row that it looks up.
    fn add_atom(&mut self, atom: &Expr, scope: &InScope) {
        for viewpoint in scope.viewpoints.iter().chain(&looked_up_rows(atom)) {
            let restated = self.of(viewpoint.entity());
            match viewpoint.rewrite(atom, scope.depth) {
                Some(Expr::In(ROW, states)) => _ = restated.state_sets.insert(states),
                // The row of a guess always exists. `None` is an atom that this viewpoint cannot express.
                Some(Expr::Exists(ROW, _)) | None => {}
                Some(condition) => _ = restated.conditions.insert(condition),
            }
        }
    }

    fn of(&mut self, entity: EntityId) -> &mut Restated {
        &mut self.entities[entity.0]
    }
}

/// Lists a viewpoint for each row that a condition looks up, such as `Room[input.room]`.
fn looked_up_rows(atom: &Expr) -> Vec<Viewpoint> {
    let mut roots = Vec::new();
    atom.visit_paths(&mut |path| add_new(&mut roots, path.root.clone()));
    if let Expr::In(root, _) = atom {
        add_new(&mut roots, root.clone());
    }

    let mut viewpoints = Vec::new();
    for root in roots {
        if let Root::Other(row) = &root {
            viewpoints.push(Viewpoint::of_addressed(row.entity, root.clone(), row.key.clone(), &[]));
        }
    }
    viewpoints
}
