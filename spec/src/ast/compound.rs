//! Rust's expressions that the analysis reduces to plain operands: `if`, `match`, calls, and what takes values apart.

use super::{Attributes, ConditionDecl, FieldDecl, Operand, Pattern, TypeRef, ValueDecl};
use crate::ir::{BitOperation, Name, SpanId};
use std::fmt;

/// Such an expression, with the location of its keyword or operator.
#[derive(Clone, Debug)]
pub(crate) struct Compound {
    pub(crate) at: SpanId,
    pub(crate) form: CompoundForm,
}

#[derive(Clone, Debug)]
pub(crate) enum CompoundForm {
    /// `if condition { then } else { otherwise }`. Without `otherwise`, it is the last arm of a `match`, whose condition
    /// is known to hold.
    If { condition: ConditionDecl, then: Operand, otherwise: Option<Operand> },
    /// `let variable = value; body`
    Let { variable: Variable, value: Operand, body: Operand },
    /// A use of a variable.
    Variable(Variable),
    /// `body`, if the patterns cover all values of `subject`.
    Covered { subject: Operand, patterns: Vec<Pattern>, body: Operand },
    /// `hex(byte)`
    Call(Name, Vec<Operand>),
    /// A call of a function of the author's Rust code.
    RustCall(RustCallDecl),
    /// A value whose type is written: `1u8`, an argument, or the result of a function.
    Typed(ValueType, Operand),
    /// `None`, a list, an edit of one, a record without its name, or a condition.
    Value(ValueDecl),
    /// `Some(a)`, `Crc(a)` or `(a, b)`, with its fields. Those without a name are called `0`, `1` and so on.
    Built(Constructor, Vec<(Name, Operand)>),
    /// The condition that a value was made by a constructor.
    Has(Operand, Constructor),
    /// A part of a value.
    Part(Operand, Selector),
    /// `!a`, for a number or a condition.
    Not(Operand),
    /// `a & b`, `a << b` and the like.
    Bits(BitOperator, Operand, Operand),
    /// The result of `abs_diff`, which does not have the type of signed operands.
    Distance(Operand),
    /// `Some(number)` if a number fits its type, and else `None`.
    IfItFits(Operand),
    /// The array with another element at an index.
    Replaced { array: Operand, index: Operand, element: Operand },
    /// `list.iter().any(|x| ...)` and the like.
    Query(ElementQuery),
    /// `list.remove(a)`, where `a` is an index of a list or an element of a set.
    Removed(Operand, Operand),
    /// The index of the element that a quantifier has bound to this name.
    Position(Name),
    /// The element of a list at an index within its range, or a field of that.
    Item { list: Operand, index: Operand, fields: Vec<Name> },
    /// `unreachable!()` or `None.unwrap()`. The conditions before it must exclude it.
    Panic(&'static str),
    /// The part of a value that a pattern has not matched. No step evaluates it.
    Unmatched,
}

/// A name that a `let`, a function or a closure binds. Its location is that of the declaration, and identifies it.
pub(crate) type Variable = Name;

/// A type that can be optional.
#[derive(Clone, Debug)]
pub(crate) struct ValueType {
    pub(crate) ty: TypeRef,
    pub(crate) optional: bool,
}

#[derive(Clone, Debug)]
pub(crate) enum Constructor {
    Some,
    None,
    Tuple,
    /// A variant, as a path of one word.
    Variant(super::PathDecl),
}

#[derive(Clone, Debug)]
pub(crate) enum Selector {
    /// `.name` or `.0`
    Field(Name),
    /// A field of the constructor that a pattern has matched.
    Matched(Constructor, Name),
    /// `.unwrap()`
    Unwrapped,
    /// `[index]`
    Index(Operand),
    /// `.len()`
    Length,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BitOperator {
    Each(BitOperation),
    Left,
    Right,
}

impl BitOperator {
    pub(crate) fn symbol(self) -> &'static str {
        match self {
            Self::Each(operation) => operation.symbol(),
            Self::Left => "<<",
            Self::Right => ">>",
        }
    }
}

/// A question about the elements of a list, a set or an array.
#[derive(Clone, Debug)]
pub(crate) struct ElementQuery {
    pub(crate) list: Operand,
    pub(crate) element: Variable,
    pub(crate) position: Variable,
    pub(crate) condition: ConditionDecl,
    pub(crate) result: QueryResult,
}

#[derive(Clone, Debug)]
pub(crate) enum QueryResult {
    All,
    Any,
    Count,
    Sum(Operand),
    /// The list of the elements that satisfy the condition.
    Retained,
}

/// `fn name(parameters) -> Type { body }`
#[derive(Clone, Debug)]
pub(crate) struct FunctionDecl {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
    pub(crate) parameters: Vec<FieldDecl>,
    pub(crate) result: ValueType,
    pub(crate) body: Operand,
}

/// `crc(self.sum, byte)`, where `crc` has only a signature.
#[derive(Clone, Debug)]
pub(crate) struct RustCallDecl {
    /// The input that stands for its result.
    pub(crate) input: Name,
    /// The path of the function.
    pub(crate) function: Name,
    /// `None` if it has no signature.
    pub(crate) parameters: Option<Vec<ParameterDecl>>,
    pub(crate) arguments: Vec<Operand>,
}

#[derive(Clone, Debug)]
pub(crate) struct ParameterDecl {
    pub(crate) field: FieldDecl,
    pub(crate) is_borrowed: bool,
}

impl CompoundForm {
    /// Makes it an operand.
    pub(crate) fn at(self, at: SpanId) -> Operand {
        Operand::Compound(Box::new(Compound { at, form: self }))
    }
}

impl Operand {
    /// Returns the form of a compound.
    pub(crate) fn form(&self) -> Option<&CompoundForm> {
        if let Self::Compound(compound) = self { Some(&compound.form) } else { None }
    }

    /// Creates `if condition { then } else { otherwise }`.
    pub(crate) fn choice(at: SpanId, condition: ConditionDecl, then: Self, otherwise: Self) -> Self {
        CompoundForm::If { condition, then, otherwise: Some(otherwise) }.at(at)
    }

    /// Creates `Some(value)`.
    pub(crate) fn some(at: SpanId, value: Self) -> Self {
        CompoundForm::Built(Constructor::Some, vec![(nth_field(0, at), value)]).at(at)
    }

    /// Creates `None`.
    pub(crate) fn none(at: SpanId) -> Self {
        CompoundForm::Value(ValueDecl::None(at)).at(at)
    }

    /// Creates an integer.
    pub(crate) fn integer(at: SpanId, value: i128) -> Self {
        Self::Literal(at, super::LiteralDecl::Int(value))
    }

    /// Creates `true` or `false`.
    pub(crate) fn truth(at: SpanId, value: bool) -> Self {
        Self::Literal(at, super::LiteralDecl::Bool(value))
    }

    /// Selects a part.
    pub(crate) fn part(self, at: SpanId, selector: Selector) -> Self {
        CompoundForm::Part(self, selector).at(at)
    }

    /// Creates the test for a constructor.
    pub(crate) fn has(self, at: SpanId, constructor: Constructor) -> ConditionDecl {
        ConditionDecl::Operand(CompoundForm::Has(self, constructor).at(at))
    }

    /// Reads it as a condition.
    pub(crate) fn into_condition(self) -> ConditionDecl {
        let Self::Compound(compound) = self else { return ConditionDecl::Operand(self) };
        match compound.form {
            CompoundForm::Value(ValueDecl::Condition(_, condition)) => condition,
            CompoundForm::Not(inner) => ConditionDecl::Not(Box::new(inner.into_condition())),
            form => ConditionDecl::Operand(form.at(compound.at)),
        }
    }
}

impl ConditionDecl {
    /// Reads it as a value. Then a `!` can also be one before a number.
    pub(crate) fn into_operand(self, at: SpanId) -> Operand {
        match self {
            Self::Operand(operand) => operand,
            Self::Not(inner) => CompoundForm::Not(inner.into_operand(at)).at(at),
            condition => CompoundForm::Value(ValueDecl::Condition(at, condition)).at(at),
        }
    }
}

impl ValueDecl {
    /// Reads it as an operand.
    pub(crate) fn into_operand(self, at: SpanId) -> Operand {
        match self {
            Self::Operand(operand) => operand,
            Self::Condition(at, condition) => condition.into_operand(at),
            value => CompoundForm::Value(value).at(at),
        }
    }
}

/// The name of a field that has none.
pub(crate) fn nth_field(index: usize, at: SpanId) -> Name {
    Name { text: index.to_string(), at }
}

impl fmt::Display for Compound {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let listed =
            |parts: &mut dyn Iterator<Item = &Operand>| parts.map(Operand::to_string).collect::<Vec<_>>().join(", ");
        match &self.form {
            CompoundForm::Variable(name) => write!(f, "{name}"),
            CompoundForm::Position(name) => write!(f, "the index of {name}"),
            CompoundForm::Call(name, arguments) => write!(f, "{name}({})", listed(&mut arguments.iter())),
            CompoundForm::RustCall(call) => write!(f, "{}({})", call.function, listed(&mut call.arguments.iter())),
            CompoundForm::Typed(_, value) | CompoundForm::Distance(value) => value.fmt(f),
            CompoundForm::Not(value) => write!(f, "!{}", value.as_term()),
            CompoundForm::Bits(operator, left, right) => {
                write!(f, "{} {} {}", left.as_term(), operator.symbol(), right.as_term())
            }
            CompoundForm::Value(ValueDecl::None(_)) => f.write_str("None"),
            CompoundForm::Value(ValueDecl::List(_, items)) => {
                let items: Vec<_> = items.iter().map(|item| item.clone().into_operand(self.at)).collect();
                write!(f, "[{}]", listed(&mut items.iter()))
            }
            CompoundForm::Built(constructor, parts) => {
                write!(f, "{constructor}({})", listed(&mut parts.iter().map(|(_, part)| part)))
            }
            CompoundForm::Part(value, Selector::Field(name)) => write!(f, "{value}.{name}"),
            CompoundForm::Part(value, Selector::Unwrapped | Selector::Matched(..)) => write!(f, "{value}.unwrap()"),
            CompoundForm::Part(value, Selector::Length) => write!(f, "{value}.len()"),
            CompoundForm::Part(list, Selector::Index(index)) | CompoundForm::Item { list, index, .. } => {
                write!(f, "{list}[{index}]")
            }
            _ => f.write_str("..."),
        }
    }
}

impl fmt::Display for Constructor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Some => f.write_str("Some"),
            Self::None => f.write_str("None"),
            Self::Tuple => Ok(()),
            Self::Variant(word) => word.fmt(f),
        }
    }
}
