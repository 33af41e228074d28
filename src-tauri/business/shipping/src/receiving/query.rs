//! Reads the receipts of a shipment and the pallets that it was repacked into (protocol section 29).

use super::types::{GoodsReceipt, RepackedPallet, SignedReceipt};
use base::error::Result;
use base::sort::IndirectSort;
use ledger::{Party, Subject};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use systems::Payload;
use systems::shared::annotation::{Annotation, notes_subject};
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::shipments::shipment_view;
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Details, DetailsReader, Merge, MergeRules};
use workspace::records::merge::rows;
use workspace::records::private::read_private_field;
use workspace::records::shape::{Rows, Shape};

/// Unlike other details, every version counts: a firm may receive a shipment more than once.
impl Details for GoodsReceipt {
    const NAME: &'static str = "receipt";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    const MERGE: Merge = Merge::EveryVersion;
    const IS_SHARED: bool = true;
}

/// The pallets that a firm has built from a shipment's packages.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Repacking {
    pub(crate) pallets: Vec<RepackedPallet>,
}

impl Details for Repacking {
    const NAME: &'static str = "repacking";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    // Concurrent changes merge pallet by pallet, matched by number, as long as no package ends up on two pallets.
    const MERGE: Merge = Merge::Custom(&MergeRules {
        to_fields: |value| json!({ "repacked": value["pallets"] }),
        to_value: |fields| json!({ "pallets": rows(&fields["repacked"]) }),
        is_consistent: |_, _, value| Ok(has_each_mark_once(value)),
        ..MergeRules::of(Shape::Group(&[("repacked", Shape::Rows(&Rows::by(&["number"])))]))
    });
    const IS_SHARED: bool = true;
}

fn has_each_mark_once(repacking: &Value) -> bool {
    let mut seen = BTreeSet::new();
    let mut marks = rows(&repacking["pallets"])
        .iter()
        .flat_map(|pallet| rows(&pallet["marks"]));
    marks.all(|mark| seen.insert(mark.as_str()))
}

/// The receipts of a shipment that we can read, unconfirmed ones included, oldest first, without their files.
pub(crate) fn receipts(workspace: &Workspace, shipment: &Subject) -> Result<Vec<SignedReceipt>> {
    let pending = workspace.pending();
    let mut authors: BTreeSet<Party> = details::other_parties(workspace, shipment)?.into_iter().collect();
    authors.insert(workspace.party());
    // A former holder may have signed a receipt too.
    for link in shipment_view(&pending, shipment)?.custody {
        if let PartyRef::Party(former) = link.to {
            authors.insert(former);
        }
    }
    let mut found = Vec::new();
    let mut seen = BTreeSet::new();
    for author in &authors {
        let notes = notes_subject(author, shipment, true);
        for decoded in pending.history(&notes)? {
            let record = decoded.stored.record;
            let is_receipt = record.commits().iter().any(|one| one.name == GoodsReceipt::NAME);
            if is_receipt
                && seen.insert(record.id())
                && let Some(receipt) = read_private_field(workspace, &record.id(), GoodsReceipt::NAME)?
            {
                found.push(SignedReceipt {
                    record: record.id().to_string(),
                    party: author.to_string(),
                    author: names::party_name(workspace, author)?,
                    receipt,
                    documents: Vec::new(),
                });
            }
        }
    }
    found.order_by_key(|one| one.receipt.at.time);
    Ok(found)
}

/// The pallets that we repacked a shipment into, or else those of another of its parties; empty if there are none.
pub(crate) fn pallets(workspace: &Workspace, shipment: &Subject) -> Result<Vec<RepackedPallet>> {
    let reader = DetailsReader::new(workspace)?;
    let mut found = reader.read::<Repacking>(shipment)?;
    for party in details::other_parties(workspace, shipment)? {
        // What a firm shared before we became a party never reaches us.
        if found.is_none() {
            found = if_on_this_device(reader.read_of(&party, shipment))?.flatten();
        }
    }
    let mut pallets = found.unwrap_or_default().pallets;
    pallets.retain(|pallet| !pallet.marks.is_empty());
    Ok(pallets)
}
