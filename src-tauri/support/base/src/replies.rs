//! Reply types that several calls share.

use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// A draft.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct Draft {
    /// Its id.
    pub id: String,
    /// Which form.
    pub kind: String,
    /// The form's contents.
    #[ts(type = "unknown")]
    pub form: serde_json::Value,
    /// Last change.
    pub changed: String,
}

/// A file generated for the user.
#[derive(Clone, Debug, Serialize, TS)]
pub struct GeneratedFile {
    /// Proposed name.
    pub name: String,
    /// Content, base64; empty when it was written to disk.
    pub content: String,
    /// Where it was written, if it was.
    pub path: Option<String>,
    /// Size in bytes.
    pub size: u32,
}

/// An empty reply.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Done {}
