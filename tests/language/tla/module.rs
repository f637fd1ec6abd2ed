//! An exported module. Its states are explored as TLC does.

use super::value::Value;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use tree_sitter::Node;

/// Tokens between the parts of a module that have no meaning of their own.
const MARKS: [&str; 9] = [
    "all_map_to",
    "bullet_conj",
    "bullet_disj",
    "comment",
    "def_eq",
    "langle_bracket",
    "maps_to",
    "rangle_bracket",
    "set_in",
];

/// A node of the syntax tree.
pub(crate) struct Part<'t> {
    pub(crate) kind: &'t str,
    pub(crate) text: &'t str,
    pub(crate) parts: Vec<Part<'t>>,
}

impl<'t> Part<'t> {
    fn of(node: Node<'t>, text: &'t str) -> Self {
        let mut walk = node.walk();
        let parts = node.named_children(&mut walk).filter(|part| !MARKS.contains(&part.kind()));
        let parts = parts.map(|part| Self::of(part, text)).collect();
        Self { kind: node.kind(), text: &text[node.byte_range()], parts }
    }
}

/// The values of all variables.
pub(crate) type World<'t> = BTreeMap<&'t str, Value>;

/// The readable values, and the next state as far as it is defined.
pub(crate) struct Scope<'s, 't> {
    pub(crate) now: &'s World<'t>,
    pub(crate) next: &'s RefCell<World<'t>>,
    /// The bound names, the innermost last.
    pub(crate) known: Vec<(&'t str, Value)>,
}

/// A value, or the name of a violated assertion.
pub(crate) type Found<T> = Result<T, String>;

/// A module: its definitions by name, each with its parameters.
pub(crate) struct Module<'t> {
    pub(crate) definitions: BTreeMap<&'t str, Vec<Part<'t>>>,
    pub(crate) variables: Vec<&'t str>,
    invariants: Vec<&'t str>,
}

/// All states of a system within a bound.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Worlds {
    pub(crate) count: usize,
    /// For each command, the number of steps, and the number of distinct transitions.
    pub(crate) steps: Vec<(usize, usize)>,
}

impl<'t> Module<'t> {
    pub(crate) fn new(root: Node<'t>, text: &'t str) -> Self {
        let source = Part::of(root, text);
        let units = source.parts.into_iter().find(|part| part.kind == "module").expect("a module").parts;
        let (mut definitions, mut variables) = (BTreeMap::new(), Vec::new());
        for mut unit in units {
            match unit.kind {
                "variable_declaration" => variables.extend(unit.parts.iter().map(|name| name.text)),
                "operator_definition" => {
                    definitions.insert(unit.parts.remove(0).text, unit.parts);
                }
                _ => {}
            }
        }
        let invariants = text.lines().find_map(|line| line.strip_prefix("INVARIANTS ")).expect("a configuration");
        Self { definitions, variables, invariants: invariants.split(' ').collect() }
    }

    /// The definition of a name.
    pub(crate) fn body(&self, name: &str) -> &Part<'t> {
        self.definitions[name].last().expect("a definition")
    }

    /// Explores all states.
    ///
    /// # Errors
    /// The name of a violated assertion.
    pub(crate) fn explore(&self) -> Found<Worlds> {
        let init = self.body("Init");
        let first = if init.kind == "disj_list" { init.parts.iter().collect() } else { vec![init] };
        let first = first.into_iter().map(|world| self.after(world, &World::new(), Vec::new()));
        let first = first.collect::<Found<BTreeSet<World>>>()?;
        let commands = &self.body("Next").parts;
        let mut steps = vec![(0, 0); commands.len()];
        let (mut seen, mut open) = (first.clone(), Vec::from_iter(first));
        while let Some(world) = open.pop() {
            self.judge(&world)?;
            for (command, (count, ways)) in commands.iter().zip(&mut steps) {
                let after = self.steps(&command.parts[0], &world)?;
                *count += after.len();
                let after: BTreeSet<World> = after.into_iter().filter(|after| *after != world).collect();
                *ways += after.len();
                open.extend(after.into_iter().filter(|after| seen.insert(after.clone())));
            }
        }
        Ok(Worlds { count: seen.len(), steps })
    }

    fn judge(&self, world: &World<'t>) -> Found<()> {
        let scope = Scope { now: world, next: &RefCell::default(), known: Vec::new() };
        for name in &self.invariants {
            if !self.value(self.body(name), &scope)?.holds() {
                return Err(name.trim_start_matches("rule_").to_owned());
            }
        }
        Ok(())
    }

    /// The states after a command, one for each combination of its quantified values.
    fn steps(&self, command: &Part<'t>, world: &World<'t>) -> Found<Vec<World<'t>>> {
        let (body, bounds) = command.parts[1..].split_last().expect("what is quantified");
        let choices = self.choices(bounds, &Scope { now: world, next: &RefCell::default(), known: Vec::new() })?;
        choices.into_iter().map(|known| self.after(body, world, known)).collect()
    }

    /// The next state, which must be defined completely.
    fn after(&self, action: &Part<'t>, now: &World<'t>, known: Vec<(&'t str, Value)>) -> Found<World<'t>> {
        let next = RefCell::default();
        assert!(self.value(action, &Scope { now, next: &next, known })?.holds(), "a step that blocks: {}", action.text);
        let next = next.into_inner();
        assert!(next.keys().eq(self.variables.iter().collect::<BTreeSet<_>>()), "{next:?}");
        Ok(next)
    }
}
