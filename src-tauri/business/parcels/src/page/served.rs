//! Answers the requests of `sealroad passport serve` for parcels, and passes on those for labels.

pub use crate::after_sale::requests::ReturnForm;

use super::{DIRECTORY, SCRIPT, content, is_token};
use crate::after_sale::requests;
use base::error::Result;
use goods::passport::copy::PassportCopy;
use goods::sightings::{self, PassportReply, PassportRequest, PassportVisit};
use serde_json::json;
use trade::consumers;
use workspace::open_ledger::Workspace;

/// The name of a file in the directory of the pages, under any base path.
pub fn file_name(path: &str) -> Option<&str> {
    let mut segments = path.rsplit('/');
    let name = segments.next()?;
    let is_ours = name == SCRIPT || (name.ends_with(".html") && name != "index.html");
    (is_ours && segments.next()? == DIRECTORY).then_some(name)
}

/// Answers one request.
pub fn answer(workspace: &Workspace, request: &PassportRequest) -> Result<PassportReply> {
    let token = match file_name(&request.path) {
        None => return sightings::answer(workspace, request),
        Some(_) if workspace.is_locked() => return Ok(PassportReply::Unavailable),
        Some(SCRIPT) => return content::script().map(PassportReply::Script),
        Some(name) => name.strip_suffix(".html").filter(|token| is_token(token)),
    };
    let subject = token
        .map(|token| consumers::by_token(workspace, token))
        .transpose()?
        .flatten();
    let pending = workspace.pending();
    let Some(order) = subject
        .map(|subject| consumers::read(&pending, &subject))
        .transpose()?
        .flatten()
    else {
        return Ok(PassportReply::Unknown(content::html(&json!(null))));
    };
    if request.visit == PassportVisit::Code {
        let receipt = requests::take(&pending, &order, &request.body)?;
        return Ok(receipt.map_or(PassportReply::Refused, PassportReply::Json));
    }
    let mut query = form_urlencoded::parse(request.query.as_bytes());
    let Some((_, part)) = query.find(|(name, _)| name == "passport") else {
        return Ok(PassportReply::Page(content::html(&content::current(&pending, &order)?)));
    };
    let lot = content::lots(&pending, &order)?
        .into_iter()
        .find(|lot| content::part_name(lot) == part);
    match lot.map(|lot| PassportCopy::of(workspace, &lot)).transpose()?.flatten() {
        Some(passport) => passport.render().map(PassportReply::Page),
        None => Ok(PassportReply::NotFound),
    }
}
