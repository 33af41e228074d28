//! Routes each call to the module that declares it.

use crate::lifecycle::app::App;
use crate::lifecycle::lock;
use base::error::{ErrorCode, Result, UserError};
use node::LocalStore;
use serde_json::Value;
use std::any::Any;
use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};
use std::time::Instant;
use workspace::call::{Answers, Context, Handler, Handlers, Host, call_name, take_flag};
use workspace::local::trusted_networks::TrustStore;
use workspace::open_ledger::Workspace;
use workspace::signing::grounds;

macro_rules! route {
    ($($($module:ident)::+),+ $(,)?) => {
        static MODULES: &[fn() -> Handlers] = &[$($($module)::+::handlers),+];

        #[cfg(test)]
        pub(crate) mod bindings {
            /// Adds every call to a catalogue.
            pub(crate) fn describe(catalogue: &mut impl workspace::call::Catalogue) {
                $($($module)::+::describe(catalogue);)+
            }
        }
    };
}

route!(
    crate::concurrent_edits::calls,
    crate::correct,
    crate::detail,
    crate::export::calls,
    crate::home,
    crate::ledger_pages,
    crate::lifecycle::calls,
    crate::lists::calls,
    crate::migrate::calls,
    crate::moving::calls,
    crate::record_effects,
    crate::search,
    crate::website::calls,
    crate::sign,
    crate::sign_again::calls,
    crate::storage::calls,
    workspace::attachments::calls,
    workspace::backup::calls,
    workspace::local::calls,
    workspace::notes::calls,
    workspace::query::calls,
    workspace::reference_calls,
    workspace::signing::calls,
    goods::badges::calls,
    goods::concerns::calls,
    goods::conformity::calls,
    goods::supply_chain::events::calls,
    goods::label_printing::calls,
    goods::data_sheets::calls,
    goods::passport::calls,
    goods::passport::storage::calls,
    goods::serials::calls,
    goods::sightings::calls,
    goods::calls,
    goods::trace::calls,
    goods::verify::calls,
    membership::alliance::calls,
    membership::colleagues::calls,
    membership::connection::calls,
    membership::consent::calls,
    membership::direct_exchange::calls,
    membership::grants::calls,
    membership::mailbox::calls,
    membership::parties::calls,
    membership::sealed::calls,
    trade::invoicing::calls,
    trade::buyers::calls,
    trade::contracts::calls,
    trade::dispatches::goods_issue::calls,
    trade::marketplace::calls,
    trade::packing::calls,
    trade::papers::calls,
    trade::returns::calls,
    trade::payables::calls,
    trade::purchases::calls,
    trade::sales::calls,
    trade::series::calls,
    parcels::orders::calls,
    parcels::unknown_lots::calls,
    shipping::bulk::calls,
    shipping::outlook::calls,
    shipping::freight::calls,
    shipping::logistics::calls,
    shipping::map::calls,
    shipping::receiving::calls,
    shipping::temperature::calls,
    shipping::tracking::calls,
    shipping::containers::calls,
    shipping::split::calls,
    shipping::waybills::calls,
    customs::cases::calls,
    customs::export_declaration::calls,
    customs::filings::calls,
    customs::sanctions::calls,
    customs::worklist::calls,
    finance::credit::calls,
    finance::credit_proof::calls,
    finance::lending::calls,
    finance::account::calls,
    recall::cases::calls,
    recall::impact::calls,
    parcels::page::calls,
    parcels::after_sale::calls,
    parcels::tracking::calls,
    parcels::batch::calls,
    parcels::booking::calls,
    parcels::papers::calls,
    parcels::declare::calls,
    partner_files::calls,
    partner_files::connections::calls,
    partner_files::members::calls,
    import::feeds::calls,
    import::files::calls,
    import::misread::calls,
    import::undo::calls,
    import::pasted::calls
);

static HANDLERS: LazyLock<BTreeMap<String, Handler>> = LazyLock::new(|| {
    let handlers = MODULES.iter().flat_map(|handlers| handlers());
    handlers
        .map(|(function, handler)| (call_name(function), *handler))
        .collect()
});

/// The calls that declare the member `strict`.
const STRICT_CALLS: [&str; 2] = ["import-preview", "import-start"];

impl App {
    /// Answers one request: a JSON object whose member `call` names one of `docs/reference/calls.md`.
    ///
    /// # Errors
    /// A [`UserError`] as JSON.
    pub fn call(&self, request: Value) -> Result<Value, Value> {
        dispatch(self, request).map_err(|error| serde_json::json!(error))
    }
}

/// Logs only the name and the error code: arguments, replies and error values may hold secrets.
fn dispatch(app: &App, mut request: Value) -> Result<Value> {
    let (name, handler) = take_handler(&mut request).inspect_err(|_| tracing::warn!("malformed call"))?;
    if let Some(reply) = lock::guard(app, name, &mut request)? {
        return Ok(reply);
    }
    let is_review = name.split('-').any(|word| word == "review");
    let Some(Ok(workspace)) = is_review.then(|| app.workspace()) else {
        return answer(app, name, *handler, request);
    };
    let requested_at = workspace.clock.now();
    let reply = answer(app, name, *handler, request.clone())?;
    request["call"] = Value::from(name.as_str());
    grounds::note(&workspace, request, requested_at, &reply)?;
    Ok(reply)
}

/// Answers a request that has passed the lock before.
pub(crate) fn repeat(app: &App, mut request: Value) -> Result<Value> {
    let (name, handler) = take_handler(&mut request)?;
    answer(app, name, *handler, request)
}

fn answer(app: &App, name: &str, handler: Handler, mut request: Value) -> Result<Value> {
    let started = Instant::now();
    // Every call takes `strict`, but only an import has a choice to make.
    if !STRICT_CALLS.contains(&name) {
        take_flag(&mut request, "strict")?;
    }
    let reply = handler(app, request);
    let elapsed = started.elapsed();
    match &reply {
        Ok(_) => tracing::debug!(call = name, ?elapsed, "call answered"),
        Err(error) if error.code == ErrorCode::Updating => tracing::debug!(call = name, ?elapsed, "call put off"),
        Err(error) => tracing::warn!(call = name, ?elapsed, code = error.code, "call failed"),
    }
    reply
}

/// Removes the member `call` and finds what it names.
fn take_handler(request: &mut Value) -> Result<(&'static String, &'static Handler)> {
    let Some(Value::String(name)) = request.as_object_mut().and_then(|members| members.remove("call")) else {
        return Err(ErrorCode::BadCall.with("what", "missing field `call`"));
    };
    HANDLERS.get_key_value(&name).ok_or_else(|| {
        // Scripts learn from this which calls a program has.
        let known = Vec::from_iter(HANDLERS.keys().map(String::as_str)).join("`, `");
        ErrorCode::BadCall.with("what", format!("unknown variant `{name}`, expected one of `{known}`"))
    })
}

impl Host for App {
    fn workspace(&self) -> Result<Arc<Workspace>> {
        self.workspace()
    }

    fn local_store(&self) -> &LocalStore {
        &self.local_store
    }

    fn trust_store(&self) -> TrustStore<'_> {
        TrustStore {
            local_store: &self.local_store,
            own: self.workspace().ok().map(|workspace| workspace.node.anchor()),
        }
    }
}

impl Context for App {
    fn with(host: &dyn Host, _: Answers, handler: impl FnOnce(&Self) -> Result<Value>) -> Result<Value> {
        let app = (host as &dyn Any).downcast_ref();
        handler(app.ok_or_else(|| UserError::bad_reply("the host is not the application"))?)
    }
}
