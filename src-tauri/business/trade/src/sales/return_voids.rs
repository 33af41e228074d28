//! Takes back a step of a return, with the steps that followed it.
//!
//! A return is a chain of records on an order: a request, and steps such as the seller's answer that name it. A step is
//! taken back by a *void*, a record that cancels it. Later steps rest on earlier ones, so they go first.

use crate::orders::query::load_order;
use crate::orders::steps::has_keyless_side;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use systems::Payload;
use systems::marketplace::records::{
    ReopenedReturn, ReturnAnswered, ReturnAsked, ReturnReason, releases_return, return_request, void_reopens_return,
};
use systems::marketplace::view::ReturnStatus;
use systems::shared::void::Void;
use workspace::records::compose::PrivateValues;
use workspace::records::subjects::parse_payload;
use workspace::signing::plan::{Plan, Step};

pub(super) fn take_back(correction: &mut Plan, order: &Subject, original: &Step) -> Result<()> {
    let id = original.record.id();
    // A step that names no request is the request itself.
    let request = return_request(&original.payload).unwrap_or(id);
    let mut steps = correction.after().pending().history(order)?;
    steps.retain(|step| return_request(&step.payload) == Some(request));
    for later in steps
        .iter()
        .rev()
        .map(|step| &step.stored.record)
        .take_while(|later| later.id() != id)
    {
        // Only our own steps are taken back. The rules decide whether another firm's need its consent.
        if *later.party() == correction.after().party() {
            correction.take_back(&later.id())?;
        }
    }
    let view = load_order(correction.after(), order)?;
    let mut void = Void::of(&original.record)?;
    let known = view.returns.iter().find(|known| known.record == request.to_string());
    // The order does not list a return whose request is void already.
    let known = known.ok_or(ErrorCode::SharedVoidAgain)?;
    if let Payload::ReturnAsked(ReturnAsked { parts: Some(_), .. }) = *void.original {
        // A request that is split over several records is withdrawn: a void cannot restore the order's totals.
        let withdrawn = Payload::ReturnAnswered(ReturnAnswered {
            order: order.clone(),
            request,
            agreed: false,
            parts: None,
        });
        let open = (known.standing != ReturnStatus::Ended).then(|| (withdrawn, PrivateValues::new()));
        return correction.add(Vec::from_iter(open)).map(drop);
    }
    if void_reopens_return(&void.original) {
        // The void reopens the return, so it must restate the request and whether the seller had agreed to it.
        let Some(Payload::ReturnAsked(request)) = parse_payload(&Step::read(correction.after(), &request)?.record)
        else {
            return Err(ErrorCode::BadRecord.into());
        };
        // A consumer's withdrawal within its period needs no approval.
        let is_timely_withdrawal =
            request.reason == ReturnReason::Withdrawal && Some(&known.asked) <= view.withdrawal_until.as_ref();
        let approves = |payload: &Payload| matches!(payload, Payload::ReturnAnswered(answer) if answer.agreed);
        // If one side cannot sign, the agreement is read from the history; otherwise from the kind of the voided step.
        let agreed = if has_keyless_side(&view) {
            is_timely_withdrawal || steps.iter().any(|step| approves(&step.payload))
        } else {
            !releases_return(&void.original)
        };
        void.reopens = Some(Box::new(ReopenedReturn { agreed, request }));
    }
    correction.add_void(void)
}
