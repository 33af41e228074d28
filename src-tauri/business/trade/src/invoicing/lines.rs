//! Lists the lines and fees of a draft under stable keys, and matches the entries of an input to them. A key names the
//! order, the product or kind of fee, and an ordinal that tells equal ones apart. An entry without a key, such as "12
//! of product A", is spread over all lines of that product.

use crate::billing::billed::{millionths, same_line};
use crate::billing::types::{BillableLine, Billed, BillingDraft, BillingFee, BillingQuantity};
use crate::pricing::{Calculation, PricedFee, PricedLine};
use base::error::{ErrorCode, Result};
use std::collections::BTreeMap;
use systems::shared::goods::{LocalText, Quantity};
use systems::view::Row;
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// A key holds no position, so it stays the same when other orders or lines come and go.
pub(super) fn line_key(order: &str, line: &PricedLine) -> String {
    let charge = if line.free { "free" } else { "charged" };
    format!("{order} {} {charge} {}", line.product, line.ordinal)
}

pub(super) fn fee_key(order: &str, fee: &PricedFee) -> String {
    format!("{order} {:?} {}", fee.kind, fee.ordinal)
}

pub(super) fn same_fee<'a>(among: &'a [PricedFee], fee: &PricedFee) -> Option<&'a PricedFee> {
    among
        .iter()
        .find(|other| (other.kind, other.ordinal) == (fee.kind, fee.ordinal))
}

impl BillingQuantity {
    /// The input that bills a line's quantity again.
    pub(super) fn of(order: &str, line: &PricedLine) -> Self {
        Self {
            product: line.product.to_string(),
            quantity: line.quantity.clone(),
            key: Some(line_key(order, line)),
            order: None,
            price: None,
            per_selling_unit: None,
            discount: None,
        }
    }
}

impl BillingFee {
    pub(super) fn of(order: &str, fee: &PricedFee) -> Self {
        Self {
            key: Some(fee_key(order, fee)),
            kind: fee.kind,
            text: fee.text.clone(),
            amount: fee.amount,
        }
    }
}

/// An order that is invoiced, or the part of an invoice that is credited.
pub(super) struct Whole<'a> {
    pub order: &'a str,
    pub calculation: &'a Calculation,
    /// What earlier documents cover of each line, in millionths.
    pub covered: Vec<i64>,
}

impl Whole<'_> {
    /// What is left of a line, in millionths.
    pub(super) fn left(&self, line: usize) -> i64 {
        millionths(&self.calculation.lines[line].quantity)
            .saturating_sub(self.covered[line])
            .max(0)
    }
}

/// What an input says of each line of a [`Whole`].
pub(super) struct EnteredLines<'a> {
    /// In millionths.
    pub quantities: Vec<i64>,
    pub entries: Vec<Option<&'a BillingQuantity>>,
}

impl EnteredLines<'_> {
    pub(super) fn of(quantities: Vec<i64>) -> Self {
        Self {
            entries: vec![None; quantities.len()],
            quantities,
        }
    }
}

/// Spreads each entry's quantity over the lines that match it: order by order, and charged lines before free ones. Any
/// excess goes to the first of those lines.
pub(super) fn assign<'a>(entered: &'a [BillingQuantity], wholes: &[Whole<'_>]) -> Result<Vec<EnteredLines<'a>>> {
    // By product: the index of the whole, whether the line is free, and its index. This is also the order of filling.
    let mut places: BTreeMap<&str, Vec<(usize, bool, usize)>> = BTreeMap::new();
    for (part, whole) in wholes.iter().enumerate() {
        for (at, line) in whole.calculation.lines.iter().enumerate() {
            places
                .entry(line.product.as_str())
                .or_default()
                .push((part, line.free, at));
        }
    }
    let mut assigned: Vec<EnteredLines<'a>> = wholes
        .iter()
        .map(|whole| EnteredLines::of(vec![0; whole.covered.len()]))
        .collect();
    for (index, entry) in entered.iter().enumerate() {
        let mut meant = places.get(entry.product.as_str()).cloned().unwrap_or_default();
        meant.sort_unstable();
        meant.retain(|&(part, _, at)| {
            let order = wholes[part].order;
            let line = &wholes[part].calculation.lines[at];
            // A line takes only one entry, in its own unit. An order or key that the entry names must match.
            assigned[part].entries[at].is_none()
                && line.quantity.unit == entry.quantity.unit
                && entry.order.as_deref().is_none_or(|named| named == order)
                && entry.key.as_ref().is_none_or(|key| *key == line_key(order, line))
        });
        let (Some(&(first_part, _, first)), Some(mut rest)) = (meant.first(), entry.quantity.millionths()) else {
            return Err(ErrorCode::BillingLine
                .at(&format!("lines.{index}"))
                .with("value", &entry.product));
        };
        for (part, _, at) in meant {
            let taken = wholes[part].left(at).min(rest);
            assigned[part].quantities[at] = taken;
            assigned[part].entries[at] = Some(entry);
            rest -= taken;
        }
        assigned[first_part].quantities[first] += rest;
    }
    Ok(assigned)
}

impl BillingDraft {
    /// An empty draft.
    pub(super) fn new(target: Row, customer: LocalText) -> Self {
        Self {
            target,
            customer,
            sources: Vec::new(),
            source: None,
            number: String::new(),
            due: None,
            bank: None,
            departure: None,
            deposit_open: 0,
            vat: None,
            lines: Vec::new(),
            fees: Vec::new(),
            orders: Vec::new(),
            shipments: Vec::new(),
            note: None,
            billed: Billed::default(),
            total: 0,
            available: 0,
            deductible: None,
            waived: None,
            earlier: Vec::new(),
            problems: Vec::new(),
        }
    }

    /// Lists the lines and fees of a whole with what the document bills of each.
    pub(super) fn list(&mut self, workspace: &Workspace, whole: &Whole<'_>, billed: &Calculation) -> Result<()> {
        let order = whole
            .order
            .parse::<ledger::Subject>()
            .ok()
            .as_ref()
            .map(names::number_of)
            .unwrap_or_default();
        for (line, covered) in whole.calculation.lines.iter().zip(&whole.covered) {
            let row = names::row(workspace, &line.product)?;
            let unit = line.quantity.unit;
            let unbilled = || PricedLine {
                quantity: Quantity::from_millionths(0, unit),
                value: 0,
                discount: 0,
                amount: 0,
                net: 0,
                tax: 0,
                ..line.clone()
            };
            self.lines.push(BillableLine {
                product: line.product.clone(),
                number: row.number,
                name: row.name,
                price: line.price,
                reduced_price: None,
                reduced_selling_price: None,
                whole: line.quantity.clone(),
                before: Quantity::from_millionths((*covered).max(0), unit),
                key: line_key(whole.order, line),
                order: order.clone(),
                billed: same_line(billed, line).cloned().unwrap_or_else(unbilled),
            });
        }
        let agreed = &whole.calculation.fees;
        for fee in agreed
            .iter()
            .chain(billed.fees.iter().filter(|fee| same_fee(agreed, fee).is_none()))
        {
            let unbilled = PricedFee {
                amount: 0,
                ..fee.clone()
            };
            self.fees.push(BillingFee::of(
                whole.order,
                same_fee(&billed.fees, fee).unwrap_or(&unbilled),
            ));
        }
        Ok(())
    }
}
