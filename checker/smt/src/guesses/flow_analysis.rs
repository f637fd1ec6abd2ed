//! Reads the commands and rules of a declaration to find its [`ValueFlow`].
//!
//! Each place starts in a class of its own, and each assignment, comparison or lookup joins the classes of its
//! operands:
//!
//! | text | joins | the class is then |
//! |---|---|---|
//! | `set { owner = input.user }` | `owner`, `user` | |
//! | `Room[self.room]` | `room`, the key of `Room` | |
//! | `self.used + input.more <= 10` | `used`, `more` | *ordered* by `+` and `<=`, and *pinned* by `10` |
//!
//! The result only guides guesses and the search for paths; no proof relies on it.

use super::flow::{Class, ValueFlow, end_of, place_of};
use super::terms::add_new;
use selvedge_spec::flow::{Flow, FlowScope, FlowVisitor, FlowWalk, Holder, Partition, Place};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{CommandId, Comparison, Elements, Expr, Path, PathRoots, Root, Type, ValueExpr};
use selvedge_spec::places::{PlaceId, ValuePlaces, ValueSort};
use selvedge_spec::proof_scope::searched_condition;
use std::collections::BTreeSet;

pub(super) struct FlowAnalysis<'a> {
    places: &'a ValuePlaces<'a>,
    classes: Partition<PlaceId>,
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
            classes: Partition::default(),
            ordered: BTreeSet::new(),
            pinned: BTreeSet::new(),
            limits: Vec::new(),
        };

        analysis.join_by_types();

        let system = places.system;
        let mut walk = FlowWalk(&mut analysis);
        (0..system.commands.len()).for_each(|index| walk.command(system, CommandId(index)));
        system.rules.iter().filter(|rule| searched_condition(rule).is_some()).for_each(|rule| walk.rule(rule));

        ValueFlow {
            has_pending_messages: false,
            places,
            classes: places.all.with_each(|place| analysis.class(place)),
            ordered: analysis.ordered.iter().map(|place| analysis.class(*place)).collect(),
            pinned: analysis.pinned.iter().map(|place| analysis.class(*place)).collect(),
            limits: analysis.limits,
        }
    }

    fn class(&self, place: PlaceId) -> Class {
        Class(self.classes.leader(place))
    }

    /// Joins the classes of two places, and those of their fields.
    fn join(&mut self, one: PlaceId, other: PlaceId) {
        for (one, other) in self.places.with_fields(one).iter().zip(self.places.with_fields(other).iter()) {
            self.classes.join(one, other);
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

    /// Joins the operands of an operation that computes with them, or tests their order.
    fn join_ordered(&mut self, operation: &Expr, roots: &PathRoots) {
        let member = self.join_operands(None, operation, roots);
        self.ordered.extend(member);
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
        } else if matches!(expr, Expr::Compare(..) | Expr::Arithmetic(..) | Expr::Convert(..) | Expr::Time(_)) {
            expr.for_each_child(|child, _| member = self.join_operands(member, child, roots));
        }

        if expr.contains(|part| matches!(part, Expr::Literal(_) | Expr::Count(_) | Expr::Elements(_))) {
            self.pinned.extend(member);
        }
        member
    }
}

impl FlowVisitor for FlowAnalysis<'_> {
    fn visit(&mut self, flow: Flow<'_>, scope: &FlowScope<'_>) {
        let roots = &scope.roots;
        match flow {
            Flow::Address { key, input } => {
                if let (Some(key), Some(input)) = (key.id(self.places), input.id(self.places)) {
                    self.join(key, input);
                }
            }
            // A computed Boolean has nothing to do with the values that it compares.
            Flow::Copy { target, value, cause: _ } if !value.is_condition() => {
                self.join_operands(target.id(self.places), value, roots);
            }
            Flow::Compare { expr, comparison: Comparison::Eq | Comparison::Ne, .. } => {
                self.join_operands(None, expr, roots);
            }
            Flow::Compare { expr, .. } => {
                self.join_ordered(expr, roots);
                self.note_limit(expr, roots);
            }
            Flow::Arithmetic(expr) => self.join_ordered(expr, roots),
            Flow::Elements { elements, .. } => self.note_limits_of_elements(elements, roots),
            _ => {}
        }
    }

    /// No invariant reads a payload, and the elements of a list have no class.
    fn follows(&self, target: &Place, value: &ValueExpr) -> bool {
        matches!(target.holder, Holder::Row(_)) && !matches!(value, ValueExpr::List(..))
    }
}

/// Returns the operands of a condition that compares a value with an integer.
fn limited_path(condition: &Expr) -> Option<(&Path, i64)> {
    let Expr::Compare(_, left, right) = condition else { return None };
    let ((Expr::Path(path), Expr::Literal(limit)) | (Expr::Literal(limit), Expr::Path(path))) = (&**left, &**right)
    else {
        return None;
    };
    if let Value::Int(limit) = limit.into() { Some((path, limit.try_into().ok()?)) } else { None }
}
