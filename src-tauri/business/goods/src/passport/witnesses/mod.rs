//! Witnesses: other firms' signed statements of what they did with our goods, shown in our passports (protocol section
//! 37). `partner_files::witnesses` makes ours for other firms, and carries them.
//!
//! For example, a carrier signs that it carried our shipment. The shipment or lot that a statement is about is its
//! *source*. We keep the statements sealed on the source (`Testimonies`), and publish those of the firms that we have
//! chosen to show on each lot concerned (`Witnesses`). `Shown` notes what was published, to detect changes.

pub mod statement;

use super::partners::Permissions;
use crate::publications::{self, Publication};
use crate::supply_chain::links::unit_of;
use base::error::Result;
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};
use serde_json::json;
use statement::SignedStatement;
use std::collections::{BTreeMap, BTreeSet};
use systems::projection::AttestedFacts;
use systems::shared::annotation::Annotation;
use systems::shared::goods::{LocalText, PartyRef};
use systems::view::Stage;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{names, shipments};
use workspace::read_model::{Derivation, Role};
use workspace::records::details::{self, Change, Details, Merge};
use workspace::signing::review::sign_changes;

/// Shipments whose witnesses the passport of one lot shows.
const MAX_SHIPMENTS: usize = 5;
/// Statements about one lot in one shipment, which keeps them within one publication.
const MAX_STATEMENTS: usize = 8;
/// The shipments and lots (sources) published in one round. Each waits for a block, and the thread has other work.
const SOURCES_PER_ROUND: u32 = 50;

/// Our shipments and lots whose statements are not published as they now stand, under the empty target.
const OUTDATED: Role = Role::new("witnesses-outdated", &[SubjectType::Shipment, SubjectType::Lot]);

/// A statement that has reached us.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Received {
    /// Our lot, unless it is about the whole shipment.
    pub lot: Option<Subject>,
    pub signed: SignedStatement,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct Testimony {
    firm: PartyRef,
    statements: Vec<Received>,
}

/// The statements that we have received about one of our shipments or lots. The key is the witness's id and the
/// witness's own subject on which the statements rest.
#[derive(Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Testimonies(BTreeMap<String, Testimony>);

impl Details for Testimonies {
    const NAME: &'static str = "witness_statements";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Latest;
}

/// What was last published of the [`Testimonies`] of a shipment or lot, and in which lots' passports.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Shown {
    digest: Option<Hash>,
    lots: BTreeSet<Subject>,
}

impl Details for Shown {
    const NAME: &'static str = "witnesses_shown";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Latest;
}

/// A statement with the name that we give its signer.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct NamedStatement {
    pub name: LocalText,
    #[serde(flatten)]
    pub signed: SignedStatement,
}

/// The publication of a lot, for one shipment or for the lot itself.
#[derive(Default, PartialEq, Serialize, Deserialize)]
pub struct Witnesses(Vec<NamedStatement>);

impl Publication for Witnesses {
    const TOPIC: &'static str = "witnesses";
    const MERGE: Merge = Merge::Latest;
}

/// The valid statements in the public evidence of a lot or item, each with the name of its signer.
pub(crate) fn valid_in(facts: &AttestedFacts) -> Vec<(LocalText, statement::Statement)> {
    let mut found = Vec::new();
    for lot in facts.goods.iter().filter(|goods| goods.subject.is_a(SubjectType::Lot)) {
        // A publication inherited from a material is about that material.
        let own = lot.publications.iter().filter(|one| one.material.is_none());
        let named = own
            .filter_map(publications::attested::<Witnesses>)
            .flat_map(|(_, all)| all.0);
        found.extend(named.filter_map(|one| Some((one.name, one.signed.check(&lot.subject)?))));
    }
    found
}

/// The record that replaces a firm's statements about our shipment or lot; `None` if they are unchanged. `ground` is
/// the firm's own subject on which they rest.
pub fn receive(
    workspace: &Workspace,
    source: &Subject,
    (firm, ground): (&PartyRef, &Subject),
    statements: Vec<Received>,
) -> Result<Option<Change>> {
    let mut all = details::read::<Testimonies>(workspace, source)?.unwrap_or_default();
    let key = format!("{} {ground}", names::id_of(firm));
    if all.0.get(&key).map_or(&[][..], |known| &known.statements) == statements {
        return Ok(None);
    }
    let firm = firm.clone();
    all.0.insert(key, Testimony { firm, statements });
    details::change(workspace, source, &all).map(Some)
}

/// The firms that have stated something about our shipment or lot.
pub(super) fn firms_of(workspace: &Workspace, source: &Subject) -> Result<Vec<PartyRef>> {
    let Testimonies(mut all) = details::read::<Testimonies>(workspace, source)?.unwrap_or_default();
    all.retain(|_, testimony| !testimony.statements.is_empty());
    Ok(all.into_values().map(|testimony| testimony.firm).collect())
}

/// Our lots that a shipment takes away (its packages) or brings (as its sender has advised); none if it is cancelled.
pub fn lots_in(pending: &PendingView<'_>, shipment: &Subject) -> Result<BTreeSet<Subject>> {
    let workspace = pending.workspace;
    let stands = |state: &systems::State| matches!(state, systems::State::Shipment(it) if it.stage != Stage::Cancelled);
    if !pending.state(shipment)?.is_some_and(|state| stands(&state)) {
        return Ok(BTreeSet::new());
    }
    let mut lots = BTreeSet::from_iter((workspace.systems.questions.advised_lots)(workspace, shipment)?);
    for package in shipments::shipment_view(pending, shipment)?.packages {
        for content in package.contents {
            match content.subject.subject_type() {
                SubjectType::Item => lots.extend(unit_of(workspace, &content.subject)?.map(|(lot, _)| lot)),
                _ => lots.extend([content.subject]),
            }
        }
    }
    lots.retain(|lot| lot.owner() == Some(workspace.party()));
    Ok(lots)
}

/// What the passport of each lot should show of the statements about a shipment or lot.
fn wanted(pending: &PendingView<'_>, source: &Subject, all: Testimonies) -> Result<BTreeMap<Subject, Witnesses>> {
    let workspace = pending.workspace;
    let permissions = Permissions::read(workspace)?;
    let lots = match source.subject_type() {
        SubjectType::Lot => BTreeSet::from([source.clone()]),
        _ => lots_in(pending, source)?,
    };
    let mut wanted = BTreeMap::<Subject, Witnesses>::new();
    for Testimony { firm, statements } in all.0.into_values() {
        if permissions.of(workspace, &firm)?.witnesses != Some(true) {
            continue;
        }
        let name = names::display_name(workspace, &names::survivor(workspace, &firm)?)?;
        for Received { lot, signed } in statements {
            for ours in lots.iter().filter(|ours| lot.as_ref().is_none_or(|lot| lot == *ours)) {
                if signed.check(ours).is_some() {
                    let Witnesses(shown) = wanted.entry(ours.clone()).or_default();
                    shown.push(NamedStatement {
                        name: name.clone(),
                        signed: signed.clone(),
                    });
                    shown.truncate(MAX_STATEMENTS);
                }
            }
        }
    }
    Ok(wanted)
}

fn digest_of(wanted: &BTreeMap<Subject, Witnesses>) -> Option<Hash> {
    (!wanted.is_empty()).then(|| Hash::of(json!(Vec::from_iter(wanted)).to_string().as_bytes()))
}

/// Lists our shipment or lot if a statement, a consent or its contents have changed since they were published.
pub fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let Derivation { workspace, subject, .. } = *derivation;
    if let Some(all) = details::read::<Testimonies>(workspace, subject)? {
        let shown = details::read::<Shown>(workspace, subject)?.unwrap_or_default();
        if shown.digest != digest_of(&wanted(derivation.pending, subject, all)?) {
            derivation.relate(OUTDATED, "");
        }
    }
    Ok(())
}

/// Brings the publications that follow from one shipment or lot up to date.
pub fn publish(workspace: &Workspace, source: &Subject) -> Result<()> {
    let pending = workspace.pending();
    let all = details::read::<Testimonies>(workspace, source)?.unwrap_or_default();
    let wanted = wanted(&pending, source, all)?;
    let before = details::read::<Shown>(workspace, source)?.unwrap_or_default();
    let shown = Shown {
        digest: digest_of(&wanted),
        lots: wanted.keys().cloned().collect(),
    };
    // The key is public, so it is a hash that does not name the shipment.
    let key = hex::encode(&Hash::of(source.as_str().as_bytes()).as_bytes()[..8]);
    let mut changes = vec![details::change(workspace, source, &shown)?];
    for lot in before.lots.union(&shown.lots) {
        let published = publications::read::<Witnesses>(workspace, lot)?;
        // A full passport takes no further source, but those that it shows can still change or be withdrawn.
        let has_room = published.contains_key(&key) || published.len() < MAX_SHIPMENTS;
        let is_void = crate::supply_chain::lot_identity::is_void(&pending, lot)?;
        if has_room && !is_void && published.get(&key) != wanted.get(lot) {
            changes.push(publications::change(lot, &key, wanted.get(lot)));
        }
    }
    sign_changes(workspace, changes).map(drop)
}

/// Publishes what has changed, as far as one round goes. One source that fails does not hold up the others.
pub fn publish_outdated(workspace: &Workspace) -> Result<()> {
    // A locked workspace cannot sign. A firm without permissions shows nothing, and need not wait for the read model.
    if workspace.is_locked() || Permissions::read(workspace)?.is_empty() {
        return Ok(());
    }
    let mut outcome = Ok(());
    for row in OUTDATED.page(workspace, "", 0, SOURCES_PER_ROUND)?.rows {
        outcome = outcome.and(publish(workspace, &row.subject));
    }
    outcome
}
