//! The capture interface. A document goes through the ordinary import, and its job has ended when the reply is sent.

use super::events::{self, Page};
use super::problem::{self, Problem};
use super::{BASE_PATH, Request, Response, encode};
use crate::files::jobs::capture;
use crate::files::types::RowProblem;
use base::error::UserError;
use formats::epcis::members::{text, to_text};
use formats::epcis::{self, STANDARD_CONTEXT};
use goods::supply_chain::events::captured;
use parking_lot::Mutex;
use serde_json::{Value, json};
use std::collections::VecDeque;
use std::sync::Arc;
use systems::supply_chain::epcis::Json;
use workspace::open_ledger::Workspace;

/// The jobs that are remembered until the ledger is closed.
const MAX_JOBS: usize = 1000;
/// What an event's page names as the file that it came from.
const SOURCE_NAME: &str = "EPCIS API";

#[derive(Default)]
struct Captures {
    /// Held during a capture, so that two documents never create the same goods.
    turn: Mutex<()>,
    /// Oldest first.
    jobs: Mutex<VecDeque<Value>>,
}

/// `POST /capture`.
pub(super) fn document(workspace: &Arc<Workspace>, request: &Request) -> Result<Response, Problem> {
    let job = run(workspace, request, request.body.clone())?;
    let id = job["captureID"].as_str().unwrap_or_default();
    let location = request.url(&format!("{BASE_PATH}/capture/{id}"));
    Ok(Response::json(202, &job).with("location", location))
}

/// `POST /events`, whose event needs no `@context`.
pub(super) fn event(workspace: &Arc<Workspace>, request: &Request) -> Result<Response, Problem> {
    let json = (!epcis::has_too_many_values(&request.body)).then(|| Json::parse(&request.body));
    let bytes = match json {
        Some(Ok(Json::Object(mut members))) if members.iter().all(|(name, _)| name != "@context") => {
            members.insert(0, ("@context".to_owned(), text(STANDARD_CONTEXT)));
            to_text(&Json::Object(members)).into_bytes()
        }
        _ => request.body.clone(),
    };
    let document = epcis::read_as(&bytes, |event| Ok((event.hash, event.summary.declares_error)));
    if document.count != 1 {
        return Err(Problem::new(&problem::NOT_ONE_EVENT, ""));
    }
    run(workspace, request, bytes)?;
    let all = captured::all(workspace)?;
    let sent = document.events.first().map(|(_, event)| event);
    let stored = sent.and_then(|(hash, declares_error)| {
        let stored = all.iter().rev().find(|stored| stored.event.hash == *hash)?;
        // An error declaration has the hash of the event that it retracts, and is stored with that event.
        match &stored.declaration {
            Some(declaration) if *declares_error => Some(declaration),
            _ => Some(stored),
        }
    });
    let stored = stored.ok_or_else(|| Problem::new(&problem::NOT_ONE_EVENT, ""))?;
    let location = request.url(&format!("{BASE_PATH}/events/{}", encode(events::event_id(stored))));
    Ok(Response::new(201, "application/json", to_text(&events::as_stored(stored))).with("location", location))
}

/// Imports a document, and remembers and returns its capture job.
fn run(workspace: &Arc<Workspace>, request: &Request, bytes: Vec<u8>) -> Result<Value, Problem> {
    let media_type = request.header("content-type").to_lowercase();
    if !media_type.contains("json") && !media_type.contains("xml") {
        return Err(Problem::new(&problem::MEDIA_TYPE, &media_type));
    }
    let behaviour = request.header("gs1-capture-error-behaviour");
    if !matches!(behaviour, "" | "rollback") {
        let header = format!("GS1-Capture-Error-Behaviour: {behaviour}");
        return Err(Problem::new(&problem::UNSUPPORTED, &header));
    }
    let captures = workspace.extension::<Captures>();
    let created = workspace.clock.now();
    let id = hex::encode(node::random::<8>().map_err(UserError::from)?);
    let _turn = captures.turn.lock();
    let report = capture::run(workspace, SOURCE_NAME, bytes, request.language())?;
    // Sending a document again, as a client does after a timeout, is no error.
    let is_error = |one: &&RowProblem| !matches!(one.code.as_str(), "shared.already-exists" | "import.epcis.whole");
    let errors: Vec<&RowProblem> = report.refused.iter().filter(is_error).collect();
    if report.accepted == 0 && !errors.is_empty() {
        return Err(Problem::invalid(&errors));
    }
    let job = json!({
        "captureID": id,
        "createdAt": created,
        "finishedAt": workspace.clock.now(),
        "running": false,
        "success": errors.is_empty(),
        "captureErrorBehaviour": "rollback",
        "errors": problem::listed(errors.iter().copied()),
        "warnings": problem::listed(&report.doubtful),
    });
    let mut jobs = captures.jobs.lock();
    if jobs.len() == MAX_JOBS {
        jobs.pop_front();
    }
    jobs.push_back(job.clone());
    Ok(job)
}

/// `GET /capture`.
pub(super) fn jobs(workspace: &Workspace, request: &Request) -> Result<Response, Problem> {
    let captures = workspace.extension::<Captures>();
    let jobs = captures.jobs.lock();
    let page = Page::of(request, jobs.len())?;
    let shown: Vec<&Value> = jobs.iter().skip(page.offset).take(page.size).collect();
    Ok(page.link(Response::json(200, &json!(shown)), request, shown.len(), jobs.len()))
}

/// `GET /capture/ID`.
pub(super) fn job(workspace: &Workspace, id: &str) -> Result<Response, Problem> {
    let captures = workspace.extension::<Captures>();
    let found = captures.jobs.lock().iter().find(|job| job["captureID"] == id).cloned();
    let job = found.ok_or_else(|| Problem::new(&problem::NOT_FOUND, id))?;
    Ok(Response::json(200, &job).with("gs1-capture-error-behaviour", "rollback"))
}
