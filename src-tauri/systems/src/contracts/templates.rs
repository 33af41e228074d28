//! Clause templates with customary values, offered as starting points for a contract.

use super::records::{Clause, ClauseAmount, Condition, Side};
use crate::shared::goods::LocalText;
use crate::shared::money::Bps;
use ledger::{DAY_MILLIS, Party, Time};
use serde::Serialize;
use ts_rs::TS;

/// A named clause template.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
#[ts(rename = "ClauseTemplate")]
pub struct Template {
    /// Its display name.
    pub name: LocalText,
    /// The clause.
    pub clause: Clause,
}

/// Templates for an order with the delivery deadline `by` and the inspector `inspector`. A daily rate of 0.2 % and a
/// cap of 5 % are what German courts uphold in standard terms (Federal Court of Justice, VII ZR 210/01).
#[must_use]
pub fn templates(now: Time, by: Time, inspector: Party) -> Vec<Template> {
    let late = |grace, held_apart| Condition::Late { grace, held_apart };
    let standard = "OEKO-TEX Standard 100".to_owned();
    let issuer = None;
    let in_a_week = now.plus_millis(7 * DAY_MILLIS).min(by);
    let deposit = Condition::Due {
        debtor: Side::Buyer,
        by: in_a_week,
    };
    let all = proportional_penalty();
    #[rustfmt::skip]
    let list = [
        (["Deliver by the agreed day", "按期交货", "Lieferung bis zum vereinbarten Tag"], late(0, false), one_off_penalty(200)),
        (["Late, for each day", "逾期按日计罚", "Verspätung, je Tag"], late(2, false), daily_penalty(20)),
        (["Late, without time at customs", "逾期按日计罚（海关扣留除外）", "Verspätung, ohne Zeiten beim Zoll"], late(2, true), daily_penalty(20)),
        (["Missing goods", "短缺", "Fehlmenge"], Condition::Short {}, all.clone()),
        (["Rejected goods", "拒收", "Zurückgewiesene Ware"], Condition::Rejected {}, all),
        (["Failed inspection", "检验不合格", "Prüfung nicht bestanden"], Condition::Failed { inspector }, one_off_penalty(200)),
        (["Missing certificate", "缺少证书", "Fehlendes Zertifikat"], Condition::Uncertified { standard, issuer, by }, one_off_penalty(300)),
        (["Buyer pays late", "买方逾期付款", "Käufer zahlt zu spät"], Condition::Unpaid { grace: 3 }, daily_penalty(3)),
        (["Deposit", "预付款", "Anzahlung"], deposit, one_off_penalty(2_000)),
    ];
    list.into_iter().map(build_template).collect()
}

fn build_template(([en, zh, de], when, owes): ([&str; 3], Condition, ClauseAmount)) -> Template {
    Template {
        name: LocalText {
            en: Some(en.to_owned()),
            zh: Some(zh.to_owned()),
            de: Some(de.to_owned()),
        },
        clause: Clause { when, owes },
    }
}

const fn one_off_penalty(share: u32) -> ClauseAmount {
    ClauseAmount::Once { share: Bps(share) }
}

const fn daily_penalty(share: u32) -> ClauseAmount {
    ClauseAmount::PerDay {
        share: Bps(share),
        cap: Bps(500),
    }
}

/// The whole value of the goods that are missing.
const fn proportional_penalty() -> ClauseAmount {
    ClauseAmount::InProportion {
        times: Bps::WHOLE,
        cap: Bps::WHOLE,
    }
}
