//! Reads the rows of one partner: its profile, its contact persons and, for a customer, its usual terms.

use super::profile_match::{self, ProfileMatch};
use crate::files::changes::history::FieldHistory;
use crate::files::changes::last_cells::LastCells;
use crate::files::documents::Document;
use crate::files::documents::context::Context;
use crate::files::field_values::{self, FieldValues, IDENTIFIER_FIELDS};
use crate::files::firms::completion;
use crate::files::orders::terms;
use crate::files::rows::firm_cells::{IMPLIED_ROLE, is_same_address, join_address};
use crate::files::rows::group::RowGroup;
use crate::files::rows::parser::RowParser;
use crate::files::types::ImportChange;
use base::convert::any_language;
use base::error::Result;
use base::i18n::{self, Language};
use formats::cell_value::ImportValue;
use formats::spelling::spelling_key;
use formats::{address, tax_numbers, vocabulary};
use ledger::Subject;
use membership::parties::new_partner::new_partner;
use systems::Payload;
use systems::parties::records::{ContactPerson, IdentifierScheme, MAX_CONTACTS, PartnerNamed, Profile, Role};
use systems::shared::amendment::Lifecycle;
use systems::shared::goods::{LocalText, PartyRef};
use trade::orders::terms::terms_change;
use trade::orders::types::{CustomerTerms, NamedAddress};
use workspace::open_ledger::Workspace;
use workspace::query::amendment;
use workspace::records::compose::PrivateValues;

const CONTACT_FIELDS: [&str; 4] = ["contact", "position", "email", "phone"];

/// A new partner, or the changes to a stored one. Empty cells change nothing.
pub(in crate::files) fn read(context: &mut Context<'_>, group: &mut RowGroup<'_>) -> Result<Option<Document>> {
    let mut profile = read_profile(context, group);
    let usual_terms = read_terms(group, &profile);
    let implied = group
        .first()
        .text(IMPLIED_ROLE)
        .and_then(|role| vocabulary::parse_role(&role));
    let mut record = new_partner(any_language(&profile.name), Role::Buyer, String::new());
    record.profile = profile.clone();
    let number = group.first().parse_code("number");
    if group.has_errors() {
        return Ok(None);
    }
    match profile_match::find(context, group, &record, number.as_deref(), implied)? {
        Some(ProfileMatch {
            who: PartyRef::Partner(subject),
            is_unlikely,
        }) => {
            let row = group.first().line;
            return amend(context, row, &subject, number, &profile, &usual_terms, is_unlikely).map(Some);
        }
        // A match that is no partner is our own firm, which a file does not change.
        Some(_) if merged(&context.profile, &profile, &[]) == context.profile => {
            return Ok(Some(Document::unchanged()));
        }
        Some(_) => {
            context.note("import.own-firm", group.id.clone());
            return Ok(None);
        }
        None if group.has_errors() => return Ok(None),
        None => {}
    }
    if profile.roles.is_empty() {
        profile.roles.extend(implied);
    }
    if profile.roles.is_empty() {
        profile.roles.push(Role::Buyer);
        context.state_default("role", &i18n::translate(context.language, "values.roles.buyer", &[]));
    }
    if profile.country.is_empty() {
        profile.country = inferred_country(&profile, &usual_terms).unwrap_or_default();
        match profile.country.as_str() {
            "" => context.note("import.countries-missing", group.id.clone()),
            country => context.note("import.countries-inferred", format!("{} ({country})", group.id)),
        }
    }
    let mut values = field_values::collect(field_values::profile_entries(&profile));
    values.extend(term_values(&usual_terms, context.language));
    if let Some(number) = &number {
        values.insert("number".to_owned(), ImportValue::Text(number.clone()));
    }
    record.profile = profile;
    let new = context
        .firms
        .create(record, number.as_deref(), &context.workspace.party())?;
    let subject = new.subject.clone();
    let build = move |workspace: &Workspace| {
        if usual_terms == CustomerTerms::default() {
            Ok(Vec::new())
        } else {
            Ok(vec![terms_change(workspace, &subject, &usual_terms)?])
        }
    };
    Ok(Some(Document {
        values: vec![values],
        partner: Some(new),
        build: Some(Box::new(build)),
        ..Document::default()
    }))
}

/// The country of the address, else of a tax number.
fn inferred_country(profile: &Profile, usual_terms: &CustomerTerms) -> Option<String> {
    let of_prefix = |number: &str| Some(tax_numbers::split_prefix(&tax_numbers::compact(number))?.0.to_owned());
    let by_identifier = profile.identifiers.iter().find_map(|id| match id.scheme {
        IdentifierScheme::Uscc | IdentifierScheme::CnCustoms => Some("CN".to_owned()),
        IdentifierScheme::EuVat => of_prefix(&id.value),
        _ => None,
    });
    let by_address = profile.address.as_deref().and_then(address::country_of);
    by_address
        .map(str::to_owned)
        .or(by_identifier)
        .or_else(|| of_prefix(usual_terms.tax_number.as_deref()?))
}

/// The usual terms, with the tax number and those delivery addresses that are not the firm's own.
fn read_terms(group: &mut RowGroup<'_>, profile: &Profile) -> CustomerTerms {
    let mut usual_terms = terms::read(group);
    usual_terms.tax_number = group.rows.iter_mut().find_map(|row| row.given_code("tax_number"));
    let stated = group.rows.iter().filter_map(|row| row.delivery_address(&profile.name));
    usual_terms.ship_to = with_addresses(
        None,
        stated.filter(|site| !is_same_address(site, profile.address.as_deref())),
    );
    usual_terms
}

fn with_addresses(
    mut all: Option<Vec<NamedAddress>>,
    more: impl Iterator<Item = NamedAddress>,
) -> Option<Vec<NamedAddress>> {
    for new in more {
        if all.iter().flatten().all(|known| known.address != new.address) {
            all.get_or_insert_default().push(new);
        }
    }
    all
}

fn term_values(usual_terms: &CustomerTerms, language: Language) -> FieldValues {
    let addresses = usual_terms
        .ship_to
        .as_ref()
        .map(|all| Vec::from_iter(all.iter().map(|site| site.address.as_str())).join("; "));
    let mut entries = terms::entries(usual_terms, language);
    entries.push(("ship_to", addresses.map(ImportValue::Text)));
    field_values::collect(entries)
}

/// What the rows state; country and roles may be empty.
fn read_profile(context: &Context<'_>, group: &mut RowGroup<'_>) -> Profile {
    // Called only for its check that the partner's rows agree on the field.
    for field in ["name", "name.en", "name.zh", "name.de"] {
        group.stating(field);
    }
    let country = group.stating("country").parse_country("country").unwrap_or_default();
    let address = join_address(&country, |field| group.stating(field).given_text(field));
    let home_country = match country.as_str() {
        "" => address.as_deref().and_then(address::country_of).unwrap_or_default(),
        stated => stated,
    };
    let mut profile = Profile {
        name: group.first().parse_names(),
        country: country.clone(),
        address,
        identifiers: Vec::new(),
        roles: Vec::new(),
        visibility: None,
        contacts: None,
    };
    for (field, scheme) in IDENTIFIER_FIELDS {
        let identifier = group
            .stating(field)
            .parse_identifier(field, scheme, home_country, context.workspace);
        profile.identifiers.extend(identifier);
    }
    for row in &mut group.rows {
        profile.roles.extend(row.parse_roles());
        merge_contacts(&row.parse_contacts(), &mut profile, ContactMerge::WithinFile);
    }
    normalize(&mut profile);
    profile
}

fn normalize(profile: &mut Profile) {
    profile.identifiers.sort();
    profile.identifiers.dedup();
    profile.roles.sort();
    profile.roles.dedup();
}

impl RowParser<'_> {
    /// Names between semicolons are several persons. A person without a name is named by their e-mail address or phone.
    fn parse_contacts(&self) -> Vec<ContactPerson> {
        let cells = CONTACT_FIELDS.map(|field| self.given_text(field).unwrap_or_default());
        let count = cells[0].split(';').count();
        let person = |i: usize| {
            let [name, position, email, phone] = cells.each_ref().map(|cell| {
                let part = cell.splitn(count, ';').nth(i).unwrap_or_default().trim();
                (!part.is_empty()).then(|| part.to_owned())
            });
            Some(ContactPerson {
                name: name.or_else(|| email.clone()).or_else(|| phone.clone())?,
                position,
                email,
                phone,
            })
        };
        (0..count.min(100)).filter_map(person).collect()
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ContactMerge {
    WithinFile,
    Update,
}

/// Adds `persons` to the profile's contacts, or updates the contacts of the same name. The same name with a different
/// e-mail address is another person, except in an update where that name occurs only once on each side.
fn merge_contacts(persons: &[ContactPerson], profile: &mut Profile, merge: ContactMerge) {
    for new in persons.iter().cloned() {
        let all = profile.contacts.get_or_insert_default();
        let name = spelling_key(&new.name);
        // The rules refuse a profile with this many contacts anyway, and merging more would take quadratic time.
        if all.len() > MAX_CONTACTS {
            return;
        }
        let is_named = |person: &ContactPerson| spelling_key(&person.name) == name;
        let is_only = |list: &[ContactPerson]| list.iter().filter(|person| is_named(person)).count() == 1;
        let is_changed = merge == ContactMerge::Update && is_only(persons) && is_only(all);
        let email = |person: &ContactPerson| person.email.as_deref().map(str::to_lowercase);
        let same = all.iter().position(|old| is_named(old) && email(old) == email(&new));
        let fits = |old: &ContactPerson| is_named(old) && (is_changed || old.email.is_none() || new.email.is_none());
        let place = same.or_else(|| all.iter().position(fits));
        match place.and_then(|place| all.get_mut(place)) {
            Some(old) => {
                old.position = new.position.or(old.position.take());
                old.email = new.email.or(old.email.take());
                old.phone = new.phone.or(old.phone.take());
            }
            None => all.push(new),
        }
    }
}

/// The stored profile with what the rows state, except in the `unchanged_fields`.
fn merged(stored: &Profile, new: &Profile, unchanged_fields: &[&str]) -> Profile {
    let mut all = stored.clone();
    let may_change = |field: &str| !unchanged_fields.contains(&field);
    let LocalText { en, zh, de } = &mut all.name;
    for (field, new, old) in [
        ("name.en", &new.name.en, en),
        ("name.zh", &new.name.zh, zh),
        ("name.de", &new.name.de, de),
    ] {
        let is_known = |text: &String| {
            stored
                .name
                .texts()
                .any(|known| spelling_key(known) == spelling_key(text))
        };
        if may_change(field) && new.as_ref().is_some_and(|text| !is_known(text)) {
            old.clone_from(new);
        }
    }
    if may_change("country") && !new.country.is_empty() {
        all.country.clone_from(&new.country);
    }
    if may_change("address") && new.address.is_some() {
        all.address.clone_from(&new.address);
    }
    if may_change("role") {
        all.roles.extend(&new.roles);
    }
    for (field, scheme) in IDENTIFIER_FIELDS {
        let found = new.identifiers.iter().find(|id| id.scheme == scheme);
        if let Some(id) = found.filter(|id| may_change(field) && !stored.identifiers.contains(id)) {
            all.identifiers.retain(|old| old.scheme != scheme);
            all.identifiers.push(id.clone());
        }
    }
    let persons = new.contacts.iter().flatten().filter(|person| {
        let mut known = stored.contacts.iter().flatten();
        may_change("contact") || known.any(|old| spelling_key(&old.name) == spelling_key(&person.name))
    });
    let persons = persons.map(|person| ContactPerson {
        name: person.name.clone(),
        position: person.position.clone().filter(|_| may_change("position")),
        email: person.email.clone().filter(|_| may_change("email")),
        phone: person.phone.clone().filter(|_| may_change("phone")),
    });
    merge_contacts(&persons.collect::<Vec<_>>(), &mut all, ContactMerge::Update);
    normalize(&mut all);
    all
}

/// The stored terms with what the rows state, except in the `unchanged_fields`.
fn merged_terms(stored: &CustomerTerms, new: &CustomerTerms, unchanged_fields: &[&str]) -> CustomerTerms {
    let may_change = |field: &str| !unchanged_fields.contains(&field);
    let old = stored.clone();
    // Another wording of the stored schedule is no change, nor (below) another name for the same place code.
    let is_new = new.payment_text.is_some() && (new.schedule.is_none() || new.schedule != stored.schedule);
    let payment = if is_new && may_change("payment_terms") {
        new
    } else {
        stored
    };
    let is_other = |code: &Option<String>| code.is_none() || old.place.as_ref().is_none_or(|old| old.locode != *code);
    let place = new
        .place
        .clone()
        .filter(|place| may_change("place") && is_other(&place.locode));
    CustomerTerms {
        tax_number: new
            .tax_number
            .clone()
            .filter(|_| may_change("tax_number"))
            .or(old.tax_number),
        ship_to: with_addresses(
            old.ship_to,
            new.ship_to.iter().flatten().filter(|_| may_change("ship_to")).cloned(),
        ),
        currency: new.currency.clone().filter(|_| may_change("currency")).or(old.currency),
        incoterm: new.incoterm.filter(|_| may_change("incoterm")).or(old.incoterm),
        place: place.or(old.place),
        schedule: payment.schedule.clone(),
        payment_text: payment.payment_text.clone(),
        ..old
    }
}

/// Replaces a generated number by that of the file, so that a namesake with another number is not matched too.
fn give_number(context: &mut Context<'_>, partner: &mut PartnerNamed, number: String) -> Option<ImportChange> {
    if partner.number == number {
        return None;
    }
    if !context.may_amend_partners || !completion::is_sealed(partner) {
        context.note(
            "import.numbers-unknown",
            format!("{} ({number})", any_language(&partner.profile.name)),
        );
        return None;
    }
    partner.number.clone_from(&number);
    Some(ImportChange {
        field: "number".to_owned(),
        old: None,
        new: Some(ImportValue::Text(number)),
        conflict: false,
        applied: true,
    })
}

/// The changes to a stored partner. A change is a conflict if the field was corrected by hand, would return to an
/// earlier value or is a stored term of sale. Every change is a conflict if the rows `may_be_another` firm.
fn amend(
    context: &mut Context<'_>,
    row: u32,
    subject: &Subject,
    number: Option<String>,
    new: &Profile,
    usual_terms: &CustomerTerms,
    may_be_another: bool,
) -> Result<Document> {
    let workspace = context.workspace;
    let language = context.language;
    let Some(found) = workspace.pending().find(subject)? else {
        return Ok(Document::unchanged());
    };
    let Some(Payload::PartnerAmended(mut amendment)) = amendment::initial_amendment(&found.entry.state, &found.records)
    else {
        return Ok(Document::unchanged());
    };
    if amendment.lifecycle != Lifecycle::Active {
        context.note("import.rows-inactive", any_language(&new.name).to_owned());
        return Ok(Document::unchanged());
    }
    let history = FieldHistory::load(workspace, &found, &Payload::PartnerAmended(amendment.clone()))?;
    let last = LastCells::load(workspace, &found)?;
    let stored = amendment.details.profile.clone();
    let stored_terms =
        trade::orders::query::customer_terms(workspace, &PartyRef::Partner(subject.clone()))?.unwrap_or_default();
    let values = |profile: &Profile, usual_terms: &CustomerTerms| -> FieldValues {
        let mut values = field_values::collect(field_values::profile_entries(profile));
        values.extend(term_values(usual_terms, language));
        values
    };
    let old = values(&stored, &stored_terms);
    let edited = history.edited_by_hand();
    let agreed = term_values(&stored_terms, language);
    let numbering = number.and_then(|number| give_number(context, &mut amendment.details, number));
    let is_renumbered = numbering.is_some();
    let mut differences = Vec::from_iter(numbering);
    for (field, value) in values(
        &merged(&stored, new, &[]),
        &merged_terms(&stored_terms, usual_terms, &[]),
    ) {
        if old.get(&field) != Some(&value) {
            let conflict = may_be_another
                || edited.contains(field.as_str())
                || history.had_value(&field, &value)
                || agreed.contains_key(&field);
            // A cell that the last import held too is stale rather than edited: it is not applied, but not shown as a
            // conflict either, unless the user has chosen it.
            let is_edited = may_be_another || !last.held(&field, &value);
            let is_chosen = context.file.options.takes_cell(row, &field, is_edited);
            differences.push(ImportChange {
                old: old.get(&field).cloned(),
                new: Some(value),
                conflict: conflict && (is_edited || is_chosen),
                applied: !conflict || is_chosen,
                field,
            });
        }
    }
    let unchanged_fields = differences.iter().filter(|change| !change.applied);
    let unchanged_fields: Vec<&str> = unchanged_fields.map(|change| change.field.as_str()).collect();
    amendment.details.profile = merged(&stored, new, &unchanged_fields);
    let mut changes = Vec::new();
    if is_renumbered || amendment.details.profile != stored {
        changes.push((Payload::PartnerAmended(amendment), PrivateValues::new()));
    }
    let usual_terms = merged_terms(&stored_terms, usual_terms, &unchanged_fields);
    if usual_terms != stored_terms {
        changes.push(terms_change(workspace, subject, &usual_terms)?);
    }
    let mut document = Document::unchanged();
    if !changes.is_empty() {
        document.build = Some(Box::new(move |_| Ok(changes.clone())));
    }
    document.differences = Some(differences);
    Ok(document)
}
