//! Finds the constructs in a checked declaration. It knows nothing of how the generator writes them.

use super::Construct;
use selvedge_spec::ir::{
    Arithmetic, Command, Comparison, Effect, Entity, EntityId, Expr, Field, Literal, Outcome, Path, RelatedChange,
    Root, Rule, RuleBody, RunBody, RustType, Slot, Step, System, Target, Time, Type, TypeKind, ValueExpr,
};
use std::collections::BTreeSet;

/// A type with more numbers than this is wide.
const FEW_NUMBERS: i128 = 4;

pub(super) fn constructs_in(system: &System) -> BTreeSet<Construct> {
    let survey = Survey::of(system);
    Construct::ALL.iter().copied().filter(|construct| survey.has(*construct)).collect()
}

/// The pieces of a declaration in which constructs occur.
struct Survey<'a> {
    system: &'a System,
    fields: Vec<&'a Field>,
    outcomes: Vec<&'a Outcome>,
    receivers: Vec<&'a Command>,
    /// The guards and computed values of commands.
    in_commands: Vec<Expr>,
    /// The conditions of rules and views.
    elsewhere: Vec<&'a Expr>,
}

impl<'a> Survey<'a> {
    fn of(system: &'a System) -> Self {
        let outcomes: Vec<&Outcome> = system.commands.iter().flat_map(|command| &command.outcomes).collect();

        let mut in_commands = Vec::new();
        for outcome in &outcomes {
            in_commands.extend(outcome.guard.clone());
            outcome.sources().for_each(|value| collect_values(value, &mut in_commands));
            for also in &outcome.also {
                if let Target::Each { condition, .. } = &also.target {
                    in_commands.push(condition.clone());
                }
            }
        }

        let mut elsewhere: Vec<&Expr> = system.views.iter().filter_map(|view| view.filter.as_ref()).collect();
        for rule in &system.rules {
            match &rule.body {
                RuleBody::World(condition) => elsewhere.push(condition),
                RuleBody::Step(body) => elsewhere.push(&body.condition),
                RuleBody::Run(body) => elsewhere.extend(body.conditions()),
                RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
            }
        }

        let fields = system.entities.iter().flat_map(|entity| &entity.fields).collect();
        let receivers = system.commands.iter().filter(|command| command.from.is_some()).collect();
        Self { system, fields, outcomes, receivers, in_commands, elsewhere }
    }

    fn has(&self, construct: Construct) -> bool {
        let system = self.system;
        let (mut entities, mut commands) = (system.entities.iter(), system.commands.iter());
        let (mut bounds, mut outcomes) = (system.bounds.iter(), self.outcomes.iter());

        match construct {
            Construct::Deletion => system.changes().any(|change| matches!(change.effect, Effect::Delete)),
            Construct::Resettable => entities.any(Entity::is_resettable),
            Construct::StateGroups => entities.any(|entity| !entity.groups.is_empty()),
            Construct::Optionals => self.fields.iter().any(|field| field.optional),
            Construct::Scalars => self.stores(|ty| {
                matches!(ty, Type::Bool | Type::String)
                    || system.text_length(ty).is_some()
                    || RustType::of(system, ty).is_some_and(RustType::is_comparable)
                    || matches!(self.kind(ty), Some(TypeKind::Enum(_)))
            }),
            Construct::Documents => self.stores(|ty| {
                *ty == Type::Json
                    || (matches!(self.kind(ty), Some(TypeKind::Record(_) | TypeKind::External(_)))
                        && !system.is_composite(ty))
            }),
            Construct::WideNumbers => self.stores(|ty| self.is_wide(ty)),
            Construct::Arithmetic => self.in_commands.iter().any(|it| it.contains(is_arithmetic)),
            Construct::Lists => self.stores(|ty| matches!(ty, Type::List(_) | Type::Set(_))),
            Construct::References => self.stores(is_reference),
            Construct::RecordKeys => entities.any(|entity| self.is_record(&entity.key.ty)),
            Construct::Tenants => system.tenant().is_some(),
            Construct::DistinctKeys => self.mentions(tells_keys_apart) || self.changes().any(has_computed_key),
            Construct::RelatedRows => outcomes.any(|outcome| outcome.relates_rows()),
            Construct::Also => self.changes().next().is_some(),
            Construct::ComputedKeys => self.changes().any(|also| also.effect.creates() && has_computed_key(also)),
            Construct::BuiltKeys => self.mentions(|part| matches!(part, Expr::Record(..))),
            Construct::Totals => self.changes().any(adds_to_a_field),
            Construct::Views => !system.views.is_empty(),
            Construct::Queries => system.views.iter().any(|view| view.query.is_some()),
            Construct::FirstRows => bounds.any(|bound| !bound.start.is_empty()),
            Construct::CommandsInFlight => bounds.flat_map(|bound| &bound.late).any(|late| *late > 0),
            Construct::Reads => commands.any(|command| !command.reads.is_empty()),
            Construct::Time => system.uses_time(),
            Construct::Timers => system.has_timers(),
            Construct::TimerDelays => self.limits_delay(|command| command.due.is_some()),
            Construct::Skew => bounds.flat_map(|bound| &bound.skew).any(|skew| *skew > 0),
            Construct::PastDates => {
                self.mentions(|part| matches!(part, Expr::Literal(Literal::Timestamp(text)) if text.as_str() < "2028"))
            }
            Construct::SearchesByTime => self.in_commands.iter().any(|it| it.contains(searches_by_time)),
            Construct::Events => !system.events.is_empty(),
            Construct::SeveralEvents => system.has_more_events(),
            Construct::Messages => !self.receivers.is_empty(),
            Construct::SeveralReceivers => self.messages().len() < self.receivers.len(),
            Construct::SeveralMessages => (0..system.entities.len()).any(|id| self.messages_of(EntityId(id)) > 1),
            Construct::RejectedMessages => self.receivers.iter().flat_map(|it| &it.outcomes).any(Outcome::is_rejection),
            Construct::MessageDelays => self.limits_delay(|command| command.from.is_some()),
            Construct::InternalEvents => system.events.iter().any(|event| event.is_internal),
            Construct::UnorderedMessages => self.messages().iter().any(|event| system.events[*event].is_unordered),
            Construct::InitialStates => system.changes().any(|change| {
                change.effect.created_state().is_some_and(|state| !system.entity(change.entity).is_only_initial(state))
            }),
            Construct::TextLimits => system.types.iter().any(|def| def.length().is_some()),
            Construct::TextLengths => commands.any(|command| self.measures_text(command)),
            Construct::StateParameters => system.types.iter().any(|def| def.states_of.is_some()),
            Construct::FollowedReferences => system.views.iter().any(|view| view.related().is_some()),
            Construct::BuiltAddresses => commands.any(|command| !command.key_parts.is_empty()),
            Construct::RustTypes => system.types.iter().any(|def| def.rust.is_some()),
            Construct::ConditionalAlso => self.changes().any(ends_with_key),
            Construct::Impossible => system.rules.iter().any(Rule::forbids_outcome),
            Construct::EveryStep => {
                system.rules.iter().any(|rule| matches!(&rule.body, RuleBody::Step(body) if body.covers_absent))
            }
            Construct::Until => system.rules.iter().any(|rule| rule.end_of_runs().is_some()),
            Construct::Calendar => self.mentions(|part| matches!(part, Expr::Time(Time::Months(..) | Time::Next(..)))),
            Construct::AnswersWithoutRow => commands.any(acts_with_and_without_row),
            Construct::RustExpressions => {
                self.mentions(|part| matches!(part, Expr::Arithmetic(Arithmetic::Bits(..), ..)))
                    || outcomes.flat_map(|it| it.sources()).any(|it| matches!(it, ValueExpr::If(_)))
            }
            Construct::Composites => self.stores(|ty| system.is_composite(ty)),
            Construct::ListOrder => {
                self.mentions(|part| matches!(part, Expr::Position(_)))
                    || outcomes.flat_map(|it| it.sources()).any(|it| matches!(it, ValueExpr::Retained(_)))
            }
            Construct::Outside => system.boundary.is_some(),
            Construct::Liveness => self.liveness_rules().next().is_some(),
            Construct::AdvancedLiveness => self.liveness_rules().any(is_advanced),
        }
    }

    fn stores(&self, test: impl Fn(&Type) -> bool) -> bool {
        self.fields.iter().any(|field| test(&field.ty))
    }

    fn measures_text(&self, command: &Command) -> bool {
        let is_text = |path: &Path| {
            let fields = self.system.fields_along(self.system.entity(command.entity), &command.inputs, path);
            fields.last().is_some_and(|field| *self.system.underlying_type(&field.ty) == Type::String)
        };
        let measures =
            |part: &Expr| matches!(part, Expr::Elements(over) if over.list.root == Root::Input && is_text(&over.list));
        command.outcomes.iter().flat_map(|outcome| &outcome.guard).any(|guard| guard.contains(measures))
    }

    fn mentions(&self, test: fn(&Expr) -> bool) -> bool {
        self.in_commands.iter().chain(self.elsewhere.iter().copied()).any(|condition| condition.contains(test))
    }

    fn kind(&self, ty: &Type) -> Option<&TypeKind> {
        let Type::Named(id) = ty else { return None };
        Some(&self.system.type_def(*id).kind)
    }

    fn is_record(&self, ty: &Type) -> bool {
        matches!(self.kind(ty), Some(TypeKind::Record(_)))
    }

    fn is_wide(&self, ty: &Type) -> bool {
        match self.kind(ty) {
            Some(TypeKind::Newtype(Type::Int, limit)) => limit.range().is_none_or(|it| it.high - it.low >= FEW_NUMBERS),
            _ => *ty == Type::Int,
        }
    }

    fn changes(&self) -> impl Iterator<Item = &RelatedChange> {
        self.outcomes.iter().flat_map(|outcome| &outcome.also)
    }

    fn limits_delay(&self, test: fn(&Command) -> bool) -> bool {
        let mut delays = self.system.bounds.iter().flat_map(|bound| bound.delay.iter().zip(&self.system.commands));
        delays.any(|(delay, command)| delay.is_some() && test(command))
    }

    /// The numbers of the events from which commands come.
    fn messages(&self) -> BTreeSet<usize> {
        self.receivers.iter().filter_map(|command| Some(command.from.as_ref()?.event?.0)).collect()
    }

    /// Counts those of them that the commands of an entity emit.
    fn messages_of(&self, entity: EntityId) -> usize {
        let outcomes = self.system.commands_on(entity).flat_map(|(_, command)| &command.outcomes);
        let emitted: BTreeSet<usize> = outcomes.flat_map(|outcome| &outcome.emits).map(|it| it.event.0).collect();
        emitted.intersection(&self.messages()).count()
    }

    fn liveness_rules(&self) -> impl Iterator<Item = &RunBody> {
        self.system.rules.iter().filter_map(|rule| match &rule.body {
            RuleBody::Run(body) => Some(body),
            _ => None,
        })
    }
}

/// Collects the constants and the computed numbers in a value.
fn collect_values(value: &ValueExpr, found: &mut Vec<Expr>) {
    match value {
        ValueExpr::Literal(literal) => found.push(Expr::Literal(literal.clone())),
        ValueExpr::Number(number) => found.push((**number).clone()),
        _ => value.parts().into_iter().for_each(|part| collect_values(part, found)),
    }
}

fn is_reference(ty: &Type) -> bool {
    match ty {
        Type::List(item) | Type::Set(item) => is_reference(item),
        _ => matches!(ty, Type::Ref(_)),
    }
}

fn is_arithmetic(part: &Expr) -> bool {
    matches!(part, Expr::Arithmetic(..)) && !part.uses_time()
}

fn searches_by_time(part: &Expr) -> bool {
    matches!(part, Expr::Quantified { .. } | Expr::Count(_)) && part.reads_clock()
}

/// Returns true if a row is named by a key with a part that is not read.
fn is_constant_or_computed(root: &Root) -> bool {
    fn has_such_part(key: &Expr) -> bool {
        match key {
            Expr::Path(_) => false,
            Expr::Record(_, fields) => fields.iter().flatten().any(has_such_part),
            _ => true,
        }
    }
    root.computed_key().is_some_and(has_such_part)
}

fn has_computed_key(also: &RelatedChange) -> bool {
    matches!(&also.target, Target::One(lookup) if is_constant_or_computed(&lookup.key.root))
}

/// Returns true if a change adds to a number of the other row, as `used = Lamp[input.other].used + 1` does.
fn adds_to_a_field(also: &RelatedChange) -> bool {
    let reads_other_row = |part: &Expr| matches!(part, Expr::Path(path) if path.root.is_other());
    let adds =
        |part: &Expr| matches!(part, Expr::Arithmetic(Arithmetic::Add, left, _) if left.contains(reads_other_row));

    also.sets
        .iter()
        .any(|set| matches!(&set.value, ValueExpr::Number(number) if !number.uses_time() && number.contains(adds)))
}

fn tells_keys_apart(part: &Expr) -> bool {
    let is_key_path = |path: &Path| matches!(path.steps.first(), Some(Step::Slot(Slot::Key) | Step::Input(0)));
    let is_key = |operand: &Expr| matches!(operand, Expr::Path(path) if is_key_path(path));

    match part {
        Expr::Compare(Comparison::Eq | Comparison::Ne, left, right) => {
            is_key(left) && matches!(**right, Expr::Literal(_))
        }
        Expr::Compare(_, left, right) | Expr::Arithmetic(_, left, right) => is_key(left) || is_key(right),
        Expr::Sum(path, _) => is_key_path(path),
        Expr::In(root, _) | Expr::Exists(root, _) => is_constant_or_computed(root),
        _ => false,
    }
}

fn acts_with_and_without_row(command: &Command) -> bool {
    let in_both = command.answers.absent.iter().filter(|id| command.answers.states.iter().any(|it| it.contains(id)));
    in_both.map(|id| command.outcome(*id)).any(|outcome| !outcome.also.is_empty() || outcome.sources().next().is_some())
}

fn is_advanced(rule: &RunBody) -> bool {
    let is_plain = rule.entity.is_some() && rule.premise.is_some() && rule.nested.is_empty() && !rule.forever;
    !is_plain || rule.fair.iter().any(|it| it.strong || it.any_row || !matches!(it.of[..], [(_, None)]))
}

/// Returns true for `also each x in E: condition && x.id == key`, to which an `also` with a condition is translated.
pub(super) fn ends_with_key(also: &RelatedChange) -> bool {
    let Target::Each { condition: Expr::All(parts), .. } = &also.target else { return false };
    let key = Expr::Path(Path { root: Root::Bound(0), steps: vec![Step::Slot(Slot::Key)] });
    matches!(parts.last().and_then(Expr::as_comparison), Some((Comparison::Eq, [left, _])) if left == key)
}
