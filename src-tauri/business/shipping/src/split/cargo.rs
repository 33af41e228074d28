//! Divides the cargo, packed cartons, seals and labels of a shipment that is split. In every pair, the first element
//! stays with the old shipment and the second goes to the new one.

use super::types::SplitInput;
use crate::journey::Journey;
use base::error::{ErrorCode, Result};
use formats::decimal::Decimal;
use goods::labels::sscc::{self, IssuedSsccs, SsccRun};
use goods::serials::shipped_query::ShippedSerials;
use ledger::{Hash, Subject};
use systems::Payload;
use systems::logistics::records::{Packed, ShipmentPlanned, count_packages};
use systems::shared::codes::Sscc;
use trade::shipments::division::{self, Part};
use workspace::open_ledger::Workspace;
use workspace::query::plan_fields::PlanFields;
use workspace::query::shipments::shipment_view;
use workspace::query::timeline::DecodedRecord;
use workspace::records::compose::PrivateValues;
use workspace::records::details;
use workspace::signing::plan::Plan;

/// Divides the cargo between the two plans, and returns the private fields of each. `cartons` is the number of packed
/// cartons that move. Weight and volume are shared in proportion to the packages unless the input states them.
pub(super) fn divide(
    journey: &Journey,
    fields: &PlanFields,
    input: &SplitInput,
    cartons: u32,
    [rest, part]: [&mut ShipmentPlanned; 2],
) -> Result<[PrivateValues; 2]> {
    // The packages of loose cargo that move. Loose cargo is only a number in the plan, without a packing.
    let mut pieces = 0;
    if let (Some(kept), Some(moved)) = (&mut rest.cargo, &mut part.cargo) {
        // Something must move, and some loose cargo must stay.
        let least = u32::from(cartons == 0);
        let given = input.packages.filter(|count| (least..kept.packages).contains(count));
        pieces = given.ok_or_else(|| ErrorCode::SplitShare.at("packages"))?;
        kept.packages -= pieces;
        moved.packages = pieces;
    }
    // Each side must get more than nothing.
    let share = |all: i64, given: Option<i64>, field: &str| {
        let by_packages = i128::from(all) * i128::from(pieces + cartons) / i128::from(journey.packages.max(1));
        let moved = given
            .or(i64::try_from(by_packages).ok())
            .filter(|moved| (1..all).contains(moved));
        moved
            .map(|moved| [all - moved, moved])
            .ok_or_else(|| ErrorCode::SplitShare.at(field))
    };
    if pieces == 0 {
        part.cargo = None;
    }
    if let (Some(kept), Some(moved)) = (&mut rest.cargo, &mut part.cargo)
        && let Some(all) = kept.gross_grams
    {
        [kept.gross_grams, moved.gross_grams] = share(all, input.gross_grams, "gross_grams")?.map(Some);
    }
    let texts = fields.all().iter().filter(|(_, text)| !text.is_empty());
    // The old shipment keeps its fields and needs only the changed ones; the new one starts with a copy of all.
    let mut sides: [PrivateValues; 2] = [
        PrivateValues::new(),
        texts.map(|(name, text)| (name.clone(), text.as_str().into())).collect(),
    ];
    let mut set = |name: &str, texts: [String; 2]| {
        for (side, text) in sides.iter_mut().zip(texts) {
            side.insert(name.to_owned(), text.into());
        }
    };
    for (name, given, field) in [
        ("weight", input.gross_grams, "gross_grams"),
        ("volume", input.litres, "litres"),
    ] {
        if let Some(all) = fields
            .scaled(name, 3)
            .filter(|_| given.is_some() || journey.packages > 0)
        {
            set(
                name,
                share(all, given, field)?.map(|amount| Decimal::from_minor(amount, 3).to_string()),
            );
        }
    }
    // These fields list one value for each container, which goes where its container goes.
    for name in ["seal", "container_type"] {
        let values = fields.list(name);
        if !input.containers.is_empty() && values.len() == journey.units().len() {
            set(
                name,
                [false, true].map(|goes| {
                    let own = journey
                        .plan
                        .containers()
                        .zip(&values)
                        .filter(|(number, _)| input.containers.contains(number) == goes);
                    Vec::from_iter(own.map(|(_, value)| value.as_str())).join(", ")
                }),
            );
        }
    }
    for (side, plan) in sides.iter_mut().zip([rest, part]) {
        // The voyage number belongs to the former vessel.
        if plan.conveyance != journey.plan.conveyance && fields.text("voyage").is_some() {
            side.insert("voyage".to_owned(), "".into());
        }
    }
    Ok(sides)
}

/// The packings of a shipment, and the two that replace them.
pub(super) struct Packings {
    former: Vec<(Hash, Packed)>,
    parts: [Part; 2],
    /// For each SSCC that we issued for a package, whether that package moves.
    labels: Vec<bool>,
}

impl Packings {
    pub fn divide(
        workspace: &Workspace,
        journey: &Journey,
        records: &[DecodedRecord],
        input: &SplitInput,
    ) -> Result<Self> {
        let view = shipment_view(&workspace.pending(), &journey.subject)?;
        let former = records.iter().filter_map(|decoded| match &decoded.payload {
            Payload::Packed(packed) if packed.shipment == journey.subject => {
                Some((decoded.stored.record.id(), packed.clone()))
            }
            _ => None,
        });
        let parts = division::divide(
            workspace,
            &journey.subject,
            &view,
            &input.containers,
            input.cartons.as_deref().unwrap_or_default(),
        )?;
        let moved = std::collections::BTreeSet::from_iter(parts[1].packages.iter().flat_map(|package| package.marks()));
        let marks = view.packages.iter().flat_map(|package| package.marks());
        // A package whose mark is an SSCC already got none from us.
        let mut labels = Vec::from_iter(
            marks
                .filter(|mark| Sscc::parse(mark).is_err())
                .map(|mark| moved.contains(&mark)),
        );
        // Of loose cargo, the last packages move.
        let pieces = journey.plan.cargo.as_ref().map_or(0, |cargo| cargo.packages);
        labels.extend((0..pieces).rev().map(|from_end| Some(from_end) < input.packages));
        Ok(Self {
            former: former.collect(),
            parts,
            labels,
        })
    }

    pub fn moved_count(&self) -> u32 {
        count_packages(&self.parts[1].packages)
    }

    pub fn records(&self) -> Vec<Hash> {
        self.former.iter().map(|(record, _)| *record).collect()
    }

    /// Replaces the packings, and divides the SSCCs and serial numbers. Returns the records added to the old shipment.
    pub fn sign(self, correction: &mut Plan, shipments: [&Subject; 2]) -> Result<Vec<Hash>> {
        self.records()
            .iter()
            .rev()
            .try_for_each(|record| correction.take_back(record))?;
        let issued = details::read::<IssuedSsccs>(correction.after(), shipments[0])?;
        let serials = details::read::<ShippedSerials>(correction.after(), shipments[0])?;
        let stays = |lot: &Subject| {
            self.parts[0]
                .packages
                .iter()
                .flat_map(|package| &package.contents)
                .any(|content| content.subject == *lot)
        };
        let mut records = Vec::new();
        for ((part, shipment), goes) in self.parts.iter().zip(shipments).zip([false, true]) {
            let mut changes = Vec::new();
            if let Some((_, last)) = self.former.last() {
                let packed = Packed {
                    shipment: shipment.clone(),
                    packages: part.packages.clone(),
                    reserved: None,
                    ..last.clone()
                };
                changes.push((Payload::Packed(packed), PrivateValues::new()));
                changes.push(details::change(correction.after(), shipment, &part.details)?);
            }
            if let Some(issued) = &issued {
                let packages = pick(&issued.packages, |index| self.labels.get(index) == Some(&goes));
                let pallets = pick(&issued.pallets, |index| {
                    part.pallets.iter().any(|pallet| *pallet as usize == index + 1)
                });
                changes.push(details::change(
                    correction.after(),
                    shipment,
                    &IssuedSsccs { packages, pallets },
                )?);
            }
            if let Some(serials) = &serials {
                // Nothing says which units of a divided lot have gone; the review warns of that.
                let lots = serials
                    .lots
                    .iter()
                    .filter(|(lot, _)| stays(lot) != goes)
                    .cloned()
                    .collect();
                changes.push(details::change(correction.after(), shipment, &ShippedSerials { lots })?);
            }
            let added = correction.add(changes)?;
            if !goes {
                records.extend(added);
            }
        }
        Ok(records)
    }
}

/// The SSCCs at some positions, so that each printed label stays with its package.
fn pick(runs: &[SsccRun], is_wanted: impl Fn(usize) -> bool) -> Vec<SsccRun> {
    let mut picked: Vec<SsccRun> = Vec::new();
    for (_, mut first) in sscc::expand(runs).enumerate().filter(|(index, _)| is_wanted(*index)) {
        first.pop(); // A run is stored without the check digit.
        match picked.last_mut() {
            Some(run) if run.first.parse::<u64>().map(|start| start + u64::from(run.count)) == first.parse() => {
                run.count += 1
            }
            _ => picked.push(SsccRun { first, count: 1 }),
        }
    }
    picked
}
