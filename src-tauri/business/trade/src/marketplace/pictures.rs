//! Stores and fetches listing pictures. A page references them by hash, and they are downloaded from the validators
//! or from the seller's desktop.

use super::types::{PictureReply, StoredPicture};
use base::convert::{decode_base64, encode_base64};
use base::error::{ErrorCode, Result};
use ledger::{Hash, Party};
use node::{BlobStore, picture_type};
use workspace::open_ledger::Workspace;

/// Stores a picture for a page that is being edited.
pub(crate) fn store(workspace: &Workspace, file: &str) -> Result<StoredPicture> {
    let bytes = decode_base64(file, "file")?;
    if picture_type(&bytes).is_none() {
        return Err(ErrorCode::NotAPicture.at("file"));
    }
    let hash = BlobStore::in_folder(&workspace.path).put(&bytes)?;
    Ok(StoredPicture { hash: hash.to_string() })
}

/// Loads a seller's picture, downloading and caching it if it is not stored locally.
pub(crate) fn load(workspace: &Workspace, hash: &str, seller: &str) -> Result<PictureReply> {
    let bad = |what: &str| ErrorCode::BadCall.with("what", what);
    let hash: Hash = hash.parse().map_err(|_| bad("hash"))?;
    let seller: Party = seller.parse().map_err(|_| bad("seller"))?;
    let blob_store = BlobStore::in_folder(&workspace.path);
    let mut found = blob_store.picture(&hash)?;
    if let Some(network) = workspace.network()
        && seller == workspace.party()
    {
        // Our picture may have been listed before we joined a network, so the validators may lack it.
        network.publish_pictures(&[hash])?;
    }
    if found.is_none() {
        found = workspace
            .network()
            .and_then(|network| network.fetch_picture(&seller, &hash));
        if let Some(bytes) = &found {
            blob_store.put(bytes)?;
        }
    }
    let address = found.and_then(|bytes| {
        let media = picture_type(&bytes)?;
        Some(format!("data:{media};base64,{}", encode_base64(&bytes)))
    });
    Ok(PictureReply { address })
}
