//! Divides a set or multipack that a shop sells as one article into our products.

use crate::files::products::catalog::Product;
use formats::values;
use trade::consumers::types::{ShopLine, ShopSale, ShopSet};
use trade::pricing::apportion;

/// The pieces and the product of `CUP`, `2*CUP` or `CUP*2`.
fn counted<'a>(text: &str, find: &impl Fn(&str) -> Option<&'a Product>) -> Option<(u32, &'a Product)> {
    let read = |count: &str, number: &str| {
        let count = count.trim().parse().ok().filter(|count| (1..=1_000).contains(count))?;
        Some((count, find(number.trim())?))
    };
    let (left, right) = text.split_once(['*', '×']).unwrap_or(("1", text));
    read(left, right).or_else(|| read(right, left))
}

/// Parses the contents of a set from an answer such as `POT@30 + 2*CUP@5`. Either all parts have a price or none does.
/// A part's `net` is only its weight for [`divide`].
pub(super) fn parse<'a>(
    answer: &str,
    sold: &ShopLine,
    find: impl Fn(&str) -> Option<&'a Product>,
) -> Option<Vec<ShopLine>> {
    let answer = values::to_half_width(answer);
    let part = |(at, text): (usize, &str)| {
        let (goods, price) = if answer.contains('@') {
            text.split_once('@')?
        } else {
            (text, "1")
        };
        let price = values::parse_decimal(&price.trim().replace(',', "."), values::DecimalMark::Dot)?;
        let cents = price.digits.checked_mul(100)? / 10_i64.checked_pow(price.scale.into())?;
        let (pieces, product) = counted(goods, &find).filter(|_| cents > 0)?;
        Some(ShopLine {
            product: Some(product.subject.clone()),
            sku: product.number.clone(),
            title: format!("{} ({})", sold.title, product.number),
            net: cents.checked_mul(pieces.into())?,
            set: Some(ShopSet {
                sku: sold.sku.clone(),
                title: sold.title.clone(),
                pieces,
                is_first: at == 0,
            }),
            ..ShopLine::default()
        })
    };
    // With spaces around the plus, a number such as `S24+` stays whole.
    let spaced: Option<Vec<ShopLine>> = answer.split(" + ").enumerate().map(part).collect();
    spaced.or_else(|| answer.split('+').enumerate().map(part).collect())
}

/// The parts that a stored order has for this article; none if it is no set.
pub(super) fn stored(sale: &ShopSale, sold: &ShopLine) -> Vec<ShopLine> {
    let fits = |set: &ShopSet| set.sku == sold.sku && (!set.sku.is_empty() || set.title == sold.title);
    let mut parts = sale.lines.iter().filter(|line| line.set.as_ref().is_some_and(fits));
    let first = parts.next();
    first
        .into_iter()
        // Only a set's first part has `as_sold`, so the next such line begins another set.
        .chain(parts.take_while(|line| line.as_sold().is_none()))
        .cloned()
        .collect()
}

/// Gives the parts their quantities, and their shares of the line's value.
pub(super) fn divide(sold: &ShopLine, mut parts: Vec<ShopLine>) -> Vec<ShopLine> {
    let weights = Vec::from_iter(parts.iter().map(|part| part.net));
    let shares = apportion(sold.net, &weights)
        .into_iter()
        .zip(apportion(sold.vat, &weights));
    for (part, (net, vat)) in parts.iter_mut().zip(shares) {
        part.net = net;
        part.vat = vat;
        part.quantity = sold
            .quantity
            .saturating_mul(part.set.as_ref().map_or(1, |set| set.pieces));
        part.line_id.clone_from(&sold.line_id);
        part.listing_id.clone_from(&sold.listing_id);
    }
    parts
}
