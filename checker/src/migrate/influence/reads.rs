//! The columns and inputs that an expression reads.

use selvedge_spec::ir::{EntityId, Expr, Path, PathRoots, Root, Slot, Step};

/// The reads of one expression. The lists are in the order of reading, and have an entry for each read.
#[derive(Default)]
pub(super) struct ExprReads {
    /// The slot `Key` stands for the existence of a row.
    pub(super) columns: Vec<(EntityId, Slot)>,
    /// The positions of inputs in their command.
    pub(super) inputs: Vec<usize>,
    pub(super) reads_clock: bool,
}

impl ExprReads {
    pub(super) fn of(expr: &Expr, scope: &PathRoots) -> Self {
        let mut reads = Self::default();
        reads.read(expr, scope);
        reads
    }

    fn read(&mut self, expr: &Expr, scope: &PathRoots) {
        match expr {
            Expr::Literal(_) | Expr::Gone => {}
            Expr::Record(_, fields) => fields.iter().flatten().for_each(|field| self.read(field, scope)),
            Expr::Time(time) => {
                self.reads_clock |= expr.reads_clock();
                time.operands().for_each(|operand| self.read(operand, scope));
            }
            Expr::Path(path) | Expr::Is(path, _) => self.read_path(path, scope),
            Expr::In(root, _) => {
                if let Some(entity) = self.read_root(root, scope) {
                    self.columns.push((entity, Slot::State));
                }
            }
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

    fn add_rows(&mut self, entity: EntityId) {
        self.columns.push((entity, Slot::Key));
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
            (Some(entity), Step::Slot(slot)) => self.columns.push((entity, slot)),
            (_, Step::Input(index)) => self.inputs.push(index),
            _ => {}
        }
    }
}
