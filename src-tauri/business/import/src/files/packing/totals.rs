//! Compares the totals of a packing list with what will be signed, which is not the sum of its cells: the rows of a
//! mixed carton repeat its count and weight. All figures are in thousandths (weights in grams). A total that differs
//! becomes a question to the user.

use super::rows::Line;
use super::weights::{GROSS, WEIGHT_FIELDS};
use crate::files::documents::running_totals::{Figure, SignedFigures};
use crate::files::rows::parser::RowParser;
use crate::files::rows::reader::SheetReader;
use formats::answers::Question;
use formats::decimal::Decimal;

fn thousandths(row: &mut RowParser<'_>, field: &'static str) -> Option<i128> {
    row.given_text(field)?;
    let (number, _) = row.parse_amount(field, |_| Some(1))?;
    Some(i128::from(number.digits) * 1_000 / 10_i128.pow(number.scale.into()))
}

/// The totals among these rows and directly below them.
fn totals_of<'a>(reader: &'a SheetReader<'_>, rows: &[RowParser<'_>]) -> Vec<RowParser<'a>> {
    let table = reader.table;
    let is_ours = |total: u32| {
        let above = table.rows[..table.rows.partition_point(|(row, _)| *row < total)]
            .iter()
            .rfind(|(row, _)| !reader.skips(*row));
        above.is_some_and(|(above, _)| rows.binary_search_by_key(above, |row| row.line).is_ok())
    };
    let totals = table.source.totals.iter().filter(|(row, _)| is_ours(*row));
    totals.map(|(row, cells)| reader.row(*row, cells)).collect()
}

/// Whether a total is the sum of the gross weights of all lines.
pub(in crate::files) fn gross_adds_up(reader: &SheetReader<'_>, lines: &[Line], rows: &[RowParser<'_>]) -> bool {
    let sum = lines
        .iter()
        .filter_map(|line| line.grams(GROSS))
        .fold(0, i64::saturating_add);
    totals_of(reader, rows).iter_mut().any(|total| {
        let mut stated = WEIGHT_FIELDS[GROSS]
            .into_iter()
            .filter_map(|field| total.parse_rounded_grams(field));
        stated.any(|(grams, error)| (grams - sum).abs() <= error)
    })
}

impl SignedFigures {
    /// Notes what a row adds to each total. Goods in the cartons of the line above add no cartons.
    fn add(&mut self, line: &Line, row: &mut RowParser<'_>) {
        let cartons = if line.shares_cartons_above {
            0
        } else {
            i128::from(line.cartons) * 1_000
        };
        // A total is in the unit of its column, which need not be that of the product.
        let written = thousandths(row, "quantity").filter(|_| !row.merges.contains_key("quantity"));
        let quantity = written.or_else(|| Some(i128::from(line.quantity.as_ref()?.millionths()?) / 1_000));
        for (field, signed) in [("cartons", cartons), ("quantity", quantity.unwrap_or_default())] {
            self.0.insert(
                (row.line, field),
                Figure {
                    signed,
                    ..Figure::default()
                },
            );
        }
        for (kind, fields) in WEIGHT_FIELDS.into_iter().enumerate() {
            let signed = i128::from(line.grams(kind).unwrap_or_default());
            let each = line.weights[kind]
                .each
                .map_or(signed / i128::from(line.cartons), i128::from);
            let is_estimate = line.has_remainder() && line.weights[kind].total.is_none();
            // A thousandth for rounding, and a whole carton if the weight of a part-filled one is only estimated.
            let leeway = signed / 1_000 + if is_estimate { each } else { 0 };
            // A lone column that adds up to its total speaks against the answer that it is per carton.
            let plain = if row.column(fields[2]).is_empty() { signed } else { each };
            for (field, each) in fields.into_iter().zip([each, plain, signed]) {
                self.0.insert((row.line, field), Figure { signed, each, leeway });
            }
        }
    }

    /// The sum that will be signed for the rows above the row `total`, if it differs from the `stated` figure. A total
    /// may cover the rows from an earlier total, from the row `start` or from the top; the nearest of these sums is
    /// returned. `None` if one of them agrees, or if a row was not read.
    fn differing_sum(
        &self,
        reader: &SheetReader<'_>,
        start: u32,
        total: u32,
        field: &'static str,
        stated: Figure,
    ) -> Option<i128> {
        let table = reader.table;
        let mut sum = Figure::default();
        let mut nearest = None::<i128>;
        let section = |at: usize| table.source.totals.partition_point(|(row, _)| *row < table.rows[at].0);
        let distance = |sum: &i128| (sum - stated.signed).abs();
        for at in (0..table.rows.partition_point(|(row, _)| *row < total)).rev() {
            let row = table.rows[at].0;
            let Figure { signed, each, leeway } = self
                .0
                .get(&(row, field))
                .copied()
                .or(reader.skips(row).then(Figure::default))?;
            sum.signed += signed;
            sum.each += each;
            sum.leeway += leeway;
            // Going upwards, the sum is tried at each row where the total's range may begin.
            if at == 0 || row == start || section(at - 1) != section(at) {
                if distance(&sum.signed).min(distance(&sum.each)) <= sum.leeway + stated.leeway {
                    return None;
                }
                nearest = nearest.into_iter().chain([sum.signed]).min_by_key(distance);
            }
        }
        nearest
    }

    /// Adds the lines of a packing list, and asks about each of its totals that differs.
    pub(in crate::files) fn compare(&mut self, reader: &SheetReader<'_>, lines: &[Line], rows: &mut [RowParser<'_>]) {
        for (line, row) in lines.iter().zip(rows.iter_mut()) {
            self.add(line, row);
        }
        for mut total in totals_of(reader, rows) {
            for field in ["cartons", "quantity"]
                .into_iter()
                .chain(WEIGHT_FIELDS.into_iter().flatten())
            {
                let (stated, unit) = match field {
                    "cartons" | "quantity" => (thousandths(&mut total, field).map(|count| (count, 0)), ""),
                    _ => (
                        total
                            .parse_rounded_grams(field)
                            .map(|(grams, error)| (grams.into(), error.into())),
                        " kg",
                    ),
                };
                let Some((signed, leeway)) = stated.filter(|_| !total.column(field).is_empty()) else {
                    continue;
                };
                let stated = Figure {
                    signed,
                    each: 0,
                    leeway,
                };
                if let Some(sum) = self.differing_sum(reader, rows[0].line, total.line, field, stated) {
                    let decimal =
                        |thousandths: i128| Decimal::from_minor(i64::try_from(thousandths).unwrap_or(i64::MAX), 3);
                    let stated = decimal(signed);
                    let sum = decimal(sum);
                    // The only answer is to go by the rows: the question makes the user acknowledge the difference.
                    let value = &format!("{}/{stated}{unit}/{sum}{unit}", total.line);
                    rows[0].ask_with(
                        field,
                        Question {
                            topic: "total",
                            value,
                            choices: &["rows"],
                            ..Question::default()
                        },
                    );
                }
            }
        }
    }
}
