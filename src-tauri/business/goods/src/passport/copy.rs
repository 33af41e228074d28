//! Embeds a lot's passport in another page, such as that of a parcel. The lot may be a supplier's.

use super::page::PageData;
use super::page_cache::cached;
use super::published::Entry;
use super::types::PassportChange;
use super::{await_records, moved, render_unsigned};
use crate::labels::address::Address;
use crate::supply_chain::links::product_of;
use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use workspace::open_ledger::Workspace;

/// The data of a lot's passport.
#[derive(Serialize)]
pub struct PassportCopy(PageData);

impl PassportCopy {
    /// The passport as of the newest block; `None` if the lot has migrated to an alliance, which holds its recalls.
    pub fn of(workspace: &Workspace, lot: &Subject) -> Result<Option<Self>> {
        if moved::answering_alliance(workspace, lot)?.is_some() {
            return Ok(None);
        }
        Ok(Some(Self(cached(workspace, lot, || PageData::of(workspace, lot))?)))
    }

    /// The whole passport, as HTML.
    pub fn render(&self) -> Result<String> {
        // The lot's own address need not be published.
        render_unsigned(&self.0)
    }
}

/// The state of a lot when a copy was written.
#[derive(Serialize, Deserialize)]
pub struct CopyVersion(Entry);

impl CopyVersion {
    /// Waits for the records that a copy must show. Call it before [`PassportCopy::of`].
    pub fn settle(workspace: &Workspace, lot: &Subject) -> Result<Self> {
        await_records(workspace, &[Some(lot.clone()), product_of(workspace, lot)?])?;
        // A copy has no address of its own, hence the empty base URL.
        Entry::new(workspace, &Address::of(workspace, lot)?, "").map(Self)
    }

    /// The version of a copy that was read from the web; `None` if the copy does not show this lot.
    pub fn shown_by(workspace: &Workspace, lot: &Subject, copy: &serde_json::Value) -> Result<Option<Self>> {
        Ok(Entry::shown_by(workspace, lot, copy)?.map(Self))
    }

    /// What has changed in the lot since the copy was written.
    pub fn change(&self, workspace: &Workspace, lot: &Subject) -> Result<Option<PassportChange>> {
        self.0.change(workspace, lot)
    }
}
