//! Shows concerns about declared goods, such as a recall or a revoked certificate, on the officer's worklist (the
//! "desk") and on Home for authority and declarant.

use super::actions::{has_ended, is_open_case};
use super::filings::{TYPES, find_filing};
use base::error::Result;
use base::replies::Done;
use goods::concerns::types::{Concern, ConcernKind};
use goods::concerns::{Finder, add_home_entry};
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::customs::view::{FilingStatus, FilingView};
use systems::shared::annotation::Annotation;
use systems::shared::goods::PartyRef;
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::read_model::{Derivation, Role, data_of};
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Details, DetailsReader, Merge};
use workspace::records::shape::Shape;
use workspace::signing::review::sign_changes;

/// The cases on our desk that have [`DeskConcerns`], under the empty target.
const ON_DESK: Role = Role::new("concerned-case", TYPES);
/// A filing under itself, with the keys of the concerns that Home shows for it.
const UNSETTLED: Role = Role::new("unsettled-concerns", TYPES);
/// The same filings by the hash of these keys, since one recall may concern thousands.
const SAME_CONCERNS: Role = Role::new("same-concerns", TYPES);
/// Filings settled with one signature.
const SETTLED_AT_ONCE: usize = 200;

/// What stands against the goods of a case on the desk.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct DeskConcerns {
    pub(crate) found: Vec<Concern>,
    pub(crate) is_recall_unknown: bool,
    /// The goods were released, and the case is back until its concerns are settled.
    pub(crate) is_reopened: bool,
}

/// The concerns of a filing that somebody in our firm has dealt with.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Settled {
    keys: BTreeSet<String>,
}

impl Details for Settled {
    const NAME: &'static str = "settled_concerns";
    const KIND: fn(Annotation) -> Payload = Payload::CustomsAnnotated;
    /// Concurrent changes are merged key by key, so what two colleagues have settled adds up.
    const MERGE: Merge = Merge::Fields(&Shape::Group(&[("keys", Shape::Set)]));
}

/// Our part in a filing.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Authority,
    /// A declarant that sends or receives the goods.
    Trader,
    /// A declarant that acts for others.
    Broker,
}

fn digest(value: &serde_json::Value) -> String {
    Hash::of(value.to_string().as_bytes()).to_string()
}

/// Identifies a concern without the names, which may change.
fn key(concern: &Concern) -> String {
    digest(&json!([concern.kind, concern.subject, concern.since, concern.what]))
}

/// Our part in the filing; `None` if we do not watch its goods through it. A trader also learns of concerns from its
/// shipment and lots.
fn watching_part(derivation: &Derivation<'_>, view: &FilingView) -> Result<Option<Part>> {
    let us = derivation.workspace.party();
    if view.declaration.authority == Some(us) {
        let is_watched = is_open_case(view) || view.status == FilingStatus::Released;
        return Ok(is_watched.then_some(Part::Authority));
    }
    if !derivation.is_ours() || view.status == FilingStatus::Withdrawn {
        return Ok(None);
    }
    let state = derivation.pending.state(&view.shipment)?;
    let Some(shipment) = state.as_deref().and_then(State::shipment) else {
        return Ok(None);
    };
    let us = PartyRef::Party(us);
    let has_authority = view.declaration.authority.is_some();
    // A broker has no lots to warn it. It watches until the delivery, and beyond if an authority has the filing.
    if *shipment.consignor != us && *shipment.consignee != us {
        return Ok((has_authority || !shipment.delivered).then_some(Part::Broker));
    }
    // Each packing changes the consignor's lots, and would have all its earlier filings derived again.
    let is_done = *shipment.consignor == us && shipment.delivered && has_ended(view);
    Ok((has_authority && !is_done).then_some(Part::Trader))
}

/// Whether a concern still matters to us, given our part in the filing and its status.
fn is_news(concern: &Concern, view: &FilingView, part: Part) -> bool {
    match concern.kind {
        ConcernKind::Recall
        | ConcernKind::MaterialRecall
        | ConcernKind::Counterfeit
        | ConcernKind::FailedInspection
        | ConcernKind::RevokedCertificate => true,
        // An officer needs other filings' decisions while this one is open, and a broker until the release. A trader
        // sees them on its shipment.
        ConcernKind::Seizure | ConcernKind::Refusal | ConcernKind::Hold => match part {
            Part::Authority => !has_ended(view) && concern.subject != view.subject,
            Part::Broker => view.status != FilingStatus::Released,
            Part::Trader => false,
        },
        // All released goods and their certificates expire in the end.
        ConcernKind::ExpiredCertificate | ConcernKind::Expiry => !has_ended(view),
        // It is a finding of the declaration from the start.
        ConcernKind::MissingCertificate => false,
    }
}

/// Puts the concerns that are not settled on Home, one entry for each kind, and returns whether there are any.
fn add_tasks(derivation: &Derivation<'_>, found: &[Concern]) -> Result<bool> {
    if found.is_empty() {
        return Ok(false);
    }
    let settled = DetailsReader::sharing(derivation.pending)?.read::<Settled>(derivation.subject);
    let settled = if_on_this_device(settled)?.flatten().unwrap_or_default();
    let unsettled = found.iter().filter(|concern| !settled.keys.contains(&key(concern)));
    let unsettled: Vec<Concern> = unsettled.cloned().collect();
    for same_kind in unsettled.chunk_by(|one, next| one.kind == next.kind) {
        add_home_entry(derivation, same_kind);
    }
    let keys = BTreeSet::from_iter(unsettled.iter().map(key));
    if !keys.is_empty() {
        derivation.relate_ranked(UNSETTLED, derivation.subject.as_str(), 0, Some(json!(keys).to_string()));
        derivation.relate(SAME_CONCERNS, &digest(&json!(keys)));
    }
    Ok(!keys.is_empty())
}

/// Records a filing's concerns for Home and the worklist. Returns whether they reopen a case that we had closed.
pub(super) fn derive(derivation: &Derivation<'_>, view: &FilingView) -> Result<bool> {
    let Some(part) = watching_part(derivation, view)? else {
        return Ok(false);
    };
    let concerns = derivation.or_mark_unreadable(Finder::deriving(derivation).of(derivation.subject))?;
    let is_recall_unknown = concerns
        .as_ref()
        .is_none_or(|read| read.unknown.contains(&ConcernKind::Recall));
    let mut found = concerns.unwrap_or_default().found;
    found.retain(|concern| is_news(concern, view, part));
    let is_unsettled = add_tasks(derivation, &found)?;
    if part != Part::Authority {
        return Ok(false);
    }
    let is_reopened = is_unsettled && !is_open_case(view);
    // An open case is also marked if recalls could not be read, lest the officer take silence for safety.
    if is_reopened || (is_open_case(view) && (is_recall_unknown || !found.is_empty())) {
        let desk = DeskConcerns {
            found,
            is_recall_unknown,
            is_reopened,
        };
        derivation.relate_ranked(ON_DESK, "", 0, Some(json!(desk).to_string()));
    }
    Ok(is_reopened)
}

/// The concerns of the cases on our desk.
pub(crate) fn on_desk(workspace: &Workspace) -> Result<BTreeMap<Subject, DeskConcerns>> {
    let mut found = BTreeMap::new();
    for related in ON_DESK.page(workspace, "", 0, u32::MAX)?.rows {
        found.insert(related.subject.clone(), data_of(&related)?);
    }
    Ok(found)
}

fn unsettled_keys(workspace: &Workspace, filing: &Subject) -> Result<BTreeSet<String>> {
    let view = find_filing(workspace, filing)?;
    let related = UNSETTLED.page(workspace, view.subject.as_str(), 0, 1)?.rows.pop();
    related.map_or(Ok(BTreeSet::new()), |related| data_of(&related))
}

/// How many filings are on Home for the same concerns as this one; 0 if it is not.
pub(super) fn count_alike(workspace: &Workspace, filing: &Subject) -> Result<u32> {
    let keys = unsettled_keys(workspace, filing)?;
    Ok(SAME_CONCERNS.page(workspace, &digest(&json!(keys)), 0, 0)?.total)
}

/// Takes a filing's present concerns off Home; `with_alike` does so for all filings with the same concerns. A new
/// concern brings the filing back.
pub(super) fn settle(workspace: &Workspace, filing: &Subject, with_alike: bool) -> Result<Done> {
    let keys = unsettled_keys(workspace, filing)?;
    let mut filings = SAME_CONCERNS.subjects(workspace, &digest(&json!(keys)))?;
    filings.retain(|other| with_alike || other == filing);
    for batch in filings.chunks(SETTLED_AT_ONCE) {
        let reader = DetailsReader::new(workspace)?;
        let mut changes = Vec::new();
        for subject in batch {
            let mut settled = reader.read::<Settled>(subject)?.unwrap_or_default();
            settled.keys.extend(keys.iter().cloned());
            changes.push(details::change(workspace, subject, &settled)?);
        }
        sign_changes(workspace, changes)?;
    }
    Ok(Done {})
}
