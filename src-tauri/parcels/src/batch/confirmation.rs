//! Writes the files with which shops mark their orders as shipped. The guide says which layouts are verified.

use super::related::{goods_text, is_replacement, other_parts};
use super::run::{Run, problem};
use super::types::{ShopConfirmation, ShopConfirmations};
use base::convert::saturating_u32;
use base::error::{Result, UserError};
use base::replies::GeneratedFile;
use formats::list_file::{self, Cell, Sheet};
use ledger::Subject;
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, ShopLine};
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of, today};
use workspace::query::pending::PendingView;

#[derive(Clone, Copy)]
enum Field {
    Number,
    /// The platform's own key of the order, or else its number.
    Key,
    LineKey,
    Listing,
    Quantity,
    Carrier,
    /// Amazon's code of the carrier, or `Other`.
    CarrierCode,
    /// The carrier, if it has no code.
    OtherCarrier,
    Tracking,
    Day(&'static str),
    /// 1 for shipped, 2 for shipped in part.
    Progress,
    Fixed(&'static str),
}

struct Layout {
    extension: &'static str,
    columns: &'static [(&'static str, Field)],
}

/// Some of the codes that Amazon knows. It accepts any other carrier by name.
const AMAZON_CARRIERS: [&str; 12] = [
    "4PX",
    "China Post",
    "Deutsche Post",
    "DHL",
    "DPD",
    "FedEx",
    "GLS",
    "La Poste",
    "Royal Mail",
    "UPS",
    "Yanwen",
    "Yun Express",
];

const LATIN_CARRIERS: [(&str, &str); 6] = [
    ("云途", "YunExpress"),
    ("递四方", "4PX"),
    ("燕文", "Yanwen"),
    ("菜鸟", "Cainiao"),
    ("中国邮政", "China Post"),
    ("顺丰", "SF Express"),
];

/// The name under which shops and consumers outside China know a carrier.
pub(crate) fn latin_carrier(name: &str) -> &str {
    let known = LATIN_CARRIERS.iter().find(|(chinese, _)| name.contains(chinese));
    known.map_or(name, |(_, latin)| latin)
}

fn layout_of(platform: &str) -> Layout {
    use Field::{Carrier, CarrierCode, Day, Fixed, Key, LineKey, Listing, Number, OtherCarrier, Quantity, Tracking};
    match platform {
        "amazon" => Layout {
            extension: "txt",
            columns: &[
                ("order-id", Key),
                ("order-item-id", LineKey),
                ("quantity", Quantity),
                ("ship-date", Day("%F")),
                ("carrier-code", CarrierCode),
                ("carrier-name", OtherCarrier),
                ("tracking-number", Tracking),
                ("ship-method", Fixed("Standard")),
            ],
        },
        // The plug-in Advanced Shipment Tracking.
        "woocommerce" => Layout {
            extension: "csv",
            columns: &[
                ("order_id", Key),
                ("tracking_provider", Carrier),
                ("tracking_number", Tracking),
                ("date_shipped", Day("%d-%m-%Y")),
                ("status_shipped", Field::Progress),
            ],
        },
        "ebay" => Layout {
            extension: "csv",
            columns: &[
                ("Order Number", Number),
                ("Item Number", Listing),
                ("Transaction ID", LineKey),
                ("Shipping Carrier Used", Carrier),
                ("Tracking Number", Tracking),
            ],
        },
        // These are pasted into the platform's template. As CSV, Excel would round their long numbers.
        "dianxiaomi" | "aliexpress" => Layout {
            extension: "xlsx",
            columns: &[
                ("订单号", Number),
                ("物流方式", Carrier),
                ("运单号", Tracking),
                ("发货日期", Day("%F")),
            ],
        },
        _ => Layout {
            extension: if platform == "tiktok" { "xlsx" } else { "csv" },
            columns: &[
                ("Order Number", Number),
                ("Tracking Number", Tracking),
                ("Carrier", Carrier),
                ("Ship Date", Day("%F")),
            ],
        },
    }
}

impl Layout {
    /// A row for each line if the platform knows lines by a key, else one for the order.
    fn rows(&self, order: &ConsumerOrder, carrier: &str, is_partial: bool) -> Vec<Vec<String>> {
        let (sale, key) = (order.paid_sale(), formats::spelling::spelling_key);
        let is_chinese = self.columns.iter().any(|(header, _)| !header.is_ascii());
        let carrier = if is_chinese { carrier } else { latin_carrier(carrier) };
        let code = AMAZON_CARRIERS.into_iter().find(|code| key(code) == key(carrier));
        let value = |field: Field, line: Option<&ShopLine>| match field {
            Field::Number => Some(sale.number.clone()),
            Field::Key => Some(sale.platform_id.as_ref().unwrap_or(&sale.number).clone()),
            Field::LineKey => line?.line_id.clone(),
            Field::Listing => line?.listing_id.clone(),
            Field::Quantity => Some(line?.as_sold()?.1.to_string()),
            Field::Carrier => Some(carrier.to_owned()),
            Field::CarrierCode => Some(code.unwrap_or("Other").to_owned()),
            Field::OtherCarrier => code.is_none().then(|| carrier.to_owned()),
            Field::Tracking => order.numbers.tracking.clone(),
            Field::Day(format) => Some(day_of(order.shipped_at?).format(format).to_string()),
            Field::Progress => Some(if is_partial { "2" } else { "1" }.to_owned()),
            Field::Fixed(text) => Some(text.to_owned()),
        };
        let row = |line: Option<&ShopLine>| {
            Vec::from_iter(
                self.columns
                    .iter()
                    .map(|(_, field)| value(*field, line).unwrap_or_default()),
            )
        };
        let has_key = |line: &ShopLine| {
            let mut keys = self
                .columns
                .iter()
                .filter(|(_, field)| matches!(field, Field::LineKey | Field::Listing));
            keys.any(|(_, field)| value(*field, Some(line)).is_some())
        };
        let packed = order.parcel_lines();
        let lines = || {
            packed
                .iter()
                .filter(|line| line.product.is_some() && line.quantity > 0 && line.as_sold().is_some())
        };
        match lines().next().is_some() && lines().all(has_key) {
            true => lines().map(|line| row(Some(line))).collect(),
            false => vec![row(None)],
        }
    }

    fn bytes(&self, rows: Vec<Vec<String>>) -> Result<Vec<u8>> {
        let headers: Vec<String> = self.columns.iter().map(|(header, _)| (*header).to_owned()).collect();
        if self.extension == "xlsx" {
            let rows = rows
                .into_iter()
                .map(|row| row.into_iter().map(Cell::Text).collect())
                .collect();
            let title = "Sheet1".to_owned();
            return list_file::xlsx(&Sheet { title, headers, rows }).map_err(UserError::bad_reply);
        }
        // Programs read these, so they have no byte order mark and the same separator in every language.
        let separator = if self.extension == "csv" { "," } else { "\t" };
        let line =
            |row: &Vec<String>| Vec::from_iter(row.iter().map(|text| escape(text, separator))).join(separator) + "\r\n";
        Ok(std::iter::once(&headers)
            .chain(&rows)
            .map(line)
            .collect::<String>()
            .into_bytes())
    }
}

/// Whether one of several parcels holds none of the shop's lines. Its row would confirm the whole order.
fn is_only_accessory(order: &ConsumerOrder) -> bool {
    let is_sold = |line: &ShopLine| line.product.is_some() && line.as_sold().is_some();
    !order.further.is_empty() && !order.parcel_lines().iter().any(is_sold)
}

fn escape(text: &str, separator: &str) -> String {
    let mut text = text.replace(char::is_control, " ");
    if text.trim_start().starts_with(['=', '+', '-', '@']) {
        text.insert(0, '\'');
    }
    match text.contains(separator) || text.contains(['"', ';']) {
        true => format!("\"{}\"", text.replace('"', "\"\"")),
        false => text,
    }
}

pub(super) fn write(workspace: &Workspace, orders: &[Subject], carrier: Option<&str>) -> Result<ShopConfirmations> {
    let (mut run, mut files) = (Run::new(workspace)?, Vec::new());
    let (pending, mut warnings) = (PendingView::new(workspace), Vec::new());
    let orders = run.read(&pending, orders)?;
    for partner in std::collections::BTreeSet::from_iter(orders.iter().map(|order| &order.shop)) {
        let shop = consumers::shop(workspace, partner)?.unwrap_or_default();
        let (layout, mut parcels) = (layout_of(&shop.platform), Vec::new());
        for order in orders.iter().filter(|order| order.shop == *partner) {
            let carriers = [order.numbers.carrier.as_deref(), shop.carrier.as_deref(), carrier];
            match carriers
                .into_iter()
                .flatten()
                .map(str::trim)
                .find(|name| !name.is_empty())
            {
                _ if is_replacement(order) => run.skip(order, "parcel-batch.confirm-replacement"),
                _ if order.paid_sale().is_cancelled => run.skip(order, "parcel-batch.cancelled"),
                _ if is_only_accessory(order) => run.skip(order, "parcel-batch.confirm-accessory"),
                _ if order.shipment.is_none() => run.skip(order, "parcel-batch.not-shipped"),
                _ if order.numbers.tracking.is_none() => run.skip(order, "parcel-batch.no-number"),
                None => run.skip(order, "parcel-batch.no-carrier"),
                Some(carrier) => {
                    let mut open = other_parts(&pending, order)?;
                    open.retain(|part| part.shipment.is_none() && !part.sale.is_shipped_elsewhere);
                    if !open.is_empty() {
                        let (goods, open) = (goods_text(std::slice::from_ref(order)), goods_text(&open));
                        let reason = run.text("parcel-batch.confirm-part", &[("goods", &goods), ("open", &open)]);
                        warnings.push(problem(order, reason));
                    }
                    // An accessory gets no row, so nothing would complete the order later.
                    parcels.push(layout.rows(order, carrier, !open.iter().all(is_only_accessory)));
                }
            }
        }
        if !parcels.is_empty() {
            let name = format!("confirmation-{}-{}.{}", shop.code, today(workspace), layout.extension);
            files.push(ShopConfirmation {
                shop: shop.name,
                parcels: saturating_u32(parcels.len() as u64),
                file: GeneratedFile::inline(name, &layout.bytes(parcels.concat())?),
            });
        }
    }
    Ok(ShopConfirmations {
        files,
        warnings,
        problems: run.problems,
    })
}
