//! Exports a report as a PDF, with the list of its source records and, on request, the evidence for its
//! addressee.

use super::audience;
use super::disclosure::DisclosureScan;
use super::report::{self, PdfContent, PdfDocument};
use super::types::ExportReply;
use base::convert::parse_language;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use customs::report::pdf::case_pdf;
use finance::credit::pdf::{inquiry_report, own_report};
use ledger::disclosure::Audience;
use ledger::{Opening, Subject};
use node::NodeError;
use print::format::utc_offset_seconds;
use print::report::{DocumentSource, SourceRecord};
use serde_json::json;
use systems::shared::goods::LocalText;
use trade::contracts::pdf::penalties_pdf;
use trade::papers::render::consignment::ShownFields;
use trade::papers::report_data::PdfData;
use trade::papers::types::PdfKind;
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::query::{disclosures, evidence, names, timeline, views};
use workspace::records::subjects::{main_subject, written_subjects};
use workspace::records::{pieces, private};

/// Exports a report about a subject. The evidence for its addressee is embedded only on request; if it cannot be
/// obtained, the document says so.
pub(crate) fn export_pdf(
    workspace: &Workspace,
    kind: PdfKind,
    subject: &Subject,
    language: &str,
    embed: bool,
) -> Result<ExportReply> {
    let language = parse_language(language)?;
    let unknown = || ErrorCode::UnknownSubject.at("subject").with("value", subject);
    let view = views::confirmed_view(workspace, subject)?.ok_or_else(unknown)?;
    let pdf_data = build_pdf_data(workspace, kind, &view)?;
    let evidence = if embed {
        EmbeddedEvidence::build(workspace, subject, &pdf_data.source_records)?
    } else {
        EmbeddedEvidence::default()
    };
    if evidence.file.is_none() {
        evidence::verify_subject(workspace, subject)?;
    }
    let mut findings = DisclosureScan::default();
    let document = PdfDocument {
        source: DocumentSource {
            evidence_omitted: evidence.is_omitted,
            ..source_list(workspace, subject, &pdf_data, &mut findings)?
        },
        content: pdf_data.content,
    };
    let file = report::render(&document, language, evidence.file.as_deref())?;
    findings.scan_pdf(&document);
    evidence.file.iter().for_each(|file| findings.scan_json(file));
    let kind = json!(kind);
    let name = super::file_name(subject, "pdf");
    let name = format!("{}-{name}", kind.as_str().unwrap_or_default());
    Ok(evidence.describe(super::export_reply(workspace, name, &file, findings)?))
}

/// The evidence in a PDF; by default none was requested.
#[derive(Default)]
pub(crate) struct EmbeddedEvidence {
    pub(crate) file: Option<Vec<u8>>,
    addressee: Option<LocalText>,
    /// It was requested, and the validators do not give it.
    is_omitted: bool,
}

impl EmbeddedEvidence {
    /// Builds the evidence for a document's addressee, opening the private fields that the document shows.
    pub(crate) fn build(workspace: &Workspace, subject: &Subject, shown: &ShownFields) -> Result<Self> {
        let omitted = Self {
            is_omitted: true,
            ..Self::default()
        };
        let Some(view) = views::confirmed_view(workspace, subject)? else {
            return Ok(omitted);
        };
        let addressee = audience::addressee(workspace, subject, &view)?;
        let audience = addressee.as_ref().map_or(Audience::Public, audience::audience_of);
        let mut openings = Vec::new();
        for (record, shown) in shown {
            let open = private::readable_openings(workspace, record)?.into_iter();
            openings.extend(open.filter(|opening| shown.iter().any(|field| *field == pieces::field_of(&opening.name))));
        }
        openings.order_by(|one: &Opening, other| (one.record, &one.name).cmp(&(other.record, &other.name)));
        openings.dedup_by(|next, previous| (next.record, &next.name) == (previous.record, &previous.name));
        match disclosures::build(workspace, subject, &audience, openings) {
            Ok(file) => Ok(Self {
                file: Some(file),
                addressee: addressee.map(|who| names::display_name(workspace, &who)).transpose()?,
                is_omitted: false,
            }),
            Err(error) if error.code == NodeError::StatementTooLarge.code() => {
                Err(ErrorCode::PaperEvidenceTooLarge.into())
            }
            Err(error) => {
                tracing::info!(code = error.code, "no evidence embedded");
                Ok(omitted)
            }
        }
    }

    /// Adds to a reply for whom the evidence was made, or that it is missing.
    pub(crate) fn describe(self, reply: ExportReply) -> ExportReply {
        ExportReply {
            addressee: self.addressee,
            evidence_omitted: self.is_omitted.then_some(true),
            ..reply
        }
    }
}

/// Builds the list of source records at the end of a PDF and adds the subjects it names to `findings`.
fn source_list(
    workspace: &Workspace,
    subject: &Subject,
    pdf_data: &PdfData<PdfContent>,
    findings: &mut DisclosureScan,
) -> Result<DocumentSource> {
    let head = workspace.node.head().ok_or(ErrorCode::PaperTooEarly)?;
    let mut records = Vec::new();
    for (record, _) in &pdf_data.source_records {
        if let Some(stored) = workspace.node.record(record)? {
            let decoded = timeline::decode(workspace, stored)?;
            let record = &decoded.stored.record;
            // Attribute a record to the PDF's subject where possible: a shipment's reader wants to see that it was
            // packed, not which items were.
            let own =
                !systems::is_sink(subject) && written_subjects(&decoded.payload, record.party()).contains(subject);
            let about = if own { subject.clone() } else { main_subject(record)? };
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
    records.order_by_key(|entry| entry.at);
    let genesis = workspace.node.genesis();
    Ok(DocumentSource {
        by: names::party_name(workspace, &workspace.party())?,
        subject: subject.clone(),
        record: pdf_data.record,
        network: genesis.name().to_owned(),
        network_id: workspace.node.network(),
        height: head.height,
        time: workspace.as_of(head.time),
        utc_offset: |time| utc_offset_seconds(&node::time_zone::firm_zone(), time),
        records,
        evidence_omitted: false,
    })
}

/// The content of this kind of report for this view.
fn build_pdf_data(workspace: &Workspace, kind: PdfKind, view: &View) -> Result<PdfData<PdfContent>> {
    Ok(match (kind, view) {
        (PdfKind::Penalties, View::Contract(view)) => penalties_pdf(workspace, view)?.map(PdfContent::Penalties),
        (PdfKind::CreditReport, View::Inquiry(view)) => inquiry_report(workspace, view)?.map(PdfContent::CreditReport),
        (PdfKind::CreditReport, View::Credit(view)) => own_report(workspace, view)?.map(PdfContent::CreditReport),
        (PdfKind::CustomsCase, View::Filing(view)) => case_pdf(workspace, view)?.map(PdfContent::CustomsCase),
        _ => return Err(ErrorCode::PaperOfAnother.at("subject")),
    })
}

#[cfg(test)]
mod tests {
    use print::format;

    #[test]
    fn utc_offset_follows_daylight_saving_at_printed_time() {
        let hours = |time: &str| format::utc_offset_seconds(&chrono_tz::Europe::Berlin, time.parse().unwrap()) / 3600;
        assert_eq!(hours("2026-03-29T00:59:59.000Z"), 1);
        assert_eq!(hours("2026-03-29T01:00:00.000Z"), 2);
    }
}
