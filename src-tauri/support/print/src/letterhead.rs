//! A firm's name, address and identifiers as documents print them.

use crate::format::LocaleFormat;
use crate::page::{Cell, Style};
use serde::{Deserialize, Serialize};
use systems::parties::records::Identifier;
use systems::shared::goods::LocalText;

/// A firm's details as printed on documents.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Letterhead {
    /// Its name in every language it has one.
    pub name: LocalText,
    /// Postal address.
    pub address: Option<String>,
    /// Country of its registered office, ISO 3166-1 alpha-2.
    pub country: String,
    /// Its numbers in public registers.
    pub identifiers: Vec<Identifier>,
    /// A tax number of no such register.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tax_number: Option<String>,
}

impl Letterhead {
    /// Includes the names in other languages, since registers know a firm by one of them.
    pub fn to_cell(&self, f: &LocaleFormat) -> Cell {
        let own = f.localize(&self.name);
        let others = self
            .name
            .texts()
            .filter(|name| *name != own && crate::fonts::is_printable(name));
        let others = others.fold(Cell::new(Style::Strong, own), |cell, name| {
            cell.with_line(Style::Plain, name)
        });
        let address = self.address.as_deref().unwrap_or_default();
        let cell = others
            .with_line(Style::Plain, address)
            .with_line(Style::Plain, f.country(&self.country));
        let identifiers = self.identifiers.iter();
        identifiers.fold(cell, |cell, identifier| {
            let register = f.enum_name("register", identifier.scheme);
            cell.with_line(Style::Muted, format!("{register} {}", identifier.value))
        })
    }
}
