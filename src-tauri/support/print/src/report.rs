//! What the reports on the ledger's findings share. Only records are signed, never a PDF, which anyone can edit. So
//! every page names its source, and the first has a QR code that leads to it ([`DocumentSource::qr_text`]).

use crate::format::LocaleFormat;
use crate::page::{Cell, Section, Sheet, Style};
use base::i18n::{self, Language};
use base::sort::IndirectSort;
use ledger::{Hash, Subject, Time};
use systems::shared::goods::LocalText;

/// Prefix of the text in a document's QR code.
pub const CODE_PREFIX: &str = "sealroad:";

/// The ledger data that a document is based on.
#[derive(Clone, Debug)]
pub struct DocumentSource {
    /// The firm that generates it.
    pub by: LocalText,
    /// The subject it describes.
    pub subject: Subject,
    /// The record that it shows, if it shows a single one.
    pub record: Option<Hash>,
    /// The network's name.
    pub network: String,
    /// The network's id.
    pub network_id: Hash,
    /// Height of the newest block at generation.
    pub height: u64,
    /// The witnessed time of that block, which is the document's date.
    pub time: Time,
    /// The generating firm's offset from UTC at a given time, in seconds.
    pub utc_offset: fn(Time) -> i32,
    /// The records it was made from, oldest first.
    pub records: Vec<SourceRecord>,
    /// Evidence was requested and could not be obtained.
    pub evidence_omitted: bool,
}

/// A record that a document is based on.
#[derive(Clone, Debug)]
pub struct SourceRecord {
    /// RecordId.
    pub record: Hash,
    /// Its kind without the form: `logistics.arrived`.
    pub kind: String,
    /// The number of its subject.
    pub about: String,
    /// Its author.
    pub by: LocalText,
    /// Witnessed time.
    pub at: Time,
}

impl DocumentSource {
    /// The text of the QR code on the first page: [`CODE_PREFIX`], a RecordId or subject that the app's search finds,
    /// and a prefix of the network's id.
    #[must_use]
    pub fn qr_text(&self) -> String {
        let network = self.network_id.to_string();
        let about = self
            .record
            .map_or_else(|| self.subject.to_string(), |record| record.to_string());
        format!("{CODE_PREFIX}{about}?network={}", network.get(..16).unwrap_or(&network))
    }

    /// An empty sheet of this kind with the given issuers. If another firm generates it, it is marked as a copy, so
    /// that a carrier's is not mistaken for the seller's.
    pub fn new_sheet(&self, f: &LocaleFormat, kind: &str, number: &str, issuers: &[&LocalText]) -> Sheet {
        let title = format!("{} {number}", f.message(kind));
        let head = match issuers {
            [one] => f.localize(one),
            _ => "",
        };
        let copy = if self.is_generated_by(issuers) {
            String::new()
        } else {
            f.translate("copy", &[("by", f.localize(&self.by))])
        };
        let subtitle = Cell::new(Style::Muted, copy);
        Sheet::new(head, title.trim_end().to_owned(), subtitle)
    }

    /// Whether one of the issuers generated the document.
    fn is_generated_by(&self, issuers: &[&LocalText]) -> bool {
        issuers.contains(&&self.by)
    }

    /// The numbers of these records in the closing list; an unlisted record is shown by its first digits.
    pub fn record_numbers(&self, records: &[Hash]) -> String {
        let index = |record: &&Hash| {
            self.records
                .iter()
                .position(|source_record| source_record.record == **record)
        };
        let mut records: Vec<&Hash> = records.iter().collect();
        records.order_by_key(|record| index(record).unwrap_or(usize::MAX));
        let number = |record: &Hash| match index(&record) {
            Some(index) => (index + 1).to_string(),
            None => record.to_string().get(..8).unwrap_or_default().to_owned(),
        };
        records.into_iter().map(number).collect::<Vec<_>>().join(", ")
    }

    /// Appends the closing section: the source records and how to verify them.
    pub fn append_evidence_section(&self, sheet: &mut Sheet, f: &LocaleFormat, has_evidence: bool) {
        sheet.add_heading(f.message("evidence"));
        if self.evidence_omitted {
            sheet.add_text(f.message("evidence-omitted"));
        }
        sheet.add_text(f.message(if has_evidence { "check-enclosed" } else { "check" }));
        let network = self.network_id.to_string();
        let record = self.record.map(|record| record.to_string()).unwrap_or_default();
        let block = f.translate(
            "block",
            &[("height", &f.count(self.height)), ("time", &f.date_time(self.time))],
        );
        sheet.add_parties([
            f.labelled_cell("subject", Cell::new(Style::Muted, self.subject.to_string())),
            f.labelled_cell("record", Cell::new(Style::Muted, record)),
        ]);
        sheet.add_parties([
            f.labelled_cell(
                "network",
                Cell::from(self.network.as_str()).with_line(Style::Muted, network),
            ),
            f.labelled_cell("as-of", block),
        ]);
        let row = |(index, source_record): (usize, &SourceRecord)| {
            let what = i18n::translate(f.language, &format!("kinds.{}", source_record.kind), &[]);
            let about = if source_record.about.is_empty() {
                String::new()
            } else {
                let colon = if f.language == Language::Zh { "：" } else { ": " };
                format!("{colon}{}", source_record.about)
            };
            vec![
                (index + 1).to_string().into(),
                f.date_time(source_record.at).into(),
                Cell::from(f.localize(&source_record.by)).with_line(Style::Muted, what + &about),
                Cell::new(Style::Muted, source_record.record.to_string()),
            ]
        };
        let columns = vec![
            f.left_column(0.45, "no"),
            f.left_column(1.6, "when"),
            f.left_column(2.8, "said"),
            f.left_column(2.4, "record"),
        ];
        sheet.add_table(Section::table(
            columns,
            self.records.iter().enumerate().map(row).collect(),
        ));
    }
}
