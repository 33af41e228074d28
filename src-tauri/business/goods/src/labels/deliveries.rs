//! Chooses among the lots of the ledger that one label can mean: deliveries, renumbered lots and successors.
//!
//! A label holds a GTIN and a lot number, but each delivery is its own lot on the ledger. So two deliveries of lot `A7`
//! carry the same label; both are *bearers* of that number.

use super::address::all_gtins;
use super::codes::is_made;
use crate::supply_chain::lot_identity::{LotIndex, is_void};
use base::error::Result;
use ledger::Subject;
use workspace::open_ledger::Workspace;
use workspace::query::recalls::collect_recalls;

/// A GTIN and a lot number on a label.
pub(super) struct LotLabel<'a> {
    pub(super) gtin: &'a str,
    pub(super) number: &'a str,
    /// The lot that is stored under the number.
    pub(super) stored: Option<Subject>,
}

impl LotLabel<'_> {
    /// The lots that have or had the number, oldest first. A replaced lot is given as its successor.
    pub(super) fn bearers(&self, workspace: &Workspace) -> Result<Vec<Subject>> {
        let index = LotIndex::open(workspace)?;
        let mut lots = Vec::from_iter(self.stored.clone());
        for lot in index.numbered(self.number)? {
            if all_gtins(workspace, &lot)?.contains(self.gtin) {
                lots.push(lot);
            }
        }
        lots.iter().map(|lot| index.successor(lot)).collect()
    }

    /// The first bearer that is not void and may have the serial number. If none qualifies, the first bearer.
    pub(super) fn find(&self, workspace: &Workspace, serial: Option<&str>) -> Result<Option<Subject>> {
        let pending = workspace.pending();
        let is_meant = |lot: &Subject| -> Result<bool> {
            // `None` if no serial number is given or nothing is known of it. Only a definite no excludes a lot.
            let has_serial = serial.map_or(Ok(None), |serial| is_made(workspace, lot, serial))?;
            Ok(has_serial != Some(false) && !is_void(&pending, lot)?)
        };
        if let Some(stored) = &self.stored
            && is_meant(stored)?
        {
            return Ok(Some(stored.clone()));
        }
        let bearers = self.bearers(workspace)?;
        for lot in &bearers {
            if is_meant(lot)? {
                return Ok(Some(lot.clone()));
            }
        }
        Ok(bearers.into_iter().next())
    }

    /// Like [`Self::find`], but prefers a recalled lot: a carton without a serial number may belong to any bearer.
    pub(super) fn find_scanned(&self, workspace: &Workspace, serial: Option<&str>) -> Result<Option<Subject>> {
        if serial.is_none() {
            for lot in self.bearers(workspace)? {
                if !collect_recalls(workspace, std::slice::from_ref(&lot))?.is_empty() {
                    return Ok(Some(lot));
                }
            }
        }
        self.find(workspace, serial)
    }
}
