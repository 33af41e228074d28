//! Reads the weights of a packing list, and shares out those that stand for several rows. A mixed carton holds several
//! products. A merged weight is one spreadsheet cell that spans several rows.
//! `kind` is `NET` or `GROSS`.

use super::rows::{Line, MERGED_FIGURE};
use crate::files::documents::context::Context;
use crate::files::report::questions::{PER_CARTON, WEIGHTS};
use crate::files::rows::merged::Merge;
use crate::files::rows::parser::RowParser;
use base::error::Result;
use formats::vocabulary::GRAM;
use trade::shipments::catalogue::Catalogue;

/// For net and for gross, the fields of the weight per carton, of a weight whose header does not say, and of the row's
/// total.
pub(in crate::files) const WEIGHT_FIELDS: [[&str; 3]; 2] =
    [["net_each", "net", "net_total"], ["gross_each", "gross", "gross_total"]];
/// A carton so many times heavier than the usual one is doubted.
const HEAVY_FACTOR: i64 = 2;
const NET: usize = 0;
pub(in crate::files) const GROSS: usize = 1;

/// The net or gross weight of a line, in grams.
#[derive(Clone, Copy, Default)]
pub(in crate::files) struct Weight {
    pub(in crate::files) each: Option<i64>,
    pub(in crate::files) total: Option<i64>,
    /// The field of the total if there is one, else of the carton's weight.
    field: &'static str,
    merge: Option<Merge>,
}

impl Line {
    /// The weight of all its cartons, if they are full.
    pub(in crate::files) fn grams(&self, kind: usize) -> Option<i64> {
        let Weight { each, total, .. } = self.weights[kind];
        total.or_else(|| each?.checked_mul(self.cartons.into()))
    }
}

impl RowParser<'_> {
    /// The grams of a cell, and by how many its rounding may be off.
    pub(in crate::files) fn parse_rounded_grams(&mut self, field: &'static str) -> Option<(i64, i64)> {
        self.given_text(field)?;
        let grams = i64::try_from((self.parse_mass(field)?.0 + GRAM / 2) / GRAM).unwrap_or(i64::MAX);
        let last_digit = grams.checked_div(self.parse_amount(field, |_| Some(1))?.0.digits)?;
        (grams > 0).then_some((grams, last_digit / 2 + 1))
    }
}

/// The weight that a row states. If it has both, the total counts, since that of a carton is often rounded.
pub(in crate::files) fn read(
    context: &mut Context<'_>,
    row: &mut RowParser<'_>,
    fields: [&'static str; 3],
    line: &Line,
) -> Weight {
    let [mut each_field, plain, mut total_field] = fields;
    // A plain weight column stands in for whichever of the other two the sheet lacks. If it lacks both, the user is
    // asked, unless the row has a single carton.
    let is_single = line.cartons == 1 && !row.merges.contains_key(plain);
    match (
        row.given_text(plain),
        context.header(each_field),
        context.header(total_field),
    ) {
        (None, ..) | (_, Some(_), Some(_)) => {}
        (_, Some(_), None) => total_field = plain,
        (_, None, None) if is_single || context.ask(row, "weights", &WEIGHTS) != Some(PER_CARTON) => {
            total_field = plain
        }
        _ => each_field = plain,
    }
    let mut each = row.parse_rounded_grams(each_field);
    let mut total = row.parse_rounded_grams(total_field);
    if let Some(((carton, carton_error), (all, error))) = each.zip(total) {
        // The total must fit the cartons, allowing for rounding and a part-filled last one, or the user chooses. A
        // merged total covers other rows too, so the carton's weight is taken.
        let cartons = i64::from(line.cartons);
        let least = (carton - carton_error).saturating_mul(cartons - i64::from(line.has_remainder()));
        let most = carton.saturating_add(carton_error).saturating_mul(cartons);
        if row.merges.contains_key(total_field) {
            total = None;
        } else if all.saturating_add(error) < least || all - error > most {
            match row
                .ask_of_column(total_field, "row-weight", &["total", "each"])
                .as_deref()
            {
                Some("each") => total = None,
                _ => each = None,
            }
        }
    }
    // A plain weight that was taken as per carton, but is far above the usual one, may be the row's total.
    if let Some((grams, _)) = each.filter(|_| each_field == plain && total.is_none())
        && let Some(usual) = context.usual_packing(&line.product).and_then(|usual| usual.gross_grams)
        && grams / HEAVY_FACTOR >= usual
    {
        row.warn(plain, &row.text(plain).unwrap_or_default(), "import.carton-heavy");
    }
    let field = if total.is_some() { total_field } else { each_field };
    Weight {
        each: each.map(|(grams, _)| grams),
        total: total.map(|(grams, _)| grams),
        field,
        merge: row.merges.get(field).copied(),
    }
}

/// Divides the weight of the first line among all: by net weight if that is known, else by quantity or cartons.
fn apportion(lines: &mut [Line], kind: usize, catalogue: &Catalogue) {
    let by = |part: &dyn Fn(&Line) -> Option<i64>| lines.iter().map(part).collect::<Option<Vec<i64>>>();
    let parts = by(&|line| {
        let stated = line.grams(NET).filter(|_| kind == GROSS);
        stated.or_else(|| catalogue.net_grams(&line.product.subject, line.quantity.as_ref()?))
    });
    let is_mixed = lines.iter().any(|line| line.shares_cartons_above);
    let parts = parts.or_else(|| by(&|line| line.quantity.as_ref().filter(|_| is_mixed)?.millionths()));
    let parts = parts
        .or_else(|| by(&|line| Some(line.cartons.into())))
        .unwrap_or_default();
    let mut grams_left = i128::from(lines[0].grams(kind).unwrap_or_default());
    let mut parts_left: i128 = parts.iter().copied().map(i128::from).sum();
    for (line, part) in lines.iter_mut().zip(parts) {
        let grams = (grams_left * i128::from(part))
            .checked_div(parts_left)
            .unwrap_or_default();
        grams_left -= grams;
        parts_left -= i128::from(part);
        line.weights[kind].each = None;
        line.weights[kind].total = i64::try_from(grams).ok().filter(|grams| *grams > 0);
    }
}

/// Shares out merged weights: a total among its rows, and that of a mixed carton among its products.
pub(in crate::files) fn share_merged(
    context: &mut Context<'_>,
    lines: &mut [Line],
    rows: &mut [RowParser<'_>],
) -> Result<()> {
    let pending = context.workspace.pending();
    let mut catalogue = Catalogue::default();
    for kind in [NET, GROSS] {
        let top = |line: &Line| line.weights[kind].merge.map(|merge| merge.top);
        let joins = |above: &Line, line: &Line| {
            top(above) == top(line) && (line.shares_cartons_above || line.weights[kind].total.is_some())
        };
        let mut at = 0;
        for run in lines.chunk_by_mut(joins) {
            let row = &mut rows[at];
            let Weight {
                field, merge, total, ..
            } = run[0].weights[kind];
            at += run.len();
            let Some((first, last)) = merge.zip(run[run.len() - 1].weights[kind].merge) else {
                continue;
            };
            // A merged total can be shared out only if all the rows that it spans are here.
            if total.is_some() && (first.top != row.line || !last.is_last) {
                row.add_error(field, &row.text(field).unwrap_or_default(), MERGED_FIGURE);
            } else if run.len() > 1 {
                run.iter()
                    .try_for_each(|line| catalogue.add_product(&pending, &line.product.subject))?;
                apportion(run, kind, &catalogue);
                // The shares are estimates, so the user is told; but the gross shares of one mixed carton are joined
                // again.
                if kind == NET || run[1..].iter().any(|line| !line.shares_cartons_above) {
                    context.note("import.weights-shared", format!("{} ({})", row.line, row.column(field)));
                }
            }
        }
    }
    Ok(())
}

/// Gives mixed cartons one gross weight. Their rows either repeat it or each have a part; `adds_up` says that the
/// sheet's total is the sum of all rows.
pub(in crate::files) fn join_mixed(
    context: &mut Context<'_>,
    lines: &mut [Line],
    rows: &mut [RowParser<'_>],
    adds_up: bool,
) {
    let mut at = 0;
    for run in lines.chunk_by_mut(|_, line| line.shares_cartons_above) {
        let row = &mut rows[at];
        at += run.len();
        let stated: Vec<_> = run
            .iter()
            .filter_map(|line| Some((line.grams(GROSS)?, line.weights[GROSS])))
            .collect();
        // With fewer than two gross weights there is nothing to join.
        let [(first, mut weight), _, ..] = stated[..] else {
            continue;
        };
        let net = run
            .iter()
            .filter_map(|line| line.grams(NET))
            .fold(0, i64::saturating_add);
        // A first gross weight below the net weight of all rows cannot be that of the whole carton.
        let is_sum = if adds_up || weight.merge.is_some() || first < net {
            true
        } else if stated.iter().all(|(grams, _)| *grams == first) {
            context.note("import.weight-repeated", row.line.to_string());
            false
        } else {
            row.ask_of_column(weight.field, "mixed-weight", &["sum", "first"])
                .as_deref()
                == Some("sum")
        };
        if is_sum {
            weight.each = None;
            weight.total = Some(stated.iter().map(|(grams, _)| *grams).fold(0, i64::saturating_add));
        }
        run.iter_mut().for_each(|line| line.weights[GROSS] = Weight::default());
        run[0].weights[GROSS] = weight;
    }
}
