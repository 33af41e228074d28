//! Compares the ordered, paid and declared amounts.
//!
//! The aim is to find goods declared at another value than they were sold for. A contradiction cannot be right as it
//! stands, whereas a warning may have an innocent cause. `pair` holds the lines that mean the same goods.

use super::pairs::{LineMatch, amounts, convert_quantity, line_number, sum_quantities};
use super::sums::{currency_code, minor_unit};
use super::{Checker, FindingDraft};
use crate::trade_documents::{DeclarationDocument, Order, TradeDocuments};
use formats::decimal::Decimal;
use systems::customs::records::Regime;

pub(super) fn check(checker: &mut Checker<'_>) {
    if checker.documents.orders.is_empty() {
        check_without_order(checker);
    } else {
        check_payment(checker);
    }
    check_carriage(checker);
    if let Some(declaration) = &checker.documents.declaration {
        match exchange_rate(checker, declaration) {
            Some(rate) => check_declared_value(checker, declaration, rate),
            None => report_missing_rate(checker, declaration),
        }
    }
}

struct Paid {
    amount: Decimal,
    currency: Option<String>,
}

/// The sum of all payments; `None` if an amount is missing or the currencies differ.
fn total_paid(documents: &TradeDocuments) -> Option<Paid> {
    let first = documents.payments.first()?;
    let amount = documents
        .payments
        .iter()
        .map(|payment| payment.amount)
        .sum::<Option<Decimal>>()?;
    let currency = |currency: &Option<String>| currency.as_deref().map(currency_code);
    let has_one_currency = documents
        .payments
        .iter()
        .all(|payment| currency(&payment.currency) == currency(&first.currency));
    has_one_currency.then(|| Paid {
        amount,
        currency: currency(&first.currency),
    })
}

/// Compares payments with the order. Overpayment is a contradiction; underpayment is normal for firms, which pay in
/// instalments, but not for consumers.
fn check_payment(checker: &mut Checker<'_>) {
    let documents = checker.documents;
    let due = documents.orders.iter().map(amount_due).sum::<Option<Decimal>>();
    let (Some(due), Some(payments)) = (due, total_paid(documents)) else {
        return;
    };
    let paid = payments.amount;
    let paid_currency = payments.currency;
    let due_currency = order_currency(documents);
    if let (Some(one), Some(other)) = (&due_currency, &paid_currency)
        && one != other
    {
        let is_same_figure = due == paid;
        let draft = report_currency_mismatch(
            checker,
            is_same_figure.then_some(paid),
            "currency.paid",
            "payments.0.currency",
        );
        draft.with_arg("one", one).with_arg("other", other);
        return;
    }
    let is_business = documents
        .declaration
        .as_ref()
        .is_some_and(|document| !document.is_for_consumer());
    let is_paid_in_full = paid.abs_diff(due) <= minor_unit(due_currency.as_deref());
    let is_instalment = paid < due && is_business;
    if is_paid_in_full || is_instalment {
        return;
    }
    let draft = if paid > due {
        checker.report_contradiction("amount.paid", "payments.0.amount")
    } else {
        checker.report_warning("amount.less", "payments.0.amount")
    };
    draft
        .against("orders.0.total")
        .with_money("paid", paid, paid_currency.as_deref().or(due_currency.as_deref()))
        .with_money("due", due, due_currency.as_deref().or(paid_currency.as_deref()));
}

fn order_currency(documents: &TradeDocuments) -> Option<String> {
    documents.orders.first()?.currency.as_deref().map(currency_code)
}

/// The amount payable, if the order states it.
fn amount_due(order: &Order) -> Option<Decimal> {
    let tax = order.tax.unwrap_or_default();
    let discount = order.discount.unwrap_or_default();
    order
        .total
        .or_else(|| Some(order.goods? + order.freight? + tax - discount))
}

/// Without an order, compares the declaration with the payment. The payment may include tax, duty and fees, but these
/// are not expected to exceed half the price.
fn check_without_order(checker: &mut Checker<'_>) {
    let documents = checker.documents;
    let (Some(declaration), Some(Paid { amount: paid, currency })) = (&documents.declaration, total_paid(documents))
    else {
        return;
    };
    if currency.is_none() || currency != declared_currency(declaration) {
        return;
    }
    let Some(goods) = declared_value(declaration) else {
        return;
    };
    let declared = goods + declaration.freight.unwrap_or_default() + declaration.insurance.unwrap_or_default();
    if paid > declared + declared.pro_rata(1.into(), 2.into()) {
        let draft = checker
            .report_contradiction("amount.declared", "declaration.goods")
            .against("payments.0.amount");
        draft
            .with_money("paid", paid, currency.as_deref())
            .with_money("declared", declared, currency.as_deref());
    }
}

/// Compares freight and insurance on waybill and declaration. They must be equal in China; elsewhere a difference is a
/// warning, since part may be excluded.
fn check_carriage(checker: &mut Checker<'_>) {
    let (Some(waybill), Some(declaration)) = (&checker.documents.waybill, &checker.documents.declaration) else {
        return;
    };
    if waybill.currency.as_deref().map(currency_code) != declared_currency(declaration) {
        return;
    }
    let costs = [
        ("freight", waybill.freight, declaration.freight),
        ("insurance", waybill.insurance, declaration.insurance),
    ];
    for (name, carried, declared) in costs {
        let (Some(carried), Some(declared)) = (carried, declared) else {
            continue;
        };
        if carried != declared {
            let field = format!("declaration.{name}");
            let draft = if declaration.regime.is_some_and(Regime::is_chinese) {
                checker.report_contradiction("amount.carriage", field)
            } else {
                checker.report_warning("amount.carriage", field)
            };
            let draft = draft.against(format!("waybill.{name}"));
            draft
                .with_money("waybill", carried, waybill.currency.as_deref())
                .with_money("declared", declared, waybill.currency.as_deref());
        }
    }
}

/// The currency of a declaration, or of its lines where only they name one.
pub(super) fn declared_currency(declaration: &DeclarationDocument) -> Option<String> {
    let line = declaration.lines.first().and_then(|line| line.currency.as_deref());
    declaration.currency.as_deref().or(line).map(currency_code)
}

/// The value of a line, computed from quantity and price if no total is given.
fn line_value(total: Option<Decimal>, quantity: Option<Decimal>, price: Option<Decimal>) -> Option<Decimal> {
    total.or_else(|| Some(quantity?.times(price?)))
}

/// The declared value of all goods.
pub(super) fn declared_value(declaration: &DeclarationDocument) -> Option<Decimal> {
    let lines = declaration
        .lines
        .iter()
        .map(|line| line_value(line.total, line.quantity, line.price));
    let sum = || lines.sum::<Option<Decimal>>().filter(|_| !declaration.lines.is_empty());
    declaration.goods.or_else(sum)
}

/// The rate from the orders' currency to the declaration's; `None` if it is needed and not given.
fn exchange_rate(checker: &Checker<'_>, declaration: &DeclarationDocument) -> Option<Decimal> {
    let ordered = order_currency(checker.documents);
    let differ = matches!((&ordered, declared_currency(declaration)), (Some(one), Some(other)) if *one != other);
    if differ { declaration.rate } else { Some(1.into()) }
}

/// Reports an order and a declaration in different currencies without a rate.
fn report_missing_rate(checker: &mut Checker<'_>, declaration: &DeclarationDocument) {
    let order = checker.documents.orders.first();
    let declared = declared_value(declaration);
    let same_figure = declared.filter(|_| declared == order.and_then(|order| order.goods));
    let ordered_currency = order_currency(checker.documents);
    let draft = report_currency_mismatch(checker, same_figure, "currency.rate", "declaration.currency");
    draft
        .with_arg("one", ordered_currency.unwrap_or_default())
        .with_arg("other", declared_currency(declaration).unwrap_or_default());
}

/// The same figure in two currencies is a contradiction; different figures may be the same value, and give a warning.
fn report_currency_mismatch<'a>(
    checker: &'a mut Checker<'_>,
    same_figure: Option<Decimal>,
    code: &'static str,
    field: &str,
) -> &'a mut FindingDraft {
    let draft = match same_figure {
        Some(amount) => checker
            .report_contradiction("currency.same", field)
            .with_figure("amount", amount),
        None => checker.report_warning(code, field),
    };
    draft.against("orders.0.currency")
}

/// Checks that goods are declared at their sale price.
fn check_declared_value(checker: &mut Checker<'_>, declaration: &DeclarationDocument, rate: Decimal) {
    let documents = checker.documents;
    let bounds = ValueBounds::new(documents, declaration, rate);
    let currency = declared_currency(declaration);
    let mut compared = false;
    for pair in checker.pairs {
        let (Some(at), Some((order, line))) = (pair.declared.first(), pair.ordered.first()) else {
            continue;
        };
        let Some((declared, ordered)) = declared_and_ordered(documents, declaration, pair) else {
            continue;
        };
        compared = true;
        // Free goods, fees and an invoice's own prices make a part of an order worth more or less than its share. So a
        // line also passes if it fits the value of the packed goods, provided that all of them have one.
        let shipped = packed_value(documents, declaration.lines[*at].item.as_deref());
        if !bounds.allows(declared, ordered) && !shipped.is_some_and(|shipped| bounds.allows(declared, shipped)) {
            checker
                .report_contradiction("amount.line", format!("declaration.lines.{at}.total"))
                .against(format!("orders.{order}.lines.{line}.total"))
                .with_arg("line", line_number(declaration.lines[*at].number, *at))
                .with_money("declared", declared, currency.as_deref())
                .with_money("ordered", ordered.times(rate), currency.as_deref());
        }
    }
    // The totals are compared only if no line could be.
    if compared || documents.orders.is_empty() {
        return;
    }
    let ordered: Option<Decimal> = documents.orders.iter().map(|order| order.goods).sum();
    if let (Some(declared), Some(ordered)) = (declared_value(declaration), ordered)
        && !bounds.allows(declared, ordered)
    {
        let draft = checker
            .report_contradiction("amount.goods", "declaration.goods")
            .against("orders.0.goods");
        draft.with_money("declared", declared, currency.as_deref()).with_money(
            "ordered",
            ordered.times(rate),
            currency.as_deref(),
        );
    }
}

/// The value of the packed goods of an item; `None` if there are none or one lacks a value.
fn packed_value(documents: &TradeDocuments, item: Option<&str>) -> Option<Decimal> {
    let packed = documents.packed.iter().filter(|packed| packed.item.as_deref() == item);
    packed
        .map(|packed| packed.value)
        .reduce(|sum, value| Some(sum? + value?))?
}

/// The declared value of these goods, and the ordered value of the same quantity.
fn declared_and_ordered(
    documents: &TradeDocuments,
    declaration: &DeclarationDocument,
    pair: &LineMatch,
) -> Option<(Decimal, Decimal)> {
    let lines = || pair.declared.iter().map(|at| &declaration.lines[*at]);
    let orders = || {
        pair.ordered
            .iter()
            .map(|(order, line)| &documents.orders[*order].lines[*line])
    };
    let declared = lines()
        .map(|line| line_value(line.total, line.quantity, line.price))
        .sum::<Option<Decimal>>()?;
    let ordered = orders()
        .map(|line| line_value(line.total, line.quantity, line.price))
        .sum::<Option<Decimal>>()?;
    let quantities = sum_quantities(amounts!(lines())).zip(sum_quantities(amounts!(orders())));
    match quantities.and_then(|((part, declared_unit), (whole, ordered_unit))| {
        Some((part, convert_quantity(whole, ordered_unit, declared_unit)?))
    }) {
        Some((part, whole)) => Some((declared, ordered.pro_rata(part, whole))),
        // Sold by the piece and declared by the kilogram: only the whole can be compared.
        None => Some((declared, ordered)),
    }
}

/// The tax included in an order's prices, as shops show them; the total reveals whether it was included or added.
fn included_tax(order: &Order) -> Option<Decimal> {
    let total_without_added_tax = order.goods? + order.freight.unwrap_or_default() - order.discount.unwrap_or_default();
    let is_included = order.total?.abs_diff(total_without_added_tax) <= minor_unit(order.currency.as_deref());
    order.tax.filter(|_| is_included)
}

/// The permitted range of a declared value: it may exclude discount and tax, and include freight.
struct ValueBounds {
    rate: Decimal,
    goods: Decimal,
    min: Decimal,
    max: Decimal,
    tolerance: Decimal,
    minor_unit: Decimal,
}

impl ValueBounds {
    fn new(documents: &TradeDocuments, declaration: &DeclarationDocument, rate: Decimal) -> Self {
        let sum_of_orders =
            |pick: fn(&Order) -> Option<Decimal>| documents.orders.iter().filter_map(pick).sum::<Decimal>();
        let goods = sum_of_orders(|order| order.goods);
        // China's declaration lists state the price without freight.
        let freight = if declaration.regime.is_some_and(Regime::is_chinese) {
            Decimal::ZERO
        } else {
            sum_of_orders(|order| order.freight)
        };
        let one = Decimal::from(1);
        Self {
            rate,
            goods,
            min: goods - sum_of_orders(included_tax) - sum_of_orders(|order| order.discount),
            max: goods + freight,
            // Allow 0.1 % for rounded parts of a price, or 2 % with an exchange rate, which moves from day to day.
            tolerance: if rate == one {
                Decimal::from_minor(1, 3)
            } else {
                Decimal::from_minor(2, 2)
            },
            minor_unit: minor_unit(declaration.currency.as_deref()),
        }
    }

    /// `min` and `max` are for the orders' whole `goods`; a line worth `ordered` gets its share of each.
    fn allows(&self, declared: Decimal, ordered: Decimal) -> bool {
        let bound = |part: Decimal| ordered.pro_rata(part, self.goods).times(self.rate);
        let slack = ordered.times(self.rate).times(self.tolerance) + self.minor_unit;
        (bound(self.min) - slack..=bound(self.max) + slack).contains(&declared)
    }
}
