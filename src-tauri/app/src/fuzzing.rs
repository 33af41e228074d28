//! Entry points for fuzzing the parsers of untrusted input; they need no open ledger and store nothing.

use base::error::UserError;
use customs::filings::{self, duty_rates};
use customs::sanctions::names::NameIndex;
use customs::sanctions::read;
use formats::gs1::Label;
use formats::{epcis, serial_list, serial_ranges};
use goods::conformity::query::rules;
use goods::conformity::types::ConformityPack;
use goods::passport::witnesses::statement::SignedStatement;
use goods::sightings::ParsedRequest;
use goods::verify::label_verdict::PassportFile;
use import::epcis_api;
use import::files::standalone::ParsedImport;
use ledger::{Hash, Party};
use membership::sealed::statements::{Receipt, Request, Signed};
pub use parcels::batch::number_sheet::read as parse_tracking_numbers;
pub use parcels::booking::templates::propose as parse_booking_template;
use parcels::page::served;
pub use partner_files::connections::parse_untrusted as parse_letters;
pub use partner_files::file::PartnerFile;
use print::picture::Picture;
use serde::Deserialize as _;
use shipping::journey::types::StatusEvent;
use shipping::temperature::logger;
use shipping::tracking::dcsa;
pub use trade::orders::payment_terms::PaymentTerms;
use trade::orders::types::{LinesSource, PastedLines};
pub use trade::series::infer::{Example, infer};
pub use trade::series::pattern::Pattern;
use workspace::local::contacts::{self, ContactCard};

/// Prefix of an encoded contact card.
pub const CARD_PREFIX: &str = contacts::CARD_PREFIX;

/// Parses a file as an import without a column mapping would, for a firm in China.
///
/// # Errors
/// The file cannot be imported.
pub fn parse_import(bytes: &[u8], party: Party) -> Result<ParsedImport, UserError> {
    import::files::standalone::parse_standalone(bytes, party)
}

/// Reads pasted order lines, for a firm without products.
///
/// # Errors
/// The text holds no lines, or too many.
pub fn parse_order_lines(text: &str) -> Result<PastedLines, UserError> {
    let source = LinesSource {
        text: Some(text.to_owned()),
        ..Default::default()
    };
    import::pasted::read_lines(&source, &[], None)
}

/// Reads the series of a temperature logger's file, each as seconds since 1970 and hundredths of a degree Celsius.
///
/// # Errors
/// The file is unreadable, or has no readings or too many.
pub fn parse_temperatures(bytes: &[u8]) -> Result<Vec<Vec<(i64, i32)>>, UserError> {
    let data = logger::read(bytes, logger::LoggerSetting::default())?;
    Ok(data.series.into_values().map(|series| series.readings).collect())
}

/// Reads a scanned GS1 label as pairs of application identifier and value; none if it is other text.
#[must_use]
pub fn parse_label(text: &str) -> Option<Vec<(String, String)>> {
    Label::parse(text).map(|label| label.elements)
}

/// Reads plots of land and writes each as a GeoJSON feature; none if they are refused.
#[must_use]
pub fn rewrite_plots(text: &str) -> Vec<String> {
    use goods::conformity::plots;
    let all = plots::parse(text, "CN").unwrap_or_default();
    all.iter().map(|plot| plots::feature(plot, None, "CN")).collect()
}

/// Reads bytes as a customs declaration, as receipts, as a rule pack and as duty rates, and returns the rates' codes.
#[must_use]
pub fn parse_customs_file(bytes: &[u8]) -> Vec<String> {
    use customs::data_sets::{CustomsFiles, receipts};
    if let Ok(files) = CustomsFiles::read(&[("file", bytes)]) {
        let _gaps = files.gaps(customs::packs::Packs::bundled());
    }
    let _receipts = receipts::read(bytes);
    let _pack = filings::read_pack(bytes);
    let rates = duty_rates::read(bytes).unwrap_or_default();
    rates.into_iter().map(|rate| rate.code).collect()
}

/// Reads a pack of conformity rules; none if it is refused.
#[must_use]
pub fn parse_conformity_pack(bytes: &[u8]) -> Option<ConformityPack> {
    rules::parse_pack(bytes).ok()
}

/// Reads bytes as a file of serial numbers, as a product label and as a base URL, and returns each serial number after
/// the start of the range that it would begin.
#[must_use]
pub fn parse_serials(bytes: &[u8]) -> Vec<(Option<String>, String)> {
    use goods::labels::address::{LabelData, parse_base_url};
    let text = String::from_utf8_lossy(bytes);
    let _base_url = parse_base_url(&text);
    let mut serials = serial_list::from_file(bytes).unwrap_or_default();
    serials.extend(LabelData::parse(&text).and_then(|label| label.serial));
    let first = |serial: &String| serial_ranges::range_from(serial).map(|range| range.serial(0));
    serials.into_iter().map(|serial| (first(&serial), serial)).collect()
}

/// Reads bytes as a risk model and as labelled declarations, and returns the file of the model trained on those.
#[must_use]
pub fn train_risk_model(bytes: &[u8]) -> Option<Vec<u8>> {
    use customs::risk::{Declarations, Model, TrainOptions, train};
    if let Ok(model) = Model::parse(bytes) {
        let _scores = model.score(&Declarations::read(b"HS,Origin,Value,Net mass\n940521,CN,10,2\n").ok()?);
    }
    let model = train(&Declarations::read(bytes).ok()?, &TrainOptions::default());
    model.ok()?.to_bytes().ok()
}

/// Reads a sanctions list, and returns its first names, each with its scores against all of them; none if it is refused.
#[must_use]
pub fn screen_sanctions_list(bytes: &[u8]) -> Vec<(String, Vec<u32>)> {
    let entries = read::read(bytes).map(|file| file.entries).unwrap_or_default();
    let names: Vec<String> = entries.into_iter().flat_map(|entry| entry.names).take(10).collect();
    let index = NameIndex::new(names.iter().map(String::as_str));
    let scores = |name: &str| -> Vec<u32> { index.search(name).iter().map(|found| found.score).collect() };
    names.iter().map(|name| (name.clone(), scores(name))).collect()
}

/// Reads a DCSA message; none if it is refused or something else.
#[must_use]
pub fn parse_dcsa(bytes: &[u8]) -> Option<Vec<StatusEvent>> {
    dcsa::read_document(bytes)?.ok()
}

/// Whether a status text is understood in a row with this place.
#[must_use]
pub fn understands_status(text: &str, place: &str) -> bool {
    use formats::status_words::{Context, parcels, read};
    let is_of_parcel = parcels::read(text, &[place]).meaning.or(parcels::code(text)).is_some();
    read(
        text,
        &Context {
            places: &[place],
            ..Context::default()
        },
    )
    .kind()
    .is_some()
        || is_of_parcel
}

/// Whether a file can be a logo, stamp or signature.
#[must_use]
pub fn is_printable_picture(file: &[u8]) -> bool {
    Picture::parse(file.to_vec()).is_some_and(|picture| picture.is_printable())
}

/// Parses a contact card and encodes it again.
///
/// # Errors
/// The text is not a contact card.
pub fn round_trip_card(text: &str) -> Result<String, UserError> {
    ContactCard::parse(text)?.to_text()
}

/// Parses the body of mail about an erasure, and returns whether it is a request or receipt with a valid signature.
#[must_use]
pub fn is_signed_erasure_mail(body: &serde_json::Value, network: Hash) -> bool {
    Signed::<Request>::deserialize(body).is_ok_and(|request| request.is_signed_for(network))
        || Signed::<Receipt>::deserialize(body).is_ok_and(|receipt| receipt.is_signed_for(network))
}

/// Reads the body of mail as a recall notice and as an answer to one, and returns what is kept of each.
#[must_use]
pub fn parse_recall_mail(body: &serde_json::Value) -> [Option<serde_json::Value>; 2] {
    use recall::cases::mail::{AnswerBody, NoticeBody};
    drop(partner_files::members::AdviceMail::deserialize(body));
    [
        NoticeBody::parse(body).map(|notice| serde_json::json!(notice)),
        AnswerBody::parse(body).map(|answer| serde_json::json!(answer)),
    ]
}

/// Reads an EPCIS file, and returns each event's JSON with the number of events in its XML 1.2 and 2.0.
#[must_use]
pub fn round_trip_epcis(bytes: &[u8]) -> Vec<(String, Vec<usize>)> {
    use formats::epcis::{Schema, WholeEvent, read, write_xml};
    let again = |event: &WholeEvent, schema| {
        let xml = write_xml([event.json()], schema, false, "2026-01-01T00:00:00Z").ok()?;
        Some(read(xml.as_bytes()).count)
    };
    let one = |(_, event): (u32, WholeEvent)| {
        let counts = [Schema::V1, Schema::V2].map(|schema| again(&event, schema));
        (event.text, counts.into_iter().flatten().collect::<Vec<_>>())
    };
    read(bytes).events.into_iter().map(one).collect()
}

/// Whether the first event of an EPCIS file matches a query string; none if either is refused.
#[must_use]
pub fn match_epcis_query(query: &str, file: &[u8]) -> Option<bool> {
    let (_, event) = epcis::read(file).events.into_iter().next()?;
    epcis_api::matches_query(query, &event, ledger::Time::from_millis(1_800_000_000_000).ok()?)
}

/// The number of units in the bodies of the mails of one batch of a firm's data.
#[must_use]
pub fn parse_firm_data(bytes: &[u8]) -> Option<usize> {
    Some(workspace::firm_data::batch::from_parts(serde_json::from_slice(bytes).ok()?)?.len())
}

/// Reads a request to the passport server, as path, query and form on three lines, and also as a passport file. Returns
/// the serial number that the request names.
#[must_use]
pub fn parse_passport_request(bytes: &[u8]) -> Option<String> {
    let _page = PassportFile::parse(bytes).map(|file| file.page_match());
    let _statement =
        serde_json::from_slice::<(SignedStatement, ledger::Subject)>(bytes).map(|(signed, lot)| signed.check(&lot));
    let text = String::from_utf8_lossy(bytes);
    let mut lines = text.splitn(3, '\n');
    let [path, query, body] = std::array::from_fn(|_| lines.next().unwrap_or_default());
    let _parcel = (served::file_name(path), served::ReturnForm::parse(body));
    ParsedRequest::parse(path, query, body)?.label.serial
}

/// Whether a quantity, price or date of an order is read under this header without a question.
#[must_use]
pub fn understands_header(text: &str) -> bool {
    use formats::fields::{Header, SheetKind};
    let sheet = SheetKind::Orders;
    let mut fields = sheet
        .fields()
        .iter()
        .filter(|field| ["quantity", "price", "due"].contains(&field.name));
    fields.any(|field| Header::of_field(sheet, field, text).1)
}
