//! Finds the support of a condition.
//!
//! The support depends on the value that the condition has to keep. If `some a in Lock: a in Held` is true, it needs
//! its one witness. If it is false, it stays false without any rows. A true
//! `all a in Lock: some b in Lock: a.id != b.id` needs another row for each row, so no number of rows is enough, and
//! the result is an error with the reason.
//!
//! `a.and(&b)` keeps two values at once, so it adds up the numbers of rows. `a.or(&b)` is enough to keep either value,
//! so it takes the greater numbers.

#![deny(clippy::wildcard_enum_match_arm)]

use super::row_support::{RowSupport, Supported};
use selvedge_spec::ir::{
    Aggregate, Command, CommandId, Comparison, Expr, Literal, Outcome, Path, PathRoots, Root, Rows, ValueExpr,
};
use selvedge_spec::places::ValuePlaces;

const AGGREGATE: &str = "depends on a sum or a count that any number of rows can change";

/// The analysis of the conditions and the outcomes of one system.
pub(super) struct SupportAnalysis<'a> {
    pub(super) places: &'a ValuePlaces<'a>,
}

impl SupportAnalysis<'_> {
    /// Returns the support of an outcome: of its guard, of the negated guards above it, and of its values.
    pub(super) fn outcome(&self, id: CommandId, index: usize) -> Result<RowSupport, String> {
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

    pub(super) fn no_rows(&self) -> RowSupport {
        RowSupport::empty(self.places.system.entities.len())
    }

    /// Returns the support of a condition that has this value.
    #[expect(clippy::wildcard_enum_match_arm, reason = "`operand` matches all others in full")]
    pub(super) fn condition(&self, condition: &Expr, value: bool, roots: &PathRoots) -> Supported {
        match condition {
            Expr::Gone => Ok(self.no_rows()),
            Expr::Not(inner) => self.condition(inner, !value, roots),
            Expr::All(parts) | Expr::Any(parts) => {
                // A true conjunction and a false disjunction depend on all their parts. Otherwise one part decides.
                let needs_all_parts = matches!(condition, Expr::All(_)) == value;
                let mut support = self.no_rows();
                for part in parts {
                    let of_part = self.condition(part, value, roots)?;
                    support = if needs_all_parts { support.and(&of_part) } else { support.or(&of_part) };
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
                // A true `all` and a false `some` are claims about every row. They stay true for fewer rows, provided
                // that the body needs no support; otherwise `for_all` fails. The other two cases need one witness.
                let is_about_every_row = *all == value;
                if is_about_every_row { body.for_all() } else { Ok(body.for_some(*entity, 1)) }
            }
            // Values stay unique if no further row becomes selected, and each row keeps its value.
            Expr::Unique(path, rows) if value => {
                self.stays_unselected(rows, roots)?.and(&self.row(&path.root)?).for_all()
            }
            // A duplicate needs its two rows, each of which stays selected and keeps its value.
            Expr::Unique(path, rows) => {
                let one_row = self.stays_selected(rows, roots)?.and(&self.row(&path.root)?);
                Ok(one_row.for_some(rows.entity, 2))
            }
            // A dropped row is absent, and in no state. Only the opposite needs the row.
            Expr::In(root, _) if value => self.row(root),
            Expr::Exists(root, exists) if *exists == value => self.row(root),
            Expr::In(root, _) | Expr::Exists(root, _) => self.key(root),
            Expr::Is(path, _) => self.row(&path.root),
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

    /// Returns the support that keeps one row selected by the condition of a `count`, a `sum` or a `unique`.
    fn stays_selected(&self, rows: &Rows, roots: &PathRoots) -> Supported {
        self.condition(&rows.condition, true, &roots.bind(rows.entity))
    }

    /// Returns the support that keeps one row left out by such a condition.
    fn stays_unselected(&self, rows: &Rows, roots: &PathRoots) -> Supported {
        self.condition(&rows.condition, false, &roots.bind(rows.entity))
    }

    /// Returns an error if dropping some rows can make another row selected, so that a count grows.
    ///
    /// For example, a count of the bookings `b` with `!(Seat[b.seat] in Free)` grows when a free seat is dropped. To
    /// prevent that, each of any number of bookings would have to keep its seat.
    fn ensure_selection_cannot_grow(&self, rows: &Rows, roots: &PathRoots) -> Result<(), &'static str> {
        self.stays_unselected(rows, roots)?.for_all().map(drop)
    }

    /// Returns the support of a comparison that holds.
    ///
    /// If its selection cannot grow, a count only falls when rows are dropped, and so does a sum of terms that are never
    /// negative. Such a number stays below an upper limit without any rows.
    fn comparison(&self, comparison: Comparison, left: &Expr, right: &Expr, roots: &PathRoots) -> Supported {
        use Comparison::{Eq, Ge, Gt, Le, Lt, Ne};
        let support = match (left, comparison, right) {
            (Expr::Count(rows), Lt | Le, _) => {
                self.ensure_selection_cannot_grow(rows, roots)?;
                self.no_rows()
            }
            (Expr::Sum(path, rows), Lt | Le, _) if self.is_never_negative(path, rows, roots) => {
                self.ensure_selection_cannot_grow(rows, roots)?;
                self.no_rows()
            }
            (Expr::Count(rows), Eq | Ne | Gt | Ge, Expr::Literal(Literal::Int(limit))) => {
                // A larger count could make `==` or `!=` false too.
                if matches!(comparison, Eq | Ne) {
                    self.ensure_selection_cannot_grow(rows, roots)?;
                }
                // `count >= 2` needs two of the counted rows. `count > 2` needs three, and so may `count != 2`.
                let needed = if matches!(comparison, Gt | Ne) { limit.saturating_add(1) } else { *limit };
                let needed = usize::try_from(needed.max(0)).unwrap_or(usize::MAX);
                self.stays_selected(rows, roots)?.for_some(rows.entity, needed)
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

    /// Returns the support that keeps the exact value of an operand.
    fn operand(&self, operand: &Expr) -> Supported {
        match operand {
            Expr::Literal(_) => Ok(self.no_rows()),
            Expr::Path(path) => self.row(&path.root),
            Expr::Convert(_, inner) => self.operand(inner),
            Expr::Arithmetic(_, left, right) => Ok(self.operand(left)?.and(&self.operand(right)?)),
            Expr::Record(_, fields) => {
                let mut fields = fields.iter().flatten();
                fields.try_fold(self.no_rows(), |support, field| Ok(support.and(&self.operand(field)?)))
            }
            // The exact value of a count or a sum depends on every selected row. The other kinds are not analysed as
            // operands. Refusing them is sound, and they get the same reason although it does not describe them.
            Expr::Position(_)
            | Expr::Compare(..)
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

    /// Returns the support that keeps a value which an outcome writes.
    fn source(&self, source: &ValueExpr) -> Supported {
        match source {
            ValueExpr::Literal(_) | ValueExpr::Absent => Ok(self.no_rows()),
            ValueExpr::Path(path) => self.row(&path.root),
            // Despite its name, `Number` also holds a condition whose result is stored as a Boolean.
            ValueExpr::Number(condition) if condition.is_condition() && !condition.relates_rows() => Ok(self.no_rows()),
            ValueExpr::Number(condition) if condition.is_condition() => Err("stores a condition on other rows"),
            ValueExpr::Number(number) => self.operand(number),
            ValueExpr::Retained(_) | ValueExpr::Record(..) | ValueExpr::List(..) | ValueExpr::If(_) => {
                let mut parts = source.parts().into_iter();
                parts.try_fold(self.no_rows(), |support, part| Ok(support.and(&self.source(part)?)))
            }
        }
    }

    /// Returns the support that keeps a row: the row itself if it is looked up, and the support of its key.
    fn row(&self, root: &Root) -> Supported {
        let mut support = self.key(root)?;
        if let Root::Other(lookup) = root {
            support.lookups.push((**lookup).clone());
        }
        Ok(support)
    }

    /// Returns the support that keeps the key of a row, although the row itself may be dropped.
    fn key(&self, root: &Root) -> Supported {
        match root {
            Root::Key(_, key) => self.operand(key),
            Root::Other(lookup) => self.row(&lookup.key.root),
            Root::Input | Root::Row | Root::Before | Root::After | Root::Basis | Root::Bound(_) | Root::Element(_) => {
                Ok(self.no_rows())
            }
        }
    }
}

/// Puts the name of an outcome before the reason why it prevents a cutoff.
pub(super) fn blame(command: &Command, outcome: &Outcome, reason: &str) -> String {
    format!("`{}.{}` {reason}", command.name, outcome.name)
}
