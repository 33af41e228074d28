//! The firm that a maker names as the responsible person for a product (Regulation (EU) 2023/988, Article 16).
//!
//! The passport's contact is free text, which identifies no partner.

use super::own_product;
use crate::supply_chain::goods::our_goods;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::annotation::Annotation;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Details, Merge};
use workspace::signing::review::sign_changes;
use workspace::signing::types::SignResult;

#[derive(Serialize, Deserialize)]
pub(super) struct ResponsibleFirm {
    firm: Option<PartyRef>,
}

impl Details for ResponsibleFirm {
    const NAME: &'static str = "responsible_firm";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Latest;
}

/// The responsible firm of one of our products, or of the product of one of our lots.
pub fn firm_of(workspace: &Workspace, goods: &Subject) -> Result<Option<PartyRef>> {
    let Some(product) = own_product(workspace, goods)? else {
        return Ok(None);
    };
    Ok(details::read::<ResponsibleFirm>(workspace, &product)?.and_then(|named| named.firm))
}

pub(super) fn save(workspace: &Workspace, product: &str, firm: Option<PartyRef>) -> Result<SignResult> {
    let product = our_goods(workspace, product)?;
    if !product.is_a(SubjectType::Product) {
        return Err(ErrorCode::BadSubject.at("product").with("value", product));
    }
    sign_changes(
        workspace,
        vec![details::change(workspace, &product, &ResponsibleFirm { firm })?],
    )
}
