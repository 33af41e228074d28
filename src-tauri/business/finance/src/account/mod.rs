//! The accounts of customers and suppliers: payments and their allocation, balances, statements, and net sales.

mod allocation;
mod balances;
pub mod calls;
mod corrections;
mod credits;
pub mod firm_totals;
mod parts;
mod payees;
mod proposal;
mod receipt;
mod render;
mod sales;
pub mod statement;
mod supplier;
mod types;

pub use corrections::Accounts;

use systems::shared::goods::LocalText;
use systems::shared::money::Money;

/// An amount for a sentence of a review.
fn money(amount: i64, currency: &str) -> LocalText {
    print::values::money(&Money {
        amount,
        currency: currency.to_owned(),
    })
}
