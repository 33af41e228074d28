//! The available actions on products, lots and items.
//!
//! Only the owner may recall or correct goods, or give them serial numbers. Other firms may inspect, process and ship
//! them. *Disclosed* goods are another firm's, which we know only from their disclosure.

use systems::{HasSubjectType, KindId, SubjectType};
use workspace::hooks::system::{AvailableAction, Viewer};
use workspace::query::view_types::View;

/// The kinds of record that a page offers, each with the reason why this viewer may not sign it, if there is one.
pub(super) fn available_actions(view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
    let owner_only = viewer.non_owner_refusal();
    match view {
        View::Product(_) => vec![
            (KindId::LotMade, None),
            (KindId::Inspected, None),
            (KindId::Recalled, owner_only),
        ],
        View::Lot(_) => vec![
            (KindId::SerialMade, owner_only),
            (KindId::Processed, None),
            (KindId::Inspected, None),
            (KindId::GoodsCorrected, owner_only),
            (KindId::Recalled, owner_only),
            (KindId::ShipmentPlanned, None),
        ],
        View::Item(_) => vec![
            (KindId::Inspected, None),
            (KindId::GoodsCorrected, owner_only),
            (KindId::Recalled, owner_only),
        ],
        View::Disclosed(goods) if goods.subject.is_a(SubjectType::Lot) => vec![
            (KindId::Processed, None),
            (KindId::Inspected, None),
            (KindId::ShipmentPlanned, None),
        ],
        View::Disclosed(_) => vec![(KindId::Inspected, None)],
        _ => Vec::new(),
    }
}
