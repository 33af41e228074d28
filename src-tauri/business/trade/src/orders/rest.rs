//! Lists, filters and sorts an order by what is left of it, which `sales::outstanding` calculates.
//!
//! The list offers a filter chip for each kind of rest: goods to ship, goods to receive and an amount to invoice.

use super::roles::{DUE_TO_SHIP, ORDER_KIND, UNINVOICED, UNRECEIVED, UNSHIPPED};
use chrono::Days;
use goods::supply_chain::inventory::stock_totals::sum_by_unit;
use serde_json::json;
use systems::marketplace::state::OrderStage;
use systems::shared::goods::Quantity;
use systems::shared::money::Money;
use systems::view::OrderView;
use workspace::hooks::home_entries::entry_with_party;
use workspace::hooks::system::HomeColumn;
use workspace::query::days;
use workspace::read_model::Derivation;

const SOON: Days = Days::new(7);

/// What is left of a sale or purchase of ours.
#[derive(Default)]
pub struct Outstanding {
    pub is_purchase: bool,
    /// To ship or to receive, for each line; empty unless the order awaits goods.
    pub lines: Vec<Quantity>,
    /// All goods have left, so `lines` are those that the buyer misses or has rejected.
    pub(crate) is_shortfall: bool,
    /// What is left to invoice of a sale, if anything.
    pub uninvoiced: Option<Money>,
    /// This computer lacks an amount, so `uninvoiced` is unknown.
    pub is_incomplete: bool,
}

fn awaits_goods(view: &OrderView) -> bool {
    view.stage == OrderStage::Agreed && !view.closed
}

/// Whether delivery is late or due within a week. The list row cannot tell, because it loses its due date once a part
/// of the goods has arrived.
fn is_due_soon(derivation: &Derivation<'_>, view: &OrderView) -> bool {
    // "Soon" begins seven days before the due day, which is when the day before that has ended.
    let eve = days::day_of_text(&view.by)
        .checked_sub_days(SOON)
        .and_then(|first| first.pred_opt());
    eve.is_some_and(|eve| derivation.is_day_past(eve))
}

/// Reminds the seller of the goods that a part-shipped order still lacks. An order without any shipment is on Home
/// already as an answer that we owe, and so is a shortfall for which a change is proposed.
fn remind_of_rest(derivation: &Derivation<'_>, view: &OrderView, is_shortfall: bool) {
    let is_closing = is_shortfall && view.change.is_some();
    if !view.shipments.is_empty() && !is_closing {
        let row = derivation.row;
        let buyer = row.other.clone().unwrap_or_default();
        let code = if is_shortfall {
            "order-not-accepted"
        } else {
            "order-to-ship"
        };
        derivation.add_task(
            HomeColumn::Now,
            entry_with_party(code, row, Some(view.by.clone()), buyer),
        );
    }
}

impl Outstanding {
    pub(crate) fn of_purchase(view: &OrderView, open: Vec<Quantity>) -> Self {
        Self {
            is_purchase: true,
            lines: if awaits_goods(view) { open } else { Vec::new() },
            ..Self::default()
        }
    }

    /// The goods of all lines, by unit.
    pub fn goods(&self) -> Vec<Quantity> {
        sum_by_unit(self.lines.iter().filter(|open| open.value > 0).cloned())
    }

    /// Lists the order under its filter chips. Its sort keys keep units and currencies apart.
    pub(crate) fn derive(&self, derivation: &Derivation<'_>, view: &OrderView) {
        let goods = self.goods();
        if !goods.is_empty() {
            let chip = if self.is_purchase { UNRECEIVED } else { UNSHIPPED };
            derivation.relate_ranked(ORDER_KIND, chip, 0, None);
            if !self.is_purchase && is_due_soon(derivation, view) {
                derivation.relate_ranked(ORDER_KIND, DUE_TO_SHIP, 0, None);
            }
            if !self.is_purchase {
                remind_of_rest(derivation, view, self.is_shortfall);
            }
        }
        if self.uninvoiced.is_some() {
            derivation.relate_ranked(ORDER_KIND, UNINVOICED, 0, None);
        }
        // Keys are compared as text, so amounts are padded to the 19 digits of an `i64`.
        let goods_key = goods
            .first()
            .map(|open| format!("{:?} {:019}", open.unit, open.millionths_in(open.unit)));
        let money_key = self
            .uninvoiced
            .as_ref()
            .map(|money| format!("{} {:019}", money.currency, money.amount));
        derivation.set_sort_keys(&json!({ "outstanding": goods_key, "uninvoiced": money_key, "delivery_by": view.by }));
    }
}
