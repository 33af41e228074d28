//! Goods that have left although the ledger has no packing of them. They count as shipped, with their lot unknown.

pub mod derive;
pub(crate) mod excess;
pub mod goods_issue;
pub(crate) mod issued;
pub mod overdrawn;
pub mod unknown;
pub mod unpacked;

use crate::shipments::dispatch::StoredDispatch;
use workspace::records::details::Declaration;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<StoredDispatch>(),
    Declaration::of::<issued::Answered>(),
    Declaration::of::<issued::Issues>(),
    Declaration::of::<crate::shipments::goods_issue::IssuedFor>(),
];
