//! The functions that the worker supplies, in `page/worker.ts`.

use selvedge_engine::__private::unbounded::{EvaluateSmt, supply_solver};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

#[wasm_bindgen]
extern "C" {
    type Solver;

    #[wasm_bindgen(js_namespace = host, js_name = startSolver, catch)]
    fn new_solver() -> Result<Solver, JsValue>;

    /// An exception ends the whole check, because Z3 cannot be trusted after one.
    #[wasm_bindgen(method)]
    fn evaluate(this: &Solver, commands: &str) -> String;

    #[wasm_bindgen(method)]
    fn close(this: &Solver);

    #[wasm_bindgen(js_namespace = host, js_name = showProgress)]
    pub(crate) fn show_progress(json: &str);

    #[wasm_bindgen(js_namespace = host, js_name = notePanic)]
    fn note_panic(message: &str);
}

#[wasm_bindgen(start)]
fn start() {
    // A panic becomes a trap, which has no message.
    std::panic::set_hook(Box::new(|panic| note_panic(&panic.to_string())));
    supply_solver(start_solver);
}

struct OpenSolver(Solver);

impl Drop for OpenSolver {
    fn drop(&mut self) {
        self.0.close();
    }
}

fn start_solver() -> Result<EvaluateSmt, String> {
    let solver =
        OpenSolver(new_solver().map_err(|reason| reason.as_string().unwrap_or_else(|| format!("{reason:?}")))?);
    Ok(Box::new(move |commands| solver.0.evaluate(commands)))
}
