//! Indexes the bank accounts that a seller has given a buyer, and finds the one that a new account replaces. A changed
//! account is the usual sign of payment fraud, so the buyer is warned until it has paid into it. The index is a
//! relation of the read model: an order points to a *target* (a text key) with a rank and data.

use super::bank::{BANK_FIELD, Forwarded, Statements, names_account, offer_with_account, order_currency};
use super::book::deposits_of;
use super::firm::{firm_of, subjects_of_firm};
use super::invoice::clause_in;
use crate::billing::types::BankAccount;
use base::convert::parse_subject;
use base::error::{Result, UserError};
use ledger::{Party, Subject, Time};
use node::StoredRecord;
use node::model::ReadModel;
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::shared::goods::PartyRef;
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names::resolve;
use workspace::query::timeline::DecodedRecord;
use workspace::query::view_types::View;
use workspace::read_model::{self, Derivation, Role};
use workspace::records::private::{read_private_field, readable_fields};

/// The accounts on an order and its invoices, ranked by the time at which they were given. The target has three lines:
/// the seller, the buyer and the [`Given`].
const GIVEN: Role = Role::new("account-given", &[SubjectType::Order]);
/// The accounts that the buyer has paid into, the last given first. The data is the time of the payment.
const PAID: Role = Role::new("account-paid", &[SubjectType::Order]);
/// Relations that are read at once.
const BATCH_ROWS: u32 = 64;

/// What tells accounts apart: the number, and the BIC without its branch.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct AccountKey(String, Option<String>);

impl AccountKey {
    fn of(account: &BankAccount) -> Self {
        Self(account.number.clone(), account.bic.get(..8).map(str::to_owned))
    }
}

#[derive(Serialize, Deserialize)]
enum Given {
    Named(AccountKey),
    /// Our default for this currency. It is looked up later, or each new account would make every order stale.
    Default(Option<String>),
    /// The order is damaged, so its account is unknown.
    Unreadable,
}

/// Relates an order to its accounts.
pub(crate) fn derive(derivation: &Derivation<'_>, seller: &Party, buyer: &Subject) -> Result<()> {
    let relate = |given: Given, time: Time, paid: Option<Time>| {
        let target = format!("{seller}\n{buyer}\n{}", json!(given));
        derivation.relate_ranked(GIVEN, &target, time.millis(), None);
        if let Some(paid) = paid {
            derivation.relate_ranked(PAID, &target, -time.millis(), Some(paid.millis().to_string()));
        }
    };
    let visited = derivation.or_mark_unreadable(for_each_account(derivation, seller, relate))?;
    if visited.is_none() {
        relate(Given::Unreadable, Time::MIN, None);
    }
    Ok(())
}

/// Visits each account with the times at which it was given and first paid into. A buyer with a key must have reported
/// that payment itself.
fn for_each_account(
    derivation: &Derivation<'_>,
    seller: &Party,
    visit: impl Fn(Given, Time, Option<Time>),
) -> Result<()> {
    let (Some(found), Some(View::Order(view))) = (derivation.found()?, derivation.view()?) else {
        return Ok(());
    };
    let workspace = derivation.workspace;
    let records = &found.records;
    let is_keyless = matches!(view.buyer, PartyRef::Partner(_));
    let named_in = |stored: &StoredRecord| -> Result<Option<(Given, Time)>> {
        let forwarded: Option<Forwarded> = read_private_field(workspace, &stored.record.id(), BANK_FIELD)?;
        Ok(forwarded.map(|forwarded| (Given::Named(AccountKey::of(&forwarded.account)), stored.time)))
    };
    let currency = order_currency(workspace, view)?;
    let of_order = match offer_with_account(records, seller) {
        Some(stored) => named_in(stored)?,
        None if *seller == workspace.party() => records
            .first()
            .map(|first| (Given::Default(currency.clone()), first.stored.time)),
        None => None,
    };
    if let Some((given, time)) = of_order {
        let deposits = deposits_of(derivation.pending, view, &currency.unwrap_or_default())?;
        // The seller records deposits, so they vouch for an account only if the buyer cannot report payments.
        let first_deposit = deposits.lines.first().map(|(time, _)| *time);
        visit(given, time, if is_keyless { first_deposit } else { None });
    }
    for issuing in records.iter().filter(|decoded| names_account(decoded, seller)) {
        let id = issuing.stored.record.id().to_string();
        if let Some(invoice) = view.invoices.iter().find(|invoice| invoice.record == id)
            && let Some((given, time)) = named_in(&issuing.stored)?
        {
            let payments = records.iter().filter(|decoded| match &decoded.payload {
                Payload::InvoicePaid(paid) => paid.invoice == invoice.subject,
                Payload::PaymentConfirmed(confirmed) => is_keyless && confirmed.invoice == invoice.subject,
                _ => false,
            });
            visit(given, time, first_transfer(derivation.workspace, payments)?);
        }
    }
    Ok(())
}

/// The time of the first payment that went through a bank. A set-off reaches no account, so it vouches for none.
fn first_transfer<'a>(
    workspace: &Workspace,
    payments: impl Iterator<Item = &'a DecodedRecord>,
) -> Result<Option<Time>> {
    for payment in payments {
        if clause_in(&readable_fields(workspace, &payment.stored.record.id())?).is_none() {
            return Ok(Some(payment.stored.time));
        }
    }
    Ok(None)
}

/// The targets of the accounts that a seller has given a buyer under any of its subjects.
fn targets_between(workspace: &Workspace, seller: &Party, buyer: &PartyRef) -> Result<Vec<String>> {
    let mut found = Vec::new();
    if *seller == workspace.party() {
        for subject in subjects_of_firm(workspace, buyer)? {
            for (target, _) in GIVEN.targets(workspace, &format!("{seller}\n{subject}\n"))? {
                found.push(target);
            }
        }
        return Ok(found);
    }
    // Of another seller we read few accounts, and its own partners may stand for the buyer.
    let buyer = resolve(workspace, buyer)?;
    for (target, _) in GIVEN.targets(workspace, &format!("{seller}\n"))? {
        let named = firm_of(&parse_subject(target.lines().nth(1).unwrap_or_default())?)?;
        if resolve(workspace, &named)? == buyer {
            found.push(target);
        }
    }
    Ok(found)
}

/// The last time before `given_before` at which an account was given on a document that was paid before `paid_before`.
fn last_paid(model: ReadModel<'_>, target: &str, given_before: Time, paid_before: Time) -> Result<Option<i64>> {
    // The rank is the negated time of giving, so this skips all that was given at `given_before` or later.
    let mut offset = model.count_below(PAID.name, target, 1 - given_before.millis())?;
    loop {
        let rows = model.related(PAID.name, target, offset, BATCH_ROWS)?.rows;
        let is_earlier = |paid: &str| paid.parse().is_ok_and(|paid: i64| paid < paid_before.millis());
        let found = rows
            .iter()
            .find(|related| related.data.as_deref().is_some_and(is_earlier));
        if found.is_some() || rows.is_empty() {
            return Ok(found.map(|related| -related.rank));
        }
        offset += BATCH_ROWS;
    }
}

/// If `account` is new to the buyer at `time`, returns the number of the last account that the buyer knew.
///
/// A buyer knows the first account that it was given and those that it has paid into. A second false invoice that
/// repeats a new account therefore does not clear the warning.
pub(super) fn changed_from(
    workspace: &Workspace,
    seller: &Statements,
    buyer: &PartyRef,
    time: Time,
    account: &BankAccount,
) -> Result<Option<String>> {
    let model = read_model::current(workspace, GIVEN.types)?;
    let mut earliest = Vec::new();
    let mut known = Vec::new();
    for target in targets_between(workspace, &seller.party, buyer)? {
        let given: Given =
            serde_json::from_str(target.lines().nth(2).unwrap_or_default()).map_err(UserError::bad_reply)?;
        let first = model.related(GIVEN.name, &target, 0, 1)?.rows.pop();
        if let (Given::Unreadable, Some(order)) = (&given, &first) {
            // Passing over it could hide a change of account.
            return Err(UserError::relayed("node.damaged").with("value", &order.subject));
        }
        let account_at = |millis: i64| match &given {
            Given::Named(key) => Some((millis, key.clone())),
            Given::Default(currency) => {
                let default = seller.default_for(currency.as_deref(), Time::from_millis(millis).ok())?;
                Some((millis, AccountKey::of(&default.account)))
            }
            Given::Unreadable => None,
        };
        if let Some(first) = first
            && first.rank < time.millis()
        {
            earliest.extend(account_at(first.rank));
        }
        // A withdrawal may change the default account, so the time before each one is searched separately.
        for end in seller.withdrawals().filter(|end| *end < time).chain([time]) {
            known.extend(last_paid(model, &target, end, time)?.and_then(account_at));
        }
    }
    known.extend(earliest.into_iter().min_by_key(|(given, _)| *given));
    let is_new = known.iter().all(|(_, key)| *key != AccountKey::of(account));
    let last = known.into_iter().max_by_key(|(given, _)| *given).filter(|_| is_new);
    Ok(last.map(|(_, AccountKey(number, _))| number))
}
