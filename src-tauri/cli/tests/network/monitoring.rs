//! Tests a validator's health and metrics routes and the log file.

use crate::common::{Alliance, NodeProcess, sealroad};
use serde_json::{Value, json};
use std::io::{Read as _, Write as _};
use std::net::TcpStream;
use std::path::Path;
use test_support::TempFolder;

/// Returns the status code and body of a GET request to the metrics port.
pub fn http_get(validator: &NodeProcess, path: &str, host: Option<&str>) -> (u16, String) {
    let url = validator.ready["metrics"].as_str().unwrap();
    let address = url.strip_prefix("http://").unwrap();
    assert!(address.starts_with("127.0.0.1:"), "{url}");
    let mut stream = TcpStream::connect(address).unwrap();
    let host = host.unwrap_or(address);
    write!(
        stream,
        "GET {path} HTTP/1.1\r\nhost: {host}\r\nconnection: close\r\n\r\n"
    )
    .unwrap();
    let mut response = String::new();
    stream.read_to_string(&mut response).unwrap();
    let (head, body) = response.split_once("\r\n\r\n").unwrap();
    (head[9..12].parse().unwrap(), body.to_owned())
}

pub fn read_logs(data: &str) -> String {
    let files = std::fs::read_dir(Path::new(data).join("logs")).unwrap();
    files
        .map(|file| std::fs::read_to_string(file.unwrap().path()).unwrap())
        .collect()
}

#[test]
#[cfg_attr(not(unix), ignore = "needs Unix: signals")]
fn validator_reports_health_and_metrics() {
    let mut alliance = Alliance::create(1);
    let data = alliance.data_dir(0);
    alliance.kill(0);
    let start = || NodeProcess::start(&["validator", "--data", &data, "--metrics-port", "0"]);
    let validator = start();
    let (status, body) = http_get(&validator, "/health", None);
    let health: Value = serde_json::from_str(&body).unwrap();
    assert_eq!((status, &health["status"]), (200, &json!("ok")));
    assert!(health["height"].as_u64() >= validator.ready["height"].as_u64());
    let (status, metrics) = http_get(&validator, "/metrics", None);
    assert_eq!(status, 200);
    for line in [
        "# TYPE sealroad_height gauge",
        "sealroad_validators 1",
        "sealroad_halted 0",
        "# EOF",
    ] {
        assert!(metrics.lines().any(|other| other == line), "{line} in {metrics}");
    }
    assert_eq!(http_get(&validator, "/metrics", Some("rebound.example")).0, 403);
    assert_eq!(http_get(&validator, "/call", None).0, 404);
    let (code, stderr) = validator.terminate();
    assert!(code == Some(0) && !stderr.contains("token="), "{stderr}");

    for name in ["votes.db", "votes.db-wal", "votes.db-shm"] {
        std::fs::remove_file(Path::new(&data).join(name)).unwrap_or_default();
    }
    let validator = start();
    let (status, body) = http_get(&validator, "/health", None);
    assert_eq!(
        (status, body.as_str()),
        (503, r#"{"code":"halt.votes-missing","status":"halted"}"#)
    );
    assert_eq!(http_get(&validator, "/ready", None).0, 503);
    assert!(
        http_get(&validator, "/metrics", None)
            .1
            .contains("\nsealroad_halted 1\n")
    );
}

#[test]
#[cfg_attr(not(unix), ignore = "needs Unix: signals")]
fn log_is_pruned_and_holds_no_secret_at_any_level() {
    let folder = TempFolder::new("monitoring");
    let data = folder.path_of("data");
    let logs = Path::new(&data).join("logs");
    std::fs::create_dir_all(&logs).unwrap();
    for day in 10..30 {
        std::fs::write(logs.join(format!("sealroad.2020-01-{day}.log")), "").unwrap();
    }
    let server = NodeProcess::start(&["serve", "--data", &data, "--log-level", "trace"]);
    let token = server.ready["token"].as_str().unwrap().to_owned();
    server.call(&json!({
        "call": "set-up",
        "profile": { "name": { "en": "Jilin Lamps" }, "country": "CN", "identifiers": [], "roles": ["buyer"] },
        "passphrase": "a secret of the first order",
    }));
    assert_eq!(server.terminate().0, Some(0));
    assert_eq!(std::fs::read_dir(&logs).unwrap().count(), 14);
    let log = read_logs(&data);
    assert!(log.contains("Sealroad started") && log.contains("set-up"), "{log}");
    for secret in [
        &token,
        "a secret of the first order",
        "only to try it out",
        "Jilin Lamps",
    ] {
        assert!(!log.contains(secret), "{secret} in {log}");
    }
}

#[test]
fn short_commands_log_only_on_request() {
    let folder = TempFolder::new("monitoring");
    let out = folder.path_of("products.xlsx");
    let template = ["template", "--as", "products", "--out", &out];
    let quiet = sealroad(&template);
    assert!(quiet.status.success() && quiet.stderr.is_empty(), "{quiet:?}");
    let verbose = sealroad(&[&template[..], &["--log-level", "info"]].concat());
    assert!(String::from_utf8_lossy(&verbose.stderr).contains("Sealroad started"));
}
