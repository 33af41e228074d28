//! Proposes the numbers of the firm's documents. A series is a pattern that the firm sets, or that is learnt from its
//! last number. No counter is stored, so only a signed document uses up a number (decision 0090). A further computer of
//! the firm puts a *letter* before the counter, so that two never propose the same number.

mod after_restore;
pub mod calls;
mod derive;
pub mod infer;
mod learnt;
pub mod pattern;
pub(crate) mod revision;
mod settings;
#[cfg(test)]
mod tests;
pub mod types;
mod unique;
mod used;

pub use derive::{Numbering, numbered};
pub(crate) use used::UsedNumbers;

use base::error::Result;
use chrono::NaiveDate;
use infer::Example;
use pattern::Pattern;
use settings::Start;
use systems::SubjectType;
use types::{CounterRestart, SeriesKind};
use workspace::open_ledger::Workspace;

const MAX_COUNTER: u32 = 999_999_999;

impl SeriesKind {
    const fn name(self) -> &'static str {
        match self {
            Self::Invoice => "invoice",
            Self::CreditNote => "credit-note",
            Self::Quotation => "quotation",
            Self::Sale => "sale",
            Self::Purchase => "purchase",
            Self::Shipment => "shipment",
        }
    }

    const fn subject_type(self) -> SubjectType {
        match self {
            Self::Invoice | Self::CreditNote => SubjectType::Invoice,
            Self::Quotation | Self::Sale | Self::Purchase => SubjectType::Order,
            Self::Shipment => SubjectType::Shipment,
        }
    }

    fn default_pattern(self) -> Result<Pattern> {
        Pattern::parse(match self {
            Self::Invoice => "INV-{YYYY}-{####}",
            Self::CreditNote => "{INVOICE}-C{#}",
            Self::Quotation => "QT-{YYYY}-{####}",
            Self::Sale => "SO-{YYYY}-{####}",
            Self::Purchase => "PO-{YYYY}-{####}",
            Self::Shipment => "SH-{YYYY}-{####}",
        })
    }
}

struct Series {
    pattern: Pattern,
    restart: CounterRestart,
    start: Option<Start>,
    /// The firm has set the pattern, so typed numbers do not change it.
    is_set: bool,
    learnt_from: Option<String>,
}

impl Series {
    const fn new(pattern: Pattern) -> Self {
        Self {
            pattern,
            restart: CounterRestart::Period,
            start: None,
            is_set: false,
            learnt_from: None,
        }
    }

    /// The series that the firm has set, or else the learnt one.
    fn current(used: &UsedNumbers<'_>) -> Result<Self> {
        settings::load(used)?.map_or_else(|| learnt::series(used), Ok)
    }

    /// This computer's next counter and number: after the highest one used, unless the firm has set a start whose range
    /// still has room. `invoice` is the number of a credited invoice, and otherwise empty.
    fn next(&self, used: &UsedNumbers<'_>, day: NaiveDate, invoice: &str) -> Result<(u32, String)> {
        let pattern = self.pattern.with_letter(used.letter.as_deref());
        let sharing = pattern.sharing_counter(day, invoice, self.restart);
        let mut counter = used.highest(&sharing, 0..=MAX_COUNTER)?.unwrap_or_default() + 1;
        if let Some(start) = &self.start
            && let Some(first) = sharing.counter(&start.number)
        {
            let next = used
                .highest(&sharing, first..=start.last_free)?
                .map_or(first, |last| last + 1);
            if next <= start.last_free {
                counter = next;
            }
        }
        let affixes = pattern.on(day, invoice);
        while used.is_taken(&affixes.number(counter))? {
            counter += 1;
        }
        Ok((counter, affixes.number(counter)))
    }
}

/// The number for a new document of this date.
pub fn next_number(workspace: &Workspace, kind: SeriesKind, day: NaiveDate) -> Result<String> {
    next_among(&UsedNumbers::read(workspace, kind)?, day, "")
}

/// The number for an order or shipment that a file brings without one. It ignores a series that was only learnt, whose
/// next number the program that wrote the file may be about to use.
pub fn default_number(workspace: &Workspace, kind: SeriesKind, day: NaiveDate) -> Result<String> {
    let used = UsedNumbers::read(workspace, kind)?;
    let series = match settings::load(&used)? {
        Some(series) => series,
        None => Series::new(kind.default_pattern()?),
    };
    Ok(series.next(&used, day, "")?.1)
}

/// Like [`next_number`], with the number of the invoice that is credited.
pub(crate) fn next_among(used: &UsedNumbers<'_>, day: NaiveDate, invoice: &str) -> Result<String> {
    Ok(Series::current(used)?.next(used, day, invoice)?.1)
}

/// A replacement for a number that a colleague has taken: the next of the same series and period that is not `planned`.
pub fn next_instead_of(workspace: &Workspace, kind: SeriesKind, lost: &Example, planned: &[String]) -> Result<String> {
    let mut used = UsedNumbers::read(workspace, kind)?;
    used.reserved.extend(planned.iter().cloned());
    let lost = learnt::without_letter(lost, used.letter.as_slice());
    let mut series = Series::current(&used)?;
    // The lost number does not fit the current series, so its own pattern is continued.
    if lost.day_in(&series.pattern).is_none()
        && let Some(pattern) = infer::infer(&lost, &[])
    {
        series = Series::new(pattern);
    }
    let day = lost.day_in(&series.pattern).unwrap_or(lost.day);
    Ok(series.next(&used, day, "")?.1)
}
