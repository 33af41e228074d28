//! Decides by their dates which sales of an unknown lot can hold recalled goods.

use super::types::RecallImpact;
use base::error::Result;
use chrono::{Days, NaiveDate};
use goods::supply_chain::recalls::recall_cases::Case;
use ledger::Subject;
use systems::{State, SubjectType};
use trade::dispatches::unknown::{self, UnknownGoods, UnknownLotCause};
use trade::dispatches::unpacked::UnpackedSale;
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of, day_of_text};
use workspace::query::pending::PendingView;
use workspace::read_model;

/// A lot may be entered late, and goods may leave well after their order or invoice.
const MARGIN: Days = Days::new(30);

/// The shipments and sales of one product whose lot is unknown.
pub(crate) struct UntracedSales {
    pub(crate) shipped: Vec<UnknownGoods>,
    pub(crate) sold: Vec<UnpackedSale>,
}

impl UntracedSales {
    /// Leaves out the goods that left after the recall was closed, since the product goes on selling.
    pub(crate) fn read(workspace: &Workspace, product: &Subject, case: Option<&Case>) -> Result<Self> {
        let mut sales = Self {
            shipped: unknown::of_products(workspace, [product])?,
            sold: unknown::possible_sales(workspace, product)?,
        };
        // Sales without a packing list are in `sold` already.
        sales.shipped.retain(|goods| goods.cause != UnknownLotCause::Unpacked);
        // Fully returned goods matter only once the recall has begun, where they count as progress.
        sales
            .shipped
            .retain(|goods| case.is_some() || goods.sent > goods.returned);
        if let Some(closing) = case.and_then(|case| case.details.closing.as_ref()) {
            let last = day_of_text(&closing.at);
            sales.retain(|day| day <= last);
        }
        Ok(sales)
    }

    pub(super) fn count(&self) -> usize {
        self.shipped.len() + self.sold.len()
    }

    /// Keeps a shipment or sale if any of its dates is wanted or unknown.
    pub(super) fn retain(&mut self, is_wanted: impl Fn(NaiveDate) -> bool) {
        let may_be_wanted = |day: &String| day.parse::<NaiveDate>().ok().is_none_or(&is_wanted);
        self.shipped
            .retain(|goods| is_wanted(day_of(goods.at)) || goods.ordered_on.iter().any(may_be_wanted));
        self.sold
            .retain(|sale| sale.days.is_empty() || sale.days.iter().any(may_be_wanted));
    }
}

/// The day before which no affected lot of a product can have left. `None` unless the product has an older lot to
/// explain earlier sales: otherwise the affected lot may be opening stock, which is entered long after it was made.
pub(super) fn first_day(
    pending: &PendingView<'_>,
    product: &Subject,
    impact: &RecallImpact,
) -> Result<Option<NaiveDate>> {
    let lots = impact
        .lots
        .iter()
        .filter(|lot| lot.goods.product.as_ref() == Some(product));
    // `None` sorts first, so a single lot without a date leaves the earliest day unknown.
    let made = lots
        .map(|lot| lot.made.as_ref()?.parse::<NaiveDate>().ok())
        .min()
        .flatten();
    let Some(first) = made.and_then(|day| day.checked_sub_days(MARGIN)) else {
        return Ok(None);
    };
    let model = read_model::current(pending.workspace, &[SubjectType::Lot, SubjectType::Shipment])?;
    for balance in model.stock_balances(product, true)? {
        if let Some(State::Lot(lot)) = pending.state(&balance.lot)?.as_deref()
            && !lot.void
            && day_of(lot.at) < first
        {
            return Ok(Some(first));
        }
    }
    Ok(None)
}
