//! Proof files that `selvedge check --keep-proofs` has written.

use selvedge_engine::system;
use selvedge_tests::need;

mod shelves {
    selvedge::lifecycle!(file = "samples/e0a9e2f9/shelves.life");
}

#[test]
fn the_kept_lemma_proves_the_rule() {
    need!(Z3);
    system!("shelves", shelves::ShelvesStore, "samples/e0a9e2f9/shelves.life").assert_holds("unbounded");
}
