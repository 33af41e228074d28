//! The roles that several capabilities ask for. A firm is named by the subject of the party or partner in the record.

use super::Role;
use systems::SubjectType;

/// The orders that we sell, by buyer.
pub const SOLD_TO: Role = Role::new("sold-to", &[SubjectType::Order]);
/// The orders that we buy, by seller.
pub const BOUGHT_FROM: Role = Role::new("bought-from", &[SubjectType::Order]);
/// The orders that we buy or sell, by each of their products that another firm owns.
pub const TRADED_PRODUCT: Role = Role::new("traded-product", &[SubjectType::Order]);
