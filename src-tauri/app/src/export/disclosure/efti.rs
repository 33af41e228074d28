//! Scans the data model of an eFTI consignment for disclosed information.

use super::DisclosureScan;
use crate::export::efti::eu_legs;
use base::convert::any_language;
use shipping::waybills::render::model::Waybill;
use systems::shared::goods::LocalText;

impl DisclosureScan {
    /// Scans what an eFTI file is made from.
    pub(crate) fn scan_efti(&mut self, waybill: &Waybill) {
        for firm in [&waybill.consignor, &waybill.consignee] {
            self.add_firm(&firm.name, firm.address.is_some());
        }
        if let Some(carrier) = &waybill.carrier {
            self.add_firm(&LocalText::in_all_languages(carrier), false);
        }
        for leg in eu_legs(&waybill.view.legs) {
            self.add_place(&leg.from);
            self.add_place(&leg.to);
        }
        for goods in &waybill.goods {
            self.add_number("product", any_language(&goods.name));
        }
    }
}
