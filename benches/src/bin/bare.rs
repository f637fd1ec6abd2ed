//! `bare FILE BOUND` runs stateright alone on the generated code of a declaration, and prints the number of worlds and
//! steps.

use selvedge::Store;
use selvedge_benches::bare::Bare;
use selvedge_benches::known_answers::{acp_sb::AcpSbStore, rw::ReadersWritersStore, tokenring::NodeStore};
use selvedge_benches::two_phase::TwoPhaseStore;
use selvedge_engine::declaration::Declaration;
use selvedge_model::loom_agent::LoomAgents;
use selvedge_model::worker_deployment::WorkerDeploymentStore;

/// The same allocator as in `selvedge`, so that timings are comparable.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> Result<(), String> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [file, bound] = &arguments[..] else { return Err("usage: bare FILE BOUND".to_owned()) };
    let system = Declaration::read(file, false).map_err(|error| error.message)?.lowered;
    let (worlds, steps) = match system.name.as_str() {
        LoomAgents::SYSTEM => Bare::<LoomAgents>::new(&system, bound)?.explore(),
        WorkerDeploymentStore::SYSTEM => Bare::<WorkerDeploymentStore>::new(&system, bound)?.explore(),
        TwoPhaseStore::SYSTEM => Bare::<TwoPhaseStore>::new(&system, bound)?.explore(),
        AcpSbStore::SYSTEM => Bare::<AcpSbStore>::new(&system, bound)?.explore(),
        ReadersWritersStore::SYSTEM => Bare::<ReadersWritersStore>::new(&system, bound)?.explore(),
        NodeStore::SYSTEM => Bare::<NodeStore>::new(&system, bound)?.explore(),
        other => return Err(format!("this program contains no generated code of `{other}`")),
    };
    println!("{worlds} worlds, {steps} steps");
    Ok(())
}
