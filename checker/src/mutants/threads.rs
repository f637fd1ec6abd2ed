//! Shares the mutants of a survey among threads.

use super::{Mutant, SurveyWatch};
use crate::sync::atomic::{AtomicUsize, Ordering};
use crate::sync::thread;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_report::verdict::Exit;

/// The result of each mutant, in order, for any number of threads; `None` after an interruption.
pub(super) fn for_each_mutant<T: Send>(
    declaration: &Declaration,
    mutants: &[Mutant],
    threads: usize,
    observer: SurveyWatch<'_>,
    check: &(impl Fn(&Declaration, &Mutant) -> Result<T, CommandError> + Sync),
) -> Result<Vec<Option<T>>, CommandError> {
    let next = AtomicUsize::new(0);
    let Declaration { path, text, .. } = declaration;
    let work = || {
        // The spans of a declaration cannot be sent to other threads, so each thread parses it again.
        let declaration = Declaration::parse(path, text, false)?;
        let mut results = Vec::new();
        while let Some((index, mutant)) = next_item(&next, mutants) {
            let result = check_unless_interrupted(observer, index, mutants.len(), || check(&declaration, mutant))?;
            results.push((index, result));
        }
        Ok(results)
    };

    let thread_count = threads.min(mutants.len()).max(1);
    let of_each_thread: Vec<Result<Vec<_>, CommandError>> = thread::scope(|scope| {
        let running: Vec<_> = (0..thread_count).map(|_| scope.spawn(work)).collect();
        running.into_iter().map(|handle| handle.join().unwrap_or_else(|_| Err(panicked()))).collect()
    });

    let mut results = Vec::new();
    for of_thread in of_each_thread {
        results.extend(of_thread?);
    }
    results.sort_by_key(|(index, _)| *index);
    Ok(results.into_iter().map(|(_, result)| result).collect())
}

/// Reports that the mutant with this index begins, and checks it; `None` after an interruption.
fn check_unless_interrupted<T>(
    observer: SurveyWatch<'_>,
    index: usize,
    count: usize,
    check: impl FnOnce() -> Result<T, CommandError>,
) -> Result<Option<T>, CommandError> {
    if observer.watch.is_interrupted() {
        return Ok(None);
    }
    (observer.progress)(index, count);
    let result = check()?;

    // A search that was cut off may have missed the rule that kills the mutant.
    Ok(if observer.watch.is_interrupted() { None } else { Some(result) })
}

fn panicked() -> CommandError {
    let message = "error: the checker panicked while it checked a mutant, please report it".to_owned();
    CommandError { message, exit: Exit::Internal }
}

/// Takes the next item that no other thread has taken, with its index.
fn next_item<'i, T>(next: &AtomicUsize, items: &'i [T]) -> Option<(usize, &'i T)> {
    let index = next.fetch_add(1, Ordering::Relaxed);
    items.get(index).map(|item| (index, item))
}

#[cfg(test)]
mod tests {
    use super::*;
    use selvedge_tests::schedules::on_all;

    /// Takes numbers on two threads until there are none; returns all of them.
    fn taken(take: &(impl Fn() -> Option<usize> + Sync)) -> Vec<usize> {
        let work = || std::iter::from_fn(take).collect::<Vec<_>>();
        let mut taken: Vec<usize> = thread::scope(|scope| {
            let running = [scope.spawn(work), scope.spawn(work)];
            running.into_iter().flat_map(|thread| thread.join().expect("no panic")).collect()
        });
        taken.sort_unstable();
        taken
    }

    #[test]
    fn each_mutant_is_claimed_once() {
        on_all(|| {
            let next = AtomicUsize::new(0);
            assert_eq!(taken(&|| next_item(&next, &[0; 3]).map(|(index, _)| index)), [0, 1, 2]);
        });
    }

    #[test]
    #[should_panic(expected = "taken twice")]
    fn a_mutant_claimed_twice_is_detected() {
        on_all(|| {
            let next = AtomicUsize::new(0);
            let split = || {
                let number = next.load(Ordering::Relaxed);
                next.store(number + 1, Ordering::Relaxed);
                Some(number).filter(|number| *number < 3)
            };
            assert_eq!(taken(&split), [0, 1, 2], "taken twice");
        });
    }
}
