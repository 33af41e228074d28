//! Locates the table in a sheet: finds the header below any titles, fills merged cells and drops rows that are not
//! data.

use super::lines::{MergedCells, RawSheet};
use super::row::Row;
use super::total_rows::TotalRows;
use super::zero_rows::ZeroRows;
use super::{Cell, FileNote, MAX_CELLS, ReadOptions, Table, TableSource, deduplicate, footer, join_names};
use crate::fields::{Header, SheetKind};
use crate::status_layout;
use crate::units::Measure;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;

/// Leading rows searched for the header.
const HEADER_SEARCH_ROWS: usize = 30;

/// Finds the table in the lines of a sheet.
///
/// # Errors
/// There are no rows below the header, or the chosen header row is empty.
pub(super) fn locate_table(mut lines: RawSheet, choices: &ReadOptions<'_>) -> Result<Table> {
    if choices.skips_hidden_columns {
        lines.clear_hidden_columns();
    }
    let margin = lines.trim_margin();
    let found = find_header_row(&lines, choices)?;
    let (top, bottom) = header_row_range(&lines, found, choices);
    let mut headers = if top == bottom {
        cell_texts(&lines.row(top))
    } else {
        join_header_rows(&lines, top, bottom)
    };
    let repeated = [lines.row(top), lines.row(bottom)];
    let titles = join_names(lines.rows.range(..top).map(|(row, _)| row.to_string()));
    let above = lines.rows.range(..top).flat_map(|(_, cells)| cells.texts());
    let above = above.filter(|text| !text.is_empty()).map(str::to_owned).collect();
    lines.rows.retain(|row, _| *row > bottom);
    let hidden_columns = (lines.hidden_columns.iter())
        .filter(|column| lines.first_text(**column).is_some())
        .map(|column| column_label(column + margin, headers.get(*column).map_or("", String::as_str)))
        .collect();
    let mut source = remove_inserted_rows(&mut lines, &repeated, ZeroRows::under(&headers));
    let skipped = join_names(source.skipped.keys().map(u32::to_string));
    let kind = choices.kind.unwrap_or_else(|| SheetKind::guess(&headers).name());
    let footer = footer::remove(&mut lines.rows, kind == SheetKind::Partners.name());
    source.skipped.extend(footer.iter().map(|row| (*row, "footer")));
    source.struck.retain(|(row, _)| lines.rows.contains_key(row));
    let footer = join_names(footer.iter().map(u32::to_string));
    let merged = join_names(fill_down(&mut lines)?.into_iter().map(|merge| {
        let column = merge.column + margin;
        format!(
            "{}:{}",
            cell_name(merge.rows.0, column),
            cell_name(merge.rows.1, column)
        )
    }));
    let width = lines.rows.values().map(Row::width).max();
    let width = width.ok_or(ErrorCode::ImportEmpty)?;
    headers.resize(width.max(headers.len()), String::new());
    let notes = [
        ("import.title-rows", titles),
        (
            "import.header-rows",
            if top < bottom {
                format!("{top}, {bottom}")
            } else {
                String::new()
            },
        ),
        ("import.total-rows", skipped),
        ("import.footer-rows", footer),
        ("import.merged-cells", merged),
    ];
    let notes = notes.into_iter().filter(|(_, value)| !value.is_empty());
    let source = TableSource {
        header_row: top,
        titles: above,
        hidden_columns,
        separator: lines.separator,
        hidden: lines
            .hidden
            .iter()
            .copied()
            .filter(|row| lines.rows.contains_key(row))
            .collect(),
        notes: notes.map(|(code, value)| FileNote { code, value }).collect(),
        merged: lines.filled,
        uncalculated: (lines.uncalculated.iter())
            .map(|(row, column)| (*row, *column, cell_name(*row, column + margin)))
            .collect(),
        ..source
    };
    Ok(Table {
        headers: deduplicate(headers),
        rows: lines.rows.into_iter().collect(),
        source,
    })
}

/// Removes totals, dividing lines, rows of zeros and repeated headers.
fn remove_inserted_rows(lines: &mut RawSheet, headers: &[Vec<Cell>], mut zeros: ZeroRows) -> TableSource {
    let mut source = TableSource {
        struck: std::mem::take(&mut lines.struck),
        ..TableSource::default()
    };
    let mut totals = TotalRows::default();
    lines.rows.retain(|number, row| {
        let cells = row.cells();
        let reason = if headers.contains(&cells) {
            "header"
        } else if zeros.is_next_unused(&cells) || is_divider(&cells) {
            "no-data"
        } else if totals.is_total(&cells) {
            source.totals.push((*number, row.clone()));
            "total"
        } else {
            totals.add_data(cells);
            return true;
        };
        source.skipped.insert(*number, reason);
        false
    });
    source
}

/// Whether this text is the header of a field.
fn is_header(text: &str) -> bool {
    count_known_headers(&[text.to_owned()]) > 0 || status_layout::names_milestone_at_place(text)
}

fn count_known_headers(headers: &[String]) -> usize {
    let counts = SheetKind::ALL.map(|sheet| sheet.guess_mapping(headers).columns.len());
    counts.into_iter().max().unwrap_or_default()
}

fn cell_texts(cells: &[Cell]) -> Vec<String> {
    cells.iter().map(|cell| cell.text.clone()).collect()
}

fn filled_cells(cells: &[Cell]) -> impl Iterator<Item = &Cell> {
    cells.iter().filter(|cell| !cell.text.is_empty())
}

fn has_digit(cell: &Cell) -> bool {
    cell.text.contains(|c: char| c.is_ascii_digit())
}

/// The chosen row; else the first with all required fields; else the one with the most known headers; else the first
/// wide one.
fn find_header_row(lines: &RawSheet, choices: &ReadOptions<'_>) -> Result<u32> {
    if let Some(row) = choices.header_row {
        let empty = || ErrorCode::ImportNoSuchRow.at("header_row").with("value", row);
        return lines.rows.contains_key(&row).then_some(row).ok_or_else(empty);
    }
    let leading = lines.rows.iter().take(HEADER_SEARCH_ROWS);
    let leading: Vec<(u32, Vec<Cell>)> = leading.map(|(row, cells)| (*row, cells.cells())).collect();
    let top = || leading.iter().map(|(row, cells)| (row, cells));
    let widest = top().map(|(_, cells)| filled_cells(cells).count()).max().unwrap_or(0);
    let wide = top().find(|(_, cells)| filled_cells(cells).count() * 2 > widest);
    let (wide, _) = wide.ok_or(ErrorCode::ImportEmpty)?;
    // One known word may be chance, and so may a few among the codes and amounts of a row of data.
    let mut best = (1, *wide);
    for (row, cells) in top().filter(|(row, cells)| *row <= wide || !cells.iter().any(|cell| cell.is_numeric)) {
        let mut headers = cell_texts(cells);
        headers.resize(top().map(|(_, cells)| cells.len()).max().unwrap_or(0), String::new());
        let headers = deduplicate(headers);
        if choices.accepts_headers(&headers) {
            return Ok(*row);
        }
        let known = count_known_headers(&headers);
        let coded = filled_cells(cells).filter(|cell| has_digit(cell)).count();
        let count = filled_cells(cells).count();
        if known > best.0 && count * 3 > widest && (row <= wide || coded * 4 <= count) {
            best = (known, *row);
        }
    }
    Ok(best.1)
}

/// The first and last row of the header that `row` is part of.
fn header_row_range(lines: &RawSheet, row: u32, choices: &ReadOptions<'_>) -> (u32, u32) {
    if choices.shop_layout(&cell_texts(&lines.row(row))).is_some() {
        return (row, row);
    }
    let above = row.checked_sub(1).filter(|_| choices.header_row.is_none());
    let pairs = [
        above.map(|above| (above, row)),
        row.checked_add(1).map(|below| (row, below)),
    ];
    // A mapping that names the columns by one row alone keeps its meaning.
    let preserves_mapping = |(top, bottom): &(u32, u32)| {
        !choices.mapping_applies(&deduplicate(cell_texts(&lines.row(row))))
            || choices.mapping_applies(&deduplicate(join_header_rows(lines, *top, *bottom)))
    };
    let mut pairs = pairs.into_iter().flatten();
    pairs
        .find(|pair| is_two_row_header(lines, pair.0, pair.1) && preserves_mapping(pair))
        .unwrap_or((row, row))
}

/// Whether two rows are one header: in two languages, or with units or subheadings below.
fn is_two_row_header(lines: &RawSheet, top: u32, bottom: u32) -> bool {
    let rows = [lines.row(top), lines.row(bottom)];
    let upper = rows[0].as_slice();
    let lower = rows[1].as_slice();
    let is_label = |cell: &Cell| !cell.is_numeric && !cell.text.starts_with(|c: char| c.is_ascii_digit());
    if filled_cells(upper).count() < 2
        || lower.is_empty()
        || !filled_cells(upper).chain(filled_cells(lower)).all(is_label)
    {
        return false;
    }
    let is_empty = |cells: &[Cell], column: usize| cells.get(column).is_none_or(|cell| cell.text.is_empty());
    let no_digits = |cells: &[Cell]| !filled_cells(cells).any(has_digit);
    let is_known = |cells: &[Cell]| {
        let known = count_known_headers(&cell_texts(cells));
        known > 1 && known * 2 >= filled_cells(cells).count()
    };
    let merged = lines.merges.iter().any(|merge| merge.rows == (top, bottom));
    let units = filled_cells(lower).all(|cell| cell.text.starts_with(['(', '（', '[']))
        || (filled_cells(lower).all(is_unit) && (is_empty(lower, 0) || lower[0].text == "-"));
    let subheadings = is_empty(lower, 0)
        && !is_empty(upper, 0)
        && no_digits(lower)
        && (1..upper.len().max(lower.len()))
            .any(|i| is_empty(upper, i) && !is_empty(lower, i) && !is_empty(lower, i - 1));
    let same_width = filled_cells(upper).count() == filled_cells(lower).count();
    let scripts = |cells: &[Cell]| {
        filled_cells(cells).filter(|cell| !cell.text.is_ascii()).count() * 2 > filled_cells(cells).count()
    };
    let translated = same_width && no_digits(upper) && scripts(upper) != scripts(lower);
    merged
        || units
        || subheadings
        || (no_digits(lower)
            && is_known(lower)
            && ((same_width && is_known(upper) && name_a_field_alike(upper, lower)) || translated))
}

/// Whether both rows give some column the same field, which a row of data with known words does not.
fn name_a_field_alike(upper: &[Cell], lower: &[Cell]) -> bool {
    SheetKind::ALL.into_iter().any(|sheet| {
        let [above, below] = [upper, lower].map(|cells| sheet.guess_mapping(&cell_texts(cells)).columns);
        let mut columns = upper.iter().zip(lower);
        columns.any(|(top, bottom)| {
            above
                .get(&top.text)
                .is_some_and(|field| below.get(&bottom.text) == Some(field))
        })
    })
}

/// One name for each column of a header of two rows: the first way to put them together that is known, else both.
fn join_header_rows(lines: &RawSheet, top: u32, bottom: u32) -> Vec<String> {
    let text = |row: u32, column: usize| lines.rows.get(&row).map_or("", |cells| cells.text(column));
    let mut group = "";
    let name = |column: usize| {
        let own = text(top, column);
        let lower = text(bottom, column);
        if !own.is_empty() || lower.is_empty() {
            group = own;
        }
        if lower.is_empty() || group.is_empty() {
            return format!("{own}{lower}");
        }
        let shared = own.is_empty() || (text(top, column + 1).is_empty() && !text(bottom, column + 1).is_empty());
        let both = format!("{group} {lower}");
        let mut names = vec![both.clone(), format!("{group} ({lower})"), format!("{lower} {group}")];
        // Alone, `Country` under `Consignee` would mean something else.
        if !shared && is_only_a_name(lower) {
            names.push(group.to_owned());
        }
        if (!shared || !is_header(group)) && is_only_a_name(group) {
            names.push(lower.to_owned());
        }
        names.into_iter().find(|name| is_header(name)).unwrap_or(both)
    };
    (0..lines.row(top).len().max(lines.row(bottom).len()))
        .map(name)
        .collect()
}

/// Whether half of a header can be dropped without changing the scale of its figures.
fn is_only_a_name(text: &str) -> bool {
    let header = Header::parse(text);
    header.unit.is_none_or(Measure::is_single_item)
        && header.per.is_none()
        && header.multiple == 1
        && header.currency.is_none()
}

/// A unit, a currency, or the dash of a column that has neither.
fn is_unit(cell: &Cell) -> bool {
    Measure::parse(&cell.text).is_some() || Header::parse(&cell.text).name.is_empty()
}

/// A line drawn with dashes or the like.
fn is_divider(cells: &[Cell]) -> bool {
    filled_cells(cells).all(|cell| cell.text.chars().all(|c| "-=_*~+:|`—─ ".contains(c)))
}

/// Gives the value of a cell that is merged over several rows to each of them; returns those merges.
fn fill_down(lines: &mut RawSheet) -> Result<Vec<MergedCells>> {
    let mut used = Vec::new();
    let mut count = 0_usize;
    for merge in std::mem::take(&mut lines.merges) {
        let (top, bottom) = merge.rows;
        let column = merge.column;
        let cell = lines.rows.get(&top).and_then(|cells| cells.get(column));
        let Some(cell) = cell.filter(|cell| !cell.text.is_empty()) else {
            continue;
        };
        let below = lines.rows.range(top..=bottom).skip(1);
        let below: Vec<u32> = below.map(|(row, _)| *row).collect();
        count += below.len();
        if count > MAX_CELLS {
            return Err(ErrorCode::ImportTooManyCells.with("expected", MAX_CELLS));
        }
        if !below.is_empty() {
            used.push(merge);
            lines
                .filled
                .extend(below.iter().chain([&top]).map(|row| ((column, *row), top)));
        }
        below
            .into_iter()
            .try_for_each(|row| lines.put(row, column, cell.clone()))?;
    }
    used.order_by_key(|merge| (merge.rows, merge.column));
    Ok(used)
}

/// `D (Price)` for column index 3.
pub(super) fn column_label(column: usize, header: &str) -> String {
    let letters = column_letters(column);
    if header.is_empty() {
        letters
    } else {
        format!("{letters} ({header})")
    }
}

/// `D2` for row 2 and column index 3.
fn cell_name(row: u32, column: usize) -> String {
    format!("{}{row}", column_letters(column))
}

fn column_letters(column: usize) -> String {
    let mut name = String::new();
    let mut rest = column + 1;
    while rest > 0 {
        name.insert(0, ('A'..='Z').nth((rest - 1) % 26).unwrap_or('A'));
        rest = (rest - 1) / 26;
    }
    name
}
