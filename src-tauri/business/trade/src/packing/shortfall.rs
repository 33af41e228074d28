//! Asks where goods come from that the stock lacks. A lot is made for them only after an answer, because a recall would
//! miss goods that leave under a number which is not theirs.
//!
//! Each lot that is in the books but *held back* from picking needs an answer of its own, so no blanket answer passes
//! over a recall. What then remains is *unrecorded*, and gets a *stand-in* lot without a day or place of making.

use super::draft::decimal;
use super::stock::{Stock, stood_in_for};
use super::types::{HeldLot, ShortGoods, ShortfallAnswer, Unrecorded};
use base::error::{ErrorCode, Result, UserError};
use formats::table::join_names;
use goods::supply_chain::lots::origin;
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::Payload;
use systems::shared::annotation::Annotation;
use systems::shared::goods::Quantity;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::read_model;
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Change, Details, Merge};

/// Sealed details of our firm: it has answered [`Unrecorded::NoStock`].
#[derive(Serialize, Deserialize)]
pub(super) struct KeepsNoStock(bool);

impl Details for KeepsNoStock {
    const NAME: &'static str = "keeps_no_stock";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    const MERGE: Merge = Merge::Latest;
}

fn keeps_no_stock(workspace: &Workspace) -> Result<bool> {
    let stated = if_on_this_device(details::read(workspace, &Subject::party(&workspace.party())))?;
    Ok(matches!(stated.flatten(), Some(KeepsNoStock(true))))
}

/// Whether the firm's answer that it keeps no stock covers a product. It does until a lot of the product is recorded.
pub(super) fn is_unstocked(workspace: &Workspace, product: &Subject) -> Result<bool> {
    if !keeps_no_stock(workspace)? {
        return Ok(false);
    }
    let pending = workspace.pending();
    for balance in read_model::current(workspace, read_model::STOCK_TYPES)?.stock_balances(product, true)? {
        match stood_in_for(&balance.lot).filter(|_| balance.received_in.is_none()) {
            Some(shipment) if pending.entry(&shipment)?.is_some() => {}
            _ => return Ok(false),
        }
    }
    Ok(true)
}

impl ShortfallAnswer {
    /// Whether goods are from a lot that is held back; none if it does not say.
    fn is_from(&self, product: &Subject, held: &HeldLot) -> Option<bool> {
        let mut answers = self.lots.iter().flatten();
        let answer = answers.find(|answer| answer.product == *product && answer.lot == held.lot)?;
        Some(answer.is_source)
    }

    /// Whether it says that goods are from this lot, and so of a recalled one that they have left.
    pub(super) fn has_source(&self, product: &Subject, lot: &str) -> bool {
        let mut answers = self.lots.iter().flatten();
        answers.any(|answer| answer.is_source && answer.product == *product && answer.lot == lot)
    }

    /// The origin of a product's stand-in lot: as answered for it, as `stated` for all, or else the product's.
    pub(super) fn origin(
        &self,
        workspace: &Workspace,
        product: &Subject,
        stated: Option<&String>,
    ) -> Result<Option<String>> {
        let answered = self.origins.as_ref().and_then(|origins| origins.get(product));
        match answered.or(stated) {
            Some(country) => Ok(Some(country.clone())),
            None => origin::of_product(&workspace.pending(), product),
        }
    }

    /// The record that keeps an answer for later packings, if it is meant for them and not kept yet.
    pub(super) fn standing_record(&self, workspace: &Workspace) -> Result<Option<Change>> {
        if self.rest != Some(Unrecorded::NoStock) || keeps_no_stock(workspace)? {
            return Ok(None);
        }
        details::change(workspace, &Subject::party(&workspace.party()), &KeepsNoStock(true)).map(Some)
    }
}

/// Adds to the free stock the lots from which the answer says that goods are. Returns those that it leaves open.
fn release_sources(
    workspace: &Workspace,
    stock: &mut Stock,
    (product, needed): (&Subject, &Quantity),
    answer: &ShortfallAnswer,
    made_by: Time,
) -> Result<Vec<HeldLot>> {
    let mut open = Vec::new();
    for held in stock.held_back(workspace, product, needed.unit, made_by)? {
        match answer.is_from(product, &held) {
            // An earlier lot covers all, so nobody has said how much is from each.
            Some(true) if stock.lacks(product, needed) == 0 => {
                return Err(ErrorCode::StockShortSplit.at("rows").with("value", number_of(product)));
            }
            Some(true) => stock.release(workspace, product, &held)?,
            Some(false) => {}
            None => open.push(held),
        }
    }
    Ok(open)
}

fn question(goods: &[ShortGoods]) -> UserError {
    let lacking = |short: &ShortGoods| format!("{} × {}", decimal(&short.quantity), number_of(&short.product));
    let held = goods.iter().flat_map(|short| &short.held);
    let lots = join_names(held.map(|held| held.lot.clone()));
    let error = if lots.is_empty() {
        ErrorCode::StockShort.at("shortfall")
    } else {
        ErrorCode::StockShortHeld.at("shortfall").with("lots", lots)
    };
    error
        .with("value", join_names(goods.iter().map(lacking)))
        .with_data("shortfall", &json!({ "goods": goods }))
}

/// Applies the answer to the stock, and fails with the question unless stand-in lots may cover all that is still short.
pub(super) fn settle(
    workspace: &Workspace,
    stock: &mut Stock,
    demand: &[(&Subject, Quantity)],
    (answer, stated_origin): (&ShortfallAnswer, Option<&String>),
    made_by: Time,
) -> Result<()> {
    let mut unexplained = Vec::new();
    for (product, needed) in demand {
        let product = *product;
        if stock.lacks(product, needed) == 0 {
            continue;
        }
        let held = release_sources(workspace, stock, (product, needed), answer, made_by)?;
        let lacking = stock.lacks(product, needed);
        if lacking == 0 {
            continue;
        }
        // Only a product's owner can make a lot of it.
        let is_ours = product.owner() == Some(workspace.party());
        if held.is_empty() && !is_ours {
            return Err(ErrorCode::PackingNotOurs.at("rows").with("value", number_of(product)));
        }
        if held.is_empty() && (answer.rest.is_some() || is_unstocked(workspace, product)?) {
            continue;
        }
        unexplained.push(ShortGoods {
            product: product.clone(),
            quantity: Quantity::from_millionths(lacking, needed.unit),
            held,
            needs_origin: is_ours && answer.origin(workspace, product, stated_origin)?.is_none(),
        });
    }
    if unexplained.is_empty() {
        Ok(())
    } else {
        Err(question(&unexplained))
    }
}
