//! The benchmark tasks. The generated code and its alternatives execute each task on equal inputs. Timings and
//! instruction counts use the same tasks.

mod agents;
mod json;
mod machine;
mod parsers;
mod peers;
mod typed;

/// One implementation of a task.
pub(crate) struct Work {
    /// The task.
    pub(crate) group: &'static str,
    /// The implementation.
    pub(crate) name: &'static str,
    /// Prepares this number of repetitions, and returns a function that executes them.
    pub(crate) prepare: fn(usize) -> Box<dyn FnOnce()>,
}

/// The tasks that are both timed and counted. In each group, the generated code comes first.
pub(crate) fn all() -> Vec<Work> {
    [agents::works(), machine::works(), parsers::works(), typed::works(), json::works()].into_iter().flatten().collect()
}
