//! Keeps consumers' return requests as sealed details of the order, so that they reach every computer of the firm. A
//! consumer posts a request on the parcel's page. The newest is open until a return is booked or the request is
//! dismissed.

use super::returns::unreturned_lines;
use super::types::ParcelReturnRequest;
use base::error::Result;
use base::sort::IndirectSort;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use systems::Payload;
use systems::marketplace::records::ReturnReason;
use systems::shared::annotation::Annotation;
use trade::consumers::types::{ConsumerOrder, ParcelStage};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::records::details::{self, Change, Details, DetailsReader, Merge};
use workspace::records::merge::rows;
use workspace::records::shape::{Shape, Sides};
use workspace::signing::review::sign_changes;

/// The most requests for one order, which bounds what the holder of a packing slip can make us store.
const MAX_REQUESTS: usize = 5;

/// Earlier requests are kept, because the time of the first decides whether a withdrawal was in time.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Requests {
    pub(crate) all: Vec<ParcelReturnRequest>,
    pub(crate) is_open: bool,
}

impl Details for Requests {
    const NAME: &'static str = "return_requests";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    const MERGE: Merge = Merge::Fields(&Shape::Computed(all_requests));
}

/// Merges two concurrent versions, keeping the requests of both. Requests are never removed, so the common ancestor is
/// not needed. The result stays open unless whoever closed a version had seen every request.
fn all_requests([_, ours, theirs]: Sides<'_>) -> Value {
    let known = rows(&theirs["all"]);
    let added = rows(&ours["all"]).iter().filter(|request| !known.contains(request));
    let mut all: Vec<&Value> = known.iter().chain(added).collect();
    all.order_by(|one, other| one["at"].as_str().cmp(&other["at"].as_str()));
    let closes_all = |side: &Value| side["is_open"] == false && rows(&side["all"]).len() == all.len();
    let is_open = (ours["is_open"] == true || theirs["is_open"] == true) && !closes_all(ours) && !closes_all(theirs);
    json!({ "all": all, "is_open": is_open })
}

impl Requests {
    fn open(&self) -> Option<&ParcelReturnRequest> {
        self.all.last().filter(|_| self.is_open)
    }

    /// What the consumer is shown.
    pub(crate) fn receipt(&self) -> Value {
        json!({ "requests": self.all, "is_open": self.is_open, "takes_more": self.all.len() < MAX_REQUESTS })
    }
}

pub(crate) fn read(pending: &PendingView<'_>, order: &Subject) -> Result<Requests> {
    Ok(DetailsReader::sharing(pending)?.read(order)?.unwrap_or_default())
}

/// The open request of an order.
pub fn return_request(pending: &PendingView<'_>, order: &Subject) -> Result<Option<ParcelReturnRequest>> {
    Ok(read(pending, order)?.open().cloned())
}

/// The record that closes the open request of an order, if it has one.
pub fn dismissal(pending: &PendingView<'_>, order: &Subject) -> Result<Option<Change>> {
    open_change(pending, order, false)
}

fn open_change(pending: &PendingView<'_>, order: &Subject, is_open: bool) -> Result<Option<Change>> {
    let known = read(pending, order)?;
    if known.all.is_empty() || known.is_open == is_open {
        return Ok(None);
    }
    details::change(pending.workspace, order, &Requests { is_open, ..known }).map(Some)
}

pub(crate) fn set_open(workspace: &Workspace, order: &Subject, is_open: bool) -> Result<()> {
    if let Some(change) = open_change(&workspace.pending(), order, is_open)? {
        sign_changes(workspace, vec![change])?;
    }
    Ok(())
}

/// A posted form, such as `reason=defect&0=2`: quantities by line. It has no free text, and so no personal data.
pub struct ReturnForm {
    reason: ReturnReason,
    lines: Vec<(u32, u32)>,
}

impl ReturnForm {
    pub fn parse(body: &str) -> Option<Self> {
        let mut reason = None;
        let mut lines = BTreeMap::<u32, u32>::new();
        for (name, value) in form_urlencoded::parse(body.as_bytes()) {
            let is_repeated = match (name.as_ref(), value.as_ref()) {
                ("reason", code) => reason
                    .replace(base::json::from_value::<ReturnReason>(json!(code)).ok()?)
                    .is_some(),
                (line, quantity) => lines.insert(line.parse().ok()?, quantity.parse().ok()?).is_some(),
            };
            if is_repeated {
                return None;
            }
        }
        let lines = Vec::from_iter(lines.into_iter().filter(|(_, quantity)| *quantity > 0));
        if lines.is_empty() {
            return None;
        }
        Some(Self { reason: reason?, lines })
    }
}

/// Stores a request and returns its receipt; `None` if it is refused. A request after the withdrawal period is stored
/// too, since the seller decides on it.
pub(crate) fn take(pending: &PendingView<'_>, order: &ConsumerOrder, body: &str) -> Result<Option<Value>> {
    let unreturned = unreturned_lines(order);
    let is_returnable = |&(index, quantity): &(u32, u32)| {
        unreturned
            .iter()
            .any(|(_, open)| open.line == index && quantity <= open.left)
    };
    let is_valid = |form: &ReturnForm| {
        !matches!(order.stage, ParcelStage::Cancelled | ParcelStage::Returned) && form.lines.iter().all(is_returnable)
    };
    let Some(ReturnForm { reason, lines }) = ReturnForm::parse(body).filter(is_valid) else {
        return Ok(None);
    };
    let workspace = pending.workspace;
    // Posting the open request again only repeats its receipt.
    let mut requests = read(pending, &order.order)?;
    if requests
        .open()
        .is_some_and(|open| open.reason == reason && open.lines == lines)
    {
        return Ok(Some(requests.receipt()));
    }
    if requests.all.len() >= MAX_REQUESTS {
        return Ok(None);
    }
    let at = workspace.clock.now();
    requests.all.push(ParcelReturnRequest { at, reason, lines });
    requests.is_open = true;
    sign_changes(workspace, vec![details::change(workspace, &order.order, &requests)?])?;
    Ok(Some(requests.receipt()))
}
