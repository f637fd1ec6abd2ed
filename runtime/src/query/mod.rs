//! Views that are read in pages.
//!
//! A page begins after a *position*: the values by which the last row of the page before is sorted. The key is among
//! them, so no two rows have the same position. Hence the pages of one pass neither miss nor repeat a row that stays
//! unchanged, whatever happens to other rows meanwhile.

mod cursor;
pub(crate) mod layout;
pub(crate) mod request;
pub(crate) mod subquery;

pub use request::PageRequest;

use crate::Store;
use crate::wire::struct_encoder::StructEncoder;
use crate::wire::{self, Decode, WireError};
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;
use serde_core::ser::{Serialize, Serializer};
use serde_json::Value;

/// The most rows of one page.
pub const MOST_ROWS: usize = 1000;

/// The parameters of a view, such as `OpenHoldsQuery`. `lifecycle!` implements it.
pub trait Query: Serialize + Sync {
    /// The store that has the view.
    type Store: Store;
    /// A row of the view.
    type Row: Decode;

    /// The index of the view in [`Store::QUERIES`].
    const INDEX: usize;

    /// The request for at most `limit` rows. `cursor` is the [`next`](Page::next) of the page before.
    ///
    /// # Errors
    /// [`RequestError::Limit`] and [`RequestError::Cursor`].
    fn request(&self, limit: usize, cursor: Option<&str>) -> Result<PageRequest, RequestError> {
        PageRequest::new::<Self::Store>(Self::INDEX, &wire::to_value(self)?, limit, cursor)
    }

    /// Reads a page from a store in memory. That has no index, so this reads all rows of the entity.
    ///
    /// # Errors
    /// As [`request`](Self::request).
    fn page(&self, store: &Self::Store, limit: usize, cursor: Option<&str>) -> Result<Page<Self::Row>, RequestError> {
        Ok(store.read_page(&self.request(limit, cursor)?).decode()?)
    }
}

/// Some rows of a view, in its order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Page<R> {
    /// The rows.
    pub rows: Vec<R>,
    /// The cursor of the next page, in hexadecimal digits. `None` if no row follows.
    pub next: Option<String>,
}

impl Page<Value> {
    /// Decodes the rows.
    ///
    /// # Errors
    /// If they are not of this type.
    pub fn decode<R: Decode>(self) -> Result<Page<R>, WireError> {
        Ok(Page { rows: self.rows.iter().map(wire::from_value).collect::<Result<_, _>>()?, next: self.next })
    }
}

impl<R: Serialize> Serialize for Page<R> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut page = StructEncoder::with_length(serializer, "Page", 1 + usize::from(self.next.is_some()))?;
        page.required("rows", self.rows.as_slice())?;
        page.optional("next", &self.next.as_deref())?;
        page.end()
    }
}

/// A mistake in a request. Its text says nothing about stored rows, so the client may see it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RequestError {
    /// No command that clients send, no view with pages, or no entity has this name.
    Unknown(String),
    /// The request has another value at this path than the one that the server supplies.
    Supplied(String),
    /// An input, a parameter or a key does not have its declared form.
    Wire(WireError),
    /// The cursor is damaged, or belongs to another view or to other parameters.
    Cursor,
    /// The limit is 0, or greater than [`MOST_ROWS`].
    Limit,
}

impl From<WireError> for RequestError {
    fn from(error: WireError) -> Self {
        Self::Wire(error)
    }
}

impl fmt::Display for RequestError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unknown(name) => write!(f, "nothing that a client can ask for is called {name:?}"),
            Self::Supplied(path) => write!(f, "the server supplies `{path}`: leave it out of the request"),
            Self::Wire(error) => error.fmt(f),
            Self::Cursor => f.write_str("the cursor is not from this view with these parameters: start without one"),
            Self::Limit => write!(f, "the limit of a page is from 1 to {MOST_ROWS}"),
        }
    }
}

impl core::error::Error for RequestError {}
