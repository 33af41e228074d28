//! Stores the user's settings: language, colour scheme and sounds.

use super::listeners::Listeners;
use crate::api::Settings;
use crate::error::{ErrorCode, Result};
use crate::i18n::Language;
use node::LocalStore;
use serde_json::json;

const STORE_NAMESPACE: &str = "settings";
const SETTINGS_KEY: &str = "all";
const LANGUAGES: [&str; 4] = ["system", "en", "zh", "de"];
const COLOUR_SCHEMES: [&str; 3] = ["system", "light", "dark"];

/// The stored settings, or the defaults.
pub(crate) fn read(local_store: &LocalStore) -> Result<Settings> {
    let stored = local_store
        .get(STORE_NAMESPACE, SETTINGS_KEY)?
        .and_then(|value| serde_json::from_value(value).ok());
    Ok(stored.unwrap_or_else(|| Settings {
        language: "system".to_owned(),
        scheme: "system".to_owned(),
        sounds: true,
    }))
}

/// Validates and saves the settings.
pub(crate) fn save(local_store: &LocalStore, listeners: &Listeners, settings: Settings) -> Result<Settings> {
    let check_choice = |list: &[&str], value: &str, field: &str| {
        let error = || {
            ErrorCode::UnknownChoice
                .at(field)
                .with("value", value)
                .with("expected", list.join(", "))
        };
        list.contains(&value).then_some(()).ok_or_else(error)
    };
    check_choice(&LANGUAGES, &settings.language, "language")?;
    check_choice(&COLOUR_SCHEMES, &settings.scheme, "scheme")?;
    local_store.put(STORE_NAMESPACE, SETTINGS_KEY, &json!(settings))?;
    listeners.emit_session_changed();
    Ok(settings)
}

/// The user's language.
pub(crate) fn language(local_store: &LocalStore) -> Result<Language> {
    if let Some(language) = Language::current_override() {
        return Ok(language);
    }
    let setting = read(local_store)?.language;
    Ok(if setting == "system" {
        Language::from_environment()
    } else {
        Language::from_locale(&setting)
    })
}
