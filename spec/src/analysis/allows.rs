//! Checks every `#[allow(code, reason = "...")]`: it must name a lint, give a reason, and suppress something.

use super::facts::ABSENT_IN_OLD_ROWS;
use super::scope::GlobalScope;
use crate::ast::{Allow, Attributes, Context, TypeDeclKind};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::ALLOWABLE_RULES;
use crate::spelling::nearest;

/// Checks all attributes. Unused ones can only be found if the lints `ran`.
pub(super) fn check(context: &Context, scope: &GlobalScope<'_>, ran: bool) {
    for allow in attributes(context).into_iter().flat_map(|attributes| &attributes.allows) {
        if let Some(problem) = wrong(allow, ran) {
            scope.report(problem);
        }
    }
}

fn wrong(allow: &Allow, ran: bool) -> Option<Diagnostic> {
    let name = &allow.code;
    let problem = |message: String| Diagnostic::new(Code::UnknownLint, name.at, message);
    let is_rule = ALLOWABLE_RULES.contains(&name.as_str()) || name.text == ABSENT_IN_OLD_ROWS;
    let code = Code::named(&name.text);

    if name.text == "every_cell_reached" {
        let help = "write `#[allow(every_outcome_reached, reason = \"...\")]` before the outcome: it covers its cells";
        return Some(problem(format!("no lint is called `{name}`")).help(help));
    }
    if code.is_none() && !is_rule {
        let lints = Code::ALL.iter().copied().filter(|code| code.is_allowable()).map(Code::name);
        let lints = lints.chain(ALLOWABLE_RULES).chain([ABSENT_IN_OLD_ROWS]);
        let help = nearest(&name.text, lints).map(|near| format!("did you mean `{near}`?"));
        return Some(problem(format!("no lint is called `{name}`")).maybe_help(help));
    }
    if code.is_some_and(|code| !code.is_allowable()) {
        return Some(problem(format!("`{name}` is an error and cannot be allowed")).help("mend it"));
    }
    if allow.reason.as_deref().is_none_or(|reason| reason.trim().is_empty()) {
        let help = format!("write `#[allow({name}, reason = \"...\")]`");
        return Some(problem("the attribute gives no reason".to_owned()).help(help));
    }

    let is_idle = ran && !allow.used.get();
    let help = match name.as_str() {
        "events_rebuild_rows" => "put it before the context, an event, a command or an outcome",
        "every_outcome_reached" => "put it before the outcome or the transition that never answers, or before a state",
        ABSENT_IN_OLD_ROWS => "put it before an optional field of an entity",
        _ => "remove the attribute",
    };
    is_idle.then(|| problem(format!("`{name}` does not occur here")).help(help))
}

/// Returns the attributes of all declared items.
fn attributes(context: &Context) -> Vec<&Attributes> {
    let mut all = vec![&context.attributes];
    all.extend(context.constants.iter().map(|decl| &decl.attributes));
    all.extend(context.actors.iter().map(|decl| &decl.attributes));
    all.extend(context.supplied.iter().map(|decl| &decl.field.attributes));

    for decl in &context.types {
        all.push(&decl.attributes);
        if let TypeDeclKind::Record(fields) = &decl.kind {
            all.extend(fields.iter().map(|field| &field.attributes));
        }
    }

    for decl in &context.entities {
        all.push(&decl.attributes);
        all.extend(decl.key.iter().chain(&decl.fields).map(|field| &field.attributes));
        all.extend(decl.states.iter().map(|state| &state.attributes));
        all.extend(decl.moves.iter().map(|mv| &mv.attributes));
    }

    for decl in context.events.iter().chain(&context.errors) {
        all.push(&decl.attributes);
        all.extend(decl.fields.iter().map(|field| &field.attributes));
    }

    for decl in &context.commands {
        all.push(&decl.attributes);
        all.extend(decl.inputs.iter().map(|field| &field.attributes));
        all.extend(decl.lets.iter().map(|binding| &binding.attributes));
        all.extend(decl.outcomes.iter().map(|outcome| &outcome.attributes));
    }

    all.extend(context.views.iter().map(|decl| &decl.attributes));
    all.extend(context.views.iter().flat_map(|decl| &decl.parameters).map(|field| &field.attributes));
    all.extend(context.bounds.iter().map(|decl| &decl.attributes));
    all.extend(context.rules.iter().map(|decl| &decl.attributes));
    all
}
