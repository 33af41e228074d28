//! Refuses a second inquiry about a firm while our first is open. The rule reads that firm's credit file, which a light
//! desktop does not hold, so the record would wait in the outbox until it expires.

use base::convert::parse_subject;
use base::error::{Result, UserError};
use ledger::Subject;
use systems::State;
use systems::credit::records::CreditInquired;
use systems::credit::state::InquiryStage;
use workspace::open_ledger::Workspace;
use workspace::query::rows;

pub(super) fn find_conflict(workspace: &Workspace, asked: &CreditInquired) -> Result<Option<UserError>> {
    let (about, now) = (Subject::party(&asked.about), workspace.clock.now());
    rows::catch_up(workspace);
    let ours = rows::newest_created_by(workspace, "inquiry", &workspace.party())?;
    let states = ours
        .iter()
        .map(|row| workspace.try_state(&parse_subject(&row.subject)?));
    let is_open = states.collect::<Result<Vec<_>>>()?.into_iter().flatten().any(|state| {
        matches!(&*state, State::Inquiry(inquiry)
            if inquiry.stage == InquiryStage::Asked && now <= inquiry.until && inquiry.links.contains(&about))
    });
    Ok(is_open.then(|| UserError::relayed("credit.asked").at("about")))
}
