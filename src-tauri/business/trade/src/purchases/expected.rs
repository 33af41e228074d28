//! Answers what a shipment brings for our purchases, whether a member has packed it, a file has advised it or we have
//! typed its receipt.
//!
//! A *member* signs on the ledger itself. A *partner* sends files instead, which *advise* lots; importing one makes a
//! lot of ours for each.

use super::advised_packing::{AdvisedMass, AdvisedPacking};
use super::delivery::Delivery;
use super::draft::has_receipt;
use super::entry::{all_lines, line_of};
use super::purchase::{Article, Purchase, is_purchase};
use super::types::LotSource;
use crate::shipments::catalogue::{Catalogue, plus};
use crate::shipments::{orders_of, shipped_of};
use base::convert::parse_subject;
use base::error::Result;
use goods::supply_chain::links::product_of;
use goods::supply_chain::lot_identity::carton_number;
use goods::supply_chain::products::articles::{our_product, units_fit};
use goods::supply_chain::suppliers::Deliveries;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::customs::view::FilingStatus;
use systems::logistics::records::Package;
use systems::shared::annotation::Annotation;
use systems::shared::goods::{PartyRef, Quantity};
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::query::shipments::shipment_view;
use workspace::query::view_types::View;
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Details, Merge};

/// What a shipment brings of one lot for one purchase.
#[derive(Clone, Debug)]
pub struct SentGoods {
    /// None if no purchase of the shipment has the product.
    pub order: Option<Subject>,
    /// As the purchase names it.
    pub product: Subject,
    pub our_product: Subject,
    pub lot: Option<Subject>,
    /// The number on the cartons; empty without a lot.
    pub number: String,
    /// What the supplier has sent; for a typed delivery, what was received.
    pub sent: Quantity,
    pub source: LotSource,
}

/// The part of a shipment's links to partners' files that names their lots. Only `partner_files` writes them.
#[derive(Default, Serialize, Deserialize)]
struct FileLinks {
    by: BTreeMap<String, FileLink>,
    /// Our shipment whose file covers this one too.
    part_of: Option<Subject>,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct FileLink {
    /// The partner's shipment. `lots` are the partner's too, and `Deliveries` maps the two to our lot.
    theirs: Option<Subject>,
    lots: Vec<Subject>,
    packing: AdvisedPacking,
    /// The partner's other shipments that came as this one.
    further: Vec<Self>,
}

impl Details for FileLinks {
    const NAME: &'static str = "exchange_links";
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    // Only a part of the value is read here, so this type must never write or merge it.
    const MERGE: Merge = Merge::ReadOnly;
}

/// Whether a partner's file describes one of our shipments.
pub(super) fn is_in_a_file(workspace: &Workspace, shipment: &Subject) -> Result<bool> {
    let links: FileLinks = details::read(workspace, shipment)?.unwrap_or_default();
    Ok(links.part_of.is_some() || links.by.values().any(|link| link.theirs.is_some()))
}

/// Our lots of the goods that partners' files have advised for a shipment.
pub fn advised_lots(workspace: &Workspace, shipment: &Subject) -> Result<Vec<Subject>> {
    let links: FileLinks = details::read(workspace, shipment)?.unwrap_or_default();
    let mut lots = Vec::new();
    for (partner, first) in &links.by {
        for link in std::iter::once(first).chain(&first.further) {
            let Some(theirs) = &link.theirs else { continue };
            for lot in &link.lots {
                let (_, mut deliveries) = Deliveries::read(workspace, &parse_subject(partner)?, lot)?;
                lots.extend(deliveries.0.remove(theirs.as_str()));
            }
        }
    }
    let mut seen = BTreeSet::new();
    lots.retain(|lot| seen.insert(lot.clone()));
    Ok(lots)
}

/// The packing that partners' files have advised for a shipment, by our lots.
pub fn advised_packing(workspace: &Workspace, shipment: &Subject) -> Result<AdvisedPacking> {
    let links: FileLinks = details::read(workspace, shipment)?.unwrap_or_default();
    let mut masses = Vec::new();
    let mut kinds = BTreeSet::new();
    for (partner, first) in &links.by {
        for link in std::iter::once(first).chain(&first.further) {
            let Some(theirs) = &link.theirs else { continue };
            if link.lots.is_empty() {
                continue;
            }
            kinds.insert(link.packing.kind.clone());
            for mass in &link.packing.masses {
                let (_, mut deliveries) = Deliveries::read(workspace, &parse_subject(partner)?, &mass.lot)?;
                let ours = deliveries.0.remove(theirs.as_str());
                masses.extend(ours.map(|lot| AdvisedMass { lot, ..mass.clone() }));
            }
        }
    }
    let is_one_kind = kinds.len() == 1;
    let kind = if is_one_kind { kinds.pop_first().flatten() } else { None };
    Ok(AdvisedPacking { kind, masses })
}

/// What the supplier states of a shipment, before it is divided among purchases.
pub(super) fn stated_goods(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<SentGoods>> {
    let workspace = pending.workspace;
    let describe = |product: Subject, lot: Option<Subject>, sent, source| -> Result<SentGoods> {
        let number = lot.as_ref().map(|lot| carton_number(pending, lot)).transpose()?;
        Ok(SentGoods {
            order: None,
            our_product: our_product(pending, &product)?,
            product,
            number: number.unwrap_or_default(),
            source: if lot.is_some() { source } else { LotSource::Untracked },
            lot,
            sent,
        })
    };
    let view = shipment_view(pending, shipment)?;
    let is_for_us = names::resolve(workspace, &view.consignee)? == PartyRef::Party(workspace.party());
    let mut catalogue = Catalogue::default();
    catalogue.add_shipment(pending, shipment, &view.packages)?;
    let mut packed = BTreeMap::<(Subject, Option<Subject>), Quantity>::new();
    for content in view.packages.iter().flat_map(Package::total_contents) {
        let product = catalogue.product_of(&content.subject).clone();
        // Lots in a shipment to another firm do not become ours, so those goods count as untracked.
        let lot = Some(content.subject).filter(|goods| is_for_us && goods.is_a(SubjectType::Lot));
        packed
            .entry((product, lot))
            .and_modify(|sum| *sum = plus(sum, &content.quantity))
            .or_insert(content.quantity);
    }
    let mut found = Vec::new();
    for ((product, lot), sent) in packed {
        found.push(describe(product, lot, sent, LotSource::Packed)?);
    }
    let advised = advised_lots(workspace, shipment)?;
    if advised.is_empty() {
        return Ok(found);
    }
    let received = if_on_this_device(all_lines(pending, shipment))?.unwrap_or_default();
    for lot in advised {
        if let Some(State::Lot(state)) = pending.state(&lot)?.as_deref()
            && let Some(mut product) = product_of(workspace, &lot)?
        {
            // A lot whose product was corrected after the receipt stays on the order line that received it.
            if !received.is_empty()
                && received.iter().all(|line| line.product != product)
                && let Some(line) = line_of(pending, &received, &lot)?
                && units_fit(line.received.unit, state.unit)
            {
                product.clone_from(&line.product);
            }
            let sent = Quantity::from_millionths(state.made, state.unit);
            found.push(describe(product, Some(lot), sent, LotSource::Advised)?);
        }
    }
    Ok(found)
}

impl SentGoods {
    pub(super) fn article_in<'a>(&self, purchase: &'a Purchase) -> Option<&'a Article> {
        purchase
            .article(&self.product)
            .or_else(|| purchase.article(&self.our_product))
    }
}

pub(super) fn purchases_of(workspace: &Workspace, shipment: &Subject) -> Result<Vec<Purchase>> {
    let mut purchases = Vec::new();
    for order in orders_of(workspace, shipment)? {
        if is_purchase(workspace, &order)? {
            purchases.push(Purchase::load(workspace, &order)?);
        }
    }
    // A return names its order too.
    purchases.retain(|purchase| purchase.shipments.contains(shipment));
    Ok(purchases)
}

/// Whether one of our purchases has a receipt of a shipment, with or without lots.
pub fn is_received(workspace: &Workspace, shipment: &Subject) -> Result<bool> {
    for purchase in purchases_of(workspace, shipment)? {
        if has_receipt(workspace, &purchase, shipment)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// How much of each product a purchase takes from a shipment that it shares: its share of the packing. A supplier's
/// file states no shares, so the purchase then takes what it has received, or else what it still lacks.
fn claims(workspace: &Workspace, purchase: &Purchase, shipment: &Subject) -> Result<BTreeMap<Subject, i64>> {
    let mut parts = shipped_of(workspace, &purchase.view)?.shipments.into_iter();
    let packed = parts.find(|part| part.shipment == *shipment);
    let packed = packed.map(|part| part.quantities).unwrap_or_default();
    let is_packed = purchase.is_from_member() || packed.iter().any(|share| share.value > 0);
    let claim = |(article, share): (&Article, &Quantity)| {
        let amount = match purchase.found(shipment, article) {
            _ if is_packed => share.millionths_in(article.unit),
            Some(found) => found.received,
            None => article.open(),
        };
        (article.product.clone(), amount)
    };
    Ok(purchase.articles.iter().zip(&packed).map(claim).collect())
}

/// Divides a shipment's goods among its purchases, filling each in turn, lot by lot. The last purchase that has a
/// product takes any excess.
pub(super) fn divide(
    workspace: &Workspace,
    shipment: &Subject,
    mut rest: Vec<SentGoods>,
    purchases: &[Purchase],
) -> Result<Vec<SentGoods>> {
    let mut divided = Vec::new();
    for (position, purchase) in purchases.iter().enumerate() {
        let later = &purchases[position + 1..];
        let mut claimed = BTreeMap::new();
        if !later.is_empty() {
            claimed = claims(workspace, purchase, shipment)?;
        }
        for goods in &mut rest {
            let Some(article) = goods.article_in(purchase) else {
                continue;
            };
            let left = goods.sent.millionths_in(article.unit);
            let mut taken = left;
            if later.iter().any(|other| goods.article_in(other).is_some()) {
                let claim = claimed.entry(article.product.clone()).or_default();
                taken = left.min(*claim).max(0);
                *claim -= taken;
            }
            goods.sent = article.quantity(left - taken);
            divided.push(SentGoods {
                order: Some(purchase.subject.clone()),
                product: article.product.clone(),
                sent: article.quantity(taken),
                ..goods.clone()
            });
        }
    }
    divided.extend(rest);
    divided.retain(|goods| goods.sent.value > 0);
    Ok(divided)
}

/// The goods of an incoming shipment. Of each product they are what the supplier states, or else what was received.
pub fn goods_of(workspace: &Workspace, shipment: &Subject) -> Result<Vec<SentGoods>> {
    let purchases = purchases_of(workspace, shipment)?;
    let stated = stated_goods(&workspace.pending(), shipment)?;
    let mut found = divide(workspace, shipment, stated, &purchases)?;
    for purchase in &purchases {
        let delivery = Delivery::load(workspace, purchase, shipment)?;
        let is_typed = |article: &&Article| delivery.lots_of(article).all(|lot| lot.source == LotSource::Typed);
        for article in purchase.articles.iter().filter(is_typed) {
            found.extend(received_of(&delivery, article));
        }
    }
    Ok(found)
}

/// What our newest standing customs declaration says that a shipment brings.
pub(super) fn declared_goods(workspace: &Workspace, shipment: &Subject) -> Result<Vec<SentGoods>> {
    let pending = workspace.pending();
    let state = pending.state(shipment)?;
    let mut filings = Vec::new();
    for subject in state.iter().flat_map(|state| state.subscribers()) {
        if subject.is_a(SubjectType::Filing)
            && subject.owner() == Some(workspace.party())
            && let Some(View::Filing(filing)) = pending.view_or_disclosure(subject)?
            && !matches!(filing.status, FilingStatus::Withdrawn | FilingStatus::Refused)
        {
            filings.push(filing);
        }
    }
    let newest = filings
        .iter()
        .max_by_key(|filing| filing.versions.last().map(|version| version.at.clone()));
    let Some(filing) = newest else { return Ok(Vec::new()) };
    let declared = filing.declaration.lines.iter().map(|line| SentGoods {
        order: None,
        product: line.product.clone(),
        our_product: line.product.clone(),
        lot: None,
        number: String::new(),
        sent: line.quantity.clone(),
        source: LotSource::Typed,
    });
    let purchases = purchases_of(workspace, shipment)?;
    divide(workspace, shipment, declared.collect(), &purchases)
}

fn received_of(delivery: &Delivery<'_>, article: &Article) -> Vec<SentGoods> {
    let lines = delivery.standing_lines(article).into_iter();
    let received = lines.filter(|line| line.received.value > 0).map(|line| SentGoods {
        order: Some(delivery.purchase.subject.clone()),
        product: line.product,
        our_product: article.our_product.clone(),
        lot: line.lot,
        number: line.number,
        sent: line.received,
        source: LotSource::Typed,
    });
    received.collect()
}

/// Like [`goods_of`], with what our receipts have found in place of what was sent. Empty before the first receipt.
pub fn arrived_goods(workspace: &Workspace, shipment: &Subject) -> Result<Vec<SentGoods>> {
    let mut found: Option<Vec<SentGoods>> = None;
    for purchase in &purchases_of(workspace, shipment)? {
        let delivery = Delivery::load(workspace, purchase, shipment)?;
        if delivery.arrived().is_none() {
            continue;
        }
        let mut all = match found.take() {
            Some(all) => all,
            None => goods_of(workspace, shipment)?,
        };
        all.retain(|one| one.order.as_ref() != Some(&purchase.subject));
        for article in &purchase.articles {
            all.extend(received_of(&delivery, article));
        }
        found = Some(all);
    }
    Ok(found.unwrap_or_default())
}
