//! Tests that what was stored when a rule set was frozen still replays, opens and verifies. Its rule vectors are replayed
//! in `systems`.

use super::stored_values::assert_commands_repeat;
use super::upgrade::{force_rebuild, replay_story, rule_set_history};
use super::{confirm_clock, extract, read_json, run, run_json};
use systems::RuleSet;

const ARCHIVES: [(&str, RuleSet); 5] = [
    ("set-2.zip", RuleSet::Two),
    ("set-3.zip", RuleSet::Three),
    ("set-4.zip", RuleSet::Four),
    ("set-5.zip", RuleSet::Five),
    ("set-6.zip", RuleSet::Six),
];

#[test]
fn replaying_the_story_yields_identical_headers() {
    for (archive, set) in ARCHIVES {
        let scratch = extract(archive, &format!("{archive}-story"));
        let height = replay_story(&scratch).height();
        assert_eq!(read_json(&scratch, "commands.json")[1]["output"]["height"], height);
        assert_eq!(rule_set_history(&scratch.join("new")), [set]);
    }
}

#[test]
fn ledger_roots_and_evidence_verdicts_are_unchanged() {
    for (archive, _) in ARCHIVES {
        let scratch = extract(archive, &format!("{archive}-commands"));
        // The page may be from before its release, and is then refused. Only its evidence is frozen.
        let page = std::fs::read_to_string(scratch.join("passport.html")).unwrap();
        let (_, data) = page.split_once(r#"id="passport-data">"#).unwrap();
        let data: serde_json::Value = serde_json::from_str(data.split_once("</script>").unwrap().0).unwrap();
        std::fs::write(scratch.join("passport.html"), data["evidence"].as_str().unwrap()).unwrap();
        assert_commands_repeat(&scratch, 8);
    }
}

#[test]
fn data_folder_and_backup_keep_their_sealed_data_and_go_on() {
    for (archive, _) in ARCHIVES {
        assert_firm_goes_on(archive);
    }
}

fn assert_firm_goes_on(archive: &str) {
    let scratch = extract(archive, &format!("{archive}-firm"));
    let root = read_json(&scratch, "commands.json")[0]["output"]["root"].clone();
    let restored = run(&scratch, "restore backup --nothing-later --data restored");
    assert!(restored.status.success(), "{restored:?}");
    std::fs::write(scratch.join("more.csv"), "SKU,Name,Unit\nBULB,Bulb,pcs\n").unwrap();
    for folder in ["firm", "restored"] {
        assert_eq!(force_rebuild(&scratch, folder), root, "{folder}");
        let exported = run(
            &scratch,
            &format!("export --table orders --out {folder}.csv --data {folder}"),
        );
        assert!(exported.status.success(), "{exported:?}");
        let orders = std::fs::read_to_string(scratch.join(&format!("{folder}.csv"))).unwrap();
        assert!(
            orders.contains("Weber Leuchten GmbH") && orders.contains("37.02"),
            "{orders}"
        );
        confirm_clock(&scratch, folder);
        run_json(
            &scratch,
            &format!("import more.csv --as products --json --data {folder}"),
        );
        let checked = run_json(&scratch, &format!("fsck --json --data {folder}"));
        assert!(checked["clean"] == true && checked["root"] != root, "{checked}");
    }
}
