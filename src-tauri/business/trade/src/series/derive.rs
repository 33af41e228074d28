//! Lists the numbers of our documents in the read model.
//!
//! The list tells which numbers are taken, and gives the *examples* from which a series' pattern is learnt. Each
//! computer has its own series, marked by a letter. An `opening` invoice was imported from an earlier program.

use super::infer::is_countable;
use super::learnt::letter_span;
use super::revision::{is_revision, without_revision};
use super::types::SeriesKind;
use super::{settings, unique};
use crate::billing::query::invoice::{BILLED_FIELD, CREDITED_FIELD};
use crate::billing::types::Billed;
use crate::orders::query::TERMS_FIELD;
use crate::orders::types::OrderTerms;
use crate::repeated;
use crate::shipments::goods_issue::is_issue_number;
use base::error::{Result, UserError};
use chrono::NaiveDate;
use ledger::{Party, Record};
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::firm_data::{EVERYONE, Shared};
use workspace::hooks::traits::{DerivationHooks, SigningHooks, StorageHooks};
use workspace::open_ledger::Workspace;
use workspace::query::parties::is_shop;
use workspace::query::timeline::{self, DecodedRecord};
use workspace::query::{days, names};
use workspace::read_model::{Derivation, Role};
use workspace::records::private::read_private_field;

const TYPES: &[SubjectType] = &[SubjectType::Invoice, SubjectType::Order, SubjectType::Shipment];
/// Every number that was given, under its [`number_key`].
pub(super) const NUMBERED: Role = Role::new("numbered", TYPES);
/// The numbers to learn from, by kind and computer's letter, the last first. Its data is the day and the number.
pub(super) const EXAMPLE: Role = Role::new("number-example", TYPES);

/// The target of a number in the read model. The length comes first, so that `9` sorts before `10`. Case is
/// ignored, because a buyer's books and a bank transfer's reference ignore it.
pub(super) fn number_key(kind: SeriesKind, length: usize, number: &str) -> String {
    format!("{} {length} {}", kind.name(), number.to_ascii_uppercase())
}

/// The series and number of the document that a payload of ours issues. `None` for a web shop's, which numbers its own.
pub fn numbered(payload: &Payload, us: &Party) -> Option<(SeriesKind, String)> {
    let us = PartyRef::Party(*us);
    let is_of_shop = |who: &PartyRef| is_shop(&names::subject_of(who));
    let (kind, number) = match payload {
        Payload::Invoiced(body) => (SeriesKind::Invoice, &body.number),
        Payload::Credited(body) => (SeriesKind::CreditNote, &body.number),
        Payload::QuotationIssued(body) => (SeriesKind::Quotation, &body.number),
        Payload::Enquired(body) => (SeriesKind::Purchase, &body.number),
        Payload::Ordered(body) => (SeriesKind::Purchase, &body.number),
        Payload::OrderEntered(body) if body.buyer == us => (SeriesKind::Purchase, &body.number),
        Payload::OrderEntered(body) if !is_of_shop(&body.buyer) => (SeriesKind::Sale, &body.number),
        Payload::ShipmentPlanned(body) if !is_of_shop(&body.consignee) => (SeriesKind::Shipment, &body.number),
        _ => return None,
    };
    Some((kind, number.clone()))
}

/// What a record tells about its series.
struct Issued {
    kind: SeriesKind,
    day: NaiveDate,
    /// Its time, by which the latest example is found.
    millis: i64,
    /// Whether the series may be learnt from it. Revisions, and numbers derived from another document's, are no
    /// examples.
    is_example: bool,
}

fn issued(derivation: &Derivation<'_>, decoded: &DecodedRecord, kind: SeriesKind, number: &str) -> Result<Issued> {
    let workspace = derivation.workspace;
    let id = decoded.stored.record.id();
    let signed = days::signed_at(&decoded.stored);
    let mut found = Issued {
        kind,
        day: days::day_of(signed),
        millis: signed.millis(),
        is_example: true,
    };
    match &decoded.payload {
        Payload::Invoiced(_) => {
            let Some(billed) = read_private_field::<Billed>(workspace, &id, BILLED_FIELD)? else {
                return Ok(found);
            };
            found.day = billed.day.parse().unwrap_or(found.day);
            found.is_example = billed.replaces.is_none() || !is_revision(number);
            // An imported list may be in any order, and older than what was written here.
            if billed.opening {
                found.millis = days::end_of(found.day).map_or(0, |end| end.millis().min(found.millis));
            }
            // An imported credit note is stored as a negative invoice.
            if billed.opening && billed.total() < 0 {
                found.kind = SeriesKind::CreditNote;
            }
        }
        Payload::Credited(_) => {
            let billed = read_private_field::<Billed>(workspace, &id, CREDITED_FIELD)?;
            found.day = billed.and_then(|billed| billed.day.parse().ok()).unwrap_or(found.day);
            // `RE-14-C1` is numbered after the invoice `RE-14`; `RE-141` only happens to begin like it.
            let rest = number.strip_prefix(without_revision(&derivation.row.number));
            let follows_invoice = rest.is_some_and(|rest| !rest.starts_with(|next: char| next.is_ascii_digit()));
            found.is_example = !follows_invoice && !is_revision(number);
        }
        Payload::ShipmentPlanned(plan) => {
            // Only shipments that we send are numbered by our series.
            let is_derived = is_revision(number) || is_issue_number(number);
            found.is_example = plan.consignor == PartyRef::Party(workspace.party()) && !is_derived;
        }
        _ => {
            let terms = read_private_field::<OrderTerms>(workspace, &id, TERMS_FIELD)?.unwrap_or_default();
            found.day = terms.ordered.map_or(found.day, days::day_of);
            // An order may simply bear the other firm's number.
            found.is_example = terms.reference.as_deref() != Some(number);
        }
    }
    Ok(found)
}

fn add_numbers(derivation: &Derivation<'_>, records: &[DecodedRecord]) -> Result<()> {
    let us = derivation.workspace.party();
    let subject_type = derivation.subject.subject_type();
    for decoded in records.iter().filter(|decoded| *decoded.stored.record.party() == us) {
        let own = numbered(&decoded.payload, &us).filter(|(kind, _)| kind.subject_type() == subject_type);
        let Some((kind, number)) = own else { continue };
        let found = issued(derivation, decoded, kind, &number)?;
        derivation.relate_ranked(NUMBERED, &number_key(found.kind, number.len(), &number), 0, None);
        if found.is_example && is_countable(&number) {
            let letter = letter_span(&number).map_or("", |span| &number[span]);
            let target = format!("{} {letter}", found.kind.name());
            derivation.relate_ranked(EXAMPLE, &target, -found.millis, Some(format!("{} {number}", found.day)));
        }
        // An order keeps the number of its quotation.
        if subject_type != SubjectType::Invoice {
            break;
        }
    }
    Ok(())
}

/// The series of the firm's documents.
pub struct Numbering;

impl DerivationHooks for Numbering {
    fn derived_types(&self) -> &'static [SubjectType] {
        TYPES
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        if !derivation.is_ours() || derivation.row.vacant.is_some() {
            return Ok(());
        }
        let Some(found) = derivation.found()? else {
            return Ok(());
        };
        repeated::derive(derivation, &found.records)?;
        if !found.has_voids {
            return add_numbers(derivation, &found.records);
        }
        // A void document may have been sent, so its number stays used.
        let waiting = derivation.pending.unconfirmed(derivation.subject)?;
        let mut records = timeline::signed_history(derivation.workspace, derivation.subject)?;
        records.extend(waiting);
        add_numbers(derivation, &records)
    }
}

impl SigningHooks for Numbering {
    fn check(&self, workspace: &Workspace, payload: &Payload, _earlier: &[Record]) -> Result<Option<UserError>> {
        let Payload::Credited(note) = payload else {
            return Ok(None);
        };
        unique::check(workspace, note)
    }
}

impl StorageHooks for Numbering {
    fn shared_namespaces(&self) -> Vec<Shared> {
        vec![Shared::new(settings::NAMESPACE, EVERYONE).reporting_overwrites()]
    }
}
