//! Answers which of a supplier's lots one of our lots holds, where our lot's own number does not tell.
//!
//! There are two sources, both sealed details: what our staff have stated, and the links to the supplier's files.
//!
//! A recall by the supplier needs this: our lot `DN-41`, named after its shipment, may hold its lots `A7` and `A8`.

use base::convert::parse_subject;
use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::shared::annotation::Annotation;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Change, Details, DetailsReader, Merge};
use workspace::records::shape::{Shape, Sides};

#[derive(Serialize, Deserialize)]
pub(crate) struct SupplierLots {
    /// The supplier's carton numbers, as [`may_hold`] explains. `None` takes an earlier statement back.
    numbers: Option<BTreeSet<String>>,
}

impl Details for SupplierLots {
    const NAME: &'static str = "supplier_lots";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Fields(&Shape::Computed(either_statement));
}

/// Merges two concurrent statements into their union, so that no recall misses the lot. The version that both started
/// from, the first of the sides, does not matter for that. If either takes the statement back, ours stands.
fn either_statement([_, ours, theirs]: Sides<'_>) -> Value {
    let (Some(our_numbers), Some(their_numbers)) = (ours["numbers"].as_array(), theirs["numbers"].as_array()) else {
        return ours.clone();
    };
    let mut numbers = BTreeSet::new();
    // An empty list means any lot, which includes whatever the other side states.
    if !our_numbers.is_empty() && !their_numbers.is_empty() {
        numbers.extend(our_numbers.iter().chain(their_numbers).filter_map(Value::as_str));
    }
    json!({ "numbers": numbers })
}

/// States the supplier's carton numbers for one of our lots. One number identifies the supplier's lot. With several,
/// ours may hold any of them, and with none, any lot of the product; a recall of such a lot then asks about ours.
pub fn may_hold(workspace: &Workspace, lot: &Subject, numbers: BTreeSet<String>) -> Result<Change> {
    details::change(workspace, lot, &SupplierLots { numbers: Some(numbers) })
}

/// The numbers stated with [`may_hold`]. Until their sealed value reaches this computer, the lot may hold any lot.
pub(super) fn stated(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<BTreeSet<String>>> {
    let Some(statement) = if_on_this_device(DetailsReader::sharing(pending)?.read::<SupplierLots>(lot))? else {
        return Ok(Some(BTreeSet::new()));
    };
    Ok(statement.and_then(|statement| statement.numbers))
}

/// Takes back what was stated of a void lot whose subject goes to other goods.
pub(super) fn forget(workspace: &Workspace, lot: &Subject) -> Result<Option<Change>> {
    if stated(&workspace.pending(), lot)?.is_none() {
        return Ok(None);
    }
    details::change(workspace, lot, &SupplierLots { numbers: None }).map(Some)
}

/// The part of a lot's links to partners' files that names their lots and serial numbers. Only `partner_files` writes them.
#[derive(Serialize, Deserialize)]
struct FileLinks {
    /// By the subject of the partner that sent the file.
    by: BTreeMap<String, FileLink>,
}

#[derive(Serialize, Deserialize)]
struct FileLink {
    /// The lot on the partner's ledger.
    theirs: Option<Subject>,
    /// Runs of consecutive serial numbers: the first of each, and how many.
    #[serde(default)]
    serials: Vec<(String, u32)>,
}

impl Details for FileLinks {
    const NAME: &'static str = "exchange_links";
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    const MERGE: Merge = Merge::ReadOnly;
}

/// The partners whose files brought a lot of ours, each with the number under which it stores the lot.
pub(super) fn filed(pending: &PendingView<'_>, lot: &Subject) -> Result<Vec<(Subject, String)>> {
    let links = if_on_this_device(DetailsReader::sharing(pending)?.read::<FileLinks>(lot))?.flatten();
    let mut found = Vec::new();
    for (partner, link) in links.into_iter().flat_map(|links| links.by) {
        if let Some(theirs) = link.theirs {
            found.push((parse_subject(&partner)?, number_of(&theirs)));
        }
    }
    Ok(found)
}

/// The runs of serial numbers that suppliers' files state for a lot of ours.
pub fn filed_serials(pending: &PendingView<'_>, lot: &Subject) -> Result<Vec<(String, u32)>> {
    let links = if_on_this_device(DetailsReader::sharing(pending)?.read::<FileLinks>(lot))?.flatten();
    let all = links.into_iter().flat_map(|links| links.by.into_values());
    Ok(all.flat_map(|link| link.serials).collect())
}
