//! Constants. Their type follows from the context, for example from the other operand of a comparison.

use super::LocalScope;
use crate::ast::{CompoundForm, Constructor, LiteralDecl, Operand, PathDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{IntRange, Lengths, Limit, Literal, Name, RustType, SpanId, Type, TypeId, TypeKind};
use crate::print::duration;
use selvedge_instant::Instant;

impl LocalScope<'_> {
    /// Resolves a constant of the expected type.
    pub(in crate::analysis) fn literal(&self, operand: &Operand, ty: &Type) -> Option<Literal> {
        match (operand, ty) {
            (Operand::Path(path), _) if path.bare().is_none() => {
                self.no_constant(path.first().at, &format!("`{path}`"))
            }
            (Operand::Aggregate(rows), _) => self.no_constant(rows.at, "a value over several rows"),
            (Operand::Arithmetic(arithmetic), _) => self.no_constant(arithmetic.at, "a computed number"),
            (Operand::Conversion(name, _), _) => self.no_constant(name.at, "a computed number"),
            (Operand::Limited(limited), _) => self.no_constant(limited.number.location(), "a computed number"),
            (Operand::Calendar(call), _) => self.no_constant(call.name.at, "a computed instant"),
            (Operand::Compound(compound), _) => match &compound.form {
                CompoundForm::Typed(_, number @ Operand::Literal(..)) => self.literal(number, ty),
                CompoundForm::Built(Constructor::Variant(word), fields) => self.variant_with_data(word, fields, ty),
                _ => self.mismatch(operand, ty),
            },
            (Operand::Path(word), _) if self.variant_data(ty).is_some() => self.variant_with_data(word, &[], ty),
            (Operand::Record(_), _) => self.mismatch(operand, ty),
            (_, Type::Ref(entity)) => self.literal(operand, self.system.identity(*entity)),
            (Operand::Literal(at, _), _) if RustType::of(self.system, ty).is_some() => {
                let message = format!("the Rust type `{}` has no constants", self.type_name(ty));
                self.wrong_place(*at, &message, "take the value from an input or a field, or declare a `newtype`")
            }
            (_, Type::Named(id)) => match &self.system.type_def(*id).kind {
                TypeKind::Enum(variants) => self.variant(operand, *id, variants),
                TypeKind::Newtype(_, Limit::Duration(range)) => {
                    Some(Literal::Newtype(*id, Box::new(Literal::Int(self.duration_in(operand, ty, *range)?))))
                }
                TypeKind::Newtype(base, limit) => {
                    let inner = match (operand, limit) {
                        (Operand::Literal(_, LiteralDecl::Int(value)), Limit::Range(_)) => Literal::Int(*value),
                        _ => self.literal(operand, base)?,
                    };
                    self.check_range(operand, &inner, limit.range())?;
                    self.check_length(operand, &inner, *id)?;
                    Some(Literal::Newtype(*id, Box::new(inner)))
                }
                TypeKind::Record(_) | TypeKind::External(_) => self.mismatch(operand, ty),
            },
            (Operand::Literal(_, LiteralDecl::Bool(value)), Type::Bool) => Some(Literal::Bool(*value)),
            (Operand::Literal(_, LiteralDecl::Int(value)), Type::Int) => {
                self.check_range(operand, &Literal::Int(*value), Some(IntRange::INT)).map(|()| Literal::Int(*value))
            }
            (Operand::Literal(_, LiteralDecl::Text(value)), Type::String) => Some(Literal::Text(value.clone())),
            (Operand::Literal(at, LiteralDecl::Text(value)), Type::Timestamp) => self.timestamp(value, *at),
            _ => self.mismatch(operand, ty),
        }
    }

    /// Resolves a constant variant of an enum with data.
    fn variant_with_data(&self, word: &PathDecl, given: &[(Name, Operand)], ty: &Type) -> Option<Literal> {
        let (Some(variants), Literal::Record(id, mut values), Some(TypeKind::Record(fields))) =
            (self.variant_data(ty), self.system.simplest_constant(ty), self.system.underlying_kind(ty))
        else {
            return self.mismatch(&Operand::Path(word.clone()), ty);
        };
        let tag @ Literal::Variant(_, index) = self.literal(&Operand::Path(word.clone()), &fields[0].ty)? else {
            return None;
        };
        values[0] = Some(tag);
        for (position, wanted) in variants[index].indices().zip(&variants[index].names) {
            let Some((_, value)) = given.iter().find(|(name, _)| name.text == wanted.text) else {
                return self.wrong_place(
                    word.first().at,
                    &format!("`{word}` lacks its field `{wanted}`"),
                    "give it a value",
                );
            };
            values[position] = Some(self.literal(value, &fields[position].ty)?);
        }
        Some(Literal::Record(id, values))
    }

    /// Resolves the milliseconds of a constant whose type is a duration with this range.
    fn duration_in(&self, operand: &Operand, ty: &Type, range: IntRange) -> Option<i128> {
        match *operand {
            Operand::Literal(_, LiteralDecl::Duration(millis)) if range.contains(millis) => Some(millis),
            Operand::Literal(at, LiteralDecl::Duration(_)) => {
                let [low, high] = [range.low, range.high].map(duration);
                let message = format!("{operand} is not in {low}..={high}, the range of its type");
                self.wrong_place(at, &message, "write a duration that is")
            }
            Operand::Literal(at, LiteralDecl::Int(_)) => {
                self.wrong_place(at, "this duration has no unit", &format!("write `{operand}s`, `{operand}min`, ..."))
            }
            _ => self.mismatch(operand, ty),
        }
    }

    /// Reports an operand that is not constant where only a constant is valid, as in a bound.
    fn no_constant<T>(&self, at: SpanId, what: &str) -> Option<T> {
        let message = format!("{what} is not a constant");
        self.report(Diagnostic::new(Code::TypeMismatch, at, message).help("write a value"));
        None
    }

    /// Checks that the constant of a newtype is within its range.
    fn check_range(&self, operand: &Operand, constant: &Literal, range: Option<IntRange>) -> Option<()> {
        let (Some(range), Literal::Int(value), Operand::Literal(at, _)) = (range, constant, operand) else {
            return Some(());
        };
        if range.contains(*value) {
            return Some(());
        }
        let message = format!("{value} is not in {}..={}, the range of its type", range.low, range.high);
        self.report(Diagnostic::new(Code::TypeMismatch, *at, message).help("write a number that is"));
        None
    }

    /// Checks that a constant text has a length that its newtype allows.
    fn check_length(&self, operand: &Operand, constant: &Literal, id: TypeId) -> Option<()> {
        let def = self.system.type_def(id);
        match (def.length(), constant) {
            (Some(length @ IntRange { low, high }), Literal::Text(text)) if !length.admits(text) => {
                let found = IntRange::length_of(text);
                let message = format!("a `{}` has {low} to {high} characters, and this text has {found}", def.name);
                self.wrong_place(operand.location(), &message, "write a text that fits; the decoder refuses all others")
            }
            _ => Some(()),
        }
    }

    fn mismatch<T>(&self, operand: &Operand, ty: &Type) -> Option<T> {
        let suggestion = match operand {
            Operand::Path(path) if self.scope.is_poisoned(&path.first().text) => return None,
            Operand::Path(path) => self.suggest_qualified(path.first()),
            _ => None,
        };
        let message = format!("expected `{}`, found {}", self.type_name(ty), operand.description());
        let (help, replacement) = suggestion.unzip();
        let problem = Diagnostic::new(Code::TypeMismatch, operand.location(), message).maybe_help(help);
        self.report(problem.replacing(replacement.flatten().as_deref()));
        None
    }

    fn timestamp(&self, text: &str, at: SpanId) -> Option<Literal> {
        let Some(instant) = Instant::read(text) else {
            let problem = Diagnostic::new(Code::TypeMismatch, at, "this is not a valid timestamp");
            let help = if text.starts_with("9999-12-3") {
                "instants end at \"9999-12-30T22:00:00Z\": write that one, or an earlier one"
            } else {
                "write it as RFC 3339, such as \"2026-01-31T12:00:00Z\""
            };
            self.report(problem.help(help));
            return None;
        };
        Some(Literal::Timestamp(instant.to_string()))
    }

    fn variant(&self, operand: &Operand, id: TypeId, variants: &[(Name, String)]) -> Option<Literal> {
        // An enum without variants is reported at its declaration.
        if variants.is_empty() {
            return None;
        }
        let names = || variants.iter().map(|(variant, _)| variant.as_str());
        match operand {
            Operand::Path(path) => {
                let word = path.first();
                let found = names().position(|variant| variant == word.text);
                match (found, self.suggest_qualified(word)) {
                    (None, Some(_)) => return self.mismatch(operand, &Type::Named(id)),
                    (None, None) => self.scope.report_unknown("variant", word, &mut names()),
                    (Some(_), _) => {}
                }
                let wanted = self.system.type_def(id).written_name();
                if let Some(other) = path.qualifier.as_ref().filter(|it| found.is_some() && it.text != wanted) {
                    let message = format!("expected a `{wanted}`, found `{other}::{word}`");
                    let help = format!("write `{wanted}::{word}`, or give this place the type `{other}`");
                    self.scope.report_two_readings(other.at, message, help);
                }
                found.inspect(|index| self.scope.add_reference(word, variants[*index].0.at));
                found.map(|index| Literal::Variant(id, index))
            }
            // This operand has been reported already.
            Operand::Aggregate(_)
            | Operand::Arithmetic(_)
            | Operand::Conversion(..)
            | Operand::Limited(_)
            | Operand::Calendar(_)
            | Operand::Compound(_)
            | Operand::Record(_) => None,
            Operand::Literal(at, literal) => {
                let message = format!("expected `{}`, found {}", self.system.type_def(id).name, operand.description());
                if let LiteralDecl::Text(text) = literal
                    && let Some(meant) = names().find(|name| name.eq_ignore_ascii_case(text))
                {
                    let problem = Diagnostic::new(Code::TypeMismatch, *at, message);
                    self.report(problem.help(format!("write `{meant}`, without quotes")).replacing(Some(meant)));
                    return None;
                }
                let names: Vec<String> = names().map(|name| format!("`{name}`")).collect();
                let help = format!("it is one of {}", names.join(", "));
                self.report(Diagnostic::new(Code::TypeMismatch, *at, message).help(help));
                None
            }
        }
    }
}
