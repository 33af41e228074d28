//! Reads the lines of an order or price list from pasted text or a file. It signs nothing: what it cannot read for
//! certain goes to the grid as written, and what it leaves out is listed.

pub mod calls;
mod cells;
mod columns;
mod figure;
mod grid;
mod headers;
mod products;
mod prose;
#[cfg(test)]
mod tests;

use crate::files::documents::customer_articles::CustomerArticles;
use crate::files::orders::figures::FigureReader;
use base::convert::decode_base64;
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use figure::{Figure, is_product_of, parse_currency, plain_text};
use formats::fields::Header;
use formats::spelling::tokenize;
use formats::table::raw::{LeftOut, clean_cell, read_shown, split_text};
use formats::table::sheet_names::naming;
use formats::table::zero_rows;
use formats::table::{Cell, TOTAL_LABELS};
use formats::text::IfUnsure;
use formats::units::Measure;
use formats::values::{Decimal, DecimalMark};
use formats::vocabulary::parse_unit;
use goods::supply_chain::products::catalog::CatalogProduct;
use products::Products;
use std::collections::BTreeSet;
use systems::shared::goods::Unit;
use trade::orders::query::MAX_LIST_PRICES;
use trade::orders::types::{LineColumn, LinesSource, PastedLine, PastedLines};
use trade::packing::usual::usual;
use trade::pricing::types::MAX_LINES;
use workspace::open_ledger::Workspace;

/// Longest pasted text: 1 MiB.
const MAX_TEXT_BYTES: usize = 1024 * 1024;
/// Largest file as base64: 16 MiB of content, since orders often hold pictures.
const MAX_FILE_BYTES: usize = 16 * 1024 * 1024 / 3 * 4;
/// Rows that are looked at; twice the longest list.
const MAX_ROWS: usize = 2 * MAX_LIST_PRICES;
/// Characters of a line of running text that are read.
const MAX_PROSE_CHARS: usize = 500;
/// First words of a row of totals, besides [`TOTAL_LABELS`].
const TOTAL_WORDS: &str = "sub grand gesamtbetrag nettosumme 总金额 总额 合 总";

/// Reads the lines and matches them with these products. The workspace adds usual cartons and customers' numbers.
pub fn read_lines(
    source: &LinesSource,
    products: &[CatalogProduct],
    workspace: Option<&Workspace>,
) -> Result<PastedLines> {
    let articles = match workspace.zip(source.customer.as_ref()) {
        Some((workspace, customer)) => Some(CustomerArticles::load(workspace, customer)?),
        None => None,
    };
    let reader = Reader {
        products: Products::new(products, articles),
        workspace,
        is_price_list: source.price_list == Some(true),
        chosen: source.columns.as_deref(),
    };
    let too_large = |field: &str, mib: usize| ErrorCode::SalesBlockLarge.at(field).with("most", mib);
    let read = match (&source.file, source.text.as_deref().unwrap_or_default()) {
        (Some(file), _) if file.len() > MAX_FILE_BYTES => return Err(too_large("file", 16)),
        (Some(file), _) => reader.file(&decode_base64(file, "file")?)?,
        (None, text) if text.len() > MAX_TEXT_BYTES => return Err(too_large("text", 1)),
        (None, text) => reader.text(text)?,
    };
    match read.lines.len() {
        0 => Err(ErrorCode::SalesNoLines.into()),
        count if count > reader.max_lines() => Err(reader.too_many()),
        _ => Ok(read),
    }
}

struct Reader<'a> {
    products: Products<'a>,
    workspace: Option<&'a Workspace>,
    is_price_list: bool,
    chosen: Option<&'a [LineColumn]>,
}

/// A row with what its columns hold.
struct Row<'a> {
    cells: &'a [Cell],
    roles: &'a [LineColumn],
    headers: &'a [Header],
}

impl<'a> Row<'a> {
    fn all(&self, role: LineColumn) -> impl Iterator<Item = &'a Cell> {
        let cells = self.cells.iter().zip(self.roles);
        let cells = cells.filter(move |(cell, other)| **other == role && !cell.text.is_empty());
        cells.map(|(cell, _)| cell)
    }

    fn text(&self, role: LineColumn) -> &'a str {
        self.all(role).next().map_or("", |cell| cell.text.as_str())
    }

    fn figure(&self, role: LineColumn) -> Option<Figure> {
        self.all(role).next().and_then(Figure::parse)
    }

    /// Its quantity, price and amount.
    fn figures(&self) -> [Option<Figure>; 3] {
        let roles = [LineColumn::Quantity, LineColumn::Price, LineColumn::Amount];
        roles.map(|role| self.figure(role))
    }
}

fn row_text(cells: &[Cell]) -> String {
    let texts = cells.iter().map(|cell| cell.text.as_str());
    texts.filter(|text| !text.is_empty()).collect::<Vec<_>>().join(" ")
}

impl Reader<'_> {
    const fn max_lines(&self) -> usize {
        if self.is_price_list { MAX_LIST_PRICES } else { MAX_LINES }
    }

    fn too_many(&self) -> UserError {
        ErrorCode::SalesTooManyLines.with("most", self.max_lines())
    }

    /// Reads the first sheet that has lines, beginning with those that are named for orders or for products.
    fn file(&self, bytes: &[u8]) -> Result<PastedLines> {
        let kind = if self.is_price_list { "products" } else { "orders" };
        let mut sheets = read_shown(bytes, MAX_ROWS, None, IfUnsure::Detect)?;
        sheets.order_by_key(|sheet| std::cmp::Reverse(naming(&sheet.name, kind)));
        for mut sheet in sheets {
            if sheet.rows.len() <= MAX_ROWS {
                sheet.rows.retain(|cells| !zero_rows::is_unused(cells));
            }
            let mut read = self.table(&sheet.rows)?;
            if !read.lines.is_empty() {
                read.left_out = Some(sheet.left_out).filter(|left_out| *left_out != LeftOut::default());
                return Ok(read);
            }
        }
        Ok(PastedLines::default())
    }

    /// Reads a text as a table if its lines have separators, and else as running text.
    fn text(&self, text: &str) -> Result<PastedLines> {
        let lines = text.split(['\r', '\n']).map(|line| line.trim_start_matches(['>', ' ']));
        let lines: Vec<&str> = lines.filter(|line| !line.trim().is_empty()).collect();
        if lines.len() > MAX_ROWS {
            return Err(self.too_many());
        }
        let count = |mark: char| lines.iter().filter(|line| line.contains(mark)).count();
        // A space after a comma, or aligned columns, are signs of prose.
        let is_csv = |line: &&str| line.split(',').count() > 2 && !line.contains(", ") && !line.contains("  ");
        let has_commas = lines.iter().all(is_csv);
        let separator = if count('\t') > 0 {
            Some('\t')
        } else if count('|') > 0 {
            Some('|')
        } else if count(';') * 2 > lines.len() {
            Some(';')
        } else if has_commas {
            Some(',')
        } else {
            None
        };
        if let Some(separator) = separator {
            let read = self.table(&split_text(&lines.join("\n"), separator)?)?;
            // If no line is found, the separator was a bar in a mail's signature or a comma in a sentence.
            if !read.lines.is_empty() {
                return Ok(read);
            }
        }
        let cells_of = |line: &&str| {
            let cells = line.split("  ").map(clean_cell);
            cells.filter(|cell| !cell.text.is_empty()).collect::<Vec<Cell>>()
        };
        let aligned: Vec<Vec<Cell>> = lines.iter().map(cells_of).collect();
        let header = headers::find(&aligned, &self.products.catalog).map(|at| &aligned[at]);
        let widths = aligned.iter().filter(|row| row.len() > 2 && !self.is_total(row));
        // With a cell left empty, aligned columns cannot be told apart by their order.
        if header.is_some_and(|header| widths.map(Vec::len).all(|width| width == header.len())) {
            return self.table(&aligned);
        }
        let split = |line: &&str| {
            let line: String = clean_cell(line).text.chars().take(MAX_PROSE_CHARS).collect();
            prose::split_line(&line, &self.products.catalog, self.is_price_list)
        };
        let mut rows: Vec<Vec<Cell>> = lines.iter().map(split).collect();
        prose::doubt_bare_quantities(&mut rows);
        let written = |index: usize| row_text(&aligned[index]);
        Ok(self.lines(&rows, &prose::COLUMNS, &[], &written))
    }

    fn table(&self, rows: &[Vec<Cell>]) -> Result<PastedLines> {
        if rows.len() > MAX_ROWS {
            return Err(self.too_many());
        }
        let (above, body) = rows.split_at(headers::find(rows, &self.products.catalog).map_or(0, |at| at + 1));
        let header = above.last();
        let has_figure = |row: &&[Cell]| row.len() > 1 && row.iter().any(|cell| Figure::parse(cell).is_some());
        let data = body.iter().map(Vec::as_slice).filter(has_figure);
        let data: Vec<&[Cell]> = data.filter(|row| !self.is_total(row)).collect();
        let roles = match (self.chosen, header) {
            (Some(chosen), _) => chosen.to_vec(),
            (None, Some(header)) => {
                let mut roles = headers::roles(header);
                headers::add_quantity_beside_cartons(&mut roles, header, &data);
                columns::complete(&mut roles, &data, &self.products.catalog);
                roles
            }
            (None, None) => columns::from_values(&data, &self.products.catalog, self.is_price_list),
        };
        let titled = header.into_iter().flatten().zip(&roles);
        let headers: Vec<Header> = titled.map(|(cell, role)| headers::parse(&cell.text, *role)).collect();
        let mut read = self.lines(body, &roles, &headers, &|index| row_text(&body[index]));
        let labels = above.last().map(Vec::as_slice).or(data.first().copied());
        let label = |column: usize| labels.and_then(|row| row.get(column)).map(|cell| cell.text.clone());
        let labelled = roles.iter().enumerate();
        read.columns = labelled
            .map(|(column, role)| (label(column).unwrap_or_default(), *role))
            .collect();
        read.unread = header
            .map(|_| columns::unread(&read.columns, &data))
            .filter(|unread| !unread.is_empty());
        let in_headers = headers
            .iter()
            .filter_map(|header| parse_currency(header.currency.as_deref()?));
        let cells = data.iter().copied().flatten();
        let in_cells =
            cells.filter_map(|cell| parse_currency(&cell.text).or_else(|| Some(cell.symbol?.currency()?.likeliest())));
        for currency in in_headers.chain(in_cells) {
            if !read.currencies.iter().any(|known| known == currency) {
                read.currencies.push(currency.to_owned());
            }
        }
        Ok(read)
    }

    fn is_total(&self, cells: &[Cell]) -> bool {
        let is_known = |cell: &Cell| self.products.catalog.is_name(&cell.text);
        let first = cells.iter().find(|cell| !cell.text.is_empty());
        let word = first.filter(|cell| !is_known(cell) && self.products.catalog.by_code(&cell.text).is_none());
        let word = word.and_then(|cell| tokenize(&cell.text).into_iter().next());
        let mut labels = TOTAL_LABELS.split_whitespace().chain(TOTAL_WORDS.split_whitespace());
        word.is_some_and(|word| labels.any(|total| total == word))
    }

    /// Sorts rows into lines, a total and skipped text. `written` gives the row at an index as it was pasted.
    fn lines(
        &self,
        rows: &[Vec<Cell>],
        roles: &[LineColumn],
        headers: &[Header],
        written: &dyn Fn(usize) -> String,
    ) -> PastedLines {
        let row_of = |index: usize| Row {
            cells: &rows[index],
            roles,
            headers,
        };
        let figures = (0..rows.len()).flat_map(|index| row_of(index).figures());
        let figures: Vec<Figure> = figures.flatten().collect();
        let marks: BTreeSet<DecimalMark> = figures.iter().filter_map(Figure::mark).collect();
        // Ambiguous figures follow the decimal mark only if all the clear ones agree on it.
        let mark = marks.first().copied().filter(|_| marks.len() == 1);
        let currencies: BTreeSet<&str> = figures.iter().filter_map(|figure| figure.currency).collect();
        let mut read = PastedLines {
            currencies: currencies.into_iter().map(str::to_owned).collect(),
            ..PastedLines::default()
        };
        let reader = cells::figure_reader(roles, headers);
        for (index, cells) in rows.iter().enumerate() {
            let is_header = cells
                .iter()
                .map(|cell| &cell.text)
                .eq(headers.iter().map(|header| &header.text));
            if is_header {
                continue;
            }
            if self.is_total(cells) {
                let [_, price, amount] = row_of(index).figures();
                let total = amount.or(price).and_then(|total| total.value(mark, false));
                read.total = total.map(plain_text).or(read.total);
            } else if let Some(line) = self.line(&row_of(index), mark, &reader) {
                read.lines.push(line);
            } else {
                let text = written(index);
                if text.contains(char::is_alphanumeric) {
                    read.skipped.push(text);
                }
            }
        }
        read
    }

    /// Whether a row orders or prices something.
    fn is_line(&self, row: &Row<'_>, goods: &PastedLine) -> bool {
        let needed = if self.is_price_list {
            LineColumn::Price
        } else if row.text(LineColumn::Quantity).is_empty() && row.roles.contains(&LineColumn::Cartons) {
            LineColumn::Cartons
        } else {
            LineColumn::Quantity
        };
        let is_priced = row.figure(LineColumn::Price).is_some();
        let has_column = row.roles.contains(&needed);
        let is_left_empty = has_column && row.text(needed).is_empty() && !is_priced;
        // Until the user has chosen the column, any figure may be the one.
        let is_counted = row.text(needed).contains(|c: char| c.is_ascii_digit())
            || (!has_column && !row.headers.is_empty() && row.cells.iter().any(|cell| Figure::parse(cell).is_some()));
        let is_named = !goods.number.is_empty() || !goods.name.is_empty() || goods.customer_article.is_some();
        // A known product is a line even without figures, unless it is a row of an order form that was left empty.
        (is_named && (is_counted || is_priced)) || (goods.product.is_some() && !is_left_empty)
    }

    /// What a product's usual carton holds. None also if it cannot be read here; the grid then asks.
    fn usual_carton(&self, product: &CatalogProduct) -> Option<Measure> {
        let content = usual(self.workspace?, &product.subject).ok()??.per_carton;
        Measure::of(content.unit).times(Decimal {
            digits: content.value,
            scale: content.scale,
        })
    }

    /// Reads a row as a line; none if it orders nothing. An amount that is just quantity times price is left empty.
    fn line(&self, row: &Row<'_>, mark: Option<DecimalMark>, reader: &FigureReader) -> Option<PastedLine> {
        let goods = self.products.identify(row);
        if !self.is_line(row, &goods) {
            return None;
        }
        let product = goods.product.as_ref();
        let [quantity, price, amount] = row.figures();
        let unit_word = row.text(LineColumn::Unit);
        let stated = parse_unit(unit_word).or(quantity.as_ref().and_then(|quantity| quantity.unit));
        let counted_in = row
            .header(LineColumn::Quantity)
            .and_then(|header| header.unit)
            .filter(|_| product.is_none());
        let mut units = [
            Unit::H87,
            Unit::KGM,
            Unit::TNE,
            Unit::MTR,
            Unit::LTR,
            Unit::SET,
            Unit::PR,
        ]
        .into_iter();
        // For unknown goods, the header of the quantity may name the unit.
        let stated = stated.or(units.find(|unit| Some(Measure::of(*unit)) == counted_in));
        let unit = stated.or(product.map(|product| product.unit));
        let is_count = matches!(unit, Some(Unit::H87 | Unit::SET | Unit::PR));
        let text = |figure: Option<&Figure>, role: LineColumn| match figure {
            Some(figure) if figure.package.is_none() => {
                let value = figure.value(mark, is_count && role == LineColumn::Quantity);
                value.map_or_else(|| figure.digits.clone(), plain_text)
            }
            _ => row.text(role).to_owned(),
        };
        let mut line = PastedLine {
            quantity: text(quantity.as_ref(), LineColumn::Quantity),
            unit: stated.map_or_else(|| unit_word.to_owned(), |unit| format!("{unit:?}")),
            price: text(price.as_ref(), LineColumn::Price),
            discount: row.discount(),
            amount: text(amount.as_ref(), LineColumn::Amount),
            ..goods.clone()
        };
        let unit = unit.unwrap_or(Unit::H87);
        let read = reader.read(&row.order_cells(mark, is_count), unit, || self.usual_carton(product?));
        row.fill_in(&mut line, &read, unit);
        let values = [&line.quantity, &line.price, &line.amount]
            .map(|text| Figure::parse(&Cell::from_text(text))?.value(None, false));
        let is_product = matches!(values, [Some(a), Some(b), Some(c)] if is_product_of(a, b, c));
        if is_product {
            line.amount.clear();
        }
        if is_product || (amount.is_some() && line.packages.as_ref().is_some_and(|sold| sold.amount.is_empty())) {
            // The price may be net of the discount.
            line.discount = line
                .discount
                .map(|text| if text.ends_with('%') { format!("{text} ?") } else { text });
        }
        Some(line)
    }
}
