//! The explorer: a web page for each world, served on 127.0.0.1.
//!
//! ```text
//! tiny_http -> request (Host and Origin checked) -> route -> session (worlds) -> page -> response
//! ```
//!
//! The pages work without scripts: steps are links, and the search is a form.

mod html;
mod links;
mod page;
mod position;
mod request;
mod response;
mod route;
mod server;
mod session;
mod violations;

pub(crate) use route::Site;
pub(crate) use server::Server;
pub(crate) use session::{Checks, WebSession};
