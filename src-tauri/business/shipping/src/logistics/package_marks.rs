//! Checks a packing against the earlier ones of its shipment: package marks are unique, and the lots are not too many.
//!
//! The ledger's rules see only one packing, since a shipment's state stores neither its marks nor all of its lots.
//! Earlier records are therefore compared here, before signing.

use base::error::{ErrorCode, Result, UserError};
use ledger::{Record, Subject};
use std::collections::BTreeSet;
use systems::Payload;
use systems::logistics::records::{Package, Packed, repeated_mark};
use systems::shared::reservation::MAX_LOTS;
use workspace::open_ledger::Workspace;
use workspace::records::parts;
use workspace::records::subjects::parse_payload;

/// The packages of a shipment: confirmed, waiting in the outbox, or in `earlier`.
fn known_packages(workspace: &Workspace, shipment: &Subject, earlier: &[Record]) -> Result<Vec<Package>> {
    let history = workspace.pending().history(shipment)?;
    let unconfirmed = earlier
        .iter()
        .filter(|record| record.subjects().contains(shipment))
        .filter_map(parse_payload)
        .map(|payload| parts::join(workspace, payload, earlier))
        .collect::<Result<Vec<_>>>()?;
    let mut packages = Vec::new();
    for payload in history.into_iter().map(|decoded| decoded.payload).chain(unconfirmed) {
        // A packing also writes the shipments that its goods came with.
        if let Payload::Packed(packed) = payload
            && packed.shipment == *shipment
        {
            packages.extend(packed.packages);
        }
    }
    Ok(packages)
}

/// The error for a packing that reuses a mark of its shipment or overfills it. `earlier` are the records signed
/// together with it.
pub(crate) fn find_conflict(workspace: &Workspace, packed: &Packed, earlier: &[Record]) -> Result<Option<UserError>> {
    let known = known_packages(workspace, &packed.shipment, earlier)?;
    if let Some((index, mark)) = repeated_mark(&known, &packed.packages) {
        let field = format!("packages.{index}.mark");
        return Ok(Some(ErrorCode::LogisticsMarkTwice.at(&field).with("mark", mark)));
    }
    let contents = known
        .iter()
        .chain(&packed.packages)
        .flat_map(|package| &package.contents);
    let found = contents.map(|content| &content.subject).collect::<BTreeSet<_>>().len();
    let too_many = ErrorCode::GoodsMany.at("packages").with("most", MAX_LOTS);
    Ok((found > MAX_LOTS).then(|| too_many.with("found", found)))
}
