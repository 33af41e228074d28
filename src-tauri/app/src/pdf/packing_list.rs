//! Lays out the PDF of a packing list: the contents of each package, by its mark.

use super::DocumentSource;
use super::deal::{Letterhead, Transport};
use super::format::LocaleFormat;
use super::page::{Cell, Section, Sheet, Style};
use ledger::Time;
use systems::shared::goods::{LocalText, Quantity};

/// A packing list.
#[derive(Clone, Debug)]
pub struct PackingList {
    /// The consignor.
    pub consignor: Letterhead,
    /// The consignee.
    pub consignee: Letterhead,
    /// The transport details; the shipment's number is also the list's.
    pub transport: Transport,
    /// Numbers of the orders.
    pub orders: Vec<String>,
    /// Numbers of the invoices.
    pub invoices: Vec<String>,
    /// When the last package was packed.
    pub at: Time,
    /// Packages.
    pub packages: Vec<Package>,
}

/// A package.
#[derive(Clone, Debug)]
pub struct Package {
    /// Its shipping mark.
    pub mark: String,
    /// UN/ECE Recommendation 21 code.
    pub kind: String,
    /// Gross mass.
    pub gross_grams: Option<i64>,
    /// Its contents.
    pub contents: Vec<PackedGoods>,
}

/// Goods in a package.
#[derive(Clone, Debug)]
pub struct PackedGoods {
    /// The name of the goods.
    pub name: LocalText,
    /// The seller's own number for them, as invoices name it.
    pub number: Option<String>,
    /// Number of the lot, or of each piece.
    pub numbers: Vec<String>,
    /// Whether that is the number of a lot.
    pub is_lot: bool,
    /// Tariff code.
    pub hs: Option<String>,
    /// The quantity.
    pub quantity: Quantity,
    /// Net mass.
    pub net_grams: Option<i64>,
}

impl PackingList {
    pub(super) fn build_sheet(&self, f: &LocaleFormat, source: &DocumentSource) -> Sheet {
        let mut sheet = source.new_sheet(f, "packing-list", &self.transport.number, &[&self.consignor.name]);
        sheet.add_parties([
            f.labelled_cell("consignor", self.consignor.to_cell(f)),
            f.labelled_cell("consignee", self.consignee.to_cell(f)),
        ]);
        let mut facts = vec![
            f.labelled_cell("packed", f.local_date(self.at)),
            f.labelled_cell("order", self.orders.join(", ")),
            f.labelled_cell("invoice", self.invoices.join(", ")),
        ];
        facts.extend(self.transport.fact_cells(f));
        sheet.add_facts(facts);
        sheet.add_parties([self.transport.route_cell(f), Cell::default()]);
        let columns = vec![
            f.left_column(0.45, "no"),
            // Wide enough for the 18 digits of an SSCC (GS1).
            f.left_column(2.05, "mark"),
            f.left_column(0.9, "package"),
            f.left_column(2.1, "goods"),
            f.left_column(0.75, "hs"),
            f.right_column(1.1, "quantity"),
            f.right_column(0.9, "net"),
            f.right_column(0.95, "gross-kg"),
        ];
        let packages = self.packages.iter().enumerate();
        let mut rows: Vec<Vec<Cell>> = packages
            .flat_map(|(place, package)| package.table_rows(f, place))
            .collect();
        rows.push(self.total_row(f));
        sheet.add_table(Section::table(columns, rows).with_total_rows(1));
        if source.is_generated_by(&[&self.consignor.name]) {
            sheet.add_signature_fields(["place-and-day", "signature"].map(|name| f.label(name)));
        }
        sheet
    }

    /// The total row; a mass is totalled only if all its parts are known.
    fn total_row(&self, f: &LocaleFormat) -> Vec<Cell> {
        let contents = self.packages.iter().flat_map(|package| &package.contents);
        let net: Option<i64> = contents.map(|content| content.net_grams).sum();
        let gross: Option<i64> = self.packages.iter().map(|package| package.gross_grams).sum();
        let mass =
            |grams: Option<i64>| Cell::new(Style::Strong, grams.map(|grams| f.kilograms(grams)).unwrap_or_default());
        let mut row = vec![Cell::default(); 8];
        row[1] = Cell::new(Style::Strong, f.label("total"));
        let packages = format!("{}: {}", f.message("packages"), self.packages.len());
        row[3] = Cell::new(Style::Strong, packages).with_line(Style::Muted, f.english_if_needed("packages"));
        [row[6], row[7]] = [mass(net), mass(gross)];
        row
    }
}

impl Package {
    fn table_rows(&self, f: &LocaleFormat, place: usize) -> Vec<Vec<Cell>> {
        let row = |(line, content): (usize, &PackedGoods)| {
            let first = |text: String| if line == 0 { Cell::from(text) } else { Cell::default() };
            // Repeated on every line, since the lines may span pages.
            let mark = Cell::new(if line == 0 { Style::Plain } else { Style::Muted }, self.mark.as_str());
            let number = content.number.as_ref();
            let number = number.map(|number| f.translate("item-number", &[("number", number)]));
            let called = if content.is_lot { "lot-number" } else { "number" };
            let marked = f.translate(called, &[("number", &content.numbers.join(", "))]);
            let gross = self.gross_grams.map(|grams| f.kilograms(grams));
            vec![
                first((place + 1).to_string()),
                mark,
                first(f.package_kind(&self.kind)),
                f.name_cell(Style::Plain, &content.name)
                    .with_line(Style::Muted, number.unwrap_or_default())
                    .with_line(Style::Muted, marked),
                content.hs.as_deref().unwrap_or_default().into(),
                f.quantity(&content.quantity),
                content
                    .net_grams
                    .map(|grams| f.kilograms(grams))
                    .unwrap_or_default()
                    .into(),
                first(gross.unwrap_or_default()),
            ]
        };
        self.contents.iter().enumerate().map(row).collect()
    }
}
