//! The transport documents of shipments, each laid out from a [`Waybill`].

mod boxes;
mod cmr;
mod delivery;
pub(crate) mod labels;
mod lists;
pub mod model;
mod rail;
mod status;
pub mod status_page;

use crate::receiving::types::SignedReceipt;
use base::error::Result;
use ledger::Time;
use model::{HandlingUnit, Waybill};
use print::letterhead::Letterhead;
use print::page::Sheet;
use print::{form, xlsx};
use std::collections::BTreeSet;
use systems::shared::goods::LocalText;
use trade::papers::render::Stationery;
use trade::wording::Languages;

/// Who makes documents, when and in which languages.
pub(crate) struct Issuer {
    pub(crate) firm: Letterhead,
    pub(crate) stationery: Stationery,
    pub(crate) words: Languages,
    pub(crate) time: Time,
}

/// A transport document with all the data needed to write it.
pub(crate) enum TransportDocument<'a> {
    Cmr(&'a Waybill),
    RailDataSheet(&'a Waybill),
    Manifest(&'a [Waybill]),
    PalletList(&'a Waybill, Vec<HandlingUnit>),
    /// With the receipt that was signed at the delivery, if any, and the ids of the records in the outbox.
    ProofOfDelivery(&'a Waybill, Option<Box<SignedReceipt>>, &'a BTreeSet<String>),
    /// For the customer of this name.
    StatusReport(&'a LocalText, &'a [Waybill]),
}

impl Issuer {
    /// The CMR's three originals and the page for each pallet are made only if `is_printed`.
    fn sheets(&self, documents: &[TransportDocument<'_>], is_printed: bool) -> Vec<Sheet> {
        let sheets = documents.iter().flat_map(|document| match document {
            TransportDocument::Cmr(waybill) => cmr::copies(self, waybill, is_printed),
            TransportDocument::RailDataSheet(waybill) => vec![rail::data_sheet(self, waybill)],
            TransportDocument::Manifest(waybills) => vec![lists::manifest(self, waybills)],
            TransportDocument::PalletList(waybill, pallets) => lists::pallet_lists(self, waybill, pallets, is_printed),
            TransportDocument::ProofOfDelivery(waybill, receipt, unconfirmed) => {
                vec![delivery::proof(self, waybill, receipt.as_deref(), unconfirmed)]
            }
            TransportDocument::StatusReport(customer, waybills) => vec![status::report(self, customer, waybills)],
        });
        sheets.collect()
    }

    pub(crate) fn write_pdf(&self, documents: &[TransportDocument<'_>]) -> Result<Vec<u8>> {
        form::all_to_pdf(&self.sheets(documents, true), self.words.first, self.time, None)
    }

    pub(crate) fn write_xlsx(&self, documents: &[TransportDocument<'_>]) -> Result<Vec<u8>> {
        xlsx::write(&self.sheets(documents, false), self.words.first)
    }
}
