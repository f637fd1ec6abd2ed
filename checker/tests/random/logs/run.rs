//! Random runs, the ways in which their logs are kept, and faults in them.

use fastrand::Rng;
use selvedge_checker::logs::TraceOptions;
use selvedge_spec::interpret::wire::{self, Reply};
use selvedge_spec::interpret::{Input, Row, Scope, StepResult, Value, World, apply, commands, step};
use selvedge_spec::ir::{CommandId, EntityId, ErrorId, OutcomeId, Rule, RuleBody, RuleKind, StateId, System};
use serde_json::json;
use std::collections::BTreeMap;

#[derive(Clone)]
pub(super) enum Line {
    /// Without a reply, the effect of the command is unknown.
    Command(CommandId, Input, Option<Reply>),
    Row(EntityId, Value, Option<Row>),
}

impl Line {
    pub(super) fn json(&self, system: &System) -> serde_json::Value {
        let entity = &system.entity(self.row(system).0).name.text;
        match self {
            Self::Command(id, input, None) => {
                json!({ "command": wire::encode_command(system, *id, input), "effect": "unknown" })
            }
            Self::Command(id, input, Some(reply)) => {
                json!({ "command": wire::encode_command(system, *id, input), "reply": wire::encode_reply(system, reply) })
            }
            Self::Row(id, _, Some(row)) => json!({ "entity": entity, "row": wire::encode_row(system, *id, row) }),
            Self::Row(id, key, None) => {
                json!({ "entity": entity, "deleted": wire::encode_value(system, system.identity(*id), key) })
            }
        }
    }

    pub(super) fn row(&self, system: &System) -> (EntityId, Value) {
        match self {
            Self::Command(id, input, _) => {
                (system.command(*id).entity, input.0[system.command(*id).key_input].clone().expect("a key"))
            }
            Self::Row(entity, key, _) => (*entity, key.clone()),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kept {
    Whole,
    Cut,
    Thinned,
    Reordered,
    Coalesced,
    /// One reply is lost, and one command that was sent never arrives.
    Uncertain,
}

impl Kept {
    /// Each way, with true for a log of rows.
    pub(super) const ALL: [(bool, Self); 10] = [
        (false, Self::Whole),
        (false, Self::Cut),
        (false, Self::Thinned),
        (false, Self::Reordered),
        (false, Self::Uncertain),
        (true, Self::Whole),
        (true, Self::Cut),
        (true, Self::Thinned),
        (true, Self::Reordered),
        (true, Self::Coalesced),
    ];

    /// Changes a log as this way of keeping it does, and sets the option that allows it.
    pub(super) fn apply(self, system: &System, random: &mut Rng, lines: &mut Vec<Line>, options: &mut TraceOptions) {
        let count = lines.len();
        match self {
            Self::Whole => {}
            Self::Cut => {
                options.midway = true;
                lines.drain(..random.usize(..=count / 2));
            }
            Self::Thinned => {
                options.gaps = true;
                lines.retain(|_| random.u8(..3) > 0);
            }
            Self::Reordered => {
                let size = random.usize(2..=3);
                options.reordered = size as u64 - 1;
                lines.chunks_mut(size).for_each(|chunk| random.shuffle(chunk));
            }
            Self::Coalesced => {
                let (most, mut steps) = (random.u32(2..=3), BTreeMap::new());
                options.coalesced = Some(most);
                lines.retain(|line| {
                    let steps = steps.entry(line.row(system)).or_insert(0);
                    *steps = if random.bool() { 0 } else { (*steps + 1) % most };
                    *steps == 0 || matches!(line, Line::Command(..))
                });
            }
            Self::Uncertain => {
                let at = random.usize(1..=count);
                lines.insert(at, lines[random.usize(..count)].clone());
                for at in [at, random.usize(..count)] {
                    if let Line::Command(.., reply) = &mut lines[at] {
                        *reply = None;
                    }
                }
            }
        }
    }
}

#[derive(Default)]
pub(super) struct Run {
    commands: Vec<Line>,
    rows: Vec<Line>,
    /// The rules that the run breaks according to the interpreter, each with the number of its first command.
    pub(super) broken: BTreeMap<String, u64>,
}

impl Run {
    pub(super) fn draw(system: &System, random: &mut Rng, length: u64) -> Self {
        let all: Vec<_> = commands(system, &system.bounds[0]).collect();
        let (mut world, mut run) = (World::empty(system), Self::default());
        for number in 1..=length {
            // Most commands change nothing, so the best of a few is taken.
            let tries = (0..length / 2).map(|_| {
                let (command, input) = &all[random.usize(..all.len())];
                let (taken, after) = execute(system, &world, *command, input);
                (input, taken, after)
            });
            let (input, taken, after) =
                tries.max_by_key(|(_, taken, after)| (*after != world, taken.others.len())).expect("a try");
            run.commands.push(Line::Command(
                taken.command,
                input.clone(),
                Some(Reply::from_step(taken.command, &taken)),
            ));
            let mut rows: Vec<_> = taken.others.iter().map(|other| (other.entity, &other.key)).collect();
            rows.push((taken.entity, &taken.key));
            random.shuffle(&mut rows);
            let changed = rows.iter().filter(|(id, key)| world.row(*id, key) != after.row(*id, key));
            run.rows.extend(changed.map(|&(id, key)| Line::Row(id, key.clone(), after.row(id, key).cloned())));
            for rule in system.rules.iter().filter(|rule| breaks(system, rule, (&world, &after), Some((&taken, input))))
            {
                run.broken.entry(rule.name.text.clone()).or_insert(number);
            }
            world = after;
        }
        run
    }

    /// The log, and the options that it needs.
    pub(super) fn log(
        &self,
        system: &System,
        random: &mut Rng,
        of_rows: bool,
        kept: Kept,
    ) -> (Vec<Line>, TraceOptions) {
        let mut lines = if of_rows { self.rows.clone() } else { self.commands.clone() };
        let mut options = TraceOptions::default();
        kept.apply(system, random, &mut lines, &mut options);
        (lines, options)
    }
}

/// Returns true if the step from one world to the other breaks a rule. Without its command, only changed rows take a step.
pub(super) fn breaks(
    system: &System,
    rule: &Rule,
    (before, after): (&World, &World),
    command: Option<(&StepResult, &Input)>,
) -> bool {
    let bad = Ok(rule.kind != RuleKind::Always);
    let body = match &rule.body {
        _ if rule.kind == RuleKind::Reach => return false,
        RuleBody::World(body) => return Scope::world(system, after).holds(body) == bad,
        RuleBody::Step(body) => body,
        _ => return false,
    };
    before.rows(body.entity).any(|old| {
        let Some(new) = after.row(body.entity, &old.key) else { return false };
        let scope = Scope::step(system, after, body.entity, Some(old), Some(new));
        let Some((taken, input)) = command else {
            return body.command.is_none() && old != new && scope.holds(&body.condition) == bad;
        };
        let is_addressed = (taken.entity, &taken.key) == (body.entity, &old.key);
        let is_selected = match body.command {
            None => {
                is_addressed || taken.others.iter().any(|other| (other.entity, &other.key) == (body.entity, &old.key))
            }
            Some(id) => is_addressed && id == taken.command && body.outcome.is_none_or(|own| own == taken.outcome),
        };
        is_selected && scope.with_command(system.command(taken.command), input).holds(&body.condition) == bad
    })
}

pub(super) fn execute(system: &System, world: &World, command: CommandId, input: &Input) -> (StepResult, World) {
    let (taken, mut after) = (step(system, world, command, input).expect("the command has an answer"), world.clone());
    apply(&mut after, &taken);
    (taken, after)
}

/// Drops a line, or changes its outcome, its state or one of its values.
pub(super) fn plant_fault(system: &System, random: &mut Rng, lines: &mut Vec<Line>) {
    let (at, kind) = (random.usize(..lines.len()), random.u8(..6));
    let mut other = |own: usize, count: usize| (own + random.usize(1..count.max(2))) % count;
    match (&mut lines[at], kind) {
        (Line::Command(id, input, Some(reply)), 0..3) => {
            let command = system.command(*id);
            reply.outcome = OutcomeId(other(reply.outcome.0, command.outcomes.len()));
            reply.error = command.outcome(reply.outcome).is_rejection().then(|| (ErrorId(0), input.0[..1].to_vec()));
        }
        (Line::Row(id, _, Some(row)), 0 | 1) => {
            row.state = StateId(other(row.state.0, system.entity(*id).states.len()));
        }
        (Line::Row(.., row), 2) => *row = None,
        (Line::Command(_, Input(values), _) | Line::Row(.., Some(Row { fields: values, .. })), 3 | 4) => {
            match random.choice(values) {
                Some(Some(Value::Int(number))) => *number = (*number + 1) % 3,
                Some(Some(Value::Bool(value))) => *value = !*value,
                Some(Some(Value::Variant(index))) => *index = 1 - *index,
                _ => drop(lines.remove(at)),
            }
        }
        _ => drop(lines.remove(at)),
    }
}
