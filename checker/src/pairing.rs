//! Says which item of one version of a declaration is which item of another, for `diff` and `migrate`.
//!
//! An id is a position, and means nothing in another version. There an item is its *namesake*: the item of its kind
//! that clients know by the same name. So a field that is renamed but keeps its name on the wire stays the same field.
//!
//! Stored rows follow their tables and columns instead, and the option `--rename`. `selvedge-sql-schema` pairs those,
//! and gives `migrate` the result as a [`RowConversion`](selvedge_sql_schema::RowConversion).

use selvedge_spec::ir::{
    Actor, Bound, Command, Entity, EntityId, Field, Name, Outcome, Payload, Rule, State, Supplied, System, TypeDef,
    View, ViewField,
};

/// A kind of item that can have a namesake.
pub(crate) trait Named: Sized {
    /// The name that identifies the item in all versions.
    fn lasting_name(&self) -> &str;

    /// Finds the position of the item's namesake among the items of a version.
    fn position_in(&self, items: &[Self]) -> Option<usize> {
        items.iter().position(|item| item.lasting_name() == self.lasting_name())
    }

    /// Finds the item's namesake among the items of a version.
    fn namesake_in<'a>(&self, items: &'a [Self]) -> Option<&'a Self> {
        self.position_in(items).map(|position| &items[position])
    }
}

macro_rules! named_by {
    ($($kind:ty => $($field:tt).+,)*) => {$(
        impl Named for $kind {
            fn lasting_name(&self) -> &str {
                self.$($field).+.as_str()
            }
        }
    )*};
}

/// A variant of an enum, with its documentation.
type Variant = (Name, String);

named_by! {
    Actor => name,
    Bound => name,
    Command => name,
    Entity => name,
    Field => wire,
    Outcome => wire,
    Payload => name,
    Rule => name,
    State => wire,
    Supplied => field.name,
    TypeDef => name,
    Variant => 0,
    View => name,
    ViewField => wire,
}

/// Finds the id of an entity's namesake in a version.
pub(crate) fn entity_in(version: &System, entity: &Entity) -> Option<EntityId> {
    entity.position_in(&version.entities).map(EntityId)
}

/// An item of the old version, of the new one, or of both.
pub(crate) enum Paired<'a, T> {
    Both(&'a T, &'a T),
    Removed(&'a T),
    Added(&'a T),
}

impl<'a, T> Paired<'a, T> {
    /// The old item, or else the new one.
    pub(crate) fn item(&self) -> &'a T {
        let (Self::Both(item, _) | Self::Removed(item) | Self::Added(item)) = self;
        item
    }
}

/// Pairs the items of two versions: first the old ones in their order, then the added ones.
pub(crate) fn paired<'a, T: Named>(old: &'a [T], new: &'a [T]) -> impl Iterator<Item = Paired<'a, T>> {
    let pair = |item: &'a T| item.namesake_in(new).map_or(Paired::Removed(item), |kept| Paired::Both(item, kept));
    let added = new.iter().filter(|item| item.namesake_in(old).is_none());
    old.iter().map(pair).chain(added.map(Paired::Added))
}

/// Lists each old item that the new version keeps, with its namesake.
pub(crate) fn kept<'a, T: Named>(old: &'a [T], new: &'a [T]) -> impl Iterator<Item = (&'a T, &'a T)> {
    old.iter().filter_map(|item| Some((item, item.namesake_in(new)?)))
}
