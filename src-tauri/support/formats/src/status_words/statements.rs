//! Fills each clause's place, date and conveyance, and checks that the clauses of a text agree.

use super::StatusKind::{self, *};
use super::clauses::{self, Clause};
use super::lexer::{Token, senses_of};
use super::senses::*;
use super::{PlaceRole, Statement, final_status, is_nearby, meaning};
use crate::places;
use systems::shared::goods::Mode;

/// Events that cannot both have happened at the one time of a row.
const OPPOSITES: [(StatusKind, StatusKind); 12] = [
    (Departed, Arrived),
    (Departed, Delivered),
    (Departed, Discharged),
    (Departed, Rolled),
    (Loaded, Rolled),
    (Loaded, Discharged),
    (GateIn, GateOut),
    (Held, Released),
    (Held, Delivered),
    (CarrierHeld, CarrierReleased),
    (EmptyPickedUp, EmptyReturned),
    (Eta, Etd),
];

/// The prepositions after which a place is not that of the event.
const fn elsewhere(kind: StatusKind) -> Senses {
    match kind {
        Arrived | Eta | Delivered | GateIn | EmptyReturned | Discharged => FROM | VIA,
        _ => TO | VIA,
    }
}

/// The clause as an event of this kind; none if it has several places or dates for it.
pub(super) fn fill(text: &str, clause: &Clause, kind: StatusKind) -> Option<Statement> {
    let with = |senses: Senses| clause.governed().filter(move |(_, token)| token.has(senses));
    let (mut others, mut own): (Vec<_>, Vec<_>) = with(PLACE).partition(|(link, _)| link.has(elsewhere(kind)));
    if let [(_, from), (link, to)] = own[..]
        && (link.has(TO) || ["-", "/", "–"].contains(&text[from.span.end..to.span.start].trim()))
    {
        others.push(own.remove(usize::from(elsewhere(kind).has(TO))));
    }
    let place = |token: &Token| places::parse(token.text(text), false).0;
    let dates: Vec<_> = with(DATE)
        .filter(|(link, _)| !(link.has(FROM) && clause.has(CHANGE | DELAY)))
        .collect();
    let date = dates.first().map(|(_, token)| {
        // The closing point of `20.12.` says that the day comes first.
        let is_german = text[token.span.end..].starts_with('.') && token.text(text).matches('.').count() == 1;
        &text[token.span.start..token.span.end + usize::from(is_german)]
    });
    // `Delivered 3/5` may count pieces.
    let is_share = kind == Delivered
        && dates
            .iter()
            .any(|(link, token)| *link == 0 && token.text(text).matches('/').count() == 1);
    if kind != Other
        && (dates.len() > 1
            || is_share
            || own
                .windows(2)
                .any(|pair| !is_nearby(&place(pair[0].1), &place(pair[1].1))))
    {
        return None;
    }
    let roles = [
        (RELAY, PlaceRole::Transshipment),
        (ORIGIN, PlaceRole::Loading),
        (DISCHARGE_PORT, PlaceRole::Discharge),
        (DESTINATION, PlaceRole::Final),
    ];
    let here = clause.not_after(elsewhere(kind));
    let modes = [
        (SEA, Mode::Vessel),
        (RAIL, Mode::Rail),
        (AIR, Mode::Air),
        (ROAD, Mode::Truck),
    ];
    let vessel = with(VESSEL)
        .filter(|(link, _)| !(link.has(FROM) && matches!(kind, Rolled | Transloaded)))
        .last();
    let numbered = clause.tokens.windows(2).find(|pair| {
        pair[1].has(ID) && (pair[0].has(RAIL) || (pair[0].has(AIR) && pair[1].text(text).contains(char::is_alphabetic)))
    });
    Some(Statement {
        kind,
        place: own.first().map(|(_, token)| token.text(text).to_owned()),
        other_place: others.first().map(|(_, token)| token.text(text).to_owned()),
        role: roles
            .iter()
            .find(|(sense, _)| here.has(*sense) && !here.has(HUB) && kind != Delivered)
            .map(|(_, role)| *role),
        // The date of a roll or a booking is that of the vessel.
        date: date
            .filter(|_| !matches!(kind, Other | Rolled | Booked) && (kind.is_forecast() || !clause.has(UNTIL)))
            .map(str::to_owned),
        conveyance: vessel
            .map(|(_, token)| token)
            .or(numbered.map(|pair| &pair[1]))
            .map(|token| token.text(text).to_owned()),
        mode: modes
            .iter()
            .find(|(sense, _)| clause.has(*sense))
            .map(|(_, mode)| *mode),
        is_actual: clause.has(ACTUAL),
        is_past: clause.has(PAST | ACTUAL),
        is_minor: clause.has(MINOR),
    })
}

/// Adds a statement, or completes the same one in another language.
fn add(statements: &mut Vec<Statement>, new: Statement) -> Option<()> {
    let is_same = |known: &&mut Statement| known.kind == new.kind && (known.date.is_none() || new.date.is_none());
    let Some(known) = statements.iter_mut().find(is_same) else {
        statements.push(new);
        return Some(());
    };
    if let (Some(first), Some(second)) = (&known.place, &new.place)
        && !is_nearby(&places::parse(first, false).0, &places::parse(second, false).0)
    {
        return None;
    }
    known.place = known.place.take().or(new.place);
    known.other_place = known.other_place.take().or(new.other_place);
    known.date = known.date.take().or(new.date);
    known.conveyance = known.conveyance.take().or(new.conveyance);
    known.role = known.role.or(new.role);
    Some(())
}

/// A delivery ends the journey, so no word of any clause may point elsewhere.
fn casts_doubt_on_delivery(text: &str, tokens: &[Token]) -> bool {
    let doubts = NOT | CANCEL | PERHAPS | CONDITION | PARTIAL | TRANSIT | GONE | BACK | RELAY | LOAD | STUFF;
    senses_of(tokens).has(doubts)
        || !final_status::is_plain(text, tokens)
        || final_status::may_be_present_tense(text, tokens)
}

/// The events of a text, or one `Other`; none if it is not understood.
pub(super) fn read(text: &str, tokens: Vec<Token>) -> Option<Vec<Statement>> {
    let whole = senses_of(&tokens);
    let says_nothing = !whole
        .has(!(FILLER | GERMAN | BREAK | PAST | DONE | AGREED | ID | DISCHARGE_PORT | PREPOSITION))
        || !text.contains(char::is_alphabetic);
    if whole.has(UNKNOWN) || says_nothing {
        return None;
    }
    let is_delivery_doubtful = casts_doubt_on_delivery(text, &tokens);
    let clauses = clauses::split(tokens);
    let mut statements = Vec::<Statement>::new();
    let mut affirmed = Senses::MIN;
    let mut denied = Senses::MIN;
    for clause in &clauses {
        let kind = meaning::kind(clause, whole)?;
        let statement = fill(text, clause, kind)?;
        if kind != Other && !kind.is_forecast() {
            affirmed |= clause.senses;
        } else if !clause.has(TOPIC | DATE | PLACE | EMPTY) {
            denied |= clause.senses;
        }
        if kind == Released && meaning::is_by_carrier(clause) {
            clause.has(AND).then_some(())?;
            add(
                &mut statements,
                Statement {
                    kind: CarrierReleased,
                    ..statement.clone()
                },
            )?;
        }
        // Beside anything else, the row's time is not that of a forecast.
        let is_alone = clauses.iter().all(|other| other.has(ESTIMATE | FREE_DAY));
        if kind != Other && (!kind.is_forecast() || statement.date.is_some() || is_alone) {
            add(&mut statements, statement)?;
        }
    }
    let has = |kind: StatusKind| {
        statements
            .iter()
            .any(|statement| statement.kind == kind && statement.date.is_none())
    };
    // `Released for delivery` does not say by whom.
    let is_vague = has(Released)
        && clauses.len() > 1
        && !affirmed.has(CUSTOMS | HOLD)
        && !whole.has(INSPECT)
        && (denied.has(TO) || !affirmed.has(CLEAR));
    let is_conditional = affirmed.has(FREEING | CLEARANCE)
        && !has(Held)
        && !has(CarrierHeld)
        && clauses.iter().skip(1).any(meaning::is_proviso);
    // `Vessel sailed, cargo not loaded`
    let is_left_behind = affirmed.has(DEPART | ARRIVE) && denied.has(LOAD) && denied.has(NOT | FAIL | CANCEL);
    let is_delivery = statements.iter().any(|statement| statement.kind == Delivered);
    if is_vague
        || (is_delivery && is_delivery_doubtful)
        || is_conditional
        || is_left_behind
        || (affirmed & denied).has(DEPART | ARRIVE | DELIVER)
        || OPPOSITES.iter().any(|(a, b)| has(*a) && has(*b))
    {
        return None;
    }
    complete(text, &clauses, whole, statements)
}

/// Adds what other clauses say, as in `Rolled, new vessel EVER ACE` and `Arrived at Hamburg and discharged`.
fn complete(text: &str, clauses: &[Clause], whole: Senses, mut statements: Vec<Statement>) -> Option<Vec<Statement>> {
    let first = fill(text, clauses.first()?, Other)?;
    let vessel = clauses
        .iter()
        .skip(1)
        .flat_map(|clause| &clause.tokens)
        .rfind(|token| token.has(VESSEL));
    for statement in statements
        .iter_mut()
        .filter(|statement| !statement.kind.is_forecast() && statement.date.is_none())
    {
        if statement.kind == Rolled && vessel.is_some() {
            statement.conveyance = vessel.map(|token| token.text(text).to_owned());
        }
        if statement.place.is_none() && statement.other_place.is_none() && clauses[0].has(ARRIVE | DISCHARGE) {
            statement.place.clone_from(&first.place);
        }
    }
    if statements.is_empty() {
        // The place of what has not happened is not where the cargo is.
        let place = first
            .place
            .filter(|_| !whole.has(UNREAL | ESTIMATE | DELAY | FROM | SPAN));
        statements.push(Statement {
            place,
            ..Statement::default()
        });
    }
    Some(statements)
}
