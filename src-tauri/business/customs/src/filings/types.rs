//! Types of the calls about a declaration's data sets and files, and the user's customs rules.

use crate::data_sets::types::DataElement;
use crate::messages::eu::DataSet;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// A declaration to the EU, compared with what its data sets require. Of the items only faulty elements are listed.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct FilingData {
    /// The data set of the declaration.
    pub data_set: DataSet,
    /// Its elements.
    pub elements: Vec<DataElement>,
    /// The elements of the entry summary declaration, at house level.
    pub summary: Vec<DataElement>,
}

/// A file of a declaration to the EU.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum FilingFormat {
    /// XML of the WCO Data Model in the British layout.
    Wco,
    /// XML in Denmark's national profile, DMS.
    Dms,
    /// The data elements as a workbook.
    Sheet,
    /// The entry summary data as JSON.
    Ens,
    /// The entry summary data as a workbook.
    EnsSheet,
}

/// One of the two files that hold the customs rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum CustomsRulesPart {
    /// The rule pack, as JSON.
    Pack,
    /// The duty rates, as a table.
    Rates,
}
