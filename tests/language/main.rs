//! Tests of the language: parser, static analysis, interpreter, formatter, documents and exports.

mod bounds;
mod built_values;
mod comparisons;
mod diagrams;
mod documents;
mod drawing;
mod exports;
mod facts;
mod format;
mod interpreter;
mod language;
mod loom_agent_rules;
mod many_guards;
mod mistakes;
mod print;
mod reads;
mod robust;
mod rows;
mod search_conditions;
mod short_forms;
mod slips;
mod tables;
mod tla;
mod uses;
mod values;
mod walk;
