//! The row that holds the phase of a migration, and the command that advances it.
//!
//! They follow the entities and the commands of the union of both versions. The *step* is the SQL that converts the
//! stored rows. Each arrow is an outcome of the command, except for `write`, which an old command does:
//!
//! ```text
//! Old --converted--> Converted --overlapping--> Both --switched--> New      online
//! Old --converted--> Converted --switched--> New                            offline
//! Both --write--> Written --converted again--> Converted                    with a backfill
//! ```
//!
//! `converted` is the step. The arrows out of `Converted` are its commit, which needs rows that are legal in the new
//! version. `converted again` is the triggers of a backfill, which convert what the old command has written.
//! Online, `switched` is enabled only in a search for rules about runs. Safety does not need `New`, because `Both` has
//! all its steps.

use super::{FALSE, Phases, Purpose};
use crate::migrate::conversion::{ConversionPass, ConversionStep, SumEncoding, convert_all_rows};
use crate::migrate::legal::all_rows;
use crate::migrate::union::Union;
use selvedge_spec::ir::build::all;
use selvedge_spec::ir::{
    Command, CommandId, Effect, Entity, EntityId, Expr, Move, MoveId, Name, Outcome, OutcomeId, Root, SpanId, State,
    StateId, System,
};
use selvedge_spec::{declare_model, source};

/// The entity of the phase and its command. The guards of the three moves only have to pass the static analysis:
/// [`Phases::advance`] replaces them. The outcome `closed` is the pattern of all [gates](super::gates).
const TEMPLATE: &str = "context phases {
    entity Phase {
        key id: Int;
        states initial Old, Converted, Both, final New;
        move convert: Old -> Converted;
        move overlap: Converted -> Both;
        move switch: {Converted, Both} -> New;
    }
    command Advance(id: Int) on Phase[id] {
        created     when absent                       => create;
        other       when input.id != 1                => keep;
        converted   when in Old                       => move convert;
        overlapping when in Converted && input.id > 0 => move overlap;
        switched    when in {Converted, Both}         => move switch;
        closed      otherwise                         => keep;
    }
}";

/// The name of the entity of the phase, and of its command.
pub(in crate::migrate) const MIGRATION: &str = "the migration";
/// The key of the only row of that entity.
pub(in crate::migrate) const PHASE_KEY: i128 = 1;

// The states of `TEMPLATE`, and its outcome that stops the old code.
pub(in crate::migrate) const OLD: StateId = StateId(0);
pub(super) const CONVERTED: StateId = StateId(1);
pub(super) const BOTH: StateId = StateId(2);
pub(super) const NEW: StateId = StateId(3);
pub(super) const SWITCHED_OUTCOME: OutcomeId = OutcomeId(4);

// The state and the moves that `add_phase_written` appends to those of `TEMPLATE`.
pub(in crate::migrate) const WRITTEN: StateId = StateId(4);
pub(super) const WRITE_MOVE: MoveId = MoveId(3);
const CONVERT_AGAIN_MOVE: MoveId = MoveId(4);

fn add_phase_written(phase: &mut Entity) {
    let name = Name { text: "Written".to_owned(), at: SpanId::default() };
    phase.states.push(State { wire: name.text.clone(), name, ..phase.state(BOTH).clone() });
    for (from, to) in [(BOTH, WRITTEN), (WRITTEN, CONVERTED)] {
        phase.moves.push(Move { from: [from].into(), to, ..phase.moves[0].clone() });
    }
}

/// The entity of the phase in a phased system.
pub(in crate::migrate) fn phase_entity(union: &Union<'_>) -> EntityId {
    EntityId(union.system.entities.len())
}

/// The command that advances the phase in a phased system.
pub(super) fn advance_command(union: &Union<'_>) -> CommandId {
    CommandId(union.system.commands.len())
}

/// Gives an entity of a phased system a further move.
pub(in crate::migrate) fn add_move(
    union: &Union<'_>,
    phased: &mut System,
    entity: EntityId,
    [from, to]: [StateId; 2],
) -> MoveId {
    // Any move will do as a pattern, and the entity of the phase always has one.
    let pattern = phased.entity(phase_entity(union)).moves[0].clone();
    let moves = &mut phased.entities[entity.0].moves;
    moves.push(Move { from: [from].into(), to, ..pattern });
    MoveId(moves.len() - 1)
}

/// The guard that the addressed row, which holds the phase, is in this one.
fn in_phase(phase: StateId) -> Expr {
    Expr::In(Root::Row, [phase].into())
}

impl Phases<'_> {
    /// Adds the entity of the phase to a system, with the moves and fields that the step needs. Returns the command
    /// that advances the phase.
    pub(super) fn add_phase_entity(&self, system: &mut System) -> Result<Command, String> {
        let tokens = source::tokens(TEMPLATE).expect("the template consists of tokens");
        let mut template = declare_model(tokens).system.expect("the template is a declaration");

        let mut phase = template.entities.remove(0);
        MIGRATION.clone_into(&mut phase.name.text);
        if self.union.has_backfill() {
            add_phase_written(&mut phase);
        }
        system.entities.push(phase);
        self.advance(template.commands.remove(0), system)
    }

    /// Completes the template's command, which advances the phase. The result has these outcomes:
    ///
    /// | outcome | guard online | guard offline | effect |
    /// |---|---|---|---|
    /// | `created`, `other` | as in the template | the same | none |
    /// | `converted` | in `Old` | the same | the step |
    /// | `overlapping` | in `Converted`, with legal rows | false | to `Both` |
    /// | `switched` | in `Both` for rules about runs, else false | in `Converted`, with legal rows | to `New` |
    /// | `converted again`, with a backfill | in `Written` | the same | the triggers |
    /// | `closed` | otherwise | the same | none |
    ///
    /// An induction starts from any world, so `with_assumptions` adds its second argument to a guard there. A search
    /// visits only reachable worlds, and ignores that argument.
    fn advance(&self, mut command: Command, system: &mut System) -> Result<Command, String> {
        let ConversionStep { changes, equations } = self.conversion(system, ConversionPass::First)?;
        let commits = all([in_phase(CONVERTED), self.new_legal.clone()]);

        let [created, _, converted, overlapping, switched, _] = &mut command.outcomes[..] else {
            unreachable!("the template has six outcomes")
        };
        // The first worlds have the row of the phase. An ending gate (see `gates`) deletes it to end a run, and this
        // command must not create it again.
        created.effect = Effect::Keep;
        converted.guard =
            Some(self.with_assumptions(in_phase(OLD), &[&self.old_legal, &self.added_tables_are_empty(), &equations]));
        converted.also = changes;

        if self.union.offline {
            overlapping.guard = Some(FALSE);
            switched.guard = Some(commits);
        } else {
            overlapping.guard = Some(commits);
            switched.guard = Some(if self.purpose == Purpose::Runs { in_phase(BOTH) } else { FALSE });
        }

        if self.union.has_backfill() {
            let again = self.converted_again(converted, system)?;
            // It goes before the outcome `otherwise`, and after `switched`, which has to keep its number.
            command.outcomes.insert(SWITCHED_OUTCOME.0 + 1, again);
        }

        command.entity = phase_entity(self.union);
        MIGRATION.clone_into(&mut command.name.text);
        Ok(command)
    }

    /// The outcome for the triggers of a backfill, made from that of the step.
    fn converted_again(&self, converted: &Outcome, system: &mut System) -> Result<Outcome, String> {
        let ConversionStep { changes, equations } = self.conversion(system, ConversionPass::Repeated)?;
        Ok(Outcome {
            guard: Some(self.with_assumptions(in_phase(WRITTEN), &[&self.old_legal, &equations])),
            effect: Effect::Move(CONVERT_AGAIN_MOVE),
            also: changes,
            wire: "converted again".to_owned(),
            ..converted.clone()
        })
    }

    fn conversion(&self, system: &mut System, pass: ConversionPass) -> Result<ConversionStep, String> {
        // An induction cannot compute a sum within the step. It reads an extra field instead, and the `equations` of
        // the result say that each such field equals its sum.
        let sums = if self.purpose == Purpose::Induction { SumEncoding::ExtraField } else { SumEncoding::Inline };
        convert_all_rows(self.union, system, pass, sums)
    }

    /// The condition that the tables which the step creates have no rows, as is so before it.
    fn added_tables_are_empty(&self) -> Expr {
        let entities = (0..self.union.new.entities.len()).map(EntityId);
        let added = entities.filter(|entity| !self.union.has_old_rows(*entity));
        all(added.map(|entity| all_rows(entity, FALSE)))
    }
}
