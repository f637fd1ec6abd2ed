//! A database that lasts for one test.

use crate::sample;
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use selvedge_http::{AnyDatabase, Schemas};
use selvedge_sql_testing::Server;
use selvedge_tests::{OptionalProgram, Ran, Scratch, command};
use sqlx::{AssertSqlSafe, Connection, SqliteConnection, raw_sql};

pub(super) enum Engine {
    Sqlite,
    Postgres(Server),
}

pub(super) struct ScratchDatabase {
    engine: Engine,
    /// The folder of `samples` that has the schemas and the dumps.
    release: &'static str,
    folder: Scratch,
}

impl ScratchDatabase {
    pub(super) fn empty(engine: Engine, release: &'static str) -> Self {
        Self { engine, release, folder: Scratch::new("stored") }
    }

    /// Loads the dump of a release.
    pub(super) async fn restore(engine: Engine, release: &'static str) -> Self {
        let database = Self::empty(engine, release);
        database.run_script(&database.file("dumps", ".sql")).await;
        database
    }

    /// Names the sample for this engine in a folder of the release, as in `RELEASE/dumps/sqlite.sql`.
    pub(super) fn file(&self, folder: &str, ending: &str) -> String {
        let engine = match self.engine {
            Engine::Sqlite => "sqlite",
            Engine::Postgres(_) => "postgres",
        };
        format!("{}/{folder}/{engine}{ending}", self.release)
    }

    pub(super) async fn run_script(&self, file: &str) {
        let script = sample(file);
        match self.engine {
            Engine::Sqlite => {
                let mut connection = SqliteConnection::connect(&format!("{}?mode=rwc", self.url())).await.unwrap();
                raw_sql(AssertSqlSafe(script)).execute(&mut connection).await.unwrap();
                connection.close().await.unwrap();
            }
            // Only `psql` understands the `COPY` of a dump.
            Engine::Postgres(_) => {
                let mut psql = command(OptionalProgram::Postgres.path().with_file_name("psql"));
                psql.args(["--no-psqlrc", "--set=ON_ERROR_STOP=1", "--single-transaction", "--file"]);
                let ran = Ran::of(psql.arg(self.folder.file("script.sql", &script)).arg(self.url()));
                assert_eq!(ran.exit, 0, "{file}: {}", ran.err);
            }
        }
    }

    /// Opens the database as a service does. An empty one gets the schema of the release.
    pub(super) async fn open<S: Persistent<Reply: Decode>>(&self) -> AnyDatabase<S> {
        let schema = sample(&self.file("schema", ".sql"));
        AnyDatabase::connect_or_create(&self.url(), Schemas { postgres: &schema, sqlite: &schema }).await.unwrap()
    }

    fn url(&self) -> String {
        match &self.engine {
            Engine::Sqlite => format!("sqlite:{}", self.folder.path("stored.db")),
            Engine::Postgres(server) => server.url(),
        }
    }
}
