//! Tests `sealroad credit prove` on a member's folder, and `credit check` without any.

use crate::common::{Alliance, NodeProcess, has_name, sealroad, wait_for_status};
use serde_json::Value;

#[test]
#[cfg_attr(not(unix), ignore = "needs Unix: signals")]
fn member_proves_a_threshold_and_a_stranger_checks_it_offline() {
    let mut alliance = Alliance::create(1);
    let party = alliance.join("jilin");
    let [firm, proof, own, anchor, absent] =
        ["jilin", "proof.json", "own.json", "anchor.json", "absent"].map(|name| alliance.folder.path_of(name));
    let prove = |at_least: &str, out: &str, data: &str| {
        let terms = ["credit", "prove", "--for", "Silk Bank", "--challenge", "tender 7"];
        sealroad(&[&terms[..], &["--at-least", at_least, "--out", out, "--data", data]].concat())
    };
    let applicant = prove("200", &proof, &firm);
    let message = String::from_utf8_lossy(&applicant.stderr);
    assert!(message.contains("must be registered"), "{applicant:?}");
    assert_eq!(alliance.admit(0, &party)["status"], "confirmed");
    let desktop = NodeProcess::start(&["serve", "--data", &firm]);
    wait_for_status(&firm, "it has registered", |status| has_name(status, &party, "jilin"));
    assert_eq!(desktop.terminate().0, Some(0));
    let too_high = prove("201", &proof, &firm);
    assert_eq!(too_high.status.code(), Some(1), "{too_high:?}");
    assert!(!std::path::Path::new(&proof).exists());
    for made in [prove("200", &proof, &firm), prove("200", &own, &alliance.data_dir(0))] {
        assert!(made.status.success(), "{made:?}");
    }
    let exported = sealroad(&["export", "--anchor", "--out", &anchor, "--data", &firm]);
    assert!(exported.status.success(), "{exported:?}");
    alliance.kill(0);

    let check = |file: &str, verifier: &str, more: &[&str]| {
        let arguments = [
            "credit", "check", file, "--anchor", &anchor, "--for", verifier, "--data", &absent,
        ];
        let output = sealroad(&[&arguments[..], more].concat());
        (output.status.code(), String::from_utf8(output.stdout).unwrap())
    };
    let (code, text) = check(&proof, "Silk Bank", &["--challenge", "tender 7", "--firm", &party]);
    assert_eq!(code, Some(0), "{text}");
    assert!(
        text.contains(&format!("jilin {party}")) && text.contains("at least 200"),
        "{text}"
    );
    for (file, verifier, at_least, refusal) in [
        (&proof, "Other Bank", "200", "verifier"),
        (&proof, "Silk Bank", "500", "threshold"),
        (&own, "Silk Bank", "200", "self-attested"),
        (&anchor, "Silk Bank", "200", "form"),
    ] {
        let (code, text) = check(file, verifier, &["--at-least", at_least, "--json"]);
        let checked: Value = serde_json::from_str(&text).unwrap();
        assert_eq!((code, checked["refusal"].as_str()), (Some(1), Some(refusal)));
    }
    assert_eq!(check(&absent, "Silk Bank", &[]).0, Some(2));
    assert!(!std::path::Path::new(&absent).exists());
}
