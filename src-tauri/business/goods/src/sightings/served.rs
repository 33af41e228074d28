//! Answers the requests of `sealroad passport serve`: the page of a label, and the check of its hidden code.
//!
//! Each visit is recorded as a sighting of the unit. A buyer "claims" a unit by entering the code that is hidden on its
//! label; a second claim suggests that the label was copied.

use super::alarms::{Sighting, Source};
use super::store::Unit;
use super::types::{SerialAlarm, SightingAct as Act};
use crate::labels::address::LabelData;
use crate::labels::{self, codes};
use crate::passport;
use crate::passport::did_web::did_document;
use crate::passport::page::{PageData, ServerReport};
use crate::passport::page_cache::cached;
use crate::supply_chain::lot_identity::void_predecessors;
use crate::supply_chain::serial_numbers::{self, Made};
use base::error::Result;
use base::logging::warn_on_error;
use formats::gazetteer::territory::country_of_zone;
use ledger::Subject;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use workspace::open_ledger::Workspace;

/// Wrong codes for one unit, from all clients together, after which it accepts none until the period ends.
const MAX_GUESSES: u32 = 20;
const GUESS_PERIOD: Duration = Duration::from_secs(3_600);
/// Browsers that hide their time zone name this one.
const MASKING_ZONE: &str = "Atlantic/Reykjavik";

/// Who asks for a page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PassportVisit {
    /// Someone who has scanned a label.
    Person,
    /// A crawler or a link preview, which is no sighting.
    Robot,
    /// Someone who posts a form: a hidden code or a return request.
    Code,
}

/// A request to the public server. It holds nothing about the client.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PassportRequest {
    /// The path, percent-encoded.
    pub path: String,
    /// The query, without `?`.
    pub query: String,
    /// The posted form.
    pub body: String,
    /// Who asks.
    pub visit: PassportVisit,
}

/// The answer to a [`PassportRequest`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PassportReply {
    /// A passport, as HTML.
    Page(String),
    /// The page for an unknown label.
    Unknown(String),
    /// The script of the parcels' pages.
    Script(String),
    /// A posted form is not valid, or no more are taken.
    Refused,
    /// The DID document, the file of a certificate, or the receipt of a form.
    Json(serde_json::Value),
    /// A page has named its time zone.
    Noted,
    /// The path is no label.
    NotFound,
    /// The ledger is locked, or its validators cannot be reached.
    Unavailable,
}

/// The wrong codes entered for each unit, by its goods and serial number.
#[derive(Default)]
struct Guesses {
    by_unit: Mutex<BTreeMap<(Subject, String), GuessPeriod>>,
}

/// Begins with a unit's first wrong code.
struct GuessPeriod {
    start: Instant,
    wrong_codes: u32,
}

/// The value of a field in a query or a posted form.
fn field(form: &str, name: &str) -> Option<String> {
    let (_, value) = form_urlencoded::parse(form.as_bytes()).find(|(key, _)| key == name)?;
    Some(value.into_owned())
}

/// What a request says.
pub struct ParsedRequest {
    pub label: LabelData,
    zone: Option<String>,
    code: Option<String>,
    /// As the buyer states.
    was_code_covered: bool,
}

impl ParsedRequest {
    /// `None` if it names no label that could exist.
    pub fn parse(path: &str, query: &str, body: &str) -> Option<Self> {
        let label = LabelData::parse(&format!("{path}?{query}")).filter(|_| path.starts_with('/'))?;
        if !label.serial.as_deref().is_none_or(codes::is_serial) {
            return None;
        }
        Some(Self {
            label,
            zone: field(body, "zone").or_else(|| field(query, "zone")),
            code: field(body, "code"),
            was_code_covered: field(body, "new").is_some(),
        })
    }
}

/// Answers one request.
pub fn answer(workspace: &Workspace, request: &PassportRequest) -> Result<PassportReply> {
    if workspace.is_locked() {
        return Ok(PassportReply::Unavailable);
    }
    let path = request.path.as_str();
    if path.ends_with("/did.json") {
        return match labels::address::base_url(workspace)? {
            Some(base_url) => did_document(workspace, &base_url).map(PassportReply::Json),
            None => Ok(PassportReply::NotFound),
        };
    }
    // The file of a certificate is at `LABEL/files/HASH.json`.
    let of_file = path.strip_suffix(".json").and_then(|rest| rest.rsplit_once("/files/"));
    let (path, file) = of_file.map_or((path, None), |(label, hash)| (label, Some(hash)));
    let unknown = || passport::render(workspace, &PageData::default()).map(PassportReply::Unknown);
    let Some(parsed) = ParsedRequest::parse(path, &request.query, &request.body) else {
        // Browsers and crawlers ask for `favicon.ico` and `robots.txt`, which are no unknown labels.
        return if path.ends_with(".ico") || path.ends_with(".txt") {
            Ok(PassportReply::NotFound)
        } else {
            unknown()
        };
    };
    let goods = match parsed.label.find(workspace)? {
        Some(goods) if is_public(workspace, &goods)? => Some(goods),
        // Goods that are not public get the same answer as those that do not exist.
        _ => None,
    };
    if let Some(hash) = file {
        let content = goods.map_or(Ok(None), |goods| {
            passport::certificate_files::served(workspace, &goods, hash)
        })?;
        return Ok(content.map_or(PassportReply::NotFound, PassportReply::Json));
    }
    // A label of a lot that stayed on our old ledger is genuine, although this ledger lacks the lot.
    if let Some(notice) = passport::left_behind::served(workspace, &parsed.label, goods.is_some())? {
        return Ok(PassportReply::Page(notice));
    }
    goods.map_or_else(unknown, |goods| answer_label(workspace, &goods, &parsed, request.visit))
}

/// Whether we have labelled goods or a lot that they replace, or published their passport.
fn is_public(workspace: &Workspace, goods: &Subject) -> Result<bool> {
    if goods.owner() != Some(workspace.party()) {
        return Ok(false);
    }
    for labelled in void_predecessors(&workspace.pending(), goods)?.iter().chain([goods]) {
        if passport::published::is_published(workspace, labelled)? || serial_numbers::is_labelled(workspace, labelled)?
        {
            return Ok(true);
        }
    }
    Ok(false)
}

fn answer_label(
    workspace: &Workspace,
    goods: &Subject,
    request: &ParsedRequest,
    visit: PassportVisit,
) -> Result<PassportReply> {
    let serial = request.label.serial.as_deref();
    let made = serial
        .map(|serial| serial_numbers::made(workspace, goods, serial))
        .transpose()?;
    let unit = Unit {
        workspace,
        goods,
        serial: serial.unwrap_or_default(),
    };
    let country = (request.zone.as_deref().filter(|zone| *zone != MASKING_ZONE)).and_then(country_of_zone);
    let sighting = |act| Sighting::now(workspace, act, Source::Page, country);
    if visit != PassportVisit::Robot {
        // A full disk must not hide a recall.
        let recorded = unit.record(made != Some(Made::Never), sighting(Act::Scan));
        warn_on_error("record a sighting", recorded);
    }
    // The page's script makes this second request only to report the phone's time zone.
    if visit != PassportVisit::Code && request.zone.is_some() {
        return Ok(PassportReply::Noted);
    }
    // An item may have a recall of its own.
    let shown = match &made {
        Some(Made::AsItem(item)) => item,
        _ => goods,
    };
    if let Some(notice) = passport::moved::served(workspace, shown)? {
        return Ok(PassportReply::Page(notice));
    }
    let is_made = made.as_ref().is_some_and(Made::is_made);
    let mut report = ServerReport {
        asks_code: is_made && has_codes(workspace, goods),
        ..ServerReport::default()
    };
    if report.asks_code
        && let Some(code) = &request.code
    {
        let refusal = code_refusal(unit, code)?;
        let first_claim = unit.first(&[Act::Claim])?;
        if refusal.is_some() {
            report.code_result = refusal;
        } else {
            // A buyer may enter a code twice. That is a second claim only if the buyer has just uncovered the code.
            if first_claim.is_none() || request.was_code_covered {
                unit.record(is_made, sighting(Act::Claim))?;
            }
            report.code_result = Some(if first_claim.is_some() { "again" } else { "first" });
            report.first_day = first_claim.map(|time| time.to_string().chars().take(10).collect());
        }
    }
    add_proved_alarms(unit, &mut report)?;
    if passport::lacks_suppliers_recall(workspace, goods)? {
        report.alarms.push("suppliers-recall");
    }
    let mut data = page_data(workspace, goods, serial, made.as_ref())?;
    data.server = Some(report);
    passport::render(workspace, &data).map(PassportReply::Page)
}

/// Anybody can fake a scan, so buyers see only alarms that trusted sightings raise alone.
fn add_proved_alarms(unit: Unit<'_>, report: &mut ServerReport) -> Result<()> {
    let open = unit.open_alarms()?;
    if open.is_proved {
        report.is_copied = true;
        report.alarms.extend(open.alarms.iter().map(|alarm| match alarm {
            SerialAlarm::SecondClaim => "second-claim",
            SerialAlarm::SaleAfterDestruction => "sale-after-destruction",
            SerialAlarm::ImpossibleTravel => "impossible-travel",
            SerialAlarm::NeverMade => "never-made",
        }));
    }
    Ok(())
}

fn page_data(workspace: &Workspace, goods: &Subject, serial: Option<&str>, made: Option<&Made>) -> Result<PageData> {
    let lot = || cached(workspace, goods, || PageData::of(workspace, goods));
    match (serial, made) {
        (Some(serial), Some(Made::AsItem(item))) => {
            cached(workspace, item, || lot()?.for_serial(workspace, goods, serial))
        }
        (Some(serial), _) => lot()?.for_serial(workspace, goods, serial),
        (None, _) => lot(),
    }
}

/// Whether the lot's labels have hidden codes. If their secrets cannot be read, the answer is yes: entering a code then
/// fails, but the page and its recalls are still shown.
fn has_codes(workspace: &Workspace, goods: &Subject) -> bool {
    !serial_numbers::code_secrets(workspace, goods).is_ok_and(|secrets| secrets.is_empty())
}

/// Why a hidden code is refused; `None` if it is right.
fn code_refusal(unit: Unit<'_>, code: &str) -> Result<Option<&'static str>> {
    let guesses = unit.workspace.extension::<Guesses>();
    let key = (unit.goods.clone(), unit.serial.to_owned());
    let mut guesses = guesses.by_unit.lock();
    guesses.retain(|_, period| period.start.elapsed() < GUESS_PERIOD);
    if guesses
        .get(&key)
        .is_some_and(|period| period.wrong_codes >= MAX_GUESSES)
    {
        return Ok(Some("too-many"));
    }
    if serial_numbers::is_hidden_code(unit.workspace, unit.goods, unit.serial, code)? {
        return Ok(None);
    }
    let period = guesses.entry(key).or_insert_with(|| GuessPeriod {
        start: Instant::now(),
        wrong_codes: 0,
    });
    period.wrong_codes += 1;
    Ok(Some("wrong"))
}
