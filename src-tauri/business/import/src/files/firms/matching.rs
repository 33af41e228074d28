//! The directory of our own firm and our partners, in which imports look up the firms that a sheet names. A partner's
//! number is either given by the user or generated from its name. A number is unique only within its series, which
//! follows from the partner's roles. Namesakes are different firms with one name.

use super::{Firm, NewPartner};
use crate::files::rows::likeness::{Likeness, Particulars};
use base::convert::{any_language, in_language};
use base::error::{ErrorCode, Result};
use base::i18n::Language;
use formats::firm_names::FirmName;
use formats::spelling::spelling_key;
use ledger::{Party, Subject};
use membership::parties::numbers::{NumberSeries, roles_of};
use node::RowQuery;
use node::folding::write_out_umlauts;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use systems::parties::records::{PartnerNamed, Role, Visibility};
use systems::parties::sealed::{partner_id, profile_of};
use systems::shared::goods::{LocalText, PartyRef};
use systems::{HasSubjectType, KindId, RowStatus, SubjectType};
use workspace::local::import_history::UNDONE_MARK;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::searches;

/// The warning on a row that gets a firm although something speaks against it.
pub(in crate::files) const FIRM_ASSUMED: &str = "import.firm-assumed";
/// The warning that a row states a country or address which its partner lacks and does not get.
pub(in crate::files) const NAME_ONLY: &str = "import.name-only";
/// The warning on a row that creates a partner with the name of a known one.
pub(in crate::files) const NAMESAKE_CREATED: &str = "import.namesake-created";
/// Firms that one warning names.
const MAX_DESCRIBED: usize = 5;

#[derive(Default)]
struct KnownParty {
    name: LocalText,
    /// Empty for our own firm.
    number: String,
    /// Empty if it is not known.
    country: String,
    /// Its name and number, as a warning lists it.
    label: String,
    archived: bool,
    /// The user gave it its number.
    is_numbered: bool,
    /// Read when a row needs them.
    roles: Option<Vec<Role>>,
    /// The number or row of the file that was matched to this firm.
    claimant: Option<String>,
    /// Set if this file creates it.
    new: Option<Box<NewPartner>>,
}

/// Our own firm and our partners.
#[derive(Default)]
pub(in crate::files) struct PartnerDirectory {
    firms: BTreeMap<PartyRef, KnownParty>,
    /// By the [`spelling_key`] of each current name and of each partner's number.
    by_key: BTreeMap<String, BTreeSet<PartyRef>>,
    /// By the key of each name that an amended partner has had. A generated number holds the first name itself.
    by_former_key: BTreeMap<String, BTreeSet<PartyRef>>,
    /// Our partners by their exact number, which the subject of a sealed one does not show.
    by_number: BTreeMap<String, Vec<PartyRef>>,
    /// Read when a row needs them.
    particulars: BTreeMap<PartyRef, Particulars>,
    /// The numbers that [`Self::create`] has given out.
    new_numbers: BTreeSet<String>,
    /// The random ids of the partners that this file creates, by number and series.
    new_ids: BTreeMap<(String, Option<NumberSeries>), String>,
}

impl PartnerDirectory {
    pub(in crate::files) fn load(workspace: &Workspace, language: Language) -> Result<Self> {
        let us = workspace.party();
        let query = RowQuery {
            type_filter: vec![SubjectType::Party, SubjectType::Partner],
            limit: u32::MAX,
            ..RowQuery::default()
        };
        workspace.node.wait_for_views();
        let mut all = Self::default();
        for row in workspace.node.with_outbox(|tables| tables.rows(&query))?.rows {
            // The partner of an import that was undone must not be matched again.
            if row.has_status(RowStatus::Archived) && row.number.starts_with(UNDONE_MARK) {
                continue;
            }
            let subject = &row.subject;
            let name = in_language(&row.name, language);
            let (who, label, number) = if *subject == Subject::party(&us) {
                (PartyRef::Party(us), name.to_owned(), "")
            } else if row.is_a(SubjectType::Partner) && subject.owner() == Some(us) {
                let label = format!("{name} ({})", row.number);
                (PartyRef::Partner(subject.clone()), label, row.number.as_str())
            } else {
                continue;
            };
            let known = KnownParty {
                archived: row.has_status(RowStatus::Archived),
                is_numbered: !number.is_empty() && row.generated_number != Some(true),
                number: number.to_owned(),
                country: row.country.unwrap_or_default(),
                name: row.name,
                label,
                ..KnownParty::default()
            };
            if known.is_numbered {
                all.add_former_names(workspace, &who)?;
            }
            all.insert(who, known);
        }
        Ok(all)
    }

    fn add_former_names(&mut self, workspace: &Workspace, who: &PartyRef) -> Result<()> {
        let subject = names::subject_of(who);
        if searches::of_kinds(workspace, &subject, &[KindId::PartnerAmended])?.is_empty() {
            return Ok(());
        }
        let found = workspace.pending().find(&subject)?;
        let records = found.iter().flat_map(|found| &found.records);
        for profile in records.filter_map(|record| profile_of(&record.payload)) {
            for key in name_keys(&profile.name).filter(|key| !key.is_empty()) {
                self.by_former_key.entry(key).or_default().insert(who.clone());
            }
        }
        Ok(())
    }

    fn insert(&mut self, who: PartyRef, known: KnownParty) {
        let keys = name_keys(&known.name).chain([spelling_key(&known.number)]);
        for key in keys.filter(|key| !key.is_empty()) {
            self.by_key.entry(key).or_default().insert(who.clone());
        }
        self.by_number
            .entry(known.number.clone())
            .or_default()
            .push(who.clone());
        self.firms.insert(who, known);
    }

    /// Lets the later rows of a file find a partner that it creates.
    pub(in crate::files) fn add_new(&mut self, new: NewPartner, is_numbered: bool) -> PartyRef {
        let who = PartyRef::Partner(new.subject.clone());
        let profile = &new.record.profile;
        let known = KnownParty {
            name: profile.name.clone(),
            number: new.record.number.clone(),
            country: profile.country.clone(),
            label: format!("{} ({})", any_language(&profile.name), new.record.number),
            is_numbered,
            roles: Some(profile.roles.clone()),
            new: Some(Box::new(new)),
            ..KnownParty::default()
        };
        self.insert(who.clone(), known);
        who
    }

    /// Follows a merged duplicate to the partner that survived. The `stored` firm is kept if it leads to the same one.
    pub(in crate::files) fn survivor(
        &self,
        workspace: &Workspace,
        who: &PartyRef,
        stored: Option<&PartyRef>,
    ) -> Result<PartyRef> {
        let follow = |who: &PartyRef| {
            if self.is_active(who) {
                Ok(who.clone())
            } else {
                names::survivor(workspace, who)
            }
        };
        let survivor = follow(who)?;
        Ok(match stored {
            Some(stored) if follow(stored)? == survivor => stored.clone(),
            _ => survivor,
        })
    }

    /// The partners that have this number in any series.
    pub(in crate::files) fn with_number(&self, number: &str) -> Vec<PartyRef> {
        self.by_number.get(number).cloned().unwrap_or_default()
    }

    pub(in crate::files) fn roles(&mut self, workspace: &Workspace, who: &PartyRef) -> Result<&[Role]> {
        let Some(known) = self.firms.get_mut(who) else {
            return Ok(&[]);
        };
        if known.roles.is_none() {
            known.roles = Some(roles_of(workspace, &names::subject_of(who))?);
        }
        Ok(known.roles.as_deref().unwrap_or_default())
    }

    /// Those of these firms that belong to one of the series.
    pub(in crate::files) fn in_series(
        &mut self,
        workspace: &Workspace,
        firms: &[PartyRef],
        series: &BTreeSet<NumberSeries>,
    ) -> Result<Vec<PartyRef>> {
        let mut found = Vec::new();
        for who in firms {
            if !NumberSeries::of_roles(self.roles(workspace, who)?).is_disjoint(series) {
                found.push(who.clone());
            }
        }
        Ok(found)
    }

    /// The partners that a row may mean by a number: those of its `series`, else one of another series that has the
    /// row's name too. Of several, the name decides.
    pub(in crate::files) fn numbered(
        &mut self,
        workspace: &Workspace,
        number: &str,
        series: &BTreeSet<NumberSeries>,
        named: &[PartyRef],
    ) -> Result<Vec<PartyRef>> {
        let holders = self.with_number(number);
        let with_name = |firms: &[PartyRef]| Vec::from_iter(firms.iter().filter(|who| named.contains(who)).cloned());
        let of_series = self.in_series(workspace, &holders, series)?;
        let found = match with_name(&of_series) {
            _ if of_series.is_empty() => with_name(&holders),
            agreeing if agreeing.is_empty() => of_series,
            agreeing => agreeing,
        };
        Ok(self.likeliest(&found, ""))
    }

    /// Whether `name` is the firm's name misspelt, lengthened or shortened.
    pub(in crate::files) fn resembles(&self, who: &PartyRef, name: &str) -> bool {
        let stated = FirmName::new(name);
        let mut texts = self.firms.get(who).into_iter().flat_map(|known| known.name.texts());
        texts.any(|text| FirmName::new(text).resembles(&stated))
    }

    /// The firms with one of the names of `named`, and those that were renamed since.
    /// `number` is the row's number if no partner has it. A partner that the user has numbered is then another firm.
    pub(in crate::files) fn named_like(&self, named: &PartnerNamed, number: Option<&str>) -> Vec<PartyRef> {
        let keys = name_keys(&named.profile.name);
        let by_name = keys.filter_map(|key| self.by_key.get(&key)).flatten();
        // The numbers generated for this name and for its first namesake still find a partner that was renamed.
        let created = [0, 1].map(|attempt| self.by_number.get(&derived_number(named, attempt)));
        let mut all: BTreeSet<&PartyRef> = by_name.chain(created.into_iter().flatten().flatten()).collect();
        if all.is_empty() {
            let keys = name_keys(&named.profile.name);
            all.extend(keys.filter_map(|key| self.by_former_key.get(&key)).flatten());
        }
        all.retain(|who| number.is_none() || !self.is_numbered(who));
        all.into_iter().cloned().collect()
    }

    /// Whether `text`, from a column of names, is not a name but the number of the only firm that it matched.
    pub(in crate::files) fn is_number_of(&self, named: &[PartyRef], text: &str) -> bool {
        let [only] = named else { return false };
        let is_text = |known: &str| spelling_key(known) == spelling_key(text);
        (self.firms.get(only)).is_some_and(|known| is_text(&known.number) && !known.name.texts().any(is_text))
    }

    /// The firms that a country does not rule out. An earlier country counts, or a file would make a namesake of each
    /// partner that was corrected since.
    pub(in crate::files) fn possible_in(
        &mut self,
        workspace: &Workspace,
        named: &[PartyRef],
        country: &str,
    ) -> Result<Vec<PartyRef>> {
        let mut possible = Vec::new();
        for who in named {
            let fits = country.is_empty() || ["", country].contains(&self.country(who));
            if fits || self.particulars(workspace, who)?.has_country(country) {
                possible.push(who.clone());
            }
        }
        Ok(possible)
    }

    /// The active firms if there are any, and of those the ones in this country.
    pub(in crate::files) fn likeliest(&self, firms: &[PartyRef], country: &str) -> Vec<PartyRef> {
        let rank = |who: &PartyRef| (self.is_active(who), !country.is_empty() && self.country(who) == country);
        let best = firms.iter().map(rank).max();
        firms.iter().filter(|who| Some(rank(who)) == best).cloned().collect()
    }

    /// The firms that fit an address best, and how well; none if each has another.
    pub(in crate::files) fn at_address(
        &mut self,
        workspace: &Workspace,
        firms: Vec<PartyRef>,
        address: &str,
    ) -> Result<(Vec<PartyRef>, Likeness)> {
        let mut stated = Particulars::default();
        let mut best = Likeness::Doubtful;
        let mut found = Vec::new();
        stated.add_address(address);
        for who in firms {
            let likeness = self.particulars(workspace, &who)?.likeness(&stated);
            if likeness > best {
                best = likeness;
                found = vec![who];
            } else if likeness == best {
                found.push(who);
            }
        }
        Ok((found, best))
    }

    /// What all versions of a firm's profile state.
    pub(in crate::files) fn particulars(&mut self, workspace: &Workspace, who: &PartyRef) -> Result<&mut Particulars> {
        let unread = match self.particulars.entry(who.clone()) {
            Entry::Occupied(read) => return Ok(read.into_mut()),
            Entry::Vacant(unread) => unread,
        };
        let found = workspace.pending().find(&names::subject_of(who))?;
        let records = found.iter().flat_map(|found| &found.records);
        let mut all = Particulars::default();
        for profile in records.filter_map(|record| profile_of(&record.payload)) {
            all.add_profile(profile);
        }
        Ok(unread.insert(all))
    }

    /// Reserves a known firm for `claimant`, a number or row of the file, so that no namesake is matched to it too, and
    /// fills in a missing country. Returns whether this is the firm's first claim.
    pub(in crate::files) fn claim(&mut self, who: &PartyRef, claimant: Option<&str>, country: &str) -> bool {
        let Some(known) = self.firms.get_mut(who) else {
            return false;
        };
        if known.country.is_empty() {
            country.clone_into(&mut known.country);
        }
        claimant.is_some_and(|claimant| known.claimant.replace(claimant.to_owned()).is_none())
    }

    /// Whether no other number or row of the file has claimed the firm; see [`Self::claim`].
    pub(in crate::files) fn is_free_for(&self, who: &PartyRef, claimant: Option<&str>) -> bool {
        let earlier = self.firms.get(who).and_then(|known| known.claimant.as_deref());
        earlier.zip(claimant).is_none_or(|(earlier, later)| earlier == later)
    }

    pub(in crate::files) fn country(&self, who: &PartyRef) -> &str {
        self.firms.get(who).map_or("", |known| known.country.as_str())
    }

    pub(in crate::files) fn is_numbered(&self, who: &PartyRef) -> bool {
        self.firms.get(who).is_some_and(|known| known.is_numbered)
    }

    /// Whether the user had given the firm a number before this file.
    pub(in crate::files) fn was_numbered(&self, who: &PartyRef) -> bool {
        (self.firms.get(who)).is_some_and(|known| known.is_numbered && known.new.is_none())
    }

    /// Whether the firm is a partner to which the user has given no number.
    pub(in crate::files) fn is_known_by_name(&self, who: &PartyRef) -> bool {
        matches!(who, PartyRef::Partner(_)) && !self.is_numbered(who)
    }

    pub(in crate::files) fn is_active(&self, who: &PartyRef) -> bool {
        self.firms.get(who).is_some_and(|known| !known.archived)
    }

    pub(in crate::files) fn firm(&self, who: &PartyRef) -> Option<Firm> {
        self.firms.get(who).map(|known| Firm {
            who: who.clone(),
            name: known.name.clone(),
            country: known.country.clone(),
            new: known.new.as_deref().cloned(),
            completion: None,
        })
    }

    /// The names and numbers of firms.
    pub(in crate::files) fn labels(&self, firms: &[PartyRef]) -> String {
        let known = firms.iter().filter_map(|who| self.firms.get(who));
        known.map(|known| known.label.as_str()).collect::<Vec<_>>().join("; ")
    }

    /// The names, numbers and countries of the first firms.
    pub(in crate::files) fn describe(&self, firms: &[PartyRef]) -> String {
        let known = firms.iter().filter_map(|who| self.firms.get(who)).take(MAX_DESCRIBED);
        let texts = known.map(|known| match known.country.as_str() {
            "" => known.label.clone(),
            country => format!("{}, {country}", known.label),
        });
        texts.collect::<Vec<_>>().join("; ")
    }

    /// A number for a partner that has none in the sheet. A later namesake in a file leaves the plain one to the first.
    pub(in crate::files) fn free_number(&self, partner: &PartnerNamed, is_namesake: bool) -> String {
        let mut numbers = (u32::from(is_namesake)..u32::MAX).map(|attempt| derived_number(partner, attempt));
        let is_free = |number: &String| !self.by_number.contains_key(number) && !self.new_numbers.contains(number);
        numbers.find(is_free).unwrap_or_default()
    }

    /// A new partner with the sheet's number, or else a free one.
    pub(in crate::files) fn create(
        &mut self,
        mut partner: PartnerNamed,
        number: Option<&str>,
        us: &Party,
    ) -> Result<NewPartner> {
        partner.number = number.map_or_else(|| self.free_number(&partner, false), str::to_owned);
        self.new_numbers.insert(partner.number.clone());
        let series = number.and(NumberSeries::of_roles(&partner.profile.roles).first().copied());
        self.seal_in(series, partner, us)
    }

    /// A partner as it is to be signed: unlisted, with a random id that is the same for one generated number.
    pub(in crate::files) fn seal(&mut self, record: PartnerNamed, us: &Party) -> Result<NewPartner> {
        self.seal_in(None, record, us)
    }

    fn seal_in(&mut self, series: Option<NumberSeries>, mut record: PartnerNamed, us: &Party) -> Result<NewPartner> {
        let id = match self.new_ids.entry((record.number.clone(), series)) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(partner_id(node::random()?)),
        };
        let subject = SubjectType::Partner
            .subject(us, id)
            .map_err(|_| ErrorCode::BadSubject.with("value", &id))?;
        record.id = Some(id.clone());
        record.profile.visibility = Some(Visibility::Unlisted);
        Ok(NewPartner { subject, record })
    }
}

/// The keys of a name in each language, also with its umlauts written out.
fn name_keys(name: &LocalText) -> impl Iterator<Item = String> {
    let written_out = name.texts().filter_map(write_out_umlauts);
    (name.texts().map(spelling_key)).chain(written_out.map(|text| spelling_key(&text)))
}

/// The number derived from a partner's name, then those for its namesakes. The ending marks all of them as generated.
pub(super) fn derived_number(partner: &PartnerNamed, attempt: u32) -> String {
    match (attempt, partner.profile.country.as_str()) {
        (0, _) => partner.number.clone(),
        (1, country) if !country.is_empty() => format!("{country}-{}", partner.number),
        (_, country) => format!("{country}{attempt}-{}", partner.number),
    }
}
