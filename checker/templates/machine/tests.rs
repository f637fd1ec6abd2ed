//! Fails if the exported file is stale, does something else than is declared, or breaks a rule.

#[test]
fn the_machine_is_proved() {
    selvedge_engine::machine!("src/lifecycle.life").exported_to("src/machine.rs").assert_all_hold();
}
