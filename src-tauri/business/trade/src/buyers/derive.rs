//! Derives the tasks of flags, tenders and pledges, and lists the orders that answer a tender or entitle us to an
//! opinion of their seller. A *tender* is a buyer's request for quotations or, if it names a seller, a *group order*,
//! which buyers join by a *pledge* (an enquiry). A *flag* is a buyer's complaint about a firm or listing.

use base::error::Result;
use ledger::{DAY_MILLIS, Party, Subject};
use systems::marketplace::records::OpinionStance;
use systems::marketplace::state::{OpinionState, OrderStage, TenderState};
use systems::marketplace::view::PledgeTotals;
use systems::shared::goods::PartyRef;
use systems::view::OrderView;
use systems::{KindId, State, SubjectType};
use workspace::hooks::home_entries::{entry_with_party, home_entry};
use workspace::hooks::system::HomeColumn::{Now, Waiting, Watch};
use workspace::query::names;
use workspace::read_model::{Derivation, Role};

/// Our pledges, by group order.
pub(super) const PLEDGED_TO: Role = Role::new("pledged-to", &[SubjectType::Order]);
/// The quotations between us and a member, by [`request_key`].
pub(super) const QUOTED_FOR: Role = Role::new("quoted-for", &[SubjectType::Order]);
/// The orders that prove a purchase of ours, by [`purchase_key`].
pub(super) const PURCHASE: Role = Role::new("purchase", &[SubjectType::Order]);

/// How long an unanswered flag stays on Home: a seller need not reply.
const FLAG_SHOWN_MILLIS: i64 = 60 * DAY_MILLIS;

/// Names a request for quotation by its buyer and its number, as a seller may have typed it.
pub(super) fn request_key(buyer: &Party, number: &str) -> String {
    format!("{buyer} {}", number.trim().to_ascii_lowercase())
}

/// Names one product of a seller, or any.
pub(super) fn purchase_key(seller: &Party, product: Option<&Subject>) -> String {
    format!("{seller} {}", product.map_or("", Subject::as_str))
}

/// Relates an order between us and another member to the tender that it answers and to the purchase that it proves.
pub(crate) fn order(derivation: &Derivation<'_>, view: &OrderView, reference: Option<&str>) -> Result<()> {
    let (PartyRef::Party(buyer), PartyRef::Party(seller), Some(found)) =
        (&view.buyer, &view.seller, derivation.found()?)
    else {
        return Ok(());
    };
    let us = derivation.workspace.party();
    if us != *buyer && us != *seller {
        return Ok(());
    }
    let is_quotation = derivation.subject.owner() == Some(*seller);
    if is_quotation && let Some(reference) = reference {
        derivation.relate(QUOTED_FOR, &request_key(buyer, reference));
    }
    // Only goods that we have received entitle us to an opinion.
    if us == *buyer && found.entry.state.order().is_some_and(|order| order.received) {
        for line in view.lines.iter().filter(|line| line.received.value > 0) {
            derivation.relate(PURCHASE, &purchase_key(seller, None));
            derivation.relate(PURCHASE, &purchase_key(seller, Some(&line.product)));
        }
    }
    match &view.answered_with {
        Some(group) => pledge(derivation, view, group, found.confirmed > 0),
        None => Ok(()),
    }
}

/// Derives the task of an unanswered pledge. While the group order is open, the seller has a single task for all
/// pledges that the validators have counted.
fn pledge(derivation: &Derivation<'_>, view: &OrderView, group: &Subject, is_counted: bool) -> Result<()> {
    if derivation.is_ours() {
        derivation.relate(PLEDGED_TO, group.as_str());
    }
    if view.stage != OrderStage::Enquired {
        return Ok(());
    }
    let (code, column, other) = match derivation.pending.state(group)?.as_deref() {
        _ if derivation.is_ours() => ("answer-awaited", Waiting, &view.seller),
        Some(State::Tender(tender)) if !tender.closed && is_counted => return Ok(()),
        _ => ("answer-owed", Now, &view.buyer),
    };
    let other = names::display_name(derivation.workspace, other)?;
    let mut entry = entry_with_party(code, derivation.row, None, other);
    entry.values.insert("kind".to_owned(), KindId::Quoted.name().to_owned());
    derivation.add_task(column, entry);
    Ok(())
}

/// When a buyer has recently flagged us or a listing of ours, replying is a task.
pub(crate) fn opinion(derivation: &Derivation<'_>, flag: &OpinionState) -> Result<()> {
    let workspace = derivation.workspace;
    let us = derivation.workspace.party();
    if flag.stance != OpinionStance::Flag
        || flag.about.owner() != Some(us)
        || derivation.is_past(flag.time.plus_millis(FLAG_SHOWN_MILLIS))
    {
        return Ok(());
    }
    let reply = workspace.node.opinion_of(&us, &flag.about)?;
    if reply.is_none_or(|reply| reply.time < flag.time) {
        let about = names::row(workspace, &flag.about)?;
        let since = Some(flag.time.to_string());
        let buyer = names::party_name(workspace, &derivation.subject.owner().unwrap_or(us))?;
        derivation.add_news(Now, entry_with_party("flag-unanswered", &about, since, buyer));
    }
    Ok(())
}

/// The task of a tender that is not closed: ours, or a group order of our goods.
pub(crate) fn tender(derivation: &Derivation<'_>, tender: &TenderState) -> Result<()> {
    let Derivation { workspace, subject, .. } = *derivation;
    let is_running = !derivation.is_past(tender.until);
    let until = Some(tender.until.to_string());
    if tender.seller() == Some(workspace.party()) {
        let totals = PledgeTotals::new(subject, tender, &workspace.node.pledges(subject)?);
        let count = [("count", totals.buyers.to_string())];
        // The seller watches the pledges gather, and prices them once the goal is reached or the time is over.
        if is_running && !totals.reached {
            derivation.add_task(Watch, home_entry("group-gathering", None, until, &count));
        } else if totals.buyers > 0 {
            derivation.add_task(Now, home_entry("group-to-price", None, until, &count));
        }
    } else if is_running {
        derivation.add_task(Waiting, home_entry("tender-open", None, until, &[]));
    } else if tender.seller().is_none() && !derivation.is_dormant() {
        // Our lapsed request awaits a decision, for half a year. A group order awaits its seller instead.
        derivation.add_task(Now, home_entry("tender-over", None, until, &[]));
    }
    Ok(())
}
