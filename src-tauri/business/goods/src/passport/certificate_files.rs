//! The scans of certificates that readers of a passport can open. The evidence has the hash of each.

use super::own_product;
use super::site_files::{FileRole, SiteFiles};
use crate::publications::{self, Publication};
use base::convert::encode_base64;
use base::error::{ErrorCode, Result};
use base::logging::warn_on_error;
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use workspace::attachments::{self, attach};
use workspace::open_ledger::Workspace;
use workspace::records::details::Merge;
use workspace::records::documents;

/// A phone loads it on a tap.
const MAX_BYTES: usize = 5 << 20;

/// Published under the key of its certificate.
#[derive(Clone, Serialize, Deserialize)]
pub struct CertificateFile {
    sha256: Hash,
    size: u64,
    media_type: String,
}

impl Publication for CertificateFile {
    const TOPIC: &'static str = "certificate-file";
    const MERGE: Merge = Merge::Latest;
}

impl CertificateFile {
    /// That of the only file of a form.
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

    /// What a site serves: the content as a JSON string in base64, since no host then takes it for a page.
    fn served(&self, workspace: &Workspace) -> Result<Value> {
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

/// The public files of goods and their product, by the keys of their certificates.
pub(super) fn of_goods(workspace: &Workspace, goods: &Subject) -> Result<BTreeMap<String, CertificateFile>> {
    let mut files = publications::read(workspace, goods)?;
    if let Some(product) = own_product(workspace, goods)?.filter(|product| product != goods) {
        files.extend(publications::read(workspace, &product)?);
    }
    Ok(files)
}

/// Adds the files of goods to a site. One that has not reached this computer must not keep a recall from going out.
pub(super) fn add_to_site(workspace: &Workspace, site: &mut SiteFiles, goods: &Subject) -> Result<()> {
    for file in of_goods(workspace, goods)?.values() {
        let path = format!("files/{}.json", file.sha256);
        match file.served(workspace) {
            Ok(content) => site.add_as(FileRole::Constant, &path, &content.to_string())?,
            Err(error) => warn_on_error("publish the file of a certificate", Err::<(), _>(error)),
        }
    }
    Ok(())
}

/// The public file of goods that has this hash.
pub(crate) fn served(workspace: &Workspace, goods: &Subject, hash: &str) -> Result<Option<Value>> {
    let mut files = of_goods(workspace, goods)?.into_values();
    let file = files.find(|file| file.sha256.to_string() == hash);
    file.map(|file| file.served(workspace)).transpose()
}
