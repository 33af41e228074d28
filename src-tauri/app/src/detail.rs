//! Builds a subject's detail page: its view, history and available actions.

use base::error::{ErrorCode, Result};
use goods::labels::mentions;
use goods::supply_chain::expiry;
use goods::supply_chain::inventory::lot_rows::{ReceivedStock, first_received, show_own_stock};
use goods::supply_chain::lots::stocktaking::{Stocktaking, hide_unstated_place};
use ledger::{Hash, Subject};
use membership::grants;
use membership::grants::types::GrantLine;
use membership::mailbox::messages;
use membership::mailbox::types::Conversation;
use partner_files::contents;
use partner_files::types::{BoughtInLot, PartnerCopy};
use serde::Serialize;
use shipping::freight;
use shipping::logistics::twin_jobs::{self, TwinJobs};
use shipping::tracking::positions::Positions;
use std::collections::BTreeMap;
use systems::projection::DisclosedGoods;
use systems::shared::goods::PartyRef;
use systems::shared::state_parts::PendingConfirmation;
use systems::supply_chain::view::RecallView;
use systems::view::Row;
use systems::{HasSubjectType, KindId, State, SubjectType};
use trade::billing;
use trade::shipments::stated_packages::has_unknown_cargo;
use trade::shipments::stated_route::stated_mode;
use ts_rs::TS;
use workspace::hooks::system::{AvailableAction, PendingAction, Viewer};
use workspace::open_ledger::Workspace;
use workspace::query::booking::Booking;
use workspace::query::pending::{PendingSubject, PendingView};
use workspace::query::view_types::{Action, AwaitedAnswer, SourceFile, View};
use workspace::query::views::build_view;
use workspace::query::{amendment, disclosed, names, recalls, timeline};
use workspace::reads::Lookups;
use workspace::reads::if_on_this_device;
use workspace::records::private;
use workspace::signing::types::TimelineEntry;
use workspace::{calls, hooks};

/// The detail page of a subject.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Detail {
    /// Its table row.
    pub row: Row,
    /// Where a shipment was last reported, if that is not where it last moved.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub reported_place: Option<systems::shared::goods::Place>,
    /// True if nobody has stated a shipment's mode of transport, so that its leg holds a placeholder.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_mode_unknown: Option<bool>,
    /// True if nobody has stated a shipment's number of packages, so that its cargo is a placeholder.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_cargo_unknown: Option<bool>,
    /// The partners on other ledgers with which it was exchanged by file.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<PartnerCopy>>", optional)]
    pub copies: Vec<PartnerCopy>,
    /// What a shipment's plan and packing state for its transport, by the names of a plan's private fields.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    #[ts(as = "Option<BTreeMap<String, String>>", optional)]
    pub freight: BTreeMap<String, String>,
    /// A shipment that we forward and a job of ours that seem to be one, if this is either.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub twins: Option<TwinJobs>,
    /// The lots that a supplier's file has advised for this shipment.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<BoughtInLot>>", optional)]
    pub bought_in: Vec<BoughtInLot>,
    /// Of a lot that we hold only from deliveries, the first that is not used up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub received: Option<ReceivedStock>,
    /// The lots in this shipment that still have their supplier's number.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<String>>", optional)]
    pub supplier_numbers: Vec<String>,
    /// The expiry date of a lot.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub expires: Option<String>,
    /// Of a lot whose day or place is that of a count, and not of its making.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub stocktaking: Option<Stocktaking>,
    /// Its type-specific view.
    pub view: View,
    /// Its records, oldest first.
    pub timeline: Vec<TimelineEntry>,
    /// Names of subjects and parties that the view mentions: subject or did → row.
    pub names: std::collections::BTreeMap<String, Row>,
    /// The actions available to our party, each with the reason if it is not allowed.
    pub actions: Vec<Action>,
    /// The answers awaited on it, from any party.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub owed: Vec<AwaitedAnswer>,
    /// If we are a party to it, our grants of it that are in force; else the grants of it to us.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub grants: Option<Vec<GrantLine>>,
    /// Present if the validators no longer serve it to us, so that this is an earlier copy.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub withheld: Option<bool>,
    /// Present for a shipment with which we have to do only as its forwarder.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub forwarded: Option<bool>,
    /// Whether it was finished before the firm moved into this alliance, and the validators do not have it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub archived: Option<bool>,
    /// Active recalls of its origins, or of the lots and items of a product or listing: subject and recall.
    pub inherited_recalls: Vec<(String, RecallView)>,
    /// The file that an external event was imported from, if that happened on this machine.
    pub source: Option<SourceFile>,
    /// Of an order or shipment in an alliance: the messages between us and its other parties.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub conversation: Option<Conversation>,
    /// Of a product, partner or shipment: its next amendment, with nothing changed yet.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub amendment: Option<systems::Payload>,
}

/// The detail page of a subject.
pub(crate) fn open(workspace: &Workspace, subject: Subject) -> Result<Detail> {
    let subject = resolve_code(workspace, subject)?;
    if let Some((goods, row)) = find_disclosed(workspace, &subject)? {
        return open_disclosed(workspace, goods, row);
    }
    let unknown = || ErrorCode::UnknownSubject.at("subject").with("value", &subject);
    let pending = workspace.pending();
    let Some(found) = pending.find(&subject)? else {
        // Request it, so that a user who was referred to it, such as a contract's guarantor, sees it once the
        // validators respond.
        workspace.request_subjects(vec![subject.clone()])?;
        return Err(unknown());
    };
    let PendingSubject {
        entry,
        records,
        confirmed,
        has_voids,
    } = found;
    // Read before the view, which hides an outdated copy's offer: the mark may arrive while the page is built.
    let is_withheld = confirmed > 0 && workspace.node.is_withheld(&subject)?;
    let mut view = build_view(&pending, &subject, &entry, &records)?.ok_or_else(unknown)?;
    hooks::complete_view(workspace, &mut view)?;
    let mut timeline = page_timeline(&pending, &subject, records.get(..confirmed).filter(|_| !has_voids))?;
    let is_forwarded = Booking::for_us(&pending, &records)?.is_some();
    timeline.retain(|entry| !is_forwarded || !names_lots(&entry.payload));
    let mentioned = [serde_json::to_value(&view), serde_json::to_value(&timeline)].map(Result::unwrap_or_default);
    let mut row = names::row(workspace, &subject)?;
    let mut names = mentions::mentioned_rows(workspace, &mentioned)?;
    let product = shown_product(&subject, &entry.state);
    let recalled = workspace.node.with_outbox(|tables| {
        names::refresh_rows(workspace, tables, names.values_mut().chain([&mut row]))?;
        product.map_or(Ok(Vec::new()), |product| tables.recalled_goods(product))
    })?;
    complete_status(&pending, &mut row)?;
    show_own_stock(workspace, &subject, &mut row)?;
    let position = Positions::new(&pending)?.update(&mut row)?;
    show_working_status(&pending, &mut row, names.values_mut())?;
    let inherited_recalls = match product {
        Some(product) => recalls::affecting_goods(workspace, product, &recalled)?,
        None => inherited_recalls(workspace, &subject, is_forwarded)?,
    };
    add_recalled_sources(workspace, &inherited_recalls, &mut names)?;
    let grants = grants::grants_of_subject(workspace, &subject, pending.outbox()?)?;
    let owed = hooks::pending_actions(workspace, &view).into_iter();
    let only_forwards = workspace.node.only_forwards(&workspace.party(), &subject)?;
    let mut actions = Lookups::run(|lookups| allowed_actions(workspace, lookups, &subject, &view, &entry.state))?;
    // The copy of a forwarder that was replaced still names it.
    if only_forwards && is_withheld {
        actions.clear();
    }
    Ok(Detail {
        row,
        freight: freight::stated(&pending, &subject, &records)?,
        twins: if_on_this_device(twin_jobs::find(&pending, &subject))?.flatten(),
        reported_place: position.map(|position| position.place),
        is_mode_unknown: match &view {
            View::Shipment(shipment) => stated_mode(&pending, shipment)?.is_none().then_some(true),
            _ => None,
        },
        is_cargo_unknown: match &view {
            View::Shipment(shipment) => has_unknown_cargo(workspace, shipment)?.then_some(true),
            _ => None,
        },
        received: first_received(workspace, &subject)?,
        expires: expiry::of(&pending, &subject)?.map(|day| day.to_string()),
        stocktaking: Stocktaking::of(&pending, &subject)?.if_any(),
        bought_in: contents::bought_in(workspace, &subject)?,
        supplier_numbers: contents::supplier_numbers(workspace, &view)?,
        copies: partner_files::links::copies(workspace, &subject)?,
        names,
        actions,
        owed: owed.map(PendingAction::into_reply).collect(),
        grants: Some(grants).filter(|grants| !grants.is_empty()),
        archived: workspace.node.is_archived(&subject)?.then_some(true),
        withheld: is_withheld.then_some(true),
        forwarded: only_forwards.then_some(true),
        inherited_recalls,
        source: match &view {
            View::Event(_) => import::files::source::source_file(workspace, records.first())?,
            _ => None,
        },
        conversation: messages::conversation(workspace, &subject, &view)?,
        amendment: amendment::initial_amendment(&entry.state, &records),
        view,
        timeline,
    })
}

/// A forwarder's page leaves out the packings and their voids.
fn names_lots(payload: &systems::Payload) -> bool {
    matches!(payload.voided().unwrap_or(payload), systems::Payload::Packed(_))
}

/// To its forwarder, a recall is one of the shipment.
fn inherited_recalls(
    workspace: &Workspace,
    subject: &Subject,
    is_forwarded: bool,
) -> Result<Vec<(String, RecallView)>> {
    let mut found = recalls::inherited_recalls(workspace, subject)?;
    for (source, _) in found.iter_mut().filter(|_| is_forwarded) {
        *source = subject.to_string();
    }
    Ok(found)
}

fn add_recalled_sources(
    workspace: &Workspace,
    recalls: &[(String, RecallView)],
    names: &mut BTreeMap<String, Row>,
) -> Result<()> {
    let sources: Vec<&String> = recalls.iter().map(|(source, _)| source).collect();
    for (source, row) in mentions::mentioned_rows(workspace, &[serde_json::json!(sources)])? {
        names.entry(source).or_insert(row);
    }
    Ok(())
}

/// Adds what the tables do not know.
fn complete_status(pending: &PendingView<'_>, row: &mut Row) -> Result<()> {
    billing::query::mark_cancelled(pending, row);
    trade::sales::deadline::show_deadline(pending, row);
    hide_unstated_place(pending, row);
    goods::supply_chain::recalls::recalled_rows::mark(pending, std::slice::from_mut(row))
}

/// Of the shipments that a page mentions, only an order shows the status.
fn show_working_status<'a>(
    pending: &PendingView<'_>,
    row: &mut Row,
    mentioned: impl Iterator<Item = &'a mut Row>,
) -> Result<()> {
    match row.subject_type() {
        SubjectType::Order => freight::rows::show_in_all(pending, mentioned),
        _ => freight::rows::show_on_page(pending, row),
    }
}

/// The product that a page is about, or offers.
fn shown_product<'a>(subject: &'a Subject, state: &'a State) -> Option<&'a Subject> {
    match state {
        State::Product(_) => Some(subject),
        State::Listing(listing) => listing.offered_product(),
        _ => None,
    }
}

/// All records of a subject as they were signed. `confirmed` saves reading them again.
fn page_timeline(
    pending: &PendingView<'_>,
    subject: &Subject,
    confirmed: Option<&[timeline::DecodedRecord]>,
) -> Result<Vec<TimelineEntry>> {
    let workspace = pending.workspace;
    let mut entries = match confirmed {
        Some(records) => timeline::build_entries(workspace, records)?,
        None => timeline::build_entries(workspace, &timeline::signed_history(workspace, subject)?)?,
    };
    for waiting in timeline::pending_entries(workspace, pending.outbox()?, subject)? {
        if let Some(id) = waiting.payload.void().map(|void| void.record.to_string())
            && let Some(original) = entries.iter_mut().find(|entry| entry.id == id)
        {
            (original.voided_by, original.corrected_by) = (Some(waiting.id.clone()), Some(waiting.id.clone()));
        }
        entries.push(waiting);
    }
    Ok(entries)
}

/// What is known of a lot or item whose records are withheld, and its row.
fn find_disclosed(workspace: &Workspace, subject: &Subject) -> Result<Option<(DisclosedGoods, Row)>> {
    if let Some(goods) = disclosed::view(workspace, subject)? {
        return Ok(Some((goods, names::row(workspace, subject)?)));
    }
    let Some(goods) = crate::sample::disclosed_instead(workspace, subject)? else {
        return Ok(None);
    };
    let mut row = names::row(workspace, subject)?;
    // The sample's tables have the owner's stock.
    row.quantity = None;
    Ok(Some((goods, row)))
}

/// The page of a lot or item whose records are withheld. All its recalls are in `inherited_recalls`.
fn open_disclosed(workspace: &Workspace, goods: DisclosedGoods, row: Row) -> Result<Detail> {
    let received = first_received(workspace, &goods.subject)?;
    let expires = expiry::of(&workspace.pending(), &goods.subject)?.map(|day| day.to_string());
    let stocktaking = Stocktaking::of(&workspace.pending(), &goods.subject)?.if_any();
    let inherited_recalls = disclosed::recalls(&goods);
    let mentioned = serde_json::json!([goods, goods.subject.owner(), row.shipment]);
    let view = View::Disclosed(Box::new(goods));
    let actions = Lookups::run(|lookups| {
        let viewer = Viewer {
            workspace,
            us: workspace.party(),
            is_owner: false,
            lookups,
        };
        hooks::available_actions(&view, &viewer)
    })?;
    Ok(Detail {
        row,
        names: mentions::mentioned_rows(workspace, &[mentioned])?,
        actions: actions.into_iter().map(action_reply).collect(),
        owed: Vec::new(),
        expires,
        stocktaking,
        reported_place: None,
        is_mode_unknown: None,
        is_cargo_unknown: None,
        freight: BTreeMap::new(),
        twins: None,
        copies: Vec::new(),
        bought_in: Vec::new(),
        received,
        supplier_numbers: Vec::new(),
        grants: None,
        withheld: None,
        forwarded: None,
        archived: None,
        inherited_recalls,
        source: None,
        conversation: None,
        amendment: None,
        view,
        timeline: Vec::new(),
    })
}

fn action_reply((kind, refused): AvailableAction) -> Action {
    Action {
        kind: kind.name().to_owned(),
        refused: refused.map(str::to_owned),
    }
}

/// Resolves a public code to the subject that claimed it first; that subject's view shows duplicate claims.
fn resolve_code(workspace: &Workspace, subject: Subject) -> Result<Subject> {
    let entry = workspace.node.entry(&subject)?;
    Ok(match entry.as_ref().map(|entry| &*entry.state) {
        Some(State::Code(code)) => code.claims.first().map_or(subject, |claim| claim.subject.clone()),
        _ => subject,
    })
}

/// The actions that the state allows our party; the rules decide when the form is validated.
fn allowed_actions(
    workspace: &Workspace,
    lookups: &Lookups,
    subject: &Subject,
    view: &View,
    state: &State,
) -> Vec<Action> {
    let us = workspace.party();
    let viewer = Viewer {
        workspace,
        us,
        is_owner: subject.owner() == Some(us),
        lookups,
    };
    let is_forwarder = matches!(state, State::Shipment(shipment) if shipment.is_forwarded_by(&us));
    let refusal = viewer.non_owner_refusal().filter(|_| !is_forwarder);
    let amend = amendment::amendment_kind(state).map(|kind| (kind, refusal));
    let list = hooks::available_actions(view, &viewer);
    let awaits_us = |open: &PendingConfirmation| match (&open.who, view) {
        // Orders are entered only on behalf of partners; the party linked to the partner confirms.
        (PartyRef::Partner(partner), View::Order(_)) => {
            let partner = lookups.value(workspace.confirmed_state(partner));
            partner.and_then(|partner| partner.linked_party()) == Some(us)
        }
        (who, _) => *who == PartyRef::Party(us),
    };
    let awaited = state.awaiting().iter().any(awaits_us);
    let confirmed = match view {
        View::Shipment(_) => KindId::ShipmentConfirmed,
        View::Order(_) => KindId::OrderConfirmed,
        _ => KindId::GoodsConfirmed,
    };
    // An order cannot be confirmed if its prices were not disclosed to us.
    let undisclosed = match view {
        View::Order(order) => order.prices.as_ref().and_then(|record| record.parse::<Hash>().ok()),
        _ => None,
    };
    let undisclosed = undisclosed
        .filter(|record| !private::readable_fields(workspace, record).is_ok_and(|open| open.contains_key("prices")));
    let confirm = awaited.then_some((confirmed, undisclosed.map(|_| "marketplace.prices")));
    let share = lookups.value(grants::share_action(workspace, subject));
    let all = list.into_iter().chain(amend).chain(confirm).chain(share);
    all.map(action_reply).collect()
}

calls!(
    /// The detail page of a subject.
    fn open(
        workspace: &Workspace,
        /// The subject.
        subject: Subject,
    ) -> Result<Detail> {
        open(workspace, subject)
    }
);
