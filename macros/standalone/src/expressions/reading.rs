//! The values that an expression can read where it stands.

use crate::scope::Scope;
use selvedge_spec::ir::{Command, Field, Path, Root, Slot, StateId, Step, Type, TypeKind};

/// A method has the variables `fields` and `state`, one for each input, and `now`.
#[derive(Clone)]
pub(crate) struct Reading<'a> {
    pub(crate) scope: &'a Scope<'a>,
    pub(crate) command: &'a Command,
    /// `None` in a constructor.
    pub(crate) state: Option<StateId>,
    /// The types of the elements that the enclosing closures take, the outermost first.
    pub(super) elements: Vec<&'a Type>,
}

impl<'a> Reading<'a> {
    pub(crate) fn new(scope: &'a Scope<'a>, command: &'a Command, state: Option<StateId>) -> Self {
        Self { scope, command, state, elements: Vec::new() }
    }

    /// The reading inside a closure that takes an element of a list.
    pub(super) fn in_list(&self, list: &Path) -> Self {
        let (Type::List(element) | Type::Set(element)) = self.type_of(list) else { unreachable!("types agree") };
        let mut inner = self.clone();
        inner.elements.push(element);
        inner
    }

    /// The type of the value at which a path starts.
    pub(super) fn first_type(&self, path: &Path) -> &'a Type {
        match (&path.root, path.steps[0]) {
            (Root::Element(depth), _) => self.elements[*depth],
            (_, Step::Input(index)) => &self.command.inputs[index].ty,
            (_, Step::Slot(Slot::Field(id))) => &self.scope.entity.field(id).ty,
            _ => &self.scope.entity.key.ty,
        }
    }

    pub(super) fn type_of(&self, path: &Path) -> &'a Type {
        path.steps[1..].iter().fold(self.first_type(path), |ty, step| &self.field_of(ty, *step).1.ty)
    }

    /// The field of a record that a step selects, with its index.
    pub(super) fn field_of(&self, record: &Type, step: Step) -> (usize, &'a Field) {
        let (Step::Field(index), Type::Named(id)) = (step, record) else { unreachable!("only records have fields") };
        let TypeKind::Record(fields) = &self.scope.system.type_def(*id).kind else { unreachable!("types agree") };
        (index, &fields[index])
    }
}
