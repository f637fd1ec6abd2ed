//! Computes the row after many equal rounds of commands without taking them (loop acceleration).
//!
//! Take `send when self.nonce < 1_048_576 => set { nonce = self.nonce + 1 }`, and a row whose `nonce` is 5. One round adds 1,
//! so the rounds may pass the rows on the line `5 + i`. The row with 1,048,575 takes the same branches as the first, and also
//! gains 1. Then so do all between, and 1,048,571 rounds lead to 1,048,576.
//!
//! That is sound because the two ends decide. A sum of multiples of fields is a linear function of `i`. If two such functions
//! are in the same order at both ends, they are so in between. Then a guard, `min` and `max` take the same branch throughout,
//! and a quotient that is the same at both ends is constant. So the row after a round is a linear function of `i` too, and it
//! is the next on the line everywhere if it is so at both ends.
//!
//! A division is also linear if it leaves the same remainder in the first two rounds: each round then adds a multiple of the
//! divisor. That is so for an outer loop around `when self.count % 500 == 0`.

use crate::simulation::{RunStep, Simulation, is_isolated};
use selvedge_spec::interpret::{self, Input, Row, Scope, Value, World};
use selvedge_spec::ir::{Arithmetic, Command, CommandId, EntityId, Expr, OutcomeId, System, ValueExpr, operands};
use std::cmp::Ordering;

/// Something in a round that has to stay the same along the line.
#[derive(PartialEq)]
enum RoundBranch {
    Outcome(OutcomeId),
    /// The order of the operands of a comparison, of `min` or of `max`; `None` if they are no numbers.
    Order(Option<Ordering>),
    /// A divisor or a factor; `None` if it has no value.
    Constant(Option<i128>),
    /// A division, of which either the quotient or the remainder has to stay the same.
    Division {
        quotient: Option<i128>,
        remainder: Option<i128>,
    },
}

impl RoundBranch {
    /// Returns true if each round up to the `later` one takes the same branch as the first. `self`, `second` and
    /// `later` are this branch in the first round, the second and the later one.
    fn lasts(&self, second: &Self, later: &Self) -> bool {
        match (self, second, later) {
            (
                Self::Division { quotient, remainder },
                Self::Division { remainder: second_remainder, .. },
                Self::Division { quotient: later_quotient, .. },
            ) => quotient == later_quotient || remainder == second_remainder,
            _ => self == later,
        }
    }
}

/// Returns true if each branch of the first round [lasts](RoundBranch::lasts).
fn all_branches_last(first: &[RoundBranch], second: &[RoundBranch], later: &[RoundBranch]) -> bool {
    second.len() == first.len()
        && later.len() == first.len()
        && first.iter().zip(second).zip(later).all(|((first, second), later)| first.lasts(second, later))
}

/// Commands that concern one row, and compute only with its numbers.
struct RowRound<'r> {
    system: &'r System,
    entity: EntityId,
    key: &'r Value,
    commands: Vec<(CommandId, &'r Input)>,
    /// The instant of all rounds, since none waits.
    now: i64,
}

/// The result of one round for one row.
struct TakenRound {
    branches: Vec<RoundBranch>,
    row_after: Row,
}

/// The rows `first + i * stride`.
struct RowLine<'r> {
    first: &'r Row,
    /// The change of each field by one round.
    stride: Vec<i128>,
}

/// Rounds that all take the same branches.
pub(super) struct AlikeRounds<'r, 'a> {
    pub(super) count: u64,
    start: &'r Simulation<'a>,
    entity: EntityId,
    line: RowLine<'r>,
}

impl<'a> AlikeRounds<'_, 'a> {
    /// Returns the simulation after some of the rounds.
    pub(super) fn after(&self, rounds: u64) -> Simulation<'a> {
        assert!(rounds <= self.count, "the row leaves its line");
        let mut end = self.start.clone();
        end.world.put(self.entity, self.line.at(rounds).expect("it lies between two rows that were computed"));
        end
    }
}

/// Repeats some steps as long as they take the same branches, for at most `most` rounds. Returns `None` if they do not
/// move one row along a line.
pub(super) fn accelerate<'r, 'a>(
    system: &System,
    start: &'r Simulation<'a>,
    steps: &[RunStep],
    most: u64,
) -> Option<AlikeRounds<'r, 'a>> {
    let round = RowRound::of(system, steps, start.now)?;
    let first_row = start.world.row(round.entity, round.key)?;
    let first = round.take(first_row.clone())?;
    let line = RowLine::through(first_row, &first.row_after)?;
    // If the second round cannot be taken, it has no branches, and so no later round is alike.
    let second_branches = round.take(first.row_after).map(|second| second.branches).unwrap_or_default();

    let is_alike = |index: u64| {
        let Some(later) = line.at(index).and_then(|row| round.take(row)) else { return false };
        let stays_on_line = || line.at(index + 1).as_ref() == Some(&later.row_after);
        all_branches_last(&first.branches, &second_branches, &later.branches) && stays_on_line()
    };
    let last_allowed = most.checked_sub(1)?;
    let count = if is_alike(last_allowed) { most } else { last_where(is_alike) + 1 };
    Some(AlikeRounds { count, start, entity: round.entity, line })
}

/// Returns the greatest index at which a test holds, by exponential search. The test must hold from 0 up to there.
pub(super) fn last_where(holds: impl Fn(u64) -> bool) -> u64 {
    let mut inside = 0;
    let mut outside = 1;
    while outside < 1 << 62 && holds(outside) {
        inside = outside;
        outside *= 2;
    }

    while outside - inside > 1 {
        let middle = inside.midpoint(outside);
        if holds(middle) { inside = middle } else { outside = middle }
    }
    inside
}

impl<'r> RowRound<'r> {
    /// Returns `None` unless the steps are commands of clients that all concern the same row, and no other.
    fn of(system: &'r System, steps: &'r [RunStep], now: i64) -> Option<Self> {
        let mut commands = Vec::new();
        let mut addressed = None;
        for step in steps {
            let RunStep::Command(id, input) = step else { return None };
            let command = system.command(*id);
            let row = (command.entity, input.0[command.key_input].as_ref()?);
            let first_addressed = *addressed.get_or_insert(row);
            let is_timer = command.due.is_some();
            if row != first_addressed || is_timer || !is_isolated(system, command) {
                return None;
            }
            commands.push((*id, input));
        }

        let (entity, key) = addressed?;
        Some(Self { system, entity, key, commands, now })
    }

    /// Takes the round for a row; `None` if a command does nothing, or computes something that need not be linear.
    fn take(&self, row: Row) -> Option<TakenRound> {
        // Far along the line, a number leaves its type. The arithmetic of the interpreter could then overflow.
        let mut fields = self.system.entity(self.entity).fields.iter().zip(&row.fields);
        if fields.any(|(field, value)| value.as_ref().is_some_and(|it| !interpret::admits(self.system, &field.ty, it)))
        {
            return None;
        }

        let mut world = World::empty(self.system);
        world.put(self.entity, row);

        let mut branches = Vec::new();
        for (id, input) in &self.commands {
            let command = self.system.command(*id);
            let step = interpret::step_at(self.system, &world, *id, input, self.now).ok()?;
            if !command.outcome(step.outcome).changes_rows() {
                return None;
            }
            let row = world.row(self.entity, self.key)?;
            let scope = Scope::guard(self.system, &world, command, input, Some(row)).at(self.now);

            branches.push(RoundBranch::Outcome(step.outcome));
            for expr in evaluated(command, row, step.outcome)? {
                add_branches(&expr, &scope, &mut branches)?;
            }
            interpret::apply(&mut world, &step);
        }
        Some(TakenRound { branches, row_after: world.row(self.entity, self.key)?.clone() })
    }
}

/// Lists the expressions that decide the row after an outcome; `None` if it builds a list or a record. A number that moves
/// along the line could hide in these.
fn evaluated(command: &Command, row: &Row, id: OutcomeId) -> Option<Vec<Expr>> {
    let tried = command.answers.at(Some(row.state)).iter().filter(|tried| **tried <= id);
    let mut expressions: Vec<_> = tried.filter_map(|tried| command.outcome(*tried).guard.clone()).collect();
    for set in &command.outcome(id).sets {
        if set.value.alternatives().iter().any(|value| matches!(value, ValueExpr::List(..) | ValueExpr::Record(..))) {
            return None;
        }
        expressions.extend(operands(&set.value));
    }
    Some(expressions)
}

/// Adds the branches of an expression and of all its parts. Returns `None` if it could change between two rows of
/// the line although these agree.
fn add_branches(expr: &Expr, scope: &Scope<'_>, branches: &mut Vec<RoundBranch>) -> Option<()> {
    let value = |part: &Expr| scope.exact(part).ok();
    match expr {
        Expr::Compare(_, left, right) | Expr::Arithmetic(Arithmetic::Min | Arithmetic::Max, left, right) => {
            branches.push(RoundBranch::Order(value(left).zip(value(right)).map(|(left, right)| left.cmp(&right))));
        }
        Expr::Arithmetic(Arithmetic::Div | Arithmetic::Rem, dividend, divisor) => {
            let operands = value(dividend).zip(value(divisor));
            branches.push(RoundBranch::Constant(value(divisor)));
            branches.push(RoundBranch::Division {
                quotient: operands.and_then(|(it, by)| it.checked_div_euclid(by)),
                remainder: operands.and_then(|(it, by)| it.checked_rem_euclid(by)),
            });
        }
        // A product is linear if one factor is constant.
        Expr::Arithmetic(Arithmetic::Mul, left, right) => {
            let factor = if matches!(**left, Expr::Literal(_)) { left } else { right };
            branches.push(RoundBranch::Constant(value(factor)));
        }
        // These are constant if their operands are, because the clock stands still.
        Expr::Time(_) | Expr::Arithmetic(Arithmetic::Bits(..), ..) => {
            expr.for_each_child(|operand, _| branches.push(RoundBranch::Constant(value(operand))));
        }
        // An empty `All` selects every element, as for a length. No round edits a list, so the result is constant.
        Expr::Elements(elements) if elements.condition == Expr::ALWAYS => {}
        Expr::Arithmetic(Arithmetic::Add | Arithmetic::Sub, ..)
        | Expr::Literal(_)
        | Expr::Path(_)
        | Expr::Is(..)
        | Expr::In(..)
        | Expr::Exists(..)
        | Expr::Not(_)
        | Expr::All(_)
        | Expr::Any(_)
        | Expr::Implies(..)
        | Expr::Convert(..) => {}
        Expr::Elements(_)
        | Expr::Position(_)
        | Expr::Gone
        | Expr::Quantified { .. }
        | Expr::Count(_)
        | Expr::Sum(..)
        | Expr::Unique(..)
        | Expr::Record(..) => return None,
    }

    let mut are_all_added = true;
    expr.for_each_child(|child, _| are_all_added = are_all_added && add_branches(child, scope, branches).is_some());
    if are_all_added { Some(()) } else { None }
}

impl<'r> RowLine<'r> {
    /// Returns `None` unless the rows differ, and only in integers.
    fn through(first: &'r Row, second: &Row) -> Option<Self> {
        let mut stride = Vec::new();
        for fields in first.fields.iter().zip(&second.fields) {
            stride.push(match fields {
                (Some(Value::Int(from)), Some(Value::Int(to))) => to.checked_sub(*from)?,
                (from, to) if from == to => 0,
                _ => return None,
            });
        }
        let moves = first.state == second.state && stride.iter().any(|change| *change != 0);
        if moves { Some(Self { first, stride }) } else { None }
    }

    /// Returns `None` if a number would have more than 64 bits.
    fn at(&self, index: u64) -> Option<Row> {
        let mut row = self.first.clone();
        for (field, change) in row.fields.iter_mut().zip(&self.stride) {
            if let Some(Value::Int(number)) = *field {
                *field = Some(Value::integer(change.checked_mul(index.into())?.checked_add(number)?)?);
            }
        }
        Some(row)
    }
}

#[cfg(test)]
mod tests {
    use super::accelerate;
    use crate::declaration::Declaration;
    use crate::simulation::{MessageLogs, RunStep, Simulation};
    use fastrand::Rng;
    use selvedge_spec::interpret::{Input, Value, World};
    use selvedge_spec::ir::CommandId;
    use selvedge_tests::{first_seed, scaled};

    /// Writes a number over the fields `a` and `b`. Most operations are linear only in pieces.
    fn number(random: &mut Rng, depth: u8) -> String {
        if depth == 0 {
            return ["self.a", "self.b"][random.usize(..2)].to_owned();
        }
        let [left, right] = [depth - 1, random.u8(..depth)].map(|depth| number(random, depth));
        // A round can add a multiple of a small divisor.
        let constant = if random.u8(..3) == 0 { random.u32(1..4) } else { random.u32(1..400) };
        match random.u8(..9) {
            0 => format!("({left} + {right})"),
            1 => format!("({left} - {constant})"),
            2 => format!("({constant} - {left})"),
            3 => format!("({left} * Int({right} - {constant}))"),
            4 => format!("({left} / {constant})"),
            5 => format!("({left} % {constant})"),
            6 => format!("min({left}, {right})"),
            7 => format!("max({left}, {constant})"),
            _ => left,
        }
    }

    fn transition(random: &mut Rng, name: &str) -> String {
        let order = ["<", "!=", "!=", ">="][random.usize(..4)];
        let guard = format!("{} {order} {}", number(random, 2), random.u32(1..900));
        let next = if random.bool() { format!("self.b + {}", random.i8(-2..3)) } else { number(random, 2) };
        let on_time = ["", "", "", "&& now + self.a * 1ms < self.at + 300ms"][random.usize(..4)];
        let stamp = ["", "", "at = now,", "at = now + self.a / 100 * 1s,"][random.usize(..4)];
        let sets = format!("{stamp} a = min(self.a + 1, 2000), b = min(max({next}, 0), 2000)");
        format!("{name}: On when {guard} {on_time} => set {{ {sets} }};")
    }

    #[test]
    fn a_leap_ends_where_its_rounds_do() {
        let mut long_leaps = 0;
        for seed in (first_seed()..).take(scaled(600)) {
            let random = &mut Rng::with_seed(seed);
            let transitions = ["one", "one", "other"].map(|name| transition(random, name)).concat();
            let fields = "a: u16 = 0; b: u16 = 500; at: Timestamp = now;";
            let text = format!("machine Drawn {{ {fields} states initial final On; {transitions} }}");
            let Ok(declaration) = Declaration::parse("drawn.life", &text, false) else { continue };

            let system = &declaration.lowered;
            let logs = MessageLogs::default();
            let step = |command| RunStep::Command(CommandId(command), Input(vec![Some(Value::Int(1))]));
            let round: Vec<_> = (0..random.usize(1..4)).map(|_| step(random.usize(1..3))).collect();
            let mut simulation = Simulation::new(system, &logs, &[], World::empty(system));
            simulation.take(&step(0));
            simulation.take(&RunStep::Wait(random.i64(1..100)));

            for _ in 0..5 {
                let alike = accelerate(system, &simulation, &round, u64::MAX);
                let rounds = alike.as_ref().map(|it| if random.bool() { it.count } else { random.u64(1..=it.count) });
                let end = alike.zip(rounds).map(|(alike, rounds)| alike.after(rounds));
                for step in (0..rounds.unwrap_or(1)).flat_map(|_| &round) {
                    simulation.take(step);
                }
                assert!(end.is_none_or(|end| end.world == simulation.world), "seed {seed}: {text}");
                long_leaps += usize::from(rounds > Some(20));
            }
        }
        assert!(long_leaps >= scaled(200), "only {long_leaps} leaps were long");
    }
}
