//! The tests of the template, and those of the running program on both databases.

mod application;
mod bad_input;
mod bookings;
mod browsers;
mod description;
mod erasure;
mod faults;
mod idempotency;
mod internal_events;
mod lifecycle;
mod operator;
mod program;
mod receivers;
mod relay;
mod storage;
mod tenants;
mod webhooks;
mod workers;
