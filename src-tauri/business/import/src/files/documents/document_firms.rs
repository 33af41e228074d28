//! Finds or creates the customer of an order and the maker of a lot.
//!
//! A row names a firm by name, by our number for it, or by both. Customers and suppliers are numbered in separate
//! *series*. The *holder* is the firm with the row's number, *namesakes* are those with its name, and the *seat* is a
//! firm's own country. A result of `None` means that the row names no firm, or has got an error or an open question.

use super::context::Context;
use crate::files::firms::Firm;
use crate::files::firms::completion::Completion;
use crate::files::firms::matching::{FIRM_ASSUMED, NAME_ONLY, NAMESAKE_CREATED};
use crate::files::report::remark::Remark;
use crate::files::rows::likeness::Likeness;
use crate::files::rows::parser::RowParser;
use base::convert::any_language;
use base::error::Result;
use formats::answers::Question;
use formats::spelling::spelling_key;
use membership::parties::new_partner::new_partner;
use membership::parties::numbers::NumberSeries;
use std::collections::BTreeSet;
use systems::parties::records::{PartnerNamed, Role};
use systems::parties::sealed::is_sealed_partner;
use systems::shared::goods::PartyRef;

/// What a document says of a firm beside its name.
pub(in crate::files) struct FirmCells<'a> {
    /// The field of the name.
    pub(in crate::files) field: &'static str,
    pub(in crate::files) role: Role,
    pub(in crate::files) number: Option<String>,
    /// Empty if it is not known.
    pub(in crate::files) country: String,
    pub(in crate::files) address: Option<String>,
    /// Whether the country is the firm's own, and not only that of its goods.
    pub(in crate::files) is_seat: bool,
    /// The firm of the stored document, which is preferred if it fits.
    pub(in crate::files) stored: Option<&'a PartyRef>,
}

impl FirmCells<'_> {
    fn series(&self) -> BTreeSet<NumberSeries> {
        BTreeSet::from([NumberSeries::of(self.role)])
    }

    fn number_field(&self) -> &'static str {
        match NumberSeries::of(self.role) {
            NumberSeries::Customers => "customer_number",
            NumberSeries::Suppliers => "supplier_number",
        }
    }
}

impl Context<'_> {
    /// Our firm or the partner that a row names; else a new partner.
    pub(in crate::files) fn firm(&mut self, row: &mut RowParser<'_>, cells: &FirmCells<'_>) -> Result<Option<Firm>> {
        let Some(firm) = self.named_firm(row, cells)? else {
            return Ok(None);
        };
        let who = self.firms.survivor(self.workspace, &firm.who, cells.stored)?;
        if who == firm.who {
            return Ok(Some(firm));
        }
        Ok(self.firms.firm(&who).or(Some(firm)))
    }

    fn named_firm(&mut self, row: &mut RowParser<'_>, cells: &FirmCells<'_>) -> Result<Option<Firm>> {
        let Some(name) = row.text(cells.field) else {
            return match &cells.number {
                Some(number) => self.firm_by_number(row, cells, number),
                None => Ok(None),
            };
        };
        let record = new_partner(&name, cells.role, cells.country.clone());
        let named = self.firms.named_like(&record, None);
        let Some(number) = cells.number.as_deref() else {
            // A column of names may hold numbers.
            let is_number = self.firms.is_number_of(&named, &name) && !self.firms.with_number(&name).is_empty();
            if is_number {
                return self.firm_by_number(row, cells, &name);
            }
            return self.firm_by_name(row, cells, record);
        };
        match &self.firms.numbered(self.workspace, number, &cells.series(), &named)?[..] {
            [] => self.check_namesakes(row, cells, record, &named),
            [holder] => self.check_holder(row, cells, holder, &name, &named),
            _ => {
                row.add_error(cells.number_field(), number, "import.firm-ambiguous");
                Ok(None)
            }
        }
    }

    /// The firm of a row that has only a number. A customer's number stands for a supplier, or the other way round, only
    /// if the user says that both share one series.
    fn firm_by_number(&mut self, row: &mut RowParser<'_>, cells: &FirmCells<'_>, number: &str) -> Result<Option<Firm>> {
        let holders = self.firms.with_number(number);
        let mut found = self.firms.in_series(self.workspace, &holders, &cells.series())?;
        if found.is_empty() && cells.stored.is_some_and(|stored| holders.contains(stored)) {
            found.extend(cells.stored.cloned());
        }
        if found.is_empty() && !holders.is_empty() {
            match row.ask(cells.number_field(), "number-series", "partners", &["shared", "apart"]) {
                Some(answer) if answer == "shared" => found = holders,
                Some(_) => {}
                None => return Ok(None),
            }
        }
        match &self.firms.likeliest(&found, "")[..] {
            [only] => return Ok(self.firms.firm(only)),
            [] => row.add_error(cells.field, number, "import.number-unknown"),
            _ => row.add_error(cells.number_field(), number, "import.firm-ambiguous"),
        }
        Ok(None)
    }

    /// The firm of a row whose number belongs to `holder`. A name that disagrees is asked about; `named` are the firms
    /// that have it.
    fn check_holder(
        &mut self,
        row: &mut RowParser<'_>,
        cells: &FirmCells<'_>,
        holder: &PartyRef,
        name: &str,
        named: &[PartyRef],
    ) -> Result<Option<Firm>> {
        let number = cells.number.as_deref().unwrap_or_default();
        let known = std::slice::from_ref(holder);
        let described = self.firms.describe(known);
        let has_name = named.contains(holder);
        let is_abroad = self
            .firms
            .possible_in(self.workspace, known, &cells.country)?
            .is_empty();
        // Neither name nor country fits the holder, and no other firm has the name: the number must be wrong.
        if !has_name && is_abroad && named.is_empty() {
            let error = Remark::new(cells.number_field(), number, "import.number-of-another");
            row.push_error(error.with_stored(described));
            return Ok(None);
        }
        // The holder is taken unasked if it has the name or a spelling of it, or the stored document has it already.
        let is_variant = named.is_empty() && self.firms.resembles(holder, name);
        if has_name || is_variant || cells.stored == Some(holder) {
            if !has_name || is_abroad {
                row.warn_of_stored(cells.field, name, FIRM_ASSUMED, described);
            }
            return Ok(self.firms.firm(holder));
        }
        let namesakes = self.in_role(self.firms.likeliest(named, &cells.country), cells.role)?;
        let by_name = namesakes.first().filter(|_| namesakes.len() == 1);
        if by_name.is_some() && by_name == cells.stored {
            return Ok(by_name.and_then(|who| self.firms.firm(who)));
        }
        // It names firms or persons, so its answer is not remembered.
        let question = Question {
            topic: "number-or-name",
            value: &format!("{name} ({number})"),
            column: &described,
            choices: if by_name.is_some() {
                &["number", "name"]
            } else {
                &["number"]
            },
            ..Question::default()
        };
        Ok(match row.ask_with(cells.number_field(), question).as_deref() {
            Some("name") => by_name.and_then(|who| self.firms.firm(who)),
            Some(_) => self.firms.firm(holder),
            None => None,
        })
    }

    /// The firm of a row whose number nobody has. If all else fits a partner with another number, that number may be
    /// mistyped, and is asked about; `named` are the firms with the row's name.
    fn check_namesakes(
        &mut self,
        row: &mut RowParser<'_>,
        cells: &FirmCells<'_>,
        record: PartnerNamed,
        named: &[PartyRef],
    ) -> Result<Option<Firm>> {
        let mut fitting = self.firms.in_series(self.workspace, named, &cells.series())?;
        if let Some(stored) = cells.stored
            && fitting.contains(stored)
            && self.firms.is_numbered(stored)
        {
            return Ok(self.firms.firm(stored));
        }
        fitting.retain(|who| self.firms.was_numbered(who) && self.firms.is_active(who));
        fitting = self.firms.possible_in(self.workspace, &fitting, &cells.country)?;
        if let Some(address) = &cells.address {
            (fitting, _) = self.firms.at_address(self.workspace, fitting, address)?;
        }
        // A namesake without a number is the likelier holder of a new one.
        if fitting.is_empty() || named.iter().any(|who| self.firms.is_known_by_name(who)) {
            return self.firm_by_name(row, cells, record);
        }
        let number = cells.number.as_deref().unwrap_or_default();
        let question = Question {
            topic: "new-number",
            value: &format!("{} ({number})", any_language(&record.profile.name)),
            column: &self.firms.describe(&fitting),
            choices: if fitting.len() == 1 { &["name", "new"] } else { &["new"] },
            ..Question::default()
        };
        match row.ask_with(cells.number_field(), question).as_deref() {
            Some("name") => Ok(fitting.first().and_then(|who| self.firms.firm(who))),
            Some(_) => self.firm_by_name(row, cells, record),
            None => Ok(None),
        }
    }

    /// The firm with the row's name that fits its number, country and address; else a new partner. A match that rests
    /// on an assumption gets a warning.
    fn firm_by_name(
        &mut self,
        row: &mut RowParser<'_>,
        cells: &FirmCells<'_>,
        record: PartnerNamed,
    ) -> Result<Option<Firm>> {
        let name = any_language(&record.profile.name).to_owned();
        let number = cells.number.as_deref();
        let mut named = self.firms.named_like(&record, number);
        named.retain(|who| self.firms.is_free_for(who, number));
        // The country tells namesakes apart only if it is the firm's own. A number in the name's cell needs no such
        // help.
        let seat = if cells.is_seat && !self.firms.is_number_of(&named, &name) {
            cells.country.as_str()
        } else {
            ""
        };
        let fitting = self.firms.possible_in(self.workspace, &named, seat)?;
        if let Some(stored) = cells.stored.filter(|stored| fitting.contains(stored)) {
            self.firms.claim(stored, number, seat);
            return Ok(self.firms.firm(stored));
        }
        let (fitting, likeness) = match &cells.address {
            Some(address) if !self.firms.is_number_of(&named, &name) => {
                self.firms.at_address(self.workspace, fitting, address)?
            }
            _ => (fitting, Likeness::Possible),
        };
        let found = self.in_role(self.firms.likeliest(&fitting, &cells.country), cells.role)?;
        let who = match &found[..] {
            [] => {
                if !named.is_empty() && cells.stored.is_none() {
                    row.warn_of_stored(cells.field, &name, NAMESAKE_CREATED, self.firms.describe(&named));
                }
                let new = self.firms.create(record, number, &self.workspace.party())?;
                let who = self.firms.add_new(new, number.is_some());
                return self.completed_firm(&who, cells, seat);
            }
            [only] => only,
            _ => {
                row.add_error(cells.field, &name, "import.firm-ambiguous");
                return Ok(None);
            }
        };
        let is_abroad = !cells.country.is_empty() && !["", cells.country.as_str()].contains(&self.firms.country(who));
        let varies = |field: &'static str| self.namesakes.contains(&(field, spelling_key(&name)));
        // The file has several firms of this name, and the row lacks the cell that tells them apart.
        let is_open =
            number.is_none() && (varies("customer_number") || (seat.is_empty() && varies("customer_country")));
        if (is_abroad || is_open || likeness == Likeness::Doubtful) && matches!(who, PartyRef::Partner(_)) {
            row.warn_of_stored(cells.field, &name, FIRM_ASSUMED, self.firms.describe(&found));
        }
        // If the firm lacks the country or address that the row states, and cannot be given it, only the name matched.
        let is_compared = (seat.is_empty() || !self.firms.country(who).is_empty())
            && (cells.address.is_none() || likeness != Likeness::Possible);
        if !is_compared && !self.may_complete(who) && self.firms.is_known_by_name(who) {
            row.warn_of_stored(cells.field, &name, NAME_ONLY, self.firms.describe(&found));
        }
        self.claim_number(who, &name, number, seat);
        self.completed_firm(who, cells, seat)
    }

    /// Of several namesakes, such as one firm's accounts as customer and as supplier, those that have this role, if any.
    fn in_role(&mut self, namesakes: Vec<PartyRef>, role: Role) -> Result<Vec<PartyRef>> {
        let mut fitting = Vec::new();
        for who in namesakes.iter().filter(|_| namesakes.len() > 1) {
            // A supplier may be a manufacturer or an exporter.
            let fits = |own: &Role| *own == role || (role == Role::Manufacturer && *own == Role::Exporter);
            if self.firms.roles(self.workspace, who)?.iter().any(fits) {
                fitting.push(who.clone());
            }
        }
        Ok(if fitting.is_empty() { namesakes } else { fitting })
    }

    /// Whether what a row states of this firm can be stored with it.
    fn may_complete(&self, who: &PartyRef) -> bool {
        let is_sealed = matches!(who, PartyRef::Partner(partner) if is_sealed_partner(partner));
        is_sealed && self.may_amend_partners && self.firms.is_active(who)
    }

    /// Gives the row's number to a firm that was found by name, and notes whether it can be stored.
    fn claim_number(&mut self, who: &PartyRef, name: &str, number: Option<&str>, seat: &str) {
        if self.firms.claim(who, number, seat) {
            let code = if self.may_complete(who) {
                "import.numbers-stored"
            } else {
                "import.numbers-unknown"
            };
            self.note(code, format!("{name} ({})", number.unwrap_or_default()));
        }
    }

    /// The firm with what the row states of it, which then counts for later rows and files.
    fn completed_firm(&mut self, who: &PartyRef, cells: &FirmCells<'_>, seat: &str) -> Result<Option<Firm>> {
        if let Some(address) = &cells.address {
            self.firms.particulars(self.workspace, who)?.add_address(address);
        }
        let states_any = cells.number.is_some() || cells.address.is_some() || !seat.is_empty();
        let completion = match who {
            PartyRef::Partner(partner) if states_any && self.may_amend_partners => Some(Completion {
                partner: partner.clone(),
                number: cells.number.clone(),
                country: seat.to_owned(),
                address: cells.address.clone(),
            }),
            _ => None,
        };
        Ok(self.firms.firm(who).map(|firm| Firm { completion, ..firm }))
    }
}
