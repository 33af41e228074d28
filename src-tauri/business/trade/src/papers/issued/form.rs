//! The stored form of an issued document (protocol section 29).
//!
//! It holds data and no layout, so that any language and format can be made from it. Every later version must read it:
//! give a new member of [`Content`] or of its parts a default, and rename none.

use crate::orders::types::NamedAddress;
use crate::papers::build::Content;
use crate::papers::render::TradeKind;
use crate::papers::render::consignment::{CARTON, Consignment};
use base::convert::{decode_base64, encode_base64};
use base::error::{Result, UserError};
use formats::gazetteer::days::day_ending_at;
use ledger::{Subject, Time};
use print::letterhead::Letterhead;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::io::Write as _;
use std::io::{Cursor, Read as _};
use std::mem::take;
use systems::{HasSubjectType, SubjectType};
use workspace::query::{days, names};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipArchive, ZipWriter};

/// The file in the archive. A form that this version would misread gets another name.
const ENTRY: &str = "1.json";
/// Bounds what an archive may unpack to.
const MAX_BYTES: u64 = 64 << 20;

/// A document without its personal data, which [`Persons`] holds.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Body {
    /// A ZIP archive, base64.
    archive: String,
    /// Its free texts once more, so that an erasure finds a person in them.
    texts: BTreeSet<String>,
}

/// The parts of a document that may name persons. They are stored uncompressed in a field of their own, so that an
/// erasure finds them and leaves the figures.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Persons {
    /// The partners whose erasure erases this field.
    pub(super) firms: Vec<String>,
    /// Only if we are not the seller.
    seller: Option<Letterhead>,
    buyer: Letterhead,
    consignee: Option<Letterhead>,
    consigned_to: Option<String>,
    ship_to: Option<NamedAddress>,
    notify: Option<NamedAddress>,
    references: Vec<String>,
    /// In lines, since signed text has no control characters.
    note: Option<Vec<String>>,
    marks: Option<Vec<String>>,
}

impl Persons {
    fn take_from(trade: &mut Consignment, is_ours: bool) -> Self {
        let lines = |text: String| text.split('\n').map(str::to_owned).collect();
        let firms = trade.sides.iter().flatten().chain(&trade.consignee_id);
        let partners = firms
            .map(names::subject_of)
            .filter(|firm: &Subject| firm.is_a(SubjectType::Partner));
        Self {
            firms: partners.map(|firm| firm.to_string()).collect(),
            seller: (!is_ours).then(|| take(&mut trade.seller)),
            buyer: take(&mut trade.buyer),
            consignee: trade.consignee.take(),
            consigned_to: trade.consigned_to.take(),
            ship_to: trade.ship_to.take(),
            notify: trade.notify.take(),
            references: take(&mut trade.references),
            note: trade.note.take().map(lines),
            marks: trade.packing.marks.take().map(lines),
        }
    }

    fn put_into(self, trade: &mut Consignment) {
        if let Some(seller) = self.seller {
            trade.seller = seller;
        }
        trade.buyer = self.buyer;
        trade.consignee = self.consignee;
        trade.consigned_to = self.consigned_to;
        trade.ship_to = self.ship_to;
        trade.notify = self.notify;
        trade.references = self.references;
        trade.note = self.note.map(|lines| lines.join("\n"));
        trade.packing.marks = self.marks.map(|lines| lines.join("\n"));
    }
}

/// Drops what this type of document does not show, and moves each time to the end of its day, so that it prints as the
/// same day in every time zone.
pub(super) fn reduce(content: &mut Content) {
    let trade = &mut content.consignment;
    if !content.kind.shows_prices() {
        trade.charges = None;
        trade.payment_terms = None;
        for line in &mut trade.lines {
            line.price = None;
            line.amount = None;
            if let Some(unit) = &mut line.terms.selling_unit {
                unit.price = None;
            }
        }
    }
    if !matches!(content.kind, TradeKind::PackingList) {
        // Other documents only tell whether all packages are cartons, for which one range of another kind is enough.
        trade.packing.ranges.retain(|range| range.kind != CARTON);
        trade.packing.ranges.truncate(1);
    }
    let mut times: Vec<&mut Time> = trade.delivery.iter_mut().map(|delivery| &mut delivery.by).collect();
    match &mut content.kind {
        TradeKind::Quotation { until } | TradeKind::ProForma { until } => times.extend(until.as_mut()),
        TradeKind::SalesContract(Some(terms)) => times.extend(terms.amendments.iter_mut().map(|(time, _)| time)),
        _ => {}
    }
    for time in times.into_iter().filter(|time| day_ending_at(**time).is_none()) {
        *time = days::end_of(days::day_of(*time)).unwrap_or(*time);
    }
}

/// Splits a document into its two stored fields. If we are the seller (`is_ours`), our letterhead stays in the body.
pub(super) fn write(mut content: Content, is_ours: bool) -> Result<(Body, Persons)> {
    let persons = Persons::take_from(&mut content.consignment, is_ours);
    let trade = &content.consignment;
    let mut texts: BTreeSet<String> = trade.lines.iter().filter_map(|line| line.terms.text.clone()).collect();
    texts.extend(trade.packing.cargo.iter().map(|cargo| cargo.description.clone()));
    texts.extend(trade.supply.iter().filter_map(|supply| supply.note.clone()));
    if let Some(charges) = &trade.charges {
        texts.extend(charges.fees.iter().filter_map(|fee| fee.text.clone()));
        texts.insert(charges.reason.clone());
    }
    let json = serde_json::to_vec(&content).map_err(UserError::bad_reply)?;
    let archive = encode_base64(&compress(&json).map_err(UserError::bad_reply)?);
    Ok((Body { archive, texts }, persons))
}

fn compress(json: &[u8]) -> zip::result::ZipResult<Vec<u8>> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    let options = SimpleFileOptions::default().compression_method(CompressionMethod::Deflated);
    // Without a time, equal documents have equal bytes.
    archive.start_file(ENTRY, options.last_modified_time(zip::DateTime::default()))?;
    archive.write_all(json)?;
    Ok(archive.finish()?.into_inner())
}

/// `None` if it is damaged, or of a later version's form.
pub(super) fn read(body: &Body, persons: &Persons) -> Option<Content> {
    let mut archive = ZipArchive::new(Cursor::new(decode_base64(&body.archive, "").ok()?)).ok()?;
    let mut json = Vec::new();
    archive
        .by_name(ENTRY)
        .ok()?
        .take(MAX_BYTES)
        .read_to_end(&mut json)
        .ok()?;
    let mut content: Content = serde_json::from_slice(&json).ok()?;
    persons.clone().put_into(&mut content.consignment);
    Some(content)
}
