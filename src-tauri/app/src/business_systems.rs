//! The lists of the business systems and of their sealed details.

use customs::cases::Customs;
use finance::credit;
use goods::supply_chain;
use membership::{alliance, grants, parties};
use shipping::logistics;
use trade::{contracts, marketplace};
use workspace::hooks::system::BusinessSystem;
use workspace::records::details::Declaration;

/// All systems, in the order in which their actions and effects are shown.
pub(crate) const SYSTEMS: &[&dyn BusinessSystem] = &[
    &SealedDetails,
    &parties::Parties,
    &supply_chain::SupplyChain,
    &goods::concerns::GoodsConcerns,
    &trade::purchases::GoodsReceipts,
    &supply_chain::corrections::GoodsCorrections,
    &supply_chain::late_entries::LateEntries,
    &trade::packing::Packings,
    &shipping::corrections::ShipmentCorrections,
    &logistics::Logistics,
    &marketplace::Marketplace,
    &trade::sales::corrections::OrderCorrections,
    &contracts::Contracts,
    &trade::billing::InvoiceCorrections,
    &trade::billing::Billing,
    &trade::series::Numbering,
    &finance::account::Accounts,
    &trade::papers::issued::IssuedPapers,
    &parcels::tracking::ParcelTracking,
    &parcels::after_sale::AfterSale,
    &parcels::unknown_lots::warning::UnknownLotWarning,
    &recall::cases::blocked::SupplierRecalls,
    &recall::cases::erasure::OpenRecalls,
    &Customs,
    &parcels::declare::ParcelCustoms,
    &customs::sanctions::derive::Sanctions,
    &credit::Credit,
    &finance::lending::Lending,
    &workspace::signing::versions::Versions,
    &grants::Grants,
    &finance::lending::LendingCorrections,
    &membership::consent::Consents,
    &membership::mailbox::messages::UnreadMessages,
    &alliance::Alliance,
    &parcels::page::derive::ParcelPages,
    &crate::export::partner_file::Advices,
    &partner_files::renumbering::Renumbering,
    &partner_files::receipt_changes::LateFiles,
    &partner_files::members::derive::Twins,
    &trade::payables::Payables,
    // After all systems that add lots to a correction.
    &recall::cases::extension::LaterDeliveries,
    &crate::home::answers::Answers,
    &crate::moving::root_key::KeptWhileMoving,
];

/// Every type of sealed details and publications, by capability.
pub(crate) const DETAILS: &[&[Declaration]] = &[
    crate::concurrent_edits::DETAILS,
    crate::export::DETAILS,
    customs::cases::DETAILS,
    customs::export_declaration::DETAILS,
    customs::worklist::DETAILS,
    finance::lending::DETAILS,
    goods::conformity::DETAILS,
    goods::labels::DETAILS,
    goods::passport::DETAILS,
    goods::serials::DETAILS,
    goods::supply_chain::DETAILS,
    parcels::after_sale::DETAILS,
    parcels::declare::DETAILS,
    parcels::page::DETAILS,
    partner_files::DETAILS,
    recall::cases::DETAILS,
    shipping::receiving::DETAILS,
    shipping::temperature::DETAILS,
    shipping::tracking::DETAILS,
    shipping::waybills::DETAILS,
    trade::billing::DETAILS,
    trade::consumers::DETAILS,
    trade::dispatches::DETAILS,
    trade::marketplace::DETAILS,
    trade::packing::DETAILS,
    trade::papers::DETAILS,
    trade::payables::DETAILS,
    trade::purchases::DETAILS,
    trade::sales::DETAILS,
    workspace::DETAILS,
];

struct SealedDetails;

impl BusinessSystem for SealedDetails {
    fn details(&self) -> &'static [&'static [Declaration]] {
        DETAILS
    }
}
