//! The full sample: the small story amid five months of other trade.

use super::scenes::{Row, Scene};
use super::script::bad_sample_error;
use super::story::{Story, parse_json, sample_story};
use base::error::Result;

/// The day on which all firms register.
const FIRST_DAY: &str = "-150";
/// Runs the validator. The exporter cannot: a network's only operator has nobody to vouch for its trade, and no score.
pub(super) const OPERATOR: &str = "landport";

macro_rules! asset {
    ($name:literal) => {
        include_str!(concat!("../../../../assets/sample/full/", $name, ".json"))
    };
}

macro_rules! picture {
    ($name:literal) => {
        (
            $name,
            include_bytes!(concat!("../../../../assets/sample/full/pictures/", $name, ".webp")),
        )
    };
}

const SCENES: &[&str] = &[
    asset!("firms"),
    asset!("catalogue"),
    asset!("market"),
    asset!("customs"),
    asset!("sales"),
    asset!("purchases"),
    asset!("parcels"),
    asset!("recall"),
];

const PICTURES: &[(&str, &[u8])] = &[
    picture!("bowls"),
    picture!("cushion-cover"),
    picture!("desk-lamp"),
    picture!("duvet-cover"),
    picture!("duvet"),
    picture!("fitted-sheet"),
    picture!("mug"),
    picture!("pendant-lamp"),
    picture!("pillow-case"),
    picture!("pillow"),
    picture!("teapot"),
    picture!("throw"),
    picture!("towel"),
];

pub(crate) fn full_story() -> Result<Story> {
    let mut story = sample_story()?.clone();
    story.parties.append(&mut story.more_parties);
    story.pictures = PICTURES;
    story.has_witnesses = true;
    OPERATOR.clone_into(&mut story.operator);
    let founding_steps = story
        .steps
        .iter()
        .take_while(|step| step.is_on_day_of(&story.steps[0]))
        .count();
    for step in &mut story.steps[..founding_steps] {
        let (_, time) = step.at.split_once(' ').ok_or_else(|| bad_sample_error(&step.at))?;
        step.at = format!("{FIRST_DAY} {time}");
        if step.say.starts_with("alliance.") {
            OPERATOR.clone_into(&mut step.r#as);
        }
    }
    // A scene makes this recall as a case.
    story.steps.retain(|step| step.say != "supply-chain.recalled.1");
    let shared: Row = parse_json(asset!("values")).map_err(|what| bad_sample_error(&what))?;
    for text in SCENES {
        for scene in parse_json::<Vec<Scene>>(text).map_err(|what| bad_sample_error(&what))? {
            story.steps.extend(scene.expand(&shared)?);
        }
    }
    story.sort_steps();
    Ok(story)
}
