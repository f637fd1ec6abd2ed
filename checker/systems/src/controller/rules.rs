//! Rules that every loop is checked against, hazards that a loop may permit, and claims about one loop.
//!
//! A *loop* is a controller with its environment. In each *round*, the controller lists the rows, makes a plan and
//! issues its commands. Its *goal* is that the listed rows satisfy the desired state. A *part* is a share of the rows that
//! is explored on its own, such as one workload of the container agent. A *hazard* is an unwanted behaviour that is known.

use super::{CommandOf, Controller};
use selvedge_engine::__private::rules::Kind;
use selvedge_spec::sort::sort_by_key;

/// A rule for one loop.
pub struct Claim<C: Controller> {
    /// The name in reports.
    pub name: &'static str,
    /// A description for reports.
    pub says: &'static str,
    /// `Never` requires that no observation satisfies the condition; `Hazard`, that some observation does.
    pub kind: Kind,
    /// The moment at which the condition is evaluated.
    pub moment: Moment,
    /// Evaluates the condition of the claim. Returns `None` if the claim does not apply to the observation.
    pub weigh: fn(&Seen<'_, C>) -> Option<bool>,
}

/// The moment at which a claim is evaluated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    /// A round has made its plan.
    Plans,
    /// A step that starts a new row begins although an earlier step of the plan failed to end its row. For
    /// example, a replacement starts while the old container still runs. Other steps are not observed when they begin.
    Begins,
    /// The same as `Begins`. If the plan was based on a stale listing, the observation also has those rows, in
    /// [`Seen::planned_on`]. The search then has to store them in its worlds.
    BeginsAsListed,
    /// A round has finished its plan undisturbed.
    Ends,
}

/// An observation on which a claim is evaluated.
pub struct Seen<'a, C: Controller> {
    /// The desired state.
    pub wanted: &'a C::Wanted,
    /// All desired states of the part to which `wanted` belongs.
    pub known: &'a [(String, C::Wanted)],
    /// The rows listed at this moment.
    pub listed: &'a C::Store,
    /// The rows on which the plan was based, if they are a stale listing and a claim reads them.
    pub planned_on: Option<&'a C::Store>,
    /// The controller's own rule that the plan breaks.
    pub breaks: Option<&'a str>,
    /// The plan.
    pub steps: Vec<SeenStep<'a>>,
    /// The step that begins, and its first command.
    pub begins: Option<(usize, &'a CommandOf<C>)>,
}

/// One step of a plan.
#[derive(Clone, Copy, Debug)]
pub struct SeenStep<'a> {
    /// The description of the step, such as `start w/0`.
    pub says: &'a str,
    /// The row that it addresses.
    pub row: Option<&'a str>,
    /// True if the step ends that row.
    pub ends: bool,
}

/// Selects the worlds to which a rule applies, by the desired state and the listed rows.
pub type ClaimedFrom<C> = fn(&<C as Controller>::Wanted, &<C as Controller>::Store) -> bool;

/// Hazards that a controller is known to have. The check has to find each of them and reports it as a hazard; it proves
/// that all others do not occur. A rule that a permitted hazard breaks applies only to worlds in which the hazard has
/// not occurred yet.
pub struct Permits<C: Controller> {
    /// The loop may stop short of its goal for good: a description of the case.
    pub wedged: Option<&'static str>,
    /// The controller may repair the same fault endlessly without remembering it: a description of the case.
    pub unbounded: Option<&'static str>,
    /// An interrupted round may end differently when it is repeated: a description of the case.
    pub another_end: Option<&'static str>,
    /// Selects the desired states for which the controller makes its promises. Hazards are sought for all of them.
    pub speaks_of: fn(&C::Wanted) -> bool,
    /// Selects the worlds from which the goal has to be reached.
    pub reaches_from: ClaimedFrom<C>,
    /// Selects the worlds, before a round and after its interruption, from which an interrupted round has to end like
    /// an undisturbed one.
    pub same_end_from: ClaimedFrom<C>,
}

impl<C: Controller> Permits<C> {
    /// Permits no hazard; every rule applies to every world.
    pub const NONE: Self = Self {
        wedged: None,
        unbounded: None,
        another_end: None,
        speaks_of: |_| true,
        reaches_from: |_, _| true,
        same_end_from: |_, _| true,
    };
}

/// A rule for every loop. [`Common::says`] has the statement of each.
///
/// A *schedule* is an order in which the rounds and the unfinished work of other actors take turns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Common {
    /// It is checked on every schedule.
    EventuallyStable,
    /// `Permits::reaches_from` excludes only worlds from which the goal can be missed.
    NoNeedlessExclusion,
    /// It is checked only on the schedule on which other actors finish between two rounds. On others the controller
    /// can wait for any number of rounds.
    WithinRounds,
    Idempotent,
    /// It compares two final states, on the same schedule as `WithinRounds`. If both satisfy the goal there, they do on
    /// every schedule.
    InterruptedSameEnd,
    OneActionPerRow,
    EndsBeforeStarts,
    UnlistedUntouched,
    /// The hazard of [`Permits::wedged`].
    Wedged,
    /// The hazard of [`Permits::unbounded`]: endless repairs.
    Unbounded,
    /// The hazard of [`Permits::another_end`].
    AnotherEnd,
}

impl Common {
    pub(super) const ALL: [Self; 11] = [
        Self::EventuallyStable,
        Self::NoNeedlessExclusion,
        Self::WithinRounds,
        Self::Idempotent,
        Self::InterruptedSameEnd,
        Self::OneActionPerRow,
        Self::EndsBeforeStarts,
        Self::UnlistedUntouched,
        Self::Wedged,
        Self::Unbounded,
        Self::AnotherEnd,
    ];

    /// Returns the rule for a loop with these permits, or `None` if that loop does not need it.
    fn rule<C: Controller>(self, permits: &Permits<C>, rounds: u16) -> Option<Rule> {
        let rule = |kind, says| Rule { name: self.name(), kind, says, definition: RuleDefinition::Common(self) };
        let required = |kind| Some(rule(kind, self.says(rounds)));
        let hazard = |description: &str| rule(Kind::Hazard, description.to_owned());
        match self {
            Self::Wedged => permits.wedged.map(hazard).or_else(|| required(Kind::Never)),
            Self::Unbounded => permits.unbounded.map(hazard).or_else(|| required(Kind::Never)),
            // `interrupted_same_end` checks the absence of this hazard.
            Self::AnotherEnd => permits.another_end.map(hazard),
            // `reaches_from` serves to exclude wedged worlds, so it is examined only if the loop permits these.
            Self::NoNeedlessExclusion if permits.wedged.is_none() => None,
            Self::EventuallyStable => required(Kind::Eventually),
            _ => required(Kind::Always),
        }
    }

    fn name(self) -> &'static str {
        match self {
            Self::EventuallyStable => "eventually_stable",
            Self::NoNeedlessExclusion => "nothing_spared",
            Self::WithinRounds => "within_rounds",
            Self::Idempotent => "idempotent",
            Self::InterruptedSameEnd => "interrupted_same_end",
            Self::OneActionPerRow => "one_action_per_row",
            Self::EndsBeforeStarts => "ends_before_starts",
            Self::UnlistedUntouched => "unlisted_untouched",
            Self::Wedged => "wedged",
            Self::Unbounded => "repairs_without_bound",
            Self::AnotherEnd => "interrupted_another_end",
        }
    }

    fn says(self, rounds: u16) -> String {
        let says = match self {
            Self::EventuallyStable => {
                "After faults stop, the controller reaches a world in which the goal holds and stays there without planning \
                 anything, on every schedule of its rounds and of unfinished work."
            }
            Self::NoNeedlessExclusion => {
                "From each world that is excluded from `eventually_stable`, some schedule does not reach the goal: no world is \
                 excluded needlessly."
            }
            Self::WithinRounds => {
                let rounds = if rounds == 1 { "one round".to_owned() } else { format!("at most {rounds} rounds") };
                return format!(
                    "After faults stop, the controller reaches the goal in {rounds}, if unfinished work ends between two rounds."
                );
            }
            Self::Idempotent => "No round repeats a step of the round before it.",
            Self::InterruptedSameEnd => {
                "If steps of a round fail in any combination, or the controller crashes between any two commands, repeating the \
                 round leads to the same final state as an undisturbed round."
            }
            Self::OneActionPerRow => "No plan has two steps for one row.",
            Self::EndsBeforeStarts => "In every plan, the steps that end rows come first.",
            Self::UnlistedUntouched => "No command addresses a row that is not listed.",
            Self::Wedged => {
                "The goal does not hold, no work is unfinished, and the controller never plans anything again."
            }
            Self::Unbounded => {
                "The controller repairs the same fault in the same way forever, because it does not remember it."
            }
            Self::AnotherEnd => {
                "Repeating an interrupted round leads to another final state than an undisturbed round."
            }
        };

        says.to_owned()
    }
}

/// One rule of a check.
pub(super) struct Rule {
    pub(super) name: &'static str,
    pub(super) kind: Kind,
    pub(super) says: String,
    pub(super) definition: RuleDefinition,
}

/// The definition of a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RuleDefinition {
    Common(Common),
    /// The claim with this index.
    Claim(usize),
}

/// Every rule of a loop, hazards last. `rounds` is the number within which the loop has to reach its goal.
pub(super) fn rules<C: Controller>(permits: &Permits<C>, claims: &[Claim<C>], rounds: u16) -> Vec<Rule> {
    let common = Common::ALL.iter().filter_map(|common| common.rule(permits, rounds));
    let claims = claims.iter().enumerate().map(|(place, claim)| Rule {
        name: claim.name,
        kind: claim.kind,
        says: claim.says.to_owned(),
        definition: RuleDefinition::Claim(place),
    });
    let mut rules: Vec<Rule> = common.chain(claims).collect();
    sort_by_key(&mut rules, |rule| rule.kind == Kind::Hazard);
    rules
}
