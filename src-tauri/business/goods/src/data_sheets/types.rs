//! Request and reply types of data sheets.

use base::replies::GeneratedFile;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::ops::Not;
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// What an attribute holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum AttributeType {
    /// A decimal number in the attribute's unit.
    Number,
    /// One line of text.
    Text,
    /// A calendar day.
    Day,
    /// A web address.
    Url,
    /// An e-mail address.
    Mail,
    /// A CAS registry number.
    Cas,
    /// One of the attribute's choices.
    Choice,
    /// Entries on separate lines, each with the attribute's columns separated by `;`.
    List,
}

/// A value that a choice can have.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct AttributeChoice {
    /// What is stored and exported.
    pub value: String,
    /// What people read.
    pub label: LocalText,
}

/// A row of a data sheet, from its template or the firm's own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct Attribute {
    /// It never changes. Empty for a new row of the firm's own.
    pub key: String,
    /// Its name.
    pub label: LocalText,
    /// A firm's own rows hold a number, text, day or web address.
    pub r#type: AttributeType,
    /// The unit of a number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub unit: Option<String>,
    /// Whether passports show it. Otherwise only the partners that are given restricted values get it.
    #[serde(default, skip_serializing_if = "Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub is_public: bool,
    /// Whether a number may be negative.
    #[serde(default, skip_serializing_if = "Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub is_signed: bool,
    /// The greatest number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub max: Option<u32>,
    /// The least number, for one that has a greatest.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub min: Option<u32>,
    /// The key of a number that this one cannot exceed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub not_above: Option<String>,
    /// The values of the row `category` for which it is required.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<String>>", optional)]
    pub required_for: Vec<String>,
    /// Those of a choice.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<AttributeChoice>>", optional)]
    pub choices: Vec<AttributeChoice>,
    /// Those of a list.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<Attribute>>", optional)]
    pub columns: Vec<Self>,
}

impl Attribute {
    /// A restricted row that takes any value of its type.
    pub const fn new(key: String, label: LocalText, r#type: AttributeType) -> Self {
        Self {
            key,
            label,
            r#type,
            unit: None,
            is_public: false,
            is_signed: true,
            max: None,
            min: None,
            not_above: None,
            required_for: Vec::new(),
            choices: Vec::new(),
            columns: Vec::new(),
        }
    }
}

/// An attribute with its values, written as people of the requested language type them.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DataSheetLine {
    /// The row.
    pub attribute: Attribute,
    /// What we have stated of these very goods; `-` if it does not apply to them.
    pub value: Option<String>,
    /// What counts without that: the value of their lot or product, or the supplier's.
    pub inherited: Option<String>,
    /// Whether it is required and has no value.
    pub is_missing: bool,
}

/// A group of rows.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DataSheetSection {
    /// Null for the rows that we or the supplier have added.
    pub title: Option<LocalText>,
    /// Its rows.
    pub lines: Vec<DataSheetLine>,
}

/// A template that can be chosen.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DataSheetTemplate {
    /// Its id.
    pub id: String,
    /// Its name.
    pub name: LocalText,
    /// Whether it is meant for the product's HS code.
    pub is_proposed: bool,
}

/// The data sheet of a product, lot or unit. That of another member has only the public values.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct DataSheet {
    /// The product, which has the template and the rows; null if it is another firm's.
    pub product: Option<Subject>,
    /// The id of its template.
    pub template: Option<String>,
    /// All templates.
    pub templates: Vec<DataSheetTemplate>,
    /// The rows that we have added.
    pub own_rows: Vec<Attribute>,
    /// All rows with their values.
    pub sections: Vec<DataSheetSection>,
    /// Whether the supplier's values stay out of our passports until we first save the sheet.
    pub awaits_adoption: bool,
    /// The units of the lot that have values of their own.
    pub units: u32,
    /// The units whose values did not fit into the supplier's file.
    pub omitted_units: u32,
    /// Whether the supplier has named serial numbers that have no page of ours yet.
    pub has_unlisted_units: bool,
}

/// Changes to a data sheet. What is left out stays.
#[derive(Clone, Debug, Default, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct DataSheetChange {
    /// The product's template; empty for none.
    pub template: Option<String>,
    /// All of the product's own rows.
    pub rows: Option<Vec<Attribute>>,
    /// By key. An empty value is removed, and `-` says that the attribute does not apply.
    pub values: Option<BTreeMap<String, String>>,
}

/// The answers to what an import has asked.
#[derive(Clone, Debug, Default, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct DataSheetChoices {
    /// The worksheet to read.
    pub sheet: Option<String>,
    /// The heading of the column of values.
    pub column: Option<String>,
    /// The encoding of a text file.
    pub encoding: Option<String>,
}

/// What an import has changed.
#[derive(Clone, Debug, Serialize, TS)]
pub struct DataSheetImport {
    /// The values that were read.
    pub values: u32,
    /// The products, lots and units that they describe.
    pub goods: u32,
    /// What the file holds besides, and was left out.
    pub notes: Vec<String>,
}

/// A part of the Battery Pass data model that could not be written.
#[derive(Clone, Debug, Serialize, TS)]
pub struct IncompleteAspect {
    /// Its name in the model.
    pub aspect: String,
    /// The attributes that its schema requires, and that are missing or do not fit it.
    pub missing: Vec<LocalText>,
}

/// A unit in the Battery Pass data model 1.2.
#[derive(Clone, Debug, Serialize, TS)]
pub struct BatteryPassExport {
    /// A ZIP archive with a JSON file for each complete aspect, restricted values included; null if none is complete.
    pub file: Option<GeneratedFile>,
    /// The other aspects.
    pub incomplete: Vec<IncompleteAspect>,
}
