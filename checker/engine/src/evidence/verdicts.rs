//! Gives each rule its verdict and its scope.
//!
//! The *scope* says how far a verdict reaches: to every world, a bound, an example, or only what was tried. A *search*
//! is here one without a bound (`cutoff`), and the *grounds* of a rule describe the methods that have covered it.
//!
//! 1. `searched_report` judges each rule as if the searches had covered everything. A path from a derived bound
//!    takes the place of that result.
//! 2. `limit_to_evidence` withdraws the verdicts that the evidence does not carry. Only a proof gets [`Extent::Unbounded`].
//! 3. `use_bound` takes the verdict of a search within a bound where that says more.
//! 4. `with_first_rows` restricts the proofs that depend on the first rows of the bound.

use super::{Evidence, RuleEvidence};
use crate::entity_reads::fixed_entity;
use crate::report::internal::{Omissions, judged};
use crate::report::{CheckRun, Extent, FoundHazard, Report, RuleReport, VerdictScope};
use crate::rules::{Builtin, Kind, RuleId, RuleInfo, RuleRef, TimerRule, rules_of};
use crate::support::numbers::plural;
use crate::verdict::Verdict;
use selvedge_spec::internal::searched_condition;
use selvedge_spec::ir::{Bound, Name, RuleBody, RuleKind};

const METHOD: &str = "explored one world for each arrangement (order type) of the values; this assumes that the code, \
                      like its declaration, uses no other constants, operations and rows";

const METHOD_WITH_LISTS: &str = "executed random runs, because lists, sets or the lengths of texts matter; the grounds name \
                                 each proof";

const METHOD_WITH_RUNS: &str = "executed random runs, with real instants and the outbox's order of delivery; the grounds \
                                name each proof";

const MAY_BE_VACUOUS: &str = "no step breaks the rule, but no search reached its premise, so it may be vacuous";

/// The kind of evidence that decides a rule.
#[derive(Clone, Copy, PartialEq)]
enum RuleForm {
    /// A proof, or a counterexample.
    Safety,
    /// An example, or a proof that there is none.
    Reachability,
    /// For a liveness rule, a ranking function or a fair run that waits forever.
    Progress,
    /// A check within a bound, for this reason.
    Bounded(&'static str),
}

/// The result of a rule, and how far it reaches.
struct Judgement {
    /// `None` if the rule does not apply.
    rule: Option<RuleReport>,
    scope: VerdictScope,
}

impl Evidence<'_> {
    /// Returns true if a proof or a counterexample decides a rule.
    pub(super) fn is_safety_rule(&self, rule: RuleId) -> bool {
        self.form(rule) == RuleForm::Safety
    }

    /// Returns true if the declared rule at `index` claims safety beyond all bounds, and no path breaks it.
    pub(crate) fn is_unbroken(&self, index: usize) -> bool {
        let rule = RuleId::declared(index);
        self.is_safety_rule(rule) && !self.has_path(rule)
    }

    /// Returns true if a declared safety rule is selected, and has neither a proof nor a counterexample.
    pub(crate) fn is_open(&self, index: usize) -> bool {
        let evidence = &self.rules[RuleId::declared(index).0];
        self.is_unbroken(index) && !evidence.is_proof() && !evidence.is_skipped
    }

    pub(crate) fn has_open_rule(&self) -> bool {
        (0..self.setting.system.rules.len()).chain(self.timer_rule()).any(|rule| self.is_open(rule))
    }

    /// Lists those of the built-in and declared safety rules whose names pass a test.
    pub(super) fn safety_rules(&self, is_listed: &dyn Fn(&str) -> bool) -> Vec<RuleId> {
        let rules = rules_of(self.setting.system).into_iter().enumerate().filter(|(_, rule)| is_listed(&rule.name));
        rules.map(|(index, _)| RuleId(index)).filter(|rule| self.is_safety_rule(*rule)).collect()
    }

    /// Returns the index that `timers_advance` has after the declared rules, if the induction is to prove it.
    pub(crate) fn timer_rule(&self) -> Option<usize> {
        let system = self.setting.system;
        (self.has_report && system.has_timers()).then_some(system.rules.len() + TimerRule::TimersAdvance as usize)
    }

    fn form(&self, rule: RuleId) -> RuleForm {
        let declared = match rule.rule() {
            RuleRef::Builtin(Builtin::RowsComeBack) => {
                return RuleForm::Bounded("liveness needs a bound, because a run can use up the values of a type");
            }
            RuleRef::Builtin(
                Builtin::EveryOutcomeReached
                | Builtin::EveryMoveReached
                | Builtin::EveryStateReached
                | Builtin::EveryCellReached,
            ) => return RuleForm::Reachability,
            RuleRef::Declared(index) if let Some(declared) = self.setting.system.rules.get(index) => declared,
            _ if TimerRule::of(self.setting.system, rule) == Some(TimerRule::TimePasses) => {
                return RuleForm::Bounded("only a bound limits the delays");
            }
            RuleRef::Builtin(_) | RuleRef::Declared(_) => return RuleForm::Safety,
        };
        let is_found = searched_condition(declared).is_some() && self.has_path(rule);
        match declared.kind {
            RuleKind::Eventually if self.rules[rule.0].rank.is_some() || self.has_path(rule) => RuleForm::Progress,
            RuleKind::Eventually => {
                RuleForm::Bounded("a rank needs Z3, and `P leads to Q` about one row with a fair command or a timer")
            }
            _ if !declared.within.is_empty() && !is_found => RuleForm::Bounded("the rule names its bounds"),
            RuleKind::Always | RuleKind::Never => RuleForm::Safety,
            RuleKind::Reach | RuleKind::Hazard => RuleForm::Reachability,
        }
    }

    /// Completes the evidence before it is read. The built-in rules get the random runs as their grounds if no search
    /// has tested them, and the declared rules about coverage get the evidence of `every_outcome_reached`. It only
    /// copies, so every reader may call it again.
    fn complete_evidence(&mut self) {
        let system = self.setting.system;
        if self.reason_for_runs.is_some() && (self.run_count > 0 || self.runs_stop.is_some()) {
            for rule in Builtin::ALL {
                self.rules[rule.index()].grounds = vec![format!("tried {}", plural(self.run_count, "random run"))];
                self.rules[rule.index()].stop = self.runs_stop.map(|stop| stop.reason().to_owned());
            }
        }

        let is_resettable = system.entities.iter().any(|entity| entity.is_resettable);
        self.found.rulings[Builtin::RowsComeBack.index()].exercised = is_resettable.into();
        for (index, rule) in system.rules.iter().enumerate() {
            if matches!(rule.body, RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState) {
                let coverage = self.rules[Builtin::EveryOutcomeReached.index()].clone();
                let own = &mut self.rules[RuleId::declared(index).0];
                *own = RuleEvidence { is_skipped: own.is_skipped, ..coverage };
            }
        }
    }

    /// Judges a rule by the methods without a bound. `searched` has the rules of [`Self::searched_report`].
    fn judge(&self, id: RuleId, name: &str, searched: &[RuleReport]) -> Judgement {
        let with_path = self.rules[id.0].from_derived_bound.as_ref();
        let mut rule = with_path.or_else(|| searched.iter().find(|rule| rule.name == name)).cloned();
        let scope = self.limit_to_evidence(id, rule.as_mut());
        Judgement { rule, scope }
    }

    /// Judges a rule, and takes its result from the check within a bound where that says more.
    fn judge_with_bound(&self, id: RuleId, info: &RuleInfo, searched: &[RuleReport]) -> Judgement {
        let mut judgement = self.judge(id, &info.name, searched);
        if self.rules[id.0].is_skipped && !self.has_path(id) {
            judgement.rule = None;
        }

        if let Some(bounded) = &self.bounded
            && self.needs_bound(id, &judgement)
        {
            let within = bounded.rules.iter().find(|rule| rule.name == info.name).cloned();
            // A search that ended early has not shown that a built-in rule has no instance.
            let is_unknown = info.kind == Kind::Builtin && within.is_none() && bounded.incomplete.is_some();
            if !is_unknown {
                use_bound(self.form(id), &bounded.bound, within, &mut judgement);
            }
        }
        judgement
    }

    /// Lists the rules about which a check within a bound can say more.
    pub(crate) fn rules_for_bound(&mut self) -> Vec<RuleId> {
        self.complete_evidence();
        let searched = self.searched_report().rules;

        let mut rules = Vec::new();
        for (index, info) in rules_of(self.setting.system).iter().enumerate() {
            let judgement = self.judge(RuleId(index), &info.name, &searched);
            if self.needs_bound(RuleId(index), &judgement) {
                rules.push(RuleId(index));
            }
        }
        rules
    }

    /// Returns true if a check within a bound would only test the built-in rules further, after the random runs.
    pub(crate) fn needs_bound_only_as_test(&mut self) -> bool {
        !self.has_searches && self.rules_for_bound().iter().all(|it| self.is_tested(*it) || self.has_no_instance(*it))
    }

    /// Reports on the evidence so far.
    pub(crate) fn report(&mut self) -> Report {
        self.complete_evidence();
        let mut report = self.searched_report();
        let mut beyond = self.report.clone();
        let searched = std::mem::take(&mut report.rules);

        for (index, info) in rules_of(self.setting.system).iter().enumerate() {
            let id = RuleId(index);
            let Judgement { rule, scope } = self.judge_with_bound(id, info, &searched);
            let Some(rule) = rule else {
                report.not_applicable.push(info.name.clone());
                continue;
            };
            if rule.kind == Kind::Hazard && rule.verdict == Verdict::Holds {
                report.findings.push(FoundHazard::of(&rule));
            }
            if rule.verdict == Verdict::Holds && self.holds_for_too_few_values(id) {
                Omissions::of_mut(&mut report).with_too_few_values.push(rule.name.clone());
            }
            let scope = self.with_first_rows(id, scope);
            beyond.scopes.push((rule.name.clone(), scope));
            report.rules.push(rule);
        }

        if let Some(bounded) = &self.bounded
            && self.setting.bound.is_some()
            && bounded.coverage.cells.reached > report.coverage.cells.reached
        {
            report.coverage.clone_from(&bounded.coverage);
            report.cells.clone_from(&bounded.cells);
        }
        Omissions::of_mut(&mut report).false_where_skipped.clone_from(&self.false_where_skipped);
        Omissions::of_mut(&mut report).with_overlong_runs = self.rules_with(|rule| rule.overlong_run.is_some());
        Omissions::of_mut(&mut report).with_mixed_tenants = self.rules_with(|rule| rule.fails_with_mixed_tenants);
        Omissions::of_mut(&mut report).missing_solver.clone_from(&self.missing_solver);
        beyond.notes.extend(self.notes_on_proofs());
        report.unbounded = Some(beyond);
        report.incomplete = self.incomplete(&report);
        report.bound_says = self.summary(&report);
        report.bound_says += &self.summary_of_liveness(&report);
        report.seconds = self.setting.started.elapsed().as_secs_f64();
        judged(report)
    }

    /// Returns true if a check within a bound can say more about a rule.
    fn needs_bound(&self, id: RuleId, Judgement { rule, scope }: &Judgement) -> bool {
        if self.rules[id.0].is_skipped || self.rules[id.0].from_derived_bound.is_some() {
            return false;
        }
        if TimerRule::of(self.setting.system, id) == Some(TimerRule::TimePasses) {
            // Only a delay of 0 can keep time from passing.
            return self.setting.bound.is_some_and(|bound| bound.delay.contains(&Some(0)));
        }
        if self.form(id) == RuleForm::Progress {
            // A proof does not show that the premise ever holds.
            return self.found.rulings[id.0].exercised == 0;
        }
        if self.setting.bound.is_none() {
            // Without a declared bound, only liveness rules take their verdict from a derived one.
            return self.setting.declared_rule(id).is_some_and(|rule| matches!(rule.body, RuleBody::Run(_)));
        }
        scope.extent == Extent::Tried || rule.as_ref().is_some_and(|rule| rule.verdict == Verdict::Incomplete)
    }

    /// Returns true for a built-in rule that holds if the rows and values tried do not break it.
    fn is_tested(&self, id: RuleId) -> bool {
        let is_builtin = matches!(id.rule(), RuleRef::Builtin(_));
        let evidence = &self.rules[id.0];
        is_builtin && self.is_safety_rule(id) && evidence.stop.is_none() && !evidence.grounds.is_empty()
    }

    /// Returns true for `rows_come_back` if no entity is resettable.
    fn has_no_instance(&self, id: RuleId) -> bool {
        id == Builtin::RowsComeBack.into() && self.found.rulings[id.0].exercised == 0
    }

    /// Restricts the scope of a proof to the first rows from which it starts.
    fn with_first_rows(&self, id: RuleId, mut scope: VerdictScope) -> VerdictScope {
        let Some(bound) = self.setting.bound else { return scope };
        if scope.extent != Extent::Unbounded {
            return scope;
        }

        if let Some(entity) = fixed_entity(self.setting.places.system, self.setting.declared_rule(id)) {
            let entity = &self.setting.places.system.entity(entity).name;
            scope.extent = Extent::Bound;
            scope.bound = Some(bound.name.text.clone());
            scope.reason = format!(
                "proved for every input, but no command creates a `{entity}`, so only for the first rows of the bound"
            );
        } else if !bound.start.is_empty() {
            scope.reason += &format!("; from the first rows of the bound `{}`", bound.name);
        }
        scope
    }

    /// Reports on each rule as if the searches had covered everything.
    fn searched_report(&self) -> Report {
        let system = self.setting.system;
        // A report is built for a bound, so an empty one stands in.
        let bound = &Bound {
            name: Name { text: String::new(), at: system.name.at },
            docs: String::new(),
            keys: Vec::new(),
            inputs: system.commands.iter().map(|command| vec![Vec::new(); command.inputs.len()]).collect(),
            late: Vec::new(),
            messages: Vec::new(),
            delay: Vec::new(),
            skew: Vec::new(),
            start: Vec::new(),
            derived: Vec::new(),
        };

        let declaration = self.setting.declaration;
        let subject = self.subject;
        let engine = self.setting.options.engine;
        let took = self.setting.started.elapsed();
        let method = match (self.has_searches, self.setting.uses_elements) {
            (false, _) => METHOD_WITH_RUNS,
            (_, true) => METHOD_WITH_LISTS,
            _ => METHOD,
        };
        let run = CheckRun { declaration, bound, commands: &self.commands, engine, subject, symmetry: false, took };

        Report {
            declaration: self.setting.lowered.clone(),
            bound: "none".to_owned(),
            method: method.to_owned(),
            factors: Vec::new(),
            commands: 0,
            findings: Vec::new(),
            not_applicable: Vec::new(),
            ..run.report(&self.found)
        }
    }

    /// Withdraws a verdict that the evidence does not carry, and returns the scope of what remains.
    fn limit_to_evidence(&self, id: RuleId, rule: Option<&mut RuleReport>) -> VerdictScope {
        let form = self.form(id);
        let evidence = &self.rules[id.0];
        let Some(rule) = rule else {
            let extent = if evidence.is_proof() { Extent::Unbounded } else { Extent::Tried };
            return VerdictScope { extent, bound: None, reason: evidence.describe() };
        };

        let (extent, reason) = match form {
            // Only a bound decides such a rule, and none has so far.
            RuleForm::Bounded(why) if evidence.from_derived_bound.is_none() => {
                rule.verdict = Verdict::Incomplete;
                let failure = if rule.kind == Kind::Eventually { evidence.failed_induction.clone() } else { None };
                (Extent::Tried, failure.unwrap_or_else(|| why.to_owned()))
            }
            // An executed path stands by itself.
            _ if rule.path.is_some() || form == RuleForm::Reachability && rule.verdict == Verdict::Holds => {
                (Extent::Example, evidence.path_origin.unwrap_or_default().to_owned())
            }
            // A proof keeps the verdict. But an induction does not show that the premise never holds.
            _ if evidence.is_proof() => {
                if evidence.is_inductive && rule.verdict == Verdict::Vacuous {
                    rule.verdict = Verdict::Incomplete;
                    MAY_BE_VACUOUS.clone_into(&mut rule.detail);
                }
                (Extent::Unbounded, evidence.describe())
            }
            // There is neither a proof nor a path, which is enough for only two kinds of rules.
            _ => {
                let passes = self.is_tested(id) || rule.verdict == Verdict::Holds && self.holds_for_too_few_values(id);
                rule.verdict = if passes { Verdict::Holds } else { Verdict::Incomplete };
                (Extent::Tried, evidence.describe())
            }
        };
        VerdictScope { extent, bound: None, reason }
    }

    /// Returns true if a safety rule lacks its proof only for want of values, and the user has not asked for proofs.
    ///
    /// Earlier releases pass such a rule, and only a counterexample may change their exit code of 0. So it holds for the
    /// values tried, and the headline counts it as not proved.
    pub(super) fn holds_for_too_few_values(&self, rule: RuleId) -> bool {
        let evidence = &self.rules[rule.0];
        let lacks_only_values = evidence.too_few_values.is_some() && evidence.covers_known_values();
        lacks_only_values && self.is_safety_rule(rule) && !self.setting.options.unbounded.enabled
    }
}

/// Replaces an open verdict by the one within the bound, where that says more.
fn use_bound(form: RuleForm, bound: &str, bounded: Option<RuleReport>, Judgement { rule, scope }: &mut Judgement) {
    let holds = bounded.as_ref().is_some_and(|rule| rule.verdict == Verdict::Holds);
    let has_path = bounded.as_ref().is_some_and(|rule| rule.path.is_some());
    let says_more = holds || has_path || matches!(form, RuleForm::Bounded(_));
    if !says_more {
        return;
    }

    scope.extent = match form {
        RuleForm::Bounded(_) => Extent::Bound,
        _ if has_path => Extent::Example,
        RuleForm::Reachability => Extent::Example,
        // The bound only had to show that the premise of a proved rule occurs.
        RuleForm::Safety | RuleForm::Progress if scope.extent == Extent::Unbounded => Extent::Unbounded,
        RuleForm::Safety | RuleForm::Progress => Extent::Bound,
    };
    match scope.extent {
        Extent::Example => scope.reason.clear(),
        Extent::Bound => scope.bound = Some(bound.to_owned()),
        Extent::Unbounded | Extent::Tried => {}
    }
    *rule = bounded;
}
