//! The calls of `data_sheets`.

use super::types::{BatteryPassExport, DataSheet, DataSheetChange, DataSheetChoices, DataSheetImport};
use super::{editing, form, spreadsheet, supplied_serials};
use base::convert::{decode_base64, parse_language};
use base::error::Result;
use base::replies::{Done, GeneratedFile};
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// The data sheet of a product, lot or unit.
    fn data_sheet(
        workspace: &Workspace,
        /// A product, lot or item, or the number of our lot or product.
        subject: String,
        /// One serial number of the lot.
        serial: Option<String>,
        /// `en`, `zh` or `de`: how numbers and choices are written.
        language: String,
    ) -> Result<DataSheet> {
        form::read(workspace, &subject, serial.as_deref(), parse_language(&language)?)
    }

    /// Sign changes to it, and publish its public values.
    fn data_sheet_save(
        workspace: &Workspace,
        /// Our product, lot or item.
        subject: String,
        /// One serial number of the lot.
        serial: Option<String>,
        /// What changes.
        change: DataSheetChange,
        /// It decides how `1,500` is read.
        language: String,
    ) -> Result<Done> {
        let language = parse_language(&language)?;
        editing::save(workspace, &subject, serial.as_deref(), change, language)?;
        Ok(Done {})
    }

    /// Sign all values of a spreadsheet, or none.
    fn data_sheet_import(
        workspace: &Workspace,
        /// The goods of the rows that name none.
        subject: String,
        /// The file, base64.
        file: String,
        /// That of the errors.
        language: String,
        /// An error that asks names one of these as its field, and has the possible answers in `choices`, one on each line.
        #[ts(optional)]
        choices: Option<DataSheetChoices>,
    ) -> Result<DataSheetImport> {
        let bytes = decode_base64(&file, "file")?;
        spreadsheet::import(
            workspace,
            &subject,
            &bytes,
            &choices.unwrap_or_default(),
            parse_language(&language)?,
        )
    }

    /// A data sheet as XLSX, restricted values included.
    fn data_sheet_file(
        workspace: &Workspace,
        /// Our product or lot.
        subject: String,
        /// That of the headings.
        language: String,
    ) -> Result<GeneratedFile> {
        spreadsheet::export(workspace, &subject, parse_language(&language)?)
    }

    /// Sign the supplier's serial numbers as a series of our lot, so that each unit has a page.
    fn data_sheet_list_units(
        workspace: &Workspace,
        /// The lot.
        subject: String,
    ) -> Result<Done> {
        supplied_serials::list(workspace, &editing::resolve(workspace, &subject, None)?.0).map(|()| Done {})
    }

    /// A unit in the Battery Pass data model 1.2.
    fn battery_pass(
        workspace: &Workspace,
        /// Our lot or item.
        subject: String,
        /// One serial number of the lot.
        serial: Option<String>,
    ) -> Result<BatteryPassExport> {
        super::battery_pass::export(workspace, &subject, serial.as_deref())
    }
);
