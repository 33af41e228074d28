//! The document codes that customs demand of goods under the carbon border adjustment (CBAM) and the deforestation
//! regulation (EUDR). The bundled conformity rules say which goods those are.

use super::elements::Values;
use formats::day::Day;
use goods::conformity::claim_types::SupplierClaimKind;
use goods::conformity::query::rules::bundled_pack;

/// A law under which each covered item must state a document code, even if it is only the code of an exemption.
pub(crate) struct Measure {
    claim: SupplierClaimKind,
    /// The element with the code.
    pub code: &'static str,
    /// The element with the number that the code refers to.
    pub reference: &'static str,
    /// The codes that need that number.
    referring: &'static [&'static str],
    /// Its other codes, by which a file's document is recognised.
    others: &'static [&'static str],
}

/// CBAM and EUDR. `docs/customs-elements.md` has the sources of the codes.
pub(crate) const MEASURES: [Measure; 2] = [
    Measure {
        claim: SupplierClaimKind::Emissions,
        code: "cbam_code",
        reference: "cbam_account",
        referring: &["Y128"],
        others: &["Y134", "Y135", "Y136", "Y137", "Y237", "Y238"],
    },
    Measure {
        claim: SupplierClaimKind::Plots,
        code: "eudr_code",
        reference: "eudr_reference",
        referring: &["C716", "C717"],
        others: &[
            "C718", "C720", "C725", "Y129", "Y132", "Y133", "Y141", "Y142", "Y187", "Y188", "Y190", "Y191", "Y196",
        ],
    },
];

impl Measure {
    pub(crate) fn with_element(name: &str) -> Option<&'static Self> {
        MEASURES
            .iter()
            .find(|measure| measure.code == name || measure.reference == name)
    }

    pub(crate) fn with_code(code: &str) -> Option<&'static Self> {
        MEASURES
            .iter()
            .find(|measure| measure.referring.contains(&code) || measure.others.contains(&code))
    }

    /// Whether the measure applies to an item on the declaration's date, or without a date on that of the rules'
    /// edition.
    pub(crate) fn covers(&self, item: &Values, header: &Values) -> bool {
        bundled_pack().is_ok_and(|pack| {
            let day = Day::parse(header.get("date")).unwrap_or(pack.edition);
            let mut rules = pack.rules.iter().filter(|rule| rule.claim == Some(self.claim));
            rules.any(|rule| rule.from.is_none_or(|from| from <= day) && rule.covers(Some(item.get("tariff"))))
        })
    }

    /// Whether a covered declaration must have this element: the code always, the reference only if the code needs one.
    pub(crate) fn needs(&self, element: &str, header: &Values) -> bool {
        element == self.code || self.referring.contains(&header.get(self.code))
    }
}

/// The document code and the reference that the header states for each measure that covers the item.
pub(crate) fn documents<'a>(item: &Values, header: &'a Values) -> Vec<(&'a str, &'a str)> {
    let stated = MEASURES.iter().filter(|measure| !header.get(measure.code).is_empty());
    let applying = stated.filter(|measure| measure.covers(item, header));
    applying
        .map(|measure| (header.get(measure.code), header.get(measure.reference)))
        .collect()
}
