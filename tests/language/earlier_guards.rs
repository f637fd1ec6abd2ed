//! Text that the guards before it make valid.

use selvedge_spec::{Analysis, examine, source};

/// Examines a context whose command `Go` has these outcomes first.
fn examined(outcomes: &str) -> Analysis {
    let text = format!(
        "context shop {{
            newtype Cents(Int in 0..=100);
            entity Bill {{ key id: Int; total: Cents; states initial Open, final Paid; move pay: any -> Paid; move undo: {{Open, Paid}} -> Open; }}
            event Charged {{ total: Cents }}
            command Add(id: Int, total: Cents) on Bill[id] {{
                added when absent => create, set {{ total }}, emit Charged;
                undone when in Open && input.total == 0 => move undo;
                paid otherwise => move pay;
            }}
            command Go(id: Int, a: Int, b: Int, starts: Timestamp, ends: Timestamp) on Bill[id] {{
                skipped when absent || input.a == input.id || input.b == input.id || input.ends - input.starts > 100ms => keep;
                {outcomes}
                kept otherwise => keep;
            }}
        }}"
    );
    examine(source::tokens(&text).unwrap(), true)
}

#[test]
fn the_analysis_uses_just_the_guards_that_suffice() {
    for (outcomes, enough, too_little) in [
        // Two instants within one millisecond differ, but not by a whole one.
        (
            "timed when input.starts < input.ends => set { total = Cents(Int(input.ends - input.starts) - #) };",
            "0",
            "1",
        ),
        (
            "let other = Bill[input.a]; full when other is some && other.total > # => keep;
            more when in Open => keep, also other when other is some { set { total = other.total + 1 } };",
            "99",
            "99 && input.b == 0",
        ),
        (
            "both when Bill[input.a] is some && Bill[input.b] is some
                => keep, also Bill[input.a] when input.a != # { delete }, also Bill[input.b] { delete };",
            "input.b",
            "0",
        ),
    ] {
        assert_eq!(examined(&outcomes.replace('#', enough)).diagnostics, []);
        assert_eq!(examined(&outcomes.replace('#', too_little)).diagnostics.len(), 1, "{outcomes}");
    }
}
