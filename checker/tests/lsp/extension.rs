//! The extension for VS Code.

use crate::commands::support::{ROOT, Ran, Scratch};
use selvedge_tests::{OptionalProgram, need};
use std::fs;

#[test]
#[ignore = "slow: installs packages of npm"]
fn the_documented_command_packs_the_grammar_and_the_client() {
    need!(Npm);
    let scratch = Scratch::new("extension");
    for entry in fs::read_dir(format!("{ROOT}/spec/editors")).expect("the folder") {
        let path = entry.expect("an entry").path();
        if let (Some(name), Ok(content)) = (path.file_name().and_then(|name| name.to_str()), fs::read(&path)) {
            scratch.file(name, content);
        }
    }

    let packed = Ran::of(OptionalProgram::Npm.command().args(["run", "package"]).current_dir(scratch.directory()));
    let archive = fs::read(scratch.path("selvedge.vsix")).unwrap_or_else(|_| panic!("{}", packed.text()));

    // A zip file has the names of its files as plain text.
    let archive = String::from_utf8_lossy(&archive);
    for file in ["extension.js", "life.tmLanguage.json", "node_modules/vscode-languageclient/lib/node/main.js"] {
        assert!(archive.contains(&format!("extension/{file}")), "{file}");
    }
}
