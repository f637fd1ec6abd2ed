//! Calls of the author's Rust functions. The result of each becomes a further input of the transition.

use super::cursor::Cursor;
use super::locals::LocalId;
use super::{Parsed, Parser, borrowed, unsupported};
use crate::ast::{
    AssignDecl, Attributes, CompoundForm, FieldDecl, Operand, ParameterDecl, RustCallDecl, ValueDecl, ValueType,
};
use crate::ir::Name;
use crate::{Code, Diagnostic};
use proc_macro2::Group;
use std::cell::RefCell;

/// `fn crc(sum: u8, byte: u8) -> u8 = crate::crc;`
pub(super) struct RustSignature {
    pub(super) name: Name,
    pub(super) path: Name,
    pub(super) parameters: Vec<ParameterDecl>,
    pub(super) result: ValueType,
}

#[derive(Default)]
pub(super) struct RustCalls {
    pub(super) signatures: RefCell<Vec<RustSignature>>,
    /// Each call so far, with the name of its input. Equal calls share it.
    named: RefCell<Vec<(WrittenCall, String)>>,
    /// The results in the transition that is being parsed. `None` where no call is allowed.
    results: RefCell<Option<Vec<CallResult>>>,
}

/// The parts in which equal calls agree.
#[derive(PartialEq, Eq)]
struct WrittenCall {
    text: String,
    /// The bound names in that text.
    locals: Vec<LocalId>,
}

/// The input for the result of a call.
pub(super) struct CallResult {
    input: Name,
    function: Name,
    ty: Option<ValueType>,
}

impl RustCalls {
    /// Runs `parse` with calls allowed, and also returns their results.
    pub(super) fn collecting<T>(&self, parse: impl FnOnce() -> T) -> (T, Vec<CallResult>) {
        self.results.replace(Some(Vec::new()));
        let parsed = parse();
        (parsed, self.results.take().unwrap_or_default())
    }

    pub(super) fn has_signature(&self, name: &Name) -> bool {
        self.signatures.borrow().iter().any(|it| it.name.text == name.text)
    }

    /// Names the input for a call.
    fn input_name(&self, function: &Name, call: WrittenCall) -> Name {
        let mut named = self.named.borrow_mut();
        if let Some((_, name)) = named.iter().find(|(known, _)| *known == call) {
            return Name { text: name.clone(), at: function.at };
        }
        let wanted = format!("result_of_{}", function.text.rsplit("::").next().unwrap_or_default());
        let name = super::machine::numbered(&wanted, &|text| named.iter().any(|(_, taken)| taken == text));
        named.push((call, name.clone()));
        Name { text: name, at: function.at }
    }
}

/// Creates the call of a function with the arguments in a group.
pub(super) fn call(parser: &Parser<'_>, name: &Name, group: &Group) -> Parsed<Operand> {
    let calls = &parser.rust_calls;
    if calls.results.borrow().is_none() {
        return Err(unsupported::misplaced_call(name.at).into());
    }
    let arguments = super::operand::arguments(Cursor::inside(parser, group))?;
    let written = WrittenCall { text: format!("{name}{group}"), locals: parser.locals.occurring_in(group) };
    let input = calls.input_name(name, written);

    let signatures = calls.signatures.borrow();
    let signature = signatures.iter().find(|it| it.name.text == name.text);
    let function = signature.map_or(name, |it| &it.path).clone();
    let result =
        CallResult { input: input.clone(), function: function.clone(), ty: signature.map(|it| it.result.clone()) };
    calls.results.borrow_mut().get_or_insert_default().push(result);
    let mut parameters = signature.map(|it| it.parameters.clone());
    for (parameter, argument) in parameters.iter_mut().flatten().zip(&arguments) {
        borrowed::accept_argument(parameter, argument);
    }
    Ok(CompoundForm::RustCall(RustCallDecl { input, function, parameters, arguments }).at(name.at))
}

impl CallResult {
    /// Declares the input. Without a signature, a result has the type of the field that is set to it.
    pub(super) fn into_input(self, sets: &[&AssignDecl], fields: &[FieldDecl]) -> Parsed<FieldDecl> {
        let is_set_to_it = |set: &&&AssignDecl| matches!(&set.value, Some(ValueDecl::Operand(value)) if matches!(value.form(), Some(CompoundForm::RustCall(call)) if call.input.text == self.input.text));
        let field = sets
            .iter()
            .find(is_set_to_it)
            .and_then(|set| fields.iter().find(|field| field.name.text == set.field.text));
        let of_field = field.map(|field| ValueType { ty: field.ty.clone(), optional: false });
        let ValueType { ty, optional } =
            self.ty.or(of_field).ok_or_else(|| unsupported::foreign_call(self.input.at, &self.function.text))?;
        let attributes = Attributes { docs: format!("The result of `{}`.", self.function), ..Attributes::default() };
        Ok(FieldDecl { attributes, name: self.input, ty, optional, wire: None })
    }
}

/// Declares a function without a body. Only a machine can call one.
pub(super) fn declare(parser: &Parser<'_>, signature: RustSignature) -> Parsed<()> {
    if !parser.vocabulary.borrow().is_machine {
        let problem = Diagnostic::new(Code::Syntax, signature.name.at, "only a machine calls Rust functions");
        return Err(problem.help("give it a body, or pass its result to the command as an input").into());
    }
    parser.rust_calls.signatures.borrow_mut().push(signature);
    Ok(())
}
