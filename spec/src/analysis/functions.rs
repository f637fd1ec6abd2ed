//! Checks each function once, for all of its arguments: its names, its types and its patterns. A range, an index and an
//! `unwrap` are checked at each call, where the guards are known.

use super::conditions::LocalScope;
use super::members::Inputs;
use super::scope::GlobalScope;
use super::types::{fields, type_of};
use super::value_exprs::{TargetField, ValueResolver};
use super::wire_names::WireStyles;
use crate::ast::{CompoundForm, Context, FunctionDecl, Operand, PathDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::Name;

/// Checks the functions, each after those that it calls. Only a function without errors can be called afterwards.
pub(super) fn check(context: &Context, world: &LocalScope<'_>, styles: &WireStyles) {
    let scope = world.scope;
    scope.check_distinct("function", &mut context.functions.iter().map(|function| &function.name));
    let mut open: Vec<_> = context.functions.iter().map(|function| (function, callees(function))).collect();

    let is_open = |name: &Name, open: &[(&FunctionDecl, _)]| open.iter().any(|(other, _)| other.name.text == name.text);
    while let Some(ready) = open.iter().position(|(_, callees)| !callees.iter().any(|name| is_open(name, &open))) {
        check_function(open.remove(ready).0, world, styles);
    }
    if let Some(call) = open.iter().flat_map(|(_, callees)| callees).find(|name| is_open(name, &open)) {
        let problem = Diagnostic::new(Code::Syntax, call.at, "recursion is not supported");
        scope.report(problem.help("write `list.iter().all(|x| ...)` or `sum`, or take one transition for each round"));
    }
    open.iter().for_each(|(function, _)| scope.poison(&function.name));
}

fn callees(function: &FunctionDecl) -> Vec<Name> {
    let mut names = Vec::new();
    function.body.clone().visit(&mut |part| {
        if let Some(CompoundForm::Call(name, _)) = part.form() {
            names.push(name.clone());
        }
    });
    names
}

fn check_function(function: &FunctionDecl, world: &LocalScope<'_>, styles: &WireStyles) {
    let scope: &GlobalScope<'_> = world.scope;
    let name = &function.name;
    let signature = function.parameters.iter().map(|it| format!("{}: {}", it.name, it.type_text()));
    scope.add_constant(
        name,
        format!("fn({}) -> {}", signature.collect::<Vec<_>>().join(", "), function.result.ty),
        &function.attributes,
    );
    scope.add_function(function);

    let parameters = fields(&function.parameters, scope, styles.command_inputs);
    let inputs = Inputs::new(&parameters);
    let mut local = world.clone();
    local.inputs = Some(&inputs);
    local.known.doubt();

    let input = |it: &Name| Operand::Path(PathDecl::of(vec![Name { text: "input".to_owned(), at: it.at }, it.clone()]));
    let call =
        CompoundForm::Call(name.clone(), function.parameters.iter().map(|it| input(&it.name)).collect()).at(name.at);
    let resolved = type_of(&function.result.ty, scope).and_then(|ty| {
        let target = TargetField { name: name.as_str(), ty: &ty, optional: function.result.optional };
        let resolver = ValueResolver { local: &local, creates: false, whole: true, related: None };
        scope.resolve_again(|| resolver.value(&call.into(), name, &target))
    });
    if resolved.is_none() {
        scope.remove_function(name);
    }
}
