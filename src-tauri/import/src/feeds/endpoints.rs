//! Stores the endpoints that are polled, their tokens, and how their last poll went.

use super::types::{FeedEndpoint, FeedRun, FeedSetting};
use super::{NAMESPACE, load, require_keys, store};
use base::error::{ErrorCode, Result};
use ledger::Time;
use node::transport::WebUrl;
use serde::{Deserialize, Serialize};
use workspace::keys::DECRYPTION_KEY;
use workspace::local::secrets;
use workspace::open_ledger::Workspace;
use workspace::reads::discard_if_damaged;

const ENDPOINTS_KEY: &str = "endpoints";
const MAX_ENDPOINTS: usize = 20;
const MAX_NAME_CHARS: usize = 60;
const MAX_URL_BYTES: usize = 2_000;
const MAX_TOKEN_BYTES: usize = 8_000;

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct Endpoint {
    pub(super) setting: FeedSetting,
    /// Sealed to our reading key.
    pub(super) token: Option<String>,
}

/// Where the polling of an endpoint stands.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Progress {
    pub(super) last: Option<FeedRun>,
    pub(super) asked: u32,
    /// The next poll goes on after this number, so that a limit on requests starves none.
    pub(super) resume_after: String,
    /// From the endpoint's `Retry-After`.
    pub(super) not_before: Option<Time>,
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
        Ok(FeedEndpoint {
            has_token: endpoint.token.is_some(),
            setting: endpoint.setting,
            asked: progress.asked,
            last: progress.last,
        })
    };
    saved(workspace)?.into_iter().map(line).collect()
}

fn checked(setting: &FeedSetting) -> Result<FeedSetting> {
    let (name, carrier, header) = (setting.name.trim(), setting.carrier.trim(), setting.header.trim());
    for (field, text, min) in [("name", name, 1), ("carrier", carrier, 0)] {
        if !(min..=MAX_NAME_CHARS).contains(&text.chars().count()) || text.contains(char::is_control) {
            return Err(ErrorCode::FeedsBadName.at(field).with("expected", MAX_NAME_CHARS));
        }
    }
    // The error must not repeat a password that was typed into the URL.
    let url = WebUrl::parse(setting.url.trim()).filter(|url| url.as_str().len() <= MAX_URL_BYTES);
    let url = url
        .ok_or_else(|| ErrorCode::FeedsBadUrl.at("url"))?
        .ending_with("events");
    let is_header = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
    if header.len() > MAX_NAME_CHARS || !header.chars().all(is_header) {
        return Err(ErrorCode::FeedsBadHeader.at("header"));
    }
    if !(15..=1_440).contains(&setting.minutes) {
        return Err(ErrorCode::FeedsBadInterval.at("minutes").with("value", setting.minutes));
    }
    Ok(FeedSetting {
        name: name.to_owned(),
        url: url.as_str().to_owned(),
        carrier: carrier.to_owned(),
        header: header.to_owned(),
        ..*setting
    })
}

/// Adds an endpoint, or changes the one with its name. Without a `token` the saved one is kept, but only for the same
/// URL; an empty one removes it.
pub(crate) fn save(workspace: &Workspace, setting: &FeedSetting, token: Option<&str>) -> Result<()> {
    require_keys(workspace)?;
    let (setting, mut endpoints) = (checked(setting)?, saved(workspace)?);
    let at = endpoints.iter().position(|other| other.setting.name == setting.name);
    let before = at.map(|at| endpoints.remove(at));
    if endpoints.len() >= MAX_ENDPOINTS {
        return Err(ErrorCode::FeedsFull.with("expected", MAX_ENDPOINTS));
    }
    let before = before.filter(|before| before.setting.url == setting.url);
    if before.is_none() {
        forget(workspace, &setting.name)?;
    }
    let token = match token.map(str::trim) {
        None => before.and_then(|before| before.token),
        Some("") => None,
        Some(token) if token.len() <= MAX_TOKEN_BYTES && token.chars().all(|c| matches!(c, ' '..='~')) => {
            let mut guard = workspace.keys();
            let keys = guard.as_mut().ok_or(ErrorCode::Locked)?;
            // A solo ledger gets its reading key on first use.
            keys.get_or_create(DECRYPTION_KEY)?;
            Some(secrets::seal(keys, token)?)
        }
        Some(_) => return Err(ErrorCode::FeedsBadToken.at("token")),
    };
    endpoints.push(Endpoint { setting, token });
    endpoints.sort_by(|one, other| one.setting.name.cmp(&other.setting.name));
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
