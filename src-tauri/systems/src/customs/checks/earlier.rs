//! This declaration against those made before.

use super::Desk;
use super::compare::{alike, chinese};
use super::money::{goods, money};
use super::text::{Likeness, likeness, same_number};
use crate::customs::papers::{Decimal, Declared, Earlier, Named};

/// A number of a transport document may come again after half a year (China: six months; postal numbers: a year).
const USED_DAYS: u64 = 183;

pub(super) fn check(desk: &mut Desk<'_>) {
    let papers = desk.papers;
    let Some(declaration) = &papers.declaration else { return };
    let own = |earlier: &Earlier| earlier.number.is_some() && earlier.number == declaration.number;
    let earlier = || papers.earlier.iter().enumerate().filter(|(_, earlier)| !own(earlier));
    match &declaration.transport_document {
        Some(document) => {
            let again = earlier().find(|(_, earlier)| {
                let near = apart(declaration, earlier).is_none_or(|days| days < USED_DAYS);
                near && earlier
                    .transport_document
                    .as_deref()
                    .is_some_and(|other| plain(other) == plain(document))
            });
            if let Some((at, used)) = again {
                desk.wrong("transport.used", "declaration.transport_document")
                    .against(format!("earlier.{at}.transport_document"))
                    .with("document", document)
                    .with("earlier", used.number.as_deref().unwrap_or("?"));
            }
        }
        None => {
            desk.missing("transport.missing", "declaration.transport_document");
        }
    }
    split(desk, declaration, &earlier().collect::<Vec<_>>());
}

fn plain(number: &str) -> String {
    number
        .chars()
        .filter(char::is_ascii_alphanumeric)
        .collect::<String>()
        .to_ascii_uppercase()
}

fn apart(declaration: &Declared, earlier: &Earlier) -> Option<u64> {
    Some(declaration.date?.apart(earlier.date?))
}

/// Consignments to one buyer, each of low value and together not. It may be chance: people order twice.
fn split(desk: &mut Desk<'_>, declaration: &Declared, earlier: &[(usize, &Earlier)]) {
    let Some(case) = desk.case().filter(|case| !chinese(case.regime)) else {
        return;
    };
    let limit = desk.packs.eu.low_value.iter().find(|limit| limit.rule.holds(case.day));
    let (Some(limit), Some(euros), Some(consignee)) = (limit, euros(declaration), &declaration.consignee) else {
        return;
    };
    let most = Decimal::of_minor(limit.cents, 2);
    let near: Vec<&(usize, &Earlier)> = earlier
        .iter()
        .filter(|(_, earlier)| earlier.euros.is_some_and(|euros| euros <= most))
        .filter(|(_, earlier)| apart(declaration, earlier).is_some_and(|days| days <= limit.days))
        .filter(|(_, earlier)| {
            earlier
                .consignee
                .as_ref()
                .is_some_and(|other| same_buyer(consignee, other))
        })
        .collect();
    let sum = euros + near.iter().filter_map(|(_, earlier)| earlier.euros).sum::<Decimal>();
    if let Some((at, first)) = near.first().filter(|_| euros <= most && sum > most) {
        let orders = declaration.order.as_deref().zip(first.order.as_deref());
        let code = if orders.is_some_and(|(one, other)| same_number(one, other)) {
            "split.order"
        } else {
            "split.buyer"
        };
        desk.look(code, "declaration.goods")
            .against(format!("earlier.{at}.euros"))
            .by(&limit.rule.id)
            .with("count", near.len() + 1)
            .with_figure("sum", sum)
            .with_figure("most", most)
            .with("days", limit.days);
    }
}

/// Many people are called alike: the address or telephone must agree too, where both are known.
fn same_buyer(one: &Named, other: &Named) -> bool {
    let known = one.name.is_some() || one.number.is_some();
    let moved =
        matches!((&one.address, &other.address), (Some(one), Some(other)) if likeness(one, other) != Likeness::Same);
    let reached = matches!((&one.phone, &other.phone), (Some(one), Some(other)) if plain(one) == plain(other));
    known && alike(one, other) == Likeness::Same && (reached || !moved)
}

/// The value of all goods, if it is declared in euros or with their rate.
pub(super) fn euros(declaration: &Declared) -> Option<Decimal> {
    match money(declaration).as_deref() {
        Some("EUR") => goods(declaration),
        _ => declaration.in_euros(goods(declaration)?),
    }
}
