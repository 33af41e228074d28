//! The one model of a shipment from which every transport document is made, so that they agree.

use crate::freight::facts::Freight;
use crate::receiving::outcome::CountedPackages;
use print::letterhead::Letterhead;
use systems::logistics::records::Leg;
use systems::logistics::view::MovementKind;
use systems::logistics::view::{MovementView, ShipmentView};
use systems::shared::goods::{LocalText, Mode, Place, Quantity};
use trade::purchases::found_goods::FoundGoods;
use trade::shipments::types::PackingList;
use workspace::query::plan_fields::{Measures, PackedContainer};

/// The parties, goods, equipment and route of a shipment, as far as we know them. It holds no price.
#[derive(Clone, Debug)]
pub struct Waybill {
    /// Number, stage, legs, movements, custody and exceptions.
    pub view: ShipmentView,
    /// Its sealed numbers, and the progress of its containers.
    pub freight: Freight,
    pub consignor: Letterhead,
    pub consignee: Letterhead,
    /// The customer that an import named, who need be neither of them.
    pub customer: Option<String>,
    pub notify: Option<String>,
    /// Where the goods are picked up, if that is not the consignor's address.
    pub pickup_address: Option<String>,
    /// Where they are delivered, if that is not the consignee's address.
    pub delivery_address: Option<String>,
    /// The carrier of the main carriage.
    pub carrier: Option<String>,
    /// Train, or vessel and voyage.
    pub conveyance: Option<String>,
    /// The number of the bill of lading or waybill.
    pub document: Option<String>,
    /// The customer's references.
    pub references: Vec<String>,
    /// The order numbers of an imported job.
    pub orders: Vec<String>,
    /// The packages of each container; empty unless they add up to those of the shipment.
    pub container_packages: Vec<(String, u32)>,
    /// The numbers of its invoices.
    pub invoices: Vec<String>,
    /// `FCA Xi'an`.
    pub incoterm: Option<String>,
    pub containers: Vec<PackedContainer>,
    /// The seals that are not known to be on a particular container.
    pub seals: Vec<String>,
    pub goods: Vec<WaybillGoods>,
    /// `UN 3480, LITHIUM ION BATTERIES, 9`, for each such product.
    pub dangerous_goods: Vec<String>,
    /// All packages; masses and volume include pallets.
    pub totals: Measures,
    /// Ranges, pallets and shipping marks; empty for cargo without lots.
    pub packing: PackingList,
    /// The packages of `count`, or else of the delivery.
    pub delivered_packages: Option<u32>,
    pub count: Option<CountedPackages>,
    /// What the buyer's goods receipts say.
    pub goods_found: FoundGoods,
    pub is_shortage_resolved: bool,
    /// The firm that recorded the delivery.
    pub delivered_by: Option<LocalText>,
}

/// A product, or cargo that is known by description.
#[derive(Clone, Debug, Default)]
pub struct WaybillGoods {
    pub name: LocalText,
    /// The national tariff number, or else the six digits of the HS.
    pub tariff: Option<String>,
    /// Package type, UN/ECE Recommendation 21, if all its packages have the same.
    pub kind: Option<String>,
    pub measures: Measures,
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
    pub fn origin(&self) -> Option<&Place> {
        self.view.legs.first().map(|leg| &leg.from)
    }

    pub fn destination(&self) -> Option<&Place> {
        self.view.legs.last().map(|leg| &leg.to)
    }

    /// The first departure.
    pub(crate) fn departure(&self) -> Option<&MovementView> {
        self.view
            .movements
            .iter()
            .find(|moved| moved.event == MovementKind::Departed)
    }

    pub fn delivery(&self) -> Option<&MovementView> {
        self.view
            .movements
            .iter()
            .find(|moved| moved.event == MovementKind::Delivered)
    }

    /// The runs of consecutive legs by this mode.
    pub(crate) fn stretches(&self, mode: Mode) -> impl Iterator<Item = &[Leg]> {
        let runs = self.view.legs.chunk_by(|one, next| one.mode == next.mode);
        runs.filter(move |run| run.iter().all(|leg| leg.mode == mode))
    }
}
