//! Reads the commands and rules of a declaration to find its [`ValueFlow`].
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. Each place starts in a class of
//! its own, and each assignment, comparison or lookup joins the classes of its operands:
//!
//! | text | joins | the class is then |
//! |---|---|---|
//! | `set { owner = input.user }` | `owner`, `user` | |
//! | `Room[self.room]` | `room`, the key of `Room` | |
//! | `self.used + input.more <= 10` | `used`, `more` | *ordered* by `+` and `<=`, and *pinned* by `10` |
//!
//! The result only guides guesses and the search for paths; no proof relies on it.
//!
//! The union-find structure has ten lines, and the first place of a class stands for it. That of `ena` chooses by rank,
//! and needs mutable access for a look-up.

use super::flow::{Class, ValueFlow, bound_by, end_of, place_of, roots_of};
use super::terms::add_new;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{
    Assignment, CommandId, Comparison, Elements, EntityId, Expr, Lookup, Path, PathRoots, Root, Target, Type, ValueExpr,
};
use selvedge_spec::places::{PerPlace, PlaceId, ValuePlaces, ValueSort};
use selvedge_spec::proof_scope::searched_condition;
use std::collections::BTreeSet;

pub(super) struct FlowAnalysis<'a> {
    places: &'a ValuePlaces<'a>,
    /// A union-find forest: for each place an earlier place of its class, or else itself.
    parents: PerPlace<PlaceId>,
    /// Some member of each class with which the declaration computes, or whose order it tests.
    ordered: BTreeSet<PlaceId>,
    /// Some member of each class that is compared with a constant or a count, or gets its value from one.
    pinned: BTreeSet<PlaceId>,
    /// The integers that limit values, each with the value's type: `self.tries < 3` gives the type of `tries`, and 3.
    limits: Vec<(Type, i64)>,
}

impl<'a> FlowAnalysis<'a> {
    pub(super) fn run(places: &'a ValuePlaces<'a>) -> ValueFlow<'a> {
        let mut analysis = Self {
            places,
            parents: places.all.with_each(|place| place),
            ordered: BTreeSet::new(),
            pinned: BTreeSet::new(),
            limits: Vec::new(),
        };

        analysis.join_by_types();
        for command in (0..places.system.commands.len()).map(CommandId) {
            analysis.add_command(command);
        }
        for rule in &places.system.rules {
            if let Some(condition) = searched_condition(rule) {
                analysis.add_expr(condition, &roots_of(rule));
            }
        }

        ValueFlow {
            places,
            classes: places.all.with_each(|place| analysis.class(place)),
            ordered: analysis.ordered.iter().map(|place| analysis.class(*place)).collect(),
            pinned: analysis.pinned.iter().map(|place| analysis.class(*place)).collect(),
            limits: analysis.limits,
        }
    }

    fn class(&self, mut place: PlaceId) -> Class {
        while self.parents[place] != place {
            place = self.parents[place];
        }
        Class(place)
    }

    /// Joins the classes of two places, and those of their fields.
    fn join(&mut self, one: PlaceId, other: PlaceId) {
        for (one, other) in self.places.with_fields(one).iter().zip(self.places.with_fields(other).iter()) {
            let Class(one) = self.class(one);
            let Class(other) = self.class(other);
            self.parents[one.max(other)] = one.min(other);
        }
    }

    /// Joins each reference with the key of its target, and all instants with each other, since the clock connects them.
    fn join_by_types(&mut self) {
        let places = self.places;
        let mut first_instant = None;
        for place in places.all.ids().iter() {
            if let Type::Ref(entity) = places.all[place].ty {
                self.join(place, places.key(entity));
            } else if places.all[place].sort == ValueSort::Instant {
                self.join(place, *first_instant.get_or_insert(place));
            }
        }
    }

    fn add_command(&mut self, id: CommandId) {
        let command = self.places.system.command(id);
        let roots = PathRoots::new(Some(command.entity), Some(id));
        self.join(self.places.input(id, command.key_input), self.places.key(command.entity));

        for outcome in &command.outcomes {
            if let Some(guard) = &outcome.guard {
                self.add_expr(guard, &roots);
            }
            self.add_assignments(command.entity, &outcome.sets, &roots);
            for also in &outcome.also {
                match &also.target {
                    Target::One(row) => self.add_lookup(row, &roots),
                    Target::Each { entity, condition } => self.add_expr(condition, &roots.bind(*entity)),
                }
                self.add_assignments(also.entity(), &also.sets, &roots.bind(bound_by(&also.target)));
            }
        }
    }

    fn add_assignments(&mut self, entity: EntityId, sets: &[Assignment], roots: &PathRoots) {
        for set in sets {
            self.add_store(self.places.field(entity, set.field), &set.value, roots);
        }
    }

    fn add_store(&mut self, place: PlaceId, value: &ValueExpr, roots: &PathRoots) {
        let source = match value {
            ValueExpr::Path(path) => Expr::Path(path.clone()),
            ValueExpr::Number(number) => (**number).clone(),
            ValueExpr::Literal(literal) => Expr::Literal(literal.clone()),
            ValueExpr::Record(_, fields) => {
                for (index, field) in fields.iter().enumerate() {
                    self.add_store(self.places.record_field(place, index), field, roots);
                }
                return;
            }
            ValueExpr::Absent | ValueExpr::List(..) => return,
        };
        self.add_expr(&source, roots);

        // A computed Boolean has nothing to do with the values that it compares.
        let is_computed_boolean = source.is_condition() && !matches!(source, Expr::Path(_));
        if !is_computed_boolean {
            self.join_with(place, &source, roots);
        }
    }

    fn add_lookup(&mut self, row: &Lookup, roots: &PathRoots) {
        let key = Expr::Path(row.key.clone());
        self.join_with(self.places.key(row.entity), &key, roots);
        self.add_expr(&key, roots);
    }

    fn add_expr(&mut self, expr: &Expr, roots: &PathRoots) {
        match expr {
            Expr::Compare(Comparison::Eq | Comparison::Ne, ..) => {
                self.join_operands(None, expr, roots);
            }
            Expr::Compare(..) | Expr::Arithmetic(..) => {
                let member = self.join_operands(None, expr, roots);
                self.ordered.extend(member);
                self.note_limit(expr, roots);
            }
            Expr::Path(Path { root, .. })
            | Expr::Is(Path { root, .. }, _)
            | Expr::In(root, _)
            | Expr::Exists(root, _) => match root {
                // `add_lookup` visits the key, so the walk over the children below would visit it twice.
                Root::Other(row) => return self.add_lookup(row, roots),
                Root::Key(entity, key) => self.join_with(self.places.key(*entity), key, roots),
                _ => {}
            },
            Expr::Elements(elements) => self.note_limits_of_elements(elements, roots),
            _ => {}
        }
        expr.for_each_child(|child, role| self.add_expr(child, &roots.bind(role.bound)));
    }

    fn note_limit(&mut self, comparison: &Expr, roots: &PathRoots) {
        if let Some((path, limit)) = limited_path(comparison)
            && let Some(place) = end_of(self.places, path, roots)
        {
            add_new(&mut self.limits, (self.places.all[place].ty.clone(), limit));
        }
    }

    fn note_limits_of_elements(&mut self, elements: &Elements, roots: &PathRoots) {
        let places = self.places;
        let Some(ty) = end_of(places, &elements.list, roots).and_then(|list| places.element_type(list)) else { return };
        elements.condition.visit(&mut |part| {
            if let Some((Path { root: Root::Element(_), .. }, limit)) = limited_path(part) {
                add_new(&mut self.limits, (ty.clone(), limit));
            }
        });
    }

    /// Joins a place with each operand of the value that it gets.
    fn join_with(&mut self, place: PlaceId, value: &Expr, roots: &PathRoots) {
        self.join_operands(Some(place), value, roots);
    }

    /// Joins the operands of an expression with each other, and with a `member` that their class has already. Pins the
    /// class if the expression has a constant, a count or a query on a list. Returns a member of that class; `None` if
    /// no place has turned up yet.
    fn join_operands(&mut self, mut member: Option<PlaceId>, expr: &Expr, roots: &PathRoots) -> Option<PlaceId> {
        if let Some(place) = place_of(self.places, expr, roots) {
            let partner = *member.get_or_insert(place);
            // Operands can differ in their sort, as the instant and the count of `months(start, count)` do.
            if self.places.all[partner].sort == self.places.all[place].sort {
                self.join(partner, place);
            }
        } else if let (Expr::Record(_, fields), Some(record)) = (expr, member) {
            for (index, field) in fields.iter().enumerate() {
                if let Some(value) = field {
                    self.join_with(self.places.record_field(record, index), value, roots);
                }
            }
        } else if matches!(expr, Expr::Compare(..) | Expr::Arithmetic(..) | Expr::Convert(..) | Expr::Time(_)) {
            expr.for_each_child(|child, _| member = self.join_operands(member, child, roots));
        }

        if expr.contains(|part| matches!(part, Expr::Literal(_) | Expr::Count(_) | Expr::Elements(_))) {
            self.pinned.extend(member);
        }
        member
    }
}

/// Returns the operands of a condition that compares a value with an integer.
fn limited_path(condition: &Expr) -> Option<(&Path, i64)> {
    let Expr::Compare(_, left, right) = condition else { return None };
    let ((Expr::Path(path), Expr::Literal(limit)) | (Expr::Literal(limit), Expr::Path(path))) = (&**left, &**right)
    else {
        return None;
    };
    if let Value::Int(limit) = limit.into() { Some((path, limit)) } else { None }
}
