//! Warns of a packing list with more than is open on its orders, as the form does.

use crate::files::rows::parser::RowParser;
use formats::decimal::Decimal;
use formats::table;
use ledger::Subject;
use std::collections::BTreeMap;
use trade::packing::types::PackingDraft;
use trade::shipments::types::PackingList;

/// The millionths that the lists of a file have packed so far, by their orders and the product.
#[derive(Default)]
pub(in crate::files) struct PackedForOrders(BTreeMap<(Vec<String>, Subject), i64>);

impl PackedForOrders {
    /// Counts a packing list, and warns of the part of it that exceeds the open quantity.
    pub(in crate::files) fn add(&mut self, draft: &PackingDraft, list: &PackingList, row: &mut RowParser<'_>) {
        let mut excess = Vec::new();
        for goods in &draft.goods {
            let Some(open) = &goods.open else { continue };
            let lines = list.lines.iter().filter(|line| line.product == goods.product);
            let own = lines
                .map(|line| line.quantity.millionths_in(goods.unit))
                .fold(0, i64::saturating_add);
            let packed = self.0.entry((draft.orders.clone(), goods.product.clone())).or_default();
            *packed = packed.saturating_add(own);
            // Earlier lists of the file have been warned of their own excess.
            let over = (*packed - open.millionths_in(goods.unit)).min(own);
            if over > 0 {
                excess.push(format!("{} × {}", Decimal::from_minor(over, 6), goods.number));
            }
        }
        if !excess.is_empty() {
            row.warn("", &table::join_names(excess.into_iter()), "import.over-order");
        }
    }
}
