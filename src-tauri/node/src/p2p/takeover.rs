//! Tells a former main computer that another has taken over, and lets colleagues follow only the latest. Both main
//! computers have the same node key, which signs the notice (decision 0089).

use super::client_only;
use super::handler::query_param;
use crate::error::{NodeError, Result};
use crate::folder::write_atomic;
use bytes::Bytes;
use ledger::keys::verify_zip215;
use ledger::{Hash, PublicKey, SecretKey};
use std::io::ErrorKind;
use std::time::Instant;
use transport::{Address, Path};

/// The file with the latest notice that this computer knows: its own, or on a colleague's the main computer's. It is in
/// no backup, so a restored computer has none until a person goes on with it.
const FILE: &str = "takeover";
/// Makes a head's answer include the notice of the computer that gives it.
pub(super) const QUESTION: &str = "takeover=latest";

/// Empty if there is none.
pub(super) fn stored_notice(folder: &std::path::Path) -> Result<String> {
    match std::fs::read(folder.join(FILE)) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(String::new()),
        read => Ok(String::from_utf8_lossy(&read.map_err(NodeError::io("read the takeover"))?).into_owned()),
    }
}

/// Lets a colleague's computer follow whichever main computer answers next.
///
/// # Errors
/// If the file cannot be deleted.
pub fn forget_takeover(folder: &std::path::Path) -> Result<()> {
    crate::fs::remove_file(&folder.join(FILE)).map_err(NodeError::io("forget the takeover"))
}

/// Whether the main computer that gives this notice is the latest that we have seen. A later notice is stored.
pub(super) fn accept(folder: &std::path::Path, notice: &str, main: &PublicKey, network: &Hash) -> Result<bool> {
    let known = read_notice(&stored_notice(folder)?, main, network);
    let stated = read_notice(notice, main, network);
    if stated > known {
        write_atomic(&folder.join(FILE), notice.as_bytes())?;
    }
    Ok(stated >= known)
}

fn signed_text(network: &Hash, millis: i64) -> String {
    format!("sealroad-takeover.1 {network} {millis}")
}

fn notice(key: &SecretKey, network: &Hash, millis: i64) -> String {
    let signature = hex::encode(key.sign(signed_text(network, millis).as_bytes()));
    format!("takeover={millis}&signature={signature}")
}

/// The time of the takeover in a notice, if the main computers' node key has signed it.
pub(super) fn read_notice(notice: &str, main: &PublicKey, network: &Hash) -> Option<i64> {
    let millis: i64 = query_param(notice, "takeover")?.parse().ok()?;
    let signature: [u8; 64] = hex::decode(query_param(notice, "signature")?).ok()?.try_into().ok()?;
    verify_zip215(main, signed_text(network, millis).as_bytes(), &signature).then_some(millis)
}

/// Uses a throwaway key, since a node never connects to its own.
fn send(network: Hash, to: PublicKey, address: Address, query: &str) -> Option<Bytes> {
    let client = client_only::start(SecretKey::from_seed(&crate::random().ok()?), network).ok()?;
    client.book().invite(to, &[address], Instant::now()).ok()?;
    client.request_blocking(to, Path::Head, query, Bytes::new()).ok()
}

/// Stores the notice for colleagues, and sends it to each address on a thread of its own.
pub(super) fn announce(
    folder: &std::path::Path,
    key: &SecretKey,
    network: Hash,
    millis: i64,
    addresses: Vec<Address>,
) -> Result<()> {
    let query = notice(key, &network, millis);
    if stored_notice(folder)? != query {
        write_atomic(&folder.join(FILE), query.as_bytes())?;
    }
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
        let read = |query: String| read_notice(&query, &own.public(), &network);
        assert_eq!(read(notice(&own, &network, 7)), Some(7));
        assert_eq!(
            read(notice(&own, &network, 7).replace("takeover=7", "takeover=8")),
            None
        );
        assert_eq!(read(notice(&own, &Hash::of(b"other"), 7)), None);
        assert_eq!(read(notice(&SecretKey::from_seed(&[2; 32]), &network, 7)), None);
    }
}
