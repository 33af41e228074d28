//! Reads what an export says of an order as a whole: its day, its status and its recipient.

use super::sheet::{OrderRows, SheetRow, question, sense};
use crate::files::report::remark::Remark;
use chrono::NaiveDate;
use formats::answers::{Question, question_id};
use formats::dates::ParsedDate;
use formats::table::Cell;
use formats::values::{self, CodeWarning};
use formats::{countries, dates, places, postcodes};
use ledger::Time;
use std::collections::BTreeSet;
use trade::consumers::types::{Consumer, ParcelNumbers, ShopSale};
use workspace::query::days;

const STATUS_TOPIC: &str = "shop-status";
/// What a shop's status word can mean. `closed` is shipped or cancelled, and `neutral` says nothing of the status.
const STATUS_SENSES: [&str; 8] = [
    "unpaid",
    "held",
    "paid",
    "shipped",
    "cancelled",
    "refunded",
    "closed",
    "neutral",
];

/// In the order in which an order passes through them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Status {
    Unpaid,
    /// Paid, but on hold in the shop.
    Held,
    Paid,
    Shipped,
    Cancelled,
}

impl Status {
    pub(super) const ALL: [Self; 5] = [Self::Unpaid, Self::Held, Self::Paid, Self::Shipped, Self::Cancelled];

    pub(super) const fn name(self) -> &'static str {
        ["unpaid", "held", "paid", "shipped", "cancelled"][self as usize]
    }

    pub(super) const fn of(sale: &ShopSale) -> Self {
        match (sale.is_cancelled, sale.is_shipped_elsewhere, sale.is_paid) {
            (true, ..) => Self::Cancelled,
            (_, true, _) => Self::Shipped,
            (.., true) if sale.is_on_hold.is_some() => Self::Held,
            (.., true) => Self::Paid,
            _ => Self::Unpaid,
        }
    }

    /// Sets the sale's flags. A cancellation keeps whether it had been paid or shipped.
    pub(super) fn apply(self, sale: &mut ShopSale) {
        sale.is_cancelled = self == Self::Cancelled;
        sale.is_on_hold = (self == Self::Held).then_some(true);
        if !sale.is_cancelled {
            sale.is_paid = self != Self::Unpaid;
            sale.is_shipped_elsewhere = self == Self::Shipped;
        }
    }
}

pub(super) struct Head {
    pub(super) platform_id: Option<String>,
    pub(super) day: Option<String>,
    pub(super) status: Status,
    /// Its status says that all was paid back.
    pub(super) is_refunded: bool,
    pub(super) country: Option<String>,
    pub(super) consumer: Consumer,
    pub(super) numbers: Vec<ParcelNumbers>,
    /// The number under which import VAT is paid through the EU's Import One-Stop Shop.
    pub(super) ioss: Option<String>,
}

/// Whether a spreadsheet has rounded a long number to scientific notation, such as `1.23E+15`.
fn has_lost_digits(cell: &Cell) -> bool {
    values::whole_digits(&cell.text).is_none() && values::parse_code(cell).1 == Some(CodeWarning::Scientific)
}

impl OrderRows<'_> {
    /// Makes the order wait for the open questions about the file or its rows.
    pub(super) fn note_holds(&self) {
        for (topic, value, column) in self.export.answers.holds(self.first_row) {
            self.errors
                .borrow_mut()
                .push((self.first_row, Remark::open_question("", topic, &value, &column)));
        }
    }

    pub(super) fn head(&self) -> Head {
        // An order in several parcels is only as far as the last of them.
        let status = self.rows.iter().filter_map(|row| self.status(row)).min();
        // Reading the statuses may have raised a question that holds this order.
        self.note_holds();
        match self.cell("number") {
            // The order already waits, and the file lacks the whole column, so a further error would tell nothing.
            None if self.has_errors() && !self.export.has("number") => {}
            None => self.refuse(self.first_row, "number", "", "import.missing"),
            Some(cell) if has_lost_digits(&cell) => {
                self.refuse(self.first_row, "number", &cell.text, "import.shop.number-rounded")
            }
            Some(_) => {}
        }
        let is_billing = self.cell("address").is_none() && self.cell("billing_address").is_some();
        let prefix = if is_billing { "billing_" } else { "" };
        let country = self.text(&format!("{prefix}country")).and_then(|text| {
            countries::parse_cell(&text)
                .or_else(|| self.ask("country", question("country", &text, &[]), countries::parse_cell))
        });
        let (status, is_refunded) = status.unwrap_or_else(|| {
            self.refuse(self.first_row, "status", "", "import.missing");
            (Status::Unpaid, false)
        });
        Head {
            platform_id: self.code(self.cell("platform_id")),
            day: self.day(),
            status,
            is_refunded,
            consumer: self.consumer(prefix, country.as_deref().unwrap_or_default()),
            country,
            numbers: self.numbers(),
            ioss: self.text("ioss").filter(|text| trade::consumers::is_ioss_number(text)),
        }
    }

    /// A parcel has one tracking number: the first. The user is told of the others.
    pub(super) fn first_number<'n>(
        &self,
        mut all: impl Iterator<Item = &'n ParcelNumbers>,
    ) -> Option<&'n ParcelNumbers> {
        let first = all.next();
        let others = Vec::from_iter(all.filter_map(|numbers| numbers.tracking.as_deref()));
        if !others.is_empty() {
            self.warn("", &others.join(", "), "import.shop.more-tracking");
        }
        first
    }

    /// Reads an optional code. One that is unreadable, masked with `**` or rounded is left out.
    pub(super) fn code(&self, cell: Option<Cell>) -> Option<String> {
        let cell = cell.filter(|cell| !cell.broken && !cell.text.contains("**"))?;
        if has_lost_digits(&cell) {
            self.warn("", &cell.text, "import.shop.code-rounded");
            return None;
        }
        Some(values::whole_digits(&cell.text).unwrap_or(cell.text))
    }

    fn day(&self) -> Option<String> {
        let cell = self.cell("ordered").or_else(|| self.cell(self.export.day_field()))?;
        let date = dates::parse_cell(&cell).filter(|date| date.has_year);
        let code = if date.is_some() {
            "import.date-ambiguous"
        } else {
            "import.bad-date"
        };
        let day = date.and_then(|date| self.firm_day(&date));
        if day.is_none() {
            self.refuse(self.first_row, "ordered", &cell.text, code);
        }
        day.map(|day| day.to_string())
    }

    /// The day on which the shop has shipped the order, if the export states it clearly.
    pub(super) fn shipping_day(&self) -> Option<NaiveDate> {
        let cell = self.cell("shipped_at")?;
        let date = dates::parse_cell(&cell).filter(|date| date.has_year)?;
        self.firm_day(&date)
    }

    /// The day of a date in the firm's time zone, in which its periods count. Amazon, for one, reports in UTC.
    pub(super) fn firm_day(&self, date: &ParsedDate) -> Option<NaiveDate> {
        let written = date.day(&self.export.date_orders)?;
        let Some((time, offset)) = date.time.zip(date.offset) else {
            return Some(written);
        };
        let utc = written.and_time(time).checked_sub_signed(offset)?;
        let moment = Time::from_millis(utc.and_utc().timestamp_millis());
        Some(moment.map_or(written, days::day_of))
    }

    /// What a status word means. A known word is proposed for confirmation, and an unknown one is asked about.
    fn status_sense(&self, word: &str) -> Option<&'static str> {
        let parse = |answer: &str| STATUS_SENSES.into_iter().find(|sense| *sense == answer);
        let asked = Question {
            row: Some(self.first_row),
            accepts_text: false,
            ..question(STATUS_TOPIC, word, &STATUS_SENSES)
        };
        match sense(word).and_then(parse) {
            Some(proposal) => parse(
                self.export
                    .answers
                    .propose(asked, proposal)
                    .as_deref()
                    .unwrap_or(proposal),
            ),
            None => self.ask("status", asked, parse),
        }
    }

    /// The sense of a line's own status. What the firm has said of the word for orders holds here too.
    pub(super) fn line_sense(&self, word: &str) -> Option<&'static str> {
        let answer = self.export.answers.answer_to(&question_id(STATUS_TOPIC, word));
        STATUS_SENSES
            .into_iter()
            .find(|sense| answer.as_deref() == Some(*sense))
            .or_else(|| sense(word))
    }

    /// The status that a row reports, and whether it says "refunded". None if its status cell is empty, as on the
    /// further rows of an order.
    fn status(&self, row: &SheetRow) -> Option<(Status, bool)> {
        let words = self.export.cells(row, "status");
        if words.is_empty() && self.export.has("status") {
            return None;
        }
        let senses: Vec<&str> = words.iter().filter_map(|word| self.status_sense(&word.text)).collect();
        let says = |sense: &str| senses.contains(&sense);
        let has = |field: &str| self.cell(field).is_some();
        let is_by_platform = self
            .text("fulfilled_by")
            .is_some_and(|text| sense(&text) == Some("platform"));
        let is_unpaid = !has("paid_at") && self.export.has("paid_at");
        // In a `by-status` layout, the shipping date may be that of a part, so only the status word counts.
        let goes_by_date = self.export.has("shipped_at") && !self.export.layout.has_trait("by-status");
        let was_never_sent = is_unpaid || (goes_by_date && !has("shipped_at"));
        // The furthest step wins. A hold without a sign of payment awaits the payment, and an order of which the export
        // says nothing counts as paid.
        let status = if says("cancelled") || has("cancelled_at") || (says("closed") && was_never_sent) {
            Status::Cancelled
        } else if says("shipped") || says("closed") || (goes_by_date && has("shipped_at")) || is_by_platform {
            Status::Shipped
        } else if says("held") && !says("unpaid") && (says("paid") || has("paid_at")) {
            Status::Held
        } else if says("unpaid") || says("held") || (is_unpaid && !says("paid")) {
            Status::Unpaid
        } else {
            Status::Paid
        };
        Some((status, says("refunded")))
    }

    /// Reads the recipient. `prefix` is `billing_` to read the billing address, and else empty.
    fn consumer(&self, prefix: &str, country: &str) -> Consumer {
        let parts = |field: &str| -> Vec<String> {
            let cells = self.cells(&format!("{prefix}{field}"));
            if let Some(cell) = cells.iter().find(|cell| cell.broken) {
                self.refuse(
                    self.first_row,
                    field.trim_end_matches("_2"),
                    &cell.text,
                    "import.cell-unreadable",
                );
            }
            // Marketplaces mask the recipient of an order that is not to be shipped now.
            cells
                .into_iter()
                .map(|cell| cell.text)
                .filter(|text| !text.contains("**"))
                .collect()
        };
        let text = |field: &str| parts(field).join(" ");
        let mut first = text("address");
        let house = text("house");
        let mut street = parts("address_2");
        if !first.is_empty() {
            if !house.is_empty() && !first.split([' ', ',']).any(|word| word == house) {
                first = format!("{first} {house}");
            }
            street.insert(0, first);
        }
        let town = text("city");
        let written = text("postcode");
        // Spreadsheets put an apostrophe before a number kept as text, and `.0` after one that is not.
        let written = written.trim_start_matches('\'').trim_end_matches(".0");
        let mut postcode = postcodes::with_zeros(written, country);
        // A short postcode beside a foreign town more likely means that the country is wrong.
        if postcode != written && places::is_only_abroad(&town, country) {
            written.clone_into(&mut postcode);
        }
        if !street.is_empty() && !postcodes::is_possible(&postcode, country) {
            self.warn("postcode", &postcode, "import.postcode-impossible");
        }
        Consumer {
            new_address: None,
            shipping_method: self.text("shipping_method"),
            name: text("recipient"),
            company: text("company"),
            street,
            postcode,
            town,
            region: text("state"),
            email: self.code(self.cell("email")).unwrap_or_default(),
            phone: self.code(self.cell("phone")).unwrap_or_default(),
            note: self
                .text("remarks")
                .unwrap_or_default()
                .replace(char::REPLACEMENT_CHARACTER, "?"),
        }
    }

    /// Each tracking number once, from all rows.
    fn numbers(&self) -> Vec<ParcelNumbers> {
        let mut all = Vec::new();
        let mut seen = BTreeSet::new();
        for row in &self.rows {
            let text = self.code(self.export.cell(row, "tracking")).unwrap_or_default();
            let mut carrier = self
                .export
                .cell(row, "carrier")
                .or_else(|| self.cell("carrier"))
                .map(|cell| cell.text);
            // In `DHL: 123; 456`, the carrier holds for the numbers that follow it.
            for part in text.split([',', ';', '，', '；', '、', '|', '\n']) {
                let (name, rest) = part.split_once([':', '：']).unzip();
                carrier = name.map(|name| name.trim().to_owned()).or(carrier);
                let numbers = tracking_numbers(rest.unwrap_or(part)).into_iter();
                all.extend(
                    numbers
                        .filter(|number| !number.is_empty() && seen.insert((*number).to_owned()))
                        .map(|number| ParcelNumbers {
                            carrier: carrier.clone(),
                            tracking: Some(number.to_owned()),
                            ..ParcelNumbers::default()
                        }),
                );
            }
        }
        all
    }
}

/// Splits a text into its long tracking numbers. Without any, it is one number written in short groups.
fn tracking_numbers(text: &str) -> Vec<&str> {
    let words = text.split([' ', ':', '：']);
    let long = Vec::from_iter(words.filter(|word| word.len() > 10 && word.contains(char::is_numeric)));
    if long.is_empty() { vec![text.trim()] } else { long }
}
