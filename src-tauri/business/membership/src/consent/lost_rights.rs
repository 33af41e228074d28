//! Tells a firm that another has restated a record to its loss, which rule sets before 4 accept without consent.

use base::error::Result;
use ledger::{DAY_MILLIS, Subject};
use systems::State;
use systems::losers::may_restate;
use systems::shared::goods::PartyRef;
use workspace::hooks::home_entries::entry_with_party;
use workspace::hooks::system::HomeColumn;
use workspace::query::names;
use workspace::query::timeline::{self, DecodedRecord};
use workspace::read_model::Derivation;
use workspace::signing::restatement::loss_by;

/// How long Home says so: 90 days.
const NEWS_MILLIS: i64 = 90 * DAY_MILLIS;

/// An order also answers for its contract, so that one record makes one entry.
pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let workspace = derivation.workspace;
    let is_order = derivation.subject.type_name() == "order";
    let may_concern_us = if is_order {
        derivation.is_open()
    } else {
        !derivation.is_ours()
    };
    if !may_concern_us {
        return Ok(());
    }
    let Some(found) = derivation.found()? else {
        return Ok(());
    };
    if let Some(contract) = found.entry.state.order().and_then(|order| order.contract)
        && let Some(loss) = newest_loss(derivation, contract, &derivation.pending.history(contract)?)?
    {
        return tell(derivation, "penalty-restated", &names::row(workspace, contract)?, &loss);
    }
    let loss = newest_loss(derivation, derivation.subject, &found.records)?;
    loss.map_or(Ok(()), |loss| {
        tell(derivation, "record-restated", derivation.row, &loss)
    })
}

fn tell(derivation: &Derivation<'_>, code: &str, row: &systems::view::Row, loss: &DecodedRecord) -> Result<()> {
    let record = &loss.stored.record;
    let author = names::display_name(derivation.workspace, &PartyRef::Party(*record.party()))?;
    let mut entry = entry_with_party(code, row, Some(loss.stored.time.to_string()), author);
    entry.values.insert("record".to_owned(), record.id().to_string());
    derivation.expire_after(loss.stored.time.plus_millis(NEWS_MILLIS));
    derivation.add_news(HomeColumn::Watch, entry);
    Ok(())
}

/// Replays a subject, if one of its `records` may have cost us a right. A light node may not know the rule set of
/// a record's block, so all recent ones are looked at.
fn newest_loss(
    derivation: &Derivation<'_>,
    subject: &Subject,
    records: &[DecodedRecord],
) -> Result<Option<DecodedRecord>> {
    let workspace = derivation.workspace;
    let us = workspace.party();
    let mut suspects = Vec::new();
    for DecodedRecord { stored, payload } in records {
        if may_restate(payload)
            && *stored.record.party() != us
            && workspace.clock.now() <= stored.time.plus_millis(NEWS_MILLIS)
        {
            suspects.push(stored.record.id());
        }
    }
    if suspects.is_empty() {
        return Ok(None);
    }
    let mut state: Option<State> = None;
    let mut newest = None;
    for decoded in timeline::signed_history(workspace, subject)? {
        let next = decoded.state_after(workspace, subject, state.as_ref())?;
        let stored = &decoded.stored;
        if let Some(before) = state.replace(next).filter(|_| suspects.contains(&stored.record.id())) {
            let loss = loss_by(workspace, &stored.record, &[(subject, &before)], stored.time)?;
            if loss.is_some_and(|loss| loss.party == us) {
                newest = Some(decoded);
            }
        }
    }
    Ok(newest)
}
