//! The goods themselves: how many, how heavy, in how many packages, from where.

use super::Desk;
use super::compare::chinese;
use super::pairs::{Pair, amounts, counted, number, sum};
use crate::customs::papers::{Decimal, Declared};

pub(super) fn check(desk: &mut Desk<'_>) {
    let Some(declaration) = &desk.papers.declaration else {
        return;
    };
    masses(desk, declaration);
    carried(desk, declaration);
    if !declaration.lines.is_empty() {
        for pair in desk.pairs {
            quantity(desk, declaration, pair);
            origin(desk, declaration, pair);
        }
    }
    measures(desk, declaration);
}

/// Net is never more than gross, nor a part more than the whole.
fn masses(desk: &mut Desk<'_>, declaration: &Declared) {
    let whole = ("declaration".to_owned(), declaration.net, declaration.gross);
    let lines = declaration.lines.iter().enumerate();
    let lines = lines.map(|(at, line)| (format!("declaration.lines.{at}"), line.net, line.gross));
    for (path, net, gross) in std::iter::once(whole).chain(lines) {
        if let (Some(net), Some(gross)) = (net, gross)
            && net > gross
        {
            let draft = desk
                .wrong("mass.net", format!("{path}.net"))
                .against(format!("{path}.gross"));
            draft.with_figure("net", net).with_figure("gross", gross);
        }
    }
    let net = || declaration.lines.iter().filter_map(|line| line.net).sum::<Decimal>();
    let gross = || declaration.lines.iter().filter_map(|line| line.gross).sum::<Decimal>();
    for (field, sum, whole) in [
        ("net", net(), declaration.net.or(declaration.gross)),
        ("gross", gross(), declaration.gross),
    ] {
        let Some(whole) = whole else { continue };
        // Lines are weighed and rounded by themselves.
        if sum > whole + whole.share(1.into(), 20.into()) + Decimal::of_minor(10, 3) {
            desk.wrong("mass.sum", format!("declaration.{field}"))
                .with_figure("sum", sum)
                .with_figure("whole", whole);
            return;
        }
    }
}

/// Scales and carriers' rounding: five percent, and half a kilogram for parcels.
fn slack(mass: Decimal) -> Decimal {
    mass.share(1.into(), 20.into()).max(Decimal::of_minor(500, 3).min(mass))
}

/// Mass and packages as the carrier has them.
fn carried(desk: &mut Desk<'_>, declaration: &Declared) {
    let Some(waybill) = &desk.papers.waybill else { return };
    if let (Some(carried), Some(declared)) = (waybill.gross, declaration.gross)
        && carried != declared
    {
        let far = carried.apart(declared) > slack(carried.max(declared));
        // China's customs compare the two by machine, to the gram.
        let exact = declaration.regime.is_some_and(chinese);
        if far || exact {
            let draft = if far {
                desk.wrong("mass.waybill", "declaration.gross")
            } else {
                desk.look("mass.waybill", "declaration.gross")
            };
            draft
                .against("waybill.gross")
                .with_figure("waybill", carried)
                .with_figure("declared", declared);
        }
    }
    // Two pallets may hold forty cartons.
    let kinds = (&waybill.package_kind, &declaration.package_kind);
    let other_kinds = matches!(kinds, (Some(one), Some(other)) if one != other);
    if let (Some(carried), Some(declared)) = (waybill.packages, declaration.packages)
        && carried != declared
        && !other_kinds
    {
        desk.wrong("packages.waybill", "declaration.packages")
            .against("waybill.packages")
            .with("waybill", carried)
            .with("declared", declared);
    }
}

type Amount<'a> = Option<(Decimal, Option<&'a str>)>;

/// Both numbers, if they differ and can be said in the unit of the first.
fn differ(one: Amount<'_>, other: Amount<'_>) -> Option<(Decimal, Decimal)> {
    let ((one, unit), (other, other_unit)) = (one?, other?);
    let other = counted(other, other_unit.or(unit), unit.or(other_unit))?;
    (one != other).then_some((one, other))
}

/// What is in the packages is declared, no more and no less. Only where nobody knows what is in them the order has a say.
fn quantity(desk: &mut Desk<'_>, declaration: &Declared, pair: &Pair) {
    let papers = desk.papers;
    let declared = sum(amounts!(pair.declared.iter().map(|at| &declaration.lines[*at])));
    let Some(at) = pair.declared.first() else {
        return undeclared(desk, pair);
    };
    let field = format!("declaration.lines.{at}.quantity");
    let line = number(declaration.lines[*at].number, *at);
    if let Some(lot) = pair.packed.first() {
        let packed = sum(amounts!(pair.packed.iter().map(|at| &papers.packed[*at])));
        if let Some((declared, packed)) = differ(declared, packed) {
            let draft = desk
                .wrong("quantity.packed", field)
                .against(format!("packed.{lot}.quantity"));
            draft
                .with("line", line)
                .with_figure("declared", declared)
                .with_figure("packed", packed);
        }
    } else if !papers.packed.is_empty() && !pair.item.is_empty() {
        desk.wrong("quantity.absent", field).with("line", line);
    } else if let Some((order, at)) = pair.ordered.first() {
        let ordered = sum(amounts!(
            pair.ordered.iter().map(|(order, at)| &papers.orders[*order].lines[*at])
        ));
        if let Some((declared, ordered)) = differ(declared, ordered) {
            let draft = if declared > ordered {
                desk.wrong("quantity.more", field)
            } else {
                desk.look("quantity.less", field)
            };
            let draft = draft.against(format!("orders.{order}.lines.{at}.quantity"));
            draft
                .with("line", line)
                .with_figure("declared", declared)
                .with_figure("ordered", ordered);
        }
    }
}

/// Goods that no line names: hidden if they are in the packages; if they were only ordered, they may come later.
fn undeclared(desk: &mut Desk<'_>, pair: &Pair) {
    let draft = if let Some(lot) = pair.packed.first() {
        desk.wrong("quantity.hidden", "declaration.lines")
            .against(format!("packed.{lot}.quantity"))
    } else if let Some((order, at)) = pair.ordered.first().filter(|_| desk.papers.packed.is_empty()) {
        desk.look("quantity.left", "declaration.lines")
            .against(format!("orders.{order}.lines.{at}.quantity"))
    } else {
        return;
    };
    draft.with("item", &pair.item);
}

/// Goods come from where they were made, whatever they are sent from.
fn origin(desk: &mut Desk<'_>, declaration: &Declared, pair: &Pair) {
    let papers = desk.papers;
    let lots = pair
        .packed
        .iter()
        .filter_map(|at| Some((*at, papers.packed[*at].origin.as_ref()?)));
    let traced: Vec<(usize, &String)> = lots.collect();
    let from = papers.waybill.as_ref().and_then(|waybill| waybill.from.as_ref());
    for at in &pair.declared {
        let line = &declaration.lines[*at];
        let Some(declared) = &line.origin else { continue };
        let known = traced.iter().any(|(_, made)| *made == declared);
        let other = traced.iter().find(|(_, made)| *made != declared);
        let field = format!("declaration.lines.{at}.origin");
        let draft = match other {
            Some((lot, made)) if !known => {
                let draft = desk
                    .wrong("origin.traced", field)
                    .against(format!("packed.{lot}.origin"));
                draft.with_country("traced", made)
            }
            // Lots of two countries in one line; in two lines each has its own.
            Some((lot, made)) if pair.declared.len() == 1 => {
                let draft = desk
                    .wrong("origin.mixed", field)
                    .against(format!("packed.{lot}.origin"));
                draft.with_country("other", made)
            }
            _ => match from.filter(|from| traced.is_empty() && *from != declared) {
                Some(from) => desk
                    .look("origin.dispatch", field)
                    .against("waybill.from")
                    .with_country("from", from),
                None => continue,
            },
        };
        draft
            .with("line", number(line.number, *at))
            .with_country("declared", declared);
    }
}

/// The same goods in the same unit are as many, however often the form asks.
fn measures(desk: &mut Desk<'_>, declaration: &Declared) {
    for (at, line) in declaration.lines.iter().enumerate() {
        let mut known = vec![(line.quantity, line.unit.as_deref())];
        for (place, next) in amounts!(line.measures.iter()).enumerate() {
            let earlier = known.iter().find(|(_, unit)| unit.is_some() && *unit == next.1);
            if let (Some((Some(one), Some(unit))), Some(other)) = (earlier, next.0)
                && *one != other
            {
                desk.wrong(
                    "quantity.unit",
                    format!("declaration.lines.{at}.measures.{place}.quantity"),
                )
                .against(format!("declaration.lines.{at}.quantity"))
                .with("line", number(line.number, at))
                .with_figure("one", one)
                .with_figure("other", other)
                .with("unit", unit);
            }
            known.push(next);
        }
    }
}
