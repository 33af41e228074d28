//! The actions on a tender, and what signing an opinion, a tender or a pledge to join a group order makes public. A
//! tender is a buyer's public request for quotations. A group order is a tender on one seller's listing, which other
//! buyers join by pledging a quantity.

use base::error::Result;
use ledger::{Party, Subject};
use systems::marketplace::records::OpinionStance;
use systems::shared::goods::PartyRef;
use systems::view::TenderView;
use systems::{KindId, Payload};
use workspace::hooks::effects::{effect_message, party_effect};
use workspace::hooks::system::{AvailableAction, SigningContext};
use workspace::signing::types::SigningEffect;

/// The actions available to `us` on a tender. Pledging and pricing are steps of `tender-review`.
pub(super) fn tender_actions(view: &TenderView, us: &Party) -> Vec<AvailableAction> {
    let us = us.to_string();
    // Only a group order has a seller. Any other tender is open to quotations from all.
    let takes_part = view.buyer == us || view.seller.as_ref() == Some(&us);
    if takes_part && !view.closed {
        vec![(KindId::TenderClosed, None)]
    } else if !takes_part && view.open && view.seller.is_none() {
        vec![(KindId::QuotationIssued, None)]
    } else {
        Vec::new()
    }
}

/// Tells the signer what others will learn from the record.
pub(super) fn publicity(signing: &SigningContext<'_>) -> Result<Option<SigningEffect>> {
    let (code, seller) = match signing.payload {
        Payload::OpinionStated(record) => match record.stance {
            OpinionStance::Flag | OpinionStance::Endorse => ("consequence.opinion-public", record.about.owner()),
            OpinionStance::Reply => ("consequence.reply-public", None),
            OpinionStance::Withdraw => return Ok(None),
        },
        Payload::TenderOpened(record) => match record.listing.as_ref().and_then(Subject::owner) {
            None => ("consequence.tender-public", None),
            seller => ("consequence.group-public", seller),
        },
        Payload::Enquired(record) if record.group.is_some() => ("consequence.pledge-counted", Some(record.seller)),
        _ => return Ok(None),
    };
    Ok(Some(match seller {
        Some(seller) => party_effect(signing.workspace, code, &PartyRef::Party(seller))?,
        None => effect_message(code, []),
    }))
}
