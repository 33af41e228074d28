//! Tests the questions of a file in the watched folder.

use super::*;
use crate::import::files::run::import;
use std::time::{Duration, SystemTime};

#[test]
fn a_watched_file_shows_its_question_and_the_next_uses_the_answer() {
    let folder = TestFolder::new();
    let watched = TestFolder::new();
    std::fs::create_dir(&watched.0).unwrap();
    let app = forwarder(&folder);
    let put = |name: &str, container: &str| {
        let path = watched.0.join(name);
        std::fs::write(
            &path,
            format!("Container,Event,Place,Time\n{container},Zorbed,Xi'an,{}\n", days_ago(3)),
        )
        .unwrap();
        let file = std::fs::File::options().write(true).open(path).unwrap();
        file.set_modified(SystemTime::now() - Duration::from_secs(60)).unwrap();
        call_ok(&app, json!({ "call": "feeds-check" }))["files"].take()
    };
    let is_on_home = || {
        call_ok(&app, json!({ "call": "home" }))
            .to_string()
            .contains("feeds-questions")
    };
    call_ok(&app, json!({ "call": "feed-folder", "folder": watched.0 }));
    assert_eq!(put("a.csv", FIRST)[0]["questions"], 1);
    assert!(is_on_home());
    let file = call_ok(&app, json!({ "call": "feed-file", "name": "a.csv" }));
    let request = json!({ "call": "import-preview", "name": "a.csv", "file": file["content"], "as": "events",
        "mapping": null, "options": { "answers": { "status:zorbed": "departed" } } });
    assert_eq!(
        import(&app, &call_ok(&app, request), json!([]))["report"]["tally"],
        json!({ "imported": 1 })
    );
    put("b.csv", SECOND);
    assert!(!is_on_home());
    for number in ["S1", "S2"] {
        let state = app
            .workspace()
            .unwrap()
            .pending()
            .state(&subject(&app, number).parse().unwrap())
            .unwrap();
        assert!(format!("{state:?}").contains("UnderWay"), "{state:?}");
    }
}

#[test]
fn a_watched_workbook_with_a_further_sheet_of_statuses_is_a_question() {
    let folder = TestFolder::new();
    let watched = TestFolder::new();
    std::fs::create_dir(&watched.0).unwrap();
    let app = forwarder(&folder);
    let [first, second] = [FIRST, SECOND]
        .map(|container| format!("Container|Event|Place|Time\n{container}|Departed|Xi'an|{}", days_ago(3)));
    let path = watched.0.join("a.xlsx");
    std::fs::write(
        &path,
        crate::testing::workbooks::xlsx(&[("East", &first), ("West", &second)]),
    )
    .unwrap();
    let file = std::fs::File::options().write(true).open(path).unwrap();
    file.set_modified(SystemTime::now() - Duration::from_secs(60)).unwrap();
    call_ok(&app, json!({ "call": "feed-folder", "folder": watched.0 }));
    assert_eq!(
        call_ok(&app, json!({ "call": "feeds-check" }))["files"][0]["questions"],
        1
    );
}
