//! The calls of `connection`.

use super::types::ConnectionResult;
use base::error::Result;
use workspace::calls;
use workspace::local::proxy::ProxySetting;
use workspace::open_ledger::Workspace;

calls!(
    /// Set the proxy for connections to validators.
    fn set_proxy(
        workspace: &Workspace,
        /// `host:port`; empty for the system's settings.
        address: String,
        /// The user name; empty if the proxy needs no login.
        user: String,
        /// The password; null keeps the saved one.
        password: Option<String>,
    ) -> Result<ProxySetting> {
        super::set_proxy(workspace, &ProxySetting { address, user }, password.as_deref())
    }

    /// Try to reach each validator.
    fn test_connection(workspace: &Workspace) -> Result<Vec<ConnectionResult>> {
        super::test_connection(workspace)
    }
);
