//! Compares the solver with an enumeration of all rows, on random conditions over three small integers.

use super::*;
use fastrand::Rng;

fn place(index: usize) -> ColumnPath {
    ColumnPath { column: index.to_string(), path: Vec::new(), ty: StoredType::Int }
}

fn operand(rng: &mut Rng, depth: u8) -> Operand {
    use Arithmetic::{Div, Rem};
    match (rng.u8(..3 + depth), Arithmetic::ALL[rng.usize(..Arithmetic::ALL.len())]) {
        (0, _) => Operand::int(rng.i64(-3..=3).into()),
        (1 | 2, _) => Operand::ColumnPath(place(rng.usize(..3))),
        (_, it @ (Div | Rem)) => {
            Operand::Computed(it, operand(rng, depth - 1).into(), Operand::int(rng.i64(1..4).into()).into())
        }
        (_, it) => Operand::Computed(it, operand(rng, depth - 1).into(), operand(rng, depth - 1).into()),
    }
}

fn condition(rng: &mut Rng, depth: u8) -> Condition {
    use Comparison::{Eq, Ge, Gt, Le, Lt, Ne};
    match rng.u8(..=depth) {
        0 => Condition::Compare([Eq, Ne, Lt, Le, Gt, Ge][rng.usize(..6)], operand(rng, 2), operand(rng, 1)),
        1 => Condition::any([condition(rng, depth - 1), condition(rng, depth - 1)]),
        _ => Condition::Not(condition(rng, depth - 1).into()),
    }
}

fn number(operand: &Operand, row: [i64; 3]) -> i64 {
    match operand {
        Operand::ColumnPath(place) => row[place.column.parse::<usize>().unwrap()],
        Operand::Constant(_, value) => value.as_i64().unwrap(),
        Operand::Length(_) => unreachable!("the columns are numbers"),
        Operand::Computed(operation, a, b) => {
            let (a, b) = (number(a, row), number(b, row));
            match operation {
                Arithmetic::Add => a + b,
                Arithmetic::Sub => a - b,
                Arithmetic::Mul => a * b,
                Arithmetic::Div => a.div_euclid(b),
                Arithmetic::Rem => a.rem_euclid(b),
                Arithmetic::Bits(..) => unreachable!("no condition in SQL has it"),
                Arithmetic::Min => a.min(b),
                Arithmetic::Max => a.max(b),
            }
        }
    }
}

fn is_true(condition: &Condition, row: [i64; 3]) -> bool {
    match condition {
        Condition::All(parts) => parts.iter().all(|part| is_true(part, row)),
        Condition::Any(parts) => parts.iter().any(|part| is_true(part, row)),
        Condition::Not(inner) => !is_true(inner, row),
        Condition::Compare(comparison, a, b) => comparison.holds(number(a, row).cmp(&number(b, row))),
        _ => unreachable!("no such condition is drawn"),
    }
}

#[test]
fn the_solver_agrees_with_enumeration() {
    let (mut impossible, mut examples) = (0, 0);
    for seed in 0..3000 {
        let mut rng = Rng::with_seed(seed);
        let ranges = (0..3).map(|index| Condition::between(&place(index), -2, 2));
        let conditions: Vec<_> = (0..4).map(|_| condition(&mut rng, 2)).chain(ranges).collect();
        let satisfies = |row| conditions.iter().all(|it| is_true(it, row));
        match solve(&conditions) {
            Answer::Impossible => {
                assert!(!(0..125).any(|n| satisfies([n % 5 - 2, n / 5 % 5 - 2, n / 25 - 2])), "seed {seed}");
                impossible += 1;
            }
            Answer::Example(model) => {
                assert!(satisfies([0, 1, 2].map(|index| model.values[&place(index)].as_i64().unwrap())), "seed {seed}");
                examples += 1;
            }
            Answer::Unknown => {}
        }
    }
    assert!(impossible > 800 && examples > 800 && impossible + examples > 2600, "{impossible} and {examples}");
}
