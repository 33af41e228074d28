//! The errors of the REST binding, as problem details (RFC 7807) with the exception names of EPCIS.

use super::Response;
use crate::files::types::RowProblem;
use base::error::{ErrorCode, UserError};
use base::i18n::{self, Language};
use serde_json::{Value, json};

/// The most errors or warnings listed in a reply.
const MAX_LISTED: usize = 100;

/// The status, the exception and the message.
#[derive(Debug)]
pub(super) struct Kind(u16, &'static str, &'static str);

pub(super) const INVALID: Kind = Kind(400, "Validation", "epcis-api.invalid");
pub(super) const NOT_ONE_EVENT: Kind = Kind(400, "Validation", "epcis-api.not-one-event");
pub(super) const PARAMETER: Kind = Kind(400, "QueryParameter", "epcis-api.parameter");
pub(super) const LIMIT: Kind = Kind(400, "QueryParameter", "epcis-api.limit");
pub(super) const UNAUTHORIZED: Kind = Kind(401, "Security", "epcis-api.token");
pub(super) const NOT_FOUND: Kind = Kind(404, "NoSuchName", "epcis-api.not-found");
pub(super) const METHOD: Kind = Kind(405, "Implementation", "epcis-api.method");
pub(super) const NOT_ACCEPTABLE: Kind = Kind(406, "NotAcceptable", "epcis-api.not-acceptable");
pub(super) const CAPTURE_LIMIT: Kind = Kind(413, "CaptureLimitExceeded", "epcis-api.too-large");
pub(super) const TOO_MANY: Kind = Kind(413, "QueryTooLarge", "epcis-api.too-many");
pub(super) const MEDIA_TYPE: Kind = Kind(415, "UnsupportedMediaType", "epcis-api.media-type");
pub(super) const UNSUPPORTED: Kind = Kind(501, "Implementation", "epcis-api.unsupported");
const FAILED: Kind = Kind(500, "Implementation", "epcis-api.failed");
const NOT_READY: Kind = Kind(503, "Implementation", "epcis-api.failed");

/// Why a request is refused.
#[derive(Debug)]
pub(super) struct Problem {
    kind: &'static Kind,
    value: String,
    cause: Option<Box<UserError>>,
    errors: Vec<Value>,
}

impl Problem {
    pub(super) fn new(kind: &'static Kind, value: &str) -> Self {
        Self {
            kind,
            value: value.chars().take(400).collect(),
            cause: None,
            errors: Vec::new(),
        }
    }

    /// A document that was refused for these errors.
    pub(super) fn invalid(errors: &[&RowProblem]) -> Self {
        let first = errors.first().map_or("", |first| first.reason.as_str());
        Self {
            errors: listed(errors.iter().copied()),
            ..Self::new(&INVALID, first)
        }
    }

    pub(super) fn response(&self, language: Language) -> Response {
        let Kind(status, exception, code) = *self.kind;
        let cause = self.cause.as_ref().map(|cause| cause.message(language));
        let detail = i18n::translate(language, code, &[("value", cause.as_deref().unwrap_or(&self.value))]);
        let mut body = json!({
            "type": format!("epcisException:{exception}Exception"),
            "title": detail,
            "status": status,
            "detail": detail,
        });
        if !self.errors.is_empty() {
            body["errors"] = json!(self.errors);
        }
        Response::new(status, "application/problem+json", body.to_string())
    }
}

impl From<UserError> for Problem {
    fn from(error: UserError) -> Self {
        let is_waiting = [ErrorCode::Locked, ErrorCode::FirstRun].map(ErrorCode::as_str);
        let kind = if is_waiting.contains(&error.code.as_str()) {
            &NOT_READY
        } else {
            &FAILED
        };
        Self {
            cause: Some(Box::new(error)),
            ..Self::new(kind, "")
        }
    }
}

/// Errors or warnings about events, each as problem details with its place.
pub(super) fn listed<'a>(problems: impl IntoIterator<Item = &'a RowProblem>) -> Vec<Value> {
    let one = |problem: &RowProblem| {
        json!({
            "type": "epcisException:ValidationException",
            "title": problem.reason,
            "event": problem.row,
            "path": problem.field,
            "code": problem.code,
        })
    };
    problems.into_iter().take(MAX_LISTED).map(one).collect()
}
