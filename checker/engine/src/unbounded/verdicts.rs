//! Gives each rule its verdict and its scope.

use super::UnboundedCheck;
use super::fixed_rows::fixed_entity;
use super::plan::searched_condition;
use crate::bounded::check_within_bound;
use crate::checklist::Finding;
use crate::declaration::CommandError;
use crate::report::{CheckRun, Extent, FoundHazard, Report, RuleReport, VerdictScope};
use crate::rules::{Builtin, Kind, RuleId, RuleRef, rules_of};
use crate::verdict::Verdict;
use selvedge_spec::ir::{Bound, Name, RuleBody, RuleKind};

const METHOD: &str = "explored one world for each arrangement (order type) of the values; this assumes that the code, \
                      like its declaration, uses no other constants, operations and rows";

const METHOD_WITH_LISTS: &str = "executed random runs, because lists and sets can have any length; the grounds name \
                                 each proof";

const METHOD_WITH_TIME: &str = "explored zones within a bound, for every instant up to the year 4000; the grounds name \
                                each proof beyond it";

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
        self.form(rule) == RuleForm::Safety && self.path_length(rule) == usize::MAX && !self.is_broken_in_zones(index)
    }

    /// Returns true if such a rule has no proof yet.
    pub(super) fn is_open(&self, index: usize) -> bool {
        self.is_unbroken(index) && !self.evidence[RuleId::declared(index).0].is_proof()
    }

    pub(super) fn has_open_rule(&self) -> bool {
        (0..self.places.system.rules.len()).any(|rule| self.is_open(rule))
    }

    fn form(&self, rule: RuleId) -> RuleForm {
        let is_builtin = !matches!(rule.rule(), RuleRef::Declared(index) if index < self.places.system.rules.len());
        match self.form_without_time(rule) {
            RuleForm::Safety if is_builtin && self.uses_time => RuleForm::Bounded("with time, only zones decide it"),
            form => form,
        }
    }

    fn form_without_time(&self, rule: RuleId) -> RuleForm {
        let liveness = RuleForm::Bounded("liveness needs a bound, because a run can use up the values of a type");
        let declared = match rule.rule() {
            RuleRef::Builtin(Builtin::RowsComeBack) => return liveness,
            RuleRef::Builtin(
                Builtin::EveryOutcomeReached
                | Builtin::EveryMoveReached
                | Builtin::EveryStateReached
                | Builtin::EveryCellReached,
            ) => return RuleForm::Reachability,
            RuleRef::Declared(index) if let Some(declared) = self.places.system.rules.get(index) => declared,
            // The rules about timers follow the declared ones.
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
        let system = self.places.system;
        let is_resettable = system.entities.iter().any(|entity| entity.is_resettable);
        self.found.rulings[Builtin::RowsComeBack.index()].exercised = is_resettable.into();
        for (index, rule) in system.rules.iter().enumerate() {
            if matches!(rule.body, RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState) {
                self.evidence[RuleId::declared(index).0] = self.evidence[Builtin::EveryOutcomeReached.index()].clone();
            }
        }
        let mut report = self.searched_report(subject);
        let searched = std::mem::take(&mut report.rules);
        let mut bounded = self.bounded.take();
        for (index, info) in rules_of(system).iter().enumerate() {
            let id = RuleId(index);
            let find = |rules: &[RuleReport]| rules.iter().find(|rule| rule.name == info.name).cloned();
            let mut rule = find(&searched);
            let mut scope = self.scope(id, rule.as_mut());
            let is_decided =
                scope.extent != Extent::Tried && rule.as_ref().is_none_or(|rule| rule.verdict != Verdict::Incomplete);
            if let Some(bound) = self.bound.filter(|_| !is_decided) {
                let bounded = match &mut bounded {
                    Some(bounded) => bounded,
                    none => none.insert(self.check_bound()?),
                };
                let within = find(&bounded.rules);
                // A search that ended early has not shown that a built-in rule has no instance.
                if within.is_some() || bounded.incomplete.is_none() || info.kind != Kind::Builtin {
                    use_bound(self.form(id), bound, within, &mut rule, &mut scope);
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
        if let Some(bounded) = bounded.filter(|bounded| bounded.coverage.cells.reached > report.coverage.cells.reached)
        {
            (report.coverage, report.cells) = (bounded.coverage, bounded.cells);
        }
        report.unbounded = Some(std::mem::take(&mut self.report));
        report.incomplete = self.incomplete(&report);
        report.bound_says = self.summary(&report);
        report.seconds = self.started.elapsed().as_secs_f64();
        Ok(report.judged())
    }

    /// Checks within the bound, in the time that is left.
    pub(super) fn check_bound(&self) -> Result<Report, CommandError> {
        let mut options = self.options.clone();
        options.limits.time = options.limits.time.map(|time| time.saturating_sub(self.started.elapsed()));
        check_within_bound(self.declaration, &options, Box::new(self.make))
    }

    /// Restricts the scope of a proof to the first rows from which it starts.
    fn with_first_rows(&self, id: RuleId, mut scope: VerdictScope) -> VerdictScope {
        let system = self.places.system;
        let Some(bound) = self.bound.filter(|_| scope.extent == Extent::Unbounded) else { return scope };
        let rule = match id.rule() {
            RuleRef::Builtin(_) => None,
            RuleRef::Declared(index) => Some(&system.rules[index]),
        };
        if let Some(entity) = fixed_entity(system, rule) {
            let entity = &system.entity(entity).name;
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
        let is_open = |rule: &&RuleReport| matches!(report.finding(rule), Finding::NotExamined { .. });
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
                Kind::Builtin if rule.is_some() && self.form_without_time(RuleId(index)) == RuleForm::Safety => {
                    builtin.push(is_proved);
                }
                _ => {}
            }
        }
        let share = |rules: &[bool]| format!("{} of {}", rules.iter().filter(|it| **it).count(), rules.len());
        let all = [&declared[..], &builtin].concat();
        let rules = if all.contains(&false) || all.is_empty() {
            format!("{} declared safety rules and {} built-in ones are proved", share(&declared), share(&builtin))
        } else {
            "Every safety rule holds".to_owned()
        };
        let start = match self.bound {
            Some(bound) if !bound.start.is_empty() => format!(", from the first rows of the bound `{}`", bound.name),
            _ if self.places.system.bounds.iter().any(|bound| !bound.start.is_empty()) => {
                ", from an empty store".to_owned()
            }
            _ => String::new(),
        };
        format!("{rules} for every value and any number of rows{start}.")
    }

    /// Reports on each rule as if the searches had covered everything.
    fn searched_report(&self, subject: &'static str) -> Report {
        let system = self.places.system;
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
        };
        let declaration = self.declaration;
        let engine = self.options.engine;
        let took = self.started.elapsed();
        let method = match (self.uses_time, self.uses_elements) {
            (true, _) => METHOD_WITH_TIME,
            (_, true) => METHOD_WITH_LISTS,
            _ => METHOD,
        };
        let run = CheckRun { declaration, bound, commands: &self.commands, engine, subject, symmetry: false, took };
        Report {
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
            let is_tested = rule.kind == Kind::Builtin && form == RuleForm::Safety && evidence.stop.is_none();
            rule.verdict = if is_tested { Verdict::Holds } else { Verdict::Incomplete };
        } else if evidence.is_inductive && rule.verdict == Verdict::Vacuous {
            rule.verdict = Verdict::Incomplete;
            "no step breaks the rule, but no search reached its premise, so it may be vacuous"
                .clone_into(&mut rule.detail);
        }
        VerdictScope { extent, bound: None, reason }
    }
}

/// Replaces an open verdict by the one within the bound, where that says more.
fn use_bound(
    form: RuleForm,
    bound: &Bound,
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
        Extent::Bound => scope.bound = Some(bound.name.text.clone()),
        Extent::Unbounded | Extent::Tried => {}
    }
    *rule = bounded;
}
