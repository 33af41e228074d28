//! Tests `sealroad sanctions`.

use super::{sealroad, set_up, stdout_json};
use test_support::TempFolder;

#[test]
fn sanctions_screening_exits_with_1_on_a_hit_and_fails_without_a_list() {
    let folder = TempFolder::new("sanctions");
    let [data, file] = ["data", "denied.csv"].map(|name| folder.path_of(name));
    let run = |words: &[&str], code: i32| {
        let output = sealroad(&[&["sanctions"][..], words, &["--data", data.as_str()][..]].concat());
        assert_eq!(output.status.code(), Some(code), "{output:?}");
        output
    };
    std::fs::write(&file, "Name,Programme\n\"ZUBRILOV, Yuriy\",TEST\n").unwrap();
    set_up(&data);
    run(&["import", &file, "--date", "yesterday"], 2);
    run(&["import", &file, "--date", "2020-01-02"], 0);
    let list = &stdout_json(&run(&["list", "--json"], 0))[0];
    assert!(list["name"] == "denied" && list["outdated"] == true, "{list}");
    let found = stdout_json(&run(&["screen", "Юрий Зубрилов", "--json"], 1));
    assert_eq!(found["hits"][0]["programme"], "TEST");
    run(&["clear", "Юрий Зубрилов", "--note", "Born in another year"], 0);
    run(&["screen", "Юрий Зубрилов"], 0);
    run(&["screen", "Weber Leuchten GmbH"], 0);
    run(&["screen"], 0);
    run(&["remove", "denied"], 0);
    run(&["screen", "Weber Leuchten GmbH"], 2);
}
