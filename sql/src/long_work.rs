//! Keeps the work on many loaded rows from holding up the other tasks of a thread.
//!
//! A store need not be `'static`, so the work cannot move. The thread's other tasks move instead. That would panic in a
//! `LocalSet`, which cannot be detected, so only a task that has said so does it.

use tokio::runtime::{Handle, RuntimeFlavor};

/// Fewer rows take about as long as the change of threads.
const MANY_ROWS: usize = 64;

tokio::task_local! {
    static IS_SPAWNED: ();
}

/// Marks a future for `tokio::spawn`. Its commands then work on many rows apart from other tasks.
pub fn spawned<Task: Future>(task: Task) -> impl Future<Output = Task::Output> {
    IS_SPAWNED.scope((), task)
}

/// Does the work on so many rows.
pub(crate) fn on_rows<T>(rows: usize, work: impl FnOnce() -> T) -> T {
    let mut work = Some(work);
    let mut result = None;
    run(rows, &mut || result = work.take().map(|work| work()));
    result.expect("the work has run")
}

/// This is not generic, so that it is compiled once.
fn run(rows: usize, work: &mut dyn FnMut()) {
    let has_threads = || Handle::current().runtime_flavor() == RuntimeFlavor::MultiThread;
    if rows >= MANY_ROWS && IS_SPAWNED.try_with(|()| has_threads()).unwrap_or(false) {
        tokio::task::block_in_place(work);
    } else {
        work();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    #[test]
    fn another_task_runs_meanwhile_on_a_runtime_with_one_worker() {
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).build().unwrap();
        let task = runtime.spawn(spawned(async {
            let (sender, receiver) = std::sync::mpsc::channel();
            tokio::spawn(async move { sender.send(()) });
            on_rows(MANY_ROWS, || receiver.recv_timeout(Duration::from_mins(2)))
        }));
        assert_eq!(runtime.block_on(task).unwrap(), Ok(()));

        assert_eq!(tokio::task::LocalSet::new().block_on(&runtime, async { on_rows(MANY_ROWS, || 1) }), 1);
    }
}
