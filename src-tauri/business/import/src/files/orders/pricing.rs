//! Puts the rows of an order together with its charges, discount and tax, and compares the total that it states.

use super::adjustments::{Adjustment, Base, rate_of_tax};
use super::lines::{Line, PriceColumns, read_line};
use crate::files::documents::context::{Context, ProductAnswer};
use crate::files::documents::customer_articles::CustomerArticles;
use crate::files::field_values::{self, FieldValues};
use crate::files::products::catalog::Product;
use crate::files::rows::group::RowGroup;
use crate::files::rows::money::{ONE, is_among};
use crate::files::rows::parser::RowParser;
use formats::answers::Question;
use formats::cell_value::{self, ImportValue};
use formats::decimal::Decimal;
use formats::fields::TaxBasis;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::money::{Bps, minor_digits};
use trade::pricing::unit_price::UnitPrice;
use trade::pricing::{Calculation, CommercialLine, Discount, Fee, FeeKind, Pricing, Vat};

/// The fields that give an order prices.
pub(in crate::files) const MONEY_FIELDS: [&str; 9] = [
    "price",
    "gross_price",
    "list_price",
    "amount",
    "gross_amount",
    "freight",
    "insurance",
    "tooling",
    "charges",
];
const FEE_FIELDS: [(&str, FeeKind); 4] = [
    ("tooling", FeeKind::Mould),
    ("charges", FeeKind::Other),
    ("insurance", FeeKind::Insurance),
    ("freight", FeeKind::Freight),
];

/// The goods, charges, discount and tax that the rows of an order state.
pub(in crate::files) struct OrderRows {
    /// One for each row of goods.
    pub(in crate::files) rows: Vec<Line>,
    /// The lines of the order: `rows`, with those added up that differ only in quantity.
    pub(in crate::files) lines: Vec<Line>,
    /// The rows that are charges.
    fee_rows: BTreeMap<u32, Fee>,
    /// The fees, discount and tax. Its own list of lines is empty.
    terms: Pricing,
    total_field: &'static str,
}

/// Whether the agreed price of a row includes tax. If it has a net and a gross price, the price with fewer decimals was
/// agreed and the other calculated. In a tie the gross price wins under a Chinese header, as Chinese systems start from
/// it.
fn includes_tax(row: &RowParser<'_>) -> bool {
    let decimals = |text: &str| {
        text.rsplit_once(['.', ','])
            .map_or(0, |(_, part)| part.trim_end_matches('0').len())
            .max(2)
    };
    let is_taxed = row.cell("tax_rate").or(row.cell("tax")).is_some();
    let names_tax = row.header_has("gross_price", "tax vat mwst ust 税");
    match (row.given_text("price"), row.given_text("gross_price")) {
        (Some(net), Some(gross)) if is_taxed => {
            decimals(&gross) < decimals(&net) + usize::from(row.header_has("gross_price", "税"))
        }
        // In a row without tax, "gross" may mean before discount, so the header has to name the tax.
        (Some(_), Some(_)) => names_tax,
        (None, Some(_)) => true,
        (Some(_), None) => row.tax_basis("price") == Some(TaxBasis::Gross),
        (None, None) => {
            row.cell("list_price").is_none()
                && (row.cell("gross_amount").is_some()
                    || (row.cell("amount").is_some() && row.tax_basis("amount") == Some(TaxBasis::Gross)))
        }
    }
}

fn written_firm(rows: &[RowParser<'_>]) -> String {
    let mut fields = ["customer", "supplier", "customer_number", "supplier_number"].into_iter();
    fields
        .find_map(|field| rows.iter().find_map(|row| row.text(field)))
        .unwrap_or_default()
}

/// The field that holds the order's total. An amount column headed `Total` does if several priced rows all repeat one
/// value in it.
fn total_field(rows: &[RowParser<'_>]) -> &'static str {
    let is_priced =
        |row: &RowParser<'_>| row.cell("price").or(row.cell("gross_price")).is_some() && row.cell("total").is_none();
    let is_common = |field: &&str| {
        rows.iter()
            .all(|row| is_priced(row) && row.header_has(field, "total gesamt summe 总"))
            && rows
                .iter()
                .filter_map(|row| row.text(field))
                .collect::<BTreeSet<_>>()
                .len()
                == 1
    };
    if rows.len() < 2 {
        return "total";
    }
    ["gross_amount", "amount"]
        .into_iter()
        .find(is_common)
        .unwrap_or("total")
}

/// A row of goods, with the customer's number for them.
fn read_goods(
    row: &mut RowParser<'_>,
    product: Product,
    columns: PriceColumns<'_>,
    articles: &CustomerArticles,
) -> Option<Line> {
    let mut line = read_line(row, product, columns)?;
    line.agreed.customer_article = articles.number(row, &line.agreed.product);
    Some(line)
}

/// A row for freight or another service. Its price serves as its amount only if it is charged once and without a
/// discount.
fn read_fee(row: &mut RowParser<'_>, kind: FeeKind, columns: PriceColumns<'_>) -> Option<Fee> {
    let fields = if columns.includes_tax {
        ["gross_amount", "gross_price", "amount", "price"]
    } else {
        ["amount", "price", "list_price", "gross_amount"]
    };
    let field = fields
        .into_iter()
        .find(|field| *field != columns.total_field && row.given_text(field).is_some());
    let is_once = row
        .parse_number("quantity")
        .is_none_or(|count| (count.digits, count.scale) == (1, 0));
    let is_plain = is_once && Adjustment::read(row, "discount", columns.currency).is_none();
    let Some(field) = field.filter(|field| is_plain || field.ends_with("amount")) else {
        row.add_error("amount", "", "import.missing");
        return None;
    };
    let amount = row
        .parse_money(field, columns.currency, minor_digits(columns.currency))?
        .0;
    let vat_rate = row.parse_tax(columns.currency, None).and_then(|tax| match tax {
        Discount::Rate(rate) => Some(rate),
        Discount::Amount(tax) => rate_of_tax(tax, if columns.includes_tax { amount - tax } else { amount }, 1),
    });
    let text = row
        .text("name")
        .or(row.text("product"))
        .filter(|_| kind == FeeKind::Other);
    Some(Fee {
        kind,
        text,
        amount,
        vat_rate,
    })
}

/// Marks a row of zero value as free goods if another row charges for the same product, which gives the value for
/// customs. Otherwise the row gets the price 0.
fn mark_free(rows: &mut [Line]) {
    let has_value = |line: &CommercialLine| {
        line.price.is_some_and(|price| price.0 > 0) || line.amount.is_some_and(|amount| amount > 0)
    };
    let charged = rows
        .iter()
        .map(|line| &line.agreed)
        .filter(|line| has_value(line) && !line.free);
    let charged: BTreeSet<_> = charged.map(|line| line.product.clone()).collect();
    for line in rows.iter_mut().map(|line| &mut line.agreed) {
        if !has_value(line) && (line.free || line.price.is_some() || line.amount.is_some()) {
            line.free = charged.contains(&line.product);
            line.price = if line.free { None } else { Some(UnitPrice(0)) };
            line.amount = None;
        }
    }
}

/// Adds up the rows that differ only in their quantity.
fn merge(context: &mut Context<'_>, rows: &[Line]) -> Vec<Line> {
    let mut lines = Vec::<Line>::new();
    let mut places = BTreeMap::new();
    for line in rows {
        let agreed = &line.agreed;
        let selling_unit = agreed.selling_unit.as_ref();
        let key = (
            &agreed.product,
            agreed.price,
            agreed.amount.is_some(),
            agreed.free,
            agreed.vat_rate,
            agreed.discount.map(|_| line.row),
            &agreed.customer_article,
            // Each row has rounded its own amount, so rows with a price for the package stay apart.
            selling_unit.map(|unit| (unit.kind, unit.size(), unit.price.map(|_| line.row))),
        );
        let place = *places.entry(key).or_insert(lines.len());
        match lines.get_mut(place) {
            Some(first) => {
                first.add(line);
                context.note("import.lines-added", line.row.to_string());
            }
            None => lines.push(line.clone()),
        }
    }
    lines
}

impl OrderRows {
    /// Reads all rows but those `left_out`, to which it adds. `None` if one has errors.
    pub(in crate::files) fn read(
        context: &mut Context<'_>,
        group: &mut RowGroup<'_>,
        currency: &str,
        articles: &CustomerArticles,
        left_out: &mut BTreeSet<u32>,
    ) -> Option<Self> {
        let firm = written_firm(&group.rows);
        let columns = PriceColumns {
            firm: &firm,
            currency,
            includes_tax: group.rows.iter().any(includes_tax),
            total_field: total_field(&group.rows),
        };
        let mut rows = Vec::new();
        let mut terms = Pricing::plain(currency, Vec::new(), 0);
        let mut fee_rows = BTreeMap::new();
        let has_goods = group.rows.iter().any(|row| row.cell("product").is_some());
        for row in &mut group.rows {
            let is_blank = |field: &str| row.text(field).is_none_or(|text| is_among("0 00 000", &text));
            // A row without product, quantity, price or amount (the first five money fields) is the order's head or a
            // line of text. One with a name and no quantity cell is read all the same, since it may be a charge.
            if has_goods
                && ["product", "quantity", "cartons"]
                    .iter()
                    .chain(&MONEY_FIELDS[..5])
                    .all(|field| is_blank(field))
                && (row.cell("name").is_none() || row.cell("quantity").is_some())
            {
                row.answers.leave_out(row.line, "part");
                left_out.insert(row.line);
            }
            if left_out.contains(&row.line) {
                continue;
            }
            match context.product_or(row, &["freight", "charge"]) {
                Some(ProductAnswer::Product(product)) => rows.extend(read_goods(row, product, columns, articles)),
                Some(ProductAnswer::Choice(choice)) => {
                    let kind = if choice == "freight" {
                        FeeKind::Freight
                    } else {
                        FeeKind::Other
                    };
                    let fee = read_fee(row, kind, columns);
                    fee_rows.extend(fee.clone().map(|fee| (row.line, fee)));
                    terms.fees.extend(fee);
                }
                None => {}
            }
        }
        mark_free(&mut rows);
        // The order has the highest rate of its lines; `pricing` notes on a line only a rate that differs.
        let rate = rows
            .iter()
            .filter_map(|line| line.agreed.vat_rate)
            .max()
            .filter(|rate| rate.0 > 0);
        terms.vat = rate.map(|rate| Vat {
            rate,
            included: columns.includes_tax,
        });
        let lines = merge(context, &rows);
        let mut read = Self {
            rows,
            lines,
            fee_rows,
            terms,
            total_field: columns.total_field,
        };
        read.add_fees(group, currency);
        (!group.has_errors()).then_some(read)
    }

    fn add_fees(&mut self, group: &mut RowGroup<'_>, currency: &str) {
        let mut surcharges = BTreeMap::<_, i64>::new();
        for line in self.rows.iter().filter(|line| line.surcharge > 0) {
            let sum = surcharges.entry(line.agreed.vat_rate).or_default();
            *sum = sum.saturating_add(line.surcharge);
        }
        let mut fees: Vec<_> = surcharges
            .into_iter()
            .map(|(rate, sum)| ("surcharge", FeeKind::Other, sum, rate))
            .collect();
        for (field, kind) in FEE_FIELDS {
            let amount = group
                .stating(field)
                .parse_money(field, currency, minor_digits(currency));
            if let Some((amount, _)) = amount
                && amount > 0
            {
                fees.push((field, kind, amount, None));
            }
        }
        for (field, kind, amount, vat_rate) in fees {
            let header = group
                .first()
                .conventions
                .header(field)
                .filter(|header| kind == FeeKind::Other && !header.name.is_empty());
            self.terms.fees.push(Fee {
                kind,
                text: header.map(|header| header.name.clone()),
                amount,
                vat_rate,
            });
        }
    }

    /// What the preview shows for a row.
    pub(in crate::files) fn values(&self, row: u32, currency: &str) -> FieldValues {
        if let Some(fee) = self.fee_rows.get(&row) {
            return field_values::collect(vec![
                ("product", fee.text.clone().map(ImportValue::Text)),
                ("amount", Some(cell_value::money_value(fee.amount, currency))),
            ]);
        }
        let line = self.rows.iter().find(|line| line.row == row);
        line.map(|line| line.values(currency)).unwrap_or_default()
    }

    /// The agreed prices. A tax rate that only the first row states applies to the whole order.
    pub(in crate::files) fn pricing(&self, currency: &str) -> Pricing {
        let mut pricing = self.terms.clone();
        currency.clone_into(&mut pricing.currency);
        pricing.lines = self.lines.iter().map(|line| line.agreed.clone()).collect();
        let is_by_line = self.rows.iter().skip(1).any(|line| line.agreed.vat_rate.is_some());
        let own = |rate: Option<Bps>| rate.filter(|rate| self.terms.vat.is_some_and(|vat| vat.rate != *rate));
        for line in &mut pricing.lines {
            line.vat_rate = own(line.vat_rate.or(is_by_line.then_some(Bps(0))));
        }
        pricing.fees.iter_mut().for_each(|fee| fee.vat_rate = own(fee.vat_rate));
        pricing
    }

    /// Adds the discount and the tax on the whole order, and asks if the stated total differs. `None` without prices.
    pub(in crate::files) fn settle(&mut self, group: &mut RowGroup<'_>, currency: &str) -> Option<Calculation> {
        let digits = minor_digits(currency);
        // Each row may be rounded by one minor unit.
        let tolerance = self.rows.len() as u64;
        let cells = group
            .rows
            .iter_mut()
            .filter_map(|row| Some(row.parse_money(self.total_field, currency, digits)?.0));
        let cells: Vec<i64> = cells.collect();
        // The total is stated once, repeated in every row, or split among the rows, so both candidates are accepted.
        let repeated = cells
            .first()
            .copied()
            .filter(|first| cells.iter().all(|cell| cell == first));
        let totals: Vec<i64> = repeated
            .into_iter()
            .chain(cells.into_iter().reduce(i64::saturating_add))
            .collect();
        let is_stated = |amount: i64| totals.iter().any(|total| total.abs_diff(amount) <= tolerance);
        let value = self.pricing(currency).calculate().ok()?.subtotal;
        let row = group.stating("order_discount");
        let base = Base {
            currency,
            value,
            count: ONE,
        };
        // The reading that gives the stated total spares the user a question.
        if let Some(cell) = Adjustment::read(row, "order_discount", currency) {
            let gives_total = |discount: &Discount| {
                let pricing = Pricing {
                    discount: Some(*discount),
                    ..self.pricing(currency)
                };
                pricing.calculate().is_ok_and(|sums| is_stated(sums.total))
            };
            self.terms.discount = Some(
                cell.readings(base)
                    .into_iter()
                    .find(gives_total)
                    .or_else(|| cell.decide(row, base))?,
            );
        }
        // If no line has a rate, the order's follows from its stated tax.
        let row = group.stating("total_tax");
        if let Some((tax, _)) = row
            .parse_money("total_tax", currency, digits)
            .filter(|(tax, _)| *tax > 0 && self.terms.vat.is_none())
        {
            let total = self.pricing(currency).calculate().ok()?.total;
            let included = includes_tax(row);
            match rate_of_tax(tax, if included { total - tax } else { total }, tolerance) {
                Some(rate) => self.terms.vat = Some(Vat { rate, included }),
                None => row.add_error("total_tax", &row.text("total_tax")?, "import.tax-differs"),
            }
        }
        let sums = self.pricing(currency).calculate().ok()?;
        let is_final = group
            .first()
            .header_has(self.total_field, "grand gross brutto incl inkl endbetrag 含税 价税");
        // Unless its header says "grand total" or the like, the stated total may be the net amount or the subtotal.
        let is_met = is_stated(sums.total) || (!is_final && [sums.net, sums.subtotal].into_iter().any(is_stated));
        if let Some(total) = totals.first().filter(|_| !is_met && !group.has_errors()) {
            let stated = Decimal::from_minor(*total, digits.into());
            let sum = Decimal::from_minor(sums.total, digits.into());
            let value = format!("{} ({stated} ≠ {sum})", group.id);
            group.first().ask_with(
                self.total_field,
                Question {
                    topic: "order-total",
                    value: &value,
                    choices: &["lines"],
                    ..Question::default()
                },
            );
        }
        Some(sums)
    }

    /// One line for each product, with its share of all amounts, as a stored order has them.
    pub(in crate::files) fn by_product(&self, sums: Option<&Calculation>) -> Vec<Line> {
        let mut products: Vec<Line> = Vec::new();
        for line in &self.lines {
            match products
                .iter_mut()
                .find(|first| first.agreed.product == line.agreed.product)
            {
                Some(first) => first.add(line),
                None => products.push(line.clone()),
            }
        }
        if let Some(sums) = sums.filter(|sums| !sums.is_plain()) {
            for (Line { agreed, .. }, amount) in products.iter_mut().zip(sums.to_prices().lines) {
                *agreed = CommercialLine::plain(
                    agreed.product.clone(),
                    agreed.quantity.clone(),
                    agreed.price,
                    amount,
                    &sums.currency,
                );
            }
        }
        products
    }
}
