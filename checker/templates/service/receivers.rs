//! Sends each event to the payment provider or the mail service. Adapt the request to what they expect.

use super::credentials::{Trust, optional};
use super::endpoint::Endpoint;
use selvedge_example_tickets::Event;
use selvedge_http::{Message, StartError};
use std::io::{self, Write};

type Failure = Box<dyn std::error::Error + Send + Sync>;

pub(crate) struct Receivers {
    provider: Receiver,
    mail: Receiver,
}

enum Receiver {
    Http {
        endpoint: Endpoint,
        token: Option<String>,
    },
    /// A printed event counts as delivered, so this is only for development.
    Stdout,
}

impl Receivers {
    pub(crate) fn from_env(trust: &Trust) -> Result<Self, StartError> {
        Ok(Self { provider: Receiver::from_env("PROVIDER", trust)?, mail: Receiver::from_env("MAIL", trust)? })
    }

    /// Blocks until the receiver has accepted the event. After an error it comes again.
    pub(crate) fn send(&self, message: &Message, event: &Event) -> Result<(), Failure> {
        let receiver = match event {
            Event::ChargeRequested(_) | Event::ChargeToVoid(_) | Event::RefundRequested(_) => &self.provider,
            Event::SeatsHeld(_) | Event::BookingPaid(_) | Event::BookingExpired(_) => &self.mail,
        };
        receiver.send(message)
    }
}

impl Receiver {
    fn from_env(prefix: &str, trust: &Trust) -> Result<Self, StartError> {
        let unusable = |remedy| StartError::new(format!("use `{prefix}_URL`"), remedy);
        match (trust, optional(&format!("{prefix}_URL"))) {
            (Trust::Nobody, _) | (Trust::Headers, None) => Ok(Self::Stdout),
            (Trust::Signatures { .. }, None) => {
                Err(unusable("production needs it: set it to the URL that gets the events"))
            }
            (_, Some(url)) => {
                let endpoint = Endpoint::new(&url).map_err(unusable)?;
                Ok(Self::Http { endpoint, token: optional(&format!("{prefix}_TOKEN")) })
            }
        }
    }

    fn send(&self, message: &Message) -> Result<(), Failure> {
        let Self::Http { endpoint, token } = self else { return Ok(writeln!(io::stdout(), "{}", message.event)?) };

        // An event can come twice, and the key lets the receiver notice that.
        let mut request = endpoint.agent.post(&endpoint.url).header("idempotency-key", message.id());
        if let Some(token) = token {
            request = request.header("authorization", format!("Bearer {token}"));
        }
        // A client follows a redirect without the body.
        let request = request.content_type("application/json").config().max_redirects(0).build();
        let host = endpoint.url.host().unwrap_or_default();
        match request.send(message.event.to_string()) {
            Ok(response) if response.status().is_success() => Ok(()),
            Ok(response) => Err(format!("{host}: http status: {}", response.status().as_u16()).into()),
            Err(error) => Err(format!("{host}: {error}").into()),
        }
    }
}
