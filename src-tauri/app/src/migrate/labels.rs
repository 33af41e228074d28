//! Carries over what printed labels depend on: addresses, serial numbers, hidden codes and passports (decision 0084).

use super::source::SourceLedger;
use super::types::MigrationRefusal;
use super::{BATCH_SIZE, is_migrated, migration_refusal, rewrite};
use base::error::{ErrorCode, Result};
use formats::serial_ranges::runs_of;
use goods::data_sheets::travel;
use goods::labels;
use goods::passport::content::{Picture, PublishedContent};
use goods::passport::former_pages::{self, Pages};
use goods::passport::translations::Translations;
use goods::passport::{left_behind, published, website};
use goods::publications::{self, Publication};
use goods::serials::series::{series_of, sign_with_list};
use goods::serials::warnings::SerialWarnings;
use goods::supply_chain::former_labels::{self, FormerLabels, FormerNames, FormerRecall};
use goods::supply_chain::links;
use goods::supply_chain::lot_identity::LotNumber;
use goods::supply_chain::serial_numbers::{self, Labelled};
use ledger::{Hash, Subject};
use std::collections::BTreeMap;
use systems::projection::AttestedSeries;
use systems::view::Row;
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::recalls;
use workspace::records::details::{self, Change};
use workspace::signing::review::sign_changes;

fn is_labelled(ledger: &Workspace, goods: &Subject) -> Result<bool> {
    Ok(serial_numbers::is_labelled(ledger, goods)? || published::is_published(ledger, goods)?)
}

/// What a migrated product or lot still lacks of its labels.
struct Missing<'a> {
    workspace: &'a Workspace,
    source: &'a SourceLedger,
    old: &'a Subject,
    new: Subject,
    changes: Vec<Change>,
    /// Series that are lists, each with its root and text.
    lists: Vec<(Payload, Hash, String)>,
    /// Whether a list or a secret cannot be read without the old ledger's keys.
    is_locked: bool,
}

impl<'a> Missing<'a> {
    /// `None` unless the goods are here.
    fn of(workspace: &'a Workspace, source: &'a SourceLedger, old: &'a Subject) -> Result<Option<Self>> {
        let new = rewrite::map_subject(workspace, source, old)?;
        if workspace.pending().state(&new)?.is_none() {
            return Ok(None);
        }
        // A lot that was entered here by hand may only share its number.
        let product = links::product_of(&source.ledger, old)?;
        let product = product.map(|product| rewrite::map_subject(workspace, source, &product));
        if product.transpose()? != links::product_of(workspace, &new)? {
            return Ok(None);
        }
        let mut missing = Self {
            workspace,
            source,
            old,
            new,
            changes: Vec::new(),
            lists: Vec::new(),
            is_locked: false,
        };
        missing.add_past()?;
        missing.add_series()?;
        missing.add_codes_and_passport()?;
        Ok(Some(missing))
    }

    fn add_past(&mut self) -> Result<()> {
        let ledger = &self.source.ledger;
        let known = former_labels::read(self.workspace, &self.new)?;
        let mut past = known.clone();
        // A recall does not migrate, so its page must stay where it is.
        if is_labelled(ledger, self.old)? && self.source.skip_reason(self.old) != Some("recalled") {
            past.owners.insert(self.source.party);
            if !serial_numbers::is_labelled(self.workspace, &self.new)? {
                self.changes
                    .push(details::change(self.workspace, &self.new, &Labelled {})?);
            }
        }
        match (
            self.source.lots.get(self.old),
            self.workspace.pending().state(&self.new)?.as_deref(),
        ) {
            (None, _) => self.add_product_past(&mut past)?,
            (Some(old), Some(State::Lot(new))) if old.serials() > 0 && known == FormerLabels::default() => {
                past.units_gone = old
                    .units()
                    .zip(new.units())
                    .map_or(0, |(old, new)| old.saturating_sub(new));
            }
            _ => {}
        }
        if past != known {
            self.changes.push(details::change(self.workspace, &self.new, &past)?);
        }
        Ok(())
    }

    fn add_product_past(&self, past: &mut FormerLabels) -> Result<()> {
        let ledger = &self.source.ledger;
        for lot in links::lots_of(ledger, self.old)? {
            let number = Row::from_subject(&lot).number;
            let mut runs = runs_of(serial_numbers::item_numbers(ledger, &lot)?);
            for AttestedSeries { series, .. } in serial_numbers::series(ledger, &lot)? {
                runs.extend(series.range.map(|range| (range.serial(0), series.count)));
            }
            if !runs.is_empty() {
                past.serials.insert(number.clone(), runs);
            }
            if is_labelled(ledger, &lot)? {
                past.labelled_lots.insert(number);
            }
        }
        let here = labels::address::all_gtins(self.workspace, &self.new)?;
        past.gtins
            .extend(labels::address::all_gtins(ledger, self.old)?.difference(&here).cloned());
        Ok(())
    }

    fn add_series(&mut self) -> Result<()> {
        let source = self.source;
        let Some(lot) = source.lots.get(self.old).filter(|lot| lot.serials() > 0) else {
            return Ok(());
        };
        let known = former_labels::series(self.workspace, &self.new)?;
        for old in serial_numbers::series(&source.ledger, self.old)? {
            let here = known.iter().find(|series| series.record == old.record);
            // Under its old root a list proves nothing here, but keeps its numbers from being called false.
            if old.series.root.is_some() && here.is_none_or(|here| *here == old) {
                match serial_numbers::numbers(&source.ledger, self.old, &old.series) {
                    Err(error) if error.code == ErrorCode::Locked => self.is_locked = true,
                    // The lot's other labels must not wait for a file that is lost.
                    Err(error) if error.code == ErrorCode::DocumentsNotHere => {}
                    numbers => {
                        self.add_numbers(old.record, &numbers?)?;
                        continue;
                    }
                }
            }
            if here.is_none() {
                self.changes
                    .push(publications::change(&self.new, &old.record.to_string(), Some(&old)));
            }
        }
        // Items become one series, after their recalls, so that none is ever answered as free of recalls.
        let numbers = serial_numbers::item_numbers(&source.ledger, self.old)?;
        self.add_item_recalls(&numbers)?;
        if known.iter().any(|series| series.record == lot.founded) {
            return Ok(());
        }
        self.add_numbers(lot.founded, &numbers)
    }

    /// Copies the open recalls of these items, and withdraws those that have ended in the old ledger.
    fn add_item_recalls(&mut self, numbers: &[String]) -> Result<()> {
        let ledger = &self.source.ledger;
        let product = links::product_of(ledger, self.old)?;
        let mut open = BTreeMap::new();
        for serial in numbers {
            let Some(item) = product
                .as_ref()
                .and_then(|product| links::item_subject(self.old, product, serial))
            else {
                continue;
            };
            for recall in recalls::direct_recalls(ledger, &item)? {
                let copy = open.entry(recall.record).or_insert(FormerRecall {
                    serials: Vec::new(),
                    hazard: recall.hazard,
                    reason: recall.reason,
                    instruction: recall.instruction,
                    since: recall.since,
                });
                copy.serials.push(serial.clone());
            }
        }
        for record in publications::read::<FormerRecall>(self.workspace, &self.new)?.into_keys() {
            // An older copy of the ledger may not know the recall at all.
            let is_recorded = match record.parse::<Hash>() {
                Ok(id) => ledger.node.record(&id)?.is_some(),
                Err(_) => false,
            };
            if open.remove(&record).is_none() && is_recorded {
                self.changes
                    .push(publications::change::<FormerRecall>(&self.new, &record, None));
            }
        }
        for (record, recall) in &open {
            self.changes.push(publications::change(&self.new, record, Some(recall)));
        }
        Ok(())
    }

    fn add_numbers(&mut self, record: Hash, numbers: &[String]) -> Result<()> {
        if numbers.is_empty() {
            return Ok(());
        }
        let (series, text) = series_of(&self.new, numbers)?;
        let list = series.root.zip(text);
        let change = publications::change(&self.new, &record.to_string(), Some(&AttestedSeries { record, series }));
        match list {
            Some((root, text)) => self.lists.push((change.0, root, text)),
            None => self.changes.push(change),
        }
        Ok(())
    }

    fn add_codes_and_passport(&mut self) -> Result<()> {
        let source = self.source;
        let known = serial_numbers::code_secrets(self.workspace, &self.new)?;
        let secrets = match serial_numbers::code_secrets(&source.ledger, self.old) {
            Err(error) if error.code == ErrorCode::Locked => {
                self.is_locked = true;
                Vec::new()
            }
            secrets => secrets?,
        };
        for old in secrets {
            if known.iter().all(|here| here.secret != old.secret) {
                self.changes.push(details::change(self.workspace, &self.new, &old)?);
            }
        }
        self.add_publications::<SerialWarnings>()?;
        self.add_publications::<LotNumber>()?;
        self.add_publications::<Translations>()?;
        self.changes
            .extend(travel::copy((&source.ledger, self.old), (self.workspace, &self.new))?);
        if self.add_publications::<PublishedContent>()?
            && let Some(picture) = details::read::<Picture>(&source.ledger, self.old)?
        {
            self.changes.push(details::change(self.workspace, &self.new, &picture)?);
        }
        Ok(())
    }

    /// Copies the publications of a type, unless there are some here. Returns whether it does.
    fn add_publications<T: Publication>(&mut self) -> Result<bool> {
        let old = publications::read::<T>(&self.source.ledger, self.old)?;
        let is_missing = !old.is_empty() && publications::read::<T>(self.workspace, &self.new)?.is_empty();
        for (key, value) in old.iter().filter(|_| is_missing) {
            self.changes.push(publications::change(&self.new, key, Some(value)));
        }
        Ok(is_missing)
    }

    /// Returns the number of records.
    fn sign(self) -> Result<usize> {
        let mut count = 0;
        for changes in self.changes.chunks(BATCH_SIZE) {
            count += sign_changes(self.workspace, changes.to_vec())?.records.len();
        }
        for (payload, root, text) in self.lists {
            count += sign_with_list(self.workspace, &self.new, payload, &root, &text)?
                .records
                .len();
        }
        published::take_over(self.workspace, &self.new, &self.source.ledger, self.old, count > 0)?;
        Ok(count)
    }
}

/// The member `labels` of a line of the preview.
pub(super) fn state(
    workspace: &Workspace,
    source: &SourceLedger,
    old: &Subject,
    skip_reason: Option<&str>,
) -> Result<Option<&'static str>> {
    Ok(match skip_reason {
        Some("here") => match Missing::of(workspace, source, old)? {
            Some(missing) if missing.is_locked => Some("locked"),
            Some(missing) if !(missing.changes.is_empty() && missing.lists.is_empty()) => Some("missing"),
            _ => None,
        },
        Some(_) => is_labelled(&source.ledger, old)?.then_some("stay"),
        None => {
            let has_list = serial_numbers::series(&source.ledger, old)?
                .iter()
                .any(|made| made.series.root.is_some());
            (has_list && source.ledger.is_locked()).then_some("locked")
        }
    })
}

/// Signs what the goods that are here lack of their labels, and returns the number of records.
pub(super) fn carry_over(
    workspace: &Workspace,
    source: &SourceLedger,
    refused: &mut Vec<MigrationRefusal>,
) -> Result<usize> {
    let mut count = carry_site(workspace, &source.ledger)?;
    let known = former_pages::load(workspace)?;
    let mut left = Pages::new();
    for row in &source.rows {
        let old = &row.subject;
        let missing =
            leave_behind(workspace, source, old, &known, &mut left).and_then(|()| Missing::of(workspace, source, old));
        match missing.and_then(|missing| missing.map_or(Ok(0), Missing::sign)) {
            Ok(signed) => count += signed,
            Err(why) => refused.push(migration_refusal(old, why)),
        }
    }
    Ok(count + former_pages::save(workspace, &source.ledger, left)?)
}

/// Notes the page of a labelled lot that has not come along, so that a later recall reaches it.
fn leave_behind(
    workspace: &Workspace,
    source: &SourceLedger,
    old: &Subject,
    known: &Pages,
    left: &mut Pages,
) -> Result<()> {
    if !source.lots.contains_key(old) || !is_labelled(&source.ledger, old)? {
        return Ok(());
    }
    let stays = source.skip_reason(old).is_some() || !is_migrated(workspace, source, old)?;
    // A page that was noted before is brought up to date, as its recall may have ended.
    if stays || known.contains_key(old.as_str()) {
        let page = left_behind::page_of(&source.ledger, old, |goods| {
            rewrite::map_subject(workspace, source, goods)
        })?;
        left.extend(page.map(|page| (old.to_string(), page)));
    }
    Ok(())
}

/// Takes over the base URL, and lets the domain go on vouching for the pages of the old ledger.
fn carry_site(workspace: &Workspace, old_ledger: &Workspace) -> Result<usize> {
    let Some(base_url) = labels::address::base_url(old_ledger)? else {
        return Ok(0);
    };
    let us = Subject::party(&workspace.party());
    let mut names: FormerNames = details::read(workspace, &us)?.unwrap_or_default();
    if !names.0.insert(website::firm_name(old_ledger)) {
        return Ok(0);
    }
    let mut changes = vec![details::change(workspace, &us, &names)?];
    if labels::address::base_url(workspace)?.is_none() {
        changes.extend(labels::address::base_url_change(workspace, &base_url)?);
    }
    Ok(sign_changes(workspace, changes)?.records.len())
}
