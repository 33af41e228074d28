//! The relations by which the read model finds consumers' orders. Those by stage, shop and day list the oldest first.

use crate::orders::roles::ORDER_KIND;
use systems::SubjectType;
use workspace::read_model::Role;

/// By the name of its stage, and under `all`.
pub const PARCEL_STAGE: Role = Role::new("parcel-stage", &[SubjectType::Order]);
/// By the shop's partner.
pub const PARCEL_SHOP: Role = Role::new("parcel-shop", &[SubjectType::Order]);
pub const PARCEL_SHIPPED_ON: Role = Role::new("parcel-shipped-on", &[SubjectType::Order]);
/// By the [`tracking_key`](super::tracking_key) of both its numbers.
pub const PARCEL_TRACKING: Role = Role::new("parcel-tracking", &[SubjectType::Order]);
/// By the shipments that book what was sent elsewhere.
pub const PARCEL_SENT_IN: Role = Role::new("parcel-sent-in", &[SubjectType::Order]);
/// By the token of its page.
pub const PARCEL_PAGE: Role = Role::new("parcel-page", &[SubjectType::Order]);
/// By one text of all that a search finds it by.
pub const PARCEL_WORDS: Role = Role::new("parcel-words", &[SubjectType::Order]);
/// Lets a list of orders search the private words of consumers' orders. The fixed chips leave these orders out: only
/// tracking tells whether a parcel is late, and parcels would bury the next steps of business orders.
pub const SEALED: node::SealedIndex = node::SealedIndex {
    numbers: PARCEL_WORDS.name,
    chips: ORDER_KIND.name,
    fixed_chips: &["late", "agreed", "delivered", "received"],
    sort_keys: crate::orders::roles::SORT_KEYS,
};
