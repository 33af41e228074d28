//! Asks the books for the main figures of orders, products, partners and listings. They are read apart from the rows,
//! so that a list opens while the read model catches up.

use super::types::RowFigures;
use base::convert::saturating_u32;
use base::error::Result;
use finance::account::firm_totals::{FirmTotals, by_firm};
use goods::supply_chain::inventory::stock_totals;
use ledger::Subject;
use systems::State;
use systems::marketplace::view::{ClaimStatus, evaluate_claims};
use trade::billing::types::AccountSide;
use trade::marketplace::ratings::RatingReader;
use trade::orders::rest::Outstanding;
use workspace::open_ledger::Workspace;
use workspace::query::list_types::Table;
use workspace::query::parallel::read_each;
use workspace::query::pending::PendingView;
use workspace::reads::Lookups;

/// The figures of each subject, in order.
pub(super) fn read(workspace: &Workspace, table: Table, subjects: &[Subject]) -> Result<Vec<RowFigures>> {
    let pending = workspace.pending();
    // One row must not fail the list.
    let or_marked = |read: Result<RowFigures>| {
        read.unwrap_or_else(|_| RowFigures {
            is_incomplete: true,
            ..RowFigures::default()
        })
    };
    match table {
        Table::Orders => read_each(subjects, |subject| Ok(or_marked(order(&pending, subject)))),
        Table::Listings => {
            let mut figures = read_each(subjects, |subject| Ok(or_marked(listing(&pending, subject))))?;
            add_buyer_ratings(workspace, subjects, &mut figures)?;
            Ok(figures)
        }
        Table::Products => products(workspace, subjects),
        Table::Parties => firms(workspace, subjects),
        _ => Ok(vec![RowFigures::default(); subjects.len()]),
    }
}

fn order(pending: &PendingView<'_>, subject: &Subject) -> Result<RowFigures> {
    let left = Outstanding::read(pending, subject)?;
    Ok(RowFigures {
        is_incomplete: left.is_incomplete,
        is_purchase: left.is_purchase,
        outstanding: left.goods(),
        uninvoiced: Vec::from_iter(left.uninvoiced),
        ..RowFigures::default()
    })
}

fn listing(pending: &PendingView<'_>, subject: &Subject) -> Result<RowFigures> {
    let state = pending.state(subject)?;
    let Some(State::Listing(listing)) = state.as_deref() else {
        return Ok(RowFigures::default());
    };
    let views = Lookups::run(|lookups| {
        let lookup = |other: &Subject| lookups.value(pending.state(other));
        evaluate_claims(subject, listing, pending.workspace.clock.now(), &lookup)
    })?;
    let mut backed = Vec::new();
    for (claim, view) in listing.claims.iter().zip(views) {
        if view.standing == ClaimStatus::Backed && !backed.contains(&claim.about) {
            backed.push(claim.about);
        }
    }
    Ok(RowFigures {
        rating: saturating_u32(listing.rating()),
        reviews: saturating_u32(listing.stars.iter().sum::<u64>()),
        backed,
        ..RowFigures::default()
    })
}

fn add_buyer_ratings(workspace: &Workspace, listings: &[Subject], figures: &mut [RowFigures]) -> Result<()> {
    let mut ratings = RatingReader::new(workspace)?;
    for (listing, figures) in listings.iter().zip(figures).filter(|(_, figures)| figures.reviews > 0) {
        figures.buyer_ratings = ratings.of_listing(listing)?;
    }
    Ok(())
}

fn products(workspace: &Workspace, subjects: &[Subject]) -> Result<Vec<RowFigures>> {
    let figures = stock_totals::of_products(workspace, subjects)?
        .into_iter()
        .map(|totals| RowFigures {
            remaining: totals.remaining,
            stock: totals.booked,
            recalled: totals.recalled,
            lot_unknown: Vec::from_iter(totals.gone),
            in_transit: totals.in_transit,
            ..RowFigures::default()
        });
    Ok(figures.collect())
}

fn firms(workspace: &Workspace, subjects: &[Subject]) -> Result<Vec<RowFigures>> {
    let customers = by_firm(workspace, AccountSide::Customer)?;
    let suppliers = by_firm(workspace, AccountSide::Supplier)?;
    let settled = FirmTotals::default();
    let figures = subjects.iter().map(|firm| {
        let customer = customers.get(firm).unwrap_or(&settled);
        let supplier = suppliers.get(firm).unwrap_or(&settled);
        RowFigures {
            is_incomplete: customer.is_incomplete || supplier.is_incomplete,
            receivable: customer.balance(),
            overdue: customer.overdue(),
            payable: supplier.balance(),
            ..RowFigures::default()
        }
    });
    Ok(figures.collect())
}
