//! The explorer and `selvedge replay` from outside: over plain connections, in a real browser, and on the command line.

mod browser;
mod following;
mod http;
mod links;
mod pages;
mod promoted;
mod replay;
mod slow;
pub(crate) mod support;
mod webdriver;
