//! Stores the endpoints that are polled, their tokens, and how their last poll went.
//!
//! An endpoint is a carrier's tracking service. Its secrets are kept only while its addresses stay the same, so that
//! changing an address never sends them to another server.

use super::pace::Pace;
use super::types::{FeedEndpoint, FeedOAuth, FeedRun, FeedSetting};
use super::{NAMESPACE, load, require_keys, store};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use node::transport::WebUrl;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use workspace::local::secrets;
use workspace::open_ledger::Workspace;
use workspace::reads::discard_if_damaged;

const ENDPOINTS_KEY: &str = "endpoints";
const MAX_ENDPOINTS: usize = 20;
const MAX_NAME_CHARS: usize = 60;
const MAX_URL_BYTES: usize = 2_000;
const MAX_TOKEN_BYTES: usize = 8_000;
const MAX_SECRET_HEADERS: usize = 5;
pub(super) const CLIENT_ID: &str = "client_id";
pub(super) const CLIENT_SECRET: &str = "client_secret";

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct Endpoint {
    pub(super) setting: FeedSetting,
    /// Sealed to our reading key.
    pub(super) token: Option<String>,
    /// By name, each sealed likewise.
    #[serde(default)]
    pub(super) secrets: BTreeMap<String, String>,
}

impl FeedSetting {
    /// The secrets that it needs.
    pub fn secret_names(&self) -> Vec<&str> {
        let headers = self.secret_headers.iter().flatten().map(String::as_str);
        self.oauth
            .iter()
            .flat_map(|_| [CLIENT_ID, CLIENT_SECRET])
            .chain(headers)
            .collect()
    }
}

/// Where the polling of an endpoint stands.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Progress {
    pub(super) last: Option<FeedRun>,
    pub(super) asked: u32,
    /// The next poll goes on after this number, so that a limit on requests starves none.
    pub(super) resume_after: String,
    /// The numbers that the last poll has yet to ask for.
    pub(super) queue: VecDeque<String>,
    /// The number at which the poll paused, and the index of its next alternative spelling.
    pub(super) next_spelling: Option<(String, usize)>,
    pub(super) not_found: u32,
    /// A 404 of this poll looked like a wrong address rather than an unknown number.
    pub(super) doubts_address: bool,
    /// The address has ever given a DCSA message.
    pub(super) has_answered: bool,
    #[serde(flatten)]
    pub(super) pace: Pace,
}

pub(super) fn progress_key(name: &str) -> String {
    format!("progress:{name}")
}

/// The namespace of the events that an endpoint has sent, by the number asked for.
pub(super) fn events_namespace(name: &str) -> String {
    format!("feed-events:{name}")
}

pub(super) fn saved(workspace: &Workspace) -> Result<Vec<Endpoint>> {
    load(workspace, NAMESPACE, ENDPOINTS_KEY)
}

/// The endpoints without their tokens.
pub(super) fn lines(workspace: &Workspace) -> Result<Vec<FeedEndpoint>> {
    let line = |endpoint: Endpoint| -> Result<FeedEndpoint> {
        let progress: Progress = load(workspace, NAMESPACE, &progress_key(&endpoint.setting.name))?;
        let now = workspace.clock.now();
        let resumes = progress
            .pace
            .pause(now, endpoint.setting.per_minute, false)
            .unwrap_or(now);
        Ok(FeedEndpoint {
            not_found: progress.not_found,
            waiting: saturating_u32(progress.queue.len() as u64),
            pause_seconds: saturating_u32(resumes.millis().abs_diff(now.millis()).div_ceil(1_000)),
            has_token: endpoint.token.is_some(),
            setting: endpoint.setting,
            asked: progress.asked,
            last: progress.last,
        })
    };
    saved(workspace)?.into_iter().map(line).collect()
}

/// The error must not repeat a password that was typed into the URL.
fn checked_url(text: &str, field: &str) -> Result<WebUrl> {
    let url = WebUrl::parse(text.trim()).filter(|url| url.as_str().len() <= MAX_URL_BYTES);
    url.ok_or_else(|| ErrorCode::FeedsBadUrl.at(field))
}

fn checked_header(text: &str, field: &str) -> Result<String> {
    let name = text.trim();
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
    let is_valid = name.len() <= MAX_NAME_CHARS && name.chars().all(is_allowed);
    if !is_valid {
        return Err(ErrorCode::FeedsBadHeader.at(field));
    }
    Ok(name.to_owned())
}

fn checked_secret_headers(names: &[String]) -> Result<Vec<String>> {
    let distinct: BTreeSet<String> = names.iter().map(|name| name.trim().to_lowercase()).collect();
    if distinct.contains("") || names.len() > distinct.len().min(MAX_SECRET_HEADERS) {
        return Err(ErrorCode::FeedsBadHeader.at("secret_headers"));
    }
    names
        .iter()
        .map(|name| checked_header(name, "secret_headers"))
        .collect()
}

fn checked_oauth(oauth: &FeedOAuth) -> Result<FeedOAuth> {
    if oauth.scope.len() > MAX_URL_BYTES {
        return Err(ErrorCode::FeedsBadName.at("scope").with("expected", MAX_URL_BYTES));
    }
    Ok(FeedOAuth {
        token_url: checked_url(&oauth.token_url, "token_url")?.as_str().to_owned(),
        scope: oauth.scope.trim().to_owned(),
        id_header: checked_header(&oauth.id_header, "id_header")?,
        basic: oauth.basic,
    })
}

fn checked(setting: &FeedSetting) -> Result<FeedSetting> {
    let name = setting.name.trim();
    let carrier = setting.carrier.trim();
    for (field, text, min) in [("name", name, 1), ("carrier", carrier, 0)] {
        if !(min..=MAX_NAME_CHARS).contains(&text.chars().count()) || text.contains(char::is_control) {
            return Err(ErrorCode::FeedsBadName.at(field).with("expected", MAX_NAME_CHARS));
        }
    }
    let url = checked_url(&setting.url, "url")?.ending_with("events");
    // At most ten requests a second, and a poll between once in a quarter of an hour and once a day.
    if let Some(limit) = setting.per_minute.filter(|limit| !(1..=600).contains(limit)) {
        return Err(ErrorCode::FeedsBadPace.at("per_minute").with("value", limit));
    }
    if !(15..=1_440).contains(&setting.minutes) {
        return Err(ErrorCode::FeedsBadInterval.at("minutes").with("value", setting.minutes));
    }
    Ok(FeedSetting {
        name: name.to_owned(),
        url: url.as_str().to_owned(),
        carrier: carrier.to_owned(),
        header: checked_header(&setting.header, "header")?,
        secret_headers: setting
            .secret_headers
            .as_deref()
            .map(checked_secret_headers)
            .transpose()?,
        oauth: setting.oauth.as_ref().map(checked_oauth).transpose()?,
        ..*setting
    })
}

fn seal(workspace: &Workspace, secret: &str, field: &str) -> Result<String> {
    if secret.len() > MAX_TOKEN_BYTES || !secret.chars().all(|c| matches!(c, ' '..='~')) {
        return Err(ErrorCode::FeedsBadToken.at(field));
    }
    secrets::seal(workspace.keys().as_ref().ok_or(ErrorCode::Locked)?, secret)
}

/// Each secret that the setting needs, as given or else as saved for the same addresses.
fn sealed_secrets(
    workspace: &Workspace,
    setting: &FeedSetting,
    given: &BTreeMap<String, String>,
    before: Option<&Endpoint>,
) -> Result<BTreeMap<String, String>> {
    let token_url = |setting: &FeedSetting| setting.oauth.as_ref().map(|oauth| oauth.token_url.clone());
    let before = before.filter(|before| token_url(&before.setting) == token_url(setting));
    let names = setting.secret_names();
    // A wrong name may be a secret, so it is not repeated.
    let is_needed = |key: &String| names.iter().any(|name| name.eq_ignore_ascii_case(key));
    if !given.keys().all(is_needed) {
        return Err(ErrorCode::FeedsBadSecrets
            .at("secrets")
            .with("expected", names.join(", ")));
    }
    let mut sealed = BTreeMap::new();
    for name in names {
        let field = format!("secrets.{name}");
        let entered = given
            .iter()
            .find(|(key, text)| key.eq_ignore_ascii_case(name) && !text.trim().is_empty());
        let secret = match entered {
            Some((_, text)) => Some(seal(workspace, text.trim(), &field)?),
            None => before.and_then(|before| before.secrets.get(name).cloned()),
        };
        let missing = || ErrorCode::FeedsNoSecret.at(&field).with("name", name);
        sealed.insert(name.to_owned(), secret.ok_or_else(missing)?);
    }
    Ok(sealed)
}

/// Adds an endpoint, or changes the one with its name. Without a `token` the saved one is kept, but only for the same
/// URL; an empty one removes it.
pub(crate) fn save(
    workspace: &Workspace,
    setting: &FeedSetting,
    token: Option<&str>,
    secrets: &BTreeMap<String, String>,
) -> Result<()> {
    require_keys(workspace)?;
    let setting = checked(setting)?;
    let mut endpoints = saved(workspace)?;
    let at = endpoints.iter().position(|other| other.setting.name == setting.name);
    let before = at.map(|at| endpoints.remove(at));
    if endpoints.len() >= MAX_ENDPOINTS {
        return Err(ErrorCode::FeedsFull.with("expected", MAX_ENDPOINTS));
    }
    let before = before.filter(|before| before.setting.url == setting.url);
    let secrets = sealed_secrets(workspace, &setting, secrets, before.as_ref())?;
    let token = match token.map(str::trim) {
        None => before.as_ref().and_then(|before| before.token.clone()),
        Some("") => None,
        Some(token) => Some(seal(workspace, token, "token")?),
    };
    if before.is_none() {
        forget(workspace, &setting.name)?;
    }
    endpoints.push(Endpoint {
        setting,
        token,
        secrets,
    });
    endpoints.order_by(|one, other| one.setting.name.cmp(&other.setting.name));
    store(workspace, ENDPOINTS_KEY, &endpoints)
}

/// Removes an endpoint and its token. What it reported stays.
pub(crate) fn remove(workspace: &Workspace, name: &str) -> Result<()> {
    require_keys(workspace)?;
    let mut endpoints = saved(workspace)?;
    let at = endpoints.iter().position(|endpoint| endpoint.setting.name == name);
    endpoints.remove(at.ok_or_else(|| ErrorCode::FeedsUnknown.at("name").with("value", name))?);
    store(workspace, ENDPOINTS_KEY, &endpoints)?;
    forget(workspace, name)
}

fn forget(workspace: &Workspace, name: &str) -> Result<()> {
    workspace.local_store.delete(NAMESPACE, &progress_key(name))?;
    Ok(workspace.local_store.clear(&events_namespace(name))?)
}

/// Deletes the endpoints and their progress, where damaged.
pub(super) fn reset_damaged(workspace: &Workspace) -> Result<()> {
    let local = &workspace.local_store;
    discard_if_damaged::<Vec<Endpoint>>(local, NAMESPACE, ENDPOINTS_KEY)?;
    for endpoint in saved(workspace)? {
        discard_if_damaged::<Progress>(local, NAMESPACE, &progress_key(&endpoint.setting.name))?;
    }
    Ok(())
}
