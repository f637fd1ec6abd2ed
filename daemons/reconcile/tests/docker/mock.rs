//! Tests the adapter against a mock engine that records requests. A real engine would need a registry for these cases.

use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE};
use selvedge_reconcile::docker::{DockerEngine, Labels};
use selvedge_reconcile::{Call, ContainerId, Engine, ImageRef};
use serde_json::json;
use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::os::unix::net::{UnixListener, UnixStream};
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};
use tempfile::TempDir;

/// As many containers have to be asked to end before any does.
const TOGETHER: usize = 6;

/// An engine that has no image, gets every one but `slow`, and ends and restarts every container.
struct Mock {
    folder: TempDir,
    /// The first line and the login of each request.
    asked: Arc<Mutex<Vec<String>>>,
}

impl Mock {
    fn start() -> Self {
        Self::with_container(None)
    }

    /// The engine has a running container with this name, which has ten minutes to stop and takes two seconds.
    fn with_container(name: Option<&'static str>) -> Self {
        let folder = tempfile::tempdir().expect("a folder can be made");
        let listener = UnixListener::bind(folder.path().join("engine")).expect("a socket can be made");
        let asked = Arc::new(Mutex::new(Vec::new()));
        let mock = Self { folder, asked: Arc::clone(&asked) };
        thread::spawn(move || {
            for stream in listener.incoming().map_while(Result::ok) {
                let asked = Arc::clone(&asked);
                thread::spawn(move || answer(&stream, &asked, name));
            }
        });
        mock
    }

    fn socket(&self) -> PathBuf {
        self.folder.path().join("engine")
    }

    fn engine(&self) -> DockerEngine {
        DockerEngine::new(&self.socket(), Labels::default()).expect("a runtime can be had")
    }

    fn asked(&self, words: &str) -> Vec<String> {
        self.asked.lock().unwrap().iter().filter(|line| line.contains(words)).cloned().collect()
    }
}

/// Answers one request.
fn answer(stream: &UnixStream, asked: &Mutex<Vec<String>>, name: Option<&str>) -> Option<()> {
    let head: Vec<String> =
        BufReader::new(stream).lines().map_while(Result::ok).take_while(|line| !line.is_empty()).collect();
    let login = head.iter().find(|line| line.to_lowercase().starts_with("x-registry-auth:"));
    let first = head.first()?;
    asked.lock().ok()?.push(format!("{first} {}", login.map_or("", |login| login)));
    let config = json!({ "StopTimeout": 600, "Labels": { "dev.selvedge.name": "db" } });
    let container = json!({ "Id": "1", "Name": name, "State": { "Status": "running" }, "Config": config }).to_string();
    let (status, body) = match first {
        first if name.is_some() && first.contains("/containers/json") => ("200 OK", r#"[{"Id":"1"}]"#),
        first if first.contains("/containers/1/json") => ("200 OK", container.as_str()),
        first if name.is_some() && ["/stop", "/restart", "/wait"].iter().any(|call| first.contains(call)) => {
            thread::sleep(Duration::from_secs(2));
            ("204 No Content", "")
        }
        first if first.contains("/version") => ("200 OK", r#"{"ApiVersion":"1.41"}"#),
        first if first.contains("/containers/json") => ("200 OK", "[]"),
        first if first.contains("/images/create") && first.contains("slow") => {
            thread::sleep(Duration::from_mins(1));
            return None;
        }
        first if first.contains("/images/create") => ("200 OK", r#"{"status":"done"}"#),
        first if first.contains("/stop") => {
            // One after the other they would wait for each other until the test gives up.
            let end = Instant::now() + Duration::from_secs(20);
            while asked.lock().ok()?.iter().filter(|line| line.contains("/stop")).count() < TOGETHER {
                if Instant::now() > end {
                    return None;
                }
                thread::sleep(Duration::from_millis(5));
            }
            ("204 No Content", "")
        }
        first if first.contains("/images/") => ("404 Not Found", r#"{"message":"no such image"}"#),
        _ => ("204 No Content", ""),
    };
    let head = format!("HTTP/1.1 {status}\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: ");
    (&mut &*stream).write_all(format!("{head}{}\r\n\r\n{body}", body.len()).as_bytes()).ok()
}

/// Without a tag the engine would fetch every image of the repository.
#[test]
fn an_image_without_a_tag_is_fetched_alone() {
    let mock = Mock::start();
    mock.engine().ensure_image(&ImageRef::new("registry.example/app")).unwrap();
    let [asked] = &mock.asked("/images/create")[..] else { panic!("{:?}", mock.asked("")) };
    assert!(asked.contains("latest"), "{asked}");
}

#[test]
fn an_image_is_fetched_with_the_login_of_its_registry() {
    let mock = Mock::start();
    let file = mock.folder.path().join("config.json");
    // `user:password`
    fs::write(&file, r#"{"auths":{"registry.example":{"auth":"dXNlcjpwYXNzd29yZA=="}}}"#).unwrap();
    let mut engine = mock.engine().with_logins(Some(file));
    engine.ensure_image(&ImageRef::new("registry.example/app:1")).unwrap();
    engine.ensure_image(&ImageRef::new("other.example/app:1")).unwrap();
    let logins: Vec<usize> =
        mock.asked("/images/create").iter().map(|line| line.split(' ').next_back().unwrap().len()).collect();
    assert!(logins[0] > 60 && logins[1] < 10, "{:?}", mock.asked("/images/create"));
}

/// The engine decodes the header with the alphabet for URLs, and ignores a login that it cannot decode.
#[test]
fn every_form_of_a_login_reaches_the_engine() {
    const HUB: &str = "https://index.docker.io/v1/";
    let places = [
        ("acme/app", HUB),
        ("docker.io/acme/app", HUB),
        ("index.docker.io/acme/app", HUB),
        ("registry.example/app", "https://registry.example"),
        ("registry.example:5000/app", "http://registry.example:5000/v2/"),
    ];
    let mock = Mock::start();
    let file = mock.folder.path().join("config.json");
    let mut engine = mock.engine().with_logins(Some(file.clone()));
    for (image, key) in places {
        for password in ["~~~", "???", ">>>", "plain"] {
            let auth = STANDARD.encode(format!("me:{password}"));
            fs::write(&file, json!({ "auths": { key: { "auth": auth } } }).to_string()).unwrap();
            engine.ensure_image(&ImageRef::new(image)).unwrap();
            let asked = mock.asked("/images/create").pop().unwrap();
            let login = URL_SAFE.decode(asked.rsplit(' ').next().unwrap()).expect(&asked);
            let login: serde_json::Value = serde_json::from_slice(&login).expect(&asked);
            assert_eq!(login["password"], password, "{image}");
        }
    }
}

#[test]
fn a_file_of_logins_may_be_empty_or_edited() {
    let mock = Mock::start();
    let file = mock.folder.path().join("config.json");
    for text in ["", "\r\n", "\u{feff}{}", "// none yet\n{\"auths\": {},}"] {
        fs::write(&file, text).unwrap();
        mock.engine().with_logins(Some(file.clone())).ensure_image(&ImageRef::new("app:1")).expect(text);
    }
}

/// Those that take long take no longer than one of them; and each has the time that it was created with.
#[test]
fn containers_end_side_by_side_in_their_own_time() {
    let mock = Mock::start();
    let ids: Vec<_> = (0..TOGETHER).map(|number| ContainerId::new(number.to_string())).collect();
    let calls: Vec<_> = ids.iter().map(Call::Stop).collect();
    let results = mock.engine().make_all(&calls);
    assert!(results.iter().all(Result::is_ok), "{results:?}");
    assert!(mock.asked("/stop").iter().all(|line| !line.contains("t=")), "{:?}", mock.asked("/stop"));
}

/// A call that is given up is repeated in the next round, and many programs exit at once on a second SIGTERM.
#[test]
fn a_stop_may_take_longer_than_the_time_limit_of_other_calls() {
    let id = ContainerId::new("1");
    for (call, path) in [(Call::Stop(&id), "/stop"), (Call::Restart(&id), "/restart")] {
        let mock = Mock::with_container(Some("db"));
        let mut engine = mock.engine().with_timeout(Duration::from_secs(1));
        // On a busy machine, an earlier call may miss this short limit.
        let mut attempts = (0..100).map(|_| engine.make_all(std::slice::from_ref(&call)).remove(0));
        attempts.find(|_| !mock.asked(path).is_empty()).expect("the engine is asked").expect(path);
        assert!(matches!(&mock.asked(path)[..], [only] if only.contains("t=600")), "{:?}", mock.asked(""));
    }
}

#[test]
fn a_container_is_marked_before_it_stops_and_the_next_agent_waits_for_its_end() {
    let id = ContainerId::new("1");
    for (name, first) in [("db", "/rename?name=db.selvedge-stopping"), ("db.selvedge-stopping", "/wait")] {
        let mock = Mock::with_container(Some(name));
        let mut engine = mock.engine();
        assert_eq!(engine.list().unwrap()[0].serves(), name == "db");
        engine.stop(&id).unwrap();
        assert!(mock.asked("POST")[0].contains(first), "{:?}", mock.asked(""));
    }
}

/// A registry that does not answer holds up no other workload.
#[test]
fn a_slow_image_holds_up_nothing_else() {
    let mock = Mock::start();
    let mut engine = mock.engine().with_patience(Duration::from_secs(1));
    let begun = Instant::now();
    let (old, crashed) = (ContainerId::new("old"), ContainerId::new("crashed"));
    let image = ImageRef::new("slow:1");
    let calls = [Call::Roll { container: &old, image: Some(&image), drains: false }, Call::Restart(&crashed)];
    for round in 1..=2 {
        let results = engine.make_all(&calls);
        let error = results[0].as_ref().unwrap_err();
        assert!(
            error.is_in_progress() && error.to_string().starts_with("image `slow:1` is being fetched, for "),
            "{error}"
        );
        assert!(results[1].is_ok());
        assert_eq!(mock.asked("/containers/crashed/restart").len(), round);
    }
    assert_eq!(mock.asked("/images/create").len(), 1, "the second round waits for the same image");
    assert!(mock.asked("/containers/old").is_empty() && begun.elapsed() < Duration::from_secs(30));
}
