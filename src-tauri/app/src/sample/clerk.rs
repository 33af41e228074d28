//! Makes a step's call as a clerk would: signs the review that it opens, or runs the import that it previews.

use super::script::bad_sample_error;
use base::convert::encode_base64;
use base::error::{Result, UserError};
use node::LocalStore;
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::Duration;
use workspace::call::{Handlers, Host};
use workspace::local::trusted_networks::TrustStore;
use workspace::open_ledger::Workspace;
use workspace::signing::review;

/// The modules whose calls a story can make.
static MODULES: &[fn() -> Handlers] = &[
    import::files::calls::handlers,
    parcels::batch::calls::handlers,
    parcels::declare::calls::handlers,
    parcels::orders::calls::handlers,
    parcels::tracking::calls::handlers,
    recall::cases::calls::handlers,
    shipping::tracking::calls::handlers,
    trade::invoicing::calls::handlers,
    trade::packing::calls::handlers,
    trade::payables::calls::handlers,
    trade::purchases::calls::handlers,
    trade::sales::calls::handlers,
];

const IMPORT_POLL_INTERVAL: Duration = Duration::from_millis(5);

/// Hosts the calls in place of the application, which would move the sample's clock to the present.
pub(super) struct Clerk(pub(super) Arc<Workspace>);

impl Clerk {
    pub(super) fn perform(&self, call: &str, members: Value) -> Result<()> {
        if call == "import-preview" {
            return self.import(members);
        }
        let reply = self.call(call, members)?;
        let opened = reply.pointer("/review/review").or_else(|| reply.get("review"));
        if let Some(id) = opened.and_then(Value::as_str) {
            review::sign(&self.0, id, None)?;
        }
        Ok(())
    }

    fn call(&self, call: &str, members: Value) -> Result<Value> {
        let function = call.replace('-', "_");
        let mut handlers = MODULES.iter().flat_map(|handlers| handlers());
        let found = handlers.find(|(name, _)| *name == function);
        let (_, handler) = found.ok_or_else(|| bad_sample_error(call))?;
        handler(self, members)
    }

    /// The story gives the file as a header and rows of cells, which hold no commas.
    fn import(&self, mut members: Value) -> Result<()> {
        let rows: Vec<Vec<String>> = base::json::from_value(members["file"].take()).map_err(UserError::bad_reply)?;
        let lines: Vec<String> = rows.iter().map(|cells| cells.join(",")).collect();
        members["file"] = json!(encode_base64(lines.join("\n").as_bytes()));
        let preview = self.call("import-preview", members)?;
        let mut progress = self.call("import-start", json!({ "import": preview["import"], "mended": [] }))?;
        while progress["state"] == "running" {
            std::thread::sleep(IMPORT_POLL_INTERVAL);
            progress = self.call("import-progress", json!({ "import": preview["import"] }))?;
        }
        import::files::jobs::stop_all(&self.0);
        if progress["state"] != "done" || progress["report"]["accepted"] != lines.len() - 1 {
            return Err(bad_sample_error(&progress.to_string()));
        }
        Ok(())
    }
}

impl Host for Clerk {
    fn workspace(&self) -> Result<Arc<Workspace>> {
        Ok(Arc::clone(&self.0))
    }

    fn local_store(&self) -> &LocalStore {
        &self.0.local_store
    }

    fn trust_store(&self) -> TrustStore<'_> {
        TrustStore {
            local_store: &self.0.local_store,
            own: Some(self.0.node.anchor()),
        }
    }
}
