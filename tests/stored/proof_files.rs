//! Proof files that `selvedge check --keep-proofs` has written.

use crate::{ROOT, sample};
use selvedge_engine::__private::unbounded::proof_file_problems;
use selvedge_engine::declaration::Declaration;
use selvedge_engine::system;
use selvedge_report::declaration::with_proof_text;
use selvedge_tests::need;
use std::fs;

mod shelves {
    selvedge::lifecycle!(file = "samples/e0a9e2f9/shelves.life");
}

#[test]
fn the_kept_lemma_proves_the_rule() {
    need!(Z3);
    system!("shelves", shelves::ShelvesStore, "samples/e0a9e2f9/shelves.life").assert_holds("unbounded");
}

#[test]
fn each_line_that_was_kept_for_the_corpus_is_read() {
    assert_proofs_are_read("afe964bd", 15);
    assert_proofs_are_read("0.2.0", 4);
}

fn assert_proofs_are_read(release: &str, least: usize) {
    let files: Vec<_> = fs::read_dir(format!("{ROOT}/tests/stored/samples/{release}/proofs")).unwrap().collect();
    assert!(files.len() >= least);

    for file in files {
        let name = file.unwrap().file_name().into_string().unwrap();
        let design = format!("{ROOT}/checker/tests/corpus/right/{}", name.replace(".proof", ".life"));
        let declaration = Declaration::parse(&design, &fs::read_to_string(&design).unwrap(), false).unwrap();
        let declaration = with_proof_text(declaration, &sample(&format!("{release}/proofs/{name}")));
        assert_eq!(proof_file_problems(&declaration), [""; 0]);
    }
}
