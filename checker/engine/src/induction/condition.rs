//! Asks whether a condition can hold in any world, reachable or not.
//!
//! The condition becomes the only guard of the only command. A first question, about any number of rows, can prove that
//! it never holds. A second question, about a few rows, gives example values.

use super::solver::{SmtSolver, SolverAnswer};
use crate::options::Options;
use crate::support::Instant;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::encoding::signature::RowFunction;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::build::not;
use selvedge_spec::ir::{Command, CommandId, EntityId, Expr, Field, OutcomeId, Path, Root, Step, System, Type};
use selvedge_spec::places::{MAX_PLACES, PlaceId, ValuePlaces, ValueSort};

/// The maximum number of rows of each entity in a world from which values are read.
const MAX_ROWS: usize = 3;

const ONLY_COMMAND: CommandId = CommandId(0);
const ONLY_OUTCOME: OutcomeId = OutcomeId(0);

/// The answer of Z3 about a condition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Satisfiability {
    /// The condition holds for no input in any world whose rows have their types and the facts of their states.
    Never,
    /// It may hold. If it does in a small world, these are the values there, each with the name of its field.
    Possible(Vec<(String, Value)>),
}

/// Z3, for questions about conditions.
pub struct ConditionSolver<'a>(SmtSolver<'a>);

impl<'a> ConditionSolver<'a> {
    /// Starts Z3 for work that began at `started`.
    ///
    /// # Errors
    /// If the program cannot be run, or a limit is reached.
    pub fn start(options: &'a Options, started: Instant) -> Result<Self, String> {
        SmtSolver::start(options, started).map(Self).map_err(|error| error.to_string())
    }

    /// Decides a condition in the scope of a command's guards.
    ///
    /// # Errors
    /// If the encoding does not cover the condition, Z3 gives up, or a limit is reached.
    pub fn satisfiability(
        &mut self,
        system: &System,
        command: &Command,
        condition: &Expr,
    ) -> Result<Satisfiability, String> {
        let (command, condition) = without_lists(command, condition);
        let commands = vec![command.with_only_guard(condition)];
        let system = System { commands, views: Vec::new(), rules: Vec::new(), ..system.clone() };
        let places = ValuePlaces::new(&system).ok_or(format!("Z3 is not asked about more than {MAX_PLACES} fields"))?;

        let any_rows = encode(&places, None);
        if let Some(construct) = any_rows.gaps.unsupported {
            return Err(format!("the encoding for Z3 does not cover {construct}"));
        }
        let answer = self.0.is_satisfiable(any_rows.text.as_str()).map_err(|error| error.to_string())?;
        if answer == SolverAnswer::Unsat {
            return Ok(Satisfiability::Never);
        }

        let mut small = encode(&places, Some(&vec![MAX_ROWS; system.entities.len()]));
        if self.0.is_satisfiable(small.text.as_str()).map_err(|error| error.to_string())? == SolverAnswer::Sat {
            return Ok(Satisfiability::Possible(self.values(&mut small)));
        }
        if answer == SolverAnswer::Sat {
            Ok(Satisfiability::Possible(Vec::new()))
        } else {
            Err("Z3 gave up".to_owned())
        }
    }

    /// Lists the terms for the values of the rows that exist in the model, and then for those of the input.
    fn terms_of_values(&mut self, script: &mut SmtScript<'_>) -> Vec<(PlaceId, String)> {
        let places = script.places;
        let mut terms = Vec::new();
        let keys_by_entity = script.worlds.domain.named.clone();
        for (index, keys) in keys_by_entity.iter().enumerate() {
            for key in keys {
                let mut read = |function| script.read(EntityId(index), function, key, Moment::Before);
                if self.0.evaluate(&read(RowFunction::Exists)) == Some(1) {
                    terms.extend(places.entities[index].iter().map(|place| (place, read(RowFunction::At(place)))));
                }
            }
        }

        for place in places.commands[ONLY_COMMAND.0].iter() {
            let (_, value) = script.worlds.input(place);
            terms.push((place, value));
        }
        terms
    }

    /// Reads the values from the model. It leaves out whole records, whose fields have their own places, and the
    /// `Unordered` values (strings, JSON and lists), which have only codes there. It also leaves out a number that its
    /// field's type does not allow.
    fn values(&mut self, script: &mut SmtScript<'_>) -> Vec<(String, Value)> {
        let places = script.places;
        let mut values = Vec::new();
        for (place, term) in self.terms_of_values(script) {
            let place = &places.all[place];
            if matches!(place.sort, ValueSort::Record | ValueSort::Unordered) {
                continue;
            }
            let (low, high) = place.range;
            if let Some(number) = self.0.evaluate(&term)
                && (low..=high).contains(&number)
                && let Some(field) = place.name.rsplit('.').next()
            {
                values.push((field.to_owned(), place.sort.value(number)));
            }
        }
        values
    }
}

/// States that the only outcome of the only command answers, in a world that satisfies the facts. `rows` has the
/// maximum number of rows of each entity, or is `None` for any number.
fn encode<'a>(places: &'a ValuePlaces<'a>, rows: Option<&[usize]>) -> SmtScript<'a> {
    let mut script = SmtScript::new(places, rows);
    let scope = script.step((ONLY_COMMAND, ONLY_OUTCOME));
    script.assert_answers(ONLY_OUTCOME, &scope);
    for entity in (0..places.entities.len()).map(EntityId) {
        let must_hold = true;
        let facts = script.facts(entity, must_hold, Moment::Before);
        script.assert(&facts);
    }
    script.relate_sums();
    script
}

/// Replaces each atom that looks into a list by a new Boolean input of the command. The input can take the value of the
/// atom, so the result is satisfiable if the condition is.
fn without_lists(command: &Command, condition: &Expr) -> (Command, Expr) {
    let mut atoms = ListAtoms { first_input: command.inputs.len(), replaced: Vec::new() };
    let condition = atoms.replace_in(condition);

    let mut command = command.clone();
    for number in 0..atoms.replaced.len() {
        // Any input serves as a template, and a command has at least one: its key.
        let mut input = Field { ty: Type::Bool, optional: false, ..command.inputs[0].clone() };
        input.name.text = format!("atom {number}");
        command.inputs.push(input);
    }
    (command, condition)
}

/// The different atoms that look into a list, which get consecutive inputs.
struct ListAtoms<'e> {
    first_input: usize,
    replaced: Vec<&'e Expr>,
}

impl<'e> ListAtoms<'e> {
    fn replace_in(&mut self, condition: &'e Expr) -> Expr {
        match condition {
            Expr::Not(part) => not(self.replace_in(part)),
            Expr::All(parts) => Expr::All(parts.map(|part| self.replace_in(part))),
            Expr::Any(parts) => Expr::Any(parts.map(|part| self.replace_in(part))),
            atom if atom.reads_elements() => self.input_for(atom),
            atom => atom.clone(),
        }
    }

    fn input_for(&mut self, atom: &'e Expr) -> Expr {
        let number = self.replaced.iter().position(|known| *known == atom).unwrap_or_else(|| {
            self.replaced.push(atom);
            self.replaced.len() - 1
        });
        Expr::Path(Path { root: Root::Input, steps: vec![Step::Input(self.first_input + number)] })
    }
}
