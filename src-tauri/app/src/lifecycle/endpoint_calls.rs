//! The routes for calls of the loopback endpoint: `/call` for every call, and `/call/NAME` for each public one.

use super::app::App;
use super::endpoint::{BODY_TIMEOUT, TOKEN_HEADER};
use super::endpoint_errors::{ErrorWriter, refuse};
use super::endpoint_state::{ServerState, is_valid_token};
use super::token_rights;
use axum::Router;
use axum::body::to_bytes;
use axum::extract::{Request, State};
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use axum::routing::post;
use base::error::{ErrorCode, Result};
use serde_json::{Map, Value, json};
use std::sync::Arc;

/// Maximum request size: a 64 MiB file as base64, plus overhead.
const MAX_REQUEST_BYTES: usize = 96 * 1024 * 1024;

/// The calls that other software may rely on. `docs/reference/openapi.json` describes exactly these.
const PUBLIC_CALLS: &[&str] = &[
    "backup",
    "billing-review",
    "export",
    "import-preview",
    "import-progress",
    "import-start",
    "list",
    "order-review",
    "order-sheet",
    "order-step-review",
    "packing-draft",
    "packing-review",
    "paper",
    "pin-network",
    "receipt-review",
    "records",
    "review",
    "review-goods-receipt",
    "review-lot",
    "review-processing",
    "review-status",
    "review-void",
    "search",
    "session",
    "set-up",
    "shipment-progress",
    "sign",
    "stock-list",
    "trace",
    "unlock",
    "verify",
];

pub(super) fn routes() -> Router<ServerState> {
    Router::new()
        .route("/call", post(handle))
        .route("/call/{name}", post(handle))
}

fn public_call(name: &str) -> Option<&'static str> {
    PUBLIC_CALLS.iter().copied().find(|call| *call == name)
}

/// The token is checked before any of the body is read.
async fn handle(State(state): State<ServerState>, request: Request) -> Response {
    let (head, body) = request.into_parts();
    let headers = head.headers;
    let presented = headers.get(TOKEN_HEADER).and_then(|value| value.to_str().ok());
    if !is_valid_token(&state, presented.unwrap_or_default()) {
        let error = ErrorCode::WrongToken.into();
        return refuse(state.app, headers, StatusCode::UNAUTHORIZED, error).await;
    }
    let named = head.uri.path().strip_prefix("/call/");
    let call = named.and_then(public_call);
    if let (Some(name), None) = (named, call) {
        let error = ErrorCode::BadCall.with("what", format!("`{name}` is none of the calls in openapi.json"));
        return refuse(state.app, headers, StatusCode::NOT_FOUND, error).await;
    }
    let read = match tokio::time::timeout(BODY_TIMEOUT, to_bytes(body, MAX_REQUEST_BYTES)).await {
        Ok(read) => read.map_err(|error| ErrorCode::BadCall.with("what", error)),
        Err(late) => Err(ErrorCode::BadCall.with("what", late)),
    };
    let body = match read {
        Ok(body) => body,
        Err(error) => return refuse(state.app, headers, StatusCode::PAYLOAD_TOO_LARGE, error).await,
    };
    let answering = {
        let app = Arc::clone(&state.app);
        let headers = headers.clone();
        tokio::task::spawn_blocking(move || answer(&app, &headers, parse(&body, call)))
    };
    match answering.await {
        Ok(response) => response,
        Err(stop) => {
            let error = ErrorCode::ProgramFault.with("what", stop);
            refuse(state.app, headers, StatusCode::INTERNAL_SERVER_ERROR, error).await
        }
    }
}

/// The request in a body. `call` is the call that the path names.
fn parse(body: &[u8], call: Option<&str>) -> Result<Value> {
    let mut members: Map<String, Value> =
        serde_json::from_slice(body).map_err(|error| ErrorCode::BadCall.with("what", error))?;
    if let Some(call) = call
        && members.insert("call".to_owned(), json!(call)).is_some()
    {
        let error = ErrorCode::BadCall.at("call");
        return Err(error.with("what", "unknown field `call`: the path names the call"));
    }
    Ok(Value::Object(members))
}

fn answer(app: &App, headers: &HeaderMap, request: Result<Value>) -> Response {
    let name = request.as_ref().ok().and_then(|request| request["call"].as_str());
    let call = name.and_then(public_call);
    let answered = request
        .and_then(|request| token_rights::check(app, &request).map(|()| request))
        .map_err(|error| json!(error))
        .and_then(|request| app.call(request));
    let (status, mut body) = match answered {
        // The window translates the errors within a reply itself.
        Ok(reply) if call.is_none() => return axum::Json(reply).into_response(),
        Ok(reply) => (StatusCode::OK, reply),
        Err(error) => (StatusCode::UNPROCESSABLE_ENTITY, error),
    };
    ErrorWriter::new(app, headers, call).complete(&mut body);
    (status, axum::Json(body)).into_response()
}
