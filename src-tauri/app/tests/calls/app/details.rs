//! Tests sealed details: versions, large values and what the ledger shows of them.

use crate::testing::{TestFolder, app_with_firm, call_ok};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::Payload;
use systems::shared::annotation::{Annotation, notes_subject};
use workspace::records::details::{self, Details, Merge};
use workspace::signing::review::sign_changes;

#[derive(Debug, PartialEq, Serialize, Deserialize)]
struct Remarks(Vec<String>);

impl Details for Remarks {
    const NAME: &'static str = "remarks";
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    const MERGE: Merge = Merge::Latest;
}

#[derive(Debug, PartialEq, Serialize, Deserialize)]
struct Count(u32);

impl Details for Count {
    const NAME: &'static str = "count";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    const MERGE: Merge = Merge::Latest;
}

#[test]
fn newest_version_of_any_size_is_read_and_stays_off_the_ledger() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let workspace = app.workspace().unwrap();
    let us = Subject::party(&workspace.party());
    assert_eq!(details::read::<Remarks>(&workspace, &us).unwrap(), None);
    let large = Remarks(vec!["灯具 \"secret\" \\ ä".to_owned(); 10_000]);
    let versions = [&Remarks(vec!["secret".to_owned()]), &large];
    let mut changes = Vec::from(versions.map(|remarks| details::change(&workspace, &us, remarks).unwrap()));
    changes.extend((1..=40).map(|count| details::change(&workspace, &us, &Count(count)).unwrap()));
    sign_changes(&workspace, changes).unwrap();
    assert_eq!(details::read(&workspace, &us).unwrap(), Some(large));
    assert_eq!(details::read(&workspace, &us).unwrap(), Some(Count(40)));

    let records = workspace
        .node
        .history(&notes_subject(&workspace.party(), &us, false), 0, 100);
    let records = records.unwrap();
    assert_eq!(records.len(), 42);
    assert!(records.iter().all(|stored| !stored.record.text().contains("secret")));
    let shown = call_ok(&app, json!({ "call": "record", "id": records[1].record.id() }));
    assert_eq!(shown["entry"]["private_closed"], json!(null));

    let too_large = Remarks(vec!["x".repeat(1_000); 1_300]);
    let refused = sign_changes(&workspace, vec![details::change(&workspace, &us, &too_large).unwrap()]);
    assert_eq!(refused.unwrap_err().code, "private-too-long");
}
