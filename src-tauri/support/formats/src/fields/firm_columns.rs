//! Maps the columns that describe a firm together: the parts of its addresses, flags for its roles, and columns that
//! stand in for each other. Their cells and neighbours decide as well as their headers.

use super::SheetKind;
use crate::address::{AddressColumn, Part, Side};
use crate::spelling::{spelling_key, tokenize};
use crate::table::{Mapping, Table};
use crate::vocabulary;
use base::sort::IndirectSort;
use std::collections::BTreeSet;
use systems::parties::records::Role;

/// The fields of a partner that take the first of several columns that is filled.
pub const ALTERNATIVES: [&str; 4] = ["number", "phone", "email", "vat"];

/// The role in the header of a flag: `Customer`, `Is a Vendor`, `supplier_rank`, `是否客户`.
pub fn flagged_role(header: &str) -> Option<Role> {
    let mut words = tokenize(&header.replace("是否为", "").replace("是否", ""));
    words.retain(|word| !["is", "ist", "a", "ein", "rank", "flag", "y", "j", "n"].contains(&word.as_str()));
    vocabulary::parse_role(&words.join(" ")).or_else(|| vocabulary::parse_role(words.concat().strip_prefix("is")?))
}

/// Whether a cell says yes or no. Odoo's ranks count orders.
pub fn parse_flag(text: &str) -> Option<bool> {
    match text.to_lowercase().as_str() {
        "x" | "y" | "j" | "yes" | "ja" | "true" | "wahr" | "是" | "√" | "✓" | "✔" => Some(true),
        "" | "-" | "n" | "no" | "nein" | "false" | "falsch" | "否" => Some(false),
        number => number.parse::<u32>().ok().map(|rank| rank > 0),
    }
}

/// The role with which the header of a name or number begins: `Supplier ID`, `Kreditorennummer`, `供应商编码`.
pub fn implied_role(header: &str) -> Option<Role> {
    let key: Vec<char> = spelling_key(header).chars().take(40).collect();
    let starting =
        |at: usize| (at + 2..=key.len()).find_map(|end| vocabulary::parse_role(&String::from_iter(&key[at..end])));
    // `Customer/Vendor` implies neither.
    starting(0).filter(|role| (1..key.len()).filter_map(starting).all(|other| other == *role))
}

fn filled(table: &Table, column: usize) -> impl Iterator<Item = &str> {
    table
        .rows
        .iter()
        .map(move |(_, cells)| cells.text(column))
        .filter(|text| !text.is_empty())
}

/// The field of a column that is headed by a role, if it holds flags or numbers and not names.
fn field_under_role(table: &Table, column: usize) -> Option<&'static str> {
    let header = &table.headers[column];
    flagged_role(header)?;
    let is_rank = header.to_lowercase().contains("rank");
    let is_number = |text: &str| text.parse::<u64>().is_ok_and(|number| number > 3);
    if filled(table, column).all(|text| parse_flag(text).is_some() && (is_rank || !is_number(text))) {
        return Some("role");
    }
    filled(table, column)
        .all(|text| text.parse::<u64>().is_ok())
        .then_some("number")
}

/// The address columns, less those of a second numbered address and vague ones that stand apart.
fn address_columns(table: &Table) -> Vec<(usize, AddressColumn)> {
    let all: Vec<_> = table
        .headers
        .iter()
        .map(|header| AddressColumn::parse(header))
        .collect();
    let part = |at: Option<usize>| Some(all.get(at?)?.as_ref()?.part);
    let found = all.iter().enumerate().filter_map(|(at, column)| Some((at, (*column)?)));
    let fitting = found.filter(|(at, column)| {
        let before = part(at.checked_sub(1));
        let after = part(Some(at + 1));
        let has_own_town = all
            .iter()
            .flatten()
            .any(|other| other.part == Part::City && other.number == column.number);
        (column.number == 1 || (column.part == Part::Line && !has_own_town))
            && match (column.is_vague, column.part) {
                (false, _) => true,
                (true, Part::House) => before == Some(Part::Street),
                (true, Part::Street) => after == Some(Part::Line),
                (true, _) => before.is_some() && (after.is_some() || column.side != Side::Own),
            }
    });
    fitting.collect()
}

fn map_addresses(sheet: SheetKind, table: &Table, mapping: &mut Mapping) {
    let country = if sheet == SheetKind::Orders {
        "customer_country"
    } else {
        "country"
    };
    let mut columns = address_columns(table);
    columns.retain(|(at, _)| filled(table, *at).next().is_some());
    let mapped = |at: &usize| mapping.columns.get(&table.headers[*at]).map(String::as_str);
    let is_own = columns
        .iter()
        .any(|(at, column)| column.side == Side::Own && mapped(at) == Some("address"));
    columns.retain(|(at, column)| match mapped(at) {
        None => !is_own || column.side != Side::Billing,
        Some("number") => column.part == Part::House && sheet == SheetKind::Partners,
        Some(field) => field == country || ["address", "postcode", "city"].contains(&field),
    });
    columns.order_by_key(|(at, column)| (column.side, mapped(at).is_none()));
    // A state or a floor alone is no address.
    let placed = columns
        .iter()
        .filter(|(_, column)| matches!(column.part, Part::Street | Part::City));
    let placed: BTreeSet<bool> = placed.map(|(_, column)| column.side == Side::Shipping).collect();
    let mut taken = BTreeSet::new();
    for (at, AddressColumn { side, part, .. }) in columns {
        let is_shipping = side == Side::Shipping;
        let field = match part {
            Part::Country if !is_shipping => country,
            _ if !placed.contains(&is_shipping) => continue,
            _ if is_shipping => "ship_to",
            Part::District => "district",
            Part::Postcode => "postcode",
            Part::City => "city",
            Part::State => "state",
            _ => "address",
        };
        if taken.insert((is_shipping, part)) || part <= Part::Line {
            mapping
                .columns
                .retain(|_, other| other != field || sheet.takes_several(field));
            mapping.columns.insert(table.headers[at].clone(), field.to_owned());
        }
    }
}

fn map_partner(table: &Table) -> Mapping {
    let sheet = SheetKind::Partners;
    let mut headers = Vec::new();
    let mut under_roles = Vec::new();
    for (column, header) in table.headers.iter().enumerate() {
        match field_under_role(table, column) {
            Some(field) => under_roles.push((header.clone(), field.to_owned())),
            None => headers.push(header.clone()),
        }
    }
    let mut mapping = sheet.guess_mapping(&headers);
    mapping.columns.extend(under_roles);
    let has_role_number = mapping
        .columns
        .iter()
        .any(|(header, field)| field == "number" && implied_role(header).is_some());
    for header in &headers {
        let alone = sheet
            .guess_mapping(&[header.trim_end_matches(" (2)").to_owned()])
            .columns
            .into_values()
            .next();
        let stands_in = |field: &String| match field.as_str() {
            "number" => has_role_number && implied_role(header).is_some(),
            field => ALTERNATIVES.contains(&field),
        };
        if let Some(field) = alone.filter(stands_in) {
            mapping.columns.entry(header.clone()).or_insert(field);
        }
    }
    mapping
}

impl SheetKind {
    /// Whether several columns may fill this field.
    pub fn takes_several(self, field: &str) -> bool {
        matches!(field, "address" | "ship_to")
            || (self == Self::Partners && (field == "role" || ALTERNATIVES.contains(&field)))
    }

    /// Like [`Self::guess_mapping`], with the help of the cells.
    pub fn guess_table_mapping(self, table: &Table) -> Mapping {
        let mut mapping = match self {
            Self::Partners => map_partner(table),
            _ => self.guess_mapping(&table.headers),
        };
        if self == Self::Shipments {
            super::route_columns::map_forecasts(table, &mut mapping);
        }
        if self == Self::Packing {
            super::packing_ends::map(table, &mut mapping);
        }
        if self == Self::Events
            && let Some(header) = crate::status_layout::status_column(table, &mapping)
        {
            mapping.columns.insert(header.clone(), "event".to_owned());
        }
        if matches!(self, Self::Partners | Self::Orders) {
            super::terms_place::map(table, &mut mapping);
            map_addresses(self, table, &mut mapping);
        }
        mapping
    }
}
