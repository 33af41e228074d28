//! The sealed details of packing: of a shipment, of a product and of a customer. The ledger holds what each carton
//! contains; masses, sizes, pallets, containers and marks are sealed here.

use super::types::{Container, Dimensions, Pallets, UsualPacking};
use base::error::{ErrorCode, Result};
use ledger::{Record, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::ops::Range;
use systems::Payload;
use systems::shared::annotation::Annotation;
use systems::shared::goods::PartyRef;
use systems::view::ShipmentView;
use workspace::open_ledger::Workspace;
use workspace::records::details::{Details, DetailsReader, Merge};
use workspace::records::private::find_record;
use workspace::records::shape::Shape;

/// Maximum mass of a carton or pallet: 100 tonnes.
pub(crate) const MAX_GRAMS: i64 = 100_000_000;
/// Maximum side of a carton or pallet: 20 metres.
pub(crate) const MAX_SIDE_MM: u32 = 20_000;
pub(crate) const MAX_PALLETS: u32 = 2_000;
pub(crate) const MAX_CONTAINERS: usize = 20;

/// What the ledger does not hold of a shipment's packing. Its other parties read it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PackingDetails {
    pub cartons: Vec<CartonDetails>,
    pub pallets: Option<Pallets>,
    pub containers: Vec<Container>,
    /// The lines of the shipping marks, since a signed text has no line breaks.
    pub marks: Vec<String>,
}

/// The measures of each carton from `from` to `to`, as [`super::ranges::first_numbers`] numbers them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CartonDetails {
    pub from: u32,
    pub to: u32,
    /// By product.
    pub net_grams: Vec<(Subject, i64)>,
    pub gross_grams: Option<i64>,
    pub size: Option<Dimensions>,
    pub pallet: Option<u32>,
    /// Position in the list of containers, from 1.
    pub container: Option<u32>,
    /// By product, the number of the order that it is for.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub orders: Vec<(Subject, String)>,
    /// What is written on the first carton, if not its number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mark: Option<String>,
    /// By product, the net mass in all cartons, where that of one is rounded.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub net_total_grams: Vec<(Subject, i64)>,
    /// Likewise their gross mass.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gross_total_grams: Option<i64>,
}

impl CartonDetails {
    /// The part of a `total` mass that falls on the cartons at these positions. `None` if the total is outdated, which
    /// shows in the mass of `each` carton not being its rounded average.
    pub(super) fn part_of(&self, total: Option<i64>, each: Option<i64>, cartons: &Range<u32>) -> Option<i64> {
        let total = i128::from(total?);
        let count = i128::from(self.to.checked_sub(self.from)?) + 1;
        let up_to = |position: u32| total * i128::from(position) / count;
        let is_current = (total - i128::from(each?) * count).abs() < count;
        if !is_current {
            return None;
        }
        i64::try_from(up_to(cartons.end) - up_to(cartons.start)).ok()
    }
}

impl Details for PackingDetails {
    const NAME: &'static str = "packing";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    const MERGE: Merge = Merge::Custom(&super::merge::RULES);
    const IS_SHARED: bool = true;
}

/// The marks that a shipment's cartons had for another customer or order, which no further shipment continues.
#[derive(Serialize, Deserialize)]
pub(crate) struct InheritedMarks(pub Vec<String>);

impl Details for InheritedMarks {
    const NAME: &'static str = "inherited_marks";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    const MERGE: Merge = Merge::Latest;
}

impl Details for UsualPacking {
    const NAME: &'static str = "usual_packing";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    /// Concurrent edits merge field by field.
    const MERGE: Merge = Merge::Fields(&Shape::FLAT);
}

pub(crate) fn is_mass(grams: i64) -> bool {
    (1..=MAX_GRAMS).contains(&grams)
}

pub(crate) fn is_size(size: Dimensions) -> bool {
    let sides = [size.length_mm, size.width_mm, size.height_mm];
    sides.iter().all(|side| (1..=MAX_SIDE_MM).contains(side))
}

impl PackingDetails {
    /// Renumbers the cartons from 1 without gaps, which is how cartons count whose marks are not numbers.
    pub(crate) fn close_gaps(&mut self) {
        let mut next = 1;
        for range in &mut self.cartons {
            range.to = next + range.to - range.from;
            range.from = next;
            next = range.to + 1;
        }
    }

    /// The number of the order for which a carton holds a product, if that is stated.
    pub(crate) fn order_of(&self, carton: u32, product: &Subject) -> Option<&String> {
        let range = self
            .cartons
            .iter()
            .find(|range| (range.from..=range.to).contains(&carton))?;
        range
            .orders
            .iter()
            .find(|(of, _)| of == product)
            .map(|(_, order)| order)
    }

    pub(crate) fn marks_text(&self) -> Option<String> {
        (!self.marks.is_empty()).then(|| self.marks.join("\n"))
    }

    /// Whether it is sound, no carton weighs less than its contents and no container is listed twice.
    pub fn is_consistent(&self) -> bool {
        let holds_contents = |carton: &CartonDetails| {
            let net: i64 = carton.net_grams.iter().map(|(_, grams)| grams).sum();
            carton.gross_grams.is_none_or(|gross| gross >= net)
        };
        let mut seen = BTreeSet::new();
        let mut numbers = self.containers.iter().filter_map(|container| container.number.as_ref());
        self.is_sound() && self.cartons.iter().all(holds_contents) && numbers.all(|number| seen.insert(number))
    }

    /// Whether its numbers are within the limits; another firm's program need not have checked them.
    fn is_sound(&self) -> bool {
        let pallets = self.pallets.map_or(0, |pallets| pallets.count);
        let is_sound_carton = |carton: &CartonDetails| {
            let nets = carton.net_grams.iter().map(|(_, grams)| *grams);
            let is_container = |position: u32| (1..=self.containers.len()).contains(&(position as usize));
            nets.chain(carton.gross_grams).all(is_mass)
                && carton.size.is_none_or(is_size)
                && carton.pallet.is_none_or(|pallet| (1..=pallets).contains(&pallet))
                && carton.container.is_none_or(is_container)
        };
        let is_sound_pallet = |one: Pallets| one.tare_grams.is_none_or(is_mass) && one.size.is_none_or(is_size);
        pallets <= MAX_PALLETS
            && self.containers.len() <= MAX_CONTAINERS
            && self.pallets.is_none_or(is_sound_pallet)
            && self.cartons.iter().all(is_sound_carton)
    }
}

/// The consignor's details of a shipment, or else its planner's; empty if there are none for us.
pub(crate) fn read_packing(workspace: &Workspace, shipment: &Subject, view: &ShipmentView) -> Result<PackingDetails> {
    let consignor = match &view.consignor {
        PartyRef::Party(party) => Some(*party),
        PartyRef::Partner(_) => None,
    };
    let is_side = [&view.consignor, &view.consignee].contains(&&PartyRef::Party(workspace.party()));
    let reader = DetailsReader::new(workspace)?;
    for author in consignor.into_iter().chain(shipment.owner()) {
        match reader.read_of::<PackingDetails>(&author, shipment) {
            Ok(Some(mut details)) if details.is_sound() => {
                // A seal or type that was edited in the plan after the packing overrides the packing's.
                let has_seal_or_type = |container: &Container| container.seal.is_some() || container.kind.is_some();
                if details.containers.iter().any(has_seal_or_type)
                    && let Some(packed) = reader.written_at::<PackingDetails>(&author, shipment)?
                {
                    let packed = before_erasure(workspace, &reader, shipment)?.unwrap_or(packed);
                    super::plan_edits::apply(workspace, shipment, packed, &mut details.containers)?;
                }
                return Ok(details);
            }
            // A carrier that took over later is no reader, so it need not wait for them.
            Err(error) if is_side || error.code != ErrorCode::DetailsNotHere => return Err(error),
            // Absent or unsound details are passed over for the next author's.
            _ => {}
        }
    }
    Ok(PackingDetails::default())
}

/// When the first of our erased versions of a packing was signed. An erasure signs the details again as they were,
/// which must not undo the edits of the plan since.
fn before_erasure(workspace: &Workspace, reader: &DetailsReader<'_>, shipment: &Subject) -> Result<Option<Time>> {
    let mut times = Vec::new();
    for version in reader.versions::<PackingDetails>(shipment)? {
        if workspace.private.is_erased(&version, PackingDetails::NAME)? {
            times.extend(find_record(workspace, &version)?.as_ref().map(Record::claimed));
        }
    }
    Ok(times.into_iter().min())
}
