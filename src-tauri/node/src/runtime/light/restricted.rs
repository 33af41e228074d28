//! The parts of a page that differ by reader: offers, withheld subjects and the reasons of refused records.

use crate::bft::RefusedByRule;
use crate::error::Result;
use crate::reading::{Gate, MAX_REFUSED, RefusedRecord, WithheldSubject};
use crate::store::Store;
use ledger::Subject;
use ledger::light::page::{OFFERS, Offer, OffersRequest};
use systems::Violation;
use systems::access::{self, Reading};

/// The requested offers that the reader may read.
pub fn readable_offers(store: &Store, gate: &Gate<'_>, request: &OffersRequest) -> Result<Vec<Offer>> {
    let mut tenders = request.clone();
    let mut readable = Vec::new();
    let mut request = request.clone();
    while readable.len() < OFFERS {
        let next = store.offers(&request)?;
        request.after = next.last().filter(|_| next.len() >= OFFERS).cloned();
        for offer in next {
            if gate.is_offer_whole(&offer)? {
                readable.push(offer);
            }
        }
        if request.after.is_none() {
            break;
        }
    }
    // The ledger's index of offers has no tenders. Those older than a full page belong to a later one.
    if let Some(last) = readable.get(OFFERS - 1) {
        tenders.above = last.changed.saturating_sub(1);
    }
    readable.extend(gate.tenders(&tenders)?);
    readable.sort_by(|a, b| b.changed.cmp(&a.changed).then_with(|| a.subject.cmp(&b.subject)));
    readable.truncate(OFFERS);
    Ok(readable)
}

/// The notice for a subject that is not served. It is the same for one that does not exist.
pub fn withhold(gate: &Gate<'_>, subject: Subject, exists: bool) -> Result<WithheldSubject> {
    let is_routed = exists && gate.reading(&subject)? > Reading::None;
    let state = is_routed.then(|| gate.state(&subject)).flatten();
    Ok(WithheldSubject {
        subscribers: state.map(|state| state.subscribers().to_vec()),
        subject,
    })
}

/// The final refusals of the reader's records. It cannot foresee them: it may lack a state, or the state has changed.
pub fn refused_records(store: &Store, gate: &Gate<'_>, refused: &[RefusedByRule]) -> Result<Vec<RefusedRecord>> {
    let mut notices = Vec::new();
    for one in refused {
        if notices.len() < MAX_REFUSED && is_final(one) && is_current(store, one)? {
            notices.push(notice(gate, one)?);
        }
    }
    Ok(notices)
}

/// An applicant's records wait for its admission, and a light node sees expiry itself, by the ledger's time.
fn is_final(refused: &RefusedByRule) -> bool {
    !matches!(refused.violation.rule, "alliance.not-a-member" | "node.too-late")
}

/// Whether nothing that the rules read has changed since the refusal.
fn is_current(store: &Store, refused: &RefusedByRule) -> Result<bool> {
    let record = &refused.record;
    let authority = systems::authority_subjects(record.party());
    let named = record.subjects().iter().chain(record.reads()).chain(&authority);
    for subject in named.filter(|subject| !systems::is_sink(subject)) {
        if store.changed_at(&subject.index_key())? > Some(refused.height) {
            return Ok(false);
        }
    }
    for id in record.refers() {
        let earlier = store.record_number(id)?.map(|number| store.stored_record(number));
        if earlier
            .transpose()?
            .is_some_and(|earlier| earlier.height > refused.height)
        {
            return Ok(false);
        }
    }
    Ok(store.record_number(&record.id())?.is_none())
}

fn notice(gate: &Gate<'_>, RefusedByRule { record, violation, .. }: &RefusedByRule) -> Result<RefusedRecord> {
    let quoted = access::named_subjects(record);
    // Told apart, these two would say whether another firm's record exists.
    let unknown = Violation::new("shared.no-such-record", &violation.field);
    let violation = if violation.rule == "shared.void-author" {
        &unknown
    } else {
        violation
    };
    let mut may_explain = true;
    let named = record.subjects().iter().chain(record.reads());
    for subject in named.filter(|subject| subject.owner().is_some() && !systems::is_sink(subject)) {
        let reading = gate.reading(subject)?;
        may_explain &= if quoted.contains(subject) {
            reading >= Reading::Disclosure
        } else {
            reading >= Reading::Routing
        };
    }
    let unexplained = RefusedRecord {
        field: String::new(),
        id: record.id(),
        rule: "node.refused".to_owned(),
        values: std::collections::BTreeMap::new(),
    };
    Ok(if may_explain {
        RefusedRecord {
            field: violation.field.clone(),
            rule: violation.rule.to_owned(),
            values: violation.values.clone(),
            ..unexplained
        }
    } else {
        unexplained
    })
}
