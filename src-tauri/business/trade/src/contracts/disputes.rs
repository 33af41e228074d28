//! Use cases of disputes. A dispute is about a claim that was referred to the contract's third party (a mediator or
//! arbitrator), or about an entry in a credit file that its firm contests. `by` has opened it and `against` is the
//! other side. This file lists the entries that can be contested, chooses the private values that the third party gets,
//! and says whose turn it is.

use super::types::ContestableEntry;
use base::convert::parse_party;
use base::error::Result;
use base::sort::IndirectSort;
use ledger::{Party, Subject};
use node::PrivateValue;
use print::values;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::contracts::records::{DisputeAnswer, DisputeAnswered, ThirdParty, ThirdPartyRole};
use systems::contracts::view::DisputeStage;
use systems::contracts::wording;
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use systems::view::{DisputeView, OrderView, Row};
use systems::{KindId, Payload, State};
use workspace::hooks::effects::{contract_order, effect_message, load_order, order_total, party_effect, prices_total};
use workspace::hooks::system::{AvailableAction, HomeNote, SigningContext};
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::query::{names, timeline};
use workspace::reads::Lookups;
use workspace::records::compose::PrivateValues;
use workspace::records::private::{self, ENCLOSED_FIELD, read_private_field};
use workspace::signing::types::SigningEffect;

/// Maximum private values forwarded to a third party.
const MAX_FORWARDED: usize = 48;
/// The private fields that are forwarded.
const FORWARDED_FIELDS: [&str; 3] = ["prices", "amount", "note"];

/// The entries of our credit file that count against us.
pub(crate) fn contestable_entries(workspace: &Workspace) -> Result<Vec<ContestableEntry>> {
    let now = workspace.clock.now();
    let entries =
        (workspace.node).read_credit_file(&workspace.party(), |file, model| file.adverse_entries(now, model))?;
    let mut lines = Vec::new();
    for entry in entries {
        let (contract, arbitrator) = Lookups::run(|lookups| arbitrator_of(workspace, lookups, &entry.about))?.unzip();
        lines.push(ContestableEntry {
            number: Row::from_subject(&entry.about).number,
            other: names::party_name(workspace, &entry.against)?,
            contract,
            arbitrator,
            entry,
        });
    }
    Ok(lines)
}

/// An order's contract and its arbitrator.
fn arbitrator_of(workspace: &Workspace, lookups: &Lookups, order: &Subject) -> Option<(Subject, ThirdParty)> {
    let subject = lookups
        .value(workspace.confirmed_state(order))?
        .order()?
        .contract?
        .clone();
    let state = lookups.value(workspace.confirmed_state(&subject))?;
    let State::Contract(contract) = &*state else {
        return None;
    };
    let third = contract.third_party?;
    (third.role == ThirdPartyRole::Arbitrator).then_some((subject, third))
}

/// Forwards to the third party the prices, amounts and notes of an order and its contract that both sides read.
pub(super) fn forwarded_fields(workspace: &Workspace, payload: &Payload) -> Result<PrivateValues> {
    let (contract, against) = match payload {
        Payload::ClaimReferred(record) => (Some(&record.contract), record.against),
        Payload::EntryContested(record) => (record.contract.as_ref(), record.against),
        _ => return Ok(PrivateValues::new()),
    };
    // An opening is a private value with the salt that proves it against its record's hash.
    let mut openings = Vec::new();
    let mut seen = BTreeSet::new();
    let order = match contract {
        Some(contract) => contract_order(workspace, contract)?,
        None => None,
    };
    for subject in order.iter().chain(contract) {
        for decoded in timeline::history(workspace, subject)?.iter().rev() {
            let record = decoded.stored.record.id();
            if seen.insert(record) {
                openings.extend(private::readable_openings(workspace, &record)?);
            }
        }
    }
    openings.retain(|opening| {
        let is_shared = PrivateValue::from_opening(opening).is_some_and(|value| value.readers.contains(&against));
        is_shared && FORWARDED_FIELDS.contains(&opening.name.as_str())
    });
    // The prices give the value of a claim, so they are never left out.
    openings.order_by_key(|opening| opening.name != "prices");
    openings.truncate(MAX_FORWARDED);
    let field = (!openings.is_empty()).then(|| (ENCLOSED_FIELD.to_owned(), json!(openings)));
    Ok(PrivateValues::from_iter(field))
}

/// The value of a dispute's order, from prices that are disclosed to us or were forwarded with the dispute.
pub(super) fn order_value(workspace: &Workspace, dispute: &Subject, order: &OrderView) -> Result<Option<Money>> {
    if let Some(value) = order_total(workspace, order)? {
        return Ok(Some(value));
    }
    let Some(opened) = workspace.node.history(dispute, 0, 1)?.pop() else {
        return Ok(None);
    };
    let enclosed: Option<BTreeMap<String, PrivateValues>> =
        read_private_field(workspace, &opened.record.id(), ENCLOSED_FIELD)?;
    let prices = enclosed.and_then(|mut all| all.remove(order.prices.as_ref()?)?.remove("prices"));
    let prices = prices.and_then(|prices| base::json::from_value(prices).ok());
    Ok(prices.map(prices_total))
}

/// Adds the order's value and the answers that we may give. For the third party it also requests the order's shipments
/// and contract: shipments do not name the third party, so they would not reach its computer by themselves.
pub(super) fn complete_view(workspace: &Workspace, view: &mut DisputeView) -> Result<()> {
    let subject = view.subject.clone();
    let us = workspace.party();
    let is_third = view.referral.is_some_and(|referral| referral.party == us);
    // The third party may answer only while the case is referred to it.
    if let Some(State::Dispute(dispute)) = workspace.pending().state(&subject)?.as_deref()
        && view.is_open()
        && (view.is_referred || !is_third)
    {
        view.answers = dispute.answers_of(&us).to_vec();
    }
    let Some(order) = &view.order else { return Ok(()) };
    let Some(order) = load_order(workspace, order)? else {
        return Ok(());
    };
    view.value = order_value(workspace, &subject, &order)?;
    if is_third && view.is_referred {
        let mut missing = Vec::new();
        let shipments = order.shipments.iter().map(|shipment| &shipment.subject);
        for subject in shipments.chain(&view.contract) {
            if workspace.confirmed_state(subject)?.is_none() {
                missing.push(subject.clone());
            }
        }
        workspace.request_subjects(missing)?;
    }
    Ok(())
}

fn is_side(view: &DisputeView, party: &Party) -> bool {
    [&view.by, &view.against].contains(&&party.to_string())
}

fn is_deciding(view: &DisputeView, party: &Party) -> bool {
    view.is_referred && view.referral.is_some_and(|referral| referral.party == *party)
}

pub(super) fn actions(view: &DisputeView, us: &Party) -> Vec<AvailableAction> {
    let may_write = view.is_open() && (is_side(view, us) || is_deciding(view, us));
    Vec::from_iter(may_write.then_some((KindId::DisputeStatement, None)))
}

/// Our entry on Home for a dispute.
pub(super) fn home_note(view: &DisputeView, us: &Party) -> Option<HomeNote> {
    use workspace::hooks::system::HomeColumn::{Now, Waiting};
    let own = us.to_string();
    let by = parse_party(&view.by)?;
    let against = parse_party(&view.against)?;
    let referral = view.referral.filter(|_| view.is_referred);
    let third = referral.map(|referral| PartyRef::Party(referral.party));
    let must_reply = own == view.against && !view.replied;
    // `view.share` is set once the third party has proposed a settlement.
    let (code, column, party) = match (view.stage, view.share) {
        // We are the third party.
        (_, None) if is_deciding(view, us) => ("dispute-to-decide", Now, by),
        (_, Some(_)) if is_deciding(view, us) => ("dispute-proposed", Waiting, by),
        _ if !is_side(view, us) => return None,
        // We are a side. A proposal that we have not accepted comes before a reply that we owe.
        (DisputeStage::Referred, Some(_)) if view.accepted_by.as_ref() != Some(&own) => {
            ("dispute-proposal", Now, third?)
        }
        (DisputeStage::Referred, None) if must_reply => ("dispute-to-reply", Now, by),
        (DisputeStage::Referred, _) => ("dispute-pending", Waiting, third?),
        (DisputeStage::Contested, _) if must_reply => ("contest-received", Now, by),
        (DisputeStage::Contested, _) if own == view.by => ("contest-pending", Waiting, third.unwrap_or(against)),
        _ => return None,
    };
    Some(HomeNote {
        code,
        column,
        party,
        values: Vec::from_iter(view.share.map(|share| ("share", wording::share_text(share)))),
        until: referral.map(|referral| referral.until.to_string()),
    })
}

pub(super) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let workspace = signing.workspace;
    let (first, third) = match signing.payload {
        Payload::ClaimReferred(record) => {
            let code = match record.third_party.role {
                ThirdPartyRole::Mediator => "consequence.referred-mediator",
                ThirdPartyRole::Arbitrator => "consequence.referred-arbitrator",
            };
            let effect = party_effect(workspace, code, &PartyRef::Party(record.third_party.party))?;
            (effect, Some(record.third_party))
        }
        Payload::EntryContested(record) => {
            let effect = party_effect(workspace, "consequence.contested", &PartyRef::Party(record.against))?;
            (effect, record.third_party)
        }
        Payload::DisputeAnswered(record) => return Ok(vec![answer_effect(workspace, record)?]),
        _ => return Ok(Vec::new()),
    };
    let mut effects = vec![first];
    if let Some(third) = third {
        let opened = party_effect(workspace, "consequence.case-opened", &PartyRef::Party(third.party))?;
        effects.push(opened.with_value("until", third.deadline(workspace.clock.now())));
    }
    Ok(effects)
}

fn answer_effect(workspace: &Workspace, record: &DisputeAnswered) -> Result<SigningEffect> {
    let code = match record.answer {
        DisputeAnswer::Propose => "consequence.dispute-proposed",
        DisputeAnswer::Award => "consequence.dispute-awarded",
        DisputeAnswer::Uphold | DisputeAnswer::Concede => "consequence.entry-struck",
        DisputeAnswer::Dismiss => "consequence.entry-stands",
        DisputeAnswer::Decline => "consequence.dispute-declined",
        DisputeAnswer::Withdraw => "consequence.dispute-withdrawn",
    };
    let Some(share) = record.share else {
        return Ok(effect_message(code, []));
    };
    let mut value = None;
    if let Some(View::Dispute(mut view)) = workspace.pending().view(&record.dispute)? {
        complete_view(workspace, &mut view)?;
        value = view.value;
    }
    let amount = values::share_of_value(share, value.as_ref());
    Ok(effect_message(code, [("amount", amount)]))
}
