//! Reads bank accounts, forwards them with orders and invoices, and checks those that arrive, against payment fraud. A
//! seller's root key *states* each account in a record that holds only a salted hash of it. A document *forwards* the
//! account with that record's id and salt, so the buyer can check that the root key has stated it, and not merely
//! whoever wrote the document.

use super::book::order_records;
use super::invoice::AMOUNT_FIELD;
use super::known_accounts::changed_from;
use crate::billing::types::{BankAccount, BankNotice, BankStanding, InvoiceSheet, OwnBankAccount};
use crate::orders::query::TERMS_FIELD;
use base::error::{ErrorCode, Result};
use ledger::{Commitment, Hash, Opening, Party, Subject, Time};
use node::PrivateValue;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use systems::Payload;
use systems::marketplace::view::InvoiceStatus;
use systems::shared::goods::PartyRef;
use systems::shared::money::Prices;
use systems::view::OrderView;
use workspace::keys;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;
use workspace::records::compose::PrivateValues;
use workspace::records::private::{read_private_field, readable_openings};

/// The private field of `parties.account-stated`.
pub(crate) const ACCOUNT_FIELD: &str = "account";
/// The private field of an offer, acceptance or invoice that names the account to pay into. Before the record is
/// composed it may hold the account's id.
pub(crate) const BANK_FIELD: &str = "bank";

/// The value of [`BANK_FIELD`]: an account with what opens the commitment of the record that states it.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Forwarded {
    pub(super) account: BankAccount,
    proof: Option<Proof>,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
struct Proof {
    record: Hash,
    salt: Hash,
}

/// A record of a party's root key that states an account.
struct Statement {
    record: Hash,
    commitment: Commitment,
    withdrawn: Option<Time>,
    /// A stolen key may have signed it.
    is_suspect: bool,
    /// Its content, if it is ours.
    own: Option<Forwarded>,
}

/// All that a party has stated about its accounts, oldest first.
pub(super) struct Statements {
    pub(super) party: Party,
    all: Vec<Statement>,
}

impl Statements {
    fn read(pending: &PendingView<'_>, party: &Party) -> Result<Self> {
        let workspace = pending.workspace;
        let mut all = Vec::<Statement>::new();
        let state = keys::party_state(workspace, party)?;
        let found = pending.find(&Subject::party(party))?;
        for decoded in found.iter().flat_map(|found| &found.records) {
            let (Payload::AccountStated(body), stored) = (&decoded.payload, &decoded.stored) else {
                continue;
            };
            let record = stored.record.id();
            for earlier in all.iter_mut().filter(|earlier| Some(earlier.record) == body.withdraws) {
                earlier.withdrawn.get_or_insert(stored.time);
            }
            let Some(commitment) = stored.record.commits().iter().find(|field| field.name == ACCOUNT_FIELD) else {
                continue;
            };
            if all.iter().any(|known| known.record == record) {
                continue;
            }
            all.push(Statement {
                record,
                commitment: commitment.clone(),
                withdrawn: None,
                is_suspect: (state.as_ref()).is_some_and(|state| keys::is_suspect(state, stored)),
                own: readable_openings(workspace, &record)?.iter().find_map(forward),
            });
        }
        Ok(Self { party: *party, all })
    }

    /// Our accounts in use at `time`, or at present. An account that a stolen key may have stated is never proposed.
    fn usable(&self, time: Option<Time>) -> impl Iterator<Item = &Forwarded> {
        let is_in_use = move |statement: &Statement| match (statement.withdrawn, time) {
            (None, _) => true,
            (Some(withdrawn), Some(time)) => time < withdrawn,
            (Some(_), None) => false,
        };
        self.all
            .iter()
            .filter(move |statement| is_in_use(statement) && !statement.is_suspect)
            .filter_map(|statement| statement.own.as_ref())
    }

    /// Our oldest account in this currency, or else the oldest for any currency.
    pub(super) fn default_for(&self, currency: Option<&str>, time: Option<Time>) -> Option<&Forwarded> {
        let of = |currency: Option<&str>| {
            self.usable(time)
                .find(|one| one.account.currency.as_deref() == currency)
        };
        of(currency).or_else(|| of(None))
    }

    /// The times at which the default accounts may have changed.
    pub(super) fn withdrawals(&self) -> impl Iterator<Item = Time> {
        self.all.iter().filter_map(|statement| statement.withdrawn)
    }

    /// Checks a forwarded account: it is signed only if its proof opens the commitment of one of the party's statements.
    fn standing(&self, forwarded: &Forwarded) -> BankStanding {
        let opened = forwarded.proof.and_then(|Proof { record, salt }| {
            let value = PrivateValue {
                readers: vec![self.party],
                value: json!(forwarded.account),
            };
            let commitment = Commitment::to(ACCOUNT_FIELD, &json!(value), &salt).ok()?;
            let mut all = self.all.iter();
            all.find(|statement| statement.record == record && statement.commitment == commitment)
        });
        match opened.filter(|statement| !statement.is_suspect) {
            None => BankStanding::Unsigned,
            Some(statement) if statement.withdrawn.is_some() => BankStanding::Withdrawn,
            Some(_) => BankStanding::Signed,
        }
    }
}

fn forward(opening: &Opening) -> Option<Forwarded> {
    let value = PrivateValue::from_opening(opening).filter(|_| opening.name == ACCOUNT_FIELD)?;
    Some(Forwarded {
        account: base::json::from_value(value.value).ok()?,
        proof: Some(Proof {
            record: opening.record,
            salt: opening.salt,
        }),
    })
}

fn id_of(forwarded: &Forwarded) -> Option<String> {
    forwarded.proof.map(|proof| proof.record.to_string())
}

/// Our bank accounts in use, oldest first.
pub(crate) fn bank_accounts(workspace: &Workspace) -> Result<Vec<OwnBankAccount>> {
    let statements = Statements::read(&workspace.pending(), &workspace.party())?;
    let own = |one: &Forwarded| {
        Some(OwnBankAccount {
            id: id_of(one)?,
            account: one.account.clone(),
        })
    };
    Ok(statements.usable(None).filter_map(own).collect())
}

/// The id of the account to propose for an order's invoice: the order's own while it is in use.
pub(crate) fn proposed_account(pending: &PendingView<'_>, order: &Subject, currency: &str) -> Result<Option<String>> {
    let statements = Statements::read(pending, &pending.workspace.party())?;
    let stated = match order_records(pending, order)? {
        Some((view, records)) => account_of_order(pending.workspace, &statements, &view, &records)?,
        None => None,
    };
    let stated = stated.map(|(_, forwarded)| forwarded);
    let stated = stated.filter(|one| statements.standing(one) == BankStanding::Signed);
    Ok((stated.as_ref().or_else(|| statements.default_for(Some(currency), None))).and_then(id_of))
}

/// Completes the private fields of our offer, acceptance or invoice with the account to pay into: the one whose id
/// they hold in [`BANK_FIELD`] or in their terms, or else the default for their currency.
pub(crate) fn attach_account(workspace: &Workspace, payload: &Payload, private: &mut PrivateValues) -> Result<()> {
    let us = workspace.party();
    let sells = match payload {
        Payload::Quoted(_) | Payload::QuotationIssued(_) | Payload::OrderAccepted(_) | Payload::Invoiced(_) => true,
        // A change for a buyer without a key holds at once, and may bring another currency or account.
        Payload::ChangeOffered(offer) if private.contains_key("prices") => {
            let state = workspace.pending().state(&offer.order)?;
            let order = state.as_ref().and_then(|state| state.order());
            order.is_some_and(|order| matches!(order.buyer, PartyRef::Partner(_)))
        }
        Payload::OrderEntered(entered) => entered.seller == PartyRef::Party(us),
        _ => false,
    };
    // An object in the field is an account that is attached already.
    if !sells || private.get(BANK_FIELD).is_some_and(Value::is_object) {
        return Ok(());
    }
    let pending = workspace.pending();
    let statements = Statements::read(&pending, &us)?;
    let mut id = private.remove(BANK_FIELD).and_then(|id| id.as_str().map(str::to_owned));
    // Terms are copied from earlier orders, so the account that they name may be withdrawn.
    let agreed = private
        .get(TERMS_FIELD)
        .and_then(|terms| terms["bank_account"].as_str());
    let agreed = statements
        .usable(None)
        .filter_map(id_of)
        .find(|id| Some(id.as_str()) == agreed);
    id = id.or(agreed);
    let money = private.get("prices").or_else(|| private.get(AMOUNT_FIELD));
    let mut currency = money.and_then(|money| money["currency"].as_str().map(str::to_owned));
    // An acceptance that names no account keeps the account of its order.
    if let Payload::OrderAccepted(accepted) = payload
        && id.is_none()
        && !statements.all.is_empty()
    {
        if let Some((view, _)) = order_records(&pending, &accepted.order)? {
            currency = order_currency(workspace, &view)?;
        }
        id = proposed_account(&pending, &accepted.order, currency.as_deref().unwrap_or_default())?;
    }
    let chosen = match &id {
        None => statements.default_for(currency.as_deref(), None),
        Some(_) => {
            let known = statements.usable(None).find(|one| id_of(one) == id);
            Some(known.ok_or_else(|| ErrorCode::BillingAccountUnknown.at(BANK_FIELD))?)
        }
    };
    if let Some(chosen) = chosen {
        private.insert(BANK_FIELD.to_owned(), json!(chosen));
    }
    Ok(())
}

pub(super) fn order_currency(workspace: &Workspace, order: &OrderView) -> Result<Option<String>> {
    let Some(record) = order.prices.as_ref().and_then(|id| id.parse::<Hash>().ok()) else {
        return Ok(None);
    };
    Ok(read_private_field::<Prices>(workspace, &record, "prices")?.map(|prices| prices.currency))
}

pub(super) fn names_account(decoded: &DecodedRecord, seller: &Party) -> bool {
    let record = &decoded.stored.record;
    record.party() == seller && record.commits().iter().any(|field| field.name == BANK_FIELD)
}

/// The seller's last record of an order, other than an invoice, that names an account.
pub(super) fn offer_with_account<'a>(records: &'a [DecodedRecord], seller: &Party) -> Option<&'a node::StoredRecord> {
    let is_offer =
        |decoded: &&DecodedRecord| !matches!(decoded.payload, Payload::Invoiced(_)) && names_account(decoded, seller);
    records.iter().rfind(is_offer).map(|decoded| &decoded.stored)
}

/// The account on an order, with the time at which the seller named it. Our own order without one is printed with our
/// default account.
fn account_of_order(
    workspace: &Workspace,
    seller: &Statements,
    order: &OrderView,
    records: &[DecodedRecord],
) -> Result<Option<(Time, Forwarded)>> {
    if let Some(stored) = offer_with_account(records, &seller.party) {
        let forwarded: Option<Forwarded> = read_private_field(workspace, &stored.record.id(), BANK_FIELD)?;
        return Ok(forwarded.map(|forwarded| (stored.time, forwarded)));
    }
    // Only our own statements are readable, so another seller has no default.
    let has_own_account = seller.all.iter().any(|statement| statement.own.is_some());
    if !has_own_account {
        return Ok(None);
    }
    let Some(first) = records.first() else { return Ok(None) };
    let currency = order_currency(workspace, order)?;
    let time = first.stored.time;
    let default = seller.default_for(currency.as_deref(), Some(time));
    Ok(default.map(|default| (time, default.clone())))
}

/// Says whether the account on a document is signed by the seller, and whether it is new to the buyer. On our own
/// unpaid document, our current account replaces a withdrawn one.
fn notice(
    pending: &PendingView<'_>,
    seller: &Statements,
    buyer: &PartyRef,
    currency: Option<&str>,
    is_unpaid: bool,
    (mut time, mut forwarded): (Time, Forwarded),
) -> Result<BankNotice> {
    if is_unpaid
        && seller.standing(&forwarded) == BankStanding::Withdrawn
        && let Some(current) = seller.default_for(currency, None)
    {
        time = pending.workspace.clock.now();
        forwarded = current.clone();
    }
    let standing = seller.standing(&forwarded);
    // Most firms have only ever had one account, and need not wait for the read model.
    let changed_from = if standing == BankStanding::Signed && seller.all.len() == 1 {
        None
    } else {
        changed_from(pending.workspace, seller, buyer, time, &forwarded.account)?
    };
    Ok(BankNotice {
        account: forwarded.account,
        standing,
        changed_from,
    })
}

/// The account that an order's deposit is paid into, as its pro forma invoice prints it.
pub(crate) fn bank_of_order(workspace: &Workspace, order: &Subject) -> Result<Option<BankNotice>> {
    let pending = workspace.pending();
    let Some((view, records)) = order_records(&pending, order)? else {
        return Ok(None);
    };
    let PartyRef::Party(seller) = &view.seller else {
        return Ok(None);
    };
    let seller = Statements::read(&pending, seller)?;
    let Some(stated) = account_of_order(workspace, &seller, &view, &records)? else {
        return Ok(None);
    };
    let currency = order_currency(workspace, &view)?;
    // An order always counts as unpaid, so its pro forma invoice prints our current account for a withdrawn one.
    let is_unpaid = true;
    notice(&pending, &seller, &view.buyer, currency.as_deref(), is_unpaid, stated).map(Some)
}

/// The account that an invoice is paid into: its own, or else its order's.
pub(super) fn bank_of_invoice(pending: &PendingView<'_>, sheet: &InvoiceSheet) -> Result<Option<BankNotice>> {
    let workspace = pending.workspace;
    let is_unpaid = sheet.standing != InvoiceStatus::Settled;
    // A pledged invoice is paid to the lender, so the seller's account does not apply.
    let (Ok(seller), None) = (sheet.seller.parse::<Party>(), &sheet.lender) else {
        return Ok(None);
    };
    let records = pending.history(&sheet.subject)?;
    let mut issued = records.iter().filter(|decoded| names_account(decoded, &seller));
    let issued = issued.find(|decoded| decoded.stored.record.id().to_string() == sheet.record);
    let seller = Statements::read(pending, &seller)?;
    let stated = if let Some(DecodedRecord { stored, .. }) = issued {
        read_private_field::<Forwarded>(workspace, &stored.record.id(), BANK_FIELD)?
            .map(|forwarded| (stored.time, forwarded))
    } else if let Some(order) = sheet.orders().next()
        && let Some((view, records)) = order_records(pending, order)?
    {
        account_of_order(workspace, &seller, &view, &records)?
    } else {
        None
    };
    let Some(stated) = stated else { return Ok(None) };
    let currency = sheet.balance.as_ref().map(|balance| balance.currency.as_str());
    notice(pending, &seller, &sheet.buyer, currency, is_unpaid, stated).map(Some)
}
