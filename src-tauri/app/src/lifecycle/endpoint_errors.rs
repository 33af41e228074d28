//! Completes errors for clients of the loopback endpoint, which have no catalogue of messages and no form: each gets
//! its `message`, and a question also `answer_with`, the member of the request that answers it.

use super::app::App;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use base::error::{ErrorCode, UserError};
use base::i18n::{Language, translate};
use serde_json::{Value, json};
use std::sync::Arc;
use workspace::local::settings;

/// The questions of the public calls: the call, the error, and the path of the member that answers it.
const QUESTIONS: &[(&str, ErrorCode, &str)] = &[
    ("billing-review", ErrorCode::BillingCurrencyNeeded, "input.currency"),
    ("billing-review", ErrorCode::BillingDueNeeded, "input.due"),
    ("billing-review", ErrorCode::BillingExceeds, "input.exceed"),
    ("billing-review", ErrorCode::BillingVatNeeded, "input.vat_treatment"),
    ("billing-review", ErrorCode::GoodsIssueUnanswered, "goods"),
    ("billing-review", ErrorCode::PackingOrigin, "goods.origin"),
    ("billing-review", ErrorCode::StockShort, "goods.shortfall"),
    ("billing-review", ErrorCode::StockShortHeld, "goods.shortfall"),
    ("order-step-review", ErrorCode::GoodsIssueUnanswered, "goods"),
    ("order-step-review", ErrorCode::PackingOrigin, "goods"),
    ("order-step-review", ErrorCode::StockShort, "goods"),
    ("order-step-review", ErrorCode::StockShortHeld, "goods"),
    ("packing-review", ErrorCode::PackingOrigin, "input.origin"),
    ("packing-review", ErrorCode::StockShort, "input.shortfall"),
    ("packing-review", ErrorCode::StockShortHeld, "input.shortfall"),
    ("receipt-review", ErrorCode::AccountPledged, "input.not_pledged"),
    ("receipt-review", ErrorCode::AccountRateMissing, "input.worth"),
    ("receipt-review", ErrorCode::BillingCurrencyNeeded, "input.currency"),
    (
        "review-goods-receipt",
        ErrorCode::PurchaseCountedShort,
        "input.despite_count",
    ),
    ("review-goods-receipt", ErrorCode::PurchaseMode, "input.mode"),
    ("review-goods-receipt", ErrorCode::PurchaseOrigin, "input.origin"),
    ("sign", ErrorCode::SanctionsOpenHit, "despite_sanctions"),
];

/// The members of a [`UserError`], by which it is known within a reply.
const ERROR_MEMBERS: [&str; 4] = ["code", "field", "retry", "values"];

/// Completes the errors in the response to one request.
pub(super) struct ErrorWriter {
    language: Language,
    /// The call, if it is a public one.
    call: Option<&'static str>,
}

impl ErrorWriter {
    /// Writes in the language that the request accepts, or else in the firm's. Reads the data folder.
    pub(super) fn new(app: &App, headers: &HeaderMap, call: Option<&'static str>) -> Self {
        let accepted = headers
            .get(header::ACCEPT_LANGUAGE)
            .and_then(|value| value.to_str().ok());
        let asked = accepted.and_then(Language::from_accept_language);
        // The error to report may be that the settings cannot be read.
        let language = asked.unwrap_or_else(|| settings::language(&app.local_store).unwrap_or_default());
        Self { language, call }
    }

    /// Completes an error, or those within a reply, such as the `problems` of a review.
    pub(super) fn complete(&self, value: &mut Value) {
        let is_error = value.as_object().is_some_and(|members| {
            members.len() == ERROR_MEMBERS.len() && ERROR_MEMBERS.iter().all(|name| members.contains_key(*name))
        });
        if is_error && let Ok(error) = base::json::from_value(value.clone()) {
            *value = self.to_json(&error);
        } else if let Value::Object(members) = value {
            members.values_mut().for_each(|member| self.complete(member));
        } else if let Value::Array(items) = value {
            items.iter_mut().for_each(|item| self.complete(item));
        }
    }

    fn to_json(&self, error: &UserError) -> Value {
        let mut body = json!(error);
        let mut message = error.http_message(self.language);
        if let Some(member) = self.answering_member(error) {
            let values = [("message", message.as_str()), ("member", member)];
            message = translate(self.language, "http.answer-with", &values);
            body["answer_with"] = json!(member);
        }
        body["message"] = json!(message);
        body
    }

    fn answering_member(&self, error: &UserError) -> Option<&'static str> {
        let asking = self.call?;
        let mut questions = QUESTIONS.iter();
        let question = questions.find(|(call, code, _)| *call == asking && error.code == *code);
        let of_counts = error.values.contains_key("later_counts").then_some("in_count");
        question.map(|(_, _, member)| *member).or(of_counts)
    }
}

/// The response to a request that no call has answered.
pub(super) async fn refuse(app: Arc<App>, headers: HeaderMap, status: StatusCode, error: UserError) -> Response {
    let written = tokio::task::spawn_blocking(move || ErrorWriter::new(&app, &headers, None).to_json(&error));
    match written.await {
        Ok(body) => (status, axum::Json(body)).into_response(),
        Err(_) => status.into_response(),
    }
}
