//! Summarises verified evidence for an audience (form 3), for the Verify screen and the terminal.
//!
//! Such a file holds no records, only the facts that validators attest for one reader or for the public. A *notice* in
//! it is a recall, a correction or the like. It is *hidden* if it concerns goods that the file does not show.

use super::types::{AttestedSummary, Journey};
use crate::passport::witnesses::{self, statement::Statement};
use crate::supply_chain::lot_identity::attested_number;
use base::convert::{in_language, saturating_u32};
use base::i18n::{Language, translate};
use ledger::Subject;
use ledger::disclosure::{Audience, Disclosure};
use std::collections::BTreeMap;
use systems::projection::{AttestedFacts, AttestedNotice, AttestedPlace, DisclosedGoods, NoticeKind};
use systems::shared::goods::{LocalText, PartyRef, Place};
use systems::shared::places::{country_name, localised_name};
use systems::shared::state_parts::StoredPlace;
use systems::supply_chain::view::RecallView;
use systems::{HasSubjectType, SubjectType};
use workspace::query::disclosed::{material_text, recall_view};

/// Goods described one by one; the rest are only counted.
const MAX_GOODS: usize = 20;

/// The names of the firms that signed the goods' certificates and inspections, by did:key.
fn signers(facts: &AttestedFacts, goods: &[DisclosedGoods]) -> BTreeMap<String, LocalText> {
    let mut names = BTreeMap::new();
    for shown in goods.iter().filter_map(|goods| goods.facts.as_ref()) {
        let issuers = shown.certificates.iter().filter_map(|one| one.subject.owner());
        let inspectors = shown.inspections.iter().filter_map(|one| one.author);
        for party in issuers.chain(inspectors) {
            names.insert(party.to_string(), facts.firm_name(&PartyRef::Party(party)));
        }
    }
    names
}

/// What a file shows. If this program cannot read its facts, that is nothing and `readable` is false.
#[must_use]
pub fn summary(file: &Disclosure) -> AttestedSummary {
    let facts = AttestedFacts::of(&file.statement);
    let readable = facts.is_ok();
    let facts = facts.unwrap_or_default();
    let about = &file.statement.about;
    let mut goods = facts.disclosed_goods(file.head.time);
    let is_main = |one: &DisclosedGoods| one.subject == *about || facts.claims.contains(&one.subject);
    let is_lot = |one: &DisclosedGoods| one.subject.is_a(SubjectType::Lot);
    // A file about goods describes those. Any other file, such as a shipment's, describes its lots rather than each
    // item.
    if goods.iter().any(is_main) {
        goods.retain(is_main);
    } else if goods.iter().any(is_lot) {
        goods.retain(is_lot);
    }
    let goods_count = saturating_u32(goods.len() as u64);
    goods.truncate(MAX_GOODS);
    for lot in goods.iter_mut().filter(|one| is_lot(one)) {
        if let Some(shown) = &lot.facts {
            lot.number = attested_number(shown);
        }
    }
    let others = facts.notices.iter().filter(|notice| notice.kind != NoticeKind::Recall);
    AttestedSummary {
        readable,
        audience: match &file.statement.audience {
            Audience::Public => None,
            Audience::Party(party) => Some(facts.firm_name(&PartyRef::Party(*party))),
            Audience::Partner(partner) => Some(facts.firm_name(&PartyRef::Partner(partner.clone()))),
        },
        signers: Some(signers(&facts, &goods)).filter(|names| !names.is_empty()),
        goods,
        goods_count,
        notices: others.cloned().collect(),
        claimants: facts.claimants,
        stage: facts
            .shipments
            .iter()
            .find(|one| one.subject == *about)
            .map(|one| one.stage),
    }
}

/// The open recalls in a file, each with the shown subjects that it names or else affects.
#[must_use]
pub fn recalls(file: &Disclosure) -> Vec<(RecallView, Vec<Subject>)> {
    let notices = AttestedFacts::of(&file.statement).unwrap_or_default().notices;
    let with_goods = |notice: AttestedNotice| {
        let recall = recall_view(&notice);
        // A hidden recall names withheld goods, so the shown goods that it affects stand in for them.
        (recall, if notice.hidden { notice.affects } else { notice.names })
    };
    let recalls = notices.into_iter().filter(|notice| notice.kind == NoticeKind::Recall);
    recalls.map(with_goods).collect()
}

/// A line for each valid witness statement: what a third party has signed with its own key about handling the goods.
#[must_use]
pub fn witness_lines(file: &Disclosure, language: Language) -> Vec<String> {
    let facts = AttestedFacts::of(&file.statement).unwrap_or_default();
    let line = |(name, statement): (LocalText, Statement)| {
        let act = serde_json::json!(statement.act);
        let act = translate(
            language,
            &format!("passport.act.{}", act.as_str().unwrap_or_default()),
            &[],
        );
        let days = Vec::from_iter(statement.stops.iter().map(|stop| stop.day.as_str())).join(" – ");
        let key = statement.key.to_string();
        let values = [
            ("act", act.as_str()),
            ("name", in_language(&name, language)),
            ("days", &days),
            ("key", &key),
        ];
        translate(language, "passport.witness-line", &values)
    };
    witnesses::valid_in(&facts).into_iter().map(line).collect()
}

/// The goods, route and firms of the shipment that a file is about.
pub(super) fn journey(facts: &AttestedFacts, about: &Subject) -> Option<Journey> {
    let shipment = facts.shipments.iter().find(|one| one.subject == *about)?;
    let place = |place: &AttestedPlace| {
        Some(Place {
            name: place.name.clone().or_else(|| place.locode.clone())?,
            country: None,
            locode: place.locode.clone(),
            gln: None,
            point: None,
        })
    };
    let is_packed = |goods: &Subject| shipment.contents.iter().any(|content| content.goods == *goods);
    let packed = facts.goods.iter().filter(|goods| is_packed(&goods.subject));
    Some(Journey {
        goods: packed
            .map(|goods| (goods.name.clone(), attested_number(goods)))
            .collect(),
        ends: place(&shipment.origin).zip(place(&shipment.destination)),
        consignor: shipment.consignor.as_ref().map(|who| facts.firm_name(who)),
        consignee: shipment.consignee.as_ref().map(|who| facts.firm_name(who)),
    })
}

/// A summary as lines of text: what the goods are, who made them, where and from what, and what is withheld.
#[must_use]
pub fn summary_lines(summary: &AttestedSummary, language: Language) -> Vec<String> {
    let text = |key: &str, values: &[(&str, &str)]| translate(language, key, values);
    if !summary.readable {
        return vec![text("disclosed.unreadable", &[])];
    }
    let mut lines = Vec::new();
    for goods in &summary.goods {
        lines.extend(goods_lines(goods, language));
    }
    let more = (summary.goods_count as usize).saturating_sub(summary.goods.len());
    if more > 0 {
        lines.push(text("disclosed.more", &[("n", &more.to_string())]));
    }
    if !lines.is_empty() {
        // For bought-in goods, the file shows the seller in place of the maker.
        lines.push(text("disclosed.may-be-seller", &[]));
    }
    for notice in &summary.notices {
        let kind = serde_json::json!(notice.kind);
        let day = notice.since.to_string();
        let hidden = if notice.hidden { "-hidden" } else { "" };
        let origin = if notice.corrects.as_deref() == Some("origin") {
            "-origin"
        } else {
            ""
        };
        let key = format!("disclosed.notice.{}{origin}{hidden}", kind.as_str().unwrap_or_default());
        let standard = notice.standard.as_deref().unwrap_or_default();
        lines.push(text(
            &key,
            &[("day", day.get(..10).unwrap_or(&day)), ("standard", standard)],
        ));
    }
    lines.push(match &summary.audience {
        Some(name) => text("disclosed.for-party", &[("name", in_language(name, language))]),
        None => text("disclosed.for-public", &[]),
    });
    lines
}

fn goods_lines(goods: &DisclosedGoods, language: Language) -> Vec<String> {
    let Some(facts) = &goods.facts else { return Vec::new() };
    let local = |text: &LocalText| in_language(text, language).to_owned();
    let town = facts.locode.clone().map(|locode| StoredPlace {
        gln: None,
        locode: Some(locode.clone()),
        name: locode,
    });
    let materials = facts.materials.iter().map(|one| material_text(one, language));
    let answers = [
        ("maker", Some(local(&goods.maker))),
        ("place", town.map(|town| local(&localised_name(&town)))),
        (
            "origin",
            facts.origin.as_deref().and_then(country_name).map(|name| local(&name)),
        ),
        ("materials", materials.reduce(|all, next| format!("{all}; {next}"))),
    ];
    let mut lines = vec![format!("{} ({})", local(&facts.name), goods.number)];
    for (key, answer) in answers {
        let label = translate(language, &format!("disclosed.{key}"), &[]);
        lines.extend(answer.map(|answer| format!("  {label}: {answer}")));
    }
    lines
}
