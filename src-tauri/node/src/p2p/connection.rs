//! Sets the proxy for outgoing connections, and tests whether a peer can be reached.

use super::Network;
use bytes::Bytes;
use ledger::PublicKey;
use transport::{Path, Proxy, RequestError};

impl Network {
    /// Connects through this proxy from now on; with `None`, through the system's, if it has one.
    pub fn set_proxy(&self, proxy: Option<Proxy>) {
        self.transport.set_proxy(proxy);
        self.poll_signal.notify();
    }

    /// Makes one request to a validator.
    ///
    /// # Errors
    /// If it cannot be reached. A refusal is no error, since the validator sent it.
    pub fn probe(&self, validator: PublicKey) -> Result<(), RequestError> {
        match self.transport.request_blocking(validator, Path::Head, "", Bytes::new()) {
            Ok(_) | Err(RequestError::Refused { status: 1.., .. }) => Ok(()),
            Err(error) => Err(error),
        }
    }
}
