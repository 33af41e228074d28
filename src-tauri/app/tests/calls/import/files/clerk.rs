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
            "stock-short" => options["answers"]["stock-short:all"] = json!("new-lot"),
            "further-lots" => options["answers"][question["id"].as_str().unwrap()] = json!("yes"),
            "no-unit" => options["answers"]["no-unit:all"] = json!("pcs"),
            "pre-carriage" | "on-carriage" => options["answers"][question["id"].as_str().unwrap()] = json!("road"),
            "no-due-date" => options["answers"]["no-due-date:all"] = json!("at-once"),
            "other-columns" => options["answers"][question["id"].as_str().unwrap()] = json!("ignore"),
            _ => {}
        }
    }
    for (field, value) in [("due", "2090-06-30"), ("from", "Ningbo"), ("to", "Hamburg")] {
        let asks = |problem: &Value| problem["field"] == field && problem["code"] == "import.question-open";
        if list(&preview["report"]["refused"]).iter().any(asks) {
            options["defaults"][field] = json!(value);
        }
    }
}

/// The reply to an `import-preview` once the clerk has given an Incoterm, a route, an origin and due dates where
/// they are asked for, and has said that the unread columns do not matter, that a list of lots is no count, that
/// new products are counted in pieces and that goods which the stock lacks were not recorded.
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

/// The questions of a report, without those that the clerk answers about unread columns, units and due dates.
pub(crate) fn own_questions(report: &Value) -> Vec<Value> {
    let all = report["questions"].as_array().into_iter().flatten();
    let is_clerks = |one: &Value| matches!(one["topic"].as_str(), Some("other-columns" | "no-unit" | "no-due-date"));
    all.filter(|one| !is_clerks(one)).cloned().collect()
}
