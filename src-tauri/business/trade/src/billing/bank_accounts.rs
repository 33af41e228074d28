//! Adds, replaces and withdraws the firm's bank accounts.

use super::check_text;
use super::query::bank::{ACCOUNT_FIELD, bank_accounts};
use super::types::BankAccount;
use crate::checks::is_currency;
use base::error::{ErrorCode, Result};
use serde_json::json;
use systems::Payload;
use systems::parties::records::AccountStated;
use systems::shared::codes::{Bic, Iban};
use unicode_normalization::UnicodeNormalization as _;
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;
use workspace::signing::review::review_changes;
use workspace::signing::types::Review;

const MAX_ACCOUNTS: usize = 20;
/// The shortest IBAN, less one character.
const MIN_MISTYPED_IBAN: usize = 14;

/// Removes spaces, and the full-width forms that a Chinese keyboard gives.
fn compact(text: &str) -> String {
    let text: String = text.nfkc().filter(|c| !c.is_whitespace()).collect();
    text.to_ascii_uppercase()
}

/// Whether a number is meant as an IBAN, perhaps with a slip at its start. A long national number begins with digits,
/// or with three letters, as China's offshore accounts do (NRA, OSA, FTN).
fn is_like_iban(number: &str) -> bool {
    let has_country = number.get(..2).and_then(Iban::length_in).is_some();
    match number.as_bytes() {
        [b'A'..=b'Z', b'A'..=b'Z', b'0'..=b'9', b'0'..=b'9', ..] => true,
        short if short.len() < MIN_MISTYPED_IBAN => false,
        // Three letters: an offshore account, unless it is an IBAN with a stray letter after or before its country.
        [b'A'..=b'Z', b'A'..=b'Z', b'A'..=b'Z', b'0'..=b'9' | b'-', ..] => {
            has_country || Iban::parse(&number[1..]).is_ok()
        }
        // A letter in either of the first two places suggests a mistyped country code.
        long => long.iter().take(2).any(u8::is_ascii_alphabetic),
    }
}

/// An IBAN, or else a national number, which has no check digits that all banks share.
fn account_number(text: &str) -> Option<String> {
    let number = compact(text);
    let labelled = number.strip_prefix("IBAN").map(|rest| rest.trim_start_matches(':'));
    if labelled.is_some() || is_like_iban(&number) {
        return Iban::parse(labelled.unwrap_or(&number)).ok().map(String::from);
    }
    let is_plain = number.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    let digits = number.chars().filter(char::is_ascii_digit).count();
    (is_plain && digits >= 4 && number.len() <= 40).then_some(number)
}

fn checked(account: &BankAccount) -> Result<BankAccount> {
    let mut bic = compact(&account.bic);
    if !bic.is_empty() {
        let parsed = Bic::parse(&bic).map_err(|_| ErrorCode::BillingBic.at("bic").with("value", &bic))?;
        bic = String::from(parsed);
    }
    if let Some(currency) = account.currency.as_deref().filter(|code| !is_currency(code)) {
        let unknown = ErrorCode::UnknownChoice.at("currency").with("value", currency);
        return Err(unknown.with("expected", "USD, EUR, CNY, …"));
    }
    let bad_number = || ErrorCode::BillingIban.at("number").with("value", &account.number);
    Ok(BankAccount {
        holder: check_text(&account.holder, 1, 200, "holder")?,
        bank: check_text(&account.bank, 1, 200, "bank")?,
        address: check_text(&account.address, 0, 300, "address")?,
        number: account_number(&account.number).ok_or_else(bad_number)?,
        bic,
        currency: account.currency.clone(),
    })
}

/// Reviews the record that adds `account`, withdraws the account with the id `withdraws`, or both.
pub(crate) fn review_account(
    workspace: &Workspace,
    account: Option<&BankAccount>,
    withdraws: Option<&str>,
) -> Result<Review> {
    let account = account.map(checked).transpose()?;
    let (withdrawn, kept): (Vec<_>, Vec<_>) = bank_accounts(workspace)?
        .into_iter()
        .partition(|own| Some(own.id.as_str()) == withdraws);
    // The account to withdraw is not in use, or there is nothing to add or withdraw.
    if withdrawn.is_empty() && (withdraws.is_some() || account.is_none()) {
        return Err(ErrorCode::BillingAccountUnknown.at("withdraws"));
    }
    if let Some(new) = &account {
        let mut others = kept.iter().map(|own| &own.account);
        if others.any(|other| (&other.number, &other.currency) == (&new.number, &new.currency)) {
            return Err(ErrorCode::BillingAccountTwice.at("number").with("value", &new.number));
        }
        if kept.len() >= MAX_ACCOUNTS {
            return Err(ErrorCode::BillingAccountsFull.with("expected", MAX_ACCOUNTS));
        }
    }
    let stated = AccountStated {
        withdraws: withdraws.and_then(|id| id.parse().ok()),
    };
    let fields = PrivateValues::from_iter(account.map(|account| (ACCOUNT_FIELD.to_owned(), json!(account))));
    review_changes(workspace, vec![(Payload::AccountStated(stated), fields)])
}
