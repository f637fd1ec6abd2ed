//! Tests the manual, which is the README and the pages in `docs/`: every command and example works, every link has a
//! target, and generated parts are current. CONTRIBUTING.md describes how a page marks its blocks.
//!
//! `SELVEDGE_BLESS=1 cargo test --workspace --test checker manual::` updates outputs and generated parts.

mod block;
mod commands;
mod links;
mod page;
mod readme;
mod reference;
mod run;
mod terms;
mod variables;

use page::Page;
use run::Folder;
use selvedge_tests::need;
use std::collections::BTreeSet;

#[test]
fn every_example_works() {
    assert_examples_work(&pages_that_need(&[]));
}

#[test]
fn every_example_with_z3_works() {
    need!(Z3);
    assert_examples_work(&pages_that_need(&["z3"]));
}

#[test]
fn every_example_with_z3_and_python_works() {
    need!(Z3, Python);
    assert_examples_work(&pages_that_need(&["python3", "z3"]));
}

#[test]
fn every_example_with_sqlite_works() {
    need!(Sqlite);
    assert_examples_work(&pages_that_need(&["sqlite3"]));
}

/// The sets of programs for which a test above runs the pages.
const TESTED_NEEDS: [&[&str]; 4] = [&[], &["z3"], &["python3", "z3"], &["sqlite3"]];

/// The pages whose blocks need just these optional programs, in alphabetical order.
fn pages_that_need(programs: &[&str]) -> Vec<Page> {
    let mut pages = Vec::new();
    for page in Page::manual().into_iter().filter(|page| !page.has_own_test()) {
        let blocks = page.blocks();
        let needs = Vec::from_iter(blocks.iter().filter_map(|block| block.value("needs")).collect::<BTreeSet<_>>());
        assert!(TESTED_NEEDS.contains(&needs.as_slice()), "no test runs {}, which needs {needs:?}", page.name);
        if needs == programs {
            pages.push(page);
        }
    }
    pages
}

/// Runs the blocks of these pages, each page in a folder of its own.
fn assert_examples_work(pages: &[Page]) {
    assert!(!pages.is_empty(), "the manual has such pages");
    let failures: Vec<String> = std::thread::scope(|scope| {
        let threads: Vec<_> = pages.iter().map(|page| scope.spawn(|| examples(page))).collect();
        threads.into_iter().flat_map(|thread| thread.join().expect("a page's examples do not panic")).collect()
    });
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

/// Runs the blocks of a page from top to bottom. Returns their errors, or writes the page with current outputs.
fn examples(page: &Page) -> Vec<String> {
    let mut folder = Folder::new(&page.name);
    if let Err(message) = write_previous_files(page, &mut folder) {
        return vec![format!("{} continues {message}", page.name)];
    }

    let mut failures = Vec::new();
    let mut renewed = String::new();
    let mut copied = 0;
    for block in page.blocks() {
        match folder.run(&block) {
            Ok(text) => {
                if text != block.text {
                    failures.push(format!(
                        "{}:{}: the output differs: run with SELVEDGE_BLESS=1 and read the difference\n{text}",
                        page.name, block.line
                    ));
                }
                renewed.push_str(&page.text[copied..block.start]);
                renewed.push_str(&text);
                copied = block.start + block.text.len();
            }
            Err(message) => return vec![format!("{}:{}: {message}", page.name, block.line)],
        }
    }
    renewed.push_str(&page.text[copied..]);
    failures.extend(folder.compare_whole_file(page).err());
    if selvedge_tests::is_blessing() && renewed != page.text {
        page.write(&renewed);
        return Vec::new();
    }
    failures
}

/// Writes and edits the files of the pages that this one continues, without running their commands again.
fn write_previous_files(page: &Page, folder: &mut Folder) -> Result<(), String> {
    let Some(previous) = page.previous() else { return Ok(()) };
    write_previous_files(&previous, folder)?;
    for block in previous.blocks().iter().filter(|block| block.value("file").is_some()) {
        folder.run(block).map_err(|message| format!("{}:{}: {message}", previous.name, block.line))?;
    }
    Ok(())
}

/// A new user reads these pages whole; details belong to the reference.
#[test]
fn the_start_and_the_guide_are_short() {
    let mut total = 0;
    for page in Page::manual() {
        let words = page.text.split_whitespace().count();
        if page.name.starts_with("docs/guide/") {
            assert!(words <= 1_500, "{} has {words} words", page.name);
            assert!(page.text.contains("\n## Limit\n"), "{} names no limit", page.name);
        }
        if ["README.md", "docs/start/", "docs/guide/"].iter().any(|part| page.name.starts_with(part)) {
            total += words;
        }
    }
    assert!(total <= 17_000, "{total} words");
}

#[test]
fn only_the_changelog_speaks_of_earlier_releases() {
    for page in Page::manual().iter().filter(|page| page.name != "CONTRIBUTING.md") {
        for words in ["earlier release", "previous release", "release of 0.", "version 0.", "CHANGELOG.md#"] {
            assert!(!page.text.contains(words), "{} has {words:?}", page.name);
        }
    }
}
