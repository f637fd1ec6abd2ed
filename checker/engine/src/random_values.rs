//! Random values of any type, for the runs of a check, the random tests of generated code, and the walks of `selvedge diff`.

use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{EntityId, Field, System, Type, TypeKind};

/// A source of random values. Each tool has its own odds for the parts, because each seeks other faults.
pub trait DrawValues<'a> {
    /// Draws the key of a row, which need not exist.
    fn key(&mut self, system: &'a System, entity: EntityId, world: &World) -> Value;

    /// Draws the value of an input or of a field in a record; `None` is absent.
    fn field(&mut self, system: &'a System, field: &'a Field, world: &World) -> Option<Value>;

    /// Draws the length of a list.
    fn length(&mut self) -> usize;

    /// Returns the element types of the lists that are being drawn, the outermost first.
    fn open_lists(&mut self) -> &mut Vec<&'a Type>;

    /// Draws a value that is no reference and has no parts.
    fn scalar(&mut self, system: &System, ty: &Type, world: &World) -> Value;

    /// Draws a value that its type admits.
    fn value(&mut self, system: &'a System, ty: &'a Type, world: &World) -> Value {
        match (system.underlying_type(ty), system.underlying_kind(ty)) {
            _ if let Type::Ref(entity) = ty => self.key(system, *entity, world),
            (_, Some(TypeKind::Record(fields))) => {
                Value::Record(fields.iter().map(|field| self.field(system, field, world)).collect())
            }
            (list @ (Type::List(item) | Type::Set(item)), _) => list_of(list, self.elements(system, item, world)),
            _ => self.scalar(system, ty, world),
        }
    }

    /// Draws the elements of a list. In a record that contains itself, the lists get shorter at each level, and so end.
    fn elements(&mut self, system: &'a System, item: &'a Type, world: &World) -> Vec<Value> {
        // The count is the number of enclosing lists with the same type of elements.
        let longest = match self.open_lists().iter().filter(|open| **open == item).count() {
            0 => usize::MAX,
            1 => 2,
            _ => 0,
        };

        self.open_lists().push(item);
        let elements = (0..self.length().min(longest)).map(|_| self.value(system, item, world)).collect();
        self.open_lists().pop();
        elements
    }
}

/// Makes a value of a list type or a set type.
pub(crate) fn list_of(ty: &Type, mut items: Vec<Value>) -> Value {
    if matches!(ty, Type::Set(_)) {
        items.sort();
        items.dedup();
    }
    Value::List(items.into())
}
