//! The Universal Postal Union's customs declarations CN22 and CN23, in English, which every post accepts.
//!
//! The IOSS number is not printed: whoever reads it could import on the shop's account.

use super::Parcel;
use super::printer::{CodedSheet, Printer, barcode_room};
use crate::declare::boxes::{self, ParcelBox};
use crate::declare::dangerous_goods;
use crate::declare::postal::PostalReader;
use crate::selection::problem;
use base::error::Result;
use base::i18n::Language;
use customs::trade_documents::{DeclarationDocument, DeclaredLine};
use formats::decimal::Decimal;
use print::format::LocaleFormat;
use print::page::{Cell, Paper, Section, SectionKind, Sheet, Style, fitted_column, left_column};
use std::collections::BTreeSet;
use systems::shared::goods::PartyRef;
use systems::shared::money::minor_digits;
use trade::orders::letterhead::letterhead;
use workspace::query::names::number_of;
use workspace::query::parallel::read_each;

/// CN22 covers letter post up to 300 SDR. These amounts are rounded well down, since rates move and CN23 is never wrong.
#[rustfmt::skip]
const CN22_VALUES: [(&str, u32); 14] = [
    ("EUR", 330), ("USD", 380), ("GBP", 280), ("CHF", 300), ("CNY", 2_600), ("PLN", 1_350), ("SEK", 3_400),
    ("DKK", 2_450), ("NOK", 3_500), ("CZK", 7_800), ("HUF", 115_000), ("RON", 1_650), ("CAD", 500), ("AUD", 530),
];
const CN22_KILOGRAMS: u32 = 2;
/// More would not fit the label.
const CN22_LINES: usize = 5;
const KILOGRAM_DIGITS: u8 = 3;
/// The UN/ECE code of the unit "piece", which is not printed.
const PIECE: &str = "H87";
const CERTIFICATION: &str = "I, the undersigned, whose name and address are given on the item, certify that the \
    particulars given in this declaration are correct and that this item does not contain any dangerous article or \
    articles prohibited by legislation or by postal or customs regulations.";
/// Replaces [`CERTIFICATION`], and is followed by the entries of the goods.
const DANGEROUS_GOODS_CERTIFICATION: &str = "I, the undersigned, whose name and address are given on the item, certify \
    that the particulars given in this declaration are correct and that this item contains these dangerous goods:";

struct PostalForm<'a> {
    parcel: &'a Parcel,
    packed: ParcelBox,
    document: DeclarationDocument,
}

/// Prints one form for each box that crosses a customs border: CN22 where it suffices, else CN23. Parcel post always
/// needs CN23, and dangerous goods need its room.
pub(super) fn print(printer: &mut Printer<'_>, parcels: &[Parcel], is_parcel_post: bool) -> Result<()> {
    let workspace = printer.workspace;
    let format = LocaleFormat::new(Language::En);
    let us = letterhead(workspace, &PartyRef::Party(workspace.party()), None)?;
    let packs = customs::cases::packs(workspace)?;
    let pending = workspace.pending();
    let mut reader = PostalReader::new(workspace, &packs)?;
    let mut forms = Vec::new();
    let shipped = Vec::from_iter(parcels.iter().filter(|parcel| parcel.order.shipment.is_some()));
    let needs_form = read_each(&shipped, |parcel| {
        Ok(is_parcel_post || parcel.single.route(&pending)?.needs_postal_form())
    })?;
    let abroad = shipped.iter().zip(needs_form);
    let abroad: Vec<&Parcel> = abroad
        .filter_map(|(parcel, needs_form)| needs_form.then_some(*parcel))
        .collect();
    let boxes = boxes::complete(&pending, abroad.iter().map(|parcel| &parcel.single))?;
    let mut leads = BTreeSet::new();
    for (&parcel, packed) in abroad.iter().zip(boxes) {
        let packed = packed?;
        // A box may hold several orders. It gets one form, under its lead order, and none if their values have no
        // total.
        if !packed.has_total() {
            let reason = printer.text("mixed-box", &[]);
            printer.reply.problems.push(problem(&parcel.order, reason));
        } else if leads.insert(packed.lead.order.clone()) {
            let document = reader.read(&packed)?;
            forms.push(PostalForm {
                parcel,
                packed,
                document,
            });
        }
    }
    printer.note("no-border", shipped.len() - abroad.len());
    if forms.is_empty() {
        return Ok(());
    }
    let sender = reader.sender(format.localize(&us.name), us.address.as_deref().unwrap_or_default())?;
    let sender = format!("{sender}\n{}", format.country(&us.country));
    printer.reply.gaps = reader.gaps();
    let (cn22, cn23): (Vec<_>, Vec<_>) = forms
        .into_iter()
        .partition(|form| !is_parcel_post && form.parcel.dangerous_goods.is_empty() && fits_cn22(&form.document));
    for (name, paper, forms) in [("CN22", Paper::Label, cn22), ("CN23", Paper::Portrait, cn23)] {
        let extra_size = if paper == Paper::Label { 0 } else { 4 };
        let layout = Layout {
            name,
            paper,
            sender: &sender,
            format,
            small: Style::Label(12 + extra_size, false),
            plain: Style::Label(15 + extra_size, false),
        };
        printer.write(name, Language::En, &forms, |form| layout.sheet(form))?;
    }
    Ok(())
}

/// Whether value, weight and lines are known to be within the limits of the short form. A currency without a known
/// limit gets CN23.
fn fits_cn22(document: &DeclarationDocument) -> bool {
    let limit = CN22_VALUES
        .iter()
        .find(|(currency, _)| document.currency.as_deref() == Some(*currency));
    limit
        .zip(total_value(document))
        .is_some_and(|(&(_, most), value)| value <= Decimal::from(most))
        && gross_mass(document).is_some_and(|mass| mass <= Decimal::from(CN22_KILOGRAMS))
        && document.lines.len() <= CN22_LINES
}

/// Zero stands for an unknown value or mass.
fn known(value: Option<Decimal>) -> Option<Decimal> {
    value.filter(|value| *value > Decimal::ZERO)
}

/// Unknown if the value of any line is.
fn total_value(document: &DeclarationDocument) -> Option<Decimal> {
    known(document.goods).filter(|_| document.lines.iter().all(|line| known(line.total).is_some()))
}

/// Unknown if the mass of any line or of the packaging is.
fn gross_mass(document: &DeclarationDocument) -> Option<Decimal> {
    known(document.gross).filter(|_| document.lines.iter().all(|line| known(line.net).is_some()))
}

struct Layout<'a> {
    name: &'a str,
    paper: Paper,
    sender: &'a str,
    format: LocaleFormat,
    small: Style,
    plain: Style,
}

impl Layout<'_> {
    /// A box; an empty one has room to be filled in by hand.
    fn field(&self, label: &str, value: &str) -> Cell {
        Cell::new(self.small, label).with_line(self.plain, if value.is_empty() { " " } else { value })
    }

    fn figure(&self, value: Option<Decimal>, digits: u8) -> String {
        let minor = known(value).and_then(|value| value.rounded(digits.into()).to_minor(digits.into()));
        minor
            .map(|minor| self.format.decimal(minor.into(), digits.into(), true))
            .unwrap_or_default()
    }

    fn sheet(&self, form: &PostalForm<'_>) -> CodedSheet {
        let PostalForm {
            parcel,
            packed,
            document,
        } = form;
        let order = &packed.lead;
        let sale = &order.sale;
        let numbers = Vec::from_iter(packed.orders().map(|own| number_of(&own.order)));
        let number = number_of(&order.order);
        let tracking = order.numbers.tracking.clone();
        let mut sheet = Sheet::form(self.name, &number, self.paper);
        let title = Cell::new(Style::Label(24, true), format!("CUSTOMS DECLARATION {}", self.name));
        sheet.add_row(
            SectionKind::Title,
            &[1.0],
            vec![title.with_line(self.small, "May be opened officially")],
        );
        if let Some(tracking) = &tracking {
            sheet.add_text(barcode_room().with_line(self.plain, format!("Item no. {tracking}")));
        }
        sheet.add_boxes(
            &[1.0; 2],
            vec![self.field("From", self.sender), self.field("To", &parcel.address())],
        );
        sheet.add_boxes(
            &[1.0; 2],
            vec![
                self.field("Category of item", "Sale of goods"),
                self.field("Sender's reference", &numbers.join(", ")),
            ],
        );
        sheet.add_table(self.contents(document, &sale.currency));
        sheet.add_boxes(&[1.0; 2], self.totals(document, &sale.currency));
        // Only CN23, which is printed on a full page, has these boxes.
        if self.paper != Paper::Label {
            self.add_cn23_boxes(&mut sheet, packed);
        }
        let day = order
            .shipped_at
            .map(|time| self.format.local_day(time))
            .unwrap_or_default();
        let certification = if parcel.dangerous_goods.is_empty() {
            Cell::new(self.small, CERTIFICATION)
        } else {
            Cell::new(self.small, DANGEROUS_GOODS_CERTIFICATION)
                .with_line(self.plain, dangerous_goods::entries(&parcel.dangerous_goods))
        };
        let signature = certification.with_lines_of(self.field("Date and sender's signature", &format!(" \n{day}")));
        sheet.add_boxes(&[1.0], vec![signature]);
        CodedSheet {
            sheet,
            footer: number,
            barcode: tracking,
            qr: None,
        }
    }

    fn add_cn23_boxes(&self, sheet: &mut Sheet, packed: &ParcelBox) {
        let order = &packed.lead;
        let contact = order.consumer.as_ref().map_or("", |person| &person.phone);
        let postage = self.format.money(packed.freight(), &order.sale.currency);
        for row in [
            [("Postal charges/fees", &*postage), ("Addressee's telephone", contact)],
            [
                ("Comments (quarantine, inspection or other restrictions)", ""),
                ("Office of origin/date of posting", ""),
            ],
            [
                ("Numbers of licences, certificates and invoice", ""),
                ("Importer's reference", ""),
            ],
        ] {
            sheet.add_boxes(&[1.0; 2], row.map(|(label, value)| self.field(label, value)).into());
        }
    }

    fn totals(&self, document: &DeclarationDocument, currency: &str) -> Vec<Cell> {
        let gross = self.figure(gross_mass(document), KILOGRAM_DIGITS);
        let value = self.figure(total_value(document), minor_digits(currency));
        vec![
            self.field("Total gross weight (kg)", &gross),
            self.field(&format!("Total value ({currency})"), &value),
        ]
    }

    fn contents(&self, document: &DeclarationDocument, currency: &str) -> Section {
        let row = |line: &DeclaredLine| {
            let unit = line.unit.as_deref().filter(|unit| *unit != PIECE);
            let unit = unit.map(|unit| format!(" {}", self.format.message(&format!("unit.{unit}"))));
            let cells = [
                line.description.clone().unwrap_or_default(),
                line.quantity.unwrap_or_default().to_string() + &unit.unwrap_or_default(),
                self.figure(line.net, KILOGRAM_DIGITS),
                self.figure(line.total, minor_digits(currency)),
                line.tariff.clone().unwrap_or_default(),
                line.origin.clone().unwrap_or_default(),
            ];
            cells.map(|text| Cell::new(self.plain, text)).into()
        };
        let text = fitted_column(false);
        let figure = fitted_column(true);
        let value = format!("Value\n({currency})");
        let head = [
            "Detailed description of contents",
            "Qty",
            "Net\n(kg)",
            &value,
            "HS tariff\nnumber",
            "Origin",
        ];
        let head = head.map(|name| Cell::new(self.small, name));
        Section::ruled(
            vec![left_column(1.0), figure, figure, figure, text, text],
            head.into(),
            document.lines.iter().map(row).collect(),
        )
    }
}
