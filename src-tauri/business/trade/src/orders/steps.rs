//! Builds the records that answer, change, cancel, close or reopen an order.
//!
//! An agreed order changes only by one side's proposal and the other's answer. A partner without a key cannot sign, so
//! we sign the answer for it. Each function adds its records to the plan `correction`.

use super::types::OrderStep;
use base::error::Result;
use ledger::{Hash, Subject};
use systems::Payload;
use systems::marketplace::records::{Change, ChangeAnswered, ChangeOffered, Declined};
use systems::marketplace::state::OrderStage;
use systems::shared::goods::PartyRef;
use systems::view::OrderView;
use workspace::records::compose::PrivateValues;
use workspace::signing::plan::Plan;

pub(crate) const fn has_keyless_side(order: &OrderView) -> bool {
    matches!(order.buyer, PartyRef::Partner(_)) || matches!(order.seller, PartyRef::Partner(_))
}

fn reason_note(correction: &Plan) -> PrivateValues {
    PrivateValues::from_iter(correction.reason().map(|reason| ("note".to_owned(), reason.into())))
}

/// Agrees to the proposal `offer` by repeating its change in `agreed`, or ends it with `None`.
pub(crate) fn answer(correction: &mut Plan, order: Subject, offer: Hash, agreed: Option<Change>) -> Result<()> {
    let answer = Payload::ChangeAnswered(ChangeAnswered {
        order,
        offer,
        agreed,
        parts: None,
    });
    correction.add(vec![(answer, PrivateValues::new())]).map(drop)
}

/// Proposes a change, and agrees to it for a partner without a key.
pub(crate) fn propose(correction: &mut Plan, view: &OrderView, change: Change, private: PrivateValues) -> Result<()> {
    let order = view.subject.clone();
    let offer = Payload::ChangeOffered(ChangeOffered {
        order: order.clone(),
        change: change.clone(),
        parts: None,
    });
    match correction.add(vec![(offer, private)])?.first() {
        Some(offer) if has_keyless_side(view) => answer(correction, order, *offer, Some(change)),
        _ => Ok(()),
    }
}

/// Cancels, closes or reopens an order. That takes a proposal to the other side, except that an order which is not yet
/// binding is simply declined.
pub fn add_step(correction: &mut Plan, view: &OrderView, step: OrderStep) -> Result<()> {
    let note = reason_note(correction);
    let change = match step {
        OrderStep::Cancel if view.stage != OrderStage::Agreed => {
            let declined = Payload::OrderDeclined(Declined {
                order: view.subject.clone(),
            });
            return correction.add(vec![(declined, note)]).map(drop);
        }
        OrderStep::Cancel => Change::Cancel {},
        OrderStep::Close => Change::Close {},
        OrderStep::Reopen => Change::Reopen {},
    };
    propose(correction, view, change, note)
}
