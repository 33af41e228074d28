//! Reply types of the proxy setting and the connection test.

use serde::Serialize;
use ts_rs::TS;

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
