// The names of the forms that sign an annotation, and so have no record kind of their own.

export const DEPOSIT_KIND = "billing.deposit";
export const REFUND_KIND = "billing.refund";
export const RECEIPT_KIND = "billing.receipt";
export const MOVE_KIND = "billing.move";
export const PAYMENT_KIND = "billing.supplier-payment";
export const SUPPLIER_MOVE_KIND = "billing.supplier-move";
export const SUPPLIER_REFUND_KIND = "billing.supplier-refund";
