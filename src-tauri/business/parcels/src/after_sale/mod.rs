//! Returns, refunds, recalls to consumers and erasure.

pub mod calls;
mod concurrent;
pub(crate) mod earlier_returns;
pub(crate) mod erasure;
mod persons;
mod recalls;
pub(crate) mod requests;
mod restock;
pub mod retention;
mod returns;
pub mod types;
mod wrong_goods;

pub use recalls::{ConsumerNotice, recall_notice};
pub(crate) use restock::packed_for;
pub(crate) use returns::unreturned_lines;

use base::error::{ErrorCode, Result};
use systems::{Payload, SubjectType};
use trade::consumers::{self, types::ConsumerOrder};
use workspace::hooks::system::SigningContext;
use workspace::hooks::traits::{CorrectionHooks, DerivationHooks, ReviewHooks};
use workspace::query::pending::PendingView;
use workspace::read_model::Derivation;
use workspace::reads::if_on_this_device;
use workspace::records::details::Declaration;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::SigningEffect;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<retention::Period>(),
    Declaration::of::<types::ParcelReturn>(),
];

/// Lists consumers for erasure, and takes the goods of a void return out of stock.
pub struct AfterSale;

impl DerivationHooks for AfterSale {
    fn derived_types(&self) -> &'static [SubjectType] {
        &[SubjectType::Order]
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        erasure::derive(derivation)?;
        persons::derive(derivation)?;
        concurrent::derive(derivation)
    }
}

impl ReviewHooks for AfterSale {
    fn sign_warnings(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        let Payload::Packed(packed) = signing.payload else {
            return Ok(Vec::new());
        };
        Ok(if_on_this_device(wrong_goods::warnings(&signing.workspace.pending(), packed))?.unwrap_or_default())
    }
}

impl CorrectionHooks for AfterSale {
    fn before_void(&self, correction: &mut Plan, original: &Step) -> Result<()> {
        returns::take_back_goods(correction, original)
    }
}

/// The one consumer's order with this subject, number or tracking number.
fn find_order(pending: &PendingView<'_>, text: &str) -> Result<ConsumerOrder> {
    let mut found = match text.parse() {
        Ok(subject) => vec![subject],
        Err(_) => consumers::by_number(pending.workspace, text)?,
    };
    if found.is_empty() {
        found.extend(consumers::by_tracking(pending.workspace, text)?);
    }
    let order = match found.as_slice() {
        [only] => consumers::read(pending, only)?,
        _ => None,
    };
    order.ok_or_else(|| ErrorCode::AfterSaleOrder.at("order").with("value", text))
}
