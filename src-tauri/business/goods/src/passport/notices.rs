//! Notices: signed recalls that stand beside a passport's evidence until that shows them (protocol section 37).
//!
//! They let a firm warn consumers while its alliance cannot be reached. A notice can only add a warning.

use super::{own_product, published};
use crate::concerns::status_of;
use crate::publications::{self, Publication};
use base::error::Result;
use ledger::disclosure::Disclosure;
use ledger::{Hash, Kind, Party, PublicKey, Record, Subject};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::projection::AttestedFacts;
use systems::supply_chain::records::Hazard;
use systems::supply_chain::view::RecallView;
use systems::{HasSubjectType, KindId, Payload, State, SubjectType};
use workspace::keys;
use workspace::open_ledger::Workspace;
use workspace::records::details::Merge;
use workspace::records::private::find_record;
use workspace::records::subjects::parse_payload;
use workspace::signing::review::sign_changes;

/// The keys that may sign notices and passports of these goods. They are published because public evidence shows no
/// mandates.
#[derive(PartialEq, Serialize, Deserialize)]
pub(super) struct NoticeKeys(BTreeSet<PublicKey>);

impl Publication for NoticeKeys {
    const TOPIC: &'static str = "notice-keys";
    const MERGE: Merge = Merge::Latest;
}

/// Publishes who may sign notices. A firm whose founding key publishes its passports needs no list.
pub(super) fn publish_keys(workspace: &Workspace, goods: &Subject) -> Result<()> {
    // A locked ledger cannot sign, and an item has no publications.
    if workspace.is_locked() || goods.is_a(SubjectType::Item) {
        return Ok(());
    }
    let listed = publications::read::<NoticeKeys>(workspace, goods)?.remove("");
    let us = workspace.party();
    if listed.is_none() && workspace.public_key(&workspace.identity().key).as_ref() == Some(us.root_key()) {
        return Ok(());
    }
    let current = NoticeKeys(BTreeSet::from_iter(keys_for(workspace, KindId::Recalled)?));
    if listed.as_ref() != Some(&current) {
        sign_changes(workspace, vec![publications::change(goods, "", Some(&current))])?;
    }
    Ok(())
}

/// Our keys whose active mandates allow them to sign records of this kind.
pub(super) fn keys_for(workspace: &Workspace, kind: KindId) -> Result<Vec<PublicKey>> {
    let now = workspace.clock.now();
    let kind = kind.text().parse::<Kind>().ok();
    let covers = |pattern: &String| kind.as_ref().is_some_and(|kind| kind.matches(pattern));
    let state = keys::party_state(workspace, &workspace.party())?;
    let mandates = state.into_iter().flat_map(|state| state.keys);
    let covering = mandates.filter(|mandate| mandate.is_active(now) && mandate.kinds.iter().any(covers));
    Ok(covering.map(|mandate| mandate.key).collect())
}

fn open_recalls(state: Option<&State>) -> BTreeSet<Hash> {
    let open = state.and_then(status_of).into_iter().flat_map(|status| &status.recalls);
    open.map(|recall| recall.record).collect()
}

/// Our recalls of these goods, their product or their items that the alliance has not confirmed.
pub(super) fn unconfirmed(workspace: &Workspace, goods: &Subject) -> Result<BTreeSet<Hash>> {
    let mut found = BTreeSet::new();
    if !workspace.is_alliance() {
        return Ok(found);
    }
    let mut named = published::items(workspace, goods)?;
    named.extend(own_product(workspace, goods)?);
    for subject in named.iter().chain([goods]) {
        let pending = open_recalls(workspace.pending().state(subject)?.as_deref());
        if !pending.is_empty() {
            found.extend(&pending - &open_recalls(workspace.confirmed_state(subject)?.as_deref()));
        }
    }
    Ok(found)
}

/// The records of our recalls that evidence with these facts lacks.
pub(super) fn lacking(workspace: &Workspace, goods: &Subject, facts: &AttestedFacts) -> Result<Vec<Record>> {
    let mut ids = unconfirmed(workspace, goods)?;
    for subject in own_product(workspace, goods)?.iter().chain([goods]) {
        ids.extend(open_recalls(workspace.pending().state(subject)?.as_deref()));
    }
    ids.retain(|id| facts.notices.iter().all(|shown| shown.record != Some(*id)));
    let records = ids.iter().map(|id| find_record(workspace, id));
    records.filter_map(Result::transpose).collect()
}

/// What a verifier knows from evidence, against which it checks a notice.
#[derive(Deserialize)]
struct Grounds {
    network: Hash,
    goods: Vec<Subject>,
    /// `None` if the evidence lists no keys. Then only the firm's founding key may sign.
    keys: Option<NoticeKeys>,
}

impl Grounds {
    fn of(file: &Disclosure, facts: &AttestedFacts) -> Self {
        let published = facts.goods.iter().flat_map(|goods| &goods.publications);
        // A list inherited from a material names the supplier's keys, which may not recall these goods.
        let lists = published
            .filter(|one| one.material.is_none())
            .filter_map(publications::attested::<NoticeKeys>);
        Self {
            network: file.head.network,
            goods: facts.goods.iter().map(|goods| goods.subject.clone()).collect(),
            keys: lists
                .map(|(_, keys)| keys)
                .reduce(|all, more| NoticeKeys(&all.0 | &more.0)),
        }
    }

    fn allows(&self, owner: &Party, key: &PublicKey) -> bool {
        match &self.keys {
            Some(NoticeKeys(keys)) => keys.contains(key),
            None => key == owner.root_key(),
        }
    }

    /// The record of a valid notice, with the goods that it recalls. No validator has seen it, so this checks that it
    /// is a recall on this network, by the goods' owner, under a key that the evidence allows.
    fn check(&self, notice: &str) -> Option<(Record, Vec<Subject>)> {
        let record = Record::parse(notice.as_bytes()).ok()?;
        let is_named = |goods: &&Subject| goods.owner() == Some(*record.party()) && record.subjects().contains(goods);
        let named = Vec::from_iter(self.goods.iter().filter(is_named).cloned());
        let is_valid = record.kind().to_string() == KindId::Recalled.text()
            && record.network() == self.network
            && !named.is_empty()
            && self.allows(record.party(), record.key())
            && record.verify_signature().is_ok();
        is_valid.then_some((record, named))
    }
}

fn view_of(record: &Record) -> RecallView {
    let mut view = RecallView {
        record: record.id().to_string(),
        hazard: Hazard::Other,
        reason: Default::default(),
        instruction: Default::default(),
        since: record.claimed().to_string(),
    };
    // No validator has checked the body, and the warning holds without it.
    if let Some(Payload::Recalled(body)) = parse_payload(record) {
        view.hazard = body.hazard;
        view.reason = body.reason;
        view.instruction = body.instruction;
    }
    view
}

/// Whether evidence shows that a key signs for the owner of its goods.
pub(super) fn is_owners_key(file: &Disclosure, key: &PublicKey) -> bool {
    let grounds = Grounds::of(file, &AttestedFacts::of(&file.statement).unwrap_or_default());
    let owner = file.statement.about.owner();
    owner.is_some_and(|owner| grounds.allows(&owner, key))
}

/// Whether each notice is a record with a sound signature. Its key may be one that the evidence does not list.
pub(super) fn are_signed(notices: &[String]) -> bool {
    let is_signed = |notice: &String| Record::parse(notice.as_bytes()).is_ok_and(|one| one.verify_signature().is_ok());
    notices.iter().all(is_signed)
}

/// The recalls that notices add to evidence which has passed every check, each with the goods that it names.
pub(crate) fn recalls(file: &Disclosure, notices: &[String]) -> Vec<(RecallView, Vec<Subject>)> {
    let facts = AttestedFacts::of(&file.statement).unwrap_or_default();
    let grounds = Grounds::of(file, &facts);
    let mut seen = BTreeSet::from_iter(facts.notices.iter().filter_map(|shown| shown.record));
    let valid = notices.iter().filter_map(|notice| grounds.check(notice));
    let new = valid.filter(|(record, _)| seen.insert(record.id()));
    new.map(|(record, goods)| (view_of(&record), goods)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};

    #[test]
    fn notices_are_judged_as_in_the_shared_cases() {
        let cases = include_str!("../../../../../tests/fixtures/notice-cases.json");
        let cases: Vec<Value> = serde_json::from_str(cases).unwrap();
        assert!(cases.len() > 5);
        for case in cases {
            let checked = Grounds::deserialize(&case)
                .unwrap()
                .check(case["notice"].as_str().unwrap());
            let named = checked.map(|(_, named)| named).unwrap_or_default();
            assert_eq!(json!(named), case["recalls"], "{}", case["name"]);
        }
    }
}
