//! Classes of places whose values have to do with each other: the declaration copies, adds or compares them.
//!
//! An invariant rarely compares values of two classes, even if they have one type.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields.
//! `set { total = self.total + input.amount }` puts `total` and `amount` into one class. The classes only guide guesses
//! and the search for paths; no proof relies on them.

use super::terms::add_new;
use selvedge_spec::internal::places::{PerPlace, PlaceId, ValuePlaces, ValueSort};
use selvedge_spec::internal::{PathRoots, searched_condition};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{
    Assignment, CommandId, Comparison, Elements, EntityId, Expr, Lookup, Path, Root, Rule, RuleBody, Target, Type,
    ValueExpr,
};
use std::collections::BTreeSet;

pub struct ValueFlow<'a> {
    pub places: &'a ValuePlaces<'a>,
    /// A union-find forest: for each place an earlier place of its class, or else itself.
    parents: PerPlace<PlaceId>,
    /// The classes with which the declaration computes, or whose order it tests.
    ordered: BTreeSet<PlaceId>,
    /// The classes that are compared with a constant or a count, or get their value from one, as in `tries = 0`.
    pinned: BTreeSet<PlaceId>,
    /// The limits of numbers, each with the type of its number: `self.tries < 3` gives the type of `tries`, and 3.
    pub(crate) limits: Vec<(Type, i64)>,
}

impl<'a> ValueFlow<'a> {
    pub fn new(places: &'a ValuePlaces<'a>) -> Self {
        let system = places.system;
        let mut flow = Self {
            places,
            parents: places.all.with_each(|place| place),
            ordered: BTreeSet::new(),
            pinned: BTreeSet::new(),
            limits: Vec::new(),
        };

        // The clock connects all instants.
        let mut instant = None;
        for place in places.all.ids().iter() {
            if let Type::Ref(entity) = places.all[place].ty {
                flow.join(place, places.key(entity));
            } else if places.all[place].sort == ValueSort::Instant {
                flow.join(place, *instant.get_or_insert(place));
            }
        }

        (0..system.commands.len()).for_each(|command| flow.add_command(CommandId(command)));
        for rule in &system.rules {
            searched_condition(rule).into_iter().for_each(|condition| flow.add_expr(condition, &roots_of(rule)));
        }

        // The classes are final, so each member in these sets can give way to the first place of its class.
        flow.ordered = flow.ordered.iter().map(|place| flow.class(*place)).collect();
        flow.pinned = flow.pinned.iter().map(|place| flow.class(*place)).collect();
        flow
    }

    /// Returns true if the declaration only copies the values of a place, and tests whether two are equal.
    pub fn is_opaque(&self, place: PlaceId) -> bool {
        !self.ordered.contains(&self.class(place)) && !self.pinned.contains(&self.class(place))
    }

    /// Returns the first place of the class.
    fn class(&self, mut place: PlaceId) -> PlaceId {
        while self.parents[place] != place {
            place = self.parents[place];
        }
        place
    }

    /// Returns false for a comparison of two places that has no model in the declaration, and true for any other
    /// condition. `a.x == a.y` needs both places in one class, and `a.x < a.y` also needs that class to be `ordered`.
    pub fn suggests(&self, condition: &Expr, roots: &PathRoots) -> bool {
        let Expr::Compare(order, left, right) = condition else { return true };
        let [Some(left), Some(right)] = [left, right].map(|side| self.place_of(side, roots)) else { return true };

        let mut parts = self.places.with_fields(left).iter().zip(right.onwards());
        parts.all(|(one, other)| self.places.is_record(one) || self.class(one) == self.class(other))
            && (matches!(order, Comparison::Eq | Comparison::Ne) || self.ordered.contains(&self.class(left)))
    }

    /// Collects the places whose values or presence an expression reads, except to find a row.
    pub fn collect_reads(&self, expr: &Expr, roots: &PathRoots, found: &mut BTreeSet<PlaceId>) {
        found.extend(self.place_of(expr, roots));
        if !matches!(expr, Expr::Path(_) | Expr::Is(..) | Expr::In(..) | Expr::Exists(..)) {
            expr.for_each_child(|child, role| self.collect_reads(child, &roots.bind(role.bound), found));
        }
    }

    fn place_of(&self, expr: &Expr, roots: &PathRoots) -> Option<PlaceId> {
        match expr {
            Expr::Path(path) | Expr::Is(path, _) => self.end_of(path, roots),
            Expr::Sum(path, rows) | Expr::Unique(path, rows) => self.end_of(path, &roots.bind(rows.entity)),
            Expr::Elements(elements) => self.end_of(&elements.list, roots),
            _ => None,
        }
    }

    fn end_of(&self, path: &Path, roots: &PathRoots) -> Option<PlaceId> {
        if matches!(path.root, Root::Element(_)) { None } else { self.places.of_path(path, roots) }
    }

    /// Joins the classes of two places, and those of their fields.
    fn join(&mut self, one: PlaceId, other: PlaceId) {
        for (one, other) in self.places.with_fields(one).iter().zip(self.places.with_fields(other).iter()) {
            let [one, other] = [one, other].map(|place| self.class(place));
            self.parents[one.max(other)] = one.min(other);
        }
    }

    fn add_command(&mut self, id: CommandId) {
        let command = self.places.system.command(id);
        let roots = PathRoots::new(Some(command.entity), Some(id));
        self.join(self.places.input(id, command.key_input), self.places.key(command.entity));

        for outcome in &command.outcomes {
            outcome.guard.iter().for_each(|guard| self.add_expr(guard, &roots));
            self.add_assignments(command.entity, &outcome.sets, &roots);
            for also in &outcome.also {
                match &also.target {
                    Target::One(row) => self.add_lookup(row, &roots),
                    Target::Each { entity, condition } => self.add_expr(condition, &roots.bind(*entity)),
                }
                let bound = bound_by(&also.target);
                self.add_assignments(also.entity(), &also.sets, &roots.bind(bound));
            }
        }
    }

    fn add_assignments(&mut self, entity: EntityId, sets: &[Assignment], roots: &PathRoots) {
        sets.iter().for_each(|set| self.add_store(self.places.field(entity, set.field), &set.value, roots));
    }

    fn add_store(&mut self, place: PlaceId, value: &ValueExpr, roots: &PathRoots) {
        let source = match value {
            ValueExpr::Path(path) => Expr::Path(path.clone()),
            ValueExpr::Number(number) => (**number).clone(),
            ValueExpr::Record(_, fields) => {
                let fields = fields.iter().enumerate();
                return fields
                    .for_each(|(index, field)| self.add_store(self.places.record_field(place, index), field, roots));
            }
            ValueExpr::Literal(literal) => Expr::Literal(literal.clone()),
            ValueExpr::Absent | ValueExpr::List(..) => return,
        };
        self.add_expr(&source, roots);
        // A computed Boolean has nothing to do with the values that it compares.
        if !source.is_condition() || matches!(source, Expr::Path(_)) {
            self.join_operands(&mut Some(place), &source, roots);
        }
    }

    fn add_lookup(&mut self, row: &Lookup, roots: &PathRoots) {
        let key = Expr::Path(row.key.clone());
        self.join_operands(&mut Some(self.places.key(row.entity)), &key, roots);
        self.add_expr(&key, roots);
    }

    fn add_expr(&mut self, expr: &Expr, roots: &PathRoots) {
        match expr {
            Expr::Compare(..) | Expr::Arithmetic(..) => {
                let mut anchor = None;
                self.join_operands(&mut anchor, expr, roots);
                if !matches!(expr, Expr::Compare(Comparison::Eq | Comparison::Ne, ..)) {
                    self.ordered.extend(anchor);
                    self.note_limit(expr, roots);
                }
            }
            Expr::Path(Path { root, .. })
            | Expr::Is(Path { root, .. }, _)
            | Expr::In(root, _)
            | Expr::Exists(root, _) => match root {
                Root::Other(row) => return self.add_lookup(row, roots),
                Root::Key(entity, key) => self.join_operands(&mut Some(self.places.key(*entity)), key, roots),
                _ => {}
            },
            Expr::Elements(elements) => self.note_limits_of_elements(elements, roots),
            _ => {}
        }
        expr.for_each_child(|child, role| self.add_expr(child, &roots.bind(role.bound)));
    }

    fn note_limit(&mut self, comparison: &Expr, roots: &PathRoots) {
        if let Some((path, limit)) = limited_path(comparison)
            && let Some(place) = self.end_of(path, roots)
        {
            add_new(&mut self.limits, (self.places.all[place].ty.clone(), limit));
        }
    }

    fn note_limits_of_elements(&mut self, elements: &Elements, roots: &PathRoots) {
        let places = self.places;
        let Some(ty) = self.end_of(&elements.list, roots).and_then(|list| places.element_type(list)) else { return };
        elements.condition.visit(&mut |part| {
            if let Some((Path { root: Root::Element(_), .. }, limit)) = limited_path(part) {
                add_new(&mut self.limits, (ty.clone(), limit));
            }
        });
    }

    /// Joins the class of each operand of an expression with that of `anchor`. If `anchor` is `None`, the first operand
    /// with a place becomes it. If the expression has a constant, a count or a list, this also pins that class.
    fn join_operands(&mut self, anchor: &mut Option<PlaceId>, expr: &Expr, roots: &PathRoots) {
        if let Some(place) = self.place_of(expr, roots) {
            let partner = *anchor.get_or_insert(place);
            // A count of months is no instant.
            if self.places.all[partner].sort == self.places.all[place].sort {
                self.join(partner, place);
            }
        } else if let (Expr::Record(_, fields), Some(record)) = (expr, *anchor) {
            for (index, field) in fields.iter().enumerate() {
                field.iter().for_each(|field| {
                    self.join_operands(&mut Some(self.places.record_field(record, index)), field, roots);
                });
            }
        } else if matches!(expr, Expr::Compare(..) | Expr::Arithmetic(..) | Expr::Convert(..) | Expr::Time(_)) {
            expr.for_each_child(|child, _| self.join_operands(anchor, child, roots));
        }
        if expr.contains(|part| matches!(part, Expr::Literal(_) | Expr::Count(_) | Expr::Elements(_))) {
            self.pinned.extend(*anchor);
        }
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

/// Returns the roots of the condition of a rule.
pub fn roots_of(rule: &Rule) -> PathRoots {
    match &rule.body {
        RuleBody::Step(body) => PathRoots::new(Some(body.entity), body.command),
        _ => PathRoots::new(None, None),
    }
}

/// Returns the roots inside the quantifiers over some entities.
pub fn roots_within(entities: &[EntityId]) -> PathRoots {
    PathRoots { bound: entities.to_vec(), ..PathRoots::new(None, None) }
}

/// Returns the entity of the row that an `also each` binds.
pub fn bound_by(target: &Target) -> Option<EntityId> {
    if let Target::Each { entity, .. } = target { Some(*entity) } else { None }
}
