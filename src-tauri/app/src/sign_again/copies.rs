//! Finds rejected documents that the ledger has under the same outside identifier: a partner's order number, an
//! imported order or invoice, a partner's file. They never get a new number, and are dropped if they add nothing.

use super::original::Original;
use base::error::Result;
use ledger::{Hash, Record, Subject};
use partner_files::copies::FileCopy;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, Payload, SubjectType, ValidatedPayload};
use trade::orders::query::TERMS_FIELD;
use workspace::local::import_history::{self, ImportRun};
use workspace::open_ledger::Workspace;
use workspace::query::{names, timeline};
use workspace::records::compose::PrivateValues;
use workspace::records::parts;
use workspace::records::private::readable_fields;
use workspace::records::subjects::{creating_record, parse_payload};

/// For how long after a rejection the colleague's records and their private fields are awaited.
const ARRIVAL_MILLIS: i64 = 10 * 60 * 1000;

/// Rejected records that enter again what the ledger has.
pub(super) struct Duplicate<'a> {
    pub(super) subject: &'a Subject,
    pub(super) records: Vec<&'a Original>,
    /// Whether the ledger says all that they do.
    is_redundant: bool,
}

struct Finder<'a> {
    workspace: &'a Workspace,
    by_id: BTreeMap<Hash, &'a Original>,
    /// The payments on each invoice.
    payments: BTreeMap<&'a Subject, Vec<&'a Original>>,
    imported: BTreeSet<Hash>,
}

fn is_on_ledger(workspace: &Workspace, subject: &Subject) -> Result<bool> {
    Ok(workspace
        .confirmed_state(subject)?
        .is_some_and(|state| !state.is_vacant()))
}

impl<'a> Finder<'a> {
    fn new(workspace: &'a Workspace, originals: &'a [Original]) -> Result<Self> {
        let mut finder = Self {
            workspace,
            by_id: originals.iter().map(|original| (original.id(), original)).collect(),
            payments: BTreeMap::new(),
            imported: BTreeSet::new(),
        };
        for original in originals {
            if let Payload::PaymentConfirmed(payment) = &original.payload {
                finder.payments.entry(&payment.invoice).or_default().push(original);
            }
        }
        let since = originals.iter().map(|original| original.record().claimed()).min();
        let runs = workspace
            .local_store
            .list_as::<ImportRun>(import_history::RUNS_NAMESPACE)?;
        for (key, run, _) in runs {
            let may_have_signed = since.is_some_and(|since| run.ended.is_none_or(|(ended, _)| since <= ended));
            if may_have_signed && let Ok(number) = key.parse::<u32>() {
                finder.imported.extend(import_history::records_of(workspace, number)?);
            }
        }
        Ok(finder)
    }

    /// Each computer may also have entered the partner.
    fn is_same_firm(&self, one: &PartyRef, other: &PartyRef) -> Result<bool> {
        Ok(one == other || names::display_name(self.workspace, one)? == names::display_name(self.workspace, other)?)
    }

    fn fields(&self, record: &Record) -> Result<PrivateValues> {
        readable_fields(self.workspace, &record.id())
    }

    fn order(&self, original: &'a Original, subject: &'a Subject, known: &Record) -> Result<Option<Duplicate<'a>>> {
        let needed = original.needs.iter().filter_map(|id| self.by_id.get(id).copied());
        let mut records = Vec::from_iter(needed.filter(|one| systems::parts::is_part_kind(one.record().kind())));
        let its_parts = Vec::from_iter(records.iter().map(|part| part.record().clone()));
        let Payload::OrderEntered(ours) = parts::join(self.workspace, original.payload.clone(), &its_parts)? else {
            return Ok(None);
        };
        let theirs = parse_payload(known).map(|payload| parts::join(self.workspace, payload, &[]));
        let Some(Payload::OrderEntered(theirs)) = theirs.transpose()? else {
            return Ok(None);
        };
        let our_fields = self.fields(original.record())?;
        let their_fields = self.fields(known)?;
        let reference = |fields: &PrivateValues| Some(fields.get(TERMS_FIELD)?["reference"].as_str()?.to_owned());
        let is_identified = match (reference(&our_fields), reference(&their_fields)) {
            (Some(one), Some(other)) => one.eq_ignore_ascii_case(&other),
            // The colleague's fields are on their way.
            (Some(_), None) if their_fields.is_empty() => true,
            _ => self.imported.contains(&original.id()),
        };
        if !is_identified
            || !self.is_same_firm(&ours.buyer, &theirs.buyer)?
            || !self.is_same_firm(&ours.seller, &theirs.seller)?
        {
            return Ok(None);
        }
        records.push(original);
        Ok(Some(Duplicate {
            subject,
            records,
            is_redundant: ours.lines == theirs.lines && ours.delivery == theirs.delivery && our_fields == their_fields,
        }))
    }

    /// An invoice from an earlier system, with what was paid of it there. Its number is on the customer's paper.
    fn opening_invoice(&self, original: &'a Original, subject: &'a Subject, known: &Record) -> Result<Duplicate<'a>> {
        let mut is_redundant = false;
        if let Payload::Invoiced(ours) = &original.payload
            && let Some(Payload::Invoiced(theirs)) = parse_payload(known)
            && let Some((one, other)) = ours.buyer.as_ref().zip(theirs.buyer.as_ref())
        {
            is_redundant = self.is_same_firm(one, other)?
                && ours.due == theirs.due
                && self.fields(original.record())? == self.fields(known)?;
        }
        let mut paid = Vec::new();
        for decoded in timeline::history(self.workspace, subject)? {
            if matches!(decoded.payload, Payload::PaymentConfirmed(_)) {
                paid.push(self.fields(&decoded.stored.record)?);
            }
        }
        let mut records = vec![original];
        for payment in self.payments.get(subject).into_iter().flatten().copied() {
            let fields = self.fields(payment.record())?;
            if self.imported.contains(&payment.id()) {
                is_redundant &= paid.contains(&fields);
                records.push(payment);
            }
        }
        Ok(Duplicate {
            subject,
            records,
            is_redundant,
        })
    }

    fn document(&self, original: &'a Original) -> Result<Option<Duplicate<'a>>> {
        let is_opening = matches!(&original.payload, Payload::Invoiced(invoice) if invoice.opening == Some(true));
        let is_order = matches!(original.payload, Payload::OrderEntered(_)) && original.shop_subject().is_none();
        if let Some(subject) = original.creates.first().filter(|_| is_opening || is_order)
            && is_on_ledger(self.workspace, subject)?
            && let Some(known) = creating_record(self.workspace, subject)?
        {
            if is_opening {
                return self.opening_invoice(original, subject, &known).map(Some);
            }
            return self.order(original, subject, &known);
        }
        Ok(None)
    }

    /// A partner's file is entered as one sequence, under numbers that follow from the file.
    fn partner_file(&self, sequence: &[&'a Original]) -> Result<Option<Duplicate<'a>>> {
        let mut created = None;
        let mut is_redundant = true;
        for original in sequence.iter().copied() {
            let Some(annotation) = original.payload.annotation() else {
                continue;
            };
            let Some(copy) = FileCopy::of(self.workspace, &original.id(), &annotation.about)? else {
                continue;
            };
            is_redundant &= copy.is_known;
            if copy.is_source
                && sequence.iter().any(|one| one.creates.contains(&annotation.about))
                && is_on_ledger(self.workspace, &annotation.about)?
            {
                created = Some(&annotation.about);
            }
        }
        Ok(created.map(|subject| Duplicate {
            subject,
            records: sequence.to_vec(),
            is_redundant,
        }))
    }
}

/// Groups the records that were signed as steps of one change.
fn sequences(originals: &[Original]) -> Vec<Vec<&Original>> {
    let mut heads = BTreeMap::<Hash, Hash>::new();
    let mut all = BTreeMap::<Hash, Vec<&Original>>::new();
    for original in originals {
        let before = ValidatedPayload::parse(original.record())
            .ok()
            .and_then(|valid| valid.predecessor());
        let head = before
            .and_then(|id| heads.get(&id).copied())
            .unwrap_or_else(|| original.id());
        heads.insert(original.id(), head);
        all.entry(head).or_default().push(original);
    }
    all.into_values().collect()
}

pub(super) fn find<'a>(workspace: &'a Workspace, originals: &'a [Original]) -> Result<Vec<Duplicate<'a>>> {
    let finder = Finder::new(workspace, originals)?;
    let mut found = Vec::new();
    for sequence in sequences(originals) {
        if let Some(file) = finder.partner_file(&sequence)? {
            found.push(file);
            continue;
        }
        // A correction enters its document again on purpose.
        if sequence.iter().all(|step| step.payload.void().is_none()) {
            for original in sequence {
                found.extend(finder.document(original)?);
            }
        }
    }
    Ok(found)
}

/// Drops the redundant copies. Later work on one stays rejected, and can be signed for the document on the ledger.
/// Returns false while what would show a copy to be redundant may still arrive.
pub(super) fn settle(workspace: &Workspace, originals: &[Original]) -> Result<bool> {
    let now = workspace.clock.now();
    let is_fresh = |original: &Original| now < original.rejected.at.plus_millis(ARRIVAL_MILLIS);
    let mut is_done = true;
    let documents = originals
        .iter()
        .filter(|original| is_fresh(original))
        .flat_map(|original| &original.creates);
    if originals
        .iter()
        .any(|original| original.rejected.violates("shared.already-exists"))
    {
        for subject in documents.filter(|subject| {
            [SubjectType::Order, SubjectType::Invoice, SubjectType::Shipment].contains(&subject.subject_type())
        }) {
            is_done &= is_on_ledger(workspace, subject)?;
        }
    }
    for duplicate in find(workspace, originals)? {
        if !duplicate.is_redundant {
            is_done &= !duplicate.records.iter().copied().any(is_fresh);
            continue;
        }
        for original in duplicate.records.iter().rev() {
            original.discard(workspace)?;
        }
    }
    Ok(is_done)
}
