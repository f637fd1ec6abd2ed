//! Draws declarations whose rules are often true but not inductive: rows of `E` draw on a row of `F`, which keeps a total
//! and a list of them. Each part has a right form, and now and then gets a slightly wrong one.

struct Parts(fastrand::Rng);

impl Parts {
    fn any<'t>(&mut self, of: &[&'t str]) -> &'t str {
        of[self.0.usize(..of.len())]
    }

    fn mostly<'t>(&mut self, right: &'t str, wrong: &[&'t str]) -> &'t str {
        if self.0.u8(..9) == 0 { self.any(wrong) } else { right }
    }
}

/// Returns the declaration of a seed: without a bound, and with two.
pub(crate) fn declaration(seed: u64) -> (String, String) {
    let mut parts = Parts(fastrand::Rng::with_seed(seed));
    let (asked, taken) = if parts.0.bool() { ("input.w", "self.w") } else { ("1", "1") };
    let total = if asked == "1" { "count(" } else { "sum(x.w for " };
    let (list, edit) = [("", ""), ("", ""), ("List", "append"), ("Set", "insert")][parts.0.usize(..4)];
    let listed = |text: String| if list.is_empty() { String::new() } else { text };
    let field = listed(format!("members: {list}<ref E>;"));
    let empty = listed(", members = []".to_owned());
    let joins = listed(format!(", members = {edit}(F[input.f].members, input.id)"));
    let leaves = listed(parts.mostly(", members = remove(F[self.f].members, input.id)", &[""]).to_owned());
    let text = format!(
        "context accounts {{
        newtype N(Int in 0..=1000);
        entity F {{ key id: Int; most: N; used: N; {field} states initial Open, final Shut; move shut: Open -> Shut; }}
        entity E {{ key id: Int; f: ref F; w: N; states initial Held, Kept, final Ended; move keep: Held -> Kept; move end: {{Held, Kept}} -> Ended; }}
        command Switch(id: Int, w: N) on F[id] {{
            opened when absent => create, set {{ most = input.w, used = {start}{empty} }};
            shut when in Open && {is_idle} => move shut;
            resized when input.w >= {least} => set {{ most = input.w }};
            idle otherwise => keep;
        }}
        command Take(id: Int, f: ref F, w: N) on E[id] {{
            idle when present || F[input.f] is none || {is_refused} || F[input.f].used + {asked} {exceeds} F[input.f].most => keep;
            taken otherwise => create, set {{ f, w }}, also F[input.f] {{ set {{ used = min(F[input.f].used + {asked}, 1000){joins} }} }};
        }}
        command Settle(id: Int, keeps: Bool) on E[id] {{
            unknown when absent => keep;
            kept when in Held && input.keeps => move keep{on_keeping};
            ended when in {{Held, Kept}} && F[self.f] is some => {ending}, also F[self.f] {{ set {{ used = max(F[self.f].used - {taken}{more}, 0){leaves} }} }};
            idle otherwise => keep;
        }}
        always within: all y in F: {total}x in E: x.f == y.id && x in {counted}) <= y.most;
        {second};
        {third}",
        start = parts.mostly("0", &["1"]),
        is_idle = parts.mostly("self.used == 0", &["self.used <= 1", "self.most == 0", "input.w == 2"]),
        least = parts.mostly("self.used", &["self.used - 1", "2", "self.most"]),
        is_refused = parts.mostly("F[input.f] in Shut || input.w == 0", &["F[input.f] in Shut", "input.w == 0"]),
        exceeds = parts.mostly(">", &[">=", "- 1 >", "- 2 >"]),
        on_keeping = parts.mostly("", &[", set { w = 2 }", ", set { w = 0 }"]),
        ending = parts.any(&["move end", "move end", "move end, set { w = 0 }"]),
        more = parts.mostly("", &[" - 1", " * 2", " * 0"]),
        counted = parts.mostly("{Held, Kept}", &["Kept", "Held", "{Kept, Ended}"]),
        second = parts.any(&[
            "never second: some x in E: x in Kept && F[x.f] in Shut",
            "always second: all y in F: y in Shut implies y.used == 0",
            "always second: step of F: after.used <= after.most",
            "always second: all x in E: x in Kept implies x.w > 0",
        ]),
        third = listed(
            parts
                .any(&[
                    "always third: all y in F: all m in y.members: E[m] in {Held, Kept};",
                    "always third: all x in E: x in Kept implies F[x.f] is some && x.id in F[x.f].members;",
                    "never third: some y in F: some x in E: x in Ended && x.id in y.members;",
                    "always third: all y in F: len(y.members) <= 2;",
                ])
                .to_owned()
        ),
    );
    let bounds = "bound many_rows { F: 1; E: 3; N: {1, 3}; }\nbound many_values { F: 2; E: 1; N: 0..=3; }";
    (format!("{text}\n}}"), format!("{text}\n{bounds}\n}}"))
}
