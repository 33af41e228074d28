//! Alliance ledgers, which several firms operate together: creating, joining and opening one, and reporting its status.

pub mod page;
pub mod setup;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod upgrade;
mod validator_watch;

pub(crate) use crate::lifecycle::background::BackgroundTask;

use crate::App;
use crate::core::workspace::{VOTE_KEY, Workspace};
use crate::error::{ErrorCode, UserError};
use crate::lifecycle::repair;
use crate::lifecycle::session::{ROOT, saturating_u32};
use ledger::{CommitCertificate, Party, Profile, PublicKey, Subject, ValidatorSet};
use node::transport::{Address, Limits, Presence};
use node::{
    BadInvitation, Clock, DataFolder, Halt, Invitation, KeyLock, KeyState, Keystore, LocalStore, Network,
    NetworkConfig, Node, NodeError, Options, ValidatorDescriptor,
};
use serde_json::{Value, json};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::Path;
use std::sync::Arc;

/// Keystore name of the node key. It identifies this node to peers and signs neither votes nor records.
pub(crate) const NODE_KEY: &str = "node";
/// Local store namespace for our identity on an alliance ledger.
const NAMESPACE: &str = "alliance";
/// Set if this is a full node although no validator file was created here.
const FULL_NODE: &str = "whole";
/// The vote key that was generated in this folder and has not signed yet.
const FRESH_VOTE_KEY: &str = node::FRESH_VOTE;
/// Our party's did:key, available before the keystore is unlocked.
const PARTY: &str = "party";
/// The profile to register once we are admitted.
const PROFILE: &str = "profile";
/// The validator file in the data folder.
const VALIDATOR_FILE: &str = node::VALIDATOR_FILE;
/// Maximum difference between a block's time and our clock, in milliseconds.
const MAX_CLOCK_SKEW_MILLIS: i64 = 15_000;
/// Network I/O threads of a validator.
const VALIDATOR_IO_THREADS: usize = 2;

/// Options for running a node on an alliance ledger.
#[derive(Clone, Copy, Debug)]
pub struct NodeOptions {
    /// Overrides the listening port of the validator file; 0 picks a free one.
    pub port: Option<u16>,
    /// Whether the table and search indexes are maintained.
    pub views: bool,
}

impl Default for NodeOptions {
    fn default() -> Self {
        Self {
            port: None,
            views: true,
        }
    }
}

/// Opens an alliance ledger and starts networking. A validator listens on its configured address; a member only
/// connects out.
pub(crate) fn open(
    folder: &DataFolder,
    local_store: &LocalStore,
    mut invitation: Invitation,
    keys: &mut Keystore,
    clock: &Arc<dyn Clock>,
    party: Party,
    node_options: NodeOptions,
) -> Result<(Arc<Node>, Network), UserError> {
    let vote = keys.take(VOTE_KEY);
    let voter = vote.as_ref().map(ledger::SecretKey::public);
    if read_validator_file(folder.path())?.is_some() {
        let fresh_key = local_store.get(NAMESPACE, FRESH_VOTE_KEY)?;
        let fresh = fresh_key.is_some() && fresh_key == voter.map(|key| json!(key.to_string()));
        // A node that may be voted in as a validator must be a full node.
        Node::convert_to_full_node(folder, fresh)?;
        if fresh {
            local_store.delete(NAMESPACE, FRESH_VOTE_KEY)?;
        }
    }
    let key = keys.take(NODE_KEY).ok_or_else(|| UserError::new(ErrorCode::NoKey))?;
    let options = Options {
        follow_only: true,
        views: node_options.views,
        ..Options::new(vote, Arc::clone(clock))
    };
    let node = Arc::new(Node::open_with(folder, options)?);
    let node_key = key.public();
    let set = current_validators(&node)?;
    add_local_validator(folder.path(), &mut invitation, &node_key, |vote| {
        voter == Some(*vote) && set.get(vote).is_some()
    })?;
    let is_validator = invitation.seats.iter().any(|descriptor| descriptor.node == node_key);
    let membership = NetworkConfig {
        key,
        listen: None,
        validators: invitation.seats.clone(),
        party: Some(party),
        workers: if is_validator { VALIDATOR_IO_THREADS } else { 1 },
        limits: Limits::default(),
    };
    let network = Network::start(&node, membership)?;
    // The port may be in use. The ledger is still usable, and the background task retries.
    let _later = ensure_listening(&network, &invitation.seats, node_options);
    Ok((node, network))
}

/// Adds the local validator to the invitation once its vote key is in the validator set. Until then this node is an
/// ordinary member.
fn add_local_validator(
    folder: &Path,
    invitation: &mut Invitation,
    node_key: &PublicKey,
    is_validator: impl Fn(&PublicKey) -> bool,
) -> Result<(), UserError> {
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
fn ensure_listening(
    network: &Network,
    descriptors: &[ValidatorDescriptor],
    node_options: NodeOptions,
) -> Result<(), UserError> {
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
pub fn recreate_lost_ledger(
    folder: &DataFolder,
    local_store: &LocalStore,
    lock: Option<&KeyLock>,
) -> Result<bool, UserError> {
    let is_lost = !folder.has_ledger() && !folder.is_restoring();
    let Some(invitation) = Invitation::load(folder.path())?.filter(|_| is_lost) else {
        return Ok(false);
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
        let root = keys.get(ROOT).ok_or_else(|| UserError::new(ErrorCode::NoKey))?;
        local_store.put(NAMESPACE, FULL_NODE, &json!(keys.get(VOTE_KEY).is_some()))?;
        local_store.put(NAMESPACE, PARTY, &json!(keys.party(root.public()).to_string()))?;
    }
    // Recorded before the ledger exists, so that a crash cannot leave a ledger that peers mistake for the old one.
    local_store.note_ledger_lost()?;
    if is_full_node(folder, local_store)? {
        return Ok(node::recreate_missing_ledger(folder)?);
    }
    Node::prepare_light(folder, &invitation.trusted()?)?;
    Ok(true)
}

/// Whether the folder belongs to a full node rather than a light node.
pub fn is_full_node(folder: &DataFolder, local_store: &LocalStore) -> Result<bool, UserError> {
    Ok(read_validator_file(folder.path())?.is_some() || local_store.get(NAMESPACE, FULL_NODE)? == Some(json!(true)))
}

/// Whether we have reached the height that peers report. Until then the local state is too stale to validate against.
pub(crate) fn is_synced(workspace: &Workspace) -> Result<bool, UserError> {
    if workspace.node.genesis().profile() == Profile::Solo && workspace.node.entry(&Subject::validators())?.is_none() {
        // Only its records show that a solo ledger has been opened to others and now enforces membership.
        return Ok(false);
    }
    let Some(peers) = workspace.node.peer_heights()? else {
        return Ok(true);
    };
    let height = workspace.node.head().map_or(0, |head| head.height);
    let is_only_validator = current_validators(&workspace.node)?.validators().len() == 1;
    Ok(is_only_validator || (peers.reporting > 0 && height >= peers.highest))
}

/// Opens a ledger without its keys: no signing and no networking.
pub(crate) fn open_read_only(
    folder: &DataFolder,
    shared: bool,
    clock: &Arc<dyn Clock>,
    node_options: NodeOptions,
) -> Result<Node, UserError> {
    let options = Options {
        follow_only: shared,
        views: node_options.views,
        ..Options::new(None, Arc::clone(clock))
    };
    Ok(Node::open_with(folder, options)?)
}

/// The address a validator binds: loopback if its advertised address is loopback, otherwise all interfaces, since the
/// advertised address may be a router's.
fn listen_address(descriptor: &ValidatorDescriptor, port: Option<u16>) -> Result<SocketAddr, UserError> {
    let bad = |text: String| UserError::new(ErrorCode::BadAddress).at("address").with("value", text);
    let address = descriptor.addresses.first().ok_or_else(|| bad(String::new()))?;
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

/// Parses an address such as `validator.example:4747`.
pub(crate) fn parse_address(text: &str) -> Result<Address, UserError> {
    text.parse()
        .map_err(|_| UserError::new(ErrorCode::BadAddress).at("address").with("value", text))
}

/// Reads the validator file of a folder, if there is one.
pub(crate) fn read_validator_file(folder: &Path) -> Result<Option<ValidatorDescriptor>, UserError> {
    let path = folder.join(VALIDATOR_FILE);
    match std::fs::read(&path) {
        Ok(bytes) => parse_validator_file(&bytes).map(Some),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(UserError::file(&path, &error)),
    }
}

/// Parses a validator file.
pub fn parse_validator_file(bytes: &[u8]) -> Result<ValidatorDescriptor, UserError> {
    serde_json::from_slice(bytes).map_err(|error| UserError::new(ErrorCode::NotASeat).with("what", error))
}

/// Saves a validator's descriptor for the next start and for invitations, replacing any with the same vote key.
pub fn save_validator(folder: &Path, descriptor: ValidatorDescriptor) -> Result<(), UserError> {
    let mut invitation = Invitation::load(folder)?.ok_or_else(|| UserError::new(ErrorCode::NotInAnAlliance))?;
    upsert_validator(&mut invitation.seats, descriptor);
    Ok(invitation.save(folder)?)
}

/// Inserts a descriptor, replacing any with the same vote key.
fn upsert_validator(descriptors: &mut Vec<ValidatorDescriptor>, descriptor: ValidatorDescriptor) {
    descriptors.retain(|one| one.vote != descriptor.vote);
    descriptors.push(descriptor);
}

/// Our party on the alliance ledger of this folder, if it was joined here.
pub(crate) fn stored_party(local_store: &LocalStore) -> Result<Option<Party>, UserError> {
    let stored = local_store.get(NAMESPACE, PARTY)?;
    Ok(stored
        .as_ref()
        .and_then(Value::as_str)
        .and_then(|text| text.parse().ok()))
}

/// Like [`stored_party`], but falls back to the local validator file.
pub(crate) fn local_party(folder: &Path, local_store: &LocalStore) -> Result<Option<Party>, UserError> {
    Ok(match stored_party(local_store)? {
        Some(party) => Some(party),
        None => read_validator_file(folder)?.map(|descriptor| descriptor.party),
    })
}

/// Trusts the checkpoint of a new invitation; the validators it lists are contacted shortly after.
pub(crate) fn trust_invitation(app: &App, invitation: &[u8]) -> Result<(), UserError> {
    let invitation = Invitation::parse(invitation)?;
    {
        let workspace = app.workspace()?;
        if workspace.node.halted() != Some(Halt::Fork) {
            workspace.node.trust_checkpoint(invitation.trusted()?)?;
            return Ok(invitation.save(&workspace.path)?);
        }
        if invitation.genesis.network() != workspace.node.network() {
            return Err(NodeError::from(BadInvitation::OtherNetwork).into());
        }
        invitation.save(&workspace.path)?;
    }
    repair::restart_after_fork(app)
}

/// The validator set that certifies the next block.
pub(crate) fn current_validators(node: &Node) -> Result<ValidatorSet, UserError> {
    let next = node.head().map_or(0, |head| head.height) + 1;
    Ok(node.validators_of(next)?)
}

/// Returns the number of reachable validators and the size of the current set.
pub(crate) fn reachable_validators(workspace: &Workspace) -> Result<(u32, u32), UserError> {
    let certificate = workspace
        .node
        .blocks(None, 1)?
        .pop()
        .and_then(|block| block.certificate);
    let set = current_validators(&workspace.node)?;
    let validators = set.validators().iter();
    let reached = validators.filter(|one| is_reachable(workspace, certificate.as_ref(), &one.key));
    Ok((
        saturating_u32(reached.count() as u64),
        saturating_u32(set.validators().len() as u64),
    ))
}

/// Whether a validator is believed able to vote. The latest certificate alone is not enough: it stays the latest when
/// too few validators remain for a quorum.
fn is_reachable(workspace: &Workspace, certificate: Option<&CommitCertificate>, vote: &PublicKey) -> bool {
    let signed = certificate.is_some_and(|certificate| certificate.signatures.iter().any(|one| one.key == *vote));
    let presence = workspace.network().map(|network| network.presence(vote));
    match presence.unwrap_or(Presence::Untried) {
        // A validator that responds but lags far behind cannot vote.
        Presence::Online => workspace.network().is_none_or(|network| !network.is_behind(vote)),
        Presence::Untried => signed,
        // If only our own connection to it is down, it is still signing blocks.
        Presence::Offline(since) => {
            let since = i64::try_from(since.as_millis()).unwrap_or(i64::MAX);
            let lost = workspace
                .clock
                .now()
                .plus_millis(MAX_CLOCK_SKEW_MILLIS.saturating_sub(since));
            signed && workspace.node.head().is_some_and(|head| head.time > lost)
        }
    }
}
