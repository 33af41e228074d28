//! Proposes rows for the goods that orders have left to ship: in the cartons that were sold, or else the usual ones.

use super::draft::decimal;
use super::stated;
use super::target::Target;
use super::types::{GoodsToShip, PackingRow};
use crate::orders::query::order_sheet;
use crate::pricing::{CommercialLine, SellingUnitKind};
use crate::shipments::types::UsualPacking;
use base::error::Result;
use base::sort::IndirectSort;
use ledger::Subject;
use systems::shared::goods::Quantity;
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;
use workspace::records::details::DetailsReader;

/// Open goods that go into cartons of one size. Both are in millionths.
struct Share {
    quantity: i64,
    /// None unless they were sold by the carton.
    per_carton: Option<i64>,
}

/// Divides a product's open quantity by the size of carton in which it was sold. As on invoices, earlier shipments
/// have used up the lines from the top, charged lines before free ones, so the open goods belong to the last lines.
fn shares(lines: &[CommercialLine], product: &Subject, open: &Quantity) -> Vec<Share> {
    let mut own: Vec<&CommercialLine> = lines.iter().filter(|line| line.product == *product).collect();
    own.order_by_key(|line| line.free);
    let mut left = open.millionths().unwrap_or_default();
    let mut shares: Vec<Share> = Vec::new();
    let mut add =
        |quantity: i64, per_carton: Option<i64>| match shares.iter_mut().find(|share| share.per_carton == per_carton) {
            Some(share) => share.quantity += quantity,
            None => shares.insert(0, Share { quantity, per_carton }),
        };
    for line in own.into_iter().rev() {
        let carton = line
            .selling_unit
            .as_ref()
            .filter(|unit| unit.kind == SellingUnitKind::Carton);
        let quantity = line.quantity.millionths_in(open.unit).min(left);
        add(quantity, carton.map(|carton| carton.content.millionths_in(open.unit)));
        left -= quantity;
    }
    // What no readable line accounts for was not sold by the carton, as far as we know.
    add(left, None);
    shares.retain(|share| share.quantity > 0);
    shares
}

fn row(goods: &GoodsToShip, share: &Share, usual: Option<&UsualPacking>) -> PackingRow {
    let usual = usual.filter(|usual| usual.per_carton.unit == goods.unit);
    let usual_size = usual.and_then(|usual| usual.per_carton.millionths());
    // Less than one carton goes into a box of its own.
    let per_carton = share.per_carton.or(usual_size).map(|size| size.min(share.quantity));
    // Mass and size are known only of the usual carton.
    let usual = usual.filter(|_| per_carton == usual_size);
    let number = |millionths: i64| decimal(&Quantity::from_millionths(millionths, goods.unit));
    PackingRow {
        quantity: Some(number(share.quantity)),
        per_carton: per_carton.map(number),
        net_grams: usual.and_then(|usual| usual.net_grams),
        gross_grams: usual.and_then(|usual| usual.gross_grams),
        size: usual.and_then(|usual| usual.size),
        ..PackingRow::of(goods.product.clone())
    }
}

/// The rows for the open goods of each order. A row names its order only if the shipment has several.
pub(super) fn open_rows(workspace: &Workspace, target: &Target, goods: &[GoodsToShip]) -> Result<Vec<PackingRow>> {
    let pending = workspace.pending();
    let reader = DetailsReader::new(workspace)?;
    let mut rows = Vec::new();
    for order in &target.orders {
        let sheet = if_on_this_device(order_sheet(workspace, &order.subject))?;
        let agreed = sheet.map(|sheet| sheet.agreed.lines).unwrap_or_default();
        for line in target.open_lines(workspace, order)? {
            let Some(known) = goods.iter().find(|known| known.product == line.product) else {
                continue;
            };
            // The packing that we remember for the product goes before the one that an import stated.
            let usual = match if_on_this_device(reader.read::<UsualPacking>(&line.product))?.flatten() {
                None => stated::carton(&pending, &line.product)?,
                usual => usual,
            };
            let open = Quantity::from_millionths(line.open.millionths_in(known.unit), known.unit);
            for share in shares(&agreed, &line.product, &open) {
                rows.push(PackingRow {
                    order: (target.orders.len() > 1).then(|| order.number.clone()),
                    ..row(known, &share, usual.as_ref())
                });
            }
        }
    }
    Ok(rows)
}
