//! Reads terms of payment as people write them: `30% deposit, 70% against B/L copy`, `Net 30`, `即期信用证`.

use formats::spelling::tokenize;
use formats::values::{self, DecimalMark};
use systems::shared::money::Bps;
use trade::sales::query::is_valid_schedule;
use trade::sales::types::{Instalment, PaymentTrigger};

/// Longer texts are clauses, not terms.
const MAX_TEXT_BYTES: usize = 600;
/// The words for each trigger, as tokens between spaces; the first trigger that is named applies.
const TRIGGERS: [(PaymentTrigger, &str); 5] = [
    (
        PaymentTrigger::LetterOfCredit,
        " l c | lc | letter of credit |信用证|akkreditiv",
    ),
    (PaymentTrigger::BlCopy, " b l | bl | bill of lading |提单|konnossement"),
    (
        PaymentTrigger::BeforeShipment,
        " before ship| before deliver| before loading | prior to ship|发货前|出货前|装船前|装运前| vor versand | vor lieferung ",
    ),
    (
        PaymentTrigger::Deposit,
        " deposit | advance | down payment | prepay|定金|订金|预付|anzahlung| vorkasse ",
    ),
    (PaymentTrigger::Net, " net| invoice |rechnung|发票|账期| o a | oa "),
];
/// Words for the part that the others leave.
const REMAINDER: &str = " balance | rest|余款|尾款|剩余";
/// Words that mark terms which a schedule cannot express.
const OTHER_TERMS: &str = " eom | end of |月结|monatsende| skonto | discount ";

fn mentions(text: &str, words: &str) -> bool {
    let tokens = format!(" {} ", tokenize(text).join(" "));
    words.split('|').any(|word| tokens.contains(word))
}

/// Where the number before the percent sign at `sign` begins.
fn share_start(text: &str, sign: usize) -> usize {
    let before = text[..sign].trim_end();
    before.trim_end_matches(|c: char| c.is_ascii_digit() || c == '.').len()
}

/// The text of each instalment.
fn split(text: &str) -> Vec<String> {
    let mut parts: Vec<String> = Vec::new();
    for mut clause in text.split([',', ';', '+', '、']) {
        while let Some((second, _)) = clause.match_indices('%').nth(1) {
            let (part, rest) = clause.split_at(share_start(clause, second));
            parts.push(part.to_owned());
            clause = rest;
        }
        let begins = clause.contains('%') || mentions(clause, REMAINDER);
        match parts.last_mut().filter(|_| !begins) {
            Some(last) => *last = format!("{last} {clause}"),
            None => parts.push(clause.to_owned()),
        }
    }
    parts
}

/// The schedule that a text describes; none unless all of it is understood.
pub(super) fn parse(text: &str) -> Option<Vec<Instalment>> {
    if text.len() > MAX_TEXT_BYTES || mentions(text, OTHER_TERMS) {
        return None;
    }
    let parts = split(&values::to_half_width(text));
    let mut schedule: Vec<Instalment> = Vec::new();
    for part in &parts {
        let (share, words) = match part.find('%') {
            Some(sign) => {
                let start = share_start(part, sign);
                let percent = values::parse_decimal(&part[start..sign], DecimalMark::Dot)?;
                let factor = 10_i64.pow(2_u8.checked_sub(percent.scale)?.into());
                let share = u16::try_from(percent.digits.checked_mul(factor)?).ok()?;
                (u32::from(share), format!("{} {}", &part[..start], &part[sign..]))
            }
            None => {
                let before: u32 = schedule.iter().map(|part| part.share.0).sum();
                (Bps::WHOLE.0.checked_sub(before)?, part.clone())
            }
        };
        let numbers = words.split(|c: char| !c.is_ascii_digit());
        let days = match numbers.filter(|digits| !digits.is_empty()).collect::<Vec<_>>()[..] {
            [] => 0,
            [days] => days.parse().ok()?,
            _ => return None,
        };
        let named = TRIGGERS.iter().find(|(_, known)| mentions(&words, known));
        let only_days = matches!(&tokenize(&words)[..], [_, unit] if ["days", "tage", "天"].contains(&unit.as_str()));
        let due = match named {
            Some((trigger, _)) => *trigger,
            None if only_days => PaymentTrigger::Net,
            // `30% T/T, 70% before shipment`
            None if schedule.is_empty() && parts.len() > 1 && days == 0 => PaymentTrigger::Deposit,
            None => return None,
        };
        let share = Bps(share);
        schedule.push(Instalment { share, due, days });
    }
    is_valid_schedule(&schedule).then_some(schedule)
}

#[cfg(test)]
mod tests {
    use super::*;
    use trade::sales::query::schedule_wording;
    use trade::sales::types::PaymentTrigger::{BeforeShipment, BlCopy, Deposit, LetterOfCredit, Net};

    fn schedule(parts: &[(u32, PaymentTrigger, u16)]) -> Vec<Instalment> {
        let part = |&(percent, due, days): &(u32, PaymentTrigger, u16)| Instalment {
            share: Bps(percent * 100),
            due,
            days,
        };
        parts.iter().map(part).collect()
    }

    #[test]
    fn reads_the_usual_terms_and_nothing_else() {
        for (text, parts) in [
            (
                "30% T/T deposit 70% against B/L copy",
                &[(30, Deposit, 0), (70, BlCopy, 0)][..],
            ),
            ("预付30％，余款见提单副本", &[(30, Deposit, 0), (70, BlCopy, 0)]),
            (
                "30% T/T, balance before shipment",
                &[(30, Deposit, 0), (70, BeforeShipment, 0)],
            ),
            ("Net 30", &[(100, Net, 30)]),
            ("45 Tage", &[(100, Net, 45)]),
            ("L/C at sight", &[(100, LetterOfCredit, 0)]),
        ] {
            assert_eq!(parse(text), Some(schedule(parts)), "{text}");
        }
        for text in [
            "T/T",
            "月结30天",
            "14 Tage 2% Skonto, 30 Tage netto",
            "30% deposit",
            "%%%",
            "Net 400",
            "",
        ] {
            assert_eq!(parse(text), None, "{text}");
        }
    }

    #[test]
    fn reads_its_own_wording_in_every_language() {
        for due in [Deposit, BeforeShipment, BlCopy, LetterOfCredit, Net] {
            for days in [0, 30] {
                let written = schedule(&[(20, Deposit, 0), (80, due, days)]);
                for text in schedule_wording(&written).texts() {
                    assert_eq!(parse(text).as_ref(), Some(&written), "{text}");
                }
            }
        }
    }
}
