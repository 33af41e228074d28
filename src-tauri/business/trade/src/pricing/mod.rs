//! The one calculation of quotations, orders, invoices, credit notes and customs values.
//!
//! A [`Pricing`] is what was agreed, and its [`Calculation`] holds every amount in minor units. Amounts are rounded half
//! up in this order: each line, its discount, the discount on the total, and the tax of each rate. The last two are then
//! apportioned over the lines, so every breakdown adds up to the total.

pub mod arithmetic;
mod calculate;
mod details;
mod part;
mod products;
mod reprice;
mod selling_unit;
pub mod types;
pub mod unit_price;

pub use arithmetic::apportion;
pub use part::{Earlier, Part};
pub use products::ProductValue;
pub use types::{
    Calculation, CommercialLine, Discount, Fee, FeeKind, LineDetails, PricedFee, PricedLine, Pricing, SellingUnit,
    SellingUnitKind, TaxGroup, Vat,
};
