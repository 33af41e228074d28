//! Reads payment terms as people write them: `30% deposit, 70% against B/L copy`, `2/10 net 30`, `月结30天`.
//!
//! Terms are understood only if every word is known and every number counts something. They give a schedule only if
//! each instalment consists of the words of one trigger (the event that makes it due) and no others.

mod clauses;
pub mod schedule;
mod words;

use super::types::{Instalment, PaymentTrigger};
use base::convert::in_language;
use base::i18n::Language;
use chrono::{Datelike as _, Days, Months, NaiveDate};
use clauses::{Clause, Due};
use schedule::{instalments_wording, is_valid_schedule, schedule_wording};
use systems::shared::goods::LocalText;
use systems::shared::money::Bps;
use words::Word;

/// Longer texts are clauses of a contract.
const MAX_TEXT_BYTES: usize = 600;

/// An event of a shipment from which terms in words count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Milestone {
    /// At the end of the main carriage.
    Arrival,
    Delivery,
}

/// Terms that are understood.
#[derive(Debug)]
pub struct PaymentTerms {
    /// Each instalment with its share in basis points.
    parts: Vec<(u32, Due)>,
    whole: Clause,
    language: Language,
}

impl PaymentTerms {
    /// `None` unless the whole text is understood.
    pub fn parse(text: &str) -> Option<Self> {
        if text.len() > MAX_TEXT_BYTES {
            return None;
        }
        let (words, language) = words::read(text)?;
        let whole = Clause { words };
        // The percentages of a cash discount are no instalments. Nor can alternatives ("or") be scheduled.
        let parts = if whole.offers_discount() {
            vec![(Bps::WHOLE.0, whole.due_without_discount()?)]
        } else if whole.has(Word::Or) {
            vec![(Bps::WHOLE.0, Due::Other)]
        } else {
            instalments(&clauses::split(&whole.words))?
        };
        Some(Self { parts, whole, language })
    }

    /// The schedule that says the same, if there is one.
    pub fn schedule(&self) -> Option<Vec<Instalment>> {
        let instalment = |&(share, due): &(u32, Due)| match due {
            Due::Scheduled(due, days) => Some(Instalment {
                share: Bps(share),
                due,
                days: days.try_into().ok()?,
            }),
            _ => None,
        };
        let schedule: Vec<Instalment> = self.parts.iter().map(instalment).collect::<Option<_>>()?;
        (is_valid_schedule(&schedule) && !self.whole.offers_discount()).then_some(schedule)
    }

    /// When an invoice of this day is due in full, if its day alone decides that.
    pub fn due_day(&self, invoiced: NaiveDate) -> Option<NaiveDate> {
        self.parts.iter().try_fold(invoiced, |latest, (_, due)| {
            let day = match *due {
                // A bare means of payment, or an advance, leaves no period after the invoice.
                Due::Unstated if self.parts.len() == 1 => invoiced,
                Due::Scheduled(trigger, _) if trigger.is_advance() => invoiced,
                Due::Scheduled(PaymentTrigger::Net, days) => invoiced.checked_add_days(Days::new(days.into()))?,
                Due::MonthsAfterInvoice(months) => invoiced.checked_add_months(Months::new(months))?,
                Due::DaysAfterMonthEnd(days) => {
                    let end = invoiced.with_day(1)?.checked_add_months(Months::new(1))?.pred_opt()?;
                    end.checked_add_days(Days::new(days.into()))?
                }
                _ => return None,
            };
            Some(latest.max(day))
        })
    }

    /// The event and the days after it, if all that is not paid in advance is due then.
    pub fn period_after(&self) -> Option<(Milestone, u32)> {
        let mut later = self
            .parts
            .iter()
            .filter(|(_, due)| !matches!(due, Due::Scheduled(trigger, _) if trigger.is_advance()));
        match (later.next()?, later.next()) {
            (&(_, Due::DaysAfter(milestone, days)), None) => Some((milestone, days)),
            _ => None,
        }
    }

    /// Whether the terms are a single payment after the invoice, so that nothing is lost without a schedule. False for
    /// a period in months, which may mean thirty days, and for `2/10`: these rest on custom and should be checked.
    pub fn needs_no_schedule(&self) -> bool {
        let [(share, due)] = self.parts[..] else { return false };
        share == Bps::WHOLE.0
            && match due {
                Due::Scheduled(..) => self.whole.offers_discount() && !self.whole.has(Word::Shorthand),
                Due::DaysAfterMonthEnd(_) | Due::DaysAfter(..) | Due::Entered => true,
                Due::MonthsAfterInvoice(_) | Due::Unstated | Due::Other => false,
            }
    }

    /// Whether a period counts from the date of the bill of lading, rather than from receiving its copy.
    pub fn counts_from_bl_date(&self) -> bool {
        (self.whole.has(Word::Bl) || clauses::split(&self.whole.words).iter().any(Clause::follows_shipment))
            && !self.whole.has(Word::Duplicate)
            && !self.whole.has(Word::Receipt)
    }
}

/// `None` if the shares exceed the price. The first clause without a share takes the rest.
fn instalments(clauses: &[Clause]) -> Option<Vec<(u32, Due)>> {
    if clauses.is_empty() {
        return None;
    }
    let mut rest = clauses
        .iter()
        .filter_map(Clause::share)
        .try_fold(Bps::WHOLE.0, u32::checked_sub)?;
    let mut parts = Vec::new();
    for (at, clause) in clauses.iter().enumerate() {
        let share = match clause.share() {
            Some(share) => share,
            // A deposit or a balance alone is not the whole price.
            None if clauses.len() == 1 && (clause.has(Word::Deposit) || clause.has(Word::Balance)) => 0,
            None => std::mem::take(&mut rest),
        };
        parts.push((share, clause.due(at == 0 && clauses.len() > 1)?));
    }
    if rest > 0 {
        parts.push((rest, Due::Other));
    }
    Some(parts)
}

/// The payment terms as documents print them. If the text says the same as the schedule, other languages get the
/// schedule's wording. If it says something else, it follows that wording in brackets.
pub fn wording(schedule: Option<&[Instalment]>, text: Option<&str>) -> Option<LocalText> {
    let Some(text) = text else {
        return schedule.map(schedule_wording);
    };
    let same = PaymentTerms::parse(text).filter(|terms| terms.schedule().as_deref() == schedule);
    let from_bl_date = same.as_ref().is_some_and(PaymentTerms::counts_from_bl_date);
    let scheduled = schedule.map(|schedule| instalments_wording(schedule, from_bl_date));
    let [en, zh, de] = [Language::En, Language::Zh, Language::De].map(|language| {
        Some(match (&scheduled, &same) {
            (Some(scheduled), None) => format!("{} ({text})", in_language(scheduled, language)),
            (Some(scheduled), Some(terms)) if terms.language != language => in_language(scheduled, language).to_owned(),
            _ => text.to_owned(),
        })
    });
    Some(LocalText { en, zh, de })
}
