//! Tests `sealroad grants` and `credit score` on the folders of two members, neither of which is kept open.

use crate::common::{Alliance, NodeProcess, has_name, run_json, sealroad, wait_for_status};
use serde_json::Value;

/// The standard error of a command that must fail with exit code 2.
fn refusal(arguments: &[&str]) -> String {
    let output = sealroad(arguments);
    assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0), "{output:?}");
    String::from_utf8(output.stderr).unwrap()
}

#[test]
#[cfg_attr(not(unix), ignore = "needs Unix: signals")]
fn score_needs_a_grant_and_keeps_its_json() {
    let mut alliance = Alliance::create(1);
    let [(party, firm), (bank_party, bank)] = ["jilin", "bank"].map(|name| {
        let party = alliance.join(name);
        assert_eq!(alliance.admit(0, &party)["status"], "confirmed");
        (party, alliance.folder.path_of(name))
    });
    let desktops = [&firm, &bank].map(|data| NodeProcess::start(&["serve", "--data", data]));
    for data in [&firm, &bank] {
        wait_for_status(data, "both have registered", |status| {
            has_name(status, &party, "jilin") && has_name(status, &bank_party, "bank")
        });
    }
    for desktop in desktops {
        assert_eq!(desktop.terminate().0, Some(0));
    }
    let score = |data: &str| run_json(&["credit", "score", &party, "--json", "--data", data]);
    let ask = ["credit", "score", &party, "--json", "--data", &bank];
    assert!(refusal(&ask).contains("sealroad grants give credit"));
    let grants = |arguments: &[&str]| run_json(&[&["grants"][..], arguments, &["--json", "--data", &firm]].concat());
    assert!(refusal(&["grants", "give", "credit", "--to", "ban", "--data", &firm]).contains("No member is named ban"));
    let given = grants(&["give", "credit", "--to", "Bank", "--until", "2099-03-31"]);
    assert_eq!(given["status"], "confirmed");
    let listed = grants(&["list"])["given"].take();
    assert_eq!(
        (&listed[0]["status"], &listed[0]["grant"]["reader"]),
        (&"in-force".into(), &Value::from(&*bank_party))
    );

    let attested = score(&bank);
    let direct = score(&alliance.data_dir(0));
    let keys: Vec<&String> = attested.as_object().unwrap().keys().collect();
    assert_eq!(keys, ["as_of", "model", "parts", "score"]);
    assert_eq!(
        (&attested["score"], &attested["parts"]),
        (&direct["score"], &direct["parts"])
    );

    assert_eq!(grants(&["end", "credit", "--to", &bank_party])["status"], "confirmed");
    assert!(refusal(&ask).contains("only with its consent"));
    let own = score(&firm);
    alliance.kill(0);
    assert_eq!(score(&firm), own);
}
