//! Finds the orders of one consumer. A name alone never makes two orders one person's. The result is offered for
//! erasure, which cannot be undone, so each order is marked as certain or merely possible.

use super::types::{ParcelErasure, ParcelPerson};
use super::{find_order, returns};
use base::error::{ErrorCode, Result};
use formats::spelling::tokenize;
use ledger::{Hash, Subject, Time};
use std::collections::BTreeSet;
use systems::{State, SubjectType};
use trade::consumers::derive::derived_order;
use trade::consumers::{
    self, CONSUMER_FIELD,
    types::{Consumer, ConsumerOrder, ParcelStage},
};
use workspace::open_ledger::Workspace;
use workspace::query::days::{end_of, parse_day};
use workspace::query::names::number_of;
use workspace::query::pending::{PendingSubject, PendingView};
use workspace::read_model::{Derivation, Role};
use workspace::records::private::read_private_field;

/// Orders by the [`bucket`] of their consumer's e-mail address and name.
const PARCEL_PERSON: Role = Role::new("parcel-person", &[SubjectType::Order]);
/// The orders that hold a consumer's data and need no more shipping, under [`ALL`], ranked by the start of their
/// retention period.
pub(super) const PARCEL_PERSONAL: Role = Role::new("parcel-personal", &[SubjectType::Order]);
pub(super) const ALL: &str = "all";
/// An e-mail address with more names is a platform's or a shop's, and not that of somebody who sends gifts.
const MAX_NAMES: usize = 3;
/// A shorter number does not tell persons apart.
const MIN_PHONE_DIGITS: usize = 7;

/// The first 12 bits of a key's hash. So short a hash fits many people, so the index identifies nobody.
fn bucket(key: &str) -> String {
    let bytes = *Hash::of(key.as_bytes()).as_bytes();
    format!("{:02x}{:x}", bytes[0], bytes[1] >> 4)
}

/// What recognises a consumer. What is empty, or masked by the platform, is `None`.
struct Keys {
    email: Option<String>,
    name: Option<String>,
    phone: Option<String>,
    address: Option<String>,
}

/// Whether two keys are equal; `None` if either is missing.
fn agree(one: Option<&String>, other: Option<&String>) -> Option<bool> {
    Some(one? == other?)
}

impl Keys {
    fn of(consumer: &Consumer) -> Self {
        let key = |text: &str| Some(tokenize(text).concat()).filter(|key| !key.is_empty() && !text.contains('*'));
        let email = consumer.email.trim().to_lowercase();
        Self {
            email: (email.contains('@') && !email.contains('*')).then_some(email),
            name: key(&consumer.name),
            phone: key(&consumer.phone).filter(|key| key.matches(char::is_numeric).count() >= MIN_PHONE_DIGITS),
            address: key(&consumer.street.join(" "))
                .map(|street| street + &key(&consumer.postcode).unwrap_or_default()),
        }
    }

    fn buckets(&self) -> BTreeSet<String> {
        self.email.iter().chain(&self.name).map(|key| bucket(key)).collect()
    }

    /// `Some(true)` if both are certainly one person, `Some(false)` if they may be, and `None` if they are not or have
    /// only the name in common.
    fn is_same(&self, other: &Self, is_email_shared: bool) -> Option<bool> {
        let email = agree(self.email.as_ref(), other.email.as_ref());
        let phone = agree(self.phone.as_ref(), other.phone.as_ref());
        let shares_phone_or_address =
            phone == Some(true) || agree(self.address.as_ref(), other.address.as_ref()) == Some(true);
        let is_alike = shares_phone_or_address && agree(self.name.as_ref(), other.name.as_ref()) == Some(true);
        if email == Some(true) {
            // An address that many people share proves nothing by itself.
            return Some(is_alike || !is_email_shared);
        }
        if !is_alike {
            return None;
        }
        // Another e-mail address or phone number leaves a doubt.
        Some(email.is_none() && phone != Some(false))
    }
}

/// The consumer of an order and the start of their retention period, which is `None` while the order waits to be
/// shipped.
fn consumer_of(
    pending: &PendingView<'_>,
    order: &Subject,
    found: &PendingSubject,
    current: Option<ConsumerOrder>,
) -> Result<Option<(Consumer, Option<Time>)>> {
    if let Some(order) = current {
        let ordered = || parse_day(&order.sale.ordered_on, "ordered").and_then(end_of);
        let start = order.shipped_at.map_or_else(ordered, Ok)?;
        let awaits_shipping = matches!(order.stage, ParcelStage::ToShip | ParcelStage::OnHold);
        let since = if awaits_shipping { None } else { Some(start) };
        return Ok(order.consumer.map(|who| (who, since)));
    }
    if matches!(&*found.entry.state, State::Order(state) if state.void) {
        // The void order of an import that was undone still holds its consumer.
        for decoded in pending.signed_history(order)?.iter().rev() {
            if let Some(who) = read_private_field(pending.workspace, &decoded.stored.record.id(), CONSUMER_FIELD)? {
                return Ok(Some((who, Some(decoded.stored.time))));
            }
        }
    }
    Ok(None)
}

pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    // Other derivations report an order that cannot be read.
    if let Ok(Some(found)) = derivation.found()
        && let Some((who, since)) = consumer_of(
            derivation.pending,
            derivation.subject,
            found,
            derived_order(derivation)?,
        )?
    {
        for bucket in Keys::of(&who).buckets() {
            derivation.relate_ranked(PARCEL_PERSON, &bucket, 0, None);
        }
        if let Some(since) = since {
            derivation.relate_ranked(PARCEL_PERSONAL, ALL, since.millis(), None);
        }
    }
    Ok(())
}

/// The orders that share a bucket with a person, each with its own keys.
fn candidates(
    pending: &PendingView<'_>,
    person: &Keys,
    mut orders: BTreeSet<Subject>,
) -> Result<Vec<(Keys, ParcelPerson)>> {
    for bucket in person.buckets() {
        orders.extend(PARCEL_PERSON.subjects(pending.workspace, &bucket)?);
    }
    let mut found = Vec::new();
    for subject in orders {
        let Some(order) = pending.find(&subject)? else {
            continue;
        };
        let current = consumers::read_found(pending, &subject, &order)?;
        let Some((who, since)) = consumer_of(pending, &subject, &order, current)? else {
            continue;
        };
        let keys = Keys::of(&who);
        let values = [
            who.name,
            who.street.join(" "),
            who.postcode,
            who.town,
            who.email,
            who.phone,
        ];
        found.push((
            keys,
            ParcelPerson {
                order: subject.clone(),
                number: number_of(&subject),
                values: values.into_iter().filter(|value| !value.is_empty()).collect(),
                is_certain: false,
                is_recalled: false,
                is_open: since.is_none(),
            },
        ));
    }
    Ok(found)
}

/// The orders of the consumer with this e-mail address or order.
pub(super) fn find(workspace: &Workspace, text: &str) -> Result<ParcelErasure> {
    let pending = workspace.pending();
    let nobody = || ErrorCode::AfterSalePerson.at("person").with("value", text);
    let by_email = Keys::of(&Consumer {
        email: text.to_owned(),
        ..Consumer::default()
    });
    // `chosen` holds the named order and the other parcels of its sale; it is `None` in a search by e-mail.
    let (person, chosen) = if by_email.email.is_some() {
        let mut all = candidates(&pending, &by_email, BTreeSet::new())?
            .into_iter()
            .map(|(keys, _)| keys);
        (all.find(|keys| keys.email == by_email.email).ok_or_else(nobody)?, None)
    } else {
        let order = find_order(&pending, text)?;
        let parcels = BTreeSet::from_iter(order.related().chain([&order.order]).cloned());
        (Keys::of(&order.consumer.ok_or_else(nobody)?), Some(parcels))
    };
    let all = candidates(&pending, &person, chosen.clone().unwrap_or_default())?;
    let same_email = all.iter().filter(|(keys, _)| keys.email == person.email);
    let is_email_shared = same_email.map(|(keys, _)| &keys.name).collect::<BTreeSet<_>>().len() > MAX_NAMES;
    let mut orders = Vec::new();
    for (keys, mut found) in all {
        let is_chosen = chosen.as_ref().is_some_and(|chosen| chosen.contains(&found.order));
        found.is_certain = match person.is_same(&keys, is_email_shared) {
            _ if is_chosen => true,
            None => continue,
            Some(is_same) if chosen.is_some() => is_same,
            // A search by e-mail trusts only that address: the name may be that of somebody who got a gift.
            Some(is_same) => is_same && !is_email_shared && keys.email == person.email,
        };
        if let Some(order) = consumers::read(&pending, &found.order)? {
            found.is_recalled = returns::returnable(&pending, &order)?.iter().any(returns::is_recalled);
        }
        orders.push(found);
    }
    Ok(ParcelErasure {
        orders,
        backups: membership::sealed::backups_here(workspace)?,
    })
}
