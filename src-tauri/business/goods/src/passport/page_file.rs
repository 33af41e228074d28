//! Writes a passport's HTML, and checks that a passport file has not been edited.
//!
//! The page's verifier is too small for the gazetteer and the tariff, so it gets the entries that the evidence needs as
//! a second script. The page's security policy has the hash of each script, and a browser runs no edited one.

use super::page::PageData;
use super::types::PageMatch;
use super::{journey, witnesses};
use crate::data_sheets::publication::PublicRows;
use crate::labels::address::parse_base_url;
use crate::publications;
use base::assets;
use base::convert::{decode_base64, encode_base64};
use base::error::{ErrorCode, Result, UserError};
use formats::gazetteer::GazetteerEntry;
use formats::tariff;
use ledger::Hash;
use ledger::disclosure::Disclosure;
use serde::Serialize;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use systems::projection::AttestedFacts;
use systems::shared::places::localised_name;
use systems::shared::state_parts::StoredPlace;

/// What precedes the data in the page, which is built with `{}` there.
const DATA_START: &str = r#"<script type="application/json" id="passport-data">"#;
const PROGRAM_START: &str = r#"<script type="module">"#;
/// The public labels of the templates in the page's further languages, by their English text.
const LABELS: &str = include_str!("../../../../../assets/consumers/data-sheet-labels.json");
const SCRIPT_END: &str = "</script";

/// JSON without `<`, so that no text can end its script element.
fn script_json(value: &impl Serialize) -> Result<String> {
    let json = serde_json::to_string(value).map_err(UserError::bad_reply)?;
    Ok(json.replace('<', "\\u003c"))
}

fn place(locode: &str) -> Option<Value> {
    let place = GazetteerEntry::from_code(locode)?.to_place();
    let stored = StoredPlace {
        gln: None,
        locode: place.locode,
        name: place.name,
    };
    Some(json!({ "name": localised_name(&stored), "point": place.point }))
}

/// All of [`LABELS`] if the data sheets in the evidence use any of them, since the files of single units may use
/// others.
fn labels(facts: &AttestedFacts) -> Option<Value> {
    let published = facts.goods.iter().flat_map(|goods| &goods.publications);
    let sheets = published.filter_map(publications::attested::<PublicRows>);
    let mut used = sheets
        .flat_map(|(_, rows)| rows.0.into_values())
        .filter_map(|row| row.label.en)
        .peekable();
    used.peek()?;
    let labels: Value = serde_json::from_str(LABELS).ok()?;
    used.any(|label| labels.get(&label).is_some()).then_some(labels)
}

/// The names of the UN/LOCODEs in the evidence, and of the tariff headings of its unnamed materials.
fn names(facts: &AttestedFacts, witnessed: Vec<String>) -> Value {
    let made_at = facts.goods.iter().filter_map(|goods| goods.locode.clone());
    let locodes = made_at.chain(journey::locodes(facts)).chain(witnessed);
    let materials = facts.goods.iter().flat_map(|goods| &goods.materials);
    let unnamed = materials
        .filter(|material| material.name.is_none())
        .filter_map(|material| material.hs.as_deref());
    json!({
        "places": BTreeMap::from_iter(locodes.filter_map(|code| place(&code).map(|place| (code, place)))),
        "labels": labels(facts),
        "headings": BTreeMap::from_iter(unnamed.filter_map(|hs| Some((hs, tariff::lookup(hs.get(..4)?)?.heading)))),
    })
}

/// The scheme and host of a witness's website, which the page asks only if its reader taps.
fn origin_of(website: &str) -> Option<String> {
    let url = parse_base_url(website).ok()?;
    Some(Vec::from_iter(url.split('/').take(3)).join("/"))
}

fn template() -> Result<String> {
    let page = assets::page("passport.html").ok_or(ErrorCode::PassportNoPage)?;
    Ok(String::from_utf8_lossy(&page).into_owned())
}

fn facts_of(evidence: Option<&str>) -> AttestedFacts {
    let file = evidence.and_then(|text| Disclosure::parse(text.as_bytes()).ok());
    file.and_then(|file| AttestedFacts::of(&file.statement).ok())
        .unwrap_or_default()
}

/// Fills the template with the data and the names. The security policy is extended to allow the script with the names,
/// and connections to the websites of witnesses.
fn assemble(template: &str, facts: &AttestedFacts, data: &str) -> Result<String> {
    let mut locodes = Vec::new();
    let mut origins = BTreeSet::from(["'self'".to_owned()]);
    for (_, statement) in witnesses::valid_in(facts) {
        origins.extend(statement.website.as_deref().and_then(origin_of));
        locodes.extend(statement.stops.into_iter().filter_map(|stop| stop.locode));
    }
    let script = format!("const PASSPORT_NAMES={}", script_json(&names(facts, locodes))?);
    let hash = encode_base64(Hash::of(script.as_bytes()).as_bytes());
    let (before, after) = template
        .split_once(&format!("{DATA_START}{{}}"))
        .ok_or(ErrorCode::PassportNoPage)?;
    let before = before
        .replacen("script-src ", &format!("script-src 'sha256-{hash}' "), 1)
        .replacen(
            "connect-src 'self'",
            &format!("connect-src {}", Vec::from_iter(origins).join(" ")),
            1,
        );
    Ok(format!("{before}<script>{script}</script>{DATA_START}{data}{after}"))
}

/// The page as HTML.
pub(crate) fn render(data: &PageData) -> Result<String> {
    assemble(&template()?, &facts_of(data.evidence.as_deref()), &script_json(data)?)
}

/// The content of the first script element that begins so.
fn script<'a>(html: &'a str, start: &str) -> Option<&'a str> {
    let (_, after_start) = html.split_once(start)?;
    let (content, _) = after_start.split_once(SCRIPT_END)?;
    Some(content)
}

/// Whether the evidence has the hashes of the picture and of the unit's values in a page's data.
fn has_signed_files(facts: &AttestedFacts, data: &str) -> bool {
    let data: Value = serde_json::from_str(data).unwrap_or_default();
    let published = json!(Vec::from_iter(facts.goods.iter().map(|goods| &goods.publications))).to_string();
    let picture = decode_base64(data["picture"].as_str().unwrap_or_default(), "picture").unwrap_or_default();
    let files = [
        picture.as_slice(),
        data["unit_sheets"].as_str().unwrap_or_default().as_bytes(),
    ];
    files
        .iter()
        .all(|file| file.is_empty() || published.contains(&Hash::of(file).to_string()))
}

/// Compares a file with the page that this program makes of its evidence. Mail and FTP may have changed its line ends.
pub(crate) fn compare(html: &str, evidence: &str) -> PageMatch {
    let html = html.replace("\r\n", "\n");
    let Ok(template) = template().map(|template| template.replace("\r\n", "\n")) else {
        return PageMatch::OtherProgram;
    };
    let facts = facts_of(Some(evidence));
    let data = script(&html, DATA_START).filter(|data| has_signed_files(&facts, data));
    let expected = data.and_then(|data| assemble(&template, &facts, data).ok());
    if expected.is_some_and(|expected| expected.trim() == html.trim()) {
        return PageMatch::Same;
    }
    // A file with another verifier may be from another release, so its differences do not prove an edit.
    match script(&html, PROGRAM_START) {
        Some(program) if Some(program) != script(&template, PROGRAM_START) => PageMatch::OtherProgram,
        _ => PageMatch::Edited,
    }
}
