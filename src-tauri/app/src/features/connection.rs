//! Changes the proxy of the running network, and tests the connection to each validator.

use crate::api::{ConnectionResult, ProxySetting};
use crate::core::proxy;
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, Result, UserError};
use node::transport::RequestError;
use node::{Invitation, Network, ValidatorDescriptor};

/// The network, or why there is none.
pub(crate) fn running_network(workspace: &Workspace) -> Result<&Network> {
    let reason = match workspace.is_alliance() {
        true => ErrorCode::Locked,
        false => ErrorCode::NotInAnAlliance,
    };
    workspace.network().ok_or_else(|| UserError::new(reason))
}

/// Saves and applies a proxy.
pub(crate) fn set_proxy(workspace: &Workspace, setting: &ProxySetting, password: Option<&str>) -> Result<ProxySetting> {
    let (network, keys) = (running_network(workspace)?, workspace.keys());
    let keys = keys.as_ref().ok_or(ErrorCode::Locked)?;
    proxy::save(&workspace.local_store, keys, setting, password)?;
    network.set_proxy(proxy::load(&workspace.local_store, keys)?);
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
        outcome: network
            .probe(validator.node)
            .err()
            .as_ref()
            .map_or("reached", failure)
            .to_owned(),
    };
    Ok(std::thread::scope(|scope| {
        let running: Vec<_> = others.map(|one| scope.spawn(move || probe(one))).collect();
        running.into_iter().filter_map(|thread| thread.join().ok()).collect()
    }))
}

fn failure(error: &RequestError) -> &'static str {
    match error {
        RequestError::WrongKey => "intercepted",
        // The HTTP library does not export the type of these errors; the test below pins their texts.
        RequestError::Unreachable { what } if what.contains("proxy authorization required") => "proxy-login",
        RequestError::Unreachable { what } if what.contains("tunnel error") => "proxy-refused",
        _ => "unreachable",
    }
}

#[cfg(test)]
mod tests {
    use crate::testing::network::{Machine, TestNetwork};
    use crate::testing::proxy;
    use serde_json::{Value, json};

    fn outcome(desktop: &Machine) -> Value {
        desktop.call(json!({ "call": "test-connection" }))[0]["outcome"].clone()
    }

    #[test]
    fn desktop_joins_through_a_proxy_with_a_login() {
        let network = TestNetwork::new(1);
        let server = network.invitation.seats[0].addresses[0].to_string().parse().unwrap();
        let address = proxy::start(server).to_string();
        let mut desktop = network.invite("Behind a proxy", "DE", "buyer");
        let set_proxy = |password: Value| json!({ "call": "set-proxy", "address": address, "user": proxy::USER, "password": password });
        desktop.call(set_proxy(json!("wrong")));
        // From here on only the proxy can reach the validator.
        let move_validator = |desktop: &mut Machine, to: &str| {
            desktop.stop();
            let mut invitation = network.invitation.clone();
            invitation.seats[0].addresses = vec![to.parse().unwrap()];
            invitation.save(&desktop.folder.0).unwrap();
            desktop.start();
        };
        move_validator(&mut desktop, "validator.invalid:4747");
        assert_eq!(outcome(&desktop), "proxy-login");
        desktop.call(set_proxy(json!(proxy::PASSWORD)));
        assert_eq!(outcome(&desktop), "proxy-refused");
        let setting = desktop.call(set_proxy(Value::Null));
        assert_eq!(setting, json!({ "address": address, "user": proxy::USER }));
        move_validator(&mut desktop, proxy::DESTINATION);
        assert_eq!(outcome(&desktop), "reached");
        network.vote(&desktop.party, "admitted");
        desktop.wait_until_sent();
        desktop.stop();
        let stored = std::fs::read(desktop.folder.0.join("desk.db")).unwrap();
        assert!(!String::from_utf8_lossy(&stored).contains(proxy::PASSWORD));
    }
}
