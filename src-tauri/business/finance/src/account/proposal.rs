//! Proposes what a receipt pays, and recognises one that was entered before.
//! An *item* is an invoice or order that can be paid. `aliases` are the subjects under which one firm is known.

use super::supplier;
use super::types::CashReceiptDraft;
use base::error::Result;
use chrono::{Datelike as _, NaiveDate, TimeDelta};
use ledger::Subject;
use std::collections::BTreeMap;
use trade::billing::roles::{PAYABLE_BY, RECEIPT_FROM};
use trade::billing::types::{AccountSide, PayableItem, PaymentLine, REFERENCE_DAYS};
use workspace::open_ledger::Workspace;
use workspace::read_model::{self, data_of};

/// Every combination of this many of the oldest items is tried.
const MAX_COMBINED: usize = 14;

/// A customer's open invoices by their due dates, and then its orders.
pub(super) fn open_items(workspace: &Workspace, aliases: &[Subject]) -> Result<Vec<PayableItem>> {
    let mut items = Vec::<PayableItem>::new();
    for alias in aliases {
        for related in PAYABLE_BY.page(workspace, alias.as_str(), 0, u32::MAX)?.rows {
            items.push(data_of(&related)?);
        }
    }
    items.sort_by_cached_key(|item| (item.due.is_none(), item.due.clone(), item.number.clone()));
    Ok(items)
}

/// Whether a text contains a document number as a whole: "INV-12" does not mention "INV-1".
pub(super) fn mentions(text: &str, number: &str) -> bool {
    let text = text.to_lowercase();
    let number = number.to_lowercase();
    let continues = |sign: char| sign.is_ascii_alphanumeric() || sign == '-';
    text.match_indices(&number)
        .any(|(at, _)| !text[..at].ends_with(continues) && !text[at + number.len()..].starts_with(continues))
}

/// The oldest items whose open amounts add up to `sum`.
pub(super) fn exact_match<'a>(items: &[&'a PayableItem], sum: i64) -> Option<Vec<&'a PayableItem>> {
    if let Some(single) = items.iter().find(|item| item.open == sum) {
        return Some(vec![single]);
    }
    let oldest = &items[..items.len().min(MAX_COMBINED)];
    let subset = |mask: u32| {
        oldest
            .iter()
            .enumerate()
            .filter(move |(at, _)| (mask >> at) & 1 == 1)
            .map(|(_, item)| *item)
    };
    let found = (1_u32..1 << oldest.len()).find(|mask| subset(*mask).map(|item| item.open).sum::<i64>() == sum);
    found.map(|mask| subset(mask).collect())
}

/// Adds to `chosen` the items that the reference names, and then those that the money fits, or else the oldest.
pub(super) fn complete(
    chosen: &mut Vec<PayableItem>,
    items: &[PayableItem],
    reference: &str,
    currency: &str,
    money: i64,
) {
    for item in items.iter().filter(|item| mentions(reference, &item.number)) {
        if chosen
            .iter()
            .all(|known| known.subject != item.subject && known.currency == item.currency)
        {
            chosen.push(item.clone());
        }
    }
    // Nothing more is proposed once the money is used up, or if another currency makes the rest unknown.
    let mut left = money - chosen.iter().map(|item| item.most).sum::<i64>();
    if left <= 0 || chosen.iter().any(|item| item.currency != currency) {
        return;
    }
    let is_new = |item: &&PayableItem| chosen.iter().all(|known| known.subject != item.subject);
    let others = items.iter().filter(|item| item.currency == currency && item.open > 0);
    let others: Vec<&PayableItem> = others.filter(is_new).collect();
    if let Some(matching) = exact_match(&others, left) {
        chosen.extend(matching.into_iter().cloned());
        return;
    }
    // Where the payer has said what it pays, an excess is no part payment of something else.
    let is_named = !chosen.is_empty();
    for item in others {
        let pays_nearly_all = left >= item.open - item.open / 10;
        if left > 0 && (!is_named || pays_nearly_all) {
            left -= item.open;
            chosen.push(item.clone());
        }
    }
}

/// The money that has come from a customer around a day, with its currencies.
fn received_around(workspace: &Workspace, aliases: &[Subject], day: NaiveDate) -> Result<Vec<(String, PaymentLine)>> {
    let model = read_model::current(workspace, RECEIPT_FROM.types)?;
    let role = RECEIPT_FROM.name;
    let day = i64::from(day.num_days_from_ce());
    let mut lines = Vec::new();
    for alias in aliases {
        let first = model.count_below(role, alias.as_str(), day - REFERENCE_DAYS)?;
        let end = model.count_below(role, alias.as_str(), day + REFERENCE_DAYS + 1)?;
        for related in model
            .related(role, alias.as_str(), first, end.saturating_sub(first))?
            .rows
        {
            lines.push(data_of(&related)?);
        }
    }
    Ok(lines)
}

/// The day of another payment on this account that the draft may repeat: its day or reference is alike, and its parts
/// add up to the same amount. The receipt that a correction has `replaced` does not count.
pub(super) fn repeated(
    workspace: &Workspace,
    aliases: &[Subject],
    draft: &CashReceiptDraft,
    day: NaiveDate,
    replaced: Option<&str>,
) -> Result<Option<String>> {
    let lines = match draft.side.unwrap_or_default() {
        AccountSide::Customer => received_around(workspace, aliases, day)?,
        AccountSide::Supplier => {
            let first = day.checked_sub_signed(TimeDelta::days(REFERENCE_DAYS));
            supplier::paid_since(workspace, &aliases[0], first.unwrap_or(day))?
        }
    };
    let mut sums = BTreeMap::<(String, String), i64>::new();
    for (currency, line) in lines {
        let arrived = line.arrived(&currency);
        let is_alike = line.transfer.may_be_repeated_by(&day.to_string(), &draft.reference);
        if is_alike && arrived.currency == draft.currency && Some(line.receipt()) != replaced {
            *sums
                .entry((line.transfer.day.clone(), line.receipt().to_owned()))
                .or_default() += arrived.amount;
        }
    }
    Ok(sums
        .into_iter()
        .rfind(|(_, sum)| *sum == draft.amount)
        .map(|((day, _), _)| day))
}
