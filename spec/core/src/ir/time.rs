//! Instants and timers. Declarations compute in whole milliseconds, so instants and durations are integers here.

use super::{
    Arithmetic, Command, Expr, Name, Outcome, OutcomeId, RelatedChange, Rule, SpanId, System, Target, Type, ValueExpr,
    View,
};
use crate::ir::rule_conditions;

/// The latest [start of the clock](System::clock_start) in a check: `2028-01-01T00:00:00Z`, the start of a leap year.
pub const CLOCK_START: i64 = 1_830_297_600_000;

/// 4000-01-01T00:00:00Z. Verdicts are about clocks up to here: at the very end of the range every deadline is cut short.
pub const CLOCK_END: i64 = 741_442 * 24 * 60 * 60 * 1000;

/// An instant. Except for [`Time::Instant`] it is a number: the milliseconds since the Unix epoch.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Time {
    /// `now`: the instant of the step, or the one at which a rule or a view is evaluated.
    Now,
    /// The `Timestamp` of a path or a constant, rounded up.
    Millis(Box<Expr>),
    /// `months(instant, count)`: so many calendar months later in UTC, and at most on the last day of that month.
    Months(Box<Expr>, Box<Expr>),
    /// `next(anchor, period)`: the first of `anchor`, `anchor + period`, ... that is later than `now`.
    Next(Box<Expr>, Box<Expr>),
    /// The `Timestamp` that is nearest to a number. It occurs only as a whole [`ValueExpr::Number`].
    Instant(Box<Expr>),
}

impl Time {
    /// The operands, in the order of the source.
    pub fn operands(&self) -> impl Iterator<Item = &Expr> {
        let operands: [Option<&Expr>; 2] = match self {
            Self::Now => [None, None],
            Self::Millis(only) | Self::Instant(only) => [Some(only), None],
            Self::Months(first, second) | Self::Next(first, second) => [Some(first), Some(second)],
        };
        operands.into_iter().flatten()
    }

    /// Returns a copy in which `map` has replaced each operand.
    #[must_use]
    pub fn map_operands(&self, mut map: impl FnMut(&Expr) -> Expr) -> Self {
        let mut map = |operand: &Expr| Box::new(map(operand));
        match self {
            Self::Now => Self::Now,
            Self::Millis(only) => Self::Millis(map(only)),
            Self::Instant(only) => Self::Instant(map(only)),
            Self::Months(instant, count) => Self::Months(map(instant), map(count)),
            Self::Next(anchor, period) => Self::Next(map(anchor), map(period)),
        }
    }
}

/// `due instant when condition`: the timer of a command. Both parts read only the addressed row.
#[derive(Clone, Debug)]
pub struct Due {
    /// The instant from which the command is due. It is evaluated only where the condition holds.
    pub instant: Expr,
    /// The rows that have this timer.
    pub condition: Expr,
    /// The location of the word `due`.
    pub at: SpanId,
}

impl Due {
    /// The outcome that the analysis puts before the declared ones:
    /// `not_due when absent || !condition || now < instant => keep`. So the command changes nothing early, whoever
    /// sends it.
    pub const NOT_DUE: OutcomeId = OutcomeId(0);
}

impl Expr {
    /// Returns true for a number that is an instant.
    #[must_use]
    pub fn is_instant(&self) -> bool {
        match self {
            Self::Time(_) => true,
            Self::Arithmetic(operation, left, right) => match operation {
                Arithmetic::Bits(..) => false,
                Arithmetic::Sub => left.is_instant() && !right.is_instant(),
                Arithmetic::Add
                | Arithmetic::Mul
                | Arithmetic::Div
                | Arithmetic::Rem
                | Arithmetic::Min
                | Arithmetic::Max => left.is_instant() || right.is_instant(),
            },
            _ => false,
        }
    }

    /// Returns true if the expression computes with instants or reads the clock.
    #[must_use]
    pub fn uses_time(&self) -> bool {
        self.contains(|part| matches!(part, Self::Time(_)))
    }
}

/// Lists the paths and constants of type `Timestamp` among the operands of a `max`, also of a nested one.
///
/// A stored `max` is at least each of them. Rounding up ensures that, except in the last millisecond of the range.
#[must_use]
pub fn timestamps_of_max(number: &Expr) -> Vec<&Expr> {
    match number {
        Expr::Time(Time::Instant(inner)) => timestamps_of_max(inner),
        Expr::Arithmetic(Arithmetic::Max, left, right) => [&**left, &**right]
            .into_iter()
            .flat_map(|operand| match operand {
                Expr::Time(Time::Millis(plain)) => vec![&**plain],
                computed => timestamps_of_max(computed),
            })
            .collect(),
        _ => Vec::new(),
    }
}

impl ValueExpr {
    /// Returns true if a number in the value passes the test.
    pub fn has_number(&self, test: fn(&Expr) -> bool) -> bool {
        match self {
            Self::Number(number) => test(number),
            Self::Path(path) => path.root.computed_key().is_some_and(test),
            _ => self.parts().into_iter().any(|part| part.has_number(test)),
        }
    }
}

impl Outcome {
    /// Returns true if a value that the outcome writes or sends depends on `now`.
    #[must_use]
    pub fn values_read_clock(&self) -> bool {
        self.sources().any(|value| value.has_number(Expr::reads_clock))
    }

    fn has_expr(&self, test: fn(&Expr) -> bool) -> bool {
        let selects = |also: &RelatedChange| match &also.target {
            Target::One(lookup) => lookup.key.root.computed_key().is_some_and(test),
            Target::Each { condition, .. } => test(condition),
        };
        self.guard.as_ref().is_some_and(test)
            || self.also.iter().any(selects)
            || self.sources().any(|value| value.has_number(test))
    }
}

impl Command {
    /// Returns true if an answer with this outcome is the step of a timer that is due, or the delivery of a message.
    #[must_use]
    pub fn fires(&self, outcome: OutcomeId) -> bool {
        ((self.due.is_some() && outcome != Due::NOT_DUE) || self.inbox.is_some()) && !self.lacks_message(outcome)
    }

    /// Returns true if the command computes with instants or reads the clock.
    #[must_use]
    pub fn uses_time(&self) -> bool {
        self.outcomes.iter().any(|outcome| outcome.has_expr(Expr::uses_time))
    }

    /// Returns true if the result of the command depends on `now`.
    #[must_use]
    pub fn reads_clock(&self) -> bool {
        self.outcomes.iter().any(|outcome| outcome.has_expr(Expr::reads_clock))
    }
}

impl View {
    /// Returns true if the rows of the view depend on `now`.
    #[must_use]
    pub fn reads_clock(&self) -> bool {
        self.filter.as_ref().is_some_and(Expr::reads_clock)
    }
}

impl Rule {
    /// Returns true if the rule computes with instants or reads the clock.
    #[must_use]
    pub fn uses_time(&self) -> bool {
        rule_conditions(self).into_iter().any(Expr::uses_time)
    }
}

impl System {
    /// Returns true for `Duration` and its newtypes. Their values are integers of milliseconds.
    #[must_use]
    pub fn is_duration(&self, ty: &Type) -> bool {
        match ty {
            Type::Named(id) => self.type_def(*id).is_duration(),
            Type::Ref(entity) => self.is_duration(self.identity(*entity)),
            _ => false,
        }
    }

    /// The first command, view or rule that computes with instants or reads the clock.
    #[must_use]
    pub fn item_with_time(&self) -> Option<&Name> {
        let commands = self.commands.iter().filter(|command| command.uses_time()).map(|command| &command.name);
        let views = self.views.iter().filter(|view| view.filter.as_ref().is_some_and(Expr::uses_time));
        let rules = self.rules.iter().filter(|rule| rule.uses_time()).map(|rule| &rule.name);
        commands.chain(views.map(|view| &view.name)).chain(rules).next()
    }

    /// Returns true if a command, a view or a rule computes with instants or reads the clock.
    #[must_use]
    pub fn uses_time(&self) -> bool {
        self.item_with_time().is_some()
    }

    /// Returns true if a command has a `due`, or a bound limits the delay of a message.
    #[must_use]
    pub fn has_timers(&self) -> bool {
        self.commands.iter().any(|command| command.due.is_some())
            || self.bounds.iter().any(|bound| bound.delay.iter().any(Option::is_some))
    }

    /// Returns true if a command or a view depends on `now`, so that a store needs a clock.
    #[must_use]
    pub fn reads_clock(&self) -> bool {
        self.commands.iter().any(Command::reads_clock) || self.views.iter().any(View::reads_clock)
    }
}
