//! Tests a validator on port 443, in a network namespace of its own.

use crate::common::with_test_env;
use std::process::Command;
use test_support::TempFolder;

/// Founds a network on port 443 and waits until a member is admitted through it. `$0` is the program.
const SCRIPT: &str = r#"
set -e
trap 'kill $(jobs -p); wait' EXIT
wait_for() { for _ in $(seq 600); do eval "$1" && return; sleep 0.2; done; echo "never: $1" >&2; exit 1; }
ip link set lo up
"$0" network new --name Lane --validators 1 --port 443 --dir lane
"$0" validator --data lane/validator-1 > validator.ready &
wait_for 'grep -q url validator.ready'
cat validator.ready
"$0" network join lane/invitation.json --data member --name Rheinbett --country DE
party=$("$0" network party --data member)
"$0" serve --data member > member.ready &
wait_for 'grep -q url member.ready'
wait_for '"$0" network admit "$party" --reason known --data lane/validator-1'
wait_for '"$0" status --lang en --data member | grep "admitted  Rheinbett"'
"#;

#[test]
#[ignore = "needs network namespaces"]
fn member_joins_a_validator_on_port_443() {
    let folder = TempFolder::new("https-port");
    let output = with_test_env(&mut Command::new("unshare"))
        .args([
            "--map-root-user",
            "--net",
            "bash",
            "-c",
            SCRIPT,
            env!("CARGO_BIN_EXE_sealroad"),
        ])
        .current_dir(&folder.0)
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    let printed = String::from_utf8_lossy(&output.stdout);
    assert!(printed.contains(r#""listen":"127.0.0.1:443""#), "{printed}");
}
