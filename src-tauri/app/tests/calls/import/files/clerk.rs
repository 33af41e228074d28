//! Gives the facts that a test's sheet leaves out because the test is about something else.

use crate::testing::call_ok;
use app::App;
use serde_json::{Value, json};

/// The options that answer what a preview asks of them. Other questions stay open.
fn add_missing_facts(preview: &Value, options: &mut Value) {
    let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
    for question in list(&preview["questions"]) {
        match question["field"].as_str().unwrap() {
            _ if question["chosen"].is_string() => {}
            "incoterm" => options["formats"]["incoterm"] = json!("EXW"),
            "mode" => options["formats"]["mode"] = json!("road"),
            _ => {}
        }
    }
    for question in list(&preview["report"]["questions"]) {
        match question["topic"].as_str().unwrap() {
            _ if question["answer"].is_string() => {}
            "origin" => options["defaults"]["origin"] = json!("CN"),
            "stock-list" => options["answers"]["stock-list:all"] = json!("keep"),
            "other-columns" => options["answers"][question["id"].as_str().unwrap()] = json!("ignore"),
            _ => {}
        }
    }
    let lacks_origin = |problem: &Value| problem["code"] == "packing.origin";
    if list(&preview["report"]["refused"]).iter().any(lacks_origin) {
        options["defaults"]["origin"] = json!("CN");
    }
    let asks_for_due = |problem: &Value| problem["field"] == "due" && problem["code"] == "import.question-open";
    if list(&preview["report"]["refused"]).iter().any(asks_for_due) {
        options["defaults"]["due"] = json!("2090-06-30");
    }
}

/// The reply to an `import-preview` once the clerk has given an Incoterm, a mode, an origin and a delivery date where
/// they are asked for, and has said that the unread columns do not matter and that a list of lots is no count.
pub(crate) fn completed_preview(app: &App, mut request: Value) -> Value {
    loop {
        let preview = call_ok(app, request.clone());
        let before = request["options"].clone();
        add_missing_facts(&preview, &mut request["options"]);
        if request["options"] == before {
            return preview;
        }
    }
}

/// The questions of a report, without the one that the clerk answers about the unread columns.
pub(crate) fn own_questions(report: &Value) -> Vec<Value> {
    let all = report["questions"].as_array().into_iter().flatten();
    all.filter(|one| one["topic"] != "other-columns").cloned().collect()
}
