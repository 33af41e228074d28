//! Imports an EPCIS document that another system has sent, without a preview.

use super::run::{self, ImportJob};
use super::{ImportContent, ImportFile};
use crate::api::{ImportOptions, ImportReport, Mapping};
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, Result};
use crate::i18n::Language;
use ledger::Hash;
use std::sync::Arc;

/// Runs the import to its end. The job is not listed, or it would displace the previews that the user has open.
pub(crate) fn run(workspace: &Arc<Workspace>, name: &str, bytes: Vec<u8>, language: Language) -> Result<ImportReport> {
    let file = ImportFile {
        name: name.to_owned(),
        hash: Hash::of(&bytes),
        content: ImportContent::Epcis(Arc::new(bytes)),
        mapping: Mapping::default(),
        options: ImportOptions::default(),
    };
    let job = Arc::new(ImportJob::new(file, language, 0));
    run::start(workspace, &job, name, None, Vec::new())?;
    job.join();
    let progress = job.progress();
    match progress.error {
        Some(error) => Err(error),
        None if progress.state == "done" => Ok(progress.report),
        None => Err(ErrorCode::ProgramFault.with("what", progress.state)),
    }
}
