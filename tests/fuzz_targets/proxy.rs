//! The fuzz target for Windows' proxy setting, and its seeds.

use node::transport::WindowsProxy;

/// Reads two lines as the servers and the exceptions. Exceptions never choose another proxy, and `*` exempts all.
pub fn fuzz_proxy(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let (servers, exceptions) = text.split_once('\n').unwrap_or((&text, ""));
    let server = |exceptions: &str| {
        let setting = WindowsProxy::parse(servers, exceptions);
        setting.server_for("validator.example", 443).map(str::to_owned)
    };
    assert!([None, server("")].contains(&server(exceptions)));
    assert_eq!(server(&format!("{exceptions};*")), None);
}

/// One proxy for all protocols, and one for each.
pub fn seeds() -> Vec<Vec<u8>> {
    vec![
        b"proxy:3128\n<local>".to_vec(),
        b"http=a:80;https=http://b:8443\n*.example;192.0.*".to_vec(),
    ]
}
