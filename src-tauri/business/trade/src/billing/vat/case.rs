//! Proposes a VAT treatment from countries and VAT numbers.

use super::types::{VatCase, VatTreatment};
use formats::tax_numbers::{is_eu_member, vat_state};
use print::letterhead::Letterhead;
use systems::parties::records::IdentifierScheme;

/// The countries between which goods move.
pub(crate) struct Route {
    pub from: String,
    pub to: String,
}

pub(crate) fn is_in_vat_area(country: &str) -> bool {
    is_eu_member(vat_state(country))
}

/// The states that have given a firm a VAT number; `XI` is Northern Ireland.
pub(super) fn registrations(firm: &Letterhead) -> impl Iterator<Item = &str> {
    let identifiers = firm.identifiers.iter();
    let numbers = identifiers.filter(|identifier| identifier.scheme == IdentifierScheme::EuVat);
    numbers.filter_map(|number| number.value.get(..2)).map(vat_state)
}

/// Article 138(1)(b) asks for a number of any state but the one that the goods leave.
pub(super) fn has_foreign_number(seller: &Letterhead, buyer: &Letterhead) -> bool {
    registrations(buyer).any(|state| state != vat_state(&seller.country) && state != "EU")
}

impl VatCase {
    /// The case of goods on a route or, without one, of a service.
    pub(crate) fn of(seller: &Letterhead, buyer: &Letterhead, route: Option<&Route>) -> Self {
        let home = vat_state(&seller.country);
        let from = route.map_or(home, |route| vat_state(&route.from));
        let to = vat_state(route.map_or(&buyer.country, |route| &route.to));
        let has_goods = route.is_some();
        let is_northern_irish = has_goods && to == "GB" && registrations(buyer).any(|state| state == "XI");
        if to == home {
            Self::Domestic
        } else if from == to || !is_eu_member(from) {
            Self::Abroad
        } else if !is_eu_member(to) && !is_northern_irish {
            if has_goods { Self::Export } else { Self::Abroad }
        } else if !has_foreign_number(seller, buyer) {
            Self::NoVatNumber
        } else if has_goods {
            Self::GoodsInEu
        } else {
            Self::ServiceInEu
        }
    }

    pub(crate) const fn treatment(self) -> VatTreatment {
        match self {
            Self::Domestic | Self::NoVatNumber | Self::Mixed => VatTreatment::Taxed,
            Self::GoodsInEu => VatTreatment::IntraCommunity,
            Self::ServiceInEu => VatTreatment::ReverseCharge,
            Self::Export => VatTreatment::Export,
            Self::Abroad => VatTreatment::OutsideScope,
        }
    }
}
