//! Lays out the papers of a recall: the letter to a customer, the notice for consumers (Regulation (EU) 2023/988,
//! Article 36) and the report.

use super::types::{RecallAmount, RecallHolding, RecallPage, RecallTotals};
use super::wording::Wording;
use crate::impact::types::ImpactLine;
use base::error::Result;
use base::i18n::{Language, translate};
use formats::serial_ranges::{run_text, runs_of};
use ledger::{Subject, Time};
use print::form;
use print::format::LocaleFormat;
use print::letterhead::Letterhead;
use print::page::{Align, Cell, Paper, Section, SectionKind, Sheet, Style, fitted_column, left_column};
use print::picture::Picture;
use print::writer::{self, PdfMetadata};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{LocalText, Quantity, Unit};
use trade::papers::render::Stationery;

/// The greatest width and height of pictures, in points.
const LOGO_BOUNDS: [u16; 2] = [90, 40];
const PRODUCT_BOUNDS: [u16; 2] = [110, 110];
const SEAL_BOUNDS: [u16; 2] = [110, 70];
/// The most ranges of serial numbers that are printed for one line of a letter or report.
const MAX_RANGES: usize = 20;

/// A recall with all the data needed to write its papers.
pub(crate) struct RecallPapers<'a> {
    pub(crate) page: &'a RecallPage,
    pub(crate) firm: Letterhead,
    pub(crate) stationery: Stationery,
    /// By product.
    pub(crate) pictures: BTreeMap<Subject, Picture>,
    /// By product.
    pub(crate) gtins: BTreeMap<Subject, String>,
    pub(crate) time: Time,
    /// What a letter embeds.
    pub(crate) evidence: Option<&'a [u8]>,
    /// Goods that consumers may have without a shipment of ours. A line without a lot stands for all lots.
    pub(crate) untraced: Vec<ImpactLine>,
}

fn plus(first: &Quantity, second: &Quantity) -> Quantity {
    let unit = first.unit;
    Quantity::from_millionths(
        first.millionths_in(unit).saturating_add(second.millionths_in(unit)),
        unit,
    )
}

fn text(text: impl Into<String>) -> Cell {
    Cell::new(Style::Compact, text)
}

fn quantity_text(f: &LocaleFormat, quantity: &Quantity) -> String {
    f.quantity(quantity).lines.into_iter().map(|(_, line)| line).collect()
}

/// The message of a variant that is serialised as a code.
fn named(f: &LocaleFormat, prefix: &str, code: impl Serialize) -> String {
    let key = format!("{prefix}.{}", serde_json::json!(code).as_str().unwrap_or_default());
    translate(f.language, &key, &[])
}

fn product_cell(f: &LocaleFormat, name: &LocalText, article: &str) -> Cell {
    Cell::new(Style::CompactStrong, f.localize(name)).with_line(Style::Compact, article)
}

fn day_of(line: &ImpactLine) -> Option<&String> {
    line.shipment.as_ref()?.day.as_ref()
}

fn day_text(f: &LocaleFormat, day: Option<&String>) -> String {
    day.map(|day| f.long_date(day)).unwrap_or_default()
}

/// Serial numbers as ranges, in order.
fn ranges<'a>(serials: impl IntoIterator<Item = &'a String>) -> Vec<String> {
    let distinct: BTreeSet<&String> = serials.into_iter().collect();
    let runs = runs_of(distinct.into_iter().cloned().collect());
    runs.iter().map(|run| run_text(run, " – ")).collect()
}

/// Whether a letter or report refers to a spreadsheet for the serial numbers of a line.
pub(crate) fn needs_spreadsheet(line: &ImpactLine) -> bool {
    ranges(&line.serials).len() > MAX_RANGES
}

fn serials_text(f: &LocaleFormat, line: &ImpactLine) -> String {
    if needs_spreadsheet(line) {
        f.translate(
            "recall.serials-listed",
            &[("number", &f.count(line.serials.len() as u64))],
        )
    } else {
        ranges(&line.serials).join(", ")
    }
}

fn lines_table(f: &LocaleFormat, lines: &[ImpactLine]) -> Section {
    let row = |line: &ImpactLine| {
        let shipment = line.shipment.as_ref().map(|one| {
            let numbers = one
                .orders
                .iter()
                .chain(&one.reference)
                .chain(one.containers.iter().flatten());
            let numbers: BTreeSet<&str> = numbers.map(String::as_str).collect();
            text(one.number.as_str()).with_line(Style::Muted, Vec::from_iter(numbers).join("\n"))
        });
        let returned = (line.returned.value > 0).then(|| text(quantity_text(f, &line.returned)));
        vec![
            product_cell(f, &line.goods.name, &line.goods.article),
            text(line.goods.numbers()).with_line(Style::Muted, serials_text(f, line)),
            shipment.unwrap_or_default(),
            text(day_text(f, day_of(line))).with_line(Style::Compact, named(f, "impact.stage", line.stage)),
            returned.unwrap_or_default(),
            text(quantity_text(f, &line.quantity)),
        ]
    };
    let columns = vec![
        f.left_column(1.5, "recall.product"),
        f.left_column(1.0, "lot"),
        f.left_column(1.0, "shipment"),
        (fitted_column(false), f.message("date")),
        (fitted_column(true), f.message("recall.returned")),
        (fitted_column(true), f.message("quantity")),
    ];
    Section::grid(columns, lines.iter().map(row).collect())
}

fn reported_text(f: &LocaleFormat, totals: &RecallTotals) -> String {
    let list = |quantities: &[Quantity]| {
        let texts: Vec<String> = quantities.iter().map(|one| quantity_text(f, one)).collect();
        if texts.is_empty() {
            "0".to_owned()
        } else {
            texts.join(" + ")
        }
    };
    let values = [
        ("stock", list(&totals.in_stock)),
        ("sent", list(&totals.sent_on)),
        ("firms", f.count(totals.firms)),
        ("acknowledged", f.count(totals.acknowledged)),
        ("recovered", list(&totals.recovered)),
    ];
    let values = values.each_ref().map(|(name, value)| (*name, value.as_str()));
    translate(f.language, "recall.reported", &values)
}

impl RecallPapers<'_> {
    /// The letter to a customer, followed by the notice for its own customers. Neither shows what others received.
    pub(crate) fn letter(&self, customer: &RecallHolding, to: &Letterhead, language: Language) -> Result<Vec<u8>> {
        let f = &LocaleFormat::new(language);
        let wording = Wording(language.tag());
        let mut holders = self.page.holdings.possible_holders.iter().flatten();
        let holder = holders.find(|holder| holder.id == customer.id);
        let possible: &[ImpactLine] = holder.map(|holder| holder.lines.as_slice()).unwrap_or_default();
        let products = BTreeSet::from_iter(possible.iter().map(|line| &line.goods.product));
        let untraced = self
            .untraced
            .iter()
            .filter(|line| products.contains(&line.goods.product));
        let notice = self.notice_sheet(wording, customer.lines.iter().chain(untraced));
        // Our own web shop stands for consumers, who get the notice and no dealer's letter.
        if customer.is_shop.is_some() {
            return form::to_pdf(&notice, language, self.time, None);
        }
        let mut sheet = self.start(f, &wording.title(&self.page.summary.terms));
        let facts = f.labelled_cell("recall.number", self.page.summary.number.as_str());
        let facts = facts.with_lines_of(f.labelled_cell("date", f.local_date(self.time)));
        sheet.add_parties([to.to_cell(f), facts.aligned(Align::Right)]);
        if !customer.lines.is_empty() {
            sheet.add_text(f.message("recall.opening"));
            sheet.add_table(lines_table(f, &customer.lines));
        }
        for amount in &super::holdings::amounts_held(customer) {
            let quantity = quantity_text(f, &amount.affected);
            let name = f.localize(&amount.name);
            let total = f.translate("recall.total", &[("name", name), ("quantity", &quantity)]);
            sheet.add_text(Cell::new(Style::Strong, total));
        }
        if !possible.is_empty() {
            sheet.add_text(f.message("recall.opening-possible"));
            sheet.add_table(lines_table(f, possible));
        }
        self.add_terms(&mut sheet, f);
        sheet.add_heading(f.message("recall.request"));
        sheet.add_text(f.message("recall.request-text"));
        let blank = |code: &str| Cell::new(Style::Muted, f.message(code)).with_line(Style::Plain, " \n ");
        let reply = ["recall.reply-stock", "recall.reply-sold", "recall.reply-signed"];
        sheet.add_boxes(&[1.0, 1.0, 1.4], reply.map(blank).into());
        self.add_signature(&mut sheet, f);
        form::all_to_pdf(&[sheet, notice], language, self.time, self.evidence)
    }

    /// The notice about all goods that have left us. It names no customer and no quantity.
    pub(crate) fn notice(&self, wording: Wording<'_>) -> Result<Vec<u8>> {
        let holdings = &self.page.holdings;
        // A retailer records no sales, so its own stock says which goods it has sold. We may be one if we have no
        // customers or pass on a supplier's notice.
        let own = holdings.customers.is_empty() || self.page.summary.supplier.is_some();
        let holders = holdings.customers.iter().chain(own.then_some(&holdings.own));
        let sheet = self.notice_sheet(wording, holders.flat_map(|holder| &holder.lines).chain(&self.untraced));
        let meta = PdfMetadata {
            language: wording.language(),
            time: self.time,
            code: None,
            evidence: None,
        };
        writer::write(&sheet, &[sheet.title.clone(), wording.translate("paper.page")], &meta)
    }

    /// The report on the progress so far, which becomes the closing report.
    pub(crate) fn report(&self, language: Language) -> Result<Vec<u8>> {
        let f = &LocaleFormat::new(language);
        let page = self.page;
        let title = page
            .closing
            .as_ref()
            .map_or("recall.report", |_| "recall.closing-report");
        let mut sheet = self.start(f, &f.message(title));
        let day = |time: &str| time.parse().map(|time| f.local_date(time)).unwrap_or_default();
        let hazard = named(f, "values.hazard", page.summary.terms.hazard);
        let status = named(f, "recall.status", page.summary.status);
        let ended = page.closing.as_ref().map(|closing| day(&closing.at));
        sheet.add_facts(vec![
            f.labelled_cell("recall.number", page.summary.number.as_str()),
            f.labelled_cell(
                "recall.stage",
                Cell::from(status).with_line(Style::Plain, ended.unwrap_or_default()),
            ),
            f.labelled_cell("date", f.local_date(self.time)),
            f.labelled_cell("recall.started", day(&page.summary.since)),
            f.labelled_cell("recall.hazard", hazard),
            f.labelled_cell("recall.lots", page.holdings.balances.len().to_string()),
        ]);
        self.add_terms(&mut sheet, f);
        if let Some(closing) = &page.closing {
            sheet.add_heading(f.message("recall.conclusion"));
            sheet.add_text(closing.note.as_str());
        }
        sheet.add_heading(f.message("recall.result"));
        sheet.add_table(self.result_table(f, language));
        sheet.add_heading(translate(language, "recall.balance.title", &[]));
        sheet.add_table(super::balance_table::table(f, language, &page.holdings.balances));
        for holder in &page.holdings.possible {
            let title = translate(language, "unknown-lots.possible-holders", &[]);
            sheet.add_heading(format!("{} · {title}", f.localize(&holder.name)));
            sheet.add_text(named(f, "recall.answer", holder.answer));
            sheet.add_table(progress_table(f, language, holder.amounts.iter()));
            sheet.add_text(holder.note.as_str());
        }
        for holder in self.holders().filter(|holder| !holder.lines.is_empty()) {
            sheet.add_heading(format!("{} · {}", f.localize(&holder.name), f.country(&holder.country)));
            if holder.id != page.holdings.own.id {
                sheet.add_text(named(f, "recall.answer", holder.answer));
            }
            sheet.add_table(progress_table(f, language, holder.amounts.iter()));
            for stock in holder.amounts.iter().filter_map(|amount| stock_text(f, amount)) {
                sheet.add_text(stock);
            }
            sheet.add_text(
                holder
                    .reported
                    .as_ref()
                    .map(|one| reported_text(f, one))
                    .unwrap_or_default(),
            );
            sheet.add_text(holder.note.as_str());
            sheet.add_table(lines_table(f, &holder.lines));
        }
        self.add_signature(&mut sheet, f);
        form::to_pdf(&sheet, language, self.time, None)
    }

    fn holders(&self) -> impl Iterator<Item = &RecallHolding> {
        self.page.holdings.customers.iter().chain([&self.page.holdings.own])
    }

    /// The affected and recovered quantities of each product, over all holders.
    fn result_table(&self, f: &LocaleFormat, language: Language) -> Section {
        let mut sums: BTreeMap<(&Subject, Unit), RecallAmount> = BTreeMap::new();
        for amount in self.holders().flat_map(|holder| &holder.amounts) {
            let unit = amount.affected.unit;
            // Capped per holder, so that returns from unknown lots do not hide what another customer still has.
            let recovered = amount
                .recovered
                .millionths_in(unit)
                .min(amount.affected.millionths_in(unit));
            let recovered = Quantity::from_millionths(recovered, unit);
            sums.entry((&amount.product, unit))
                .and_modify(|sum| {
                    sum.affected = plus(&sum.affected, &amount.affected);
                    sum.recovered = plus(&sum.recovered, &recovered);
                })
                .or_insert_with(|| RecallAmount {
                    recovered,
                    possible: None,
                    ..amount.clone()
                });
        }
        progress_table(f, language, sums.values())
    }

    /// An empty sheet with our letterhead and a title.
    fn start(&self, f: &LocaleFormat, title: &str) -> Sheet {
        let mut sheet = Sheet::form(title, &self.page.summary.number, Paper::Portrait);
        let logo = Cell::default().with_picture(self.stationery.logo.as_ref(), LOGO_BOUNDS);
        let name = Cell::new(Style::Heading, f.localize(&self.firm.name))
            .with_line(Style::Compact, self.firm.address.as_deref().unwrap_or_default())
            .aligned(Align::Centre);
        sheet.add_row(SectionKind::Text, &[1.0, 5.0, 1.0], vec![logo, name]);
        sheet.add_form_title(Cell::new(Style::Title, title));
        sheet
    }

    fn contact(&self, f: &LocaleFormat) -> String {
        let given = [&self.page.summary.terms.contact, &self.stationery.contact]
            .into_iter()
            .find(|text| !text.is_empty());
        let address = self.firm.address.iter().cloned().chain([f.country(&self.firm.country)]);
        let postal = address.collect::<Vec<_>>().join(", ");
        let contact = [f.localize(&self.firm.name), given.unwrap_or(&postal).as_str()];
        contact.join("\n").trim_end().to_owned()
    }

    fn add_terms(&self, sheet: &mut Sheet, f: &LocaleFormat) {
        let terms = &self.page.summary.terms;
        let remedies = terms
            .remedies
            .iter()
            .map(|one| format!("• {}", f.enum_name("recall.remedy", one)));
        let sections = [
            ("recall.why", f.localize(&terms.reason).to_owned()),
            ("recall.what", f.localize(&terms.instruction).to_owned()),
            ("recall.remedies", remedies.collect::<Vec<_>>().join("\n")),
            ("recall.contact", self.contact(f)),
        ];
        for (heading, body) in sections.into_iter().filter(|(_, body)| !body.is_empty()) {
            sheet.add_heading(f.message(heading));
            sheet.add_text(body);
        }
    }

    fn add_signature(&self, sheet: &mut Sheet, f: &LocaleFormat) {
        let signed = Cell::new(Style::Plain, " ")
            .with_line(Style::Strong, f.localize(&self.firm.name))
            .with_line(Style::Plain, self.stationery.signatory.as_str())
            .with_picture(self.stationery.signature.as_ref(), SEAL_BOUNDS)
            .with_picture(self.stationery.stamp.as_ref(), SEAL_BOUNDS);
        sheet.add_text(signed);
    }

    /// The lot numbers by which consumers recognise the goods.
    fn marks(&self, wording: Wording<'_>, lines: &[&ImpactLine]) -> String {
        if lines.iter().any(|line| line.goods.lot.is_none()) {
            return wording.message("all-lots");
        }
        let partial = self.page.holdings.partial_lots();
        let mut lots: BTreeMap<String, Vec<&String>> = BTreeMap::new();
        for line in lines {
            let serials = lots.entry(line.goods.numbers()).or_default();
            // Serial numbers matter only where the rest of their lot is sound.
            if line.goods.lot.as_ref().is_some_and(|lot| partial.contains(lot)) {
                serials.extend(&line.serials);
            }
        }
        // A consumer has no spreadsheet, so the notice has every range.
        let marks = lots.into_iter().map(|(number, serials)| {
            if serials.is_empty() {
                number
            } else {
                format!("{number} ({})", ranges(serials).join(", "))
            }
        });
        marks.collect::<Vec<_>>().join(", ")
    }

    /// The notice as an e-mail to our shops' consumers. Its first line is the subject.
    pub(crate) fn mail(&self, wording: Wording<'_>) -> String {
        let f = &LocaleFormat::new(wording.language());
        let terms = &self.page.summary.terms;
        let mut paragraphs = vec![wording.title(terms), wording.message("bought")];
        paragraphs.extend(wording.warning(terms));
        let shops = self.holders().filter(|holder| holder.is_shop.is_some());
        for lines in by_product(shops.flat_map(|shop| &shop.lines).chain(&self.untraced)).into_values() {
            let label = wording.message("lots");
            let marks = self.marks(wording, &lines);
            let goods = lines.first().map(|line| &line.goods);
            paragraphs
                .extend(goods.map(|one| format!("{} ({})\n{label}: {marks}", f.localize(&one.name), one.article)));
        }
        let sections = wording.sections(terms, &self.contact(f)).into_iter();
        paragraphs.extend(sections.map(|(heading, text)| format!("{heading}\n{text}")));
        paragraphs.join("\n\n") + "\n"
    }

    fn notice_sheet<'l>(&self, wording: Wording<'_>, lines: impl IntoIterator<Item = &'l ImpactLine>) -> Sheet {
        let f = &LocaleFormat::new(wording.language());
        let terms = &self.page.summary.terms;
        // Month names exist only in the application's three languages, so other languages get the ISO date.
        let date = |day: &String| {
            if wording.is_further() {
                day.clone()
            } else {
                f.long_date(day)
            }
        };
        let row = |(product, lines): (Option<&Subject>, Vec<&ImpactLine>)| {
            let marks = self.marks(wording, &lines);
            // "Sold since" stays empty if the product was also sold from unknown lots, perhaps earlier.
            let is_traced = self.untraced.iter().all(|line| line.goods.product.as_ref() != product);
            let since = lines.iter().copied().filter_map(day_of).min().filter(|_| is_traced);
            let name = lines
                .first()
                .map(|line| product_cell(f, &line.goods.name, &line.goods.article));
            let picture = product.and_then(|product| self.pictures.get(product));
            let gtin = product
                .and_then(|product| self.gtins.get(product))
                .map(|gtin| format!("GTIN {gtin}"));
            vec![
                Cell::default().with_picture(picture, PRODUCT_BOUNDS),
                name.unwrap_or_default()
                    .with_line(Style::Compact, gtin.unwrap_or_default()),
                Cell::new(Style::Strong, marks),
                text(since.map(date).unwrap_or_default()),
            ]
        };
        let columns = vec![
            (left_column(1.0), String::new()),
            (left_column(1.5), wording.message("product")),
            (left_column(1.5), wording.message("lots")),
            (fitted_column(false), wording.message("sold-since")),
        ];
        let mut sheet = self.start(f, &wording.title(terms));
        sheet.add_text(Cell::new(Style::Muted, date(&f.local_day(self.time))).aligned(Align::Centre));
        if let Some(warning) = wording.warning(terms) {
            sheet.add_text(Cell::new(Style::FormTitle, warning).aligned(Align::Centre));
        }
        sheet.add_table(Section::grid(columns, by_product(lines).into_iter().map(row).collect()));
        for (heading, body) in wording.sections(terms, &self.contact(f)) {
            sheet.add_heading(heading);
            sheet.add_text(body);
        }
        sheet
    }
}

fn by_product<'l>(
    lines: impl IntoIterator<Item = &'l ImpactLine>,
) -> BTreeMap<Option<&'l Subject>, Vec<&'l ImpactLine>> {
    let mut products: BTreeMap<Option<&Subject>, Vec<&ImpactLine>> = BTreeMap::new();
    for line in lines {
        products.entry(line.goods.product.as_ref()).or_default().push(line);
    }
    products
}

/// Our whole stock of a product, if customers have returned some of it.
fn stock_text(f: &LocaleFormat, amount: &RecallAmount) -> Option<String> {
    let returned = amount.taken_back.as_ref()?;
    let quantity = quantity_text(f, &plus(&amount.affected, returned));
    let returned = quantity_text(f, returned);
    let values = [
        ("name", f.localize(&amount.name)),
        ("quantity", &quantity),
        ("returned", &returned),
    ];
    Some(f.translate("recall.with-returns", &values))
}

fn progress_table<'a>(
    f: &LocaleFormat,
    language: Language,
    amounts: impl Iterator<Item = &'a RecallAmount>,
) -> Section {
    let row = |amount: &RecallAmount| -> Vec<Cell> {
        let unit = amount.affected.unit;
        let affected = amount.affected.millionths_in(unit);
        let recovered = amount.recovered.millionths_in(unit);
        let figures = [affected, recovered, affected.saturating_sub(recovered).max(0)];
        let figures = figures.map(|figure| text(quantity_text(f, &Quantity::from_millionths(figure, unit))));
        let possible = amount.possible.as_ref().map(|quantity| quantity_text(f, quantity));
        let remark = possible.map(|quantity| translate(language, "recall.possible", &[("quantity", &quantity)]));
        let product = product_cell(f, &amount.name, &amount.article);
        std::iter::once(product.with_line(Style::Compact, remark.unwrap_or_default()))
            .chain(figures)
            .collect()
    };
    let columns = vec![
        f.left_column(3.0, "recall.product"),
        f.right_column(1.0, "recall.affected"),
        f.right_column(1.0, "recall.recovered"),
        f.right_column(1.0, "recall.outstanding"),
    ];
    Section::grid(columns, amounts.map(row).collect())
}
