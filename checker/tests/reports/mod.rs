//! Every format of a report, for systems that hold, are violated, are vacuous, or are incomplete.

mod command;
mod deep;
mod examples;
mod github;
mod golden;
mod html;
mod json;
mod junit;
mod markdown;
mod refused;
mod runs;
mod sarif;
mod schema;
