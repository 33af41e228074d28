//! Decides whether a partner's file revises a known document, or holds another document under the same number. A firm
//! that restores a backup forgets its latest documents: it may send order SO-7, restore, and number another order SO-7.
//! So a file gives each document an id as well, and lists the periods that its sender has lost. A [`Link`] is what we
//! remember of the sender's earlier files about a document.

use super::advice::{Advice, Ids};
use super::file::PartnerFile;
use super::intake::Intake;
use super::invoices::newest_statement;
use super::links::{Link, Links};
use super::types::PartnerFileOutcome as Outcome;
use base::error::{ErrorCode, Result, UserError};
use goods::supply_chain::foreign_keys::own_subject;
use ledger::Subject;
use systems::SubjectType;
use workspace::backup::restores;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::records::subjects::first_id;

/// The id of one of our documents: a prefix of the id of its first record, or `None` until that record is confirmed.
/// The id survives a correction, a move to another ledger and a restore, since a copy names its original.
fn id_of(workspace: &Workspace, subject: &Subject) -> Result<Option<String>> {
    let first = workspace.node.history(subject, 0, 1)?.pop().map(|stored| stored.record);
    Ok(first.as_ref().map(first_id).map(hex::encode))
}

/// Adds the ids of the advice's documents, and the periods that our ledger has lost.
pub(super) fn add_ids_to_advice(workspace: &Workspace, advice: &mut Advice) -> Result<()> {
    advice.head.lost = restores::lost_periods(workspace)?;
    if let Some(shipment) = &mut advice.shipment {
        shipment.ids.document = id_of(workspace, &shipment.ids.id)?;
    }
    let Some(order) = &mut advice.order else {
        return Ok(());
    };
    order.ids.document = id_of(workspace, &order.ids.id)?;
    for invoice in order.invoices.iter().flatten() {
        let subject = own_subject(workspace, SubjectType::Invoice, &invoice.number)?;
        if let Some(id) = id_of(workspace, &subject)? {
            order.invoice_ids.insert(invoice.number.clone(), id);
        }
    }
    Ok(())
}

/// Our subject that the file names as our copy (`ids.yours`). `None` if it names none, or if we have restored a backup
/// and given that number to another document.
pub(super) fn named_copy(workspace: &Workspace, ids: &Ids) -> Result<Option<Subject>> {
    let Some(ours) = &ids.yours else { return Ok(None) };
    if differ(&id_of(workspace, ours)?, &ids.your_document) {
        return Ok(None);
    }
    Ok(Some(ours.clone()))
}

/// Whether two ids are known to be those of different documents. An unconfirmed document and a file of an earlier
/// release have no id, and the number alone then decides.
pub(super) fn differ(one: &Option<String>, other: &Option<String>) -> bool {
    one.is_some() && other.is_some() && one != other
}

/// The file's order and shipment. Its invoices have their ids in the order's `invoice_ids`.
fn main_documents(advice: &Advice) -> impl Iterator<Item = &Ids> {
    let order = advice.order.iter().map(|order| &order.ids);
    order.chain(advice.shipment.iter().map(|shipment| &shipment.ids))
}

/// The id that a file gives its order or shipment.
pub(super) fn stated_id<'a>(advice: &'a Advice, theirs: &Subject) -> Option<&'a String> {
    main_documents(advice).find(|ids| ids.id == *theirs)?.document.as_ref()
}

/// What the sender's earlier files have said under the same number.
fn known_link(intake: &Intake<'_>, ids: &Ids) -> Result<Option<Link>> {
    let Some(ours) = intake.find(ids)? else {
        return Ok(None);
    };
    let links = Links::read(intake.plan.after(), &ours)?;
    Ok(links.of(&intake.partner).and_then(|link| link.about(&ids.id)).cloned())
}

/// The conflict of a file that has another document under a number which the sender has sent before.
pub(super) fn reused_number(intake: &Intake<'_>) -> Result<Option<UserError>> {
    let advice = &intake.file.advice;
    let mut reused = Vec::new();
    for ids in main_documents(advice) {
        let known = known_link(intake, ids)?.and_then(|link| link.document);
        if differ(&known, &ids.document) {
            reused.push(number_of(&ids.id));
        }
    }
    for (number, stated) in advice.order.iter().flat_map(|order| &order.invoice_ids) {
        let known = newest_statement(intake.plan.after(), &intake.partner, number)?;
        if known.is_some_and(|(_, link)| link.invoice_ids.get(number).is_some_and(|known| known != stated)) {
            reused.push(number.clone());
        }
    }
    if reused.is_empty() {
        return Ok(None);
    }
    Ok(Some(
        ErrorCode::PartnerFileOtherDocument.with("number", reused.join(", ")),
    ))
}

/// Whether the sender of a file has lost, in a restore, the file that a link remembers.
pub(super) fn has_forgotten(file: &PartnerFile, link: &Link) -> bool {
    let Some(last) = link.as_of else { return false };
    file.advice.head.lost.iter().any(|period| match &link.restores {
        Some(known) => period.after < last && !known.contains(&period.until),
        None => period.contains(last),
    })
}

/// The number of a document whose previous file dates from a period that the sender has lost in a restore. Call this
/// before planning the import, which overwrites the time of the previous file.
pub(super) fn forgotten_by_sender(intake: &Intake<'_>) -> Result<Option<String>> {
    let advice = &intake.file.advice;
    if advice.head.lost.is_empty() {
        return Ok(None);
    }
    for ids in main_documents(advice) {
        // The sender may have entered the document again, under another number.
        let Some(ours) = intake.find(ids)? else { continue };
        let link = intake.stored_link(&ours)?;
        if has_forgotten(intake.file, link.about(&ids.id).unwrap_or(&link)) {
            return Ok(Some(number_of(&ids.id)));
        }
    }
    Ok(None)
}

/// Whether the import changes or takes back anything that an earlier file has said. If the sender has forgotten that
/// file, the change may be unintended, so a person must confirm it.
pub(super) fn revises(intake: &Intake<'_>) -> bool {
    // Merely adding a status revises nothing; only corrections do.
    let mut outcomes = intake.report.entries.iter().map(|entry| entry.outcome);
    outcomes.any(|outcome| matches!(outcome, Outcome::Changed | Outcome::Cancelled))
        || !intake.statuses.corrections.is_empty()
}
