//! An HTTP proxy through which connections to peers are tunnelled with `CONNECT`. TLS runs from end to end.

use super::address::Address;

/// Hosts on the local network, such as a web server in the office, which a company's proxy does not reach.
const LOCAL_NETWORK: &str = "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,169.254.0.0/16,fc00::/7,fe80::/10,.local";

/// A proxy that replaces the one in the system's settings.
#[derive(Clone, PartialEq, Eq)]
pub struct Proxy {
    pub address: Address,
    /// User name and password for Basic authentication (RFC 7617).
    pub login: Option<(String, String)>,
}

impl Proxy {
    pub(crate) fn to_reqwest(&self) -> reqwest::Result<reqwest::Proxy> {
        let proxy = reqwest::Proxy::https(format!("http://{}", self.address))?;
        let proxy = proxy.no_proxy(reqwest::NoProxy::from_string(LOCAL_NETWORK));
        Ok(match &self.login {
            Some((user, password)) => proxy.basic_auth(user, password),
            None => proxy,
        })
    }
}
