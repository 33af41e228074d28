//! Drops the copies of a shop and its orders that two computers have imported. The shop numbers its orders, so the same
//! number is the same order, and work on the copy counts for the one on the ledger.

use super::original::Original;
use super::{Options, sign_round};
use base::error::Result;
use base::logging::warn_on_error;
use goods::labels::address::base_url;
use ledger::{Hash, Subject};
use serde_json::json;
use std::collections::BTreeSet;
use systems::{HasSubjectType, Payload, SubjectType};
use trade::consumers::types::{Consumer, ParcelNumbers, Shop, ShopSale};
use trade::consumers::{self, CONSUMER_FIELD, NUMBERS_FIELD, PAGE_ALIAS_FIELD, SALE_FIELD};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;
use workspace::records::details::{Change, Details as _};
use workspace::records::private::read_private_field;
use workspace::signing::review::sign_changes;

/// Records that are signed together.
const BATCH_SIZE: usize = 200;

/// Whether the order on the ledger says, or has said, all that its copy does.
fn is_equal(pending: &PendingView<'_>, copy: &Hash, order: &Subject) -> Result<bool> {
    let workspace = pending.workspace;
    let Some(known) = consumers::read(pending, order)? else {
        return Ok(false);
    };
    let Some(sale) = read_private_field::<ShopSale>(workspace, copy, SALE_FIELD)? else {
        return Ok(false);
    };
    let sale = ShopSale {
        page_token: known.sale.page_token,
        ..sale
    };
    if !consumers::versions(pending, order, SALE_FIELD)?.contains(&sale) {
        return Ok(false);
    }
    // An erased consumer stays erased.
    if known.consumer.is_none() {
        return Ok(true);
    }
    let person: Option<Consumer> = read_private_field(workspace, copy, CONSUMER_FIELD)?;
    let persons = consumers::versions(pending, order, CONSUMER_FIELD)?;
    let numbers: Option<ParcelNumbers> = read_private_field(workspace, copy, NUMBERS_FIELD)?;
    Ok(person.is_none_or(|person| persons.contains(&person))
        && numbers.is_none_or(|numbers| numbers.tracking == known.numbers.tracking))
}

/// Whether a record adds nothing to the ledger.
fn is_redundant(pending: &PendingView<'_>, original: &Original, copied: &BTreeSet<&Subject>) -> Result<bool> {
    if let Some(subject) = &original.copy_of {
        return Ok(subject.is_a(SubjectType::Partner) || is_equal(pending, &original.id(), subject)?);
    }
    let Some(about) = original.names.iter().find(|subject| copied.contains(subject)) else {
        return Ok(false);
    };
    if let Some(shop) = read_private_field::<Shop>(pending.workspace, &original.id(), Shop::NAME)? {
        return Ok(consumers::shop(pending.workspace, about)? == Some(shop));
    }
    // These only follow from the sale.
    Ok(matches!(
        original.payload,
        Payload::ChangeOffered(_) | Payload::ChangeAnswered(_)
    ))
}

/// The shop's order for which a record plans a parcel, if a colleague has voided it.
pub(super) fn void_order<'a>(workspace: &Workspace, original: &'a Original) -> Result<Option<&'a Subject>> {
    if let Payload::ShipmentPlanned(plan) = &original.payload
        && original.needs.is_empty()
        && let Some(order) = plan.orders.iter().flatten().next()
        && consumers::is_shop_subject(&workspace.pending(), order)?
        && workspace.pending().state(order)?.is_some_and(|state| state.is_vacant())
    {
        return Ok(Some(order));
    }
    Ok(None)
}

/// Makes the QR codes on the copies' packing slips lead to the pages of their orders.
fn keep_page_addresses(workspace: &Workspace, originals: &[Original]) -> Result<()> {
    let pending = workspace.pending();
    let mut changes = Vec::<Change>::new();
    for original in originals {
        if let Some(order) = original.copy_of.as_ref().filter(|one| one.is_a(SubjectType::Order))
            && base_url(workspace)?.is_some()
            && let Some(copy) = read_private_field::<ShopSale>(workspace, &original.id(), SALE_FIELD)?
            && let Some(known) = consumers::read(&pending, order)?
            && known.sale.page_token != copy.page_token
            && !known.page_aliases.contains(&copy.page_token)
        {
            let alias = [(PAGE_ALIAS_FIELD.to_owned(), json!(copy.page_token))];
            changes.push(consumers::annotate(order, alias.into()));
        }
    }
    for batch in changes.chunks(BATCH_SIZE) {
        // A refusal must not keep the copies under Rejected for good.
        match sign_changes(workspace, batch.to_vec()) {
            Err(error) if error.retry => return Err(error),
            outcome => warn_on_error("keep the addresses of parcel pages", outcome),
        }
    }
    Ok(())
}

/// Returns false while something that it needs has not arrived.
pub(super) fn settle(workspace: &Workspace, originals: &[Original]) -> Result<bool> {
    let is_awaited = |one: &Original| {
        one.shop_subject().is_some() && one.copy_of.is_none() && one.rejected.violates("shared.already-exists")
    };
    if originals.iter().any(is_awaited) {
        return Ok(false);
    }
    let pending = workspace.pending();
    let copied = BTreeSet::from_iter(originals.iter().filter_map(|one| one.copy_of.as_ref()));
    let mut redundant = Vec::new();
    let mut work = BTreeSet::<Hash>::new();
    let mut changed = BTreeSet::<Subject>::new();
    let mut is_done = true;
    for original in originals {
        let named = Vec::from_iter(original.names.iter().filter(|subject| copied.contains(subject)));
        let builds_on_copy = !named.is_empty() || original.needs.iter().any(|id| work.contains(id));
        let is_setting = original.fields.iter().any(|(name, ..)| name == Shop::NAME);
        match if_on_this_device(is_redundant(&pending, original, &copied))? {
            None => is_done = false,
            Some(true) => redundant.push(original),
            Some(false) if builds_on_copy && original.copy_of.is_none() && !is_setting => {
                work.insert(original.id());
                changed.extend(named.into_iter().filter(|one| one.is_a(SubjectType::Order)).cloned());
            }
            Some(false) => {}
        }
    }
    if !work.is_empty() {
        sign_round(
            workspace,
            Some(work.iter().map(Hash::to_string).collect()),
            Options::default(),
        )?;
        if_on_this_device(consumers::align(workspace, &Vec::from_iter(changed)))?;
    }
    is_done &= if_on_this_device(keep_page_addresses(workspace, originals))?.is_some();
    // The copies go last, since the others are found through them.
    for original in redundant.iter().rev().filter(|_| is_done) {
        original.discard(workspace)?;
    }
    Ok(is_done)
}
