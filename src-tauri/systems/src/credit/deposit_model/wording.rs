//! Explanatory text of the deposit model, in three languages.

use super::WHOLE;
use crate::shared::goods::LocalText;

/// Counts quoted by [`threshold_note`]: random cases tried, cases the paper's thresholds get wrong, and cases they leave
/// undecided. A test recounts them.
pub(super) const NOTE_CASE_COUNTS: [u32; 3] = [200_000, 107_102, 39_958];

fn local_text(en: String, zh: String, de: String) -> LocalText {
    LocalText {
        en: Some(en),
        zh: Some(zh),
        de: Some(de),
    }
}

/// Formats millionths as a percentage with at most one decimal: for English and Chinese, and for German.
fn format_percent(millionths: i64) -> [String; 2] {
    let tenths = millionths / 1_000;
    let number = match (tenths / 10, tenths % 10) {
        (whole, 0) => whole.to_string(),
        (whole, part) => format!("{whole}.{part}"),
    };
    [format!("{number}%"), format!("{}\u{A0}%", number.replace('.', ","))]
}

/// Explains whether a deposit is needed. `at_risk` is future trade, in millionths of one trade's value. The UI shows
/// the deposit itself separately.
pub(super) fn explanation(at_risk: i64, keeps: bool) -> LocalText {
    let [half, half_de] = format_percent(WHOLE / 2);
    let [later, later_de] = format_percent(at_risk.max(0));
    if keeps {
        return local_text(
            format!(
                "Breaking the promise wins {half} of a trade's worth at once and puts later trade worth {later} of it at risk. It will be kept without a deposit."
            ),
            format!("违约可立即多得单笔交易价值的{half}，但会危及相当于其{later}的后续交易。无需预付也会守约。"),
            format!(
                "Wer sein Wort bricht, gewinnt sofort {half_de} vom Wert eines Geschäfts und setzt künftige Geschäfte im Wert von {later_de} davon aufs Spiel. Er wird es halten, auch ohne Anzahlung."
            ),
        );
    }
    local_text(
        format!(
            "Breaking the promise wins {half} of a trade's worth at once and puts later trade worth only {later} of it at risk. Only a deposit makes it worth keeping."
        ),
        format!(
            "违约可立即多得单笔交易价值的{half}，而仅危及相当于其{later}的后续交易。只有预付一笔款项，守约才更有利。"
        ),
        format!(
            "Wer sein Wort bricht, gewinnt sofort {half_de} vom Wert eines Geschäfts und setzt künftige Geschäfte im Wert von nur {later_de} davon aufs Spiel. Erst mit einer Anzahlung lohnt es sich, das Wort zu halten."
        ),
    )
}

/// A note for readers of Meng's paper (`docs/papers.md`): its printed thresholds do not follow from its payoffs.
#[must_use]
pub fn threshold_note() -> LocalText {
    let [cases, wrong, silent] = NOTE_CASE_COUNTS.map(|count| {
        let thousands = count / 1_000;
        [
            format!("{thousands},{:03}", count % 1_000),
            format!("{thousands}.{:03}", count % 1_000),
        ]
    });
    local_text(
        format!(
            "Meng Xianglei's paper prints other thresholds: keep below U/C, break above 1 + U/C. They do not follow from its own payoffs. Of {} random cases they judge {} wrongly and say nothing on {}. With U = 3, C = 2 and a discount rate of 100% they say \"keep\", but breaking pays twice as much.",
            cases[0], wrong[0], silent[0]
        ),
        format!(
            "Meng Xianglei的论文给出的阈值不同：低于U/C守约，高于1 + U/C违约。这与其自身的收益公式不符。在{}个随机算例中，有{}个判断错误，{}个无法判断。例如U = 3、C = 2、贴现率100%时，论文判为守约，而违约收益实为守约的两倍。",
            cases[0], wrong[0], silent[0]
        ),
        format!(
            "Im Aufsatz von Meng Xianglei stehen andere Schwellen: halten unter U/C, brechen über 1 + U/C. Aus seinen eigenen Auszahlungen folgen sie nicht. Von {} Zufallsfällen beurteilen sie {} falsch, zu {} sagen sie nichts. Bei U = 3, C = 2 und einem Diskontsatz von 100\u{A0}% heißt es dort „halten“, doch der Bruch bringt doppelt so viel.",
            cases[1], wrong[1], silent[1]
        ),
    )
}
