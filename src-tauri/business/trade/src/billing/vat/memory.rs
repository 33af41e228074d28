//! Remembers the VAT treatment that was last entered for each customer, case and route. It is derived from the invoices,
//! so all computers share it, and correcting an invoice corrects it.

use crate::billing::types::InvoiceSheet;
use crate::billing::vat_treatment::{VatCase, VatTreatment};
use base::error::{Result, UserError};
use ledger::Time;
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::SubjectType;
use systems::shared::goods::PartyRef;
use systems::shared::money::Bps;
use workspace::open_ledger::Workspace;
use workspace::query::{names, parties};
use workspace::read_model::{Derivation, Role};

/// Our invoices by buyer and case, the last issued first. Its data is the [`Choice`].
const VAT_ENTERED: Role = Role::new("vat-entered", &[SubjectType::Invoice]);

#[derive(Serialize, Deserialize)]
pub(crate) struct Choice {
    pub treatment: VatTreatment,
    pub note: Option<String>,
    /// The rate, if there was only one.
    pub rate: Option<Bps>,
}

fn target(buyer: &str, case: VatCase, route: Option<&str>) -> String {
    format!("{buyer}\n{}{}", json!(case), route.unwrap_or_default())
}

pub(crate) fn remember(derivation: &Derivation<'_>, sheet: &InvoiceSheet) {
    let Some(billed) = sheet.billed.as_ref().filter(|_| !sheet.cancelled) else {
        return;
    };
    // A proposal that was merely left standing is no choice of the user.
    let Some(supply) = billed.supply.as_ref().filter(|supply| supply.is_entered) else {
        return;
    };
    let taxes = billed.calculation().taxes;
    let choice = Choice {
        treatment: supply.treatment,
        note: supply.note.clone(),
        rate: taxes.first().filter(|_| taxes.len() == 1).map(|group| group.rate),
    };
    let buyer = names::subject_of(&sheet.buyer);
    let target = target(buyer.as_str(), supply.case, supply.route.as_deref());
    let newest_first = -sheet.made.parse().map_or(0, Time::millis);
    derivation.relate_ranked(VAT_ENTERED, &target, newest_first, Some(json!(choice).to_string()));
}

/// The newest choice under any of the customer's subjects; `None` if nobody has entered one for this case and route.
pub(crate) fn last_choice(
    workspace: &Workspace,
    buyer: &PartyRef,
    case: VatCase,
    route: Option<&str>,
) -> Result<Option<Choice>> {
    let mut found = Vec::new();
    for alias in parties::aliases(workspace, buyer)? {
        let newest = VAT_ENTERED.page(workspace, &target(alias.as_str(), case, route), 0, 1)?;
        found.extend(newest.rows);
    }
    let last = found.into_iter().min_by_key(|related| related.rank);
    let data = last.and_then(|related| related.data);
    data.map(|data| serde_json::from_str(&data).map_err(UserError::bad_reply))
        .transpose()
}
