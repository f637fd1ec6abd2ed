//! Dumps of the databases of services. There is one module for each release that has written some.

mod client;
mod release_0_2_0;
mod release_30538c1;
mod release_44f54d1f;
mod release_afe964bd;
mod release_e0a9e2f9;
mod release_e58821b2;
mod scratch_database;

use scratch_database::{Engine, ScratchDatabase};

/// Makes a test for each engine of an async function that takes an [`Engine`].
macro_rules! on_both_engines {
    ($test:ident) => {
        mod $test {
            #[tokio::test]
            async fn sqlite() {
                Box::pin(super::$test(crate::databases::Engine::Sqlite)).await;
            }

            #[tokio::test]
            async fn postgres() {
                let Some(server) = selvedge_sql_testing::Server::start() else { return };
                Box::pin(super::$test(crate::databases::Engine::Postgres(server))).await;
            }
        }
    };
}
use on_both_engines;
