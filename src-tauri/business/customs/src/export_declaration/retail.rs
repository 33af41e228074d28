//! Lets parcel declarations use the remembered boxes and cells and the checks of a shipment's export declaration, so
//! that nothing is entered twice.
//!
//! Boxes (`B`) are the header fields of China's export form, and cells (`C`) the fields of a product's row. A parcel is
//! also declared to the EU, in the data set H7 for low-value consignments.

pub use super::boxes::fault as box_fault;
pub use crate::cases::codes::{is_digits, tidy};

use super::Issues;
use super::goods::{Known, Row, columns};
use super::remembered::{FirmDeclaration, wire_name};
use super::types::DeclarationRow;
use crate::cases::codes::sales_unit;
use crate::cases::draft::goods_description;
use crate::cases::form_details::{Boxes, Cells, statutory_units};
use crate::cases::goods::Product;
use crate::cases::trade_documents::{BorderSide, party_details};
use crate::cases::types::{DeclarationBox as B, DeclarationCell as C};
use crate::data_sets::elements::{Column, element};
use crate::data_sets::review::review;
use crate::data_sets::types::DataElement;
use crate::messages::eu::{DataSet, Declaration, Element};
use crate::packs::Packs;
use crate::trade_documents::{DeclaredLine, NamedParty};
use base::error::{ErrorCode, Result, UserError};
use ledger::Subject;
use std::collections::BTreeMap;
use systems::customs::records::Regime;
use systems::marketplace::records::Identifiers;
use systems::shared::codes::Uscc;
use systems::shared::goods::{PartyRef, Quantity};
use systems::view::ProductView;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::records::details::{self, Change, DetailsReader};

/// Our firm's boxes for China, and our firm as the EU names it.
pub fn our_firm(pending: &PendingView<'_>) -> Result<(BTreeMap<B, String>, NamedParty)> {
    let party = pending.workspace.party();
    let us = |side| party_details(pending, &PartyRef::Party(party), side);
    let stored: Option<FirmDeclaration> = DetailsReader::sharing(pending)?.read(&Subject::party(&party))?;
    let mut boxes = stored.unwrap_or_default().boxes;
    let china = us(BorderSide::China)?;
    boxes.extend(china.name.map(|name| (B::Shipper, name)));
    // Our register number fills the box only if it is a unified social credit code (USCC).
    let code = china.number.filter(|number| Uscc::parse(number).is_ok());
    boxes.extend(code.map(|code| (B::CreditCode, code)));
    Ok((boxes, us(BorderSide::Europe)?))
}

/// The data elements that have a value.
pub fn elements<'a>(values: impl IntoIterator<Item = (&'a str, String)>) -> Vec<Element> {
    let known = values.into_iter().filter(|(_, value)| !value.is_empty());
    known.map(|(name, value)| element(name, value.into())).collect()
}

/// Compares header elements with the data set H7.
pub fn review_header(elements: Vec<Element>, packs: &Packs) -> Vec<DataElement> {
    let declaration = Declaration {
        data_set: DataSet::H7,
        elements,
        items: Vec::new(),
    };
    review(&declaration, Column::H7, packs)
}

/// A product with what is remembered of it.
pub struct RetailProduct {
    pub subject: Subject,
    pub view: ProductView,
    /// The product identifiers in the product's listing.
    pub identifiers: Identifiers,
    /// The description of the goods in a declaration to the EU.
    pub description: String,
    row: Row,
}

impl RetailProduct {
    /// Reads a product, with the cells that are being typed.
    pub fn read(pending: &PendingView<'_>, subject: &Subject, typed: Option<&Cells>) -> Result<Self> {
        let product =
            Product::find(pending, subject)?.ok_or_else(|| ErrorCode::UnknownSubject.with("value", subject))?;
        let code = product.china_tariff(pending.workspace)?;
        let Product { view, listing_page, .. } = product;
        // The row only carries the product's cells: there is no shipment, so no quantity, boxes or amended version.
        let known = Known {
            product: &view,
            code,
            lacking: Vec::new(),
            earlier: None,
            stored: DetailsReader::sharing(pending)?.read(subject)?,
        };
        let shown = DeclarationRow {
            product: view.subject.clone(),
            number: view.number.clone(),
            quantity: Quantity::from_millionths(0, view.unit),
            cells: Cells::new(),
        };
        Ok(Self {
            subject: subject.clone(),
            row: Row::new(known, shown, typed, &Boxes::new()),
            identifiers: listing_page.map(|(_, page)| page.identifiers).unwrap_or_default(),
            description: tidy(&goods_description(
                &view.name,
                view.description.as_ref(),
                BorderSide::Europe,
            )),
            view,
        })
    }

    pub fn cell(&self, cell: C) -> &str {
        self.row.cell(cell)
    }

    /// The record that remembers the typed cells, if they differ.
    pub fn change(&self, workspace: &Workspace) -> Result<Option<Change>> {
        let changed = self.row.changed_details();
        changed
            .map(|cells| details::change(workspace, &self.subject, &cells))
            .transpose()
    }

    /// The name, text and problem of each cell that is needed to export `line` under regime 9610 (retail parcels).
    pub fn checked_cells(&self, line: &DeclaredLine) -> Vec<(String, &str, Option<UserError>)> {
        let mut issues = Issues::default();
        self.row.check(0, line, Regime::Cn9610, &mut issues);
        // Nobody reads the warnings of each parcel, so a warning blocks the parcel as a problem does.
        issues.problems.append(&mut issues.warnings);
        let checked = |cell: C| {
            let field = Some(format!("goods.0.{}", wire_name(cell)));
            let problem = issues.problems.iter().find(|problem| problem.field == field);
            (wire_name(cell), self.cell(cell), problem.cloned())
        };
        columns(std::slice::from_ref(&self.row), Regime::Cn9610, &issues)
            .into_iter()
            .map(checked)
            .collect()
    }

    /// Gives a line China's code, name and units, as far as the cells are right.
    pub fn complete_export(&self, line: &mut DeclaredLine) {
        line.tariff = Some(self.cell(C::Code).to_owned());
        line.description = Some(self.cell(C::Name).to_owned());
        let units = statutory_units(&self.row.shown.cells, line);
        line.measures = units
            .and_then(|units| units.measures(line, "").ok())
            .unwrap_or_default();
        line.unit = sales_unit(line, &line.measures).or(line.unit.take());
    }
}
