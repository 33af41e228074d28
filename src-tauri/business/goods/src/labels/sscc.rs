//! Reads the SSCCs (GS1 Serial Shipping Container Codes) issued for the packages and pallets of a shipment.

use base::error::{ErrorCode, Result};
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::Payload;
use systems::logistics::records::{MAX_PACKED_PACKAGES, Package};
use systems::shared::annotation::Annotation;
use systems::shared::codes::{Sscc, mod10_check_digit};
use systems::view::ShipmentView;
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Details, DetailsReader, Merge, MergeRules};
use workspace::records::merge::rows;
use workspace::records::shape::Shape;

/// Consecutive SSCCs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SsccRun {
    /// The 17 digits of the first one, without its check digit.
    pub first: String,
    pub count: u32,
}

/// The SSCCs that one firm has issued for a shipment. Runs are only appended, so a label keeps its number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct IssuedSsccs {
    /// For the packages whose mark is no SSCC, in packing order, and then for the cargo.
    pub packages: Vec<SsccRun>,
    /// For the pallets, by their numbers from 1.
    pub pallets: Vec<SsccRun>,
}

impl Details for IssuedSsccs {
    const NAME: &'static str = "ssccs";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    // Each of the two lists merges as a whole, as the field `package_ssccs` or `pallet_ssccs`.
    const MERGE: Merge = Merge::Custom(&MergeRules {
        to_fields: |value| json!({ "package_ssccs": value["packages"], "pallet_ssccs": value["pallets"] }),
        to_value: |all| json!({ "packages": rows(&all["package_ssccs"]), "pallets": rows(&all["pallet_ssccs"]) }),
        ..MergeRules::of(Shape::FLAT)
    });
    // The other parties of the shipment read them, so that a package has one SSCC for all.
    const IS_SHARED: bool = true;
}

/// The SSCCs of these runs, in order. Another firm's runs may be malformed or huge, so bad ones are skipped and the
/// total is limited.
pub fn expand(runs: &[SsccRun]) -> impl Iterator<Item = String> + '_ {
    let numbers = runs.iter().flat_map(|run| {
        let first = run.first.parse::<u64>().ok().filter(|_| run.first.len() == 17);
        first.into_iter().flat_map(|first| first..first + u64::from(run.count))
    });
    numbers.take(MAX_PACKED_PACKAGES as usize).map(|number| {
        let mut sscc = format!("{number:017}");
        let check_digit = mod10_check_digit(&sscc);
        sscc.extend(check_digit);
        sscc
    })
}

/// One package of a shipment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LabelledPackage {
    /// Its mark on the ledger; cargo without lots has none.
    pub mark: Option<String>,
    /// The SSCC on its label, which may be the mark itself.
    pub sscc: Option<String>,
}

/// The latest SSCCs that any party of the shipment has issued. A firm that adds SSCCs repeats the earlier ones, so the
/// version with the most runs is the latest.
pub fn issued(workspace: &Workspace, view: &ShipmentView) -> Result<IssuedSsccs> {
    let shipment = &view.subject;
    let reader = DetailsReader::new(workspace)?;
    let mut all = Vec::new();
    for author in details::other_parties(workspace, shipment)? {
        match reader.read_of::<IssuedSsccs>(&author, shipment) {
            // A carrier that took over later is no reader.
            Err(error) if error.code == ErrorCode::DetailsNotHere => {}
            theirs => all.extend(theirs?),
        }
    }
    all.extend(reader.read::<IssuedSsccs>(shipment)?);
    let newest = all
        .into_iter()
        .max_by_key(|ssccs| ssccs.packages.len() + ssccs.pallets.len());
    Ok(newest.unwrap_or_default())
}

/// Every package of a shipment, in packing order and then the cargo, with its SSCC if it has one.
pub fn packages(view: &ShipmentView, issued: &IssuedSsccs) -> Vec<LabelledPackage> {
    let cargo = view.plan.as_ref().and_then(|plan| plan.cargo.as_ref());
    let unmarked = std::iter::repeat_n(None, cargo.map_or(0, |cargo| cargo.packages as usize));
    let marks = view.packages.iter().flat_map(Package::marks).map(Some);
    let mut ssccs = expand(&issued.packages);
    let labelled = marks.chain(unmarked).map(|mark: Option<String>| {
        let own = mark.clone().filter(|mark| Sscc::parse(mark).is_ok());
        let sscc = own.or_else(|| ssccs.next());
        LabelledPackage { mark, sscc }
    });
    labelled.collect()
}

/// What the label of the package at this position, from 0, shows if it has no SSCC.
pub fn plain_code(view: &ShipmentView, position: usize, package: &LabelledPackage) -> String {
    let numbered = || format!("{}-{}", view.number, position + 1);
    package.mark.clone().unwrap_or_else(numbered)
}

/// What the label of a pallet shows if it has no SSCC.
pub fn plain_pallet_code(view: &ShipmentView, number: u32) -> String {
    format!("{}-P{number}", view.number)
}
