//! Derives what an invoice, its credit notes and its waivers add to net sales, each in its own month. A waiver is an
//! open amount that the seller has written off. An opening invoice, issued before the firm used Sealroad, is summed
//! apart.

use crate::billing::entries::EntryKind;
use crate::billing::types::{Billed, InvoiceSheet};
use crate::pricing::apportion;
use crate::pricing::arithmetic::pro_rata;
use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use node::model::{MonthlySales, SalesEntry, month_number};
use std::collections::BTreeMap;
use workspace::query::names;
use workspace::read_model::Derivation;

/// An amount with its parts without VAT, by product; the key `None` is for freight and fees.
#[derive(Default)]
struct Revenue {
    gross: i64,
    net: BTreeMap<Option<Subject>, i64>,
}

impl Revenue {
    fn lump_sum(gross: i64) -> Self {
        Self {
            gross,
            net: BTreeMap::from([(None, gross)]),
        }
    }

    fn of(billed: &Billed) -> Self {
        let stated = billed.as_stated();
        let products = stated.calculation().by_product().into_iter();
        let mut net = BTreeMap::from_iter(products.map(|value| (Some(value.product), value.net)));
        let of_goods: i64 = net.values().sum();
        net.insert(None, stated.net() - of_goods);
        Self {
            gross: stated.total(),
            net,
        }
    }

    fn add(&mut self, sign: i64, other: &Self) {
        self.gross += sign * other.gross;
        for (product, net) in &other.net {
            *self.net.entry(product.clone()).or_default() += sign * net;
        }
    }

    /// The part that amounts to `gross` with VAT, taken from all products in proportion.
    fn share(&self, gross: i64) -> Self {
        let weights = Vec::from_iter(self.net.values().copied());
        let shares = apportion(pro_rata(weights.iter().sum(), gross, self.gross), &weights);
        Self {
            gross,
            net: self.net.keys().cloned().zip(shares).collect(),
        }
    }
}

pub(super) fn derive(derivation: &Derivation<'_>, sheet: &InvoiceSheet) -> Result<()> {
    let Some(balance) = &sheet.balance else { return Ok(()) };
    let party = names::subject_of(&names::resolve(derivation.workspace, &sheet.buyer)?);
    let is_opening = sheet.billed.as_ref().is_some_and(|billed| billed.opening);
    let post = |day: NaiveDate, sign: i64, revenue: &Revenue| {
        for (product, amount) in revenue.net.iter().filter(|(_, amount)| **amount != 0) {
            derivation.add_sales(SalesEntry {
                party: party.clone(),
                product: product.clone(),
                currency: balance.currency.clone(),
                sales: MonthlySales {
                    month: month_number(day),
                    net: if is_opening { 0 } else { sign * amount },
                    opening: if is_opening { sign * amount } else { 0 },
                },
            });
        }
    };
    let billed = sheet.billed.as_ref();
    let mut left = billed.map_or_else(|| Revenue::lump_sum(balance.total), Revenue::of);
    post(sheet.day.parse().unwrap_or_default(), 1, &left);
    let mut waived = Revenue::default();
    // The entries list the credit notes in the same order.
    let mut notes = sheet.credit_notes.iter();
    for entry in &sheet.entries {
        let Some((day, amount)) = entry.day.zip(entry.amount) else {
            continue;
        };
        match entry.kind {
            EntryKind::CreditNote => {
                let credited = notes.next().map(|note| Revenue::of(&note.credited)).unwrap_or_default();
                post(day, -1, &credited);
                left.add(-1, &credited);
            }
            EntryKind::Waiver if amount != 0 => {
                // A waiver is negative. A positive entry reverses it, when a later credit note takes its place.
                let source = if amount < 0 { &left } else { &waived };
                let share = source.share(amount.abs());
                post(day, amount.signum(), &share);
                waived.add(-amount.signum(), &share);
            }
            _ => {}
        }
    }
    Ok(())
}
