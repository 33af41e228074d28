//! The UNTP Digital Product Passport 0.7.0 of a lot or unit, made from its public evidence (protocol section 10).

use super::disclosure::DisclosureScan;
use super::types::ExportReply;
use super::{credential, export_reply, file_name};
use base::convert::{in_language, parse_subject};
use base::error::{ErrorCode, Result, UserError};
use base::i18n::Language;
use formats::tariff;
use goods::badges::stated_day;
use goods::badges::types::CertificateTerms;
use goods::labels::address::{Address, LabelData};
use goods::passport::did_web::{did_web, jose_key_id};
use goods::serials::find_goods;
use goods::supply_chain::links;
use goods::supply_chain::serial_numbers::{self, Made};
use goods::{labels, publications};
use ledger::Subject;
use ledger::disclosure::{Audience, Disclosure};
use node::calendar::{day_of, day_of_event};
use serde_json::{Value, json};
use systems::projection::{AttestedFacts, AttestedGoods, AttestedMaterial, DisclosedGoods};
use systems::shared::goods::{LocalText, Outcome, PartyRef};
use systems::shared::places::country_name;
use systems::view::Row;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::disclosed::recall_view;
use workspace::query::disclosures;

const CONTEXT: [&str; 2] = [
    "https://www.w3.org/ns/credentials/v2",
    "https://vocabulary.uncefact.org/untp/0.7.0/context/",
];
/// The stem of a canonical GS1 Digital Link, which identifies goods on whatever host their page is.
const GS1_STEM: &str = "https://id.gs1.org";

/// A lot, or one of its units.
struct Target {
    /// What the evidence is about: the lot, or the unit if it is an item.
    about: Subject,
    lot: Subject,
    serial: Option<String>,
}

/// Exports the passport of a lot, an item or the unit on a label, with an embedded proof or else in a JOSE envelope.
pub(super) fn export(workspace: &Workspace, named: Option<&str>, is_enveloped: bool) -> Result<ExportReply> {
    let named = named.unwrap_or_default();
    let target = find_target(workspace, named)?.filter(|target| target.lot.owner() == Some(workspace.party()));
    let target = target.ok_or_else(|| ErrorCode::ExportUntpSubject.at("subject").with("value", named))?;
    let evidence = disclosures::build(workspace, &target.about, &Audience::Public, Vec::new())?;
    let file = Disclosure::parse(&evidence).map_err(UserError::bad_reply)?;
    let facts = AttestedFacts::of(&file.statement).map_err(UserError::bad_reply)?;
    let mut shown = facts.disclosed_goods(workspace.as_of(file.head.time)).into_iter();
    let goods = shown.find(|one| one.subject == target.about);
    let product = product(workspace, &target, &facts, &goods.ok_or(ErrorCode::ExportUntpSubject)?)?;
    let (key, entries) = credential::issuer(workspace, Some(&evidence))?;
    // UNTP asks for an envelope and `did:web`. The embedded proof needs no web site.
    let site = labels::address::base_url(workspace)?.filter(|base| is_enveloped && base.starts_with("https://"));
    let (issuer, key_id) = match site.as_deref().map(did_web) {
        Some(did) => (did.clone(), jose_key_id(&did, &key)),
        None => (key.to_string(), credential::key_id(&key)),
    };
    let name = facts.firm_name(&PartyRef::Party(workspace.party()));
    let mut document = json!({
        "@context": CONTEXT,
        "type": ["DigitalProductPassport", "VerifiableCredential"],
        "name": format!("Digital Product Passport: {}", product["name"].as_str().unwrap_or_default()),
        "issuer": { "type": ["CredentialIssuer"], "id": issuer, "name": english(&name) },
        "validFrom": credential::now(workspace),
        "credentialSubject": product,
        "evidence": entries,
    });
    let digest = ledger::Hash::of(&credential::to_bytes(&document)?);
    document["id"] = json!(format!("urn:sealroad:passport:{digest}"));
    let mut findings = DisclosureScan::default();
    findings.scan_json(&credential::to_bytes(&document["evidence"])?);
    let (ending, content) = if is_enveloped {
        ("dpp.jose.json", credential::enveloped(workspace, &document, &key_id)?)
    } else {
        ("dpp.json", credential::with_proof(workspace, document)?)
    };
    export_reply(workspace, file_name(&target.about, ending), &content, findings)
}

fn find_target(workspace: &Workspace, named: &str) -> Result<Option<Target>> {
    let of_lot = |lot: Subject, serial| Target {
        about: lot.clone(),
        lot,
        serial,
    };
    if let Ok(subject) = parse_subject(named).or_else(|_| find_goods(workspace, named)) {
        match subject.subject_type() {
            SubjectType::Lot => return Ok(Some(of_lot(subject, None))),
            SubjectType::Item => {
                return Ok(links::unit_of(workspace, &subject)?.map(|(lot, serial)| Target {
                    about: subject,
                    lot,
                    serial: Some(serial),
                }));
            }
            _ => return Ok(None),
        }
    }
    let Some(label) = LabelData::parse(named) else {
        return Ok(None);
    };
    let Some(lot) = label.find(workspace)?.filter(|found| found.is_a(SubjectType::Lot)) else {
        return Ok(None);
    };
    let Some(serial) = label.serial else {
        return Ok(Some(of_lot(lot, None)));
    };
    Ok(match serial_numbers::made(workspace, &lot, &serial)? {
        Made::AsItem(item) => find_target(workspace, item.as_str())?,
        made => made.is_made().then(|| of_lot(lot, Some(serial))),
    })
}

fn english(text: &LocalText) -> &str {
    in_language(text, Language::En)
}

/// Drops the members that are null, since the schema allows none.
fn without_nulls(mut value: Value) -> Value {
    match &mut value {
        Value::Object(members) => {
            members.retain(|_, member| !member.is_null());
            members.values_mut().for_each(|one| *one = without_nulls(one.take()));
        }
        Value::Array(list) => list.iter_mut().for_each(|one| *one = without_nulls(one.take())),
        _ => {}
    }
    value
}

fn product(workspace: &Workspace, target: &Target, all: &AttestedFacts, goods: &DisclosedGoods) -> Result<Value> {
    let lacks = |field: &str| ErrorCode::ExportUntpIncomplete.at(field).with("value", &goods.number);
    let facts = goods.facts.as_ref().filter(|facts| !facts.void);
    let facts = facts.ok_or_else(|| ErrorCode::ExportUntpSubject.at("subject").with("value", &goods.number))?;
    let hs = facts.hs.as_deref().ok_or_else(|| lacks("hs"))?;
    let origin = facts.origin.as_deref().ok_or_else(|| lacks("origin"))?;
    let address = Address::of(workspace, &target.lot)?;
    let serial = target.serial.as_deref();
    let party = workspace.party();
    let maker = json!({ "type": ["Party"], "id": party, "name": english(&goods.maker) });
    let page = labels::address::base_url(workspace)?.map(|base| {
        json!([{ "linkURL": address.url(&base, serial), "linkName": "Product passport", "mediaType": "text/html" }])
    });
    let (id, scheme) = if address.is_gs1() && serial.is_none_or(labels::address::is_plain_segment) {
        (address.url(GS1_STEM, serial), (format!("{GS1_STEM}/01/"), "GS1 GTIN"))
    } else {
        (own_id(&target.lot, serial), (party.to_string(), english(&goods.maker)))
    };
    let heading = tariff::lookup(hs).map(|line| line.heading);
    let today = goods.as_of.map(|time| day_of(time).to_string());
    let numbered = certificates(all, facts).into_iter().zip(1..);
    let claims = Vec::from_iter(numbered.map(|(one, n)| claim(&one, &format!("{id}#claim-{n}"), today.as_deref())));
    Ok(without_nulls(json!({
        "type": ["Product"],
        "id": id,
        "name": english(&facts.name),
        "description": facts.description.as_ref().map(english),
        "idScheme": { "type": ["IdentifierScheme"], "id": scheme.0, "name": scheme.1 },
        "idGranularity": if serial.is_some() { "item" } else { "batch" },
        "modelNumber": facts.product.as_ref().map(|product| Row::from_subject(product).number),
        "batchNumber": address.printed,
        "itemNumber": serial,
        "productCategory": [{
            "code": hs,
            "name": heading.as_ref().map_or(hs, english),
            "schemeId": "https://www.wcoomd.org/en/topics/nomenclature",
            "schemeName": "Harmonized System 2022",
        }],
        "relatedParty": [{ "role": "brandOwner", "party": maker }],
        "relatedDocument": page,
        "producedAtFacility": facility(goods, facts, &target.lot),
        "productionDate": facts.at.as_ref().map(|at| day_of_event(at).to_string()),
        "countryOfProduction": { "countryCode": origin, "countryName": country_name(origin).and_then(|name| name.en) },
        "performanceClaim": (!claims.is_empty()).then_some(claims),
        "characteristics": characteristics(goods, facts),
    })))
}

fn own_id(lot: &Subject, serial: Option<&str>) -> String {
    let serial = serial.map(|serial| format!("/{}", escape(serial)));
    format!("urn:sealroad:{lot}{}", serial.unwrap_or_default())
}

fn escape(text: &str) -> String {
    percent_encoding::utf8_percent_encode(text, percent_encoding::NON_ALPHANUMERIC).to_string()
}

/// The schema demands a facility. Public evidence gives the town, and not even that if a supplier made the goods.
fn facility(goods: &DisclosedGoods, facts: &AttestedGoods, lot: &Subject) -> Value {
    let (id, name) = match (&facts.locode, lot.owner(), goods.place()) {
        (Some(locode), Some(owner), Some(place)) => (
            format!("urn:sealroad:site:{owner}:{locode}"),
            format!("{}, {}", english(&goods.maker), place.name),
        ),
        _ => ("urn:sealroad:site:undisclosed".to_owned(), "Not disclosed".to_owned()),
    };
    json!({ "type": ["Facility"], "id": id, "name": name })
}

/// What the schema has no place for. `materialProvenance` demands mass fractions, which would reveal the recipe.
fn characteristics(goods: &DisclosedGoods, facts: &AttestedGoods) -> Value {
    let material = |one: &AttestedMaterial| json!({ "materialName": one.name.as_ref().map(english), "hsCode": one.hs, "origin": one.origin, "tier": one.tier });
    let recalls = goods.recalls().map(|notice| {
        let recall = recall_view(notice);
        json!({ "hazard": notice.hazard, "since": notice.since, "reason": english(&recall.reason),
            "instruction": english(&recall.instruction) })
    });
    let published = facts.publications.iter().map(
        |one| json!({ "topic": one.topic, "content": one.value, "ofMaterial": one.material.as_ref().map(material) }),
    );
    json!({
        "materials": Vec::from_iter(facts.materials.iter().map(material)),
        "recalls": Vec::from_iter(recalls),
        "recallsKnownAsOf": goods.as_of,
        "publications": Vec::from_iter(published),
    })
}

/// A certificate, whose description tells on whose authority it is stated.
struct Certificate {
    standard: String,
    description: String,
    valid_from: Option<String>,
    valid_until: Option<String>,
}

/// The certificates that their issuers signed, those cited in inspections and the owner's copies; none that is revoked.
fn certificates(all: &AttestedFacts, facts: &AttestedGoods) -> Vec<Certificate> {
    let dated = |standard: &str, description, from, until| Certificate {
        standard: standard.to_owned(),
        description,
        valid_from: Some(stated_day(from).to_string()),
        valid_until: Some(stated_day(until).to_string()),
    };
    let mut found = Vec::new();
    let mut revoked = Vec::new();
    for one in &facts.certificates {
        let issuer = one.subject.owner().map(|party| all.firm_name(&PartyRef::Party(party)));
        let number = Row::from_subject(&one.subject).number;
        let issuer = issuer.unwrap_or_default();
        let text = format!("Certificate {number}, signed by {}", english(&issuer));
        if one.revoked {
            revoked.push(number)
        } else {
            found.push(dated(&one.standard, text, one.valid_from, one.valid_until))
        }
    }
    let passed = facts.inspections.iter().filter(|one| one.outcome == Outcome::Passed);
    let cited = passed.filter_map(|one| one.certificate.as_ref());
    for one in cited.filter(|one| !revoked.contains(&one.number)) {
        let text = format!("Certificate {} of {}, cited in an inspection", one.number, one.issuer);
        found.push(dated(&one.standard, text, one.valid_from, one.valid_until));
    }
    let own = facts.publications.iter().filter(|one| one.material.is_none());
    let copies = own.filter_map(publications::attested::<CertificateTerms>);
    found.extend(
        copies
            .filter(|(_, one)| !revoked.contains(&one.number))
            .map(|(_, one)| Certificate {
                description: format!(
                    "Certificate {} of {}, as stated by the brand owner",
                    one.number, one.issuer
                ),
                standard: one.standard,
                valid_from: one.valid_from.map(|day| day.to_string()),
                valid_until: one.valid_until.map(|day| day.to_string()),
            }),
    );
    found
}

/// A certificate as a claim that is made on `day`.
fn claim(certificate: &Certificate, id: &str, day: Option<&str>) -> Value {
    let standard = &certificate.standard;
    let criterion = format!("urn:sealroad:standard:{}", escape(standard));
    let period = certificate.valid_from.as_ref().zip(certificate.valid_until.as_ref());
    let until = certificate
        .valid_until
        .as_ref()
        .map(|day| format!("; valid until {day}"));
    let certified = "urn:sealroad:certification";
    let name = "Certification";
    json!({
        "type": ["Claim"],
        "id": id,
        "name": standard,
        "description": format!("{}{}", certificate.description, until.unwrap_or_default()),
        "referenceCriteria": [{ "type": ["Criterion"], "id": criterion, "name": standard }],
        "claimDate": certificate.valid_from.as_deref().or(day),
        "applicablePeriod": period.map(|(from, until)| json!({ "startDate": from, "endDate": until })),
        "claimedPerformance": [{
            "metric": { "type": ["PerformanceMetric"], "id": certified, "name": name },
            "score": { "code": "certified" },
        }],
        "conformityTopic": [{ "type": ["ConformityTopic"], "id": certified, "name": name }],
    })
}
