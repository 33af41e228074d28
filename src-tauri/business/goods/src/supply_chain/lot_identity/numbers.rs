//! Answers what number is on a lot's cartons, and builds the records that change it.
//!
//! The carton number is the newest [`LotNumber`] published on the lot. Without a publication it is the stored number,
//! less any article number that was added to make that unique. Former numbers are kept, because old labels show them.
//!
//! The *stored number* is the one in the lot's subject, which is unique and never changes: `A7`, `A7 (PC-200)` if
//! another product has `A7`, or `A7/2` for a further delivery. All three have the carton number `A7`.

use super::{replaced, supplier_lots};
use crate::history;
use crate::publications::{self, Publication};
use crate::supply_chain::foreign_keys::own_subject;
use crate::supply_chain::links::product_of;
use crate::supply_chain::lots::lot_numbers::{plain_number, qualified_number, stored_number};
use base::error::{ErrorCode, Result};
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::projection::AttestedGoods;
use systems::{HasSubjectType, KindId, Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::records::details::{Change, Merge};
use workspace::records::shape::Shape;

const MAX_NUMBER_CHARS: usize = 60;

/// The number on a lot's cartons.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LotNumber {
    pub number: String,
    /// The numbers that older labels may show, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub former: Vec<String>,
}

impl LotNumber {
    /// Makes the present number a former one.
    pub(crate) fn change_to(&mut self, number: &str) {
        self.former.push(std::mem::replace(&mut self.number, number.to_owned()));
        self.former.retain(|old| old != number);
    }
}

impl Publication for LotNumber {
    const TOPIC: &'static str = "lot-number";
    /// Of two concurrent edits, the former numbers merge as a set, so that those added by either are kept.
    const MERGE: Merge = Merge::Fields(&Shape::Group(&[("former", Shape::Set)]));
}

fn is_valid(number: &str) -> bool {
    (1..=MAX_NUMBER_CHARS).contains(&number.chars().count()) && !number.contains(char::is_control)
}

fn checked(typed: &str) -> Result<&str> {
    let number = typed.trim();
    if is_valid(number) {
        return Ok(number);
    }
    let error = ErrorCode::StockLotNumber.at("number");
    Err(error.with("value", number).with("most", MAX_NUMBER_CHARS))
}

fn parse(value: &serde_json::Value) -> Option<LotNumber> {
    LotNumber::deserialize(value)
        .ok()
        .filter(|stated| is_valid(&stated.number))
}

/// The number that validators attest of a lot. Publications inherited from its materials are about other lots.
fn attested(lot: &AttestedGoods) -> Option<LotNumber> {
    let mut own = lot.publications.iter().filter(|entry| entry.material.is_none());
    let publication = own.find(|publication| publication.topic == LotNumber::TOPIC)?;
    parse(&publication.value)
}

/// The carton number of a lot in attested evidence; of other goods, their own number.
pub fn attested_number(goods: &AttestedGoods) -> String {
    if !goods.subject.is_a(SubjectType::Lot) {
        return number_of(&goods.subject);
    }
    let article = goods.product.as_ref().map(number_of).unwrap_or_default();
    attested(goods).map_or_else(|| plain_number(&goods.subject, &article), |stated| stated.number)
}

/// The carton number of goods by the records of their full evidence, oldest first.
pub(crate) fn number_in_records(records: &[Payload], goods: &Subject) -> String {
    let newest = records.iter().rev().find_map(|payload| match payload {
        Payload::Published(one) if one.about == *goods && one.topic == LotNumber::TOPIC => Some(&one.value),
        _ => None,
    });
    newest
        .and_then(parse)
        .map_or_else(|| number_of(goods), |stated| stated.number)
}

/// One publication of a lot's number.
pub(super) struct Version {
    pub(super) signed: Time,
    /// None for a withdrawal.
    pub(super) value: Option<LotNumber>,
}

/// All publications of a lot's number, oldest first. Of a lot that was only disclosed to us, we know just the newest.
pub(super) fn versions(pending: &PendingView<'_>, lot: &Subject) -> Result<Vec<Version>> {
    if lot.owner() != Some(pending.workspace.party())
        && let Some(goods) = pending.workspace.node.disclosed_goods(lot)?
    {
        return Ok(vec![Version {
            signed: Time::MIN,
            value: goods.facts.as_ref().and_then(attested),
        }]);
    }
    let mut found = Vec::new();
    for decoded in history::standing(pending, lot, &[KindId::Published])? {
        if let Payload::Published(published) = &decoded.payload
            && published.topic == LotNumber::TOPIC
        {
            found.push(Version {
                signed: decoded.stored.record.claimed(),
                value: parse(&published.value),
            });
        }
    }
    Ok(found)
}

/// The current publication of a lot's number.
fn published(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<LotNumber>> {
    Ok(versions(pending, lot)?.pop().and_then(|newest| newest.value))
}

/// The stored number without the article number that may have been added in brackets to make it unique.
pub(crate) fn stored_plain(workspace: &Workspace, lot: &Subject) -> Result<String> {
    let stored = number_of(lot);
    if !stored.ends_with(')') {
        return Ok(stored);
    }
    Ok(product_of(workspace, lot)?.map_or(stored, |product| plain_number(lot, &number_of(&product))))
}

/// The stored number of a further delivery, such as `A7/2`. A long number is cut to leave room for the suffix.
pub(super) fn suffixed(number: &str, delivery: u32) -> String {
    format!("{number:.55}/{delivery}")
}

/// Splits `A7/2` into `A7` and 2. `None` for what [`suffixed`] never gives, such as `A7/1` or `A7/02`.
pub(super) fn split_suffix(number: &str) -> Option<(&str, u32)> {
    let (stem, suffix) = number.rsplit_once('/')?;
    let delivery: u32 = suffix.parse().ok()?;
    (delivery >= 2 && delivery.to_string() == suffix).then_some((stem, delivery))
}

/// The carton number of a lot without a publication. Earlier releases published none for a further delivery that came
/// by a partner's file, so the number is then taken from the link to that file.
fn unpublished_number(pending: &PendingView<'_>, lot: &Subject) -> Result<String> {
    let stored = stored_plain(pending.workspace, lot)?;
    let Some((_, delivery)) = split_suffix(&stored) else {
        return Ok(stored);
    };
    for (_, supplier_number) in supplier_lots::filed(pending, lot)? {
        if suffixed(&supplier_number, delivery) == stored {
            return Ok(supplier_number);
        }
    }
    Ok(stored)
}

/// The newest of the published `versions`, or the unpublished number if there is none or it is a withdrawal.
fn current_number(pending: &PendingView<'_>, lot: &Subject, versions: &[Version]) -> Result<String> {
    let mut stated = versions.last().and_then(|newest| newest.value.as_ref());
    // A void lot shows its last number, although that was withdrawn so that other goods can reuse the subject.
    if stated.is_none() && versions.len() > 1 && replaced::is_void(pending, lot)? {
        stated = versions.iter().rev().find_map(|version| version.value.as_ref());
    }
    stated.map_or_else(|| unpublished_number(pending, lot), |stated| Ok(stated.number.clone()))
}

/// The number on a lot's cartons and papers, or the own number of any other subject. A derivation may call it.
pub fn carton_number(pending: &PendingView<'_>, lot: &Subject) -> Result<String> {
    if !lot.is_a(SubjectType::Lot) {
        return Ok(number_of(lot));
    }
    current_number(pending, lot, &versions(pending, lot)?)
}

/// The carton number with all earlier ones, also those of the lots that it replaces.
pub fn all_numbers(pending: &PendingView<'_>, lot: &Subject) -> Result<LotNumber> {
    let versions = versions(pending, lot)?;
    let number = current_number(pending, lot, &versions)?;
    let mut former = Vec::new();
    for predecessor in replaced::predecessors(pending, lot)?.iter().rev() {
        // Other goods have reused the subject of a predecessor that is not void, so its carton number is theirs.
        former.push(if replaced::is_void(pending, predecessor)? {
            carton_number(pending, predecessor)?
        } else {
            stored_plain(pending.workspace, predecessor)?
        });
    }
    // All versions count: if two computers renumber the lot at once, the labels of both must still be found.
    for stated in versions.into_iter().filter_map(|version| version.value) {
        former.extend(stated.former);
        former.push(stated.number);
    }
    let mut seen = BTreeSet::from([number.clone()]);
    former.retain(|old| is_valid(old) && seen.insert(old.clone()));
    Ok(LotNumber { number, former })
}

/// Whether a typed number names a lot: its carton number (`A7`), or a stored number that extends it (`A7/2`).
pub fn has_number(pending: &PendingView<'_>, lot: &Subject, typed: &str) -> Result<bool> {
    let number = carton_number(pending, lot)?;
    let addition = typed.strip_prefix(&number);
    let is_stored_form = addition.is_some_and(|rest| rest.starts_with(['/', ' '])) && number_of(lot) == typed;
    Ok(number == typed || is_stored_form)
}

/// The lot of the ledger for one delivery.
pub struct NewDelivery {
    pub lot: Subject,
    /// The stored number, for the record that makes it.
    pub number: String,
    /// The records to sign after the one that makes the lot.
    pub changes: Vec<Change>,
}

/// Finds a free stored number for goods with this carton number, and adds it to `taken`, which holds the numbers that
/// the caller has chosen but not yet planned.
pub fn new_delivery(
    workspace: &Workspace,
    product: &Subject,
    carton: &str,
    taken: &mut BTreeSet<String>,
) -> Result<NewDelivery> {
    let carton = checked(carton)?;
    let is_free = |number: &String| -> Result<bool> {
        if taken.contains(number) || !is_valid(number) {
            return Ok(false);
        }
        let state = workspace
            .pending()
            .state(&own_subject(workspace, SubjectType::Lot, number)?)?;
        Ok(state.is_none_or(|state| state.is_vacant()))
    };
    let mut number = stored_number(workspace, product, carton, taken.contains(carton))?;
    let mut delivery = 1;
    while !is_free(&number)? {
        delivery += 1;
        number = suffixed(carton, delivery);
    }
    taken.insert(number.clone());
    let lot = own_subject(workspace, SubjectType::Lot, &number)?;
    // The subject may be that of a void lot, whose supplier's numbers must not pass to these goods.
    let mut changes = Vec::from_iter(supplier_lots::forget(workspace, &lot)?);
    let shows_carton_number = number == carton || number == qualified_number(carton, &number_of(product));
    if !shows_carton_number {
        let stated = LotNumber {
            number: carton.to_owned(),
            former: Vec::new(),
        };
        changes.push(publications::change(&lot, "", Some(&stated)));
    }
    Ok(NewDelivery { lot, number, changes })
}

/// The records that give one of our lots this carton number; none if it has it.
pub fn renumber(workspace: &Workspace, lot: &Subject, number: &str) -> Result<Vec<Change>> {
    let number = checked(number)?;
    let mut stated = all_numbers(&workspace.pending(), lot)?;
    if stated.number == number {
        return Ok(Vec::new());
    }
    stated.change_to(number);
    Ok(vec![publications::change(lot, "", Some(&stated))])
}

/// The record that publishes these numbers on a lot. `None` if its evidence already shows them, or the lot is void.
pub(crate) fn publish(workspace: &Workspace, lot: &Subject, numbers: &LotNumber) -> Result<Option<Change>> {
    let pending = workspace.pending();
    if replaced::is_void(&pending, lot)? {
        return Ok(None);
    }
    let is_shown = match published(&pending, lot)? {
        Some(stated) => stated.number == numbers.number && numbers.former.iter().all(|old| stated.former.contains(old)),
        None => numbers.former.is_empty() && stored_plain(workspace, lot)? == numbers.number,
    };
    Ok((!is_shown).then(|| publications::change(lot, "", Some(numbers))))
}

/// The record that must precede the void of a lot, so that other goods do not inherit its number with its subject.
pub(crate) fn withdraw(workspace: &Workspace, lot: &Subject) -> Result<Option<Change>> {
    let pending = workspace.pending();
    let is_needed = published(&pending, lot)?.is_some() && !replaced::is_void(&pending, lot)?;
    Ok(is_needed.then(|| publications::change::<LotNumber>(lot, "", None)))
}
