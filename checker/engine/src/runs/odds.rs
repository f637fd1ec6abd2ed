//! Random choices with stated odds. Each takes one number from the generator.

use crate::support::random::Rng;

pub(super) trait Odds {
    /// Returns one of the choices, which are equally likely.
    fn one_of<T: Copy>(&mut self, choices: &[T]) -> T;

    /// Returns true with a probability of one in `times`.
    fn one_in(&mut self, times: u8) -> bool;

    /// Returns true with a probability of `share` in 16.
    fn sixteenths(&mut self, share: u8) -> bool;

    /// Returns one of the choices, each in proportion to its weight.
    fn weighted<T: Copy>(&mut self, choices: &[(T, u8)]) -> T;
}

impl Odds for Rng {
    fn one_of<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.usize(..choices.len())]
    }

    fn one_in(&mut self, times: u8) -> bool {
        self.u8(..times) == 0
    }

    fn sixteenths(&mut self, share: u8) -> bool {
        self.u8(..16) < share
    }

    fn weighted<T: Copy>(&mut self, choices: &[(T, u8)]) -> T {
        let total: u8 = choices.iter().map(|(_, weight)| weight).sum();
        let mut rest = self.u8(..total);
        for &(choice, weight) in choices {
            if rest < weight {
                return choice;
            }
            rest -= weight;
        }
        unreachable!("the number is less than the sum of the weights")
    }
}
