//! Values what a purchase has ordered and received at its agreed prices, which is what its supplier may bill.

use super::expected::{SentGoods, goods_of};
use super::purchase::{Article, Purchase};
use super::sent_back::accepted_and_returned;
use crate::orders::query::{calculation_of, prices_and_terms};
use crate::pricing::{Calculation, Part};
use base::error::Result;
use goods::supply_chain::quantities::quantity_text;
use ledger::{Hash, Subject};
use std::collections::BTreeMap;
use systems::marketplace::state::OrderStage;
use systems::shared::goods::Quantity;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::signing::types::SigningEffect;

/// Millionths of the ordered unit, by the purchase's product.
pub(super) type Quantities = BTreeMap<Subject, i64>;

/// What some goods cost, in minor units.
#[derive(Clone, Copy, Default)]
pub(super) struct Cost {
    /// With freight and other fees in proportion.
    pub in_proportion: i64,
    /// With the fees in full, as if no further invoice followed.
    pub with_all_fees: i64,
}

/// The sums of one purchase, or of several that share an invoice.
#[derive(Default)]
pub(super) struct Billable {
    pub ordered: Cost,
    pub accepted: Cost,
    /// What is accepted or on its way.
    pub expected: Cost,
    pub has_receipt: bool,
    /// Names the products of which we have kept less than was invoiced or sent.
    pub shortages: Vec<SigningEffect>,
    /// Names the products of which less is accepted or on its way than was ordered.
    pub backlog: Vec<SigningEffect>,
}

/// How far the delivery of one product has come, in millionths of the ordered unit.
#[derive(Default)]
struct Progress {
    /// What the supplier has sent in the shipments that have a receipt.
    sent: i64,
    /// What we have accepted and not sent back.
    accepted: i64,
    under_way: i64,
}

/// The amounts of a purchase; `None` if this computer cannot read its prices.
pub(super) fn agreed_prices(workspace: &Workspace, purchase: &Purchase) -> Result<Option<Calculation>> {
    let view = &purchase.view;
    let Some(record) = view.prices.as_ref().and_then(|id| id.parse::<Hash>().ok()) else {
        return Ok(None);
    };
    let (prices, terms) = prices_and_terms(workspace, &record, view.lines.len())?;
    prices.map(|prices| calculation_of(view, &prices, &terms)).transpose()
}

impl Cost {
    fn add_goods(&mut self, prices: &Calculation, goods: &Quantities) -> Result<()> {
        if goods.values().all(|quantity| *quantity <= 0) {
            return Ok(());
        }
        let quantities = prices.spread(|product| goods.get(product).copied().unwrap_or(0), &[]);
        for (is_last, sum) in [(false, &mut self.in_proportion), (true, &mut self.with_all_fees)] {
            let part = prices.part(Part {
                quantities: &quantities,
                is_last,
                ..Part::default()
            })?;
            *sum = sum.saturating_add(part.total);
        }
        Ok(())
    }
}

/// `cargo` has the goods of each of the purchase's shipments, in the same order.
fn progress_of(
    purchase: &Purchase,
    article: &Article,
    cargo: &[Vec<SentGoods>],
    returned: &[(Subject, Quantity)],
) -> Progress {
    let mut progress = Progress {
        accepted: article.found.accepted(),
        ..Progress::default()
    };
    for (product, quantity) in returned {
        if *product == article.product || *product == article.our_product {
            progress.accepted = (progress.accepted - quantity.millionths_in(article.unit)).max(0);
        }
    }
    for (shipment, goods) in purchase.shipments.iter().zip(cargo) {
        let of_product = goods.iter().filter(|lot| lot.product == article.product);
        let amounts = of_product.map(|lot| lot.sent.millionths_in(article.unit));
        let sent = amounts.fold(0_i64, i64::saturating_add);
        if purchase.found(shipment, article).is_some() {
            progress.sent = progress.sent.saturating_add(sent);
        } else if goods.is_empty() {
            // Nobody has said what it brings, so it may be all the rest.
            progress.under_way = progress.under_way.max(article.open());
        } else {
            progress.under_way = progress.under_way.saturating_add(sent);
        }
    }
    progress
}

impl Billable {
    /// Adds the values of a purchase. `billed` has the invoiced quantities if the invoices have lines. Only those goods
    /// count then, so that goods which are not invoiced yet cannot hide an overcharge.
    pub fn add_purchase(
        &mut self,
        workspace: &Workspace,
        purchase: &Purchase,
        prices: &Calculation,
        billed: Option<&Quantities>,
    ) -> Result<()> {
        let mut cargo = Vec::new();
        for shipment in &purchase.shipments {
            let mut goods = goods_of(workspace, shipment)?;
            goods.retain(|one| one.order.as_ref() == Some(&purchase.subject));
            cargo.push(goods);
        }
        let view = &purchase.view;
        let returned = accepted_and_returned(workspace, view)?;
        let has_ended = view.closed || matches!(view.stage, OrderStage::Cancelled | OrderStage::Declined);
        let mut ordered = Quantities::new();
        let mut accepted = Quantities::new();
        let mut expected = Quantities::new();
        // Without lines, an unordered surplus of one product would hide the shortage of another.
        let has_shortage = purchase.articles.iter().any(|article| article.open() > 0);
        for article in &purchase.articles {
            let progress = progress_of(purchase, article, &cargo, &returned);
            let invoiced = billed.map(|billed| billed.get(&article.product).copied().unwrap_or(0));
            // The most of this product that counts towards what may be billed.
            let most = match invoiced {
                Some(invoiced) => invoiced,
                None if has_shortage => article.ordered,
                None => i64::MAX,
            };
            let coming = progress.accepted.saturating_add(progress.under_way);
            // An order that has ended brings nothing beyond what is here or on its way.
            let wanted = if has_ended { coming } else { article.ordered };
            ordered.insert(article.product.clone(), wanted.min(most));
            accepted.insert(article.product.clone(), progress.accepted.min(most));
            expected.insert(article.product.clone(), coming.min(most));
            self.has_receipt |= purchase
                .shipments
                .iter()
                .any(|shipment| purchase.found(shipment, article).is_some());
            self.explain(article, &progress, invoiced);
        }
        self.ordered.add_goods(prices, &ordered)?;
        self.accepted.add_goods(prices, &accepted)?;
        self.expected.add_goods(prices, &expected)
    }

    /// Adds the sentence that names a product as a cause of an overcharge, if it may be one.
    fn explain(&mut self, article: &Article, progress: &Progress, invoiced: Option<i64>) {
        let sentence = |code: &str, quantity: i64| {
            let quantities = [
                ("quantity", quantity_text(&article.quantity(quantity))),
                ("accepted", quantity_text(&article.quantity(progress.accepted))),
            ];
            effect_message(code, quantities).with_value("product", number_of(&article.our_product))
        };
        let is_short = progress.sent > progress.accepted;
        let coming = progress.accepted.saturating_add(progress.under_way);
        if let Some(invoiced) = invoiced {
            // An invoice for exactly what is accepted and on its way has already left out the missing goods.
            let bills_missing_goods = is_short && invoiced > progress.accepted && invoiced != coming;
            if invoiced > coming || bills_missing_goods {
                self.shortages.push(sentence("consequence.match-invoiced", invoiced));
            }
        } else if is_short {
            self.shortages.push(sentence("consequence.match-sent", progress.sent));
        } else if article.ordered > coming {
            self.backlog
                .push(sentence("consequence.match-ordered", article.ordered));
        }
    }
}
