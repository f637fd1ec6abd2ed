//! Runs one block: transcripts in the page's folder, declarations with the language's parser, and quotations against
//! their file.

use crate::commands::support::SELVEDGE;
use crate::manual::block::Block;
use crate::manual::page::Page;
use crate::manual::{commands, page};
use selvedge_spec::{examine, source};
use selvedge_tests::Scratch;
use std::fs;
use std::path::{Path, PathBuf};

/// Marks omitted lines of an output or of a quoted file.
const LEFT_OUT: &str = "...";

/// The folder in which the commands of one page run. It is removed with this value.
pub(crate) struct Folder {
    root: Scratch,
    /// The current directory after the last command.
    current: PathBuf,
}

impl Folder {
    pub(crate) fn new(page: &str) -> Self {
        let root = Scratch::new(&page.replace(['/', '.'], "-"));
        Self { current: root.directory().to_owned(), root }
    }

    /// Runs a block and returns its text with current outputs.
    pub(crate) fn run(&mut self, block: &Block<'_>) -> Result<String, String> {
        match block.language {
            "console" => return self.transcript(block),
            "diff" => return self.edit(block).map(|()| block.text.to_owned()),
            "selvedge" => declaration(block)?,
            "sh" if block.words() == ["usage"] => {} // generated from the command line itself
            "sh" | "yaml" => commands::parse(block.text)?,
            "json" => json(block.text)?,
            "toml" => dependencies(block.text)?,
            "ebnf" | "lua" | "markdown" => {}
            "rust" | "text" if block.value("from").is_some() => {}
            // The commands of the page read it.
            "text" if block.value("file").is_some() => {}
            "rust" | "text" => return Err("quote a file that a test compiles or compares, with `from=PATH`".to_owned()),
            "" => return Err("the block names no language".to_owned()),
            other => return Err(format!("nothing tests a block in `{other}`")),
        }
        if let Some(path) = block.value("from") {
            quoted(block.text, path)?;
        }
        if let Some(path) = block.value("file") {
            let path = self.root.directory().join(path);
            let written = fs::create_dir_all(path.parent().unwrap_or(self.root.directory()))
                .and_then(|()| fs::write(&path, block.text));
            written.map_err(|error| format!("{}: {error}", path.display()))?;
        }
        Ok(block.text.to_owned())
    }

    /// Compares the `.life` file of a page's own name, if the page links to one, with the file that its last diff edits.
    pub(crate) fn compare_whole_file(&self, page: &Page) -> Result<(), String> {
        let whole = page::root().join(&page.name).with_extension("life");
        let link = format!("]({})", whole.file_name().unwrap_or_default().display());
        if !page.text.contains(&link) {
            return Ok(());
        }

        let blocks = page.blocks();
        let last_diff = blocks.iter().rfind(|block| block.language == "diff");
        let file = last_diff.and_then(|block| block.value("file")).ok_or(format!("{} has no diff", page.name))?;
        let edited = self.root.read(file);
        if selvedge_tests::is_blessing() {
            return fs::write(whole, edited).map_err(|error| error.to_string());
        }
        if fs::read_to_string(&whole).is_ok_and(|text| text == edited) {
            Ok(())
        } else {
            Err(format!("{} differs from the result of its page: run with SELVEDGE_BLESS=1", whole.display()))
        }
    }

    /// Runs each line that starts with `$ ` and inserts its output after it. `exit=N` allows commands to exit with N.
    fn transcript(&mut self, block: &Block<'_>) -> Result<String, String> {
        let failure: i32 = block.value("exit").map_or(Ok(0), str::parse).map_err(|_| "`exit` takes a number")?;
        let mut text = String::new();
        let mut has_failed = false;
        let mut lines = block.text.lines().peekable();
        while let Some(line) = lines.next() {
            let mut command =
                line.strip_prefix("$ ").ok_or("a transcript begins with a command: `$ COMMAND`")?.to_owned();
            text.push_str(line);
            text.push('\n');
            while command.ends_with('\\') {
                let more = lines.next().ok_or("the command ends in a backslash")?;
                command = format!("{command}\n{more}");
                text.push_str(more);
                text.push('\n');
            }
            let mut shown = Vec::new();
            while let Some(line) = lines.next_if(|line| !line.starts_with("$ ")) {
                shown.push(line);
            }
            let (exit, output) = self.shell(&command);
            if exit != 0 && exit != failure {
                return Err(format!("`{command}` exits with {exit}\n{output}"));
            }
            has_failed |= exit != 0;
            text.push_str(&abridged(&shown, &output));
        }
        if failure != 0 && !has_failed {
            return Err(format!("no command exits with {failure}"));
        }
        Ok(text)
    }

    /// Runs a command with the built `selvedge`. Returns its exit code and everything that a terminal would show.
    fn shell(&mut self, command: &str) -> (i32, String) {
        // Lines of progress would depend on the load of the machine.
        const SCRIPT: &str = r#"exec 2>&1
            trap 'pwd >"$PLACE"' EXIT
            selvedge() { case ${1:-} in diff | migrate) set -- "$@" --quiet ;; esac; command selvedge "$@"; }
            eval "$COMMAND""#;

        let place = self.root.directory().with_extension("place");
        let program = Path::new(SELVEDGE).parent().expect("a folder");
        let others = std::env::var("PATH").unwrap_or_default();
        let output = selvedge_tests::command("bash")
            .args(["-c", SCRIPT])
            .env("COMMAND", command)
            .env("PLACE", &place)
            .env("PATH", format!("{}:{others}", program.display()))
            .env("COLUMNS", "100")
            .current_dir(&self.current)
            .output()
            .expect("bash runs");
        if let Ok(current) = fs::read_to_string(&place) {
            self.current = PathBuf::from(current.trim_end());
            fs::remove_file(&place).expect("the file is ours");
        }
        (output.status.code().unwrap_or(-1), String::from_utf8_lossy(&output.stdout).into_owned())
    }

    /// Applies a diff to the only matching place of its `file`. With `to=PATH`, the result is another file.
    fn edit(&self, block: &Block<'_>) -> Result<(), String> {
        let file = block.value("file").ok_or("a diff names its `file`")?;
        let path = self.root.directory().join(file);
        let text = fs::read_to_string(&path).map_err(|error| format!("{}: {error}", path.display()))?;
        let target = self.root.directory().join(block.value("to").unwrap_or(file));

        let side = |sign: char| -> String {
            let lines = block.text.lines().filter(|line| line.starts_with([' ', sign]));
            lines.map(|line| format!("{}\n", &line[1..])).collect()
        };
        let (old, new) = (side('-'), side('+'));
        match text.matches(&old).count() {
            1 => fs::write(target, text.replacen(&old, &new, 1)).map_err(|error| error.to_string()),
            count => Err(format!("the old lines occur {count} times in the file:\n{text}")),
        }
    }
}

/// Shortens an output by the same lines as the page.
fn abridged(shown: &[&str], output: &str) -> String {
    let found: Vec<&str> = output.trim_end().lines().collect();
    let blank = shown.iter().rev().take_while(|line| line.is_empty()).count();
    let shown = &shown[..shown.len() - blank];
    let cut = shown.iter().position(|line| line.trim() == LEFT_OUT);
    let lines = match cut {
        Some(head) if found.len() >= shown.len() - 1 => {
            let tail = shown.len() - head - 1;
            [&found[..head], &shown[head..=head], &found[found.len() - tail..]].concat()
        }
        _ => found,
    };
    lines.into_iter().chain(std::iter::repeat_n("", blank)).map(|line| format!("{line}\n")).collect()
}

/// Checks a declaration: accepted, `refused CODE`, or a `fragment` of an accepted one.
fn declaration(block: &Block<'_>) -> Result<(), String> {
    let tokens = source::tokens(block.text).map_err(|error| error.to_string())?;
    let words = block.words();
    if words == ["fragment"] {
        return Ok(());
    }
    let found: Vec<_> =
        examine(tokens, true).diagnostics.into_iter().map(|found| (found.code.name(), found.message)).collect();
    match (words.as_slice(), found.as_slice()) {
        ([], []) => Ok(()),
        (["refused", code], [(found, _)]) if code == found => Ok(()),
        _ => Err(format!("marked {words:?}, found {found:?}")),
    }
}

/// Compares a block with the file that it quotes. The file's indentation may be deeper.
fn quoted(text: &str, path: &str) -> Result<(), String> {
    let file = fs::read_to_string(page::root().join(path)).map_err(|error| format!("{path}: {error}"))?;
    let lines: Vec<&str> = file.lines().collect();
    let mut rest = lines.as_slice();
    for part in text.lines().collect::<Vec<_>>().split(|line| line.trim() == LEFT_OUT) {
        let is_here = |window: &[&str]| {
            let deeper = window[0].len().saturating_sub(part[0].len());
            window.iter().zip(part).all(|(line, part)| line.get(deeper..).unwrap_or_default() == *part)
        };
        if part.is_empty() {
            continue;
        }
        let at = rest.windows(part.len()).position(is_here).ok_or_else(|| {
            format!("{path} does not have these lines, in this order:\n{}\n\nThe file:\n{file}", part.join("\n"))
        })?;
        rest = &rest[at + part.len()..];
    }
    Ok(())
}

/// Checks that dependencies on a clone of this repository name existing directories.
fn dependencies(text: &str) -> Result<(), String> {
    let mut paths = text.split("\"../selvedge/").skip(1).filter_map(|rest| rest.split('"').next());
    let missing = paths.find(|path| !page::root().join(path).join("Cargo.toml").exists());
    missing.map_or(Ok(()), |path| Err(format!("there is no crate in `{path}`")))
}

/// Checks a sequence of JSON values.
fn json(text: &str) -> Result<(), String> {
    let mut values = serde_json::Deserializer::from_str(text).into_iter::<serde_json::Value>();
    values.try_for_each(|value| value.map(drop).map_err(|error| error.to_string()))
}

#[test]
fn an_output_is_abridged_as_the_page_has_it() {
    assert_eq!(abridged(&["old", "...", "end", ""], "a\nb\nc\nd\n"), "a\n...\nd\n\n");
    assert_eq!(abridged(&["a", "...", "b"], "a\n"), "a\n");
    assert_eq!(abridged(&["x"], "a\nb\n"), "a\nb\n");
}
