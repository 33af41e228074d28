//! Writes the files with which shops mark their orders as shipped. The guide says which layouts are verified.

use crate::latin_carrier;
use base::error::{Result, UserError};
use formats::list_file::{self, Cell, Sheet};
use formats::table::template::TemplateFormat;
use trade::consumers::types::{ConsumerOrder, Shop, ShopLine, ShopOrderKey};
use workspace::query::days::day_of;

pub(super) struct ConfirmedParcel<'a> {
    pub(super) order: &'a ConsumerOrder,
    pub(super) carrier: &'a str,
    pub(super) is_partial: bool,
    /// The address of its page.
    pub(super) link: Option<String>,
}

#[derive(Clone, Copy, PartialEq)]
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
    Link,
    // The day of shipping, in this `strftime` format.
    Day(&'static str),
    /// 1 for shipped, 2 for shipped in part.
    Progress,
    Fixed(&'static str),
}

pub(super) struct Layout {
    pub(super) extension: &'static str,
    columns: Vec<(&'static str, Field)>,
}

const GENERAL_COLUMNS: [(&str, Field); 4] = [
    ("Order Number", Field::Number),
    ("Tracking Number", Field::Tracking),
    ("Carrier", Field::Carrier),
    ("Ship Date", Field::Day("%F")),
];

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

pub(super) fn layout_of(shop: &Shop) -> Layout {
    use Field::{Carrier, CarrierCode, Day, Fixed, Key, LineKey, Listing, Number, OtherCarrier, Quantity, Tracking};
    let is_by_number = shop.confirm_by == Some(ShopOrderKey::Number);
    match shop.platform.as_str() {
        "amazon" => Layout {
            extension: "txt",
            columns: vec![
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
            columns: vec![
                ("order_id", if is_by_number { Number } else { Key }),
                ("tracking_provider", Carrier),
                ("tracking_number", Tracking),
                ("date_shipped", Day("%d-%m-%Y")),
                ("status_shipped", Field::Progress),
            ],
        },
        "ebay" => Layout {
            extension: "csv",
            columns: vec![
                ("Order Number", Number),
                ("Item Number", Listing),
                ("Transaction ID", LineKey),
                ("Shipping Carrier Used", Carrier),
                ("Tracking Number", Tracking),
            ],
        },
        // The user pastes these rows into the platform's template. From a CSV file, Excel would round the long numbers.
        "dianxiaomi" | "aliexpress" => Layout {
            extension: "xlsx",
            columns: vec![
                ("订单号", Number),
                ("物流方式", Carrier),
                ("运单号", Tracking),
                ("发货日期", Day("%F")),
            ],
        },
        "tiktok" => Layout {
            extension: "xlsx",
            columns: GENERAL_COLUMNS.into(),
        },
        _ => Layout {
            extension: "csv",
            columns: GENERAL_COLUMNS
                .into_iter()
                .chain([("Tracking URL", Field::Link)])
                .collect(),
        },
    }
}

impl Layout {
    pub(super) fn has_link(&self) -> bool {
        self.columns.iter().any(|(_, field)| *field == Field::Link)
    }

    /// A row for each line if the platform knows lines by a key, else one for the order.
    fn rows(&self, parcel: &ConfirmedParcel<'_>) -> Vec<Vec<Cell>> {
        let ConfirmedParcel {
            order,
            carrier,
            is_partial,
            ..
        } = *parcel;
        let sale = order.paid_sale();
        let key = formats::spelling::spelling_key;
        // A layout with Chinese headers takes the carrier's name as entered; the others get it in Latin letters.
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
            Field::Link => parcel.link.clone(),
            Field::Day(format) => Some(day_of(order.shipped_at?).format(format).to_string()),
            Field::Progress => Some(if is_partial { "2" } else { "1" }.to_owned()),
            Field::Fixed(text) => Some(text.to_owned()),
        };
        let row = |line: Option<&ShopLine>| {
            let cell = |field: Field| Cell::Text(value(field, line).unwrap_or_default());
            Vec::from_iter(self.columns.iter().map(|(_, field)| cell(*field)))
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
        if lines().next().is_some() && lines().all(has_key) {
            lines().map(|line| row(Some(line))).collect()
        } else {
            vec![row(None)]
        }
    }

    pub(super) fn write(mut self, parcels: &[ConfirmedParcel<'_>]) -> Result<Vec<u8>> {
        if parcels.iter().all(|parcel| parcel.link.is_none()) {
            self.columns.retain(|(_, field)| *field != Field::Link);
        }
        let mut rows = Vec::from_iter(parcels.iter().flat_map(|parcel| self.rows(parcel)));
        let headers: Vec<String> = self.columns.iter().map(|(header, _)| (*header).to_owned()).collect();
        if self.extension == "xlsx" {
            let title = "Sheet1".to_owned();
            return list_file::xlsx(&Sheet { title, headers, rows }).map_err(UserError::bad_reply);
        }
        // Programs read these, so they have no byte order mark and the same separator in every language.
        let format = TemplateFormat::Csv {
            separator: if self.extension == "csv" { ',' } else { '\t' },
            encoding: "UTF-8".to_owned(),
            has_bom: false,
            has_decimal_comma: false,
        };
        rows.insert(0, headers.into_iter().map(Cell::Text).collect());
        format.write(&rows)
    }
}
