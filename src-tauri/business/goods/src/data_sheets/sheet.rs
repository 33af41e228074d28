//! Answers "Which value of an attribute counts for a product, lot or unit?"
//!
//! - Our own value overrides the supplier's.
//! - Among one firm's values, a unit's overrides its lot's, and a lot's overrides its product's.
//! - A lot keeps the supplier's values as they were delivered, since the next delivery may come from another factory.
//!
//! A *data sheet* holds values, such as a battery's capacity. Its *attributes* (rows) come from a built-in *template*
//! or are added by a firm. A *unit* is one piece of a lot, known by its serial number.

use super::template::Template;
use super::types::Attribute;
use super::units::UnitValues;
use crate::supply_chain::links::product_of;
use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::annotation::Annotation;
use systems::shared::goods::LocalText;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Details, Merge};
use workspace::records::shape::{Rows, Shape};

/// The row of a template whose value decides which others are required.
const CATEGORY: &str = "category";

/// Stored texts by the keys of their attributes.
pub(super) type Values = BTreeMap<String, String>;

/// What one firm has stated.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Stated {
    pub(super) template: Option<String>,
    /// The rows that it has added to the template.
    pub(super) rows: Vec<Attribute>,
    pub(super) values: Values,
}

/// The data sheet of a product or lot.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct StoredSheet {
    /// Only a product has a template and rows of ours.
    pub own: Stated,
    /// What the supplier has stated. For a product, this is what came with the last delivery.
    pub supplied: Stated,
    /// Whether we have saved the sheet of this product. Until then the supplier's values, which may name it, stay out
    /// of our passports.
    pub is_adopted: bool,
    /// How many units of this lot have values of their own.
    pub units: u32,
    /// The attributes for which every one of those units has a value.
    pub unit_keys: BTreeSet<String>,
    /// How many units' values did not fit into the supplier's file.
    pub omitted_units: u32,
}

impl Details for StoredSheet {
    const NAME: &'static str = "data_sheet";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    // Two computers' edits of our rows and values are joined key by key. The supplier's part and the summary of the
    // units are each taken whole, and a conflict there is not reported, since nobody typed them.
    const MERGE: Merge = Merge::Fields(&Shape::Group(&[
        (
            "own",
            Shape::Group(&[
                ("rows", Shape::Rows(&Rows::by(&["key"]))),
                ("values", Shape::Map(&Shape::Atomic)),
            ]),
        ),
        ("supplied", Shape::WithoutConflictReport(&Shape::Atomic)),
        ("units", Shape::WithoutConflictReport(&Shape::Atomic)),
        ("unit_keys", Shape::WithoutConflictReport(&Shape::Atomic)),
    ]));
}

impl StoredSheet {
    pub fn read(workspace: &Workspace, goods: &Subject) -> Result<Self> {
        Ok(details::read(workspace, goods)?.unwrap_or_default())
    }
}

/// All that is stated of one of our products, or of a lot and its product.
pub(super) struct Sheet {
    pub product: Subject,
    pub of_product: StoredSheet,
    pub of_lot: Option<StoredSheet>,
}

impl Sheet {
    pub fn read(workspace: &Workspace, goods: &Subject) -> Result<Self> {
        let is_lot = goods.is_a(SubjectType::Lot);
        let product = if is_lot { product_of(workspace, goods)? } else { None };
        let product = product.unwrap_or_else(|| goods.clone());
        Ok(Self {
            of_product: StoredSheet::read(workspace, &product)?,
            of_lot: is_lot.then(|| StoredSheet::read(workspace, goods)).transpose()?,
            product,
        })
    }

    /// The sheet of the lot, or of the product if no lot was asked for.
    pub fn nearest(&self) -> &StoredSheet {
        self.of_lot.as_ref().unwrap_or(&self.of_product)
    }

    pub fn nearest_mut(&mut self) -> &mut StoredSheet {
        self.of_lot.as_mut().unwrap_or(&mut self.of_product)
    }

    /// The template that we chose, or else the supplier's for this lot, or else that of its last delivery.
    pub fn template(&self) -> Result<Option<&'static Template>> {
        let stated = [
            &self.of_product.own,
            &self.nearest().supplied,
            &self.of_product.supplied,
        ];
        let id = stated.into_iter().find_map(|stated| stated.template.as_deref());
        id.map_or(Ok(None), Template::find)
    }

    /// The rows that we or the supplier have added. Ours replaces the supplier's row of the same key.
    pub fn added_rows(&self) -> impl Iterator<Item = &Attribute> {
        let own = &self.of_product.own.rows;
        let supplied = self.nearest().supplied.rows.iter();
        supplied
            .filter(|row| own.iter().all(|ours| ours.key != row.key))
            .chain(own)
    }

    pub fn attributes(&self) -> Result<Vec<Attribute>> {
        let of_template = self.template()?.into_iter().flat_map(Template::rows);
        Ok(of_template.chain(self.added_rows()).cloned().collect())
    }

    /// The values that count, for the goods or for a unit of the lot.
    pub fn values(&self, unit: Option<&UnitValues>) -> Values {
        let weakest_first = [
            Some(&self.nearest().supplied.values),
            unit.map(|unit| &unit.supplied),
            Some(&self.of_product.own.values),
            self.of_lot.as_ref().map(|lot| &lot.own.values),
            unit.map(|unit| &unit.own),
        ];
        let mut values = Values::new();
        for layer in weakest_first.into_iter().flatten() {
            values.extend(layer.clone());
        }
        values
    }

    /// Whether a required attribute has no value, neither in `values` nor on the units. Until a category is chosen,
    /// only the attributes that every category requires count as required.
    pub fn lacks(&self, template: &Template, attribute: &Attribute, values: &Values) -> bool {
        let is_required_for = |category: &String| attribute.required_for.contains(category);
        let categories = template
            .rows()
            .filter(|row| row.key == CATEGORY)
            .flat_map(|row| &row.choices);
        let is_required = match values.get(CATEGORY) {
            Some(category) => is_required_for(category),
            None => categories.map(|choice| &choice.value).all(is_required_for),
        };
        is_required && !values.contains_key(&attribute.key) && !self.nearest().unit_keys.contains(&attribute.key)
    }
}

/// The attributes of a template that our product or lot lacks; `None` if that is not known on this computer.
pub(crate) fn missing_attributes(
    workspace: &Workspace,
    goods: &Subject,
    template: &str,
) -> Result<Option<Vec<LocalText>>> {
    let Some(template) = Template::find(template)? else {
        return Ok(None);
    };
    if goods.owner() != Some(workspace.party()) {
        return Ok(None);
    }
    let Some(sheet) = if_on_this_device(Sheet::read(workspace, goods))? else {
        return Ok(None);
    };
    let values = sheet.values(None);
    let missing = template.rows().filter(|row| sheet.lacks(template, row, &values));
    Ok(Some(missing.map(|row| row.label.clone()).collect()))
}
