//! Formats numbers for reports.

/// Formats a number with its noun: `no world`, `1 step`, `5,675 steps`.
pub fn plural(number: impl TryInto<u128>, noun: &str) -> String {
    match wide(number) {
        0 => format!("no {noun}"),
        1 => format!("1 {noun}"),
        number => format!("{} {noun}s", grouped(number)),
    }
}

/// Formats a number with separated thousands: `5,675`.
pub fn grouped(number: impl TryInto<u128>) -> String {
    let digits = wide(number).to_string();
    let mut out = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
    out
}

/// Converts a count to `u128`; counts are never negative.
fn wide(number: impl TryInto<u128>) -> u128 {
    number.try_into().unwrap_or(u128::MAX)
}

#[cfg(test)]
mod tests {
    use crate::numbers::*;

    #[test]
    fn numbers_are_grouped_by_thousands() {
        let numbers = [0u32, 999, 5675, 123_456, 1_234_567].map(grouped);
        assert_eq!(numbers, ["0", "999", "5,675", "123,456", "1,234,567"]);
    }

    #[test]
    fn a_noun_agrees_with_its_number() {
        let steps = [0usize, 1, 2, 5675].map(|number| plural(number, "step"));
        assert_eq!(steps, ["no step", "1 step", "2 steps", "5,675 steps"]);
    }
}
