//! The subscribers to change events.

use parking_lot::Mutex;
use serde_json::{Value, json};
use std::sync::Arc;

/// Called with every change, see [`App::subscribe`](crate::App::subscribe).
pub type Listener = Box<dyn Fn(Value) + Send + Sync>;

/// The subscribers to change events.
#[derive(Clone, Default)]
pub struct Listeners(Arc<Mutex<Vec<Listener>>>);

impl Listeners {
    /// Adds a subscriber.
    pub fn add(&self, listener: Listener) {
        self.0.lock().push(listener);
    }

    /// Announces a change of the identity, drafts, settings or connections.
    pub fn emit_session_changed(&self) {
        self.emit(&json!({ "event": "session" }));
    }

    /// Sends an event to every subscriber.
    pub fn emit(&self, event: &Value) {
        for listener in self.0.lock().iter() {
            listener(event.clone());
        }
    }
}
