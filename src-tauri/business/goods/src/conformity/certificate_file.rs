//! The scan of a certificate that its holder publishes.

use crate::publications::Publication;
use base::convert::encode_base64;
use base::error::{ErrorCode, Result};
use ledger::Hash;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use workspace::attachments::{self, attach};
use workspace::open_ledger::Workspace;
use workspace::records::details::Merge;
use workspace::records::documents;

/// Small enough for a phone to load from a passport.
const MAX_BYTES: usize = 5 << 20;

/// Published under the key of its certificate.
#[derive(Clone, Serialize, Deserialize)]
pub struct CertificateFile {
    pub(crate) sha256: Hash,
    size: u64,
    media_type: String,
}

impl Publication for CertificateFile {
    const TOPIC: &'static str = "certificate-file";
    const MERGE: Merge = Merge::Latest;
}

impl CertificateFile {
    /// Describes the attachment of a form. There must be exactly one, a PDF or a picture.
    pub(crate) fn of(workspace: &Workspace, attached: &[String]) -> Result<Self> {
        let refused = || {
            ErrorCode::PassportCertificateFile
                .at("attached")
                .with("size", MAX_BYTES >> 20)
        };
        let [id] = attached else { return Err(refused()) };
        let content = attach::content_of(workspace, id)?;
        let pdf = content.starts_with(b"%PDF-").then_some("application/pdf");
        let media_type = pdf
            .or(node::picture_type(&content))
            .filter(|_| content.len() <= MAX_BYTES);
        Ok(Self {
            sha256: Hash::of(&content),
            size: content.len() as u64,
            media_type: media_type.ok_or_else(refused)?.to_owned(),
        })
    }

    /// The file as a passport site serves it: a JSON string in base64, so that no web host treats it as a page.
    pub(crate) fn served(&self, workspace: &Workspace) -> Result<Value> {
        for attachment in attachments::all(workspace) {
            let document = &attachment.document;
            if attachment.author == workspace.party()
                && document.size == self.size
                && let Ok(content) = documents::decrypt(workspace, &document.hash, &document.name)
                && Hash::of(&content) == self.sha256
            {
                return Ok(json!(encode_base64(&content)));
            }
        }
        Err(ErrorCode::DocumentsNotHere.with("value", self.sha256))
    }
}
