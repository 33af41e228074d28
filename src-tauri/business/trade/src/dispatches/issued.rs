//! Stores for which goods of a sale somebody has said whether they have left, and the goods issues of an invoice
//! without an order. A goods issue is a shipment that books sold goods out of stock without a packing list.

use crate::billing::billed::Goods;
use crate::billing::types::InvoiceSheet;
use crate::shipments::dispatch::packings;
use crate::shipments::goods_issue::IssuedFor;
use crate::shipments::packing_list;
use base::convert::parse_subject;
use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::shared::annotation::Annotation;
use systems::shared::goods::Quantity;
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::records::details::{self, Change, Details, DetailsReader, Merge};

/// About a sale: the goods of which somebody has said whether they have left.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Answered(pub(super) Goods);

impl Details for Answered {
    const NAME: &'static str = "goods_answered";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    const MERGE: Merge = Merge::Latest;
}

/// About an invoice: its goods issues, each with the products that it was booked with.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Issues(pub(super) BTreeMap<Subject, Vec<(Subject, Quantity)>>);

impl Details for Issues {
    const NAME: &'static str = "goods_issues";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    // Two computers choose the same shipment, so only one of them gets to write this.
    const MERGE: Merge = Merge::Latest;
}

pub(super) fn answered(pending: &PendingView<'_>, sale: &Subject) -> Result<Goods> {
    let Answered(goods) = DetailsReader::sharing(pending)?
        .read::<Answered>(sale)?
        .unwrap_or_default();
    Ok(goods)
}

impl Issues {
    /// The goods issues of an invoice, without those whose packing is void.
    pub(super) fn of(pending: &PendingView<'_>, invoice: &Subject) -> Result<Self> {
        let Self(stored) = DetailsReader::sharing(pending)?
            .read::<Self>(invoice)?
            .unwrap_or_default();
        let mut standing = BTreeMap::new();
        for (shipment, goods) in stored {
            let state = pending.state(&shipment)?;
            if matches!(state.as_deref(), Some(State::Shipment(state)) if state.packages > 0) {
                standing.insert(shipment, goods);
            }
        }
        Ok(Self(standing))
    }
}

/// The records that add goods issues to those of an invoice.
pub(super) fn link(workspace: &Workspace, invoice: &Subject, Issues(added): Issues) -> Result<Vec<Change>> {
    let Issues(mut all) = details::read::<Issues>(workspace, invoice)?.unwrap_or_default();
    let mut changes = Vec::new();
    for (shipment, goods) in added {
        changes.push(details::change(workspace, &shipment, &IssuedFor(invoice.clone()))?);
        all.insert(shipment, goods);
    }
    if !changes.is_empty() {
        changes.push(details::change(workspace, invoice, &Issues(all))?);
    }
    Ok(changes)
}

/// What the goods issues of an invoice hold now.
pub(super) fn issued_goods(pending: &PendingView<'_>, invoice: &Subject) -> Result<Vec<(Subject, Quantity)>> {
    let mut all = Vec::new();
    let Issues(issues) = Issues::of(pending, invoice)?;
    for (shipment, booked) in issues {
        // With a single packing the stored goods are still right. The packing list is avoided, because it reads the
        // lots, and the invoice would then be derived again whenever one of them moves.
        if packings(pending, &shipment)? == 1 {
            all.extend(booked);
        } else {
            let lines = packing_list(pending.workspace, &shipment)?.lines;
            all.extend(lines.into_iter().map(|line| (line.product, line.quantity)));
        }
    }
    Ok(all)
}

/// The shipments of an invoice without an order: the one that it bills, or its goods issues.
pub(crate) fn shipments_of(pending: &PendingView<'_>, sheet: &InvoiceSheet) -> Result<Vec<Subject>> {
    let billed = sheet.billed.as_ref().filter(|_| sheet.order.is_none());
    Ok(match billed.and_then(|billed| billed.shipment.as_deref()) {
        Some(shipment) => vec![parse_subject(shipment)?],
        None => Vec::from_iter(Issues::of(pending, &sheet.subject)?.0.into_keys()),
    })
}
