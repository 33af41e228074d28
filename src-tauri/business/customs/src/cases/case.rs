//! Assesses the risk findings of a consignment, in the same way for the declarant and the authority.
//!
//! A *case* is a declaration (a draft, or a signed *filing*) with the *findings* from comparing it with order, invoice,
//! waybill and certificates. Each finding has risk points, whose sum ranks the officer's worklist.

use super::earlier::earlier_declarations;
use super::filings::{find_filing, undecided_filings};
use super::holds::declarant_holds;
use super::trade_documents::{Cargo, draft_documents, filed_documents, whole_lots};
use super::types::{CaseCertificate, CaseFile, CaseFinding, CaseOrigin, CustomsCase, FilingInput, LandedCostOptions};
use super::{actions, ceb, goods, outdated, rule_files};
use crate::checks::{self, FindingLevel, RequiredCertificates};
use crate::duty::{self, Consignment, LandedCost};
use crate::trade_documents::{DeclarationDocument, TradeDocuments};
use crate::valuation::Valuation;
use ::goods::badges::types::{Badge, BadgeGoods};
use ::goods::labels::mentions;
use ::goods::{badges, serials, trace};
use base::error::Result;
use base::sort::IndirectSort;
use formats::day::Day;
use ledger::{Subject, Time};
use serde_json::json;
use std::collections::BTreeSet;
use systems::customs::records::Regime;
use systems::customs::view::FilingView;
use systems::marketplace::state::Validity;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::query::{names, timeline, views};
use workspace::reads::if_on_this_device;
use workspace::records::compose::PrivateValues;
use workspace::signing::types::SigningEffect;

/// A contradiction outweighs two missing documents, and a missing document two matters that only merit a look.
pub(crate) const fn risk_points(level: FindingLevel) -> u32 {
    match level {
        FindingLevel::Contradiction => 20,
        FindingLevel::Missing => 8,
        FindingLevel::Look => 3,
    }
}

/// The trade documents and risk findings of a draft declaration, of a filing, or of all filings that await us.
pub(crate) fn check(
    workspace: &Workspace,
    input: Option<&FilingInput>,
    filing: Option<&Subject>,
) -> Result<Vec<CustomsCase>> {
    match (input, filing) {
        (Some(input), _) => Ok(vec![draft_case(workspace, input)?]),
        (None, Some(filing)) => Ok(vec![filing_case(workspace, &find_filing(workspace, filing)?, true)?]),
        (None, None) => pending_cases(workspace),
    }
}

/// The cases that await our decision, by risk points and then by waiting time.
pub fn pending_cases(workspace: &Workspace) -> Result<Vec<CustomsCase>> {
    let mut cases = Vec::new();
    for view in &undecided_filings(workspace)? {
        cases.push(filing_case(workspace, view, false)?);
    }
    let waited = |case: &CustomsCase| case.clock.as_ref().map_or(0, |clock| clock.waited);
    cases.order_by_key(|case| std::cmp::Reverse((case.points, waited(case))));
    Ok(cases)
}

fn draft_case(workspace: &Workspace, input: &FilingInput) -> Result<CustomsCase> {
    let (cargo, mut documents) = draft_documents(workspace, input)?;
    let us = workspace.party().to_string();
    let today = Day::local(workspace.clock.now());
    if let Some(declared) = &documents.declaration {
        documents.earlier = earlier_declarations(workspace, declared, &us, None)?;
    }
    let findings = declarant_findings(workspace, &cargo, &documents)?;
    let options = input.landing.clone().unwrap_or_default();
    Ok(CustomsCase {
        row: None,
        clock: None,
        appeals: Vec::new(),
        points: findings.iter().map(|finding| finding.points).sum(),
        agreed: checks::verified_aspects(&documents, findings.iter().map(|found| &found.finding)),
        findings,
        holds: Vec::new(),
        outdated: None,
        file: Some(Box::new(CaseFile {
            valuation: documents.declaration.as_ref().and_then(Valuation::from_declared),
            landed: landed_cost(workspace, &documents, &options, today)?,
            certificates: Vec::new(),
            badges: Vec::new(),
            origins: Vec::new(),
            serial_warnings: None,
            bases: Vec::new(),
            names: mentions::mentioned_rows(workspace, &[json!(documents)])?,
            papers: documents,
        })),
    })
}

/// Warns before signing if the trade documents contradict a declaration. It never blocks signing; unreadable input is
/// left to the rules.
pub(super) fn contradiction_warning(
    workspace: &Workspace,
    payload: &Payload,
    private: Option<&PrivateValues>,
) -> Option<SigningEffect> {
    let (shipment, number, declaration) = match payload {
        Payload::FilingMade(record) => (record.shipment.clone(), record.number.clone(), &record.declaration),
        Payload::FilingAmended(record) => {
            let view = find_filing(workspace, &record.filing).ok()?;
            (view.shipment, view.number, &record.declaration)
        }
        _ => return None,
    };
    let case = draft_case(
        workspace,
        &FilingInput {
            shipment,
            number: Some(number),
            declaration: json!(declaration),
            private: private.cloned().unwrap_or_default(),
            landing: None,
        },
    )
    .ok()?;
    let levels = case.findings.iter().map(|found| found.finding.level);
    let count = levels.filter(|level| *level == FindingLevel::Contradiction).count();
    (count > 0).then(|| effect_message("consequence.contradicted", []).with_value("count", count))
}

/// The case of a signed filing. `with_file` adds the documents, certificates and origins, which a list does not need.
pub(crate) fn filing_case(workspace: &Workspace, view: &FilingView, with_file: bool) -> Result<CustomsCase> {
    let (cargo, documents) = filed_documents(workspace, view)?;
    let findings = if view.owner == workspace.party().to_string() {
        declarant_findings(workspace, &cargo, &documents)?
    } else {
        weighted_findings(workspace, &documents)?
    };
    let holds = declarant_holds(workspace, view)?;
    let mut agreed = checks::verified_aspects(&documents, findings.iter().map(|found| &found.finding));
    let outdated = outdated::describe(&workspace.pending(), view, &mut agreed)?;
    let found = findings.iter().map(|finding| finding.points);
    Ok(CustomsCase {
        row: Some(names::row(workspace, &view.subject)?),
        clock: view.clock.clone(),
        appeals: actions::open_appeals(view)
            .into_iter()
            .map(|appeal| appeal.grounds.clone())
            .collect(),
        points: found.chain(holds.iter().map(|hold| hold.points)).sum(),
        agreed,
        findings,
        holds,
        outdated,
        file: if with_file {
            Some(Box::new(case_file(workspace, view, &cargo, documents)?))
        } else {
            None
        },
    })
}

/// Runs the checks on the documents and gives each finding its risk points.
pub(crate) fn weighted_findings(workspace: &Workspace, documents: &TradeDocuments) -> Result<Vec<CaseFinding>> {
    // The masses of a packing list are sealed from customs, so having none to compare says nothing about the goods.
    let is_mass_sealed = !documents.packed.is_empty()
        && documents
            .waybill
            .as_ref()
            .is_some_and(|waybill| waybill.gross.is_none())
        && documents
            .declaration
            .as_ref()
            .is_some_and(|declared| declared.gross.is_some());
    let weighed = |finding: checks::Finding| CaseFinding {
        points: match finding.level {
            FindingLevel::Look if is_mass_sealed && finding.check == "mass" => 0,
            level => risk_points(level),
        },
        finding,
    };
    // Until the firm's own rules have reached this device, the built-in ones apply.
    let conformity = if_on_this_device(::goods::conformity::query::rules::load(workspace))?;
    let required = conformity.as_ref().map(|(rules, choices)| RequiredCertificates {
        pack: Some(&rules.pack),
        exemptions: &choices.exemptions,
    });
    let findings =
        checks::check_filing_with_packs(documents, &*rule_files::packs(workspace)?, required.unwrap_or_default());
    Ok(findings.into_iter().map(weighed).collect())
}

/// The findings plus the problems that would stop the export of the customs messages. Those problems have no points,
/// since they do not concern the goods.
pub(crate) fn declarant_findings(
    workspace: &Workspace,
    cargo: &Cargo,
    documents: &TradeDocuments,
) -> Result<Vec<CaseFinding>> {
    let mut found = weighted_findings(workspace, documents)?;
    let obstacles = ceb::export_obstacles(workspace, cargo, documents)?.into_iter();
    found.extend(obstacles.map(|finding| CaseFinding { points: 0, finding }));
    found.order_by_key(|found| found.finding.level);
    Ok(found)
}

fn case_file(workspace: &Workspace, view: &FilingView, cargo: &Cargo, documents: TradeDocuments) -> Result<CaseFile> {
    let today = Day::local(workspace.clock.now());
    let day = documents.declaration.as_ref().and_then(|declared| declared.date);
    // Certificates are judged as of the first version. Only one on this ledger has a subject as its number.
    let filed = view.versions.first().and_then(|version| version.at.parse().ok());
    let mut certificates = Vec::new();
    for document in &documents.certificates {
        let subject = document.number.as_deref().and_then(|number| number.parse().ok());
        if let (Some(subject), Some(filed)) = (subject, filed) {
            certificates.extend(certificate_validity(workspace, &subject, filed)?);
        }
    }
    let packs = rule_files::packs(workspace)?;
    // The legal bases that an officer can cite today for a decision under this customs procedure.
    let bases = packs.bases.iter();
    let bases = bases.filter(|basis| basis.rule.is_in_force(today) && basis.regimes.contains(&view.declaration.regime));
    let origins = lot_origins(workspace, cargo)?;
    let warnings = serials::warnings::of_goods(workspace, cargo.goods.iter().flat_map(|line| &line.lots))?;
    Ok(CaseFile {
        valuation: documents.declaration.as_ref().and_then(Valuation::from_declared),
        landed: landed_cost(
            workspace,
            &documents,
            &LandedCostOptions::default(),
            day.unwrap_or(today),
        )?,
        names: mentions::mentioned_rows(workspace, &[json!(documents), json!(certificates), json!(origins)])?,
        bases: bases.cloned().collect(),
        certificates,
        badges: case_badges(workspace, view, cargo)?,
        origins,
        serial_warnings: Some(warnings).filter(|warnings| !warnings.is_empty()),
        papers: documents,
    })
}

/// The certificates that the declaration cites, or an answer to a request for documents.
pub(super) fn cited_certificates(view: &FilingView) -> BTreeSet<Subject> {
    let lines = view.declaration.lines.iter();
    let mut cited = BTreeSet::from_iter(lines.flat_map(|line| &line.certificates).cloned());
    for answer in view.requests.iter().filter_map(|request| request.answer.as_ref()) {
        cited.extend(answer.certificates.iter().cloned());
    }
    cited
}

/// The badges of the packed and the declared goods, and of certificates that are only cited.
fn case_badges(workspace: &Workspace, view: &FilingView, cargo: &Cargo) -> Result<Vec<Badge>> {
    let lines = &view.declaration.lines;
    let packed = cargo.goods.iter().flat_map(|line| &line.lots);
    let lots = whole_lots(&workspace.pending(), packed)?;
    let products = BTreeSet::from_iter(lines.iter().map(|line| &line.product));
    let cited = cited_certificates(view);
    let is_product = |goods: &BadgeGoods| goods.subject.is_a(SubjectType::Product);
    let mut found: Vec<Badge> = Vec::new();
    // Products come first, since a lot's disclosure repeats their certificates with fewer details.
    for subject in products.into_iter().chain(&lots).chain(&cited) {
        for badge in badges::of(workspace, subject)? {
            match found.iter_mut().find(|known| is_same_badge(known, &badge)) {
                None => found.push(badge),
                // A citation adds no goods to a badge that is known already.
                Some(_) if cited.contains(subject) => {}
                // The disclosure names the lot where the issuer has named its product.
                Some(known) if lots.contains(subject) && known.goods.iter().any(is_product) => {}
                Some(known) => {
                    for covered in badge.goods {
                        if known.goods.iter().all(|one| one.subject != covered.subject) {
                            known.goods.push(covered);
                        }
                    }
                }
            }
        }
    }
    Ok(found)
}

/// Whether two badges show one certificate: the same copy of an outside one, or the same subject of this ledger.
fn is_same_badge(one: &Badge, other: &Badge) -> bool {
    let is_same_copy = one.key.is_some() && one.key == other.key && one.valid_until == other.valid_until;
    is_same_copy || (one.certificate.is_some() && one.certificate == other.certificate) || one == other
}

/// The cost of the goods with duty and VAT, under the user's overrides and rates. `None` unless they enter the EU.
fn landed_cost(
    workspace: &Workspace,
    documents: &TradeDocuments,
    options: &LandedCostOptions,
    day: Day,
) -> Result<Option<LandedCost>> {
    let packs = rule_files::packs(workspace)?;
    let consignment = consignment_in_euros(documents, options);
    let Some(mut consignment) = consignment.filter(|consignment| consignment.enters_eu(&packs)) else {
        return Ok(None);
    };
    rule_files::fill_rates(workspace, &mut consignment.goods, day)?;
    let mut landed = duty::landed_cost(&consignment, day, &packs);
    // A full declaration (H1) pays duty on its customs value, so without that value the sum is only an estimate.
    let is_estimate =
        |declared: &DeclarationDocument| declared.regime == Some(Regime::EuH1) && declared.customs_value.is_none();
    landed.complete &= !documents.declaration.as_ref().is_some_and(is_estimate);
    Ok(Some(landed))
}

/// The input of the landed cost: the declared amounts, in euros if the rate is known, with the user's overrides.
fn consignment_in_euros(documents: &TradeDocuments, options: &LandedCostOptions) -> Option<Consignment> {
    let mut documents = documents.clone();
    let declaration = documents.declaration.as_mut()?;
    if let Some(rate) = declaration.in_euros(1.into()) {
        let totals = declaration.lines.iter_mut().map(|line| &mut line.total);
        for amount in totals.chain([
            &mut declaration.goods,
            &mut declaration.freight,
            &mut declaration.customs_value,
        ]) {
            *amount = amount.map(|amount| amount.times(rate));
        }
        for step in declaration.adjustments.iter_mut().flatten() {
            step.amount = step.amount.times(rate);
        }
        declaration.currency = Some("EUR".to_owned());
    }
    let mut consignment = Consignment::from_documents(&documents)?;
    consignment.seller_bears_duty = options.seller_bears_duty;
    if let Some(vat) = &options.vat {
        consignment.vat.clone_from(vat);
    }
    if let Some(destination) = &options.destination {
        consignment.destination.clone_from(destination);
    }
    for line in &mut consignment.goods {
        line.rate = options.rates.get(&line.tariff).copied();
    }
    Some(consignment)
}

/// The validity of a certificate on this ledger when the goods were declared, and now.
fn certificate_validity(workspace: &Workspace, subject: &Subject, filed: Time) -> Result<Option<CaseCertificate>> {
    let Some(entry) = workspace.node.entry(subject)? else {
        return Ok(None);
    };
    let (Some(facts), Some(issuer)) = (entry.state.certificate(), subject.owner()) else {
        return Ok(None);
    };
    let history = timeline::history(workspace, subject)?;
    let revoked = history
        .iter()
        .find(|decoded| matches!(decoded.payload, Payload::CertificateRevoked(_)))
        .map(|decoded| decoded.stored.time);
    let at = |time: Time| match revoked {
        Some(revoked) if revoked <= time => Validity::Revoked,
        _ if time < facts.valid_from => Validity::Early,
        _ if facts.valid_until < time => Validity::Expired,
        _ => Validity::Valid,
    };
    Ok(Some(CaseCertificate {
        subject: subject.clone(),
        standard: facts.standard.to_owned(),
        issuer: issuer.to_string(),
        declared: at(filed),
        today: at(workspace.clock.now()),
    }))
}

/// The packed lots and their origins, each with its production record.
pub(crate) fn lot_origins(workspace: &Workspace, cargo: &Cargo) -> Result<Vec<CaseOrigin>> {
    let mut lots = Vec::new();
    for lot in cargo.goods.iter().flat_map(|line| &line.lots) {
        lots.push(lot.clone());
        lots.extend(trace::origins(workspace, lot)?);
    }
    let mut seen = BTreeSet::new();
    lots.retain(|lot| seen.insert(lot.clone()));
    let mut origins = Vec::new();
    for lot in lots {
        origins.extend(lot_origin(workspace, &lot)?);
    }
    Ok(origins)
}

/// Where and when a lot was made. A withheld lot has no record to show.
fn lot_origin(workspace: &Workspace, lot: &Subject) -> Result<Option<CaseOrigin>> {
    Ok(match views::confirmed_view(workspace, lot)? {
        Some(View::Lot(view)) => goods::creating_record_id(&workspace.pending(), lot)?.map(|record| CaseOrigin {
            lot: view.subject,
            record: record.to_string(),
            place: view.place,
            at: view.at,
            origin: view.origin,
        }),
        // We see only the facts that the lot's owner has disclosed, and not its record.
        Some(View::Disclosed(goods)) if lot.is_a(SubjectType::Lot) => {
            let place = goods.place();
            goods.facts.map(|facts| CaseOrigin {
                lot: lot.clone(),
                record: String::new(),
                place,
                at: facts.at,
                origin: facts.origin,
            })
        }
        _ => None,
    })
}
