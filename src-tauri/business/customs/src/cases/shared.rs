//! Declares the local customs data that the computers of a firm synchronise, and divides it into units: the pieces
//! that a newer copy replaces as a whole.

use super::rule_files::RATES_KEY;
use super::{ceb, receipts, rule_files, units};
use crate::data_sets::types::CustomsReceipt;
use crate::sanctions::query::CLEARANCES_NAMESPACE;
use crate::sanctions::shared::LISTS;
use base::error::{Result, UserError};
use ledger::Hash;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use workspace::firm_data::{EVERYONE, Entries, Layout, Shared};

/// The scope of work that a colleague needs to receive the data that is not for `EVERYONE`.
const SCOPE: &str = "customs";
/// All chapters of the rates are one unit, so that two tables never mix.
const RULES: Layout = Layout {
    to_units: join_rates,
    to_stored: split_rates,
};
/// Each receipt is a unit, so that those which two computers have read for one filing add up.
const RECEIPTS: Layout = Layout {
    to_units: split_receipts,
    to_stored: join_receipts,
};

/// With `reporting_overwrites`, a user is told when another computer's copy replaces theirs. Receipts add up instead.
pub(super) fn namespaces() -> Vec<Shared> {
    let mut all = vec![
        // The sanctions lists, and the hits that a user has cleared.
        LISTS,
        Shared::new(CLEARANCES_NAMESPACE, EVERYONE).reporting_overwrites(),
        // The firm's rule packs and duty rates.
        Shared::new(rule_files::NAMESPACE, EVERYONE)
            .reporting_overwrites()
            .with_layout(RULES),
        // The units in which China's customs count each product.
        Shared::new(units::STORE_NAMESPACE, EVERYONE).reporting_overwrites(),
        // What the user entered for China's cross-border e-commerce (CEB) messages.
        Shared::new(ceb::NAMESPACE, SCOPE).reporting_overwrites(),
    ];
    all.extend(receipts::NAMESPACES.map(|namespace| Shared::new(namespace, SCOPE).with_layout(RECEIPTS)));
    all
}

fn join_rates(stored: Entries) -> Result<Entries> {
    let (rates, mut units): (Entries, Entries) = stored.into_iter().partition(|(key, _)| key.starts_with(RATES_KEY));
    if let Some(time) = rates.values().map(|(_, time)| *time).max() {
        let table = rates.into_iter().map(|(key, (value, _))| (key, value)).collect();
        units.insert(RATES_KEY.to_owned(), (Value::Object(table), time));
    }
    Ok(units)
}

fn split_rates(units: &Entries) -> Result<BTreeMap<String, Value>> {
    let mut stored = BTreeMap::new();
    for (key, (unit, _)) in units {
        match unit {
            Value::Object(table) if key == RATES_KEY => stored.extend(table.clone()),
            _ => stored.extend([(key.clone(), unit.clone())]),
        }
    }
    Ok(stored)
}

fn split_receipts(stored: Entries) -> Result<Entries> {
    let mut units = Entries::new();
    for (filing, (list, time)) in stored {
        for receipt in base::json::from_value::<Vec<CustomsReceipt>>(list).map_err(UserError::bad_reply)? {
            let receipt = json!(receipt);
            let hash = Hash::of(receipt.to_string().as_bytes());
            units.insert(format!("{filing} {hash}"), (receipt, time));
        }
    }
    Ok(units)
}

fn join_receipts(units: &Entries) -> Result<BTreeMap<String, Value>> {
    let mut lists = BTreeMap::<&str, Vec<CustomsReceipt>>::new();
    for (key, (receipt, _)) in units {
        let (filing, _) = key.rsplit_once(' ').unwrap_or_default();
        let receipt = base::json::from_value(receipt.clone()).map_err(UserError::bad_reply)?;
        lists.entry(filing).or_default().push(receipt);
    }
    let sorted = lists.into_iter().map(|(filing, mut list)| {
        receipts::sort(&mut list);
        (filing.to_owned(), json!(list))
    });
    Ok(sorted.collect())
}
