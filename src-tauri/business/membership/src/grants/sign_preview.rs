//! Says what the reader of a grant will learn, and for how long.

use base::error::Result;
use ledger::Subject;
use systems::grants::{grant_subject, is_granted};
use systems::shared::goods::PartyRef;
use systems::view::Row;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::effects::party_effect;
use workspace::hooks::system::SigningContext;
use workspace::signing::types::SigningEffect;

/// The effects of giving or ending a grant.
pub(super) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let SigningContext {
        workspace, us, payload, ..
    } = *signing;
    let grant = match payload {
        Payload::GrantGiven(grant) => grant,
        Payload::GrantEnded(end) => {
            let reader = PartyRef::Party(end.reader);
            return Ok(vec![party_effect(workspace, "consequence.grant-ended", &reader)?]);
        }
        _ => return Ok(Vec::new()),
    };
    let effect = |code: &str| party_effect(workspace, code, &PartyRef::Party(grant.reader));
    let mut effects = vec![effect(what_is_read(&grant.subject))?];
    effects.push(match grant.until {
        Some(until) => effect("consequence.grant-until")?.with_value("until", until),
        None => effect("consequence.grant-open-ended")?,
    });
    let earlier = workspace.pending().state(&grant_subject(us, &grant.reader))?;
    let now = workspace.clock.now();
    if is_granted(us, &grant.reader, &grant.subject, now, &|_| earlier.clone()) {
        effects.push(effect("consequence.grant-replaces")?);
    }
    Ok(effects)
}

/// The message that says what the reader of this subject learns.
fn what_is_read(subject: &Subject) -> &'static str {
    match Row::from_subject(subject).subject_type() {
        SubjectType::Credit => "consequence.grant-credit",
        SubjectType::Product | SubjectType::Lot | SubjectType::Item | SubjectType::Event => "consequence.grant-goods",
        _ => "consequence.grant-trade",
    }
}
