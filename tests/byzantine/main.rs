//! Tests nodes against Byzantine peers over real HTTPS: each forgery is refused with its error code, and the light node
//! converges on the honest validators' state.

mod byzantine_peer;
mod concerns;
mod direct_sync;
mod double_vote;
mod evidence;
mod flood;
mod forged_database;
mod fork;
mod handshake_flood;
mod headers;
mod hints;
mod link_faults;
mod outsiders;
mod pages;
mod processes;
mod proxy;
mod refusals;
mod regressions;
mod set_changes;
mod testnet;
#[path = "../support/unlocked.rs"]
mod unlocked;

use byzantine_peer::{ByzantinePeer, Tamper};
use test_support::TempFolder;
use testnet::Testnet;

/// Asserts that a light node connected only to a Byzantine peer refuses the forgery with this code, accepts nothing
/// false and penalises the peer; restarted with an honest validator added, it converges.
fn assert_refused(name: &str, code: &str, tamper: Tamper) {
    let testnet = Testnet::shared();
    assert_refused_in(&testnet, name, code, ByzantinePeer::start(&testnet, tamper));
}

fn assert_refused_in(testnet: &Testnet, name: &str, code: &str, byzantine: ByzantinePeer) {
    let folder = TempFolder::new(name);
    let light = testnet.start_light(&folder, vec![byzantine.descriptor.clone()]);
    light
        .node
        .follow(vec![testnet.lot.clone(), testnet.shipment.clone()])
        .unwrap();
    let stats = light.wait_for_code(&byzantine.descriptor, code);
    assert!(byzantine.tamper_count() > 0, "the peer never tampered");
    assert!(
        stats.points > 0 || stats.status != node::transport::BanStatus::Allowed,
        "{name}: the peer is not penalised: {stats:?}"
    );
    assert_eq!(light.node.halt_reason(), None, "{name}");
    testnet.assert_consistent(&light);
    light.stop();
    let light = testnet.start_light(
        &folder,
        vec![byzantine.descriptor.clone(), testnet.descriptors[1].clone()],
    );
    testnet.assert_converges(&light);
    light.stop();
}

/// Generates one test per forgery from its name, expected error code and tamper function.
#[macro_export]
macro_rules! forgery_tests {
    ($($name:ident: $code:literal, $lie:expr;)*) => {
        $(#[test]
        fn $name() {
            $crate::assert_refused(stringify!($name), $code, $lie);
        })*
    };
}
