//! Gets the tally of buyers' opinions and the totals of a group order. A member does not read other buyers' records, so
//! it asks the validators for a *statement* of these sums, and keeps the last of each for use offline.

use super::derive::{PURCHASE, purchase_key};
use super::tenders;
use super::types::OpinionsPage;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use node::MarketStatement;
use serde_json::json;
use systems::State;
use systems::marketplace::records::{OpinionStance, opinion_subject};
use systems::marketplace::view::PledgeTotals;
use workspace::open_ledger::Workspace;

/// The local store's namespace; its keys are the subjects that statements are about.
const NAMESPACE: &str = "market-statements";

/// The validators' statement about a subject, or the stored one if they do not answer, and whether it is current.
fn statement(workspace: &Workspace, about: &Subject) -> Result<(Option<MarketStatement>, bool)> {
    let store = &workspace.local_store;
    let stored = store.get(NAMESPACE, about.as_str())?;
    let stored = stored.and_then(|value| base::json::from_value::<MarketStatement>(value).ok());
    let Ok(fresh) = workspace.node.market_statement(about) else {
        return Ok((stored, false));
    };
    // Most listings that are looked at have no opinions, so an empty tally is stored only to replace another.
    let is_empty =
        matches!(&fresh, MarketStatement::Opinions(tally) if tally.flags.total + tally.endorsements.total == 0);
    let is_news = stored.map_or(!is_empty, |stored| stored != fresh);
    // Only a light node depends on others for the answer, so only it needs a copy.
    if is_news && workspace.node.is_light()? {
        store.put(NAMESPACE, about.as_str(), &json!(fresh))?;
    }
    Ok((Some(fresh), true))
}

/// The opinions of a seller or a listing.
pub(crate) fn opinions(workspace: &Workspace, about: &Subject) -> Result<OpinionsPage> {
    let state = workspace.pending().state(about)?;
    let (seller, product) = match (about.owner(), state.as_deref()) {
        (Some(seller), Some(State::Party(_))) => (seller, None),
        (Some(seller), Some(State::Listing(listing))) => (seller, listing.offered_product()),
        _ => return Err(ErrorCode::UnknownSubject.at("about").with("value", about)),
    };
    let own = workspace
        .pending()
        .state(&opinion_subject(&workspace.party(), about)?)?;
    let (statement, current) = statement(workspace, about)?;
    let purchase = PURCHASE.first(workspace, &purchase_key(&seller, product))?;
    Ok(OpinionsPage {
        tally: match statement {
            Some(MarketStatement::Opinions(tally)) => Some(*tally),
            _ => None,
        },
        current,
        own: match own.as_deref() {
            Some(State::Opinion(own)) if own.stance != OpinionStance::Withdraw => Some(own.stance),
            _ => None,
        },
        order: purchase,
    })
}

/// The totals of a group order: the last known ones if the validators give none now.
pub(crate) fn pledge_totals(workspace: &Workspace, subject: &Subject) -> Result<Option<PledgeTotals>> {
    // Refuses a subject that is no tender.
    tenders::load(workspace, subject)?;
    Ok(match statement(workspace, subject)?.0 {
        Some(MarketStatement::Pledges(totals)) => Some(totals),
        _ => None,
    })
}
