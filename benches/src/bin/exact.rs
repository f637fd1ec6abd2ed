//! `exact FILE BOUND THREADS` checks generated code with the exact engine, and prints the report as JSON. The file
//! declares `LoomAgent`, `WorkerDeployment` or two-phase commit, with any bounds. It uses no symmetry reduction.

use selvedge::Store;
use selvedge_benches::two_phase::TwoPhaseStore;
use selvedge_engine::__private::check::check_subject;
use selvedge_engine::__private::subject::Generated;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_model::loom_agent::LoomAgents;
use selvedge_model::worker_deployment::WorkerDeploymentStore;
use selvedge_render::json;
use selvedge_report::report::Report;
use std::sync::Arc;

/// The same allocator as in `selvedge`, so that timings are comparable.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> Result<(), String> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [file, bound, threads] = &arguments[..] else { return Err("usage: exact FILE BOUND THREADS".to_owned()) };
    let declaration = Declaration::read(file, false).map_err(|error| error.message)?;
    let threads = threads.parse().map_err(|_| format!("`{threads}` is no number of threads"))?;
    let check = match declaration.system.name.as_str() {
        LoomAgents::SYSTEM => check::<LoomAgents>,
        WorkerDeploymentStore::SYSTEM => check::<WorkerDeploymentStore>,
        TwoPhaseStore::SYSTEM => check::<TwoPhaseStore>,
        other => return Err(format!("this program contains no generated code of `{other}`")),
    };
    let options =
        Options { bound: Some(bound.clone()), threads: Some(threads), no_symmetry: true, ..Options::default() };
    let report = check(&declaration, &options)?;
    println!("{}", json(report.verdict, std::slice::from_ref(&report)));
    Ok(())
}

fn check<S: Store + 'static>(declaration: &Declaration, options: &Options) -> Result<Report, String> {
    check_subject(declaration, options, |system, commands| Generated::<S>::new(Arc::clone(system), commands))
        .map_err(|error| error.message)
}
