//! Finds out what a declaration does with the values at each *place*: a key, a field or an input.
//!
//! Two places belong to one class if the declaration compares them or copies between them. The search distinguishes
//! only what this analysis reports, so every operation of the interpreter has to appear here.
//! `builtin_usage.rs` adds those of the built-in rules.
//!
//! For example, `Bid` has the guard `amount > self.highest`, and stores `amount` in `highest` and `note` in
//! `last_note`. The first two places form an ordered class, and the notes one that is only copied. With the guard
//! `amount > self.highest + 1`, the first class would be exact.
//!
//! Joining too many places, or marking a use as too demanding, only makes the search larger. Missing one is unsound.
//!
//! The union-find structure has ten lines, and the first place of a class stands for it. That of `ena` chooses by rank,
//! and needs mutable access for a look-up.

#![deny(clippy::wildcard_enum_match_arm)]

use super::plan::SearchPlan;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{
    Arithmetic, Assignment, CommandId, Comparison, EntityId, Expr, Lookup, Outcome, Path, PathRoots, Root, Rule,
    RuleBody, Target, ValueExpr,
};
use selvedge_spec::places::{NOT_SEARCHED, PerPlace, PlaceId, ValuePlaces};

/// The most demanding operation on the values of a class. The variants are in ascending order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ValueUse {
    /// The values are only copied.
    Copied,
    /// They are tested for equality.
    Equated,
    /// They are tested for order.
    Ordered,
    /// Each value counts for itself: it is computed with, or it is a Boolean or a variant.
    Exact,
}

/// The operations on each place, and the classes as a union-find structure.
pub(super) struct PlaceUsage<'a> {
    pub(super) places: &'a ValuePlaces<'a>,
    /// For each place, an earlier place of its class, or itself if it is the first.
    leaders: PerPlace<PlaceId>,
    /// The use that is recorded at each place. That of a class is the most demanding one among its places.
    pub(super) uses: PerPlace<ValueUse>,
    /// The constants that are recorded at each place. A class has those of all its places.
    pub(super) constants: PerPlace<Vec<Value>>,
    /// For each place, true if anything depends on its presence.
    pub(super) tests_presence: PerPlace<bool>,
}

/// The places and constants that meet in one comparison or assignment.
struct Operands {
    places: Vec<PlaceId>,
    constants: Vec<Value>,
    usage: ValueUse,
}

impl<'a> PlaceUsage<'a> {
    /// Analyses the commands, the views and these rules, and the built-in rules if the plan has them.
    pub(super) fn new(places: &'a ValuePlaces<'a>, rules: &[Rule], plan: &SearchPlan) -> Self {
        let system = places.system;
        let mut usage = Self {
            places,
            leaders: places.all.with_each(|place| place),
            uses: places.all.with_each(|_| ValueUse::Copied),
            constants: places.all.with_each(|_| Vec::new()),
            tests_presence: places.all.with_each(|_| false),
        };

        for (index, command) in system.commands.iter().enumerate() {
            usage.join(places.key(command.entity), places.input(CommandId(index), command.key_input));
            for outcome in &command.outcomes {
                usage.outcome(outcome, &PathRoots::new(Some(command.entity), Some(CommandId(index))));
            }
        }
        for view in &system.views {
            if let Some(filter) = &view.filter {
                usage.condition(filter, &PathRoots::new(Some(view.entity), None));
            }
        }
        for rule in rules {
            match &rule.body {
                RuleBody::World(body) => usage.condition(body, &PathRoots::new(None, None)),
                RuleBody::Step(body) => {
                    usage.condition(&body.condition, &PathRoots::new(Some(body.entity), body.command));
                }
                RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
            }
        }

        for entity in (0..system.entities.len()).map(EntityId) {
            // Finding a row compares keys, although no guard says so.
            usage.mark(places.key(entity), ValueUse::Equated);
            if plan.builtin {
                usage.facts(entity);
                usage.rebuilt_rows(entity);
            }
        }
        usage
    }

    /// Returns the first place of a place's class.
    pub(super) fn leader(&self, mut place: PlaceId) -> PlaceId {
        while self.leaders[place] != place {
            place = self.leaders[place];
        }
        place
    }

    /// Unites the classes of two places. If they hold records, it also unites those of the corresponding fields, whose
    /// places follow each record in the same order.
    fn join(&mut self, left: PlaceId, right: PlaceId) {
        for (left, right) in self.places.with_fields(left).iter().zip(right.onwards()) {
            let left = self.leader(left);
            let right = self.leader(right);
            self.leaders[left.max(right)] = left.min(right);
        }
    }

    /// Raises the use of a place and of its fields to at least `usage`.
    pub(super) fn mark(&mut self, place: PlaceId, usage: ValueUse) {
        for place in self.places.with_fields(place).iter() {
            self.uses[place] = self.uses[place].max(usage);
        }
    }

    fn outcome(&mut self, outcome: &Outcome, roots: &PathRoots) {
        if let Some(guard) = &outcome.guard {
            self.condition(guard, roots);
        }
        for source in outcome.own_sources() {
            self.read(source, roots);
        }
        self.assign(roots.entity, &outcome.sets, roots);
        for also in &outcome.also {
            let payload = also.emits.iter().flat_map(|emission| &emission.payload);
            match &also.target {
                Target::One(lookup) => {
                    payload.for_each(|source| self.read(source, roots));
                    self.lookup(lookup, roots);
                    self.assign(lookup.entity, &also.sets, roots);
                }
                Target::Each { entity, condition } => {
                    let with_each_row = roots.bind(*entity);
                    payload.for_each(|source| self.read(source, &with_each_row));
                    self.condition(condition, &with_each_row);
                    self.assign(*entity, &also.sets, &with_each_row);
                }
            }
        }
    }

    /// Records what computing a value reads, without storing that value anywhere.
    fn read(&mut self, source: &ValueExpr, roots: &PathRoots) {
        self.copy(None, source, roots);
    }

    fn assign(&mut self, entity: EntityId, sets: &[Assignment], roots: &PathRoots) {
        for set in sets {
            self.copy(Some(self.places.field(entity, set.field)), &set.value, roots);
        }
    }

    /// Records that a value is stored at `target`. Without a target, it records only what computing the value reads.
    pub(super) fn copy(&mut self, target: Option<PlaceId>, source: &ValueExpr, roots: &PathRoots) {
        let operand = match source {
            // The search decides only rules that depend on the contents of no list (`lists.rs`). So an element that is
            // added or removed need not join the class of the list.
            ValueExpr::List(list, edits) => {
                edits.iter().for_each(|(_, element)| self.read(element, roots));
                return self.copy(target, list, roots);
            }
            ValueExpr::Absent => return,
            ValueExpr::Record(_, fields) => {
                for (index, field) in fields.iter().enumerate() {
                    self.copy(target.map(|record| self.places.record_field(record, index)), field, roots);
                }
                return;
            }
            ValueExpr::Literal(literal) => &Expr::Literal(literal.clone()),
            ValueExpr::Path(path) => &Expr::Path(path.clone()),
            ValueExpr::Number(number) => &**number,
        };
        self.relate(target, &[operand], ValueUse::Copied, roots);
    }

    fn condition(&mut self, condition: &Expr, roots: &PathRoots) {
        match condition {
            Expr::Elements(_) => unreachable!("{NOT_SEARCHED}"),
            Expr::Time(_) => unreachable!("a check without a bound gets no declaration with time"),
            Expr::Record(..) => unreachable!("a record is the key of a row"),
            // `basis is gone` asks whether a row was deleted, and reads no value.
            Expr::Gone => {}
            Expr::Compare(Comparison::Eq | Comparison::Ne, left, right) => {
                self.relate(None, &[left, right], ValueUse::Equated, roots);
            }
            Expr::Compare(_, left, right) => self.relate(None, &[left, right], ValueUse::Ordered, roots),
            // `path is some` or `path is none`.
            Expr::Is(path, _) => {
                if let Some(place) = self.path(path, roots) {
                    self.tests_presence[place] = true;
                }
            }
            Expr::In(root, _) | Expr::Exists(root, _) => self.root(root, roots),
            Expr::Not(inner) => self.condition(inner, roots),
            Expr::All(parts) | Expr::Any(parts) => parts.iter().for_each(|part| self.condition(part, roots)),
            Expr::Implies(premise, conclusion) => {
                self.condition(premise, roots);
                self.condition(conclusion, roots);
            }
            Expr::Quantified { entity, body, .. } => self.condition(body, &roots.bind(*entity)),
            Expr::Unique(path, rows) => {
                self.condition(&rows.condition, &roots.bind(rows.entity));
                self.relate(None, &[&Expr::Path(path.clone())], ValueUse::Equated, &roots.bind(rows.entity));
            }
            Expr::Literal(_)
            | Expr::Path(_)
            | Expr::Count(_)
            | Expr::Sum(..)
            | Expr::Arithmetic(..)
            | Expr::Convert(..) => {
                self.relate(None, &[condition], ValueUse::Exact, roots);
            }
        }
    }

    /// Puts a place and everything that some operands read into one class.
    fn relate(&mut self, place: Option<PlaceId>, operands: &[&Expr], usage: ValueUse, roots: &PathRoots) {
        let mut found = Operands { places: place.as_slice().to_vec(), constants: Vec::new(), usage };
        for operand in operands {
            self.operand(operand, roots, &mut found);
        }
        let Some(&first) = found.places.first() else { return };
        for &place in &found.places {
            self.join(first, place);
        }
        self.mark(first, found.usage);
        self.constants[first].append(&mut found.constants);
    }

    /// Adds the places and the constants of an operand to `found`, and raises its use if the operand computes.
    #[expect(clippy::wildcard_enum_match_arm, reason = "`condition` matches all others in full")]
    fn operand(&mut self, operand: &Expr, roots: &PathRoots, found: &mut Operands) {
        match operand {
            Expr::Literal(literal) => found.constants.push(literal.into()),
            // A key that is built from fields is a record, whose fields meet those of the entity's key.
            Expr::Path(path @ Path { root: Root::Key(entity, key), .. }) if path.built_key().is_some() => {
                let place = self.places.key(*entity);
                self.copy_key(place, key, roots);
                found.places.push(place);
            }
            // Any other path from `Root::Key` reads no row. It only wraps a key, such as the 1 of `Room[1]`.
            Expr::Path(Path { root: Root::Key(_, inner), .. }) | Expr::Convert(_, inner) => {
                self.operand(inner, roots, found);
            }
            Expr::Path(path) => found.places.extend(self.path(path, roots)),
            Expr::Arithmetic(operator, left, right) => {
                // A minimum is one of its operands, and their order decides which. Other results are new numbers.
                let selects = matches!(operator, Arithmetic::Min | Arithmetic::Max);
                found.usage = found.usage.max(if selects { ValueUse::Ordered } else { ValueUse::Exact });
                self.operand(left, roots, found);
                self.operand(right, roots, found);
            }
            Expr::Count(rows) | Expr::Sum(_, rows) => {
                // The result is a new number, and renaming values does not rename it.
                found.usage = ValueUse::Exact;
                self.condition(&rows.condition, &roots.bind(rows.entity));
                if let Expr::Sum(path, _) = operand {
                    found.places.extend(self.path(path, &roots.bind(rows.entity)));
                }
            }
            condition => self.condition(condition, roots),
        }
    }

    /// Puts each field of a built key into the class of that field in the keys of its entity.
    fn copy_key(&mut self, place: PlaceId, key: &Expr, roots: &PathRoots) {
        let Expr::Record(_, fields) = key else { return self.relate(Some(place), &[key], ValueUse::Equated, roots) };

        for (index, field) in fields.iter().enumerate() {
            let place = self.places.record_field(place, index);
            self.tests_presence[place] |= self.places.all[place].optional;
            if let Some(field) = field {
                self.copy_key(place, field, roots);
            }
        }
    }

    /// Records the lookups on the way of a path, and returns the place at its end.
    fn path(&mut self, path: &Path, roots: &PathRoots) -> Option<PlaceId> {
        self.root(&path.root, roots);
        self.places.of_path(path, roots)
    }

    /// Records the lookup by which a root finds its row, if there is one, as in `Seat[self.seat].price`.
    fn root(&mut self, root: &Root, roots: &PathRoots) {
        if let Root::Other(lookup) = root {
            self.lookup(lookup, roots);
        }
    }

    /// Records that a lookup such as `Seat[self.seat]` compares its key with those of the entity.
    fn lookup(&mut self, lookup: &Lookup, roots: &PathRoots) {
        let key = self.places.key(lookup.entity);
        self.relate(Some(key), &[&Expr::Path(lookup.key.clone())], ValueUse::Equated, roots);
    }
}
