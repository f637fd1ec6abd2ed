//! Proves safety rules by induction: they hold in the first worlds, and no step from a world in which they all hold
//! breaks one.
//!
//! A claim that fails is dropped, and the others are proved again without it (the Houdini algorithm). Nothing is
//! assumed of a world but the claims: even that rows have their types is one of them. So a gap in the static analysis
//! can cost a proof, but cannot produce one.

use super::solver::SmtSolver;
use crate::rules::facts::{contradiction, outside_type};
use crate::rules::{RuleId, TimerRule};
use crate::unbounded::UnboundedCheck;
use crate::unbounded::evidence::RuleEvidence;
use crate::unbounded::fixed_rows::EntityReads;
use crate::unbounded::groups::related_groups;
use selvedge_smt::encoding::formula::{Moment, TermScope};
use selvedge_smt::encoding::question;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_spec::internal::not;
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::{
    CommandId, EntityId, Expr, FieldId, Lookup, OutcomeId, Path, Root, Rule, RuleBody, RuleKind, Slot, Step, System,
    Type,
};
use std::collections::BTreeSet;

/// A statement that the induction tries to prove.
#[derive(Clone)]
pub(super) struct InductiveClaim<'a> {
    pub(super) name: String,
    /// The index of the declared rule, unless the claim only helps to prove others.
    pub(super) rule: Option<usize>,
    /// True if a search or an earlier induction has proved the claim.
    pub(super) is_proved: bool,
    body: ClaimBody<'a>,
}

#[derive(Clone)]
enum ClaimBody<'a> {
    /// The condition has this value in every world.
    World(Expr, bool),
    /// The keys and values of an entity are within their types.
    Types(EntityId),
    /// The facts of the static analysis hold for an entity.
    Facts(EntityId),
    Step(&'a Rule),
    /// The step of a timer ends its `due`, or moves it to a later instant.
    TimersAdvance,
}

impl<'a> InductiveClaim<'a> {
    fn auxiliary(name: String, body: ClaimBody<'a>) -> Self {
        Self { name, rule: None, is_proved: false, body }
    }

    /// Claims that a condition holds in every world.
    pub(super) fn invariant(name: String, condition: Expr) -> Self {
        Self::auxiliary(name, ClaimBody::World(condition, true))
    }

    /// The condition that the claim states of every world, unless it is about types, facts or steps.
    pub(super) fn condition(&self) -> Option<Expr> {
        match &self.body {
            ClaimBody::World(condition, true) => Some(condition.clone()),
            ClaimBody::World(condition, false) => Some(not(condition.clone())),
            ClaimBody::Types(_) | ClaimBody::Facts(_) | ClaimBody::Step(_) | ClaimBody::TimersAdvance => None,
        }
    }

    /// States that the claim holds before the step; `None` for a claim about steps.
    pub(super) fn assumption(&self, script: &mut SmtScript<'_>) -> Option<String> {
        self.assumption_at(script, Moment::Before)
    }

    fn assumption_at(&self, script: &mut SmtScript<'_>, moment: Moment) -> Option<String> {
        match &self.body {
            // The script has no term for the time at which the command was issued.
            ClaimBody::World(condition, _) if moment == Moment::Issued && condition.reads_clock() => None,
            ClaimBody::World(condition, value) => Some(script.condition(condition, *value, &TermScope::world(moment))),
            ClaimBody::Types(entity) => Some(script.types(*entity, moment)),
            ClaimBody::Facts(entity) => Some(script.facts(*entity, true, moment)),
            ClaimBody::Step(_) | ClaimBody::TimersAdvance => None,
        }
    }

    fn reads_basis(&self) -> bool {
        matches!(self.body, ClaimBody::Step(Rule { body: RuleBody::Step(step), .. }) if step.reads_basis())
    }

    /// Returns the entities whose rows the claim reads; `None` if these depend on the step.
    fn entities(&self) -> Option<BTreeSet<EntityId>> {
        let mut reads = EntityReads::default();
        match &self.body {
            ClaimBody::World(condition, _) => reads.expr(condition),
            ClaimBody::Types(entity) | ClaimBody::Facts(entity) => _ = reads.0.insert(*entity),
            ClaimBody::Step(_) | ClaimBody::TimersAdvance => return None,
        }
        Some(reads.0)
    }

    pub(super) fn holds_in(&self, system: &System, world: &World) -> bool {
        match &self.body {
            ClaimBody::World(condition, value) => {
                Scope::world(system, world).at(system.clock_start).holds(condition).ok() == Some(*value)
            }
            ClaimBody::Facts(entity) => {
                world.rows(*entity).all(|row| contradiction(system.entity(*entity), row).is_none())
            }
            ClaimBody::Types(entity) => {
                world.rows(*entity).all(|row| outside_type(system, system.entity(*entity), row).is_none())
            }
            ClaimBody::Step(_) | ClaimBody::TimersAdvance => true,
        }
    }

    /// States that the step of a script breaks the claim; `None` if the step does not concern it.
    pub(super) fn violation(
        &self,
        script: &mut SmtScript<'_>,
        outcome: OutcomeId,
        scope: &TermScope,
    ) -> Option<String> {
        script.reads_changes = false;
        let broken = match &self.body {
            ClaimBody::World(condition, value) => script.condition(condition, !value, &TermScope::world(Moment::After)),
            ClaimBody::Types(entity) => script.breaks_types(*entity),
            ClaimBody::Facts(entity) => script.facts(*entity, false, Moment::After),
            ClaimBody::Step(rule) => return script.breaks(rule, outcome, scope),
            ClaimBody::TimersAdvance => return script.stays_due(outcome, scope),
        };
        // A claim about worlds holds before the step, and so after it if it reads nothing that the step writes.
        (script.reads_changes || script.unsupported.is_some()).then_some(broken)
    }

    /// Asks for a step that breaks the claim, from any world; `None` if the step does not concern the claim.
    pub(super) fn broken_by<'s>(
        &self,
        mut script: SmtScript<'s>,
        step: (CommandId, OutcomeId),
    ) -> Option<SmtScript<'s>> {
        let scope = script.step(step);

        // A value without an encoding matters only to the claims that read what the step writes.
        let of_step = script.unsupported.take();
        let broken = self.violation(&mut script, step.1, &scope)?;
        script.unsupported = script.unsupported.or(of_step);

        script.assert(&broken);
        script.assert_answers(step.1, &scope);
        Some(script)
    }

    /// Asks for a time after which the claim breaks without a command; `None` if the claim does not read the clock.
    fn broken_by_waiting<'s>(&self, world: &SmtScript<'s>) -> Option<SmtScript<'s>> {
        let ClaimBody::World(condition, value) = &self.body else { return None };
        let mut script = condition.reads_clock().then(|| world.clone())?;
        let later = script.wait();
        let broken = script.condition(condition, !value, &later);
        script.assert(&broken);
        Some(script)
    }
}

/// Asserts that the world before the step satisfies some claims. This comes last, because they are instantiated with
/// the keys named so far. Leaving out one that cannot be expressed only admits more worlds.
pub(super) fn assume(script: &mut SmtScript<'_>, claims: &[InductiveClaim<'_>]) {
    let moments: &[_] = if script.has_basis { &[Moment::Before, Moment::Issued] } else { &[Moment::Before] };
    for claim in claims {
        for moment in moments {
            if let Some(formula) = script.attempt(|script| claim.assumption_at(script, *moment)).flatten() {
                script.assert(&formula);
            }
        }
    }
    script.relate_sums();
}

/// A rule that induction does not prove.
#[derive(Clone)]
pub(super) struct FailedClaim<'a> {
    pub(super) rule: usize,
    pub(super) claim: InductiveClaim<'a>,
    pub(super) reason: String,
    /// The step that may break the rule; `None` if waiting may, or the encoding does not cover the rule or a step.
    pub(super) step: Option<(CommandId, OutcomeId)>,
    /// The claims that were assumed of the world before that step.
    pub(super) assumed: Vec<InductiveClaim<'a>>,
}

/// The reason why a claim fails, with the step if the encoding covers it.
type Obstacle = (String, Option<(CommandId, OutcomeId)>);

/// Selects the claims that can help to prove that a step in a group keeps a claim: those about that group, and about the
/// groups that the claim reads. Leaving out the others only admits more worlds.
fn claims_near<'a>(
    all: &[InductiveClaim<'a>],
    group: &BTreeSet<EntityId>,
    claim: &InductiveClaim<'a>,
    groups: &[BTreeSet<EntityId>],
) -> Vec<InductiveClaim<'a>> {
    let read = match &claim.body {
        ClaimBody::Step(_) => return all.to_vec(),
        _ => claim.entities().unwrap_or_default(),
    };
    let related = groups.iter().filter(|other| *other == group || !other.is_disjoint(&read));
    let near: BTreeSet<_> = related.flatten().chain(&read).copied().collect();

    let is_near = |other: &&InductiveClaim<'a>| other.entities().is_some_and(|its| !its.is_disjoint(&near));
    all.iter().filter(is_near).cloned().collect()
}

/// Lists all outcomes of all commands.
pub(super) fn steps_of(system: &System) -> impl Iterator<Item = (CommandId, OutcomeId)> {
    let commands = system.commands.iter().enumerate();
    commands.flat_map(|(index, command)| command.outcome_ids().map(move |outcome| (CommandId(index), outcome)))
}

impl<'a> UnboundedCheck<'a> {
    /// Drops claims until the rest are inductive together, and records the proofs of the open rules among them. Returns
    /// false, and proves nothing, if no such rule remains.
    pub(super) fn prove_all(
        &mut self,
        solver: &mut SmtSolver<'_>,
        claims: &mut Vec<InductiveClaim<'a>>,
        failures: &mut Vec<FailedClaim<'a>>,
    ) -> Result<bool, String> {
        // The base case of the induction.
        claims.retain(|claim| self.first.iter().all(|world| claim.holds_in(self.places.system, world)));

        let groups = related_groups(self.places.system);
        let mut next = 0;
        let mut proofs = Vec::new();
        loop {
            if !claims.iter().any(|claim| claim.rule.is_some() && !claim.is_proved) {
                return Ok(false);
            }
            if proofs.len() == claims.len() {
                break;
            }
            next %= claims.len();
            match self.prove(solver, &claims[next], claims, &groups)? {
                Ok(proof) => {
                    proofs.push(proof);
                    next += 1;
                }
                Err((reason, step)) => {
                    let assumed = claims.clone();
                    let claim = claims.remove(next);
                    // The proofs so far assumed this claim, unless it is about steps.
                    if !matches!(claim.body, ClaimBody::Step(_) | ClaimBody::TimersAdvance) {
                        proofs.clear();
                    }
                    failures.extend(claim.rule.map(|rule| FailedClaim { rule, claim, reason, step, assumed }));
                }
            }
        }
        for rule in claims.iter().filter(|claim| !claim.is_proved).filter_map(|claim| claim.rule) {
            let grounds =
                vec![format!("Z3 proved it by induction over the steps of the declaration{}", self.generality())];
            self.evidence[RuleId::declared(rule).0] =
                RuleEvidence { grounds, is_inductive: true, ..RuleEvidence::default() };
        }
        for condition in claims.iter().filter_map(InductiveClaim::condition) {
            if !self.invariants.contains(&condition) {
                self.invariants.push(condition);
            }
        }
        if self.options.unbounded.certificate {
            self.report.certificate += &proofs.concat();
        }
        Ok(true)
    }

    /// Says which timing and which deliveries a proof covers.
    fn generality(&self) -> String {
        let system = self.system();
        let has_skew = system.bounds.iter().flat_map(|bound| &bound.skew).any(|skew| *skew > 0);
        let parts = [
            (self.uses_time, "every instant up to the year 4000"),
            (system.has_timers(), "any delay of its timers"),
            (self.uses_time && has_skew, "the greatest skews of its bounds"),
            (system.commands.iter().any(|it| it.from.is_some()), "messages in any order, with any delay and repeats"),
        ];
        let parts: Vec<_> = parts.iter().filter(|(applies, _)| *applies).map(|(_, text)| *text).collect();
        match &parts[..] {
            [] => String::new(),
            [only] => format!(", for {only}"),
            [others @ .., last] => format!(", for {} and {last}", others.join(", ")),
        }
    }

    /// Lists the claims of the declaration: the types, that each reference leads to a row, the rules, and the facts.
    pub(super) fn claims(&self) -> Vec<InductiveClaim<'a>> {
        let system = self.places.system;
        let mut claims = Vec::new();
        for (index, entity) in system.entities.iter().enumerate() {
            let name = format!("the types of {}", entity.name);
            claims.push(InductiveClaim::auxiliary(name, ClaimBody::Types(EntityId(index))));
        }

        for (index, entity) in system.entities.iter().enumerate() {
            for (field, declared) in entity.fields.iter().enumerate() {
                let Type::Ref(target) = declared.ty else { continue };
                let key = Path { root: Root::Bound(0), steps: vec![Step::Slot(Slot::Field(FieldId(field)))] };
                let is_none = Expr::Is(key.clone(), false);
                let exists = Expr::Exists(Root::Other(Box::new(Lookup { entity: target, key })), true);
                let body = Box::new(Expr::Any(vec![is_none, exists]));
                let name = format!("the reference {}.{}", entity.name, declared.name);
                claims.push(InductiveClaim::invariant(
                    name,
                    Expr::Quantified { all: true, entity: EntityId(index), body },
                ));
            }
        }

        for (index, rule) in system.rules.iter().enumerate().filter(|(index, _)| self.is_unbroken(*index)) {
            let body = match &rule.body {
                RuleBody::World(condition) => ClaimBody::World(condition.clone(), rule.kind == RuleKind::Always),
                _ => ClaimBody::Step(rule),
            };
            // A skipped rule is a lemma: it is proved with the others, or dropped.
            let evidence = &self.evidence[RuleId::declared(index).0];
            let goal = if evidence.is_skipped { None } else { Some(index) };
            let name = rule.name.text.clone();
            claims.push(InductiveClaim { name, rule: goal, is_proved: evidence.is_proof(), body });
        }

        if let Some(index) = self.timer_rule().filter(|index| self.is_open(*index)) {
            let name = TimerRule::TimersAdvance.name().to_owned();
            claims.push(InductiveClaim { name, rule: Some(index), is_proved: false, body: ClaimBody::TimersAdvance });
        }

        for (index, entity) in system.entities.iter().enumerate() {
            let name = format!("the facts of {}", entity.name);
            claims.push(InductiveClaim::auxiliary(name, ClaimBody::Facts(EntityId(index))));
        }

        claims
    }

    /// Returns the questions whose answers prove that every step keeps a claim. The outer error ends the induction.
    fn prove(
        &self,
        solver: &mut SmtSolver<'_>,
        claim: &InductiveClaim<'a>,
        all: &[InductiveClaim<'a>],
        groups: &[BTreeSet<EntityId>],
    ) -> Result<Result<String, Obstacle>, String> {
        if claim.is_proved {
            return Ok(Ok(format!(
                "; The induction assumes {}, which a search or an earlier induction proved.\n",
                claim.name
            )));
        }
        let system = self.places.system;
        let mut world = SmtScript::untyped(self.places, None);
        // A caller without a report starts from stored rows, of whose earlier worlds nothing is known.
        if self.has_report && claim.reads_basis() {
            world.declare_basis();
        }

        let mut proof = String::new();
        let waiting = claim.broken_by_waiting(&world).map(|script| (None, script));

        // A command changes only the rows of its own group, so it keeps a claim that reads none of them.
        let read = claim.entities();
        let group_of = |command: CommandId| groups.iter().find(|group| group.contains(&system.command(command).entity));
        let may_break = |command| read.as_ref().zip(group_of(command)).is_none_or(|(read, own)| !read.is_disjoint(own));
        let commands = steps_of(system).filter(|step| may_break(step.0));
        let commands = commands.filter_map(|step| Some((Some(step), claim.broken_by(world.clone(), step)?)));

        for (step, mut script) in commands.chain(waiting) {
            let name = step.map_or("waiting".to_owned(), |(command, outcome)| {
                let command = system.command(command);
                format!("{}.{}", command.name, command.outcome(outcome).name)
            });
            if let Some(construct) = script.unsupported {
                return Ok(Err((format!("induction does not cover {construct}"), None)));
            }
            let approximated = script.approximated.map(|construct| format!(": induction does not cover {construct}"));
            match step.and_then(|step| group_of(step.0)).filter(|_| groups.len() > 1) {
                Some(group) => assume(&mut script, &claims_near(all, group, claim, groups)),
                None => assume(&mut script, all),
            }
            // Only `unsat` is a proof; `unknown` is none.
            if !solver.is_unsatisfiable(&script.text)? {
                let kept = match step {
                    Some(_) => format!("`{name}` keeps the rule"),
                    None => "the rule stays true while time passes, however late the timers are".to_owned(),
                };
                // The scripts that infer invariants and show a step have no basis.
                let step = step.filter(|_| !script.has_basis);
                return Ok(Err((format!("Z3 could not prove that {kept}{}", approximated.unwrap_or_default()), step)));
            }
            proof +=
                &format!("(reset)\n{}{}", script.text, question("unsat", &format!("{name} breaks {}", claim.name)));
        }
        Ok(Ok(proof))
    }
}
