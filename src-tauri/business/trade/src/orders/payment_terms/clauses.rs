//! Divides the words of payment terms into instalments, and finds when each is due.
//!
//! A clause is matched by which words it has, mostly in any order, so that one rule serves English, German and Chinese.
//! Any word that a rule does not list makes it fail, since a wrong due date is worse than none.

use super::Milestone;
use super::words::Word::{
    self, Advance, After, And, Arrival, At, Balance, Before, Bl, Condition, Credit, Currency, Date, DayCount, Delivery,
    Deposit, Discount, Dispatch, Documents, Duplicate, Goods, Invoice, Method, MonthCount, MonthEnd, Net, Now, Number,
    Or, Order, Percent, PercentOf, Port, Production, Receipt, Separator, Settle, Share, Shipment, Shorthand, Sight,
    Slash, Tenths, Within,
};
use crate::orders::types::PaymentTrigger;

/// The highest rate that is taken for a cash discount without that word, in basis points.
const MAX_CASH_DISCOUNT: u32 = 500;

/// When an instalment is due.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Due {
    Scheduled(PaymentTrigger, u32),
    MonthsAfterInvoice(u32),
    DaysAfterMonthEnd(u32),
    DaysAfter(Milestone, u32),
    /// The words are clear, but the user must enter the day: a bank decides it, or it can be counted in several ways.
    Entered,
    /// It names at most a means of payment.
    Unstated,
    /// It depends on something that an invoice does not know.
    Other,
}

/// The words about one instalment.
#[derive(Clone, Debug, Default)]
pub(super) struct Clause {
    pub(super) words: Vec<Word>,
}

const fn is_period(word: &Word) -> bool {
    matches!(word, DayCount(_) | MonthCount(_) | Number(_))
}

const fn names_part_of_price(word: &Word) -> bool {
    matches!(word, Share(_) | Balance)
}

/// Splits a run of words that has no comma into instalments. A share begins its instalment, unless the run ends in a
/// share: then each share ends one, as in `定金30%发货前70%` (deposit 30%, before shipment 70%).
fn split_run(words: &[Word]) -> Vec<Clause> {
    let shares_trail = words
        .iter()
        .rfind(|word| !matches!(word, Method | Settle))
        .is_some_and(names_part_of_price);
    let mut clauses = Vec::new();
    let mut current = Clause::default();
    for (at, word) in words.iter().enumerate() {
        let begins = match word {
            Share(_) => current.share().is_some(),
            Balance => {
                // In `70% balance` the word only describes the share before it.
                let describes_share = matches!(current.words[..], [.., Share(_)] | [.., Share(_), Method])
                    && !current.has_any(&[Deposit, Advance]);
                current.share().is_some() && !describes_share
            }
            Deposit | Method => false,
            _ => shares_trail && current.share().is_some() && words[at..].iter().any(names_part_of_price),
        };
        if begins {
            clauses.push(std::mem::take(&mut current));
        }
        current.words.push(*word);
    }
    clauses.push(current);
    clauses
}

/// The instalments. Words between commas that name no part of the price belong to their neighbour.
pub(super) fn split(words: &[Word]) -> Vec<Clause> {
    let runs = words
        .split(|word| matches!(word, Separator | And))
        .filter(|run| !run.is_empty());
    let mut runs = runs.flat_map(split_run).peekable();
    let mut clauses: Vec<Clause> = Vec::new();
    while let Some(mut run) = runs.next() {
        // After a part payment, a final "pay in full" means the balance: `30%定金，发货前付清`.
        if runs.peek().is_none()
            && run.has(Settle)
            && !run.has(Order)
            && matches!(&clauses[..], [first] if first.share().is_some_and(|share| share < 10_000))
        {
            run.words.push(Balance);
        }
        match clauses.last_mut() {
            Some(last)
                if !run.words.iter().any(names_part_of_price) || last.words.iter().all(|word| *word == Method) =>
            {
                last.words.append(&mut run.words)
            }
            _ => clauses.push(run),
        }
    }
    clauses
}

impl Clause {
    pub(super) fn has(&self, word: Word) -> bool {
        self.words.contains(&word)
    }

    fn has_any(&self, words: &[Word]) -> bool {
        self.words.iter().any(|word| words.contains(word))
    }

    /// Whether it has no other words than these, besides its share, its period and the means of payment.
    fn has_only(&self, words: &[Word]) -> bool {
        let is_neutral =
            |word: &Word| names_part_of_price(word) || is_period(word) || matches!(word, Method | Settle | Currency);
        self.words.iter().all(|word| is_neutral(word) || words.contains(word))
    }

    fn shares(&self) -> impl Iterator<Item = u32> {
        self.words
            .iter()
            .filter_map(|word| if let Share(share) = word { Some(*share) } else { None })
    }

    pub(super) fn share(&self) -> Option<u32> {
        self.shares().next()
    }

    /// Its periods. `None` if a number counts nothing: only some words make it days, as in `Net 30`.
    fn periods(&self) -> Option<Vec<Word>> {
        let counts_days = self.has_any(&[Net, Credit, MonthEnd, Discount, Condition, Documents]);
        let period = |word: &Word| match word {
            // A number is in hundredths, and only a whole one counts days.
            Number(count) => (counts_days && count % 100 == 0).then_some(DayCount(count / 100)),
            _ => Some(*word),
        };
        let periods: Option<Vec<Word>> = self.words.iter().filter(|word| is_period(word)).map(period).collect();
        // These words are left over only if they belong to no number, so the text is not understood.
        periods.filter(|_| !self.has_any(&[Percent, PercentOf, Tenths, Slash]))
    }

    /// Whether it says "discount", or has only small percentages beside "net", as in `2% 10 days, net 30`.
    pub(super) fn offers_discount(&self) -> bool {
        let are_small = self.shares().max().is_some_and(|share| share <= MAX_CASH_DISCOUNT);
        self.has(Discount) || (are_small && self.has(Net) && !self.has_any(&[Deposit, Advance, Balance]))
    }

    /// When terms with a cash discount are due in full: after the longest period, provided that some period has no
    /// discount rate. `2% 10 days, net 30` is due after 30 days.
    pub(super) fn due_without_discount(&self) -> Option<Due> {
        let periods = self.periods()?;
        let days = periods
            .iter()
            .map(|period| if let DayCount(days) = period { Some(*days) } else { None });
        let longest = days
            .collect::<Option<Vec<u32>>>()
            .and_then(|days| days.into_iter().max());
        let is_plain = self.has_only(&[
            Discount, Shorthand, Net, Within, After, At, Invoice, Date, Now, Or, And, Separator,
        ]) && periods.len() + usize::from(self.has(Now)) > self.shares().count().max(1);
        Some(
            longest
                .filter(|_| is_plain)
                .map_or(Due::Other, |days| Due::Scheduled(PaymentTrigger::Net, days)),
        )
    }

    /// When it is due; `None` if its words make no sense.
    pub(super) fn due(&self, is_first_of_several: bool) -> Option<Due> {
        let from_invoice = [Net, Within, After, At, Invoice, Date];
        let days = match self.periods()?[..] {
            [] => None,
            [DayCount(days)] => Some(days),
            [MonthCount(months)] if self.has_only(&from_invoice) => return Some(Due::MonthsAfterInvoice(months)),
            _ => return Some(Due::Other),
        };
        if self.has(MonthEnd) {
            // `30 days end of month` is counted in either order.
            let mut before = self.words.iter().take_while(|word| **word != MonthEnd);
            let counts_from_end = before.clone().last() == Some(&After) || !before.any(is_period);
            let is_exact = counts_from_end && self.has_only(&[MonthEnd, Net, Within, After, At]);
            return Some(if is_exact {
                Due::DaysAfterMonthEnd(days.unwrap_or(0))
            } else if self.has_only(&[MonthEnd, Net, Within, After, At, Invoice, Date]) {
                Due::Entered
            } else {
                Due::Other
            });
        }
        let trigger = match days {
            Some(_) if self.has_only(&from_invoice) => Some(PaymentTrigger::Net),
            Some(_) => self.trigger_of_period(is_first_of_several),
            None if !is_first_of_several && self.has_only(&[]) => return Some(Due::Unstated),
            None => self.trigger_without_period(is_first_of_several),
        };
        let days = days.unwrap_or(0);
        Some(match trigger {
            Some(trigger) => Due::Scheduled(trigger, days),
            None => self.due_without_trigger(days),
        })
    }

    /// For a clause that counts from an event which a schedule cannot express, such as arrival or delivery.
    fn due_without_trigger(&self, days: u32) -> Due {
        let follows = |event: &[Word], more: &[Word]| {
            self.consists_of(event, &[&[Net, Within, After, At, Date, Now], more].concat())
        };
        let of_bank = [Sight, Receipt, Bl, Shipment];
        if follows(&[Arrival], &[Goods, Port]) {
            Due::DaysAfter(Milestone::Arrival, days)
        } else if follows(&[Delivery], &[Goods, Receipt]) || follows(&[Receipt, Goods], &[]) {
            Due::DaysAfter(Milestone::Delivery, days)
        } else if follows(&[Documents], &of_bank)
            || follows(&[Credit], &of_bank)
            || follows(&[Invoice, Receipt], &[])
            || follows(&[Dispatch, After], &[Goods])
        {
            Due::Entered
        } else {
            Due::Other
        }
    }

    /// Whether it has all `required` words, and besides them only `optional` ones.
    fn consists_of(&self, required: &[Word], optional: &[Word]) -> bool {
        required.iter().all(|word| self.has(*word)) && self.has_only(&[required, optional].concat())
    }

    /// Whether it counts from the date of shipment, which is the date of the bill of lading (B/L).
    pub(super) fn follows_shipment(&self) -> bool {
        self.consists_of(&[Shipment], &[Net, Within, After, Date]) && self.has(After)
    }

    /// The trigger of a clause with days, such as `30 days after B/L`. `Credit` is a letter of credit. Days after the
    /// order mean a deposit only if the clause says so or is the first of several instalments.
    fn trigger_of_period(&self, is_first_of_several: bool) -> Option<PaymentTrigger> {
        let is_deposit = is_first_of_several || self.has_any(&[Deposit, Advance]);
        if self.consists_of(&[Credit], &[At, After, Sight]) {
            Some(PaymentTrigger::LetterOfCredit)
        } else if self.consists_of(&[Bl], &[Net, Within, After, At, Duplicate, Date, Receipt])
            || self.follows_shipment()
        {
            Some(PaymentTrigger::BlCopy)
        } else if self.consists_of(&[Before, Shipment], &[Advance, Date])
            || self.consists_of(&[Before, Dispatch], &[Advance, Date])
        {
            Some(PaymentTrigger::BeforeShipment)
        } else {
            let follows_order = self.consists_of(&[Order], &[Deposit, Advance, Within, After, At, Date])
                && self.has_any(&[Within, After]);
            (is_deposit && (follows_order || self.consists_of(&[Within], &[Deposit, Advance])))
                .then_some(PaymentTrigger::Deposit)
        }
    }

    /// The trigger of a clause without days, such as `before shipment`. A balance is never a deposit.
    fn trigger_without_period(&self, is_first_of_several: bool) -> Option<PaymentTrigger> {
        let precedes = |event: Word| self.consists_of(&[Before, event], &[Deposit, Advance, Within, Net]);
        let is_deposit = self.consists_of(&[Order], &[Deposit, Advance, At, After, Now, Within, Net])
            || (self.has_any(&[Deposit, Advance]) && self.has_only(&[Deposit, Advance, At, Now, Within, Net]))
            || (is_first_of_several && (self.has_only(&[Now]) || precedes(Production)));
        // A balance `on receipt` may wait for the goods.
        let is_at_once = self.has(Now)
            || (self.has(Receipt) && !self.words.iter().any(names_part_of_price))
            || (self.has(Invoice) && self.has_any(&[At, After, Receipt]));
        if self.consists_of(&[Credit, Sight], &[At]) {
            Some(PaymentTrigger::LetterOfCredit)
        } else if self.consists_of(&[Bl], &[At, After, Duplicate, Receipt, Sight, Now]) {
            Some(PaymentTrigger::BlCopy)
        } else if precedes(Shipment) || precedes(Dispatch) || precedes(Delivery) {
            Some(PaymentTrigger::BeforeShipment)
        } else if is_deposit {
            (!self.has(Balance)).then_some(PaymentTrigger::Deposit)
        } else {
            (is_at_once && self.has_only(&[Now, Receipt, Invoice, At, After, Net, And, Date]))
                .then_some(PaymentTrigger::Net)
        }
    }
}
