//! Describes the single packages and pallets of a shipment, for labels and the pallet list.
//!
//! A package's *position* is its index among all of the shipment. A *range* is a run of like cartons in the packing
//! list. An SSCC is GS1's serial number of a shipping unit; a label without one shows a *plain* code of our own.

use super::render::labels::{LabelCode, ShippingLabel};
use super::render::model::{HandlingUnit, Waybill};
use super::sscc;
use super::types::{TransportPaper, TransportPaperRequest};
use crate::receiving;
use base::error::{ErrorCode, Result};
use goods::labels;
use goods::labels::sscc::{IssuedSsccs, LabelledPackage};
use std::collections::BTreeMap;
use systems::shared::goods::Quantity;
use trade::shipments::catalogue::plus;
use trade::shipments::types::PackedRange;
use workspace::open_ledger::Workspace;

/// Labels in one file.
const MAX_LABELS: usize = 10_000;

/// The packages of a shipment with what the packing list knows of each.
struct Packages<'a> {
    waybill: &'a Waybill,
    all: Vec<LabelledPackage>,
    /// For each package, its range in the packing list; `None` for loose cargo.
    ranges: Vec<Option<&'a PackedRange>>,
    /// Positions by every code that a label may show.
    positions: BTreeMap<String, usize>,
}

impl<'a> Packages<'a> {
    fn new(waybill: &'a Waybill, issued: &IssuedSsccs) -> Self {
        let all = labels::sscc::packages(&waybill.view, issued);
        let mut positions = BTreeMap::new();
        for (at, package) in all.iter().enumerate() {
            positions.insert(labels::sscc::plain_code(&waybill.view, at, package), at);
            positions.extend(package.sscc.clone().map(|sscc| (sscc, at)));
        }
        let mut ranges = vec![None; all.len()];
        for range in &waybill.packing.ranges {
            let first = positions.get(&range.first).copied().unwrap_or(all.len());
            for place in ranges.iter_mut().skip(first).take(range.totals.packages as usize) {
                *place = Some(range);
            }
        }
        Self {
            waybill,
            all,
            ranges,
            positions,
        }
    }

    /// What the factory wrote on a package, if not its number.
    fn written_mark(&self, at: usize) -> Option<String> {
        let range = self.ranges[at]?;
        let offset = u32::try_from(at.checked_sub(*self.positions.get(&range.first)?)?).ok()?;
        Some(formats::carton_marks::CartonMark::parse(&range.written.as_ref()?.0)?.after(offset))
    }

    /// The packages at these ascending positions as one unit, with further ones of which only the mark is known.
    fn unit(&self, number: u32, positions: &[usize], unknown: Vec<String>) -> HandlingUnit {
        let mut quantities: BTreeMap<usize, Quantity> = BTreeMap::new();
        let ranges = || positions.iter().map(|at| self.ranges[*at]);
        for content in ranges().flatten().flat_map(|range| &range.contents) {
            let sum = quantities.get(&content.line).map(|sum| plus(sum, &content.per_carton));
            quantities.insert(content.line, sum.unwrap_or_else(|| content.per_carton.clone()));
        }
        let goods = &self.waybill.goods;
        let packed = quantities.into_iter();
        let packed = packed.filter_map(|(line, sum)| Some((goods.get(line)?.name.clone(), Some(sum))));
        // Loose cargo, which the packing list lacks, is described by the line of goods after that list's lines.
        let has_cargo = !unknown.is_empty() || ranges().any(|range| range.is_none());
        let cargo = goods.get(self.waybill.packing.lines.len()).filter(|_| has_cargo);
        // From the totals of the ranges, since the mass of one carton may be rounded.
        let mut runs = positions.chunk_by(|at, next| self.ranges[*at] == self.ranges[*next]);
        let gross = runs.try_fold(0_i64, |sum, run| {
            let totals = self.ranges[run[0]]?.totals;
            sum.checked_add(
                totals
                    .gross_grams?
                    .checked_mul(run.len() as i64)?
                    .checked_div(totals.packages.into())?,
            )
        });
        let mark = |at: &usize| self.all[*at].mark.clone().unwrap_or_else(|| (at + 1).to_string());
        let marks = positions.chunk_by(|one, next| one + 1 == *next).map(|run| match run {
            [first, .., last] => format!("{}–{}", mark(first), mark(last)),
            _ => run.iter().map(mark).collect(),
        });
        HandlingUnit {
            number,
            sscc: None,
            contents: packed.chain(cargo.map(|cargo| (cargo.name.clone(), None))).collect(),
            packages: (positions.len() + unknown.len()) as u32,
            gross_grams: gross.filter(|_| unknown.is_empty()),
            marks: marks.chain(unknown).collect(),
        }
    }
}

/// The pallets that hold packages now, by number.
pub(super) fn pallets(workspace: &Workspace, waybill: &Waybill) -> Result<Vec<HandlingUnit>> {
    let issued = labels::sscc::issued(workspace, &waybill.view)?;
    let packages = Packages::new(waybill, &issued);
    let mut pallet_of: Vec<Option<u32>> = packages.ranges.iter().map(|range| (*range)?.pallet).collect();
    // For each pallet, the positions of its known packages and the marks of its unknown ones.
    let mut loads: BTreeMap<u32, (Vec<usize>, Vec<String>)> = BTreeMap::new();
    // Pallets recorded at the receipt take precedence over those of the packing list.
    for pallet in receiving::query::pallets(workspace, &waybill.view.subject)? {
        for mark in pallet.marks {
            match packages.positions.get(&mark) {
                Some(at) => pallet_of[*at] = Some(pallet.number),
                None => loads.entry(pallet.number).or_default().1.push(mark),
            }
        }
    }
    for (at, number) in pallet_of.into_iter().enumerate() {
        if let Some(number) = number {
            loads.entry(number).or_default().0.push(at);
        }
    }
    let ssccs: BTreeMap<u32, String> = (1..).zip(labels::sscc::expand(&issued.pallets)).collect();
    let pallets = loads.into_iter().map(|(number, (positions, unknown))| {
        let mut pallet = packages.unit(number, &positions, unknown);
        let packed = waybill.packing.pallets.iter().find(|one| one.number == number);
        let tare = packed.and_then(|one| one.tare_grams).unwrap_or(0);
        pallet.gross_grams = pallet.gross_grams.and_then(|gross| gross.checked_add(tare));
        pallet.sscc = ssccs.get(&number).cloned();
        pallet
    });
    Ok(pallets.collect())
}

fn package_labels<'a>(workspace: &Workspace, waybill: &'a Waybill) -> Result<Vec<ShippingLabel<'a>>> {
    let packages = Packages::new(waybill, &labels::sscc::issued(workspace, &waybill.view)?);
    let label = |(at, package): (usize, &LabelledPackage)| {
        let mut unit = packages.unit(at as u32 + 1, &[at], Vec::new());
        unit.marks = Vec::from_iter(package.mark.clone().filter(|mark| package.sscc.as_ref() != Some(mark)));
        if let Some(written) = packages.written_mark(at) {
            unit.marks
                .iter_mut()
                .for_each(|number| *number = format!("{written} ({number})"));
        }
        let plain = || LabelCode::Plain(labels::sscc::plain_code(&waybill.view, at, package));
        ShippingLabel {
            waybill,
            code: package.sscc.clone().map_or_else(plain, LabelCode::Sscc),
            out_of: Some(packages.all.len()),
            unit,
        }
    };
    Ok(packages.all.iter().enumerate().map(label).collect())
}

fn pallet_labels<'a>(workspace: &Workspace, waybill: &'a Waybill) -> Result<Vec<ShippingLabel<'a>>> {
    let label = |unit: HandlingUnit| {
        let plain = LabelCode::Plain(labels::sscc::plain_pallet_code(&waybill.view, unit.number));
        ShippingLabel {
            waybill,
            code: unit.sscc.clone().map_or(plain, LabelCode::Sscc),
            out_of: None,
            unit,
        }
    };
    Ok(pallets(workspace, waybill)?.into_iter().map(label).collect())
}

/// The labels of all packages or of all pallets. Those without an SSCC get one, which they keep.
pub(super) fn labels<'a>(
    workspace: &Workspace,
    waybills: &'a [Waybill],
    request: &TransportPaperRequest,
) -> Result<Vec<ShippingLabel<'a>>> {
    let on_pallets = request.paper == TransportPaper::PalletLabels;
    let read = if on_pallets { pallet_labels } else { package_labels };
    // Two requests at once must not issue the same numbers.
    let issuing = workspace.extension::<sscc::Issuing>();
    let _guard = issuing.0.lock();
    let mut count = 0;
    let mut needs = Vec::new();
    for waybill in waybills {
        // Pallets are numbered by position, so those that are gone count too.
        let numbered = if on_pallets {
            pallets(workspace, waybill)?.last().map_or(0, |last| last.number)
        } else {
            waybill.totals.packages
        };
        count += numbered as usize;
        if count > MAX_LABELS {
            return Err(ErrorCode::LabelsTooMany.at("shipments").with("most", MAX_LABELS));
        }
        let issued = labels::sscc::issued(workspace, &waybill.view)?;
        let lacking = if on_pallets {
            (numbered as usize).saturating_sub(labels::sscc::expand(&issued.pallets).count())
        } else {
            let packages = labels::sscc::packages(&waybill.view, &issued);
            packages.iter().filter(|one| one.sscc.is_none()).count()
        };
        if lacking > 0 && request.without_sscc != Some(true) {
            needs.push((waybill.view.subject.clone(), issued, lacking as u32));
        }
    }
    if !needs.is_empty() {
        sscc::issue(workspace, needs, on_pallets)?;
    }
    let mut all = Vec::new();
    for waybill in waybills {
        all.extend(read(workspace, waybill)?);
    }
    Ok(all)
}
