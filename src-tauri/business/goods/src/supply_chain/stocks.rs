//! Defines a stock, the unit in which goods are booked, and opens the states and the read model that describe it.

use crate::history;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use ledger::Hash;
use ledger::Subject;
use node::model::{ReadModel, StockMove};
use systems::shared::stock::goods_stock_subject;
use systems::supply_chain::records::StockAdjusted;
use systems::supply_chain::state::LotState;
use systems::{KindId, Payload};
use systems::{State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::read_model::{self, Derivation};

/// What we hold of a lot of our own, or of one delivery of another member's lot.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Stock {
    pub lot: Subject,
    /// The shipment in which the lot was packed for us. `None` for a lot of our own, made or bought in.
    pub received_in: Option<Subject>,
}

/// The read model with current stocks. It does not see the steps of a planned correction.
pub fn stock_model(workspace: &Workspace) -> Result<ReadModel<'_>> {
    read_model::current(workspace, read_model::STOCK_TYPES)
}

/// Like [`stock_model`], with the moves that name no lot. It waits for all orders and invoices to be derived.
pub fn whole_model(workspace: &Workspace) -> Result<ReadModel<'_>> {
    read_model::current(
        workspace,
        &[
            SubjectType::Lot,
            SubjectType::Shipment,
            SubjectType::Reservation,
            SubjectType::Order,
            SubjectType::Invoice,
        ],
    )
}

/// The state of a lot with the outbox applied, or as it is disclosed.
pub fn lot_state(workspace: &Workspace, lot: &Subject) -> Result<LotState> {
    match workspace.pending().state(lot)?.as_deref() {
        Some(State::Lot(state)) => Ok(state.clone()),
        _ => Err(ErrorCode::UnknownSubject.at("lot").with("value", lot)),
    }
}

impl Stock {
    pub fn new(lot: &Subject, received_in: Option<&Subject>) -> Self {
        Self {
            lot: lot.clone(),
            received_in: received_in.cloned(),
        }
    }

    pub(crate) fn of(entry: &StockAdjusted) -> Self {
        Self::new(&entry.lot, entry.received_in.as_ref())
    }

    /// None for a move without a lot.
    pub(crate) fn of_move(moved: &StockMove) -> Option<Self> {
        Some(Self::new(moved.lot.as_ref()?, moved.received_in.as_ref()))
    }

    /// The moves of stocks that a derivation has so far.
    pub(crate) fn derived_moves(derivation: &Derivation<'_>) -> Vec<(Self, StockMove)> {
        let moves = derivation.stock_moves().into_iter();
        moves
            .filter_map(|moved| Some((Self::of_move(&moved)?, moved)))
            .collect()
    }

    /// The stock's counts and scrappings that are not void, oldest first.
    pub fn entries(&self, pending: &PendingView<'_>) -> Result<Vec<(Hash, StockAdjusted)>> {
        // Our entries about a member's lot are kept on a subject of our own, one for each delivery.
        let listed_in = match &self.received_in {
            Some(shipment) => goods_stock_subject(&pending.workspace.party(), shipment, &self.lot)?,
            None => self.lot.clone(),
        };
        let mut found = Vec::new();
        for decoded in history::standing(pending, &listed_in, &[KindId::StockAdjusted])? {
            if let Payload::StockAdjusted(entry) = decoded.payload
                && Self::of(&entry) == *self
            {
                found.push((decoded.stored.record.id(), entry));
            }
        }
        found.order_by_key(|(_, entry)| entry.at.time);
        Ok(found)
    }
}
