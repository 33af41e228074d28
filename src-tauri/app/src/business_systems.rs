//! The list of the business systems.

use customs::cases::Customs;
use finance::credit;
use goods::supply_chain;
use membership::{alliance, grants, parties};
use shipping::logistics;
use trade::{contracts, marketplace};
use workspace::hooks::system::BusinessSystem;

/// All systems, in the order in which their actions and effects are shown.
pub(crate) const SYSTEMS: &[&dyn BusinessSystem] = &[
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
    &partner_files::payables::Payables,
    // After all systems that add lots to a correction.
    &recall::cases::extension::LaterDeliveries,
    &crate::home::answers::Answers,
    &crate::moving::root_key::KeptWhileMoving,
];
