//! Reads the statuses of a shipment that no rule needs, such as gate in or transloaded. They are shared sealed details.

use super::log::{Report, StatusLog};
use super::types::ShipmentStatus;
use base::convert::any_language;
use base::error::Result;
use base::sort::IndirectSort;
use formats::status_words::StatusKind;
use ledger::{Hash, Party, Subject};
use std::collections::BTreeMap;
use systems::Payload;
use systems::logistics::plan::plan_of;
use systems::logistics::records::ExceptionCode;
use systems::shared::goods::PartyRef;
use workspace::query::names;
use workspace::query::timeline::DecodedRecord;
use workspace::reads::if_on_this_device;
use workspace::records::details::DetailsReader;

/// Our log of a shipment merged with those of `others`, oldest first.
pub(crate) fn read_logs(reader: &DetailsReader<'_>, shipment: &Subject, others: Vec<Party>) -> Result<Vec<Report>> {
    let mut reports = reader.read::<StatusLog>(shipment)?.unwrap_or_default().joined().entries;
    reports.extend(shared_reports(reader, shipment, others)?);
    reports.order_by_key(Report::time);
    Ok(reports)
}

/// The entries in the logs that other firms share with us.
pub(super) fn shared_reports(
    reader: &DetailsReader<'_>,
    shipment: &Subject,
    others: impl IntoIterator<Item = Party>,
) -> Result<Vec<Report>> {
    let mut reports = Vec::new();
    for party in others {
        // Theirs may still be on the way.
        let theirs = if_on_this_device(reader.read_of::<StatusLog>(&party, shipment))?.flatten();
        let Some(log) = theirs else { continue };
        // The firm is shown as the source, since the name of its file or feed would tell us nothing.
        let firm = any_language(&names::party_name(reader.workspace, &party)?).to_owned();
        reports.extend(log.joined().entries.into_iter().map(|report| Report {
            source: Some(firm.clone()),
            ..report
        }));
    }
    Ok(reports)
}

/// What each former forwarder reported until the plan replaced it.
pub(super) fn reports_of_former_forwarders(
    reader: &DetailsReader<'_>,
    shipment: &Subject,
    records: &[DecodedRecord],
) -> Result<Vec<Report>> {
    let mut replaced = BTreeMap::new();
    let mut current = None;
    for record in records {
        let Some(plan) = plan_of(&record.payload) else { continue };
        let named = match plan.forwarder {
            Some(PartyRef::Party(firm)) => Some(firm),
            _ => None,
        };
        // Each version of the plan ends the term of the forwarder before it, unless it names that firm again. Our own
        // log is read anyway.
        replaced.extend(current.map(|firm| (firm, record.stored.record.claimed())));
        replaced.retain(|firm, _| Some(*firm) != named && *firm != reader.workspace.party());
        current = named;
    }
    let mut reports = Vec::new();
    for (firm, until) in replaced {
        let all = shared_reports(reader, shipment, [firm])?.into_iter();
        reports.extend(all.filter(|report| report.noted <= Some(until)));
    }
    Ok(reports)
}

/// The hold that a record reports, if it is still open.
pub(crate) fn open_hold(record: &DecodedRecord, is_open: impl Fn(Hash) -> bool) -> Option<ShipmentStatus> {
    let Payload::ExceptionRaised(raised) = &record.payload else {
        return None;
    };
    (raised.code == ExceptionCode::Held && is_open(record.stored.record.id())).then(|| ShipmentStatus {
        kind: StatusKind::Held,
        place: Some(raised.place.clone()),
        at: raised.at.clone(),
        text: None,
    })
}
