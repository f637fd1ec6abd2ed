//! The commands of a bound: all combinations of input values.

use super::{Input, Value};
use crate::ir::{Bound, CommandId, Literal, System};

/// The size of a command's input domain, factor by factor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommandFactors {
    /// The command.
    pub command: CommandId,
    /// One factor for each input, in declared order.
    pub factors: Vec<Factor>,
}

impl CommandFactors {
    /// The number of inputs: the product of the factors, limited to the largest `u128`.
    #[must_use]
    pub fn count(&self) -> u128 {
        self.factors.iter().fold(1, |product: u128, factor| product.saturating_mul(factor.values as u128))
    }
}

/// An input and the number of its values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Factor {
    /// The input's declared name.
    pub input: String,
    /// The number of values, including absence if the bound has it.
    pub values: usize,
}

/// All commands of a bound with all inputs: commands in declared order, the last input changing fastest.
pub fn commands<'a>(system: &'a System, bound: &'a Bound) -> impl Iterator<Item = (CommandId, Input)> + 'a {
    (0..system.commands.len())
        .map(CommandId)
        .flat_map(move |command| inputs(bound, command).map(move |input| (command, input)))
}

/// All inputs of a command, the last field changing fastest.
pub fn inputs(bound: &Bound, command: CommandId) -> impl Iterator<Item = Input> + use<> {
    let domains = domains(command, bound);
    let count = domains.iter().fold(1, |product: u128, domain| product.saturating_mul(domain.len() as u128));
    (0..count).map(move |index| combination(&domains, index))
}

/// The number of commands of a bound. It is computed, not counted.
#[must_use]
pub fn command_count(system: &System, bound: &Bound) -> u128 {
    factors(system, bound).iter().fold(0, |sum: u128, command| sum.saturating_add(command.count()))
}

/// The sizes of all input domains of a bound.
#[must_use]
pub fn factors(system: &System, bound: &Bound) -> Vec<CommandFactors> {
    let commands = system.commands.iter().enumerate();
    commands
        .map(|(index, command)| CommandFactors {
            command: CommandId(index),
            factors: (0..command.inputs.len())
                .map(|input| Factor {
                    input: command.inputs[input].name.text.clone(),
                    values: bound.inputs[index][input].len(),
                })
                .collect(),
        })
        .collect()
}

/// The values of each input.
fn domains(id: CommandId, bound: &Bound) -> Vec<Vec<Option<Value>>> {
    let values = |domain: &Vec<Option<Literal>>| domain.iter().map(|value| value.as_ref().map(Value::from)).collect();
    bound.inputs[id.0].iter().map(values).collect()
}

/// The combination with this index. The index is a number in a mixed-radix system with one digit for each domain.
fn combination(domains: &[Vec<Option<Value>>], index: u128) -> Input {
    let mut rest = index;
    let mut values = Vec::with_capacity(domains.len());
    for domain in domains.iter().rev() {
        let size = domain.len() as u128;
        let digit = usize::try_from(rest % size).expect("a digit is below the size of its domain");
        values.push(domain[digit].clone());
        rest /= size;
    }
    values.reverse();
    Input(values)
}
