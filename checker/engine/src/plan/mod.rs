//! The plan of a check: which bounds are searched, and which methods run when. All of them add to one
//! [ledger](crate::ledger), which alone gives the verdicts.
//!
//! | module | job |
//! |---|---|
//! | `mode`, `run` | choose the steps of a check, and take them in order |
//! | `declared_bounds`, `budget` | search the declared bounds, each with its share of work |
//! | `rounds`, `filter` | apply the methods of an attempt, apart from those that the caller leaves out |
//! | `methods`, `solver_methods` | say what each method does in each round |
//! | `derived`, `liveness` | search bounds that the user has not declared |
//! | `advice` | says what to do about a check that is incomplete or vacuous |
//! | `proofs` | applies only the methods that lead to a proof by induction, for migrations |
//! | `exchange` | applies only the runs, which `diff` and `migrate` take from one version to another |
//! | `refutation` | applies only the cheapest searches, to many variants of a declaration |

mod advice;
mod budget;
mod declared_bounds;
mod derived;
pub(crate) mod exchange;
mod filter;
mod liveness;
mod methods;
mod mode;
#[cfg(feature = "solver")]
pub(crate) mod proofs;
mod refutation;
mod rounds;
mod run;
#[cfg(feature = "solver")]
mod solver_methods;

use crate::support::Instant;
pub use refutation::RefutationPlan;
use selvedge_report::declaration::on_32_bits;
use selvedge_report::verdict::Verdict;

use crate::declaration::{CommandError, Declaration};
use crate::evidence::{MakeSubject, interpreter};
use crate::options::Options;
use crate::report::{Report, open_rules};
use crate::rules::rules_of;
use filter::MethodFilter;
use run::Check;
use selvedge_spec::spelling::nearest;
use std::fmt;

/// A check with every method, as `selvedge check` runs it: all declared bounds, random runs, derived bounds and proofs.
///
/// A declared rule passes if it is proved, or if `within` limits it to bounds that were searched to their end.
/// [`Options::bound`] limits all rules to one bound, and [`Options::unbounded`] skips the bounds that no rule names.
///
/// ```
/// use selvedge_engine::declaration::Declaration;
/// use selvedge_engine::{CheckPlan, Options, Verdict};
///
/// let text = "context hall {
///     entity Guest { key id: Int; states initial final Here; }
///     command Enter(id: Int) on Guest[id] { came when absent => create; again otherwise => keep; }
///     always alone: count(guest in Guest) <= 1;
///     bound one { Guest: 1; }
/// }";
/// let declaration = Declaration::parse("hall.life", text, false).unwrap();
/// let report = CheckPlan::new().check_interpreted(&declaration, &Options::default()).unwrap();
/// assert_eq!(report.verdict, Verdict::Violated);
/// ```
#[derive(Clone, Copy, Default)]
pub struct CheckPlan<'a> {
    rules: &'a [String],
    observer: Option<&'a dyn Fn(&PlanProgress<'_>)>,
    /// Gets the new text of the proof file.
    keeper: Option<&'a dyn Fn(&str)>,
    filter: MethodFilter<'a>,
}

/// The state of a check before one of its methods.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct PlanProgress<'a> {
    /// The name of the method, for people.
    pub method: &'a str,
    /// The number of the round in which the method works, from 1; `None` for the search of a declared bound.
    pub round: Option<u8>,
    /// The report on the methods so far; `None` before the first.
    pub report: Option<&'a Report>,
}

impl PlanProgress<'_> {
    /// Lists the declared rules that the methods so far have neither proved nor refuted.
    #[must_use]
    pub fn open_rules(&self) -> Vec<&str> {
        self.report.map(open_rules).unwrap_or_default()
    }
}

impl<'a> CheckPlan<'a> {
    /// The plan for all rules.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Decides only the rules of these names, unless there are none. The others can still serve a proof as lemmas.
    #[must_use]
    pub fn only_rules(self, rules: &'a [String]) -> Self {
        Self { rules, ..self }
    }

    /// Calls a function before each method.
    #[must_use]
    pub fn observed_by(self, observer: &'a dyn Fn(&PlanProgress<'_>)) -> Self {
        Self { observer: Some(observer), ..self }
    }

    /// Calls a function at the end with the new text of the declaration's proof file, unless a rule is violated.
    #[must_use]
    pub fn keeping_proofs(self, keeper: &'a dyn Fn(&str)) -> Self {
        Self { keeper: Some(keeper), ..self }
    }

    /// Checks the declaration by interpretation alone. For generated code, see
    /// [`GeneratedSystem::check`](crate::GeneratedSystem::check).
    ///
    /// # Errors
    /// If a rule is unknown, the bound is unknown or too large, or this build lacks the engine.
    pub fn check_interpreted(self, declaration: &Declaration, options: &Options) -> Result<Report, CommandError> {
        self.check(declaration, options, &interpreter)
    }

    pub(crate) fn check(
        self,
        declaration: &Declaration,
        options: &Options,
        make: MakeSubject<'_>,
    ) -> Result<Report, CommandError> {
        require_rules(declaration, self.rules)?;
        if let Some(name) = &options.bound {
            self.require_rules_to_apply_within(declaration, name)?;
        }

        let started = Instant::now();
        let report = Check::new(self, declaration, options, make)?.run()?;
        let (Verdict::Holds, Some(narrow)) = (report.verdict, on_32_bits(declaration)) else { return Ok(report) };
        let options = options.remaining_since(started, options.bound.as_deref());
        let mut on_narrow = Check::new(Self { keeper: None, ..self }, &narrow, &options, &interpreter)?.run()?;
        if on_narrow.verdict == Verdict::Holds {
            return Ok(report);
        }
        on_narrow
            .unbounded
            .get_or_insert_default()
            .notes
            .insert(0, "This is the result where a `usize` has 32 bits. With 64 bits, all rules hold.".to_owned());
        Ok(on_narrow)
    }

    /// Refuses a rule that is selected by name, if its `within` leaves out the bound of this name.
    fn require_rules_to_apply_within(self, declaration: &Declaration, name: &str) -> Result<(), CommandError> {
        // An unknown bound is reported by the step that searches it.
        let Ok((bound, _)) = declaration.bound(Some(name)) else { return Ok(()) };

        let mut selected = declaration.lowered.rules.iter().filter(|rule| self.rules.contains(&rule.name.text));
        if let Some(rule) = selected.find(|rule| !rule.is_decided_within(bound)) {
            let problem = format!("the rule `{}` does not apply within the bound `{name}`", rule.name);
            return Err(CommandError::usage(format!("{problem}: choose a bound that its `within` names")));
        }
        Ok(())
    }

    fn selects(self, rule: &str) -> bool {
        self.rules.is_empty() || self.rules.iter().any(|name| name == rule)
    }
}

impl fmt::Debug for CheckPlan<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("CheckPlan").field("rules", &self.rules).finish_non_exhaustive()
    }
}

/// Switches off some methods, to measure what they add. Each is given as `NAME`, or as `NAME:ROUND` for its work in
/// one round.
///
/// # Errors
/// If no method has one of the names.
pub fn without_methods<'a>(plan: CheckPlan<'a>, omitted: &'a [String]) -> Result<CheckPlan<'a>, CommandError> {
    let filter = MethodFilter { omitted, ..plan.filter };
    filter.check_names()?;
    Ok(CheckPlan { filter, ..plan })
}

/// Lets a check within one bound also try to prove its rules, with the lemmas that it is given. A missing proof does not fail it.
#[must_use]
pub fn trying_proofs(plan: CheckPlan<'_>) -> CheckPlan<'_> {
    CheckPlan { filter: MethodFilter { only_proves: true, ..plan.filter }, ..plan }
}

/// Switches off the searches of small derived bounds, so that a test sees what the proofs and the runs decide alone.
#[must_use]
pub fn without_derived_bounds(plan: CheckPlan<'_>) -> CheckPlan<'_> {
    CheckPlan { filter: MethodFilter { omits_derived_bounds: true, ..plan.filter }, ..plan }
}

/// Makes sure that each name is that of a declared or a built-in rule.
///
/// # Errors
/// If one is not. The message has the nearest name.
pub fn require_rules(declaration: &Declaration, names: &[String]) -> Result<(), CommandError> {
    let rules = rules_of(&declaration.lowered);
    let Some(name) = names.iter().find(|name| rules.iter().all(|rule| rule.name != **name)) else { return Ok(()) };

    let near = nearest(name, rules.iter().map(|rule| rule.name.as_str()));
    let near = near.map_or(String::new(), |near| format!(", did you mean `{near}`?"));
    Err(CommandError::usage(format!("no rule is called `{name}`{near}")))
}
