//! The host over HTTP, on a real server of this machine.

mod canaries;
pub(crate) mod client;
mod command;
mod concurrent;
mod connections;
mod daemon;
mod lists;
mod load;
mod long;
mod mishaps;
pub(crate) mod place;
mod refusals;
mod requests;
mod secrets;
mod server;
mod servers;
mod stored;
mod versions;
mod work;
