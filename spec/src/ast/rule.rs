//! Rules in the syntax tree.

use super::{Attributes, ConditionDecl};
use crate::ir::{Name, RuleKind, RuleOrigin};

#[derive(Debug)]
pub(crate) struct RuleDecl {
    pub(crate) attributes: Attributes,
    pub(crate) name: Name,
    pub(crate) origin: RuleOrigin,
    pub(crate) kind: RuleKind,
    /// The bounds named by `within`. Empty means all bounds.
    pub(crate) within: Vec<Name>,
    pub(crate) body: RuleBodyDecl,
}

/// `step of Entity by Command.outcome: condition`
#[derive(Debug)]
pub(crate) struct StepDecl {
    /// True for `every step of`.
    pub(crate) is_every_step: bool,
    pub(crate) entity: Name,
    pub(crate) command: Option<Name>,
    pub(crate) outcome: Option<Name>,
    pub(crate) condition: ConditionDecl,
}

/// `all row in Entity: premise leads to goal`, `premise leads to goal` or `goal`
#[derive(Debug)]
pub(crate) struct RunDecl {
    /// The quantified row and its entity. Each such row is an obligation of its own.
    pub(crate) row: Option<(Name, Name)>,
    /// The left sides of `leads to`. One that is a `leads to` itself has two conditions.
    pub(crate) premises: Vec<(Option<ConditionDecl>, ConditionDecl)>,
    pub(crate) goal: ConditionDecl,
    pub(crate) forever: bool,
    pub(crate) fair: Vec<FairDecl>,
}

/// `fair Command.outcome`, `strongly fair One || Other on any row`
#[derive(Debug)]
pub(crate) struct FairDecl {
    pub(crate) strong: bool,
    /// The commands with their outcomes. Never empty.
    pub(crate) commands: Vec<(Name, Option<Name>)>,
    pub(crate) any_row: bool,
}

#[derive(Debug)]
pub(crate) enum RuleBodyDecl {
    World(ConditionDecl),
    Step(StepDecl),
    Run(RunDecl),
    EveryOutcome,
    EveryMove,
    EveryState,
}
