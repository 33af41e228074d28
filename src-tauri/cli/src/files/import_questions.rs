//! Prints the questions of an import, each with the flag that answers it.

use crate::CliContext;
use crate::alliance::governance::{list_field, text_field};
use crate::output::outln;
use app::{ErrorCode, Result};
use serde_json::{Value, json};

/// Questions that are printed as text; JSON has all.
const MAX_PRINTED: usize = 200;

fn choices(question: &Value, member: &str) -> String {
    let names = list_field(question, member).filter_map(|choice| choice[0].as_str());
    let typed = (question["accepts_text"] == true).then_some("TEXT");
    names.chain(typed).collect::<Vec<_>>().join("|")
}

/// A value comes from a stranger's file, and the flag will be pasted into a shell.
fn quoted(text: &str) -> String {
    format!("'{}'", text.replace('\'', if cfg!(windows) { "''" } else { r"'\''" }))
}

fn answer_flag(question: &Value) -> String {
    let assignment = format!("{}={}", text_field(question, "id"), choices(question, "choices"));
    format!("--answer {}", quoted(&assignment))
}

/// Refuses an answer that cannot be used, before anything is signed.
pub(crate) fn check_answers(report: &Value) -> Result<()> {
    match list_field(report, "questions").find(|question| question["invalid"].is_string()) {
        Some(question) => Err(
            (ErrorCode::ImportBadAnswer.with("value", text_field(question, "invalid")))
                .with("question", text_field(question, "text"))
                .with("expected", answer_flag(question)),
        ),
        None => Ok(()),
    }
}

/// The preview's open questions on formats and missing terms. The whole file waits for them.
pub(crate) fn open_formats(context: &CliContext, preview: &Value) -> Vec<Value> {
    let describe = |question: &Value| {
        let [field, column, example] = ["field", "column", "example"].map(|name| text_field(question, name));
        let choices = choices(question, "readings");
        let (key, flag) = match field.as_str() {
            "mode" | "weights" => (format!("import.question-{field}"), format!("--{field} {choices}")),
            "currency" | "incoterm" => (format!("import.question-{field}"), format!("--set {field}={choices}")),
            _ if choices.contains("point") => ("import.question".to_owned(), format!("--decimal {field}={choices}")),
            _ => ("import.question".to_owned(), format!("--date-order {field}={choices}")),
        };
        let text = context.translate(&key, &[("column", &column), ("example", &example)]);
        json!({ "field": field, "text": text, "flag": flag })
    };
    list_field(preview, "questions")
        .filter(|question| question["chosen"].is_null())
        .map(describe)
        .collect()
}

/// Gives each question of a report its flag, and adds the open formats.
pub(crate) fn add_flags(report: &mut Value, open_formats: Vec<Value>) {
    for question in report
        .get_mut("questions")
        .and_then(Value::as_array_mut)
        .into_iter()
        .flatten()
    {
        question["flag"] = json!(answer_flag(question));
    }
    if !open_formats.is_empty() {
        report["open_formats"] = json!(open_formats);
    }
}

/// Prints the outcome of all rows, then the open questions and the remembered answers that were applied.
pub(crate) fn print(context: &CliContext, report: &Value) {
    let tally = report["tally"]
        .as_object()
        .filter(|tally| tally.keys().any(|outcome| outcome != "imported"));
    if let Some(tally) = tally {
        let label = |outcome: &str| context.translate(&format!("import.tally.{outcome}"), &[]);
        let parts: Vec<String> = tally
            .iter()
            .map(|(outcome, rows)| format!("{}: {rows}", label(outcome)))
            .collect();
        let total = tally.values().filter_map(Value::as_u64).sum::<u64>().to_string();
        context.print("import.tally-line", &[("total", &total), ("parts", &parts.join(" · "))]);
    }
    for question in list_field(report, "open_formats") {
        outln!("? {}", text_field(question, "text"));
        outln!("? {}", text_field(question, "flag"));
    }
    let open = list_field(report, "questions").filter(|question| question["answer"].is_null());
    let mut shown = open.chain(list_field(report, "questions").filter(|question| question["was_remembered"] == true));
    for question in shown.by_ref().take(MAX_PRINTED) {
        let values = ["text", "rows", "meanwhile", "answer"].map(|name| (name, text_field(question, name)));
        let values = values.each_ref().map(|(name, value)| (*name, value.as_str()));
        if question["answer"].is_null() {
            context.print("terminal.question", &values);
            outln!("? {}", text_field(question, "flag"));
        } else {
            context.print("terminal.question-remembered", &values);
        }
    }
    let more = shown.count();
    if more > 0 {
        context.print("terminal.questions-more", &[("more", &more.to_string())]);
    }
}
