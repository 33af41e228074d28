//! What was ordered, what was paid, and what is declared.

use super::compare::chinese;
use super::pairs::{Pair, amounts, counted, number, sum};
use super::sums::{coin, smallest};
use super::{Desk, Draft};
use crate::customs::papers::{Decimal, Declared, Order, Papers};

pub(super) fn check(desk: &mut Desk<'_>) {
    if desk.papers.orders.is_empty() {
        unordered(desk);
    } else {
        paid(desk);
    }
    carriage(desk);
    if let Some(declaration) = &desk.papers.declaration {
        match rate(desk, declaration) {
            Some(rate) => worth(desk, declaration, rate),
            None => incomparable(desk, declaration),
        }
    }
}

/// All payments together, and their currency.
fn payments(papers: &Papers) -> Option<(Decimal, Option<String>)> {
    let first = papers.payments.first()?;
    let all = papers
        .payments
        .iter()
        .map(|payment| payment.amount)
        .sum::<Option<Decimal>>()?;
    let currency = |currency: &Option<String>| currency.as_deref().map(coin);
    let one = papers
        .payments
        .iter()
        .all(|payment| currency(&payment.currency) == currency(&first.currency));
    one.then(|| (all, currency(&first.currency)))
}

/// More than was ordered is a contradiction. Less is usual between firms, who pay in parts; consumers pay at once.
fn paid(desk: &mut Desk<'_>) {
    let papers = desk.papers;
    let due = papers.orders.iter().map(due).sum::<Option<Decimal>>();
    let (Some(due), Some((paid, coin_paid))) = (due, payments(papers)) else {
        return;
    };
    let ordered = papers
        .orders
        .first()
        .and_then(|order| order.currency.as_deref())
        .map(coin);
    if let (Some(one), Some(other)) = (&ordered, &coin_paid)
        && one != other
    {
        let same = due == paid;
        let draft = currencies_differ(desk, same.then_some(paid), "currency.paid", "payments.0.currency");
        draft.with("one", one).with("other", other);
        return;
    }
    let firm = papers.declaration.as_ref().is_some_and(|paper| !paper.for_consumer());
    if paid.apart(due) <= smallest(ordered.as_deref()) || (paid < due && firm) {
        return;
    }
    let draft = if paid > due {
        desk.wrong("amount.paid", "payments.0.amount")
    } else {
        desk.look("amount.less", "payments.0.amount")
    };
    draft
        .against("orders.0.total")
        .with_figure("paid", paid)
        .with_figure("due", due);
}

/// What the buyer has to pay, as far as the order says it.
fn due(order: &Order) -> Option<Decimal> {
    let (tax, discount) = (order.tax.unwrap_or_default(), order.discount.unwrap_or_default());
    order
        .total
        .or_else(|| Some(order.goods? + order.freight? + tax - discount))
}

/// Without an order the payment speaks for it. Tax, duty and fees may be in it, but they are never half of the price.
fn unordered(desk: &mut Desk<'_>) {
    let papers = desk.papers;
    let (Some(declaration), Some((paid, currency))) = (&papers.declaration, payments(papers)) else {
        return;
    };
    let Some(goods) = goods(declaration).filter(|_| currency.is_some() && currency == money(declaration)) else {
        return;
    };
    let all = goods + declaration.freight.unwrap_or_default() + declaration.insurance.unwrap_or_default();
    if paid > all + all.share(1.into(), 2.into()) {
        let draft = desk
            .wrong("amount.declared", "declaration.goods")
            .against("payments.0.amount");
        draft.with_figure("paid", paid).with_figure("declared", all);
    }
}

/// Freight and insurance of waybill and declaration: equal in China, a look elsewhere, where part of them may be left out.
fn carriage(desk: &mut Desk<'_>) {
    let (Some(waybill), Some(declaration)) = (&desk.papers.waybill, &desk.papers.declaration) else {
        return;
    };
    if waybill.currency.as_deref().map(coin) != money(declaration) {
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
            let draft = if declaration.regime.is_some_and(chinese) {
                desk.wrong("amount.carriage", field)
            } else {
                desk.look("amount.carriage", field)
            };
            let draft = draft.against(format!("waybill.{name}"));
            draft.with_figure("waybill", carried).with_figure("declared", declared);
        }
    }
}

/// The currency of a declaration, or of its lines where only they name one.
pub(super) fn money(declaration: &Declared) -> Option<String> {
    let line = declaration.lines.first().and_then(|line| line.currency.as_deref());
    declaration.currency.as_deref().or(line).map(coin)
}

/// The value of a line, reckoned if it is not written.
fn value(total: Option<Decimal>, quantity: Option<Decimal>, price: Option<Decimal>) -> Option<Decimal> {
    total.or_else(|| Some(quantity?.times(price?)))
}

/// The declared value of all goods.
pub(super) fn goods(declaration: &Declared) -> Option<Decimal> {
    let lines = declaration
        .lines
        .iter()
        .map(|line| value(line.total, line.quantity, line.price));
    let sum = || lines.sum::<Option<Decimal>>().filter(|_| !declaration.lines.is_empty());
    declaration.goods.or_else(sum)
}

/// What one unit of the orders' currency is in that of the declaration; `None` if nobody says.
fn rate(desk: &Desk<'_>, declaration: &Declared) -> Option<Decimal> {
    let ordered = desk
        .papers
        .orders
        .first()
        .and_then(|order| order.currency.as_deref())
        .map(coin);
    let differ = matches!((&ordered, money(declaration)), (Some(one), Some(other)) if *one != other);
    if differ { declaration.rate } else { Some(1.into()) }
}

/// Order and declaration in two currencies, and no rate.
fn incomparable(desk: &mut Desk<'_>, declaration: &Declared) {
    let order = desk.papers.orders.first();
    let declared = goods(declaration);
    let same = declared.filter(|_| declared == order.and_then(|order| order.goods));
    let ordered = order.and_then(|order| order.currency.as_deref()).map(coin);
    let draft = currencies_differ(desk, same, "currency.rate", "declaration.currency");
    draft
        .with("one", ordered.unwrap_or_default())
        .with("other", money(declaration).unwrap_or_default());
}

/// The same number in two currencies is a slip of the pen, or worse; other numbers may well be the same money.
fn currencies_differ<'a>(
    desk: &'a mut Desk<'_>,
    same: Option<Decimal>,
    code: &'static str,
    field: &str,
) -> &'a mut Draft {
    let draft = match same {
        Some(amount) => desk.wrong("currency.same", field).with_figure("amount", amount),
        None => desk.look(code, field),
    };
    draft.against("orders.0.currency")
}

/// Goods are declared at what they were sold for.
fn worth(desk: &mut Desk<'_>, declaration: &Declared, rate: Decimal) {
    let papers = desk.papers;
    let bounds = Bounds::of(papers, declaration, rate);
    let mut compared = false;
    for pair in desk.pairs {
        let (Some(at), Some((order, line))) = (pair.declared.first(), pair.ordered.first()) else {
            continue;
        };
        let Some((declared, ordered)) = expected(papers, declaration, pair) else {
            continue;
        };
        compared = true;
        if !bounds.allow(declared, ordered) {
            desk.wrong("amount.line", format!("declaration.lines.{at}.total"))
                .against(format!("orders.{order}.lines.{line}.total"))
                .with("line", number(declaration.lines[*at].number, *at))
                .with_figure("declared", declared)
                .with_figure("ordered", ordered.times(rate));
        }
    }
    let ordered = papers.orders.iter().map(|order| order.goods).sum::<Option<Decimal>>();
    let ordered = ordered.filter(|_| !compared && !papers.orders.is_empty());
    if let (Some(declared), Some(ordered)) = (goods(declaration), ordered)
        && !bounds.allow(declared, ordered)
    {
        let draft = desk
            .wrong("amount.goods", "declaration.goods")
            .against("orders.0.goods");
        draft
            .with_figure("declared", declared)
            .with_figure("ordered", ordered.times(rate));
    }
}

/// What is declared for these goods, and what the orders say of as many.
fn expected(papers: &Papers, declaration: &Declared, pair: &Pair) -> Option<(Decimal, Decimal)> {
    let lines = || pair.declared.iter().map(|at| &declaration.lines[*at]);
    let orders = || {
        pair.ordered
            .iter()
            .map(|(order, line)| &papers.orders[*order].lines[*line])
    };
    let declared = lines()
        .map(|line| value(line.total, line.quantity, line.price))
        .sum::<Option<Decimal>>()?;
    let ordered = orders()
        .map(|line| value(line.total, line.quantity, line.price))
        .sum::<Option<Decimal>>()?;
    let both = sum(amounts!(lines())).zip(sum(amounts!(orders())));
    match both.and_then(|((part, one), (whole, other))| Some((part, counted(whole, other, one)?))) {
        Some((part, whole)) => Some((declared, ordered.share(part, whole))),
        // Sold by the piece and declared by the kilogram: only the whole can be compared.
        None => Some((declared, ordered)),
    }
}

/// The tax that the prices of an order have in them, as shops show them: the total says whether it came on top.
fn tax_inside(order: &Order) -> Option<Decimal> {
    let without = order.goods? + order.freight.unwrap_or_default() - order.discount.unwrap_or_default();
    let inside = order.total?.apart(without) <= smallest(order.currency.as_deref());
    order.tax.filter(|_| inside)
}

/// How far a declared value may be from the ordered one: discount and tax may be left out of it, freight may be in it.
struct Bounds {
    rate: Decimal,
    goods: Decimal,
    least: Decimal,
    most: Decimal,
    slack: Decimal,
    coin: Decimal,
}

impl Bounds {
    fn of(papers: &Papers, declaration: &Declared, rate: Decimal) -> Self {
        let all = |pick: fn(&Order) -> Option<Decimal>| papers.orders.iter().filter_map(pick).sum::<Decimal>();
        let goods = all(|order| order.goods);
        // China's lists have the price without freight.
        let freight = if declaration.regime.is_some_and(chinese) {
            Decimal::ZERO
        } else {
            all(|order| order.freight)
        };
        let one = Decimal::from(1);
        Self {
            rate,
            goods,
            least: goods - all(tax_inside) - all(|order| order.discount),
            most: goods + freight,
            // Parts of a price are rounded, and rates move from day to day.
            slack: if rate == one {
                Decimal::of_minor(1, 3)
            } else {
                Decimal::of_minor(2, 2)
            },
            coin: smallest(declaration.currency.as_deref()),
        }
    }

    fn allow(&self, declared: Decimal, ordered: Decimal) -> bool {
        let bound = |part: Decimal| ordered.share(part, self.goods).times(self.rate);
        let slack = ordered.times(self.rate).times(self.slack) + self.coin;
        (bound(self.least) - slack..=bound(self.most) + slack).contains(&declared)
    }
}
