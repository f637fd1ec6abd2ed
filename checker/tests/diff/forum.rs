//! Changes of initial states, of the limits of texts, of a built key, and of a condition on other rows.

use super::{compare, parse};
use selvedge_report::verdict::Exit;
use selvedge_tests::systems::forum::SOURCE;

#[test]
fn each_change_is_noticed() {
    let old = parse(SOURCE).unwrap();
    let notes = |text: &str| format!("{:?}", compare(&old, &parse(text).unwrap(), false, 100));
    let unchanged = notes(SOURCE);

    for (before, after, words) in [
        ("String in 1..=4", "String in 1..=3", "the input of `Write` has an incompatible `title`"),
        ("String in 1..=4", "String in 0..=4", "as its clients read it, has an incompatible `title`"),
        ("String in 1..=4", "String", "a text of 1 to 4 characters is expected"),
        (
            "Like(user: User, post: ref Post",
            "Like(user: User, post: ref Post as \"of\"",
            "a request for `Like` lacks `of`",
        ),
        ("|| in Own", "|| in Given", "another filter after its index"),
    ] {
        assert!(SOURCE.contains(before) && !unchanged.contains(words), "{before}");
        let notes = notes(&SOURCE.replace(before, after));
        assert!(notes.contains(words), "{after}: {notes}");
    }

    let one_initial = SOURCE.replace("initial final Shown", "final Shown").replace("create in Shown", "create");
    assert!(notes(&one_initial).contains("was `Held` or `Shown` and is now `Held`"));
}

#[test]
fn the_documentation_of_a_variant_is_no_part_of_a_filter() {
    let source = "context small.posts {
    enum Tone { Calm, Loud }
    entity Post { key id: Int; author: Int; tone: Tone; states initial final Shown; }
    command Write(id: Int, author: Int, tone: Tone) on Post[id] { made when absent => create, set { author, tone }; again otherwise => keep; }
    view Feed(author: Int) of Post { rows when self.author == input.author || self.tone == Loud; fresh read_your_writes; show { id }; }
}";
    let old = parse(source).unwrap();
    let exit = |from: &str, to: &str| compare(&old, &parse(&source.replace(from, to)).unwrap(), false, 100).exit();

    assert_eq!(exit("Calm, Loud", "Calm,\n/// Shouts.\nLoud"), Exit::Holds);
    assert_ne!(exit("== Loud", "== Calm"), Exit::Holds);
}
