//! The available actions on parties and partners, each with the reason, if any, for which the viewer cannot take it. A
//! *partner* is a firm's own entry for another firm. Only that owner may merge it, or link it, once, to a member.

use systems::KindId;
use workspace::hooks::system::{AvailableAction, Viewer};
use workspace::query::view_types::View;

/// The actions available to the viewer.
pub(super) fn available_actions(view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
    let owner_only = viewer.non_owner_refusal();
    match view {
        View::Party(_) => vec![
            (KindId::Updated, owner_only),
            (KindId::MandateGranted, owner_only),
            (KindId::MandateRevoked, owner_only),
        ],
        View::Partner(partner) => {
            let linked = partner.party.is_some().then_some("parties.already-linked");
            vec![
                (KindId::PartnerLinked, owner_only.or(linked)),
                (KindId::PartnerMerged, owner_only),
            ]
        }
        _ => Vec::new(),
    }
}
