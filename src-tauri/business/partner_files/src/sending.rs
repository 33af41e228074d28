//! Completes an advice for a partner on another ledger, signs it, and makes its evidence: the partner file. An *advice*
//! states an order, a shipment or a recall. It is signed as the private fields of one record, and the file proves that
//! record and discloses their values.

use crate::advice::{Advice, HEAD_FIELD};
use crate::describe::Outgoing;
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use goods::supply_chain::foreign_keys::{foreign_key, own_subject};
use goods::supply_chain::recalls::recall_cases::{self, Case};
use goods::supply_chain::recalls::recall_types::RecallStatus;
use ledger::disclosure::{Audience, Disclosure};
use ledger::{Hash, Subject};
use recall::cases::{buyer_recalls, by_file, file_answers};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::time::{Duration, Instant};
use systems::shared::annotation::{Annotation, notes_subject};
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, Payload, SubjectType};
use trade::billing::query::read_invoice;
use workspace::hooks::traits::StorageHooks;
use workspace::open_ledger::Workspace;
use workspace::query::{disclosures, recalls};
use workspace::records::details::{self, Details, DetailsReader, Merge};
use workspace::records::private;
use workspace::records::submit::POLL_INTERVAL;
use workspace::signing::plan::Plan;

/// How long an alliance may take to confirm the advice.
pub(crate) const CONFIRMATION_TIMEOUT: Duration = Duration::from_secs(20);

/// The record of an advice that names a partner, as details about its [`advices_key`].
#[derive(Serialize, Deserialize)]
pub(super) struct SentAdvice(Hash);

impl Details for SentAdvice {
    const NAME: &'static str = "advice_sent";
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    /// Every version is kept, because erasing a name must find each advice that holds it.
    const MERGE: Merge = Merge::EveryVersion;
}

/// The advices are listed apart from the partner's own details. Reading one of those, such as its terms, would
/// otherwise pass over a record for every letter.
fn advices_key(workspace: &Workspace, partner: &Subject) -> Result<Subject> {
    foreign_key(workspace, &format!("advices {partner}"))
}

/// Erases a partner's name from the advices that we have sent.
pub struct Advices;

impl StorageHooks for Advices {
    fn personal_fields(&self, workspace: &Workspace, partner: &Subject) -> Result<Vec<(Hash, &'static str)>> {
        let reader = DetailsReader::new(workspace)?;
        let mut records = reader.versions::<SentAdvice>(&advices_key(workspace, partner)?)?;
        // Earlier releases listed them on the partner itself.
        records.extend(reader.versions::<SentAdvice>(partner)?);
        let mut fields = Vec::new();
        for record in records {
            let sent = private::read_private_field::<SentAdvice>(workspace, &record, SentAdvice::NAME)?;
            fields.extend(sent.map(|sent| (sent.0, HEAD_FIELD)));
        }
        Ok(fields)
    }
}

/// Signs the advice and returns its evidence.
pub fn sign(workspace: &Workspace, outgoing: Outgoing<'_>) -> Result<Vec<u8>> {
    let partner = outgoing.recipient();
    // A new subject keeps earlier advices out of the file, and a statement may name any of this type.
    let about = own_subject(
        workspace,
        SubjectType::Partner,
        &format!("advice.{}", hex::encode(node::random::<16>()?)),
    )?;
    let annotation = details::annotation(workspace, &about, false)?;
    let payload = match (&outgoing.advice.order, &outgoing.advice.shipment) {
        (Some(_), _) => Payload::MarketplaceAnnotated(annotation),
        (_, Some(_)) => Payload::LogisticsAnnotated(annotation),
        _ => Payload::SupplyChainAnnotated(annotation),
    };
    let fields = base::json::from_value(json!(outgoing.advice)).map_err(UserError::bad_reply)?;
    let mut plan = Plan::new(workspace);
    // The links come first, so that a carbon copy of them needs no advice.
    plan.add(outgoing.changes)?;
    let mut changes = Vec::new();
    let record = plan.add(vec![(payload, fields)])?.pop().ok_or(ErrorCode::BadRecord)?;
    for named in &outgoing.named {
        let key = advices_key(workspace, named)?;
        changes.push(details::change(plan.after(), &key, &SentAdvice(record))?);
    }
    plan.add(changes)?;
    plan.sign()?;
    let started = Instant::now();
    while workspace.node.record(&record)?.is_none() {
        if started.elapsed() > CONFIRMATION_TIMEOUT {
            return Err(ErrorCode::ExportUnreachable.into());
        }
        std::thread::sleep(POLL_INTERVAL);
    }
    let notes = notes_subject(&workspace.party(), &about, false);
    let closed = disclosures::build(workspace, &notes, &Audience::Partner(partner), Vec::new())?;
    let mut file = Disclosure::parse(&closed).map_err(UserError::bad_reply)?;
    file.openings = private::readable_openings(workspace, &record)?;
    file.openings.order_by(|one, other| one.name.cmp(&other.name));
    file.to_bytes().map_err(UserError::bad_reply)
}

/// Adds every recall of the advice's lots that is not withdrawn, so that goods are never advised without their recalls.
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

/// An invoice travels with its first order.
pub(crate) fn order_of(workspace: &Workspace, invoice: &Subject) -> Result<Subject> {
    let invoice = read_invoice(&workspace.pending(), invoice)?;
    let first_order = invoice.orders().next().ok_or(ErrorCode::PartnerFileNoOrder)?;
    Ok(first_order.clone())
}

/// Writes the advice about an order, an invoice or a shipment.
pub fn describe(workspace: &Workspace, outgoing: &mut Outgoing<'_>, subject: &Subject) -> Result<()> {
    describe_without_sheets(workspace, outgoing, subject)?;
    let partner = outgoing.recipient();
    crate::data_sheets::add_to_advice(workspace, &mut outgoing.advice, &partner)
}

/// Like [`describe`], for a connection, which may carry the data sheets apart.
pub(crate) fn describe_without_sheets(
    workspace: &Workspace,
    outgoing: &mut Outgoing<'_>,
    subject: &Subject,
) -> Result<()> {
    match subject.subject_type() {
        SubjectType::Invoice => outgoing.add_order(&order_of(workspace, subject)?)?,
        SubjectType::Order => outgoing.add_order(subject)?,
        _ => outgoing.add_shipment(subject)?,
    }
    outgoing.add_invoices()?;
    outgoing.add_document_ids()?;
    let has_invoices = outgoing
        .advice
        .order
        .as_ref()
        .is_some_and(|order| order.invoices.is_some());
    // The invoices are left out if this computer cannot read their amounts, and the file would miss its purpose.
    if subject.is_a(SubjectType::Invoice) && !has_invoices {
        return Err(ErrorCode::DetailsNotHere.into());
    }
    let partner = outgoing.recipient();
    crate::statements::add_to_advice(workspace, outgoing)?;
    add_recalls(workspace, &mut outgoing.advice, &partner)
}

/// Writes the notice of a recall, our answer to the supplier's, or the report to the supplier of its goods.
pub fn describe_recall(workspace: &Workspace, outgoing: &mut Outgoing<'_>, id: &str) -> Result<Case> {
    let partner = outgoing.recipient();
    let case = recall_cases::require(workspace, id)?;
    let mut report = buyer_recalls::stated_to(workspace, &case, &PartyRef::Partner(partner.clone()))?;
    if let Some(report) = &mut report {
        for ours in std::mem::take(&mut report.lots) {
            report
                .lots
                .extend(outgoing.link_of(&ours)?.and_then(|link| link.theirs));
        }
    }
    let advice = &mut outgoing.advice;
    advice.report = report;
    advice.recalls.extend(by_file::stated_to(workspace, &case, &partner)?);
    advice.answer = file_answers::to_supplier(workspace, &case, &partner)?;
    if advice.recalls.is_empty() && advice.answer.is_none() && advice.report.is_none() {
        return Err(ErrorCode::RecallHolder.at("partner").with("value", partner));
    }
    Ok(case)
}
