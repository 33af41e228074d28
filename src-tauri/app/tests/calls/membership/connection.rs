//! Tests `membership::connection`.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::proxy;
use serde_json::{Value, json};
use workspace::call::Host as _;

fn outcome(desktop: &Machine) -> Value {
    desktop.call(json!({ "call": "test-connection" }))[0]["outcome"].clone()
}

#[test]
fn desktop_joins_through_a_proxy_with_a_login() {
    let network = TestNetwork::new(1);
    let server = network.invitation.seats[0].addresses[0].to_string().parse().unwrap();
    let address = proxy::start(server).to_string();
    let mut desktop = network.invite("Behind a proxy", "DE", "buyer");
    let set_proxy =
        |password: Value| json!({ "call": "set-proxy", "address": address, "user": proxy::USER, "password": password });
    desktop
        .app()
        .local_store()
        .put("settings", "proxy", &json!("damaged"))
        .unwrap();
    desktop.stop();
    desktop.start();
    assert_eq!(
        desktop.app().call(json!({ "call": "proxy" })).unwrap_err()["code"],
        "proxy-damaged"
    );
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
