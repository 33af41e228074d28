//! Makes the file for a partner on another ledger: a document with the evidence of a signed advice, or that alone.

use super::types::SentFile;
use base::convert::parse_subject;
use base::error::{ErrorCode, Result, UserError};
use base::platform::file_name;
use base::replies::GeneratedFile;
use base::sort::IndirectSort;
use goods::supply_chain::recalls::recall_cases;
use goods::supply_chain::recalls::recall_types::RecallStatus;
use goods::supply_chain::receiving::suppliers::own_subject;
use ledger::disclosure::{Audience, Disclosure};
use ledger::{Hash, Subject};
use partner_files::advice::{Advice, HEAD_FIELD, Lot, Side};
use partner_files::describe::Outgoing;
use recall::cases::{by_file, file_answers, files};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::time::{Duration, Instant};
use systems::Payload;
use systems::shared::annotation::{Annotation, notes_subject};
use systems::shared::goods::PartyRef;
use trade::billing::query::read_invoice;
use trade::papers::issued::{self, Wanted};
use trade::papers::render::wording::Languages;
use trade::papers::types::PdfKind;
use workspace::hooks::traits::StorageHooks;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{disclosures, names, recalls};
use workspace::records::details::{self, Details, DetailsReader, Merge};
use workspace::records::private;
use workspace::records::submit::POLL_INTERVAL;
use workspace::signing::correction::Correction;
use workspace::signing::review;

/// How long an alliance may take to confirm the advice.
const CONFIRMATION_TIMEOUT: Duration = Duration::from_secs(20);

/// Details about a partner: the record of an advice that names it.
#[derive(Serialize, Deserialize)]
pub(super) struct SentAdvice(Hash);

impl Details for SentAdvice {
    const NAME: &'static str = "advice_sent";
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    const MERGE: Merge = Merge::EveryVersion;
}

/// Erases a partner's name from the advices that we have sent.
pub(crate) struct Advices;

impl StorageHooks for Advices {
    fn personal_fields(&self, workspace: &Workspace, partner: &Subject) -> Result<Vec<(Hash, &'static str)>> {
        let mut fields = Vec::new();
        for record in DetailsReader::new(workspace)?.versions::<SentAdvice>(partner)? {
            let sent = private::read_private_field::<SentAdvice>(workspace, &record, SentAdvice::NAME)?;
            fields.extend(sent.map(|sent| (sent.0, HEAD_FIELD)));
        }
        Ok(fields)
    }
}

/// Signs the advice and returns its evidence.
fn evidence(workspace: &Workspace, outgoing: Outgoing<'_>, partner: &Subject) -> Result<Vec<u8>> {
    // A new subject keeps earlier advices out of the file, and a statement may name any of this type.
    let about = own_subject(
        workspace,
        "partner",
        &format!("advice.{}", hex::encode(node::random::<16>()?)),
    )?;
    let annotation = details::annotation(workspace, &about, false)?;
    let payload = match (&outgoing.advice.order, &outgoing.advice.shipment) {
        (Some(_), _) => Payload::MarketplaceAnnotated(annotation),
        (_, Some(_)) => Payload::LogisticsAnnotated(annotation),
        _ => Payload::SupplyChainAnnotated(annotation),
    };
    let fields = base::json::from_value(json!(outgoing.advice)).map_err(UserError::bad_reply)?;
    let mut plan = Correction::begin(None)?;
    let mut changes = outgoing.changes;
    let record = plan
        .add(workspace, vec![(payload, fields)])?
        .pop()
        .ok_or(ErrorCode::BadRecord)?;
    for named in &outgoing.named {
        changes.push(details::change(workspace, named, &SentAdvice(record))?);
    }
    plan.add(workspace, changes)?;
    review::sign(workspace, &plan.review(workspace)?.review, None)?;
    let started = Instant::now();
    while workspace.node.record(&record)?.is_none() {
        if started.elapsed() > CONFIRMATION_TIMEOUT {
            return Err(ErrorCode::ExportUnreachable.into());
        }
        std::thread::sleep(POLL_INTERVAL);
    }
    let notes = notes_subject(&workspace.party(), &about, false);
    let closed = disclosures::build(workspace, &notes, &Audience::Partner(partner.clone()), Vec::new())?;
    let mut file = Disclosure::parse(&closed).map_err(UserError::bad_reply)?;
    file.openings = private::readable_openings(workspace, &record)?;
    file.openings.order_by(|one, other| one.name.cmp(&other.name));
    file.to_bytes().map_err(UserError::bad_reply)
}

/// The document that this partner would be mailed anyway.
fn usual_paper(advice: &Advice) -> Option<PdfKind> {
    match (&advice.order, &advice.head.sides) {
        (Some(order), _) if order.cancelled => None,
        (Some(order), _) if order.sender_sells => Some(PdfKind::OrderConfirmation),
        (Some(_), _) => Some(PdfKind::PurchaseOrder),
        _ if advice.shipment.as_ref()?.cancelled => None,
        (_, Some([Side::Sender, Side::Recipient])) => Some(PdfKind::PackingList),
        (_, Some([Side::Sender, _])) => Some(PdfKind::ShippingInstruction),
        _ => None,
    }
}

/// The PDF, if the subject has this document yet. It is revised where needed, since it must agree with its data.
fn document(
    workspace: &Workspace,
    subject: &Subject,
    paper: PdfKind,
    evidence: &[u8],
) -> Result<Option<GeneratedFile>> {
    let options = trade::papers::options::options(workspace, subject.as_str())?;
    let Some(choice) = options.papers.into_iter().find(|choice| choice.paper == paper) else {
        return Ok(None);
    };
    let languages = Languages::parse(&options.language)?;
    let (file, _) = issued::print(
        workspace,
        &[(choice, subject.clone())],
        Wanted::parse(Some("next")),
        |_| false,
        |documents| {
            let document = documents.first().ok_or(ErrorCode::PaperTooEarly)?;
            let content = document.to_pdf(languages, workspace.clock.now(), Some(evidence))?;
            Ok(GeneratedFile::inline(
                file_name(&paper.code(), &document.file_number(), "pdf"),
                &content,
            ))
        },
    )?;
    Ok(Some(file))
}

/// Goods never go out without their recalls.
fn add_recalls(workspace: &Workspace, advice: &mut Advice, partner: &Subject) -> Result<()> {
    let lots = Vec::from_iter(advice.lots.iter().map(|lot| lot.id.clone()));
    // A lot does not inherit the recall of its items, but their shipment does.
    let mut goods = lots.clone();
    goods.extend(advice.shipment.as_ref().map(|one| one.ids.id.clone()));
    if lots.is_empty() || recalls::collect_recalls(workspace, &goods)?.is_empty() {
        return Ok(());
    }
    for case in recall_cases::all(workspace)?
        .iter()
        .filter(|case| case.status() != RecallStatus::Withdrawn)
    {
        let stated = by_file::stated_to(workspace, case, partner)?;
        advice
            .recalls
            .extend(stated.filter(|recall| lots.iter().any(|lot| recall.lots.contains(lot))));
    }
    Ok(())
}

/// Writes the advice about a subject, and returns its document. An invoice travels with its first order.
fn describe(workspace: &Workspace, outgoing: &mut Outgoing<'_>, subject: &Subject) -> Result<Option<PdfKind>> {
    let invoice = (subject.type_name() == "invoice").then(|| read_invoice(&PendingView::new(workspace), subject));
    let invoice = invoice.transpose()?;
    match &invoice {
        Some(invoice) => outgoing.add_order(&parse_subject(
            invoice.orders().next().ok_or(ErrorCode::PartnerFileNoOrder)?,
        )?)?,
        None if subject.type_name() == "order" => outgoing.add_order(subject)?,
        None => outgoing.add_shipment(subject)?,
    }
    outgoing.add_invoices()?;
    outgoing.add_document_ids()?;
    match invoice.zip(outgoing.advice.order.as_ref()) {
        Some((_, order)) if order.invoices.is_none() => Err(ErrorCode::DetailsNotHere.into()),
        Some((invoice, _)) => Ok((!invoice.cancelled).then_some(PdfKind::Invoice)),
        None => Ok(usual_paper(&outgoing.advice)),
    }
}

fn bare(kind: &str, number: &str, file: &[u8]) -> GeneratedFile {
    GeneratedFile::inline(file_name(kind, number, "evidence.json"), file)
}

/// The notice of a recall, or our answer to the supplier's.
fn recall_file(
    workspace: &Workspace,
    mut outgoing: Outgoing<'_>,
    about: &str,
    partner: &Subject,
    is_bare: bool,
) -> Result<GeneratedFile> {
    let case = recall_cases::require(workspace, about)?;
    let stated = by_file::stated_to(workspace, &case, partner)?;
    outgoing.advice.answer = file_answers::to_supplier(workspace, &case, partner)?;
    if stated.is_none() && outgoing.advice.answer.is_some() {
        return Ok(bare(
            "recall-answer",
            &case.details.number,
            &evidence(workspace, outgoing, partner)?,
        ));
    }
    outgoing
        .advice
        .recalls
        .push(stated.ok_or_else(|| ErrorCode::RecallHolder.at("partner").with("value", partner))?);
    let file = evidence(workspace, outgoing, partner)?;
    if is_bare || case.status() == RecallStatus::Withdrawn {
        Ok(bare("recall", &case.details.number, &file))
    } else {
        files::letter_with(workspace, about, partner.as_str(), &file)
    }
}

/// `about` is an order, an invoice, a shipment, or the id or number of a recall.
pub(super) fn make(workspace: &Workspace, about: &str, partner: &str, is_bare: bool) -> Result<SentFile> {
    let partner = names::subject_of(&names::survivor(
        workspace,
        &PartyRef::Partner(parse_subject(partner)?),
    )?);
    let mut outgoing = Outgoing::to(workspace, &partner)?;
    let Ok(subject) = about.parse::<Subject>() else {
        return Ok(SentFile {
            file: recall_file(workspace, outgoing, about, &partner, is_bare)?,
            lots_without_serials: Vec::new(),
        });
    };
    let paper = describe(workspace, &mut outgoing, &subject)?.filter(|_| !is_bare);
    add_recalls(workspace, &mut outgoing.advice, &partner)?;
    let omitted = outgoing.advice.lots.iter().filter(|lot| lot.omitted_serials.is_some());
    let lots_without_serials = omitted.map(Lot::carton_number).collect();
    let file = evidence(workspace, outgoing, &partner)?;
    let printed = paper
        .map(|paper| document(workspace, &subject, paper, &file))
        .transpose()?
        .flatten();
    Ok(SentFile {
        file: printed.unwrap_or_else(|| bare(subject.type_name(), &names::number_of(&subject), &file)),
        lots_without_serials,
    })
}
