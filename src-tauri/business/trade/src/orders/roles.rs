//! What orders are found and sorted by in the read model.

use systems::SubjectType;
use workspace::read_model::Role;

/// Lists every order under [`CONSUMER`] or [`BUSINESS`]. A business order is also listed under its step, under `late`
/// if it is, and under the [filter chips](CHIPS) that apply.
pub const ORDER_KIND: Role = Role::new("order-kind", &[SubjectType::Order]);
pub const CONSUMER: &str = "consumer";
pub const BUSINESS: &str = "business";

pub const SALES: &str = "sales";
pub const PURCHASES: &str = "purchases";
pub const UNSHIPPED: &str = "unshipped";
/// Unshipped, and late or due within a week.
pub const DUE_TO_SHIP: &str = "due-to-ship";
pub const UNRECEIVED: &str = "unreceived";
pub const UNINVOICED: &str = "uninvoiced";
/// The chips of business orders that only the read model can tell. They are targets of [`ORDER_KIND`].
pub const CHIPS: [&str; 6] = [SALES, PURCHASES, UNSHIPPED, DUE_TO_SHIP, UNRECEIVED, UNINVOICED];
pub const SORT_KEYS: &[&str] = &["outstanding", "uninvoiced", "delivery_by"];
