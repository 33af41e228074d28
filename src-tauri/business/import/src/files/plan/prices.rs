//! Which selling prices does a product sheet change? Each goes into the standard price list of its currency.
//!
//! A manual correction wins over a file: replacing a stored price is a conflict if no import set that price, or if this
//! file was imported before. In a conflict the stored price stays, unless the user chooses to overwrite it.

use crate::files::changes::existing::ExistingRow;
use crate::files::check::ready::ReadyRow;
use crate::files::documents::{Document, signing};
use crate::files::products::prices::FIELD;
use crate::files::report::notes;
use crate::files::rows::parsed::RowPrice;
use crate::files::types::{ImportChange, ImportOptions, ImportReport, ImportValues, RowState};
use base::error::{ErrorCode, Result};
use base::i18n::Language;
use base::sort::IndirectSort;
use formats::cell_value::ImportValue;
use formats::table;
use ledger::Subject;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use trade::orders::query::MAX_LIST_PRICES;
use trade::orders::types::{PriceList, PriceLists};
use trade::pricing::unit_price::{ListPrice, UnitPrice};
use workspace::firm_data::namespaces::IMPORTED_PRICES;
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Change};
use workspace::signing::review::sign_changes;

impl RowPrice {
    fn entry(&self, from: u32) -> ListPrice {
        ListPrice {
            number: self.number.clone(),
            from,
            price: self.price,
            selling_unit: self.selling_unit.clone(),
        }
    }

    fn value(&self, price: UnitPrice) -> ImportValue {
        ImportValue::Text(format!("{} {}", price.to_text(&self.currency), self.currency))
    }

    /// The key under which this computer remembers that an import set this price.
    fn key(&self, price: UnitPrice) -> String {
        format!("{} {} {}", self.currency, price.0, self.number)
    }
}

fn stored_lists(workspace: &Workspace) -> Result<PriceLists> {
    Ok(details::read(workspace, &Subject::party(&workspace.party()))?.unwrap_or_default())
}

#[derive(Default)]
struct StoredList {
    /// By article number.
    base_prices: BTreeMap<String, UnitPrice>,
    /// The number of entries, including those that the import adds.
    entries: usize,
}

fn standard_lists_by_currency(workspace: &Workspace) -> Result<BTreeMap<String, StoredList>> {
    let mut lists = BTreeMap::new();
    for list in stored_lists(workspace)?
        .lists
        .into_iter()
        .filter(PriceList::is_standard)
    {
        let stored = StoredList {
            base_prices: list.base_prices(),
            entries: list.prices.len(),
        };
        lists.insert(list.currency, stored);
    }
    Ok(lists)
}

/// The prices that an import changes.
#[derive(Default)]
pub(in crate::files) struct PricePlan {
    /// The standard lists by currency, once a row has a price.
    stored: Option<BTreeMap<String, StoredList>>,
    changed: Vec<RowPrice>,
    /// The rows that change nothing but a price.
    pub(in crate::files) rows_alone: Vec<u32>,
    /// The products for which their list has no room.
    left_out: Vec<String>,
    /// The products whose stored price stays in a conflict.
    kept: Vec<String>,
}

impl PricePlan {
    /// Compares the prices of a section's accepted rows with the lists. Returns the stored rows that differ only in
    /// price.
    pub(in crate::files) fn add(
        &mut self,
        workspace: &Workspace,
        prices: Vec<RowPrice>,
        (ready, existing): (&[ReadyRow], &mut [ExistingRow]),
        options: &ImportOptions,
        is_repeated: bool,
    ) -> Result<Vec<u32>> {
        if self.stored.is_none() && !prices.is_empty() {
            self.stored = Some(standard_lists_by_currency(workspace)?);
        }
        let ready: BTreeSet<u32> = ready.iter().map(|row| row.row).collect();
        let mut existing: BTreeMap<u32, &mut ExistingRow> = existing.iter_mut().map(|row| (row.row, row)).collect();
        let mut differing = Vec::new();
        for new in prices {
            let lists = self.stored.get_or_insert_default();
            let list = lists.entry(new.currency.clone()).or_default();
            let old = list.base_prices.get(&new.number).copied();
            let row = existing.remove(&new.row);
            // Such a row has no record of its own to sign, so it is never among the ready rows.
            let changes_only_price = row
                .as_ref()
                .is_some_and(|row| row.is_active && row.changes.iter().all(|change| !change.applied));
            let is_accepted = changes_only_price || ready.contains(&new.row);
            if old == Some(new.price) || !is_accepted {
                continue;
            }
            // Only a product's first price takes up room in the list.
            if old.is_none() {
                list.entries += 1;
                if list.entries > MAX_LIST_PRICES {
                    self.left_out.push(new.number);
                    continue;
                }
            }
            // The stored price was set by hand if no import set it, or if it has changed since this file was imported.
            let conflict = match old {
                Some(old) if row.is_some() => {
                    is_repeated || workspace.local_store.get(IMPORTED_PRICES, &new.key(old))?.is_none()
                }
                _ => false,
            };
            let is_chosen = options
                .overwrite
                .iter()
                .flatten()
                .any(|(row, field)| *row == new.row && field == FIELD);
            let applied = !conflict || is_chosen || options.overwrite_all == Some(true);
            if let Some(row) = row {
                if row.changes.is_empty() {
                    differing.push(row.row);
                }
                row.changes.push(ImportChange {
                    field: FIELD.to_owned(),
                    old: old.map(|old| new.value(old)),
                    new: Some(new.value(new.price)),
                    conflict,
                    applied,
                });
            }
            if changes_only_price && applied {
                self.rows_alone.push(new.row);
            }
            if applied {
                self.changed.push(new)
            } else {
                self.kept.push(new.number)
            }
        }
        Ok(differing)
    }

    /// Shows the prices in the preview and says where they go, or why they cannot be signed.
    pub(in crate::files) fn finish(
        &mut self,
        workspace: &Workspace,
        values: &mut ImportValues,
        language: Language,
        report: &mut ImportReport,
    ) -> Result<()> {
        if !self.changed.is_empty() {
            let changed = self.changed.clone();
            let document = Document {
                build: Some(Box::new(move |workspace| list_changes(workspace, &changed))),
                ..Document::default()
            };
            // All prices are one record, so if the rules refuse it, the products are imported without any price.
            if let Some(problem) = signing::first_problem(workspace, &[document])? {
                report.notes.push(notes::import_note(
                    "import.prices-refused",
                    &problem.message(language),
                    language,
                ));
                *self = Self::default();
            }
        }
        let by_row: BTreeMap<u32, &RowPrice> = self.changed.iter().map(|new| (new.row, new)).collect();
        for row in values.rows.iter_mut().filter(|row| row.state == RowState::New) {
            row.values
                .extend(by_row.get(&row.row).map(|new| (FIELD.to_owned(), new.value(new.price))));
        }
        let lists: BTreeSet<String> = self.changed.iter().map(|new| new.currency.clone()).collect();
        for (code, value) in [
            ("import.prices-listed", table::join_names(lists.into_iter())),
            ("import.prices-kept", table::join_names(self.kept.drain(..))),
            ("import.price-list-full", table::join_names(self.left_out.drain(..))),
        ] {
            if !value.is_empty() {
                report.notes.push(notes::import_note(code, &value, language));
            }
        }
        Ok(())
    }

    /// Signs the changed prices, and remembers them as imported so that a later file may replace them without conflict.
    pub(in crate::files) fn sign(&self, workspace: &Workspace) -> Result<()> {
        if !self.changed.is_empty() {
            let keys = self.changed.iter().map(|new| (new.key(new.price), json!(true)));
            workspace.local_store.put_all(IMPORTED_PRICES, keys)?;
            sign_changes(workspace, list_changes(workspace, &self.changed)?)?;
        }
        Ok(())
    }
}

/// The record that puts the `changed` prices into the current lists. Volume prices (from 2 units up) stay as they are.
fn list_changes(workspace: &Workspace, changed: &[RowPrice]) -> Result<Vec<Change>> {
    let mut all = stored_lists(workspace)?;
    for currency in changed.iter().map(|new| &new.currency).collect::<BTreeSet<_>>() {
        let stored = all.lists.extract_if(.., |list| list.name == *currency).next();
        let mut list = stored.unwrap_or_else(|| PriceList {
            name: currency.clone(),
            currency: currency.clone(),
            prices: Vec::new(),
        });
        // A standard list is named after its currency, and another kind of list may hold that name.
        if !list.is_standard() {
            return Err(ErrorCode::SalesListTaken.with("value", list.name));
        }
        let new = changed.iter().filter(|new| new.currency == *currency);
        let mut new: BTreeMap<String, &RowPrice> = new.map(|new| (new.number.clone(), new)).collect();
        for entry in list.prices.iter_mut().filter(|entry| entry.from <= 1) {
            if let Some(new) = new.remove(&entry.number) {
                *entry = new.entry(entry.from);
            }
        }
        list.prices.extend(new.into_values().map(|new| new.entry(0)));
        all.lists.push(list);
    }
    all.lists.order_by(|a, b| a.name.cmp(&b.name));
    Ok(vec![details::change(
        workspace,
        &Subject::party(&workspace.party()),
        &all,
    )?])
}
