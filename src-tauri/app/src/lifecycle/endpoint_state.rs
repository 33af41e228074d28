//! What the routes of the loopback endpoint share: the application, its events and the token.

use super::app::App;
use serde_json::Value;
use std::sync::Arc;
use tokio::sync::broadcast;

#[derive(Clone)]
pub(super) struct ServerState {
    pub(super) app: Arc<App>,
    pub(super) token: Arc<str>,
    pub(super) events: broadcast::Sender<Value>,
}

/// Compares the token in constant time.
pub(super) fn is_valid_token(state: &ServerState, presented: &str) -> bool {
    let presented = presented.as_bytes();
    let token = state.token.as_bytes();
    presented.len() == token.len() && presented.iter().zip(token).fold(0, |differs, (a, b)| differs | (a ^ b)) == 0
}
