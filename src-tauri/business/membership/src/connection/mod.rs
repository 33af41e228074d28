//! Changes the proxy, and tests the connection to each validator.

pub mod calls;
mod types;

use base::error::{ErrorCode, Result, UserError};
use node::transport::RequestError;
use node::{Invitation, Network, ValidatorDescriptor};
use types::ConnectionResult;
use workspace::local::proxy::{self, ProxySetting};
use workspace::open_ledger::Workspace;

/// The network, or why there is none.
pub(crate) fn running_network(workspace: &Workspace) -> Result<&Network> {
    let reason = if workspace.is_alliance() {
        ErrorCode::Locked
    } else {
        ErrorCode::NotInAnAlliance
    };
    workspace.network().ok_or_else(|| UserError::new(reason))
}

/// Saves a proxy and hands it to the running network. Storage clients read the setting on each request.
pub(crate) fn set_proxy(workspace: &Workspace, setting: &ProxySetting, password: Option<&str>) -> Result<ProxySetting> {
    let keys = workspace.keys();
    let keys = keys.as_ref().ok_or(ErrorCode::Locked)?;
    proxy::save(&workspace.local_store, keys, setting, password)?;
    if let Some(network) = workspace.network() {
        network.set_proxy(proxy::load(&workspace.local_store, keys)?);
    }
    proxy::setting(&workspace.local_store)
}

/// Asks all other validators at once.
pub(crate) fn test_connection(workspace: &Workspace) -> Result<Vec<ConnectionResult>> {
    let network = running_network(workspace)?;
    let validators = Invitation::load(&workspace.path)?.map(|invitation| invitation.seats);
    let others = validators.iter().flatten().filter(|one| one.node != *network.key());
    let probe = |validator: &ValidatorDescriptor| ConnectionResult {
        name: validator.name.clone(),
        addresses: validator.addresses.iter().map(ToString::to_string).collect(),
        outcome: match network.probe(validator.node) {
            Ok(_) => "reached".to_owned(),
            Err(error) => failure(&error).to_owned(),
        },
    };
    Ok(std::thread::scope(|scope| {
        let running: Vec<_> = others.map(|one| scope.spawn(move || probe(one))).collect();
        running.into_iter().filter_map(|thread| thread.join().ok()).collect()
    }))
}

/// The outcome to show. An answer under another key means that something on the way has opened the connection.
fn failure(error: &RequestError) -> &'static str {
    match error {
        RequestError::WrongKey => "intercepted",
        // The HTTP library does not export the type of these errors, so their texts are matched.
        RequestError::Unreachable { what } if what.contains("proxy authorization required") => "proxy-login",
        RequestError::Unreachable { what } if what.contains("tunnel error") => "proxy-refused",
        _ => "unreachable",
    }
}
