//! Books the return that a customer's file advises.
//!
//! If a person also types that return on the order, the typed quantities are its goods receipt and replace the advised
//! ones, so the goods come back only once.

use super::from_customer::{add_delivery, add_goods, deliver, returned_in, returns_of, total};
use super::shipment::set_goods;
use crate::orders::query::load_order;
use crate::orders::steps::add_step;
use crate::orders::types::OrderStep;
use crate::shipments::steps::{explain, shipment_state};
use crate::shipments::{orders_of, shipped_of};
use base::error::{ErrorCode, Result};
use goods::supply_chain::links::product_of;
use goods::supply_chain::stocks::lot_state;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::logistics::records::Content;
use systems::marketplace::state::OrderStage;
use systems::shared::annotation::Annotation;
use systems::shared::goods::EventTime;
use systems::view::{OrderView, Stage};
use systems::{Payload, RowStatus};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::names::{self, number_of};
use workspace::records::details::{self, Details, Merge};
use workspace::signing::plan::Plan;
use workspace::signing::types::Review;

/// Sealed details of a return: the goods that only a file has stated and no person has confirmed. Each is a lot with
/// the shipment that had delivered it.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Advised(BTreeSet<(Subject, Option<Subject>)>);

impl Details for Advised {
    const NAME: &'static str = "advised_return";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    // Each version states the whole set, so the latest replaces the others.
    const MERGE: Merge = Merge::Latest;
}

impl Advised {
    fn read(workspace: &Workspace, shipment: &Subject) -> Result<Self> {
        Ok(details::read(workspace, shipment)?.unwrap_or_default())
    }

    fn of<'a>(goods: impl IntoIterator<Item = &'a Content>) -> Self {
        let keys = goods
            .into_iter()
            .map(|one| (one.subject.clone(), one.received_in.clone()));
        Self(keys.collect())
    }

    fn has(&self, goods: &Content) -> bool {
        self.0.contains(&(goods.subject.clone(), goods.received_in.clone()))
    }
}

/// Whether a person has entered goods of a return. No file changes it then.
pub fn is_typed(workspace: &Workspace, shipment: &Subject) -> Result<bool> {
    let advised = Advised::read(workspace, shipment)?;
    Ok(returned_in(workspace, shipment)?.iter().any(|one| !advised.has(one)))
}

/// Whether all goods of an open order are delivered, also by a delivery that is only planned and so not in its row.
fn is_delivered(workspace: &Workspace, order: &Subject, view: &OrderView) -> Result<bool> {
    let row = names::row(workspace, order)?;
    if !row.has_status(OrderStage::Agreed) {
        return Ok(row.has_status(RowStatus::Delivered));
    }
    let shipped = shipped_of(workspace, view)?;
    for part in &shipped.shipments {
        if shipment_state(workspace, &part.shipment)?.stage != Stage::Delivered {
            return Ok(false);
        }
    }
    Ok(shipped.lines.iter().all(|line| line.open.millionths() == Some(0)))
}

/// The delivered orders that returned goods come from. The caller closes them: that status rests on what their
/// shipments hold, so after the return they would await the goods again.
pub(crate) fn delivered_orders(workspace: &Workspace, goods: &[Content]) -> Result<Vec<OrderView>> {
    let mut found: Vec<OrderView> = Vec::new();
    for content in goods {
        let product = product_of(workspace, &content.subject)?;
        let (Some(delivery), Some(product)) = (&content.received_in, product) else {
            continue;
        };
        for order in orders_of(workspace, delivery)? {
            let view = load_order(workspace, &order)?;
            if found.iter().all(|known| known.subject != view.subject)
                && view.lines.iter().any(|line| line.product == product)
                && is_delivered(workspace, &order, &view)?
            {
                found.push(view);
            }
        }
    }
    Ok(found)
}

/// Sets the goods of a customer's return, which left the customer at `at`. Our shipments that brought them must be
/// delivered first; returns those for which the time of delivery had to be guessed.
pub fn book(steps: &mut Plan, shipment: &Subject, goods: &[Content], mut at: EventTime) -> Result<Vec<Subject>> {
    let mut undated = Vec::new();
    for content in goods {
        // Goods cannot leave the customer before their lot was made.
        at.time = at.time.max(lot_state(steps.after(), &content.subject)?.at);
        if let Some(delivery) = &content.received_in
            && add_delivery(steps, delivery, &at)?
        {
            undated.push(delivery.clone());
        }
    }
    let delivered = delivered_orders(steps.after(), goods)?;
    set_goods(steps, shipment, goods, at)?;
    for order in &delivered {
        add_step(steps, order, OrderStep::Close)?;
    }
    steps.add(vec![details::change(steps.after(), shipment, &Advised::of(goods))?])?;
    Ok(undated)
}

/// A return that came by file and has lots in common with one that is being typed.
pub(crate) struct AdvisedReturn {
    shipment: Subject,
    /// The goods that the typed ones replace.
    advised: Vec<Content>,
    others: Vec<Content>,
}

impl AdvisedReturn {
    fn read(workspace: &Workspace, shipment: Subject, of_sale: &[Subject], typed: &[Content]) -> Result<Self> {
        let advised = Advised::read(workspace, &shipment)?;
        let goods = returned_in(workspace, &shipment)?;
        let is_replaced = |content: &Content| {
            let mut of_lot = goods
                .iter()
                .filter(|one| one.subject == content.subject && advised.has(one));
            // A file need not say from which delivery a lot comes, so it may have been taken from another sale's.
            let is_meant = is_from(content, of_sale) || !of_lot.any(|one| is_from(one, of_sale));
            is_meant && advised.has(content) && typed.iter().any(|one| one.subject == content.subject)
        };
        let (replaced, others) = goods.iter().cloned().partition(is_replaced);
        Ok(Self {
            shipment,
            advised: replaced,
            others,
        })
    }

    fn has_quantities_of(&self, typed: &[Content]) -> bool {
        typed.iter().all(|content| {
            let sum = |goods: &[Content]| {
                let of_lot = goods.iter().filter(|one| one.subject == content.subject);
                total(of_lot, content.quantity.unit)
            };
            sum(typed) == sum(&self.advised)
        })
    }

    /// Finds the advised return that the `typed` goods confirm. `of_sale` are the sale's shipments. `is_same` is the
    /// user's answer to whether both are one return; if there is a candidate and no answer, the error asks for one.
    pub fn find(
        workspace: &Workspace,
        of_sale: &[Subject],
        typed: &[Content],
        is_same: Option<bool>,
    ) -> Result<Option<Self>> {
        let is_valid = |one: &Content| one.quantity.value > 0 && is_from(one, of_sale);
        let may_be_same = is_same != Some(false) && typed.iter().all(is_valid);
        if !may_be_same {
            return Ok(None);
        }
        let Some(delivery) = of_sale.first() else {
            return Ok(None);
        };
        let customer = shipment_state(workspace, delivery)?.consignee;
        workspace.node.wait_for_views();
        let mut found: Vec<((bool, bool), Self)> = Vec::new();
        for shipment in returns_of(workspace, &customer, typed.iter().map(|one| &one.subject))? {
            let candidate = Self::read(workspace, shipment, of_sale, typed)?;
            let is_delivered = shipment_state(workspace, &candidate.shipment)?.stage == Stage::Delivered;
            // Prefer a return with the typed quantities, and then one that is still awaited.
            let unlikeness = (!candidate.has_quantities_of(typed), is_delivered);
            if !candidate.advised.is_empty() {
                found.push((unlikeness, candidate));
            }
        }
        let likeliest = found.into_iter().min_by_key(|(unlikeness, _)| *unlikeness);
        match (likeliest.map(|(_, one)| one), is_same) {
            // The user says that a file has advised this return, but none fits.
            (None, Some(_)) => Err(ErrorCode::SalesReturnNotInFile.at("same_as_file")),
            (Some(one), None) => {
                let question = ErrorCode::SalesReturnInFile.at("same_as_file");
                Err(question.with("number", number_of(&one.shipment)))
            }
            (likeliest, _) => Ok(likeliest),
        }
    }

    /// Reviews its receipt with the typed quantities.
    pub fn review(self, workspace: &Workspace, typed: &[Content], at: EventTime) -> Result<Review> {
        let mut steps = Plan::new(workspace);
        let is_awaited = shipment_state(workspace, &self.shipment)?.stage != Stage::Delivered;
        let before = Advised::read(workspace, &self.shipment)?;
        let received = Advised::of(typed);
        let still_advised = Advised::of(self.others.iter().filter(|one| before.has(one) && !received.has(one)));
        let differs_from_file =
            typed.len() != self.advised.len() || typed.iter().any(|one| !self.advised.contains(one));
        if differs_from_file {
            let mut goods = self.others;
            for content in typed {
                if let Some(delivery) = &content.received_in
                    && add_delivery(&mut steps, delivery, &at)?
                {
                    explain(&mut steps, "consequence.return-delivers", delivery);
                }
                add_goods(&mut goods, content.clone());
            }
            set_goods(&mut steps, &self.shipment, &goods, at.clone())?;
        }
        if is_awaited {
            deliver(&mut steps, &self.shipment, at)?;
        }
        steps.add(vec![details::change(steps.after(), &self.shipment, &still_advised)?])?;
        steps.explain(effect_message("consequence.return-in-file", []).with_value("number", number_of(&self.shipment)));
        steps.review()
    }
}

fn is_from(goods: &Content, deliveries: &[Subject]) -> bool {
    goods.received_in.as_ref().is_some_and(|one| deliveries.contains(one))
}
