//! Packs goods that have left without a packing list. Lots are taken as for any packing, in one package for each line.
//!
//! Such a goods issue states only products and quantities, but the ledger takes goods out of stock by packing them.

use super::changes::{self, Planned};
use super::checks;
use super::draft::decimal;
use super::target::{HasLeft, Target};
use super::types::{LotToMake, PackingInput, PackingRow, ShortfallAnswer};
use crate::shipments::catalogue::plus;
use crate::shipments::goods_issue::IssueLine;
use crate::shipments::steps::country_place;
use base::error::{ErrorCode, Result};
use goods::supply_chain::foreign_keys::own_subject;
use goods::supply_chain::lot_identity::carton_number;
use ledger::{Subject, Time};
use systems::logistics::records::{Package, Packed};
use systems::shared::goods::{EventTime, Place, Quantity};
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::records::details::Change;
use workspace::signing::types::SigningEffect;

/// Contents of one package on the ledger.
const LOTS_PER_PACKAGE: usize = 30;

/// Goods that have left.
pub(crate) struct Loose<'a> {
    pub(crate) lines: &'a [IssueLine],
    /// The country of origin of the lots that are made because stock is short.
    pub(crate) origin: Option<String>,
    pub(crate) shortfall: Option<ShortfallAnswer>,
    pub(crate) at: EventTime,
    /// The end of the day on which they left.
    pub(crate) made_by: Time,
    /// The packages of earlier steps of the same signature, whose goods cannot be taken again.
    pub(crate) taken: Vec<Package>,
}

/// The records that pack [`Loose`] goods.
pub(crate) struct LoosePacking {
    pub(crate) changes: Vec<Change>,
    pub(crate) packed: Packed,
    pub(crate) made: Vec<LotToMake>,
    pub(crate) warnings: Vec<SigningEffect>,
}

/// Chooses lots for the goods by planning a packing with one carton for each line. With `is_proposal` nothing will be
/// signed, so a shortfall needs no answer.
fn allocate(
    workspace: &Workspace,
    shipment: &Subject,
    place: &Place,
    goods: Loose<'_>,
    is_proposal: bool,
) -> Result<(Target, Planned)> {
    let pending = workspace.pending();
    let mut taken = goods.taken;
    // The states of our own lots have these amounts taken off already.
    for package in &mut taken {
        package.contents.retain(|content| content.received_in.is_some());
    }
    let made_by = goods.made_by;
    let mut target = Target::after_leaving(workspace, shipment, HasLeft { made_by, taken });
    target.is_proposal = is_proposal;
    let mut input = PackingInput {
        origin: goods.origin,
        shortfall: goods.shortfall,
        at: Some(goods.at),
        ..PackingInput::of(shipment.clone())
    };
    for line in goods.lines {
        target.catalogue.add_product(&pending, &line.product)?;
        let article = target.catalogue.article(&line.product);
        let unit = article.map_or(line.quantity.unit, |article| article.unit);
        input.rows.push(PackingRow {
            cartons: Some(1),
            quantity: Some(decimal(&Quantity::from_millionths(
                line.quantity.millionths_in(unit),
                unit,
            ))),
            lot: line.lot.clone(),
            ..PackingRow::of(line.product.clone())
        });
    }
    let packing = checks::read_packing(&pending, &target, &input)?;
    if let Some(problem) = packing.problems.into_iter().next() {
        return Err(problem);
    }
    if packing.cartons.is_empty() {
        return Err(ErrorCode::PackingEmpty.at("rows"));
    }
    let mut planned = Planned::of(shipment.clone());
    changes::pack(workspace, &mut target, (&input, place), &packing.cartons, &mut planned)?;
    Ok((target, planned))
}

/// Takes out the `Packed` record, which is the last one that [`allocate`] plans.
fn take_packed(planned: &mut Planned) -> Result<Packed> {
    match planned.changes.pop() {
        Some((Payload::Packed(packed), _)) => Ok(packed),
        _ => Err(ErrorCode::BadRecord.into()),
    }
}

/// Packs the goods into a planned shipment. A line with more lots than a package can hold gets several packages.
pub(crate) fn pack(workspace: &Workspace, shipment: &Subject, place: &Place, goods: Loose<'_>) -> Result<LoosePacking> {
    let (target, mut planned) = allocate(workspace, shipment, place, goods, false)?;
    let mut packed = take_packed(&mut planned)?;
    let parts = (packed.packages.iter()).flat_map(|package| package.contents.chunks(LOTS_PER_PACKAGE));
    packed.packages = (1..)
        .zip(parts)
        .map(|(mark, contents)| checks::package(mark, 1, contents.to_vec()))
        .collect();
    planned.left_out.extend(changes::items_taken(&packed.packages));
    planned.changes.push(changes::public(Payload::Packed(packed.clone())));
    let packed_as = changes::packed_as_record(workspace, &target, shipment, &packed.packages)?;
    planned.changes.extend(packed_as);
    Ok(LoosePacking {
        changes: planned.changes,
        packed,
        made: planned.made,
        warnings: planned.left_out,
    })
}

/// The lots that [`pack`] would take, by the numbers on their cartons. What the stock lacks has none.
pub(crate) fn lots(workspace: &Workspace, goods: Loose<'_>) -> Result<Vec<IssueLine>> {
    // Allocation needs a shipment and a place. These placeholders are never signed.
    let unplanned = own_subject(workspace, SubjectType::Shipment, "proposal")?;
    let (target, mut planned) = allocate(workspace, &unplanned, &country_place(""), goods, true)?;
    let pending = workspace.pending();
    let mut lines = Vec::<IssueLine>::new();
    for content in take_packed(&mut planned)?
        .packages
        .into_iter()
        .flat_map(|package| package.contents)
    {
        let product = target.catalogue.product_of(&content.subject).clone();
        let is_new = planned
            .made
            .iter()
            .any(|made| made.number == number_of(&content.subject));
        let lot = if is_new {
            None
        } else {
            Some(carton_number(&pending, &content.subject)?)
        };
        match lines.iter_mut().find(|line| line.product == product && line.lot == lot) {
            Some(line) => line.quantity = plus(&line.quantity, &content.quantity),
            None => lines.push(IssueLine {
                product,
                quantity: content.quantity,
                lot,
            }),
        }
    }
    Ok(lines)
}
