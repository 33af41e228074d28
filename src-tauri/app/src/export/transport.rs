//! Exports a shipment to carriers' and authorities' systems: as DCSA events or as an eFTI consignment.

use super::disclosure::DisclosureScan;
use super::types::ExportReply;
use super::{efti, export_reply, file_name};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use shipping::tracking::dcsa;
use shipping::waybills;
use systems::{HasSubjectType, SubjectType};
use trade::shipments::stated_route::stated_mode;
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::query::views;

/// Exports a shipment as `dcsa` or `efti`, unconfirmed records included.
pub(super) fn export(workspace: &Workspace, subject: Option<&str>, kind: &str) -> Result<ExportReply> {
    let subject = parse_subject(subject.ok_or_else(|| ErrorCode::ExportOne.at("subject"))?)?;
    if !subject.is_a(SubjectType::Shipment) {
        return Err(ErrorCode::FeedsNotAShipment.at("subject").with("value", &subject));
    }
    // Names, addresses and logged statuses are sealed.
    if workspace.is_locked() {
        return Err(ErrorCode::Locked.into());
    }
    let pending = workspace.pending();
    let mut findings = DisclosureScan::default();
    findings.add_subject(&subject);
    if kind == "efti" {
        let waybill = waybills::query::read(&pending, &subject)?;
        if stated_mode(&pending, &waybill.view)?.is_none() {
            return Err(ErrorCode::ShipmentModeUnknown.with("value", &waybill.view.number));
        }
        let text = efti::consignment(&waybill)?;
        findings.scan_efti(&waybill);
        return export_reply(workspace, file_name(&subject, "efti.xml"), text.as_bytes(), findings);
    }
    let unknown = || ErrorCode::UnknownSubject.at("subject").with("value", &subject);
    let found = pending.find(&subject)?.ok_or_else(unknown)?;
    let Some(View::Shipment(view)) = views::build_view(&pending, &subject, &found.entry, &found.records)? else {
        return Err(unknown());
    };
    let progress = shipping::containers::progress(&pending, &subject)?;
    let is_mode_known = stated_mode(&pending, &view)?.is_some();
    let text = format!(
        "{:#}\n",
        dcsa::write_events(
            workspace.party(),
            &view,
            &found.records,
            progress.as_ref(),
            is_mode_known
        )
    );
    findings.scan_json(text.as_bytes());
    export_reply(workspace, file_name(&subject, "dcsa.json"), text.as_bytes(), findings)
}
