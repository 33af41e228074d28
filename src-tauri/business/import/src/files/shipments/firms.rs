//! Replaces the firms of a shipment row by known ones, and names the partners that it needs. The firms are the
//! consignor and the consignee. A cell holds a name or a partner number. Namesakes are different firms of one name,
//! told apart by country. A doubtful match never refuses the row, but gets a warning.

use crate::files::firms::matching::{FIRM_ASSUMED, NAME_ONLY, NAMESAKE_CREATED, PartnerDirectory};
use crate::files::firms::named::{COUNTRY_NEEDED, SHIPMENT_SIDES};
use crate::files::report::remark::Remark;
use crate::files::rows::parsed::{FirmClues, ValidRow};
use base::convert::any_language;
use base::error::Result;
use formats::vocabulary::countries_of_legal_form;
use membership::parties::numbers::NumberSeries;
use systems::Payload;
use systems::logistics::records::ShipmentPlanned;
use systems::parties::records::PartnerNamed;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;

/// The code of a warning, and the firms that it names.
type Doubt = Option<(&'static str, String)>;

/// Substitutes known firms into a shipment and leaves in `row.partners` only those to be created. A firm of the
/// `stored` shipment is preferred if it fits. Returns a warning for each doubtful name.
///
/// No row changes what another one finds, because sections are resolved in any order.
pub(in crate::files) fn resolve(
    workspace: &Workspace,
    directory: &mut PartnerDirectory,
    row: &mut ValidRow,
    stored: Option<&ShipmentPlanned>,
) -> Result<Vec<Remark>> {
    let mut warnings = Vec::new();
    let Payload::ShipmentPlanned(plan) = &mut row.payload else {
        return Ok(warnings);
    };
    let ends = [
        (&mut plan.consignor, stored.map(|plan| &plan.consignor)),
        (&mut plan.consignee, stored.map(|plan| &plan.consignee)),
    ];
    let firms = std::mem::take(&mut row.partners).into_iter().zip(&row.clues);
    for ((side, (who, stored)), (mut partner, clues)) in SHIPMENT_SIDES.iter().zip(ends).zip(firms) {
        let (known, doubt) = choose(workspace, directory, &partner, clues, stored)?;
        let name = any_language(&partner.profile.name);
        warnings.extend(doubt.map(|(code, firms)| Remark::new(side.name_field, name, code).with_stored(firms)));
        if let Some(known) = known {
            *who = directory.survivor(workspace, &known, stored)?;
            // A known firm needs no country from the sheet.
            row.warnings
                .retain(|warning| warning.field != side.country_field || warning.code != COUNTRY_NEEDED);
        } else {
            partner.number = directory.free_number(&partner, clues.is_namesake);
            let new = directory.seal(partner, &workspace.party())?;
            *who = PartyRef::Partner(new.subject);
            row.partners.push(new.record);
        }
    }
    Ok(warnings)
}

/// The known firm that a row means; none if `partner` is to be created. The firms of that name are narrowed by country
/// and then by role, and the `stored` firm wins if it is still among them.
fn choose(
    workspace: &Workspace,
    directory: &mut PartnerDirectory,
    partner: &PartnerNamed,
    clues: &FirmClues,
    stored: Option<&PartyRef>,
) -> Result<(Option<PartyRef>, Doubt)> {
    let name = any_language(&partner.profile.name);
    let country = partner.profile.country.as_str();
    let named = directory.named_like(partner, None);
    let mut fitting = named.clone();
    let is_by_number = directory.is_number_of(&named, name);
    // Only a stated country rules firms out, and not if the cell names the firm by its number.
    if clues.is_stated_in_file && !is_by_number {
        fitting = directory.possible_in(workspace, &named, country)?;
        // A partner without a country can stand for only one of the file's namesakes.
        fitting.retain(|who| !clues.is_namesake || !directory.country(who).is_empty());
    }
    // A customer and a supplier may have the same number.
    if !directory.with_number(name).is_empty() {
        let of_role = directory.in_series(workspace, &fitting, &NumberSeries::of_roles(&partner.profile.roles))?;
        if !of_role.is_empty() {
            fitting = of_role;
        }
    }
    // Only a country in this very row can displace the stored firm.
    let keepable = if clues.is_stated_in_row { &fitting } else { &named };
    if stored.is_some_and(|stored| keepable.contains(stored)) {
        return Ok((stored.cloned(), None));
    }
    Ok(match &directory.likeliest(&fitting, country)[..] {
        // No firm fits, so a partner is created, with a warning if it has namesakes or the row is in doubt.
        [] if !named.is_empty() => (None, Some((NAMESAKE_CREATED, directory.describe(&named)))),
        [] => (
            None,
            clues.is_doubtful.then(|| (FIRM_ASSUMED, format!("{name}, {country}"))),
        ),
        [only] => {
            let seat = directory.country(only);
            let is_abroad = !seat.is_empty() && !country.is_empty() && seat != country;
            let is_guessed = if clues.is_stated_in_file {
                is_abroad
            } else {
                // The row's country comes from its port. A firm that the user has numbered, or whose legal form fits
                // its own country, is taken to ship through a foreign port.
                directory.likeliest(&fitting, "").len() > 1
                    || (is_abroad && !directory.is_numbered(only) && !countries_of_legal_form(name).contains(&seat))
            };
            let is_doubtful =
                (clues.is_doubtful || is_guessed) && !is_by_number && matches!(only, PartyRef::Partner(_));
            // The row states a country, but the partner has none to compare it with.
            let is_uncompared = clues.is_stated_in_row && seat.is_empty() && directory.is_known_by_name(only);
            let code = if is_doubtful {
                Some(FIRM_ASSUMED)
            } else if is_uncompared {
                Some(NAME_ONLY)
            } else {
                None
            };
            let doubt = code.map(|code| (code, directory.describe(std::slice::from_ref(only))));
            (Some(only.clone()), doubt)
        }
        // Several fit. One without a user's number is taken to come from an earlier import and is reused, so that
        // importing again adds no further partner.
        several => {
            let is_imported = |who: &&PartyRef| matches!(who, PartyRef::Partner(_)) && !directory.is_numbered(who);
            let imported = several.iter().chain(&fitting).find(is_imported);
            (
                imported.cloned(),
                Some(("import.partner-ambiguous", directory.labels(several))),
            )
        }
    })
}
