//! Starts the loopback endpoint with all its routes, and streams the events.

use super::app::App;
use super::endpoint::{Endpoint, listen};
use super::endpoint_errors::refuse;
use super::endpoint_state::{ServerState, is_valid_token};
use super::{endpoint_calls, endpoint_epcis};
use axum::Router;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::response::sse::{Event, Sse};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use base::error::{ErrorCode, Result};
use futures_core::Stream;
use serde_json::{Value, json};
use std::convert::Infallible;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use tokio::sync::broadcast;
use tokio::sync::mpsc::{UnboundedReceiver, unbounded_channel};

impl Endpoint {
    /// Serves the calls, events and EPCIS routes of `app` beside `pages`, which need no token. Port 0 is any free one.
    ///
    /// # Errors
    /// If the port is taken or no thread starts.
    pub fn start(app: Arc<App>, port: u16, pages: Router) -> Result<Self> {
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .worker_threads(2)
            .enable_all()
            .build()
            .map_err(|error| ErrorCode::NoThread.with("what", error))?;
        let token: Arc<str> = hex::encode(node::random::<32>()?).into();
        let (events, _) = broadcast::channel(256);
        let sender = events.clone();
        app.subscribe(Box::new(move |event| {
            // Having no subscriber is fine.
            let _ignored = sender.send(event);
        }));
        let state = ServerState {
            app: Arc::clone(&app),
            token: Arc::clone(&token),
            events,
        };
        let router = Router::new()
            .route("/events", get(stream_events))
            .merge(endpoint_calls::routes())
            .merge(endpoint_epcis::routes())
            .with_state(state)
            .merge(pages);
        let url = listen(&runtime, port, router)?;
        Ok(Self {
            runtime,
            url,
            token,
            folder: Arc::clone(&app.folder),
        })
    }
}

/// Changes, as server-sent events. A browser cannot set a header here, so the token is in the query.
async fn stream_events(State(state): State<ServerState>, uri: Uri, headers: HeaderMap) -> Response {
    let mut query = form_urlencoded::parse(uri.query().unwrap_or_default().as_bytes());
    let (_, presented) = query.find(|(name, _)| name == "token").unwrap_or_default();
    if !is_valid_token(&state, &presented) {
        return refuse(
            state.app,
            headers,
            StatusCode::UNAUTHORIZED,
            ErrorCode::WrongToken.into(),
        )
        .await;
    }
    let mut events = state.events.subscribe();
    let (sender, receiver) = unbounded_channel();
    tokio::spawn(async move {
        loop {
            let event = match events.recv().await {
                Ok(event) => event,
                // A `session` event makes the client reload everything it missed.
                Err(broadcast::error::RecvError::Lagged(_)) => json!({ "event": "session" }),
                Err(broadcast::error::RecvError::Closed) => break,
            };
            if sender.send(event).is_err() {
                break;
            }
        }
    });
    Sse::new(EventStream(receiver))
        .keep_alive(axum::response::sse::KeepAlive::default())
        .into_response()
}

struct EventStream(UnboundedReceiver<Value>);

impl Stream for EventStream {
    type Item = Result<Event, Infallible>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        self.0
            .poll_recv(context)
            .map(|event| event.map(|event| Ok(Event::default().data(event.to_string()))))
    }
}
