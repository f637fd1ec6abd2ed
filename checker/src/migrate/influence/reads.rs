//! Adds the columns and inputs that an expression reads to a cone.

use super::{CommandInput, Cone};
use selvedge_spec::internal::PathRoots;
use selvedge_spec::ir::{EntityId, Expr, Path, Root, Step};

impl Cone<'_> {
    pub(super) fn read(&mut self, expr: &Expr, scope: &PathRoots) {
        match expr {
            Expr::Literal(_) | Expr::Gone => {}
            Expr::Record(_, fields) => fields.iter().flatten().for_each(|field| self.read(field, scope)),
            Expr::Time(time) => {
                self.is_timed |= expr.reads_clock();
                time.operands().for_each(|operand| self.read(operand, scope));
            }
            Expr::Path(path) | Expr::Is(path, _) => self.read_path(path, scope),
            Expr::In(root, _) => self.read_root(root, scope).into_iter().for_each(|entity| self.add_states(entity)),
            Expr::Exists(root, _) => _ = self.read_root(root, scope),
            Expr::Compare(_, left, right) | Expr::Implies(left, right) | Expr::Arithmetic(_, left, right) => {
                self.read(left, scope);
                self.read(right, scope);
            }
            Expr::Not(inner) | Expr::Convert(_, inner) => self.read(inner, scope),
            Expr::All(parts) | Expr::Any(parts) => parts.iter().for_each(|part| self.read(part, scope)),
            Expr::Quantified { entity, body, .. } => {
                self.add_rows(*entity);
                self.read(body, &scope.bind(*entity));
            }
            Expr::Count(rows) | Expr::Sum(_, rows) | Expr::Unique(_, rows) => {
                self.add_rows(rows.entity);
                self.read(&rows.condition, &scope.bind(rows.entity));
                if let Expr::Sum(path, _) | Expr::Unique(path, _) = expr {
                    self.read_path(path, &scope.bind(rows.entity));
                }
            }
            Expr::Elements(elements) => {
                elements.paths().for_each(|path| self.read_path(path, scope));
                self.read(&elements.condition, scope);
            }
        }
    }

    pub(super) fn read_input(&mut self, command: usize, position: usize) {
        self.inputs.insert(CommandInput { command, position });
        self.reading_order.push(position);
    }

    /// Adds the key that a root looks up, and the existence of its row. Returns the entity if the root is a row.
    fn read_root(&mut self, root: &Root, scope: &PathRoots) -> Option<EntityId> {
        match root {
            Root::Input | Root::Element(_) => return None,
            Root::Key(_, key) => {
                self.read(key, scope);
                return None;
            }
            Root::Other(lookup) => self.read_path(&lookup.key, scope),
            Root::Row | Root::Before | Root::After | Root::Basis | Root::Bound(_) => {}
        }

        let entity = scope.entity_of(root);
        self.add_rows(entity);
        Some(entity)
    }

    fn read_path(&mut self, path: &Path, scope: &PathRoots) {
        match (self.read_root(&path.root, scope), path.steps[0]) {
            (Some(entity), Step::Slot(slot)) => _ = self.columns.insert((entity, slot)),
            (_, Step::Input(index)) => self.read_input(scope.command.0, index),
            _ => {}
        }
    }
}
