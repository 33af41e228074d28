//! The roles that several capabilities ask for. A firm is named by the subject of the party or partner in the record.

use super::Role;

/// The orders that we sell, by buyer.
pub const SOLD_TO: Role = Role::new("sold-to", &["order"]);
/// The orders that we buy, by seller.
pub const BOUGHT_FROM: Role = Role::new("bought-from", &["order"]);
/// The orders that we buy or sell, by each of their products that another firm owns.
pub const TRADED_PRODUCT: Role = Role::new("traded-product", &["order"]);
