//! Declares calls. Requests and replies are JSON; files are base64.

use crate::call_times;
use crate::local::trusted_networks::TrustStore;
use crate::open_ledger::Workspace;
use crate::read_model::without_waiting;
use crate::records::checked_openings;
use crate::records::submit::reporting_stored_records;
use crate::signing::late_entry;
use base::error::{ErrorCode, Result, UserError};
use node::LocalStore;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::any::Any;
use std::sync::Arc;

/// The application, as the capabilities see it.
pub trait Host: Any {
    /// The open ledger; an error before the first run and while it is damaged.
    fn workspace(&self) -> Result<Arc<Workspace>>;
    /// The data folder's store, which exists without a ledger.
    fn local_store(&self) -> &LocalStore;
    fn trust_store(&self) -> TrustStore<'_>;
}

/// What the caller has said beside the members of its call.
#[derive(Clone, Copy)]
pub struct Answers {
    /// See [`late_entry`].
    in_count: Option<bool>,
    /// Whether it waits for a read model that is far behind.
    waits: bool,
}

/// What a handler can take as its first parameter. Only a [`Workspace`] carries the answers.
pub trait Context {
    fn with(host: &dyn Host, answers: Answers, handler: impl FnOnce(&Self) -> Result<Value>) -> Result<Value>;
}

impl Context for dyn Host {
    fn with(host: &dyn Host, _: Answers, handler: impl FnOnce(&Self) -> Result<Value>) -> Result<Value> {
        handler(host)
    }
}

impl Context for Workspace {
    fn with(host: &dyn Host, answers: Answers, handler: impl FnOnce(&Self) -> Result<Value>) -> Result<Value> {
        let workspace = host.workspace()?;
        let _kept = checked_openings::keep(&workspace);
        reporting_stored_records(&workspace, |workspace| {
            let answer = |workspace: &Self| late_entry::answering(workspace, answers.in_count, handler);
            if answers.waits {
                answer(workspace)
            } else {
                without_waiting(workspace, answer)
            }
        })
    }
}

impl Context for Arc<Workspace> {
    fn with(host: &dyn Host, _: Answers, handler: impl FnOnce(&Self) -> Result<Value>) -> Result<Value> {
        handler(&host.workspace()?)
    }
}

/// Takes the members of a request other than `call`.
pub type Handler = fn(&dyn Host, Value) -> Result<Value>;
/// The handlers of one module, by the names of their functions.
pub type Handlers = &'static [(&'static str, Handler)];

/// The name of the call that a function of [`calls!`](crate::calls) declares.
pub fn call_name(function: &str) -> String {
    function.replace('_', "-")
}

/// Reads a request, or a part of one. Its times may have any form of RFC 3339.
pub fn read<T: DeserializeOwned>(request: Value) -> Result<T> {
    let request = call_times::normalise(request, |value| base::json::from_value::<T>(value).is_ok());
    base::json::from_value(request).map_err(base::json::bad_call)
}

/// Removes a flag that every call takes.
pub fn take_flag(request: &mut Value, name: &str) -> Result<Option<bool>> {
    let answer = request.as_object_mut().and_then(|members| members.remove(name));
    base::json::from_value(answer.unwrap_or_default()).map_err(|error| ErrorCode::BadCall.at(name).with("what", error))
}

/// Parses first, so that a malformed request is reported as such even without a ledger.
pub fn answer<C: Context + ?Sized, Request: DeserializeOwned, Reply: Serialize>(
    host: &dyn Host,
    mut members: Value,
    handler: fn(&C, Request) -> Result<Reply>,
) -> Result<Value> {
    let answers = Answers {
        in_count: take_flag(&mut members, "in_count")?,
        waits: take_flag(&mut members, "wait")? != Some(false),
    };
    let request = read(members)?;
    C::with(host, answers, |context| {
        serde_json::to_value(handler(context, request)?).map_err(UserError::bad_reply)
    })
}

/// Collects the declarations from which the UI's types and the reference are generated.
#[cfg(any(test, feature = "bindings"))]
pub trait Catalogue {
    fn add<Request: ts_rs::TS + 'static, Reply: ts_rs::TS + 'static>(
        &mut self,
        module: &str,
        function: &str,
        docs: &[&str],
    );
}

/// Declares the calls of a module, each as a function: `order_sheet` answers the call `order-sheet`. Its first parameter
/// is a [`Context`]; the others are the request's members, and take the attributes of fields. `app` lists the modules.
#[macro_export]
macro_rules! calls {
    ($(
        $(#[doc = $docs:literal])+
        fn $name:ident($context:ident: &$Context:ty $(, $(#[$attribute:meta])* $member:ident: $Member:ty)* $(,)?)
            -> Result<$Reply:ty> $body:block
    )+) => {
        #[allow(non_camel_case_types, reason = "a macro cannot change the case of a name")]
        mod requests {
            $(
                #[derive(::serde::Deserialize, ::ts_rs::TS)]
                #[serde(deny_unknown_fields)]
                pub(super) struct $name { $($(#[$attribute])* pub(super) $member: $Member,)* }
            )+
            #[allow(unused_imports, reason = "the members may all have standard types")]
            use super::*;
        }

        /// This module's handlers. As a static they would be compiled into the crate's unit tests, which call none, and
        /// inlined they would be compiled again by each caller.
        #[inline(never)]
        pub fn handlers() -> $crate::call::Handlers {
            &[$((stringify!($name), |host, members| {
                let handler = |$context: &$Context, requests::$name { $($member),* }| -> Result<$Reply> { $body };
                $crate::call::answer(host, members, handler)
            })),+]
        }

        /// Adds this module's calls to a catalogue.
        #[cfg(any(test, feature = "bindings"))]
        pub fn describe(catalogue: &mut impl $crate::call::Catalogue) {
            $(catalogue.add::<requests::$name, $Reply>(module_path!(), stringify!($name), &[$($docs),+]);)+
        }
    };
}
