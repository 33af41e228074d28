//! Reads and replaces the address of a consumer's order, whose country is in the sale.

use super::types::{Consumer, ConsumerAddress, ConsumerOrder, ShopSale};
use base::error::Result;
use formats::spelling::{spelling_key, tokenize};
use std::collections::BTreeSet;
use workspace::query::pending::PendingView;
use workspace::records::details::Change;

/// An export may add a title, turn the words round, or mask a name as `张*`.
fn is_same_name(one: &str, other: &str) -> bool {
    let is_within = |short: &str, long: &str| {
        let words = BTreeSet::from_iter(tokenize(long));
        short.contains('*') || tokenize(short).iter().all(|word| words.contains(word))
    };
    spelling_key(one) == spelling_key(other) || is_within(one, other) || is_within(other, one)
}

impl ConsumerAddress {
    /// Whether both reach the same person at the same place. Exports differ in how they write one address.
    pub fn is_like(&self, other: &Self) -> bool {
        let place = |one: &Self| [&one.street.concat(), &one.postcode, &one.country].map(|part| spelling_key(part));
        place(self) == place(other) && is_same_name(&self.name, &other.name)
    }
}

impl Consumer {
    /// Where a parcel should go today.
    fn latest_address(&self, country: &str) -> ConsumerAddress {
        self.new_address.clone().unwrap_or_else(|| self.address_in(country))
    }

    pub fn address_in(&self, country: &str) -> ConsumerAddress {
        ConsumerAddress {
            name: self.name.clone(),
            company: self.company.clone(),
            street: self.street.clone(),
            postcode: self.postcode.clone(),
            town: self.town.clone(),
            region: self.region.clone(),
            country: country.to_owned(),
        }
    }

    #[must_use]
    pub fn with_address(&self, address: ConsumerAddress) -> Self {
        Self {
            name: address.name,
            company: address.company,
            street: address.street,
            postcode: address.postcode,
            town: address.town,
            region: address.region,
            new_address: None,
            ..self.clone()
        }
    }
}

impl ConsumerOrder {
    /// Whether both go to the same person and place, so that one box can hold them.
    pub fn has_recipient_of(&self, other: &Self) -> bool {
        let (Some(own), Some(theirs)) = (&self.consumer, &other.consumer) else {
            return false;
        };
        let address = own.address_in(&self.sale.country);
        !address.street.is_empty() && address.is_like(&theirs.address_in(&other.sale.country))
    }

    /// Where a parcel should go today; `None` once erased.
    pub fn latest_address(&self) -> Option<ConsumerAddress> {
        Some(self.consumer.as_ref()?.latest_address(&self.sale.country))
    }

    pub fn new_address(&self) -> Option<&ConsumerAddress> {
        self.consumer.as_ref()?.new_address.as_ref()
    }
}

/// The records that give an unshipped order this address. Call [`align`](super::align) afterwards.
pub fn readdress(pending: &PendingView<'_>, order: &ConsumerOrder, address: &ConsumerAddress) -> Result<Vec<Change>> {
    let sale = ShopSale {
        country: address.country.clone(),
        ..order.sale.clone()
    };
    let person = order
        .consumer
        .as_ref()
        .map(|person| person.with_address(address.clone()));
    super::update(pending, order, &sale, person.as_ref())
}

/// The records that pass a change of recipient on to an order's further parcels (parts and replacements).
///
/// A further parcel keeps any value that it was given separately. If it has left, it keeps the address to which it was
/// sent and notes the new one beside it. Call [`align`](super::align) afterwards.
pub fn readdress_further(
    pending: &PendingView<'_>,
    known: &ConsumerOrder,
    person: &Consumer,
    country: &str,
) -> Result<Vec<Change>> {
    // Only the first order passes changes on, and not once its consumer is erased.
    let Some(before) = known.consumer.as_ref().filter(|_| known.sale.follows.is_none()) else {
        return Ok(Vec::new());
    };
    let address = person.latest_address(country);
    let mut changes = Vec::new();
    for subject in known.related() {
        let further = super::require(pending, subject)?;
        let Some(mut recipient) = further.consumer.clone() else {
            continue;
        };
        for (own, old, new) in [
            (&mut recipient.email, &before.email, &person.email),
            (&mut recipient.phone, &before.phone, &person.phone),
            (&mut recipient.note, &before.note, &person.note),
        ] {
            if *own == *old {
                own.clone_from(new);
            }
        }
        let mut sale = further.sale.clone();
        // A different address was given to this parcel on purpose, and stays.
        if further.latest_address() == known.latest_address() {
            if further.shipment.is_some() {
                let has_moved = !address.is_like(&recipient.address_in(&sale.country));
                recipient.new_address = has_moved.then(|| address.clone());
            } else {
                sale.country.clone_from(&address.country);
                recipient = recipient.with_address(address.clone());
            }
        }
        changes.extend(super::update(pending, &further, &sale, Some(&recipient))?);
    }
    Ok(changes)
}

#[cfg(test)]
mod tests {
    use super::is_same_name;

    #[test]
    fn another_spelling_is_no_other_recipient() {
        for (one, other) in [("张 伟", "张伟"), ("张伟", "张*"), ("Roth, Ada", "Dr. Ada Roth")] {
            assert!(is_same_name(one, other), "{one}");
        }
        assert!(!is_same_name("Ada Roth", "Ada Lang"));
    }
}
