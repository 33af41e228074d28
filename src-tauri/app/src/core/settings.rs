//! Stores the user's settings (language, colour scheme, sounds) and the networks that Verify trusts.

use crate::App;
use crate::api::{PinnedNetwork, Settings};
use crate::error::{ErrorCode, UserError};
use crate::i18n::Language;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ledger::{Anchor, Time};
use node::LocalStore;
use serde_json::{Value, json};

const STORE_NAMESPACE: &str = "settings";
const SETTINGS_KEY: &str = "all";
const PINNED_NAMESPACE: &str = "pinned-networks";
const LANGUAGES: [&str; 4] = ["system", "en", "zh", "de"];
const SCHEMES: [&str; 3] = ["system", "light", "dark"];

/// The stored settings, or the defaults.
pub(crate) fn read(local_store: &LocalStore) -> Result<Settings, UserError> {
    let stored = local_store
        .get(STORE_NAMESPACE, SETTINGS_KEY)?
        .and_then(|value| serde_json::from_value(value).ok());
    Ok(stored.unwrap_or_else(|| Settings {
        language: "system".to_owned(),
        scheme: "system".to_owned(),
        sounds: true,
    }))
}

/// Parses a language code.
pub(crate) fn parse_language(text: &str) -> Result<Language, UserError> {
    match text {
        "en" => Ok(Language::En),
        "zh" => Ok(Language::Zh),
        "de" => Ok(Language::De),
        _ => Err(UserError::new(ErrorCode::UnknownChoice)
            .at("language")
            .with("value", text)
            .with("expected", "en, zh, de")),
    }
}

/// Parses a time argument of a call.
pub(crate) fn parse_time(text: &str, field: &str) -> Result<Time, UserError> {
    text.parse()
        .map_err(|_| UserError::new(ErrorCode::BadTime).at(field).with("value", text))
}

/// Validates and saves the settings.
pub(crate) fn save(app: &App, settings: Settings) -> Result<Settings, UserError> {
    let check_choice = |list: &[&str], value: &str, field: &str| {
        let error = || {
            UserError::new(ErrorCode::UnknownChoice)
                .at(field)
                .with("value", value)
                .with("expected", list.join(", "))
        };
        list.contains(&value).then_some(()).ok_or_else(error)
    };
    check_choice(&LANGUAGES, &settings.language, "language")?;
    check_choice(&SCHEMES, &settings.scheme, "scheme")?;
    app.local_store.put(STORE_NAMESPACE, SETTINGS_KEY, &json!(settings))?;
    app.listeners.emit(&json!({ "event": "session" }));
    Ok(settings)
}

/// The anchors Verify trusts: those pinned and, when a ledger is open, its own.
pub(crate) fn anchors(app: &App) -> Result<Vec<(Anchor, bool)>, UserError> {
    let mut anchors = Vec::new();
    if let Ok(workspace) = app.workspace() {
        anchors.push((workspace.node.anchor(), true));
    }
    for (_, value, _) in app.local_store.list(PINNED_NAMESPACE)? {
        if let Some(anchor) = value.as_str().and_then(|text| Anchor::parse(text.as_bytes()).ok()) {
            anchors.push((anchor, false));
        }
    }
    Ok(anchors)
}

/// The list of trusted networks.
pub(crate) fn trusted_networks(app: &App) -> Result<Vec<PinnedNetwork>, UserError> {
    let mut list: Vec<PinnedNetwork> = Vec::new();
    for (anchor, own) in anchors(app)? {
        let network = anchor.network().to_string();
        if list.iter().all(|pinned| pinned.network != network) {
            list.push(PinnedNetwork {
                name: anchor.genesis().name().to_owned(),
                network,
                own,
            });
        }
    }
    Ok(list)
}

/// Pins the network of an anchor file.
pub(crate) fn pin(app: &App, anchor: &str) -> Result<Vec<PinnedNetwork>, UserError> {
    let bytes = decode_base64(anchor, "anchor")?;
    let anchor = parse_anchor(&bytes)?;
    let text = String::from_utf8(bytes).map_err(|_| UserError::new(ErrorCode::NotAnAnchor).at("anchor"))?;
    app.local_store
        .put(PINNED_NAMESPACE, &anchor.network().to_string(), &Value::String(text))?;
    trusted_networks(app)
}

/// Removes a network from the trusted list.
pub(crate) fn unpin(app: &App, network: &str) -> Result<Vec<PinnedNetwork>, UserError> {
    app.local_store.delete(PINNED_NAMESPACE, network)?;
    trusted_networks(app)
}

/// Reads an anchor file.
pub fn parse_anchor(bytes: &[u8]) -> Result<Anchor, UserError> {
    Anchor::parse(bytes).map_err(|error| UserError::new(ErrorCode::NotAnAnchor).at("anchor").with("what", error))
}

/// Decodes a base64 field (RFC 4648, section 4).
pub fn decode_base64(text: &str, field: &str) -> Result<Vec<u8>, UserError> {
    STANDARD
        .decode(text)
        .map_err(|_| UserError::new(ErrorCode::NotBase64).at(field))
}

/// Encodes bytes as base64.
pub fn encode_base64(bytes: &[u8]) -> String {
    STANDARD.encode(bytes)
}
