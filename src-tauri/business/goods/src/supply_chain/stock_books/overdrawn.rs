//! Finds the stocks from which more was taken than their goods receipt accepted.
//!
//! The ledger's balance includes missing and rejected goods, so a computer that does not yet know the receipt can take
//! them.

use super::shelves;
use crate::supply_chain::quantities::quantity_text;
use crate::supply_chain::stocks::{Stock, stock_model};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use systems::SubjectType;
use systems::shared::goods::{Quantity, Unit};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::system::HomeColumn;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::read_model::{Derivation, Role};

/// Indexes overdrawn stocks by lot. The source of an entry is the shipment that brought a member's lot, or the lot
/// itself if it is ours.
const OVERDRAWN: Role = Role::new("stock-overdrawn", &[SubjectType::Lot, SubjectType::Shipment]);

pub struct Overdrawn {
    pub stock: Stock,
    pub product: Subject,
    /// In millionths of the lot's unit.
    pub excess: i64,
}

/// How far the stock is below zero. It is zero or negative unless the stock is overdrawn.
fn excess_of(workspace: &Workspace, stock: &Stock) -> Result<i64> {
    match stock.total(workspace) {
        Err(error) if error.code == ErrorCode::StockNotHeld => Ok(0),
        total => total.map(i64::saturating_neg),
    }
}

/// Indexes an overdrawn stock, and adds a task for it to Home.
pub(crate) fn derive(derivation: &Derivation<'_>, stock: &Stock, shipment: &Subject, unit: Unit) -> Result<()> {
    let excess = excess_of(derivation.workspace, stock)?;
    if excess > 0 {
        let mut entry = home_entry("stock-overdrawn", None, None, &[("shipment", number_of(shipment))]);
        entry.subject = Some(stock.lot.clone());
        let excess = Quantity::from_millionths(excess, unit);
        entry.names.insert("excess".to_owned(), quantity_text(&excess));
        derivation.add_task(HomeColumn::Now, entry);
        derivation.relate(OVERDRAWN, stock.lot.as_str());
    }
    Ok(())
}

pub fn all(workspace: &Workspace) -> Result<Vec<Overdrawn>> {
    let mut found = Vec::new();
    for (target, _) in OVERDRAWN.targets(workspace, "lot:")? {
        let lot = parse_subject(&target)?;
        for source in OVERDRAWN.subjects(workspace, &target)? {
            let stock = Stock::new(&lot, (source != lot).then_some(&source));
            let excess = excess_of(workspace, &stock)?;
            if let Some(product) = shelves::product_of(stock_model(workspace)?, &stock)? {
                found.push(Overdrawn { stock, product, excess });
            }
        }
    }
    Ok(found)
}
