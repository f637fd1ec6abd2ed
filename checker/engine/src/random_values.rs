//! Random values of any type, for the runs of a check without a bound and for the walks of `selvedge diff`.

use selvedge_spec::interpret::{Value, World};
use selvedge_spec::ir::{EntityId, Field, System, Type, TypeKind};

/// A source of random values. Each tool has its own odds for the parts, because its printed paths depend on them.
pub trait DrawValues<'a> {
    /// Draws the key of a row, which need not exist.
    fn key(&mut self, system: &'a System, entity: EntityId, world: &World) -> Value;

    /// Draws the value of an input or of a field in a record; `None` is absent.
    fn field(&mut self, system: &'a System, field: &'a Field, world: &World) -> Option<Value>;

    /// Draws the length of a list.
    fn length(&mut self) -> usize;

    /// Draws a value that is no reference and has no parts.
    fn scalar(&mut self, system: &System, ty: &Type, world: &World) -> Value;

    /// Draws a value that its type admits.
    fn value(&mut self, system: &'a System, ty: &'a Type, world: &World) -> Value {
        match (system.underlying_type(ty), system.underlying_kind(ty)) {
            _ if let Type::Ref(entity) = ty => self.key(system, *entity, world),
            (_, Some(TypeKind::Record(fields))) => {
                Value::Record(fields.iter().map(|field| self.field(system, field, world)).collect())
            }
            (list @ (Type::List(item) | Type::Set(item)), _) => {
                list_of(list, (0..self.length()).map(|_| self.value(system, item, world)).collect())
            }
            _ => self.scalar(system, ty, world),
        }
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
