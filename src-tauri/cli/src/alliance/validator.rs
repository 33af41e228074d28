//! `sealroad validator`: runs a validator until it is terminated.

use crate::servers::serve;
use crate::{CliContext, client};
use app::{App, ErrorCode, Options, Result, UserError};
use membership::alliance::connect::NodeOptions;
use membership::alliance::page;
use node::Invitation;
use serde_json::json;
use std::sync::Arc;

/// Runs the validator. CLI commands on the same folder reach it as they reach `sealroad serve`.
pub(crate) fn run(
    context: &CliContext,
    node_options: NodeOptions,
    nothing_later: bool,
    metrics_port: Option<u16>,
) -> Result<u8> {
    let folder = context.folder()?;
    client::recreate_lost_ledger(context)?;
    if !folder.join("ledger.db").exists() {
        if Invitation::load(&folder)?.is_some_and(|invitation| invitation.is_sole_local_validator(&folder)) {
            return Err(UserError::new(ErrorCode::OnlyABackup));
        }
        return Err(ErrorCode::NodeNoLedger.with("folder", folder.display()));
    }
    let app = App::open_with(Options { data: Some(folder) }, node_options)?;
    client::unlock_if_known(context, &app)?;
    if app.workspace()?.is_locked() {
        return Err(UserError::new(ErrorCode::Locked));
    }
    if !app.workspace()?.is_alliance() {
        return Err(UserError::new(ErrorCode::NotInAnAlliance));
    }
    let node = Arc::clone(&app.workspace()?.node);
    // A sole validator that still has its votes needs no confirmation.
    if nothing_later && (node.halt_reason().is_some() || node.peer_heights()?.is_some()) {
        node.confirm_votes_lost()?;
        workspace::backup::daily::take_over(&*app.workspace()?)?;
        tracing::info!("the operator confirmed that this validator signed nothing later");
    }
    drop(node);
    let shown = page::network_page(&*app.workspace()?)?;
    if shown.seated && shown.listen.is_none() {
        context.eprint("terminal.not-listening", &[]);
    }
    serve::serve_app(Arc::new(app), 0, metrics_port, |app, url, _| {
        let page = page::network_page(&*app.workspace()?)?;
        Ok(json!({
            "url": url,
            "party": page.party,
            "node": page.node,
            "listen": page.listen,
            "height": page.height,
        }))
    })
}
