//! A connection between an operator and the API server that a test can cut.

use crate::cluster::RUNTIME;
use serde_json::Value;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

pub(crate) struct Relay {
    /// A kubeconfig that leads through the relay.
    pub(crate) config: Value,
    is_cut: watch::Sender<bool>,
}

impl Relay {
    pub(crate) fn new(mut config: Value) -> Self {
        let listener = RUNTIME.block_on(TcpListener::bind("127.0.0.1:0")).expect("a port");
        let url = &mut config["clusters"][0]["cluster"]["server"];
        let server = url.as_str().expect("a URL").replace("https://", "");
        *url = format!("https://{}", listener.local_addr().expect("an address")).into();
        let (is_cut, changes) = watch::channel(false);
        RUNTIME.spawn(async move {
            while let Ok((mut client, _)) = listener.accept().await {
                let (server, mut changes) = (server.clone(), changes.clone());
                let copy = async move {
                    let mut server = TcpStream::connect(server).await?;
                    client.set_nodelay(true).and(server.set_nodelay(true))?;
                    tokio::io::copy_bidirectional(&mut client, &mut server).await
                };
                tokio::spawn(async move {
                    tokio::select! { biased; _ = changes.wait_for(|is_cut| *is_cut) => {}, _ = copy => {} }
                });
            }
        });
        Self { config, is_cut }
    }

    pub(crate) fn set_cut(&self, is_cut: bool) {
        self.is_cut.send_replace(is_cut);
    }
}
