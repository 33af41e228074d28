//! Tests direct sync with a Byzantine peer over real HTTPS (section 16 of `docs/protocol.md`). The peer is a contact,
//! so its messages are processed, but their content is never trusted.

mod author;
mod bad_responses;
mod desktop;
mod exchange_client;
mod false_claims;
mod floods;
mod forged_evidence;
mod handovers;
mod killed;
mod malformed_bodies;
mod orders;
mod paging;
pub mod raw_client;
mod records;
mod slow;

pub use author::RecordSigner;
pub use desktop::{BYZANTINE_FIRM, Desktop, HONEST_FIRM, OWN_FIRM, THIRD_PARTY};
pub use exchange_client::{ExchangeClient, ExchangeRequest, ExchangeResponse};

/// Maximum growth of resident memory during an attack, in KiB.
const MAX_MEMORY_GROWTH_KIB: u64 = 192 * 1024;

/// Waits until the desktop has counted a refusal of the peer under this code.
fn wait_for_refusal(desktop: &Desktop, byzantine: &ExchangeClient, code: &str) {
    let describe = || desktop.describe_peer(&byzantine.key);
    crate::testnet::wait(|| desktop.refusal_count(&byzantine.key, code) > 0, describe);
}

/// Sends a message as the Byzantine peer. Asserts that its records are refused under `rule`, that the desktop's state
/// is unchanged, and that an honest peer is still served. Returns the reply.
fn assert_refused(name: &str, rule: &str, build_message: impl FnOnce(&Desktop) -> ExchangeRequest) -> ExchangeResponse {
    let desktop = Desktop::new(name);
    let message = build_message(&desktop);
    let byzantine = desktop.new_contact(BYZANTINE_FIRM);
    let before = desktop.snapshot();
    let answer = byzantine.send(&message).unwrap();
    assert_eq!(answer.rejection_rules(), vec![rule; answer.not_kept.len()], "{name}");
    assert!(
        !answer.not_kept.is_empty() && answer.have.is_empty(),
        "{name}: {answer:?}"
    );
    assert_eq!(desktop.snapshot(), before, "{name}");
    if rule == "node.bad-signature" {
        wait_for_refusal(&desktop, &byzantine, "exchange.forged");
    }
    desktop.assert_still_syncs();
    answer
}
