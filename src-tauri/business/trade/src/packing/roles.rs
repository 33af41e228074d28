//! Finds our shipments by consignee, so that a packing continues from the last one without a search.

use systems::SubjectType;
use workspace::read_model::Role;

/// The active shipments that we have planned and send, by consignee, and all of them under [`ANYBODY`].
pub(crate) const SHIPPED_TO: Role = Role::new("shipped-to", &[SubjectType::Shipment]);
pub(crate) const ANYBODY: &str = "";
