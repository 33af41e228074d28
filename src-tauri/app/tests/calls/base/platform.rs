//! Tests `base::platform`.

use crate::testing::TestFolder;
use base::platform::{portable_name, unused_path, windows_folder};

#[test]
fn names_are_valid_on_every_system() {
    for (name, portable) in [
        ("装箱单 2026.pdf", "装箱单 2026.pdf"),
        ("CON", "_CON"),
        ("nul.tar.gz", "_nul.tar.gz"),
        ("Aux .pdf", "_Aux .pdf"),
        ("com1.xlsx", "_com1.xlsx"),
        ("LPT².txt", "_LPT².txt"),
        ("COM10.pdf", "COM10.pdf"),
        ("contract.pdf", "contract.pdf"),
        ("INV/2026:7.pdf", "INV_2026_7.pdf"),
        ("prn. ", "_prn"),
    ] {
        assert_eq!(portable_name(name), portable);
        assert_eq!(portable_name(portable), portable);
    }
}

#[test]
fn long_name_keeps_its_extension_and_replaces_no_file() {
    let folder = TestFolder::new();
    std::fs::create_dir_all(&folder.0).unwrap();
    let name = format!("{}.pdf", "单".repeat(196));
    for ending in ["单.pdf", "单 (2).pdf"] {
        let path = unused_path(&folder.0, &name);
        assert!(path.to_str().unwrap().ends_with(ending), "{path:?}");
        std::fs::write(path, "").unwrap();
    }
}

#[test]
fn thousandth_file_of_a_name_replaces_no_file() {
    let folder = TestFolder::new();
    std::fs::create_dir_all(&folder.0).unwrap();
    for name in (2..1000)
        .map(|n| format!("list ({n}).csv"))
        .chain(["list.csv".to_owned()])
    {
        std::fs::write(folder.0.join(name), "").unwrap();
    }
    assert_eq!(unused_path(&folder.0, "list.csv"), folder.0.join("list (1000).csv"));
}

#[test]
fn windows_uses_the_roaming_profile_only_for_data_that_is_there() {
    let profile = TestFolder::new();
    let chosen = || windows_folder(Some(profile.0.join("Local")), Some(profile.0.join("Roaming"))).unwrap();
    let local = profile.0.join("Local/Sealroad Data");
    let roaming = profile.0.join("Roaming/Sealroad");
    std::fs::create_dir_all(&roaming).unwrap();
    assert_eq!(chosen(), local);
    for folder in [roaming, local] {
        std::fs::create_dir_all(&folder).unwrap();
        std::fs::write(folder.join("ledger.db"), "").unwrap();
        assert_eq!(chosen(), folder);
    }
}
