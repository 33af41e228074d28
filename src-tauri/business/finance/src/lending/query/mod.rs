//! Reads loans, financings and guarantees in money, and adds them up to the lender's book (protocol section 39).

pub(super) mod alerts;
mod assessment;
pub(crate) mod balance;
pub(crate) mod book;
pub(super) mod checks;
pub(crate) mod confirmations;
pub(crate) mod exposure;
pub mod figures;
pub(crate) mod guarantee;
mod guarantee_payments;
pub mod loan;
pub(crate) mod schedule;
pub(crate) mod under_correction;
pub(crate) mod visibility;

pub(super) use assessment::assess;

use super::types::{LendingBook, LendingFirm};
use base::error::Result;
use chrono::NaiveDate;
use ledger::{Hash, Subject};
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use systems::{HasSubjectType, SubjectType};
use trade::billing::query::invoice::AMOUNT_FIELD;
use trade::billing::types::MAX_BILLED;
use trade::checks::is_currency;
use workspace::open_ledger::Workspace;
use workspace::query::names::{self, resolve};
use workspace::query::pending::PendingView;
use workspace::records::private::read_private_field;

/// Our book.
pub(crate) fn book_page(workspace: &Workspace) -> Result<LendingBook> {
    book::read(&workspace.pending())
}

/// The orders that an invoice bills; none if it is not held here.
pub(super) fn invoiced_orders(pending: &PendingView<'_>, invoice: &Subject) -> Result<Vec<Subject>> {
    let mut orders = pending.state(invoice)?.map(|state| state.links()).unwrap_or_default();
    orders.retain(|link| link.is_a(SubjectType::Order));
    Ok(orders)
}

pub(super) fn firm(workspace: &Workspace, who: &PartyRef) -> Result<LendingFirm> {
    let id = resolve(workspace, who)?;
    let name = names::display_name(workspace, &id)?;
    Ok(LendingFirm { id, name })
}

/// A record's private `amount`.
pub(super) fn amount_of(workspace: &Workspace, record: &Hash) -> Result<Option<Money>> {
    money_field(workspace, record, AMOUNT_FIELD)
}

/// A private amount, if it is readable and within range; no validator has checked it.
pub(super) fn money_field(workspace: &Workspace, record: &Hash, name: &str) -> Result<Option<Money>> {
    let money: Option<Money> = read_private_field(workspace, record, name)?;
    Ok(money.filter(|money| (-MAX_BILLED..=MAX_BILLED).contains(&money.amount) && is_currency(&money.currency)))
}

/// Days from a due day to a later day; 0 if that is not later.
fn days_after(due: NaiveDate, day: NaiveDate) -> u32 {
    u32::try_from((day - due).num_days()).unwrap_or(0)
}
