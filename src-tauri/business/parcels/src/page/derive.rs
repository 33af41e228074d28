//! Puts return requests on Home, and lists the static pages that are out of date.
//! Static pages are the consumers' pages as files that a person uploads. Each lot has a file that its parcels share.

use super::{online, site};
use crate::after_sale::erasure;
use crate::after_sale::requests::return_request;
use base::error::Result;
use goods::passport::online::SHARED_NAMESPACES;
use goods::passport::types::PassportChange;
use systems::shared::entitlement::PRICES_SCOPE;
use systems::{HasSubjectType, SubjectType};
use trade::consumers::derive::{derived_order, is_consumer_order};
use workspace::firm_data::Shared;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::hooks::system::HomeColumn;
use workspace::hooks::traits::{DerivationHooks, StorageHooks};
use workspace::open_ledger::Workspace;
use workspace::read_model::{Derivation, Role};

/// Orders whose static page is missing or out of date, under the target `any`.
pub(super) const OUTDATED_PAGE: Role = Role::new("outdated-parcel-page", &[SubjectType::Order]);
/// Lots whose static file is out of date, under the target `any`, and also under `recall` if a recall began or ended.
pub(super) const OUTDATED_LOT: Role = Role::new("outdated-parcel-lot", &[SubjectType::Lot]);

pub struct ParcelPages;

impl DerivationHooks for ParcelPages {
    fn derived_types(&self) -> &'static [SubjectType] {
        &[SubjectType::Order, SubjectType::Lot]
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        match derivation.subject.subject_type() {
            SubjectType::Lot => derive_lot(derivation).and(online::derive_lot(derivation)),
            _ => derive_order(derivation).and(online::derive_order(derivation)),
        }
    }
}

impl StorageHooks for ParcelPages {
    fn shared_namespaces(&self) -> Vec<Shared> {
        let mut all = SHARED_NAMESPACES.to_vec();
        all.push(Shared::new(erasure::KEPT, PRICES_SCOPE));
        all
    }
}

fn derive_order(derivation: &Derivation<'_>) -> Result<()> {
    let pending = derivation.pending;
    if !is_consumer_order(derivation) {
        return Ok(());
    }
    if let Some(request) = return_request(pending, derivation.subject)? {
        let entry = home_entry("parcel-return-request", None, Some(request.at.to_string()), &[]);
        derivation.add_task(HomeColumn::Now, entry);
    }
    if site::target(derivation.workspace)?.is_some()
        && let Some(order) = derived_order(derivation)?
        && site::is_outdated(pending, &order)?
    {
        derivation.relate(OUTDATED_PAGE, "any");
    }
    Ok(())
}

fn derive_lot(derivation: &Derivation<'_>) -> Result<()> {
    let Derivation { workspace, subject, .. } = *derivation;
    if let Some(written) = workspace
        .local_store
        .get_as::<site::LotVersion>(site::WRITTEN, subject.as_str())?
        && let Some(change) = written.change(workspace, subject)?
    {
        derivation.relate(OUTDATED_LOT, "any");
        // A file is *kept* if it shows a recall that a restore has lost here. Writing it again is then not urged.
        if change == PassportChange::Recall && !goods::passport::lost_recalls::is_kept(workspace, subject)? {
            derivation.relate(OUTDATED_LOT, "recall");
        }
    }
    Ok(())
}

/// Adds one entry if the static pages must be written again.
pub fn add_home_entry(workspace: &Workspace, home: &mut Home) -> Result<()> {
    if !site::is_manual(workspace)? {
        return Ok(());
    }
    if OUTDATED_LOT.first(workspace, "recall")?.is_some() {
        home.now.insert(0, home_entry("parcel-pages-recall", None, None, &[]));
    } else if OUTDATED_PAGE.first(workspace, "any")?.is_some()
        || OUTDATED_LOT.first(workspace, "any")?.is_some()
        || site::have_shops_changed(workspace)?
    {
        home.watch.push(home_entry("parcel-pages-outdated", None, None, &[]));
    }
    Ok(())
}
