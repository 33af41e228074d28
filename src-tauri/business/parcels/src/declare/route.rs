//! Says from where a parcel is sent, and so which declarations it needs.
//!
//! The country follows the lots in the parcel, also if they are named or corrected after shipping.

use super::entries::stored_entries;
use super::types::{ParcelBorder, ParcelDeclared};
use crate::packed;
use base::error::Result;
use formats::gazetteer::{country_of, known_country};
use formats::tax_numbers::is_in_eu;
use goods::concerns::read_lot_details;
use ledger::Subject;
use systems::logistics::records::{Content, Packed};
use systems::shared::goods::Place;
use systems::shared::places::country_name;
use systems::{HasSubjectType, State, SubjectType};
use trade::consumers::types::ConsumerOrder;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::read_model::Derivation;
use workspace::reads::if_on_this_device;

/// Country and start of the postcode of places outside the EU's VAT area (Directive 2006/112/EC, Article 6). Shops
/// name some of them by a country code of their own.
const TERRITORIES: &str = "ES35 ES38 ES51 ES52 FI22 FR97 FR986 FR987 FR988 DE27498 DE78266 IT22061 IT23041 GR63086 \
    GR63087 DK39 AX GF GP MF MQ RE YT";

/// Looks up a lot's [`eu_warehouse`].
type WarehouseOf<'a> = &'a dyn Fn(&Subject) -> Result<Option<String>>;

/// The countries between which a parcel travels.
pub struct Route {
    pub from: String,
    pub to: String,
    /// The destination belongs to a member state, but not to the VAT area.
    pub(super) is_special_territory: bool,
}

impl Route {
    pub fn of(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Self> {
        let declared = ParcelDeclared::read(pending, &order.order)?;
        Self::of_packed(pending, order, &packed::packings(pending, order)?, &declared)
    }

    pub(super) fn of_packed(
        pending: &PendingView<'_>,
        order: &ConsumerOrder,
        packings: &[Packed],
        declared: &ParcelDeclared,
    ) -> Result<Self> {
        Self::read(pending, order, packings, declared, &|lot| eu_warehouse(pending, lot))
    }

    /// Like [`Self::of`], for the read model. It depends only on a lot's details, so that packing one parcel does not
    /// make every other parcel of the lot stale.
    pub(super) fn derived(
        derivation: &Derivation<'_>,
        order: &ConsumerOrder,
        declared: &ParcelDeclared,
    ) -> Result<Self> {
        struct Warehouse(Option<String>);
        let pending = derivation.pending;
        Self::read(pending, order, &packed::packings(pending, order)?, declared, &|lot| {
            let read = || read_lot_details(pending, lot, || eu_warehouse(pending, lot)).map(Warehouse);
            let warehouse = derivation.batch.get(lot.as_str(), read)?;
            Ok(warehouse.0.clone())
        })
    }

    fn read(
        pending: &PendingView<'_>,
        order: &ConsumerOrder,
        packings: &[Packed],
        declared: &ParcelDeclared,
        warehouse_of: WarehouseOf<'_>,
    ) -> Result<Self> {
        let from = match &declared.sent_from {
            Some(corrected) => corrected.clone(),
            None => dispatch_country(pending, packings, warehouse_of)?,
        };
        let postcode = order.consumer.as_ref().map_or("", |person| person.postcode.as_str());
        Ok(Self::new(&from, &order.sale.country, postcode))
    }

    fn new(from: &str, to: &str, postcode: &str) -> Self {
        let place: String = to
            .chars()
            .chain(postcode.chars().filter(char::is_ascii_digit))
            .collect();
        Self {
            from: from.to_owned(),
            to: to.to_owned(),
            is_special_territory: TERRITORIES.split(' ').any(|start| place.starts_with(start)),
        }
    }

    pub fn starts_in_eu(&self) -> bool {
        is_in_eu(&self.from)
    }

    /// Whether the parcel needs this declaration. A firm in Hong Kong, say, is taken to send from the mainland.
    pub fn crosses(&self, border: ParcelBorder) -> bool {
        match border {
            _ if self.starts_in_eu() => false,
            ParcelBorder::Export => self.to != "CN",
            ParcelBorder::Import => is_in_eu(&self.to) || self.is_special_territory,
        }
    }

    /// Whether it needs a CN22 or CN23.
    pub fn needs_postal_form(&self) -> bool {
        let is_inland = self.from == self.to || (self.starts_in_eu() && is_in_eu(&self.to));
        !is_inland || self.is_special_territory
    }
}

pub(super) fn home_country(pending: &PendingView<'_>) -> Result<String> {
    let us = Subject::party(&pending.workspace.party());
    Ok(names::row(pending.workspace, &us)?.country.unwrap_or_default())
}

/// Our country, unless we are in the EU and our details say that the goods are sent from abroad.
pub(super) fn usual_dispatch_country(pending: &PendingView<'_>) -> Result<String> {
    let home = home_country(pending)?;
    if !is_in_eu(&home) {
        return Ok(home);
    }
    let mut entries = stored_entries(pending, &Subject::party(&pending.workspace.party()))?;
    Ok(match entries.remove("exporter_country") {
        Some(country) => country,
        // A firm that declares only exports from China evidently sends from there.
        None if entries.get("scope").is_some_and(|scope| scope == "export") => "CN".to_owned(),
        None => home,
    })
}

/// The country that a parcel is sent from: the EU warehouse of its lots if we are outside the EU, else its place of
/// packing if that is outside the EU, else our usual country.
fn dispatch_country(pending: &PendingView<'_>, packings: &[Packed], warehouse_of: WarehouseOf<'_>) -> Result<String> {
    let Some(packed) = packings.last() else {
        return usual_dispatch_country(pending);
    };
    let lots: Vec<Subject> = packed.total_contents().map(|content| content.subject).collect();
    if let Some(country) = common_warehouse(lots.iter(), warehouse_of)?
        && !is_in_eu(&home_country(pending)?)
    {
        return Ok(country);
    }
    match country_of(&packed.place) {
        Some(country) if !is_in_eu(country) => Ok(country.to_owned()),
        _ => usual_dispatch_country(pending),
    }
}

/// The EU member state in which one of our lots is stored, if any. A place that may be the supplier's does not count,
/// since it says where the lot was made.
pub(super) fn eu_warehouse(pending: &PendingView<'_>, subject: &Subject) -> Result<Option<String>> {
    if subject.owner() != Some(pending.workspace.party()) {
        return Ok(None);
    }
    let state = pending.state(subject)?;
    let Some(State::Lot(lot)) = state.as_deref() else {
        return Ok(None);
    };
    // Stock that was entered without a place lies with our firm.
    let Some(place) = &lot.place else {
        return Ok(Some(home_country(pending)?).filter(|home| is_in_eu(home)));
    };
    let country = known_country(&Place {
        name: place.name.clone(),
        country: None,
        locode: place.locode.clone(),
        gln: None,
        point: None,
    });
    let has_supplier = lot
        .links
        .iter()
        .any(|link| matches!(link.subject_type(), SubjectType::Party | SubjectType::Partner));
    // A bought lot's place is taken for the supplier's, unless the lot states another country of origin.
    let is_suppliers_place = has_supplier && (lot.origin.is_none() || lot.origin == country);
    Ok(country.filter(|country| is_in_eu(country) && !is_suppliers_place))
}

/// The country in which these lots are packed: our usual one, unless we are outside the EU and all of them lie inside.
pub(crate) fn packing_country<'a>(
    pending: &PendingView<'_>,
    home: &str,
    lots: impl Iterator<Item = &'a Subject>,
) -> Result<String> {
    if is_in_eu(home) {
        // The packing records the country, so that a later change of our details does not alter what this parcel needs.
        let usual =
            if_on_this_device(usual_dispatch_country(pending))?.filter(|country| country_name(country).is_some());
        return Ok(usual.unwrap_or_else(|| home.to_owned()));
    }
    let warehouse = common_warehouse(lots, &|lot| eu_warehouse(pending, lot))?;
    Ok(warehouse.unwrap_or_else(|| home.to_owned()))
}

/// Whether a firm outside the EU would pack lots that lie inside it together with others.
pub(crate) fn mixes_warehouses(pending: &PendingView<'_>, home: &str, contents: &[Content]) -> Result<bool> {
    if contents.len() < 2 || is_in_eu(home) {
        return Ok(false);
    }
    let mut in_eu = 0;
    for content in contents {
        in_eu += usize::from(eu_warehouse(pending, &content.subject)?.is_some());
    }
    Ok((1..contents.len()).contains(&in_eu))
}

/// The member state of the last lot, if all of them lie in the EU.
fn common_warehouse<'a>(
    lots: impl Iterator<Item = &'a Subject>,
    warehouse_of: WarehouseOf<'_>,
) -> Result<Option<String>> {
    let mut country = None;
    for lot in lots {
        country = warehouse_of(lot)?;
        if country.is_none() {
            break;
        }
    }
    Ok(country)
}

#[cfg(test)]
mod tests {
    use super::{ParcelBorder, Route};

    #[test]
    fn a_route_decides_on_9610_h7_and_cn22() {
        for (from, to, postcode, expected) in [
            ("CN", "DE", "01067", [true, true, true]),
            ("CN", "MC", "98000", [true, true, true]),
            ("CN", "AX", "22100", [true, true, true]),
            ("CN", "CH", "8001", [true, false, true]),
            ("CN", "CN", "518057", [false, false, false]),
            ("DE", "MC", "98000", [false, false, false]),
            ("DE", "CH", "8001", [false, false, true]),
            ("ES", "ES", "35001", [false, false, true]),
        ] {
            let route = Route::new(from, to, postcode);
            let [export, import] = ParcelBorder::BOTH.map(|border| route.crosses(border));
            assert_eq!([export, import, route.needs_postal_form()], expected, "{from} to {to}");
        }
    }
}
