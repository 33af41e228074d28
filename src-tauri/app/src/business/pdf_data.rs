//! Exports a subject as a PDF. Each system builds the content from the same views that its screens show.

use crate::App;
use crate::api::{ExportReply, PdfKind, View};
use crate::core::settings;
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, UserError};
use crate::features::export::DisclosureScan;
use crate::features::{detail, direct_exchange, export, review};
use crate::pdf::{self, DocumentSource, Letterhead, PdfContent, PdfDocument, SourceRecord};
use crate::query::{names, timeline};
use crate::records::private;
use ledger::{Hash, Opening, Subject, Time};
use serde::de::DeserializeOwned;
use serde_json::json;
use systems::shared::goods::PartyRef;
use systems::view::PartyView;

/// Record ids, each with the private fields that the PDF shows.
pub(crate) type ShownFields = Vec<(Hash, Vec<&'static str>)>;

/// The content that a system builds for a PDF, with its source records.
pub(crate) struct PdfData {
    /// The content to render.
    pub(crate) content: PdfContent,
    /// The record that the PDF shows, if it shows exactly one.
    pub(crate) record: Option<Hash>,
    /// The records that the content is based on.
    pub(crate) source_records: ShownFields,
}

/// A firm's current letterhead.
pub(crate) fn letterhead(workspace: &Workspace, who: &PartyRef) -> Result<Letterhead, UserError> {
    letterhead_at(workspace, who, None)
}

/// A firm's letterhead as of the time a document was issued.
pub(crate) fn letterhead_at(
    workspace: &Workspace,
    who: &PartyRef,
    issued: Option<Time>,
) -> Result<Letterhead, UserError> {
    let known = crate::query::amendment::view_at(workspace, &names::subject_of(who), issued)?;
    let Some(View::Party(PartyView { profile, .. }) | View::Partner(PartyView { profile, .. })) = known else {
        return Ok(Letterhead {
            name: names::display_name(workspace, who)?,
            address: None,
            country: String::new(),
            identifiers: Vec::new(),
        });
    };
    Ok(Letterhead {
        name: profile.name,
        address: profile.address,
        country: profile.country,
        identifiers: profile.identifiers,
    })
}

/// Deserialises a private field of a record; `None` if it is not disclosed to us or is malformed.
pub(crate) fn read_private_field<T: DeserializeOwned>(
    workspace: &Workspace,
    record: &Hash,
    name: &str,
) -> Result<Option<T>, UserError> {
    let value = private::readable_fields(workspace, record)?.remove(name);
    Ok(value.and_then(|value| serde_json::from_value(value).ok()))
}

/// The error for a PDF whose source records do not exist yet.
pub(crate) fn too_early_error() -> UserError {
    UserError::new(ErrorCode::PaperTooEarly)
}

/// The owner-assigned number of a subject.
pub(crate) fn subject_number(subject: &str) -> Result<String, UserError> {
    Ok(systems::view::Row::bare(&names::parse_subject(subject)?).number)
}

/// Exports a PDF about a subject. Its evidence is embedded only on request.
pub(crate) fn export_pdf(
    app: &App,
    kind: PdfKind,
    subject: &str,
    language: &str,
    embed: Option<bool>,
) -> Result<ExportReply, UserError> {
    let workspace = app.workspace()?;
    let (subject, language) = (names::parse_subject(subject)?, settings::parse_language(language)?);
    let unknown = || {
        UserError::new(ErrorCode::UnknownSubject)
            .at("subject")
            .with("value", &subject)
    };
    let pdf_data = build_pdf_data(
        &workspace,
        kind,
        &detail::view(&workspace, &subject)?.ok_or_else(unknown)?,
    )?;
    let evidence = if embed == Some(true) {
        Some(build_evidence(&workspace, &subject, &pdf_data)?)
    } else {
        export::verify_subject(&workspace, &subject)?;
        None
    };
    let mut findings = DisclosureScan::default();
    let document = PdfDocument {
        source: source_list(&workspace, &subject, &pdf_data, &mut findings)?,
        content: pdf_data.content,
    };
    let file = pdf::render(&document, language, evidence.as_deref())?;
    findings.scan_pdf(&document);
    evidence.iter().for_each(|evidence| findings.scan_json(evidence));
    let (kind, name) = (json!(kind), export::file_name(&subject, "pdf"));
    let name = format!("{}-{name}", kind.as_str().unwrap_or_default());
    export::export_reply(&workspace, name, &file, findings)
}

/// Builds a PDF's evidence, opening the private fields that the PDF shows.
fn build_evidence(workspace: &Workspace, subject: &Subject, pdf_data: &PdfData) -> Result<Vec<u8>, UserError> {
    let mut openings = Vec::new();
    for (record, shown) in &pdf_data.source_records {
        let open = private::openings(workspace, record)?.into_iter();
        openings.extend(open.filter(|opening| shown.contains(&opening.name.as_str())));
    }
    openings.sort_by(|one: &Opening, other| (one.record, &one.name).cmp(&(other.record, &other.name)));
    match export::evidence(&workspace.node, subject, openings) {
        Err(error) if error.code == ErrorCode::NodeUnknown => Err(UserError::new(ErrorCode::PaperEvidenceTooLarge)),
        evidence => evidence,
    }
}

/// A time zone's offset from UTC at `time`, in seconds.
fn utc_offset_seconds(zone: &impl chrono::TimeZone, time: Time) -> i32 {
    let utc = chrono::DateTime::from_timestamp_millis(time.millis());
    utc.map_or(0, |utc| {
        utc.with_timezone(zone).fixed_offset().offset().local_minus_utc()
    })
}

/// Dispatches to the system that builds this kind of PDF for this view.
fn build_pdf_data(workspace: &Workspace, kind: PdfKind, view: &View) -> Result<PdfData, UserError> {
    use super::contracts::pdf as contracts;
    use super::credit::pdf as credit;
    use super::customs::pdf as customs;
    use crate::business::marketplace::pdf as orders;
    match (kind, view) {
        (PdfKind::Quotation, View::Order(order)) => orders::quotation(workspace, order),
        (PdfKind::OrderConfirmation, View::Order(order)) => orders::confirmation(workspace, order),
        (PdfKind::Invoice, View::Invoice(invoice)) => orders::invoice(workspace, invoice),
        (PdfKind::PackingList, View::Shipment(shipment)) => orders::packing_list(workspace, shipment),
        (PdfKind::Contract, View::Contract(contract)) => contracts::contract(workspace, contract),
        (PdfKind::Penalties, View::Contract(contract)) => contracts::penalties(workspace, contract),
        (PdfKind::CreditReport, View::Inquiry(inquiry)) => credit::inquiry_report(workspace, inquiry),
        (PdfKind::CreditReport, View::Credit(file)) => credit::own_report(workspace, file),
        (PdfKind::CustomsCase, View::Filing(filing)) => customs::case_pdf(workspace, filing),
        _ => Err(UserError::new(ErrorCode::PaperOfAnother).at("subject")),
    }
}

/// Builds the list of source records at the end of a PDF and adds the subjects it names to `findings`.
fn source_list(
    workspace: &Workspace,
    subject: &Subject,
    pdf_data: &PdfData,
    findings: &mut DisclosureScan,
) -> Result<DocumentSource, UserError> {
    let head = workspace.node.head().ok_or_else(too_early_error)?;
    let mut records = Vec::new();
    for (record, _) in &pdf_data.source_records {
        if let Some(stored) = workspace.node.record(record)? {
            let decoded = timeline::decode(stored)?;
            let record = &decoded.stored.record;
            // Attribute a record to the PDF's subject where possible: a shipment's reader wants to see that it was
            // packed, not which items were.
            let own = !systems::is_sink(subject)
                && review::written_subjects(&decoded.payload, record.party()).contains(subject);
            let about = if own {
                subject.clone()
            } else {
                direct_exchange::main_subject(record)?
            };
            findings.add_subject(&about);
            records.push(SourceRecord {
                record: record.id(),
                kind: record.kind().without_form().to_owned(),
                about: names::row(workspace, &about)?.number,
                by: names::party_name(workspace, record.party())?,
                at: decoded.stored.time,
            });
        }
    }
    records.sort_by_key(|entry| entry.at);
    let genesis = workspace.node.genesis();
    Ok(DocumentSource {
        by: names::party_name(workspace, &workspace.identity().party)?,
        subject: subject.clone(),
        record: pdf_data.record,
        network: genesis.name().to_owned(),
        network_id: workspace.node.network(),
        height: head.height,
        time: head.time,
        utc_offset: |time| utc_offset_seconds(&chrono::Local, time),
        records,
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn utc_offset_follows_daylight_saving_at_printed_time() {
        let hours = |time: &str| super::utc_offset_seconds(&chrono_tz::Europe::Berlin, time.parse().unwrap()) / 3600;
        assert_eq!(hours("2026-03-29T00:59:59.000Z"), 1);
        assert_eq!(hours("2026-03-29T01:00:00.000Z"), 2);
    }
}
