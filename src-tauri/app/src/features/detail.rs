//! Builds a subject's detail page: its view, history and available actions.

use super::import;
use crate::App;
use crate::api::{Action, Detail, View};
use crate::business::{self, marketplace};
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, UserError};
use crate::query::pending::{PendingSubject, PendingView};
use crate::query::timeline::{self, DecodedRecord};
use crate::query::{names, recalls};
use crate::records::private;
use ledger::{Hash, Party, Subject};
use node::RowQuery;
use systems::logistics::view::{ShipmentView, Stage};
use systems::parties::view::PartyView;
use systems::shared::goods::PartyRef;
use systems::shared::state_parts::PendingConfirmation;
use systems::{Entry, RuleSet, State, view};

/// Maximum parties in a pick list.
const MAX_PARTIES: u32 = 500;

/// The view of a subject with its pending records applied.
pub(crate) fn view_with_pending(workspace: &Workspace, subject: &Subject) -> Result<Option<View>, UserError> {
    PendingView::new(workspace).view(subject)
}

/// The detail page of a subject.
pub(crate) fn open(app: &App, subject: &str) -> Result<Detail, UserError> {
    let workspace = app.workspace()?;
    let subject = names::parse_subject(subject)?;
    let subject = resolve_code(&workspace, subject)?;
    let unknown = || {
        UserError::new(ErrorCode::UnknownSubject)
            .at("subject")
            .with("value", &subject)
    };
    let pending = PendingView::new(&workspace);
    let Some(found) = pending.find_with_outbox(&subject)? else {
        // Request it, so that a user who was referred to it, such as a contract's guarantor, sees it once the
        // validators respond.
        workspace.request_subjects(vec![subject.clone()])?;
        return Err(unknown());
    };
    let PendingSubject {
        entry,
        records,
        confirmed,
    } = found;
    let mut view = build_view(&pending, &subject, &entry, &records)?.ok_or_else(unknown)?;
    if let View::Order(order) = &mut view {
        crate::business::marketplace::actions::fill_packed_quantities(&workspace, order)?;
    }
    let mut timeline = timeline::entries(&workspace, records.get(..confirmed).unwrap_or_default())?;
    timeline.extend(timeline::pending_entries(&workspace, pending.outbox()?, &subject)?);
    let json = |value: Result<serde_json::Value, serde_json::Error>| value.unwrap_or_default();
    let mentioned = [json(serde_json::to_value(&view)), json(serde_json::to_value(&timeline))];
    let mut row = names::row(&workspace, &subject)?;
    let mut names = names::mentioned_rows(&workspace, &mentioned)?;
    let product = match &*entry.state {
        State::Product(_) => Some(&subject),
        State::Listing(listing) => listing.offered_product(),
        _ => None,
    };
    let recalled = workspace.node.with_outbox(|tables| {
        names::refresh(&workspace, tables, names.values_mut().chain([&mut row]))?;
        product.map_or(Ok(Vec::new()), |product| tables.recalled_goods(product))
    })?;
    let inherited_recalls = match product {
        Some(product) => recalls::affecting_goods(&workspace, product, &recalled)?,
        None => recalls::inherited(&workspace, &subject)?,
    };
    let sources: Vec<&String> = inherited_recalls.iter().map(|(source, _)| source).collect();
    for (source, row) in names::mentioned_rows(&workspace, &[serde_json::json!(sources)])? {
        names.entry(source).or_insert(row);
    }
    Ok(Detail {
        row,
        names,
        actions: actions(&workspace, &subject, &view, &entry.state),
        owed: business::pending_actions(&view)
            .into_iter()
            .map(business::PendingAction::into_reply)
            .collect(),
        inherited_recalls,
        source: match &view {
            View::Event(_) => import::source(&workspace, records.first())?,
            _ => None,
        },
        amendment: crate::query::amendment::initial(&entry.state, &records),
        view,
        timeline,
    })
}

/// Resolves a public code to the subject that claimed it first; that subject's view shows duplicate claims.
fn resolve_code(workspace: &Workspace, subject: Subject) -> Result<Subject, UserError> {
    let entry = workspace.node.entry(&subject)?;
    Ok(match entry.as_ref().map(|entry| &*entry.state) {
        Some(State::Code(code)) => code.claims.first().map_or(subject, |claim| claim.subject.clone()),
        _ => subject,
    })
}

/// The records from which a subject's view is built.
pub(crate) fn view_records(
    workspace: &Workspace,
    subject: &Subject,
    entry: &Entry,
) -> Result<Vec<DecodedRecord>, UserError> {
    match &*entry.state {
        State::Listing(listing) => marketplace::listing_history(workspace, subject, entry, listing),
        _ => timeline::history(workspace, subject),
    }
}

/// Builds the view of a subject from its entry and records.
pub(crate) fn build_view(
    pending: &PendingView<'_>,
    subject: &Subject,
    entry: &Entry,
    records: &[DecodedRecord],
) -> Result<Option<View>, UserError> {
    let committed: Vec<_> = records.iter().map(DecodedRecord::as_committed).collect();
    let now = pending.workspace.clock.now();
    let lookup = |subject: &Subject| pending.state(subject);
    Ok(match &*entry.state {
        State::Product(_) => view::product(subject, entry, &committed).map(View::Product),
        State::Lot(_) => view::lot(subject, entry, &committed).map(View::Lot),
        State::Serial(_) => view::serial(subject, entry, &committed, &lookup).map(View::Item),
        State::Shipment(_) => view::shipment(subject, entry, &committed).map(View::Shipment),
        State::Party(_) => view::party(subject, entry, &committed).map(View::Party),
        State::Partner(_) => view::party(subject, entry, &committed).map(View::Partner),
        State::Event(_) => view::event(subject, entry, &committed).map(View::Event),
        State::Listing(_) => view::listing(subject, entry, &committed, now, &lookup)
            .map(Box::new)
            .map(View::Listing),
        State::Certificate(_) => view::certificate(subject, entry, &committed, now).map(View::Certificate),
        State::Review(_) => view::reviews(&committed).pop().map(View::Review),
        State::Order(_) => view::order(subject, entry, &committed, now).map(View::Order),
        State::Invoice(_) => view::invoice(subject, &committed, now).map(View::Invoice),
        State::Contract(_) => view::contract(subject, entry, &committed, now, &lookup).map(View::Contract),
        State::Filing(_) => view::filing(subject, entry, &committed, now)
            .map(Box::new)
            .map(View::Filing),
        State::Credit(_) => view::credit_file(subject, entry, &committed, now).map(View::Credit),
        State::Inquiry(_) => view::inquiry(&committed, now).map(View::Inquiry),
        State::Guarantee(_) => view::guarantee(subject, entry, now, &lookup).map(View::Guarantee),
        State::Finance(_) => view::finance(subject, entry, now, &lookup).map(View::Finance),
        State::Code(_) | State::Member(_) | State::Validators(_) | State::Validator(_) => None,
    })
}

/// The view of one subject.
pub(crate) fn view(workspace: &Workspace, subject: &Subject) -> Result<Option<View>, UserError> {
    let Some(entry) = workspace.node.entry(subject)? else {
        return Ok(None);
    };
    let records = view_records(workspace, subject, &entry)?;
    build_view(&PendingView::new(workspace), subject, &entry, &records)
}

/// A party or partner as the screens show it.
pub(crate) fn party_view(workspace: &Workspace, subject: &Subject) -> Result<Option<PartyView>, UserError> {
    Ok(match view(workspace, subject)? {
        Some(View::Party(view) | View::Partner(view)) => Some(view),
        _ => None,
    })
}

/// Parties and partners for pick lists.
pub(crate) fn parties(app: &App) -> Result<Vec<PartyView>, UserError> {
    let workspace = app.workspace()?;
    let query = RowQuery {
        type_filter: vec!["party".to_owned(), "partner".to_owned()],
        sort: "name".to_owned(),
        limit: MAX_PARTIES,
        ..RowQuery::default()
    };
    let mut views = Vec::new();
    let rows = workspace.node.rows(&query)?.rows;
    for row in rows.iter().filter(|row| row.status != "archived") {
        views.extend(party_view(&workspace, &names::parse_subject(&row.subject)?)?);
    }
    Ok(views)
}

/// The actions that the state allows our party; the rules decide when the form is validated.
fn actions(workspace: &Workspace, subject: &Subject, view: &View, state: &State) -> Vec<Action> {
    let us = workspace.identity().party;
    let owner = subject.owner() == Some(us);
    let owner_only = if owner { None } else { Some("shared.not-yours") };
    let too_early = (workspace.node.rule_status().current < RuleSet::Two).then_some("shared.rule-set");
    let amend = crate::query::amendment::kind(state).map(|kind| (kind, owner_only.or(too_early)));
    let list: Vec<(&str, Option<&str>)> = match view {
        View::Product(product) => [
            ("supply-chain.lot-made", None),
            ("supply-chain.inspected", None),
            ("supply-chain.recalled", owner_only),
        ]
        .into_iter()
        .chain(marketplace::product_action(product, owner))
        .collect(),
        View::Lot(_) => vec![
            ("supply-chain.serial-made", owner_only),
            ("supply-chain.processed", None),
            ("supply-chain.inspected", None),
            ("supply-chain.corrected", owner_only),
            ("supply-chain.recalled", owner_only),
            ("logistics.shipment-planned", None),
        ],
        View::Item(_) => {
            vec![
                ("supply-chain.inspected", None),
                ("supply-chain.corrected", owner_only),
                ("supply-chain.recalled", owner_only),
            ]
        }
        View::Shipment(shipment) => shipment_actions(shipment, us, owner),
        View::Party(_) => vec![
            ("parties.updated", owner_only),
            ("parties.mandate-granted", owner_only),
            ("parties.mandate-revoked", owner_only),
            ("credit.inquired", owner.then_some("credit.own-report")),
        ],
        View::Event(_) => vec![],
        View::Partner(_) => vec![("parties.partner-linked", owner_only)],
        View::Listing(listing) => marketplace::listing_actions(workspace, listing, &us),
        _ => business::actions(view, &us),
    };
    let action = |(kind, refused): (&str, Option<&str>)| Action {
        kind: kind.to_owned(),
        refused: refused.map(str::to_owned),
    };
    let awaits_us = |open: &PendingConfirmation| match (&open.who, view) {
        // Orders are entered only on behalf of partners; the party linked to the partner confirms.
        (PartyRef::Partner(partner), View::Order(_)) => {
            let partner = workspace.node.entry(partner).ok().flatten();
            partner.and_then(|partner| partner.state.linked_party()) == Some(us)
        }
        (who, _) => *who == PartyRef::Party(us),
    };
    let awaited = state.awaiting().iter().any(awaits_us);
    let confirmed = match view {
        View::Shipment(_) => "logistics.confirmed",
        View::Order(_) => "marketplace.confirmed",
        _ => "supply-chain.confirmed",
    };
    // An order cannot be confirmed if its prices were not disclosed to us.
    let undisclosed = match view {
        View::Order(order) => order.prices.as_ref().and_then(|record| record.parse::<Hash>().ok()),
        _ => None,
    };
    let undisclosed = undisclosed
        .filter(|record| !private::readable_fields(workspace, record).is_ok_and(|open| open.contains_key("prices")));
    let confirm = awaited.then_some((confirmed, undisclosed.map(|_| "marketplace.prices")));
    list.into_iter().chain(amend).chain(confirm).map(action).collect()
}

fn shipment_actions(shipment: &ShipmentView, us: Party, owner: bool) -> Vec<(&'static str, Option<&'static str>)> {
    let we = PartyRef::Party(us);
    let holds = shipment.holder == we || (owner && matches!(shipment.holder, PartyRef::Partner(_)));
    let custody = if holds { None } else { Some("logistics.custody") };
    let stage = |allowed: &[Stage]| {
        if allowed.contains(&shipment.stage) {
            None
        } else {
            Some("logistics.stage")
        }
    };
    let closed = shipment.offer.as_ref().map(|_| "logistics.offer-open");
    let moves = |allowed: &[Stage]| custody.or(stage(allowed)).or(closed);
    let resting = [Stage::Packed, Stage::AtPlace];
    let offered = match &shipment.offer {
        None => Some("logistics.offer-gone"),
        Some(offer) if offer.to == we => None,
        Some(_) => Some("logistics.offer-not-to-you"),
    };
    let may_end = if shipment.offer.is_some() && holds {
        None
    } else {
        offered
    };
    let is_involved = [&shipment.holder, &shipment.consignor, &shipment.consignee].contains(&&we) || owner;
    let not_involved = if is_involved { None } else { Some("logistics.stranger") };
    let open = if shipment.exceptions.is_empty() {
        Some("logistics.exception-unknown")
    } else {
        not_involved
    };
    vec![
        ("logistics.packed", moves(&[Stage::Planned, Stage::Packed])),
        ("logistics.departed", moves(&resting)),
        ("logistics.arrived", moves(&[Stage::UnderWay])),
        ("logistics.handover-offered", moves(&resting)),
        ("logistics.handover-accepted", offered),
        ("logistics.handover-ended", may_end),
        (
            "logistics.custody-stated",
            if owner {
                stage(&resting).or(closed)
            } else {
                Some("logistics.custody-statement")
            },
        ),
        ("logistics.delivered", moves(&[Stage::AtPlace])),
        ("logistics.exception-raised", not_involved),
        ("logistics.exception-resolved", open),
        (
            "logistics.corrected",
            if shipment.movements.iter().any(|one| one.author == us.to_string()) {
                None
            } else {
                Some("logistics.correct-not-yours")
            },
        ),
    ]
}
