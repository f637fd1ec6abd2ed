use selvedge_model::loom_agent::{LoomAgent, ObserveRun, Pending};

fn skip_check(agent: LoomAgent<Pending>, end: ObserveRun) {
    let _ = agent.observe_run(end);
}

fn main() {}
