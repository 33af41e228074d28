//! Windows' fixed proxy setting. `reqwest` takes it for one address, but it may be a list by protocol, and its
//! exceptions have wildcards and `<local>`.

use reqwest::Url;

/// The proxy for HTTPS that Windows' *Internet Options* name, and the hosts that are reached without it.
#[derive(Debug)]
pub struct WindowsProxy {
    server: Option<Url>,
    exceptions: Vec<String>,
}

impl WindowsProxy {
    /// Reads the registry's `ProxyServer`, a list of `[protocol=][scheme://]host[:port]`, and `ProxyOverride`.
    #[must_use]
    pub fn parse(servers: &str, exceptions: &str) -> Self {
        let for_https = entries(servers).find_map(|entry| {
            let (protocol, server) = entry.split_once('=')?;
            protocol.eq_ignore_ascii_case("https").then_some(server)
        });
        let server = for_https.or_else(|| entries(servers).find(|entry| !entry.contains('=')));
        let server = server.and_then(|server| {
            let scheme = if server.contains("://") { "" } else { "http://" };
            Url::parse(&format!("{scheme}{server}")).ok()
        });
        Self {
            server: server.filter(|server| matches!(server.scheme(), "http" | "https")),
            exceptions: entries(exceptions).map(str::to_ascii_lowercase).collect(),
        }
    }

    /// The URL of the proxy for HTTPS to a host, which is in lower case; `None` for a direct connection.
    #[must_use]
    pub fn server_for(&self, host: &str, port: u16) -> Option<&str> {
        let with_port = format!("{host}:{port}");
        let is_exempt =
            self.exceptions.iter().any(
                |exception| match exception.strip_prefix("https://").unwrap_or(exception) {
                    "<local>" => !host.contains(['.', ':']),
                    domain if domain.starts_with('.') => host.ends_with(domain),
                    pattern => matches_pattern(pattern, host) || matches_pattern(pattern, &with_port),
                },
            );
        self.server.as_ref().filter(|_| !is_exempt).map(Url::as_str)
    }

    /// The user's setting, if it is switched on and `HTTPS_PROXY` does not replace it.
    pub(crate) fn current() -> Option<reqwest::Proxy> {
        let is_replaced = std::env::var_os("HTTPS_PROXY").is_some_and(|value| !value.is_empty());
        let setting = read_registry().filter(|_| !is_replaced)?;
        let proxy = reqwest::Proxy::custom(move |url| {
            let server = setting.server_for(url.host_str()?, url.port_or_known_default()?);
            server.map(str::to_owned)
        });
        Some(proxy)
    }
}

#[cfg(windows)]
fn read_registry() -> Option<WindowsProxy> {
    let path = r"Software\Microsoft\Windows\CurrentVersion\Internet Settings";
    let settings = windows_registry::CURRENT_USER.open(path).ok()?;
    settings.get_u32("ProxyEnable").ok().filter(|enabled| *enabled != 0)?;
    let servers = settings.get_string("ProxyServer").ok()?;
    // The value is absent if there are no exceptions.
    let exceptions = settings.get_string("ProxyOverride").unwrap_or_default();
    Some(WindowsProxy::parse(&servers, &exceptions))
}

#[cfg(not(windows))]
fn read_registry() -> Option<WindowsProxy> {
    None
}

fn entries(list: &str) -> impl Iterator<Item = &str> {
    list.split(';').flat_map(str::split_whitespace)
}

/// `*` stands for any characters.
fn matches_pattern(pattern: &str, text: &str) -> bool {
    let mut pieces = pattern.split('*');
    let (Some(first), Some(last)) = (pieces.next(), pieces.next_back()) else {
        return pattern == text;
    };
    let middle = text.strip_prefix(first).and_then(|rest| rest.strip_suffix(last));
    let rest = middle.and_then(|middle| pieces.try_fold(middle, |rest, piece| Some(rest.split_once(piece)?.1)));
    rest.is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_entry_for_https_is_chosen() {
        for (servers, expected) in [
            ("proxy:3128", Some("http://proxy:3128/")),
            ("http=a:80;https=b:8443;socks=c:1080", Some("http://b:8443/")),
            ("a:1 HTTPS=http://b:2", Some("http://b:2/")),
            ("http=http://a other", Some("http://other/")),
            ("https=[2001:db8::1]:8080", Some("http://[2001:db8::1]:8080/")),
            ("http=a:80;socks=c:1080", None),
            ("", None),
        ] {
            let setting = WindowsProxy::parse(servers, "");
            assert_eq!(setting.server_for("validator.example", 443), expected, "{servers}");
        }
    }

    #[test]
    fn exceptions_are_reached_directly() {
        let setting = WindowsProxy::parse(
            "proxy:1",
            "*.Firm.example; 192.0.*;*depot*.test;a.test:4747;b.test:1;<local>",
        );
        for host in ["office", "node.firm.example", "192.0.2.7", "my-depot-2.test", "a.test"] {
            assert_eq!(setting.server_for(host, 4747), None, "{host}");
        }
        for host in [
            "otherfirm.example",
            "198.51.100.1",
            "depot.example",
            "b.test",
            "[2001:db8::1]",
        ] {
            assert_eq!(setting.server_for(host, 4747), Some("http://proxy:1/"), "{host}");
        }
    }
}
