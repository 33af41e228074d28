//! What CN22 and CN23 state of a parcel. It comes from the same entries as H7, so that the two agree. CN22 and CN23 are
//! the customs forms on a postal parcel, and H7 is the EU's import declaration for low values. An entry is a customs
//! detail that the user enters once.

use super::boxes::ParcelBox;
use super::entries::{Form, not_latin};
use super::exporter_address::locality;
use super::import::{describe_goods, h7_obstacle, join_items, vat_scheme};
use super::parcel::ParcelReader;
use super::route::usual_dispatch_country;
use super::types::{ParcelBorder, ParcelCustomsEntry, ParcelEntryGroup};
use base::error::{ErrorCode, Result};
use customs::packs::Packs;
use customs::trade_documents::DeclarationDocument;
use formats::decimal::Decimal;
use trade::consumers::is_ioss_number;
use workspace::open_ledger::Workspace;

/// The entries that a postal form cannot do without.
const NEEDED: [&str; 10] = [
    "rate.",
    "exporter_name",
    "exporter_address",
    "packaging-grams",
    "net-grams",
    "gross-grams",
    "free-value",
    "eu-code",
    "description",
    "made-in",
];

pub(crate) struct PostalReader<'a> {
    form: Form<'a>,
    parcels: ParcelReader,
    packs: &'a Packs,
}

impl<'a> PostalReader<'a> {
    pub(crate) fn new(workspace: &'a Workspace, packs: &'a Packs) -> Result<Self> {
        Ok(Self {
            form: Form::new(workspace)?,
            parcels: ParcelReader::default(),
            packs,
        })
    }

    /// What the postal form states of a box. An unknown value or mass is zero, and there is no gross mass until the
    /// packaging's mass is entered.
    pub(crate) fn read(&mut self, packed: &ParcelBox) -> Result<DeclarationDocument> {
        let parcel = self.parcels.read(&mut self.form, packed)?;
        let mut document = parcel.document.clone();
        describe_goods(&mut self.form, &parcel, &mut document, self.packs)?;
        let packaging = self.form.entries.iter().find(|entry| entry.name == "packaging-grams");
        document.gross = document
            .gross
            .filter(|_| packaging.is_some_and(|entry| entry.problem.is_none()));
        Ok(document)
    }

    /// Like [`Self::read`], with alike goods joined as in H7, which a carrier may lodge from these lines.
    pub(crate) fn read_items(&mut self, packed: &ParcelBox) -> Result<DeclarationDocument> {
        let mut document = self.read(packed)?;
        let route = packed.route(&self.form.pending)?;
        // Incomplete lines are not joined, since their sum would hide the missing value.
        let is_complete = document.lines.iter().all(|line| {
            let has_code = line.tariff.as_ref().is_some_and(|code| !code.is_empty());
            has_code && line.total.min(line.net) > Some(Decimal::ZERO)
        });
        if is_complete && route.crosses(ParcelBorder::Import) {
            join_items(&mut self.form, &mut document, self.packs)?;
        }
        Ok(document)
    }

    /// The IOSS number that the box's H7 would state. There is none while the exchange rate is missing, since the value
    /// limit cannot be checked.
    pub(crate) fn ioss(&mut self, packed: &ParcelBox) -> Result<Option<String>> {
        let route = packed.route(&self.form.pending)?;
        if !route.crosses(ParcelBorder::Import) || !packed.has_one_seller() {
            return Ok(None);
        }
        let parcel = self.parcels.read(&mut self.form, packed)?;
        let (_, number) = vat_scheme(&mut self.form, &parcel)?;
        let Some(number) = number.filter(|number| is_ioss_number(number)) else {
            return Ok(None);
        };
        let mut document = parcel.document.clone();
        describe_goods(&mut self.form, &parcel, &mut document, self.packs)?;
        let obstacle = h7_obstacle(&mut self.form, &mut document, &route, self.packs)?;
        let has_rate = document.euro > Some(Decimal::ZERO);
        Ok((has_rate && obstacle.is_none()).then_some(number))
    }

    /// The exporter of H7, which is in Latin letters; until that is entered, the name and address of our profile.
    pub(crate) fn sender(&mut self, name: &str, address: &str) -> Result<String> {
        let firm = self.form.firm(ParcelEntryGroup::Import);
        let mut lines = Vec::new();
        for (entry, proposed) in [("exporter_name", name), ("exporter_address", address)] {
            let value = self.form.value(&firm.about, entry, proposed)?;
            let missing = value.is_empty().then(|| ErrorCode::DeclarationMissing.into());
            self.form
                .show(&firm, entry, &value, &[], || missing.or_else(|| not_latin(&value)));
            lines.push(value);
        }
        let mut sender = lines.join("\n");
        let [postcode, city] = locality(&lines[1], address, &usual_dispatch_country(&self.form.pending)?);
        for (entry, proposed) in [("exporter_postcode", postcode), ("exporter_city", city)] {
            let value = self.form.value(&firm.about, entry, &proposed)?;
            if !lines[1].contains(&value) {
                sender = format!("{sender}, {value}");
            }
        }
        Ok(sender)
    }

    /// What the parcels read so far lack.
    pub(crate) fn gaps(self) -> Vec<ParcelCustomsEntry> {
        self.entries()
            .into_iter()
            .filter(|entry| entry.problem.is_some())
            .collect()
    }

    pub(super) fn entries(self) -> Vec<ParcelCustomsEntry> {
        let is_needed = |entry: &ParcelCustomsEntry| NEEDED.iter().any(|name| entry.name.starts_with(name));
        self.form.entries.into_iter().filter(is_needed).collect()
    }
}
