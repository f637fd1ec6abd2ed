//! Bounds and rules.

use super::{CommandId, EntityId, EventId, Expr, Literal, Name, OutcomeId, Root, Start};

/// The names of the checker's built-in rules, in its order. Declared rules cannot have these names.
pub const BUILTIN_RULES: [&str; 19] = [
    "one_outcome",
    "declared_moves",
    "rejections_change_nothing",
    "keeps_change_nothing",
    "effects_as_declared",
    "others_untouched",
    "events_as_declared",
    "errors_as_declared",
    "deleted_rows_gone",
    "read_your_writes",
    "eventual_views_converge",
    "events_rebuild_rows",
    "facts_hold",
    "rows_come_back",
    "wire_as_declared",
    "every_outcome_reached",
    "every_move_reached",
    "every_state_reached",
    "every_cell_reached",
];

/// The names of the built-in rules of a declaration with timers. Its declared rules cannot have these names.
pub const TIMER_RULES: [&str; 2] = ["timers_advance", "time_passes"];

/// The built-in rules that `#[allow(rule, reason = "...")]` can switch off for a part of the declaration.
pub const ALLOWABLE_RULES: [&str; 2] = ["events_rebuild_rows", "every_outcome_reached"];

/// A part of the declaration to which a built-in rule does not apply.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exemption {
    /// The name of the rule, one of [`ALLOWABLE_RULES`].
    pub rule: &'static str,
    /// The part.
    pub part: ExemptPart,
    /// The declared reason.
    pub reason: String,
}

/// The part of a declaration that an [`Exemption`] is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExemptPart {
    /// The whole declaration.
    System,
    /// Each outcome that emits this event.
    Event(EventId),
    /// One outcome.
    Outcome(CommandId, OutcomeId),
}

/// A bound: finite domains for all inputs.
#[derive(Clone, Debug)]
pub struct Bound {
    /// The name.
    pub name: Name,
    /// The documentation comment.
    pub docs: String,
    /// The keys of each entity, indexed by [`EntityId`].
    pub keys: Vec<Vec<Literal>>,
    /// The values of each input, indexed by [`CommandId`](super::CommandId) and input. `None` is absent. For the input
    /// that addresses the row, these are some of `keys`. A timer also has the keys of rows that an `also` creates.
    pub inputs: Vec<Vec<Vec<Option<Literal>>>>,
    /// The number of commands to one row that can be in flight at the same time, indexed by [`EntityId`].
    pub late: Vec<usize>,
    /// The most different messages for each command, indexed by [`CommandId`]. Zero for a command without `from`.
    pub messages: Vec<usize>,
    /// The milliseconds by which each timer or message is late at most, indexed by [`CommandId`]. `None` is no limit.
    pub delay: Vec<Option<i64>>,
    /// The milliseconds by which the clock of each actor is wrong at most, indexed by [`ActorId`](super::ActorId).
    pub skew: Vec<i64>,
    /// The first worlds: those of any of these. Without any, the first world has no rows.
    pub start: Vec<Start>,
    /// The entries that the analysis has added for entities and inputs without one, as text.
    pub derived: Vec<String>,
}

impl Bound {
    /// Returns true for a command after `without`. It addresses no key.
    #[must_use]
    pub fn leaves_out(&self, system: &super::System, command: CommandId) -> bool {
        let keys = self.inputs.get(command.0).and_then(|inputs| inputs.get(system.command(command).key_input));
        keys.is_some_and(Vec::is_empty)
    }
}

impl super::System {
    /// Returns true if some entity is `resettable` without `within`.
    #[must_use]
    pub fn is_resettable_without_bound(&self) -> bool {
        self.entities.iter().flat_map(|entity| &entity.resettable).any(|claim| claim.within.is_empty())
    }

    /// Returns the condition at which the runs end within the bound with this index. A search may ignore it, because
    /// longer runs are real too.
    #[must_use]
    pub fn end_of_runs(&self, bound: usize) -> Option<&Expr> {
        self.rules.iter().filter(|rule| rule.within == [bound]).find_map(Rule::end_of_runs)
    }
}

/// A declared rule.
#[derive(Clone, Debug)]
pub struct Rule {
    /// The name, unique among the rules.
    pub name: Name,
    /// The documentation comment.
    pub docs: String,
    /// The written form from which the rule comes.
    pub origin: RuleOrigin,
    /// The kind of rule.
    pub kind: RuleKind,
    /// The bounds to which the claim is limited, as indices into [`System::bounds`](super::System::bounds). Empty if it
    /// is not limited.
    pub within: Vec<usize>,
    /// The condition.
    pub body: RuleBody,
}

/// The written form from which a rule comes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RuleOrigin {
    /// A rule.
    Declared,
    /// `until` in a bound. The rule `reach BOUND.until within BOUND` says that some run gets there.
    Until,
    /// `=> impossible`. The rule says that the outcome never answers, so it is not vacuous if it applies to no step.
    Impossible,
}

/// The kind of a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RuleKind {
    /// Safety: the condition holds in every world, or at every step.
    Always,
    /// Safety: the condition holds in no world, or at no step.
    Never,
    /// Reachability: the condition holds in some world, or at some step.
    Reach,
    /// Liveness: every fair run satisfies the condition.
    Eventually,
    /// A danger that the declaration permits. It is checked like `reach` and reported as a finding.
    Hazard,
}

impl Rule {
    /// Returns true if the rule is checked within the bound with this index.
    #[must_use]
    pub fn is_decided_within(&self, bound: usize) -> bool {
        self.within.is_empty() || self.within.contains(&bound)
    }

    /// Returns the condition after `until`, if this is the rule `reach BOUND.until within BOUND` that stands for it.
    #[must_use]
    pub fn end_of_runs(&self) -> Option<&Expr> {
        if let (RuleOrigin::Until, RuleBody::World(end)) = (self.origin, &self.body) { Some(end) } else { None }
    }

    /// Returns true for the rule against an `impossible` outcome.
    #[must_use]
    pub fn forbids_outcome(&self) -> bool {
        self.origin == RuleOrigin::Impossible
    }

    /// Returns the name of the rule for the `until` of a bound.
    #[must_use]
    pub fn until_name(bound: &Name) -> String {
        format!("{bound}.until")
    }

    /// The entity and the condition of a rule that each row must keep by itself. A table can have a constraint for it.
    #[doc(hidden)]
    #[must_use]
    pub fn row_constraint(&self) -> Option<(EntityId, &Expr)> {
        let RuleBody::World(Expr::Quantified { all, entity, body }) = &self.body else { return None };
        let kind = if *all { RuleKind::Always } else { RuleKind::Never };
        let reads_only_its_row = !body.relates_rows() && !body.reads_elements() && !body.uses_time();
        (self.kind == kind && self.within.is_empty() && reads_only_its_row).then_some((*entity, body))
    }
}

impl RuleKind {
    /// The keyword.
    #[must_use]
    pub fn keyword(self) -> &'static str {
        match self {
            Self::Always => "always",
            Self::Never => "never",
            Self::Reach => "reach",
            Self::Eventually => "eventually",
            Self::Hazard => "hazard",
        }
    }
}

/// A condition on steps.
#[derive(Clone, Debug)]
pub struct StepBody {
    /// The entity of the row.
    pub entity: EntityId,
    /// The command of the steps; its input can be read. `None` selects the steps of all commands.
    pub command: Option<CommandId>,
    /// The outcome of the steps. `None` selects the steps of all outcomes.
    pub outcome: Option<OutcomeId>,
    /// The sides of a step on which the row must exist for the condition to be evaluated.
    pub needs: Sides,
    /// True for `every step of`, which also judges the steps in which the row is absent on a side.
    pub covers_absent: bool,
    /// The condition. With `covers_absent`, it has a premise that lets the written one read the row: see
    /// [`StepBody::written_condition`].
    pub condition: Expr,
}

/// A set of the two sides of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sides {
    /// True if it has the side before the step.
    pub before: bool,
    /// True if it has the side after the step.
    pub after: bool,
}

impl Sides {
    /// The empty set.
    pub const NEITHER: Self = Self { before: false, after: false };
    /// The set of both sides.
    pub const BOTH: Self = Self { before: true, after: true };

    /// Returns the sides whose row a condition reads. `basis` is an earlier form of the row before the step.
    #[must_use]
    pub fn read_by(condition: &Expr) -> Self {
        Self {
            before: condition.reads_root(&Root::Before) || condition.reads_basis(),
            after: condition.reads_root(&Root::After),
        }
    }
}

impl StepBody {
    /// The condition after the colon, without the premise about the sides on which the row exists.
    #[must_use]
    pub fn written_condition(&self) -> &Expr {
        match &self.condition {
            Expr::Implies(_, claim) if self.covers_absent => claim,
            Expr::All(parts)
                if self.covers_absent
                    && let [_, claim] = &parts[..] =>
            {
                claim
            }
            condition => condition,
        }
    }

    /// Returns true if the condition reads `basis`.
    #[must_use]
    pub fn reads_basis(&self) -> bool {
        self.condition.reads_basis()
    }

    /// Returns true if the condition is evaluated in a step whose row exists on these sides.
    #[must_use]
    pub fn applies(&self, exists: Sides) -> bool {
        (exists.before || !self.needs.before) && (exists.after || !self.needs.after)
    }
}

/// The condition of a rule.
#[derive(Clone, Debug)]
pub enum RuleBody {
    /// A condition on worlds.
    World(Expr),
    /// A condition on steps.
    Step(StepBody),
    /// A condition on runs.
    Run(RunBody),
    /// Every outcome of every command (`reach every outcome`).
    EveryOutcome,
    /// Every move (`reach every move`).
    EveryMove,
    /// Every state (`reach every state`).
    EveryState,
}

/// A liveness condition: `premise leads to goal`.
#[derive(Clone, Debug)]
pub struct RunBody {
    /// The entity whose rows are separate obligations; the conditions read the row as
    /// [`Root::Bound(0)`](super::Root::Bound). `None` if the conditions are about the whole world.
    pub entity: Option<EntityId>,
    /// The condition that starts an obligation. `None` if the rule has no `leads to`, or starts with a nested one.
    pub premise: Option<Expr>,
    /// True for a machine's `eventually ...: Q`. A row that has met the goal owes nothing more, even if it satisfies the
    /// premise later.
    pub is_owed_once: bool,
    /// The other premises of a rule with several `leads to`, from left to right.
    pub nested: Vec<NestedPremise>,
    /// The condition that fulfils the obligation.
    pub goal: Expr,
    /// True for `goal forever`: the goal must hold from some world on.
    pub forever: bool,
    /// The fairness assumptions.
    pub fair: Vec<Fairness>,
}

impl RunBody {
    /// All conditions of the rule.
    pub fn conditions(&self) -> impl Iterator<Item = &Expr> {
        let nested = self.nested.iter().flat_map(|nested| nested.trigger.iter().chain([&nested.condition]));
        self.premise.iter().chain(nested).chain([&self.goal])
    }
}

/// `Q` in `P leads to (Q leads to R)`, or `P leads to Q` in `(P leads to Q) leads to R`. The rule restricts only the runs
/// in which the condition holds again and again, or in which the trigger does not.
#[derive(Clone, Debug)]
pub struct NestedPremise {
    /// The left side, if the premise is a `leads to` itself.
    pub trigger: Option<Expr>,
    /// The premise, or its right side.
    pub condition: Expr,
}

/// A fairness assumption about a command, or about several that count as one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fairness {
    /// True for strong fairness: the command must be executed if it is enabled again and again. With weak fairness it
    /// must be executed only if it stays enabled.
    pub strong: bool,
    /// The commands between the `||`, each with the outcome to which it is restricted. There is at least one.
    pub of: Vec<(CommandId, Option<OutcomeId>)>,
    /// True for one assumption about all rows together, false for one about each row.
    pub any_row: bool,
}

impl Fairness {
    /// Weak fairness of one command, for each row.
    #[must_use]
    pub fn weak(command: CommandId) -> Self {
        Self { strong: false, of: vec![(command, None)], any_row: false }
    }

    /// All commands of the assumption, each with the outcome to which it is restricted.
    pub fn commands(&self) -> impl Iterator<Item = (CommandId, Option<OutcomeId>)> {
        self.of.iter().copied()
    }
}
