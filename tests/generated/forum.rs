//! The typed API, the decoders and the mistakes of initial states, limited texts and keys that are built after `on`.

use selvedge::{serve, wire};
use selvedge_spec::interpret::wire::decode_value;
use selvedge_tests::systems::forum::{
    Caller, Command, ForumStore, Like, Post, PostId, SOURCE, Tenant, Title, User, VoteId, Write, post,
};
use serde_json::json;

fn ann() -> Caller {
    Caller { tenant: Tenant::new("a").unwrap(), user: User::new("ann").unwrap() }
}

fn first_post() -> PostId {
    PostId { tenant: ann().tenant, number: 1 }
}

fn analysed(text: &str) -> selvedge_spec::Analysis {
    selvedge_spec::declare(selvedge_spec::source::tokens(text).unwrap())
}

#[test]
fn each_outcome_creates_the_type_of_its_state() {
    use post::{Held, Shown, absent};
    let write = |title| absent::write(Write { id: first_post(), user: ann().user, title: Title::new(title).unwrap() });

    let absent::WriteOutcome::Held { post: held } = write("é") else { panic!("one character is too short") };
    let absent::WriteOutcome::Shown { post: shown, .. } = write("ab") else { panic!("two are enough") };
    let posts: (Post<Held>, Post<Shown>) = (held, shown);
    assert_eq!([posts.0.row().state().name(), posts.1.row().state().name()], ["on-hold", "Shown"]);
}

#[test]
fn every_decoder_counts_scalar_values() {
    let system = analysed(SOURCE).system.unwrap();
    let title = &system.entities[0].fields[1].ty;

    for letter in ["a", "é", "\u{301}", "\u{1f600}", "\0", " "] {
        for count in 0..=5 {
            let text = json!(letter.repeat(count));
            let accepted = [
                wire::from_value::<Title>(&text).is_ok(),
                wire::from_str::<Title>(&text.to_string()).is_ok(),
                decode_value(&system, title, &text).is_ok(),
            ];
            assert_eq!(accepted, [(1..=4).contains(&count); 3], "{text}");
        }
    }

    let error = serve::command::<ForumStore>(&ann(), "Write", json!({"id": {"number": 1}, "title": "ééééé"}));
    assert_eq!(error.unwrap_err().to_string(), "at `Write.title`: expected a `Title` of 1 to 4 characters, found 5");
}

#[test]
fn a_request_cannot_choose_the_supplied_part_of_a_built_key() {
    let like = |input| serve::command::<ForumStore>(&ann(), "Like", input);
    let id = VoteId { post: first_post(), voter: ann().user };
    assert_eq!(like(json!({"post": {"number": 1}})), Ok(Command::Like(Like { id })));

    for (input, words) in [
        (json!({"post": {"number": 1}, "user": "bob"}), "the server supplies `user`"),
        (json!({"post": {"number": 1, "tenant": "b"}}), "the server supplies `post.tenant`"),
        (json!({"post": {"number": 1}, "id": {"voter": "bob"}}), "at `Like.id`: the server builds"),
        (json!({"post": {"number": 1}, "voter": "bob"}), "voter"),
        (json!({"post": {"number": "1"}}), "at `Like.post.number`"),
        (json!({}), "at `Like.post`: this input is missing"),
        (json!([]), "at `Like`"),
    ] {
        let error = like(input).unwrap_err().to_string();
        assert!(error.contains(words), "{error}");
    }
}

#[test]
fn a_mistake_gives_one_error() {
    for (right, wrong, words) in [
        ("create in Held", "create", "can start in `Held` or `Shown`"),
        ("initial final Shown", "final Shown", "starts in `Held`, not in `Shown`"),
        ("create in Held", "create in Hold", "no state is called `Hold`"),
        ("create in Held", "create in Held, move show", "a second main effect"),
        ("\"ab\"", "\"abcde\"", "1 to 4 characters, and this text has 5"),
        ("len(input.title) < 2", "input.title == \"\"", "1 to 4 characters, and this text has 0"),
        ("len(input.title)", "len(input.id)", "has no elements"),
        ("voter = input.user", "voter = \"ann\"", "a whole input of its own"),
        ("post, voter = input.user", "post", "lacks its field `voter`"),
        ("Like(user: User", "Like(user: User?", "may be absent"),
        ("Like(user: User", "Like(id: Int, user: User", "the built key is the input `id`"),
        ("state: PostState", "state: VoteState", "is not a state of this row"),
        ("self.state == input.state", "self.state != input.state", "cannot be filtered by"),
    ] {
        let errors = analysed(&SOURCE.replace(right, wrong)).diagnostics;
        assert!(matches!(&errors[..], [error] if error.message.contains(words)), "{wrong}: {errors:?}");
    }
}

#[test]
fn the_types_of_elements_and_texts_limit_what_is_computed_from_them() {
    for (value, fits) in [
        ("min(sum(l.size for l in input.lines), 9)", true),
        ("min(sum(l.change for l in input.lines), 9)", false),
        ("len(input.word)", true),
        ("len(input.word) + 1", false),
    ] {
        let text = format!(
            "context sizes {{
                newtype Digit(Int in 0..=9);
                newtype Word(String in 0..=9);
                record Line {{ change: Int, size: Digit }}
                entity Note {{ key id: Int; size: Digit; states initial final Kept; }}
                command Add(id: Int, word: Word, lines: List<Line>) on Note[id] {{
                    added when absent => create, set {{ size = Digit({value}) }};
                    again otherwise => keep;
                }}
            }}"
        );
        let codes: Vec<_> = analysed(&text).diagnostics.iter().map(|error| error.code).collect();
        assert_eq!(codes, Vec::from_iter((!fits).then_some(selvedge_spec::Code::OutOfRange)), "{value}");
    }
}
