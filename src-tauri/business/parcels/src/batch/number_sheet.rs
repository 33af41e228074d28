//! Reads the sheet in which a carrier or a label program lists order and tracking numbers.

use super::types::ParcelNumberEntry;
use base::error::{ErrorCode, Result};
use formats::fields::SheetKind;
use formats::spelling::spelling_key;
use formats::table::raw::{self, SheetRow};
use formats::table::{Cell, join_names};
use formats::values::{CodeWarning, parse_code};

/// Headers of the order's number. All lists hold spelling keys (lower case, no spaces or punctuation), the most telling
/// first.
pub const ORDER: &str = "客户单号 客户订单号 平台订单号 平台单号 customerordernumber customerorderno ordernumber orderno orderid amazonorderid \
    订单号 订单编号 bestellnummer bestellnr sendungsreferenz kundenreferenz auftragsnummer auftragsnr order bestellung \
    orderreference customerreference referencenumber referenceno reference refno referenznummer referenz 客户参考号 参考号";
pub const WAYBILL: &str = "运单号 运单编号 云途单号 4px单号 waybillnumber waybillno waybill deliveryorderno";
pub const TRACKING: &str = "trackingnumber trackingno trackingid trackingcode tracking 跟踪号 跟踪单号 追踪号 物流跟踪号 物流单号 \
    国际物流单号 快递单号 邮件号 sendungsnummer sendungsnr sendungsverfolgungsnummer trackingnummer paketnummer \
    paketscheinnummer parcelnumber shipmentnumber mailno";
pub const LAST_MILE: &str =
    "lastmiletrackingnumber lastmiletracking lastmilenumber 尾程单号 尾程跟踪号 转单号 服务商单号";
const CARRIER: &str = "carriername carrier shippingcarrier shippingcarrierused trackingprovider trackingcompany shippingprovider \
    courier carriercode 承运商 物流商 物流公司 快递公司 versanddienstleister versanddienst paketdienst";
/// Rows that may stand above the header.
const MAX_TITLE_ROWS: usize = 20;

#[derive(Default)]
struct Columns {
    order: usize,
    /// The columns of tracking numbers. In each row, the first filled one holds the main number and the next the
    /// last-mile number.
    numbers: Vec<usize>,
    /// Further columns such as `Tracking number 2`, which show that an order has several parcels.
    repeated: Vec<usize>,
    carrier: Option<usize>,
    /// The carrier under a header of freight sheets, which may also mean the airline.
    freight_carrier: Option<usize>,
}

impl Columns {
    fn of_header(row: &[Cell]) -> Option<Self> {
        let keys: Vec<String> = row.iter().map(|cell| spelling_key(&cell.text)).collect();
        let find = |names: &str| {
            names
                .split_whitespace()
                .find_map(|name| keys.iter().position(|key| key == name))
        };
        let numbers = Vec::from_iter([WAYBILL, TRACKING, LAST_MILE].into_iter().filter_map(find));
        let is_repeated = |at: &usize| {
            let stem = keys[*at].trim_end_matches(char::is_numeric);
            numbers.iter().any(|first| first != at && keys[*first] == stem)
        };
        let columns = Self {
            order: find(ORDER)?,
            repeated: (0..keys.len()).filter(is_repeated).collect(),
            numbers,
            carrier: find(CARRIER),
            freight_carrier: row
                .iter()
                .position(|cell| SheetKind::Shipments.fields_of(&cell.text).contains(&"carrier")),
        };
        (!columns.numbers.is_empty()).then_some(columns)
    }

    /// The columns and the first row of data. Two columns of numbers need no header.
    fn locate(rows: &[SheetRow]) -> Option<(Self, usize)> {
        for (at, row) in rows.iter().take(MAX_TITLE_ROWS).enumerate() {
            if let Some(columns) = Self::of_header(&row.cells) {
                return Some((columns, at + 1));
            }
        }
        let row = &rows.first()?.cells;
        let is_pair = row.len() == 2 && row.iter().all(|cell| cell.text.contains(|c: char| c.is_ascii_digit()));
        if !is_pair {
            return None;
        }
        let columns = Self {
            numbers: vec![1],
            ..Self::default()
        };
        Some((columns, 0))
    }
}

/// A cell's text without the characters that keep a spreadsheet from reading it as a number: `'0034`, `="0034"`.
pub fn code(cell: &Cell) -> String {
    cell.text.trim_matches(['\'', '`', '=', '"']).trim().to_owned()
}

/// The entries of a file, each with the message key of its defect, if any.
pub fn read(bytes: &[u8]) -> Result<Vec<(ParcelNumberEntry, Option<&'static str>)>> {
    read_entries(bytes, false)
}

/// Like [`read`]. A carrier that the user has given takes precedence over a column that is less certain.
pub(super) fn read_entries(
    bytes: &[u8],
    is_carrier_given: bool,
) -> Result<Vec<(ParcelNumberEntry, Option<&'static str>)>> {
    let sheets = raw::read_marking_hidden(bytes)?;
    let mut entries = Vec::new();
    for rows in &sheets {
        let Some((columns, first)) = Columns::locate(rows) else {
            continue;
        };
        let fallback = columns.freight_carrier.filter(|_| !is_carrier_given);
        let carrier = columns.carrier.or(fallback);
        for row in rows.iter().skip(first) {
            let cell = |column: &usize| row.cells.get(*column).filter(|cell| !code(cell).is_empty());
            let mut numbers: Vec<&Cell> = columns.numbers.iter().filter_map(cell).collect();
            numbers.retain(|cell| !formats::text_table::says_nothing(&cell.text));
            numbers.dedup_by_key(|cell| code(cell));
            let order = cell(&columns.order);
            // A spreadsheet turns a long number into `1.23E+15`, which loses digits.
            let is_rounded = numbers
                .iter()
                .chain(&order)
                .any(|cell| matches!(parse_code(cell).1, Some(CodeWarning::Scientific)));
            let has_more = columns.repeated.iter().filter_map(cell).any(|more| {
                more.text.contains(char::is_numeric) && numbers.iter().all(|cell| code(cell) != code(more))
            });
            let defect = match (numbers.is_empty(), order) {
                (true, None) => continue,
                _ if row.is_hidden => Some("parcel-batch.hidden-row"),
                (true, Some(_)) => Some("parcel-batch.no-number"),
                (false, _) if has_more => Some("parcel-batch.order-twice"),
                (false, _) => is_rounded.then_some("parcel-batch.rounded"),
            };
            let entry = ParcelNumberEntry {
                order: order.map(code).unwrap_or_default(),
                tracking: numbers.first().copied().map(code).unwrap_or_default(),
                carrier: carrier.as_ref().and_then(cell).map(|cell| cell.text.clone()),
                last_mile_tracking: numbers.get(1).copied().map(code),
            };
            entries.push((entry, defect));
        }
    }
    if entries.is_empty() {
        let header = sheets
            .iter()
            .flatten()
            .take(1)
            .flat_map(|row| &row.cells)
            .map(|cell| cell.text.chars().take(40).collect());
        return Err(ErrorCode::ParcelNumberColumns
            .at("content")
            .with("value", join_names(header)));
    }
    Ok(entries)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_freight_header_names_the_carrier_unless_one_is_given() {
        for (header, is_given, expected) in [
            ("承运人", false, Some("YunExpress")),
            ("Frachtführer", false, Some("YunExpress")),
            ("承运人", true, None),
            ("Carrier", true, Some("YunExpress")),
        ] {
            let sheet = format!("订单号,运单号,{header}\n1001,YT2700100001,YunExpress\n");
            let entries = super::read_entries(sheet.as_bytes(), is_given).unwrap();
            assert_eq!(entries[0].0.carrier.as_deref(), expected, "{header}");
        }
    }
}
