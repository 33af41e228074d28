//! Builds the PDF of a customs case. With its evidence embedded, it is all an officer needs offline.

use super::{CustomsCase, Origin};
use crate::cases::case::{self, weighted_findings};
use crate::cases::concerns::DeskConcerns;
use crate::cases::enclosed::parse_record_id;
use crate::cases::trade_documents::{DETAILS_FIELD, filed_documents};
use crate::trade_documents::TradeDocuments;
use crate::valuation::{Basis, Valuation};
use ::goods::concerns::types::ConcernKind;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use systems::Payload;
use systems::customs::view::FilingView;
use systems::shared::goods::{LocalText, PartyRef};
use systems::shared::money::{Money, minor_digits};
use trade::papers::report_data::{PdfData, letterhead};
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::query::{days, names, timeline, views};
use workspace::records::private::{self, read_private_field};

/// Builds the PDF content for a declaration and its processing history.
pub fn case_pdf(workspace: &Workspace, view: &FilingView) -> Result<PdfData<CustomsCase>> {
    let subject = &view.subject;
    let owner = subject.owner().ok_or(ErrorCode::PaperOfAnother)?;
    let (consignment, documents) = filed_documents(workspace, view)?;
    let newest = view
        .versions
        .last()
        .and_then(|version| parse_record_id(&version.record));
    let values = newest.map(|record| read_private_field(workspace, &record, "values"));
    let persons = newest.map(|record| read_private_field(workspace, &record, "persons"));
    let mut source_records = Vec::new();
    let mut lot_origins = Vec::new();
    for decoded in timeline::history(workspace, subject)? {
        // The filing's history also holds the shipment's movements and decisions on other filings.
        let about_this_filing = decoded
            .payload
            .body()
            .get("filing")
            .is_some_and(|about| *about == view.subject.as_str());
        let disclosed_fields = match &decoded.payload {
            Payload::FilingMade(_) | Payload::FilingAmended(_) => {
                vec![private::ENCLOSED_FIELD, DETAILS_FIELD, "persons", "valuation", "values"]
            }
            Payload::DocumentSupplied(_) => vec!["note"],
            _ if about_this_filing => Vec::new(),
            _ => continue,
        };
        source_records.push((decoded.stored.record.id(), disclosed_fields));
    }
    for origin in case::lot_origins(workspace, &consignment)? {
        let record = parse_record_id(&origin.record);
        lot_origins.push(Origin {
            name: names::row(workspace, &origin.lot)?.name,
            lot: names::number_of(&origin.lot),
            maker: manufacturer_name(workspace, &origin.lot)?,
            place: origin.place,
            at: origin.at.map(|at| days::end_of(days::day_of_event(&at))).transpose()?,
            record,
        });
        source_records.extend(record.map(|record| (record, Vec::new())));
    }
    let authority = view.declaration.authority;
    Ok(PdfData {
        content: CustomsCase {
            declarant: letterhead(workspace, &PartyRef::Party(owner))?,
            authority: authority
                .map(|authority| letterhead(workspace, &PartyRef::Party(authority)))
                .transpose()?,
            shipment: consignment.shipment.number.clone(),
            values: values.transpose()?.flatten(),
            customs_value: customs_value(&documents),
            persons: persons.transpose()?.flatten(),
            findings: finding_texts(workspace, subject, &documents)?,
            origins: lot_origins,
            filing: view.clone(),
        },
        record: None,
        source_records,
    })
}

fn customs_value(documents: &TradeDocuments) -> Option<(Basis, Money)> {
    let valuation = Valuation::from_declared(documents.declaration.as_ref()?)?;
    let amount = valuation.value?.to_minor(minor_digits(&valuation.currency).into())?;
    let currency = valuation.currency;
    Some((valuation.basis, Money { amount, currency }))
}

/// The texts of the concerns about the goods, such as a recall, followed by the findings of the checks.
fn finding_texts(workspace: &Workspace, filing: &Subject, documents: &TradeDocuments) -> Result<Vec<LocalText>> {
    let mut concerns = ::goods::concerns::of(workspace, filing)?;
    // The report already shows this filing's own decisions, and the findings name missing certificates.
    concerns
        .found
        .retain(|concern| concern.subject != *filing && concern.kind != ConcernKind::MissingCertificate);
    let reasons = crate::worklist::concerns::reasons(&DeskConcerns {
        is_recall_unknown: concerns.unknown.contains(&ConcernKind::Recall),
        found: concerns.found,
        is_reopened: false,
    });
    let mut texts = Vec::from_iter(reasons.into_iter().map(|reason| reason.text));
    let findings = weighted_findings(workspace, documents)?;
    texts.extend(findings.into_iter().map(|found| found.finding.reason));
    Ok(texts)
}

/// The manufacturer of a lot: its owner, unless the lot names another.
fn manufacturer_name(workspace: &Workspace, lot: &Subject) -> Result<LocalText> {
    let other = match views::confirmed_view(workspace, lot)? {
        Some(View::Lot(view)) => view.maker,
        _ => None,
    };
    match other.or(lot.owner().map(PartyRef::Party)) {
        Some(who) => names::display_name(workspace, &who),
        None => Ok(LocalText::default()),
    }
}
