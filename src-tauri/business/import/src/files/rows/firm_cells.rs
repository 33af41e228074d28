//! Joins the columns that describe a firm together into one cell for each field: addresses, roles, names and numbers.

use super::likeness::is_company;
use super::parser::RowParser;
use base::convert::any_language;
use formats::address::{self, AddressColumn, Part};
use formats::fields::firm_columns::{ALTERNATIVES, flagged_role, implied_role, parse_flag};
use formats::fields::{Field, SheetKind};
use formats::spelling::{is_han, spelling_key};
use formats::table::{Cell, Row, Table};
use formats::{countries, vocabulary};
use systems::parties::records::Role;
use systems::shared::goods::LocalText;
use trade::orders::types::NamedAddress;

/// The cell with the role that the headers give a row.
pub(in crate::files) const IMPLIED_ROLE: &str = "implied_role";
/// The fields that a firm's address is made of.
const ADDRESS_FIELDS: [(&str, Part); 5] = [
    ("address", Part::Street),
    ("district", Part::District),
    ("postcode", Part::Postcode),
    ("city", Part::City),
    ("state", Part::State),
];

/// The address as one line, from the text of each field.
pub(in crate::files) fn join_address(country: &str, mut text: impl FnMut(&str) -> Option<String>) -> Option<String> {
    let parts = ADDRESS_FIELDS
        .into_iter()
        .filter_map(|(field, part)| Some((part, text(field)?)));
    address::join(&Vec::from_iter(parts), country)
}

/// A mapped column of a sheet of partners or orders, with what its header says about a firm.
pub(in crate::files) struct FirmColumn {
    at: usize,
    header: String,
    field: &'static str,
    part: Option<Part>,
    role: Option<Role>,
    /// Its header is the best one for the field.
    is_preferred: bool,
}

pub(super) fn firm_columns(sheet: SheetKind, table: &Table, fields: &[Option<&'static Field>]) -> Vec<FirmColumn> {
    if !matches!(sheet, SheetKind::Partners | SheetKind::Orders) {
        return Vec::new();
    }
    let best = sheet.guess_mapping(&table.headers).columns;
    let columns = table.headers.iter().enumerate().filter_map(|(at, header)| {
        let field = fields[at]?.name;
        Some(FirmColumn {
            at,
            header: header.clone(),
            field,
            part: AddressColumn::parse(header).map(|column| column.part),
            role: if field == "role" {
                flagged_role(header)
            } else {
                implied_role(header)
            },
            is_preferred: best.contains_key(header),
        })
    });
    columns.collect()
}

/// The part of an address in a cell. Under an unknown header, `14a` is a house number and anything else a line.
fn address_part(column: &FirmColumn, text: String) -> (Part, String) {
    let is_number = text.starts_with(|c: char| c.is_ascii_digit());
    match column.part {
        Some(Part::PostBox) if is_number => (Part::PostBox, format!("{} {text}", column.header)),
        Some(part) => (part, text),
        None if is_number && text.len() <= 4 => (Part::House, text),
        None => (Part::Street, text),
    }
}

/// Whether a delivery address is the firm's own, perhaps with its country.
pub(in crate::files) fn is_same_address(site: &NamedAddress, own: Option<&str>) -> bool {
    let rest = own.and_then(|own| site.address.strip_prefix(own));
    rest.is_some_and(|rest| rest.is_empty() || rest.strip_prefix(", ").and_then(countries::parse_cell).is_some())
}

impl RowParser<'_> {
    pub(in crate::files) fn delivery_address(&self, firm: &LocalText) -> Option<NamedAddress> {
        Some(NamedAddress {
            address: self.given_text("ship_to")?,
            name: self
                .given_text("recipient")
                .unwrap_or_else(|| any_language(firm).to_owned()),
        })
    }

    pub(in crate::files) fn set_text(&mut self, field: &'static str, text: &str) {
        self.cells.insert(field, Cell::from_text(text));
    }

    /// Fills each field that several columns feed: the addresses and, for partners, also VAT number, roles and names.
    pub(super) fn join_firm_columns(&mut self, columns: &[FirmColumn], cells: &Row) {
        let filled = |field: &'static str| {
            let of_field = columns.iter().filter(move |column| column.field == field);
            of_field.filter_map(|column| Some((column, cells.get(column.at).filter(|cell| !cell.text.is_empty())?)))
        };
        let given = |field: &'static str| {
            filled(field).filter(|(_, cell)| !vocabulary::is_placeholder(&cell.text) || cell.broken)
        };
        for field in ["address", "ship_to"] {
            let parts = Vec::from_iter(given(field).map(|(column, cell)| address_part(column, cell.text)));
            // One unreadable part spoils the address. It is stored as the cell, so that it is reported.
            if let Some((_, broken)) = given(field).find(|(_, cell)| cell.broken) {
                self.cells.insert(field, broken);
            } else if !parts.is_empty() {
                let stated = parts
                    .iter()
                    .find(|(part, _)| *part == Part::Country)
                    .map(|(_, text)| text.clone());
                let country = stated
                    .or_else(|| self.text("country"))
                    .or_else(|| self.text("customer_country"));
                let country = country
                    .and_then(|text| countries::parse_cell(&text))
                    .unwrap_or_default();
                self.set_text(field, &address::join(&parts, &country).unwrap_or_default());
            }
        }
        if self.sheet != SheetKind::Partners {
            return;
        }
        let best = |field: &'static str| given(field).min_by_key(|(column, _)| !column.is_preferred);
        for field in ALTERNATIVES {
            self.put_cell(
                self.sheet.public_field(field),
                best(field).map(|(_, cell)| cell).unwrap_or_default(),
            );
        }
        // DATEV has the prefix of a VAT number in a column of its own.
        if let [(_, prefix), (_, rest), ..] = &Vec::from_iter(given("vat"))[..]
            && prefix.text.len() == 2
        {
            self.set_text(
                "vat",
                &format!("{}{}", prefix.text, rest.text.trim_start_matches(&prefix.text)),
            );
        }
        // A column named after a role holds yes or no. Any other holds the role's name.
        let roles = filled("role").map(|(column, cell)| match column.role.zip(parse_flag(&cell.text)) {
            Some((role, true)) => format!("{role:?}"),
            Some((_, false)) => String::new(),
            None => cell.text,
        });
        if let Some(roles) = roles.reduce(|all, role| format!("{all};{role}")) {
            self.set_text("role", roles.trim_matches(';'));
        }
        let implied = ["name", "number"]
            .into_iter()
            .filter_map(best)
            .find_map(|(column, cell)| {
                // DATEV's accounts of creditors begin with 7, 8 or 9.
                let is_creditor =
                    column.header == "Konto" && cell.text.len() >= 5 && cell.text.starts_with(['7', '8', '9']);
                column.role.or(is_creditor.then_some(Role::Manufacturer))
            });
        if let Some(role) = implied {
            self.set_text(IMPLIED_ROLE, &format!("{role:?}"));
        }
        self.join_person();
    }

    /// First and last name are those of the contact person, and of the partner in a row that has no company.
    fn join_person(&mut self) {
        let first = self.given_text("first_name");
        let last = self.given_text("last_name");
        let contact = self.given_text("contact");
        let name = self.given_text("name");
        // Chinese names put the surname first, without a space.
        let full = |last: &str| match first
            .as_deref()
            .filter(|first| !last.split(' ').any(|word| word == *first))
        {
            Some(first) if first.contains(is_han) => format!("{last}{first}"),
            Some(first) => format!("{first} {last}"),
            None => last.to_owned(),
        };
        // Beside `Vorname`, `Name` is the surname.
        let is_surname =
            |field: &str| self.column("last_name").is_empty() && spelling_key(self.column(field)) == "name";
        // Decides who the person is, and whether they are the contact or the partner itself.
        let (field, person) = match (&last, &contact, &name) {
            (_, Some(contact), _) if is_surname("contact") => ("contact", full(contact)),
            (Some(last), ..) => ("contact", full(last)),
            (None, Some(contact), _) => ("contact", contact.clone()),
            (None, None, Some(name)) if is_surname("name") && !is_company(name) => ("name", full(name)),
            (None, None, _) if first.is_some() => ("contact", full("")),
            _ => return,
        };
        if first.is_some() || last.is_some() {
            self.set_text(field, &person);
        }
        let names = ["name", "name.en", "name.zh", "name.de"];
        // Without an address, the row may as well add a contact person to the firm above.
        let stands_alone = names.iter().all(|field| self.column(field).is_empty())
            || ["address", "city", "country"]
                .iter()
                .any(|field| self.cell(field).is_some());
        if stands_alone && names.iter().all(|field| self.cell(field).is_none()) {
            self.set_text("name", &person);
        }
    }
}
