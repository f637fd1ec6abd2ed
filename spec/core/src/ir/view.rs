//! Views.

use super::{ActorId, EntityId, Expr, Name, Query, Slot};

/// A view: a projection of one entity.
#[derive(Clone, Debug)]
pub struct View {
    /// The name.
    pub name: Name,
    /// The documentation comment.
    pub docs: String,
    /// The entity.
    pub entity: EntityId,
    /// The condition that selects rows; it reads the row as [`Root::Row`](super::Root::Row). `None` selects every row.
    /// It lacks the parts that read a parameter: see [`Query::selectors`](super::Query::selectors).
    pub filter: Option<Expr>,
    /// The columns, in order.
    pub fields: Vec<ViewField>,
    /// The guarantee about updates.
    pub freshness: Freshness,
    /// The actors that may read the view, in written order. Without any, every actor may.
    pub by: Vec<ActorId>,
    /// The parameters and the order, if the view is read in pages.
    pub query: Option<Query>,
}

/// One column of a view.
#[derive(Clone, Debug)]
pub struct ViewField {
    /// The column of the row.
    pub slot: Slot,
    /// The name on the wire.
    pub wire: String,
}

/// The guarantee about updates of a view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Freshness {
    /// The view is up to date for every reader as soon as the command returns.
    ReadYourWrites,
    /// The view is updated later.
    Eventual,
}
