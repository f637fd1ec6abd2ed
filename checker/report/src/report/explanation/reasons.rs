//! Writes the atoms of a condition, and the values that they read, in the author's words.
//!
//! | the atoms are about | a field is written as |
//! |---|---|
//! | the row of a command or of a step | `self.held`, `after.held` |
//! | one row of a quantifier, in a machine | `self.held` |
//! | one row of a quantifier, in a context | `held` |
//! | several rows | `Account[1].held` |

use super::decision::{Atom, BoundRow, Situation};
use super::{Part, Reading, Reason};
use crate::report::{instant_text, text_with_unit};
use selvedge_spec::interpret::{Scope, Value, World, wire};
use selvedge_spec::ir::{EntityId, Expr, Path, Root, Rows, Slot, StateId, Step, System, Time};
use selvedge_spec::print::Printer;
use std::collections::BTreeMap;

/// Names a row as in `Account[1]`; `None` for a machine that has no key and no sibling.
pub(super) fn row_name(system: &System, world: &World, entity: EntityId, key: &Value) -> Option<String> {
    if system.has_added_key() && world.rows(entity).len() <= 1 { None } else { Some(full_name(system, entity, key)) }
}

fn full_name(system: &System, entity: EntityId, key: &Value) -> String {
    let entity = system.entity(entity);
    format!("{}[{}]", entity.name, wire::encode_value(system, &entity.key.ty, key))
}

/// The writer of the reasons in one situation.
pub(super) struct ReasonWriter<'w, 'a> {
    pub(super) system: &'a System,
    pub(super) situation: &'w Situation<'a>,
}

impl<'a> ReasonWriter<'_, 'a> {
    /// Describes atoms that read only the rows of quantifiers.
    pub(super) fn about_world(&self, atoms: &[Atom<'a>]) -> Reason {
        let printer = Printer::new(self.system);
        let mut rows = atoms.iter().flat_map(|atom| &atom.bound);
        let first = rows.next();
        let Some((entity, row)) = first.filter(|first| rows.all(|row| row == *first)) else {
            return self.write(atoms, &printer, None);
        };

        let short_name = if self.system.is_machine() { "self" } else { "" };
        let row = row_name(self.system, self.situation.world, *entity, &row.key);
        Reason { row, ..self.write(atoms, &printer, Some(short_name)) }
    }

    /// Describes atoms that also read the row and the input of a command or a step, for which the printer has the names.
    pub(super) fn about_row(&self, atoms: &[Atom<'a>], printer: &Printer<'a>, row: Option<String>) -> Reason {
        Reason { row, ..self.write(atoms, printer, None) }
    }

    /// Describes each atom once. Without a `short_name`, the rows of quantifiers have their full names.
    fn write(&self, atoms: &[Atom<'a>], printer: &Printer<'a>, short_name: Option<&str>) -> Reason {
        let mut reason = Reason::default();
        for atom in atoms {
            let printer = self.naming(printer.clone().idiomatic(), &atom.bound, short_name);
            add_new(&mut reason.parts, Part { condition: printer.expr(atom.condition), value: atom.value });
            for reading in self.readings(atom, &printer) {
                add_new(&mut reason.readings, reading);
            }
        }
        reason
    }

    fn naming(&self, printer: Printer<'a>, bound: &[BoundRow<'a>], short_name: Option<&str>) -> Printer<'a> {
        printer.with_rows(bound.iter().map(|(entity, row)| {
            (*entity, short_name.map_or_else(|| full_name(self.system, *entity, &row.key), str::to_owned))
        }))
    }

    /// Lists the values that an atom reads, unless its own value tells them.
    fn readings(&self, atom: &Atom<'a>, printer: &Printer<'a>) -> Vec<Reading> {
        let scope = self.situation.scope_with(&atom.bound);
        let read = |path: &Path| Vec::from_iter(self.read_path(path, &scope, printer));
        match atom.condition {
            whole if let Some(records) = whole.as_record_comparison() => {
                [read(&records.left), read(&records.right)].concat()
            }
            Expr::In(_, states) if states.len() == 1 && atom.value == Some(true) => Vec::new(),
            Expr::In(root, _) => read(&Path { root: root.clone(), steps: vec![Step::Slot(Slot::State)] }),
            Expr::Is(path, is_some) if atom.value == Some(*is_some) => read(path),
            Expr::Exists(Root::Other(lookup), _) => read(&lookup.key),
            Expr::Unique(path, rows) => self.equal_values(path, rows, &atom.bound, printer).unwrap_or_default(),
            Expr::Elements(elements) => read(&elements.list),
            Expr::Compare(..) => self.read_operands(atom.condition, &scope, printer),
            _ => Vec::new(),
        }
    }

    /// Reads the fields, counts and sums from which an expression is computed.
    fn read_operands(&self, expr: &Expr, scope: &Scope<'a>, printer: &Printer<'a>) -> Vec<Reading> {
        let with_value = |value: String| vec![Reading { term: printer.expr(expr), value: Some(value) }];
        match expr {
            // The name of such a row has its key.
            Expr::Path(Path { root: Root::Bound(_), steps }) if *steps == [Step::Slot(Slot::Key)] => Vec::new(),
            Expr::Path(path) => Vec::from_iter(self.read_path(path, scope, printer)),
            Expr::Count(_) | Expr::Sum(..) | Expr::Elements(_) if self.situation.unknown.is_read_by(expr) => Vec::new(),
            Expr::Count(_) | Expr::Sum(..) | Expr::Elements(_) => {
                scope.exact(expr).map(|number| with_value(number.to_string())).unwrap_or_default()
            }
            Expr::Time(Time::Now) => {
                let now = scope.exact(expr).ok().and_then(|now| i64::try_from(now).ok());
                now.map(|now| with_value(format!("\"{}\"", instant_text(now)))).unwrap_or_default()
            }
            _ => {
                let mut readings = Vec::new();
                expr.for_each_child(|child, role| {
                    if !role.is_condition {
                        readings.extend(self.read_operands(child, scope, printer));
                    }
                });
                readings
            }
        }
    }

    /// Returns `None` for a path that is unknown, or leads through an absent row or record.
    fn read_path(&self, path: &Path, scope: &Scope<'a>, printer: &Printer<'a>) -> Option<Reading> {
        if self.situation.unknown.is_read_by(&Expr::Path(path.clone())) {
            return None;
        }

        let value = match scope.find(path).ok()?.as_deref() {
            None => None,
            Some(Value::Variant(state)) if path.steps == [Step::Slot(Slot::State)] => {
                Some(self.system.entity(printer.entity_at(&path.root)?).state(StateId(*state)).name.text.clone())
            }
            Some(value) => Some(text_with_unit(self.system, printer.type_of(path)?, value)),
        };
        Some(Reading { term: printer.path(path), value })
    }

    /// Reads the first two rows that have the same value, although `unique` says that none do.
    fn equal_values(
        &self,
        path: &Path,
        rows: &Rows,
        bound: &[BoundRow<'a>],
        printer: &Printer<'a>,
    ) -> Option<Vec<Reading>> {
        let mut seen = BTreeMap::new();
        for row in self.situation.world.rows(rows.entity) {
            let bound = [bound, &[(rows.entity, row)]].concat();
            let scope = self.situation.scope_with(&bound);
            if self.situation.unknown.is_read_by(&rows.condition) || !scope.holds(&rows.condition).ok()? {
                continue;
            }

            let reading = self.read_path(path, &scope, &self.naming(printer.clone(), &bound, None))?;
            if let Some(earlier) = seen.insert(reading.value.clone(), reading.clone()) {
                return Some(vec![earlier, reading]);
            }
        }
        None
    }
}

fn add_new<T: PartialEq>(list: &mut Vec<T>, item: T) {
    if !list.contains(&item) {
        list.push(item);
    }
}
