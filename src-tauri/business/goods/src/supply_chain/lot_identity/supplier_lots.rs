//! Sealed details that say which of its supplier's lots a lot of ours holds, where its own number does not.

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
use workspace::reads::if_here;
use workspace::records::details::{self, Change, Details, DetailsReader, Merge};
use workspace::records::shape::{Shape, Sides};

#[derive(Serialize, Deserialize)]
pub(crate) struct SupplierLots {
    /// None takes an earlier statement back.
    numbers: Option<BTreeSet<String>>,
}

impl Details for SupplierLots {
    const NAME: &'static str = "supplier_lots";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Fields(&Shape::Computed(either_statement));
}

/// If two people state different numbers, the lot may hold any of them, so that no recall misses it.
fn either_statement([_, ours, theirs]: Sides<'_>) -> Value {
    let stated = [ours, theirs].map(|side| side["numbers"].as_array());
    let [Some(our_numbers), Some(their_numbers)] = stated else {
        return ours.clone();
    };
    let mut numbers = BTreeSet::new();
    if !our_numbers.is_empty() && !their_numbers.is_empty() {
        numbers.extend(our_numbers.iter().chain(their_numbers).filter_map(Value::as_str));
    }
    json!({ "numbers": numbers })
}

/// States the supplier's carton numbers for a lot of ours. With one, it is that lot. With several it may hold any of
/// them, and with none any lot of the product; a recall of such a lot then asks about ours.
pub fn may_hold(workspace: &Workspace, lot: &Subject, numbers: BTreeSet<String>) -> Result<Change> {
    details::change(workspace, lot, &SupplierLots { numbers: Some(numbers) })
}

/// What [`may_hold`] has stated. Until that reaches this computer, the lot may hold anything.
pub(super) fn stated(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<BTreeSet<String>>> {
    Ok(
        match if_here(DetailsReader::sharing(pending)?.read::<SupplierLots>(lot))? {
            Some(stated) => stated.and_then(|stated| stated.numbers),
            None => Some(BTreeSet::new()),
        },
    )
}

/// Takes back what was stated of a void lot whose subject goes to other goods.
pub(super) fn forget(workspace: &Workspace, lot: &Subject) -> Result<Option<Change>> {
    let earlier = stated(&workspace.pending(), lot)?;
    earlier
        .map(|_| details::change(workspace, lot, &SupplierLots { numbers: None }))
        .transpose()
}

/// The part of a lot's links to partners' files that names their lots and serial numbers. Only `partner_files` writes them.
#[derive(Serialize, Deserialize)]
struct FileLinks {
    by: BTreeMap<String, FileLink>,
}

#[derive(Serialize, Deserialize)]
struct FileLink {
    theirs: Option<Subject>,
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
    let links = if_here(DetailsReader::sharing(pending)?.read::<FileLinks>(lot))?.flatten();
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
    let links = if_here(DetailsReader::sharing(pending)?.read::<FileLinks>(lot))?.flatten();
    let all = links.into_iter().flat_map(|links| links.by.into_values());
    Ok(all.flat_map(|link| link.serials).collect())
}
