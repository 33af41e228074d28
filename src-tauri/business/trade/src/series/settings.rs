//! Checks and stores what the firm sets for a series. A setting is a pattern, when its counter restarts, and optionally
//! a *start*: the counter with which this computer goes on. Without a setting, the series is learnt from the numbers
//! used.

use super::pattern::{Part, Pattern};
use super::types::{CounterRestart, NumberSeries, SeriesKind, SeriesSetting};
use super::{MAX_COUNTER, Series, UsedNumbers};
use base::error::{ErrorCode, Result, UserError};
use chrono::NaiveDate;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use systems::Payload;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::records::subjects::{creating_record, parse_payload};

/// The shared namespace of the settings, by kind.
pub(super) const NAMESPACE: &str = "number-series";
/// Stands for the number of a credited invoice in a preview.
const ANY_INVOICE: &str = "…";

/// The number with which the user has told a computer to go on.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Start {
    pub(super) number: String,
    /// The last counter before a used one. Higher numbers, such as a mistyped one, are ignored until counting gets
    /// there.
    pub(super) last_free: u32,
}

#[derive(Default, Serialize, Deserialize)]
struct Stored {
    pattern: String,
    restart: CounterRestart,
    /// By the computers' letters.
    starts: BTreeMap<String, Start>,
}

impl Stored {
    fn read(used: &UsedNumbers<'_>) -> Result<Option<Self>> {
        Ok(used.workspace.local_store.get_as(NAMESPACE, used.kind.name())?)
    }

    fn series(mut self, used: &UsedNumbers<'_>) -> Result<Series> {
        Ok(Series {
            restart: self.restart,
            start: self.starts.remove(used.letter.as_deref().unwrap_or_default()),
            is_set: true,
            ..Series::new(Pattern::parse(&self.pattern)?)
        })
    }
}

pub(super) fn load(used: &UsedNumbers<'_>) -> Result<Option<Series>> {
    Stored::read(used)?.map(|stored| stored.series(used)).transpose()
}

/// Validates a setting and merges it into the stored one, which keeps the other computers' starts.
fn checked(used: &UsedNumbers<'_>, setting: &SeriesSetting, day: NaiveDate) -> Result<Stored> {
    let pattern = Pattern::parse(&setting.pattern)?;
    if pattern.has(Part::Invoice) && used.kind != SeriesKind::CreditNote {
        return Err(ErrorCode::SeriesPlaceholder.at("pattern").with("value", "{INVOICE}"));
    }
    let own = pattern.with_letter(used.letter.as_deref());
    let affixes = own.on(day, ANY_INVOICE);
    used.kind
        .subject_type()
        .subject(&used.workspace.party(), &affixes.number(1))
        .map_err(|_| UserError::relayed("shared.subject-long").at("pattern"))?;
    let mut stored = Stored::read(used)?.unwrap_or_default();
    stored.pattern = pattern.to_string();
    stored.restart = setting.restart.unwrap_or_default();
    let Some(counter) = setting.counter else {
        return Ok(stored);
    };
    // Credit notes that are numbered after their invoice count from 1 for each invoice.
    let most = if pattern.has(Part::Invoice) { 1 } else { MAX_COUNTER };
    if !(1..=most).contains(&counter) {
        return Err(ErrorCode::SeriesStart.at("counter").with("most", most));
    }
    let number = affixes.number(counter);
    let above = used.lowest(
        &own.sharing_counter(day, ANY_INVOICE, stored.restart),
        counter..=MAX_COUNTER,
    )?;
    if above == Some(counter) || used.is_taken(&number)? {
        return Err(ErrorCode::BillingNumberTaken.at("counter").with("value", number));
    }
    let last_free = above.map_or(MAX_COUNTER, |taken| taken - 1);
    stored
        .starts
        .insert(used.letter.clone().unwrap_or_default(), Start { number, last_free });
    Ok(stored)
}

fn day_or_today(workspace: &Workspace, day: Option<&str>) -> Result<NaiveDate> {
    day.map_or_else(|| Ok(days::today(workspace)), |day| days::parse_day(day, "day"))
}

/// Whether this is the number of an invoice that was imported from an earlier program.
fn is_imported(used: &UsedNumbers<'_>, number: &str) -> Result<bool> {
    let Some(invoice) = used.holders(SeriesKind::Invoice, number)?.pop() else {
        return Ok(false);
    };
    let payload = creating_record(used.workspace, &invoice)?
        .as_ref()
        .and_then(parse_payload);
    Ok(matches!(payload, Some(Payload::Invoiced(body)) if body.opening == Some(true)))
}

/// The series in force with its next number, or with `setting`, a preview of that. Nothing is stored.
pub(super) fn describe(
    workspace: &Workspace,
    kind: SeriesKind,
    day: Option<&str>,
    setting: Option<&SeriesSetting>,
) -> Result<NumberSeries> {
    let day = day_or_today(workspace, day)?;
    let used = match setting {
        Some(_) => UsedNumbers::of_own_series(workspace, kind)?,
        None => UsedNumbers::read(workspace, kind)?,
    };
    let series = match setting {
        Some(setting) => checked(&used, setting, day)?.series(&used)?,
        None => Series::current(&used)?,
    };
    let (counter, next) = series.next(&used, day, ANY_INVOICE)?;
    Ok(NumberSeries {
        pattern: series.pattern.to_string(),
        restart: series.restart,
        is_set: series.is_set,
        is_imported: is_imported(&used, series.learnt_from.as_deref().unwrap_or_default())?.then_some(true),
        learnt_from: series.learnt_from,
        next,
        counter,
    })
}

/// Stores a setting. `None` deletes it, so that the series is learnt again.
pub(super) fn save(
    workspace: &Workspace,
    kind: SeriesKind,
    day: Option<&str>,
    setting: Option<&SeriesSetting>,
) -> Result<()> {
    let day = day_or_today(workspace, day)?;
    if let Some(setting) = setting {
        let stored = checked(&UsedNumbers::of_own_series(workspace, kind)?, setting, day)?;
        workspace.local_store.put(NAMESPACE, kind.name(), &json!(stored))?;
    } else {
        workspace.local_store.delete(NAMESPACE, kind.name())?;
    }
    Ok(())
}
