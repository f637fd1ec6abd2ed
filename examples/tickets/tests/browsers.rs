//! Requests from the pages of other origins.

use crate::program::{Answer, Program, command, one_seat};

const SHOP: &str = "https://shop.example";

fn preflight(program: &Program, origin: &str, path: &str) -> Answer {
    let browser = program.stranger().with("origin", origin).with("access-control-request-method", "POST");
    browser.with("access-control-request-headers", "content-type,idempotency-key").send("OPTIONS", path, &[])
}

#[test]
fn a_listed_origin_may_send_requests_and_read_replies_and_problems() {
    let program = Program::start_for_origins("http://localhost:5173, https://Shop.example");
    program.open_show("a", 1);

    for path in ["/commands/Book", "/views/Shows", "/provider", "/health"] {
        let answer = preflight(&program, SHOP, path);
        assert_eq!(answer.status, 200);
        assert_eq!(answer.headers["access-control-allow-origin"], SHOP);
        assert_eq!(answer.headers["access-control-allow-methods"], "POST");
        assert_eq!(answer.headers["access-control-allow-headers"], "content-type,idempotency-key");
    }

    for (client, status) in [(program.client("a", "ann", "customer"), 200), (program.stranger(), 401)] {
        let answer = client.with("origin", SHOP).post("/commands/Book", &one_seat("b"));
        assert_eq!(answer.status, status);
        assert_eq!(answer.headers["access-control-allow-origin"], SHOP);
        assert_eq!(answer.headers["access-control-allow-credentials"], "true");
        assert_eq!(answer.headers["access-control-expose-headers"], "retry-after, www-authenticate");
        assert_eq!(answer.headers["vary"], "origin");
    }
}

#[test]
fn other_origins_get_no_permission() {
    let others = ["null", "http://shop.example", "https://shop.example.org", "https://shop.example:8443"];
    for (listed, origins) in [("", &[SHOP][..]), (SHOP, &others)] {
        let program = Program::start_for_origins(listed);
        for origin in origins {
            let asked = preflight(&program, origin, "/commands/Book");
            let read = program.client("a", "ann", "customer").with("origin", origin).get("/views/Shows");

            assert_eq!([asked.status, read.status], [405, 200]);
            let mut names = asked.headers.keys().chain(read.headers.keys());
            assert!(!names.any(|name| name.as_str().starts_with("access-control-")), "{asked:?} {read:?}");
        }
    }
}

#[test]
fn an_origin_that_no_browser_sends_is_reported_at_the_start() {
    let folder = tempfile::tempdir().unwrap();
    for wrong in ["*", "null", "a.example", "https://*.example", "https://a.example/", "https://a.example:443"] {
        let output = command(folder.path()).env("SELVEDGE_CORS_ORIGINS", format!("{SHOP},{wrong}")).output().unwrap();

        assert!(!output.status.success());
        assert!(String::from_utf8_lossy(&output.stderr).contains(&format!("the origin `{wrong}`")), "{output:?}");
    }
}
