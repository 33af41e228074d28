//! Says how a record can be corrected.

use base::error::{ErrorCode, Result, UserError};
use serde::Serialize;
use systems::shared::void::Remedy;
use systems::view::Row;
use ts_rs::TS;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::query::{names, timeline, voided};
use workspace::records::subjects;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::{Correcting, TimelineEntry};

/// The ways to correct a record.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CorrectionOptions {
    /// The record.
    pub entry: TimelineEntry,
    /// The subject that it is about.
    pub about: Row,
    /// `void`, `amend`, `final`, or the name of its own procedure, such as `recall`.
    pub remedy: String,
    /// Why it cannot be taken back now. The value `blocker` is the record that stands in the way.
    pub problem: Option<UserError>,
}

fn options(workspace: &Workspace, record: String) -> Result<CorrectionOptions> {
    let unknown = |_| ErrorCode::UnknownRecord.at("record").with("value", &record);
    let id = record.trim().parse().map_err(unknown)?;
    let original = Step::read(workspace, &id)?;
    let mut entry = match workspace.node.record(&id)? {
        Some(stored) => timeline::build_entry(workspace, &timeline::decode(workspace, stored)?)?,
        None => {
            let signed = subjects::parse_payload(&original.record).ok_or(ErrorCode::BadRecord)?;
            timeline::unconfirmed_entry(workspace, &original.record, signed)?
        }
    };
    entry.voided_by = voided::void_of(workspace, &original.record)?.map(|void| void.to_string());
    let remedy = match original.payload.kind_id().remedy() {
        Remedy::Void => "void",
        Remedy::Amend => "amend",
        Remedy::Procedure(name) => name,
        Remedy::Final => "final",
    };
    Ok(CorrectionOptions {
        entry,
        about: names::row(workspace, &subjects::topic(&original.record)?)?,
        remedy: remedy.to_owned(),
        problem: Plan::replacing(workspace, Some(&Correcting { record, reason: None })).err(),
    })
}

calls!(
    /// How one of our records can be corrected, or what stands in the way.
    fn correction(
        workspace: &Workspace,
        /// RecordId.
        record: String,
    ) -> Result<CorrectionOptions> {
        options(workspace, record)
    }
);
