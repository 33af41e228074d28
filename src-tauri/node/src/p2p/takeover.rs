//! Tells a former main computer that another has taken over. Both have the same node key, which signs the notice.

use super::client_only;
use crate::error::{NodeError, Result};
use bytes::Bytes;
use ledger::keys::verify_zip215;
use ledger::{Hash, PublicKey, SecretKey};
use std::time::Instant;
use transport::{Address, Path};

fn signed_text(network: &Hash, millis: i64) -> String {
    format!("sealroad-takeover.1 {network} {millis}")
}

fn notice(key: &SecretKey, network: &Hash, millis: i64) -> String {
    let signature = hex::encode(key.sign(signed_text(network, millis).as_bytes()));
    format!("takeover={millis}&signature={signature}")
}

/// The time of the takeover in a notice, if our own node key has signed it.
pub(super) fn read_notice((millis, signature): (&str, &str), own: &PublicKey, network: &Hash) -> Option<i64> {
    let millis: i64 = millis.parse().ok()?;
    let signature: [u8; 64] = hex::decode(signature).ok()?.try_into().ok()?;
    verify_zip215(own, signed_text(network, millis).as_bytes(), &signature).then_some(millis)
}

/// Uses a throwaway key, since a node never connects to its own.
fn send(network: Hash, to: PublicKey, address: Address, query: &str) -> Option<Bytes> {
    let client = client_only::start(SecretKey::from_seed(&crate::random().ok()?), network).ok()?;
    client.book().invite(to, &[address], Instant::now()).ok()?;
    client.request_blocking(to, Path::Head, query, Bytes::new()).ok()
}

/// Sends the notice to each address, on a thread of its own.
pub(super) fn announce(key: &SecretKey, network: Hash, millis: i64, addresses: Vec<Address>) -> Result<()> {
    let query = notice(key, &network, millis);
    let own = key.public();
    let thread = std::thread::Builder::new().name("takeover".to_owned()).spawn(move || {
        for address in addresses {
            // As a rule the former computer is gone.
            let _answer = send(network, own, address, &query);
        }
    });
    thread.map(drop).map_err(NodeError::io("start the thread takeover"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_own_key_announces_a_takeover() {
        let own = SecretKey::from_seed(&[1; 32]);
        let network = Hash::of(b"network");
        let read = |query: String| {
            read_notice(
                query.strip_prefix("takeover=")?.split_once("&signature=")?,
                &own.public(),
                &network,
            )
        };
        assert_eq!(read(notice(&own, &network, 7)), Some(7));
        assert_eq!(
            read(notice(&own, &network, 7).replace("takeover=7", "takeover=8")),
            None
        );
        assert_eq!(read(notice(&own, &Hash::of(b"other"), 7)), None);
        assert_eq!(read(notice(&SecretKey::from_seed(&[2; 32]), &network, 7)), None);
    }
}
