//! Cutoffs: numbers of rows that are enough to decide a rule for any number.
//!
//! Take a run that breaks a rule, choose some keys, and drop every command to another key. The rest is a run that
//! breaks the rule too, if each guard and the rule keep their values without the other rows. The *support* of a
//! condition is the rows that have to stay for that.
//!
//! For example, a run breaks `never two: some a in Lock: some b in Lock: a.id != b.id && a in Held && b in Held`. The
//! two witnesses are the support of that condition. If no command reads another row and runs start without rows, the
//! commands to these two locks break the rule by themselves. So its cutoff is two locks.
//!
//! A support that is too large only makes the search larger. One that is too small is unsound.

#![deny(clippy::wildcard_enum_match_arm)]

use selvedge_spec::internal::places::ValuePlaces;
use selvedge_spec::internal::{Aggregate, PathRoots};
use selvedge_spec::ir::{
    Command, CommandId, Comparison, Effect, EntityId, Expr, FieldId, Literal, Lookup, Outcome, Path, Root, Rows, Rule,
    RuleBody, RuleKind, Slot, Step, ValueExpr,
};

/// The maximum number of rows of one entity that a rule may ask for.
const MAX_ROWS: usize = 8;

const ALTERNATION: &str = "asks for another row for each row";
const AGGREGATE: &str = "depends on a sum or a count that any number of rows can change";

/// The rows that have to stay, so that a condition keeps its value whichever other rows are dropped.
#[derive(Clone)]
struct RowSupport {
    /// A number for each entity.
    rows: Vec<usize>,
    /// Further rows, by their keys.
    lookups: Vec<Lookup>,
}

/// A support, or the reason why no number of rows is one.
type Supported = Result<RowSupport, &'static str>;

impl RowSupport {
    /// Combines the supports of two conditions that both have to keep their values.
    fn and(self, other: &Self) -> Self {
        self.with(other, true)
    }

    /// Combines the supports of two conditions of which one has to keep its value.
    fn or(self, other: &Self) -> Self {
        self.with(other, false)
    }

    /// Combines the supports of two conditions, of which `both` or only one has to keep its value.
    fn with(mut self, other: &Self, both: bool) -> Self {
        for (entity, rows) in self.rows.iter_mut().enumerate() {
            *rows = if both { rows.saturating_add(other.rows[entity]) } else { other.rows[entity].max(*rows) };
        }
        for lookup in &other.lookups {
            if !self.lookups.contains(lookup) {
                self.lookups.push(lookup.clone());
            }
        }
        self
    }

    /// Turns each lookup into one more row of its entity. A key such as `self.seat` means another row outside its step or
    /// its quantifier, so equal lookups must not be merged there.
    fn counted(mut self) -> Self {
        while let Some(Lookup { entity, .. }) = self.lookups.pop() {
            self.rows[entity.0] = self.rows[entity.0].saturating_add(1);
        }
        self
    }

    /// Returns the support of `count` rows, each of which has this support.
    fn for_some(self, entity: EntityId, count: usize) -> Self {
        let mut all = self.counted();
        all.rows[entity.0] = all.rows[entity.0].saturating_add(1);
        all.rows.iter_mut().for_each(|rows| *rows = rows.saturating_mul(count));
        all
    }

    /// Returns the support of a condition that has this support for every row. There can be any number of rows, so
    /// only an empty support has a limit.
    fn for_all(self) -> Supported {
        if self.lookups.is_empty() && self.rows.iter().all(|rows| *rows == 0) { Ok(self) } else { Err(ALTERNATION) }
    }
}

/// The cutoffs of a system whose runs stay runs if rows are dropped.
pub(super) struct RowCutoffs<'a> {
    places: &'a ValuePlaces<'a>,
    /// For each entity, the rows on which changes of its rows depend. Their keys never change.
    references: Vec<Vec<Lookup>>,
    /// For each entity, the maximum number of rows in a first world. They always stay.
    first: &'a [usize],
}

impl<'a> RowCutoffs<'a> {
    /// Analyses the commands, or explains why the system has no cutoffs.
    pub(super) fn new(places: &'a ValuePlaces<'a>, first: &'a [usize]) -> Result<Self, String> {
        let mut cutoffs = Self { places, references: vec![Vec::new(); first.len()], first };
        for (id, command) in places.system.commands.iter().enumerate() {
            for (index, outcome) in command.outcomes.iter().enumerate() {
                // A step that changes nothing can be dropped from a run, so its guard needs no support.
                if !outcome.changes_rows() {
                    continue;
                }
                let fail = |reason| blame(command, outcome, reason);
                // Dropping the command to another key would also drop what its `also` does to a row that stays.
                if !outcome.also.is_empty() {
                    return Err(fail("changes several rows"));
                }
                let mut support = cutoffs.outcome(CommandId(id), index)?;
                while let Some(lookup) = support.lookups.pop() {
                    let reference = cutoffs.reference(command.entity, outcome, &lookup);
                    let reference = reference.ok_or_else(|| fail("can depend on another row each time"))?;
                    if !cutoffs.references[command.entity.0].contains(&reference) {
                        cutoffs.references[command.entity.0].push(reference);
                    }
                }
                // A run has any number of steps, so rows that each step chooses anew have no limit.
                support.for_all().map_err(|_| fail("needs other rows to exist"))?;
            }
        }
        Ok(cutoffs)
    }

    /// Returns the rows that are enough for the built-in rules about an entity.
    pub(super) fn of_entity(&self, entity: EntityId) -> Result<Vec<usize>, String> {
        for view in &self.places.system.views {
            if view.filter.as_ref().is_some_and(Expr::relates_rows) {
                return Err(format!("the view `{}` reads other rows", view.name));
            }
        }
        self.with_references(self.step(entity, None)?)
    }

    /// Returns the rows that are enough to break a safety rule, or to satisfy a `reach` or `hazard`.
    pub(super) fn of_rule(&self, rule: &Rule) -> Result<Vec<usize>, String> {
        let (condition, roots, step) = match &rule.body {
            RuleBody::World(body) => (body, PathRoots::new(None, None), self.no_rows()),
            RuleBody::Step(body) => (
                &body.condition,
                PathRoots::new(Some(body.entity), body.command),
                self.step(body.entity, body.command)?,
            ),
            RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {
                return Err("the rule is about neither worlds nor steps".to_owned());
            }
        };
        let sought_value = rule.kind != RuleKind::Always;
        let support = self.condition(condition, sought_value, &roots).map_err(|reason| format!("the rule {reason}"))?;
        self.with_references(support.and(&step))
    }

    /// Adds the first rows, and all rows to which references lead.
    fn with_references(&self, support: RowSupport) -> Result<Vec<usize>, String> {
        // The rows of each entity whose references have not been followed yet.
        let mut pending = support.counted().rows;
        for (entity, rows) in pending.iter_mut().enumerate() {
            *rows = rows.saturating_add(self.first[entity]);
        }

        let mut total = self.no_rows().rows;
        while let Some(entity) = pending.iter().position(|rows| *rows > 0) {
            let rows = std::mem::take(&mut pending[entity]);
            total[entity] = total[entity].saturating_add(rows);
            // References in a circle end here too.
            if total[entity] > self.first[entity] + MAX_ROWS {
                let name = &self.places.system.entities[entity].name;
                return Err(format!("a counterexample may need more than {MAX_ROWS} rows of `{name}`"));
            }
            for Lookup { entity: target, .. } in &self.references[entity] {
                pending[target.0] = pending[target.0].saturating_add(rows);
            }
        }
        Ok(total)
    }

    /// Expresses a lookup by a key that is the same in every step of the addressed row; `None` if there is none.
    ///
    /// For example, `Seat[input.seat]` becomes `Seat[self.seat]` if the outcome stores that input, and nothing changes it.
    fn reference(&self, entity: EntityId, outcome: &Outcome, lookup: &Lookup) -> Option<Lookup> {
        let field: FieldId = match (&lookup.key.root, lookup.key.steps.as_slice()) {
            (Root::Key(_, key), _) if matches!(**key, Expr::Literal(_)) => return Some(lookup.clone()),
            (Root::Row, [Step::Slot(Slot::Field(field))]) => *field,
            (Root::Input, _) => outcome.sets.iter().find(|set| set.value == ValueExpr::Path(lookup.key.clone()))?.field,
            _ => return None,
        };
        // The field names one row for the whole run only if nothing writes it later. After a deletion, a new row with
        // the same key could name another.
        for change in self.places.system.changes() {
            let replaces = match change.effect {
                Effect::Create | Effect::CreateIn(_) => false,
                Effect::Delete => true,
                Effect::Move(_) | Effect::Update | Effect::Keep | Effect::Reject { .. } => {
                    change.sets.iter().any(|set| set.field == field)
                }
            };
            if change.entity == entity && replaces {
                return None;
            }
        }
        let key = Path { root: Root::Row, steps: vec![Step::Slot(Slot::Field(field))] };
        Some(Lookup { entity: lookup.entity, key })
    }

    /// Returns the support of any one step on a row, including that row.
    fn step(&self, entity: EntityId, only: Option<CommandId>) -> Result<RowSupport, String> {
        let mut of_any_outcome = self.no_rows();
        for (id, command) in self.places.system.commands_on(entity) {
            for (index, outcome) in command.outcomes.iter().enumerate() {
                if only.is_none_or(|only| only == id) {
                    let mut support = self.outcome(id, index)?;
                    // `with_references` adds these rows anyway.
                    let is_kept = |reference| self.references[entity.0].contains(&reference);
                    support.lookups.retain(|lookup| !self.reference(entity, outcome, lookup).is_some_and(is_kept));
                    of_any_outcome = of_any_outcome.or(&support.counted());
                }
            }
        }
        Ok(of_any_outcome.for_some(entity, 1))
    }

    /// Returns the support of an outcome: of its guard, of the negated guards above it, and of its values.
    fn outcome(&self, id: CommandId, index: usize) -> Result<RowSupport, String> {
        let command = self.places.system.command(id);
        let roots = PathRoots::new(Some(command.entity), Some(id));
        let outcome = &command.outcomes[index];
        let fail = |reason| blame(command, outcome, reason);

        let mut support = self.no_rows();
        for (above, Outcome { guard, .. }) in command.outcomes[..=index].iter().enumerate() {
            if let Some(guard) = guard {
                let must_hold = above == index;
                support = support.and(&self.condition(guard, must_hold, &roots).map_err(fail)?);
            }
        }
        for source in outcome.own_sources() {
            support = support.and(&self.source(source).map_err(fail)?);
        }
        Ok(support)
    }

    fn no_rows(&self) -> RowSupport {
        RowSupport { rows: vec![0; self.first.len()], lookups: Vec::new() }
    }

    /// Returns the support of a condition that has this value.
    #[expect(clippy::wildcard_enum_match_arm, reason = "`operand` matches all others in full")]
    fn condition(&self, condition: &Expr, value: bool, roots: &PathRoots) -> Supported {
        match condition {
            Expr::Gone => Ok(self.no_rows()),
            Expr::Not(inner) => self.condition(inner, !value, roots),
            Expr::All(parts) | Expr::Any(parts) => {
                // A true conjunction and a false disjunction depend on all their parts. Otherwise one part decides.
                let both = matches!(condition, Expr::All(_)) == value;
                let mut support = self.no_rows();
                for part in parts {
                    support = support.with(&self.condition(part, value, roots)?, both);
                }
                Ok(support)
            }
            Expr::Implies(premise, conclusion) => {
                let premise = self.condition(premise, !value, roots)?;
                let conclusion = self.condition(conclusion, value, roots)?;
                Ok(if value { premise.or(&conclusion) } else { premise.and(&conclusion) })
            }
            Expr::Quantified { all, entity, body } => {
                let body = self.condition(body, value, &roots.bind(*entity))?;
                // A claim about all rows stays true for fewer rows. A claim about some row needs its witness.
                if *all == value { body.for_all() } else { Ok(body.for_some(*entity, 1)) }
            }
            Expr::Unique(path, rows) => {
                // Values stay unique if no further row becomes selected. A duplicate needs its two rows.
                let each = self.selection(rows, !value, roots)?.and(&self.root(&path.root, true)?);
                if value { each.for_all() } else { Ok(each.for_some(rows.entity, 2)) }
            }
            // A dropped row is absent, and in no state. Only the opposite needs the row.
            Expr::In(root, _) => self.root(root, value),
            Expr::Exists(root, exists) => self.root(root, *exists == value),
            Expr::Is(path, _) => self.root(&path.root, true),
            Expr::Compare(comparison, left, right) => {
                let comparison = if value { *comparison } else { comparison.negated() };
                if Aggregate::is_number(right) {
                    self.comparison(comparison.mirrored(), right, left, roots)
                } else {
                    self.comparison(comparison, left, right, roots)
                }
            }
            operand => self.operand(operand),
        }
    }

    /// Returns the support of one row being selected by an aggregate, or of its being left out.
    fn selection(&self, rows: &Rows, value: bool, roots: &PathRoots) -> Supported {
        self.condition(&rows.condition, value, &roots.bind(rows.entity))
    }

    /// Returns the support of a comparison that holds. Without some rows a count can only fall, and so can a sum of
    /// terms that are never negative.
    fn comparison(&self, comparison: Comparison, left: &Expr, right: &Expr, roots: &PathRoots) -> Supported {
        use Comparison::{Eq, Ge, Gt, Le, Lt, Ne};
        let support = match (left, comparison, right) {
            (Expr::Count(rows), Lt | Le, _) => self.selection(rows, false, roots)?.for_all()?,
            (Expr::Sum(path, rows), Lt | Le, _) if self.is_never_negative(path, rows, roots) => {
                self.selection(rows, false, roots)?.for_all()?
            }
            (Expr::Count(rows), Eq | Ne | Gt | Ge, Expr::Literal(Literal::Int(limit))) => {
                // The count must not grow either, so rows that are not counted have to stay uncounted.
                if matches!(comparison, Eq | Ne) {
                    self.selection(rows, false, roots)?.for_all()?;
                }
                // `count >= 2` needs two of the counted rows. `count > 2` needs three, and so may `count != 2`.
                let count = limit.saturating_add(matches!(comparison, Gt | Ne).into()).max(0);
                self.selection(rows, true, roots)?.for_some(rows.entity, count.try_into().unwrap_or(usize::MAX))
            }
            _ => self.operand(left)?,
        };
        Ok(support.and(&self.operand(right)?))
    }

    /// Returns true if the type of a summand has no negative value, and the summand looks up no further row.
    fn is_never_negative(&self, summand: &Path, rows: &Rows, roots: &PathRoots) -> bool {
        let place = self.places.of_path(summand, &roots.bind(rows.entity));
        !summand.root.is_other() && place.is_some_and(|place| self.places.all[place].range.0 >= 0)
    }

    fn operand(&self, operand: &Expr) -> Supported {
        match operand {
            Expr::Literal(_) => Ok(self.no_rows()),
            Expr::Path(path) => self.root(&path.root, true),
            Expr::Convert(_, inner) => self.operand(inner),
            Expr::Arithmetic(_, left, right) => Ok(self.operand(left)?.and(&self.operand(right)?)),
            Expr::Record(_, fields) => {
                let mut fields = fields.iter().flatten();
                fields.try_fold(self.no_rows(), |support, field| Ok(support.and(&self.operand(field)?)))
            }
            Expr::Compare(..)
            | Expr::Is(..)
            | Expr::In(..)
            | Expr::Exists(..)
            | Expr::Gone
            | Expr::Not(_)
            | Expr::All(_)
            | Expr::Any(_)
            | Expr::Implies(..)
            | Expr::Quantified { .. }
            | Expr::Count(_)
            | Expr::Sum(..)
            | Expr::Unique(..)
            | Expr::Elements(_)
            | Expr::Time(_) => Err(AGGREGATE),
        }
    }

    fn source(&self, source: &ValueExpr) -> Supported {
        match source {
            ValueExpr::Literal(_) | ValueExpr::Absent => Ok(self.no_rows()),
            ValueExpr::Path(path) => self.root(&path.root, true),
            ValueExpr::Number(condition) if condition.is_condition() && !condition.relates_rows() => Ok(self.no_rows()),
            ValueExpr::Number(condition) if condition.is_condition() => Err("stores a condition on other rows"),
            ValueExpr::Number(number) => self.operand(number),
            ValueExpr::Record(..) | ValueExpr::List(..) => {
                let mut parts = source.parts().into_iter();
                parts.try_fold(self.no_rows(), |support, part| Ok(support.and(&self.source(part)?)))
            }
        }
    }

    /// Returns the support of a row's key, with the row itself if it `must_exist`.
    fn root(&self, root: &Root, must_exist: bool) -> Supported {
        match root {
            Root::Key(_, key) => self.operand(key),
            Root::Other(lookup) => {
                let mut support = self.root(&lookup.key.root, true)?;
                if must_exist {
                    support.lookups.push((**lookup).clone());
                }
                Ok(support)
            }
            Root::Input | Root::Row | Root::Before | Root::After | Root::Basis | Root::Bound(_) | Root::Element(_) => {
                Ok(self.no_rows())
            }
        }
    }
}

fn blame(command: &Command, outcome: &Outcome, reason: &str) -> String {
    format!("`{}.{}` {reason}", command.name, outcome.name)
}
