//! The one model of a shipment from which every transport document is made, so that they agree.

use crate::api::{Measures, PackedContainer, PackingList, ShipmentStatus};
use crate::pdf::Letterhead;
use crate::reference::gazetteer::is_same_place;
use systems::logistics::records::Leg;
use systems::logistics::view::{MovementView, ShipmentView};
use systems::shared::goods::{LocalText, Mode, Place, Quantity};

/// The parties, goods, equipment and route of a shipment, as far as we know them. It holds no price.
#[derive(Clone, Debug)]
pub(crate) struct Waybill {
    /// Number, stage, legs, movements, custody and exceptions.
    pub(crate) view: ShipmentView,
    /// Holds, and what carriers have reported between the movements.
    pub(crate) statuses: Vec<ShipmentStatus>,
    pub(crate) consignor: Letterhead,
    pub(crate) consignee: Letterhead,
    /// The customer that an import named, who need be neither of them.
    pub(crate) customer: Option<String>,
    pub(crate) notify: Option<String>,
    /// Where the goods are picked up, if that is not the consignor's address.
    pub(crate) pickup_address: Option<String>,
    /// Where they are delivered, if that is not the consignee's address.
    pub(crate) delivery_address: Option<String>,
    /// The carrier of the main carriage.
    pub(crate) carrier: Option<String>,
    /// Train, or vessel and voyage.
    pub(crate) conveyance: Option<String>,
    /// The number of the bill of lading or waybill.
    pub(crate) document: Option<String>,
    /// The customer's references.
    pub(crate) references: Vec<String>,
    /// The numbers of its invoices.
    pub(crate) invoices: Vec<String>,
    /// `FCA Xi'an`.
    pub(crate) incoterm: Option<String>,
    pub(crate) containers: Vec<PackedContainer>,
    /// The seals that are not known to be on a particular container.
    pub(crate) seals: Vec<String>,
    pub(crate) goods: Vec<WaybillGoods>,
    /// All packages; masses and volume include pallets.
    pub(crate) totals: Measures,
    /// Ranges, pallets and shipping marks; empty for cargo without lots.
    pub(crate) packing: PackingList,
    /// The packages that were counted at the delivery.
    pub(crate) delivered_packages: Option<u32>,
    /// The firm that recorded the delivery.
    pub(crate) delivered_by: Option<LocalText>,
}

/// A product, or cargo that is known by description.
#[derive(Clone, Debug, Default)]
pub(crate) struct WaybillGoods {
    pub(crate) name: LocalText,
    /// The national tariff number, or else the six digits of the HS.
    pub(crate) tariff: Option<String>,
    /// Package type, UN/ECE Recommendation 21, if all its packages have the same.
    pub(crate) kind: Option<String>,
    pub(crate) measures: Measures,
}

/// A pallet, or a single package.
#[derive(Clone, Debug, Default)]
pub(crate) struct HandlingUnit {
    pub(crate) number: u32,
    pub(crate) sscc: Option<String>,
    /// The marks of its packages; consecutive ones as `first–last`.
    pub(crate) marks: Vec<String>,
    /// Its goods, with their quantity if that is known.
    pub(crate) contents: Vec<(LocalText, Option<Quantity>)>,
    pub(crate) packages: u32,
    pub(crate) gross_grams: Option<i64>,
}

impl Waybill {
    pub(crate) fn origin(&self) -> Option<&Place> {
        self.view.legs.first().map(|leg| &leg.from)
    }

    pub(crate) fn destination(&self) -> Option<&Place> {
        self.view.legs.last().map(|leg| &leg.to)
    }

    /// The first departure.
    pub(crate) fn departure(&self) -> Option<&MovementView> {
        self.view.movements.iter().find(|moved| moved.event == "departed")
    }

    pub(crate) fn delivery(&self) -> Option<&MovementView> {
        self.view.movements.iter().find(|moved| moved.event == "delivered")
    }

    /// Whether its latest movement is the arrival at this place.
    pub(crate) fn is_at(&self, place: &Place) -> bool {
        let latest = self.view.movements.last();
        latest.is_some_and(|moved| moved.event == "arrived" && is_same_place(&moved.place, place))
    }

    /// The runs of consecutive legs by this mode.
    pub(crate) fn stretches(&self, mode: Mode) -> impl Iterator<Item = &[Leg]> {
        let runs = self.view.legs.chunk_by(|one, next| one.mode == next.mode);
        runs.filter(move |run| run.iter().all(|leg| leg.mode == mode))
    }
}
