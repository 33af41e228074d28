//! Warns when a parcel's packing is corrected to a product that its order does not have.

use base::error::Result;
use goods::supply_chain::products::articles::shipped_product;
use std::collections::BTreeSet;
use systems::logistics::records::Packed;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, State, SubjectType};
use trade::consumers;
use workspace::hooks::effects::effect_message;
use workspace::query::names::number_of;
use workspace::query::parties::is_shop;
use workspace::query::pending::PendingView;
use workspace::signing::types::SigningEffect;

pub(super) fn warnings(pending: &PendingView<'_>, packed: &Packed) -> Result<Vec<SigningEffect>> {
    let found = pending.state(&packed.shipment)?;
    let Some(State::Shipment(state)) = found.as_deref() else {
        return Ok(Vec::new());
    };
    let is_parcel = matches!(&state.consignee, PartyRef::Partner(partner) if is_shop(partner));
    // `tells` lists the shipment's orders and customs filings.
    let order = state.tells.iter().find(|one| is_parcel && one.is_a(SubjectType::Order));
    let Some(order) = order.map_or(Ok(None), |order| consumers::read(pending, order))? else {
        return Ok(Vec::new());
    };
    let ordered = BTreeSet::from_iter(order.line_counts().into_iter().filter_map(|count| count.product));
    let mut sent = BTreeSet::new();
    for content in packed.total_contents() {
        let links = pending
            .state(&content.subject)?
            .map(|state| state.links())
            .unwrap_or_default();
        if let Some(product) = links.iter().find(|link| link.is_a(SubjectType::Product)) {
            sent.insert(shipped_product(pending, &packed.shipment, &content, product)?);
        }
    }
    let warning = |number: String| effect_message("consequence.stock-not-ordered", []).with_value("article", number);
    Ok(sent.difference(&ordered).map(number_of).map(warning).collect())
}
