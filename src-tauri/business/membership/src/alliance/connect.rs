//! Opens an alliance ledger's node and connects it to its peers. A validator runs a full node, and a member a light
//! one. A *candidate* has a validator file but is not voted in, and stays light. The invitation's *seats* are the
//! validators with their addresses.

use super::local_state::{
    FRESH_VOTE_KEY, FULL_NODE, NAMESPACE, PARTY_KEY, is_candidate, is_full_node, read_validator_file, stored_party,
    upsert_validator,
};
use super::validators::current_validators;
use base::error::{ErrorCode, Result};
use base::logging::warn_on_error;
use ledger::{Party, PublicKey};
use node::transport::{Limits, Proxy};
use node::{
    Clock, DataFolder, Invitation, KeyLock, KeyState, Keystore, LocalStore, Network, NetworkConfig, Node, Options,
    ValidatorDescriptor,
};
use serde_json::json;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::Path;
use std::sync::Arc;
use workspace::device;
use workspace::keys::{DECRYPTION_KEY, NODE_KEY, ROOT_KEY_NAME, VOTE_KEY};
use workspace::local::proxy;

/// Network I/O threads of a validator.
const VALIDATOR_IO_THREADS: usize = 2;

/// Options for running a node on an alliance ledger.
#[derive(Clone, Copy, Debug)]
pub struct NodeOptions {
    /// Overrides the listening port of the validator file; 0 picks a free one.
    pub port: Option<u16>,
    /// Whether the table and search indexes are maintained.
    pub views: bool,
    /// Days added to the system clock. No front end sets them.
    pub days_ahead: u16,
}

impl Default for NodeOptions {
    fn default() -> Self {
        Self {
            port: None,
            views: true,
            days_ahead: 0,
        }
    }
}

/// Opens an alliance ledger and starts networking. A validator listens on its configured address; a member only
/// connects out.
pub fn open(
    folder: &DataFolder,
    local_store: &Arc<LocalStore>,
    mut invitation: Invitation,
    keys: &mut Keystore,
    clock: &Arc<dyn Clock>,
    party: Party,
    node_options: NodeOptions,
) -> Result<(Arc<Node>, Network)> {
    let vote = keys.take(VOTE_KEY);
    let voter = vote.as_ref().map(ledger::SecretKey::public);
    let stays_light = is_candidate(local_store)?;
    if read_validator_file(folder.path())?.is_some() && !stays_light {
        // A vote key that is noted as fresh has never voted, so it cannot contradict an earlier vote.
        let fresh_key = local_store.get(NAMESPACE, FRESH_VOTE_KEY)?;
        let fresh = fresh_key.is_some() && fresh_key == voter.map(|key| json!(key.to_string()));
        Node::convert_to_full_node(folder, fresh)?;
        if fresh {
            local_store.delete(NAMESPACE, FRESH_VOTE_KEY)?;
        }
    }
    if stays_light {
        Node::convert_to_light_node(folder, &invitation.trusted_state()?)?;
    }
    let key = keys.take(NODE_KEY).ok_or(ErrorCode::NoKey)?;
    let options = Options {
        follow_only: true,
        views: node_options.views,
        ..Options::new(vote, Arc::clone(clock))
    };
    let node = Arc::new(Node::open_with(folder, options)?);
    node.hold_until_stored(party, Arc::clone(local_store));
    let node_key = key.public();
    let set = current_validators(&node)?;
    add_local_validator(folder.path(), &mut invitation, &node_key, |vote| {
        !stays_light && voter == Some(*vote) && set.get(vote).is_some()
    })?;
    let is_validator = invitation.seats.iter().any(|descriptor| descriptor.node == node_key);
    let membership = NetworkConfig {
        key,
        listen: None,
        validators: invitation.seats.clone(),
        party: Some(party),
        device: device::issue_certificate(&node, keys, party, node_key, clock.now())?,
        workers: if is_validator { VALIDATOR_IO_THREADS } else { 1 },
        limits: Limits::for_this_process(),
        proxy: proxy_unless_damaged(local_store, keys)?,
    };
    let network = Network::start(&node, membership)?;
    if let Some(reading) = keys.recipient_secret(DECRYPTION_KEY) {
        network.enable_applications(party, Arc::clone(local_store), &reading)?;
    }
    // The port may be in use. The ledger is still usable, and the background task retries.
    warn_on_error(
        "listen as validator",
        ensure_listening(&network, &invitation.seats, node_options),
    );
    Ok((node, network))
}

/// A damaged proxy setting must not keep the ledger from opening, because only then can the user repair it.
fn proxy_unless_damaged(local_store: &LocalStore, keys: &Keystore) -> Result<Option<Proxy>> {
    match proxy::load(local_store, keys) {
        Err(error) if error.code == ErrorCode::ProxyDamaged => Ok(None),
        proxy => proxy,
    }
}

/// Adds the local validator to the invitation once its vote key is in the validator set. Until then this node is an
/// ordinary member.
pub(crate) fn add_local_validator(
    folder: &Path,
    invitation: &mut Invitation,
    node_key: &PublicKey,
    is_validator: impl Fn(&PublicKey) -> bool,
) -> Result<()> {
    if invitation.seats.iter().any(|descriptor| descriptor.node == *node_key) {
        return Ok(());
    }
    if let Some(descriptor) =
        read_validator_file(folder)?.filter(|descriptor| descriptor.node == *node_key && is_validator(&descriptor.vote))
    {
        upsert_validator(&mut invitation.seats, descriptor);
        invitation.save(folder)?;
    }
    Ok(())
}

/// Starts listening on our validator's address, if we have one and are not listening there yet.
pub(crate) fn ensure_listening(
    network: &Network,
    descriptors: &[ValidatorDescriptor],
    node_options: NodeOptions,
) -> Result<()> {
    let Some(descriptor) = descriptors.iter().find(|descriptor| descriptor.node == *network.key()) else {
        return Ok(());
    };
    let at = listen_address(descriptor, node_options.port)?;
    let is_bound = |now: SocketAddr| at.port() == 0 || now.port() == at.port();
    if network.address().is_some_and(is_bound) {
        return Ok(());
    }
    Ok(network.listen(Some(at))?)
}

/// Recreates the lost ledger of a folder that still has its invitation and keys; the blocks are then fetched from
/// peers. Our party comes from the local store, or else from the keystore if it can be unlocked. Returns false if
/// nothing was lost or too little is left.
pub fn recreate_lost_ledger(folder: &DataFolder, local_store: &LocalStore, lock: Option<&KeyLock>) -> Result<bool> {
    let is_lost = !folder.has_ledger() && !folder.is_restoring();
    let invitation = match Invitation::load(folder.path())? {
        Some(invitation) if is_lost => invitation,
        _ => return Ok(false),
    };
    if invitation.is_sole_local_validator(folder.path()) {
        // No peer has the blocks; only a backup can restore them.
        return Ok(false);
    }
    let lock = match (Keystore::state(folder), lock) {
        (KeyState::None, _) => return Ok(false),
        (KeyState::Keychain, _) => Some(&KeyLock::Keychain),
        (KeyState::Locked, lock) => lock,
    };
    if stored_party(local_store)?.is_none() {
        let Some(lock) = lock else { return Ok(false) };
        let keys = Keystore::open(folder, lock)?;
        let root = keys.get(ROOT_KEY_NAME).ok_or(ErrorCode::NoKey)?;
        local_store.put(NAMESPACE, FULL_NODE, &json!(keys.get(VOTE_KEY).is_some()))?;
        local_store.put(NAMESPACE, PARTY_KEY, &json!(keys.party(root.public()).to_string()))?;
    }
    // Recorded before the ledger exists, so that a crash cannot leave a ledger that peers mistake for the old one.
    local_store.note_ledger_lost()?;
    if is_full_node(folder, local_store)? {
        return Ok(node::recreate_missing_ledger(folder)?);
    }
    Node::prepare_light(folder, &invitation.trusted_state()?)?;
    Ok(true)
}

/// The node key of a folder that is not open, if its keystore can be unlocked with the passphrase or the keychain.
#[must_use]
pub fn read_node_key(folder: &DataFolder, passphrase: Option<String>) -> Option<ledger::SecretKey> {
    let lock = match Keystore::state(folder) {
        KeyState::Keychain => KeyLock::Keychain,
        KeyState::Locked | KeyState::None => KeyLock::Passphrase(passphrase?),
    };
    Keystore::open(folder, &lock).ok()?.take(NODE_KEY)
}

/// Opens a ledger without its keys: no signing and no networking.
pub fn open_read_only(
    folder: &DataFolder,
    shared: bool,
    clock: &Arc<dyn Clock>,
    node_options: NodeOptions,
) -> Result<Node> {
    let options = Options {
        follow_only: shared,
        views: node_options.views,
        ..Options::new(None, Arc::clone(clock))
    };
    Ok(Node::open_with(folder, options)?)
}

/// The address a validator binds: loopback if its advertised address is loopback, otherwise all interfaces, since the
/// advertised address may be a router's.
pub fn listen_address(descriptor: &ValidatorDescriptor, port: Option<u16>) -> Result<SocketAddr> {
    let missing = || ErrorCode::BadAddress.at("address").with("value", "");
    bind_address(descriptor.addresses.first().ok_or_else(missing)?, port)
}

/// Like [`listen_address`], for one advertised address.
pub fn bind_address(address: &node::transport::Address, port: Option<u16>) -> Result<SocketAddr> {
    let bad = |text: String| ErrorCode::BadAddress.at("address").with("value", text);
    let text = address.to_string();
    let advertised_port = text.rsplit_once(':').and_then(|(_, port)| port.parse().ok());
    let port = port.or(advertised_port).ok_or_else(|| bad(text.clone()))?;
    let number = text.parse::<SocketAddr>().ok().map(|address| address.ip());
    let ip = match number {
        Some(ip) if ip.is_loopback() => ip,
        Some(IpAddr::V6(_)) => Ipv6Addr::UNSPECIFIED.into(),
        None if address.is_loopback() => Ipv4Addr::LOCALHOST.into(),
        _ => Ipv4Addr::UNSPECIFIED.into(),
    };
    Ok(SocketAddr::new(ip, port))
}
