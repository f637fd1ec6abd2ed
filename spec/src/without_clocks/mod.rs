//! Derives a system without clocks, which has every run of a system with time, and usually more.
//!
//! A value that is computed from time becomes a constant, its *stand-in*, and no condition reads it. A guard that would
//! read time may go either way: the command gets one more input, its *choice*, which says how. So a timer may fire at
//! any moment. All ids stay as they are.
//!
//! | module | job |
//! |---|---|
//! | `dependence` | finds the fields and the expressions that depend on time |
//! | `effects` | puts in the stand-ins |
//! | `fairness` | keeps only the fairness that every real run has |

mod dependence;
mod effects;
mod fairness;

use crate::ir::build::not;
use crate::ir::{
    Command, Comparison, EntityId, Expr, Field, FieldId, Known, Literal, Name, Path, Root, Rule, RuleBody, RuleKind,
    Step, System, Type,
};
use dependence::{TimeScope, TimedFields};
use std::collections::BTreeSet;

/// A system without clocks, and its relation to the original.
#[derive(Clone, Debug)]
pub struct WithoutClocks {
    /// The system. It does not [use time](System::uses_time).
    pub system: System,
    /// The fields that can contain a stand-in.
    pub timed_fields: BTreeSet<(EntityId, FieldId)>,
    /// The indices of the rules that read time. In `system` they say nothing.
    pub timed_rules: BTreeSet<usize>,
    /// For each command, the values of its choice, which is its last input. Empty if it has none.
    pub choices: Vec<Vec<Literal>>,
}

/// An outcome whose effect needs the clocks.
#[derive(Clone, Debug)]
pub struct NeedsClocks {
    /// The outcome, as `Command.outcome`.
    pub place: String,
    /// What it does, in words.
    pub reason: &'static str,
}

impl WithoutClocks {
    /// Removes the clocks from a system whose [messages are rows](System::with_messages).
    ///
    /// # Errors
    /// If time decides more about an effect than the numbers and instants that it stores.
    pub fn new(original: &System) -> Result<Self, NeedsClocks> {
        let fields = TimedFields::of(original);
        let mut system = original.clone();

        let mut choices = Vec::new();
        for command in &mut system.commands {
            effects::put_in_stand_ins(original, &fields, command)?;
            choices.push(add_choice(&fields, command));
            command.due = None;
        }

        for bound in &mut system.bounds {
            bound.delay.fill(None);
            for (inputs, values) in bound.inputs.iter_mut().zip(&choices).filter(|(_, values)| !values.is_empty()) {
                inputs.push(values.iter().cloned().map(Some).collect());
            }
        }

        // A stand-in need not be among the values that the analysis expects.
        for (entity, field) in &fields.0 {
            for facts in system.entities[entity.0].facts.iter_mut().flatten() {
                facts.fields[field.0].value = Known::Any;
            }
        }

        for view in &mut system.views {
            let scope = fields.scope(Some(view.entity));
            view.filter = view.filter.take().filter(|filter| !scope.is_timed(filter));
        }

        let mut timed_rules = BTreeSet::new();
        for (index, rule) in system.rules.iter_mut().enumerate() {
            if reads_time(&fields, rule) {
                timed_rules.insert(index);
                Self::silence(rule);
            } else if let RuleBody::Run(body) = &mut rule.body {
                body.fair = fairness::without_clocks(original, &fields, &body.fair);
            }
        }

        Ok(Self { system, timed_fields: fields.0, timed_rules, choices })
    }

    /// Replaces a rule by one that always holds, so that the others keep their indices.
    pub fn silence(rule: &mut Rule) {
        rule.kind = RuleKind::Always;
        rule.body = RuleBody::World(Expr::Literal(Literal::Bool(true)));
    }
}

fn reads_time(fields: &TimedFields, rule: &Rule) -> bool {
    match &rule.body {
        RuleBody::World(body) => fields.scope(None).is_timed(body),
        RuleBody::Step(body) => fields.scope(Some(body.entity)).is_timed(&body.condition),
        RuleBody::Run(body) => body.conditions().any(|it| fields.scope(None).binding(body.entity).is_timed(it)),
        RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => false,
    }
}

/// Lets an input decide the guards that read time, and returns its values.
///
/// With the choice `n`, the first `n` such guards hold only if they do at all instants, and the others hold if they may
/// at some. If an outcome really answers after `n` of them, its guard holds and the earlier ones do not. So it also
/// answers with that choice.
fn add_choice(fields: &TimedFields, command: &mut Command) -> Vec<Literal> {
    let scope = fields.scope(Some(command.entity));
    let choice = Box::new(Expr::Path(Path { root: Root::Input, steps: vec![Step::Input(command.inputs.len())] }));

    let mut count = 0;
    for guard in command.outcomes.iter_mut().filter_map(|it| it.guard.as_mut()).filter(|it| scope.is_timed(it)) {
        let is_favoured = Expr::Compare(Comparison::Le, choice.clone(), Box::new(Expr::Literal(Literal::Int(count))));
        *guard = decided_by(&is_favoured, guard, &scope);
        count += 1;
    }
    if count == 0 {
        return Vec::new();
    }

    // `now < t` and `now >= t` can now both be false. That stands for no step.
    if command.outcomes.last().is_some_and(|last| last.guard.is_some()) {
        command.add_idle_outcome();
    }

    let text = "the clocks".to_owned();
    let name = Name { text: text.clone(), at: command.name.at };
    command.inputs.push(Field { name, ty: Type::Int, optional: false, wire: text, docs: String::new(), column: None });
    (0..=count).map(Literal::Int).collect()
}

/// Gives each part of a condition that reads time the value that helps the whole to hold if `is_favoured` does, and else
/// the other value.
fn decided_by(is_favoured: &Expr, condition: &Expr, scope: &TimeScope<'_>) -> Expr {
    if !scope.is_timed(condition) {
        return condition.clone();
    }

    let opposite = |part| Box::new(decided_by(&not(is_favoured.clone()), part, scope));
    match condition {
        Expr::Not(inner) => Expr::Not(opposite(inner)),
        Expr::Implies(premise, conclusion) => {
            Expr::Implies(opposite(premise), Box::new(decided_by(is_favoured, conclusion, scope)))
        }
        Expr::All(_) | Expr::Any(_) | Expr::Quantified { .. } => {
            condition.map_children(|part, role| decided_by(is_favoured, part, &scope.binding(role.bound)))
        }
        // It is always sound to know nothing about a condition.
        _ => is_favoured.clone(),
    }
}
