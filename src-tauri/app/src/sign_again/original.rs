//! Reads the rejected records with all that belongs to them, and finds which builds on which.

use base::error::Result;
use base::sort::IndirectSort;
use ledger::{Hash, Opening, Record, Subject};
use node::RejectedRecord;
use std::collections::{BTreeMap, BTreeSet};
use systems::marketplace::records::OrderEntered;
use systems::shared::amendment::amended_subject;
use systems::shared::goods::PartyRef;
use systems::{Access, Payload};
use workspace::open_ledger::Workspace;
use workspace::query::parties::is_shop;
use workspace::records::compose::SaltedFields;

/// A rejected record.
pub(super) struct Original {
    pub(super) rejected: RejectedRecord,
    pub(super) payload: Payload,
    pub(super) fields: SaltedFields,
    pub(super) files: SaltedFields,
    /// The names of the fields that were erased on purpose.
    pub(super) erased: Vec<String>,
    pub(super) creates: Vec<Subject>,
    /// The other subjects that its body names.
    pub(super) names: Vec<Subject>,
    /// The rejected records that it builds on.
    pub(super) needs: Vec<Hash>,
    /// The shop, or shop's order, that it enters although the ledger has it.
    pub(super) copy_of: Option<Subject>,
}

/// The shop, or shop's order, that a record enters.
fn shop_subject<'a>(payload: &Payload, creates: &'a [Subject]) -> Option<&'a Subject> {
    match payload {
        Payload::OrderEntered(OrderEntered {
            buyer: PartyRef::Partner(buyer),
            ..
        }) if is_shop(buyer) => creates.first(),
        _ => creates.iter().find(|subject| is_shop(subject)),
    }
}

/// Like [`shop_subject`], if the ledger has it already.
pub(super) fn shop_copy(workspace: &Workspace, payload: &Payload, creates: &[Subject]) -> Result<Option<Subject>> {
    let Some(subject) = shop_subject(payload, creates) else {
        return Ok(None);
    };
    let exists = workspace
        .confirmed_state(subject)?
        .is_some_and(|state| !state.is_vacant());
    Ok(exists.then(|| subject.clone()))
}

impl Original {
    fn load(workspace: &Workspace, rejected: RejectedRecord) -> Result<Self> {
        let record = &rejected.record;
        let id = rejected.record.id();
        let payload = Payload::parse(record.kind(), record.body_json())?;
        // A damaged value must not get a new signature.
        let verified = |mut openings: Vec<Opening>| -> SaltedFields {
            openings.retain(|opening| record.commits().iter().any(|commitment| opening.opens(commitment)));
            openings
                .into_iter()
                .map(|opening| (opening.name, opening.salt, opening.value))
                .collect()
        };
        let attached = workspace
            .attachments()
            .into_iter()
            .flat_map(|index| index.for_record(&id));
        let files = verified(attached.map(|attachment| attachment.opening).collect());
        let fields = verified(workspace.private.openings(&id)?);
        let mut erased = Vec::new();
        for commitment in record.commits() {
            if workspace.private.is_erased(&id, &commitment.name)? {
                erased.push(commitment.name.clone());
            }
        }
        // A malformed body is reported when it is drafted.
        let access = payload.access_set(record.party()).unwrap_or_default();
        let mut creates = Vec::new();
        let mut names = access.reads;
        for write in access.writes {
            match write.access {
                Access::Create => creates.push(write.subject),
                _ => names.push(write.subject),
            }
        }
        names.extend(payload.annotation().map(|annotation| annotation.about.clone()));
        names.push(Subject::party(record.party()));
        let copy_of = shop_copy(workspace, &payload, &creates)?;
        Ok(Self {
            copy_of,
            rejected,
            payload,
            fields,
            files,
            erased,
            creates,
            names,
            needs: Vec::new(),
        })
    }

    pub(super) const fn record(&self) -> &Record {
        &self.rejected.record
    }

    pub(super) fn id(&self) -> Hash {
        self.record().id()
    }

    pub(super) fn shop_subject(&self) -> Option<&Subject> {
        shop_subject(&self.payload, &self.creates)
    }

    /// Removes it with its private fields, which may name a consumer.
    pub(super) fn discard(&self, workspace: &Workspace) -> Result<()> {
        if workspace.node.dismiss_rejected(self.id())? && workspace.node.known_record(&self.id())?.is_none() {
            workspace.private.withdraw(&self.id())?;
        }
        Ok(())
    }

    /// Whether no private field is missing or damaged.
    pub(super) fn is_whole(&self) -> bool {
        self.fields.len() + self.files.len() + self.erased.len() >= self.record().commits().len()
    }
}

/// Our rejected records in signing order, each after those that it needs.
pub(super) fn load_all(workspace: &Workspace) -> Result<Vec<Original>> {
    let mut rejected = workspace.node.rejected_records()?;
    rejected.retain(|rejected| *rejected.record.party() == workspace.party());
    let loaded = rejected.into_iter().map(|rejected| Original::load(workspace, rejected));
    let mut originals = loaded.collect::<Result<Vec<_>>>()?;
    find_needs(&mut originals);
    let needs: Vec<(Hash, &[Hash])> = originals
        .iter()
        .map(|original| (original.id(), &original.needs[..]))
        .collect();
    let ranks = ranks(&needs);
    originals.order_by_key(|original| ranks.get(&original.id()).copied());
    Ok(originals)
}

/// A record needs those that it refers to, that create its subjects, and that take the turn or revision before its own.
fn find_needs(originals: &mut [Original]) {
    let ids: BTreeSet<Hash> = originals.iter().map(Original::id).collect();
    let mut creators = BTreeMap::new();
    let mut turns = BTreeMap::new();
    for original in originals.iter().rev().filter(|original| original.copy_of.is_none()) {
        creators.extend(original.creates.iter().map(|subject| (subject.clone(), original.id())));
        for (subject, turn) in original.record().seen() {
            turns.insert((subject.clone(), turn.saturating_add(1)), original.id());
        }
    }
    let mut amendments = BTreeMap::new();
    for original in originals.iter_mut().filter(|original| original.copy_of.is_none()) {
        // Of two records that create the same subject, the later work builds on the later one.
        creators.extend(original.creates.iter().map(|subject| (subject.clone(), original.id())));
        let record = &original.rejected.record;
        let referred = record.refers().iter().filter(|id| ids.contains(*id));
        let created = original.names.iter().filter_map(|subject| creators.get(subject));
        let before = record
            .seen()
            .iter()
            .filter_map(|(subject, turn)| turns.get(&(subject.clone(), *turn)));
        let amended = amended_subject(record).cloned();
        let previous = amended.and_then(|subject| amendments.insert(subject, record.id()));
        let needs = referred.chain(created).chain(before).copied().chain(previous);
        original.needs = needs.filter(|id| *id != record.id()).collect();
    }
}

/// Numbers records in the given order, but each after its needs. The stored order alone is not enough: a clock may have
/// gone back, and earlier versions kept none among records that were signed together.
fn ranks(records: &[(Hash, &[Hash])]) -> BTreeMap<Hash, usize> {
    let mut unvisited: BTreeMap<Hash, &[Hash]> = records.iter().copied().collect();
    let mut stack: Vec<Hash> = records.iter().rev().map(|(id, _)| *id).collect();
    let mut ranks = BTreeMap::new();
    while let Some(id) = stack.pop() {
        if let Some(needs) = unvisited.remove(&id) {
            stack.push(id);
            stack.extend(needs.iter().rev());
        } else {
            let next = ranks.len();
            ranks.entry(id).or_insert(next);
        }
    }
    ranks
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn records_out_of_order_come_after_their_needs() {
        let [product, lot, series, other] = [4, 3, 2, 1].map(|byte| Hash([byte; 32]));
        let ranks = ranks(&[(series, &[lot][..]), (other, &[]), (lot, &[product]), (product, &[])]);
        assert_eq!([product, lot, series, other].map(|id| ranks[&id]), [0, 1, 2, 3]);
    }
}
