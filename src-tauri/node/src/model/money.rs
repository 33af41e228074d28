//! Money as signed entries on the accounts of other firms. A balance is nothing but their sum.

use super::{ReadModel, SUBJECT, day_number, intern, parse_subject};
use crate::error::Result;
use crate::store::Sql;
use chrono::{Datelike as _, NaiveDate};
use ledger::{Hash, Subject};
use rusqlite::{Connection, params};

/// [`MoneyBalance::periods_late`] of an open item, where the second parameter is today.
const PERIODS_LATE: &str = "iif(amount > 0 AND due < ?2, min((?2 - due + 29) / 30, 4), 0)";

/// What one record adds to the balance of the document that is being derived.
#[derive(Clone, Debug)]
pub struct MoneyEntry {
    /// The invoice, payment or credit note; none for what is calculated from several.
    pub record: Option<Hash>,
    /// The other firm.
    pub party: Subject,
    /// Which of that firm's balances it counts in.
    pub account: &'static str,
    /// What has happened.
    pub kind: &'static str,
    /// Its business date.
    pub day: NaiveDate,
    /// When the document is due.
    pub due: Option<NaiveDate>,
    /// Empty if it cannot be read.
    pub currency: String,
    /// In minor units; `None` if it cannot be read.
    pub amount: Option<i64>,
}

/// A stored [`MoneyEntry`].
#[derive(Clone, Debug)]
pub struct PostedEntry {
    /// The subject from which it was derived.
    pub subject: Subject,
    /// See [`MoneyEntry::record`].
    pub record: Option<Hash>,
    /// See [`MoneyEntry::kind`].
    pub kind: String,
    /// See [`MoneyEntry::day`].
    pub day: NaiveDate,
    /// The last possible day if it has no due date.
    pub due: NaiveDate,
    /// See [`MoneyEntry::currency`].
    pub currency: String,
    /// See [`MoneyEntry::amount`].
    pub amount: Option<i64>,
}

/// The sum of the entries of one account and currency, for documents that are equally late.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MoneyBalance {
    /// See [`MoneyEntry::account`].
    pub account: String,
    /// See [`MoneyEntry::currency`].
    pub currency: String,
    /// The started periods of 30 days since the due date, at most 4. A credit balance is never late.
    pub periods_late: u32,
    /// The sum of what can be read.
    pub amount: i64,
    /// The number of entries that cannot.
    pub unreadable: u32,
}

/// A [`MoneyBalance`] in a list of all firms.
#[derive(Clone, Debug)]
pub struct FirmBalance {
    /// See [`MoneyEntry::party`].
    pub party: Subject,
    /// The earliest due date of what is owed.
    pub first_due: Option<NaiveDate>,
    /// The sum.
    pub balance: MoneyBalance,
}

/// The sum of one firm's entries in one account and currency.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FirmTotal {
    /// See [`MoneyEntry::party`].
    pub party: Subject,
    /// See [`MoneyEntry::currency`].
    pub currency: String,
    /// The sum of what can be read.
    pub amount: i64,
    /// The number of entries that cannot.
    pub unreadable: u32,
}

pub(super) fn insert(views: &Connection, id: i64, entries: &[MoneyEntry]) -> Result<()> {
    for (position, entry) in (0_u32..).zip(entries) {
        views.execute_cached(
            "INSERT INTO money_entries VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10)",
            params![
                id,
                position,
                entry.record.map(|record| record.0),
                intern(views, entry.party.as_str())?,
                entry.account,
                entry.kind,
                day_number(entry.day),
                day_number(entry.due.unwrap_or(NaiveDate::MAX)),
                entry.currency,
                entry.amount
            ],
        )?;
    }
    if !entries.is_empty() {
        let sql = "INSERT INTO open_items
                   SELECT party, account, currency, due, id, coalesce(sum(amount), 0), count(*) - count(amount)
                   FROM money_entries WHERE id = ?1 GROUP BY party, account, currency, due
                   HAVING sum(amount) <> 0 OR count(*) > count(amount)";
        views.execute_cached(sql, [id])?;
    }
    Ok(())
}

impl ReadModel<'_> {
    /// The first year in which these subjects have net sales, or an entry outside the `ignored` account.
    pub fn first_booked_year(self, subjects: &[Subject], ignored: &str) -> Result<Option<i32>> {
        let is_listed = format!("{SUBJECT} IN (SELECT value FROM json_each(?1))");
        let first_day = format!("SELECT min(day) FROM money_entries AS model WHERE account <> ?2 AND {is_listed}");
        let first_year = format!("SELECT min(month) / 12 FROM sales AS model WHERE {is_listed}");
        let list = serde_json::json!(subjects).to_string();
        self.0.read(|views| {
            let days: Vec<Option<i32>> = views.query_column(&first_day, params![list, ignored])?;
            let years: Vec<Option<i32>> = views.query_column(&first_year, params![list])?;
            let posted = days
                .into_iter()
                .flatten()
                .filter_map(NaiveDate::from_num_days_from_ce_opt);
            Ok(posted.map(|day| day.year()).chain(years.into_iter().flatten()).min())
        })
    }

    /// All entries of a firm in these accounts, by their subjects.
    pub fn entries_of_firm(self, firm: &[Subject], accounts: &[&str]) -> Result<Vec<PostedEntry>> {
        let sql = format!(
            "SELECT {SUBJECT}, record, kind, day, due, currency, amount
             FROM identifiers CROSS JOIN money_entries AS model ON party = number
             WHERE text IN (SELECT value FROM json_each(?1)) AND account IN (SELECT value FROM json_each(?2))
             ORDER BY 1, position"
        );
        let lists = [
            serde_json::json!(firm).to_string(),
            serde_json::json!(accounts).to_string(),
        ];
        let day = |number: i32| NaiveDate::from_num_days_from_ce_opt(number).unwrap_or(NaiveDate::MAX);
        self.0.read(|views| {
            views.query_all(&sql, params![lists[0], lists[1]], |row| {
                Ok(PostedEntry {
                    subject: parse_subject(&row.get::<_, String>(0)?)?,
                    record: row.get::<_, Option<[u8; 32]>>(1)?.map(Hash),
                    kind: row.get(2)?,
                    day: day(row.get(3)?),
                    due: day(row.get(4)?),
                    currency: row.get(5)?,
                    amount: row.get(6)?,
                })
            })
        })
    }

    /// The totals of all firms that have something open in an account.
    pub fn account_totals(self, account: &str) -> Result<Vec<FirmTotal>> {
        let sql = "SELECT (SELECT text FROM identifiers WHERE number = party), currency, sum(amount), sum(unreadable)
                   FROM open_items WHERE account = ?1 GROUP BY party, currency";
        self.0.read(|views| {
            views.query_all(sql, [account], |row| {
                Ok(FirmTotal {
                    party: parse_subject(&row.get::<_, String>(0)?)?,
                    currency: row.get(1)?,
                    amount: row.get(2)?,
                    unreadable: row.get(3)?,
                })
            })
        })
    }

    /// The balances of all firms that have something open in these accounts.
    pub fn firm_balances(self, accounts: &[&str], today: NaiveDate) -> Result<Vec<FirmBalance>> {
        let sql = format!(
            "SELECT (SELECT text FROM identifiers WHERE number = party), min(iif(amount > 0, due, NULL)),
               account, currency, {PERIODS_LATE}, sum(amount), sum(unreadable)
             FROM open_items WHERE account IN (SELECT value FROM json_each(?1)) GROUP BY party, 3, 4, 5"
        );
        let accounts = serde_json::json!(accounts).to_string();
        self.0.read(|views| {
            views.query_all(&sql, params![accounts, day_number(today)], |row| {
                let due: Option<i32> = row.get(1)?;
                let due = due.and_then(NaiveDate::from_num_days_from_ce_opt);
                Ok(FirmBalance {
                    party: parse_subject(&row.get::<_, String>(0)?)?,
                    first_due: due.filter(|due| *due < NaiveDate::MAX),
                    balance: MoneyBalance {
                        account: row.get(2)?,
                        currency: row.get(3)?,
                        periods_late: row.get(4)?,
                        amount: row.get(5)?,
                        unreadable: row.get(6)?,
                    },
                })
            })
        })
    }

    /// How many relations to a firm have each rank, where a rank is a delay or a due day of its payments.
    pub fn rank_counts(self, role: &str, firm: &[Subject]) -> Result<Vec<(i64, u32)>> {
        let sql = "SELECT rank, count(*) FROM relations
                   WHERE key = (SELECT key FROM targets WHERE role = ?1 AND target = ?2) GROUP BY rank";
        self.0.read(|views| {
            let mut counts: Vec<(i64, u32)> = Vec::new();
            for subject in firm {
                counts.extend(views.query_all(sql, [role, subject.as_str()], |row| Ok(<(i64, u32)>::try_from(row)?))?);
            }
            Ok(counts)
        })
    }

    /// The balances of a firm, which may be known by several subjects. Settled accounts are left out.
    pub fn balances(self, firm: &[Subject], today: NaiveDate) -> Result<Vec<MoneyBalance>> {
        let sql = format!(
            "SELECT account, currency, {PERIODS_LATE}, sum(amount), sum(unreadable)
             FROM identifiers CROSS JOIN open_items ON party = number
             WHERE text IN (SELECT value FROM json_each(?1)) GROUP BY 1, 2, 3"
        );
        self.0.read(|views| {
            views.query_all(
                &sql,
                params![serde_json::json!(firm).to_string(), day_number(today)],
                |row| {
                    let (account, currency, periods_late, amount, unreadable) = row.try_into()?;
                    Ok(MoneyBalance {
                        account,
                        currency,
                        periods_late,
                        amount,
                        unreadable,
                    })
                },
            )
        })
    }
}
