//! The explorer: a web page for each world, served on 127.0.0.1.
//!
//! ```text
//! connection -> request (read within limits, Host and Origin checked) -> route -> session (worlds) -> page -> response
//! ```
//!
//! The pages work without scripts: steps are links, and the search is a form. The server uses `std::net`, because the
//! small HTTP server among the dependencies limits neither the length of a line, nor the time to wait, nor the number
//! of threads.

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

pub use server::Server;
pub use session::WebSession;
