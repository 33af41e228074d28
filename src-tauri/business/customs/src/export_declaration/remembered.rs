//! The sealed details that remember input about each product and our firm, so that later declarations propose it.
//!
//! Sealed details are encrypted notes on a subject. Boxes are the header fields of China's export declaration, and
//! cells the fields of a product's row. `MERGE` says how edits made at once on two computers are combined.

use crate::cases::form_details::{Boxes, Cells};
use serde::{Deserialize, Serialize};
use systems::Payload;
use systems::shared::annotation::Annotation;
use workspace::records::details::{Details, Merge, MergeRules};
use workspace::records::shape::Shape;

/// How a product is declared.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct ProductDeclaration {
    /// The product's tariff code and unit when the cells were entered. If either changes, the commodity code and the
    /// statutory units must be entered again.
    pub(super) basis: String,
    pub(super) cells: Cells,
}

impl Details for ProductDeclaration {
    const NAME: &'static str = "export_goods";
    const KIND: fn(Annotation) -> Payload = Payload::CustomsAnnotated;
    // Edits merge cell by cell if they have the same `basis`. Otherwise one wins as a whole, since cells for different
    // tariff codes must not mix. A notice of a conflict shows only the cells' texts.
    const MERGE: Merge = Merge::Custom(&MergeRules {
        readable: |_, value| match value["cells"].as_object() {
            Some(cells) => cells.values().cloned().collect(),
            None => value.clone(),
        },
        ..MergeRules::of(Shape::IfSame(
            "basis",
            &Shape::Group(&[("cells", Shape::Map(&Shape::Atomic))]),
        ))
    });
}

/// Our firm's own boxes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct FirmDeclaration {
    pub(super) boxes: Boxes,
    /// The boxes that depend on where the goods leave from, with that place's name.
    pub(super) exits: Vec<(String, Boxes)>,
}

impl Details for FirmDeclaration {
    const NAME: &'static str = "export_boxes";
    const KIND: fn(Annotation) -> Payload = Payload::CustomsAnnotated;
    // Edits merge box by box, and `exits` place by place. Conflicts are not reported: two declarations may rightly
    // differ, and each keeps its own boxes.
    const MERGE: Merge = Merge::Fields(&Shape::WithoutConflictReport(&Shape::Group(&[
        ("boxes", Shape::FLAT),
        ("exits", Shape::Pairs(&Shape::FLAT)),
    ])));
}

/// The name of a box, cell or cost in the path of a field.
pub(super) fn wire_name(key: impl Serialize) -> String {
    serde_json::json!(key).as_str().unwrap_or_default().to_owned()
}
