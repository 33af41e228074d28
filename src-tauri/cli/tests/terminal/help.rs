//! Tests the help of the program as a whole.

use crate::{sealroad, sealroad_command};

fn help(arguments: &[&str]) -> String {
    let output = sealroad(arguments);
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn help_is_grouped_and_leaves_exit_codes_to_the_commands() {
    let text = help(&["--help"]);
    let headings: Vec<&str> = text.lines().filter(|line| line.ends_with(':')).collect();
    assert_eq!(headings.first(), Some(&"Get started:"), "{text}");
    assert!(headings.ends_with(&["Development:", "Options:"]), "{text}");
    assert!(!text.contains("exit 0"), "{text}");
    assert_eq!(help(&["-h"]), text);
    assert_eq!(help(&["help"]), text);
    assert!(help(&["verify", "--help"]).contains("exit 0 accepted"));
    assert!(help(&["help", "fsck"]).contains("exit 0 clean"));
    let without_command = sealroad(&[]);
    assert_eq!(without_command.status.code(), Some(2));
    assert_eq!(String::from_utf8_lossy(&without_command.stderr), text);
}

#[test]
fn help_follows_the_language() {
    assert!(help(&["--lang", "zh", "--help"]).contains("\n入门：\n"));
    assert!(help(&["--help", "--lang=de"]).contains("\nEinstieg:\n"));
    let german = sealroad_command(&["--help"]).env("LC_ALL", "de_DE.UTF-8").output();
    assert!(String::from_utf8_lossy(&german.unwrap().stdout).contains("\nEinstieg:\n"));
}
