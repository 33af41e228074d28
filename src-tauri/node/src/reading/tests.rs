//! Tests the tables and the buffer of the index of readers.

use super::entry_table::EntryTable;
use super::index::ReaderIndex;
use super::recent::{FactBatch, RecentFacts};
use super::schema::SCHEMA;
use super::stakes::Stakes;
use ledger::light::page::OffersRequest;
use ledger::{Party, SecretKey, Subject};
use rusqlite::Connection;
use systems::access::{Basis, Fact, Role, Stake, Stakeholder};

fn party(seed: u8) -> Party {
    Party::of(SecretKey::from_seed(&[seed; 32]).public())
}

fn subject(type_name: &str, number: &str) -> Subject {
    Subject::owned(type_name, &party(1), number).unwrap()
}

fn stake(subject: &Subject, holder: Stakeholder, role: Role) -> Fact {
    let basis = Basis::Trade;
    Fact::Stake(subject.clone(), holder, Stake { basis, role })
}

/// Indexes facts of party 1 at the heights 1, 2, 3 …, saving after every `together`.
fn index(facts: &[Fact], together: usize) -> Connection {
    let connection = Connection::open_in_memory().unwrap();
    connection.execute_batch(SCHEMA).unwrap();
    let facts: Vec<(u64, &Fact)> = (1..).zip(facts).collect();
    let table = EntryTable::default();
    for batch in facts.chunks(together) {
        let mut stakes = Stakes::new(&connection, &table);
        for (height, fact) in batch {
            stakes.add(&party(1), Fact::clone(fact), *height).unwrap();
        }
        stakes.save().unwrap();
    }
    connection
}

#[test]
fn answers_do_not_depend_on_when_the_index_is_saved() {
    let [order, shipment, lot, partner] = ["order", "shipment", "lot", "partner"].map(|name| subject(name, "1"));
    let buyer = party(2);
    let facts = [
        stake(&order, Stakeholder::Partner(partner.clone()), Role::Party),
        Fact::Link(order.clone(), shipment.clone()),
        Fact::PartnerLinked(partner, buyer),
        Fact::Reference(shipment.clone(), lot.clone()),
        Fact::Resubscribed(order.clone()),
    ];
    for together in 1..=facts.len() {
        let connection = index(&facts, together);
        let table = EntryTable::default();
        let stakes = Stakes::new(&connection, &table);
        let roles = |of: &Subject, reader: Party| -> Vec<Role> {
            let found = stakes.of(of, Some(&reader)).unwrap();
            found.iter().map(|stake| stake.role).collect()
        };
        assert_eq!(roles(&shipment, buyer), [Role::Party]);
        assert_eq!(roles(&lot, buyer), [Role::Recipient]);
        assert!(roles(&order, party(3)).is_empty());
        let gained = [2, 3, 4, 5].map(|height| stakes.gained_at(&buyer, height).unwrap());
        let both = vec![order.clone(), shipment.clone()];
        assert_eq!(gained, [vec![], both, vec![lot.clone()], vec![order.clone()]]);
        assert_eq!(stakes.held_after(&buyer, "", 2).unwrap(), [lot.clone(), order.clone()]);
        let rest = stakes.held_after(&buyer, order.as_str(), 2).unwrap();
        assert_eq!(rest, std::slice::from_ref(&shipment));
    }
}

#[test]
fn a_tender_is_listed_once_at_its_latest_change() {
    let [first, second] = ["1", "2"].map(|number| subject("tender", number));
    let facts = [
        stake(&first, Stakeholder::Anybody, Role::Viewer),
        stake(&second, Stakeholder::Anybody, Role::Viewer),
        stake(&subject("listing", "1"), Stakeholder::Anybody, Role::Viewer),
        Fact::Resubscribed(first.clone()),
    ];
    for together in [1, facts.len()] {
        let connection = index(&facts, together);
        let table = EntryTable::default();
        let request = OffersRequest { above: 0, after: None };
        let offers = Stakes::new(&connection, &table).tenders(&request).unwrap();
        let offers: Vec<_> = offers.iter().map(|offer| (offer.changed, &offer.subject)).collect();
        assert_eq!(offers, [(4, &first), (2, &second)]);
    }
}

#[test]
fn buffered_facts_are_taken_once_and_gaps_are_reported() {
    let mut recent = RecentFacts::default();
    let push = |recent: &mut RecentFacts, first, end| {
        let last = None;
        let facts = Vec::new();
        recent.push(FactBatch {
            first,
            end,
            last,
            facts,
        });
    };
    for (first, end) in [(0, 5), (5, 9), (12, 20)] {
        push(&mut recent, first, end);
    }
    let taken = [5, 5, 9, 12, 20].map(|next| recent.take(next).map(|batch| batch.end));
    assert_eq!(taken, [Ok(9), Err(12), Err(12), Ok(20), Err(u64::MAX)]);
    push(&mut recent, 20, 30);
    push(&mut recent, 500_000, 500_010);
    assert_eq!(recent.take(20).err(), Some(500_000), "old batches are forgotten");
}

#[test]
fn cached_stakes_follow_saved_facts_only() {
    let connection = index(&[], 1);
    let table = EntryTable::default();
    let order = subject("order", "1");
    let count = |reader| {
        Stakes::new(&connection, &table)
            .of(&order, Some(&party(reader)))
            .unwrap()
            .len()
    };
    for (reader, is_saved, expected) in [(2, false, [0, 0]), (2, true, [1, 0]), (3, true, [1, 1])] {
        let mut stakes = Stakes::new(&connection, &table);
        let fact = stake(&order, Stakeholder::Party(party(reader)), Role::Party);
        stakes.add(&party(1), fact, 1).unwrap();
        assert_eq!(stakes.of(&order, Some(&party(reader))).unwrap().len(), 1);
        if is_saved {
            stakes.save().unwrap();
        }
        assert_eq!([count(2), count(3)], expected);
    }
}

impl ReaderIndex {
    /// Stops an update before its next batch, until the guard is dropped.
    pub fn pause_updates(&self) -> impl Sized {
        self.recent.lock()
    }
}
