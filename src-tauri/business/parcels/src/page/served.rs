//! Answers the requests of `sealroad passport serve` for parcels, and passes on those for labels.
//! The unguessable *token* in `t/<token>.html` is all that admits a visitor, and `?passport=<part>` shows only a lot of
//! that parcel.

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

/// Answers a request for the script, a parcel's page, the passport of one of its lots, or a return.
pub fn answer(workspace: &Workspace, request: &PassportRequest) -> Result<PassportReply> {
    let token = match file_name(&request.path) {
        None => return sightings::answer(workspace, request),
        Some(_) if workspace.is_locked() => return Ok(PassportReply::Unavailable),
        Some(SCRIPT) => return content::script().map(PassportReply::Script),
        Some(name) => name.strip_suffix(".html").filter(|token| is_token(token)),
    };
    let subject = match token {
        Some(token) => consumers::by_token(workspace, token)?,
        None => None,
    };
    let pending = workspace.pending();
    let order = match subject {
        Some(subject) => consumers::read(&pending, &subject)?,
        None => None,
    };
    let Some(order) = order else {
        return Ok(PassportReply::Unknown(content::html(&json!(null))));
    };
    // A posted form is a return request.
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
    let Some(lot) = lot else {
        return Ok(PassportReply::NotFound);
    };
    match PassportCopy::of(workspace, &lot)? {
        Some(passport) => passport.render().map(PassportReply::Page),
        None => Ok(PassportReply::NotFound),
    }
}
