//! Reply types of the proxy setting and the connection test.

use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The proxy that is set in the application.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
pub struct ProxySetting {
    /// `host:port`; empty if the system's settings apply.
    pub address: String,
    /// The user name; empty if the proxy needs no login.
    pub user: String,
}

/// Whether a validator answered.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ConnectionResult {
    /// The validator's name.
    pub name: String,
    /// Its addresses.
    pub addresses: Vec<String>,
    /// `reached`, `proxy-login`, `proxy-refused`, `intercepted` or `unreachable`.
    pub outcome: String,
}
