//! Counts the single items that other firms have delivered to us. A receipt says how many it accepts, but not which.

use crate::supply_chain::inventory::booking::booking_day;
use crate::supply_chain::inventory::items::PIECE;
use crate::supply_chain::products::articles::stock_product;
use crate::supply_chain::recalls::blocking::blocked_now;
use base::convert::parse_subject;
use base::error::{Result, UserError};
use chrono::NaiveDate;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::state::ShipmentState;
use systems::shared::goods::PartyRef;
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::days::day_of;
use workspace::query::timeline::DecodedRecord;
use workspace::read_model::{Derivation, Role, without_collecting};

/// Both hold an [`ItemMove`], by our product.
const MOVED: Role = Role::new("received-items", &["shipment"]);
const NOT_ACCEPTED: Role = Role::new("unaccepted-items", &["order"]);
/// The moves of [`MOVED`] with their items, which a sum need not read.
const NAMED: Role = Role::new("received-item-names", &["shipment"]);

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
enum Kind {
    Arrived,
    NotAccepted,
    SentBack,
    SentOn,
}

#[derive(PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct ItemMove {
    /// The shipment that brought the items.
    delivery: Subject,
    kind: Kind,
    day: String,
}

/// Notes the items that a purchase's receipt has rejected or missed.
pub fn derive_unaccepted(derivation: &Derivation<'_>, product: &Subject, delivery: &Subject, millionths: i64) {
    let moved = ItemMove {
        delivery: delivery.clone(),
        kind: Kind::NotAccepted,
        // They were never stock.
        day: String::new(),
    };
    derivation.add_relation(
        NOT_ACCEPTED,
        product.as_str(),
        0,
        json!((moved, millionths)).to_string(),
    );
}

pub(crate) fn derive(derivation: &Derivation<'_>, shipment: &ShipmentState, records: &[DecodedRecord]) -> Result<()> {
    let pending = derivation.pending;
    let us = derivation.workspace.party();
    let has_arrived = shipment.consignee == PartyRef::Party(us) && shipment.is_with_consignee();
    let mut by_move = BTreeMap::<(Subject, ItemMove), Vec<&Subject>>::new();
    for decoded in records {
        let packed = match &decoded.payload {
            Payload::Packed(packed) if packed.shipment == *derivation.subject => packed,
            _ => continue,
        };
        let contents = packed.packages.iter().flat_map(|package| &package.contents);
        for content in contents.filter(|one| one.subject.type_name() == "item" && one.subject.owner() != Some(us)) {
            let mut moves = Vec::new();
            if has_arrived {
                moves.push((
                    derivation.subject,
                    Kind::Arrived,
                    day_of(shipment.last.unwrap_or(packed.at.time)),
                ));
            }
            if let Some(source) = &content.received_in
                && *decoded.stored.record.party() == us
                && let Some(State::Shipment(came)) = pending.state_with_outbox(source)?.as_deref()
            {
                let kind = if came.consignor == shipment.consignee {
                    Kind::SentBack
                } else {
                    Kind::SentOn
                };
                moves.push((source, kind, booking_day(&packed.at)));
            }
            for (delivery, kind, day) in moves {
                let state = pending.confirmed_or_new_state(&content.subject)?;
                let mut links = state.iter().flat_map(|state| state.links());
                if let Some(named) = links.find(|link| link.type_name() == "product") {
                    let product = stock_product(pending, delivery, &content.subject, &named)?;
                    let moved = ItemMove {
                        delivery: delivery.clone(),
                        kind,
                        day: day.to_string(),
                    };
                    by_move.entry((product, moved)).or_default().push(&content.subject);
                }
            }
        }
    }
    for (rank, ((product, moved), items)) in (0_i64..).zip(by_move) {
        let millionths: i64 = items.iter().map(|_| PIECE).sum();
        derivation.add_relation(NAMED, product.as_str(), rank, json!((&moved, items)).to_string());
        derivation.add_relation(MOVED, product.as_str(), rank, json!((moved, millionths)).to_string());
    }
    Ok(())
}

/// The millionths that are left of each delivery.
fn of_product(workspace: &Workspace, product: &str, past_day: Option<NaiveDate>) -> Result<BTreeMap<Subject, i64>> {
    let mut by_delivery = BTreeMap::<Subject, BTreeMap<Kind, i64>>::new();
    for role in [MOVED, NOT_ACCEPTED] {
        for related in role.page(workspace, product, 0, u32::MAX)?.rows {
            let (moved, millionths): (ItemMove, i64) =
                serde_json::from_str(&related.data.unwrap_or_default()).map_err(UserError::bad_reply)?;
            if past_day.is_none_or(|day| moved.day <= day.to_string()) {
                *by_delivery
                    .entry(moved.delivery)
                    .or_default()
                    .entry(moved.kind)
                    .or_default() += millionths;
            }
        }
    }
    let left = by_delivery.into_iter().map(|(delivery, sums)| {
        let sum = |kind: Kind| sums.get(&kind).copied().unwrap_or_default();
        // The rejected ones go back first.
        let gone = sum(Kind::SentOn) + sum(Kind::SentBack).max(sum(Kind::NotAccepted));
        (delivery, (sum(Kind::Arrived) - gone).max(0))
    });
    Ok(left.collect())
}

/// The millionths that we hold of a product under a recall. In doubt, the recalled items are the accepted ones.
pub(crate) fn recalled(workspace: &Workspace, product: &Subject) -> Result<i64> {
    let mut arrived = BTreeMap::<Subject, Vec<Subject>>::new();
    let mut sent = BTreeMap::<Subject, BTreeSet<Subject>>::new();
    for related in NAMED.page(workspace, product.as_str(), 0, u32::MAX)?.rows {
        let (moved, items): (ItemMove, Vec<Subject>) =
            serde_json::from_str(&related.data.unwrap_or_default()).map_err(UserError::bad_reply)?;
        if moved.kind == Kind::Arrived {
            arrived.entry(moved.delivery).or_default().extend(items);
        } else {
            sent.entry(moved.delivery).or_default().extend(items);
        }
    }
    if arrived.is_empty() {
        return Ok(0);
    }
    for (delivery, gone) in sent {
        arrived.entry(delivery).or_default().retain(|item| !gone.contains(item));
    }
    let blocked = blocked_now(workspace, arrived.values().flatten())?;
    let mut sum = 0;
    for (delivery, left) in of_product(workspace, product.as_str(), None)? {
        let items = arrived.get(&delivery).into_iter().flatten();
        let amount: i64 = items.filter(|item| blocked.contains(*item)).map(|_| PIECE).sum();
        sum += amount.min(left);
    }
    Ok(sum)
}

/// The millionths that we have accepted and still hold, of one product or of all that have any.
pub(crate) fn held(
    workspace: &Workspace,
    only: Option<&Subject>,
    past_day: Option<NaiveDate>,
) -> Result<Vec<(Subject, i64)>> {
    let mut found = Vec::new();
    for (product, _) in MOVED.targets(workspace, only.map_or("product:", Subject::as_str))? {
        if only.is_none_or(|only| only.as_str() == product) {
            let by_delivery = without_collecting(|| of_product(workspace, &product, past_day))?;
            let left: i64 = by_delivery.into_values().sum();
            found.push((parse_subject(&product)?, left));
        }
    }
    found.retain(|(_, millionths)| *millionths > 0);
    Ok(found)
}
