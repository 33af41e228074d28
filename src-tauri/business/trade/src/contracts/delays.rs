//! Tells of late payments and deliveries that count in a credit score. The payee is warned before it confirms a late
//! payment, and the firm that was late gets a task.

use crate::billing::query::invoice::AMOUNT_FIELD;
use base::error::Result;
use ledger::{DAY_MILLIS, Hash, Subject};
use serde_json::json;
use std::collections::BTreeSet;
use systems::Payload;
use systems::contracts::records::Fault;
use systems::credit::score::{AdverseEntry, Model};
use systems::shared::goods::PartyRef;
use workspace::firm_data::namespaces::DELAYS_DISMISSED;
use workspace::hooks::effects::party_effect;
use workspace::hooks::home_entries::entry_with_party;
use workspace::hooks::home_types::Home;
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::query::{names, views};
use workspace::signing::types::SigningEffect;

/// How long a delay is news: 90 days. Older ones are listed only with the credit file.
const NEWS_MILLIS: i64 = 90 * DAY_MILLIS;

/// Only the members of an alliance and the sample company's firms have credit files.
fn has_credit_file(workspace: &Workspace) -> bool {
    workspace.is_alliance() || workspace.is_sample()
}

fn recent_delays(workspace: &Workspace) -> Result<Vec<AdverseEntry>> {
    if !has_credit_file(workspace) {
        return Ok(Vec::new());
    }
    let now = workspace.clock.now();
    let since = now.plus_millis(-NEWS_MILLIS);
    Ok((workspace.node).read_credit_file(&workspace.party(), |file, model| file.delays_after(since, now, model))?)
}

fn dismissed_records(workspace: &Workspace, order: &Subject) -> Result<BTreeSet<Hash>> {
    let stored = workspace.local_store.get_as(DELAYS_DISMISSED, order.as_str())?;
    Ok(stored.unwrap_or_default())
}

/// Adds a task for each order with a recent delay that is neither contested nor dismissed.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let mut delays = recent_delays(workspace)?;
    // Only a contested entry has a stage.
    delays.retain(|delay| delay.stage.is_none());
    delays.sort_by_key(|delay| delay.time);
    let mut listed = BTreeSet::new();
    for delay in &delays {
        let dismissed = dismissed_records(workspace, &delay.about)?;
        if delay.records.iter().any(|record| dismissed.contains(record)) || !listed.insert(&delay.about) {
            continue;
        }
        let code = match delay.fault {
            Fault::PaidLate => "credit-paid-late",
            _ => "credit-delivered-late",
        };
        let row = names::row(workspace, &delay.about)?;
        let party = names::party_name(workspace, &delay.against)?;
        home.now
            .push(entry_with_party(code, &row, Some(delay.time.to_string()), party));
    }
    Ok(())
}

/// Ends the task of an order, until another of its invoices is booked as late.
pub(super) fn dismiss(workspace: &Workspace, order: &Subject) -> Result<()> {
    let mut delays = recent_delays(workspace)?;
    delays.retain(|delay| delay.about == *order);
    if !delays.is_empty() {
        let records = BTreeSet::from_iter(delays.iter().flat_map(|delay| &delay.records));
        (workspace.local_store).put(DELAYS_DISMISSED, order.as_str(), &json!(records))?;
    }
    Ok(())
}

/// Warns the seller of a payment whose day will count against a member.
pub(super) fn signing_effect(signing: &SigningContext<'_>) -> Result<Option<SigningEffect>> {
    let workspace = signing.workspace;
    let record = match signing.payload {
        Payload::PaymentConfirmed(record) if has_credit_file(workspace) => record,
        _ => return Ok(None),
    };
    let Some(View::Invoice(invoice)) = views::confirmed_view(workspace, &record.invoice)? else {
        return Ok(None);
    };
    let (Some(order), PartyRef::Party(_)) = (invoice.order, &invoice.buyer) else {
        return Ok(None);
    };
    let amount = (signing.private).and_then(|fields| fields.get(AMOUNT_FIELD)?["amount"].as_i64());
    let now = workspace.clock.now();
    let is_late = workspace.node.read_credit_file(signing.us, |file, model| {
        // The two earlier scoring models belong to frozen rule sets, and get no warning.
        model >= Model::Three && file.would_be_paid_late(&order, record, amount, now)
    })?;
    if !is_late {
        return Ok(None);
    }
    let warning = party_effect(workspace, "consequence.paid-late", &invoice.buyer)?;
    Ok(Some(warning.with_value("number", &invoice.number)))
}
