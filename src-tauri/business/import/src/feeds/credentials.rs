//! Opens an endpoint's secrets, turns them into headers, and asks for tokens by OAuth client credentials (RFC 6749, 4.4).

use super::endpoints::{CLIENT_ID, CLIENT_SECRET, Endpoint};
use super::types::{FeedOAuth, FeedSetting};
use base::convert::encode_base64;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use ledger::Time;
use node::Keystore;
use node::transport::WebResponse;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::Value;
use std::collections::BTreeMap;
use workspace::local::secrets;

const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'*');
/// The errors of RFC 6749, 5.2. Nothing else of a refusal is shown, since it may repeat the request.
const OAUTH_ERRORS: &str =
    "invalid_request invalid_client invalid_grant unauthorized_client unsupported_grant_type invalid_scope";

pub(super) type Headers = Vec<(String, String)>;

pub(super) fn header(name: &str, value: &str) -> (String, String) {
    (name.to_owned(), value.to_owned())
}

/// A token from OAuth. It is never stored.
pub(super) struct AccessToken {
    text: String,
    renew_at: Option<Time>,
}

impl AccessToken {
    /// Reads the answer to a request that was sent at `asked`.
    pub(super) fn read(response: &WebResponse, asked: Time) -> Result<Self> {
        let body: Value = serde_json::from_slice(&response.body).unwrap_or_default();
        let is_bearer = body["token_type"]
            .as_str()
            .is_none_or(|kind| kind.to_lowercase().starts_with("bearer"));
        let is_usable = |text: &&str| !text.is_empty() && text.chars().all(|c| c.is_ascii_graphic());
        let text = body["access_token"].as_str().filter(is_usable);
        let Some(text) = text.filter(|_| response.status == 200 && is_bearer) else {
            let what = OAUTH_ERRORS.split(' ').find(|code| body["error"] == *code);
            return Err(ErrorCode::FeedsLogin
                .with("status", response.status)
                .with("what", what.unwrap_or("–")));
        };
        let lifetime = &body["expires_in"];
        let seconds = lifetime.as_i64().or_else(|| lifetime.as_str()?.parse().ok());
        Ok(Self {
            text: text.to_owned(),
            // After nine tenths of its life, so that it does not expire on the way.
            renew_at: seconds.map(|seconds| asked.plus_millis(seconds.clamp(0, 86_400) * 900)),
        })
    }

    pub(super) fn is_fresh(&self, now: Time) -> bool {
        self.renew_at.is_none_or(|time| now < time)
    }
}

/// An endpoint's secrets in clear.
pub(super) struct Credentials<'a> {
    setting: &'a FeedSetting,
    token: Option<String>,
    secrets: BTreeMap<&'a str, String>,
}

impl<'a> Credentials<'a> {
    pub(super) fn open(keys: &Keystore, endpoint: &'a Endpoint) -> Result<Self> {
        let open = |sealed: &String| secrets::open(keys, sealed).ok_or(ErrorCode::FeedsBadToken);
        let secrets = endpoint
            .secrets
            .iter()
            .map(|(name, sealed)| Ok((name.as_str(), open(sealed)?)));
        Ok(Self {
            setting: &endpoint.setting,
            token: endpoint.token.as_ref().map(open).transpose()?,
            secrets: secrets.collect::<Result<_>>()?,
        })
    }

    fn secret(&self, name: &str) -> &str {
        self.secrets.get(name).map_or("", String::as_str)
    }

    /// The headers that a carrier's gateway checks. The secret ones are for the endpoint's own origin alone.
    fn gateway_headers(&self, is_own_origin: bool) -> Headers {
        let mut headers = vec![header("Accept", "application/json")];
        if is_own_origin {
            let names = self.setting.secret_headers.iter().flatten();
            headers.extend(names.map(|name| header(name, self.secret(name))));
        }
        if let Some(oauth) = &self.setting.oauth
            && !oauth.id_header.is_empty()
        {
            headers.push(header(&oauth.id_header, self.secret(CLIENT_ID)));
        }
        headers
    }

    /// The headers of a request for events.
    pub(super) fn headers(&self, access: Option<&AccessToken>) -> Headers {
        let mut headers = self.gateway_headers(true);
        let mut bearer = access.map(|token| token.text.as_str());
        // A saved token goes into the header that the user named. Without one it is the bearer token, unless OAuth gave
        // one.
        match (self.token.as_deref(), self.setting.header.as_str()) {
            (Some(token), "") => bearer = bearer.or(Some(token.trim_start_matches("Bearer "))),
            (Some(token), name) => headers.push(header(name, token)),
            (None, _) => {}
        }
        headers.extend(bearer.map(|token| header("Authorization", &format!("Bearer {token}"))));
        headers
    }

    /// The headers and the body of a request for a token.
    pub(super) fn token_request(&self, oauth: &FeedOAuth, is_own_origin: bool) -> (Headers, String) {
        let escape = |text: &str| utf8_percent_encode(text, ESCAPED).to_string();
        let id = escape(self.secret(CLIENT_ID));
        let secret = escape(self.secret(CLIENT_SECRET));
        let scope = escape(&oauth.scope);
        let mut headers = self.gateway_headers(is_own_origin);
        let mut form = "grant_type=client_credentials".to_owned();
        headers.push(header("Content-Type", "application/x-www-form-urlencoded"));
        if oauth.basic {
            let login = encode_base64(format!("{id}:{secret}").as_bytes());
            headers.push(header("Authorization", &format!("Basic {login}")));
        } else {
            form += &format!("&client_id={id}&client_secret={secret}");
        }
        if !scope.is_empty() {
            form += &format!("&scope={scope}");
        }
        (headers, form)
    }

    /// Removes every secret from an endpoint's message, since the message is stored unsealed and shown.
    pub(super) fn redact(&self, text: &str, access: Option<&AccessToken>) -> String {
        let all = self
            .secrets
            .values()
            .chain(&self.token)
            .chain(access.map(|token| &token.text));
        let mut all: Vec<&str> = all.map(|secret| secret.trim_start_matches("Bearer ")).collect();
        // The longest first, since one secret may contain another.
        all.order_by_key(|secret| std::cmp::Reverse(secret.len()));
        let text = all
            .iter()
            .fold(text.to_owned(), |text, secret| text.replace(secret, "…"));
        text.replace(char::is_control, " ").chars().take(300).collect()
    }
}
