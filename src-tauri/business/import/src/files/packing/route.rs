//! Reads the route of the shipment that a packing list makes. What neither the list nor its order states is asked; the
//! last shipment's route says nothing about this one.

use crate::files::documents::context::Context;
use crate::files::report::questions::{self, MODES};
use crate::files::rows::group::RowGroup;
use base::error::Result;
use formats::incoterms::names_origin;
use formats::vocabulary;
use ledger::Subject;
use systems::logistics::records::Leg;
use systems::marketplace::records::Delivery;
use systems::shared::goods::{Mode, Place};
use trade::shipments::stated_route::{PLACEHOLDER_MODE, is_located, mode_by_terms, unknown_place};
use workspace::query::view_types::View;

/// A route of one leg, as far as it is known.
pub(super) struct Route {
    from: Option<Place>,
    to: Option<Place>,
    mode: Option<Mode>,
}

impl Route {
    pub(super) fn read(context: &mut Context<'_>, group: &mut RowGroup<'_>, order: &Subject) -> Result<Self> {
        let delivery = match context.workspace.pending().view(order)? {
            Some(View::Order(order)) => order.delivery,
            _ => None,
        };
        let delivery = delivery.as_ref();
        let named = |is_start: bool| {
            let terms = delivery.filter(|terms| names_origin(terms.incoterm) == is_start && is_located(&terms.place));
            terms.map(|terms| terms.place.clone())
        };
        Ok(Self {
            from: read_end(group, "from", named(true)),
            to: read_end(group, "to", named(false)),
            mode: read_mode(context, group, delivery),
        })
    }

    pub(super) const fn is_complete(&self) -> bool {
        self.from.is_some() && self.to.is_some() && self.mode.is_some()
    }

    /// With placeholders for what is still asked, so that the list's other questions are found at the same time.
    pub(super) fn leg(&self) -> Leg {
        Leg {
            from: self.from.clone().unwrap_or_else(unknown_place),
            to: self.to.clone().unwrap_or_else(unknown_place),
            mode: self.mode.unwrap_or(PLACEHOLDER_MODE),
            departs: None,
            arrives: None,
        }
    }
}

/// The place in a field, else the one that the Incoterm names for that end.
fn read_end(group: &mut RowGroup<'_>, field: &'static str, named: Option<Place>) -> Option<Place> {
    let row = group.stating(field);
    let stated = row.given_text(field).and_then(|_| row.parse_place(field));
    let place = stated.or(named);
    if place.is_none() {
        row.push_error(questions::unstated(field));
    }
    place
}

/// The user's choice for the file wins over what the terms imply.
fn read_mode(context: &mut Context<'_>, group: &mut RowGroup<'_>, delivery: Option<&Delivery>) -> Option<Mode> {
    let row = group.stating("mode");
    if row.given_text("mode").is_some() {
        return Some(row.parse_mode());
    }
    let is_chosen = questions::chosen_mode(&context.file.options).is_some();
    let implied = delivery.and_then(mode_by_terms).filter(|_| !is_chosen);
    implied.or_else(|| vocabulary::parse_mode(context.ask(row, "mode", &MODES)?))
}
