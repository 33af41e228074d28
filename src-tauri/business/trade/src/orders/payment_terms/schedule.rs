//! Validates and words a schedule of instalments.
//!
//! An instalment is a share of the price in basis points, the event that makes it due, and the days of its period.

use crate::orders::types::{Instalment, PaymentTrigger};
use base::i18n::{Language, translate};
use systems::shared::goods::LocalText;
use systems::shared::money::Bps;

/// Instalments of a schedule.
pub(crate) const MAX_INSTALMENTS: usize = 6;
/// The longest payment period that the rules allow.
pub(crate) const MAX_PAYMENT_DAYS: u16 = 180;

/// Whether a schedule is within its limits and covers the whole price.
pub fn is_valid_schedule(schedule: &[Instalment]) -> bool {
    let shares: u64 = schedule.iter().map(|part| u64::from(part.share.0)).sum();
    let is_valid = |part: &Instalment| part.share.0 > 0 && part.days <= MAX_PAYMENT_DAYS;
    schedule.len() <= MAX_INSTALMENTS && shares == u64::from(Bps::WHOLE.0) && schedule.iter().all(is_valid)
}

/// A schedule as one sentence in all languages.
pub fn schedule_wording(schedule: &[Instalment]) -> LocalText {
    instalments_wording(schedule, false)
}

/// `from_bl_date` words a period as counting from the date of the bill of lading instead of from its copy. Both give
/// the same due date here, but they are different promises.
pub(crate) fn instalments_wording(schedule: &[Instalment], from_bl_date: bool) -> LocalText {
    let [en, zh, de] = [(Language::En, ", "), (Language::Zh, "，"), (Language::De, ", ")].map(|(language, comma)| {
        let parts: Vec<String> = schedule
            .iter()
            .map(|part| instalment_wording(part, from_bl_date, language))
            .collect();
        Some(parts.join(comma))
    });
    LocalText { en, zh, de }
}

fn instalment_wording(instalment: &Instalment, from_bl_date: bool, language: Language) -> String {
    let due = match instalment.due {
        PaymentTrigger::Deposit => "deposit",
        PaymentTrigger::BeforeShipment => "before-shipment",
        PaymentTrigger::BlCopy if from_bl_date && instalment.days > 0 => "bl-date",
        PaymentTrigger::BlCopy => "bl-copy",
        PaymentTrigger::LetterOfCredit => "letter-of-credit",
        PaymentTrigger::Net => "net",
    };
    let suffix = if instalment.days == 0 { "" } else { "-days" };
    let mark = if language == Language::De { ',' } else { '.' };
    let share = format!("{}{mark}{:02}", instalment.share.0 / 100, instalment.share.0 % 100);
    let share = share.trim_end_matches('0').trim_end_matches(mark);
    let days = instalment.days.to_string();
    let values = [("share", share), ("days", days.as_str())];
    translate(language, &format!("sales.wording.{due}{suffix}"), &values)
}
