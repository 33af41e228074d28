//! Keeps a restored backup from reusing document numbers that were sent out after the backup was made.
//!
//! The user is asked for the last number of each series. Until the answer, signing warns of numbers that may be taken.
//! Meanwhile, proposed numbers carry letters that mark the restore, which sets them apart from any lost number.

use super::infer::{Example, is_countable};
use super::pattern::Part;
use super::types::SeriesKind;
use super::{Numbering, Series, UsedNumbers, numbered};
use base::error::{ErrorCode, Result};
use serde_json::json;
use workspace::backup::last_numbers::NumberedSeries;
use workspace::backup::restores;
use workspace::backup::types::SeriesProgress;
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::hooks::traits::ReviewHooks;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::signing::types::SigningEffect;

/// The local store's namespace of the numbers that were sent and then lost, by series. Each has the day of its entry.
const NAMESPACE: &str = "numbers-sent";

/// The series that the user is asked about.
const KINDS: [SeriesKind; 6] = [
    SeriesKind::Invoice,
    SeriesKind::CreditNote,
    SeriesKind::Quotation,
    SeriesKind::Sale,
    SeriesKind::Purchase,
    SeriesKind::Shipment,
];

/// The reported numbers of a series as `(number, day)`, the oldest first.
fn stored(workspace: &Workspace, kind: SeriesKind) -> Result<Vec<(String, String)>> {
    Ok(workspace
        .local_store
        .get_as(NAMESPACE, kind.name())?
        .unwrap_or_default())
}

/// The numbers of a series that a person has reported as sent, the last first.
pub(super) fn sent_numbers(workspace: &Workspace, kind: SeriesKind) -> Result<Vec<Example>> {
    let example = |(number, day): (String, String)| {
        let day = days::parse_day(&day, "day")?;
        Ok(Example { number, day })
    };
    stored(workspace, kind)?.into_iter().rev().map(example).collect()
}

/// How far each series has come in the backup.
fn progress(workspace: &Workspace) -> Result<Vec<SeriesProgress>> {
    let today = days::today(workspace);
    let mut all = Vec::new();
    for kind in KINDS {
        let used = UsedNumbers::of_own_series(workspace, kind)?;
        let series = Series::current(&used)?;
        // Credit notes that are numbered after their invoice have no running counter.
        if series.pattern.has(Part::Invoice) {
            continue;
        }
        let (counter, next) = series.next(&used, today, "")?;
        let previous = series
            .pattern
            .with_letter(used.letter.as_deref())
            .on(today, "")
            .number(counter - 1);
        all.push(SeriesProgress {
            series: kind.name().to_owned(),
            last: used.is_taken(&previous)?.then_some(previous),
            next,
        });
    }
    Ok(all)
}

/// Requires that a reported number fits its series. A series that the backup has never used may have any form.
fn check(workspace: &Workspace, kind: SeriesKind, number: &str) -> Result<()> {
    let used = UsedNumbers::of_own_series(workspace, kind)?;
    let series = Series::current(&used)?;
    let own = series.pattern.with_letter(used.letter.as_deref());
    // Nobody has set its pattern and no number has taught one, so any number that can be counted on may start it.
    let is_new_series = !series.is_set && series.learnt_from.is_none() && is_countable(number);
    if is_new_series || own.on_any_day().counter(number).is_some() {
        return Ok(());
    }
    let (_, next) = series.next(&used, days::today(workspace), "")?;
    let error = ErrorCode::SeriesOtherForm.at(kind.name());
    Err(error.with("value", number).with("expected", next))
}

fn kind_named(name: &str) -> Option<SeriesKind> {
    KINDS.into_iter().find(|kind| kind.name() == name)
}

impl NumberedSeries for Numbering {
    fn has_series(&self, name: &str) -> bool {
        kind_named(name).is_some()
    }

    fn progress(&self, workspace: &Workspace) -> Result<Vec<SeriesProgress>> {
        progress(workspace)
    }

    fn check_last(&self, workspace: &Workspace, series: &str, number: &str) -> Result<()> {
        kind_named(series).map_or(Ok(()), |kind| check(workspace, kind, number))
    }

    fn go_on_after(&self, workspace: &Workspace, series: &str, number: Option<&str>) -> Result<()> {
        let Some((kind, number)) = kind_named(series).zip(number) else {
            return Ok(());
        };
        let mut sent = stored(workspace, kind)?;
        sent.push((number.to_owned(), days::today(workspace).to_string()));
        Ok(workspace.local_store.put(NAMESPACE, kind.name(), &json!(sent))?)
    }
}

impl ReviewHooks for Numbering {
    fn sign_warnings(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        let Some((_, number)) = numbered(signing.payload, signing.us) else {
            return Ok(Vec::new());
        };
        // A number with this restore's letters cannot have been sent before the restore.
        let may_be_used = restores::open_letters(signing.workspace)?.is_some_and(|letters| !number.contains(&letters));
        if !may_be_used {
            return Ok(Vec::new());
        }
        let warning = effect_message("consequence.number-after-restore", []);
        Ok(vec![warning.with_value("number", &number)])
    }
}
