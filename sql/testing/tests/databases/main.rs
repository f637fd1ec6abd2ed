//! `selvedge-sql` and its schemas on `SQLite` and on a real `PostgreSQL`.

mod backfills;
mod cancellation;
mod columns;
mod commands;
mod concurrency;
mod conversions;
mod deployments;
mod errors;
mod existing;
mod explored;
mod failures;
mod footprints;
mod oracle;
mod outbox;
mod premises;
mod queries;
mod rollout;
mod rust_types;
mod steps;
mod support;
mod tenant_keys;
mod texts;
mod timers;
mod totals;
mod upgrades;
mod values;
