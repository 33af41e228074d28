//! Imports an EPCIS document that another system has sent, without a preview.

use super::{ImportJob, run};
use crate::files::source::{ImportContent, ImportFile};
use crate::files::types::{ImportOptions, ImportReport, JobState, RowProblem};
use base::error::{ErrorCode, Result};
use base::i18n::Language;
use formats::table::Mapping;
use goods::supply_chain::events::types::EventGoodsState;
use ledger::Hash;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use workspace::open_ledger::Workspace;

/// Runs the import to its end. The job is not listed, or it would displace the previews that the user has open.
pub fn run(workspace: &Arc<Workspace>, name: &str, bytes: Vec<u8>, language: Language) -> Result<ImportReport> {
    let file = ImportFile {
        name: name.to_owned(),
        hash: Hash::of(&bytes),
        content: ImportContent::Epcis(Arc::new(bytes)),
        mapping: Mapping::default(),
        options: ImportOptions::default(),
        shop: None,
        layout_id: String::new(),
        guessed_columns: BTreeSet::new(),
        left_out_numbers: BTreeMap::new(),
        answers: formats::answers::Answers::default(),
    };
    let job = Arc::new(ImportJob::new(file, language, 0));
    run::start(workspace, &job, name, None, Vec::new(), false)?;
    job.join();
    let progress = job.progress();
    match progress.error {
        Some(error) => Err(error),
        None if progress.state == JobState::Done => Ok(with_waiting_lots(progress.report)),
        None => Err(ErrorCode::ProgramFault.with("what", json!(progress.state).as_str().unwrap_or_default())),
    }
}

/// Adds a warning for each lot that was not created for lack of an origin or a number.
fn with_waiting_lots(mut report: ImportReport) -> ImportReport {
    let lines = report.goods.iter().flat_map(|goods| &goods.lines);
    for line in lines.filter(|line| line.kind == "lot" && line.state == EventGoodsState::Skipped) {
        if let (Some(_), Some(code), Some(reason)) = (&line.option, &line.code, &line.reason) {
            let name = format!("{} {}", line.product, line.number);
            report.doubtful.push(RowProblem {
                row: 0,
                id: line.number.clone(),
                field: "/".to_owned(),
                value: String::new(),
                code: code.clone(),
                reason: format!("{}: {reason}", name.trim_end()),
            });
        }
    }
    report
}
