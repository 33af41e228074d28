//! The REST binding of EPCIS 2.0: routes a request to capture or query, whatever server has received it.

mod capture;
mod events;
mod filter;
mod problem;

pub use events::matches_query;

use base::error::Result;
use base::i18n::Language;
use formats::epcis::{self, STANDARD_CONTEXT};
use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use problem::Problem;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;
use workspace::open_ledger::Workspace;

/// The path under which the binding is served.
pub const BASE_PATH: &str = "/epcis";
/// The largest request body.
pub const MAX_BODY_BYTES: usize = epcis::MAX_DOCUMENT_BYTES;

/// Each top-level resource, with the query parameter that selects the events of one of its members.
const RESOURCES: [(&str, &str); 6] = [
    ("eventTypes", "eventType"),
    ("epcs", "MATCH_anyEPC"),
    ("bizSteps", "EQ_bizStep"),
    ("bizLocations", "EQ_bizLocation"),
    ("readPoints", "EQ_readPoint"),
    ("dispositions", "EQ_disposition"),
];

/// An HTTP request.
#[derive(Clone, Debug, Default)]
pub struct Request {
    /// `GET`, `POST` …
    pub method: String,
    /// The path, from [`BASE_PATH`] on and percent-encoded.
    pub path: String,
    /// What follows the `?`.
    pub query: String,
    /// The headers, by their names in lower case.
    pub headers: BTreeMap<String, String>,
    pub body: Vec<u8>,
}

impl Request {
    pub fn header(&self, name: &str) -> &str {
        self.headers.get(name).map_or("", |value| value.trim())
    }

    fn language(&self) -> Language {
        Language::from_accept_language(self.header("accept-language")).unwrap_or_default()
    }

    /// The absolute URL of a path. Clients resolve relative ones against their base path, which would repeat ours.
    fn url(&self, path: &str) -> String {
        format!("http://{}{path}", self.header("host"))
    }
}

/// An HTTP response.
#[derive(Clone, Debug)]
pub struct Response {
    /// The status code.
    pub status: u16,
    /// The headers, with names in lower case.
    pub headers: BTreeMap<&'static str, String>,
    pub body: String,
}

impl Response {
    fn empty(status: u16) -> Self {
        let headers = [
            ("gs1-epcis-version", "2.0.0"),
            ("gs1-cbv-version", "2.0.0"),
            ("gs1-epc-format", "Never_Translates"),
        ];
        Self {
            status,
            headers: headers.map(|(name, value)| (name, value.to_owned())).into(),
            body: String::new(),
        }
    }

    pub fn new(status: u16, media_type: &str, body: String) -> Self {
        let response = Self::empty(status).with("content-type", media_type);
        Self { body, ..response }
    }

    fn json(status: u16, body: &Value) -> Self {
        Self::new(status, "application/json", body.to_string())
    }

    fn with(mut self, name: &'static str, value: impl ToString) -> Self {
        self.headers.insert(name, value.to_string());
        self
    }
}

/// The response to a request without the right token.
#[must_use]
pub fn unauthorized(request: &Request) -> Response {
    let response = Problem::new(&problem::UNAUTHORIZED, "").response(request.language());
    response.with("www-authenticate", "Bearer")
}

/// The response to a body that is too large or too slow.
#[must_use]
pub fn too_large(request: &Request) -> Response {
    let response = Problem::new(&problem::CAPTURE_LIMIT, "").response(request.language());
    response.with("gs1-epcis-capture-file-size-limit", MAX_BODY_BYTES)
}

/// Answers an authorised request.
#[must_use]
pub fn respond(workspace: Result<Arc<Workspace>>, request: &Request) -> Response {
    let answered = workspace.map_err(Problem::from);
    let answered = answered.and_then(|workspace| route(&workspace, request));
    answered.unwrap_or_else(|problem| problem.response(request.language()))
}

fn route(workspace: &Arc<Workspace>, request: &Request) -> Result<Response, Problem> {
    let path = request.path.strip_prefix(BASE_PATH).unwrap_or(&request.path);
    let segments: Vec<String> = path.split('/').filter(|one| !one.is_empty()).map(decode).collect();
    let segments: Vec<&str> = segments.iter().map(String::as_str).collect();
    let resource = RESOURCES.iter().find(|(name, _)| segments.first() == Some(name));
    let allowed = match (segments.as_slice(), resource) {
        (["queries", ..], _) => return Err(Problem::new(&problem::UNSUPPORTED, "/queries")),
        (["capture" | "events"], _) => "OPTIONS, GET, POST",
        (["nextPageToken", _], _) => "OPTIONS, DELETE",
        ([] | ["capture" | "events", _], _) | ([_] | [_, _] | [_, _, "events"], Some(_)) => "OPTIONS, GET",
        _ => return Err(Problem::new(&problem::NOT_FOUND, &request.path)),
    };
    if !allowed.split(", ").any(|method| method == request.method) {
        let response = Problem::new(&problem::METHOD, allowed).response(request.language());
        return Ok(response.with("allow", allowed));
    }
    let parameter = resource.map_or("EQ_eventID", |(_, parameter)| *parameter);
    match (request.method.as_str(), segments.as_slice()) {
        ("OPTIONS", _) => Ok(discovery().with("allow", allowed)),
        // A token holds its query, so there is nothing to release.
        ("DELETE", _) => Ok(Response::empty(204)),
        ("POST", ["capture"]) => capture::document(workspace, request),
        ("POST", _) => capture::event(workspace, request),
        (_, []) => {
            let names = ["capture", "events"].into_iter().chain(RESOURCES.map(|(name, _)| name));
            Ok(collection(&names.collect::<Vec<_>>()))
        }
        (_, ["capture"]) => capture::jobs(workspace, request),
        (_, ["capture", id]) => capture::job(workspace, id),
        (_, ["events"]) => events::query(workspace, request, None),
        (_, [_]) => events::members(workspace, request, parameter),
        (_, [_, id, _]) => events::query(workspace, request, Some((parameter, *id))),
        (_, [_, id]) if events::exists(workspace, parameter, id)? => match resource {
            Some(_) => Ok(collection(&["events"])),
            None => events::query(workspace, request, Some((parameter, *id))),
        },
        _ => Err(Problem::new(&problem::NOT_FOUND, &request.path)),
    }
}

fn discovery() -> Response {
    Response::empty(204)
        .with("gs1-epcis-min", "1.2.0")
        .with("gs1-epcis-max", "2.0.0")
        .with("gs1-cbv-min", "1.2.0")
        .with("gs1-cbv-max", "2.0.0")
        .with("gs1-vendor-version", concat!("sealroad-", env!("CARGO_PKG_VERSION")))
        .with("gs1-epcis-capture-file-size-limit", MAX_BODY_BYTES)
        .with("gs1-capture-error-behaviour", "rollback")
}

fn collection(members: &[&str]) -> Response {
    let body = json!({ "@context": STANDARD_CONTEXT, "type": "Collection", "member": members });
    Response::json(200, &body)
}

fn decode(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

pub fn encode(text: &str) -> String {
    utf8_percent_encode(text, NON_ALPHANUMERIC).to_string()
}
