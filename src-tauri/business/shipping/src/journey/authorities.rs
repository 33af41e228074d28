//! Tells from a source's words whose hold or release it is. One authority does not end the hold of another.

use super::types::ShipmentStatus;

/// The index of customs in [`AUTHORITIES`].
const CUSTOMS: usize = 0;
/// The stems that name each authority: customs, veterinary, plant health, quarantine, food safety, market surveillance,
/// and police or maritime authority. A space is the edge of a word.
const AUTHORITIES: [&str; 7] = [
    "custom| cbp |border force|zoll| atlas |海关",
    "veterin| vet |port health| ched | gged |兽医|动检",
    "phyto|plant health|pflanzen| usda |植检",
    "quarant| ciq |检疫|商检|国检",
    " fda |food safety|lebensmittelüberwachung",
    "market surveillance|marktüberwachung|市场监管",
    "police|polizei|边检|海事",
];
/// These mean customs unless another authority is named.
const CLEARANCE: &str =
    "free circulation|for export|out of charge|import clear|überlass|freien verkehr|清关|通关|结关|放关|海放|报关";

impl ShipmentStatus {
    /// The indexes of the authorities that the text names. In "status: reason", the reason counts only if the status
    /// names none.
    fn authorities(&self) -> Vec<usize> {
        let named = |part: &str| {
            let words = format!(" {} ", part.to_lowercase().replace(|c: char| !c.is_alphanumeric(), " "));
            let has = |stems: &str| stems.split('|').any(|stem| words.contains(stem));
            let found = Vec::from_iter((0..AUTHORITIES.len()).filter(|index| has(AUTHORITIES[*index])));
            if found.is_empty() {
                has(CLEARANCE).then(|| vec![CUSTOMS])
            } else {
                Some(found)
            }
        };
        self.text
            .iter()
            .flat_map(|text| text.split([':', '：']))
            .find_map(named)
            .unwrap_or_default()
    }

    /// Whether two holds, or two releases, are by the same authority. A text that names none is taken to mean customs.
    pub(crate) fn has_authority_of(&self, other: &Self) -> bool {
        let named = |status: &Self| {
            Some(status.authorities())
                .filter(|named| *named != [CUSTOMS])
                .unwrap_or_default()
        };
        self.text == other.text || named(self) == named(other)
    }

    /// Whether this release ends a hold with these words. It does if either names nobody.
    pub(crate) fn releases(&self, hold: Option<&String>) -> bool {
        let own = self.authorities();
        let holders = Self {
            text: hold.cloned(),
            ..self.clone()
        }
        .authorities();
        own.is_empty() || holders.is_empty() || holders.iter().any(|holder| own.contains(holder))
    }
}
