//! The stock for parcels. Nobody reviews their lots, so every doubtful one is left out.

use super::{Catalogue, Stock, StockLot};
use base::error::Result;
use goods::supply_chain::blocking::recalled_at;
use goods::supply_chain::lot_records::LotRecords;
use goods::supply_chain::stock::on_hand;
use ledger::{Subject, Time};
use node::model::LotStock;
use std::collections::{BTreeMap, BTreeSet};
use systems::State;
use systems::shared::goods::{Outcome, Quantity, Unit};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;

/// Another firm's lot that was delivered to us, unless it has failed or may be recalled.
fn received_lot(pending: &PendingView<'_>, held: &LotStock, unit: Unit) -> Result<Option<StockLot>> {
    let state = pending.try_state(&held.lot)?;
    let Some(State::Lot(state)) = state.as_deref() else {
        return Ok(None);
    };
    let row = pending.workspace.node.with_outbox(|tables| tables.row(&held.lot))?;
    let inspection = state.standing.inspections.last.last();
    let is_fit = !state.void
        && row.is_some_and(|row| !row.recalled && row.recall_unknown.is_none())
        && inspection.is_none_or(|inspection| inspection.outcome != Outcome::Failed);
    Ok(is_fit.then(|| StockLot {
        lot: held.lot.clone(),
        received_in: held.received_in.clone(),
        made: state.at,
        unit: state.unit,
        left: Quantity::from_millionths(held.millionths, state.unit).millionths_in(unit),
    }))
}

impl Stock {
    /// Our own and received lots, without those whose certificate has expired. Also returns, by product, the lots that
    /// are on hand and blocked.
    pub fn for_consumers(
        workspace: &Workspace,
        catalogue: &mut Catalogue,
        time: Time,
    ) -> Result<(Self, BTreeMap<Subject, BTreeSet<Subject>>)> {
        let (mut stock, mut blocked) = (Self::load(workspace, catalogue, time)?, BTreeMap::new());
        let pending = PendingView::new(workspace);
        for product in catalogue.products() {
            let Some(article) = catalogue.article(product) else {
                continue;
            };
            let all = workspace::read_model::without_collecting(|| on_hand(workspace, [product]))?;
            let lots = stock.free.entry(product.clone()).or_default();
            for held in all.iter().filter(|held| held.received_in.is_some()) {
                lots.extend(received_lot(&pending, held, article.unit)?);
            }
            let mut unfit = recalled_at(workspace, lots.iter().map(|free| &free.lot), time)?;
            for free in lots.iter() {
                let until = LotRecords::read(&pending, &free.lot)?.and_then(|records| records.certified_until());
                unfit.extend(until.filter(|until| *until < time).map(|_| free.lot.clone()));
            }
            lots.retain(|free| !unfit.contains(&free.lot));
            // Returns go first, since each is a stock of its own to count.
            lots.make_contiguous()
                .sort_by_key(|free| (stock.awaited.contains(&free.lot), free.made, free.received_in.is_none()));
            let left_out = all
                .into_iter()
                .map(|held| held.lot)
                .filter(|lot| lots.iter().all(|free| free.lot != *lot));
            blocked.insert(product.clone(), left_out.collect());
        }
        Ok((stock, blocked))
    }
}
