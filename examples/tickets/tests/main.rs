//! The tests of the template, and those of the running program on both databases.

mod bad_input;
mod bookings;
mod description;
mod lifecycle;
mod program;
mod tenants;
