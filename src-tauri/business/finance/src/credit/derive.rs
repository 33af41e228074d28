//! Lists open and answered credit inquiries by firm, and open requests for finance by invoice. It also declares the
//! deadlines after which they and guarantees must be derived again, since time alone changes their views.

use crate::lending::roles::ANSWERED_INQUIRY;
use base::error::Result;
use systems::credit::view::{FinanceStage, GuaranteeStage, InquiryStage};
use systems::{State, SubjectType};
use trade::billing::roles::FINANCING_ASKED;
use workspace::query::view_types::View;
use workspace::read_model::{Derivation, Role};

/// Our inquiries that can still be answered, by the did:key of the firm.
pub(super) const OPEN_INQUIRY: Role = Role::new("open-inquiry", &[SubjectType::Inquiry]);

pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    use InquiryStage::{Asked, Consented, ProofRead, Proved, Read};
    match derivation.view()? {
        Some(View::Inquiry(view)) if view.stage == Asked => {
            derivation.expire_after_each([&view.until]);
            if derivation.is_ours() && !view.over {
                derivation.relate(OPEN_INQUIRY, &view.about);
            }
        }
        Some(View::Inquiry(view))
            if derivation.is_ours() && matches!(view.stage, Consented | Read | Proved | ProofRead) =>
        {
            derivation.relate(ANSWERED_INQUIRY, &view.about);
        }
        Some(View::Guarantee(view)) if matches!(view.stage, GuaranteeStage::Offered | GuaranteeStage::Standing) => {
            derivation.expire_after_each([&view.until]);
            let contract = derivation.pending.state(&view.contract)?;
            if let Some(contract) = contract.as_deref().and_then(State::contract) {
                // What is open of a call follows the claims that can no longer be disputed.
                for due in contract.due.iter().flatten().flatten() {
                    derivation.expire_after(due.from.plus_millis(-1));
                }
            }
        }
        Some(View::Finance(view)) if derivation.is_open() => {
            derivation.expire_after_each(&view.due);
            if view.stage == FinanceStage::Asked {
                derivation.expire_after_each(view.offers.iter().map(|offer| &offer.until));
            }
            // Only a request whose invoice can still be financed is open; reviews warn of such requests.
            if derivation.row.has_status(FinanceStage::Asked) && view.obstacle.is_none() {
                derivation.relate(FINANCING_ASKED, view.invoice.as_str());
            }
        }
        _ => {}
    }
    Ok(())
}
