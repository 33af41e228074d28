//! Reply types of the product picture calls.

use serde::Serialize;
use ts_rs::TS;

/// A picture that was stored.
#[derive(Clone, Debug, Serialize, TS)]
pub struct StoredPicture {
    /// Its SHA-256, by which a listing refers to it.
    pub hash: String,
}

/// A product picture.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PictureReply {
    /// The picture as a `data:` URL; null if it has not arrived yet.
    pub address: Option<String>,
}
