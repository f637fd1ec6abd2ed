//! Tests of the rollout host. The name of each test contains the rule that it demonstrates.

mod contexts;
mod crash;
mod formats;
mod growth;
mod http;
mod manual;
mod processes;
mod promises;
mod requests;
mod restart;
mod rules;
mod selection;
mod settling;
mod spec;
mod support;
