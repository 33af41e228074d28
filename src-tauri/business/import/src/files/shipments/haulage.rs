//! Settles the modes of pre-carriage and on-carriage. A job sheet names the places before and after its ports, but one
//! mode only, and goods get to a port by rail or barge as well as by road.

use crate::files::field_values::same_place;
use crate::files::report::remark::Remark;
use crate::files::rows::parsed::ValidRow;
use formats::answers::{Answers, Question};
use formats::vocabulary;
use systems::Payload;
use systems::logistics::records::{Leg, ShipmentPlanned};
use systems::shared::goods::{Mode, Place};
use trade::shipments::stated_route::PLACEHOLDER_MODE;

const CHOICES: [&str; 3] = ["road", "rail", "barge"];
/// The value of a question that is asked once for a file.
const ALL_ROWS: &str = "all";

/// A leg outside the main carriage.
#[derive(Clone, Copy)]
enum Haulage {
    PreCarriage,
    OnCarriage,
}

impl Haulage {
    const fn topic(self) -> &'static str {
        match self {
            Self::PreCarriage => "pre-carriage",
            Self::OnCarriage => "on-carriage",
        }
    }

    /// Its position in a route; none if the route has a single leg.
    fn position(self, legs: &[Leg]) -> Option<usize> {
        let last = legs.len().checked_sub(1).filter(|last| *last > 0)?;
        Some(match self {
            Self::PreCarriage => 0,
            Self::OnCarriage => last,
        })
    }

    const fn port(self, leg: &Leg) -> &Place {
        match self {
            Self::PreCarriage => &leg.to,
            Self::OnCarriage => &leg.from,
        }
    }

    /// Its mode in a stored route, which holds also if the row names another port.
    fn stored_mode(self, stored: &[Leg], leg: &Leg, main: Mode) -> Option<Mode> {
        let known = stored.get(self.position(stored)?)?;
        let is_haulage = known.mode != main && !matches!(known.mode, Mode::Vessel | Mode::Air);
        (is_haulage || same_place(self.port(known), self.port(leg))).then_some(known.mode)
    }

    fn answered_mode(self, answers: &Answers, row: u32) -> Option<Mode> {
        let question = Question {
            topic: self.topic(),
            value: ALL_ROWS,
            row: Some(row),
            choices: &CHOICES,
            ..Question::default()
        };
        vocabulary::parse_mode(&answers.ask(question)?)
    }
}

/// Gives a row's legs to and from its ports the stored modes, or else those that the user states once for the file.
/// Returns the errors of a row that has to wait for them.
pub(in crate::files) fn settle(row: &mut ValidRow, stored: Option<&ShipmentPlanned>, answers: &Answers) -> Vec<Remark> {
    let mut open = Vec::new();
    let (Payload::ShipmentPlanned(plan), false) = (&mut row.payload, row.progress.states_each_mode) else {
        return open;
    };
    // A job by road is by road from end to end.
    let Some(main) = plan
        .legs
        .iter()
        .map(|leg| leg.mode)
        .find(|mode| *mode != PLACEHOLDER_MODE)
    else {
        return open;
    };
    for haulage in [Haulage::PreCarriage, Haulage::OnCarriage] {
        let leg = haulage.position(&plan.legs).and_then(|at| plan.legs.get_mut(at));
        let Some(leg) = leg.filter(|leg| leg.mode == PLACEHOLDER_MODE) else {
            continue;
        };
        let known = stored.and_then(|stored| haulage.stored_mode(&stored.legs, leg, main));
        match known.or_else(|| haulage.answered_mode(answers, row.row)) {
            Some(mode) => leg.mode = mode,
            None => open.push(Remark::open_question("mode", haulage.topic(), ALL_ROWS, "")),
        }
    }
    open
}
