//! Runs the operator's page of the manual on an empty cluster, with the built-in controllers of Kubernetes.

use crate::cluster::{Cluster, PROGRAM, await_text, eventually};
use std::process::Command;

const PAGE: &str = include_str!("../../operator.md");

/// Lists the first line and the content of each block of a page.
pub(crate) fn blocks(page: &str) -> impl Iterator<Item = (&str, &str)> {
    page.split("```").skip(1).step_by(2).filter_map(|block| block.split_once('\n'))
}

#[test]
#[ignore = "slow: needs Kubernetes"]
fn the_commands_print_what_the_page_shows() {
    let Some(cluster) = Cluster::start(&["--controllers"]) else { return };
    let mut script = "ln -s \"$PWD/daemons\" ~; cd; trap 'kill $(jobs -p)' EXIT\n".to_owned();
    let mut expected = String::new();
    for (head, content) in blocks(PAGE) {
        if let Some((_, file)) = head.split_once("file=") {
            std::fs::write(cluster.file(file), content).expect("a file");
        }
        for line in content.split_inclusive('\n').filter(|_| head == "console") {
            match line.strip_prefix("$ ") {
                Some(command) => script += command,
                None => expected += line,
            }
        }
    }
    assert!(expected.contains("Failed 3"), "the page has its examples");
    assert_eq!(cluster.run(&script), expected);
    // The operator's own pod meets the restricted Pod Security Standard of its namespace.
    await_text("selvedge-operator", || cluster.run("kubectl get pods --namespace selvedge-system"));
    let may = |role: &str, verb: &str| {
        cluster.attempt(&format!(
            "kubectl create rolebinding {role} --clusterrole {role} --user {role} >&2 || true
             kubectl auth can-i {verb} loomagents --as {role}"
        ))
    };
    for (role, verb) in [("view", "list"), ("edit", "create"), ("admin", "delete")] {
        eventually(|| may(role, verb));
    }
    assert!(may("view", "create").is_err());
}

#[test]
fn the_page_names_every_option() {
    for command in ["run", "manifests"] {
        let help = Command::new(PROGRAM).args([command, "--help"]).output().expect("it runs").stdout;
        let help = String::from_utf8(help).expect("UTF-8");
        let options: Vec<_> =
            help.split_whitespace().filter(|word| word.starts_with("--") && *word != "--help").collect();
        assert!(options.len() > 2 && options.iter().all(|option| PAGE.contains(&format!("`{option} "))), "{options:?}");
    }
}
