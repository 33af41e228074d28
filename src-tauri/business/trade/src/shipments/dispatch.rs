//! Keeps a *dispatch*: a packing that the ledger has rejected although its goods have left. It stays open until a new
//! packing names the lots that were really shipped.

use super::catalogue::plus;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::records::{Package, Packed};
use systems::logistics::state::Stage;
use systems::shared::annotation::Annotation;
use systems::shared::goods::{EventTime, Place, Quantity};
use systems::view::OrderView;
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::records::details::{self, Change, Details, DetailsReader, Merge};
use workspace::records::parts;

/// A packing that the ledger has rejected. This is a stored form.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Dispatch {
    /// How many packings the shipment had before. The next one settles the dispatch, whoever signs it.
    pub packings_before: u32,
    /// With the lots that the pick list named.
    pub packages: Vec<Package>,
    /// The product of each of these lots.
    pub products: BTreeMap<Subject, Subject>,
    pub place: Place,
    pub at: EventTime,
    /// The departure and what else was rejected with it, to be signed after the new packing.
    pub movements: Vec<Payload>,
}

/// Sealed details about a shipment; `None` once somebody has said that the goods did not leave.
#[derive(Serialize, Deserialize)]
pub(crate) struct StoredDispatch(Option<Dispatch>);

impl Details for StoredDispatch {
    const NAME: &'static str = "dispatch";
    // Colleagues of every role can read annotations of this kind.
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Latest;
}

impl Dispatch {
    /// The quantity of each product.
    pub fn goods(&self) -> BTreeMap<Subject, Quantity> {
        let mut sums = BTreeMap::new();
        for content in self.packages.iter().flat_map(Package::total_contents) {
            let product = self.products.get(&content.subject).unwrap_or(&content.subject);
            sums.entry(product.clone())
                .and_modify(|sum| *sum = plus(sum, &content.quantity))
                .or_insert(content.quantity);
        }
        sums
    }
}

/// The record that stores a dispatch, or withdraws it.
pub fn change(workspace: &Workspace, shipment: &Subject, dispatch: Option<Dispatch>) -> Result<Change> {
    details::change(workspace, shipment, &StoredDispatch(dispatch))
}

/// How often a shipment was packed, void packings included.
pub fn packings(pending: &PendingView<'_>, shipment: &Subject) -> Result<u32> {
    let history = pending.signed_history(shipment)?;
    let packed = history
        .iter()
        .filter(|decoded| matches!(&decoded.payload, Payload::Packed(packed) if packed.shipment == *shipment));
    Ok(saturating_u32(packed.count() as u64))
}

/// A shipment's packings that are not void and have any of these cartons' marks.
pub fn packings_with_marks(pending: &PendingView<'_>, shipment: &Subject, cartons: &[Package]) -> Result<Vec<Packed>> {
    let marks = BTreeSet::from_iter(cartons.iter().map(|package| &package.mark));
    let mut found = Vec::new();
    for decoded in pending.history(shipment)? {
        if let Payload::Packed(packed) = parts::join(pending.workspace, decoded.payload, &[])?
            && packed.shipment == *shipment
            && packed.packages.iter().any(|package| marks.contains(&package.mark))
        {
            found.push(packed);
        }
    }
    Ok(found)
}

/// The dispatch of a shipment whose lots are yet to be named.
pub fn open(pending: &PendingView<'_>, shipment: &Subject) -> Result<Option<Dispatch>> {
    // A solo ledger refuses a packing at once.
    if !pending.workspace.is_alliance() {
        return Ok(None);
    }
    let Some(StoredDispatch(Some(dispatch))) = DetailsReader::sharing(pending)?.read(shipment)? else {
        return Ok(None);
    };
    let state = pending.state(shipment)?;
    let is_active = matches!(state.as_deref(), Some(State::Shipment(state)) if state.stage != Stage::Cancelled);
    Ok((is_active && packings(pending, shipment)? <= dispatch.packings_before).then_some(dispatch))
}

/// Refuses a further shipment for an order while one of its shipments has an open dispatch, whose goods have left but
/// are still in the stock on the ledger.
pub(crate) fn require_settled(pending: &PendingView<'_>, order: &OrderView) -> Result<()> {
    for tracked in &order.shipments {
        let shipment = &tracked.subject;
        if open(pending, shipment)?.is_some() {
            return Err(ErrorCode::UnknownLotOpen.with("value", number_of(shipment)));
        }
    }
    Ok(())
}
