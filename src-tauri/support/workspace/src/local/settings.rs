//! Stores the user's settings: language, colour scheme and sounds.

use crate::listeners::Listeners;
use crate::reads::preference;
use base::error::{ErrorCode, Result};
use base::i18n::Language;
use node::LocalStore;
use serde::{Deserialize, Serialize};
use serde_json::json;
use ts_rs::TS;

/// Settings.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Settings {
    /// `system`, `en`, `zh`, `de`.
    pub language: String,
    /// `system`, `light`, `dark`.
    pub scheme: String,
    /// Sounds when scanning.
    pub sounds: bool,
}

const STORE_NAMESPACE: &str = node::WINDOW_SETTINGS.0;
const SETTINGS_KEY: &str = node::WINDOW_SETTINGS.1;
const LANGUAGES: [&str; 4] = ["system", "en", "zh", "de"];
const COLOUR_SCHEMES: [&str; 3] = ["system", "light", "dark"];

/// What `system` means to this process's window. A browser or web view need not agree with the environment.
static WINDOW_LANGUAGE: parking_lot::Mutex<Option<Language>> = parking_lot::Mutex::new(None);

pub fn set_window_language(language: Language) {
    *WINDOW_LANGUAGE.lock() = Some(language);
}

/// The stored settings, or the defaults.
pub fn read(local_store: &LocalStore) -> Result<Settings> {
    let stored = preference(local_store, STORE_NAMESPACE, SETTINGS_KEY)?;
    Ok(stored.unwrap_or_else(|| Settings {
        language: "system".to_owned(),
        scheme: "system".to_owned(),
        sounds: true,
    }))
}

/// Validates and saves the settings.
pub fn save(local_store: &LocalStore, listeners: &Listeners, settings: Settings) -> Result<Settings> {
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
    local_store.update_key_note()?;
    listeners.emit_session_changed();
    Ok(settings)
}

/// The user's language.
pub fn language(local_store: &LocalStore) -> Result<Language> {
    if let Some(language) = Language::current_override() {
        return Ok(language);
    }
    let setting = read(local_store)?.language;
    Ok(if setting == "system" {
        WINDOW_LANGUAGE.lock().unwrap_or_else(Language::from_environment)
    } else {
        Language::from_locale(&setting)
    })
}
