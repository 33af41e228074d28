//! What the full declaration H1 adds to H7, for a parcel above the limit of value. H7 is the EU's reduced import
//! declaration for low values. H1 also needs the terms of delivery, ten-digit TARIC codes and a customs value for each
//! item.

use super::entries::{Form, Rule};
use super::parcel::{Parcel, product_owner};
use super::types::ParcelEntryGroup;
use base::error::Result;
use customs::export_declaration::retail::{elements, tidy};
use customs::messages::eu::Element;
use customs::trade_documents::DeclarationDocument;
use formats::decimal::apportion;
use systems::customs::records::Regime;
use systems::shared::money::minor_digits;
use systems::shared::order_terms::Incoterm;

/// The codes of an ordinary distance sale: an import (IM) for free circulation (40) with no previous procedure (00), at
/// transaction value (1) and third-country duty (100), sold to a consumer (12), in a parcel (PC) and no container (0).
const USUAL: [(&str, &str); 8] = [
    ("declaration_type", "IM"),
    ("requested_procedure", "40"),
    ("previous_procedure", "00"),
    ("valuation_method", "1"),
    ("preference", "100"),
    ("transaction_nature", "12"),
    ("packaging", "PC"),
    ("container_indicator", "0"),
];

/// The EU's codes for the mode of transport at the border: air, mail, rail, road and sea.
const BORDER_MODES: [&str; 5] = ["4", "5", "2", "3", "1"];

/// Turns an H7 document into H1. All freight counts towards the customs value, since a shop does not state the part
/// inside the EU.
pub(super) fn document(
    form: &mut Form<'_>,
    parcel: &Parcel<'_>,
    mut document: DeclarationDocument,
) -> Result<DeclarationDocument> {
    let terms = form.ask(&parcel.shop_owner(), "incoterm", "", Rule::Choice(&["DAP", "DDP"]))?;
    let value = document.goods.unwrap_or_default() + document.freight.unwrap_or_default();
    let prices = Vec::from_iter(document.lines.iter().map(|line| line.total.unwrap_or_default()));
    let shares = apportion(value, &prices, minor_digits(&parcel.order.sale.currency).into());
    for ((line, product), share) in document.lines.iter_mut().zip(&parcel.products).zip(shares) {
        line.tariff = Some(form.ask(&product_owner(product), "taric", "", Rule::Digits("6109100010"))?);
        line.customs_value = Some(share);
    }
    Ok(DeclarationDocument {
        regime: Some(Regime::EuH1),
        incoterm: Some(if terms == "DDP" { Incoterm::DDP } else { Incoterm::DAP }),
        customs_value: Some(value),
        ..document
    })
}

/// The header elements beyond those of H7. The previous document is known only on arrival, to the declarant.
pub(super) fn header(form: &mut Form<'_>, parcel: &Parcel<'_>, dispatch_country: &str) -> Result<Vec<Element>> {
    let order = parcel.order;
    let firm = form.firm(ParcelEntryGroup::Import);
    let border_mode = form.ask(&firm, "border_mode", "", Rule::Choice(&BORDER_MODES))?;
    let town = order.consumer.as_ref().map(|person| tidy(&person.town));
    let own = [
        ("border_mode", border_mode),
        ("dispatch_country", dispatch_country.to_owned()),
        ("delivery_place", town.unwrap_or_default()),
        ("delivery_country", order.sale.country.clone()),
        ("marks", order.numbers.tracking.clone().unwrap_or_default()),
    ];
    Ok(elements(
        USUAL.map(|(name, code)| (name, code.to_owned())).into_iter().chain(own),
    ))
}
