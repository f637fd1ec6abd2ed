//! Comparisons: type checks for operands and operators.

use super::LocalScope;
use super::numbers::is_computed;
use super::paths::TypedPath;
use crate::analysis::rust_types::HOW_TO_COMPARE;
use crate::ast::{LiteralDecl, Operand, PathDecl, RecordDecl};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Edit};
use crate::foreign_words;
use crate::ir::build;
use crate::ir::{
    ChainOrigin, Comparison, Expr, Literal, Name, Path, Root, RustType, Slot, SpanId, Step, Type, TypeDef, TypeKind,
    TypeOrigin,
};

/// The most fields of two records that are compared, with those of inner records. Nesting can double them at each level.
const MAX_FIELDS: usize = 64;

/// An operand of a comparison.
enum Side<'d> {
    /// A value that is read, with its type.
    Value(Expr, Type),
    Built(&'d RecordDecl),
    Constant,
    Wrong,
}

impl LocalScope<'_> {
    /// Returns true for a record of the type that stands for a borrowed input or a part of it.
    fn is_borrowed(&self, record: &RecordDecl) -> bool {
        self.system
            .types
            .iter()
            .any(|def| def.name.text == record.name.text && matches!(def.origin, TypeOrigin::Part(_)))
    }

    pub(super) fn compare(&self, op: Comparison, at: SpanId, left: &Operand, right: &Operand) -> Option<Expr> {
        self.check_present(op, at, left, right)?;
        self.check_no_state(op, left, right)?;
        for (state, other) in [(left, right), (right, left)] {
            if let Some(parameter) = self.state_parameter(state, other) {
                let TypedPath { path, ty, at: place } = self.present_path(parameter)?;
                if !matches!(ty, Type::Named(id) if self.system.type_def(id).states_of == self.row) {
                    let help = format!("give it the type `{}State`", self.system.entity(self.row?).name);
                    return self.wrong_place(place, &format!("`{parameter}` is not a state of this row"), &help);
                }
                let state = Path { root: Root::Row, steps: vec![Step::Slot(Slot::State)] };
                return self.compare_values(op, at, [state, path].map(Expr::Path), &ty, &mut 0);
            }
        }
        if is_computed(left) || is_computed(right) {
            return self.compare_numbers(op, at, left, right);
        }

        let mut optional = Vec::new();
        let (left, right, ty) = match (self.side(op, left, &mut optional), self.side(op, right, &mut optional)) {
            (Side::Wrong, _) | (_, Side::Wrong) => return None,
            (Side::Value(left, ty), Side::Value(right, other)) => {
                self.check_same_type(at, &ty, &other)?;
                (left, right, ty)
            }
            (Side::Value(Expr::Path(path), ty), Side::Built(record))
            | (Side::Built(record), Side::Value(Expr::Path(path), ty)) => {
                let built = self.built_record(record, &ty)?;
                return Some(with_absence(
                    op,
                    self.compare_built(op, at, &path, built, &ty, record.selects_rows)?,
                    &optional,
                ));
            }
            (Side::Built(record), _) | (_, Side::Built(record)) if self.is_borrowed(record) => {
                let help = "compare its `len()`, or call a Rust function";
                return self.wrong_place(at, "a check knows only the length of a borrowed value", help);
            }
            (Side::Built(_), _) | (_, Side::Built(_)) => {
                let message = "a record in braces is compared with an input or a field";
                return self.wrong_place(at, message, "compare the values in it one by one");
            }
            (Side::Value(_, ty), Side::Constant) if self.is_clock_for(right, &ty) => {
                return self.compare_numbers(op, at, left, right);
            }
            (Side::Constant, Side::Value(_, ty)) if self.is_clock_for(left, &ty) => {
                return self.compare_numbers(op, at, left, right);
            }
            (Side::Constant, Side::Constant) if self.is_now(left) || self.is_now(right) => {
                return self.compare_numbers(op, at, left, right);
            }
            (Side::Value(value, ty), Side::Constant) => (value, Expr::Literal(self.literal(right, &ty)?), ty),
            (Side::Constant, Side::Value(value, ty)) => (Expr::Literal(self.literal(left, &ty)?), value, ty),
            (Side::Constant, Side::Constant) => return self.two_constants(at, left, right),
        };

        let comparison = self.compare_values(op, at, [left, right], &ty, &mut 0)?;
        Some(with_absence(op, comparison, &optional))
    }

    /// Returns the second operand if a view compares `self.state` with it, and it is a parameter.
    fn state_parameter<'d>(&self, state: &Operand, other: &'d Operand) -> Option<&'d PathDecl> {
        let (Operand::Path(state), Operand::Path(other)) = (state, other) else { return None };
        let is_view = self.row.is_some() && self.key_input.is_none();
        (is_view && state.to_string() == "self.state" && other.first().text == "input").then_some(other)
    }

    /// Compares two values that are present; records field by field. `count` is the number of fields so far.
    pub(super) fn compare_values(
        &self,
        op: Comparison,
        at: SpanId,
        sides: [Expr; 2],
        ty: &Type,
        count: &mut usize,
    ) -> Option<Expr> {
        let (Some(TypeKind::Record(fields)), [Expr::Path(left), Expr::Path(right)], Comparison::Eq | Comparison::Ne) =
            (self.system.underlying_kind(ty), &sides, op)
        else {
            self.check_comparable(op, at, ty)?;
            let [left, right] = sides.map(Box::new);
            return Some(Expr::Compare(op, left, right));
        };

        let mut parts = Vec::new();
        for (index, field) in fields.iter().enumerate() {
            *count += 1;
            let is_record = matches!(self.system.underlying_kind(&field.ty), Some(TypeKind::Record(_)));
            let obstacle = if *count > MAX_FIELDS {
                format!("the comparison has more than {MAX_FIELDS} fields")
            } else if field.optional {
                format!("its field `{}` is optional", field.name)
            } else if !is_record && !self.is_scalar(&field.ty) {
                format!("its field `{}` is a `{}`", field.name, self.type_name(&field.ty))
            } else {
                let inner = |path: &Path| Path {
                    root: path.root.clone(),
                    steps: [&path.steps[..], &[Step::Field(index)]].concat(),
                };
                parts.push(self.compare_values(op, at, [left, right].map(inner).map(Expr::Path), &field.ty, count)?);
                continue;
            };

            let message = format!("`{}` cannot be compared, because {obstacle}", self.type_name(ty));
            return self.wrong_place(at, &message, "compare its fields one by one");
        }

        let Some(variants) = self.variant_data(ty) else {
            return Some(Expr::of_field_comparisons(op, parts, ChainOrigin::Records));
        };

        // Only the fields of the variant that both have are compared.
        let Type::Named(tags) = fields[0].ty else { return None };
        let tag = Expr::Path(left.extended(&[Step::Field(0)]));
        let of_variants = variants.iter().enumerate().filter(|(_, own)| !own.names.is_empty()).map(|(index, own)| {
            let is_other = build::compare(op.negated(), tag.clone(), Expr::Literal(Literal::Variant(tags, index)));
            let fields = Expr::of_field_comparisons(op, parts[own.indices()].to_vec(), ChainOrigin::Operator);
            Expr::of_field_comparisons(op.negated(), vec![is_other, fields], ChainOrigin::Operator)
        });
        Some(Expr::of_field_comparisons(
            op,
            std::iter::once(parts[0].clone()).chain(of_variants).collect(),
            ChainOrigin::Operator,
        ))
    }

    fn is_scalar(&self, ty: &Type) -> bool {
        match ty {
            Type::Json | Type::List(_) | Type::Set(_) => false,
            Type::Named(id) => matches!(self.system.type_def(*id).kind, TypeKind::Newtype(..) | TypeKind::Enum(_)),
            Type::Ref(entity) => self.is_scalar(self.system.identity(*entity)),
            Type::Bool | Type::Int | Type::String | Type::Timestamp => true,
        }
    }

    fn compare_numbers(&self, op: Comparison, at: SpanId, left: &Operand, right: &Operand) -> Option<Expr> {
        let [left, right] = self.operands_as([left, right], None, &|side, expected| self.number_as(side, expected))?;
        self.agree(at, left.unit, right.unit)?;
        Some(Expr::Compare(op, Box::new(left.expr), Box::new(right.expr)))
    }

    pub(super) fn is_variant(&self, word: &Name) -> bool {
        let names = |def: &TypeDef| matches!(&def.kind, TypeKind::Enum(all) if all.iter().any(|(name, _)| name.text == word.text));
        self.system.types.iter().any(names)
    }

    /// Reports a comparison with `none`, or with what other languages call it.
    fn check_present(&self, op: Comparison, at: SpanId, left: &Operand, right: &Operand) -> Option<()> {
        let absent = |side: &Operand| match side {
            Operand::Path(path) if !self.is_value(path) => {
                path.bare().filter(|word| foreign_words::is_absent(&word.text) && !self.is_variant(word)).cloned()
            }
            _ => None,
        };
        let (word, other) = match (absent(left), absent(right)) {
            (Some(word), _) => (word, right),
            (_, Some(word)) => (word, left),
            (None, None) => return Some(()),
        };
        let value = if let Operand::Path(path) = other { path.to_string() } else { "...".to_owned() };
        let test = if op == Comparison::Ne { "some" } else { "none" };
        let problem = Diagnostic::new(Code::TypeMismatch, word.at, "an absent value cannot be compared");
        let is_test =
            matches!((op, left), (Comparison::Eq | Comparison::Ne, Operand::Path(_))) && absent(left).is_none();
        let edit = is_test.then(|| Edit::replace(at, word.at, format!("is {test}")));
        self.report(problem.help(format!("ask `{value} is {test}`")).fix(Vec::from_iter(edit)));
        None
    }

    /// Reports `row.state == Open` and `row.state == "Open"`. No field is called `state`.
    fn check_no_state(&self, op: Comparison, left: &Operand, right: &Operand) -> Option<()> {
        let Operand::Path(path) = left else { return Some(()) };
        let ([row, field], None, Comparison::Eq | Comparison::Ne) = (&path.names[..], &path.key, op) else {
            return Some(());
        };
        if field.text != "state" || row.text == "input" || self.element_depth(path).is_some() {
            return Some(());
        }
        let state = match right {
            Operand::Literal(_, LiteralDecl::Text(state)) => state.as_str(),
            Operand::Path(state) if state.bare().is_some() => state.first().as_str(),
            _ => return Some(()),
        };

        let test = if op == Comparison::Eq { format!("{row} in {state}") } else { format!("!({row} in {state})") };
        let problem =
            Diagnostic::new(Code::UnknownName, field.at, "the state is not a field").help(format!("ask `{test}`"));
        self.report(problem.fix(vec![Edit::replace(row.at, right.location(), test)]));
        None
    }

    /// Classifies an operand. A single word is a constant: a variant whose enum follows from the other operand.
    /// An operand of `==` or `!=` that may be absent is added to `optional`.
    fn side<'d>(&self, op: Comparison, operand: &'d Operand, optional: &mut Vec<Path>) -> Side<'d> {
        match operand {
            Operand::Path(path) if self.is_value(path) => {
                let found = match op {
                    Comparison::Eq | Comparison::Ne => self.path(path),
                    _ => self.present_path(path).map(|typed| (typed, false)),
                };
                let Some((typed, is_optional)) = found else { return Side::Wrong };
                if is_optional && !self.known.is_some(&typed.path) {
                    optional.push(typed.path.clone());
                }
                Side::Value(Expr::Path(typed.path), typed.ty)
            }
            Operand::Record(record) => Side::Built(record),
            _ => Side::Constant,
        }
    }

    fn check_same_type(&self, at: SpanId, left: &Type, right: &Type) -> Option<()> {
        if self.system.are_interchangeable(left, right) {
            return Some(());
        }
        let are_integers = [left, right].into_iter().all(|ty| self.is_rust_integer(&self.unit(ty)));
        let (left, right) = (self.type_name(left), self.type_name(right));
        let message = format!("`{left}` and `{right}` cannot be compared");
        let help = if are_integers {
            &format!("convert one of them: `{left}(...)` or `{right}(...)`")
        } else {
            "compare values of one type"
        };
        self.report(Diagnostic::new(Code::TypeMismatch, at, message).help(help));
        None
    }

    fn two_constants(&self, at: SpanId, left: &Operand, right: &Operand) -> Option<Expr> {
        let word = [left, right].into_iter().find_map(|side| match side {
            Operand::Path(path) => Some(path.first()),
            _ => None,
        });
        if let Some(word) = word {
            self.report_bare_word(word);
        } else {
            let problem = Diagnostic::new(Code::TypeMismatch, at, "this compares two constants");
            self.report(problem.help("compare something of the row or of the input"));
        }
        None
    }

    /// Checks that the type supports the operator: only scalars can be compared, and only integers and timestamps are
    /// ordered.
    fn check_comparable(&self, op: Comparison, at: SpanId, ty: &Type) -> Option<()> {
        let is_ordered = matches!(self.system.underlying_type(ty), Type::Int | Type::Timestamp);
        if let Type::Ref(entity) = ty {
            return self.check_comparable(op, at, self.system.identity(*entity));
        }
        let is_scalar = self.is_scalar(ty);
        let is_equality = matches!(op, Comparison::Eq | Comparison::Ne);
        if is_scalar && (is_equality || is_ordered) {
            return Some(());
        }
        let name = self.type_name(ty);
        let (message, help) = if is_scalar || matches!(self.system.underlying_kind(ty), Some(TypeKind::Record(_))) {
            (
                format!("`{name}` has no order"),
                "only `Int`, `Timestamp` and newtypes of them have one: use `==` or `!=`",
            )
        } else if RustType::of(self.system, ty).is_some() {
            (format!("the Rust type `{name}` can only be copied"), HOW_TO_COMPARE)
        } else if matches!(ty, Type::List(_) | Type::Set(_)) {
            (format!("`{name}` cannot be compared"), "compare its `len(...)`, or ask `all x in one: x in other`")
        } else {
            (format!("`{name}` cannot be compared"), "compare one of its fields")
        };
        self.report(Diagnostic::new(Code::TypeMismatch, at, message).help(help));
        None
    }
}

/// Extends a comparison with tests for the operands that may be absent. An absent value equals only an absent value.
fn with_absence(op: Comparison, comparison: Expr, optional: &[Path]) -> Expr {
    // The form for `!=` is the dual of that for `==`.
    let is_equal = op == Comparison::Eq;
    let chain = |all: bool, parts: Vec<Expr>| if all == is_equal { build::all(parts) } else { build::any(parts) };
    let are = |some: bool| optional.iter().map(move |path| Expr::Is(path.clone(), some == is_equal));
    if optional.is_empty() {
        return comparison;
    }
    let present = chain(true, are(true).chain([comparison]).collect());
    if optional.len() == 1 { present } else { chain(false, vec![chain(true, are(false).collect()), present]) }
}
