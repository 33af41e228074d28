//! Finds our lots by the serial numbers that suppliers' files state for them. Ranges are listed under their *stem*, the
//! number without its last digits ("AB-" for "ab-0042"), so a search reads only the ranges of one stem.

use base::error::{Result, UserError};
use formats::serial_ranges::run_contains;
use goods::serials::search::stem;
use goods::supply_chain::lot_identity::filed_serials;
use ledger::Subject;
use serde_json::json;
use std::collections::BTreeMap;
use systems::SubjectType;
use trade::purchases::expected::advised_lots;
use workspace::open_ledger::Workspace;
use workspace::read_model::{Derivation, Role};

/// Incoming shipments by the stems of their serial numbers. The data is a lot with its runs, in upper case.
const ADVISED_SERIALS: Role = Role::new("advised-serials", &[SubjectType::Shipment]);

/// Ranges of consecutive serial numbers, each as its first number and its length.
type Runs = Vec<(String, u32)>;

/// Lists the serial numbers of a shipment in the read model.
pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    for lot in advised_lots(derivation.workspace, derivation.subject)? {
        let mut by_stem = BTreeMap::<String, Runs>::new();
        for (first, count) in filed_serials(derivation.pending, &lot)? {
            by_stem
                .entry(stem(&first))
                .or_default()
                .push((first.to_ascii_uppercase(), count));
        }
        for (target, runs) in by_stem {
            derivation.relate_ranked(ADVISED_SERIALS, &target, 0, Some(json!([lot, runs]).to_string()));
        }
    }
    Ok(())
}

/// The lots that came with this serial number, in upper or lower case.
pub fn lots_advised_with(workspace: &Workspace, serial: &str) -> Result<Vec<Subject>> {
    let serial = serial.to_ascii_uppercase();
    let mut found = Vec::new();
    for related in ADVISED_SERIALS.page(workspace, &stem(&serial), 0, u32::MAX)?.rows {
        let (lot, runs): (Subject, Runs) =
            serde_json::from_str(&related.data.unwrap_or_default()).map_err(UserError::bad_reply)?;
        if runs.iter().any(|run| run_contains(run, &serial)) {
            found.push(lot);
        }
    }
    Ok(found)
}
