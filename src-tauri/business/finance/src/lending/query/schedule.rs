//! Calculates a loan's instalments from its amount and terms, in integers. The amounts are private, so the ledger holds
//! each instalment only as a *share* of the total in basis points: four equal instalments are 2,500 each.

use crate::lending::types::{LoanLine, LoanSchedule, LoanTerms, RepaymentMethod};
use base::error::{ErrorCode, Result};
use chrono::{Datelike as _, Months, NaiveDate};
use systems::credit::records::{LoanInstalment, MAX_LOAN_INSTALMENTS};
use systems::shared::money::{Bps, Money};
use trade::billing::types::MAX_BILLED;
use trade::checks::is_currency;
use trade::pricing::arithmetic::pro_rata;
use workspace::query::days::parse_day;

const MAX_TERM_YEARS: u32 = 30;
const MAX_INTERVAL_MONTHS: u8 = 12;
/// 100 % in basis points.
const WHOLE: i64 = 10_000;

impl LoanLine {
    /// Principal and interest together.
    pub const fn amount(&self) -> i64 {
        self.principal + self.interest
    }
}

/// The day's position in a calendar of twelve months of 30 days (30E/360).
fn day_number(day: NaiveDate) -> i64 {
    i64::from(day.year()) * 360 + i64::from(day.month() * 30 + day.day().min(30))
}

/// Interest days from the start to a day. Whole months count 30 days each, also where February cuts the last one short.
fn interest_days(start: NaiveDate, day: NaiveDate) -> i64 {
    let months = i64::from(day.year() - start.year()) * 12 + i64::from(day.month()) - i64::from(start.month());
    let whole = u32::try_from(months).ok().map(Months::new);
    if whole.and_then(|whole| start.checked_add_months(whole)) == Some(day) {
        30 * months
    } else {
        day_number(day) - day_number(start)
    }
}

/// Each due day with the interest days since the one before.
fn periods(terms: &LoanTerms) -> Result<Vec<(NaiveDate, i64)>> {
    let start = parse_day(&terms.start, "start")?;
    let maturity = parse_day(&terms.maturity, "maturity")?;
    let after = |months: u32| start.checked_add_months(Months::new(months));
    if maturity <= start || Some(maturity) > after(12 * MAX_TERM_YEARS) {
        return Err(ErrorCode::LendingMaturity.at("maturity").with("most", MAX_TERM_YEARS));
    }
    let interval = u32::from(terms.interval_months);
    // An interval of 0 means a single payment at maturity.
    let between = (1..).map_while(|count| after(count * interval).filter(|day| interval > 0 && *day < maturity));
    let days: Vec<NaiveDate> = between.chain([maturity]).collect();
    if days.len() > MAX_LOAN_INSTALMENTS || terms.interval_months > MAX_INTERVAL_MONTHS {
        let error = ErrorCode::LendingInstalments.at("interval_months");
        return Err(error.with("most", MAX_LOAN_INSTALMENTS));
    }
    let from = std::iter::once(&start).chain(&days);
    let period = |(from, to): (&NaiveDate, &NaiveDate)| (*to, interest_days(start, *to) - interest_days(start, *from));
    Ok(from.zip(&days).map(period).collect())
}

/// Builds the instalments. `part` gives an instalment's principal from its interest, and the last repays the rest.
fn amortise(amount: i64, rate: Bps, periods: &[(NaiveDate, i64)], part: impl Fn(i64) -> i64) -> Vec<LoanLine> {
    let mut balance = amount;
    let mut lines = Vec::new();
    for (index, (day, days)) in periods.iter().enumerate() {
        let interest = pro_rata(balance, i64::from(rate.0) * days, WHOLE * 360);
        let is_last = index + 1 == periods.len();
        let principal = if is_last {
            balance
        } else {
            part(interest).clamp(0, balance)
        };
        balance -= principal;
        lines.push(LoanLine {
            day: day.to_string(),
            principal,
            interest,
            paid: 0,
            days_late: 0,
        });
    }
    lines
}

/// Searches for the equal payment from which the last instalment differs least, so that periods of any length work.
fn annuity(amount: i64, rate: Bps, periods: &[(NaiveDate, i64)]) -> Vec<LoanLine> {
    let lines = |payment: i64| amortise(amount, rate, periods, |interest| payment - interest);
    let excess = |payment: i64| lines(payment).last().map_or(0, LoanLine::amount) - payment;
    let mut too_low = 0;
    // An upper bound, since a period lasts at most a year and the rate is at most 100 %.
    let mut enough = 3 * amount;
    while enough - too_low > 1 {
        let middle = too_low + (enough - too_low) / 2;
        if excess(middle) > 0 {
            too_low = middle;
        } else {
            enough = middle;
        }
    }
    lines(if excess(too_low) < -excess(enough) {
        too_low
    } else {
        enough
    })
}

/// The schedule of a loan, with nothing paid.
pub(crate) fn build(amount: Money, terms: LoanTerms) -> Result<LoanSchedule> {
    let principal = amount.amount;
    let rate = terms.rate;
    if !(1..=MAX_BILLED).contains(&principal) {
        return Err(ErrorCode::BillingAmount.at("amount"));
    }
    if !is_currency(&amount.currency) {
        return Err(ErrorCode::SalesCurrency.at("amount").with("value", &amount.currency));
    }
    if rate > Bps::WHOLE {
        return Err(ErrorCode::LendingRate.at("rate"));
    }
    let periods = periods(&terms)?;
    let equal_part = pro_rata(principal, 1, i64::try_from(periods.len()).unwrap_or(1));
    let mut lines = match terms.method {
        RepaymentMethod::Bullet => amortise(principal, rate, &periods, |_| 0),
        RepaymentMethod::EqualPrincipal => amortise(principal, rate, &periods, |_| equal_part),
        RepaymentMethod::Annuity => annuity(principal, rate, &periods),
    };
    lines.retain(|line| line.amount() > 0);
    let total = lines.iter().map(LoanLine::amount).sum();
    Ok(LoanSchedule {
        amount,
        terms,
        lines,
        total,
    })
}

/// Each line's share of the total. They add up, and none is zero.
fn shares(schedule: &LoanSchedule) -> Vec<i64> {
    let mut later = i64::try_from(schedule.lines.len()).unwrap_or_default();
    let mut sum = 0;
    let mut before = 0;
    let mut shares = Vec::new();
    for line in &schedule.lines {
        sum += line.amount();
        later -= 1;
        // Rounds the running sum, and leaves at least one basis point for this line and for each later one.
        let reached = pro_rata(WHOLE, sum, schedule.total).max(before + 1).min(WHOLE - later);
        shares.push(reached - before);
        before = reached;
    }
    shares
}

fn to_bps(share: i64) -> Bps {
    Bps(u32::try_from(share).unwrap_or_default())
}

/// The schedule as the ledger holds it. A due day ends in UTC, so that both sides calculate the same.
pub(crate) fn instalments(schedule: &LoanSchedule) -> Vec<LoanInstalment> {
    let instalment = |(line, share): (&LoanLine, i64)| {
        let due = format!("{}T23:59:59.999Z", line.day).parse().ok()?;
        let share = to_bps(share);
        Some(LoanInstalment { due, share })
    };
    schedule
        .lines
        .iter()
        .zip(shares(schedule))
        .filter_map(instalment)
        .collect()
}

/// The share of the schedule that a sum pays, oldest instalment first. An instalment's share is complete only with its
/// last cent.
pub(crate) fn share_paid(schedule: &LoanSchedule, mut sum: i64) -> Bps {
    let mut paid = 0;
    for (line, share) in schedule.lines.iter().zip(shares(schedule)) {
        let part = sum.clamp(0, line.amount());
        sum -= part;
        paid += if part == line.amount() {
            share
        } else {
            pro_rata(share, part, line.amount()).min(share - 1)
        };
    }
    to_bps(paid)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lending::types::RepaymentMethod::{Annuity, Bullet, EqualPrincipal};

    fn schedule(amount: i64, rate: u32, method: RepaymentMethod, maturity: &str, months: u8) -> Result<LoanSchedule> {
        let terms = LoanTerms {
            rate: Bps(rate),
            method,
            start: "2027-01-15".to_owned(),
            maturity: maturity.to_owned(),
            interval_months: months,
        };
        let currency = "EUR".to_owned();
        build(Money { amount, currency }, terms)
    }

    fn amounts(schedule: Result<LoanSchedule>) -> Vec<i64> {
        schedule.unwrap().lines.iter().map(LoanLine::amount).collect()
    }

    #[test]
    fn instalments_match_the_textbook_formulas() {
        // 10,000 × 0.005 ÷ (1 − 1.005^−12) = 860.664
        let annuity = amounts(schedule(1_000_000, 600, Annuity, "2028-01-15", 1));
        assert_eq!(annuity[..11], [86_066; 11]);
        assert!((86_060..86_080).contains(&annuity[11]), "{annuity:?}");
        let falling = amounts(schedule(1_200_000, 600, EqualPrincipal, "2028-01-15", 3));
        assert_eq!(falling, [318_000, 313_500, 309_000, 304_500]);
        let interest_first = amounts(schedule(1_000_000, 600, Bullet, "2028-01-15", 6));
        assert_eq!(interest_first, [30_000, 1_030_000]);
        // 75 days.
        assert_eq!(amounts(schedule(1_000_000, 720, Annuity, "2027-03-30", 0)), [1_015_000]);
        assert_eq!(amounts(schedule(500, 0, Bullet, "2028-01-15", 1)), [500]);
    }

    #[test]
    fn a_whole_month_has_30_days_from_any_day() {
        for (start, maturity) in [
            ("2026-09-15", "2027-09-15"),
            ("2026-09-29", "2027-09-29"),
            ("2026-09-30", "2027-09-30"),
            ("2027-08-31", "2028-08-31"),
            ("2028-02-29", "2029-02-28"),
        ] {
            let mut like = schedule(12_000_000, 600, Annuity, "2028-01-15", 1).unwrap();
            (like.terms.start, like.terms.maturity) = (start.to_owned(), maturity.to_owned());
            let built = build(like.amount, like.terms).unwrap();
            // A spreadsheet's PMT(0.5%, 12, -120000) is 10,327.97, and its CUMIPMT 3,935.66.
            assert_eq!(built.total, 12_393_566, "{start}");
            assert_eq!(amounts(Ok(built))[..11], [1_032_797; 11], "{start}");
        }
        let days = |day: &str| interest_days("2027-01-31".parse().unwrap(), day.parse().unwrap());
        assert_eq!(["2027-02-27", "2027-02-28", "2027-03-01"].map(days), [27, 30, 31]);
    }

    #[test]
    fn principal_and_shares_add_up_for_extreme_terms() {
        for method in [Bullet, EqualPrincipal, Annuity] {
            for (amount, rate) in [
                (1, 1),
                (7, 10_000),
                (1_000_003, 1),
                (1_000_003, 0),
                (MAX_BILLED, 10_000),
            ] {
                let schedule = schedule(amount, rate, method, "2037-01-15", 1).unwrap();
                assert_eq!(schedule.lines.iter().map(|line| line.principal).sum::<i64>(), amount);
                let mut sum = 0;
                let mut share = 0;
                for (line, instalment) in schedule.lines.iter().zip(instalments(&schedule)) {
                    sum += line.amount();
                    share += instalment.share.0;
                    assert_eq!(share_paid(&schedule, sum), Bps(share));
                    assert!(share_paid(&schedule, sum - 1) < Bps(share));
                }
                assert_eq!(share, 10_000, "{method:?} {amount} {rate}");
            }
        }
    }

    #[test]
    fn impossible_terms_name_their_field() {
        for (amount, rate, maturity, months, field) in [
            (0, 600, "2028-01-15", 1, "amount"),
            (100, 10_001, "2028-01-15", 1, "rate"),
            (100, 600, "2027-01-15", 1, "maturity"),
            (100, 600, "2057-01-16", 0, "maturity"),
            (100, 600, "soon", 1, "maturity"),
            (100, 600, "2037-01-16", 1, "interval_months"),
            (100, 600, "2028-01-15", 13, "interval_months"),
        ] {
            let error = schedule(amount, rate, Annuity, maturity, months).unwrap_err();
            assert_eq!(error.field.as_deref(), Some(field));
        }
    }
}
