//! Serves stateright's Explorer for the bound `s`, on the address in the first argument or on port 3000.

use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::model::StoreModel;
use selvedge_engine::stateright::Model;
use selvedge_model::loom_agent::{LoomAgents, SOURCE};

fn main() -> Result<(), CommandError> {
    let address = std::env::args().nth(1).unwrap_or_else(|| "127.0.0.1:3000".to_owned());
    let declaration = Declaration::parse("loom_agent.rs", SOURCE, false)?;
    let model = StoreModel::<LoomAgents>::new(&declaration, "s")?;

    println!("open http://{address}");
    model.checker().serve(address);
    Ok(())
}
