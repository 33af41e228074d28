//! Serves a validator's health (`/health`), readiness (`/ready`) and Prometheus metrics (`/metrics`).

use app::App;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use axum::{Json, Router};
use membership::alliance::readiness::{Readiness, ReadinessStatus, validator_readiness};
use prometheus_client::encoding::text::encode;
use prometheus_client::metrics::gauge::ConstGauge;
use prometheus_client::registry::Registry;
use serde_json::json;
use std::sync::Arc;
use workspace::open_ledger::Workspace;

const METRICS_CONTENT_TYPE: &str = "application/openmetrics-text; version=1.0.0; charset=utf-8";

/// The routes. They need no token, so they show nothing about parties or records.
pub(crate) fn router(app: Arc<App>) -> Router {
    Router::new()
        .route("/health", get(|State(app)| respond(app, health_response)))
        .route("/ready", get(|State(app)| respond(app, ready_response)))
        .route("/metrics", get(|State(app)| respond(app, metrics_response)))
        .with_state(app)
}

/// Looks the node up on each request, because a repair replaces it.
async fn respond(app: Arc<App>, render: fn(&Workspace) -> Response) -> Response {
    let response = tokio::task::spawn_blocking(move || app.workspace().map(|workspace| render(&workspace)));
    match response.await {
        Ok(Ok(response)) => response,
        Ok(Err(error)) => halted_response(&error.code),
        Err(_) => StatusCode::INTERNAL_SERVER_ERROR.into_response(),
    }
}

fn halted_response(code: &str) -> Response {
    let body = json!({ "status": "halted", "code": code });
    (StatusCode::SERVICE_UNAVAILABLE, Json(body)).into_response()
}

/// A node without a quorum is healthy: restarting it would not help.
fn health_response(workspace: &Workspace) -> Response {
    let node = workspace.node.metrics();
    match node.halt {
        Some(halt) => halted_response(halt.code()),
        None => Json(json!({ "status": "ok", "height": node.height })).into_response(),
    }
}

fn ready_response(workspace: &Workspace) -> Response {
    match validator_readiness(workspace) {
        Ok(found) if found.status == ReadinessStatus::Ready => Json(found).into_response(),
        Ok(found) => (StatusCode::SERVICE_UNAVAILABLE, Json(found)).into_response(),
        Err(error) => halted_response(&error.code),
    }
}

fn register_readiness(registry: &mut Registry, readiness: Readiness) {
    let is_ready = readiness.status == ReadinessStatus::Ready;
    let gauges = [
        ("ready", "1 if records can be confirmed", u32::from(is_ready)),
        (
            "quorum",
            "1 if a quorum is reachable",
            u32::from(readiness.has_quorum()),
        ),
        (
            "reachable_weight",
            "Weight of the reachable validators",
            readiness.reachable_weight,
        ),
        ("quorum_weight", "Weight that a block needs", readiness.quorum_weight),
        ("total_weight", "Weight of all validators", readiness.total_weight),
    ];
    for (name, help, value) in gauges {
        registry.register(name, help, ConstGauge::new(u64::from(value)));
    }
}

fn metrics_response(workspace: &Workspace) -> Response {
    let node = workspace.node.metrics();
    let block_time = node
        .block_time
        .and_then(|time| u64::try_from(time.millis() / 1_000).ok());
    let count = |count: usize| Some(count as u64);
    let gauges = [
        ("height", "Height of the newest block", Some(node.height)),
        ("block_timestamp_seconds", "Unix time of the newest block", block_time),
        ("halted", "1 if the node is halted", Some(node.halt.is_some().into())),
        ("outbox_records", "Own records not yet in a block", node.outbox_len),
        ("mempool_records", "Records in the mempool", count(node.mempool_len)),
        (
            "consensus_round",
            "Round in progress, 0 when idle",
            Some(node.round.unwrap_or(0).into()),
        ),
        (
            "connected_peers",
            "Other validators online",
            count(node.connected_peers),
        ),
        ("validators", "Size of the validator set", count(node.validators)),
    ];
    let mut registry = Registry::with_prefix("sealroad");
    for (name, help, value) in gauges {
        if let Some(value) = value {
            registry.register(name, help, ConstGauge::new(value));
        }
    }
    // A ledger that cannot be read must not hide the other gauges.
    if let Ok(found) = validator_readiness(workspace) {
        register_readiness(&mut registry, found);
    }
    let mut text = String::new();
    match encode(&mut text, &registry) {
        Ok(()) => ([(header::CONTENT_TYPE, METRICS_CONTENT_TYPE)], text).into_response(),
        Err(_) => StatusCode::INTERNAL_SERVER_ERROR.into_response(),
    }
}
