//! Fuzz targets for files and text that users receive: invitations, contact cards, labels and imports.

use super::assert_stable_round_trip;
use super::fixture::FuzzFixture;
use app::fuzzing;
use goods::verify::evidence_file::EvidenceFile;
use import::files::standalone::ParsedImport;
use node::Invitation;
use std::io::{Cursor, Write as _};
use systems::Payload;
use zip::CompressionMethod;
use zip::write::SimpleFileOptions;

/// Parses an invitation and a contact card.
pub fn fuzz_invitation(bytes: &[u8]) {
    let invitation = assert_stable_round_trip("invitation", bytes, Invitation::parse, |invitation| {
        invitation.to_text().into_bytes()
    });
    if let Some(invitation) = invitation {
        let _trusted = invitation.trusted_state();
    }
    let card = |bytes: &[u8]| fuzzing::round_trip_card(std::str::from_utf8(bytes).unwrap_or_default());
    assert_stable_round_trip("card", bytes, card, |card| card.clone().into_bytes());
}

/// Reads a header; no field of figures understands it once an unknown unit is added.
pub fn fuzz_header(bytes: &[u8]) {
    assert!(!fuzzing::understands_header(&format!(
        "{} (qzxq)",
        String::from_utf8_lossy(bytes)
    )));
}

/// Parses a scanned label.
pub fn fuzz_label(bytes: &[u8]) {
    for (ai, value) in fuzzing::parse_label(&String::from_utf8_lossy(bytes)).unwrap_or_default() {
        assert!((2..=4).contains(&ai.len()) && !value.is_empty(), "({ai}){value}");
    }
}

/// Reads a list of serial numbers or a product label; a range begins with exactly the number that was typed.
pub fn fuzz_serials(bytes: &[u8]) {
    for (first, serial) in fuzzing::parse_serials(bytes) {
        assert!(first.is_none_or(|first| first == serial), "{serial}");
    }
}

/// Reads a request for a passport; the serial number that it names can be stored.
pub fn fuzz_passport(bytes: &[u8]) {
    let serial = fuzzing::parse_passport_request(bytes).unwrap_or_default();
    assert!(serial.chars().count() <= 64 && !serial.contains(char::is_control));
}

/// Reads the values of a data sheet. A stored value must read as itself, since a customer checks it again.
pub fn fuzz_data_sheet(bytes: &[u8]) {
    for [again, stored] in goods::data_sheets::spreadsheet::read_twice(bytes).unwrap_or_default() {
        assert_eq!(again, stored);
    }
}

/// Extracts the evidence of a PDF; nothing else that is attached passes for it.
pub fn fuzz_pdf(bytes: &[u8]) {
    let file = EvidenceFile::read(bytes.to_vec()).ok();
    if let Some(pdf) = file.filter(|file| file.container() == Some("pdf")) {
        assert!(pdf.evidence().starts_with(b"{\"a"));
    }
}

/// Reads a temperature logger's file.
pub fn fuzz_temperatures(bytes: &[u8]) {
    for series in fuzzing::parse_temperatures(bytes).unwrap_or_default() {
        assert!(!series.is_empty() && series.is_sorted());
        assert!(series.iter().all(|(time, value)| *time > 0 && *value >= -27_315));
    }
}

/// Reads plots of land, whose export must be readable again, and a pack of conformity rules.
pub fn fuzz_conformity(bytes: &[u8]) {
    for feature in fuzzing::rewrite_plots(&String::from_utf8_lossy(bytes)) {
        assert_eq!(fuzzing::rewrite_plots(&feature).len(), 1, "{feature}");
    }
    if let Some(pack) = fuzzing::parse_conformity_pack(bytes) {
        assert!(pack.rules.iter().all(|rule| pack.markets.contains_key(&rule.market)));
    }
}

/// Reads a customs declaration, receipts, a rule pack and duty rates.
pub fn fuzz_customs_file(bytes: &[u8]) {
    for code in fuzzing::parse_customs_file(bytes) {
        assert!(
            code.len().is_multiple_of(2) && code.bytes().all(|byte| byte.is_ascii_digit()),
            "{code}"
        );
    }
}

/// Reads a DCSA message; its texts become single lines that fit a record.
pub fn fuzz_dcsa(bytes: &[u8]) {
    for event in fuzzing::parse_dcsa(bytes).unwrap_or_default() {
        let place = event.place.map(|place| place.name);
        for (text, max) in [(place, 100), (event.conveyance, 60), (event.text, 300)] {
            assert!(text.is_none_or(|text| text.chars().count() <= max && !text.contains(char::is_control)));
        }
    }
}

/// Reads payment terms; a schedule covers the whole price.
pub fn fuzz_payment_terms(bytes: &[u8]) {
    let terms = fuzzing::PaymentTerms::parse(&String::from_utf8_lossy(bytes));
    if let Some(schedule) = terms.and_then(|terms| terms.schedule()) {
        assert_eq!(schedule.iter().map(|part| part.share.0).sum::<u32>(), 10_000);
    }
}

/// Reads a sheet of tracking numbers; an empty cell never removes an order's number.
pub fn fuzz_tracking_numbers(bytes: &[u8]) {
    for (entry, defect) in fuzzing::parse_tracking_numbers(bytes).unwrap_or_default() {
        assert!(defect.is_some() || !entry.tracking.trim().is_empty());
    }
}

/// Reads a carrier's booking template; its headers are among the rows that are kept.
pub fn fuzz_booking_template(bytes: &[u8]) {
    if let Ok(template) = fuzzing::parse_booking_template("Post", bytes, None) {
        let headers = Vec::from_iter(template.columns.into_iter().map(|column| column.header));
        assert!(template.head.contains(&headers));
    }
}

/// Reads pasted order lines.
pub fn fuzz_order_lines(bytes: &[u8]) {
    if let Ok(read) = fuzzing::parse_order_lines(&String::from_utf8_lossy(bytes)) {
        assert!((1..=500).contains(&read.lines.len()));
        assert!(
            read.lines
                .iter()
                .all(|line| !line.number.is_empty() || !line.name.is_empty())
        );
    }
}

/// Reads a picture for a letterhead; only PNG and JPEG pass.
pub fn fuzz_picture(bytes: &[u8]) {
    let is_known = bytes.starts_with(b"\x89PNG") || bytes.starts_with(b"\xff\xd8");
    assert!(!fuzzing::is_printable_picture(bytes) || is_known);
}

/// Imports a file of any format.
pub fn fuzz_sheet(bytes: &[u8]) {
    check_import(bytes);
}

/// Imports spreadsheet rows inside an otherwise valid, uncompressed workbook, so that every input byte matters.
pub fn fuzz_workbook(rows: &[u8]) {
    check_import(&build_workbook(rows));
}

/// A workbook of one sheet with these XML rows.
pub(super) fn build_workbook(rows: &[u8]) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    let stored = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    let office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    let relations = "http://schemas.openxmlformats.org/package/2006/relationships";
    let link = |kind: &str, target: &str| {
        let of = format!(r#"<Relationship Id="rId1" Type="{office}/{kind}" Target="{target}"/>"#);
        format!(r#"<Relationships xmlns="{relations}">{of}</Relationships>"#)
    };
    let sheets = r#"<sheets><sheet name="A" sheetId="1" r:id="rId1"/></sheets>"#;
    let book = format!(r#"<workbook xmlns="{main}" xmlns:r="{office}">{sheets}</workbook>"#);
    let start = format!(r#"<worksheet xmlns="{main}"><sheetData>"#);
    let end = "</sheetData></worksheet>";
    let sheet = [start.as_bytes(), rows, end.as_bytes()].concat();
    let parts = [
        ("_rels/.rels", link("officeDocument", "xl/workbook.xml").into_bytes()),
        ("xl/workbook.xml", book.into_bytes()),
        (
            "xl/_rels/workbook.xml.rels",
            link("worksheet", "worksheets/sheet1.xml").into_bytes(),
        ),
        ("xl/worksheets/sheet1.xml", sheet),
    ];
    for (name, text) in parts {
        zip.start_file(name, stored).unwrap();
        zip.write_all(&text).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

/// Checks that every row is accepted or reported, and that each accepted payload round-trips.
fn check_import(bytes: &[u8]) {
    let Ok(ParsedImport {
        lines,
        valid: good,
        errors: bad,
    }) = fuzzing::parse_import(bytes, FuzzFixture::get().party)
    else {
        return;
    };
    assert!(good.len() <= lines, "{} good of {lines}", good.len());
    assert!(
        good.len() + bad >= lines,
        "{} good and {bad} bad of {lines}",
        good.len()
    );
    for payload in good {
        let body = serde_json::to_string(&payload.body()).unwrap();
        let again = Payload::parse(&payload.kind(), &body);
        assert!(
            again.as_ref() == Ok(&payload),
            "an imported payload does not parse: {again:?}"
        );
    }
}
