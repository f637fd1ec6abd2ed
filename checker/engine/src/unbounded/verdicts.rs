//! Gives each rule its verdict and its scope.

use super::UnboundedCheck;
use super::derived_bound::has_all_fair_inputs;
use super::fixed_rows::fixed_entity;
use crate::bounded::check_within_bound;
use crate::checklist::Finding;
use crate::declaration::{CommandError, Declaration};
use crate::options::Options;
use crate::report::internal::{finding_of, judged};
use crate::report::{CheckRun, Extent, FoundHazard, Report, RuleReport, VerdictScope};
use crate::rules::{Builtin, Kind, RuleId, RuleRef, TimerRule, rules_of};
use crate::verdict::Verdict;
use selvedge_spec::internal::searched_condition;
use selvedge_spec::ir::{Bound, Name, RuleBody, RuleKind};

const METHOD: &str = "explored one world for each arrangement (order type) of the values; this assumes that the code, \
                      like its declaration, uses no other constants, operations and rows";

const METHOD_WITH_LISTS: &str = "executed random runs, because lists, sets or the lengths of texts matter; the grounds name \
                                 each proof";

const METHOD_WITH_RUNS: &str = "executed random runs, with real instants and the outbox's order of delivery; the grounds \
                                name each proof";

/// The most worlds of a search within the bound that only adds to the runs as a test of the built-in rules.
const TESTED_WORLDS: usize = 5_000;

/// The most worlds of a search within a derived bound: with time, and without.
const DERIVED_WORLDS: (usize, usize) = (10_000, 200_000);

/// The wider derived bound is tried only if the limit leaves room for this many times the worlds of the narrow one.
const WIDER_FACTOR: usize = 100;

/// The kind of evidence that decides a rule.
#[derive(Clone, Copy, PartialEq)]
enum RuleForm {
    /// A proof, or a counterexample.
    Safety,
    /// An example, or a proof that there is none.
    Reachability,
    /// A check within a bound, for this reason.
    Bounded(&'static str),
}

impl UnboundedCheck<'_> {
    /// Returns true if a declared rule claims safety beyond all bounds, and no path breaks it.
    pub(super) fn is_unbroken(&self, index: usize) -> bool {
        let rule = RuleId::declared(index);
        self.form(rule) == RuleForm::Safety && self.path_length(rule) == usize::MAX
    }

    /// Returns true if such a rule has no proof yet.
    pub(super) fn is_open(&self, index: usize) -> bool {
        self.is_unbroken(index) && !self.evidence[RuleId::declared(index).0].is_proof()
    }

    pub(super) fn has_open_rule(&self) -> bool {
        (0..self.system().rules.len()).chain(self.timer_rule()).any(|rule| self.is_open(rule))
    }

    /// Lists those of the built-in and declared safety rules whose names pass a test.
    pub(super) fn safety_rules(&self, is_listed: &dyn Fn(&str) -> bool) -> Vec<RuleId> {
        let rules = rules_of(self.system()).into_iter().enumerate().filter(|(_, rule)| is_listed(&rule.name));
        rules.map(|(index, _)| RuleId(index)).filter(|rule| self.form(*rule) == RuleForm::Safety).collect()
    }

    /// Returns the index that `timers_advance` has after the declared rules, if the induction is to prove it.
    pub(super) fn timer_rule(&self) -> Option<usize> {
        let system = self.system();
        (self.has_report && system.has_timers()).then_some(system.rules.len() + TimerRule::TimersAdvance as usize)
    }

    fn form(&self, rule: RuleId) -> RuleForm {
        let liveness = RuleForm::Bounded("liveness needs a bound, because a run can use up the values of a type");
        let declared = match rule.rule() {
            RuleRef::Builtin(Builtin::RowsComeBack) => return liveness,
            RuleRef::Builtin(
                Builtin::EveryOutcomeReached
                | Builtin::EveryMoveReached
                | Builtin::EveryStateReached
                | Builtin::EveryCellReached,
            ) => return RuleForm::Reachability,
            RuleRef::Declared(index) if let Some(declared) = self.system().rules.get(index) => declared,
            _ if TimerRule::of(self.system(), rule) == Some(TimerRule::TimePasses) => {
                return RuleForm::Bounded("only a bound limits the delays");
            }
            RuleRef::Builtin(_) | RuleRef::Declared(_) => return RuleForm::Safety,
        };
        let is_found = searched_condition(declared).is_some() && self.path_length(rule) < usize::MAX;
        match declared.kind {
            RuleKind::Eventually => liveness,
            _ if !declared.within.is_empty() && !is_found => RuleForm::Bounded("the rule names its bounds"),
            RuleKind::Always | RuleKind::Never => RuleForm::Safety,
            RuleKind::Reach | RuleKind::Hazard => RuleForm::Reachability,
        }
    }

    pub(super) fn into_report(mut self, subject: &'static str) -> Result<Report, CommandError> {
        let system = self.system();
        let is_resettable = system.entities.iter().any(|entity| entity.is_resettable);
        self.found.rulings[Builtin::RowsComeBack.index()].exercised = is_resettable.into();
        for (index, rule) in system.rules.iter().enumerate() {
            if matches!(rule.body, RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState) {
                self.evidence[RuleId::declared(index).0] = self.evidence[Builtin::EveryOutcomeReached.index()].clone();
            }
        }
        let mut report = self.searched_report(subject);
        let searched = std::mem::take(&mut report.rules);

        let infos = rules_of(system);
        let mut verdicts = Vec::new();
        for (index, info) in infos.iter().enumerate() {
            let mut rule = searched.iter().find(|rule| rule.name == info.name).cloned();
            let scope = self.scope(RuleId(index), rule.as_mut());
            let needs_bound = self.needs_bound(RuleId(index), rule.as_ref(), &scope);
            verdicts.push((rule, scope, needs_bound));
        }
        let undecided: Vec<_> = (0..infos.len()).filter(|index| verdicts[*index].2).map(RuleId).collect();
        let bounded = self.check_bound(&undecided)?;

        for (index, (info, (mut rule, mut scope, needs_bound))) in infos.iter().zip(verdicts).enumerate() {
            let id = RuleId(index);
            if let Some(bounded) = bounded.as_ref().filter(|_| needs_bound) {
                let within = bounded.rules.iter().find(|rule| rule.name == info.name).cloned();
                // A search that ended early has not shown that a built-in rule has no instance.
                if within.is_some() || bounded.incomplete.is_none() || info.kind != Kind::Builtin {
                    use_bound(self.form(id), &bounded.bound, within, &mut rule, &mut scope);
                }
            }
            let Some(rule) = rule else {
                report.not_applicable.push(info.name.clone());
                continue;
            };
            if rule.kind == Kind::Hazard && rule.verdict == Verdict::Holds {
                report.findings.push(FoundHazard::of(&rule));
            }
            let scope = self.with_first_rows(id, scope);
            self.report.scopes.push((rule.name.clone(), scope));
            report.rules.push(rule);
        }
        let bounded = bounded.filter(|_| self.bound.is_some());
        if let Some(bounded) = bounded.filter(|bounded| bounded.coverage.cells.reached > report.coverage.cells.reached)
        {
            (report.coverage, report.cells) = (bounded.coverage, bounded.cells);
        }
        report.unbounded = Some(std::mem::take(&mut self.report));
        report.incomplete = self.incomplete(&report);
        report.bound_says = self.summary(&report);
        if self.bound.is_none() && liveness_rules(&report).any(|rule| rule.verdict == Verdict::Holds) {
            report.bound_says += " Liveness is checked only within a small derived bound.";
        }
        report.seconds = self.started.elapsed().as_secs_f64();
        Ok(judged(report))
    }

    /// Returns true if a check within a bound can say more about a rule.
    fn needs_bound(&self, id: RuleId, rule: Option<&RuleReport>, scope: &VerdictScope) -> bool {
        if TimerRule::of(self.system(), id) == Some(TimerRule::TimePasses) {
            return self.bound.is_some_and(|bound| bound.delay.contains(&Some(0)));
        }
        if self.bound.is_none() {
            let declared = if let RuleRef::Declared(index) = id.rule() { self.system().rules.get(index) } else { None };
            return declared.is_some_and(|rule| matches!(rule.body, RuleBody::Run(_)));
        }
        scope.extent == Extent::Tried || rule.is_some_and(|rule| rule.verdict == Verdict::Incomplete)
    }

    /// Checks within the bound for the sake of some rules, in the time that is left.
    fn check_bound(&mut self, undecided: &[RuleId]) -> Result<Option<Report>, CommandError> {
        if undecided.is_empty() || self.runs.sought.is_some() {
            return Ok(None);
        }

        let mut options = self.options.clone();
        options.limits.time = options.limits.time.map(|time| time.saturating_sub(self.started.elapsed()));
        if self.bound.is_none() {
            return Ok(self.check_derived_bound(options));
        }
        if !self.has_searches && undecided.iter().all(|rule| self.is_tested(*rule) || self.has_no_instance(*rule)) {
            options.limits.worlds = options.limits.worlds.or(Some(TESTED_WORLDS));
        }
        check_within_bound(self.lowered, &options, Box::new(self.make)).map(Some)
    }

    /// Checks the liveness rules within a bound that the user has not chosen: the wider one, if that decides as much.
    fn check_derived_bound(&mut self, mut options: Options) -> Option<Report> {
        let most = if self.uses_time { DERIVED_WORLDS.0 } else { DERIVED_WORLDS.1 };
        let most = options.limits.worlds.unwrap_or(most);
        options.limits.worlds = Some(most);

        let mut best = None;
        for derived in self.derive_bounds() {
            options.limits.time = self.options.limits.time.map(|time| time.saturating_sub(self.started.elapsed()));
            let Some(report) = self.check_in_derived(&derived.declaration, &options) else { break };

            let count = |report: &Report, verdict| liveness_rules(report).filter(|it| it.verdict == verdict).count();
            let is_violated = count(&report, Verdict::Violated) > 0;
            let is_better =
                |(_, known): &(_, Report)| count(&report, Verdict::Incomplete) <= count(known, Verdict::Incomplete);

            let has_room = report.incomplete.is_none() && report.worlds <= most / WIDER_FACTOR;
            if is_violated || best.as_ref().is_none_or(is_better) {
                best = Some((derived.text, report));
            }
            if is_violated || !has_room {
                break;
            }
        }

        let (text, report) = best?;
        self.report.notes.push(format!("The derived bound, ready to paste: {text}"));
        Some(report)
    }

    /// Withdraws the verdicts that may be due to the choice of a derived bound.
    fn check_in_derived(&self, declaration: &Declaration, options: &Options) -> Option<Report> {
        let system = self.system();
        let mut report = check_within_bound(declaration, options, Box::new(self.make)).ok()?;

        for rule in &mut report.rules {
            let declared = system.rules.iter().find(|declared| declared.name.text == rule.name);
            let Some(RuleBody::Run(body)) = declared.map(|declared| &declared.body) else { continue };
            rule.detail = match rule.verdict {
                Verdict::Violated if !has_all_fair_inputs(system, body) => {
                    "it fails in the derived bound, which may lack an input that a fair command needs".to_owned()
                }
                Verdict::Vacuous => "the derived bound does not reach its premise".to_owned(),
                Verdict::Incomplete if rule.detail.is_empty() => report.incomplete.clone().unwrap_or_default(),
                Verdict::Holds | Verdict::Violated | Verdict::Incomplete => continue,
            };
            rule.verdict = Verdict::Incomplete;
            rule.path = None;
            rule.loop_from = None;
        }
        Some(report)
    }

    /// Returns true for a built-in rule that holds if the rows and values tried do not break it.
    fn is_tested(&self, id: RuleId) -> bool {
        let is_builtin = matches!(id.rule(), RuleRef::Builtin(_));
        is_builtin && self.form(id) == RuleForm::Safety && self.evidence[id.0].stop.is_none()
    }

    fn has_no_instance(&self, id: RuleId) -> bool {
        id == Builtin::RowsComeBack.into() && self.found.rulings[id.0].exercised == 0
    }

    /// Restricts the scope of a proof to the first rows from which it starts.
    fn with_first_rows(&self, id: RuleId, mut scope: VerdictScope) -> VerdictScope {
        let system = self.system();
        let Some(bound) = self.bound.filter(|_| scope.extent == Extent::Unbounded) else { return scope };
        let rule = match id.rule() {
            RuleRef::Builtin(_) => None,
            RuleRef::Declared(index) => system.rules.get(index),
        };
        if let Some(entity) = fixed_entity(self.places.system, rule) {
            let entity = &self.places.system.entity(entity).name;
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

    /// Names the limit that left a rule undecided, or else the undecided rules.
    fn incomplete(&self, report: &Report) -> Option<String> {
        let is_open = |rule: &&RuleReport| matches!(finding_of(report, rule), Finding::NotExamined { .. });
        let open: Vec<&RuleReport> = report.rules.iter().filter(is_open).collect();
        let rules = rules_of(self.places.system);
        let stop = rules.iter().zip(&self.evidence).find_map(|(info, evidence)| {
            let is_stopped = open.iter().any(|rule| rule.name == info.name && rule.verdict == Verdict::Incomplete);
            evidence.stop.clone().filter(|_| is_stopped)
        });
        let names: Vec<String> = open.iter().map(|rule| format!("`{}`", rule.name)).collect();
        stop.or_else(|| (!open.is_empty()).then(|| format!("not decided without a bound: {}", names.join(", "))))
    }

    /// Counts the proofs among all safety rules, also those that name bounds.
    fn summary(&self, report: &Report) -> String {
        // For each safety rule, true if it is proved.
        let mut declared = Vec::new();
        let mut builtin = Vec::new();
        for (index, info) in rules_of(self.places.system).iter().enumerate() {
            let rule = report.rules.iter().find(|rule| rule.name == info.name);
            let is_proved = rule.is_some_and(|rule| rule.verdict == Verdict::Holds)
                && report.scope(&info.name).is_some_and(|scope| scope.extent == Extent::Unbounded);
            match info.kind {
                Kind::Always | Kind::Never => declared.push(is_proved),
                Kind::Builtin if rule.is_some() && self.form(RuleId(index)) == RuleForm::Safety => {
                    builtin.push(is_proved);
                }
                _ => {}
            }
        }
        let share = |rules: &[bool]| format!("{} of {}", rules.iter().filter(|it| **it).count(), rules.len());
        let all = [&declared[..], &builtin].concat();
        let rules = if !self.has_searches && declared.is_empty() {
            return "The declaration has no safety rule.".to_owned();
        } else if !declared.is_empty() && (!self.has_searches || !builtin.contains(&true)) {
            format!("{} declared safety rules are proved", share(&declared))
        } else if all.contains(&false) || all.is_empty() {
            format!("{} declared safety rules and {} built-in ones are proved", share(&declared), share(&builtin))
        } else {
            "Every safety rule holds".to_owned()
        };
        let start = match self.bound {
            Some(bound) if !bound.start.is_empty() => format!(", from the first rows of the bound `{}`", bound.name),
            _ if self.system().bounds.iter().any(|bound| !bound.start.is_empty()) => ", from an empty store".to_owned(),
            _ => String::new(),
        };
        format!("{rules} for every value and any number of rows{start}.")
    }

    /// Reports on each rule as if the searches had covered everything.
    fn searched_report(&self, subject: &'static str) -> Report {
        let system = self.system();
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

        let declaration = self.declaration;
        let engine = self.options.engine;
        let took = self.started.elapsed();
        let method = match (self.has_searches, self.uses_elements) {
            (false, _) => METHOD_WITH_RUNS,
            (_, true) => METHOD_WITH_LISTS,
            _ => METHOD,
        };
        let run = CheckRun { declaration, bound, commands: &self.commands, engine, subject, symmetry: false, took };

        Report {
            declaration: self.lowered.clone(),
            bound: "none".to_owned(),
            method: method.to_owned(),
            factors: Vec::new(),
            commands: 0,
            findings: Vec::new(),
            not_applicable: Vec::new(),
            ..run.report(&self.found)
        }
    }

    /// Returns the scope of a verdict, and withdraws the verdict if the evidence does not carry it.
    fn scope(&self, id: RuleId, rule: Option<&mut RuleReport>) -> VerdictScope {
        let form = self.form(id);
        let evidence = &self.evidence[id.0];
        let mut extent = if evidence.is_proof() { Extent::Unbounded } else { Extent::Tried };
        let mut reason = evidence.describe();
        let Some(rule) = rule else { return VerdictScope { extent, bound: None, reason } };
        if let RuleForm::Bounded(why) = form {
            (rule.verdict, extent, reason) = (Verdict::Incomplete, Extent::Tried, why.to_owned());
        } else if rule.path.is_some() || form == RuleForm::Reachability && rule.verdict == Verdict::Holds {
            (extent, reason) = (Extent::Example, evidence.path_origin.unwrap_or_default().to_owned());
        } else if extent == Extent::Tried {
            rule.verdict = if self.is_tested(id) { Verdict::Holds } else { Verdict::Incomplete };
        } else if evidence.is_inductive && rule.verdict == Verdict::Vacuous {
            rule.verdict = Verdict::Incomplete;
            "no step breaks the rule, but no search reached its premise, so it may be vacuous"
                .clone_into(&mut rule.detail);
        }
        VerdictScope { extent, bound: None, reason }
    }
}

fn liveness_rules(report: &Report) -> impl Iterator<Item = &RuleReport> {
    report.rules.iter().filter(|rule| rule.kind == Kind::Eventually)
}

/// Replaces an open verdict by the one within the bound, where that says more.
fn use_bound(
    form: RuleForm,
    bound: &str,
    bounded: Option<RuleReport>,
    rule: &mut Option<RuleReport>,
    scope: &mut VerdictScope,
) {
    let holds = bounded.as_ref().is_some_and(|rule| rule.verdict == Verdict::Holds);
    let has_path = bounded.as_ref().is_some_and(|rule| rule.path.is_some());
    scope.extent = match form {
        RuleForm::Bounded(_) => Extent::Bound,
        _ if has_path => Extent::Example,
        _ if !holds => return,
        RuleForm::Reachability => Extent::Example,
        // The bound only had to show that the premise of a proved rule occurs.
        RuleForm::Safety if scope.extent == Extent::Unbounded => Extent::Unbounded,
        RuleForm::Safety => Extent::Bound,
    };
    match scope.extent {
        Extent::Example => scope.reason.clear(),
        Extent::Bound => scope.bound = Some(bound.to_owned()),
        Extent::Unbounded | Extent::Tried => {}
    }
    *rule = bounded;
}
