//! What buyers do together: flags and endorsements, requests for quotation and group orders.

pub mod calls;
mod comparison;
mod home;
mod statements;
mod tenders;
pub mod types;

pub use home::add_home_entries;

use comparison::export;
use statements::{opinions, pledge_totals};
use tenders::{orders, review};
