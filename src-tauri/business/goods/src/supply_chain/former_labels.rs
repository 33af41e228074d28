//! What migrated goods keep of their old ledger, so that the labels printed there stay valid (decision 0084).
//!
//! Goods are migrated when a firm moves from its own ledger into an alliance, where it has another party id.

use crate::publications::{self, Publication};
use base::error::{Result, UserError};
use ledger::{Party, Subject};
use node::BlobStore;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::projection::{AttestedGoods, AttestedSeries};
use systems::shared::annotation::Annotation;
use systems::shared::goods::LocalText;
use systems::supply_chain::records::Hazard;
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::timeline;
use workspace::records::details::{self, Details, Merge};
use workspace::records::shape::Shape;

/// What one of our products or lots had on its old ledgers.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct FormerLabels {
    /// Our parties on old ledgers, from which the marks in its old addresses derive.
    pub owners: BTreeSet<Party>,
    /// The GTINs that a product had there.
    pub gtins: BTreeSet<String>,
    /// The runs of serial numbers that a product's lots had there, by lot number, migrated or not.
    pub serials: BTreeMap<String, Vec<(String, u32)>>,
    /// The numbers of a product's labelled lots there.
    pub labelled_lots: BTreeSet<String>,
    /// The units of a lot that had left its stock, and so are not in its quantity here.
    pub units_gone: u64,
}

impl Details for FormerLabels {
    const NAME: &'static str = "former_labels";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    // Colleagues' concurrent additions are united, and no conflict is shown to the user.
    const MERGE: Merge = Merge::Fields(&Shape::WithoutConflictReport(&Shape::Group(&[
        ("owners", Shape::Set),
        ("gtins", Shape::Set),
        ("serials", Shape::Map(&Shape::SerialRuns)),
        ("labelled_lots", Shape::Set),
    ])));
}

/// The names by which the passports of our old ledgers know the firm.
#[derive(Default, Serialize, Deserialize)]
pub struct FormerNames(pub BTreeSet<String>);

impl Details for FormerNames {
    const NAME: &'static str = "former_names";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Fields(&Shape::Set);
}

/// A series of the old ledger is kept as a publication. It cannot be a series record, since it also covers units that
/// had left the lot before the migration.
impl Publication for AttestedSeries {
    const TOPIC: &'static str = "former-series";
    const MERGE: Merge = Merge::Latest;
}

/// A recall of single items of a lot that was open on its old ledger.
#[derive(Serialize, Deserialize)]
pub struct FormerRecall {
    pub serials: Vec<String>,
    pub hazard: Hazard,
    pub reason: LocalText,
    pub instruction: LocalText,
    pub since: String,
}

impl Publication for FormerRecall {
    const TOPIC: &'static str = "former-recall";
    const MERGE: Merge = Merge::Latest;
}

/// The past of goods; empty unless they were migrated.
pub fn read(workspace: &Workspace, goods: &Subject) -> Result<FormerLabels> {
    Ok(details::read(workspace, goods)?.unwrap_or_default())
}

/// The series that a lot had on its old ledger.
pub fn series(workspace: &Workspace, lot: &Subject) -> Result<Vec<AttestedSeries>> {
    // Goods migrate only into an alliance.
    if !workspace.is_alliance() {
        return Ok(Vec::new());
    }
    Ok(publications::read::<AttestedSeries>(workspace, lot)?
        .into_values()
        .collect())
}

/// All series of a lot in a statement, those of its old ledger first.
pub(crate) fn attested_series(lot: &AttestedGoods) -> Vec<AttestedSeries> {
    // A publication with `material` is about one of the lot's inputs.
    let own = lot
        .publications
        .iter()
        .filter(|publication| publication.material.is_none());
    let former = own
        .filter_map(publications::attested::<AttestedSeries>)
        .map(|(_, series)| series);
    former.chain(lot.series.iter().cloned()).collect()
}

/// The parties that owned goods on old ledgers. If their labels were not migrated, the stored evidence tells.
pub(crate) fn owners(workspace: &Workspace, goods: &Subject) -> Result<BTreeSet<Party>> {
    #[derive(Deserialize)]
    struct Evidence {
        about: Subject,
    }
    let mut owners = read(workspace, goods)?.owners;
    // The first record of migrated goods names an evidence file of the old ledger, whose subject has the old owner.
    if owners.is_empty()
        && let Some(first) = workspace.node.history(goods, 0, 1)?.pop()
        && let Some(provenance) = timeline::decode(workspace, first)?.payload.provenance()
        && goods.owner() == Some(workspace.party())
        && let Some(file) = BlobStore::in_folder(workspace.data_path()).get(&provenance.evidence)?
    {
        let evidence: Evidence = serde_json::from_slice(&file).map_err(UserError::bad_reply)?;
        owners.extend(evidence.about.owner());
    }
    if goods.owner() == Some(workspace.party()) {
        owners.extend(workspace::alias::former_party(workspace)?);
    }
    Ok(owners)
}

/// The numbers of a product's labelled lots for which only the old ledger answers.
pub(crate) fn lots_left_behind(workspace: &Workspace, product: &Subject) -> Result<Vec<String>> {
    let mut left = Vec::new();
    for number in read(workspace, product)?.labelled_lots {
        if let Ok(lot) = SubjectType::Lot.subject(&workspace.party(), &number)
            && workspace.node.entry(&lot)?.is_none()
        {
            left.push(number);
        }
    }
    Ok(left)
}
