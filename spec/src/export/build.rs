//! Builds a [`Machine`] from a bounded system.

use super::Unexportable;
use super::columns::{Column, Layout, Shape};
use super::constants::{Constant, Constants};
use super::identifiers::{Identifiers, Naming};
use super::keys::Keys;
use super::lists::MAX_ELEMENTS;
use super::lower::LoweringScope;
use super::machine::{Claim, Machine, Param, Procedure, ReservedIdents, RowTable};
use super::rules;
use super::source::Source;
use super::symbolic::{RowRef, RowSelector, Symbolic, Term, When};
use crate::ir::TypeOrigin;
use crate::ir::{Bound, Command, EntityId, Literal, Name, State, System};
use crate::print::Printer;
use std::collections::BTreeSet;

/// The parts of the machine that the translation of conditions needs.
pub(super) struct MachineBuilder<'a> {
    pub(super) system: &'a System,
    pub(super) bound: &'a Bound,
    pub(super) constants: Constants<'a>,
    pub(super) shapes: Vec<Vec<Shape>>,
    pub(super) states: Vec<Vec<Term>>,
    pub(super) tables: Vec<RowTable>,
    keys: Vec<Keys>,
    /// The names of the rows whose keys have several parts.
    row_names: Vec<Constant>,
    names: Identifiers,
}

impl Machine {
    pub(super) fn new(system: &System, bound: usize, with_rules: bool, naming: Naming) -> Result<Self, Unexportable> {
        if let Some(def) = system.types.iter().find(|def| matches!(def.origin, TypeOrigin::Array | TypeOrigin::Enum(_)))
        {
            return Err(Unexportable::new(
                def.name.text.clone(),
                "an array or an enum with data has no counterpart in an export",
            ));
        }
        let source = &Source::new(system)?;
        let system = &source.system;

        // Columns that are never written are omitted. They are only known after a first translation.
        let whole =
            Self::without_columns(source, bound, with_rules, naming, &vec![BTreeSet::new(); system.entities.len()])?;
        let empty: Vec<_> = (0..system.entities.len()).map(|table| whole.empty(table)).collect();
        Self::without_columns(source, bound, with_rules, naming, &empty)
    }

    /// Builds the machine without the columns in `empty`, which are grouped by entity.
    fn without_columns(
        source: &Source,
        bound: usize,
        with_rules: bool,
        naming: Naming,
        empty: &[BTreeSet<String>],
    ) -> Result<Self, Unexportable> {
        let system = &source.system;
        let declared = &system.bounds[bound];
        refuse_late(system, declared)?;

        let mut names = Identifiers::new(naming);
        let reserved = reserved_idents(system, declared, &mut names);
        let constants = Constants::new(system, declared, &mut names)?;
        let mut plan = MachineBuilder {
            system,
            bound: declared,
            constants,
            shapes: Vec::new(),
            states: Vec::new(),
            tables: Vec::new(),
            keys: Vec::new(),
            row_names: Vec::new(),
            names,
        };

        for (entity, empty) in empty.iter().enumerate() {
            plan.table(EntityId(entity), empty)?;
        }

        let names: Vec<String> =
            system.commands.iter().map(|command| plan.names.give_declared(&command.name.text)).collect();
        let rules = with_rules.then_some(bound);
        let is_sent = |command| !plan.bound.leaves_out(system, crate::ir::CommandId(command));
        let sent = names.into_iter().enumerate().filter(|(command, _)| is_sent(*command));
        let translated = sent.map(|(command, name)| plan.procedure(command, name, rules));
        let procedures = translated.collect::<Result<_, _>>()?;
        let claims = if with_rules { rules::invariants(system, bound, &plan.scope("a rule"))? } else { Vec::new() };
        let computed = system.computes_numbers().then(|| plan.names.give("computed"));
        let first = plan.first_worlds()?;

        let mut id = |claim: Claim| (plan.names.give(&format!("rule_{}", claim.name)), claim);
        let invariants = claims.into_iter().map(&mut id).collect();
        let unclaimed = rules::unclaimed(source, bound, with_rules);
        let title = system.version.as_ref().map_or_else(String::new, |version| format!(" @ {}", in_comment(version)));

        Ok(Self {
            title: format!("{}{title}", system.name),
            bound: declared.name.text.clone(),
            constants: [plan.constants.into_all(), plan.row_names].concat(),
            tables: plan.tables,
            first,
            procedures,
            invariants,
            unclaimed,
            computed,
            reserved,
            had_clocks: source.had_clocks,
        })
    }

    /// The declared paths of columns that never get a value.
    fn empty(&self, table: usize) -> BTreeSet<String> {
        let branches = self.procedures.iter().flat_map(|procedure| &procedure.branches);
        let changes = branches.flat_map(|branch| &branch.changes).filter(|change| change.row.table == table);
        let first = self.first.iter().flat_map(|world| &world.rows).filter(|row| row.table == table);
        let written: BTreeSet<usize> = changes
            .flat_map(|change| &change.writes)
            .chain(first.flat_map(|row| &row.values))
            .filter_map(|(column, term)| (*term != Term::Absent).then_some(*column))
            .collect();
        // The state's column is always kept, even if no row is ever created.
        let columns = self.tables[table].columns.iter().enumerate();
        columns.filter(|(index, _)| !written.contains(index)).map(|(_, column)| column.meaning.clone()).collect()
    }
}

/// The message for a field whose values cannot be exported.
pub(super) fn no_value(field: &Name) -> String {
    format!(
        "a value of `{field}` has no counterpart in an export, which holds single values, records of them and lists \
         of up to {MAX_ELEMENTS} single values: choose a bound that leaves it absent"
    )
}

/// A text that no comment of a target language ends at.
fn in_comment(text: &str) -> String {
    text.replace(char::is_control, " ").replace("*/", "* /").replace("*)", "* )")
}

/// Refuses commands in flight: exported worlds contain rows only.
fn refuse_late(system: &System, bound: &Bound) -> Result<(), Unexportable> {
    let Some(entity) = bound.late.iter().position(|late| *late > 0) else { return Ok(()) };
    let name = &system.entities[entity].name;
    let words = format!("`{name}.late` has no counterpart in an export: choose a bound without commands in flight");
    Err(Unexportable::new(format!("bound {}", bound.name), words))
}

fn reserved_idents(system: &System, bound: &Bound, names: &mut Identifiers) -> ReservedIdents {
    ReservedIdents {
        row: names.give("row"),
        module: names.give(&format!("{}_{}", system.name.text.replace('.', "_"), bound.name)),
        bound: names.give("other"),
        rules: names.give("rules"),
    }
}

impl MachineBuilder<'_> {
    fn table(&mut self, id: EntityId, empty: &BTreeSet<String>) -> Result<(), Unexportable> {
        let entity = self.system.entity(id);
        let name = self.names.give_declared(&entity.name.text);
        let mut state = |(index, state): (usize, &State)| Constant {
            name: self.names.give(&format!("{}_{}", entity.name, state.name)),
            code: index + 1,
            meaning: format!("{} rests in {}", entity.name, state.name),
            integer: None,
        };
        let states: Vec<Constant> = entity.states.iter().enumerate().map(&mut state).collect();
        let keys = self.name_rows(id)?;
        let resting = Column { name: self.names.give("state"), most: states.len(), meaning: "the state".to_owned() };
        let Self { system, constants, names, .. } = self;
        let mut layout = Layout { system, constants, names, columns: vec![resting], empty };
        let shapes = entity.fields.iter().map(|field| layout.field(field)).collect();
        let columns = layout.columns;
        self.states.push(states.iter().map(Constant::term).collect());
        self.shapes.push(shapes);
        let mut ident = |what| self.names.give(&format!("{}_{what}", entity.name));
        let [row_type, key_type, none, all_type, saved] = ["row", "key", "none", "rows", "saved"].map(&mut ident);
        self.tables.push(RowTable { name, row_type, key_type, none, all_type, saved, keys, states, columns });
        Ok(())
    }

    /// Records the [keys](super::keys) of an entity, and returns the names of its rows.
    fn name_rows(&mut self, id: EntityId) -> Result<Vec<Constant>, Unexportable> {
        let entity = self.system.entity(id);
        let mut names = Vec::new();
        let mut keys = Keys::new();
        for (key, code) in self.bound.keys[id.0].iter().zip(1..) {
            let Some(value) = self.constants.value(Some(key)) else {
                let words =
                    "a key with JSON or a list of records has no counterpart in an export: use `selvedge check`";
                return Err(Unexportable::new(format!("{}.{}", entity.name, entity.key.name), words));
            };

            let name = if let Symbolic::Single(_) = value {
                self.constants.get(key).clone()
            } else {
                let name = self.names.give(&format!("{}_{code}", entity.name));
                let name = Constant { name, code, meaning: Printer::new(self.system).literal(key), integer: None };
                self.row_names.push(name.clone());
                name
            };
            keys.push((name.term(), value));
            names.push(name);
        }

        self.keys.push(keys);
        Ok(names)
    }

    pub(super) fn scope<'s>(&'s self, place: &'s str) -> LoweringScope<'s> {
        LoweringScope {
            constants: &self.constants,
            shapes: &self.shapes,
            states: &self.states,
            keys: &self.keys,
            most_rows: self.bound.keys.iter().map(Vec::len).max().unwrap_or(0),
            own: None,
            inputs: &[],
            after: None,
            others: When::Before,
            bound: Vec::new(),
            elements: Vec::new(),
            depth: 0,
            place,
        }
    }

    /// `rules` is the bound whose rules over steps are asserted.
    fn procedure(&self, index: usize, name: String, rules: Option<usize>) -> Result<Procedure, Unexportable> {
        let system = self.system;
        let command = &system.commands[index];
        let (params, inputs) = self.params(command, index)?;
        let translated = command.outcomes.iter().map(|outcome| self.branch(index, outcome, (&params, &inputs), rules));
        let branches = translated.collect::<Result<_, _>>()?;
        let actor = system.actor_list(&command.by);
        let (table, rows) = (command.entity.0, self.named_rows(command, index));
        Ok(Procedure { name, command: command.name.text.clone(), actor, table, rows, params, branches })
    }

    /// The rows that a command addresses within the bound.
    fn named_rows(&self, command: &Command, index: usize) -> Vec<usize> {
        let (keys, named) = (&self.bound.keys[command.entity.0], &self.bound.inputs[index][command.key_input]);
        (0..keys.len()).filter(|row| named.iter().flatten().any(|key| self.is_one(key, &keys[*row]))).collect()
    }

    pub(super) fn is_one(&self, left: &Literal, right: &Literal) -> bool {
        self.constants.value(Some(left)) == self.constants.value(Some(right))
    }

    fn params(&self, command: &Command, index: usize) -> Result<(Vec<Param>, Vec<Symbolic>), Unexportable> {
        let (mut params, mut inputs) = (Vec::new(), Vec::new());
        // Inputs are local to their command, but their names must not shadow global ones.
        let mut names = self.names.clone();
        for (input, field) in command.inputs.iter().enumerate() {
            let values = &self.bound.inputs[index][input];
            if input == command.key_input {
                let row = RowRef { table: command.entity.0, which: RowSelector::Addressed };
                inputs.push(self.scope(&command.name.text).key_of(&row));
                continue;
            }
            if values.iter().all(Option::is_none) {
                inputs.push(Symbolic::Nothing);
                continue;
            }

            let values: Option<Vec<_>> = values.iter().map(|value| self.constants.value(value.as_ref())).collect();
            let values = values.ok_or_else(|| Unexportable::new(command.name.text.clone(), no_value(&field.name)))?;
            let param = Term::Param(params.len());
            let (most, values) = if let Some(sort) = self.constants.sort_of(&field.ty) {
                inputs.push(Symbolic::Single(param));
                (self.constants.count(sort), values.into_iter().map(Symbolic::presence).collect())
            } else {
                // The parameter for a record or a list is its position among the values, from 1.
                let cases: Vec<_> = (1..).map(Term::Amount).zip(values).collect();
                inputs.push(Symbolic::select(&param, &cases));
                (cases.len(), cases.into_iter().map(|(position, _)| position).collect())
            };

            let name = names.give(&format!("in_{}", field.name));
            params.push(Param { column: Column { name, most, meaning: field.name.text.clone() }, values });
        }
        Ok((params, inputs))
    }
}
