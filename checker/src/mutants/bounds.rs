//! The bounds within which mutants are checked: the given one and two derived from it.
//!
//! A small bound hides faults: if `exit_code` is only 0 or 1, `<= 0` is equivalent to `== 0`. So there are two more:
//!
//! - The *sharpened* bound has more values: the neighbours of each constant that a guard compares an input with, every
//!   variant, and a value wherever the given bound has only `none`. A mutant that shows no difference in the given
//!   bound is checked again in this one.
//! - The *widened* bound has two identities where the given one has one. Mutants that affect other rows are checked in
//!   it, because they need a second row to show.

use super::sources::constants;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::limits::{Limits, MAX_COMMANDS};
use selvedge_engine::progress::Watch;
use selvedge_engine::search::ReachableRows;
use selvedge_spec::internal::made_up;
use selvedge_spec::interpret::{self, Input, World};
use selvedge_spec::ir::{Bound, Command, CommandId, Expr, Field, Inbox, Literal, Root, Step, System, Type, TypeKind};
use std::sync::Arc;

/// The lowest limit on the worlds that [`Bounds::explore`] keeps, however many commands the bound has.
const MIN_WORLDS: usize = 2_000_000;

/// A declaration with one of its bounds and the commands of that bound.
pub(super) struct SurveyBound {
    /// The checked declaration, which contains the bound.
    pub(super) system: Arc<System>,
    /// The bound's name.
    pub(super) name: String,
    /// Its commands.
    pub(super) commands: Arc<[(CommandId, Input)]>,
    /// The index of the bound in the declaration.
    index: usize,
    /// The worlds of the unchanged system, if [`Bounds::explore`] has found them.
    pub(super) reachable: Option<ReachableRows>,
}

impl SurveyBound {
    /// Adds `bound` to a copy of the declaration, unless that has a bound of its name. The bound must fit the
    /// declaration as written, without the hidden rows of messages; they are added here.
    pub(super) fn new(declared: &System, bound: Bound) -> Result<Self, CommandError> {
        let name = bound.name.text.clone();
        let mut system = declared.as_declared().clone();
        let index = system.bounds.iter().position(|other| other.name.text == name).unwrap_or_else(|| {
            system.bounds.push(bound);
            system.bounds.len() - 1
        });

        let system = system.with_messages();
        let bound = &system.bounds[index];
        let count = interpret::command_count(&system, bound);
        if count > MAX_COMMANDS {
            let message = format!("the bound `{name}` has {count} commands, more than the limit of a million");
            return Err(CommandError::usage(format!("{message}: give its inputs fewer values")));
        }

        let commands = interpret::commands(&system, bound).collect();
        Ok(Self { system: Arc::new(system), name, commands, index, reachable: None })
    }

    /// Returns true if a message did not fit into the bound on the way to these rows, so that some runs are missing.
    pub(super) fn has_lost_message(&self, rows: &World) -> bool {
        let mut inboxes = self.system.commands.iter().filter_map(|command| command.inbox.as_ref());
        inboxes.any(|inbox| rows.rows(inbox.keys).any(|row| Inbox::LOST.contains(&row.state)))
    }

    pub(super) fn leaves_out_commands(&self) -> bool {
        (0..self.system.commands.len()).any(|id| self.system.bounds[self.index].leaves_out(&self.system, CommandId(id)))
    }

    /// The rows of each first world.
    pub(super) fn first_worlds(&self) -> Vec<World> {
        let bound = &self.system.bounds[self.index];
        if bound.start.is_empty() {
            vec![World::empty(&self.system)]
        } else {
            interpret::first_worlds(&self.system, bound)
        }
    }

    /// A copy of `original` whose system contains this bound.
    pub(super) fn declaration(&self, original: &Declaration) -> Declaration {
        let mut declaration = original.clone();
        declaration.system = Arc::clone(&self.system);
        declaration
    }
}

/// The bounds of one run. A derived bound is left out if the unchanged declaration violates a rule in it, because then
/// every mutant would count as killed.
pub(super) struct Bounds {
    /// The given bound.
    pub(super) given: SurveyBound,
    /// The given bound with more values, if there are any.
    pub(super) sharpened: Option<SurveyBound>,
    /// The given bound with two identities of each entity, if it has fewer.
    pub(super) widened: Option<SurveyBound>,
    /// The names of the derived bounds that were left out.
    pub(super) left_out: Vec<String>,
}

impl Bounds {
    /// Derives the bounds from the given one.
    pub(super) fn derive(system: &System, bound: &Bound) -> Result<Self, CommandError> {
        // `SurveyBound::new` needs the bound as it is written.
        let system = system.as_declared();
        let bound = system.bounds.iter().find(|declared| declared.name.text == bound.name.text).unwrap_or(bound);

        // A derived bound that is too large is left out; the given one must not be.
        let unless_too_large = |derived: Bound| SurveyBound::new(system, derived).ok();
        Ok(Self {
            given: SurveyBound::new(system, bound.clone())?,
            sharpened: sharpened(system, bound).and_then(unless_too_large),
            widened: widened(system, bound).and_then(unless_too_large),
            left_out: Vec::new(),
        })
    }

    /// Leaves out the derived bounds in which the unchanged declaration violates a rule, according to `rules_hold`.
    pub(super) fn leave_out(
        &mut self,
        rules_hold: impl Fn(&SurveyBound) -> Result<bool, CommandError>,
    ) -> Result<(), CommandError> {
        for derived in [&mut self.sharpened, &mut self.widened] {
            if let Some(within) = derived
                && !rules_hold(within)?
            {
                self.left_out.push(within.name.clone());
                *derived = None;
            }
        }
        Ok(())
    }

    /// Sets `reachable` in each bound to the worlds of the unchanged system: as many as `max_steps` cover, or
    /// [`MIN_WORLDS`] if that is more. Without them, each mutant gets a search of its own.
    pub(super) fn explore(&mut self, max_steps: usize, threads: usize, watch: &Arc<Watch>) {
        // Only a whole check knows that a path has lost a message, and which commands can be sent in a world.
        if self.given.system.command_with_sender().is_some() {
            return;
        }
        for within in std::iter::once(&mut self.given).chain(&mut self.sharpened).chain(&mut self.widened) {
            let worlds = MIN_WORLDS.max(max_steps / within.commands.len().max(1));
            let limits = Limits { worlds: Some(worlds), ..Limits::default() };
            within.reachable =
                ReachableRows::explore((&within.system, within.index), &within.commands, limits, threads, watch);
        }
    }

    /// The bounds within which a mutant is checked, in order.
    pub(super) fn for_mutant(&self, crosses_rows: bool) -> Vec<&SurveyBound> {
        if crosses_rows {
            return vec![self.widened.as_ref().unwrap_or(&self.given)];
        }
        std::iter::once(&self.given).chain(&self.sharpened).collect()
    }

    /// Every bound.
    pub(super) fn all(&self) -> impl Iterator<Item = &SurveyBound> {
        std::iter::once(&self.given).chain(&self.sharpened).chain(&self.widened)
    }
}

/// The start of a derived bound: a copy with `suffix` after its name. It has no commands in flight, because they have
/// the same effects as commands that execute at once.
fn renamed_copy(bound: &Bound, suffix: &str) -> Bound {
    let mut copy = bound.clone();
    copy.name.text = format!("{}, {suffix}", bound.name);
    copy.late.fill(0);
    copy
}

/// The bound with a second key for each entity that has only one; `None` if that adds nothing.
fn widened(system: &System, bound: &Bound) -> Option<Bound> {
    let mut wide = renamed_copy(bound, "widened");
    for keys in &mut wide.keys {
        if let [only] = &keys[..] {
            keys.extend(another_key(system, only));
        }
    }
    // A command that could address the only row can address the second one as well.
    for (command, domains) in system.commands.iter().zip(&mut wide.inputs) {
        let entity = command.entity.0;
        if wide.keys[entity] != bound.keys[entity] && !domains[command.key_input].is_empty() {
            domains[command.key_input] = wide.keys[entity].iter().cloned().map(Some).collect();
        }
    }
    // Twice the rows can send twice the messages.
    wide.messages.iter_mut().for_each(|room| *room *= 2);
    (wide.keys != bound.keys).then_some(wide)
}

/// An identity other than this one.
fn another_key(system: &System, key: &Literal) -> Option<Literal> {
    match key {
        Literal::Int(value) => value.checked_add(1).map(Literal::Int),
        Literal::Text(text) => Some(Literal::Text(format!("{text}-2"))),
        Literal::Newtype(id, base) => another_key(system, base).map(|base| made_up(system, *id, base)),
        // The first field that has another value distinguishes two records.
        Literal::Record(id, fields) => fields.iter().enumerate().find_map(|(index, field)| {
            let mut fields = fields.clone();
            fields[index] = Some(another_key(system, field.as_ref()?)?);
            Some(Literal::Record(*id, fields))
        }),
        Literal::Bool(_) | Literal::Timestamp(_) | Literal::Variant(..) | Literal::List(_) | Literal::Json(_) => None,
    }
}

/// The bound with more values for the inputs; `None` if there are none to add.
fn sharpened(system: &System, bound: &Bound) -> Option<Bound> {
    let mut sharp = renamed_copy(bound, "sharpened");
    // Faults across rows use the widened bound, so one key is enough here. With messages all keys stay, because a
    // message needs its key in the bound.
    if system.commands.iter().all(|command| command.from.is_none()) {
        sharp.keys.iter_mut().for_each(|keys| keys.truncate(1));
    }
    for (command, inputs) in system.commands.iter().zip(&mut sharp.inputs) {
        for (index, (field, values)) in command.inputs.iter().zip(inputs).enumerate() {
            // The inputs of a command with `from` come from its message.
            if index != command.key_input && command.from.is_none() {
                let added = further_values(system, command, index, field, values);
                values.extend(added);
            }
        }
    }
    (sharp.inputs != bound.inputs).then_some(sharp)
}

/// The values that the sharpened bound adds to the `values` of an input. `field` is the input, and `index` its
/// position.
fn further_values(
    system: &System,
    command: &Command,
    index: usize,
    field: &Field,
    values: &[Option<Literal>],
) -> Vec<Option<Literal>> {
    let mut wanted: Vec<Option<Literal>> = Vec::new();
    if field.optional {
        wanted.push(None);
    }
    wanted.extend(
        command
            .outcomes
            .iter()
            .flat_map(|outcome| outcome.guard.iter())
            .flat_map(|guard| compared_values(guard, index)),
    );

    let is_finite = match &field.ty {
        Type::Bool => true,
        Type::Named(id) => matches!(system.type_def(*id).kind, TypeKind::Enum(_)),
        _ => false,
    };
    if is_finite || values.iter().all(Option::is_none) {
        wanted.extend(constants(system, &field.ty).into_iter().map(Some));
    }

    let mut more: Vec<Option<Literal>> = Vec::new();
    for value in wanted {
        if !values.contains(&value) && !more.contains(&value) {
            more.push(value);
        }
    }
    more
}

/// Each integer constant that a guard compares the input with, and its neighbours.
fn compared_values(guard: &Expr, input: usize) -> Vec<Option<Literal>> {
    match guard {
        Expr::Compare(_, left, right) => match (&**left, &**right) {
            (Expr::Path(path), Expr::Literal(Literal::Int(value)))
            | (Expr::Literal(Literal::Int(value)), Expr::Path(path))
                if path.root == Root::Input && path.steps == [Step::Input(input)] =>
            {
                let near = [value.checked_sub(1), Some(*value), value.checked_add(1)];
                near.into_iter().flatten().map(|value| Some(Literal::Int(value))).collect()
            }
            _ => Vec::new(),
        },
        Expr::Not(inner) | Expr::Quantified { body: inner, .. } => compared_values(inner, input),
        Expr::All(parts) | Expr::Any(parts) => parts.iter().flat_map(|part| compared_values(part, input)).collect(),
        Expr::Implies(premise, conclusion) => {
            [compared_values(premise, input), compared_values(conclusion, input)].concat()
        }
        _ => Vec::new(),
    }
}
