//! The data elements of H1, H7 and the entry summary declaration: numbers, forms and which are required.
//!
//! They follow Annex B of Delegated Regulation (EU) 2015/2446 as we know it; its text was not available for a check.

use crate::messages::eu::{DataSet, Declaration, Element};
use Form::{Any, Codes, Country, Digits, Eori, Mask, Text};
use serde_json::Value;
use std::collections::BTreeMap;

/// A data set: the full import declaration, that for low values, or the entry summary declaration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Column {
    H1,
    H7,
    Ens,
}

impl From<DataSet> for Column {
    fn from(data_set: DataSet) -> Self {
        match data_set {
            DataSet::H1 => Self::H1,
            DataSet::H7 => Self::H7,
        }
    }
}

/// The form of a value.
#[derive(Clone, Copy)]
pub enum Form {
    Any,
    /// At most so many characters.
    Text(usize),
    /// As many digits as this example has.
    Digits(&'static str),
    /// As many capitals and digits as this example has.
    Mask(&'static str),
    Codes(&'static [&'static str]),
    Country,
    Eori,
    /// A UN/LOCODE, to which Denmark may add a site: `DKFDH-0003`.
    Locode,
    /// The nature of a transaction, whose second digit not every member state collects.
    Nature,
}

/// A data element: its name, its number in each [`Column`], and its form. An empty number means that the data set lacks
/// the element, `-` that Annex B has no number for it, and a final `!` that it is always required.
pub struct Row(pub &'static str, pub(super) [&'static str; 3], pub Form);

impl Row {
    /// Its number and whether it is always required; `None` if the set lacks it.
    pub(crate) fn number_in(&self, column: Column) -> Option<(&'static str, bool)> {
        let Self(_, numbers, _) = self;
        let cell = numbers[column as usize];
        (!cell.is_empty()).then(|| (cell.trim_matches(['-', '!']), cell.ends_with('!')))
    }
}

/// The document code that is proposed for the certificates of goods.
pub(crate) const QUALITY_CERTIFICATE: &str = "N003";
/// The `representative_status` of a representative who declares in the importer's name.
pub(crate) const DIRECT_REPRESENTATION: &str = "2";
/// The `representative_status` of a representative who declares in its own name.
pub(crate) const INDIRECT_REPRESENTATION: &str = "3";
const MODES: Form = Codes(&["1", "2", "3", "4", "5", "7", "8", "9"]);
const OFFICE: Form = Mask("DE002851");

/// The header elements that a filing's record and its other private fields hold.
#[rustfmt::skip]
pub const FILED: &[Row] = &[
    Row("number", ["12 09!", "12 09!", "12 09!"], Text(22)),
    Row("order", ["12 08", "12 08", "12 08"], Text(35)),
    Row("transport_document", ["12 05!", "12 05!", "12 05!"], Text(70)),
    Row("exporter.name", ["13 01 016!", "13 01 016!", "13 02 016!"], Text(70)),
    Row("exporter.number", ["13 01 017", "13 01 017", "13 02 017"], Text(17)),
    Row("exporter.address", ["13 01 018!", "13 01 018!", "13 02 018!"], Text(70)),
    Row("consignee.name", ["13 04 016!", "13 04 016!", "13 03 016!"], Text(70)),
    Row("consignee.number", ["13 04 017", "13 04 017", "13 03 017"], Eori),
    Row("consignee.address", ["13 04 018!", "13 04 018!", "13 03 018!"], Text(70)),
    Row("ioss", ["13 16 034", "13 16 034", ""], Text(17)),
    Row("destination", ["16 03!", "", ""], Country),
    Row("currency", ["14 05!", "14 14!", ""], Any),
    Row("goods", ["14 06!", "14 14!", ""], Any),
    Row("freight", ["14 04", "14 15", ""], Any),
    Row("incoterm", ["14 01!", "", ""], Any),
    Row("adjustments", ["14 04", "", ""], Any),
    Row("customs_value", ["-", "", ""], Any),
    Row("gross", ["18 04!", "18 04!", "18 04!"], Any),
    Row("packages", ["18 06 004!", "18 06 004!", "18 06 004!"], Any),
];

/// The members of the private field `import_form`.
#[rustfmt::skip]
pub const ENTERED: &[Row] = &[
    Row("declarant_name", ["13 05 016!", "13 05 016!", "13 05 016!"], Text(70)),
    Row("declarant_number", ["13 05 017!", "13 05 017!", "13 05 017!"], Eori),
    Row("declarant_address", ["13 05 018", "13 05 018", "13 05 018"], Text(70)),
    Row("declarant_postcode", ["13 05 018 021", "13 05 018 021", ""], Text(17)),
    Row("declarant_city", ["13 05 018 022", "13 05 018 022", ""], Text(35)),
    Row("declarant_country", ["13 05 018 020", "13 05 018 020", ""], Country),
    Row("representative_status", ["13 06 030", "13 06 030", ""], Codes(&["2", "3"])),
    Row("representative_number", ["13 06 017", "13 06 017", ""], Eori),
    Row("submitter", ["-", "-", ""], Digits("12345678")),
    Row("exporter_postcode", ["13 01 018 021", "13 01 018 021", "13 02 018 021"], Text(17)),
    Row("exporter_city", ["13 01 018 022!", "13 01 018 022!", "13 02 018 022!"], Text(35)),
    Row("exporter_country", ["13 01 018 020!", "13 01 018 020!", "13 02 018 020!"], Country),
    Row("consignee_postcode", ["13 04 018 021!", "13 04 018 021!", "13 03 018 021!"], Text(17)),
    Row("consignee_city", ["13 04 018 022!", "13 04 018 022!", "13 03 018 022!"], Text(35)),
    Row("consignee_country", ["13 04 018 020!", "13 04 018 020!", "13 03 018 020!"], Country),
    Row("additional_type", ["11 02!", "11 02!", ""], Codes(&["A", "D"])),
    Row("requested_procedure", ["11 09 001!", "", ""], Digits("40")),
    Row("previous_procedure", ["11 09 002!", "", ""], Digits("00")),
    Row("valuation_method", ["14 10!", "", ""], Codes(&["1", "2", "3", "4", "5", "6"])),
    Row("valuation_indicators", ["14 07", "", ""], Digits("0000")),
    Row("addition_code", ["14 04", "", ""], Mask("AI")),
    Row("deduction_code", ["14 04", "", ""], Mask("BF")),
    Row("preference", ["14 11!", "", ""], Digits("100")),
    Row("transaction_nature", ["99 05!", "", ""], Form::Nature),
    Row("payment_method", ["14 03 038", "", ""], Mask("E")),
    Row("delivery_place", ["14 01 037!", "", ""], Text(35)),
    Row("delivery_locode", ["14 01 036", "", ""], Form::Locode),
    Row("delivery_country", ["14 01 020", "", ""], Country),
    Row("office", ["-!", "-!", ""], OFFICE),
    Row("presentation_office", ["17 09", "", ""], OFFICE),
    Row("supervising_office", ["17 10", "", ""], OFFICE),
    Row("location_type", ["16 15 045!", "16 15 045!", ""], Codes(&["A", "B", "C", "D"])),
    Row("location_qualifier", ["16 15 046!", "16 15 046!", ""], Codes(&["T", "U", "V", "W", "X", "Y", "Z"])),
    Row("location", ["16 15!", "16 15!", ""], Text(256)),
    Row("container_indicator", ["19 01!", "", "19 01!"], Codes(&["0", "1"])),
    Row("border_mode", ["19 03!", "", "19 03!"], MODES),
    Row("inland_mode", ["19 04", "", ""], MODES),
    Row("conveyance", ["19 06 017", "", ""], Text(35)),
    Row("conveyance_type", ["19 06 061", "", ""], Codes(&["10", "11", "20", "21", "30", "31", "40", "41", "80", "81"])),
    Row("conveyance_country", ["19 08 062", "", ""], Country),
    Row("transport_document_type", ["12 05 002!", "12 05 002!", "12 05 002!"], Mask("N705")),
    Row("previous_document_type", ["12 01 002!", "12 01 002", ""], Mask("N337")),
    Row("previous_document", ["12 01 001!", "12 01 001", ""], Text(70)),
    Row("invoice", ["12 03 N380!", "12 03 N380", ""], Text(35)),
    Row("certificate_type", ["12 03 002", "12 03 002", ""], Mask(QUALITY_CERTIFICATE)),
    Row("cbam_code", ["12 04 002", "", ""], Mask("Y137")),
    Row("cbam_account", ["12 04 001", "", ""], Text(70)),
    Row("eudr_code", ["12 03 002", "", ""], Mask("C716")),
    Row("eudr_reference", ["12 03 001", "", ""], Text(70)),
    Row("packaging", ["18 06 003!", "", "18 06 003!"], Mask("CT")),
    Row("marks", ["18 06 054", "", "18 06 054"], Text(512)),
    Row("carrier_number", ["", "", "13 12 017!"], Eori),
    Row("master_document", ["", "", "12 05!"], Text(70)),
    Row("freight_payment", ["", "", "14 02 038!"], Codes(&["A", "B", "C", "D", "H", "Y", "Z"])),
];

/// The header elements that follow from the shipment and its orders.
#[rustfmt::skip]
pub const DERIVED: &[Row] = &[
    Row("declaration_type", ["11 01!", "", ""], Any),
    Row("dispatch_country", ["16 06!", "", ""], Country),
    Row("containers", ["19 07 063", "", "19 07 063"], Any),
    Row("routing", ["", "", "16 12 020!"], Any),
    Row("consignee_type", ["", "", "13 03 028!"], Any),
    Row("seller_name", ["", "", "13 08 016!"], Text(70)),
    Row("seller_address", ["", "", "13 08 018"], Any),
    Row("buyer_name", ["", "", "13 09 016!"], Text(70)),
    Row("buyer_address", ["", "", "13 09 018"], Any),
];

/// The elements of an item that a filing holds.
#[rustfmt::skip]
pub const FILED_ITEM: &[Row] = &[
    Row("description", ["18 05!", "18 05!", "18 05!"], Text(512)),
    Row("tariff", ["18 09!", "18 09!", "18 09 056!"], Any),
    Row("origin", ["16 08!", "16 08", ""], Country),
    Row("procedures", ["11 10", "11 10!", ""], Any),
    Row("quantity", ["-", "-", ""], Any),
    Row("unit", ["-", "-", ""], Any),
    Row("total", ["14 08!", "14 14!", ""], Any),
    Row("net", ["18 01!", "", ""], Any),
    Row("gross", ["18 04!", "18 04", "18 04!"], Any),
    Row("certificates", ["12 03", "12 03", ""], Any),
    Row("merchant", ["12 03 C127", "12 03 C127", ""], Any),
    Row("manufacturer", ["12 03 C128", "12 03 C128", ""], Any),
    Row("standard", ["12 03 C129", "12 03 C129", ""], Any),
];

/// The elements of an item that are calculated.
pub const DERIVED_ITEM: &[Row] = &[Row("statistical_value", ["99 06!", "", ""], Any)];

/// Numbers that a national guide or customs software gives for the same element.
const COMPARED: &str = "11 09 001,11 10,12 03,13 06 030,14 01,14 03 038,14 05,14 06,14 07,14 08,14 10,14 11,14 14,\
    16 08,16 15 045,16 15 046,18 01,18 04,18 06 003,18 06 004,18 09,18 09 056,99 06,12 03 002,13 05 018 020,\
    13 05 018 021,13 05 018 022,14 01 020,19 06 061";

pub(crate) fn is_compared(number: &str) -> bool {
    COMPARED.split(',').any(|known| known == number)
}

/// An element that has no number yet.
pub(crate) fn element(name: &str, value: Value) -> Element {
    Element {
        element: None,
        name: name.to_owned(),
        value,
        record: None,
    }
}

/// The values of elements as text, by name.
pub(crate) struct Values {
    texts: BTreeMap<String, String>,
    /// The members of those that are lists.
    lists: BTreeMap<String, Vec<String>>,
}

impl Values {
    pub(crate) fn new(elements: &[Element]) -> Self {
        let members = |element: &Element| {
            let texts: Vec<String> = element.value.as_array()?.iter().map(text_of).collect();
            Some((element.name.clone(), texts))
        };
        Self {
            texts: elements
                .iter()
                .map(|element| (element.name.clone(), text_of(&element.value)))
                .collect(),
            lists: elements.iter().filter_map(members).collect(),
        }
    }

    /// The members of an element that is a list, or else its one value. A value that contains a comma is not split.
    pub(crate) fn all(&self, name: &str) -> Vec<&str> {
        let mut all: Vec<&str> = match self.lists.get(name) {
            Some(members) => members.iter().map(String::as_str).collect(),
            None => vec![self.get(name)],
        };
        all.retain(|text| !text.is_empty());
        all
    }

    /// Replaces line breaks and other control characters.
    pub(crate) fn on_one_line(mut self) -> Self {
        for text in self.texts.values_mut().chain(self.lists.values_mut().flatten()) {
            *text = text.replace(char::is_control, " ");
        }
        self
    }

    pub(crate) fn has_adjustment(&self, cost: &str) -> bool {
        let mut steps = self.get("adjustments").split(", ");
        steps.any(|step| {
            step.split_once(' ')
                .is_some_and(|(name, amount)| name == cost && amount != "0")
        })
    }

    /// Empty if there is none.
    pub(crate) fn get(&self, name: &str) -> &str {
        self.texts.get(name).map_or("", String::as_str)
    }
}

fn text_of(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.trim().to_owned(),
        Value::Array(list) => list.iter().map(text_of).collect::<Vec<_>>().join(", "),
        Value::Object(_) => format!("{} {}", text_of(&value["cost"]), text_of(&value["amount"])),
        other => other.to_string(),
    }
}

/// Changes or drops the entered and derived elements. Those that the filing holds stay as they are.
fn map_additions(declaration: &Declaration, change: impl Fn(&Row, &Element) -> Option<Element>) -> Declaration {
    let map = |elements: &Vec<Element>| -> Vec<Element> {
        let map_element = |element: &Element| {
            let mut rows = ENTERED.iter().chain(DERIVED).chain(DERIVED_ITEM);
            let row = rows.find(|Row(name, ..)| *name == element.name);
            row.map_or_else(|| Some(element.clone()), |row| change(row, element))
        };
        elements.iter().filter_map(map_element).collect()
    };
    Declaration {
        data_set: declaration.data_set,
        elements: map(&declaration.elements),
        items: declaration.items.iter().map(map).collect(),
    }
}

/// Only the elements that the checks compare with other documents.
pub(super) fn without_additions(declaration: &Declaration) -> Declaration {
    map_additions(declaration, |_, _| None)
}

/// The elements of its own data set, with their numbers.
pub(crate) fn numbered(declaration: &Declaration) -> Declaration {
    map_additions(declaration, |row, element| {
        let (number, _) = row.number_in(declaration.data_set.into())?;
        Some(Element {
            element: (!number.is_empty()).then(|| number.to_owned()),
            ..element.clone()
        })
    })
}
