//! Calls of the author's Rust functions. Each is replaced by the input for its result, and noted for the generated code.

use super::LocalScope;
use super::numbers::Unit;
use crate::analysis::Range;
use crate::analysis::types::type_of;
use crate::analysis::value_exprs::{TargetField, ValueResolver};
use crate::ast::{Operand, ParameterDecl, PathDecl, RustCallDecl};
use crate::ir::{Argument, Field, Name, RustCall, Step, Type, ValueExpr, build};
use crate::parse::misplaced_call;
use crate::storage::record_fields;
use crate::{Code, Diagnostic};

impl LocalScope<'_> {
    /// Notes a call with plain arguments, and returns its result.
    pub(super) fn rust_call(&self, call: &RustCallDecl) -> Option<Operand> {
        let RustCallDecl { input, function, parameters, arguments } = call;
        let (Some(command), [], []) = (self.command, &self.elements[..], &self.bound[..]) else {
            self.report(misplaced_call(input.at));
            return None;
        };
        if let Some(parameters) = parameters
            && parameters.len() != arguments.len()
        {
            let message =
                format!("`{function}` takes {} values, and this gives it {}", parameters.len(), arguments.len());
            return self.wrong_place(input.at, &message, "give it one for each parameter");
        }

        let (path, result) = self.inputs?.find(&input.text)?;
        let Step::Input(index) = path.steps[0] else { return None };
        if self.system.contained_types(&result.ty).iter().any(|ty| !self.is_known_to_checks(ty)) {
            let message = format!("`{function}` cannot return a `{}`", self.type_name(&result.ty));
            return self.wrong_place(input.at, &message, "call it in your own code, and pass the result as an input");
        }
        let argument = |(index, value)| self.argument(function, parameters.as_ref().map(|it| &it[index]), value);
        let arguments = arguments.iter().enumerate().map(argument).collect::<Option<_>>()?;
        let premises = self
            .known
            .premises()
            .map(|(condition, holds)| if holds { condition.clone() } else { build::not(condition.clone()) });
        let is_reached = build::all(premises);
        self.scope.rust_calls.borrow_mut().push(RustCall {
            command,
            input: index,
            function: function.clone(),
            is_reached,
            arguments,
        });
        Some(Operand::Path(PathDecl::of(vec![Name { text: "input".to_owned(), at: input.at }, input.clone()])))
    }

    /// Returns false for JSON and for Rust types, of which generated code cannot make a value.
    fn is_known_to_checks(&self, ty: &Type) -> bool {
        *ty != Type::Json
            && !matches!(ty, Type::Named(id) if self.system.type_def(*id).rust.is_some() || matches!(self.system.type_def(*id).kind, crate::ir::TypeKind::External(_)))
    }

    fn argument(&self, function: &Name, declared: Option<&ParameterDecl>, value: &Operand) -> Option<Argument> {
        let at = value.location();
        let (ty, optional) = match declared {
            Some(ParameterDecl { field, .. }) => {
                (self.scope.resolve_again(|| type_of(&field.ty, self.scope))?, field.optional)
            }
            None => self.own_type(function, value)?,
        };
        let name = declared.map_or(Name { text: value.to_string(), at }, |it| it.field.name.clone());
        let parameter = Field { name, ty, optional, wire: String::new(), docs: String::new(), column: None };
        let resolver = ValueResolver { local: self, creates: false, whole: true, related: None };
        let resolved = resolver.value(
            &value.clone().into(),
            &Name { at, ..parameter.name.clone() },
            &TargetField::from(&parameter),
        )?;
        if let Some(number) = self.beyond_range(&resolved, &parameter.ty) {
            let message = format!("this may be {number} here, which `{}` cannot be", parameter.name);
            self.report(
                Diagnostic::new(Code::OutOfRange, at, message).help("exclude that by a comparison before the call"),
            );
            return None;
        }
        Some(Argument { parameter, is_borrowed: declared.is_some_and(|it| it.is_borrowed), value: resolved })
    }

    /// Returns the type of an argument for a function without a signature.
    fn own_type(&self, function: &Name, value: &Operand) -> Option<(Type, bool)> {
        if let Some(stored) = self.stored_type(value) {
            return Some(stored);
        }
        if self.is_truth(value) {
            return Some((Type::Bool, false));
        }
        if let Some(Unit::Of(ty)) = self.scope.quietly(|| self.number(value)).map(|number| number.unit) {
            return Some((ty, false));
        }
        let help = format!("declare the signature in the machine: `fn name(a: Type) -> Type = {function};`");
        self.wrong_place(value.location(), "this argument has no type of its own", &help)
    }

    /// Returns a number that a value may contain although its type lacks it.
    fn beyond_range(&self, value: &ValueExpr, ty: &Type) -> Option<i128> {
        match value {
            _ if self.known.is_in_doubt() => None,
            ValueExpr::Number(number) if !number.is_condition() && !number.is_instant() => {
                self.range_of(number)?.outside(Range::of_type(self.system, ty))
            }
            ValueExpr::Record(_, parts) => parts
                .iter()
                .zip(record_fields(self.system, ty))
                .find_map(|(part, field)| self.beyond_range(part, &field.ty)),
            ValueExpr::If(choice) => [true, false].into_iter().find_map(|holds| {
                let mut inner = self.clone();
                inner.known.learn(Some(choice.condition()), holds);
                inner.beyond_range(choice.branch(holds), ty)
            }),
            ValueExpr::List(_, edits) => {
                let (Type::List(element) | Type::Set(element)) = ty else { return None };
                edits.iter().find_map(|(_, value)| self.beyond_range(value, element))
            }
            _ => None,
        }
    }
}
