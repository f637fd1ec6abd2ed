//! Tests of generated code: typed calls, stores, views and the wire format.

mod checkout;
mod computed;
mod facts;
mod formats;
mod forum;
mod generated_api;
mod loom_agent_typed;
mod loom_agent_wire;
mod machine_names;
mod machine_results;
mod machines;
mod messages;
mod odd;
mod owners;
mod prepared;
mod protocols;
mod row_rules;
mod rows;
mod rust_forms;
mod schema;
mod several;
mod shared;
mod time;
mod values;
mod valve;
mod wire;
