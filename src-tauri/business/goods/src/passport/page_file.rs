//! Writes a passport's HTML, and takes it apart again.
//!
//! The page's verifier is too small for the gazetteer and the tariff, so it gets the entries that the evidence needs as
//! a second script. The page's security policy has the hash of each script, and a browser runs no edited one.

use super::page::PageData;
use super::page_signature::PageSignature;
use super::{journey, witnesses};
use crate::data_sheets::publication::PublicRows;
use crate::labels::address::parse_base_url;
use crate::publications;
use base::assets;
use base::convert::encode_base64;
use base::error::{ErrorCode, Result, UserError};
use formats::gazetteer::GazetteerEntry;
use formats::tariff;
use ledger::Hash;
use ledger::disclosure::Disclosure;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use systems::projection::AttestedFacts;
use systems::shared::goods::{LocalText, Point};
use systems::shared::places::localised_name;
use systems::shared::state_parts::StoredPlace;
use workspace::open_ledger::Workspace;

/// What precedes the data in the page, which is built with `{}` there.
const DATA_START: &str = r#"<script type="application/json" id="passport-data">"#;
const NAMES_START: &str = "<script>const PASSPORT_NAMES=";
const SIGNATURE_START: &str = r#"<script type="application/json" id="passport-signature">"#;
/// The public labels of the templates in the page's further languages, by their English text.
const LABELS: &str = include_str!("../../../../../assets/consumers/data-sheet-labels.json");
const SCRIPT_END: &str = "</script";

/// JSON without `<`, so that no text can end its script element.
pub(super) fn script_json(value: &impl Serialize) -> Result<String> {
    let json = serde_json::to_string(value).map_err(UserError::bad_reply)?;
    Ok(json.replace('<', "\\u003c"))
}

/// A place from the gazetteer.
#[derive(PartialEq, Serialize, Deserialize)]
pub(super) struct PagePlace {
    name: LocalText,
    point: Option<Point>,
}

pub(super) fn place(locode: &str) -> Option<PagePlace> {
    let place = GazetteerEntry::from_code(locode)?.to_place();
    let stored = StoredPlace {
        gln: None,
        locode: place.locode,
        name: place.name,
    };
    Some(PagePlace {
        name: localised_name(&stored),
        point: place.point,
    })
}

pub(super) fn heading(hs: &str) -> Option<LocalText> {
    Some(tariff::lookup(hs.get(..4)?)?.heading)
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
        "headings": BTreeMap::from_iter(unnamed.filter_map(|hs| Some((hs, heading(hs)?)))),
    })
}

/// The scheme and host of a witness's website, which the page asks only if its reader taps.
fn origin_of(website: &str) -> Option<String> {
    let url = parse_base_url(website).ok()?;
    Some(Vec::from_iter(url.split('/').take(3)).join("/"))
}

pub(super) fn template() -> Result<String> {
    let page = assets::page("passport.html").ok_or(ErrorCode::PassportNoPage)?;
    Ok(String::from_utf8_lossy(&page).into_owned())
}

/// What precedes and follows the data in a template.
fn around_data(template: &str) -> Result<(&str, &str)> {
    let parts = template.split_once(&format!("{DATA_START}{{}}"));
    Ok(parts.ok_or(ErrorCode::PassportNoPage)?)
}

/// Fills in only the data, as the releases did whose data had the names.
pub(super) fn with_data(template: &str, data: &str) -> Result<String> {
    let (before, after) = around_data(template)?;
    Ok(format!("{before}{DATA_START}{data}{after}"))
}

/// Fills the template with the data and the names. The security policy is extended to allow the script with the names,
/// and connections to the websites of witnesses.
pub(super) fn assemble(
    template: &str,
    facts: &AttestedFacts,
    data: &str,
    signature: Option<&PageSignature>,
) -> Result<String> {
    let mut locodes = Vec::new();
    let mut origins = BTreeSet::from(["'self'".to_owned()]);
    for (_, statement) in witnesses::valid_in(facts) {
        origins.extend(statement.website.as_deref().and_then(origin_of));
        locodes.extend(statement.stops.into_iter().filter_map(|stop| stop.locode));
    }
    let script = format!("const PASSPORT_NAMES={}", script_json(&names(facts, locodes))?);
    let hash = encode_base64(Hash::of(script.as_bytes()).as_bytes());
    let (before, after) = around_data(template)?;
    let before = before
        .replacen("script-src ", &format!("script-src 'sha256-{hash}' "), 1)
        .replacen(
            "connect-src 'self'",
            &format!("connect-src {}", Vec::from_iter(origins).join(" ")),
            1,
        );
    let signature = match signature {
        Some(signature) => format!("{SIGNATURE_START}{}</script>", script_json(signature)?),
        None => String::new(),
    };
    Ok(format!(
        "{before}<script>{script}</script>{signature}{DATA_START}{data}{after}"
    ))
}

fn evidence_of(data: &PageData) -> Option<Disclosure> {
    Disclosure::parse(data.evidence.as_ref()?.as_bytes()).ok()
}

fn facts_of(evidence: Option<&Disclosure>) -> AttestedFacts {
    let facts = evidence.and_then(|file| AttestedFacts::of(&file.statement).ok());
    facts.unwrap_or_default()
}

/// The page as HTML, without a signature. It names no address, since anybody could change that.
pub(crate) fn render_unsigned(data: &PageData) -> Result<String> {
    let data = PageData {
        url: None,
        ..data.clone()
    };
    let facts = facts_of(evidence_of(&data).as_ref());
    assemble(&template()?, &facts, &script_json(&data)?, None)
}

/// The page as HTML, signed if this computer can sign for the goods now.
pub(crate) fn render(workspace: &Workspace, data: &PageData) -> Result<String> {
    let text = script_json(data)?;
    let evidence = evidence_of(data);
    match evidence
        .as_ref()
        .and_then(|file| PageSignature::new(workspace, file, &text))
    {
        Some(signature) => assemble(&template()?, &facts_of(evidence.as_ref()), &text, Some(&signature)),
        None => render_unsigned(data),
    }
}

/// What a file was made from, if [`assemble`] or [`with_data`] made it. Only making it again tells whether one did.
pub(super) struct PageParts<'a> {
    pub(super) template: String,
    pub(super) data: &'a str,
    pub(super) signature: Option<&'a str>,
}

impl<'a> PageParts<'a> {
    pub(super) fn of(html: &'a str) -> Option<Self> {
        let (before, rest) = html.split_once(DATA_START)?;
        let (data, after) = rest.split_once(SCRIPT_END)?;
        let signature = before.split_once(SIGNATURE_START);
        let before = match before.split_once(NAMES_START) {
            Some((head, _)) => with_built_policy(head)?,
            None => before.to_owned(),
        };
        Some(Self {
            template: format!("{before}{DATA_START}{{}}{SCRIPT_END}{after}"),
            data,
            signature: signature.and_then(|(_, rest)| rest.strip_suffix("</script>")),
        })
    }
}

/// Takes back what [`assemble`] has added to the security policy.
fn with_built_policy(head: &str) -> Option<String> {
    let (start, rest) = head.split_once("script-src ")?;
    let (_names_hash, rest) = rest.split_once(' ')?;
    let (middle, rest) = rest.split_once("connect-src ")?;
    let (_origins, end) = rest.split_once(';')?;
    Some(format!("{start}script-src {middle}connect-src 'self';{end}"))
}
