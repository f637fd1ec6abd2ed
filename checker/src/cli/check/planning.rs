//! Turns the arguments of `selvedge check` into a list of checks.
//!
//! A target usually gets one check. Only the compiled examples get several, if no target is named:
//!
//! - The *main job*, which names no bound either, checks each example within each of its `main_bounds`. With the first,
//!   it also tries the proofs.
//! - A system with a controller (`is_loop`) is checked under each *policy*, which is a variant of that controller.

use crate::cli::target::CliTarget;
use crate::cli::{CheckArgs, ExactArgs};
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::__private::progress::Watch;
use selvedge_engine::__private::unbounded::UnboundedOptions;
use selvedge_engine::Options;
use selvedge_report::report::{Caption, Report};
use selvedge_systems::example::PolicyCheck;
use std::sync::Arc;
use std::time::Duration;

/// A target with one bound and one policy.
pub(super) struct PlannedCheck<'a> {
    pub(super) target: &'a CliTarget,
    /// The policy, if the target is a loop.
    pub(super) policy: Option<&'static dyn PolicyCheck>,
    pub(super) options: Options,
    /// True if the check also tries the proofs, although it is limited to a bound.
    pub(super) tries_proofs: bool,
}

impl PlannedCheck<'_> {
    /// Returns true if a report is about the same declaration and policy.
    pub(super) fn matches(&self, report: &Report) -> bool {
        report.path == self.target.declaration.path && report.subject.policy() == self.policy.map(PolicyCheck::name)
    }

    /// The words about the check in an overview; `None` unless the target is an example.
    pub(super) fn caption(&self) -> Option<Caption> {
        let caption = self.target.example?.caption;
        Some(self.policy.map_or(caption, |policy| Caption { holds: policy.holds(), ..caption }))
    }
}

/// The options that all checks have in common.
pub(super) fn check_options(args: &CheckArgs, watch: Arc<Watch>) -> Options {
    let ExactArgs { symmetry, no_symmetry, memory } = args.exact;
    Options {
        bound: args.bound.clone(),
        engine: args.engine.unwrap_or_default(),
        limits: Limits {
            depth: args.max_depth,
            worlds: args.max_worlds,
            time: args.timeout.map(Duration::from_secs),
            bytes: memory.map(|mebibytes| mebibytes.saturating_mul(1 << 20)),
            fail_fast: args.fail_fast,
        },
        symmetry,
        no_symmetry,
        threads: args.threads.map(std::num::NonZero::get),
        watch,
        unbounded: UnboundedOptions {
            // The search of one bound has no proofs to certify.
            enabled: args.unbounded
                || (args.certificate.is_some() && (args.bound.is_some() || uses_default_targets(args))),
            solver: args.solver.clone(),
            certificate: args.certificate.is_some(),
            // If more messages wait than the bound has room for, try again without a bound.
            after_full_room: true,
        },
    }
}

/// Lists the checks of a target.
pub(super) fn checks_of<'a>(args: &CheckArgs, target: &'a CliTarget, common: &Options) -> Vec<PlannedCheck<'a>> {
    let mut options = common.clone();
    let mut bounds = vec![options.bound.clone()];

    // The check of all examples has to be quick, and to work without Z3.
    if is_main_job(args)
        && let Some(example) = target.example
    {
        bounds = example.main_bounds.iter().map(|&bound| Some(bound.to_owned())).collect();
        // An option of the exact engine asks for that engine.
        if args.engine.is_none() && args.exact == ExactArgs::default() {
            options.engine = example.main_engine;
        }
    }

    let mut checks = Vec::new();
    for policy in policies(args, target) {
        checks.extend(bounds.iter().enumerate().map(|(index, bound)| PlannedCheck {
            target,
            policy,
            tries_proofs: is_main_job(args) && index == 0,
            options: Options { bound: bound.clone(), ..options.clone() },
        }));
    }
    checks
}

pub(super) fn uses_default_targets(args: &CheckArgs) -> bool {
    args.targets.is_empty()
}

/// Returns true if the arguments choose neither the systems nor their bounds.
pub(super) fn is_main_job(args: &CheckArgs) -> bool {
    uses_default_targets(args) && args.bound.is_none() && !args.unbounded && args.certificate.is_none()
}

/// The policies under which a target is checked. One that is no loop is checked once, under `None`.
fn policies(args: &CheckArgs, target: &CliTarget) -> Vec<Option<&'static dyn PolicyCheck>> {
    let mut all = target.policies().iter().copied();
    match &args.policy {
        Some(name) => vec![all.find(|policy| policy.name().word == name)],
        None if uses_default_targets(args) && target.is_loop() => all.map(Some).collect(),
        None => vec![all.next()],
    }
}
