//! The service of e58821b2 or, with arguments, its example `stored`. As one program, they compile the store only once.

#[path = "../../e58821b2/tickets/src/main.rs"]
mod service;
#[path = "../../e58821b2/tickets/examples/stored.rs"]
mod stored;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    if std::env::args().len() > 1 { stored::main() } else { Ok(service::main()?) }
}
