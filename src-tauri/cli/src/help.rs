//! `sealroad --help`: the commands grouped by job, one line each, in the reader's language. A command's own help comes
//! from its doc comments.

use base::i18n::{self, Language};
use clap::{Arg, Command};
use std::ffi::OsString;

/// Every command, in the order in which a newcomer needs them.
const GROUPS: [(&str, &str); 9] = [
    ("start", "demo set-up serve verify"),
    ("goods", "trace recall labels serials passport conformity"),
    ("trade", "partners shipments show feeds parcels market contract credit"),
    ("customs", "customs ceb sanctions risk"),
    ("files", "import template imports export print send documents"),
    ("records", "moved void grants erase erasures"),
    ("network", "status network validator mailbox keys"),
    (
        "maintenance",
        "backup restore last-numbers fsck repair clock update rollback",
    ),
    ("development", "story sim bench"),
];

/// The options that clap adds by itself, by name and syntax.
const BUILT_IN_OPTIONS: [(&str, &str); 2] = [("help", "-h, --help"), ("version", "-V, --version")];

/// The help of the program as a whole.
pub(crate) fn text(program: &Command, language: Language) -> String {
    let translate = |key: &str| i18n::translate(language, &format!("terminal.help.{key}"), &[]);
    let mut lines = vec![translate("about"), String::new(), translate("usage")];
    for (group, commands) in GROUPS {
        lines.extend([String::new(), translate(&format!("group.{group}"))]);
        for name in commands.split(' ') {
            lines.push(format!("  {name:<14}{}", translate(&format!("command.{name}"))));
        }
    }
    lines.extend([String::new(), translate("options")]);
    let built_in = BUILT_IN_OPTIONS.map(|(name, syntax)| (name, syntax.to_owned()));
    for (name, syntax) in program.get_arguments().filter_map(option_syntax).chain(built_in) {
        lines.push(format!("  {syntax:<24}{}", translate(&format!("option.{name}"))));
    }
    lines.extend([String::new(), translate("more")]);
    lines.join("\n")
}

/// An option's name, and how it is typed.
fn option_syntax(option: &Arg) -> Option<(&str, String)> {
    let name = option.get_long()?;
    let syntax = match option.get_value_names() {
        Some([value, ..]) if option.get_action().takes_values() => format!("--{name} {value}"),
        _ => format!("--{name}"),
    };
    Some((name, syntax))
}

/// The language of `--lang`, else of the environment. Clap stops at `--help` and returns none of the other arguments.
pub(crate) fn language(arguments: impl Iterator<Item = OsString>) -> Language {
    let arguments: Vec<OsString> = arguments.collect();
    let words = arguments.iter().filter_map(|argument| argument.to_str());
    let mut words = words.flat_map(|word| word.splitn(2, '='));
    let chosen = words.find(|word| *word == "--lang").and_then(|_| words.next());
    chosen.map_or_else(Language::from_environment, Language::from_locale)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Arguments;
    use crate::output::columns;
    use clap::CommandFactory as _;

    /// Builds the commands on a large stack, as the program does.
    fn with_program(test: impl FnOnce(Command) + Send + 'static) {
        let thread = std::thread::Builder::new().stack_size(16 << 20);
        let running = thread.spawn(|| test(Arguments::command())).unwrap();
        running.join().unwrap();
    }

    #[test]
    fn every_command_is_in_exactly_one_group() {
        with_program(|program| {
            let mut commands: Vec<&str> = program.get_subcommands().map(Command::get_name).collect();
            let mut grouped: Vec<&str> = GROUPS.iter().flat_map(|(_, names)| names.split(' ')).collect();
            commands.sort_unstable();
            grouped.sort_unstable();
            assert_eq!(grouped, commands);
        });
    }

    #[test]
    fn every_line_is_translated_and_fits_a_narrow_terminal() {
        with_program(|program| {
            for language in [Language::En, Language::Zh, Language::De] {
                for line in text(&program, language).lines() {
                    assert!(columns(line) <= 80 && !line.contains("terminal.help."), "{line}");
                }
            }
        });
    }
}
