//! Makes and parses the web addresses on labels (protocol section 35).
//!
//! Goods whose GTIN and lot number allow it have a GS1 Digital Link, `01/GTIN/10/LOT/21/SERIAL`. All others have a path
//! of our own form: `p/MARK-ARTICLE` or `l/MARK-LOT`. Each directory is a safe file name for a static site.
//!
//! `MARK` is a short hash of the subject. A printed label cannot be changed, so every address that goods have ever had
//! must keep leading to them. A lot's *stored* number is the one in its subject, and may differ from that on its
//! cartons.

use super::deliveries::LotLabel;
use crate::supply_chain::lot_identity::{
    self, all_numbers, attested_number, carton_number, former_products, stored_plain, void_predecessors,
};
use crate::supply_chain::lots::lot_numbers::qualified_number;
use crate::supply_chain::products::barcodes;
use crate::supply_chain::{former_labels, links, serial_numbers};
use base::error::{ErrorCode, Result};
use formats::gs1;
use formats::gs1::label::{Label, escape};
use ledger::{Subject, ids};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::projection::AttestedFacts;
use systems::shared::amendment::amended_subject;
use systems::shared::annotation::Annotation;
use systems::{HasSubjectType, KindId, Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::searches;
use workspace::query::timeline;
use workspace::records::details::{self, Change, Details, Merge};
use workspace::records::shape::Shape;

/// Maximum length of a base URL, which keeps codes small enough to print.
const MAX_BASE_LENGTH: usize = 100;

/// Where the firm's passports are on the web.
#[derive(Serialize, Deserialize)]
pub(super) struct BaseUrl {
    url: String,
}

impl Details for BaseUrl {
    const NAME: &'static str = "base_url";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    // The URL is the only field, so two colleagues who save different ones are in conflict.
    const MERGE: Merge = Merge::Fields(&Shape::FLAT);
}

/// The firm's base URL, without a closing slash; `None` until one was given.
pub fn base_url(workspace: &Workspace) -> Result<Option<String>> {
    let stored = details::read::<BaseUrl>(workspace, &Subject::party(&workspace.party()))?;
    Ok(stored.map(|base| base.url))
}

/// The record that stores a checked base URL; `None` if it is stored already.
pub fn base_url_change(workspace: &Workspace, url: &str) -> Result<Option<Change>> {
    if base_url(workspace)?.as_deref() == Some(url) {
        return Ok(None);
    }
    let base = BaseUrl { url: url.to_owned() };
    details::change(workspace, &Subject::party(&workspace.party()), &base).map(Some)
}

/// Checks a typed base URL and normalises it: `Lamps.example/p/` is `https://lamps.example/p`.
pub fn parse_base_url(typed: &str) -> Result<String> {
    let text = typed.trim();
    let (scheme, rest) = text.split_once("://").unwrap_or(("https", text));
    let rest = rest.trim_end_matches('/');
    let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
    let (host, port) = authority.split_once(':').unwrap_or((authority, "443"));
    let is_name =
        |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    let url = format!("{}://{}{path}", scheme.to_lowercase(), authority.to_lowercase());
    // A web address with a domain name, whose path needs no escapes and has no empty or relative segment.
    let is_valid = ["http", "https"].contains(&scheme.to_lowercase().as_str())
        && host.split('.').all(is_name)
        && (host.contains('.') || host == "localhost")
        && port.parse::<u16>().is_ok()
        && path
            .split('/')
            .skip(1)
            .all(|part| escape(part) == part && !matches!(part, "" | "." | ".."))
        && url.len() <= MAX_BASE_LENGTH;
    let invalid = || {
        ErrorCode::LabelsBaseUrl
            .at("base_url")
            .with("value", text.chars().take(200).collect::<String>())
    };
    is_valid.then_some(url).ok_or_else(invalid)
}

/// The given base URL, or else the stored one.
pub fn require_base_url(workspace: &Workspace, given: Option<&str>) -> Result<String> {
    match given {
        Some(typed) => parse_base_url(typed),
        None => base_url(workspace)?.ok_or_else(|| ErrorCode::LabelsNoBaseUrl.at("base_url")),
    }
}

/// The address of a product or lot, and of a lot's units.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Address {
    /// The product or lot.
    pub goods: Subject,
    /// The GTIN-14 of the product.
    pub gtin: Option<String>,
    /// The article or lot number.
    pub number: String,
    /// The same as labels show it: of a lot, its carton number.
    pub printed: String,
    /// Whether the Digital Link of `gtin` and `printed` leads to this lot.
    has_lot_link: bool,
}

/// Whether GS1 allows a text as a lot or serial number.
pub(crate) fn is_gs1_value(text: &str) -> bool {
    let in_set82 = |one: char| one.is_ascii_alphanumeric() || "!\"%&'()*+,-./:;<=>?_".contains(one);
    (1..=20).contains(&text.len()) && text.chars().all(in_set82)
}

/// Whether a text is a GS1 value that needs no escape, and that Windows and static hosts take as a directory.
pub fn is_plain_segment(text: &str) -> bool {
    let stem = text.split('.').next().unwrap_or_default().to_ascii_uppercase();
    let is_port = stem.len() == 4 && stem.ends_with(|last: char| last.is_ascii_digit());
    let is_device = matches!(stem.as_str(), "CON" | "PRN" | "AUX" | "NUL")
        || (is_port && (stem.starts_with("COM") || stem.starts_with("LPT")));
    is_gs1_value(text)
        && escape(text) == text
        && text.starts_with(|first: char| first.is_ascii_alphanumeric())
        && !text.ends_with('.')
        && !is_device
        && !text.eq_ignore_ascii_case("index.html")
}

/// Six hex digits that tell apart the goods of different firms, and numbers that differ only in case.
fn mark(goods: &Subject) -> String {
    hex::encode(&goods.index_key().as_bytes()[..3])
}

impl Address {
    /// The address of a product or lot that we hold or know from its disclosure.
    pub fn of(workspace: &Workspace, goods: &Subject) -> Result<Self> {
        let product = match goods.subject_type() {
            SubjectType::Product => Some(goods.clone()),
            _ => links::product_of(workspace, goods)?,
        };
        let printed = carton_number(&workspace.pending(), goods)?;
        let gtin = product.map(|product| gtin(workspace, &product)).transpose()?.flatten();
        let has_lot_link = match gtin.as_ref().filter(|_| goods.is_a(SubjectType::Lot)) {
            // A shortcut: a lot that is stored under its printed number, with an unshared GTIN, has no rival.
            Some(gtin) if printed == stored_plain(workspace, goods)? && !barcodes::is_shared(workspace, gtin)? => {
                is_plain_segment(&printed)
            }
            Some(gtin) => has_digital_link(workspace, goods, gtin, &printed)?,
            None => false,
        };
        Ok(Self {
            goods: goods.clone(),
            printed,
            gtin,
            has_lot_link,
            number: ids::decode(links::local_part(goods)),
        })
    }

    fn is_lot(&self) -> bool {
        self.goods.is_a(SubjectType::Lot)
    }

    fn gs1_directory(&self) -> Option<String> {
        let gtin = self.gtin.as_ref()?;
        if self.is_lot() {
            self.has_lot_link.then(|| format!("01/{gtin}/10/{}", self.printed))
        } else {
            Some(format!("01/{gtin}"))
        }
    }

    /// Whether it is a GS1 Digital Link.
    pub fn is_gs1(&self) -> bool {
        self.gs1_directory().is_some()
    }

    /// The directory of our own form. Labels that were printed before the product had a GTIN keep naming it.
    fn own_directory(&self) -> String {
        // Percent-encoding with `_` in place of `%`, so that no host decodes the name: `2026/11` is `2026_2F11`.
        let number = escape(&self.number).replace('_', "%5F").replace('.', "%2E");
        let number = number.replace('~', "%7E").replace('%', "_");
        let kind = if self.is_lot() { "l" } else { "p" };
        format!("{kind}/{}-{number}", mark(&self.goods))
    }

    /// The directory of the page, such as `01/GTIN/10/LOT` or `l/3f9a1c-2026_2F11`.
    pub fn directory(&self) -> String {
        self.gs1_directory().unwrap_or_else(|| self.own_directory())
    }

    /// Every directory that a label of these goods may name: with each GTIN that the product has had and without, here
    /// and on an old ledger, and under each of its numbers.
    pub(crate) fn all_directories(&self, workspace: &Workspace) -> Result<BTreeSet<String>> {
        let mut all = BTreeSet::from([self.directory(), self.own_directory()]);
        let pending = workspace.pending();
        for stored in void_predecessors(&pending, &self.goods)?.iter().chain([&self.goods]) {
            for goods in former_subjects(workspace, stored)?.into_iter().chain([stored.clone()]) {
                let number = ids::decode(links::local_part(&goods));
                let former = Self {
                    goods,
                    number,
                    ..self.clone()
                };
                all.insert(former.own_directory());
            }
        }
        for gtin in all_gtins(workspace, &self.goods)? {
            if self.is_lot() {
                let numbers = all_numbers(&pending, &self.goods)?;
                for number in numbers.former.iter().chain([&numbers.number]) {
                    if has_digital_link(workspace, &self.goods, &gtin, number)? {
                        all.insert(format!("01/{gtin}/10/{number}"));
                    }
                }
                continue;
            }
            // The address of a GTIN alone belongs to the product of ours that has it now.
            let is_ours = |product: &Subject| product.owner() == self.goods.owner();
            if !products_with(workspace, &gtin)?.iter().any(is_ours) {
                all.insert(format!("01/{gtin}"));
            }
        }
        Ok(all)
    }

    /// The file of the page in each of those directories.
    pub(crate) fn page_paths(&self, workspace: &Workspace) -> Result<Vec<String>> {
        let directories = self.all_directories(workspace)?.into_iter();
        Ok(directories.map(|directory| format!("{directory}/index.html")).collect())
    }

    /// What follows the base URL and a slash. A serial number is `/21/SERIAL` where GS1 and file systems allow it, and
    /// otherwise the query `?s=SERIAL` of the lot's page.
    pub fn path(&self, serial: Option<&str>) -> String {
        match (self.gs1_directory(), serial) {
            (Some(directory), None) => directory,
            (Some(directory), Some(serial)) if is_plain_segment(serial) => format!("{directory}/21/{serial}"),
            (_, Some(serial)) => format!("{}/?s={}", self.directory(), escape(serial)),
            (None, None) => format!("{}/", self.own_directory()),
        }
    }

    /// The whole address.
    pub fn url(&self, base_url: &str, serial: Option<&str>) -> String {
        format!("{base_url}/{}", self.path(serial))
    }
}

/// The addresses that a passport with these facts may name. Which of them its owner has chosen, evidence does not say.
pub(crate) fn attested_urls(
    facts: &AttestedFacts,
    about: &Subject,
    base_url: &str,
    serial: Option<&str>,
) -> Vec<String> {
    let find = |subject: &Subject| facts.goods.iter().find(|goods| goods.subject == *subject);
    let Some(shown) = find(about) else { return Vec::new() };
    let goods = shown.lot.as_ref().and_then(find).unwrap_or(shown);
    let product = goods.product.as_ref().and_then(find).unwrap_or(goods);
    let gtin = product
        .code
        .as_ref()
        .and_then(|code| code.as_str().strip_prefix("gs1:01/"));
    let number = ids::decode(links::local_part(&goods.subject));
    let forms = [
        (None, number.clone()),
        (gtin, number.clone()),
        (gtin, attested_number(goods)),
    ];
    let address = |(gtin, printed): (Option<&str>, String)| Address {
        goods: goods.subject.clone(),
        gtin: gtin.map(str::to_owned),
        number: number.clone(),
        printed,
        has_lot_link: true,
    };
    forms.map(|form| address(form).url(base_url, serial)).into()
}

/// Whether a lot gets the Digital Link of a GTIN and number. Several deliveries may share those, but a page shows one
/// lot, so only the owner's first gets it.
fn has_digital_link(workspace: &Workspace, lot: &Subject, gtin: &str, number: &str) -> Result<bool> {
    if !is_plain_segment(number) {
        return Ok(false);
    }
    let data = LabelData {
        gtin: Some(gtin.to_owned()),
        lot: Some(number.to_owned()),
        ..LabelData::default()
    };
    let stored = data.find_stored(workspace)?;
    if stored.as_ref() == Some(lot) {
        return Ok(true);
    }
    let bearers = LotLabel { gtin, number, stored }.bearers(workspace)?;
    Ok(bearers
        .iter()
        .find(|one| one.owner() == lot.owner())
        .is_none_or(|first| first == lot))
}

fn gtin(workspace: &Workspace, product: &Subject) -> Result<Option<String>> {
    if let Some(goods) = workspace.node.disclosed_goods(product)? {
        let code = goods.facts.and_then(|facts| facts.code);
        return Ok(code.and_then(|code| Some(code.as_str().strip_prefix("gs1:01/")?.to_owned())));
    }
    Ok(match workspace.pending().state(product)?.as_deref() {
        Some(State::Product(product)) => product.gtin.clone(),
        _ => None,
    })
}

/// Every GTIN that a product, or any product as which a lot was entered, has had.
pub fn all_gtins(workspace: &Workspace, goods: &Subject) -> Result<BTreeSet<String>> {
    let product = links::product_of(workspace, goods)?.unwrap_or_else(|| goods.clone());
    let mut products = former_products(&workspace.pending(), goods)?;
    products.insert(product);
    let mut all = BTreeSet::new();
    for product in &products {
        all.extend(gtins_of_product(workspace, product)?);
    }
    Ok(all)
}

fn gtins_of_product(workspace: &Workspace, product: &Subject) -> Result<BTreeSet<String>> {
    let mut all = former_labels::read(workspace, product)?.gtins;
    all.extend(gtin(workspace, product)?);
    for version in timeline::history_of_kinds(workspace, product, &[KindId::ProductDefined, KindId::ProductAmended])? {
        let typed = version.payload.product().and_then(|details| details.gtin.as_ref());
        all.extend(typed.map(|gtin| format!("{gtin:0>14}")));
    }
    Ok(all)
}

/// The subjects that migrated goods had on old ledgers.
fn former_subjects(workspace: &Workspace, goods: &Subject) -> Result<Vec<Subject>> {
    let owners = former_labels::owners(workspace, goods)?;
    let number = ids::decode(links::local_part(goods));
    Ok(owners
        .iter()
        .filter_map(|owner| goods.subject_type().subject(owner, &number).ok())
        .collect())
}

/// Our products that may once have had a GTIN, the latest first: those with an amendment in the history of its code.
fn former_claimants(workspace: &Workspace, gtin: &str) -> Result<Vec<Subject>> {
    let Ok(code) = format!("gs1:01/{gtin}").parse::<Subject>() else {
        return Ok(Vec::new());
    };
    let amendments = searches::of_kinds(workspace, &code, &[KindId::ProductAmended])?;
    let products = amendments
        .iter()
        .rev()
        .filter_map(|stored| amended_subject(&stored.record));
    Ok(products
        .filter(|product| product.owner() == Some(workspace.party()))
        .cloned()
        .collect())
}

/// What a label says, in either form.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LabelData {
    /// The GTIN-14, on a GS1 label.
    pub gtin: Option<String>,
    /// The mark of the product or lot, on a label of our own form.
    mark: Option<String>,
    /// The article number, on a product's label of our own form.
    pub product: Option<String>,
    pub lot: Option<String>,
    pub serial: Option<String>,
}

impl LabelData {
    /// Parses a scan: an address on any host, its path alone with the leading slash, or GS1 element strings.
    pub fn parse(scanned: &str) -> Option<Self> {
        let scanned = scanned.trim();
        let text = gs1::without_symbology(scanned).split('#').next()?;
        let (path, query) = text.split_once('?').unwrap_or((text, ""));
        let path = path.strip_suffix("index.html").unwrap_or(path).trim_end_matches('/');
        let serial = gs1::link_attributes(query).into_iter().find(|(name, _)| name == "s");
        let in_query = serial.map(|(_, serial)| serial);
        if let Some(own) = Self::parse_own(path) {
            let serial = in_query.filter(|_| own.lot.is_some());
            return Some(Self { serial, ..own });
        }
        let label = match text {
            _ if text.starts_with('/') => Label::parse(&format!("https://host{path}?{query}")),
            _ if text.contains("://") => Label::parse(&format!("{path}?{query}")),
            _ => Label::parse(scanned),
        }?;
        Some(Self {
            gtin: Some(label.gtin()?.to_owned()),
            lot: label.lot().map(str::to_owned),
            serial: label.serial().map(str::to_owned).or(in_query),
            ..Self::default()
        })
    }

    fn parse_own(path: &str) -> Option<Self> {
        let mut segments = path.rsplit('/');
        let (mark, number) = segments.next()?.split_once('-')?;
        let kind = segments.next().filter(|kind| matches!(*kind, "l" | "p"))?;
        let number = ids::decode(&number.replace('_', "%"));
        (mark.len() == 6 && hex::decode(mark).is_ok() && !number.is_empty()).then(|| Self {
            mark: Some(mark.to_owned()),
            product: (kind == "p").then(|| number.clone()),
            lot: (kind == "l").then_some(number),
            ..Self::default()
        })
    }

    /// The lot on the label, or the product if it names neither lot nor serial number; ours before another firm's.
    /// `None` if we do not know it. It may be void, and need not have the serial number: see [`serial_numbers::made`].
    pub fn find(&self, workspace: &Workspace) -> Result<Option<Subject>> {
        let stored = self.find_stored(workspace)?;
        match (&self.gtin, &self.lot) {
            (Some(gtin), Some(number)) => LotLabel { gtin, number, stored }.find(workspace, self.serial.as_deref()),
            _ => stored
                .map(|goods| lot_identity::successor(workspace, goods))
                .transpose(),
        }
    }

    /// The goods that are stored under the label's number.
    fn find_stored(&self, workspace: &Workspace) -> Result<Option<Subject>> {
        let candidates = match (&self.lot, &self.product, &self.gtin) {
            (Some(number), _, Some(gtin)) => {
                // Two products may use one lot number, so a lot may be stored with its article number added.
                let mut lots = numbered(workspace, SubjectType::Lot, number)?;
                for product in [products_with(workspace, gtin)?, former_claimants(workspace, gtin)?].concat() {
                    let qualified = qualified_number(number, &number_of(&product));
                    lots.extend(numbered(workspace, SubjectType::Lot, &qualified)?);
                }
                lots
            }
            (Some(number), _, None) => numbered(workspace, SubjectType::Lot, number)?,
            (None, Some(number), _) => numbered(workspace, SubjectType::Product, number)?,
            (None, None, Some(gtin)) => return self.find_by_gtin(workspace, gtin),
            (None, None, None) => Vec::new(),
        };
        let claimants = self.gtin.as_ref().map(|gtin| products_with(workspace, gtin));
        let claimants = claimants.transpose()?.unwrap_or_default();
        for goods in &candidates {
            // A number alone is ambiguous. Our form confirms it by the mark, and GS1's by the product's GTIN.
            let is_it = match &self.mark {
                Some(wanted) => mark(goods) == *wanted,
                None => match links::product_of(workspace, goods)? {
                    Some(product) => claimants.contains(&product) || gtin(workspace, &product)? == self.gtin,
                    None => false,
                },
            };
            if is_it {
                return Ok(Some(goods.clone()));
            }
        }
        // The label may be older than a migration or a change of the GTIN.
        for goods in candidates {
            let was_it = match &self.gtin {
                Some(gtin) => all_gtins(workspace, &goods)?.contains(gtin),
                None => former_subjects(workspace, &goods)?
                    .iter()
                    .any(|former| Some(mark(former)) == self.mark),
            };
            if was_it {
                return Ok(Some(goods));
            }
        }
        Ok(None)
    }

    /// Whether it is a label of the lot that has this number and these directories.
    pub(crate) fn names_lot(&self, number: &str, directories: &BTreeSet<String>) -> bool {
        // A Digital Link may bear a former number of the lot.
        if self.mark.is_none()
            && let Some(gtin) = &self.gtin
            && let Some(lot) = &self.lot
            && directories.contains(&format!("01/{gtin}/10/{lot}"))
        {
            return true;
        }
        if self.lot.as_deref() != Some(number) {
            return false;
        }
        let start = match (&self.mark, &self.gtin) {
            (Some(mark), _) => format!("l/{mark}-"),
            (None, Some(gtin)) => format!("01/{gtin}/"),
            (None, None) => return false,
        };
        directories.iter().any(|directory| directory.starts_with(&start))
    }

    /// For a label without a lot number: the lot that has its serial number, or without one the product.
    fn find_by_gtin(&self, workspace: &Workspace, gtin: &str) -> Result<Option<Subject>> {
        for product in [products_with(workspace, gtin)?, former_claimants(workspace, gtin)?].concat() {
            let Some(serial) = &self.serial else {
                return Ok(Some(product));
            };
            for lot in links::lots_of(workspace, &product)? {
                if serial_numbers::made(workspace, &lot, serial)?.is_made() {
                    return Ok(Some(lot));
                }
            }
        }
        Ok(None)
    }
}

/// The known products or lots with a number, ours first.
fn numbered(workspace: &Workspace, wanted: SubjectType, number: &str) -> Result<Vec<Subject>> {
    let mut found = Vec::new();
    if let Ok(ours) = wanted.subject(&workspace.party(), number)
        && workspace.pending().state(&ours)?.is_some()
    {
        found.push(ours);
    }
    let mut rows = workspace.node.with_confirmed(|tables| tables.numbered(number))?;
    rows.retain(|row| row.is_a(wanted) && row.number == number);
    found.extend(rows.into_iter().map(|row| row.subject));
    Ok(found)
}

/// The products that claim a GTIN, the earliest claim first.
pub(crate) fn products_with(workspace: &Workspace, gtin: &str) -> Result<Vec<Subject>> {
    let code = format!("01/{gtin}");
    if let Ok(subject) = format!("gs1:{code}").parse::<Subject>()
        && let Some(State::Code(state)) = workspace.pending().state(&subject)?.as_deref()
    {
        return Ok(state.claims.iter().map(|claim| claim.subject.clone()).collect());
    }
    // The code of a withheld product is known only from its disclosure.
    let mut rows = workspace.node.with_confirmed(|tables| tables.numbered(&code))?;
    rows.retain(|row| row.is_a(SubjectType::Product) && row.code.as_ref() == Some(&code));
    Ok(rows.into_iter().map(|row| row.subject).collect())
}
