//! Finds the stored firm that the rows of a list of partners describe. A partner number decides first. Customers and
//! suppliers are numbered in separate series, so a number alone may fit two firms. Otherwise the name decides, and the
//! likeness of the other details (the particulars) tells namesakes apart.

use crate::files::documents::context::Context;
use crate::files::firms::matching::{FIRM_ASSUMED, NAMESAKE_CREATED};
use crate::files::rows::group::RowGroup;
use crate::files::rows::likeness::{Likeness, Particulars};
use base::convert::any_language;
use base::error::Result;
use formats::spelling::spelling_key;
use membership::parties::numbers::NumberSeries;
use std::collections::BTreeSet;
use systems::parties::records::{PartnerNamed, Role};
use systems::shared::goods::PartyRef;

/// The warning on rows that change a partner only if the user says so.
const MAYBE_ANOTHER: &str = "import.maybe-another";

/// A stored firm that rows describe.
pub(in crate::files) struct ProfileMatch {
    pub(in crate::files) who: PartyRef,
    /// The rows may as well describe another firm, so each change is a conflict.
    pub(in crate::files) is_unlikely: bool,
}

/// Matches by partner number, or else by name and the most alike details. None for a new partner, or if the rows got an
/// error. `stated` is the partner as the rows describe it, and `implied` the role that the sheet's headers suggest.
pub(in crate::files) fn find(
    context: &mut Context<'_>,
    group: &mut RowGroup<'_>,
    stated: &PartnerNamed,
    number: Option<&str>,
    implied: Option<Role>,
) -> Result<Option<ProfileMatch>> {
    let workspace = context.workspace;
    let name = any_language(&stated.profile.name);
    let has_namesake_rows = context.namesakes.contains(&("name", spelling_key(&group.id)));
    let firms = &mut context.firms;
    let row = group.first();
    let mut particulars = Particulars::default();
    particulars.add_profile(&stated.profile);
    let mut series = NumberSeries::of_roles(&stated.profile.roles);
    series.extend(implied.map(NumberSeries::of));
    if series.is_empty() {
        series = BTreeSet::from([NumberSeries::Customers, NumberSeries::Suppliers]);
    }
    let with_name = firms.named_like(stated, None);
    let numbered = number.map(|number| firms.numbered(workspace, number, &series, &with_name));
    let mut numbered = numbered.transpose()?.unwrap_or_default();
    if numbered.len() > 1 {
        row.add_error("number", number.unwrap_or_default(), "import.firm-ambiguous");
        return Ok(None);
    }
    if let Some(who) = numbered.pop() {
        // The number fits, but both the name and the details contradict it.
        let is_unlikely =
            !with_name.contains(&who) && firms.particulars(workspace, &who)?.likeness(&particulars) == Likeness::Other;
        if is_unlikely {
            row.warn_of_stored("name", name, MAYBE_ANOTHER, firms.describe(std::slice::from_ref(&who)));
        }
        return Ok(Some(ProfileMatch { who, is_unlikely }));
    }
    // A stored firm goes to one claimant only, so that two firms of the file do not both overwrite it.
    let claimant = number.map(str::to_owned);
    let claimant = claimant.or_else(|| has_namesake_rows.then(|| format!("row {}", row.line)));
    // A different address usually means that the firm has moved. If the file has several firms of this name, or gives a
    // new number, it more likely means another firm, so a closer likeness is required.
    let least = if has_namesake_rows {
        Likeness::Possible
    } else if number.is_some() {
        Likeness::Doubtful
    } else {
        Likeness::Unlikely
    };
    let named = firms.named_like(stated, number);
    let mut ranked = Vec::new();
    for who in &named {
        let likeness = firms.particulars(workspace, who)?.likeness(&particulars);
        if likeness >= least && firms.is_free_for(who, claimant.as_deref()) {
            // A plausible firm ranks first, then an active one, then the most alike. A tie is ambiguous.
            ranked.push(((likeness >= Likeness::Possible, firms.is_active(who), likeness), who));
        }
    }
    let best = ranked.iter().map(|(rank, _)| *rank).max();
    ranked.retain(|(rank, _)| Some(*rank) == best);
    match ranked[..] {
        [((.., likeness), who)] => {
            firms.claim(who, claimant.as_deref(), "");
            let is_unlikely = likeness == Likeness::Unlikely;
            if likeness < Likeness::Possible {
                let code = if is_unlikely { MAYBE_ANOTHER } else { FIRM_ASSUMED };
                row.warn_of_stored("name", name, code, firms.describe(std::slice::from_ref(who)));
            }
            let who = who.clone();
            return Ok(Some(ProfileMatch { who, is_unlikely }));
        }
        [] if !named.is_empty() => row.warn_of_stored("name", name, NAMESAKE_CREATED, firms.describe(&named)),
        [] if has_namesake_rows => context.note("import.namesake-rows", format!("{name} ({})", row.line)),
        [] => {}
        _ => row.add_error("name", name, "import.firm-ambiguous"),
    }
    Ok(None)
}
