//! A row whose key or field has the name of a supplied value is shown only to the caller with that value.

use notes::{Caller, NotesStore};
use selvedge::serve;
use serde_json::json;

mod notes {
    selvedge::lifecycle! {
        context notes {
            #[allow(no_isolation, reason = "there is one tenant")]
            supplied user: String;
            record DraftId { user: String, number: Int }

            entity Note { key id: Int; user: String; states initial final Kept; }
            entity Draft { key id: DraftId; states initial final Begun; }

            command Keep(id: Int, user: String) on Note[id] { kept when absent => create, set { user }; again otherwise => keep; }
            command Begin(id: DraftId) on Draft[id] { begun when absent => create; again otherwise => keep; }
        }
    }
}

#[test]
fn a_row_is_shown_only_to_its_owner() {
    let draft = json!({"user": "ann", "number": 1});
    for (entity, row) in [("Note", json!({"id": 1, "user": "ann"})), ("Draft", json!({"id": draft}))] {
        let is_shown_to = |user: &str| {
            let request = serve::row::<NotesStore>(&Caller { user: user.to_owned() }, entity, row["id"].clone());
            request.is_ok_and(|request| request.admits(&row))
        };
        assert!(is_shown_to("ann"), "{entity}");
        assert!(!is_shown_to("bob"), "{entity}");
    }
}
