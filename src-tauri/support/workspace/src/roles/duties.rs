//! Assigns each private field of an annotation to the work that it records.

/// A part of a firm's work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Duty {
    /// Invoices and payments in both directions, prices and terms.
    Money,
    /// Lending to other firms.
    Lending,
    /// Sending and tracking goods.
    Shipping,
    /// Declarations.
    Customs,
    /// What every role does.
    Common,
}

/// Fields by duty. A test requires every type of sealed details here.
const FIELDS: &[(Duty, &str)] = &[
    (Duty::Money, "amount transfer not_to_invoice customer_terms price_lists"),
    (
        Duty::Money,
        "payable_entry supplier_invoices supplier_invoice_paid shipment_invoice",
    ),
    (Duty::Lending, "lending_limits"),
    (
        Duty::Shipping,
        "dispatch packing repacking serials ssccs sscc_counter parcel_further",
    ),
    (
        Duty::Shipping,
        "booking_data reported_counts tracking_link status_log cargo_loss parcel_events temperature_limits temperature_log",
    ),
    (
        Duty::Customs,
        "customs_acceptance export_boxes parcel_customs parcel_declared",
    ),
    (Duty::Customs, "settled_concerns settled_differences"),
    // The firm and its shops.
    (Duty::Common, "alias clerk_names edit_conflict letterhead"),
    (Duty::Common, "shop consumer_retention parcel_return return_requests"),
    // Products, their labels and their pages.
    (
        Duty::Common,
        "our_article ordered_as packed_as usual_packing inherited_marks export_goods",
    ),
    (
        Duty::Common,
        "conformity_choices conformity_pack supplier_claims service_ticket",
    ),
    (Duty::Common, "base_url code_secret labelled former_labels former_names"),
    (
        Duty::Common,
        "former_pages passport_picture passport_shipments responsible_firm",
    ),
    (
        Duty::Common,
        "data_sheet data_sheet_units data_sheets_used listed_serials",
    ),
    (Duty::Common, "passport_partners witness_statements witnesses_shown"),
    // Goods receipts and stock.
    (
        Duty::Common,
        "receipt receipt_entry receipt_lines receipt_lots receipt_stock_kept",
    ),
    (Duty::Common, "goods_answered goods_issues issued_for keeps_no_stock"),
    (Duty::Common, "stated_mode stated_one_package advised_without_mode"),
    (Duty::Common, "arrives_in received_with carton_expiry rejected_disposal"),
    (
        Duty::Common,
        "advised_return supplier_deliveries supplier_lots other_origins opening_quantities",
    ),
    // Recalls.
    (
        Duty::Common,
        "recall_answer recall_case recall_exclusion recall_progress recall_report recall_report_declined",
    ),
    (
        Duty::Common,
        "carries_recalled notice_released recall_report_followed supplier_notice",
    ),
    // Partners' files. An invoice in one is the supplier's statement, as a member's is.
    (
        Duty::Common,
        "advice_sent exchange_adopted exchange_late_lots exchange_links",
    ),
    (
        Duty::Common,
        "exchange_own_lots exchange_products exchange_sender exchange_target",
    ),
];

impl Duty {
    /// `None` for a field that only the record's kind restricts, such as a note or a printed document.
    #[must_use]
    pub fn of_field(name: &str) -> Option<Self> {
        let row = FIELDS
            .iter()
            .find(|(_, fields)| fields.split(' ').any(|field| field == name));
        row.map(|(duty, _)| *duty)
    }
}
