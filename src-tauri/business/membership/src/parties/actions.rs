//! The available actions on parties and partners.

use systems::{KindId, RuleSet};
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
            let too_early = (viewer.workspace.node.rule_status().current < RuleSet::Three).then_some("shared.rule-set");
            vec![
                (KindId::PartnerLinked, owner_only.or(linked)),
                (KindId::PartnerMerged, owner_only.or(too_early)),
            ]
        }
        _ => Vec::new(),
    }
}
