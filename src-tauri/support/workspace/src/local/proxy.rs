//! Stores the proxy through which validators are reached.

use super::secrets;
use crate::reads::preference;
use base::error::{ErrorCode, Result};
use node::transport::{Address, Proxy};
use node::{Keystore, LocalStore, NodeError};
use serde::{Deserialize, Serialize};
use serde_json::json;
use ts_rs::TS;

/// The proxy that is set in the application.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
pub struct ProxySetting {
    /// `host:port`; empty if the system's settings apply.
    pub address: String,
    /// The user name; empty if the proxy needs no login.
    pub user: String,
}

const STORE_NAMESPACE: &str = "settings";
const PROXY_KEY: &str = "proxy";

#[derive(Default, Serialize, Deserialize)]
struct StoredProxy {
    setting: ProxySetting,
    /// Sealed to our reading key, in base64: it is often the user's company password.
    password: String,
}

fn stored(local_store: &LocalStore) -> Result<StoredProxy> {
    match local_store.get_as::<StoredProxy>(STORE_NAMESPACE, PROXY_KEY) {
        Ok(None) => Ok(StoredProxy::default()),
        Ok(Some(stored)) if stored.setting.address.parse::<Address>().is_ok() => Ok(stored),
        Ok(Some(_)) | Err(NodeError::Damaged { .. }) => Err(ErrorCode::ProxyDamaged.into()),
        Err(error) => Err(error.into()),
    }
}

/// The setting, without the password.
pub fn setting(local_store: &LocalStore) -> Result<ProxySetting> {
    Ok(stored(local_store)?.setting)
}

/// The saved proxy. A password that these keys cannot open counts as empty.
pub fn load(local_store: &LocalStore, keys: &Keystore) -> Result<Option<Proxy>> {
    let StoredProxy { setting, password } = stored(local_store)?;
    let open = || secrets::open(keys, &password);
    let login = (!setting.user.is_empty()).then(|| (setting.user.clone(), open().unwrap_or_default()));
    Ok(setting.address.parse().ok().map(|address| Proxy { address, login }))
}

/// Saves a proxy; an empty address removes it. Without a `password` the saved one is kept, but only for the same proxy.
pub fn save(local_store: &LocalStore, keys: &Keystore, setting: &ProxySetting, password: Option<&str>) -> Result<()> {
    if setting.address.trim().is_empty() {
        local_store.delete(STORE_NAMESPACE, PROXY_KEY)?;
        return Ok(());
    }
    let address = parse_address(&setting.address)?.to_string();
    let before: StoredProxy = preference(local_store, STORE_NAMESPACE, PROXY_KEY)?.unwrap_or_default();
    let password = match password {
        Some(password) => secrets::seal(keys, password)?,
        None if before.setting.address == address => before.password,
        None => String::new(),
    };
    let user = setting.user.trim().to_owned();
    let setting = ProxySetting { address, user };
    local_store.put(STORE_NAMESPACE, PROXY_KEY, &json!(StoredProxy { setting, password }))?;
    Ok(())
}

/// Accepts `host:port`, also as the URL that browsers and administrators write.
fn parse_address(text: &str) -> Result<Address> {
    let bare = text.trim().to_lowercase().replace('：', ":");
    let bare = bare.strip_prefix("http://").unwrap_or(&bare).trim_end_matches('/');
    // The error must not repeat a password that was typed into a URL.
    let shown = text.rsplit('@').next().unwrap_or_default();
    bare.parse()
        .map_err(|_| ErrorCode::BadProxy.at("address").with("value", shown))
}

#[cfg(test)]
mod tests {
    use super::parse_address;

    #[test]
    fn address_may_be_a_url() {
        for text in [
            "proxy.example:8080",
            " HTTP://Proxy.Example:8080/ ",
            "proxy.example：8080",
        ] {
            assert_eq!(parse_address(text).unwrap().to_string(), "proxy.example:8080");
        }
        for text in [
            "proxy.example",
            "socks5://proxy.example:1080",
            "http://me:secret@proxy.example:8080",
        ] {
            let error = parse_address(text).unwrap_err();
            assert_eq!(
                (error.code.as_str(), error.field.as_deref()),
                ("bad-proxy", Some("address"))
            );
            assert!(!error.values["value"].contains("secret"));
        }
    }
}
