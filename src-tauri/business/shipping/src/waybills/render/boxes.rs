//! The boxes and texts that transport documents share.

use super::Issuer;
use super::model::{Waybill, WaybillGoods};
use base::convert::in_language;
use chrono::{DateTime, FixedOffset, NaiveTime};
pub(super) use formats::gazetteer::days::day_at;
use formats::gazetteer::days::day_ending_at;
use print::format::LocaleFormat;
use print::letterhead::Letterhead;
use print::page::{Align, Cell, Paper, Section, SectionKind, Sheet, Style};
use systems::shared::goods::{EventTime, Place, Quantity};
use trade::papers::render::table::{NUMBER, TEXT, Table, WIDE, text};

/// The greatest width and height of the logo, in points.
const LOGO_BOUNDS: [u16; 2] = [90, 40];

/// The local time of an event in ISO 8601; only the day if it was given without a time.
pub(super) fn moment(at: &EventTime) -> String {
    let utc = DateTime::from_timestamp_millis(at.time.millis()).unwrap_or_default();
    let zone = at.zone.parse::<FixedOffset>();
    let local = zone.map_or(utc.naive_utc(), |zone| utc.with_timezone(&zone).naive_local());
    match day_ending_at(at.time) {
        Some(day) => day.to_string(),
        None if local.time() == NaiveTime::MIN => local.date().to_string(),
        None => local.format("%Y-%m-%d %H:%M").to_string(),
    }
}

/// The texts that are not empty, with this between them.
pub(super) fn joined<T: AsRef<str>>(texts: impl IntoIterator<Item = T>, separator: &str) -> String {
    let texts = texts.into_iter().map(|one| one.as_ref().to_owned());
    let texts: Vec<String> = texts.filter(|one| !one.is_empty()).collect();
    texts.join(separator)
}

pub(super) fn optional(value: &Option<String>) -> Cell {
    text(value.as_deref().unwrap_or_default())
}

/// Each container with its type and seal, then the other seals.
pub(super) fn equipment(waybill: &Waybill) -> String {
    let containers = waybill.containers.iter();
    let containers = containers.map(|one| joined([&one.number, &one.kind, &one.seal].into_iter().flatten(), " / "));
    joined(containers.chain([waybill.seals.join(", ")]), "\n")
}

pub(super) fn container_numbers(waybill: &Waybill) -> String {
    joined(waybill.containers.iter().filter_map(|one| one.number.as_ref()), "\n")
}

pub(super) fn seal_numbers(waybill: &Waybill) -> String {
    let seals = waybill.containers.iter().filter_map(|one| one.seal.as_ref());
    joined(seals.chain(&waybill.seals), "\n")
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FormHead {
    OurLetterhead,
    Plain,
}

impl Issuer {
    pub(super) fn format(&self) -> LocaleFormat {
        LocaleFormat::new(self.words.first)
    }

    /// An empty form with its title, below our letterhead if it is a document of ours.
    pub(super) fn start(&self, code: &str, number: &str, paper: Paper, head: FormHead) -> Sheet {
        let mut sheet = Sheet::form(&self.format().message(code), number, paper);
        if head == FormHead::OurLetterhead {
            let logo = Cell::default().with_picture(self.stationery.logo.as_ref(), LOGO_BOUNDS);
            let name = Cell::new(Style::Heading, self.words.local(&self.firm.name))
                .with_line(Style::Compact, self.contact())
                .aligned(Align::Centre);
            sheet.add_row(SectionKind::Text, &[1.0, 5.0, 1.0], vec![logo, name]);
        }
        sheet.add_form_title(Cell::new(Style::FormTitle, self.words.label(code)));
        sheet
    }

    /// Our address, telephone and e-mail on one line.
    pub(super) fn contact(&self) -> String {
        let lines = self.firm.address.as_deref().into_iter();
        joined(lines.chain(self.stationery.contact.lines()), " · ")
    }

    /// A box of a form: its number, if any, the label with the translation key `code`, and the value. The box is at
    /// least `lines` high, to leave room for writing.
    pub(super) fn field(&self, number: &str, code: &str, value: Cell, lines: usize) -> Cell {
        let filled: usize = value.lines.iter().map(|(_, line)| line.lines().count()).sum();
        let label = joined([number, self.words.label(code).as_str()], "  ");
        let room = vec![" "; lines.saturating_sub(filled)].join("\n");
        let cell = Cell::new(Style::Muted, label).with_lines_of(value);
        cell.with_line(Style::Compact, room)
    }

    /// A box with a label and a text.
    pub(super) fn fact(&self, code: &str, value: impl Into<String>) -> Cell {
        self.field("", code, text(value), 1)
    }

    /// `Label: value`; empty without a value.
    pub(super) fn line(&self, code: &str, value: &str) -> String {
        match value {
            "" => String::new(),
            _ => format!("{}: {value}", self.words.label(code)),
        }
    }

    pub(super) fn party(&self, firm: &Letterhead) -> Cell {
        Cell::new(Style::CompactStrong, self.words.local(&firm.name))
            .with_line(Style::Compact, firm.address.as_deref().unwrap_or_default())
            .with_line(Style::Compact, self.words.country(&firm.country))
    }

    /// A place with its country.
    pub(super) fn place(&self, place: Option<&Place>) -> String {
        place.map(|place| self.words.port(place)).unwrap_or_default()
    }

    /// `Xi'an – Duisburg`.
    pub(super) fn route(&self, waybill: &Waybill) -> String {
        let ends = waybill.origin().into_iter().chain(waybill.destination());
        joined(ends.map(|place| self.words.town(place)), " – ")
    }

    /// The names of the first few goods, in the first language.
    pub(super) fn goods_summary(&self, waybill: &Waybill) -> String {
        let names = waybill.goods.iter().take(3);
        let names = names.map(|goods| in_language(&goods.name, self.words.first));
        joined(names.chain((waybill.goods.len() > 3).then_some("…")), "; ")
    }

    pub(super) fn count(&self, count: u32) -> Cell {
        match count {
            0 => Cell::default(),
            _ => self.words.number(count, 0),
        }
    }

    /// `12,000 kg`; empty if unknown.
    pub(super) fn mass(&self, grams: Option<i64>) -> String {
        let kilograms = grams.map(|grams| format!("{}\u{a0}kg", self.format().kilograms(grams)));
        kilograms.unwrap_or_default()
    }

    /// `240 pcs`.
    pub(super) fn quantity(&self, quantity: &Quantity) -> String {
        let number = self.words.quantity(quantity.millionths().unwrap_or_default()).lines;
        let unit = self.format().message(&format!("unit.{:?}", quantity.unit));
        joined(number.into_iter().map(|(_, number)| number).chain([unit]), "\u{a0}")
    }

    /// The goods with their totals. `codes` are the headings of packages, package type, goods, mass and volume.
    pub(super) fn goods_table(&self, waybill: &Waybill, codes: [&str; 5]) -> Section {
        let words = self.words;
        let totals = waybill.totals;
        let [packages, kind, name, gross, volume] = codes;
        // What is unknown leaves room to be written by hand.
        let unknown = [WaybillGoods::default()];
        let or_blank = |cell: Cell| {
            if cell.is_empty() { text(" ") } else { cell }
        };
        let goods = if waybill.goods.is_empty() {
            &unknown[..]
        } else {
            &waybill.goods[..]
        };
        let mut table = Table::new(words, goods);
        table.add_plain(WIDE, name, |goods| or_blank(text(words.local(&goods.name))));
        table.add_plain(TEXT, "hs", |goods| optional(&goods.tariff));
        let kind_of = |goods: &WaybillGoods| match &goods.kind {
            Some(kind) => text(words.join(" / ", |f| f.package_kind(kind))),
            None => text(" "),
        };
        table.add_plain(TEXT, kind, kind_of);
        let count = |goods: &WaybillGoods| or_blank(self.count(goods.measures.packages));
        table.add(NUMBER, [packages, ""], count, self.count(totals.packages));
        let mass = |goods: &WaybillGoods| or_blank(words.mass(goods.measures.gross_grams, false));
        table.add(NUMBER, [gross, "kg"], mass, words.mass(totals.gross_grams, false));
        let cubic = |goods: &WaybillGoods| or_blank(words.volume(goods.measures.volume_mm3));
        table.add(NUMBER, [volume, "m³"], cubic, words.volume(totals.volume_mm3));
        let label = match waybill.packing.pallets.len() {
            0 => words.label("total"),
            count => words.join(" / ", |f| {
                f.translate("total-with-pallets", &[("count", &count.to_string())])
            }),
        };
        if name.starts_with("cmr.") {
            // The CMR numbers its boxes from the count of packages.
            table.move_to_front(kind);
            table.move_to_front(packages);
        }
        table.finish(label)
    }
}

/// The headings of [`Issuer::goods_table`] on a form that does not number them.
pub(super) const GOODS_HEADINGS: [&str; 5] = ["package-count", "package-type", "description", "gross-weight", "volume"];
