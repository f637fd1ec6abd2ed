//! New crates that declare a lifecycle: what `selvedge init` writes.

mod imports;
mod source;

pub(crate) use source::Source;

use selvedge_spec::spelling::nearest;
use std::path::{Path, PathBuf};

/// A crate to begin with.
#[derive(Clone, Copy, Debug)]
pub struct Template {
    /// Its name on the command line.
    pub name: &'static str,
    /// A short description of the declared system.
    pub about: &'static str,
    declaration: &'static str,
    tests: &'static str,
    kind: CrateKind,
    /// Its files besides the declaration, the tests and the settings.
    sources: &'static [(&'static str, &'static str)],
}

/// The ways in which a new crate uses its declaration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum CrateKind {
    /// A library that calls the macro.
    Library,
    /// The same, with a program that serves it.
    Service,
    /// A library with an exported file, and no dependency.
    Exported,
}

/// Every template; the first is the default.
pub const TEMPLATES: &[Template] = &[
    Template {
        name: "order",
        about: "orders that are placed, paid, and shipped or called off",
        declaration: include_str!("../../templates/order/lifecycle.life"),
        tests: include_str!("../../templates/order/tests.rs"),
        kind: CrateKind::Library,
        sources: &[("src/lib.rs", LIBRARY)],
    },
    Template {
        name: "resource",
        about: "a custom resource with generations, as a controller observes it",
        declaration: include_str!("../../templates/resource/lifecycle.life"),
        tests: include_str!("../../templates/resource/tests.rs"),
        kind: CrateKind::Library,
        sources: &[("src/lib.rs", LIBRARY)],
    },
    Template {
        name: "machine",
        about: "a decoder of frames, exported as Rust that depends on nothing",
        declaration: include_str!("../../templates/machine/lifecycle.life"),
        tests: include_str!("../../templates/machine/tests.rs"),
        kind: CrateKind::Exported,
        sources: &[
            ("src/lib.rs", include_str!("../../templates/machine/lib.rs")),
            ("src/machine.rs", include_str!("../../templates/machine/machine.rs")),
        ],
    },
    // The code is a copy of `examples/tickets`, which the workspace builds and tests.
    Template {
        name: "service",
        about: "an HTTP service that sells tickets for several tenants",
        declaration: include_str!("../../templates/service/lifecycle.life"),
        tests: include_str!("../../templates/service/tests.rs"),
        kind: CrateKind::Service,
        sources: &[
            ("src/lib.rs", LIBRARY),
            ("src/main.rs", include_str!("../../templates/service/main.rs")),
            ("src/credentials.rs", include_str!("../../templates/service/credentials.rs")),
            ("src/endpoint.rs", include_str!("../../templates/service/endpoint.rs")),
            ("src/key_cache.rs", include_str!("../../templates/service/key_cache.rs")),
            ("src/keys.rs", include_str!("../../templates/service/keys.rs")),
            ("src/receivers.rs", include_str!("../../templates/service/receivers.rs")),
            ("src/tokens.rs", include_str!("../../templates/service/tokens.rs")),
            ("src/webhooks.rs", include_str!("../../templates/service/webhooks.rs")),
            ("tests/application.rs", include_str!("../../templates/service/application.rs")),
            ("Dockerfile", include_str!("../../templates/service/Dockerfile")),
            (".github/workflows/check.yml", include_str!("../../templates/service/check.yml")),
            (".dockerignore", "/target\n"),
            ("schema/postgres.sql", include_str!("../../templates/service/postgres.sql")),
            ("schema/sqlite.sql", include_str!("../../templates/service/sqlite.sql")),
        ],
    },
];

/// The name of the library in the files of `examples/tickets`.
const EXAMPLE_LIBRARY: &str = "selvedge_example_tickets";

impl Template {
    /// Returns true if `cargo run` starts a service in the crate.
    #[must_use]
    pub fn is_service(&self) -> bool {
        self.kind == CrateKind::Service
    }

    /// The template of this name.
    ///
    /// # Errors
    /// If there is no such template; the message lists all.
    pub fn named(name: &str) -> Result<&'static Self, String> {
        TEMPLATES.iter().find(|template| template.name == name).ok_or_else(|| {
            let near = nearest(name, TEMPLATES.iter().map(|template| template.name));
            let near = near.map_or(String::new(), |near| format!(", did you mean `{near}`?"));
            let known: Vec<String> =
                TEMPLATES.iter().map(|template| format!("\n  {:<8}  {}", template.name, template.about)).collect();
            format!("no template is called `{name}`{near}{}", known.concat())
        })
    }

    /// The files of a crate of this name, with their paths in its directory; `selvedge` is a clone of the repository.
    #[must_use]
    pub fn files(&self, name: &str, selvedge: &Path) -> Vec<(PathBuf, String)> {
        self.files_from(name, &Source::Clone(selvedge.to_owned()), false)
    }

    /// The files of a crate of this name, with their paths in its directory. `is_nested` says that a directory above it
    /// already has a workspace: then the crate gets a workspace of its own, without which cargo refuses to build it.
    #[must_use]
    pub fn files_from(&self, name: &str, source: &Source, is_nested: bool) -> Vec<(PathBuf, String)> {
        let library = name.replace('-', "_");
        // The files of the service are copies of an example that compiles, so they have the real name of its library.
        let placeholder = if self.is_service() { EXAMPLE_LIBRARY } else { "{crate}" };
        let rename = |text: &str| {
            imports::renamed(text, placeholder, &library).replace(placeholder, &library).replace("{package}", name)
        };
        let files = [
            ("Cargo.toml", manifest(name, source, is_nested, self.kind)),
            (".gitignore", if self.is_service() { "/target\n/*.db*\n" } else { "/target\n" }.to_owned()),
            ("rustfmt.toml", imports::RUSTFMT.to_owned()),
            ("src/lifecycle.life", self.declaration.to_owned()),
            ("tests/lifecycle.rs", rename(self.tests)),
        ];
        let sources = self.sources.iter().map(|(path, text)| (*path, rename(text)));
        files.into_iter().chain(sources).map(|(path, text)| (PathBuf::from(path), text)).collect()
    }
}

const LIBRARY: &str = r#"//! A lifecycle, declared in `lifecycle.life`: typed states, a dispatcher, views and a strict wire format.

selvedge::lifecycle!(file = "src/lifecycle.life");
"#;

const OWN_WORKSPACE: &str = "
# A directory above has a workspace. To join it, add the crate to its `members` and delete this table and the profiles.
[workspace]
";

const SERVICE_DEPENDENCIES: &str = r#"axum = { version = "0.8", default-features = false, features = ["json"] }
base64 = "0.23"
jsonwebtoken = { version = "12", default-features = false }
ring = "0.17"
rustls = { version = "0.23", default-features = false, features = ["ring"] }
serde_json = "1"
tokio = { version = "1", features = ["macros", "rt-multi-thread", "sync", "time"] }
tracing = { version = "0.1", default-features = false }
tracing-subscriber = { version = "0.3", default-features = false, features = ["fmt"] }
ureq = { version = "3", default-features = false, features = ["platform-verifier", "rustls-no-provider"] }
"#;

fn manifest(name: &str, source: &Source, is_nested: bool, kind: CrateKind) -> String {
    let engine = |feature| format!("selvedge-engine = {}\n", source.dependency_with("checker/engine", feature));
    let runtime = format!("selvedge = {}\n", source.dependency("runtime"));
    let [dependencies, for_tests] = match kind {
        CrateKind::Library => [runtime, engine(Some("shared-spec"))],
        CrateKind::Service => [
            format!("{runtime}selvedge-http = {}\n{SERVICE_DEPENDENCIES}", source.dependency_with("http", Some("tls"))),
            format!("{}selvedge-sql-schema = {}\n", engine(None), source.dependency("sql/schema")),
        ],
        CrateKind::Exported => [String::new(), engine(Some("export"))],
    };
    let workspace = if is_nested { OWN_WORKSPACE } else { "" };

    format!(
        r#"[package]
name = "{name}"
version = "0.1.0"
edition = "2024"

[dependencies]
{dependencies}
# The model checker, which explores the generated code in a test. It uses the solver Z3 if that is installed.
[dev-dependencies]
{for_tests}
# Dependencies compile faster without debug information. They do not change, so incremental builds would not pay.
[profile.dev]
debug = "line-tables-only"

[profile.dev.package."*"]
debug = false
incremental = false
{workspace}"#
    )
}

/// Names that cargo refuses or that hide a crate which every program has.
const TAKEN: [&str; 12] = [
    "alloc",
    "build",
    "core",
    "deps",
    "examples",
    "incremental",
    "proc_macro",
    "selvedge",
    "selvedge-engine",
    "selvedge_engine",
    "std",
    "test",
];

/// Rust's keywords in lower case: cargo refuses them as names.
const KEYWORDS: [&str; 51] = [
    "abstract", "as", "async", "await", "become", "box", "break", "const", "continue", "crate", "do", "dyn", "else",
    "enum", "extern", "false", "final", "fn", "for", "gen", "if", "impl", "in", "let", "loop", "macro", "match", "mod",
    "move", "mut", "override", "priv", "pub", "ref", "return", "self", "static", "struct", "super", "trait", "true",
    "try", "type", "typeof", "unsafe", "unsized", "use", "virtual", "where", "while", "yield",
];

/// The name of a crate in this directory.
///
/// # Errors
/// If the directory's name cannot be the name of a crate, with a name that can.
pub(crate) fn crate_name(directory: &Path) -> Result<String, String> {
    let name = directory.file_name().and_then(|name| name.to_str()).unwrap_or_default();
    let is_plain = name.starts_with(|first: char| first.is_ascii_lowercase())
        && name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || matches!(c, '-' | '_'));
    if !is_plain {
        let help = "a crate is called in small letters, digits and dashes, such as `my-orders`";
        return Err(format!("`{name}` is no name for a crate: {help}"));
    }
    if TAKEN.contains(&name) || KEYWORDS.contains(&name) {
        return Err(format!(
            "`{name}` is no name for a crate, because Rust uses it: take another, such as `my-{name}`"
        ));
    }
    Ok(name.to_owned())
}
