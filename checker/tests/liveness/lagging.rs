//! Stores whose views lag behind the rows. A `read_your_writes` view must never lag, and an `eventual` view must catch
//! up.

use super::support::{ENGINES, within};
use selvedge::Store;
use selvedge::wire::WireError;
use selvedge_engine::__private::check::{EngineChoice, check_subject};
use selvedge_engine::__private::subject::Generated;
use selvedge_engine::declaration::Declaration;
use selvedge_engine::model::StoreModel;
use selvedge_engine::stateright::{Checker, Model};
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use serde_json::Value;
use std::sync::Arc;

#[allow(unreachable_pub, reason = "a declaration's items are public in the module where it stands")]
mod letters {
    selvedge::lifecycle!(file = "tests/liveness/letters.life");
}
use letters::{Command, Letters, Reply};

/// The faults of a projection.
mod way {
    /// No fault: the view lags, and catches up row by row.
    pub(super) const FINE: u8 = 0;
    /// It reports that it is up to date although it is not.
    pub(super) const STUCK: u8 = 1;
    /// It never reports that it is up to date.
    pub(super) const RESTLESS: u8 = 2;
    /// It deletes the content of the view.
    pub(super) const FORGETS: u8 = 3;
    /// The `read_your_writes` view lags too.
    pub(super) const PROMISES: u8 = 4;
    /// It deletes all rows of the store.
    pub(super) const BURNS: u8 = 5;
    /// It panics.
    pub(super) const PANICS: u8 = 6;
}

/// A store with a copy of the rows that its view shows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Lagging<const WAY: u8> {
    store: Letters,
    shelf: Vec<Value>,
    turn: bool,
}

impl<const WAY: u8> Lagging<WAY> {
    fn current(&self) -> Vec<Value> {
        Store::views(&self.store).swap_remove(1).1
    }

    /// Updates one row of the view.
    fn nearer(&mut self) -> bool {
        let current = self.current();
        let missing = current.iter().position(|row| !self.shelf.contains(row));
        let extra = self.shelf.iter().position(|row| !current.contains(row));
        match (extra, missing) {
            (Some(extra), _) => drop(self.shelf.remove(extra)),
            (None, Some(missing)) => self.shelf.insert(missing.min(self.shelf.len()), current[missing].clone()),
            (None, None) => return false,
        }
        true
    }
}

impl<const WAY: u8> Store for Lagging<WAY> {
    type Command = Command;
    type Reply = Reply;
    const SYSTEM: &'static str = Letters::SYSTEM;
    const LAGS: bool = true;

    fn execute(&mut self, command: Command) -> Reply {
        self.store.execute(command)
    }

    fn rows(&self) -> Vec<(&'static str, Value)> {
        Store::rows(&self.store)
    }

    fn views(&self) -> Vec<(&'static str, Vec<Value>)> {
        let mut views = Store::views(&self.store);
        views[1].1.clone_from(&self.shelf);
        if WAY == way::PROMISES {
            let shown = |row: &Value| self.shelf.iter().any(|on_shelf| on_shelf["number"] == row["number"]);
            views[0].1.retain(shown);
        }
        views
    }

    fn load(&mut self, entity: &str, row: &Value) -> Result<(), WireError> {
        self.store.load(entity, row)?;
        self.shelf = self.current();
        Ok(())
    }

    fn project(&mut self, view: &str) -> bool {
        assert_eq!(view, "Shelf", "only views that may lag are brought up to date");
        match WAY {
            way::STUCK => false,
            way::RESTLESS if !self.current().is_empty() => {
                self.turn = !self.turn;
                true
            }
            way::FORGETS => !std::mem::take(&mut self.shelf).is_empty(),
            way::BURNS if self.store != Letters::default() => {
                self.store = Letters::default();
                true
            }
            way::PANICS => panic!("the shelf has fallen down"),
            _ => self.nearer(),
        }
    }
}

fn report<S: Store + 'static>(bound: &str, engine: EngineChoice) -> Report {
    let text = include_str!("letters.life");
    let declaration = Declaration::parse("letters.life", text, false).expect("the declaration is sound");
    let made = check_subject(&declaration, &within(bound, engine), |system, commands| {
        Generated::<S>::new(Arc::clone(system), commands)
    });
    made.expect("the bound is small")
}

/// The violated rules, each with the length of its path.
fn violated(report: &Report) -> Vec<(&str, Option<usize>)> {
    let rules = report.rules.iter().filter(|rule| rule.verdict == Verdict::Violated);
    rules.map(|rule| (rule.name.as_str(), rule.path.as_deref().map(<[_]>::len))).collect()
}

#[test]
fn a_projection_that_lags_and_gets_there_holds() {
    // Each world in which the view lags has one more step, which updates the view: 3 of 6 worlds, and 35 of 45.
    for (bound, worlds, steps) in [("one", 6, 6 * 3 + 3), ("two", 45, 45 * 6 + 35)] {
        let reports = ENGINES.map(|engine| report::<Lagging<{ way::FINE }>>(bound, engine));
        for found in &reports {
            assert_eq!(found.verdict, Verdict::Holds, "{:?}", violated(found));
            let sizes = (found.worlds, found.steps, found.depth);
            assert_eq!(sizes, (worlds, steps, reports[0].depth), "{}", found.engine);
        }
        let prompt = report::<Letters>(bound, EngineChoice::Exact);
        assert_eq!(prompt.verdict, Verdict::Holds);
        assert!(reports[0].worlds > prompt.worlds, "the worlds in which the view lags are worlds as well");
    }
}

#[test]
fn a_projection_that_goes_wrong_is_found() {
    for engine in ENGINES {
        let converge = |steps| vec![("eventual_views_converge", Some(steps))];
        assert_eq!(violated(&report::<Lagging<{ way::STUCK }>>("two", engine)), converge(1), "{}", engine.word());
        assert_eq!(violated(&report::<Lagging<{ way::FORGETS }>>("two", engine)), converge(1), "{}", engine.word());
        assert_eq!(violated(&report::<Lagging<{ way::RESTLESS }>>("two", engine)), converge(1), "{}", engine.word());
        let promises = report::<Lagging<{ way::PROMISES }>>("two", engine);
        assert_eq!(violated(&promises), [("read_your_writes", Some(1))], "{}", engine.word());
        let burns = violated(&report::<Lagging<{ way::BURNS }>>("two", engine)).concat_names();
        assert!(burns.contains("eventual_views_converge"), "{burns}");
        let panics = report::<Lagging<{ way::PANICS }>>("two", engine);
        assert_eq!(panics.verdict, Verdict::Violated, "{}", engine.word());
    }
}

#[test]
fn a_model_of_stateright_updates_views_and_reports_a_panic() {
    let declaration = Declaration::parse("letters.life", include_str!("letters.life"), false).expect("it is sound");
    let fine = StoreModel::<Lagging<{ way::FINE }>>::new(&declaration, "two").expect("it has a model");
    let checker = fine.checker().spawn_bfs().join();
    checker.assert_properties();
    assert_eq!(checker.unique_state_count(), 45);

    let panics = StoreModel::<Lagging<{ way::PANICS }>>::new(&declaration, "one").expect("it has a model");
    panics.checker().spawn_bfs().join().assert_any_discovery("one_outcome");
}

/// Joins the names of rules into one text.
trait Names {
    fn concat_names(&self) -> String;
}

impl Names for Vec<(&str, Option<usize>)> {
    fn concat_names(&self) -> String {
        self.iter().map(|(name, _)| *name).collect::<Vec<_>>().join(", ")
    }
}
