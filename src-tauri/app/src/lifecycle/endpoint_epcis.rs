//! The EPCIS routes of the loopback endpoint: passes HTTP requests to the application's REST binding.

use super::endpoint::{BODY_TIMEOUT, TOKEN_HEADER};
use super::endpoint_state::{ServerState, is_valid_token};
use axum::Router;
use axum::body::{Body, to_bytes};
use axum::extract::{Request, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::routing::any;
use import::epcis_api::{self, BASE_PATH, MAX_BODY_BYTES};

/// Every path from the binding's base on.
pub(super) fn routes() -> Router<ServerState> {
    let paths = ["", "/", "/{*rest}"].map(|rest| format!("{BASE_PATH}{rest}"));
    paths
        .iter()
        .fold(Router::new(), |router, path| router.route(path, any(handle)))
}

/// The token and the announced length are checked before any of the body is read.
async fn handle(State(state): State<ServerState>, request: Request) -> Response {
    let (head, body) = request.into_parts();
    let headers = head.headers.iter();
    let headers = headers.filter_map(|(name, value)| Some((name.to_string(), value.to_str().ok()?.to_owned())));
    let mut request = epcis_api::Request {
        method: head.method.to_string(),
        path: head.uri.path().to_owned(),
        query: head.uri.query().unwrap_or_default().to_owned(),
        headers: headers.collect(),
        body: Vec::new(),
    };
    let authorization = request.headers.remove("authorization").unwrap_or_default();
    let token = match authorization.split_once(' ') {
        Some((scheme, token)) if scheme.eq_ignore_ascii_case("bearer") => token.trim().to_owned(),
        _ => request.headers.remove(TOKEN_HEADER).unwrap_or_default(),
    };
    if !is_valid_token(&state, &token) {
        return to_http(epcis_api::unauthorized(&request));
    }
    let announced = request.headers.get("content-length");
    if announced.is_some_and(|length| !length.parse::<usize>().is_ok_and(|length| length <= MAX_BODY_BYTES)) {
        return to_http(epcis_api::too_large(&request));
    }
    match tokio::time::timeout(BODY_TIMEOUT, to_bytes(body, MAX_BODY_BYTES)).await {
        Ok(Ok(bytes)) => request.body = bytes.into(),
        _ => return to_http(epcis_api::too_large(&request)),
    }
    let answered = tokio::task::spawn_blocking(move || epcis_api::respond(state.app.served_workspace(), &request));
    let answered = answered.await;
    answered.map_or_else(|_| StatusCode::INTERNAL_SERVER_ERROR.into_response(), to_http)
}

fn to_http(response: epcis_api::Response) -> Response {
    let mut builder = Response::builder().status(response.status);
    for (name, value) in response.headers {
        builder = builder.header(name, value);
    }
    let built = builder.body(Body::from(response.body));
    built.unwrap_or_else(|_| StatusCode::INTERNAL_SERVER_ERROR.into_response())
}
