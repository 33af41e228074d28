//! Proposes a VAT treatment from countries and VAT numbers. Articles are those of Directive 2006/112/EC.

use crate::billing::vat_treatment::{VatCase, VatTreatment};
use formats::gazetteer::GazetteerEntry;
use formats::tax_numbers::{is_eu_member, vat_state};
use print::letterhead::Letterhead;
use systems::parties::records::IdentifierScheme;

/// The prefix of the VAT numbers of Northern Ireland, which follows the EU's rules for goods.
const NORTHERN_IRELAND: &str = "XI";

/// The countries between which goods move.
pub(crate) struct Route {
    /// `None` if the goods may start anywhere.
    pub from: Option<String>,
    pub to: String,
    /// The UN/LOCODE of the destination.
    pub to_code: Option<String>,
    /// Under DDP the seller imports, which moves the place of supply (Article 32).
    pub is_duty_paid: bool,
}

impl Route {
    /// What an answer is remembered for, such as `CN>DE`.
    pub(crate) fn key(&self) -> String {
        let importer = if self.is_duty_paid { " DDP" } else { "" };
        format!("{}>{}{importer}", self.from.as_deref().unwrap_or("?"), self.to)
    }
}

pub(crate) fn is_in_vat_area(country: &str) -> bool {
    is_eu_member(vat_state(country))
}

/// The states that have given a firm a VAT number.
pub(super) fn registrations(firm: &Letterhead) -> impl Iterator<Item = &str> {
    let identifiers = firm.identifiers.iter();
    let numbers = identifiers.filter(|identifier| identifier.scheme == IdentifierScheme::EuVat);
    numbers.filter_map(|number| number.value.get(..2)).map(vat_state)
}

/// Article 138(1)(b) asks for a number of any state but the one that the goods leave.
pub(super) fn has_foreign_number(seller: &Letterhead, buyer: &Letterhead) -> bool {
    // The prefix `EU` marks a One Stop Shop number of a firm outside the EU, and names no state.
    registrations(buyer).any(|state| state != vat_state(&seller.country) && state != "EU")
}

impl VatCase {
    /// The case of goods on a route or, without one, of a service. `None` if countries and numbers do not decide it.
    pub(crate) fn of(seller: &Letterhead, buyer: &Letterhead, route: Option<&Route>) -> Option<Self> {
        let home = vat_state(&seller.country);
        let to = vat_state(route.map_or(&buyer.country, |route| &route.to));
        let has_goods = route.is_some();
        let mut stays_in_eu = is_eu_member(to);
        if let Some(route) = route {
            // For goods that start elsewhere, the treatment depends on who imports and who arranges the carriage.
            if vat_state(route.from.as_deref()?) != home {
                return None;
            }
            // The country does not tell Northern Ireland from Great Britain; only the place of destination does.
            if to == "GB" && registrations(buyer).any(|state| state == NORTHERN_IRELAND) {
                stays_in_eu = GazetteerEntry::from_code(route.to_code.as_deref()?)?.is_in_northern_ireland();
            }
        }
        Some(if to == home {
            Self::Domestic
        } else if !stays_in_eu {
            if has_goods { Self::Export } else { Self::Abroad }
        } else if !has_foreign_number(seller, buyer) {
            Self::NoVatNumber
        } else if has_goods {
            Self::GoodsInEu
        } else {
            Self::ServiceInEu
        })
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
