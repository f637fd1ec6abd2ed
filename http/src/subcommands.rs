//! The subcommands with which an operator inspects a service. They print one line of JSON for each item, so a text from
//! a caller cannot forge a line.

use crate::database::with_database;
use crate::{AnyDatabase, StartError};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use selvedge_sql::__private::{self, ErasureMode, Mention, Person, Remedy};
use selvedge_sql::Erasure;
use serde_json::{Map, Value, json};
use std::fmt;
use std::io::{self, Write};

const USAGE: &str = "Without arguments, the program serves. Its subcommands use the same database:
  create-database     creates the file and the tables, unless they exist
  status              counts the messages, shows how late the timers are, and fails unless the database is ready
  messages            lists the messages that have failed, with the cause
  send-again SEQ      makes such a message due, with all its attempts
  send-again --cause TEXT
                      does that for each message whose cause contains the text
  discard SEQ         deletes such a message, so that its row goes on
  history ENTITY KEY  lists the recorded commands of a row; KEY is JSON
  index-history       gives the history an index for that, and adds the commands that are not in it
  erase ENTITY KEY    erases the commands of a row from the history and the idempotency keys
  erase-person FIELD=VALUE... [--confirm]
                      lists what mentions a person, such as `user=ann tenant=acme`; with `--confirm`, it does what
                      `erase` does to the commands that have all these values";

/// The number of messages that one query returns.
const PAGE: u32 = 1000;

type Failure = Box<dyn std::error::Error + Send + Sync>;

/// The request in the program's arguments, as far as that matters before the database is open.
pub(crate) enum Invocation {
    Serve,
    Help,
    CreateDatabase,
    Other,
}

impl Invocation {
    pub(crate) fn from_arguments() -> Self {
        let arguments: Vec<_> = std::env::args_os().skip(1).collect();
        match &arguments[..] {
            [] => Self::Serve,
            [only] if only == "create-database" => Self::CreateDatabase,
            [only] if only == "help" || only == "-h" => Self::Help,
            _ if arguments.iter().any(|it| it == "--help") => Self::Help,
            _ => Self::Other,
        }
    }
}

pub(crate) fn exit_with_help() -> ! {
    std::process::exit(print(&USAGE).is_err().into())
}

/// The failure of a subcommand that has done all that it could, and printed that.
#[derive(Debug)]
struct Unfinished(String);

impl fmt::Display for Unfinished {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Unfinished {}

fn unfinished(rest: impl Into<String>) -> Result<(), Failure> {
    Err(Unfinished(rest.into()).into())
}

/// Executes the subcommand that the arguments name.
pub(crate) async fn run<S: Persistent<Reply: Decode>>(
    database: &AnyDatabase<S>,
    arguments: &[String],
) -> Result<(), StartError> {
    let arguments: Vec<_> = arguments.iter().map(String::as_str).collect();
    let result = match arguments[..] {
        ["help" | "--help" | "-h"] => print(&USAGE),
        // Opening the database has done that.
        ["create-database"] => database.check_ready().await.map_err(Into::into),
        ["status"] => status(database).await,
        ["messages"] => messages(database).await,
        ["send-again", seq] => resume(database, seq, Remedy::SendAgain).await,
        ["send-again", "--cause", text] => send_all_again(database, text).await,
        ["discard", seq] => resume(database, seq, Remedy::Discard).await,
        ["history", entity, key] => history(database, entity, key).await,
        ["index-history"] => index_history(database).await,
        ["erase", entity, key] => erase(database, entity, key).await,
        ["erase-person", ref words @ ..] => erase_person(database, words).await,
        _ => Err(format!("no subcommand has this form\n\n{USAGE}").into()),
    };
    let Err(failure) = result else { return Ok(()) };

    let verb = if failure.is::<Unfinished>() { "finish" } else { "run" };
    Err(StartError::new(format!("{verb} {:?}", arguments.join(" ")), failure))
}

fn print(line: &dyn fmt::Display) -> Result<(), Failure> {
    match writeln!(io::stdout(), "{line}") {
        // A reader such as `head` has seen enough.
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(()),
        result => Ok(result?),
    }
}

async fn status<S: Persistent<Reply: Decode>>(database: &AnyDatabase<S>) -> Result<(), Failure> {
    // This error explains a schema of another version better than that of a query.
    let readiness = database.check_ready().await;
    let status = match database.status().await {
        Ok(status) => status,
        Err(error) => return Err(readiness.err().unwrap_or(error).into()),
    };

    let overdue: Map<_, _> =
        status.overdue.iter().map(|(command, time)| ((*command).to_owned(), time.as_secs_f64().into())).collect();
    print(&json!({
        "messages": status.messages,
        "failing": status.failing,
        "set_aside": status.set_aside,
        "overdue_seconds": overdue,
    }))?;
    Ok(readiness?)
}

async fn messages<S: Persistent<Reply: Decode>>(database: &AnyDatabase<S>) -> Result<(), Failure> {
    // A message can be set aside because it is no JSON.
    let as_json = |text: String| text.parse().unwrap_or(Value::String(text));
    let mut after = 0;
    loop {
        let page = with_database!(database, database => __private::list_failed(database, after, PAGE).await)?;
        if page.is_empty() {
            return Ok(());
        }

        for (message, is_set_aside) in page {
            after = message.seq;
            print(&json!({
                "seq": message.seq,
                "entity": message.entity,
                "key": as_json(message.key),
                "event": as_json(message.event),
                "attempts": message.attempts,
                "set_aside": is_set_aside,
                "cause": message.cause,
            }))?;
        }
    }
}

async fn resume<S: Persistent<Reply: Decode>>(
    database: &AnyDatabase<S>,
    seq: &str,
    remedy: Remedy,
) -> Result<(), Failure> {
    let seq = seq.parse().map_err(|_| "SEQ is a number: `messages` lists them")?;
    if with_database!(database, database => __private::resume_failed(database, seq, remedy).await)? {
        Ok(())
    } else {
        Err("no message with this number has failed, or a worker is sending it just now: `messages` lists them".into())
    }
}

async fn send_all_again<S: Persistent<Reply: Decode>>(database: &AnyDatabase<S>, cause: &str) -> Result<(), Failure> {
    let mut result =
        Err("no message with this cause has failed, or workers are sending them: `messages` lists them".into());
    let mut after = 0;
    loop {
        let page = with_database!(database, database => __private::list_failed(database, after, PAGE).await)?;
        let Some((last, _)) = page.last() else { return result };
        after = last.seq;

        for (message, _) in page {
            if message.cause.contains(cause)
                && with_database!(database, it => __private::resume_failed(it, message.seq, Remedy::SendAgain).await)?
            {
                print(&json!({ "seq": message.seq }))?;
                result = Ok(());
            }
        }
    }
}

async fn history<S: Persistent<Reply: Decode>>(
    database: &AnyDatabase<S>,
    entity: &str,
    key: &str,
) -> Result<(), Failure> {
    let key = parse_key(key)?;
    let mut printed = Ok(());
    let mut is_found = false;
    let mut found = |entry: Value| {
        is_found = true;
        if printed.is_ok() {
            printed = print(&entry);
        }
    };
    let search = with_database!(database, database => database.search_history(entity, &key, &mut found).await)?;
    printed?;

    if search.unlisted > search.undecoded {
        let note = format!("note: {} commands were read one by one: `index-history` lists them", search.unlisted);
        // A closed stderr is no reason to fail.
        let _ = writeln!(io::stderr(), "{note}");
    }
    if search.is_empty {
        return Err("the history is empty: a database records it after `with_history`".into());
    }
    if search.undecoded > 0 {
        return unfinished(format!("the list may be incomplete: {} commands are of another version", search.undecoded));
    }
    if !is_found {
        return Err("no recorded command has this row: KEY is its whole key, as a reply shows it".into());
    }
    Ok(())
}

async fn index_history<S: Persistent<Reply: Decode>>(database: &AnyDatabase<S>) -> Result<(), Failure> {
    let added = with_database!(database, database => database.index_history().await)?;
    print(&json!({ "added": added }))
}

fn parse_key(key: &str) -> Result<Value, String> {
    key.parse().map_err(|error| format!("KEY is JSON, so a text needs its quotes: {error}"))
}

async fn erase<S: Persistent<Reply: Decode>>(
    database: &AnyDatabase<S>,
    entity: &str,
    key: &str,
) -> Result<(), Failure> {
    let Erasure { history, requests, waiting, undecoded, .. } = database.erase(entity, &parse_key(key)?).await?;
    print(&json!({ "history": history, "requests": requests, "waiting": waiting }))?;

    if !waiting.is_empty() {
        return unfinished("waiting messages keep their data until they are sent, or you `discard` them");
    }
    if undecoded > 0 {
        return unfinished(format!(
            "{undecoded} commands of another version may be of this row, and stay until they expire"
        ));
    }
    if history + requests == 0 {
        return Err("no stored command has this row: KEY is its whole key, as a reply shows it".into());
    }
    Ok(())
}

async fn erase_person<S: Persistent<Reply: Decode>>(database: &AnyDatabase<S>, words: &[&str]) -> Result<(), Failure> {
    let mode = if words.contains(&"--confirm") { ErasureMode::Confirmed } else { ErasureMode::Preview };
    let pairs: Option<Vec<_>> = words.iter().copied().filter(|word| *word != "--confirm").map(parse_field).collect();
    let Some([(field, value), scope @ ..]) = pairs.as_deref() else {
        return Err(
            "name the person by FIELD=VALUE, and then the tenant if there is one: `user=ann tenant=acme`".into()
        );
    };

    let person = Person { field, value, scope };
    let mentions = with_database!(database, database => __private::erase_person(database, &person, mode).await)?;
    report_erasure(&mentions, mode)
}

fn parse_field(word: &str) -> Option<(&str, &str)> {
    word.split_once('=').filter(|(field, value)| !field.is_empty() && !field.starts_with('-') && !value.is_empty())
}

fn report_erasure(mentions: &[Mention], mode: ErasureMode) -> Result<(), Failure> {
    if mentions.is_empty() {
        return Err(
            "nothing mentions this person: if that is unexpected, write each VALUE as a reply shows it, without quotes"
                .into(),
        );
    }

    let action = if mode == ErasureMode::Preview { "would_erase" } else { "erased" };
    for Mention { table, key, fields, erased } in mentions {
        let mut line = json!({ "action": "remains", "table": table, "key": key, "fields": fields });
        if let Some(command) = erased {
            line["action"] = action.into();
            line["command"] = command.clone();
        }
        print(&line)?;
    }

    let remaining = mentions.iter().filter(|mention| mention.erased.is_none()).count();
    print(&json!({ action: mentions.len() - remaining, "remains": remaining }))?;
    if mode == ErasureMode::Preview {
        // A closed stderr is no reason to fail.
        let _ = writeln!(io::stderr(), "note: nothing has changed: add `--confirm` to erase");
    } else if remaining > 0 {
        return unfinished(
            "mentions remain: clear rows with your own commands, let messages go out or `discard` them, \
             and erase other commands by the listed fields",
        );
    }
    Ok(())
}
