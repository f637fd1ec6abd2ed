//! The session behind the pages: one declaration within one bound.
//!
//! It keeps no current world. Each request names a whole path (`links`), which is executed from the start (`position`).

use super::links::fingerprint;
use selvedge_engine::__private::interactive::{DynSession, SearchResult, SessionInput};
use selvedge_engine::__private::rules::{RuleInfo, rules_of};
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_report::report::Report;
use selvedge_report::verdict::Exit;
use selvedge_spec::ir::{Bound, LoweredSystem};
use selvedge_spec::{Diagnostic, interpret, source};
use std::sync::{Arc, OnceLock};

/// The greatest number of commands, or of first worlds, that a page can list.
const MAX_LISTED: u128 = 3_000;

/// An interactive session with one declaration within one bound.
pub(crate) struct WebSession {
    pub(super) declaration: Declaration,
    pub(crate) bound: String,
    pub(crate) is_bound_derived: bool,
    pub(crate) input: SessionInput,
    pub(super) rules: Vec<RuleInfo>,
    pub(super) exploration: Box<dyn DynSession>,
    /// `None` if the system is not checked while it is explored.
    pub(crate) checks: Option<Checks>,
    /// The start of each link, by which one for another declaration or bound is recognised.
    pub(super) fingerprint: String,
}

/// The results of the checks in the background. Each is there once its check has ended.
#[derive(Default)]
pub(crate) struct Checks {
    /// The check of the explored bound.
    pub(crate) in_bound: OnceLock<Result<Report, CommandError>>,
    /// The check of `selvedge check` without options, which also looks beyond that bound.
    pub(crate) plain: OnceLock<Result<Report, CommandError>>,
}

impl WebSession {
    /// Starts a session within the bound of this name, or the first one; `start_session` creates it.
    ///
    /// # Errors
    /// If the bound is unknown or has more commands than a page can list, or if the system cannot decode them.
    pub(crate) fn new(
        declaration: Declaration,
        bound: Option<&str>,
        start_session: impl FnOnce(&SessionInput) -> Result<Box<dyn DynSession>, String>,
    ) -> Result<Self, CommandError> {
        let (index, chosen) = declaration.bound(bound)?;
        require_listable(chosen, interpret::command_count(&declaration.lowered, chosen), "commands")?;
        let first = interpret::first_worlds(&declaration.lowered, chosen);
        require_listable(chosen, first.len() as u128, "first worlds")?;

        let input = SessionInput {
            system: Arc::clone(&declaration.lowered),
            commands: interpret::commands(&declaration.lowered, chosen).collect(),
            late: chosen.late.as_slice().into(),
            // An empty list stands for the one world without rows.
            first: if chosen.start.is_empty() { [].into() } else { first.into() },
            bound: Some(index),
        };
        let exploration = start_session(&input)
            .map_err(|fault| CommandError { message: format!("error: {fault}"), exit: Exit::Violated })?;

        let bound = chosen.name.text.clone();
        let fingerprint = fingerprint(&declaration, &bound);
        let rules = rules_of(&declaration.lowered);
        Ok(Self { rules, bound, input, exploration, is_bound_derived: false, checks: None, fingerprint, declaration })
    }

    pub(super) fn system(&self) -> &LoweredSystem {
        &self.declaration.lowered
    }

    /// Searches for the nearest world that satisfies a condition. The name of a state stands for "some row is in it".
    pub(super) fn search(&self, condition: &str) -> Result<SearchResult, Vec<Diagnostic>> {
        let text = &self.declaration.text;
        // A Rust file has the declaration in its `lifecycle!`; any other text is the declaration itself. The text
        // was parsed before, so an error in splitting it into tokens needs no report.
        let in_macro = source::lifecycles(text).ok().and_then(|mut found| found.pop());
        let tokens = in_macro.or_else(|| source::tokens(text).ok()).unwrap_or_default();

        let expanded = self.condition_for_state(condition);
        let condition = selvedge_spec::parse_search_condition(tokens, expanded.as_deref().unwrap_or(condition))?;
        Ok(self.exploration.nearest(&condition))
    }

    /// The condition that some row is in a state, if the text is the name of one.
    fn condition_for_state(&self, text: &str) -> Option<String> {
        let conditions = self.system().entities.iter().filter_map(|entity| {
            let state = entity.states.iter().find(|state| state.name.text.eq_ignore_ascii_case(text.trim()))?;
            Some(format!("(some row in r#{}: row in r#{})", entity.name, state.name))
        });
        conditions.reduce(|all, next| format!("{all} || {next}"))
    }
}

fn require_listable(bound: &Bound, count: u128, items: &str) -> Result<(), CommandError> {
    if count > MAX_LISTED {
        let message = format!("the bound `{}` has {count} {items}, more than the {MAX_LISTED}", bound.name);
        return Err(CommandError::usage(format!("{message} that a page can show: choose another with `--bound`")));
    }
    Ok(())
}
