//! The modules of the expansion, of the engine and of `trace` import each other in one direction only.

use crate::{files, read};
use std::collections::BTreeSet;

/// The modules of one folder, from the bottom to the top. Each may import only those before it.
struct Layers {
    folder: &'static str,
    /// The path by which the source names a module.
    prefix: &'static str,
    modules: &'static [&'static str],
}

const EXPANSION: Layers = Layers {
    folder: "macros/src/expand/",
    prefix: "crate::expand::",
    modules: &["scope", "expressions", "types", "states", "commands", "store", "exports", "skeleton"],
};

const STANDALONE: Layers = Layers {
    folder: "macros/standalone/src/",
    prefix: "crate::",
    modules: &["ident", "docs", "scope", "expressions", "items", "methods", "module", "probe", "source", "export"],
};

#[rustfmt::skip]
const ENGINE: Layers = Layers {
    folder: "checker/engine/src/",
    prefix: "crate::",
    modules: &[
        // Tools that know no step.
        "support", "memory", "progress", "limits", "options", "random_values", "entity_reads",
        // Steps, and what follows from them.
        "subject", "state_graph", "task", "rules", "step", "liveness", "explored", "ledger", "report",
        // The methods within a bound.
        "search", "zones", "engines", "bounded",
        // The methods without a bound.
        "simulation", "waiting", "evidence", "runs", "cutoff", "induction", "derived_bounds",
        // The plan, and the ways to call it.
        "plan", "check", "comparison", "interactive", "model", "random_testing", "probe", "generated_system",
        "__private",
    ],
};

const TRACE: Layers = Layers {
    folder: "checker/trace/src/",
    prefix: "crate::",
    modules: &["options", "line", "read", "follow", "findings", "advice", "render", "reader", "logs"],
};

impl Layers {
    /// Describes each import from above, and each module without a place.
    fn faults(&self) -> BTreeSet<String> {
        let mut faults = BTreeSet::new();
        for file in files().iter().filter(|file| is_product(file)) {
            let Some(path) = file.strip_prefix(self.folder) else { continue };
            let module = first_name(path);
            if ["lib", "mod"].contains(&module) {
                continue;
            }
            let Some(place) = self.modules.iter().position(|it| *it == module) else {
                faults.insert(format!("`{module}` has no place among the layers of {}", self.folder));
                continue;
            };

            let code = code_of(&read(file));
            for import in imports(&code, self.prefix) {
                if self.modules[place + 1..].contains(&import) {
                    faults.insert(format!("{file} imports `{import}` from above"));
                }
            }
            if leaves_module(path, &code) {
                faults.insert(format!("{file} must name another layer by `{}`", self.prefix));
            }
        }
        faults
    }
}

/// Unit tests may use all layers.
fn is_product(file: &str) -> bool {
    let name = file.rsplit('/').next().unwrap_or_default();
    name.strip_suffix(".rs").is_some_and(|stem| !["tests", "schedules"].contains(&stem))
}

/// A source text without its comments, its unit tests, and the paths that its macros put into other crates.
fn code_of(text: &str) -> String {
    let product = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default().replace("$crate::", "");
    product.split_inclusive('\n').filter(|line| !line.trim_start().starts_with("//")).collect()
}

fn first_name(path: &str) -> &str {
    path.split(|it: char| !it.is_alphanumeric() && it != '_').next().unwrap_or_default()
}

/// The modules that some code names after a prefix, alone or in braces.
fn imports<'c>(code: &'c str, prefix: &str) -> Vec<&'c str> {
    let mut found = Vec::new();
    for path in code.split(prefix).skip(1) {
        match path.strip_prefix('{').and_then(|list| list.split(';').next()) {
            Some(list) => found.extend(list.split(',').map(|item| first_name(item.trim_start()))),
            None => found.push(first_name(path)),
        }
    }
    found
}

/// Returns true if a file imports from beyond its layer with `super`.
fn leaves_module(path: &str, code: &str) -> bool {
    let depth = path.trim_end_matches("/mod.rs").split('/').count();
    let import = format!("use {}", "super::".repeat(depth));
    code.lines().any(|line| line.starts_with(&import))
}

#[test]
fn modules_import_downwards() {
    for layers in [EXPANSION, STANDALONE, ENGINE, TRACE] {
        assert_eq!(layers.faults(), BTreeSet::new());
    }
}

#[test]
fn an_import_from_above_is_found() {
    let upside_down = Layers { modules: &["logs", "reader"], ..TRACE };
    assert!(upside_down.faults().contains("checker/trace/src/logs.rs imports `reader` from above"));

    assert_eq!(imports("use crate::{a, b::C};\nlet x = crate::d::e();", "crate::"), ["a", "b", "d"]);
    assert!(leaves_module("runs/mod.rs", "use super::plan;") && !leaves_module("runs/deep.rs", "use super::Run;"));
}
