//! Puts requests for consent on Home. A firm that corrects a record *voids* it, which may need another firm's consent.
//! Our own requests are indexed by the voids that they ask for, and the records of a pending or agreed request as being
//! under correction.

use super::request::Request;
use super::types::VoidRequestStatus::{Agreed, Asked, Declined, Expired};
use base::error::Result;
use ledger::DAY_MILLIS;
use systems::shared::consent::ConsentStage;
use workspace::hooks::home_entries::entry_with_party;
use workspace::hooks::system::HomeColumn::{Now, Waiting, Watch};
use workspace::query::names;
use workspace::read_model::Derivation;
use workspace::signing::consent::{ASKED_FOR, UNDER_CORRECTION};

/// How long Home says that our request has expired: two weeks.
const NEWS_MILLIS: i64 = 14 * DAY_MILLIS;

pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    if derivation.found()?.is_none() {
        return Ok(());
    }
    let workspace = derivation.workspace;
    let is_ours = derivation.is_ours();
    let request = Request::read(derivation.pending, derivation.subject)?;
    let state = &request.state;
    // `state.party` is the firm that is asked. A request concerns only it and the asker, and only until it is old news.
    if !(is_ours || state.party == workspace.party()) || derivation.is_past(state.until.plus_millis(NEWS_MILLIS)) {
        return Ok(());
    }
    if is_ours {
        for void in &state.voids {
            derivation.relate(ASKED_FOR, &void.to_string());
        }
    }
    let status = request.status(derivation.pending, derivation.is_past(state.until))?;
    if matches!(status, Asked | Agreed) {
        for void in &request.asked.voids {
            derivation.relate(UNDER_CORRECTION, &void.record.to_string());
        }
    }
    let (column, code) = match (is_ours, status) {
        (false, Asked) => (Now, "consent-to-answer"),
        (true, Asked) => (Waiting, "consent-awaited"),
        (true, Agreed) => (Now, "consent-given"),
        (true, Declined) => (Now, "consent-declined"),
        // A declined request was reported as such, so its expiry is no news.
        (true, Expired) if state.stage != ConsentStage::Declined => (Watch, "consent-expired"),
        _ => return Ok(()),
    };
    let about = names::row(workspace, &request.asked.about)?;
    let mut entry = entry_with_party(
        code,
        &about,
        Some(state.until.to_string()),
        request.other_firm(workspace)?,
    );
    entry
        .values
        .insert("request".to_owned(), derivation.subject.to_string());
    entry
        .values
        .insert("record".to_owned(), request.asked.record.to_string());
    derivation.add_task(column, entry);
    Ok(())
}
