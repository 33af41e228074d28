//! Tests the recognition of sheets, and of the headers in `tests/fixtures/import/headers.tsv`.

use super::{Header, SheetKind};
use crate::dates::DateOrder::{Dmy, Mdy, Ymd};
use crate::units::{Measure, Per};
use crate::vocabulary;

/// The header that a sample expects, from parts such as `currency=USD;per=100 pcs`.
fn expected(read: &Header, parts: &str) -> Header {
    let part = |name: &str| {
        parts
            .split(';')
            .find_map(|part| part.strip_prefix(name)?.strip_prefix('='))
    };
    let named = |name: &str, value: String| part(name) == Some(value.as_str());
    Header {
        unit: part("unit").map(|unit| Measure::parse(unit).unwrap()),
        per: part("per").map(|per| Per::parse(per).unwrap()),
        multiple: part("times").map_or(1, |times| times.parse().unwrap()),
        currency: part("currency").map(str::to_owned),
        zone: part("zone").map(str::to_owned),
        incoterm: part("incoterm").and_then(crate::incoterms::parse_incoterm),
        tax: [super::TaxBasis::Net, super::TaxBasis::Gross]
            .into_iter()
            .find(|tax| named("tax", format!("{tax:?}"))),
        date_order: [Dmy, Mdy, Ymd]
            .into_iter()
            .find(|order| named("order", format!("{order:?}"))),
        ..read.clone()
    }
}

#[test]
fn headers_are_read_whole_or_asked_about() {
    let samples = std::fs::read_to_string(concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../../tests/fixtures/import/headers.tsv"
    ));
    let mut wrong = Vec::new();
    for cells in vocabulary::split_lines(samples.unwrap().leak()) {
        let sheet = SheetKind::from_name(cells[0]).unwrap();
        for text in cells[3].split('|') {
            let guessed = super::names::recognise(sheet, text).1;
            let guessed = guessed.iter().filter(|meaning| meaning.requires_header.is_none());
            let guessed = guessed
                .min_by_key(|meaning| meaning.rank)
                .map_or("-", |meaning| meaning.field);
            let name = cells[1].strip_prefix('=').unwrap_or(guessed);
            let read = sheet
                .public_field(name)
                .map(|field| Header::of_field(sheet, field, text));
            let has_parts = read.as_ref().is_none_or(|(header, is_understood)| match cells[2] {
                "?" => !is_understood,
                parts => *is_understood && *header == expected(header, parts),
            });
            if name != cells[1].trim_start_matches('=') || !has_parts {
                wrong.push(format!("{} {text}: {name} {read:?}", cells[0]));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn split_headers(text: &str) -> Vec<String> {
    text.split('|').map(str::to_owned).collect()
}

#[test]
fn recognises_headers_in_three_languages() {
    for text in [
        "Shipment No.|Consignor|Consignee|From|To",
        "Sendungsnummer|Absender|Empfänger|Von|Nach",
        "货运编号|发货人|收货人|起运地|目的地",
    ] {
        let headers = split_headers(text);
        assert_eq!(SheetKind::guess(&headers), SheetKind::Shipments, "{text}");
        let mapping = SheetKind::Shipments.guess_mapping(&headers);
        let fields: Vec<_> = headers.iter().map(|header| mapping.columns[header].as_str()).collect();
        assert_eq!(fields, ["number", "consignor", "consignee", "from", "to"], "{text}");
    }
    for text in [
        "SKU|Name|Unit|EAN",
        "Artikelnummer|Bezeichnung|Einheit|EAN",
        "货号|名称|单位|条码",
    ] {
        assert_eq!(SheetKind::guess(&split_headers(text)), SheetKind::Products, "{text}");
    }
}

#[test]
fn carton_columns_make_a_packing_list_only_with_a_count() {
    let products = "货号|品名|单位|海关编码|装箱数|每箱毛重|外箱尺寸";
    assert_eq!(SheetKind::guess(&split_headers(products)), SheetKind::Products);
    let packing = split_headers(&format!("{products}|箱数"));
    assert_eq!(SheetKind::guess(&packing), SheetKind::Packing);
}

#[test]
fn column_maps_to_one_field_only() {
    let mapping =
        SheetKind::Shipments.guess_mapping(&split_headers("ID|Country|Vendor|Project Code|Manufacturing Site"));
    let mut fields: Vec<_> = mapping.columns.values().collect();
    fields.dedup();
    assert_eq!(fields.len(), 5);
}

#[test]
fn a_forecast_at_a_place_is_read_only_at_the_end_of_the_route() {
    let sheet = SheetKind::Shipments;
    for (header, expected, zone) in [
        ("ETA Hamburg (MEZ)", Some("eta"), Some("MEZ")),
        ("预计到达汉堡", Some("eta"), None),
        ("ETD Ningbo", Some("departs"), None),
        ("ETA Singapore", None, None),
    ] {
        let text = format!("Job No,From,To,{header}\nS-1,Ningbo,DEHAM,2027-01-22\n");
        let table = crate::table::read(text.as_bytes(), &crate::table::ReadOptions::default()).unwrap();
        let mapping = sheet.guess_table_mapping(&table);
        assert_eq!(mapping.columns.get(header).map(String::as_str), expected, "{header}");
        let (read, is_understood) = Header::of_field(sheet, sheet.public_field("eta").unwrap(), header);
        assert_eq!((read.zone.as_deref(), is_understood), (zone, true), "{header}");
    }
}

#[test]
fn a_place_after_the_incoterm_is_its_named_place() {
    for (headers, cells, expected) in [
        ("Incoterm,Ort", "FOB,Ningbo", "incoterm place"),
        ("Delivery terms,Port", "CIF,Hamburg", "incoterm place"),
        ("贸易术语,地点", "FOB,宁波", "incoterm place"),
        ("Ort,Incoterm,Ort", "Kassel,FOB,Ningbo", "city incoterm place"),
        ("Incoterm,Ort", "FOB Ningbo,Kassel", "incoterm city"),
        ("Incoterm,Ort,PLZ", "FOB,Kassel,34117", "incoterm city postcode"),
        ("Incoterm,Port of discharge", "FOB,Hamburg", "incoterm -"),
        ("装货港,目的港,贸易术语", "宁波,汉堡,CIF", "- place incoterm"),
    ] {
        let text = format!("Customer,SKU,Qty,{headers}\nWeber,A-1,5,{cells}\n");
        let table = crate::table::read(text.as_bytes(), &crate::table::ReadOptions::default()).unwrap();
        let mapping = SheetKind::Orders.guess_table_mapping(&table);
        let fields = table.headers[3..]
            .iter()
            .map(|header| mapping.columns.get(header).map_or("-", String::as_str));
        assert_eq!(Vec::from_iter(fields).join(" "), expected, "{text}");
    }
}
