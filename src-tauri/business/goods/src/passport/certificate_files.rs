//! The scans of certificates that readers of a passport can open. The evidence has the hash of each.

use super::own_product;
use crate::conformity::certificate_file::CertificateFile;
use crate::publications;
use crate::site_files::{FileRole, SiteFiles};
use base::error::Result;
use base::logging::warn_on_error;
use ledger::Subject;
use serde_json::Value;
use std::collections::BTreeMap;
use workspace::open_ledger::Workspace;

/// The public files of goods and their product, by the keys of their certificates.
pub(super) fn of_goods(workspace: &Workspace, goods: &Subject) -> Result<BTreeMap<String, CertificateFile>> {
    let mut files = publications::read(workspace, goods)?;
    if let Some(product) = own_product(workspace, goods)?.filter(|product| product != goods) {
        files.extend(publications::read(workspace, &product)?);
    }
    Ok(files)
}

/// Adds the certificate files of goods to a site. A file that has not reached this computer is skipped, so that it
/// cannot delay the publication of a recall.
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
