//! The glossary, for `selvedge explain`. A test writes `docs/reference/glossary.md` from it.

/// Each term with its definition. A term can have several names; the first is its title.
pub(super) const TERMS: &[(&[&str], &str)] = &[
    (
        &["world"],
        "A state of the whole system: all rows, and the commands in flight. \"State\" alone means the lifecycle state of one \
         row. `holds ... in 4 worlds` counts the worlds that exercised the rule: for `p implies q`, those in which `p` \
         holds.",
    ),
    (
        &["initial world", "first world"],
        "A world in which paths start, also called a first world. It has no rows, unless the bound has `start`.",
    ),
    (&["first row"], "A row that exists in an initial world, because the `start` of a bound lists it."),
    (&["declaration", "system"], "The text that describes a system: a `context` or a `machine`."),
    (&["context"], "The full form of a declaration. It can have several entities, with commands, events and views."),
    (&["machine"], "The short form of a declaration. It describes one state machine, which has no key."),
    (&["transition"], "A line of a machine, such as `pay: Placed -> Paid`. It becomes a method."),
    (&["entity"], "A declared kind of thing with a key, fields and a lifecycle, like a table in a database."),
    (&["row"], "The stored data of one thing of an entity: its key, its state and its fields."),
    (
        &["key", "identity"],
        "The value that names a row, also called its identity. A bound gives each entity a number of keys.",
    ),
    (&["state"], "The lifecycle state of one row, such as `Paid`."),
    (&["absent"], "There is no row with this key, or an optional field has no value."),
    (&["move"], "A named, declared transition of a row from one state to another."),
    (
        &["command"],
        "A request to the system. Reports count a command once for each input that the bound permits: `Pay 4` means that \
         `Pay` is tried with 4 inputs in every world.",
    ),
    (&["input"], "An argument of a command."),
    (&["event", "emits"], "A record of what has happened, which an outcome emits for other systems."),
    (&["rejection", "error", "reports"], "An outcome that changes nothing, and reports an error to the sender."),
    (&["outcome"], "One declared answer to a command. The first outcome whose guard holds answers."),
    (&["guard"], "The condition under which an outcome answers."),
    (&["effect"], "A change that an outcome makes. With `also`, it changes another row than the addressed one."),
    (&["fact"], "What the static analysis proves for every row in a state, such as \"`payer` is present in `Paid`\"."),
    (&["view", "query"], "The rows and fields of an entity that clients can read. A query is a view with pages."),
    (&["tenant"], "A value in every key, which the server supplies to keep the rows of its customers apart."),
    (&["message", "outbox"], "An emitted event that waits for delivery. The outbox is the table of messages."),
    (
        &["set aside", "dead letter"],
        "A message is set aside after its last failed attempt, until an operator retries or discards it.",
    ),
    (&["cell"], "A possible pair of an outcome and a state (or `absent`)."),
    (
        &["reached", "never reached", "coverage"],
        "The outcomes, moves, states and cells that occurred in the check, out of the declared ones. If some are missing, \
         the bound is too small, or the declaration has a part that nothing can reach.",
    ),
    (&["step"], "One command that is executed or sent in one world, or time that passes. It may change nothing."),
    (&["depth"], "The number of steps that the farthest world needs on its shortest path."),
    (
        &["path", "shortest path", "counterexample"],
        "The steps from an initial world to a world in which a rule is decided.",
    ),
    (
        &["in flight", "late", "issued", "delivered late", "under way"],
        "A command that is sent in one step and executed in a later one.",
    ),
    (&["bound"], "A finite set of keys and input values. A check within a bound tries all of them, and no others."),
    (
        &["derived bound", "derived", "derived entry", "derived value"],
        "A bound that the checker has chosen. It also derives the keys and values that your own bound does not name.",
    ),
    (
        &["until"],
        "`until C` in a bound ends each run as soon as `C` holds. The rule `BOUND.until` requires that some run gets there.",
    ),
    (&["within"], "A rule with `within` claims only the bounds that it names, and needs no proof."),
    (&["without"], "`without` in a bound lists commands that nobody sends there."),
    (
        &["scope"],
        "The rows and values for which the verdict on a rule is shown. It stands at the end of the rule's line.",
    ),
    (
        &["for every value and any number of rows", "proved", "proof"],
        "The rule is proved, so it also holds beyond every bound.",
    ),
    (
        &["by example"],
        "One executed path decides the rule: a counterexample, or the example that a `reach` or a `hazard` asks for.",
    ),
    (&["within the bound"], "The verdict covers the keys and values of that bound, and no others."),
    (&["for the rows and values tried"], "No method has found a violation of a built-in rule, which needs no proof."),
    (
        &["unbounded"],
        "A check for every value and any number of rows. Each rule's line says how far its verdict reaches.",
    ),
    (
        &["arrangement"],
        "In a check without a bound, a class of worlds whose values are in the same order, relative to each other and to \
         the declared constants. Comparisons cannot tell them apart, so one stands for all.",
    ),
    (
        &["symmetry", "symmetry reduction", "class", "classes"],
        "Worlds that differ only by swapped keys or values form a class. Symmetry reduction visits one world of each class.",
    ),
    (&["ground"], "In a check without a bound, the method that gave a verdict, or the reason why none did."),
    (&["induction"], "A proof that a rule holds in the initial world and that no step from any such world breaks it."),
    (
        &["invariant", "inferred invariant"],
        "A condition that holds in every world. The checker infers some if a proof needs them.",
    ),
    (&["zone"], "In a check with time, the rows together with limits on the distances between their instants and now."),
    (
        &["complete", "complete within the bound"],
        "The search has visited every world within the bound. Otherwise the report names the limit that ended it.",
    ),
    (&["verdict"], "The result for a rule or a whole check: holds, violated, incomplete or vacuous."),
    (
        &["headline"],
        "The first line of a report. It has the verdict, and counts the claims that are incomplete or left out.",
    ),
    (&["next"], "The line `Next:` of an incomplete or vacuous report proposes an option or a change to try."),
    (&["holds", "hold"], "The rule is proved, or is true in the bounds to which you have limited it. Exit code 0."),
    (
        &["violated"],
        "The rule is false. The report has a path that shows it, or says that a `reach` found none. Exit code 1.",
    ),
    (
        &["incomplete"],
        "The rule has neither a proof nor a counterexample, or a limit has ended the search of its bound. Exit code 4.",
    ),
    (
        &["vacuous", "exercised", "never exercised"],
        "Nothing is wrong, but nothing is shown either: the premise of a rule never held, so the rule was never exercised, or \
         an outcome never answered. Exit code 5.",
    ),
    (&["nothing to check"], "The declaration or the bound has nothing of which a built-in rule speaks."),
    (
        &["left out"],
        "A claim that you have excluded, by `#[allow]` or by an option such as `--bound`. It does not change the exit code.",
    ),
    (&["rule", "declared rule"], "A claim about the system: `always`, `never`, `reach` or `eventually`."),
    (
        &["built-in rule", "built-in", "built in"],
        "A rule that every system must satisfy. `selvedge explain` lists them.",
    ),
    (&["always"], "A rule whose condition must hold in every world, or at every step."),
    (&["never"], "A rule whose condition must hold in no world, and at no step."),
    (&["reach"], "A rule whose condition must hold in some world, or at some step."),
    (&["eventually", "liveness"], "A rule that every fair run must satisfy at some point (liveness)."),
    (&["run"], "A sequence of steps from an initial world. It may be endless."),
    (&["fair", "fair run"], "A fair run is endless, and does not forever ignore a command declared `fair`."),
    (&["hang"], "A fair run in which a row waits for ever. It refutes an `eventually` rule."),
    (
        &["rank"],
        "Numbers of a row that fall while it waits, and cannot do so for ever. A rank proves an `eventually` rule.",
    ),
    (&["safety rule", "safety"], "An `always` or `never` rule."),
    (
        &["hazard"],
        "A danger that the declaration knowingly permits. The report shows a path to it; the verdict is not affected.",
    ),
    (
        &["engine", "exact", "stateright", "walk"],
        "The search that finds the worlds. `stateright`, `walk` and the faster `exact` find the same ones.",
    ),
    (
        &["plan"],
        "The order in which a check applies its methods: the first bound, proofs, further searches, and the other bounds.",
    ),
    (&["subject"], "The code whose steps a check executes: the generated code, or the interpreter alone."),
    (
        &["random run"],
        "A run whose commands and values are drawn at random. It can refute a safety rule, but cannot prove one.",
    ),
    (
        &["guided search"],
        "A search that prefers the steps which bring it nearer to a violation or an example. It finds long paths.",
    ),
    (&["swarm"], "Many long runs of one machine, each of which keeps to random priorities among the transitions."),
    (&["solver", "z3"], "The program Z3, which the checker starts for proofs by induction."),
    (&["method"], "The way in which the search covered the worlds, with the assumption that this needs."),
    (&["assumed"], "What the verdict takes for granted, such as delays, derived values and your program's duties."),
    (
        &["interpreter"],
        "The part of the checker that executes a declaration directly. A file is checked with it alone.",
    ),
    (
        &["generated code"],
        "The Rust code that `lifecycle!` writes. It is checked if the system is compiled into the checker.",
    ),
    (
        &["lock-step"],
        "Each step is executed by both the generated code and the interpreter, and their results are compared.",
    ),
    (
        &["outside"],
        "An `outside` block declares the entities and commands of another service. They exist only for the checker.",
    ),
    (&["from"], "A command `from` an event is executed when that event is delivered, and takes its inputs from it."),
    (
        &["reads"],
        "`reads claim` says that the sender of a command copies the input `claim` from the row. A check sends the \
         command only with that value, which may be stale when the command arrives.",
    ),
    (
        &["due", "timer"],
        "`due T when C` makes a command a timer: it is sent for each row that satisfies `C`, from the instant `T` on.",
    ),
    (
        &["controller", "loop"],
        "Code that reads rows and sends commands. The engine `loop` checks it together with its system.",
    ),
    (&["actor"], "The sender of a command, named after `by`."),
    (&["supplied"], "A value that the server fills in, such as the tenant."),
    (&["basis"], "The row as it was when the command was sent."),
    (
        &["delay"],
        "The greatest time by which a timer or a message can be late. Unless a bound limits it, any delay is possible.",
    ),
    (&["skew"], "The greatest error of an actor's clock."),
    (&["capacity", "room", "slot"], "The number of different messages that a bound has room for, one in each slot."),
    (&["premise"], "The `p` of `p implies q`, or of `never p && q`."),
    (&["cutoff"], "A number of rows that suffices to decide a rule for any number."),
    (&["lemma"], "An invariant that you state to help proofs. It is proved before it counts."),
    (
        &["proof file"],
        "The invariants, ranks, paths and lemmas that `--keep-proofs` saves. Later checks verify them again.",
    ),
    (&["mutant"], "A copy of the system with one planted fault."),
    (
        &["cause", "document", "gap", "ours"],
        "The origin of a hazard of an example system: its published document, a gap in that document, or our own model.",
    ),
    (&["defect"], "A mistake in the text of the document from which an example system was declared."),
    (&["policy"], "The variant of the example container agent that `selvedge check reconcile` checks."),
    (&["explained", "unexplained"], "A line of a log is explained if some run of the declaration produces it."),
    (&["passed over"], "Deviations of a log from the wire format that `selvedge trace` has accepted."),
    (&["unreadable"], "A file that cannot be read as one declaration, or a line of a log that cannot be read."),
];

/// The title and the definition of a term, in any letter case and also in the plural.
pub(super) fn define(word: &str) -> Option<(&'static str, &'static str)> {
    let word = word.to_lowercase();
    let singular = word.strip_suffix("ies").map(|stem| format!("{stem}y"));
    let forms = [Some(word.as_str()), word.strip_suffix('s'), singular.as_deref()];
    let found = TERMS.iter().find(|(names, _)| names.iter().any(|name| forms.contains(&Some(name))));
    found.map(|(names, definition)| (names[0], *definition))
}
