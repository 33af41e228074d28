//! Tests `sealroad risk` as a script uses it.

use super::sealroad;
use test_support::TempFolder;

#[test]
fn scores_come_in_input_order_and_add_up() {
    let folder = TempFolder::new("risk");
    let [history, new, model, data] = ["history.csv", "new.csv", "model.json", "data"].map(|name| folder.path_of(name));
    let rows = (0..80).map(|row| {
        format!(
            "{row},{},{}\n",
            ["XA", "XB", "XC", "XD"][row % 4],
            [1, 0, 0, 0][row % 4]
        )
    });
    std::fs::write(
        &history,
        format!("Declaration ID,Origin,Fraud\n{}", rows.collect::<String>()),
    )
    .unwrap();
    std::fs::write(&new, "Declaration ID,Origin\n009,XB\n\"a,1\",XA\n3,XZ\n").unwrap();
    let trained = sealroad(&["risk", "train", &history, "--out", &model, "--data", &data]);
    assert!(trained.status.success(), "{trained:?}");
    let score = |more: &[&str]| {
        let output = sealroad(&[&["risk", "score", new.as_str(), "--model", model.as_str()][..], more].concat());
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stdout).unwrap()
    };
    let plain = score(&[]);
    let explained = score(&["--explain"]);
    let (ids, scores): (Vec<&str>, Vec<&str>) = plain.lines().map(|line| line.rsplit_once(',').unwrap()).unzip();
    assert_eq!(
        (ids, scores[0]),
        (vec!["Declaration ID", "009", "\"a,1\"", "3"], "score")
    );
    let scores: Vec<i64> = scores[1..].iter().map(|score| score.parse().unwrap()).collect();
    assert!(scores[0] < scores[2] && scores[2] < scores[1], "{plain}");
    assert!(
        explained.starts_with("Declaration ID,score,baseline,Origin\n"),
        "{explained}"
    );
    for (line, score) in explained.lines().skip(1).zip(scores) {
        let parts = line.rsplit(',').take(2).map(|part| part.parse::<i64>().unwrap());
        assert_eq!(parts.sum::<i64>(), score, "{line}");
    }
    assert!(!std::path::Path::new(&data).exists());
    assert_eq!(
        sealroad(&["risk", "score", &new, "--model", &new]).status.code(),
        Some(2)
    );
}
