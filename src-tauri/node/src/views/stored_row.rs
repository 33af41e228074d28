//! The two columns that hold a row: `members`, the JSON of those that SQL reads, and `row`, the JSON of all,
//! compressed with LZ4 against a usual row, the subject and `members`.

use super::VIEWS_FILE;
use crate::error::{NodeError, Result};
use lz4_flex::block::{compress_prepend_size_with_dict, decompress_with_dict, uncompressed_size};
use serde::ser::{Serialize, SerializeMap, Serializer};
use systems::view::Row;
use systems::{HasSubjectType, SubjectType};

/// What a query begins with for [`read`].
pub const ROW_COLUMNS: &str = "row, rows.subject || members";
const USUAL_TEXT: &str = concat!(
    r#"{"subject":"container:","type":"code","name":{},"code":null,"quantity":null,"status":"ok","place":null,"#,
    r#""country":null,"at":"Z","due":null,"expected":null,"exceptions":0,"single_sourced":false,"recalled":false,"#,
    r#""shipment":null,"owner":{"en":"","type":"shipment","number":"","name":{"en":"","zh":"","de":""},"other":{"en":""#,
    r#""},"code":"","quantity":{"value":0,"scale":0,"unit":"H87"},"status":"packed","place":{"en":":59:59.999Z","#,
    r#""transport":{"consignor":"},"origin":{"name":"","country":"CN","locode":"CN","point":{"lat_e6":0000,"lon_e6":"#,
    r#"0000}},"destination":{"name":"","country":"DE","locode":"DE0000}},"mode":"rail","conveyance":"","run":"202"#,
    r#"","date":"","planned":"","held":false,"at_destination":false}}"#,
);

/// Sorts listings by the price of one unit, within each currency.
fn price_key(row: &Row) -> Option<String> {
    let offer = row.offer.as_ref()?;
    let price = offer.price.as_ref()?;
    let millionths = i128::from(price.amount) * 1_000_000 / i128::from(offer.price_per.max(1));
    Some(format!("{}{millionths:025}", price.currency))
}

/// The members by which rows are sorted, and those by which firms are found.
struct Members<'a>(&'a Row);

impl Serialize for Members<'_> {
    fn serialize<S: Serializer>(&self, to: S) -> std::result::Result<S::Ok, S::Error> {
        let row = self.0;
        let mut members = to.serialize_map(None)?;
        let mut texts = vec![
            ("bill_of_lading", &row.bill_of_lading),
            ("reference", &row.reference),
            ("hs", &row.hs),
        ];
        if matches!(row.subject_type(), SubjectType::Party | SubjectType::Partner) {
            members.serialize_entry("name", &row.name)?;
            texts.push(("country", &row.country));
        }
        if let Some(price) = price_key(row) {
            members.serialize_entry("price", &price)?;
        }
        if let Some(transport) = &row.transport {
            members.serialize_entry("consignor", &transport.consignor)?;
            members.serialize_entry("consignee", &transport.consignee)?;
            texts.extend([("carrier", &transport.carrier), ("conveyance", &transport.conveyance)]);
        }
        for (name, text) in texts.iter().filter(|(_, text)| text.is_some()) {
            members.serialize_entry(name, text)?;
        }
        members.end()
    }
}

fn damaged(error: impl std::fmt::Display) -> NodeError {
    NodeError::damaged(VIEWS_FILE, error)
}

/// The columns `members` and `row`.
pub fn columns(row: &Row) -> Result<(String, Vec<u8>)> {
    let members = serde_json::to_string(&Members(row)).map_err(damaged)?;
    let dictionary = [USUAL_TEXT, row.subject.as_str(), &members].concat();
    let text = serde_json::to_vec(row).map_err(damaged)?;
    Ok((members, compress_prepend_size_with_dict(&text, dictionary.as_bytes())))
}

/// Reads the [`ROW_COLUMNS`].
pub fn read(found: &rusqlite::Row<'_>) -> Result<Row> {
    let (size, packed) = uncompressed_size(found.get_ref(0)?.as_bytes().map_err(damaged)?).map_err(damaged)?;
    let dictionary = [USUAL_TEXT.as_bytes(), found.get_ref(1)?.as_bytes().map_err(damaged)?].concat();
    let text = decompress_with_dict(packed, size, &dictionary).map_err(damaged)?;
    serde_json::from_slice(&text).map_err(damaged)
}
