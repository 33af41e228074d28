//! Alliance settings stored in a data folder: our party, the validator file and the validators' addresses. A
//! *descriptor* gives one validator's name, keys and addresses. The validator file holds this computer's own, and the
//! `seats` of the stored invitation hold all that we know.

use base::error::{ErrorCode, Result, UserError};
use ledger::Party;
use node::transport::Address;
use node::{DataFolder, Invitation, LocalStore, ValidatorDescriptor};
use serde_json::{Value, json};
use std::path::Path;

/// Local store namespace for our identity on an alliance ledger.
pub const NAMESPACE: &str = "alliance";

/// Set if this is a full node although no validator file was created here.
pub(crate) const FULL_NODE: &str = "whole";

/// Set while a folder with a validator file stays a light node.
pub(crate) const CANDIDATE: &str = "candidate";

/// The vote key that was generated in this folder and has not signed yet.
pub(crate) const FRESH_VOTE_KEY: &str = node::FRESH_VOTE_MARKER;

/// Our party's did:key, available before the keystore is unlocked.
pub const PARTY_KEY: &str = "party";

/// The profile to register once we are admitted.
pub const PROFILE_KEY: &str = "profile";

/// The validator file in the data folder.
pub(crate) const VALIDATOR_FILE: &str = node::VALIDATOR_FILE;

/// Whether the folder belongs to a full node rather than a light node.
pub fn is_full_node(folder: &DataFolder, local_store: &LocalStore) -> Result<bool> {
    let is_validator = read_validator_file(folder.path())?.is_some() && !is_candidate(local_store)?;
    Ok(is_validator || local_store.get(NAMESPACE, FULL_NODE)? == Some(json!(true)))
}

/// Whether this folder's validator waits to be voted in, as a light node.
pub(crate) fn is_candidate(local_store: &LocalStore) -> Result<bool> {
    Ok(local_store.get(NAMESPACE, CANDIDATE)?.is_some())
}

/// Parses an address such as `validator.example:4747`.
pub fn parse_address(text: &str) -> Result<Address> {
    text.parse()
        .map_err(|_| ErrorCode::BadAddress.at("address").with("value", text))
}

/// Reads the validator file of a folder, if there is one.
pub fn read_validator_file(folder: &Path) -> Result<Option<ValidatorDescriptor>> {
    let path = folder.join(VALIDATOR_FILE);
    match std::fs::read(&path) {
        Ok(bytes) => parse_validator_file(&bytes).map(Some),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(UserError::file(&path, &error)),
    }
}

/// Parses a validator file.
pub fn parse_validator_file(bytes: &[u8]) -> Result<ValidatorDescriptor> {
    serde_json::from_slice(bytes).map_err(|error| ErrorCode::NotASeat.with("what", error))
}

/// Saves a validator's descriptor for the next start and for invitations, replacing any with the same vote key.
pub fn save_validator(folder: &Path, descriptor: ValidatorDescriptor) -> Result<()> {
    let mut invitation = Invitation::load(folder)?.ok_or(ErrorCode::NotInAnAlliance)?;
    upsert_validator(&mut invitation.seats, descriptor);
    Ok(invitation.save(folder)?)
}

/// Inserts a descriptor, replacing any with the same vote key.
pub(crate) fn upsert_validator(descriptors: &mut Vec<ValidatorDescriptor>, descriptor: ValidatorDescriptor) {
    descriptors.retain(|one| one.vote != descriptor.vote);
    descriptors.push(descriptor);
}

/// Our party on the alliance ledger of this folder, if it was joined here.
pub fn stored_party(local_store: &LocalStore) -> Result<Option<Party>> {
    let stored = local_store.get(NAMESPACE, PARTY_KEY)?;
    Ok(stored
        .as_ref()
        .and_then(Value::as_str)
        .and_then(|text| text.parse().ok()))
}

/// Like [`stored_party`], but falls back to the local validator file.
pub fn local_party(folder: &Path, local_store: &LocalStore) -> Result<Option<Party>> {
    Ok(match stored_party(local_store)? {
        Some(party) => Some(party),
        None => read_validator_file(folder)?.map(|descriptor| descriptor.party),
    })
}
