//! The methods of `Option`, and those that make one of a `bool`. Each stands for a `match`.

use super::MethodCall;
use crate::ast::{CompoundForm, Constructor, Operand, Selector, nth_field};
use crate::parse::Parsed;
use crate::parse::control::{closure, expression, thunk};
use crate::parse::cursor::Cursor;

pub(super) const NAMES: [&str; 17] = [
    "is_some",
    "is_ok",
    "is_none",
    "is_err",
    "unwrap",
    "expect",
    "unwrap_or",
    "unwrap_or_else",
    "is_some_and",
    "is_none_or",
    "map",
    "map_or",
    "and_then",
    "filter",
    "or",
    "then_some",
    "then",
];

pub(super) fn call(MethodCall { receiver, name }: MethodCall, arguments: &mut Cursor<'_>) -> Parsed<Operand> {
    let at = name.at;
    let none = || Operand::none(at);
    let (variable, option) = arguments.parser().variable("the option", at);
    let content = option.clone().part(at, Selector::Matched(Constructor::Some, nth_field(0, at)));

    // Rust evaluates an argument that is no closure, also where the method does not use it.
    let (argument, given) = arguments.parser().variable("the argument", at);
    let takes_value = matches!(name.as_str(), "then_some" | "unwrap_or" | "or" | "map_or");
    let evaluated = if takes_value { Some(expression(arguments)?) } else { None };
    let with_argument = |body| match evaluated {
        Some(value) => CompoundForm::Let { variable: argument, value, body }.at(at),
        None => body,
    };

    let [if_some, if_none] = match name.as_str() {
        "is_some" | "is_ok" => return Ok(CompoundForm::Has(receiver, Constructor::Some).at(at)),
        "is_none" | "is_err" => return Ok(CompoundForm::Has(receiver, Constructor::None).at(at)),
        "unwrap" => return Ok(receiver.part(at, Selector::Unwrapped)),
        "expect" => return arguments.text("a message").map(|_| receiver.part(at, Selector::Unwrapped)),
        "then_some" | "then" => {
            let value = if name.text == "then" { thunk(arguments)? } else { given };
            return Ok(with_argument(Operand::choice(at, receiver.into_condition(), Operand::some(at, value), none())));
        }
        "unwrap_or" => [content, given],
        "unwrap_or_else" => [content, thunk(arguments)?],
        "is_some_and" => [closure(arguments, &content)?, Operand::truth(at, false)],
        "is_none_or" => [closure(arguments, &content)?, Operand::truth(at, true)],
        "map" => [Operand::some(at, closure(arguments, &content)?), none()],
        "and_then" => [closure(arguments, &content)?, none()],
        "or" => [option.clone(), given],
        "filter" => {
            [Operand::choice(at, closure(arguments, &content)?.into_condition(), option.clone(), none()), none()]
        }
        _ => {
            arguments.punct(",")?;
            [closure(arguments, &content)?, given]
        }
    };
    let body = with_argument(Operand::choice(at, option.has(at, Constructor::Some), if_some, if_none));
    Ok(CompoundForm::Let { variable, value: receiver, body }.at(at))
}
