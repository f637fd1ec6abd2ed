//! Records that contain themselves through a list, in the commands that compare the types of two versions.

use super::support::{Ran, Scratch, run_in};

const TREE: &str = "record Node { weight: Int, children: List<Node> }";

fn run_on(command: &str, old: &str, new: &str) -> Ran {
    let scratch = Scratch::new("nested-records");
    for (name, version, types) in [("old.life", 1, old), ("new.life", 2, new)] {
        let text = format!(
            "context forest @ \"{version}\" {{
                {types}
                entity Tree {{ key id: Int; root: Node; states initial final Grown; }}
                command Plant(id: Int, root: Node) on Tree[id] {{
                    planted when absent => create, set {{ root }};
                    again otherwise => keep;
                }}
            }}"
        );
        scratch.file(name, text);
    }
    run_in(scratch.directory(), &[command, "old.life", "new.life", "--solver", "absent"])
}

#[test]
fn an_unchanged_record_passes() {
    for command in ["diff", "migrate"] {
        let ran = run_on(command, TREE, TREE);
        assert_eq!(ran.exit, 0, "{command}\n{}{}", ran.out, ran.err);
    }
}

#[test]
fn a_change_at_any_depth_fails() {
    let narrowed = "newtype Small(Int in 0..=9); record Node { weight: Small, children: List<Node> }";
    let narrowed_at_depth_three = "newtype Small(Int in 0..=9);
        record Node { weight: Int, children: List<Child> }
        record Child { weight: Int, children: List<Leaf> }
        record Leaf { weight: Small, children: List<Leaf> }";

    for command in ["diff", "migrate"] {
        for new in [narrowed, narrowed_at_depth_three] {
            let ran = run_on(command, TREE, new);
            assert!([1, 2, 4].contains(&ran.exit), "{command} {new}: {}\n{}{}", ran.exit, ran.out, ran.err);
        }
    }
}
