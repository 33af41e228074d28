//! Home: what needs me, what waits for others, what to watch.

use crate::App;
use crate::ahead::Ahead;
use crate::call::{Home, HomeEntry, OwnStanding, View};
use crate::error::UserError;
use crate::firm::Firm;
use crate::keys::{self, kit};
use crate::rooms::Column;
use crate::{carrying, desks, detail, drafts, names, rooms, sample, timeline};
use ledger::{Subject, Time};
use node::{RowPage, RowQuery};
use std::collections::{BTreeMap, BTreeSet};
use systems::parties::state::Mandate;
use systems::shared::goods::{LocalText, Who};
use systems::supply_chain::records::Hazard;
use systems::supply_chain::view::InspectionView;
use systems::view::Row;
use systems::{Payload, State};

/// Rows looked at per table: those that moved last …
const LOOKED: u32 = 200;
/// … and so many on which firms wait for each other.
const OPENED: u32 = 400;
/// A certificate is worth a look this long before it ends: 90 days.
const EXPIRING: i64 = 90 * 24 * 60 * 60 * 1000;
/// Drafts shown.
const DRAFTS: usize = 20;

pub(crate) fn entry(code: &str, row: Option<Row>, time: Option<String>, values: &[(&str, String)]) -> HomeEntry {
    HomeEntry {
        code: code.to_owned(),
        subject: row.as_ref().map(|row| row.subject.clone()),
        row,
        draft: None,
        time,
        values: values
            .iter()
            .map(|(name, value)| ((*name).to_owned(), value.clone()))
            .collect(),
        names: BTreeMap::new(),
    }
}

/// As [`entry`], about somebody.
fn about(code: &str, row: &Row, time: Option<String>, party: LocalText) -> HomeEntry {
    let mut line = entry(code, Some(row.clone()), time, &[]);
    line.names.insert("party".to_owned(), party);
    line
}

/// The three columns.
pub(crate) fn home(app: &App) -> Result<Home, UserError> {
    let firm = app.firm()?;
    let mut home = Home {
        now: Vec::new(),
        waiting: Vec::new(),
        watch: Vec::new(),
        thread: thread(&firm)?,
    };
    let now = firm.clock.now();
    shipments(&firm, now, &mut home)?;
    answers(&firm, OPENED, &mut home)?;
    goods(&firm, now, &mut home)?;
    home.watch.extend(rooms::marketplace::watched(&firm, now)?);
    key_ends(&firm, now, &mut home)?;
    recovery(&firm, &mut home)?;
    for draft in drafts::all(&firm.desk)?.into_iter().take(DRAFTS) {
        let mut line = entry("draft", None, Some(draft.changed), &[("kind", draft.kind)]);
        line.draft = Some(draft.id);
        home.now.push(line);
    }
    for (code, count) in desks::to_do(&firm)? {
        home.now.push(entry(code, None, None, &[("count", count.to_string())]));
    }
    let unsent = firm.node.outbox()?;
    if let Some(oldest) = unsent.first() {
        let time = Some(oldest.claimed().to_string());
        home.now
            .push(entry("unsent", None, time, &[("count", unsent.len().to_string())]));
    }
    Ok(home)
}

/// Subjects on which one firm waits for another's word.
const ANSWERED: [&str; 7] = [
    "order",
    "invoice",
    "contract",
    "filing",
    "inquiry",
    "guarantee",
    "finance",
];

/// What is open between us and others, what moved last first. Whoever keeps the whole ledger has everybody's.
fn between(firm: &Firm, types: &[&str], most: u32) -> Result<RowPage, UserError> {
    let query = RowQuery {
        types: types.iter().map(|of| (*of).to_owned()).collect(),
        reader: Some(firm.party()),
        open: true,
        sort: "at".to_owned(),
        descending: true,
        limit: most,
        now: firm.clock.now().to_string(),
        ..RowQuery::default()
    };
    Ok(firm.node.rows(&query)?)
}

/// As [`between`]; how much does not fit is told.
fn open(firm: &Firm, types: &[&str], most: u32, home: &mut Home) -> Result<Vec<Row>, UserError> {
    let page = between(firm, types, most)?;
    if page.total > most {
        let count = (page.total - most).to_string();
        home.watch.push(entry("further", None, None, &[("count", count)]));
    }
    Ok(page.rows)
}

/// Answers that we owe and those that we wait for, and what else the rooms have to tell of these subjects; `most` of them are opened.
pub(crate) fn answers(firm: &Firm, most: u32, home: &mut Home) -> Result<(), UserError> {
    let party = firm.party();
    let us = Who::Party(party);
    let ahead = Ahead::of(firm);
    // What another desktop has just handed over stands in no table.
    let mut subjects = ahead.founded("", most)?;
    for row in open(firm, &ANSWERED, most, home)? {
        let view = ahead.view(&names::subject(&row.subject)?)?;
        subjects.extend(view.map(|view| (row, view)));
    }
    for (row, view) in subjects {
        for owed in rooms::owed(&view) {
            let (code, other, column) = match (owed.by == us, owed.to == us) {
                (true, _) => ("answer-owed", &owed.to, &mut home.now),
                (_, true) => ("answer-awaited", &owed.by, &mut home.waiting),
                // We have a part in it, and others wait for each other.
                _ => continue,
            };
            let mut line = about(code, &row, owed.until, names::who(firm, other)?);
            line.values.insert("kind".to_owned(), owed.kind.to_owned());
            column.push(line);
        }
        for note in rooms::notes(&view, &party) {
            let mut line = about(note.code, &row, note.until, names::who(firm, &note.party)?);
            let values = note.values.into_iter().map(|(name, text)| (name.to_owned(), text));
            line.names.extend(values);
            match note.column {
                Column::Now => home.now.push(line),
                Column::Waiting => home.waiting.push(line),
                Column::Watch => home.watch.push(line),
            }
        }
    }
    Ok(())
}

fn newest(firm: &Firm, types: &[&str], chip: &str) -> Result<Vec<Row>, UserError> {
    carrying::newest(firm, types, chip, LOOKED)
}

fn shipments(firm: &Firm, now: Time, home: &mut Home) -> Result<(), UserError> {
    let we = Who::Party(firm.party());
    for row in open(firm, &["shipment"], LOOKED, home)? {
        let Some(View::Shipment(view)) = detail::view(firm, &names::subject(&row.subject)?)? else {
            continue;
        };
        if let Some(offer) = &view.offer {
            let time = Some(offer.at.time.to_string());
            if offer.to == we {
                let from = names::who(firm, &offer.from)?;
                home.now.push(about("offer-to-accept", &row, time, from));
            } else if offer.from == we {
                let to = names::who(firm, &offer.to)?;
                home.waiting.push(about("offer-unanswered", &row, time, to));
            }
        }
        let ours = [&view.holder, &view.consignor, &view.consignee].contains(&&we);
        if !ours {
            continue;
        }
        for exception in &view.exceptions {
            let code = serde_json::to_value(exception.code).ok();
            let code = code
                .as_ref()
                .and_then(|code| code.as_str())
                .unwrap_or_default()
                .to_owned();
            let values = [("exception", code), ("note", exception.note.clone())];
            home.watch.push(entry(
                "exception",
                Some(row.clone()),
                Some(exception.at.time.to_string()),
                &values,
            ));
        }
        let due = view.due.as_deref().and_then(|due| due.parse::<Time>().ok());
        let expected = view
            .expected
            .as_deref()
            .and_then(|expected| expected.parse::<Time>().ok());
        match due {
            Some(due) if due < now => home.watch.push(entry("late", Some(row.clone()), view.due.clone(), &[])),
            Some(due) if expected.is_some_and(|expected| expected > due) => {
                home.watch.push(entry(
                    "will-be-late",
                    Some(row.clone()),
                    view.expected.clone(),
                    &[("due", due.to_string())],
                ));
            }
            _ => {}
        }
    }
    Ok(())
}

fn goods(firm: &Firm, now: Time, home: &mut Home) -> Result<(), UserError> {
    let lots = newest(firm, &["lot"], "all")?;
    for row in newest(firm, &["product", "lot", "item"], "recalled")? {
        let subject = names::subject(&row.subject)?;
        if had(firm, &subject)? || had_some(firm, &subject, &lots)? {
            let recalls = match detail::view(firm, &subject)? {
                Some(View::Product(view)) => view.recalls,
                Some(View::Lot(view)) => view.recalls,
                Some(View::Item(view)) => view.recalls,
                _ => Vec::new(),
            };
            let mut line = entry("recall", Some(row.clone()), Some(row.at.clone()), &[]);
            if recalls.iter().any(|recall| recall.hazard == Hazard::Serious) {
                line.values.insert("hazard".to_owned(), "serious".to_owned());
            }
            home.watch.push(line);
        }
    }
    for row in lots {
        let subject = names::subject(&row.subject)?;
        let Some(View::Lot(lot)) = detail::view(firm, &subject)? else {
            continue;
        };
        let Some(until) = expiring(&lot.inspections, now) else {
            continue;
        };
        if had(firm, &subject)? {
            home.watch
                .push(entry("certificate-expiring", Some(row), Some(until.to_string()), &[]));
        }
    }
    Ok(())
}

/// Whether we made goods, or had a part in a shipment of them. Whoever keeps the whole ledger has everybody's.
fn had(firm: &Firm, goods: &Subject) -> Result<bool, UserError> {
    let us = firm.party();
    if goods.owner() == Some(us) {
        return Ok(true);
    }
    let mut shipments = BTreeSet::new();
    for heard in timeline::history(firm, goods)? {
        match &heard.payload {
            Payload::LotMade(made) if made.maker == Some(Who::Party(us)) => return Ok(true),
            Payload::Packed(packed) => {
                shipments.insert(packed.shipment.clone());
            }
            // A lot does not hear where the pieces go that were singled out of it.
            Payload::SerialMade(_) => {
                let pieces = heard.stored.record.subjects().iter();
                let sent = pieces.filter_map(|piece| match &*firm.state(piece)? {
                    State::Serial(piece) => piece.shipment().cloned(),
                    _ => None,
                });
                shipments.extend(sent);
            }
            _ => {}
        }
    }
    Ok(shipments.iter().any(|shipment| carried(firm, shipment)))
}

/// Whether we send, hold or receive a shipment, or bought or sold what it carries.
fn carried(firm: &Firm, shipment: &Subject) -> bool {
    let us = firm.party();
    let traded = |order: &Subject| {
        let state = firm.state(order);
        let order = state.as_deref().and_then(State::order);
        order.is_some_and(|order| order.other(&us).is_some())
    };
    let state = firm.state(shipment);
    let shipment = state.as_deref().and_then(State::shipment);
    shipment.is_some_and(|shipment| {
        let sides = [shipment.consignor, shipment.holder, shipment.consignee];
        sides.contains(&&Who::Party(us)) || shipment.tells.iter().any(traded)
    })
}

/// Whether a product stands on an order of ours, or we had one of these lots of it.
fn had_some(firm: &Firm, product: &Subject, lots: &[Row]) -> Result<bool, UserError> {
    if !product.as_str().starts_with("product:") {
        return Ok(false);
    }
    for row in between(firm, &["order"], OPENED)?.rows {
        let state = firm.state(&names::subject(&row.subject)?);
        let order = state.as_deref().and_then(State::order);
        if order.is_some_and(|order| order.lines.iter().any(|line| line.product == *product)) {
            return Ok(true);
        }
    }
    for row in lots {
        let lot = names::subject(&row.subject)?;
        let is_of_it = firm.state(&lot).is_some_and(|state| state.links().contains(product));
        if is_of_it && had(firm, &lot)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The end of the newest certificate, when it comes within 90 days or is past.
fn expiring(inspections: &[InspectionView], now: Time) -> Option<Time> {
    let newest = inspections
        .iter()
        .find_map(|inspection| inspection.certificate.as_ref())?;
    (newest.valid_until <= now.plus_millis(EXPIRING)).then_some(newest.valid_until)
}

/// Keys that soon speak no more, or have just ceased to. It warns and locks nobody out: whoever grants can grant anew.
fn key_ends(firm: &Firm, now: Time, home: &mut Home) -> Result<(), UserError> {
    let Some(state) = keys::state(firm, &firm.acting().party)? else {
        return Ok(());
    };
    let days = i64::from(keys::SOON_DAYS) * 24 * 60 * 60 * 1000;
    let ended = |mandate: &&Mandate| {
        let ended = mandate
            .until
            .is_some_and(|until| until < now && now.plus_millis(-days) <= until);
        let again = |other: &Mandate| other.key == mandate.key && other.stands(now);
        ended && mandate.revoked.is_none() && !state.keys.iter().any(again)
    };
    let ending = state
        .expiring(now, keys::SOON_DAYS)
        .into_iter()
        .map(|mandate| ("key-expiring", mandate));
    let ended = state.keys.iter().filter(ended).map(|mandate| ("key-expired", mandate));
    for (code, mandate) in ending.chain(ended) {
        let values = [("label", mandate.label.clone()), ("key", mandate.key.to_string())];
        let until = mandate.until.map(|until| until.to_string());
        home.watch.push(entry(code, None, until, &values));
    }
    Ok(())
}

/// That the key here cannot speak, and what is left to do about the recovery kit, said to who holds the root key.
fn recovery(firm: &Firm, home: &mut Home) -> Result<(), UserError> {
    let acting = firm.acting();
    if let Some(own) = keys::own(firm)?.filter(|_| !firm.is_sample()) {
        let code = match own.standing {
            OwnStanding::Waiting => Some("key-waiting"),
            OwnStanding::Ended => Some("key-ended"),
            OwnStanding::Root | OwnStanding::Granted => None,
        };
        home.now.extend(code.map(|code| entry(code, None, None, &[])));
    }
    let Some(state) = keys::state(firm, &acting.party)?.filter(|_| !firm.is_sample()) else {
        return Ok(());
    };
    if state.root_key() != firm.public(&acting.key).as_ref() {
        return Ok(());
    }
    let kits = kit::kept(firm)?;
    if kit::lies_about(&state, &kits) {
        home.now.push(entry("kit-file", None, None, &[]));
    }
    match state.kit_key() {
        None => home.watch.push(entry("kit-missing", None, None, &[])),
        Some(key) if !kit::is_tried(&kits, key) => home.watch.push(entry("kit-untried", None, None, &[])),
        Some(_) => {}
    }
    Ok(())
}

fn thread(firm: &Firm) -> Result<Option<HomeEntry>, UserError> {
    let Some(next) = sample::next_step(firm)? else {
        return Ok(None);
    };
    let row = names::row(firm, &next.from)?;
    let party = names::row(firm, &Subject::party(&next.party))?;
    let mut line = about(next.code, &row, None, party.name);
    line.values = BTreeMap::from([
        ("shoes".to_owned(), next.party.to_string()),
        ("place".to_owned(), next.place.to_string()),
        ("of".to_owned(), next.of.to_string()),
        ("kind".to_owned(), next.payload.kind().without_form().to_owned()),
        ("body".to_owned(), next.payload.body().to_string()),
    ]);
    if !next.private.is_empty() {
        line.values
            .insert("private".to_owned(), serde_json::json!(next.private).to_string());
    }
    Ok(Some(line))
}
