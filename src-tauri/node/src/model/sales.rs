//! What invoices and credit notes add to sales, summed by month and by customer or product.

use super::{ReadModel, intern, parse_subject};
use crate::error::Result;
use crate::store::Sql;
use chrono::{Datelike as _, NaiveDate};
use ledger::Subject;
use rusqlite::{Connection, params};
use std::cmp::Reverse;
use std::ops::RangeInclusive;

/// What the invoice that is being derived, or a credit note on it, sells of a product.
#[derive(Clone, Debug)]
pub struct SalesEntry {
    /// The customer.
    pub party: Subject,
    /// None for freight and fees.
    pub product: Option<Subject>,
    /// ISO 4217 code.
    pub currency: String,
    /// Its month and amounts.
    pub sales: MonthlySales,
}

/// Sales in one month, in minor units.
#[derive(Clone, Copy, Debug)]
pub struct MonthlySales {
    /// See [`month_number`].
    pub month: i32,
    /// Without VAT.
    pub net: i64,
    /// The amount of opening invoices.
    pub opening: i64,
}

/// Which sales are summed, and how.
pub struct SalesFilter {
    /// See [`month_number`].
    pub months: RangeInclusive<i32>,
    /// Only those to this customer.
    pub party: Option<Subject>,
    /// By product instead of by customer.
    pub by_product: bool,
}

/// Sales in one currency.
pub struct SalesPage {
    /// Those of all rows.
    pub total: Vec<MonthlySales>,
    /// Some customers or products, the largest first.
    pub rows: Vec<(Option<Subject>, Vec<MonthlySales>)>,
    /// How many there are in all.
    pub row_count: u32,
}

/// The months from January of the year 0 to a day's.
#[must_use]
pub fn month_number(day: NaiveDate) -> i32 {
    day.year() * 12 + day.month0() as i32
}

pub(super) fn insert(views: &Connection, id: i64, entries: &[SalesEntry]) -> Result<()> {
    for (position, entry) in (0_u32..).zip(entries) {
        let party = intern(views, entry.party.as_str())?;
        let MonthlySales { month, net, opening } = entry.sales;
        let product = entry
            .product
            .as_ref()
            .map_or(Ok(0), |product| intern(views, product.as_str()))?;
        let sql = "INSERT INTO sales VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)";
        views.execute_cached(
            sql,
            params![id, position, party, product, entry.currency, month, net, opening],
        )?;
    }
    Ok(())
}

impl SalesFilter {
    /// The `scope` in `sales_sums` whose keys are all customers, all products, or one customer's products.
    fn scope(&self, views: &Connection) -> Result<Option<i64>> {
        match &self.party {
            Some(party) => {
                Ok(views.query_optional("SELECT number FROM identifiers WHERE text = ?1", [party.as_str()])?)
            }
            None => Ok(Some(if self.by_product { 0 } else { -1 })),
        }
    }
}

fn add_to(months: &mut Vec<MonthlySales>, sales: MonthlySales) {
    match months.iter_mut().find(|known| known.month == sales.month) {
        Some(known) => (known.net, known.opening) = (known.net + sales.net, known.opening + sales.opening),
        None => months.push(sales),
    }
}

impl ReadModel<'_> {
    /// The currencies of these sales, the most used first.
    pub fn sales_currencies(self, filter: &SalesFilter) -> Result<Vec<String>> {
        let sql = "SELECT currency FROM sales_sums WHERE scope = ?1 AND month BETWEEN ?2 AND ?3 AND entries > 0
                   GROUP BY currency ORDER BY sum(entries) DESC, currency";
        self.0.read(|views| {
            views.query_column(
                sql,
                params![filter.scope(views)?, filter.months.start(), filter.months.end()],
            )
        })
    }

    /// A page of the sales in a currency.
    pub fn sales(self, filter: &SalesFilter, currency: &str, offset: u32, limit: u32) -> Result<SalesPage> {
        let sql = "SELECT key, month, net, opening FROM sales_sums
                   WHERE scope = ?1 AND currency = ?2 AND month BETWEEN ?3 AND ?4 AND entries > 0
                   ORDER BY key";
        self.0.read(|views| {
            let _snapshot = views.unchecked_transaction()?;
            let scope = filter.scope(views)?;
            let only_key = scope.filter(|_| filter.party.is_some() && !filter.by_product);
            let sums = views.query_all(
                sql,
                params![scope, currency, filter.months.start(), filter.months.end()],
                |row| {
                    let (key, month, net, opening) = row.try_into()?;
                    Ok((only_key.unwrap_or(key), MonthlySales { month, net, opening }))
                },
            )?;
            let by_month = |sums: &[(i64, MonthlySales)]| {
                let mut months = Vec::new();
                sums.iter().for_each(|(_, sales)| add_to(&mut months, *sales));
                months
            };
            let mut groups = Vec::from_iter(sums.chunk_by(|left, right| left.0 == right.0));
            groups.sort_by_cached_key(|group| Reverse(group.iter().map(|(_, sales)| sales.net).sum::<i64>()));
            let mut rows = Vec::new();
            for group in groups.iter().skip(offset as usize).take(limit as usize) {
                let text: Option<String> =
                    views.query_optional("SELECT text FROM identifiers WHERE number = ?1", [group[0].0])?;
                rows.push((text.as_deref().map(parse_subject).transpose()?, by_month(group)));
            }
            Ok(SalesPage {
                total: by_month(&sums),
                rows,
                row_count: u32::try_from(groups.len()).unwrap_or(u32::MAX),
            })
        })
    }
}
